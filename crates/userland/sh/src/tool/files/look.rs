//! Tools that look at a tree: `du`, `stat`, `tree` and small ones.

use super::Job;
use super::ls::{human, permissions};
use os::date::Civil;
use os::files::absolute;
use os::getopt::Args;
use os::options;

impl Job<'_> {
    pub(super) fn du(&mut self, words: &[String]) {
        let options = options! {
            "-d" "--max-depth": Value, "-s" "--summarize", "-h" "--human-readable", "-a" "--all",
            "-c" "--total",
        };
        let args = Args::new(words, options);
        let deepest = args.value("-d").and_then(|depth| depth.parse().ok()).unwrap_or(usize::MAX);
        let deepest = if args.has("-s") { 0 } else { deepest };
        let line = |bytes: u64, path: &str| match bytes {
            _ if args.has("-h") => format!("{}\t{path}\n", human(bytes)),
            _ if args.has("-b") => format!("{bytes}\t{path}\n"),
            _ if args.has("-m") => format!("{}\t{path}\n", bytes.div_ceil(1 << 20)),
            _ => format!("{}\t{path}\n", bytes / 1024),
        };
        let mut total = 0;
        for start in if args.rest.is_empty() { vec![".".into()] } else { args.rest.clone() } {
            let whole = self.path(&start);
            if let Err(error) = self.tree.stat(&whole) {
                self.error(format!("cannot access '{start}': {error}"));
                continue;
            }
            // backwards, all that is in a directory comes right before it: one sum a level will do
            let mut sums: Vec<u64> = Vec::new();
            for (below, stat) in self.walk(&whole).iter().rev() {
                let depth = below.matches('/').count();
                let own = stat.size.next_multiple_of(if args.has("-b") { 1 } else { 4096 });
                sums.resize(depth + 2, 0);
                let bytes = own + sums.pop().unwrap_or(0);
                sums.last_mut().into_iter().for_each(|sum| *sum += bytes);
                if depth == 0 {
                    total += bytes;
                    self.out += &line(bytes, &start);
                } else if depth <= deepest && (stat.dir || args.has("-a")) {
                    self.out += &line(bytes, &format!("{}{below}", start.trim_end_matches('/')));
                }
            }
        }
        if args.has("-c") {
            self.out += &line(total, "total");
        }
    }

    pub(super) fn stat(&mut self, words: &[String]) {
        let args = Args::new(words, options! { "-c" "--format": Value });
        for path in &args.rest {
            let stat = match self.stat_of(path) {
                Ok(stat) => stat,
                Err(error) => {
                    self.error(format!("cannot statx '{path}': {error}"));
                    continue;
                }
            };
            let kind = match (stat.dir, stat.size) {
                (true, _) => "directory",
                (false, 0) => "regular empty file",
                (false, _) => "regular file",
            };
            if let Some(format) = args.value("-c") {
                let text = format
                    .replace("%n", path)
                    .replace("%s", &stat.size.to_string())
                    .replace("%a", &format!("{:o}", stat.mode))
                    .replace("%A", &permissions(&stat))
                    .replace("%F", kind)
                    .replace("%u", &stat.owner.0.to_string())
                    .replace("%g", &stat.owner.1.to_string())
                    .replace("%U", &self.name_of("passwd", stat.owner.0))
                    .replace("%G", &self.name_of("group", stat.owner.1))
                    .replace("%Y", &Civil::at(stat.modified).unix.to_string())
                    .replace("%y", &Civil::at(stat.modified).format("%F %T.%N %z"));
                let mut signs = format.split("%%").flat_map(|part| part.split('%').skip(1));
                if let Some(other) = signs.find(|it| !it.starts_with(|c| "nsaAFugUGYy".contains(c)))
                {
                    return self.error(api::not_modelled(format!("%{other}")));
                }
                let text = text.replace("%%", "%");
                self.out.push_str(&format!("{text}\n"));
                continue;
            }
            let date = Civil::at(stat.modified).format("%F %T.%N %z");
            self.out.push_str(&format!(
                "  File: {path}\n  Size: {:<10}\tBlocks: {:<10} IO Block: 4096   {kind}\n\
                 Access: ({:04o}/{})  Uid: ({:>5}/    root)   Gid: ({:>5}/    root)\n\
                 Modify: {date}\n",
                stat.size,
                stat.size.div_ceil(4096) * 8,
                stat.mode,
                permissions(&stat),
                stat.owner.0,
                stat.owner.1
            ));
        }
    }

    pub(super) fn tree_(&mut self, words: &[String]) {
        let args = Args::new(words, options! { "-L": Value });
        let levels = args.value("-L").and_then(|levels| levels.parse().ok()).unwrap_or(usize::MAX);
        let start = args.rest.first().cloned().unwrap_or_else(|| ".".into());
        let whole = self.path(&start);
        if !self.tree.is_dir(&whole) {
            self.out.push_str(&format!("{start}  [error opening dir]\n\n0 directories, 0 files\n"));
            return;
        }
        if !self.can_walk(&whole) {
            return;
        }
        self.out.push_str(&format!("{start}\n"));
        let (mut dirs, mut files) = (0, 0);
        let mut open = vec![(whole, String::new(), String::new())];
        while let Some((path, line, indent)) = open.pop() {
            self.out.push_str(&line);
            let mut names = self.tree.list(&path).unwrap_or_default();
            names.retain(|name| {
                (args.has("-a") || !name.starts_with('.'))
                    && (!args.has("-d") || self.tree.is_dir(&absolute(&path, name)))
                    && indent.chars().count() / 4 < levels
            });
            let last = names.len();
            for (k, name) in names.into_iter().enumerate().rev() {
                let below = absolute(&path, &name);
                let (mark, next) =
                    if k + 1 == last { ("└── ", "    ") } else { ("├── ", "│   ") };
                let is_dir = self.tree.is_dir(&below);
                if is_dir {
                    dirs += 1;
                } else {
                    files += 1;
                }
                open.push((below, format!("{indent}{mark}{name}\n"), format!("{indent}{next}")));
            }
        }
        let plural =
            |n: u32, one: &str, many: &str| format!("{n} {}", if n == 1 { one } else { many });
        let files = format!(", {}", plural(files, "file", "files"));
        let files = if args.has("-d") { "" } else { &files };
        self.out += &format!("\n{}{files}\n", plural(dirs, "directory", "directories"));
    }

    pub(super) fn mktemp(&mut self, words: &[String]) {
        let args = Args::new(words, options! { "-p": Value, "-u" "--dry-run", "-d" "--directory" });
        let template = args.rest.first().map_or("tmp.XXXXXXXXXX", String::as_str);
        let Some((head, tail)) = template.rsplit_once("XXX") else {
            return self.error(format!("too few X's in template ‘{template}’"));
        };
        let stem = head.trim_end_matches('X');
        let places = head.len() - stem.len() + 3;
        let dir = match args.value("-p") {
            Some(dir) => format!("{}/", dir.trim_end_matches('/')),
            None if args.rest.is_empty() || args.has("-t") => "/tmp/".to_owned(),
            None => String::new(),
        };
        let all = 10_u64.pow(places.min(10) as u32);
        let name =
            |k: u64| format!("{dir}{stem}{:0>1$}{tail}", (self.now.0 + k) % all, places.min(255));
        let mut names = (0..all).map(name);
        let Some(shown) = names.find(|name| !self.tree.exists(&self.path(name))) else {
            return self.error("failed to create file via template: File exists");
        };
        let path = self.path(&shown);
        let made = self
            .tree
            .mkdir_all(if dir == "/tmp/" { "/tmp" } else { "/" }, self.now)
            .and_then(|()| {
                if args.has("-u") {
                    Ok(())
                } else if args.has("-d") {
                    self.tree.mkdir(&path, self.now)
                } else {
                    self.tree.write(&path, Vec::new(), self.now)
                }
            });
        match made {
            Ok(()) => {
                self.changed = true;
                self.out.push_str(&format!("{shown}\n"));
            }
            Err(error) => self.error(format!("failed to create file via template: {error}")),
        }
    }

    pub(super) fn realpath(&mut self, words: &[String]) {
        let args = Args::new(words, options! { "-f" "--canonicalize" });
        for path in &args.rest {
            let whole = self.path(path);
            let needed = if args.has("-e") { whole.clone() } else { absolute(&whole, "..") };
            let resolves = self.name == "realpath" || "fem".chars().any(|it| args.has_letter(it));
            if resolves && (args.has("-m") || self.tree.exists(&needed)) {
                self.out.push_str(&format!("{whole}\n"));
            } else if self.name == "realpath" {
                self.error(format!("{path}: No such file or directory"));
            } else {
                self.status = 1;
            }
        }
    }
}

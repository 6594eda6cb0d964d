//! `ls`.

use super::Job;
use os::date::Civil;
use os::files::Stat;
use os::getopt::Args;
use os::options;

/// Applies `-t`, `-S` and `-r`.
fn reorder(entries: &mut [(String, Stat)], args: &Args) {
    if args.has("-t") {
        entries.sort_by_key(|(_, stat)| std::cmp::Reverse(stat.modified));
    }
    if args.has("-S") {
        entries.sort_by_key(|(_, stat)| std::cmp::Reverse(stat.size));
    }
    if args.has("-r") {
        entries.reverse();
    }
}

impl Job<'_> {
    pub(super) fn ls(&mut self, words: &[String]) {
        let long = (self.name == "ll").then(|| "-l".to_owned());
        let words: Vec<String> = long.into_iter().chain(words.iter().cloned()).collect();
        let options = options! {
            "-a" "--all", "-A" "--almost-all", "-h" "--human-readable", "-R" "--recursive",
            "-r" "--reverse", "-d" "--directory", "-F" "--classify", "--color", "-l", "-1", "-t",
            "-S", "-s",
        };
        let args = Args::new(&words, options);
        if self.refuse(&args) {
            return;
        }

        let targets = if args.rest.is_empty() { vec![".".to_owned()] } else { args.rest.clone() };
        let several = targets.len() > 1;
        let (mut files, mut dirs) = (Vec::new(), Vec::new());
        for target in targets {
            match self.stat_of(&target) {
                Ok(_) if args.has("-R") && !self.can_walk(&self.path(&target)) => {}
                Ok(stat) if stat.dir && !args.has("-d") => dirs.push(target),
                Ok(stat) => files.push((target, stat)),
                Err(error) => {
                    self.error(format!("cannot access '{target}': {error}"));
                    self.status = 2;
                }
            }
        }
        let headed = several || args.has("-R");
        let mut first = files.is_empty();
        reorder(&mut files, &args);
        self.ls_entries(files, &args, false);
        let mut dirs: std::collections::VecDeque<String> = dirs.into();
        while let Some(dir) = dirs.pop_front() {
            if !first {
                self.out.push('\n');
            }
            first = false;
            if headed {
                self.out.push_str(&format!("{dir}:\n"));
            }
            let entries = self.entries(&dir, &args);
            if args.has("-R") {
                let inner = entries.iter().filter(|(n, s)| s.dir && n != "." && n != "..");
                let inner: Vec<String> =
                    inner.map(|(n, _)| format!("{}/{n}", dir.trim_end_matches('/'))).collect();
                for path in inner.into_iter().rev() {
                    dirs.push_front(path);
                }
            }
            self.ls_entries(entries, &args, true);
        }
    }

    fn entries(&self, dir: &str, args: &Args) -> Vec<(String, Stat)> {
        let whole = self.path(dir);
        let mut names = self.tree.list(&whole).unwrap_or_default();
        if args.has("-a") {
            names.extend([".".into(), "..".into()]);
        } else if !args.has("-A") {
            names.retain(|name| !name.starts_with('.'));
        }
        names.sort_by_key(|name| (name.trim_start_matches('.').to_lowercase(), name.clone()));
        let mut out: Vec<(String, Stat)> = names
            .into_iter()
            .filter_map(|name| {
                let stat = self.tree.stat(&format!("{whole}/{name}")).ok()?;
                Some((name, stat))
            })
            .collect();
        reorder(&mut out, args);
        out
    }

    fn ls_entries(&mut self, entries: Vec<(String, Stat)>, args: &Args, total: bool) {
        let blocks = |bytes: u64| match args.has("-h") {
            true => human(bytes),
            false => (bytes / 1024).to_string(),
        };
        let taken = |(_, stat): &(String, Stat)| stat.size.next_multiple_of(4096);
        if total && (args.has("-l") || args.has("-s")) {
            self.out += &format!("total {}\n", blocks(entries.iter().map(taken).sum()));
        }
        let sizes = entries.iter().filter(|_| args.has("-s")).map(|entry| blocks(taken(entry)));
        let sizes: Vec<String> = sizes.collect();
        let width = sizes.iter().map(String::len).max().unwrap_or(0);
        let heads: Vec<String> = sizes.iter().map(|size| format!("{size:>width$} ")).collect();
        let mut names: Vec<String> = entries
            .iter()
            .map(|(name, stat)| {
                let mark = if args.has("-F") && stat.dir { "/" } else { "" };
                format!("{}{mark}", quoted(name, self.columns.is_some()))
            })
            .collect();
        if args.has("-l") {
            return self.ls_long(&entries, &heads, &names, args.has("-h"));
        }
        names.iter_mut().zip(&heads).for_each(|(name, head)| name.insert_str(0, head));
        if let (Some(columns), false) = (self.columns, args.has("-1")) {
            // busybox's columns are all as wide as the widest
            let even = self.tree.exists("/bin/ash");
            self.out.push_str(&grid(&names, columns as usize, even));
        } else {
            for name in names {
                self.out.push_str(&format!("{name}\n"));
            }
        }
    }

    fn ls_long(
        &mut self,
        entries: &[(String, Stat)],
        heads: &[String],
        names: &[String],
        in_units: bool,
    ) {
        let rows: Vec<[String; 6]> = entries
            .iter()
            .map(|(_, stat)| {
                let size = if in_units { human(stat.size) } else { stat.size.to_string() };
                let links = if stat.dir { 2 } else { 1 };
                [
                    permissions(stat),
                    links.to_string(),
                    self.name_of("passwd", stat.owner.0),
                    self.name_of("group", stat.owner.1),
                    size,
                    Civil::at(stat.modified).listing(),
                ]
            })
            .collect();
        let width =
            |k: usize| rows.iter().filter_map(|r| r.get(k)).map(String::len).max().unwrap_or(0);
        // busybox leaves the same room for everybody
        let least = if self.tree.exists("/bin/ash") { [4, 8, 8, 9] } else { [0; 4] };
        let [links, user, group, size] =
            [(1, least[0]), (2, least[1]), (3, least[2]), (4, least[3])]
                .map(|(k, least)| width(k).max(least));
        let mut heads = heads.iter();
        for ([mode, n, u, g, s, date], name) in rows.iter().zip(names) {
            self.out.extend(heads.next().map(String::as_str));
            self.out.push_str(&format!(
                "{mode} {n:>links$} {u:<user$} {g:<group$} {s:>size$} {date} {name}\n"
            ));
        }
    }
}

pub(super) fn permissions(stat: &Stat) -> String {
    let mut out = String::from(if stat.dir { "d" } else { "-" });
    for shift in [6, 3, 0] {
        for (bit, c) in [(4, 'r'), (2, 'w'), (1, 'x')] {
            out.push(if stat.mode >> shift & bit != 0 { c } else { '-' });
        }
    }
    out
}

/// `4.0K`, `1.2M` as `ls -h` rounds: up.
pub(super) fn human(bytes: u64) -> String {
    if bytes < 1024 {
        return bytes.to_string();
    }
    let mut unit = 1024_u64;
    for letter in ["K", "M", "G", "T"] {
        if bytes < unit * 1024 || letter == "T" {
            let tenths = (bytes * 10).div_ceil(unit);
            return if tenths < 100 {
                format!("{}.{}{letter}", tenths / 10, tenths % 10)
            } else {
                format!("{}{letter}", bytes.div_ceil(unit))
            };
        }
        unit *= 1024;
    }
    bytes.to_string()
}

/// GNU ls quotes odd names on a terminal.
fn quoted(name: &str, tty: bool) -> String {
    if tty && name.contains([' ', '$', '*', '"', '(', ')', '&', ';']) {
        format!("'{name}'")
    } else {
        name.to_owned()
    }
}

/// Names in as few rows as fit the width, filled column by column.
pub(crate) fn grid(names: &[String], width: usize, even: bool) -> String {
    let mut lengths: Vec<usize> = names.iter().map(|n| n.chars().count()).collect();
    if even {
        let widest = lengths.iter().copied().max().unwrap_or(0);
        lengths.fill(widest);
    }
    // a column takes three places at least
    for rows in names.len().div_ceil(width / 3 + 1).max(1)..=names.len() {
        // the first names alone show that most widths are too small
        let firsts = lengths.iter().step_by(rows).map(|length| length + 2);
        if firsts.sum::<usize>() > width + 2 && rows < names.len() {
            continue;
        }
        let columns: Vec<usize> =
            lengths.chunks(rows).map(|chunk| chunk.iter().copied().max().unwrap_or(0)).collect();
        let total = columns.iter().sum::<usize>() + 2 * (columns.len() - 1);
        if total > width && rows < names.len() {
            continue;
        }
        let mut out = String::new();
        for row in 0..rows {
            let mut line = String::new();
            let cells: Vec<usize> = (row..names.len()).step_by(rows).collect();
            for (column, k) in cells.iter().enumerate() {
                let name = names.get(*k).map_or("", String::as_str);
                line.push_str(name);
                if column + 1 < cells.len() {
                    let pad = columns.get(column).copied().unwrap_or(0) + 2 - name.chars().count();
                    line.extend(std::iter::repeat_n(' ', pad));
                }
            }
            out.push_str(&line);
            out.push('\n');
        }
        return out;
    }
    String::new()
}

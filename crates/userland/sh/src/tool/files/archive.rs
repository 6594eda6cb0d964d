//! `tar` and `gzip`. Texts are GNU's.
//!
//! **Left out:** bzip2, xz and zstd; changing an archive; patterns among the members to extract.

use super::Job;
use super::ls::permissions;
use api::Complaint;
use os::date::Civil;
use os::files::{Entry, Errno, Node, matches};
use os::getopt::{Args, Opt};
use os::gzip::{self, Damage};
use os::options;
use os::tar;

const TAR: &[Opt] = options! {
    "-c" "--create", "-x" "--extract" "--get", "-t" "--list", "-z" "--gzip" "--gunzip",
    "-v" "--verbose", "-f" "--file": Value, "-C" "--directory": Value, "-O" "--to-stdout",
    "-a" "--auto-compress",
    "-p" "--preserve-permissions" "--same-owner" "--numeric-owner" "--overwrite",
    "-o" "--no-same-owner", "--exclude": Value, "--strip" "--strip-components": Value, "-m", "-h",
    "--version",
};
const TRY: &str = "\nTry 'tar --help' or 'tar --usage' for more information.";
const FATAL: &str = "\ntar: Error is not recoverable: exiting now";
const FAILED: &str = "Exiting with failure status due to previous errors";

/// `tar czf a.tgz dir`: letters without a dash, whose values follow in their order.
fn with_dashes(words: &[String]) -> Vec<String> {
    let Some((letters, rest)) = words.split_first().filter(|(first, _)| !first.starts_with('-'))
    else {
        return words.to_vec();
    };
    let (mut all, mut rest) = (Vec::new(), rest.iter().cloned());
    for letter in letters.chars() {
        all.push(format!("-{letter}"));
        if matches!(letter, 'f' | 'C') {
            all.extend(rest.next());
        }
    }
    all.extend(rest);
    all
}

/// Whether a path is the member of that name, or lies in it.
fn is_within(path: &str, name: &str) -> bool {
    let rest = path.strip_prefix(name.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Whether `--exclude` names the path or a directory on the way to it.
fn is_excluded(args: &Args, path: &str) -> bool {
    let mut patterns = args.values("--exclude");
    patterns.any(|it| matches(&format!("*/{}/*", it.trim_matches('/')), &format!("/{path}/")))
}

/// Bytes of a member behind its header.
fn stored(entry: &Entry) -> u64 {
    let stat = entry.stat();
    if stat.dir { 0 } else { stat.size }
}

fn listed(path: &str, entry: &Entry) -> String {
    let slash = if matches!(entry.node, Node::Dir(_)) && !path.ends_with('/') { "/" } else { "" };
    format!("{path}{slash}\n")
}

fn gzip_damage(name: &str, damage: Damage) -> Complaint {
    let why = match damage {
        Damage::Format => "not in gzip format".into(),
        Damage::Short => "unexpected end of file".into(),
        Damage::Large => damage.go_text(),
    };
    let gap = if why.note.is_none() { "\n" } else { "" };
    why.behind(&format!("{gap}gzip: {}: ", if name == "-" { "stdin" } else { name }))
}

impl Job<'_> {
    pub(super) fn tar(&mut self, words: &[String]) {
        let args = Args::new(&with_dashes(words), TAR);
        let dir = args.value("-C").unwrap_or(".");
        let done = if args.has("--version") {
            self.out += "tar (GNU tar) 1.34\n";
            Ok(())
        } else if let Some(option) = args.unknown() {
            api::lacking(&option.name)
        } else if "cxt".chars().filter(|letter| args.has_letter(*letter)).count() != 1 {
            Err(format!(
                "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options{TRY}"
            )
            .into())
        } else if let Err(error) = self.stat_of(&format!("{dir}/")) {
            Err(format!("{dir}: Cannot open: {error}{FATAL}").into())
        } else if args.has("-c") {
            self.tar_create(&args, &self.path(dir))
        } else {
            self.tar_read(&args, &self.path(dir))
        };
        if let Some(why) = done.err().or((self.status > 0).then(|| FAILED.into())) {
            self.error(why);
            self.status = 2;
        }
    }

    fn tar_create(&mut self, args: &Args, dir: &str) -> Result<(), Complaint> {
        let file = args.value("-f").unwrap_or("-");
        if args.rest.is_empty() {
            return Err(format!("Cowardly refusing to create an empty archive{TRY}").into());
        }
        if file == "-" && self.columns.is_some() {
            let why = "Refusing to write archive contents to terminal (missing -f option?)";
            return Err(format!("{why}{FATAL}").into());
        }
        if args.rest.iter().any(|name| name.starts_with('/')) {
            self.err += "tar: Removing leading `/' from member names\n";
        }
        let (mut all, mut size, archive) = (Vec::new(), 0, self.path(file));
        for name in &args.rest {
            let entry = match self.tree.get(&os::absolute(dir, name)) {
                Ok(entry) => entry,
                Err(error) => {
                    self.error(format!("{name}: Cannot stat: {error}"));
                    continue;
                }
            };
            for (path, entry) in tar::members(name, &entry).map_err(Damage::go_text)? {
                if is_excluded(args, &path) || os::absolute(dir, &path) == archive {
                    continue;
                }
                size += 512 + stored(&entry);
                if size > tar::MAX_BYTES as u64 {
                    return Err(Damage::Large.go_text());
                }
                if args.has("-v") {
                    *if file == "-" { &mut self.err } else { &mut self.out } +=
                        &listed(&path, &entry);
                }
                let inside = path.trim_start_matches('/');
                all.push((if inside.is_empty() { "." } else { inside }.to_owned(), entry));
            }
        }
        let mut bytes = tar::pack(&all);
        // GNU's tar writes records of twenty blocks
        bytes.resize(bytes.len().next_multiple_of(10_240), 0);
        if args.has("-z") || args.has("-a") && file.ends_with("gz") {
            bytes = gzip::compress(&bytes);
        }
        self.output(file, bytes)
            .map_err(|error| format!("{file}: Cannot open: {error}{FATAL}").into())
    }

    fn tar_read(&mut self, args: &Args, dir: &str) -> Result<(), Complaint> {
        let file = args.value("-f").unwrap_or("-");
        let bytes = self.input(file).map_err(|why| format!("{file}: Cannot open: {why}{FATAL}"))?;
        if args.has("-z") && !gzip::is_gzip(&bytes) {
            self.complain(gzip_damage(
                "-",
                if bytes.is_empty() { Damage::Short } else { Damage::Format },
            ));
            return Err(format!("Child returned status 1{FATAL}").into());
        }
        let members = tar::unpack(&bytes).map_err(|damage| match damage {
            Damage::Short if bytes.len() >= 512 || gzip::is_gzip(&bytes) => {
                format!("Unexpected EOF in archive{FATAL}").into()
            }
            Damage::Large => damage.go_text(),
            _ => format!("This does not look like a tar archive\ntar: {FAILED}").into(),
        })?;
        let strip = args.value("--strip").and_then(|count| count.parse().ok()).unwrap_or(0);
        let mut missing: Vec<&String> = args.rest.iter().collect();
        for (path, mut entry) in members {
            let named = args.rest.is_empty() || args.rest.iter().any(|name| is_within(&path, name));
            if !named || is_excluded(args, &path) {
                continue;
            }
            missing.retain(|name| !is_within(&path, name));
            let inside = path.split('/').skip(strip).collect::<Vec<_>>().join("/");
            if args.has("-t") && args.has("-v") {
                let (stat, (user, group)) = (entry.stat(), entry.owner);
                let owner =
                    format!("{}/{}", self.name_of("passwd", user), self.name_of("group", group));
                let date = Civil::at(entry.modified).format("%F %R");
                let (size, width) = (stored(&entry), 18_usize.saturating_sub(owner.len()));
                self.out += &format!("{} {owner} {size:>width$} {date} ", permissions(&stat));
            }
            if args.has("-t") || args.has("-v") && !inside.is_empty() {
                self.out += &listed(&path, &entry);
            }
            if args.has("-t") || inside.is_empty() {
                continue;
            }
            if args.has("-O") {
                if let Node::File(content) = &entry.node {
                    self.bytes.extend(content.to_vec());
                }
                continue;
            }
            if args.has("-m") {
                entry.modified = self.now;
            }
            if args.has("-o") {
                entry.owner = (0, 0);
            }
            match tar::extract(self.tree, dir, &(inside, entry), self.now) {
                Ok(()) => self.changed = true,
                Err(error) => self.error(format!("{path}: Cannot open: {error}")),
            }
        }
        for name in missing {
            self.error(format!("{name}: Not found in archive"));
        }
        Ok(())
    }

    /// Also `gunzip` and `zcat`.
    pub(super) fn gzip(&mut self, words: &[String]) {
        let options = options! {
            "-c" "--stdout", "-d" "--decompress", "-k" "--keep", "-f" "--force", "-t" "--test",
            "-9" "--best", "-1" "--fast", "-q" "--quiet", "-n" "--no-name", "-v", "-2", "-3", "-4",
            "-5", "-6", "-7", "-8",
        };
        let args = Args::new(words, options);
        let shows = self.name == "zcat" || args.has("-c");
        let (tests, force) = (args.has("-t"), args.has("-f"));
        let unpacks = self.name != "gzip" || args.has("-d") || tests;
        self.name = "gzip";
        if self.refuse(&args) {
            return;
        }
        for file in args.files() {
            let plain = file.strip_suffix(".gz").map(str::to_owned);
            let plain = plain.or_else(|| Some(format!("{}.tar", file.strip_suffix(".tgz")?)));
            let to = match plain {
                _ if tests => Ok("/dev/null".to_owned()),
                _ if shows || file == "-" => Ok("-".to_owned()),
                Some(plain) if unpacks => Ok(plain),
                Some(_) => Err((format!("{file} already has .gz suffix -- unchanged"), 0)),
                None if unpacks => Err((format!("{file}: unknown suffix -- ignored"), 2)),
                None => Ok(format!("{file}.gz")),
            };
            if let Err((why, status)) = self.gzip_one(&file, to, unpacks, force, args.has("-k")) {
                let is_whole = why.note.is_some() || why.text.starts_with('\n');
                self.complain(if is_whole { why } else { why.behind("gzip: ") });
                self.status = self.status.max(status);
            }
        }
    }

    /// An error is a text and a status.
    fn gzip_one(
        &mut self,
        file: &str,
        to: Result<String, (String, i32)>,
        unpacks: bool,
        force: bool,
        keep: bool,
    ) -> Result<(), (Complaint, i32)> {
        if file == "-" && !unpacks && !force && self.columns.is_some() {
            let why = "compressed data not written to a terminal. Use -f to force compression.";
            return Err((format!("{why}\nFor help, type: gzip -h").into(), 1));
        }
        let bytes = self.input(file).map_err(|error| match error {
            Errno::IsDir => (format!("{file} is a directory -- ignored").into(), 2),
            _ => (format!("{file}: {error}").into(), 1),
        })?;
        let to = to.map_err(|(why, status)| (why.into(), status))?;
        let replaces = !matches!(to.as_str(), "-" | "/dev/null");
        if replaces && !force && self.stat_of(&to).is_ok() {
            return Err((format!("{to} already exists;\tnot overwritten").into(), 2));
        }
        let made = match bytes.len() + self.bytes.len() {
            size if size > gzip::MAX_BYTES => Err(Damage::Large),
            _ if unpacks => gzip::decompress(&bytes),
            _ => Ok(gzip::compress(&bytes)),
        };
        let made = made.map_err(|damage| (gzip_damage(file, damage), 1))?;
        self.output(&to, made).map_err(|error| (format!("{to}: {error}").into(), 1))?;
        if replaces && !keep {
            let gone = self.tree.remove_file(&self.path(file), self.now);
            gone.map_err(|error| (format!("{file}: {error}").into(), 1))?;
        }
        Ok(())
    }
}

//! Tools that work on files alone. Texts are those of GNU coreutils.

mod archive;
mod attributes;
mod compare;
mod copy;
mod dd;
mod df;
mod dump;
mod find;
mod git;
mod line_ends;
mod look;
mod ls;
mod users;

use crate::file_access::Surroundings;
use api::{Complaint, Timestamp};
use copy::merge;
pub(super) use git::request_of_clone;
use os::FileAnswer;
use os::files::Caller;
use os::files::{Errno, FileTree, Stat, absolute};
use os::getopt::Args;
use os::options;

/// The status of a tool that needs its standard input: it is run again with all of it.
pub(crate) const WANTS_INPUT: i32 = -1;
/// Bytes of that input.
pub(crate) const MAX_INPUT: usize = 32 << 20;

/// Bytes that one run of a tool reads, and what a visit to a file counts towards them.
const MAX_READ: u64 = 128 << 20;
const ENTRY_BYTES: u64 = 512;

/// The tools of this module.
#[rustfmt::skip] // one name a line would fill a page
pub(crate) const NAMES: &[&str] = &[
    "ls", "ll", "cp", "mv", "rm", "rmdir", "mkdir", "touch", "chmod", "chown", "find", "du", "df",
    "stat", "tree", "readlink", "realpath", "mktemp", "ln", "chgrp", "install", "tar", "gzip",
    "gunzip", "zcat", "diff", "cmp", "md5sum", "sha256sum", "git", "id", "whoami", "groups",
    "adduser", "addgroup", "useradd", "groupadd", "usermod", "dd", "od", "hexdump", "xxd", "file",
    "dos2unix", "unix2dos", "gpasswd",
];

/// One run of a tool.
struct Job<'a> {
    tree: &'a mut FileTree,
    cwd: &'a str,
    now: Timestamp,
    name: &'a str,
    columns: Option<u32>,
    caller: Option<&'a Caller>,
    groups: &'a [String],
    out: String,
    /// Output that is no text; it follows `out`.
    bytes: Vec<u8>,
    wants_input: bool,
    err: String,
    notes: Vec<api::Note>,
    status: i32,
    changed: bool,
    read: u64,
}

/// Runs one of [`NAMES`].
pub(crate) fn run(
    tree: &mut FileTree,
    argv: &[String],
    cwd: &str,
    columns: Option<u32>,
    caller: Option<&Caller>,
    Surroundings { disk, groups }: Surroundings<'_>,
    now: Timestamp,
) -> FileAnswer {
    let name = argv.first().map_or("", String::as_str);
    let words = argv.get(1..).unwrap_or_default();
    let mut job = Job {
        tree,
        cwd,
        now,
        name,
        columns,
        caller,
        groups,
        out: String::new(),
        bytes: Vec::new(),
        wants_input: false,
        err: String::new(),
        notes: Vec::new(),
        status: 0,
        changed: false,
        read: 0,
    };
    match name {
        "ls" | "ll" => job.ls(words),
        "cp" => job.cp(words),
        "mv" => job.mv(words),
        "rm" => job.rm(words),
        "rmdir" => job.rmdir(words),
        "mkdir" => job.mkdir(words),
        "touch" => job.touch(words),
        "chmod" | "chown" | "chgrp" => job.change_attributes(words),
        "find" => job.find(words),
        "du" => job.du(words),
        "df" => job.df(words, disk),
        "stat" => job.stat(words),
        "tree" => job.tree_(words),
        "mktemp" => job.mktemp(words),
        "ln" => job.ln(words),
        "install" => job.install(words),
        "tar" => job.tar(words),
        "gzip" | "gunzip" | "zcat" => job.gzip(words),
        "diff" | "cmp" => job.diff(words),
        "md5sum" | "sha256sum" => job.sums(words),
        "dd" => job.dd(words),
        "od" | "hexdump" | "xxd" => job.dump(words),
        "file" => job.file(words),
        "dos2unix" | "unix2dos" => job.dos2unix(words),
        "git" => job.git(words),
        "gpasswd" => job.gpasswd(words),
        "id" | "whoami" | "groups" => job.id(words),
        "adduser" | "addgroup" | "useradd" | "groupadd" | "usermod" => job.accounts(words),
        _ => job.realpath(words),
    }
    FileAnswer::Tool {
        out: [job.out.into_bytes(), job.bytes].concat(),
        err: job.err.into_bytes(),
        notes: job.notes,
        status: if job.wants_input { WANTS_INPUT } else { job.status },
        changed: job.changed,
    }
}

impl Job<'_> {
    fn path(&self, path: &str) -> String {
        absolute(self.cwd, path)
    }

    /// A line for standard error, or a note of the lab.
    fn complain(&mut self, why: impl Into<Complaint>) {
        let why = why.into();
        self.err += &String::from_utf8_lossy(&why.line());
        self.notes.extend(why.note.map(|note| *note));
    }

    fn error(&mut self, why: impl Into<Complaint>) {
        self.complain(why.into().behind(&format!("{}: ", self.name)));
        self.status = self.status.max(1);
    }

    /// The contents of a file; `-` is standard input, which is missing until it was asked for.
    fn input(&mut self, file: &str) -> Result<Vec<u8>, Errno> {
        match file {
            "/dev/null" => Ok(Vec::new()),
            "-" | "/dev/stdin" => {
                let input = self.caller.and_then(|caller| caller.stdin.as_ref());
                self.wants_input |= input.is_none();
                input.map(os::Content::to_vec).ok_or(Errno::NoEnt)
            }
            _ => {
                let size = self.tree.content(&self.path(file))?.len() as u64;
                if self.spend(size) { self.tree.read(&self.path(file)) } else { Err(Errno::Inval) }
            }
        }
    }

    /// Writes a file; `-` is standard output.
    fn output(&mut self, file: &str, bytes: Vec<u8>) -> Result<(), Errno> {
        match file {
            "/dev/null" => {}
            "-" | "/dev/stdout" => self.bytes.extend(bytes),
            _ => {
                self.tree.write(&self.path(file), bytes, self.now)?;
                self.changed = true;
            }
        }
        Ok(())
    }

    /// The text of a file; empty if there is none.
    fn text(&self, path: &str) -> String {
        String::from_utf8_lossy(&self.tree.read(path).unwrap_or_default()).into_owned()
    }

    /// An option that the tool does not have. True if so.
    fn refuse(&mut self, args: &Args) -> bool {
        let Some(option) = args.unknown() else { return false };
        self.error(option.complaint());
        self.err.push_str(&format!("Try '{} --help' for more information.\n", self.name));
        self.status = if self.name == "ls" { 2 } else { 1 };
        true
    }

    fn missing(&mut self, what: &str) {
        self.error(what);
        self.err.push_str(&format!("Try '{} --help' for more information.\n", self.name));
    }

    fn stat_of(&self, path: &str) -> Result<Stat, Errno> {
        let whole = self.path(path);
        let stat = self.tree.stat(&whole)?;
        if path.ends_with('/') && !stat.dir { Err(Errno::NotDir) } else { Ok(stat) }
    }

    /// Whether a tool can visit all that is there, after what it has visited. If not, it complains.
    fn can_walk(&mut self, path: &str) -> bool {
        let files = self.tree.get(path).map_or(0, |entry| entry.weight().files);
        self.tree.can_walk(path).map_err(|why| self.error(why)).is_ok()
            && self.spend(files * ENTRY_BYTES)
    }

    /// Counts bytes that are read. The same large file or folder can be named a thousand times.
    fn spend(&mut self, bytes: u64) -> bool {
        let had_room = self.read <= MAX_READ;
        self.read += bytes;
        if had_room && self.read > MAX_READ {
            self.error(api::not_modelled(api::note!("note.sh.many-files")));
        }
        self.read <= MAX_READ
    }

    /// All that is there, or nothing and a complaint.
    fn walk(&mut self, path: &str) -> Vec<(String, Stat)> {
        if self.can_walk(path) { self.tree.walk(path) } else { Vec::new() }
    }

    fn rm(&mut self, words: &[String]) {
        let options = options! {
            "-r" "-R" "--recursive", "-f" "--force", "-v" "--verbose", "-d" "--dir", "-i", "-I",
        };
        let args = Args::new(words, options);
        if self.refuse(&args) {
            return;
        }
        let recursive = args.has("-r");
        let force = args.has("-f");
        if args.rest.is_empty() && !force {
            self.missing("missing operand");
        }
        for path in &args.rest {
            let whole = self.path(path);
            if path.trim_end_matches('/').ends_with("..")
                || matches!(path.trim_end_matches('/'), ".")
            {
                self.error(format!("refusing to remove '.' or '..' directory: skipping '{path}'"));
                continue;
            }
            if whole == "/" {
                self.error("it is dangerous to operate recursively on '/'");
                self.error("use --no-preserve-root to override this failsafe");
                continue;
            }
            let told = if args.has("-v") { self.tree.walk(&whole) } else { Vec::new() };
            let done = if recursive {
                self.tree.remove_all(&whole, self.now)
            } else if args.has("-d") && self.tree.is_dir(&whole) {
                self.tree.remove_dir(&whole, self.now)
            } else {
                self.tree.remove_file(&whole, self.now)
            };
            match done {
                Ok(()) => {
                    self.changed = true;
                    for (below, stat) in told.iter().rev() {
                        let kind = if stat.dir { "directory " } else { "" };
                        self.out += &format!("removed {kind}'{path}{below}'\n");
                    }
                }
                Err(Errno::NoEnt | Errno::NotDir) if force => {}
                Err(error) => self.error(format!("cannot remove '{path}': {error}")),
            }
        }
    }

    fn rmdir(&mut self, words: &[String]) {
        let args = Args::new(words, options! { "-p" "--parents" });
        if args.rest.is_empty() {
            self.missing("missing operand");
        }
        for path in &args.rest {
            let mut next =
                Some(path.trim_end_matches('/')).filter(|it| !it.is_empty()).or(Some(path));
            while let Some(path) = next {
                if let Err(error) = self.tree.remove_dir(&self.path(path), self.now) {
                    if error != Errno::NotEmpty || !args.has("--ignore-fail-on-non-empty") {
                        self.error(format!("failed to remove '{path}': {error}"));
                    }
                    break;
                }
                self.changed = true;
                next = path.rsplit_once('/').map(|it| it.0).filter(|_| args.has("-p"));
            }
        }
    }

    fn mkdir(&mut self, words: &[String]) {
        let options = options! { "-m" "--mode": Value, "-p" "--parents", "-v" "--verbose" };
        let args = Args::new(words, options);
        let wish = args.value("-m");
        let mode = wish.and_then(|wish| new_mode(0o777, wish));
        if let (Some(wish), None) = (wish, mode) {
            return self.error(format!("invalid mode '{wish}'"));
        }
        if self.refuse(&args) {
            return;
        }
        if args.rest.is_empty() {
            self.missing("missing operand");
        }
        for path in &args.rest {
            let whole = self.path(path);
            let parents = args.has("-p");
            let ends = path.match_indices('/').map(|(at, _)| at).chain([path.len()]);
            let ways = ends
                .filter_map(|end| path.get(..end))
                .filter(|it| !it.is_empty() && !it.ends_with('/'));
            let is_new = |way: &&str| args.has("-v") && !self.tree.exists(&self.path(way));
            let told: Vec<&str> = ways.take(os::files::MAX.depth as usize).filter(is_new).collect();
            let mode = mode.filter(|_| !self.tree.exists(&whole));
            let done = if parents {
                self.tree.mkdir_all(&whole, self.now)
            } else {
                self.tree.mkdir(&whole, self.now)
            };
            let done = done
                .and_then(|()| mode.map_or(Ok(()), |it| self.tree.set_mode(&whole, it, self.now)));
            for way in told.iter().filter(|_| done.is_ok()) {
                self.out += &format!("mkdir: created directory '{way}'\n");
            }
            match done {
                Ok(()) => self.changed = true,
                Err(error) => self.error(format!("cannot create directory '{path}': {error}")),
            }
        }
    }

    fn touch(&mut self, words: &[String]) {
        let options = options! { "-c" "--no-create", "-d": Value, "-t": Value, "-r": Value };
        let args = Args::new(words, options);
        if args.rest.is_empty() {
            self.missing("missing file operand");
        }
        for path in &args.rest {
            let whole = self.path(path);
            if args.has("-c") && !self.tree.exists(&whole) {
                continue;
            }
            match self.tree.touch(&whole, self.now) {
                Ok(()) => self.changed = true,
                Err(error) if self.tree.exists("/bin/ash") => {
                    self.error(format!("{path}: {error}"));
                }
                Err(error) => self.error(format!("cannot touch '{path}': {error}")),
            }
        }
    }
}

/// The mode that `chmod` makes of `old`, by octal digits or `u+x,go-w`.
#[must_use]
pub fn new_mode(old: u32, text: &str) -> Option<u32> {
    if text.chars().all(|c| c.is_digit(8)) {
        return u32::from_str_radix(text, 8).ok().filter(|m| *m <= 0o7777);
    }
    let mut mode = old;
    for clause in text.split(',') {
        let at = clause.find(['+', '-', '='])?;
        let (who, what) = clause.split_at(at);
        let mut mask = 0;
        for c in if who.is_empty() { "a" } else { who }.chars() {
            mask |= match c {
                'u' => 0o700,
                'g' => 0o070,
                'o' => 0o007,
                'a' => 0o777,
                _ => return None,
            };
        }
        let mut bits = 0;
        for c in what.chars().skip(1) {
            bits |= match c {
                'r' => 0o444,
                'w' => 0o222,
                'x' | 'X' => 0o111,
                's' | 't' => 0,
                _ => return None,
            };
        }
        match what.chars().next() {
            Some('+') => mode |= bits & mask,
            Some('-') => mode &= !(bits & mask),
            _ => mode = mode & !mask | bits & mask,
        }
    }
    Some(mode)
}

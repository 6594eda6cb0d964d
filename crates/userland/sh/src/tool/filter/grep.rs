//! `grep` and its twins.

use super::super::Ctx;
use super::super::fuel::Fuel;
use super::super::regex::{Regex, Syntax, after, is_word};
use super::Kind;
use super::settings::{Settings, known};
use os::getopt::{Args, Opt};
use os::options;
use std::collections::VecDeque;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Grep {
    regex: Regex,
    invert: bool,
    count: bool,
    number: bool,
    pub(super) quiet: bool,
    names: Option<bool>,
    only: bool,
    list: bool,
    word: bool,
    line: bool,
    max: Option<u64>,
    before: u64,
    after: u64,
    // memory
    pub(super) n: u64,
    found: u64,
    pub(super) any: bool,
    trailing: u64,
    held: VecDeque<(u64, String)>,
    last_shown: u64,
    /// Files below directories too.
    pub(super) recursive: bool,
    /// `-L`
    list_others: bool,
    pub(super) no_messages: bool,
    /// Patterns for the files below directories.
    include: Vec<String>,
    exclude: Vec<String>,
    exclude_dirs: Vec<String>,
    pub(super) fuel: Fuel,
}

pub(super) const GREP: &[Opt] = options! {
    "-e" "--regexp": Value, "-f" "--file": Value, "-m" "--max-count": Value,
    "-A" "--after-context": Value, "-B" "--before-context": Value, "-C" "--context": Value,
    "--include": Value, "--exclude": Value, "--exclude-dir": Value, "-q" "--quiet" "--silent",
    "-s" "--no-messages", "-L" "--files-without-match", "-l" "--files-with-matches", "-a" "--text",
    "-U" "--binary", "--line-buffered", "-i" "-y" "--ignore-case", "-F" "--fixed-strings",
    "-E" "--extended-regexp", "-P" "--perl-regexp", "-h" "--no-filename", "-H" "--with-filename",
    "-v" "--invert-match", "-c" "--count", "-n" "--line-number", "-o" "--only-matching",
    "-w" "--word-regexp", "-x" "--line-regexp", "-r" "-R" "--recursive", "--color" "--colour", "-G",
    "-I",
};

pub(super) fn grep_settings(
    ctx: &mut Ctx<'_>,
    name: &str,
    words: &[String],
    script: Option<String>,
) -> Settings {
    let mut words = words.to_vec();
    // `-3` is `-C 3`
    for word in &mut words {
        if word.strip_prefix('-').is_some_and(|digits| digits.parse::<u8>().is_ok())
            && !ctx.words.iter().any(|it| it == "-e" || it == "--")
        {
            word.insert(1, 'C');
        }
    }
    let mut args = Args::new(&words, GREP);
    known(ctx, &args).map_err(|_| 2)?;

    let mut patterns: Vec<String> = args.values("-e").map(str::to_owned).collect();
    patterns.extend(script.iter().flat_map(|text| text.split_terminator('\n')).map(str::to_owned));
    if patterns.is_empty() && script.is_none() {
        if args.rest.is_empty() {
            ctx.complain(
                "Usage: grep [OPTION]... PATTERNS [FILE]...\n\
                 Try 'grep --help' for more information.",
            );
            return Err(2);
        }
        patterns = args.rest.remove(0).split('\n').map(str::to_owned).collect();
    }
    let ignore = args.has("-i");
    let fixed = name == "fgrep" || args.has("-F");
    let extended = name == "egrep" || args.has("-E");
    let perl = args.has("-P");
    let mut list = Vec::new();
    for pattern in patterns {
        if fixed {
            list.push(Regex::literal(&pattern, ignore));
            continue;
        }
        let regex = if perl {
            Regex::of(Syntax::Perl, &pattern, ignore)
        } else {
            Regex::new(&pattern, extended, ignore)
        };
        match regex {
            Ok(regex) => list.push(regex),
            Err(text) => {
                ctx.complain(text.behind("grep: "));
                return Err(2);
            }
        }
    }
    let all = |name| args.values(name).map(str::to_owned).collect();
    let number = |name| args.value(name).and_then(|v| v.parse::<u64>().ok());
    let context = number("-C").unwrap_or(0);
    let names = if args.has("-h") { Some(false) } else { args.has("-H").then_some(true) };
    let grep = Grep {
        regex: Regex::any(list),
        invert: args.has("-v"),
        count: args.has("-c"),
        number: args.has("-n"),
        quiet: args.has("-q"),
        names,
        only: args.has("-o"),
        list: args.has("-l"),
        word: args.has("-w"),
        line: args.has("-x"),
        max: number("-m"),
        before: number("-B").unwrap_or(context),
        after: number("-A").unwrap_or(context),
        n: 0,
        found: 0,
        any: false,
        trailing: 0,
        held: VecDeque::new(),
        last_shown: 0,
        recursive: args.has("-r"),
        list_others: args.has("-L"),
        no_messages: args.has("-s"),
        include: all("--include"),
        exclude: all("--exclude"),
        exclude_dirs: all("--exclude-dir"),
        fuel: Fuel::default(),
    };
    if grep.recursive && args.rest.is_empty() {
        args.rest.push(String::new());
    }
    Ok((Kind::Grep(Box::new(grep)), args.rest))
}

impl Grep {
    /// Whether a file below a directory is searched.
    pub(super) fn takes(&self, path: &str) -> bool {
        let (dirs, name) = path.rsplit_once('/').unwrap_or(("", path));
        let among =
            |patterns: &[String], name| patterns.iter().any(|it| os::files::matches(it, name));
        (self.include.is_empty() || among(&self.include, name))
            && !among(&self.exclude, name)
            && !dirs.split('/').any(|dir| among(&self.exclude_dirs, dir))
    }

    /// The matching parts of a line; only the first one, unless all are shown.
    fn spans(&self, line: &str) -> Vec<(usize, usize)> {
        let mut out = Vec::new();
        let mut at = 0;
        while let Some(spans) = self.regex.find_at(line, at, &self.fuel) {
            let Some(Some((start, end))) = spans.first().copied() else { break };
            let alone = |line: &str| {
                let before = line.get(..start).and_then(|head| head.chars().next_back());
                let behind = line.get(end..).and_then(|tail| tail.chars().next());
                !before.is_some_and(is_word) && !behind.is_some_and(is_word)
            };
            let fits =
                (!self.word || alone(line)) && (!self.line || start == 0 && end == line.len());
            if fits {
                out.push((start, end));
                if !self.only {
                    break;
                }
            }
            at = if fits && end > start { end } else { after(line, start) };
            if at > line.len() {
                break;
            }
        }
        out
    }

    /// True when enough was found.
    pub(super) fn line(&mut self, ctx: &mut Ctx<'_>, line: &str, name: &str, many: bool) -> bool {
        self.n += 1;
        self.fuel.add_line(line);
        let spans = self.spans(line);
        if self.fuel.is_spent() {
            return true;
        }
        if spans.is_empty() != self.invert {
            if self.trailing > 0 {
                self.trailing -= 1;
                self.show(ctx, self.n, line, name, many, "-");
            } else if self.before > 0 {
                self.held.push_back((self.n, line.to_owned()));
                while self.held.len() as u64 > self.before {
                    self.held.pop_front();
                }
            }
            return false;
        }
        self.found += 1;
        self.any = true;
        if self.quiet || self.list_others {
            return true;
        }
        if self.list {
            let name = if name == "-" { "(standard input)" } else { name };
            ctx.line(name);
            return true;
        }
        if self.only {
            for (a, b) in spans.into_iter().filter(|(a, b)| a < b) {
                let text = line.get(a..b).unwrap_or_default();
                self.show(ctx, self.n, text, name, many, ":");
            }
        } else if !self.count {
            for (n, held) in std::mem::take(&mut self.held) {
                self.show(ctx, n, &held, name, many, "-");
            }
            self.show(ctx, self.n, line, name, many, ":");
            self.trailing = self.after;
        }
        self.max.is_some_and(|max| self.found >= max)
    }

    fn show(&mut self, ctx: &mut Ctx<'_>, n: u64, line: &str, name: &str, many: bool, mark: &str) {
        let gap = self.last_shown > 0 && n > self.last_shown + 1;
        if gap && (self.before > 0 || self.after > 0) {
            ctx.print("--\n");
        }
        self.last_shown = n;
        if self.names.unwrap_or(many) {
            let name = if name == "-" { "(standard input)" } else { name };
            ctx.print(name);
            ctx.print(mark);
        }
        if self.number {
            ctx.print(format!("{n}{mark}"));
        }
        ctx.line(line);
    }

    pub(super) fn file_ends(&mut self, ctx: &mut Ctx<'_>, name: &str, many: bool) {
        if self.list_others && self.found == 0 {
            ctx.line(if name == "-" { "(standard input)" } else { name });
        }
        if self.count && !self.quiet && !self.list {
            if self.names.unwrap_or(many) {
                ctx.print(format!("{name}:"));
            }
            ctx.print(format!("{}\n", self.found));
        }
        self.found = 0;
        self.trailing = 0;
        self.last_shown = 0;
        self.held.clear();
    }
}

//! nginx's configuration: its grammar and `include`.

use super::directives::{Context, Directives};
use super::tls::Certificates;
use super::{arguments, is_packaged, review};
use crate::web::findings::Findings;
use api::Complaint;
use os::files::{FileTree, absolute};

/// Blocks and included files within one another.
const DEEPEST: usize = 20;
/// Bytes of all files together.
const MAX_BYTES: usize = 256 * 1024;

/// A directive, with the block behind it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Directive {
    pub(super) name: String,
    pub(super) args: Vec<String>,
    pub(super) block: Vec<Directive>,
    /// `FILE:LINE`
    pub(super) at: String,
}

impl Directive {
    /// The directives of that name in its block.
    pub(super) fn all<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a Self> {
        self.block.iter().filter(move |it| it.name == name)
    }

    pub(super) fn arg(&self, at: usize) -> &str {
        self.args.get(at).map_or("", String::as_str)
    }

    /// Refuses the configuration, and names this directive's place.
    pub(super) fn refuse(&self, why: impl AsRef<str>) -> Result<(), String> {
        Err(format!("{} in {}", why.as_ref(), self.at))
    }

    /// Parts a location's modifier from a path that is written right behind it.
    fn part_modifier(&mut self) {
        let [word] = self.args.as_slice() else { return };
        for modifier in ["=", "^~", "~*", "~"] {
            if let Some(path) = word.strip_prefix(modifier) {
                self.args = vec![modifier.to_owned(), path.to_owned()];
                return;
            }
        }
    }
}

/// Reads configuration files.
pub(super) struct Reader<'a> {
    files: &'a FileTree,
    /// The folder of the main file, from which relative names count.
    folder: String,
    bytes: usize,
    version: [u32; 3],
    /// The table is read only for a file that is not the image's own.
    known: Option<Directives>,
    pub(super) findings: Findings,
    pub(super) certificates: Certificates,
}

/// The rest of a file.
struct Text<'a> {
    rest: std::iter::Peekable<std::str::Chars<'a>>,
    path: &'a str,
    line: u32,
    is_packaged: bool,
}

impl Text<'_> {
    fn next(&mut self) -> Option<char> {
        let next = self.rest.next();
        self.line += u32::from(next == Some('\n'));
        next
    }

    fn at(&self) -> String {
        format!("{}:{}", self.path, self.line)
    }

    /// The words of a directive, and the sign that ends them.
    fn words(&mut self) -> (Vec<String>, Option<char>) {
        let mut words = Vec::new();
        while let Some(first) = self.next() {
            let mut word = String::new();
            match first {
                ';' | '{' | '}' => return (words, Some(first)),
                '#' => while self.next().is_some_and(|next| next != '\n') {},
                '"' | '\'' => {
                    while let Some(next) = self.next().filter(|next| *next != first) {
                        match (next == '\\').then(|| self.next()).flatten() {
                            Some('n') => word.push('\n'),
                            Some(quoted @ ('"' | '\'' | '\\')) => word.push(quoted),
                            other => word.extend([next].into_iter().chain(other)),
                        }
                    }
                    words.push(word);
                    let is_stray = |next: &char| !next.is_whitespace() && !";{)".contains(*next);
                    if let Some(stray) = self.rest.next_if(is_stray) {
                        return (words, Some(stray));
                    }
                }
                _ if first.is_whitespace() => {}
                _ => {
                    word.push(first);
                    let ends = |next: char, word: &str| {
                        next.is_whitespace() || next == ';' || next == '{' && !word.ends_with('$')
                    };
                    while let Some(next) = self.rest.next_if(|next| !ends(*next, &word)) {
                        word.push(next);
                        if next == '\\' {
                            word.extend(self.next());
                        }
                    }
                    words.push(word);
                }
            }
        }
        (words, None)
    }
}

impl<'a> Reader<'a> {
    pub(super) fn new(files: &'a FileTree, version: [u32; 3]) -> Self {
        Self {
            files,
            folder: String::new(),
            bytes: 0,
            version,
            known: None,
            findings: Findings::default(),
            certificates: Certificates::default(),
        }
    }

    /// The whole configuration, as the block of one directive.
    pub(super) fn read(&mut self, path: &str) -> Result<Directive, Complaint> {
        self.folder = absolute(path, "..");
        let main = Directive { block: self.file(path, Context::Main, 0)?, ..Directive::default() };
        if let Some(known) = &self.known {
            review::check(&main, known, self.files, &self.folder, &mut self.findings)?;
            if let Some(http) = main.all("http").next() {
                self.certificates =
                    Certificates::load(http, self.files, &self.folder, &mut self.findings)?;
            }
        }
        if main.all("events").next().is_none() {
            return Err("no \"events\" section in configuration".into());
        }
        Ok(main)
    }

    fn file(
        &mut self,
        path: &str,
        within: Context,
        depth: usize,
    ) -> Result<Vec<Directive>, Complaint> {
        let bytes = self.files.read(path).map_err(|why| match why == os::Errno::IsDir {
            true => format!("pread() \"{path}\" failed (21: Is a directory)"),
            false => not_there(path),
        })?;
        self.bytes += bytes.len() + path.len();
        if self.bytes > MAX_BYTES {
            return api::lacking(api::note!("note.web.config"));
        }
        let text = String::from_utf8_lossy(&bytes);
        let is_packaged = is_packaged(&text, within);
        let mut text = Text { rest: text.chars().peekable(), path, line: 1, is_packaged };
        self.block(&mut text, within, None, depth)
    }

    /// Directives up to the sign `end`; without one, up to the end of the file.
    fn block(
        &mut self,
        text: &mut Text<'_>,
        within: Context,
        end: Option<char>,
        depth: usize,
    ) -> Result<Vec<Directive>, Complaint> {
        let mut all = Vec::new();
        loop {
            let (mut args, sign) = text.words();
            let at = text.at();
            let fail = |why: &str| Err(format!("{why} in {at}").into());
            match (args.is_empty(), sign) {
                (true, _) if sign == end => return Ok(all),
                (true, None) => return fail("unexpected end of file, expecting \"}\""),
                (false, None) => return fail("unexpected end of file, expecting \";\" or \"}\""),
                (false, Some(';' | '{')) => {}
                (_, Some(sign)) => return fail(&format!("unexpected \"{sign}\"")),
            }
            if depth > DEEPEST {
                return api::lacking(api::note!("note.web.nested", at = &at));
            }
            let mut directive = Directive { name: args.remove(0), args, block: Vec::new(), at };
            let opens = sign == Some('{');
            if directive.name == "include" {
                all.append(&mut self.include(&directive, within, depth)?);
                continue;
            }
            if !text.is_packaged && within != Context::Unread {
                self.check(&mut directive, within, opens).or_else(|why| directive.refuse(why))?;
            }
            if opens {
                let inside = within.inside(&directive.name);
                directive.block = self.block(text, inside, Some('}'), depth + 1)?;
            }
            all.push(directive);
        }
    }

    fn include(
        &mut self,
        include: &Directive,
        within: Context,
        depth: usize,
    ) -> Result<Vec<Directive>, Complaint> {
        if include.args.len() != 1 {
            include.refuse("invalid number of arguments in \"include\" directive")?;
        }
        let pattern = absolute(&self.folder, include.arg(0));
        if !pattern.contains(['*', '?', '[']) {
            if !self.files.exists(&pattern) {
                include.refuse(not_there(&pattern))?;
            }
            return self.file(&pattern, within, depth + 1);
        }
        let mut all = Vec::new();
        for path in self.files.glob("/", &pattern) {
            all.append(&mut self.file(&path, within, depth + 1)?);
        }
        Ok(all)
    }

    fn check(
        &mut self,
        directive: &mut Directive,
        within: Context,
        opens: bool,
    ) -> Result<(), String> {
        let known = self.known.get_or_insert_with(|| Directives::of(self.version));
        known.check(directive, within, opens, &mut self.findings)?;
        if directive.name == "location" {
            directive.part_modifier();
            if directive.arg(0).starts_with('~')
                && sh::Regex::new(directive.arg(1), true, false).is_err()
            {
                self.findings.without_effect(&format!("location {}", directive.args.join(" ")));
            }
        }
        arguments::check(directive, within, &mut self.findings)
    }
}

pub(super) fn not_there(path: &str) -> String {
    format!("open() \"{path}\" failed (2: No such file or directory)")
}

/// The whole seconds of a time such as `65`, `30s` or `1h30m`.
pub(super) fn seconds(time: &str) -> u32 {
    let mut total = 0_u32;
    let mut parts = time.split_inclusive(char::is_alphabetic).peekable();
    while let Some(part) = parts.next() {
        let count: u32 = part.trim_end_matches(char::is_alphabetic).parse().unwrap_or(0);
        total = total.saturating_add(match part.chars().last() {
            Some('m') if parts.peek() == Some(&"s") => count / 1_000,
            Some('m') => count.saturating_mul(60),
            Some('h') => count.saturating_mul(3_600),
            Some('d') => count.saturating_mul(86_400),
            _ => count,
        });
    }
    total
}

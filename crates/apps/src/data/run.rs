//! A program's surroundings, its texts and its options.
//!
//! In a text file `@key` begins a text, which runs to the next key. `@key.psql` is for one program
//! and `@key.mariadb` for one edition; `texts.txt` has what all programs share. In a text `{0}` is
//! an argument, `{%F}` the date and `{key}` another text. `{v}`, `{name}`, `{host}`, `{ms}` and
//! `{us}` come from the program. `{space}` ends a line with one. `{unmodelled}` says that the lab
//! lacks the first argument.

use super::Kind;
use crate::program::Cx;
use os::date::Civil;
use os::files::{Errno, absolute};
use os::net::Headers;
use std::string::FromUtf8Error;

/// A program's last words and its exit code. The words of a failure go to standard error.
pub(super) struct End(pub(super) String, pub(super) i32);

pub(super) struct Run<'a, 'b> {
    pub(super) cx: &'a mut Cx<'b>,
    pub(super) kind: Kind,
    /// The program by its mark, which is the same for all names of its file.
    pub(super) name: &'a str,
    pub(super) version: &'a str,
    pub(super) edition: &'a str,
    /// False for a server in the background, whose log goes nowhere.
    pub(super) logs: bool,
}

/// The text, or another one if it is empty.
pub(super) const fn or<'a>(text: &'a str, other: &'a str) -> &'a str {
    if text.is_empty() { other } else { text }
}

/// Whether a list of words has this one, in any case.
pub(super) fn among(list: &str, word: &str) -> bool {
    list.split([' ', '\n']).any(|own| !own.is_empty() && own.eq_ignore_ascii_case(word))
}

/// The values of an option in their order. Those of the name `""` are the words that are no
/// options.
pub(super) fn all(options: &Headers, name: &str) -> Vec<String> {
    options.0.iter().filter(|(own, _)| own == name).map(|(_, value)| value.clone()).collect()
}

fn section(file: &'static str, key: &str) -> Option<&'static str> {
    file.split("\n@").skip(1).find_map(|text| {
        let rest = text.strip_prefix(key)?;
        if rest.is_empty() { Some(rest) } else { rest.strip_prefix([' ', '\n']) }
    })
}

impl<'a, 'b> Run<'a, 'b> {
    pub(super) fn new(cx: &'a mut Cx<'b>, name: &'a str, about: &'a str) -> Self {
        let (version, edition) = about.split_once(' ').unwrap_or((about, ""));
        Self { cx, kind: Kind::of(name), name, version, edition, logs: true }
    }

    /// Whether its version is this one or a later one.
    pub(super) fn since(&self, major: u32, minor: u32) -> bool {
        let mut parts = self.version.split('.').map(|part| part.parse().unwrap_or(0));
        (parts.next().unwrap_or(0), parts.next().unwrap_or(0)) >= (major, minor)
    }

    pub(super) fn path(&self, path: &str) -> String {
        absolute(&self.cx.place.cwd, path)
    }

    pub(super) fn read(&self, path: &str) -> Result<String, Errno> {
        let bytes = self.cx.files.read(&self.path(path))?;
        let mended = |why: FromUtf8Error| String::from_utf8_lossy(why.as_bytes()).into_owned();
        Ok(String::from_utf8(bytes).unwrap_or_else(mended))
    }

    /// Writes a file, and the directories above it.
    pub(super) fn write(&mut self, path: &str, text: &str) -> Result<(), Errno> {
        let path = self.path(path);
        self.cx.files.mkdir_all(&absolute(&path, ".."), self.cx.now)?;
        self.cx.files.write(&path, text.as_bytes().to_vec(), self.cx.now)
    }

    fn find(&self, key: &str) -> Option<&'static str> {
        let (name, edition, texts) = (self.name, self.edition, self.kind.texts());
        let keys =
            [[key, name, edition].join("."), [key, name].join("."), [key, edition].join(".")];
        let own = keys.iter().find_map(|key| section(texts, key));
        own.or_else(|| section(texts, key)).or_else(|| section(include_str!("texts.txt"), key))
    }

    /// A text as it stands in its file; empty if this software has none of that key.
    pub(super) fn raw(&self, key: &str) -> &'static str {
        self.find(key).unwrap_or_default()
    }

    /// A text with its gaps filled.
    pub(super) fn text(&self, key: &str, args: &[&str]) -> String {
        self.fill(self.raw(key), args)
    }

    pub(super) fn fill(&self, text: &str, args: &[&str]) -> String {
        let mut pieces = text.split('{');
        let mut out = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            let gap = piece.split_once('}');
            match gap.and_then(|(gap, rest)| Some((self.gap(gap, args)?, rest))) {
                Some((filled, rest)) => out.extend([&filled, rest]),
                None => out.extend(["{", piece]),
            }
        }
        out
    }

    fn gap(&self, gap: &str, args: &[&str]) -> Option<String> {
        let micros = self.cx.now.0 % 1_000_000;
        let text = match gap {
            "v" => self.version,
            "name" => self.cx.argv.first()?.rsplit('/').next()?,
            "space" => " ",
            "unmodelled" => return Some(api::not_modelled(args.first()?)),
            "host" => &self.cx.place.hostname,
            "ms" => return Some(format!("{:03}", micros / 1000)),
            "us" => return Some(format!("{micros:06}")),
            _ => match gap.bytes().next()? {
                b'%' => return Some(Civil::at(self.cx.now).format(gap)),
                digit @ b'0'..=b'9' => args.get(usize::from(digit - b'0')).unwrap_or(&""),
                b'a'..=b'z' => return self.find(gap).map(|_| self.text(gap, args)),
                _ => return None,
            },
        };
        Some(text.to_owned())
    }

    /// Prints a text as a line of standard output.
    pub(super) fn say(&mut self, key: &str, args: &[&str]) {
        self.print(&self.text(key, args), false);
    }

    /// Prints a text as a line of standard error.
    pub(super) fn warn(&mut self, key: &str, args: &[&str]) {
        self.print(&self.text(key, args), true);
    }

    /// Says that the lab lacks something that was asked for, and what happens instead.
    pub(super) fn lacks(&mut self, what: &str, instead: &str) {
        self.print(&api::not_modelled_but(what, instead), true);
    }

    /// The end of a client whose input is more than the lab takes.
    pub(super) fn too_long(&self) -> End {
        self.fail("not-here", &["entrada de mais de 4 MB ou de mais de 200 arquivos"], 1)
    }

    /// Prints a text where this server logs.
    pub(super) fn log(&mut self, key: &str, args: &[&str]) {
        let is_error = matches!(self.kind, Kind::Postgres | Kind::Mysql | Kind::Memcached);
        if self.logs {
            self.print(&self.text(key, args), is_error);
        }
    }

    /// Prints a line, unless it is empty.
    pub(super) fn print(&mut self, text: &str, is_error: bool) {
        match (text.is_empty(), is_error) {
            (true, _) => {}
            (false, true) => self.cx.err([text, "\n"].concat()),
            (false, false) => self.cx.out([text, "\n"].concat()),
        }
    }

    pub(super) fn fail(&self, key: &str, args: &[&str], code: i32) -> End {
        End(self.text(key, args), code)
    }

    pub(super) fn end(&mut self, End(text, code): &End) {
        self.print(text, *code != 0);
        self.cx.exit(*code);
    }

    /// Ends a program that is only asked for its version or its help.
    pub(super) fn version_or_help(&self, args: &[String]) -> Result<(), End> {
        for (flags, key) in [("version-flags", "version"), ("help-flags", "help")] {
            let is_flag = |arg: &&String| self.raw(flags).split(' ').any(|flag| flag == *arg);
            if let Some(flag) = args.iter().find(is_flag) {
                return Err(self.fail(key, &[flag], 0));
            }
        }
        Ok(())
    }

    /// Reads a command line by the text `options`.
    ///
    /// That text lists options as `U,user=`: all names of one, the last being ours. `=` wants a
    /// value and `?` takes one that is attached; the value of a flag is `1`. With `+` options end
    /// at the first other word. With `*` any `--name=value` is taken.
    pub(super) fn options(&self, args: &[String]) -> Result<Headers, End> {
        let known = self.text("options", &[]);
        let code = self.raw("usage-code").parse().unwrap_or(1);
        let (mut found, mut words, mut ended) = (Vec::new(), args.iter(), false);
        while let Some(word) = words.next() {
            let Some(mut rest) = word.strip_prefix('-').filter(|it| !it.is_empty() && !ended)
            else {
                ended |= among(&known, "+");
                found.push((String::new(), word.clone()));
                continue;
            };
            if rest == "-" {
                ended = true;
                continue;
            }
            let is_long = rest.starts_with('-');
            while let Some(first) = rest.chars().next() {
                let (name, attached) = if is_long {
                    rest[1..].split_once('=').unwrap_or((&rest[1..], ""))
                } else {
                    rest.split_at(first.len_utf8())
                };
                let spec = known.split([' ', '\n']).find(|spec| {
                    spec.trim_end_matches(['=', '?']).split(',').any(|own| own == name)
                });
                let any = (is_long && among(&known, "*")).then_some("?");
                let key = if is_long { "bad-option" } else { "bad-letter" };
                let spec = spec.or(any).ok_or_else(|| self.fail(key, &[word, name], code))?;
                let value = match (spec.ends_with(['=', '?']), attached) {
                    (true, "") if spec.ends_with('=') && !word.ends_with('=') => {
                        words.next().ok_or_else(|| self.fail("no-value", &[word, name], code))?
                    }
                    (true, _) => attached,
                    (false, _) => "1",
                };
                let ours = spec.trim_end_matches(['=', '?']).rsplit(',').next().unwrap_or_default();
                found.push((or(ours, name).to_owned(), value.to_owned()));
                rest = if is_long || spec.ends_with(['=', '?']) { "" } else { attached };
            }
        }
        Ok(Headers(found))
    }

    /// Whether a server has a setting of that name. The text `settings` has their first words.
    pub(super) fn knows_setting(&self, name: &str) -> bool {
        among(self.raw("settings"), name.split(['-', '_']).next().unwrap_or_default())
    }
}

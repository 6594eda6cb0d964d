//! A program's surroundings and its texts.
//!
//! The texts have the format of [`os::texts`]. A variant is a program (`ready.psql`), an edition
//! (`ready.mariadb`) or both, and `texts.txt` has what all programs share. `{%F}` is the date and
//! `{key}` another text. [`Run::word`] fills in the other placeholders.

use super::Kind;
use crate::program::Cx;
use api::Complaint;
use os::date::Civil;
use os::files::{Errno, absolute};
use os::net::Headers;
use os::printed;
use os::texts::{Section, Text};
use std::string::FromUtf8Error;

/// A program's last words and its exit code. The words of a failure go to standard error.
pub(super) struct End(pub(super) Complaint, pub(super) i32);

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
        if self.cx.files.is_read_only_at(&path) {
            return Err(Errno::ReadOnly);
        }
        self.cx.files.mkdir_all(&absolute(&path, ".."), self.cx.now)?;
        self.cx.files.write(&path, text.as_bytes().to_vec(), self.cx.now)
    }

    fn find(&self, key: &str) -> Option<&'static str> {
        let both = [self.name, self.edition].join(".");
        self.kind.texts().variant(key, &[&both, self.name, self.edition]).map(Section::text)
    }

    /// A text as it stands in its file. A key that this software lacks stands for itself.
    pub(super) fn raw(&self, text: Text) -> &'static str {
        self.find(text.key).unwrap_or(text.key)
    }

    /// A text with its placeholders filled.
    pub(super) fn text(&self, text: Text) -> String {
        self.text_with(text, &[])
    }

    /// Like [`Run::text`], with values for some more words.
    pub(super) fn text_with(&self, text: Text, words: &[(&str, &str)]) -> String {
        self.fill(self.find(text.key).unwrap_or(text.key), &text, words)
    }

    /// The variant of a text for one command of a client, if there is one.
    pub(super) fn text_for(&self, command: &str, text: Text) -> Option<String> {
        Some(self.fill(self.kind.texts().variant(text.key, &[command])?.text(), &text, &[]))
    }

    fn fill(&self, lines: &str, text: &Text, words: &[(&str, &str)]) -> String {
        text.fill(lines, &|word| {
            let given = words.iter().find(|(name, _)| *name == word).map(|it| it.1.to_owned());
            let inner = || Some(self.fill(self.find(word)?, text, words));
            given.or_else(|| self.word(word)).or_else(inner)
        })
    }

    /// The value of a placeholder that every text may have.
    fn word(&self, word: &str) -> Option<String> {
        let micros = self.cx.now.0 % 1_000_000;
        Some(match word {
            "v" => self.version.to_owned(),
            "name" => self.cx.argv.first()?.rsplit('/').next()?.to_owned(),
            "program" => self.kind.server().to_owned(),
            "host" => self.cx.place.hostname.clone(),
            // editors drop a space at the end of a line
            "space" => " ".to_owned(),

            "ms" => format!("{:03}", micros / 1000),
            "us" => format!("{micros:06}"),
            _ if word.starts_with('%') => Civil::at(self.cx.now).format(word),
            _ => return None,
        })
    }

    /// Prints a text as a line of standard output.
    pub(super) fn say(&mut self, text: Text) {
        self.print(&self.text(text), false);
    }

    /// Prints a text as a line of standard error.
    pub(super) fn warn(&mut self, text: Text) {
        self.print(&self.text(text), true);
    }

    /// Says that the lab lacks something that was asked for, and what happens instead.
    pub(super) fn lacks(&mut self, what: &str, instead: api::Note) {
        self.cx.complain(api::not_modelled_but(what, instead));
    }

    /// The end of a program that was asked for something which the lab lacks.
    pub(super) fn lacking(&self, what: impl Into<api::Words>, code: i32) -> End {
        End(api::not_modelled(what).behind(&self.text(printed!("own-name"))).into(), code)
    }

    /// The answer to a wish for help: the version, and that the lab has no more.
    pub(super) fn help(&self, what: &str, code: i32) -> End {
        let note = Some(api::not_modelled(what).into());
        End(Complaint { text: self.text(printed!("version")), note }, code)
    }

    /// The end of a client whose input is more than the lab takes.
    pub(super) fn too_long(&self) -> End {
        self.lacking(api::note!("note.data.input"), 1)
    }

    /// Prints a text where this server logs.
    pub(super) fn log(&mut self, text: Text) {
        let is_error = matches!(self.kind, Kind::Postgres | Kind::Mysql | Kind::Memcached);
        if self.logs {
            self.print(&self.text(text), is_error);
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

    pub(super) fn fail(&self, text: Text, code: i32) -> End {
        End(self.text(text).into(), code)
    }

    pub(super) fn end(&mut self, End(why, code): &End) {
        self.print(&why.text, *code != 0);
        if let Some(note) = &why.note {
            self.cx.complain(api::Note::clone(note));
        }
        self.cx.exit(*code);
    }

    /// Whether a server has a setting of that name. The text `settings` has their first words.
    pub(super) fn knows_setting(&self, name: &str) -> bool {
        among(self.raw(printed!("settings")), name.split(['-', '_']).next().unwrap_or_default())
    }
}

//! HAProxy's configuration as sections and lines of words.

use crate::program::Cx;
use crate::web::nginx::expand;

/// Bytes of a configuration, before and after its variables are filled in.
pub(super) const MAX_BYTES: usize = 256 << 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Global,
    Defaults,
    Frontend,
    Backend,
    Listen,
    Resolvers,
    /// The lab does not read its lines.
    Other,
}

impl Kind {
    pub(super) fn named(word: &str) -> Option<Self> {
        Some(match word {
            "global" => Self::Global,
            "defaults" => Self::Defaults,
            "frontend" => Self::Frontend,
            "backend" => Self::Backend,
            "listen" => Self::Listen,
            "resolvers" => Self::Resolvers,
            "acme" | "cache" | "crt-store" | "fcgi-app" | "healthcheck" | "http-errors"
            | "log-forward" | "log-profile" | "mailers" | "namespace_list" | "peers"
            | "program" | "ring" | "traces" | "userlist" => Self::Other,
            _ => return None,
        })
    }

    pub(super) const fn is_frontend(self) -> bool {
        matches!(self, Self::Frontend | Self::Listen)
    }

    pub(super) const fn is_backend(self) -> bool {
        matches!(self, Self::Backend | Self::Listen)
    }

    pub(super) const fn is_proxy(self) -> bool {
        self.is_frontend() || self.is_backend()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Line {
    pub(super) file: String,
    pub(super) number: usize,
    pub(super) keyword: String,
    pub(super) args: Vec<String>,
}

impl Line {
    pub(super) fn at(&self) -> String {
        format!("{}:{}", self.file, self.number)
    }

    pub(super) fn arg(&self, place: usize) -> &str {
        self.args.get(place).map_or("", String::as_str)
    }

    pub(super) fn args_from(&self, place: usize) -> &[String] {
        self.args.get(place..).unwrap_or_default()
    }

    /// The usual form of a message about a line.
    pub(super) fn says(&self, text: impl AsRef<str>) -> String {
        format!("parsing [{}] : {}", self.at(), text.as_ref())
    }

    /// Some messages have no blank before the colon.
    pub(super) fn says_tightly(&self, text: impl AsRef<str>) -> String {
        format!("parsing [{}]: {}", self.at(), text.as_ref())
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Section {
    pub(super) kind: Kind,
    pub(super) heading: Line,
    pub(super) lines: Vec<Line>,
    /// The place of the `defaults` from which it inherits.
    pub(super) defaults: Option<usize>,
}

impl Section {
    pub(super) fn name(&self) -> &str {
        self.heading.arg(0)
    }

    /// The section as messages name it, such as `backend 'shops'`.
    pub(super) fn title(&self) -> String {
        let kind = if self.kind == Kind::Listen { "proxy" } else { &self.heading.keyword };
        format!("{kind} '{}'", self.name())
    }

    pub(super) fn all<'a>(&'a self, keyword: &'a str) -> impl Iterator<Item = &'a Line> {
        self.lines.iter().filter(move |line| line.keyword == keyword)
    }

    /// The addresses that it listens on.
    pub(super) fn addresses(&self) -> impl Iterator<Item = &str> {
        self.all("bind").flat_map(|bind| bind.arg(0).split(','))
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Config {
    pub(super) sections: Vec<Section>,
}

impl Config {
    /// The lines with a keyword that hold for a section: the inherited ones, and then its own.
    pub(super) fn inherited<'a>(&'a self, section: &'a Section, keyword: &'a str) -> Vec<&'a Line> {
        let lineage: Vec<&Section> =
            std::iter::successors(Some(section), |heir| self.sections.get(heir.defaults?))
                .collect();
        lineage.into_iter().rev().flat_map(|section| section.all(keyword)).collect()
    }

    pub(super) fn is_http(&self, section: &Section) -> bool {
        self.inherited(section, "mode").pop().is_some_and(|mode| mode.arg(0) == "http")
    }

    pub(super) fn backend(&self, name: &str) -> Option<&Section> {
        self.sections.iter().find(|section| section.kind.is_backend() && section.name() == name)
    }

    pub(super) fn addresses(&self) -> impl Iterator<Item = &str> {
        self.sections.iter().flat_map(Section::addresses)
    }
}

/// The words of a line. The error is the position of a quote that is not closed.
pub(super) fn words(cx: &Cx<'_>, line: &str) -> Result<Vec<String>, usize> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut letters = line.char_indices();
    let mut filled_bytes = 0;
    while let Some((place, letter)) = letters.next() {
        match letter {
            '#' => break,
            '\\' => word.get_or_insert_default().push_str(&escaped(&mut letters)),
            '\'' | '"' => {
                let mut text = quoted(&mut letters, letter).ok_or(place + 1)?;
                if letter == '"' && filled_bytes <= MAX_BYTES {
                    text = expand(&text, &|name| Some(variable(cx, name)));
                    filled_bytes += text.len();
                }
                word.get_or_insert_default().push_str(&text);
            }
            _ if letter.is_ascii_whitespace() => words.extend(word.take()),
            _ => word.get_or_insert_default().push(letter),
        }
    }
    words.extend(word);
    Ok(words)
}

/// What a backslash and the letter behind it stand for.
fn escaped(letters: &mut std::str::CharIndices<'_>) -> String {
    match letters.next() {
        Some((_, letter @ (' ' | '#' | '\\' | '\'' | '"'))) => letter.to_string(),
        Some((_, letter)) => format!("\\{letter}"),
        None => "\\".to_owned(),
    }
}

fn quoted(letters: &mut std::str::CharIndices<'_>, quote: char) -> Option<String> {
    let mut text = String::new();
    loop {
        match letters.next()? {
            (_, letter) if letter == quote => return Some(text),
            (_, '\\') if quote == '"' => text.push_str(&escaped(letters)),
            (_, letter) => text.push(letter),
        }
    }
}

/// The value of `NAME` or `NAME-DEFAULT`.
fn variable(cx: &Cx<'_>, written: &str) -> String {
    let (name, default) = written.split_once('-').unwrap_or((written, ""));
    if cx.env(name).is_empty() { default } else { cx.env(name) }.to_owned()
}

//! Splits a lesson's header into its entries, without judging their values.

use crate::lines::is_rule;
use serde::{Deserialize, Serialize};

/// What a lesson is for, which decides how much of it students may read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mode {
    /// Students get the whole lesson.
    #[default]
    Practice,
    /// `exam: homework`: they get hints and feedback, but no solutions.
    Homework,
    /// `exam: yes`: they get no help, and are not told whether an answer is right.
    Exam,
}

impl Mode {
    /// The mode that a value of `exam` sets, and whether it marks a student edition.
    #[must_use]
    pub fn read(value: &str) -> Option<(Self, bool)> {
        Some(match value {
            "no" | "não" | "false" => (Self::Practice, false),
            "homework" => (Self::Homework, false),
            "yes" | "sim" | "true" => (Self::Exam, false),
            _ => (
                [Self::Homework, Self::Exam].into_iter().find(|it| it.student_value() == value)?,
                true,
            ),
        })
    }

    /// The value of `exam` in a student edition. An older page refuses an unknown value, but would
    /// only warn of an unknown key.
    #[must_use]
    pub const fn student_value(self) -> &'static str {
        match self {
            Self::Practice => "no",
            Self::Homework => "homework-student",
            Self::Exam => "student",
        }
    }
}

/// A `key: value` line of a header.
#[derive(Debug)]
pub struct Entry {
    /// The number of its line.
    pub line: u32,
    /// In lower case, unless it names a draw.
    pub key: String,
    /// All that follows the colon, and the items of a list below the line.
    written: String,
}

impl Entry {
    /// The value with its quotes, and without its comment.
    #[must_use]
    pub fn value(&self) -> &str {
        // «Aula #3» is a title, so a title's comment stands further off.
        let comment = if self.key == "title" { "  # " } else { " #" };
        self.written.split(comment).next().unwrap_or("").trim()
    }
}

/// A header as it is written.
#[derive(Debug, Default)]
pub struct Header {
    /// The known and the unknown keys, in their order.
    pub keys: Vec<Entry>,
    /// The indented lines below `draw:`.
    pub draws: Vec<Entry>,
    /// The numbers of the lines that have no colon.
    pub stray: Vec<u32>,
    /// The number of its first line.
    pub top: u32,
    /// The byte at which the body starts.
    pub end: usize,
}

/// Why a text has no header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeaderError {
    /// The text begins with something else.
    Missing,
    /// The closing rule is missing.
    Open {
        /// The number of the last line that looks like an entry.
        last: u32,
    },
}

impl Header {
    /// Reads the header with which a text begins.
    ///
    /// # Errors
    /// When there is no whole header.
    pub fn read(text: &str) -> Result<Self, HeaderError> {
        let mut header = Self::default();
        let mut lines = text.split_inclusive('\n').zip(1_u32..);
        while let Some((raw, number)) = lines.next() {
            (header.top, header.end) = (number, header.end + raw.len());
            match raw.trim_start_matches('\u{feff}').trim() {
                "" => {}
                line if is_rule(line) => return header.read_entries(lines),
                _ => break,
            }
        }
        Err(HeaderError::Missing)
    }

    fn read_entries<'t>(
        mut self,
        lines: impl Iterator<Item = (&'t str, u32)>,
    ) -> Result<Self, HeaderError> {
        let mut last = self.top;
        for (raw, number) in lines {
            self.end += raw.len();
            let line = raw.trim();
            let in_draw =
                raw.starts_with([' ', '\t']) && self.keys.last().is_some_and(|it| it.key == "draw");
            let above = if in_draw { self.draws.last_mut() } else { self.keys.last_mut() };
            match (line.split_once(':'), above) {
                _ if line.is_empty() || line.starts_with('#') => {}
                _ if is_rule(line) => return Ok(self),
                _ if line.starts_with("```") => break,
                (_, Some(above)) if line.starts_with("- ") => {
                    above.written.push_str(&line.replacen('-', ",", 1));
                }
                (Some((name, values)), _) if in_draw => {
                    self.draws.push(Entry {
                        line: number,
                        key: name.trim().into(),
                        written: values.into(),
                    });
                    last = number;
                }
                (Some((key, value)), _) => {
                    last = if self.stray.is_empty() && !key.contains(' ') { number } else { last };
                    self.keys.push(Entry {
                        line: number,
                        key: key_of(line),
                        written: value.into(),
                    });
                }
                (None, _) => self.stray.push(number),
            }
        }
        Err(HeaderError::Open { last })
    }

    /// The entry that counts for a key, which is the last one.
    #[must_use]
    pub fn entry(&self, key: &str) -> Option<&Entry> {
        self.keys.iter().rfind(|entry| entry.key == key)
    }
}

/// The key that a line of a header sets.
#[must_use]
pub fn key_of(line: &str) -> String {
    line.split_once(':').map_or("", |(key, _)| key.trim()).to_ascii_lowercase()
}

/// A key's line and its value without quotes, if a text's header has it.
#[must_use]
pub fn find(text: &str, key: &str) -> Option<(u32, String)> {
    let header = Header::read(text).ok()?;
    header.entry(key).map(|entry| (entry.line, unquoted(entry.value()).to_owned()))
}

/// A value without the quotes around it, also those of a word processor.
#[must_use]
pub fn unquoted(value: &str) -> &str {
    let value = value.trim();
    let inner = value.strip_prefix(['"', '\'', '“', '‘']);
    inner.and_then(|inner| inner.strip_suffix(['"', '\'', '”', '’'])).unwrap_or(value)
}

/// The words of `[a, b]`.
pub fn list(value: &str) -> impl Iterator<Item = &str> {
    value.split(['[', ',', ']']).map(unquoted).filter(|word| !word.is_empty())
}

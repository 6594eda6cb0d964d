//! The words that programs are given, and the texts that they print (`texts.txt`).
//!
//! `@@ NAME, OTHER NAME [= STATUS]` begins a text. A line that begins with `!` goes to standard
//! error. So does `?WHAT` or `?WHAT | INSTEAD`, which says what the lab lacks.
//! `{0}` to `{9}` are filled in.

use super::Started;
use super::read::has;
use crate::program::Cx;

const TEXTS: [&str; 2] = [include_str!("texts.txt"), include_str!("libraries.txt")];

/// The text of that name, and the status of a program that ends with it.
fn section(name: &str) -> Option<(&'static str, i32)> {
    TEXTS.iter().flat_map(|all| all.split("@@ ")).find_map(|section| {
        let (head, text) = section.split_once('\n')?;
        let (names, status) = head.split_once(" = ").unwrap_or((head, "0"));
        names.split(", ").any(|own| own == name).then(|| (text, status.parse().unwrap_or(1)))
    })
}

/// The lines of a table among the texts.
pub(super) fn table(name: &str) -> &'static str {
    section(name).map_or("", |(text, _)| text)
}

fn fill(text: &str, values: &[&str]) -> String {
    let mut pieces = text.split('{');
    let mut made = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let hole = piece
            .split_once('}')
            .and_then(|(number, rest)| Some((number.parse::<usize>().ok()?, rest)));
        made.extend(hole.map_or(["{", piece], |(at, rest)| [values.get(at).unwrap_or(&""), rest]));
    }
    made
}

pub(super) fn text(name: &str, values: &[&str]) -> Option<String> {
    section(name).map(|(text, _)| fill(text, values))
}

/// Prints the text of that name, if there is one.
pub(super) fn say(cx: &mut Cx<'_>, name: &str, values: &[&str]) {
    for line in table(name).split_inclusive('\n') {
        match line.split_at_checked(1) {
            Some(("!", line)) => cx.err(fill(line, values)),
            Some(("?", line)) => {
                let note = match line.trim_end().split_once(" | ") {
                    Some((what, instead)) => api::not_modelled_but(&fill(what, values), instead),
                    None => api::not_modelled(&fill(line.trim_end(), values)),
                };
                cx.err(note + "\n");
            }
            _ => cx.out(fill(line, values)),
        }
    }
}

/// Prints a text and ends with its status.
pub(super) fn end(cx: &mut Cx<'_>, name: &str, values: &[&str]) -> Started {
    say(cx, name, values);
    cx.exit(section(name).map_or(0, |(_, status)| status));
    None
}

/// Ends with the word that the lab does not have this use of the program.
pub(super) fn not_modelled(cx: &mut Cx<'_>) -> Started {
    let line = cx.argv.iter().take(3).map(String::as_str).collect::<Vec<_>>().join(" ");
    end(cx, "not modelled", &[&line])
}

/// A command line.
pub(super) struct Words<'a> {
    options: Vec<(&'a str, &'a str)>,
    operands: Vec<&'a str>,
    /// The words from the first operand on.
    pub(super) rest: &'a [String],
}

impl<'a> Words<'a> {
    /// `valued` are the options that take the next word.
    pub(super) fn new(mut args: &'a [String], valued: &str) -> Self {
        let mut words = Self { options: Vec::new(), operands: Vec::new(), rest: &[] };
        while let Some((word, mut behind)) = args.split_first() {
            if !word.starts_with('-') || word == "-" {
                words.rest = if words.operands.is_empty() { args } else { words.rest };
                words.operands.push(word);
            } else if let [value, more @ ..] = behind
                && has(valued, word)
            {
                words.options.push((word, value));
                behind = more;
            } else {
                words.options.push(word.split_once('=').unwrap_or((word, "")));
            }
            args = behind;
        }
        words
    }

    /// The values of the options with one of these names.
    pub(super) fn all(&self, names: &str) -> Vec<&'a str> {
        self.options.iter().filter(|(name, _)| has(names, name)).map(|(_, value)| *value).collect()
    }

    pub(super) fn option(&self, names: &str) -> Option<&'a str> {
        self.all(names).pop()
    }

    pub(super) fn has(&self, names: &str) -> bool {
        self.option(names).is_some()
    }

    /// The operand at that place; empty if there is none.
    pub(super) fn operand(&self, place: usize) -> &'a str {
        self.operands.get(place).copied().unwrap_or("")
    }

    pub(super) fn operands(&self, from: usize) -> &[&'a str] {
        self.operands.get(from..).unwrap_or_default()
    }

    /// The words behind the first operand.
    pub(super) fn behind(&self) -> &'a [String] {
        self.rest.get(1..).unwrap_or_default()
    }
}

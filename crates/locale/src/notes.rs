//! The lab's own notes in the reader's language.
//!
//! A simulated machine prints such a note in Portuguese, for everybody: what it prints is part of
//! the lab, which must be the same wherever a work is replayed. A table, `texts/TAG.lab.txt`,
//! translates a line when it is shown.

use crate::{Tongue, format};
use std::borrow::Cow;
use std::sync::OnceLock;

/// The phrases below this comment of a table are common words, which are replaced only in a line
/// that is known to be a note.
const SHORT: &str = "\n# Only in a line that says";

struct Phrase {
    /// It may hold placeholders, `{a}`.
    original: &'static str,
    translation: String,
    is_short: bool,
}

fn table(tongue: Tongue) -> &'static [Phrase] {
    static READ: [OnceLock<Vec<Phrase>>; Tongue::ALL.len()] =
        [const { OnceLock::new() }; Tongue::ALL.len()];
    let read = &READ[tongue as usize];
    if let Some(file) = read.get().is_none().then(|| tongue.lab_notes()).flatten() {
        let (long, short) = file.split_at(file.find(SHORT).unwrap_or(file.len()));
        let phrases = |(part, is_short)| {
            let entries = format::read(part).unwrap_or_default().into_iter();
            entries.map(move |(original, translation)| Phrase { original, translation, is_short })
        };
        read.get_or_init(|| [(long, false), (short, true)].into_iter().flat_map(phrases).collect());
    }
    read.get().map_or(&[], Vec::as_slice)
}

/// What the lab printed, with its own notes in a language.
#[must_use]
pub fn lab_notes(tongue: Tongue, text: &str) -> Cow<'_, str> {
    if tongue == Tongue::default() {
        return text.into();
    }
    text.split_inclusive('\n').map(|line| translated(tongue, line)).collect::<String>().into()
}

/// Whether a text quotes a note about what the lab lacks. Each such note holds the first phrase of
/// the table.
pub(crate) fn is_quoted_in(tongue: Tongue, text: &str) -> bool {
    let wording = || table(tongue).first().is_some_and(|it| text.contains(it.original));
    tongue != Tongue::default() && wording()
}

fn translated(tongue: Tongue, line: &str) -> String {
    let (table, is_note) = (table(tongue), is_quoted_in(tongue, line));
    let (mut out, mut rest) = (String::new(), line);
    while let Some(letter) = rest.chars().next() {
        let fitting = table.iter().filter(|phrase| is_note || !phrase.is_short);
        let found = fitting.filter_map(|phrase| phrase.at(rest)).max_by_key(|(length, _)| *length);
        let word = rest.find(|c: char| !c.is_alphanumeric()).unwrap_or(rest.len());
        let (length, text) = found.unwrap_or_else(|| {
            let length = word.max(letter.len_utf8());
            (length, rest[..length].to_owned())
        });
        out += &text;
        rest = &rest[length..];
    }
    out
}

impl Phrase {
    /// If a text begins with this phrase as whole words: its length there, and its translation.
    fn at(&self, text: &str) -> Option<(usize, String)> {
        if text.as_bytes().first() != self.original.as_bytes().first() {
            return None;
        }
        let (mut pattern, mut rest, mut values) = (self.original, text, Vec::new());
        for name in format::placeholders(self.original) {
            let (before, after) = pattern.split_once(&["{", name, "}"].concat())?;
            rest = rest.strip_prefix(before)?;
            let end = rest.find(|c: char| c.is_whitespace() || after.starts_with(c));
            let value;
            (value, rest) = rest.split_at(end.unwrap_or(rest.len()));
            values.push((name, value));
            pattern = after;
        }
        rest = rest.strip_prefix(pattern)?;
        let is_word = pattern.ends_with(char::is_alphanumeric);
        let values: Vec<_> = values.iter().map(|(name, value)| (*name, value as _)).collect();
        (!is_word || !rest.starts_with(char::is_alphanumeric))
            .then(|| (text.len() - rest.len(), format::fill(&self.translation, &values)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_note_is_translated_and_what_else_was_printed_is_not() {
        let english = |text: &str| lab_notes(Tongue::English, text).into_owned();
        let Phrase { original, translation, .. } = &table(Tongue::English)[0];
        let note = format!("opção -x: {original}");
        assert_eq!(english(&note), format!("option -x: {translation}"));
        assert_eq!(lab_notes(Tongue::Portuguese, &note), note);
        assert_eq!(english("ligar: qual máquina? / which machine?\n"), "ligar: which machine?\n");
        assert_eq!(english("a opção em uso\nsem fim"), "a opção em uso\nsem fim");
        let advice = english("use o terminal da máquina, ou `ssh node2`, com ou sem um comando");
        assert!(advice.contains("`ssh node2`") && advice.is_ascii(), "{advice}");
    }

    #[test]
    fn each_language_translates_the_same_notes() {
        let originals = |tongue| table(tongue).iter().map(|it| it.original).collect::<Vec<_>>();
        assert!(originals(Tongue::English).len() > 100);
        for tongue in Tongue::ALL.iter().filter(|it| **it != Tongue::default()) {
            assert_eq!(originals(*tongue), originals(Tongue::English));
            // A phrase is looked for by its first letter.
            assert!(originals(*tongue).iter().all(|it| !it.starts_with('{')));
        }
    }
}

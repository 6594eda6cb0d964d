//! Compares two ways to write a person's name. Only [`exact`] names join works. Closeness tells
//! whether a name fits its Moodle folder, and who began an exam.

use super::report::{MAX_NAME, cut};
use lesson::format::exam::plain_identity;
use lesson::format::unicode::without_accents;

/// Words that people leave out of their names, or put in.
const PARTICLES: [&str; 7] = ["da", "das", "de", "del", "do", "dos", "la"];

/// A name or an ID without its capitals, accents and punctuation.
pub(crate) fn exact(text: &str) -> String {
    let text = cut(text, MAX_NAME);
    let letters = plain_identity(&without_accents(text));
    // A name without letters, such as an emoji, still matches only itself.
    if letters.is_empty() { text.trim().to_owned() } else { letters }
}

/// How close two names are, from the farthest to the closest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Closeness {
    Different,
    /// One name lacks some words of the other, or has only their initials.
    Shortened,
    /// They differ at most in accents, capitals, signs and the order of their words.
    Same,
}

/// The words of a name, in small letters and without accents.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Name {
    words: Vec<String>,
}

impl Name {
    pub(crate) fn new(text: &str) -> Self {
        let text = cut(text, MAX_NAME);
        let parts = text.split(|sign: char| sign.is_whitespace() || ",.-_@".contains(sign));
        let mut words: Vec<String> = parts.map(plain_word).collect();
        words.retain(|word| !word.is_empty() && !PARTICLES.contains(&word.as_str()));
        // A name without letters, such as an emoji, still matches itself.
        if words.is_empty() && !text.is_ascii() {
            words.push(text.trim().to_owned());
        }
        Self { words }
    }

    fn has_word(&self, word: &str) -> bool {
        self.words.iter().any(|own| own == word)
    }

    fn shares_word_with(&self, other: &Self) -> bool {
        self.words.iter().any(|word| other.has_word(word))
    }

    /// Whether one person may have written both names.
    pub(crate) fn resembles(&self, other: &Self) -> bool {
        self.closeness(other) > Closeness::Different
    }

    pub(crate) fn closeness(&self, other: &Self) -> Closeness {
        if self.words.is_empty() || other.words.is_empty() {
            return Closeness::Different;
        }
        let mut own: Vec<&str> = self.words.iter().map(String::as_str).collect();
        let mut theirs: Vec<&str> = other.words.iter().map(String::as_str).collect();
        strike_pairs(&mut own, &mut theirs, str::eq);
        if own.concat() == theirs.concat() {
            return Closeness::Same;
        }
        // Initials alone fit too many people.
        if self.shares_word_with(other) {
            strike_pairs(&mut own, &mut theirs, is_initial);
        }
        if own.is_empty() || theirs.is_empty() {
            Closeness::Shortened
        } else {
            Closeness::Different
        }
    }
}

fn plain_word(word: &str) -> String {
    let plain = plain_identity(&without_accents(word));
    if plain == "jr" { "junior".to_owned() } else { plain }
}

/// Takes each pair of words that fit one another out of the two lists.
fn strike_pairs(own: &mut Vec<&str>, theirs: &mut Vec<&str>, fits: fn(&str, &str) -> bool) {
    own.retain(|word| {
        let partner = theirs.iter().position(|other| fits(word, other) || fits(other, word));
        partner.map(|place| theirs.remove(place)).is_none()
    });
}

fn is_initial(short: &str, long: &str) -> bool {
    short.chars().count() == 1 && short.chars().all(char::is_alphabetic) && long.starts_with(short)
}

//! Judges an answer against a hash of the expected one.
//!
//! The hash keeps a reader of the file from seeing the answer. A program can still try every choice
//! or every small number.

use crate::checks::condition::Cmp;
use crate::checks::eval::{NUMBERS, bare, glob, means};
use sha2::{Digest, Sha256};

/// The word before a hash in a check line.
pub(crate) const KEYWORD: &str = "hashed";

const WILDCARDS: [char; 2] = ['*', '?'];

/// An answer or a pattern without the differences that a comparison ignores.
pub(crate) fn normalized(answer: &str) -> String {
    bare(answer).to_lowercase()
}

/// Student editions store these hashes, so they must never change. Each of several choices gets
/// its own, because `pick` must know which choices to keep. A pattern keeps its wildcards.
pub(crate) fn hash(question: &str, cmp: Cmp, answer: &str) -> String {
    let answer = normalized(answer);
    if cmp != Cmp::Glob {
        return Vec::from_iter(answer.split('+').map(|part| digest(question, part))).join("+");
    }
    let hash_literal = |literal: &str| match literal.contains(char::is_alphanumeric) {
        true => Some(format!("{}:{}", literal.chars().count(), digest(question, literal))),
        false => Some(literal.to_owned()),
    };
    map_literals(&answer, hash_literal).unwrap_or_default()
}

/// Accepts no answer that the teacher's own line would refuse.
pub(super) fn holds(question: &str, given: &str, cmp: Cmp, hashed: &str) -> bool {
    if cmp == Cmp::Ne {
        return hash(question, cmp, given) != hashed;
    }
    recover(question, given, cmp, hashed).is_some()
}

/// The [normalized] value or pattern behind a hash, if the given answer matches it.
pub(crate) fn recover(question: &str, given: &str, cmp: Cmp, hashed: &str) -> Option<String> {
    if cmp == Cmp::Glob {
        let given = normalized(given);
        let pattern = map_literals(hashed, |literal| recover_literal(question, &given, literal))?;
        return glob(&pattern, &given).then_some(pattern);
    }
    if hash(question, cmp, given) == hashed {
        return Some(normalized(given));
    }
    let is_meant = |word: &String| hash(question, cmp, word) == hashed && means(given, word);
    readings(given).into_iter().find(is_meant)
}

fn digest(question: &str, part: &str) -> String {
    let digest = Sha256::digest(format!("{question}\n{part}"));
    digest.iter().take(8).map(|byte| format!("{byte:02x}")).collect()
}

/// Replaces the text between the wildcards of a pattern.
fn map_literals(pattern: &str, replace: impl Fn(&str) -> Option<String>) -> Option<String> {
    let mut mapped = String::new();
    for part in pattern.split_inclusive(WILDCARDS) {
        let literal = part.trim_end_matches(WILDCARDS);
        mapped.extend([&replace(literal)?, &part[literal.len()..]]);
    }
    Some(mapped)
}

/// Finds the part of an answer that has the length and the hash in `LENGTH:HASH`.
fn recover_literal(question: &str, given: &str, literal: &str) -> Option<String> {
    if !literal.contains(char::is_alphanumeric) {
        return Some(literal.to_owned());
    }
    let (length, hashed) = literal.split_once(':')?;
    let length = length.parse().ok().filter(|length| *length > 0)?;
    let characters = Vec::from_iter(given.chars());
    characters.windows(length).map(String::from_iter).find(|part| digest(question, part) == hashed)
}

/// The numbers and machine names that a sentence might stand for.
fn readings(given: &str) -> Vec<String> {
    let given = given.to_ascii_lowercase();
    let words = Vec::from_iter(given.split(|c: char| !c.is_alphanumeric()));
    let written = words.iter().find_map(|word| word.parse().ok());
    let mut all = Vec::from_iter(words.iter().map(ToString::to_string));
    for name in words.iter().chain(&["", "node", "manager", "worker"]) {
        all.extend((0..NUMBERS.len()).chain(written).map(|number| format!("{name}{number}")));
    }
    all
}

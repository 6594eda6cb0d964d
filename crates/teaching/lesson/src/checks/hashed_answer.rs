//! Judges an answer against a hash of the expected one.
//!
//! The hash keeps a reader of the file from seeing the answer. A program can still try every choice
//! or every small number.

use crate::checks::condition::Cmp;
use crate::checks::eval::{NUMBERS, bare, means};
use sha2::{Digest, Sha256};

/// The word before a hash in a check line.
pub(crate) const KEYWORD: &str = "hashed";

/// Student editions store these hashes, so they must never change. Each of several choices gets
/// its own, because `pick` must know which choices to keep.
pub(crate) fn hash(question: &str, answer: &str) -> String {
    let of_part = |part: &str| {
        let digest = Sha256::digest(format!("{question}\n{part}"));
        digest.iter().take(8).map(|byte| format!("{byte:02x}")).collect::<String>()
    };
    bare(answer).to_lowercase().split('+').map(of_part).collect::<Vec<_>>().join("+")
}

/// Accepts no answer that the teacher's own line would refuse.
pub(super) fn holds(question: &str, given: &str, cmp: Cmp, wanted: &str) -> bool {
    let is_wanted = |answer: &str| hash(question, answer) == wanted;
    if cmp == Cmp::Ne {
        return !is_wanted(given);
    }
    is_wanted(given) || readings(given).iter().any(|it| is_wanted(it) && means(given, it))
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

//! Quotes a learner's line. A long one loses only words that a solution has too, so that the wrong
//! word stays in sight.

use crate::script::transcript::{Action, Transcript};

/// A line of so many characters is quoted whole.
const LONGEST_LINE: usize = 100;
/// A longer word, such as a token, keeps only its two ends.
const LONGEST_WORD: usize = 80;
const WORD_END: usize = 12;
/// So many words name a command, as in `docker service create`.
const COMMAND_WORDS: usize = 3;
const GAP: &str = "…";

/// The line as code in Markdown. Of a here-document it has only the command.
pub(super) fn quotation(line: &str, solutions: &[Transcript]) -> String {
    let line = without_backticks(line.trim()).replace("\\\n", " ");
    let first = line.lines().next().unwrap_or_default();
    let mut words = Vec::from_iter(first.split_whitespace());
    if words.join(" ").chars().count() > LONGEST_LINE {
        words = differing(&words, &nearest(&words, solutions));
    }
    let rest = if first == line { "" } else { GAP };
    format!("`{}{rest}`", Vec::from_iter(words.into_iter().map(shortened)).join(" "))
}

/// A backtick would end the quotation, so a substitution gets its other spelling.
fn without_backticks(line: &str) -> String {
    let mut line = line.to_owned();
    while line.contains('`') {
        line = line.replacen('`', "$(", 1).replacen('`', ")", 1);
    }
    line
}

/// The words of the solutions' most similar line with the same command.
fn nearest<'s>(words: &[&str], solutions: &'s [Transcript]) -> Vec<&'s str> {
    let mut lines = Vec::new();
    for entry in solutions.iter().flat_map(|solution| &solution.entries) {
        if let Action::Command { text, .. } = &entry.action {
            lines.push(Vec::from_iter(text.split_whitespace().filter(|word| *word != "\\")));
        }
    }
    lines.retain(|line| line.get(..COMMAND_WORDS) == words.get(..COMMAND_WORDS));
    let shared = |line: &Vec<&str>| words.iter().filter(|word| line.contains(word)).count();
    lines.into_iter().max_by_key(shared).unwrap_or_default()
}

/// Keeps the command, and each pair of neighbours that the model lacks. So a value stays with its
/// option, and a right word in a wrong place stays too.
fn differing<'w>(words: &[&'w str], model: &[&str]) -> Vec<&'w str> {
    let is_known = |pair: &[&str]| model.windows(2).any(|own| own == pair);
    let mut kept = Vec::new();
    for (place, word) in words.iter().enumerate() {
        let around = words.get(place.saturating_sub(1)..place + 2);
        let is_right = around.is_some_and(|around| around.windows(2).all(is_known));
        if place < COMMAND_WORDS || !is_right {
            kept.push(*word);
        } else if kept.last() != Some(&GAP) {
            kept.push(GAP);
        }
    }
    kept
}

fn shortened(word: &str) -> String {
    let is_opaque = word.chars().all(|sign| sign.is_ascii_alphanumeric() || sign == '-');
    if word.len() <= LONGEST_WORD || !is_opaque {
        return word.to_owned();
    }
    [&word[..WORD_END], GAP, &word[word.len() - WORD_END..]].concat()
}

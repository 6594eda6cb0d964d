//! A step is recorded with one student's drawn values. The lesson gets their names instead.

use lesson::Lesson;
use lesson::format::draw::Drawn;
use lesson::script::transcript::{Action, Entry};

/// The draws that a step may mean, longest value first. Most commands name a machine, so a drawn
/// one counts only where the step has spoken of it.
pub(super) fn meant(lesson: &Lesson, step: &str) -> Vec<Drawn> {
    let mut all = lesson.drawn.clone();
    all.retain(|(name, value)| {
        let is_setup = lesson.draws.iter().any(|draw| draw.name == *name && draw.is_setup);
        let is_doubtful = is_setup || lesson.cluster.machines.contains(value);
        !value.is_empty() && (!is_doubtful || step.contains(&format!("{{{name}}}")))
    });
    all.sort_by_key(|(_, value)| std::cmp::Reverse(value.len()));
    all
}

/// A text with the name of each draw whose value stands in it as a word.
pub(super) fn in_text(text: &str, drawn: &[Drawn]) -> String {
    let mut named = String::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        // Behind a point stands a part of an address or of a version.
        let is_inside = named.ends_with(|sign: char| sign.is_alphanumeric() || "{.".contains(sign));
        let is_next = |(_, value): &&Drawn| {
            rest.strip_prefix(value).is_some_and(|after| !after.starts_with(char::is_alphanumeric))
        };
        match drawn.iter().find(is_next).filter(|_| !is_inside) {
            Some((name, value)) => {
                named.extend(["{", name, "}"]);
                rest = &rest[value.len()..];
            }
            None => {
                named.push(first);
                rest = &rest[first.len_utf8()..];
            }
        }
    }
    named
}

pub(super) fn in_entries(entries: &[Entry], drawn: &[Drawn]) -> Vec<Entry> {
    let mut entries = entries.to_vec();
    for entry in &mut entries {
        let texts = match &mut entry.action {
            Action::Command { machine, text } => vec![machine, text],
            Action::Answer { value, .. } => vec![value],
            Action::Verb(_) => Vec::new(),
        };
        for text in texts.into_iter().chain(&mut entry.expected) {
            *text = in_text(text, drawn);
        }
    }
    entries
}

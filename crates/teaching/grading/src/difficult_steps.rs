//! The steps at which a class had trouble, each with its most common unmet check and error.

use super::{Row, Sheet};
use crate::activity::{check_text, error_text};
use locale::{Language, say};
use std::cmp::Reverse;

/// A step at which students stopped or stumbled.
#[derive(Clone, Debug, Default)]
pub struct DifficultStep<'r> {
    /// The step's heading.
    pub heading: &'r str,
    /// For so many students it is the first step that they did not pass.
    pub stopped: usize,
    /// So many others met an error in it, gave a wrong answer or left it open.
    pub stumbled: usize,
    answered_wrongly: usize,
    checks: Tally<usize>,
    errors: Tally<String>,
}

impl DifficultStep<'_> {
    /// The sentences below the step's heading. That heading counts those who stopped, or else
    /// those who stumbled.
    #[must_use]
    pub fn reasons(&self, language: Language) -> Vec<String> {
        let mut reasons = Vec::new();
        if self.stopped > 0 && self.stumbled > 0 {
            reasons.push(say!(language => "files.step.also-stumbled", count = self.stumbled));
        }
        if let Some((check, count)) = self.checks.commonest() {
            reasons.push(say!(language => "files.step.open-check", count, check));
        }
        if let Some((error, count)) = self.errors.commonest() {
            reasons.push(say!(language => "files.step.error", count, error));
        }
        if self.answered_wrongly > 0 {
            reasons
                .push(say!(language => "files.step.wrong-answer", count = self.answered_wrongly));
        }
        reasons
    }

    fn add(&mut self, row: &Row, step: usize) {
        let (Ok(graded), Some(journal)) = (&row.graded, row.journal.get(step)) else { return };
        let has_wrong_answer = graded.steps.get(step).is_some_and(|own| own.wrong > 0);
        self.answered_wrongly += usize::from(has_wrong_answer);
        for check in &journal.open_checks {
            self.checks.add(check.index, row.person, check_text(check));
        }
        let mistakes = journal.commands.iter().filter(|typed| !typed.is_expected);
        let errors = Vec::from_iter(mistakes.filter_map(error_text));
        if row.stuck_at() == Some(step) {
            self.stopped += 1;
        } else if has_wrong_answer || !errors.is_empty() || !journal.open_checks.is_empty() {
            self.stumbled += 1;
        }
        for error in errors {
            self.errors.add(pattern(&error, &row.drawn), row.person, error);
        }
    }
}

impl Sheet<'_> {
    /// The steps at which students had trouble. Those that stopped the most come first.
    #[must_use]
    pub fn difficult_steps(&self) -> Vec<DifficultStep<'_>> {
        let mut difficult_steps: Vec<DifficultStep<'_>> = Vec::new();
        for (step, heading) in self.first.headings.iter().enumerate() {
            let mut difficult = DifficultStep { heading, ..DifficultStep::default() };
            for row in &self.rows {
                difficult.add(row, step);
            }
            difficult_steps.insert(
                difficult_steps.partition_point(|other| other.stopped >= difficult.stopped),
                difficult,
            );
        }
        difficult_steps.retain(|difficult| difficult.stopped + difficult.stumbled > 0);
        difficult_steps
    }
}

/// Counts the students who met each thing, and keeps the words in which each first met it.
#[derive(Clone, Debug, Default)]
struct Tally<K> {
    meetings: Vec<Meeting<K>>,
}

#[derive(Clone, Debug)]
struct Meeting<K> {
    thing: K,
    person: Option<usize>,
    words: String,
}

impl<K: Ord> Tally<K> {
    fn add(&mut self, thing: K, person: Option<usize>, words: String) {
        if self.with(&thing).all(|earlier| earlier.person != person) {
            self.meetings.push(Meeting { thing, person, words });
        }
    }

    fn with(&self, thing: &K) -> impl Iterator<Item = &Meeting<K>> {
        self.meetings.iter().filter(move |meeting| meeting.thing == *thing)
    }

    /// The usual words for what most students met, and the number of those students. The order of
    /// the files decides no tie.
    fn commonest(&self) -> Option<(&str, usize)> {
        let things = self.meetings.iter().map(|meeting| &meeting.thing);
        let thing = things.min_by_key(|thing| (Reverse(self.with(thing).count()), *thing))?;
        let wordings = Vec::from_iter(self.with(thing).map(|meeting| meeting.words.as_str()));
        let count = |words: &str| wordings.iter().filter(|own| **own == words).count();
        let words = wordings.iter().min_by_key(|words| (Reverse(count(words)), **words))?;
        Some((words, wordings.len()))
    }
}

/// An error without what differs among students who made the same mistake: numbers, ids and the
/// values that were drawn for them.
fn pattern(error: &str, drawn: &[String]) -> String {
    let drawn = Vec::from_iter(drawn.iter().flat_map(|value| pieces(value)));
    let common =
        pieces(error).filter(|word| !word.contains(char::is_numeric) && !drawn.contains(word));
    Vec::from_iter(common).join(" ")
}

fn pieces(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|piece| !piece.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_are_alike_if_only_numbers_and_drawn_values_differ() {
        let of = |error: &str, drawn: &str| pattern(error, &[drawn.to_owned()]);
        assert_eq!(of("missing unit in \"5\"", "a"), of("missing unit in \"2.5\"", "b"));
        assert_eq!(of("no such service: my-shop", "my-shop"), of("no such service: e", "e"));
        assert_ne!(of("unknown flag: --delay", "a"), of("unknown flag: --name", "a"));
    }
}

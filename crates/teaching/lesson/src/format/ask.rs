//! A question of a lesson: an `ask` block as a value.

use crate::Position;
use crate::checks::condition::{Check, Condition, Rule, Value};
use crate::checks::eval::bare;
use crate::checks::hashed_answer;
use crate::format::diagnostic::Findings;
use crate::format::draw::mixed;
use crate::format::grammar::{Lines, outcomes};
use lesson_text::choices::{self, Choice, Mark};
use lesson_text::lines::{is_outcome, picked};
use locale::say;
use serde::{Deserialize, Serialize};

/// A question.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Ask {
    /// Its id.
    pub id: String,
    /// Where the id stands.
    pub place: Position,
    /// The question.
    pub question: String,
    /// Choices (value, text); none: typed.
    pub choices: Vec<(String, String)>,
    /// Several choices may be ticked.
    pub several: bool,
    /// The values of the choices that are marked `[x]`, joined by `+`.
    #[serde(skip)]
    pub marked: Option<String>,
    /// The line `long`: the answer is some sentences, and gets a field of several lines.
    pub is_long: bool,
    /// The line `pick N`: each learner sees so many of the choices, in an order of their own.
    pub pick: Option<usize>,
    /// Blocks of the step's text that stand above it.
    pub after: usize,
    /// The answer is wanted or compared, and any answer will do. An empty one passes over it.
    pub guess: bool,
    /// The `when` lines that tell which choice came true. A rule's text is its choice's value.
    pub outcomes: Vec<Rule>,
}

impl Ask {
    /// Reads an `ask` block.
    pub(crate) fn read(lines: &Lines<'_>, found: &mut Findings) -> Self {
        let choices = choices::of_block(lines.iter());
        let mut ask = Self { several: is_multiple(choices.values()), ..Self::default() };
        for (number, line) in lines.iter() {
            if let Some(id) = line.strip_prefix("id ") {
                id.trim().clone_into(&mut ask.id);
                ask.place = Position::of(number);
            } else if line.trim() == "long" {
                ask.is_long = true;
            } else if let Some(count) = picked(line) {
                ask.pick = Some(count);
            } else if line.trim_start().starts_with("- ") {
                choices.get(&number).into_iter().for_each(|choice| ask.add_choice(choice));
            } else if let Some((value, _)) = ask.choices.last().filter(|_| is_outcome(line)) {
                ask.outcomes.extend(outcomes(lines, number, line, value, found));
            } else if !line.trim().is_empty() {
                if !ask.question.is_empty() {
                    ask.question.push(' ');
                }
                ask.question.push_str(line.trim());
            }
        }
        if ask.is_long && !ask.choices.is_empty() {
            let help = say!("finding.ask.long-with-choices.help");
            found.warn(ask.place, "W409", say!("finding.ask.long-with-choices"), help);
        }
        ask
    }

    fn add_choice(&mut self, choice: &Choice<'_>) {
        let value = choice.value_at(self.choices.len());
        if choice.mark == Mark::Right {
            let earlier = self.marked.take().map(|values| values + "+").unwrap_or_default();
            self.marked = Some(earlier + &value);
        }
        self.choices.push((value, choice.text.to_owned()));
    }

    /// Keeps `pick` choices, among them those that the check names, and shuffles them. A check that
    /// names none, as in the students' copy of an exam, keeps all, or the right one could be lost.
    pub(crate) fn draw(&mut self, check: &Check, seed: u64) {
        let Some(count) = self.pick else { return };
        let is_named = |choice: &str| {
            check
                .lines
                .iter()
                .flat_map(|line| &line.conditions)
                .any(|it| names(it, &self.id, choice))
        };
        let lot = |value: &str| mixed(mixed(seed) ^ support::fnv(value.as_bytes()));
        while self.choices.len() > count && self.choices.iter().any(|it| is_named(&it.0)) {
            let others = self.choices.iter().enumerate().filter(|(_, it)| !is_named(&it.0));
            let Some((at, _)) = others.max_by_key(|(_, it)| lot(&it.0)) else { break };
            self.choices.remove(at);
        }
        for last in 1..self.choices.len() {
            let other = mixed(lot(&self.id) ^ last as u64) % (last as u64 + 1);
            self.choices.swap(last, other as usize);
        }
    }

    /// An answer as a learner reads it: the texts of its choices, or the typed words.
    #[must_use]
    pub fn worded(&self, answer: &str) -> String {
        if self.choices.is_empty() {
            return answer.to_owned();
        }
        let choice = |value: &str| self.choices.iter().find(|choice| choice.0 == value);
        answer
            .split('+')
            .map(|value| choice(value).map_or(value, |c| &c.1))
            .collect::<Vec<_>>()
            .join("; ")
    }

    /// Whether the page could have given this answer: a typed one, or values of its choices.
    #[must_use]
    pub fn offers(&self, answer: &str) -> bool {
        let is_choice = |value: &str| {
            self.choices.iter().any(|(own, _)| bare(own).eq_ignore_ascii_case(&bare(value)))
        };
        self.choices.is_empty()
            || is_choice(answer)
            || self.several && answer.split('+').all(is_choice)
    }

    /// Whether this question is a guess in a step with that check.
    pub(crate) fn is_guess_in(&self, check: &Check) -> bool {
        let mut wanted = check
            .lines
            .iter()
            .flat_map(|line| &line.conditions)
            .filter_map(|condition| {
                let Condition::Answer { id, value, .. } = condition else { return None };
                (*id == self.id).then_some(value)
            })
            .peekable();
        let counts = wanted.peek().is_some() || !self.outcomes.is_empty();
        counts && wanted.all(|value| matches!(value, Value::Text(any) if any == "*"))
    }
}

/// Whether the student may tick several of these choices. One `[x]` asks for a single choice.
pub(crate) fn is_multiple<'c>(choices: impl Iterator<Item = &'c Choice<'c>> + Clone) -> bool {
    match choices.clone().filter(|choice| choice.mark == Mark::Right).count() {
        0 => choices.into_iter().any(|choice| choice.mark == Mark::Empty),
        right => right > 1,
    }
}

/// Whether a condition compares the answer to a question with this choice, alone or among others.
fn names(condition: &Condition, question: &str, choice: &str) -> bool {
    let Condition::Answer { id, cmp, value: Value::Word(own) | Value::Text(own), is_hashed } =
        condition
    else {
        return false;
    };
    let choice = if *is_hashed { hashed_answer::hash(id, *cmp, choice) } else { choice.to_owned() };
    id == question && own.split('+').any(|it| it == choice)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_whose_check_names_no_choice_keeps_them_all() {
        let count = |wanted: &str| {
            let mut found = Findings::new("t.md");
            let lines = |text| Lines { first_line: 1, column: 0, text };
            let mut ask = Ask::read(&lines("id q\npick 2\n- a: A\n- b: B\n- c: C\n"), &mut found);
            let text = format!("step s\nanswer q {wanted}\n");
            let lines = Lines { first_line: 1, column: 0, text: &text };
            ask.draw(&crate::format::grammar::check_block(&lines, &mut found), 1);
            ask.choices.len()
        };
        assert_eq!((count("== b"), count("~ \"*\"")), (2, 3));
    }

    #[test]
    fn long_is_only_for_a_question_without_choices() {
        let read = |text| {
            let mut found = Findings::new("t.md");
            let ask = Ask::read(&Lines { first_line: 1, column: 0, text }, &mut found);
            (ask.is_long, ask.question, found.finish().len())
        };
        assert_eq!(read("id a\nlong\nPor quê?\n"), (true, "Por quê?".into(), 0));
        assert_eq!(read("id a\nlong\nQual?\n- b: Esta\n").2, 1);
    }
}

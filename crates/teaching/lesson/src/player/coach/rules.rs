//! Picks the `when` rule that speaks.

use super::Coach;
use crate::checks::capture::Words;
use crate::checks::condition::{Condition, Rule, Value};
use crate::checks::environment::Environment;
use crate::checks::eval::CheckContext;
use crate::checks::reference::fill;
use crate::checks::subject::Subject;
use crate::player::judge::{Attempt, Judge};
use std::cell::Cell;

/// A rule that holds, with its message.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Fit {
    /// The rules of the step are counted first, and then the common ones.
    number: usize,
    pub(super) rule: Rule,
    words: Words,
    pub(super) text: String,
}

impl Fit {
    /// A step's rule is named by its place. The common ones are many, and go by their pattern.
    pub(super) fn name(&self, judge: &Judge) -> String {
        if self.number < judge.step().map_or(0, |step| step.feedback.len()) {
            return format!("rule {}", self.number + 1);
        }
        format!("common {}", self.rule.when.iter().find_map(pattern).unwrap_or("state"))
    }
}

fn pattern(condition: &Condition) -> Option<&str> {
    let (Condition::ErrorIs(text, _)
    | Condition::Error(_, Value::Text(text))
    | Condition::Output { value: Value::Text(text), .. }
    | Condition::Ran { glob: Value::Text(text), .. }) = condition
    else {
        return None;
    };
    Some(text)
}

impl Coach {
    /// The first of these numbered rules that holds and may speak. A message about the cluster that
    /// stands already gives way only to a rule about the new attempt.
    pub(super) fn first_fit(
        &self,
        rules: &mut dyn Iterator<Item = (usize, &Rule)>,
        judge: &Judge,
        world: &dyn Environment,
        by: Attempt<'_>,
        may_speak: &dyn Fn(&Rule) -> bool,
    ) -> Option<Fit> {
        let mut has_standing = false;
        for (number, rule) in rules {
            let is_due = |_: &Words| !is_about_early_answer(rule, judge) && may_speak(rule);
            let Some(words) = judge.holds(rule, world, by).filter(is_due) else {
                continue;
            };
            let scene = CheckContext { words: &words, ..judge.scene(world, 0) };
            let Some(text) = filled(&judge.lesson.unsealed(&rule.text, scene.answers), &scene)
            else {
                continue;
            };
            has_standing |= self.standing_cause().is_some_and(|cause| cause.text == text);
            if !has_standing || !rule.when.iter().all(Condition::outlasts_attempt) {
                return Some(Fit { number, rule: rule.clone(), words, text });
            }
        }
        None
    }

    /// Makes a rule the reason for the next message.
    pub(super) fn take_rule(&mut self, fit: &Fit) {
        self.shown.push(fit.number);
        self.ground.get_or_insert_default().take_rule(&fit.rule, fit.words.clone());
    }
}

/// A rule that also looks at the lab knows what the answer was given for, and need not wait.
fn is_about_early_answer(rule: &Rule, judge: &Judge) -> bool {
    rule.when.iter().all(|condition| {
        let Subject::Answer(question) = condition.subject() else { return false };
        judge.open_line_before(question).is_some()
    })
}

/// A rule's message; none while one of its placeholders stands for nothing.
fn filled(message: &str, scene: &CheckContext<'_>) -> Option<String> {
    let whole = Cell::new(true);
    let text = fill(message, &|reference| {
        let value = scene.look_up(reference);
        if value.is_none() {
            whole.set(false);
        }
        value
    });
    whole.get().then_some(text)
}

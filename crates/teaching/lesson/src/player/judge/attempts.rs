//! Tells which inputs are attempts at the current step, and counts them.

use super::rules::ran;
use super::{Judge, Progress, State, Whole};
use crate::checks::condition::{Condition, Rule};
use crate::checks::environment::Environment;
use crate::checks::eval::EndedCommand;
use crate::checks::subject::Subject;
use api::Timestamp;
use std::collections::{BTreeMap, BTreeSet};
use terminal::Finished;

/// The kind of an attempt.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Attempt<'a> {
    /// The command that ended last.
    Command,
    /// The answer to that question.
    Answer(&'a str),
    /// Something was broken or mended.
    Fault,
}

/// How far the lesson was before an input was judged.
pub(crate) struct Before {
    pub(crate) step: usize,
    pub(crate) met: Vec<bool>,
    /// How many lines of the step had been met at some time.
    reached: usize,
}

/// When the step last got further than it had ever been, and what was tried since.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Headway {
    /// The lines that were met at some time.
    reached: BTreeSet<usize>,
    /// When the last of them was first met.
    at: Timestamp,
    vain_attempts: usize,
    /// The last line of each terminal that was an attempt, with the instant of its typing.
    typed: BTreeMap<String, (Timestamp, String)>,
}

impl Headway {
    pub(super) fn note(&mut self, lines: &[Progress], now: Timestamp) {
        for (index, line) in lines.iter().enumerate() {
            if line.state == State::Met && self.reached.insert(index) {
                self.at = now;
                self.vain_attempts = 0;
            }
        }
    }

    /// Notes a command's line, and says whether it is a new one and was typed since the headway.
    fn take_line(&mut self, command: &Finished) -> bool {
        let line = (command.typed, command.line.clone());
        let last = self.typed.insert(command.terminal.clone(), line.clone());
        last != Some(line) && command.typed >= self.at
    }
}

impl Judge {
    pub(crate) fn before(&self) -> Before {
        Before { step: self.current, met: self.met(), reached: self.headway.reached.len() }
    }

    pub(crate) fn met(&self) -> Vec<bool> {
        self.lines.iter().map(|p| p.state == State::Met).collect()
    }

    /// Whether a line is met that was not met before.
    pub(crate) fn has_met_more(&self, before: &Before) -> bool {
        self.lines
            .iter()
            .zip(&before.met)
            .any(|(line, was_met)| line.state == State::Met && !was_met)
    }

    /// The command of an attempt, if it was one.
    pub(crate) fn command_of(&self, by: Attempt<'_>) -> Option<&EndedCommand> {
        self.done.last().filter(|_| by == Attempt::Command).map(|done| &**done)
    }

    /// Whether the last command was typed for the current step, and not for an earlier one.
    pub(crate) fn is_for_this_step(&self, before: &Before, world: &dyn Environment) -> bool {
        self.current == before.step
            && self.done.last().is_some_and(|done| done.finished.started >= self.began)
            && !self.finished()
            && !self.is_left_over(world)
    }

    /// A command that fails or changes something, or one that a `when ran` rule names.
    pub(crate) fn is_attempt(&self, world: &dyn Environment) -> bool {
        let Some(last) = self.done.last() else { return false };
        let f = &last.finished;
        let machine =
            terminal::is_fault(&f.words) || f.words.first().is_some_and(|w| w == "systemctl");
        if f.failed() || f.changes_state || f.changed_files || machine {
            return true;
        }
        let scene = self.scene(world, 0);
        let names = |rule: &Rule| {
            // one about an error has heard of the failure already
            !rule.when.iter().any(|condition| condition.subject() == Subject::Error)
                && rule.when.iter().any(|condition| {
                    condition.properties().is_of_any_command || ran(condition, last, &scene)
                })
                && self.holds(rule, world, Attempt::Command).is_some()
        };
        self.step().is_some_and(|step| step.feedback.iter().any(names))
    }

    /// One of these rules names the last command, which only looked, and fits.
    pub(crate) fn looked_elsewhere(&self, rules: &[Rule], world: &dyn Environment) -> bool {
        let named = |rule: &&Rule| matches!(rule.when.first(), Some(Condition::Ran { .. }));
        let mut rules = rules.iter().filter(named);
        self.waits_for_a_look(world)
            && rules.any(|rule| self.holds(rule, world, Attempt::Command).is_some())
    }

    pub(crate) fn begin_attempt(&mut self, now: Timestamp) {
        self.attempts += 1;
        self.last_attempt = Some(now);
    }

    /// From here on, a loss is no longer one that this attempt has caused.
    pub(crate) fn end_attempt(
        &mut self,
        by: Attempt<'_>,
        before: &Before,
        world: &dyn Environment,
    ) {
        self.had = Some(Whole::of(world));
        let counts = match by {
            Attempt::Command => {
                self.done.last().is_some_and(|done| self.headway.take_line(&done.finished))
            }
            Attempt::Answer(question) => !self.guesses(question),
            Attempt::Fault => true,
        };
        if counts && self.headway.reached.len() == before.reached {
            self.headway.vain_attempts += 1;
        }
    }

    pub(crate) fn lines_reached(&self) -> usize {
        self.headway.reached.len()
    }

    /// How many lines were met at some time, with or without those that a look or an answer meets.
    pub(crate) fn progress(&self, counts_looks: bool) -> usize {
        let is_look = |condition: &Condition| {
            matches!(condition.subject(), Subject::Answer(_) | Subject::Sight | Subject::Visit(_))
        };
        let lines = self.step().into_iter().flat_map(|step| &step.check.lines).enumerate();
        let reached = lines.filter(|(place, _)| self.headway.reached.contains(place));
        reached.filter(|(_, line)| counts_looks || !line.conditions.iter().any(is_look)).count()
    }

    pub(crate) const fn vain_attempts(&self) -> usize {
        self.headway.vain_attempts
    }
}

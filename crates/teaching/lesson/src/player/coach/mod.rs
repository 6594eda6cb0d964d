//! The coach: what is said to the learner, when, and for how long it stands.
//!
//! A command that fails or changes something is an attempt, and so are a fault and an answer. The
//! coach says at most one thing about each.
//!
//! **Invariant:** the coach only reads the judge. `advisers.rs` has the order of its answers.

mod advisers;
mod answer;
mod cause;
mod ground;
pub(super) mod reason;
mod review;
mod rules;
mod situation;
mod terminals;
mod warnings;

use super::judge::{Attempt, Judge};
use super::{Message, MessageFrom};
use crate::checks::world::World;
use answer::Answered;
use api::Timestamp;
use cause::{Frame, Noticed};
use ground::Ground;
use review::Review;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use warnings::Warning;

/// A learner who did one thing of a step, and nothing for so long, is told what else the step
/// needs.
const FORGOTTEN_MS: u64 = 60_000;
/// The effects of a change come within this time.
const SOON_MS: u64 = 15_000;
/// Messages that must lie between a message and its repetition.
const RECENT: usize = 3;

/// What was said, and what is still to be said.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Coach {
    /// An explanation held back while a `within` line still has patience, and when it speaks.
    pub(super) later: Option<Timestamp>,
    noticed: Noticed,
    frame: Frame,
    /// The number of the last message in which an open line came with a cause.
    pub(super) last_cause: u64,
    pub(super) messages: Vec<Message>,
    /// The reason for the newest message; absent once that reason is gone.
    ground: Option<Ground>,
    /// The warnings of this step whose damage lasts, the newest last.
    warnings: Vec<Warning>,
    /// What was answered last.
    answered: Option<Answered>,
    /// The terminal that waits and was spoken of, and since when.
    told_wait: Option<String>,
    /// Rules shown in this step: (which, at which attempt).
    shown: Vec<(usize, i64)>,
    pub(super) review: Review,
    /// Hints opened, per step id.
    hints: BTreeMap<String, u32>,
    /// See [`super::Player::stop_advising`].
    pub(super) is_silent: bool,
}

impl Coach {
    pub(crate) fn last_said(&self) -> u64 {
        self.messages.last().map_or(0, |message| message.number)
    }

    pub(crate) fn forget_messages(&mut self) {
        self.messages.drain(..self.messages.len().saturating_sub(RECENT));
    }

    pub(crate) fn open_hint(&mut self, judge: &Judge) -> u32 {
        let Some((id, count)) = judge.step().map(|s| (s.check.id.clone(), s.hints.len())) else {
            return 0;
        };
        let count = u32::try_from(count).unwrap_or(u32::MAX);
        let opened = self.hints.entry(id).or_default();
        *opened = (*opened + 1).min(count);
        *opened
    }

    pub(crate) fn hints_open(&self, step: &str) -> u32 {
        self.hints.get(step).copied().unwrap_or(0)
    }

    /// Says the last words of the step that the judge is about to end.
    pub(crate) fn end_step(&mut self, judge: &Judge, world: &dyn World) {
        self.review.end_step(judge, world);
        let done = judge.step().map(|step| judge.scene(world, 0).fill(&step.check.done));
        let text = self.review.with_remark(judge.current, done.unwrap_or_default());
        if !text.is_empty() {
            self.say(judge, world, MessageFrom::Done, text);
        }
        self.forget_step();
    }

    pub(crate) fn forget_step(&mut self) {
        self.ground = None;
        self.warnings.clear();
        self.shown.clear();
        self.noticed = Noticed::default();
        self.later = None;
    }

    /// Follows a look of the judge, and says whether a message went.
    pub(crate) fn after_look(&mut self, judge: &Judge, world: &dyn World) -> bool {
        let mended = self.drop_mended_warnings(judge, world);
        let dropped = self.drop_groundless(judge, world) || mended;
        if dropped {
            // One thing was mended, and the learner may not know the next one.
            self.later.get_or_insert(after(world, FORGOTTEN_MS));
        }
        dropped
    }

    pub(crate) fn owes_explanation(&self, now: Timestamp) -> bool {
        self.later.is_some_and(|at| at <= now)
    }

    /// Patience is over: the explanation that was held back is given.
    pub(crate) fn explain_late(&mut self, judge: &Judge, world: &dyn World) -> bool {
        if !self.owes_explanation(world.now()) {
            return false;
        }
        self.later = None;
        if self.is_silent {
            return false;
        }
        if self.late_rule(judge, world) {
            return true;
        }
        let Some((index, line)) = reason::line_to_explain(judge, world) else { return false };
        let text = reason::told(judge, index, line, &judge.scene(world, 0)).text();
        if text.is_empty() || reason::holds_by_now(line, &judge.scene(world, 0)) {
            return false;
        }
        if !self.has_just_said(&text) {
            self.say(judge, world, MessageFrom::Assertion, text);
        }
        self.ground = Some(Ground::of_line(index));
        self.drop_groundless(judge, world);
        self.keep_warning(judge);
        true
    }

    /// Says a rule about the cluster that came true only after the attempt. Whether there is one.
    fn late_rule(&mut self, judge: &Judge, world: &dyn World) -> bool {
        let Some(step) = judge.step().filter(|_| judge.attempts > 0) else { return false };
        let is_new = |number| self.shown.iter().all(|(shown, _)| *shown != number);
        let mut new = step.feedback.iter().enumerate().filter(|(number, _)| is_new(*number));
        let Some(fit) = self.first_fit(&mut new, judge, world, Attempt::Fault) else {
            return false;
        };
        let text = self.take_rule(fit, judge);
        self.say(judge, world, MessageFrom::Rule, text);
        self.keep_warning(judge);
        true
    }

    /// Whether a line's reason would only repeat the newest message.
    fn has_just_said(&self, text: &str) -> bool {
        self.noticed.is_empty()
            && self.messages.last().is_some_and(|message| message.text == self.frame.around(text))
    }

    fn say(&mut self, judge: &Judge, world: &dyn World, from: MessageFrom, text: String) {
        let is_of_line = from == MessageFrom::Assertion;
        let difference = if is_of_line { cause::her_difference(judge, world) } else { None };
        if let Some(difference) = &difference {
            self.noticed.yield_to(difference, &text);
        }
        self.frame = self.noticed.frame(&text, from);
        if from == MessageFrom::Common && self.frame.is_empty() {
            self.frame = Frame::of_symptom(judge, world).unwrap_or_default();
        }
        let text = self.frame.around(&text);
        let number = self.last_said() + 1;
        if difference.is_some() || is_of_line && !self.frame.is_empty() {
            self.last_cause = number;
        }
        let step = judge.step().map(|s| s.check.id.clone()).unwrap_or_default();
        self.messages.push(Message { number, step, from, text });
    }
}

/// The instant that lies so many milliseconds ahead.
fn after(world: &dyn World, ms: u64) -> Timestamp {
    Timestamp(world.now().0 + ms * 1000)
}

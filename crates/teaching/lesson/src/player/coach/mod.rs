//! The coach: what is said to the learner, when, and for how long it stands.
//!
//! A command that fails or changes something is an attempt, and so are a fault and an answer. The
//! coach says at most one thing about each, and nothing more until the lab changes.
//!
//! | stage | module |
//! |---|---|
//! | detectors find typed causes, and the first that may be told counts | `detectors`, `late` |
//! | they ask the rules, the solution's lines, and the specs | `rules`, `command`, `comparison` |
//! | errors, waits and check lines are explained, also without a lesson | `explanations` |
//! | one filter hides what the lesson's mode hides, and wording comes last | `diagnosis` |
//!
//! **Invariant:** the coach only reads the judge, and speaks on evidence: an error, a check that
//! fails, or a rule of the step.

mod absent;
mod answer;
mod command;
mod comparison;
mod detectors;
mod diagnosis;
mod expiry;
mod followed;
mod late;
pub(super) mod reason;
mod review;
mod rules;
mod situation;
mod symptoms;
mod terminals;
mod timer;
mod warnings;

use super::Message;
use super::judge::Judge;
use crate::MessageFrom;
use crate::checks::environment::Environment;
use answer::Answered;
use comparison::Origin;
use diagnosis::{Diagnosis, Kind, Part};
use expiry::Ground;
use review::Review;
use std::collections::BTreeMap;
use support::{Derived, Rc};
use timer::Timer;
use warnings::Warning;

/// What was said, and what is still to be said.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Coach {
    pub(super) timer: Timer,
    /// What is said of the last accepted command if the student gets stuck.
    deferred: Option<Diagnosis>,
    /// The lab as the step began. Without it there is no comparison.
    origin: Derived<Option<Rc<Origin>>>,
    /// The number of the last message in which an open line came with a cause.
    pub(super) last_cause: u64,
    pub(super) messages: Vec<Message>,
    /// The diagnosis of the newest message.
    newest: Option<Diagnosis>,
    /// How many attempts the step had when the newest message came.
    last_attempt: i64,
    /// Whether the newest message is the reply to an answer.
    is_about_answer: bool,
    /// The question whose answer gets its comment once the checks above it are met.
    early_answer: Option<String>,
    /// The reason for the newest message; absent once that reason is gone.
    ground: Option<Ground>,
    /// The warnings of this step whose damage lasts, the newest last.
    warnings: Vec<Warning>,
    /// What was answered last.
    answered: Option<Answered>,
    /// The terminal that waits and was spoken of, and since when.
    told_wait: Option<String>,
    /// The numbers of the rules that were shown in this step.
    shown: Vec<usize>,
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
        self.messages.drain(..self.messages.len().saturating_sub(1));
    }

    pub(crate) fn open_hint(&mut self, judge: &Judge) -> u32 {
        let Some((id, count)) = judge.step().map(|s| (s.check.id.clone(), s.hints.len())) else {
            return 0;
        };
        self.timer.hurry();
        let count = u32::try_from(count).unwrap_or(u32::MAX);
        let opened = self.hints.entry(id).or_default();
        *opened = (*opened + 1).min(count);
        *opened
    }

    pub(crate) fn hints_open(&self, step: &str) -> u32 {
        self.hints.get(step).copied().unwrap_or(0)
    }

    /// Says the last words of the step that the judge is about to end.
    pub(crate) fn end_step(&mut self, judge: &Judge, world: &dyn Environment) {
        self.review.end_step(judge, world);
        let scene = judge.scene(world, 0);
        let done = judge.step().map(|step| judge.lesson.unsealed(&step.check.done, scene.answers));
        let text = self.review.with_remark(judge.current, scene.fill(&done.unwrap_or_default()));
        if !text.is_empty() {
            self.add_message(judge, MessageFrom::Done, text);
        }
        self.forget_step();
    }

    pub(crate) fn forget_step(&mut self) {
        (self.ground, self.early_answer) = (None, None);
        self.warnings.clear();
        self.shown.clear();
        self.begin_attempt();
    }

    /// What was found of an earlier attempt may be true no longer.
    pub(crate) fn begin_attempt(&mut self) {
        self.deferred = None;
        self.timer.clear();
    }

    /// Follows a look of the judge, and says whether a message went.
    pub(crate) fn after_look(&mut self, judge: &Judge, world: &dyn Environment) -> bool {
        if !self.is_silent && !self.origin.as_ref().is_some_and(|origin| origin.is_of(judge)) {
            self.origin = Derived(Origin::now(judge, world).map(Rc::new));
        }
        let mended = self.drop_mended_warnings(judge, world);
        let dropped = self.drop_groundless(judge, world) || mended;
        if dropped {
            // One thing was mended, and the learner may not know the next one.
            self.timer.remind(world.now());
        }
        dropped
    }

    /// Words a diagnosis and says it. One about a line is not said twice in a row, unless it
    /// answers a failure. Whether a message came.
    fn say(
        &mut self,
        judge: &Judge,
        world: &dyn Environment,
        found: Diagnosis,
        repeats: bool,
    ) -> bool {
        let text = found.worded(judge, world);
        if let Some(line) = found.line {
            self.ground = Some(Ground::of_line(line));
        }
        let is_old = found.line.is_some() && self.messages.last().is_some_and(|it| it.text == text);
        if text.is_empty() || is_old && !repeats {
            return false;
        }
        for part in found.parts() {
            if let Part::Rule(fit) = part {
                self.take_rule(fit);
            }
        }
        let number = self.add_message(judge, found.kind.source(), text);
        if found.kind != Kind::Plain {
            self.last_cause = number;
        }
        if let Some(message) = self.messages.last_mut() {
            message.diagnosis = found.parts().map(|part| part.name(judge)).collect();
        }
        self.newest = Some(found);
        true
    }

    fn add_message(&mut self, judge: &Judge, from: MessageFrom, text: String) -> u64 {
        let number = self.last_said() + 1;
        let step = judge.step().map(|s| s.check.id.clone()).unwrap_or_default();
        // A mistake that is made again has the same message, under a new number.
        self.messages.pop_if(|last| last.text == text && last.step == step);
        self.messages.push(Message { number, step, from, text, diagnosis: Vec::new() });
        (self.newest, self.is_about_answer, self.last_attempt) = (None, false, judge.attempts);
        number
    }
}

//! Plays a lesson beside a workbench: which step, what is met, what to say.
//!
//! The player looks and never acts. Its `judge` gives the verdicts, its `coach` reads them and
//! speaks, and `observe.rs` calls the two in turn.
//!
//! It never waits for a person either. The buttons that do so belong to the page's simulator and
//! are in no work, so a replay and a grade go straight on.

pub(crate) mod coach;
mod judge;
mod observe;
pub mod script;
mod unpassed;
pub mod view;

use crate::explanations::source::MessageFrom;
pub use unpassed::Failure;

use crate::checks::condition::Line;
use crate::checks::environment::Environment;
use crate::checks::eval::CheckContext;
use crate::explanations::explain::Reason;
use crate::format::lesson::{Lesson, Step};
use api::Timestamp;
use coach::{Coach, reason};
use judge::Judge;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use support::Rc;
use terminal::Workbench;

/// Where a line stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum State {
    /// ○ not yet, or its turn has not come.
    #[default]
    Pending,
    /// ◐ on its way: waiting, or holding but not long enough.
    Waiting,
    /// ● met (or, for `keep` and `never`, not broken).
    Met,
    /// ✗ a `keep` that does not hold, or a `never` that came true.
    Broken,
}

/// The player's message after an attempt.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// Counts up.
    pub number: u64,
    /// The step it belongs to.
    pub step: String,
    /// The source of the message.
    pub from: MessageFrom,
    /// Markdown with its references filled in.
    pub text: String,
    /// The names of its cause and its fix, which are the same in every language and wording:
    /// `slip.no-docker`, `rule 2`, `line`.
    pub diagnosis: Vec<String>,
}

/// A lesson being played. A value: kept and undone with the workbench.
#[derive(Clone, Debug, PartialEq)]
pub struct Player {
    judge: Judge,
    coach: Coach,
    /// The second of the lab's clock in which the terminals were last looked at.
    watched: u64,
}

impl Player {
    /// A player at the first step.
    #[must_use]
    pub fn new(lesson: Rc<Lesson>) -> Self {
        Self { judge: Judge::new(lesson), coach: Coach::default(), watched: 0 }
    }

    /// The same player, at the beginning of a step, with another text of that step.
    pub fn at_other(&self, lesson: Rc<Lesson>) -> Self {
        Self {
            judge: self.judge.at_other(lesson),
            coach: self.coach.clone(),
            watched: self.watched,
        }
    }

    /// Whether a `never` line of a challenge came true, though its step could be passed.
    #[must_use]
    pub fn harmed(&self, step: usize, line: usize) -> bool {
        self.judge.harmed(step, line)
    }

    /// Whether a `never` line of the current step came true in a challenge, which lets it pass.
    pub fn marked(&self, line: usize) -> bool {
        self.judge.marked(line)
    }

    pub(crate) const fn is_challenge(&self) -> bool {
        self.judge.challenge
    }

    /// The lesson.
    #[must_use]
    pub fn lesson(&self) -> &Lesson {
        &self.judge.lesson
    }

    /// Index of the current step; the number of steps once all are passed.
    #[must_use]
    pub const fn current(&self) -> usize {
        self.judge.current
    }

    pub(crate) const fn step_began(&self) -> Timestamp {
        self.judge.began
    }

    /// The current step.
    #[must_use]
    pub fn step(&self) -> Option<&Step> {
        self.judge.step()
    }

    /// All steps are passed.
    #[must_use]
    pub fn finished(&self) -> bool {
        self.judge.finished()
    }

    /// Answers given so far.
    #[must_use]
    pub const fn answers(&self) -> &BTreeMap<String, String> {
        &self.judge.answers
    }

    /// The choices of a question that came true when its step ended, written like an answer.
    #[must_use]
    pub fn happened(&self, question: &str) -> Option<&str> {
        self.judge.happened.get(question).map(String::as_str)
    }

    /// Whether a question of the current step has an answer that its check does not take.
    #[must_use]
    pub fn is_wrong(&self, question: &str, world: &dyn Environment) -> bool {
        self.judge.is_wrong(question, world)
    }

    /// Whether any answer to a question will do: what it asks about comes after it.
    #[must_use]
    pub fn guesses(&self, question: &str) -> bool {
        self.judge.guesses(question)
    }

    /// What conditions are judged on: the world, and the commands of this step from the `from`th
    /// on.
    pub fn scene<'a>(&'a self, world: &'a dyn Environment, from: usize) -> CheckContext<'a> {
        self.judge.scene(world, from)
    }

    /// Text with references to bound objects filled in as of now.
    #[must_use]
    pub fn fill(&self, text: &str, world: &dyn Environment) -> String {
        self.scene(world, 0).fill(text)
    }

    /// The state of a line of the current step, and why it is unmet.
    #[must_use]
    pub fn line(&self, index: usize, world: &dyn Environment) -> (State, Option<Reason>) {
        let state = self.judge.lines.get(index).map_or(State::Pending, |line| line.state);
        (state, reason::of_open(&self.judge, index, world))
    }

    /// The rows of output with which a line that has just ended met the step's `shown` checks.
    #[must_use]
    pub fn evidence_of(&self, line: &terminal::FinishedLine) -> &[String] {
        self.judge.evidence_of(line)
    }

    /// The lines of the current step that keep it from passing.
    pub fn open_lines(&self) -> Vec<usize> {
        self.judge.open_lines().map(|(index, _)| index).collect()
    }

    /// Whether a line is left unjudged until other lines are met.
    #[must_use]
    pub fn waits_for_others(&self, index: usize, line: &Line) -> bool {
        self.judge.waits_for_others(index, line)
    }

    /// The number of the last message.
    #[must_use]
    pub fn last_said(&self) -> u64 {
        self.coach.last_said()
    }

    /// What was said after the message of that number.
    #[must_use]
    pub fn said_after(&self, number: u64) -> &[Message] {
        let from = self.messages().partition_point(|message| message.number <= number);
        self.messages().get(from..).unwrap_or_default()
    }

    /// Everything said so far.
    #[must_use]
    pub fn messages(&self) -> &[Message] {
        &self.coach.messages
    }

    /// Leaves of what was said only as much as later messages depend on.
    pub fn forget_messages(&mut self) {
        self.coach.forget_messages();
    }

    /// Gives no more advice, which is a large part of what a wrong way costs.
    pub(crate) const fn stop_advising(&mut self) {
        self.coach.is_silent = true;
    }

    /// Opens one more hint of the current step. Their number now.
    pub fn open_hint(&mut self) -> u32 {
        self.coach.open_hint(&self.judge)
    }

    /// Hints opened of a step.
    #[must_use]
    pub fn hints_open(&self, step: &str) -> u32 {
        self.coach.hints_open(step)
    }

    /// When an explanation will be given that patience holds back.
    #[must_use]
    pub const fn explains_at(&self) -> Option<Timestamp> {
        self.coach.timer.next()
    }

    /// Whether a message, or one after it, tells what is wrong and not only what is still open.
    #[must_use]
    pub fn has_named_cause_since(&self, message: &Message) -> bool {
        matches!(message.from, MessageFrom::Rule | MessageFrom::Common | MessageFrom::Precondition)
            || self.coach.last_cause >= message.number
    }

    /// Whether the cause of a wrong answer will be told once the checks above it are met.
    #[must_use]
    pub fn withholds_cause(&self, world: &dyn Environment) -> bool {
        self.coach.withholds_cause(&self.judge, world)
    }

    /// Whether a failed request may show only what its client saw: in an exam, under `clues: no`,
    /// and until the graded questions of the open step are answered rightly.
    #[must_use]
    pub fn hides_causes(&self) -> bool {
        reason::hides_causes(&self.judge)
    }

    /// Whether the lesson has `clues: no`, or its open step has `clues no`.
    #[must_use]
    pub fn hides_clues(&self) -> bool {
        self.judge.hides_clues()
    }

    /// Like [`Self::hides_causes`], for one request. An open question hides nothing of a request
    /// that went well.
    #[must_use]
    pub fn hides_causes_of(&self, trace: &lab::request_trace::RequestTrace) -> bool {
        reason::hides_causes_of(&self.judge, trace)
    }

    /// Whether the coach must not say why the request of a terminal's last line has no answer.
    #[must_use]
    pub fn hides_request(&self, workbench: &Workbench, terminal: &str) -> bool {
        reason::hides_request(&self.judge, workbench, terminal)
    }

    /// The message that a page shows.
    pub(crate) fn standing(&self, world: &dyn Environment) -> Option<Message> {
        self.coach.standing(&self.judge, world)
    }

    /// Whether the standing message names a cause, and not only a line that is still open.
    pub(crate) fn has_named_cause(&self) -> bool {
        self.coach.standing_cause().is_some()
    }

    pub(crate) fn has_message(&self) -> bool {
        self.coach.standing_with_ground().is_some()
    }

    /// The open line that the standing message explains. A rule's message explains none.
    pub(crate) fn explained_line(&self) -> Option<usize> {
        self.coach.explained_line()
    }

    /// Whether a `never` line keeps the open step from ever passing.
    pub(crate) fn is_step_spoilt(&self) -> bool {
        self.judge.broken_lines().any(|(_, line)| line.mode.never)
    }

    /// Whether a red `keep` or `never` line keeps the open step from passing now.
    pub(crate) fn has_broken_line(&self) -> bool {
        self.judge.broken_lines().next().is_some()
    }

    /// How many lines of the open step have been met at some time.
    pub(crate) fn lines_reached(&self) -> usize {
        self.judge.lines_reached()
    }

    /// How many typed lines, faults and answers were attempts since a line of this step was last
    /// met for the first time. The attempt that met it does not count, nor does a guess.
    pub(crate) const fn vain_attempts(&self) -> usize {
        self.judge.vain_attempts()
    }

    /// Ends the pauses of lines in which the lab has changed, and says whether there were any.
    pub(crate) fn end_rests(&mut self, now: Timestamp) -> bool {
        self.judge.end_rests(now)
    }
}

#[cfg(test)]
mod tests;

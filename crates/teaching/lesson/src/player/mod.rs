//! Plays a lesson beside a desk: which step, what is met, what to say.
//!
//! The player looks and never acts. `due.rs` says when it must look again.

mod bind;
mod commands;
mod due;
mod expected;
mod feedback;
mod ground;
mod judge;
mod rest;
pub mod script;
mod terminals;
mod unpassed;
pub mod view;

pub use crate::coaching::source::MessageFrom;
pub use unpassed::Failure;

use crate::checks::claim::{Claim, Line};
use crate::checks::eval::{Binding, Done, Scene};
use crate::checks::subject::Subject;
use crate::checks::trial::Tried;
use crate::checks::visit::Requests;
use crate::checks::world::{Source, World};
use crate::coaching::contrast::Contrast;
use crate::coaching::explain::Reason;
use crate::format::lesson::{Lesson, Step};
use api::{NodeRole, Timestamp};
use due::Seen;
use feedback::Attempt;
use ground::{Ground, Whole};
use litemap::LiteMap;
use locale::Tongue;
use rest::Rest;
use serde::{Deserialize, Serialize};
use share::{Derived, Rc};
use shell::Finished;
use std::collections::{BTreeMap, BTreeSet};

/// A learner who did one thing of a step, and nothing for so long, is told what else the step
/// needs.
const FORGOTTEN_MS: u64 = 60_000;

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

/// The player's memory of a line.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Progress {
    state: State,
    /// Met for good (`ran`, `output`, ticked by a `then`).
    latched: bool,
    /// Its turn has come: since when, and after how many commands of the step.
    started: Option<(Timestamp, usize)>,
    /// Holds unbroken since.
    holds_since: Option<Timestamp>,
    /// The line's last trial, with what `trial::grounds` gave at that time.
    tried: Option<(u64, Tried)>,
    /// What its `changed` claims saw when its turn came.
    was: Vec<(Claim, String)>,
    /// The pause of a slow line since it was last judged.
    rests: Option<Rest>,
    /// What the words of its claims about commands stood for, and how many commands of the step
    /// were none of those: they are not judged again.
    #[serde(skip)]
    vain: Derived<(Vec<[Option<String>; 2]>, usize)>,
}

impl Progress {
    /// When a `stable` line that holds, but not for long enough yet, will be met.
    fn stable_at(&self, line: &Line) -> Option<Timestamp> {
        let Timestamp(since) = self.holds_since.filter(|_| self.state != State::Met)?;
        Some(Timestamp(since.saturating_add(line.mode.stable_ms? * 1000)))
    }
}

/// Messages that must lie between a message and its repetition.
const RECENT: usize = 3;

/// Each machine's role and whether it leads, in the lab's order.
type Roles = Vec<(Option<NodeRole>, bool)>;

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
}

/// A command of a line that a message answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Answered {
    terminal: String,
    /// When the line was typed.
    typed: Timestamp,
    /// `docker rm`, `curl`.
    command: String,
    /// The message's.
    number: u64,
}

/// A lesson being played. A value: kept and undone with the desk.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Player {
    lesson: Rc<Lesson>,
    /// Whether the lesson is a challenge. To tell it anew takes a look at each of its lines.
    challenge: bool,
    current: usize,
    /// When the current step began.
    began: Timestamp,
    lines: Vec<Progress>,
    bindings: LiteMap<String, Binding>,
    done: Vec<Rc<Done>>,
    /// Absent until the first look at the world.
    requests: Option<Requests>,
    answers: BTreeMap<String, String>,
    attempts: i64,
    last_attempt: Option<Timestamp>,
    /// An explanation held back while a `within` line still has patience, and when it speaks.
    later: Option<Timestamp>,
    /// How the last attempt differed from the solution, until a message has said so.
    contrast: Option<Contrast>,
    /// The sentence of a contrast at the end of the newest message.
    remark: String,
    messages: Vec<Message>,
    /// The reason for the newest message; absent once that reason is gone.
    ground: Option<Ground>,
    /// For each question of a passed step, the choices that came true, joined by `+`.
    happened: BTreeMap<String, String>,
    /// What was answered last.
    #[serde(default)]
    answered: Option<Answered>,
    /// The terminal that waits and was spoken of, and since when.
    told_wait: Option<String>,
    /// The second of the lab's clock in which the terminals were last looked at.
    watched: u64,
    /// Rules shown in this step: (which, at which attempt).
    shown: Vec<(usize, i64)>,
    /// Hints opened, per step id.
    hints: BTreeMap<String, u32>,
    /// Each machine's role since when, to know it as of a command's start.
    roles: Vec<(Timestamp, Roles)>,
    /// The view that was last looked at.
    seen: Option<Seen>,
    /// Inputs of the desk looked at, for the faults among them.
    read: Option<usize>,
    /// The objects at the step's beginning, or after the last attempt.
    had: Option<Whole>,
    /// Faults of this step that were no command.
    faults: i64,
    /// Changes in the earlier steps of a challenge.
    spent: i64,
    /// `never` lines of a challenge that came true, by step and line: those of passed steps, and
    /// of later ones before their step began.
    harm: BTreeSet<(usize, usize)>,
    /// The step and the line of each aim that a passed step has missed.
    missed: BTreeSet<(usize, usize)>,
    /// The steps of an exam that have ended and do not count.
    failed: BTreeMap<usize, Failure>,
    /// See [`Self::was_carried`].
    carried: BTreeSet<usize>,
    /// See [`Self::stop_advising`].
    is_silent: bool,
}

impl Player {
    /// A player at the first step.
    #[must_use]
    pub fn new(lesson: Rc<Lesson>) -> Self {
        let mut player = Self {
            challenge: lesson.is_challenge(),
            lesson,
            current: 0,
            began: Timestamp(0),
            lines: Vec::new(),
            bindings: LiteMap::new(),
            done: Vec::new(),
            requests: None,
            answers: BTreeMap::new(),
            attempts: 0,
            last_attempt: None,
            later: None,
            contrast: None,
            remark: String::new(),
            answered: None,
            messages: Vec::new(),
            ground: None,
            happened: BTreeMap::new(),
            told_wait: None,
            watched: 0,
            shown: Vec::new(),
            hints: BTreeMap::new(),
            roles: Vec::new(),
            seen: None,
            read: None,
            had: None,
            faults: 0,
            spent: 0,
            harm: BTreeSet::new(),
            missed: BTreeSet::new(),
            failed: BTreeMap::new(),
            carried: BTreeSet::new(),
            is_silent: false,
        };
        player.lines = player.fresh_lines();
        player
    }

    fn fresh_lines(&self) -> Vec<Progress> {
        let count = self.step().map_or(0, |step| step.check.lines.len());
        let fresh = |line| {
            let state =
                if self.harmed(self.current, line) { State::Broken } else { State::Pending };
            Progress { state, ..Progress::default() }
        };
        (0..count).map(fresh).collect()
    }

    /// Whether a `never` line of a challenge came true, though its step could be passed.
    #[must_use]
    pub fn harmed(&self, step: usize, line: usize) -> bool {
        self.harm.contains(&(step, line))
    }

    /// Whether a `never` line of the current step came true in a challenge, which lets it pass.
    pub fn marked(&self, line: usize) -> bool {
        let never = |step: &Step| step.check.lines.get(line).is_some_and(|line| line.mode.never);
        self.challenge
            && self.step().is_some_and(never)
            && self.lines.get(line).is_some_and(|progress| progress.state == State::Broken)
    }

    pub(crate) const fn is_challenge(&self) -> bool {
        self.challenge
    }

    /// The lesson.
    #[must_use]
    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// Index of the current step; the number of steps once all are passed.
    #[must_use]
    pub const fn current(&self) -> usize {
        self.current
    }

    /// The current step.
    #[must_use]
    pub fn step(&self) -> Option<&Step> {
        self.lesson.steps.get(self.current)
    }

    /// All steps are passed.
    #[must_use]
    pub fn finished(&self) -> bool {
        self.current >= self.lesson.steps.len()
    }

    /// The number of the last message.
    #[must_use]
    pub fn last_said(&self) -> u64 {
        self.messages.last().map_or(0, |message| message.number)
    }

    /// What was said after the message of that number.
    #[must_use]
    pub fn said_after(&self, number: u64) -> &[Message] {
        let from = self.messages.partition_point(|message| message.number <= number);
        self.messages.get(from..).unwrap_or_default()
    }

    /// Everything said so far.
    #[must_use]
    pub fn messages(&self) -> &[Message] {
        &self.messages
    }

    /// Leaves of what was said only as much as later messages depend on.
    pub fn forget_messages(&mut self) {
        self.messages.drain(..self.messages.len().saturating_sub(RECENT));
    }

    /// Gives no more advice, which is a large part of what a wrong way costs.
    pub(crate) const fn stop_advising(&mut self) {
        self.is_silent = true;
    }

    /// Answers given so far.
    #[must_use]
    pub const fn answers(&self) -> &BTreeMap<String, String> {
        &self.answers
    }

    /// The choices of a question that came true when its step ended, written like an answer.
    #[must_use]
    pub fn happened(&self, question: &str) -> Option<&str> {
        self.happened.get(question).map(String::as_str)
    }

    /// Opens one more hint of the current step. Their number now.
    pub fn open_hint(&mut self) -> u32 {
        let Some((id, count)) = self.step().map(|s| (s.check.id.clone(), s.hints.len())) else {
            return 0;
        };
        let count = u32::try_from(count).unwrap_or(u32::MAX);
        let opened = self.hints.entry(id).or_default();
        *opened = (*opened + 1).min(count);
        *opened
    }

    /// Hints opened of a step.
    #[must_use]
    pub fn hints_open(&self, step: &str) -> u32 {
        self.hints.get(step).copied().unwrap_or(0)
    }

    /// Answers a question; an attempt.
    pub fn answer(&mut self, id: &str, value: &str, world: &dyn World) {
        self.answers.insert(id.to_owned(), value.to_owned());
        self.seen = None;
        let before = self.met();
        let step = self.current;
        self.look(world);
        let passed_over = value.is_empty() && self.guesses(id);
        if self.current == step && !passed_over {
            self.attempt(world, Attempt::Answer(id), &before);
        }
    }

    /// Whether a question of the current step has an answer that its check does not take.
    #[must_use]
    pub fn is_wrong(&self, question: &str, world: &dyn World) -> bool {
        let scene = self.scene(world, 0);
        let lines = self.step().into_iter().flat_map(|step| &step.check.lines);
        let asks = |claim: &Claim| claim.subject() == Subject::Answer(question);
        let mut own = lines.filter(|line| !line.mode.never && line.claims.iter().any(asks));
        self.answers.contains_key(question)
            && own.any(|line| line.claims.iter().all(|claim| scene.judge(claim) == Some(false)))
    }

    /// Forgets the current step's progress. This is no act, so a replay does not repeat it.
    pub fn restart_step(&mut self, world: &dyn World) {
        self.began = world.now();
        self.lines = self.fresh_lines();
        self.done.clear();
        self.faults = 0;
        self.shown.clear();
        self.attempts = 0;
        self.last_attempt = None;
        self.contrast = None;
        self.later = None;
        self.seen = None;
        self.read = None;
        self.ground = None;
        self.had = Some(Whole::of(world));
        self.note_ended(world);
        self.look(world);
    }

    /// Looks at the desk after an event, with the commands that ended in it.
    /// Whether anything a page shows may have changed.
    pub fn observe(&mut self, world: &dyn World, finished: &[Finished]) -> bool {
        self.remember_roles(world);
        self.had.get_or_insert_with(|| Whole::of(world));
        if finished.is_empty() {
            self.requests.get_or_insert_with(|| Requests::from_now(world));
        }
        let idle = finished.is_empty() && self.read == Some(world.inputs());
        // A second has hundreds of events, and a terminal that waits is not that urgent.
        let second = world.now().0 / 1_000_000;
        let due = std::mem::replace(&mut self.watched, second) != second || !idle;
        let waits =
            due && !self.is_silent && world.desk().is_some_and(|desk| self.tell_waits(desk));
        let same_view = self.seen.is_some_and(|seen| seen.suffices(world, due));
        if idle && same_view && !self.time_matters(world, due) {
            return waits;
        }
        let mut changed = self.faults(world) || waits || !finished.is_empty();
        self.take_commands(world, finished);
        changed |= self.look(world);
        self.explain_late(world) || changed
    }

    /// Something was broken or mended since the last look: an attempt, as a command is one.
    fn faults(&mut self, world: &dyn World) -> bool {
        let faults = self.read.replace(world.inputs()).map_or(0, |read| world.faults_after(read));
        if faults == 0 {
            return false;
        }
        self.faults += to_i64(faults);
        let (step, before) = (self.current, self.met());
        self.look(world);
        if self.current == step {
            self.attempt(world, Attempt::Fault, &before);
        }
        true
    }

    /// When an explanation will be given that patience holds back.
    #[must_use]
    pub const fn explains_at(&self) -> Option<Timestamp> {
        self.later
    }

    /// Patience is over: the explanation that was held back is given.
    fn explain_late(&mut self, world: &dyn World) -> bool {
        if self.later.is_none_or(|at| world.now() < at) {
            return false;
        }
        self.later = None;
        if self.is_silent {
            return false;
        }
        if self.late_rule(world) {
            return true;
        }
        let Some((_, reason)) = self.first_unmet(world) else { return false };
        let text = reason.text();
        let said = self.messages.last().is_some_and(|message| message.text == text);
        if text.is_empty() {
            return false;
        }
        if !said {
            self.say(MessageFrom::Assertion, text);
        }
        self.ground = Some(Ground::of_line(self.open_line(world).map(|(line, _)| line)));
        self.drop_groundless(world);
        true
    }

    fn met(&self) -> Vec<bool> {
        self.lines.iter().map(|p| p.state == State::Met).collect()
    }

    /// Judges all lines; passes the step when it can. Whether anything changed.
    fn look(&mut self, world: &dyn World) -> bool {
        self.seen = Some(Seen::of(world));
        let before = (self.current, self.lines.clone(), self.bindings.clone());
        self.bind(world);
        self.judge_lines(world);
        self.watch_ahead(world);
        while self.passes() {
            self.pass(world);
            self.bind(world);
            self.judge_lines(world);
        }
        let dropped = self.drop_groundless(world);
        if dropped {
            // One thing was mended, and the learner may not know the next one.
            self.later.get_or_insert(after(world, FORGOTTEN_MS));
        }
        dropped || (before.0, &before.1, &before.2) != (self.current, &self.lines, &self.bindings)
    }

    /// In a challenge what must never happen may not happen in an earlier step either.
    fn watch_ahead(&mut self, world: &dyn World) {
        let lesson = Rc::clone(&self.lesson);
        if !self.challenge {
            return;
        }
        for (step, ahead) in lesson.steps.iter().enumerate().skip(self.current + 1) {
            for (k, line) in ahead.check.lines.iter().enumerate() {
                let watched = line.mode.never
                    && !line.then
                    && !self.harmed(step, k)
                    && !matches!(world.source(), Source::Outside(real) if real.skips(line));
                let scene = self.scene(world, 0);
                if watched && line.claims.iter().any(|c| scene.judge(c) == Some(true)) {
                    self.harm.insert((step, k));
                }
            }
        }
    }

    /// How many of the step's first commands changed something.
    fn changes_before(&self, command: usize) -> i64 {
        let last = command.checked_sub(1).and_then(|last| self.done.get(last));
        last.map_or(0, |done| done.changes)
    }

    /// What claims are judged on: the world, and the commands of this step from the `from`th on.
    pub fn scene<'a>(&'a self, world: &'a dyn World, from: usize) -> Scene<'a> {
        let done = self.done.get(from..).unwrap_or(&[]);
        let commands = self.changes_before(self.done.len()) - self.changes_before(from);
        // what a `then` line counts starts with it
        let before = if from == 0 { self.faults + self.spent } else { 0 };
        Scene {
            world,
            bindings: &self.bindings,
            done,
            changes: commands + before,
            answers: &self.answers,
            attempts: self.attempts,
            tongue: Tongue::of(&self.lesson.lang),
            words: &[],
            was: &[],
        }
    }

    fn passes(&self) -> bool {
        self.step().is_some_and(|step| {
            !step.check.lines.is_empty()
                && step.check.lines.iter().enumerate().all(|(k, l)| self.counts_as_met(k, l))
        })
    }

    fn pass(&mut self, world: &dyn World) {
        self.judge_choices(world);
        let (step, scene) = (self.current, self.scene(world, 0));
        let holds = |line: &Line| {
            line.claims.iter().any(|claim| scene.judge(claim) == Some(true)) != line.mode.never
        };
        if self.step().is_some_and(|step| !step.key.iter().all(holds)) {
            self.failed.entry(step).or_insert(Failure::WrongAnswer);
        }
        let missed: Vec<_> =
            (0..self.lines.len()).filter(|line| self.missed(step, *line)).collect();
        self.missed.extend(missed.into_iter().map(|line| (step, line)));
        self.ground = None;
        let done = self.step().map(|s| s.check.done.clone()).unwrap_or_default();
        if !done.is_empty() {
            let text = self.scene(world, 0).fill(&done);
            self.say(MessageFrom::Done, text);
        }
        for (_, binding) in &mut self.bindings {
            binding.frozen = true;
        }
        self.note_ended(world);
        self.had = Some(Whole::of(world));
        if self.challenge {
            self.spent = self.scene(world, 0).changes;
            let broken = (0..).zip(&self.lines).filter(|(_, p)| p.state == State::Broken);
            self.harm.extend(broken.map(|(line, _)| (self.current, line)));
        }
        self.faults = 0;
        self.current += 1;
        self.began = world.now();
        self.lines = self.fresh_lines();
        self.done.clear();
        self.shown.clear();
        self.attempts = 0;
        self.last_attempt = None;
        self.contrast = None;
        self.later = None;
    }

    fn say(&mut self, from: MessageFrom, mut text: String) {
        let remark = self.contrast.as_ref().and_then(|contrast| contrast.remark(&text, from));
        // A common message may be about a symptom, such as a wait: the next one names the word.
        self.contrast.take_if(|_| remark.is_some() || from != MessageFrom::Common);
        self.remark = remark.unwrap_or_default();
        text.push_str(&self.remark);
        let number = self.last_said() + 1;
        let step = self.step().map(|s| s.check.id.clone()).unwrap_or_default();
        self.messages.push(Message { number, step, from, text });
    }

    /// The state of a line of the current step, and why it is unmet.
    #[must_use]
    pub fn line(&self, index: usize, world: &dyn World) -> (State, Option<Reason>) {
        let line = self.step().and_then(|s| s.check.lines.get(index));
        let (Some(line), Some(progress)) = (line, self.lines.get(index)) else {
            return (State::Pending, None);
        };
        let from = progress.started.map_or(0, |(_, from)| from);
        let open = !matches!(progress.state, State::Met) && progress.started.is_some();
        (progress.state, open.then(|| self.reason(index, line, &self.scene(world, from))))
    }

    /// The lines of the current step that keep it from passing.
    pub fn open_lines(&self) -> Vec<usize> {
        let lines = self.step().map_or(&[][..], |step| &step.check.lines).iter().enumerate();
        lines.filter(|(k, line)| !self.counts_as_met(*k, line)).map(|(k, _)| k).collect()
    }

    /// The same player, at the beginning of a step, with another text of that step.
    pub fn at_other(&self, lesson: Rc<Lesson>) -> Self {
        let challenge = lesson.is_challenge();
        let mut player = Self { lesson, challenge, seen: None, ..self.clone() };
        player.lines = player.fresh_lines();
        player
    }

    /// Text with references to bound objects filled in as of now.
    #[must_use]
    pub fn fill(&self, text: &str, world: &dyn World) -> String {
        self.scene(world, 0).fill(text)
    }
}

/// The instant that lies so many milliseconds ahead.
fn after(world: &dyn World, ms: u64) -> Timestamp {
    Timestamp(world.now().0 + ms * 1000)
}

fn to_i64(count: usize) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}

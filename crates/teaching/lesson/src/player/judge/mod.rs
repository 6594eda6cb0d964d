//! The judge: which step is open, which of its lines are met, and what was done in it.
//!
//! It judges again after an input, an ended command, a timer or a change of the view, and not
//! otherwise. `http`, `try`, `follows` and `during` are asked of a copy of the lab, and `rehearsal`
//! of a lab of its own, each only when the cheaper lines hold. When a step passes, its variables
//! freeze, and the `when` lines of its questions tell which choices came true.
//!
//! **Invariant:** the judge knows nothing of the coach, and words no message.

mod attempts;
mod backoff;
mod bind;
mod commands;
mod due;
mod expected;
mod lines;
mod open;
mod recreated;
mod rules;

pub(super) use attempts::{Attempt, Before};
pub(super) use rules::Whole;

use super::{Failure, State};
use crate::checks::condition::{Condition, Line};
use crate::checks::environment::{Environment, Source};
use crate::checks::eval::{Binding, CheckContext, EndedCommand};
use crate::checks::subject::Subject;
use crate::checks::trial::Tried;
use crate::checks::visit::Requests;
use crate::format::lesson::{Lesson, Step};
use api::{NodeRole, Timestamp};
use attempts::Headway;
use backoff::Rest;
use due::Seen;
use litemap::LiteMap;
use locale::Language;
use std::collections::{BTreeMap, BTreeSet};
use support::{Derived, Rc};

/// The judge's memory of a line.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Progress {
    pub(super) state: State,
    /// Met for good (`ran`, `output`, ticked by a `then`).
    latched: bool,
    /// Its turn has come: since when, and after how many commands of the step.
    pub(super) started: Option<(Timestamp, usize)>,
    /// Holds unbroken since.
    pub(super) holds_since: Option<Timestamp>,
    /// It held before the student did anything in the step.
    pub(super) held_at_start: bool,
    /// The line's last trial, with what `trial::grounds` gave at that time.
    pub(super) tried: Option<(u64, Tried)>,
    /// What its `changed` conditions saw when its turn came.
    was: Vec<(Condition, String)>,
    /// The pause of a slow line since it was last judged.
    rests: Option<Rest>,
    /// What the words of its conditions about commands stood for, and how many commands of the step
    /// were none of those: they are not judged again.
    vain: Derived<(Vec<[Option<String>; 2]>, usize)>,
}

impl Progress {
    /// When a `stable` line that holds, but not for long enough yet, will be met.
    fn stable_at(&self, line: &Line) -> Option<Timestamp> {
        let Timestamp(since) = self.holds_since.filter(|_| self.state != State::Met)?;
        Some(Timestamp(since.saturating_add(line.mode.stable_ms? * 1000)))
    }
}

/// Each machine's role and whether it leads, in the lab's order.
type Roles = Vec<(Option<NodeRole>, bool)>;

/// The verdicts before a look, to tell whether the look has changed any.
pub(super) struct Verdicts {
    step: usize,
    lines: Vec<Progress>,
    bindings: LiteMap<String, Binding>,
}

/// All that the verdicts of a lesson depend on, beside the world.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Judge {
    pub(super) lesson: Rc<Lesson>,
    /// Whether the lesson is a challenge. It is kept because finding out reads every check line.
    pub(super) challenge: bool,
    pub(super) current: usize,
    /// When the current step began.
    pub(super) began: Timestamp,
    pub(super) lines: Vec<Progress>,
    bindings: LiteMap<String, Binding>,
    /// When a variable last passed to an object that was made again.
    found_again: Option<Timestamp>,
    done: Vec<Rc<EndedCommand>>,
    /// It outlives its step, which the same command may have ended.
    evidence: commands::Evidence,
    /// Absent until the first look at the world.
    requests: Option<Requests>,
    pub(super) answers: BTreeMap<String, String>,
    pub(super) attempts: i64,
    last_attempt: Option<Timestamp>,
    headway: Headway,
    /// For each question of a passed step, the choices that came true, joined by `+`.
    pub(super) happened: BTreeMap<String, String>,
    /// Each machine's role since when, to know it as of a command's start.
    roles: Vec<(Timestamp, Roles)>,
    /// The view that was last looked at.
    seen: Option<Seen>,
    /// The instants at which it looks again after an input, since some effects show in no view.
    later_looks: Vec<Timestamp>,
    /// Inputs of the workbench looked at, for the faults among them.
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
    pub(super) failed: BTreeMap<usize, Failure>,
    /// See [`super::Player::was_carried`].
    pub(super) carried: BTreeSet<usize>,
}

impl Judge {
    pub(crate) fn new(lesson: Rc<Lesson>) -> Self {
        let mut judge = Self {
            challenge: lesson.is_challenge(),
            lesson,
            current: 0,
            began: Timestamp(0),
            lines: Vec::new(),
            bindings: LiteMap::new(),
            found_again: None,
            done: Vec::new(),
            evidence: commands::Evidence::default(),
            requests: None,
            answers: BTreeMap::new(),
            attempts: 0,
            last_attempt: None,
            headway: Headway::default(),
            happened: BTreeMap::new(),
            roles: Vec::new(),
            seen: None,
            later_looks: Vec::new(),
            read: None,
            had: None,
            faults: 0,
            spent: 0,
            harm: BTreeSet::new(),
            missed: BTreeSet::new(),
            failed: BTreeMap::new(),
            carried: BTreeSet::new(),
        };
        judge.lines = judge.fresh_lines();
        judge
    }

    pub(crate) fn at_other(&self, lesson: Rc<Lesson>) -> Self {
        let challenge = lesson.is_challenge();
        let mut judge =
            Self { lesson, challenge, seen: None, headway: Headway::default(), ..self.clone() };
        judge.lines = judge.fresh_lines();
        judge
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

    pub(crate) fn harmed(&self, step: usize, line: usize) -> bool {
        self.harm.contains(&(step, line))
    }

    pub(crate) fn marked(&self, line: usize) -> bool {
        let never = |step: &Step| step.check.lines.get(line).is_some_and(|line| line.mode.never);
        self.challenge
            && self.step().is_some_and(never)
            && self.lines.get(line).is_some_and(|progress| progress.state == State::Broken)
    }

    pub(crate) fn step(&self) -> Option<&Step> {
        self.lesson.steps.get(self.current)
    }

    pub(crate) fn finished(&self) -> bool {
        self.current >= self.lesson.steps.len()
    }

    pub(crate) fn language(&self) -> Language {
        Language::of(&self.lesson.lang)
    }

    /// Whether the lesson is an exam as a student gets it.
    pub(crate) fn is_exam(&self) -> bool {
        self.lesson.is_exam() && self.lesson.is_student_edition
    }

    /// Whether the student must find the causes alone in the open step.
    pub(crate) fn hides_clues(&self) -> bool {
        self.lesson.is_mystery || self.step().is_some_and(|step| step.check.hides_clues)
    }

    pub(crate) fn take_answer(&mut self, question: &str, value: &str) {
        self.answers.insert(question.to_owned(), value.to_owned());
    }

    pub(crate) fn is_wrong(&self, question: &str, world: &dyn Environment) -> bool {
        let scene = self.scene(world, 0);
        let lines = self.step().into_iter().flat_map(|step| &step.check.lines);
        let asks = |condition: &Condition| condition.subject() == Subject::Answer(question);
        let mut own = lines.filter(|line| !line.mode.never && line.conditions.iter().any(asks));
        self.answers.contains_key(question)
            && own.any(|line| {
                line.conditions.iter().all(|condition| scene.judge(condition) == Some(false))
            })
    }

    pub(crate) fn guesses(&self, question: &str) -> bool {
        self.step().is_some_and(|step| step.asks.iter().any(|ask| ask.id == question && ask.guess))
    }

    /// Notes what later commands are compared with. This comes first after each event.
    pub(crate) fn follow(&mut self, world: &dyn Environment, has_commands: bool) {
        self.remember_roles(world);
        self.had.get_or_insert_with(|| Whole::of(world));
        if !has_commands {
            self.requests.get_or_insert_with(|| Requests::from_now(world));
        }
    }

    /// Counts what was broken or mended since the last look, and says whether there was anything.
    pub(crate) fn take_faults(&mut self, world: &dyn Environment) -> bool {
        let faults = self.read.replace(world.inputs()).map_or(0, |read| world.faults_after(read));
        self.faults += i64::try_from(faults).unwrap_or(i64::MAX);
        faults > 0
    }

    pub(crate) fn begin_look(&mut self, world: &dyn Environment) -> Verdicts {
        self.seen = Some(Seen::of(world));
        self.later_looks.retain(|at| *at > world.now());
        Verdicts { step: self.current, lines: self.lines.clone(), bindings: self.bindings.clone() }
    }

    pub(crate) fn differs_from(&self, before: &Verdicts) -> bool {
        self.current != before.step
            || self.lines != before.lines
            || self.bindings != before.bindings
    }

    /// In a challenge what must never happen may not happen in an earlier step either.
    pub(crate) fn watch_ahead(&mut self, world: &dyn Environment) {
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
                if watched && line.conditions.iter().any(|c| scene.judge(c) == Some(true)) {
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

    pub(crate) fn scene<'a>(&'a self, world: &'a dyn Environment, from: usize) -> CheckContext<'a> {
        let done = self.done.get(from..).unwrap_or(&[]);
        let commands = self.changes_before(self.done.len()) - self.changes_before(from);
        // what a `then` line counts starts with it
        let before = if from == 0 { self.faults + self.spent } else { 0 };
        CheckContext {
            world,
            bindings: &self.bindings,
            done,
            changes: commands + before,
            answers: &self.answers,
            attempts: self.attempts,
            language: self.language(),
            words: &[],
            was: &[],
        }
    }

    pub(crate) fn passes(&self) -> bool {
        self.step().is_some_and(|step| {
            !step.check.lines.is_empty()
                && step.check.lines.iter().enumerate().all(|(k, l)| self.counts_as_met(k, l))
        })
    }

    /// Ends the current step, and begins the next one.
    pub(crate) fn pass(&mut self, world: &dyn Environment) {
        self.judge_choices(world);
        let (step, scene) = (self.current, self.scene(world, 0));
        let holds = |line: &Line| {
            line.conditions.iter().any(|condition| scene.judge(condition) == Some(true))
                != line.mode.never
        };
        if self.step().is_some_and(|step| !step.key.iter().all(holds)) {
            self.failed.entry(step).or_insert(Failure::WrongAnswer);
        }
        let missed: Vec<_> =
            (0..self.lines.len()).filter(|line| self.missed(step, *line)).collect();
        self.missed.extend(missed.into_iter().map(|line| (step, line)));
        for (_, binding) in &mut self.bindings {
            binding.frozen = true;
        }
        if self.challenge {
            self.spent = self.scene(world, 0).changes;
            let broken = (0..).zip(&self.lines).filter(|(_, p)| p.state == State::Broken);
            self.harm.extend(broken.map(|(line, _)| (self.current, line)));
        }
        self.current += 1;
        self.begin_step(world);
    }

    fn begin_step(&mut self, world: &dyn Environment) {
        self.began = world.now();
        self.lines = self.fresh_lines();
        self.done.clear();
        self.later_looks.clear();
        self.faults = 0;
        self.attempts = 0;
        self.last_attempt = None;
        self.headway = Headway::default();
        self.had = Some(Whole::of(world));
        self.note_ended(world);
    }
}

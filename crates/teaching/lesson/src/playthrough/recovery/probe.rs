//! Plays the remaining solutions of a lesson on a copy of its lab, an event at a time.

use super::preparation::Preparation;
use crate::checks::condition::Line;
use crate::format::lesson::Step;
use crate::playthrough::Playthrough;
use crate::playthrough::trail::{Move, line_reads};
use crate::script::transcript::{Action, Entry, Transcript, Verb};
use crate::script::{Next, Script};
use api::Timestamp;
use std::collections::{BTreeSet, VecDeque};
use support::Rc;
use terminal::WorkbenchInput;

/// A lab in a mess may need longer than the step's own lines allow.
const LEAST_PATIENCE_MS: u64 = 45_000;

/// Where the solutions lead, from the worst to the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::playthrough) enum End {
    /// They do not pass this step.
    Stuck(usize),
    /// The open step has no solution, or a line has no end.
    Unknown,
    /// They end the lesson, or reach a later step that has none.
    Through,
}

/// The best of the ways that a probe has tried.
#[derive(Clone, Debug)]
pub(super) struct Verdict {
    pub(super) end: End,
    /// The step that was open in the copy.
    pub(super) step: usize,
    /// What was played for that step.
    pub(super) way: Transcript,
}

/// Which ends of the open step's solution are tried when the whole of it fails.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tails {
    All,
    /// Only those that begin behind a line which the learner has typed.
    Typed,
}

/// How long one event of a step can take. A check's trial is a single event, so no slice cuts it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::playthrough) enum Weight {
    Light,
    /// An `after` or a `during` line lives through minutes of a lab.
    Trial,
    /// A drill or a rehearsal plays many trials, which can take real seconds.
    Heavy,
}

impl Weight {
    pub(in crate::playthrough) fn of_open_step(lab: &Playthrough) -> Self {
        let lines = lab.player().step().into_iter().flat_map(|step| &step.check.lines);
        lines.map(Self::of).max().unwrap_or(Self::Light)
    }

    fn of(line: &Line) -> Self {
        if line.after.is_some() || line.during.is_some() {
            return Self::Trial;
        }
        if line.is_trial() { Self::Heavy } else { Self::Light }
    }
}

pub(super) struct Probe {
    start: Playthrough,
    /// The first one is being played.
    ways: VecDeque<Transcript>,
    run: Option<Run>,
    best: Verdict,
}

impl Probe {
    /// `moves` are those that have led to the start.
    pub(super) fn new(start: Playthrough, moves: &[Rc<Move>], tails: Tails) -> Self {
        let player = start.player();
        let step = player.current();
        let (end, ways) = match player.step() {
            None => (End::Through, VecDeque::new()),
            Some(_) if player.is_step_spoilt() => (End::Stuck(step), VecDeque::new()),
            Some(open) if open.solutions.is_empty() => (End::Unknown, VecDeque::new()),
            Some(open) => (End::Stuck(step), ways(open, &start, moves, tails)),
        };
        Self { start, ways, run: None, best: Verdict { end, step, way: Transcript::default() } }
    }

    /// The lab in which the next event will happen.
    pub(super) fn copy(&self) -> &Playthrough {
        self.run.as_ref().map_or(&self.start, Run::copy)
    }

    /// Whether the shown solutions have led to a later step that is heavy.
    pub(super) fn has_reached_heavy_step(&self) -> bool {
        let shown = self.start.player().step().and_then(|step| step.solutions.first());
        self.copy().player().current() > self.best.step
            && Weight::of_open_step(self.copy()) == Weight::Heavy
            && self.ways.front() == shown
    }

    /// Goes one event further. The verdict comes at the end.
    pub(super) fn advance(&mut self) -> Option<Verdict> {
        let Some(way) = self.ways.front().filter(|_| self.best.end != End::Through) else {
            return Some(self.best.clone());
        };
        let end = self.run.get_or_insert_with(|| Run::new(self.start.clone(), way)).advance()?;
        if end > self.best.end {
            self.best.end = end;
            self.best.way = way.clone();
        }
        self.run = None;
        self.ways.pop_front();
        None
    }
}

/// The shown solution, then what is left of each solution that the learner has begun, and then the
/// other tails of the shown one.
fn ways(
    step: &Step,
    start: &Playthrough,
    moves: &[Rc<Move>],
    tails: Tails,
) -> VecDeque<Transcript> {
    let shown = &step.solutions[0];
    let mut all = vec![shown.clone()];
    for solution in &step.solutions {
        let last_typed = solution.entries.iter().rposition(|entry| is_typed(entry, start, moves));
        all.extend(last_typed.map(|place| tail(solution, place + 1)));
    }
    for (place, entry) in shown.entries.iter().enumerate() {
        if tails == Tails::All && may_change(entry) {
            all.push(tail(shown, place + 1));
        }
    }
    let mut distinct = VecDeque::new();
    for way in all {
        if !distinct.contains(&way) {
            distinct.push_back(way);
        }
    }
    distinct
}

fn is_typed(entry: &Entry, start: &Playthrough, moves: &[Rc<Move>]) -> bool {
    let Action::Command { text, .. } = &entry.action else { return false };
    let line = start.player().fill(text, start.workbench());
    let step = start.player().current();
    may_change(entry) && moves.iter().any(|own| own.step == step && own.types(&line))
}

/// Leaving out an entry that only looks or waits cannot help.
pub(in crate::playthrough) fn may_change(entry: &Entry) -> bool {
    match &entry.action {
        Action::Command { text, .. } => !line_reads(text),
        Action::Answer { .. } => false,
        Action::Verb(verb) => !matches!(verb, Verb::Wait { .. } | Verb::Settle | Verb::CtrlC),
    }
}

/// A solution from one entry on. It keeps the earlier answers, which may not have been given.
pub(in crate::playthrough) fn tail(solution: &Transcript, from: usize) -> Transcript {
    let (before, rest) = solution.entries.split_at(from);
    let answers = before.iter().filter(|entry| matches!(entry.action, Action::Answer { .. }));
    Transcript { entries: answers.chain(rest).cloned().collect() }
}

/// One way through the open step, followed by the shown solutions of the later steps.
pub(in crate::playthrough) struct Run {
    lab: Preparation,
    step: usize,
    stage: Stage,
    /// The check lines that were open at some time.
    pub(in crate::playthrough) opened: BTreeSet<usize>,
    /// Whether a change has failed for which the lesson shows no error, or a machine was off.
    pub(in crate::playthrough) was_refused: bool,
}

enum Stage {
    Typing(Script),
    /// The script has ended, and the step may pass until this instant.
    Waiting(Timestamp),
    /// The step has passed. A solution that works only without this pause would fail for a person.
    Pausing,
}

impl Run {
    pub(in crate::playthrough) fn new(copy: Playthrough, way: &Transcript) -> Self {
        let step = copy.player().current();
        let (lab, stage) = (Preparation::none(copy), Stage::Typing(Script::new(way)));
        Self { lab, step, stage, opened: BTreeSet::new(), was_refused: false }
    }

    pub(in crate::playthrough) const fn copy(&self) -> &Playthrough {
        &self.lab.copy
    }

    pub(in crate::playthrough) const fn has_passed(&self, step: usize) -> bool {
        self.lab.copy.player().current() > step
    }

    pub(in crate::playthrough) fn advance(&mut self) -> Option<End> {
        if self.lab.advance() {
            return None;
        }
        let copy = &mut self.lab.copy;
        let Some(open) = copy.player().step() else { return Some(End::Through) };
        let current = copy.player().current();
        if copy.player().is_step_spoilt() {
            return Some(End::Stuck(current));
        }
        match &mut self.stage {
            Stage::Typing(script) => {
                let patience_ms = open.patience_ms().max(LEAST_PATIENCE_MS);
                let next = script.next(copy.workbench(), Some(copy.player()));
                if script.endless().is_some() {
                    return Some(End::Unknown);
                }
                if let Next::Input(WorkbenchInput::Line { machine, .. }) = &next {
                    let machine = copy.workbench().view().machine(machine);
                    self.was_refused |= machine.is_some_and(|machine| !machine.powered);
                }
                let Some(happened) = copy.follow(next) else {
                    self.stage = Stage::Waiting(copy.now().after_us(patience_ms * 1000));
                    return None;
                };
                if happened.has_lesson_changed && copy.player().current() == current {
                    self.opened.extend(copy.player().open_lines());
                }
                let failed = happened.lines.iter().filter(|line| line.exit != 0);
                let mut entries = failed.filter_map(|line| script.command_of(&line.line));
                self.was_refused |= entries.any(|it| may_change(it) && it.expected.is_empty());
            }
            Stage::Waiting(_) if current > self.step => {
                self.lab.pause();
                self.stage = Stage::Pausing;
            }
            Stage::Waiting(deadline) => {
                return copy.step(*deadline).is_none().then_some(End::Stuck(current));
            }
            Stage::Pausing => {
                let Some(solution) = open.solutions.first() else { return Some(End::Through) };
                self.step = current;
                self.stage = Stage::Typing(Script::new(solution));
            }
        }
        None
    }
}

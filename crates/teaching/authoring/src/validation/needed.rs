//! Which lines of a check the validations need: without such a line a step passes where it did not,
//! or sooner than it did, or another line answers who went wrong, or a harm is seen no more.
//!
//! Most lines show it by themselves: at some instant they are all that keeps the step from passing,
//! or the first that is open when a way has ended.
//! Only where others wait for a line, by `then` or as `http` does, is a way played again without
//! it.

use super::{Run, Solved, play, unseen};
use crate::validation::disturbances::mishaps;
use crate::validation::mutations::variants;
use api::Timestamp;
use lesson::Playthrough;
use lesson::checks::condition::Line;
use lesson::checks::subject::Cost;
use lesson::player::Player;
use lesson::script::transcript::{Action, Entry, Transcript, Verb};
use std::collections::BTreeSet;
use support::Rc;
use terminal::Workbench;

/// Lines that were all that kept a step from passing, at some instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Alone {
    surely: BTreeSet<usize>,
    /// Others were open too, but those may have waited for it.
    perhaps: BTreeSet<usize>,
    /// Lines that were open at some instant, alone or not.
    pub(super) opened: BTreeSet<usize>,
}

impl Alone {
    pub(super) fn note(&mut self, player: &Player) {
        let open = player.open_lines();
        self.opened.extend(&open);
        if let [line] = open.as_slice() {
            self.surely.insert(*line);
            return;
        }
        let Some(step) = player.step() else { return };
        let waits = |k: usize| step.check.lines.get(k).is_some_and(waits_for_others);
        let mut firm = open.iter().copied().filter(|k| !waits(*k));
        match (firm.next(), firm.next()) {
            (Some(line), None) => {
                self.perhaps.insert(line);
            }
            (None, _) => self.perhaps.extend(open),
            (Some(_), Some(_)) => {}
        }
    }
}

/// Whether a line is judged only once others are met.
fn waits_for_others(line: &Line) -> bool {
    line.then || line.conditions.iter().any(|condition| condition.cost() > Cost::Look)
}

/// The lines of a step that nothing has shown to be needed yet.
pub(super) struct Needed<'a> {
    workbench: &'a Workbench,
    player: &'a Player,
    solved: &'a Solved<'a>,
    left: BTreeSet<usize>,
}

impl<'a> Needed<'a> {
    /// At the beginning of a step.
    pub(super) fn new(
        workbench: &'a Workbench,
        player: &'a Player,
        solved: &'a Solved<'a>,
    ) -> Self {
        let lines = player.step().map_or(&[][..], |step| &step.check.lines);
        // a `let` names what other lines and the text speak of, a par never blocks
        let names = |line: &Line| line.conditions.iter().any(|c| c.binding().is_some());
        // A line on a kept object plainly stops whoever removes it and creates it again.
        let is_plain = |line: &Line| names(line) || line.is_par() || line.kept_object().is_some();
        // A line that is false before the step is what the step asks for, however it is reached.
        let scene = player.scene(workbench, 0);
        let is_asked = |line: &Line| {
            let is_false =
                || line.conditions.iter().all(|condition| scene.judge(condition) != Some(true));
            !line.mode.never && is_false()
        };
        let judged = lines.iter().enumerate();
        let judged = judged.filter(|(_, line)| !is_plain(line) && !is_asked(line));
        // A step with a trial gets no W208: the search plays the step many times, and each trial
        // takes seconds.
        let has_trial = lines.iter().any(|line| {
            line.is_trial()
                || line.conditions.iter().any(|condition| condition.cost() == Cost::Trial)
        });
        let left = judged.map(|(k, _)| k).filter(|_| !has_trial).collect();
        let mut needed = Self { workbench, player, solved, left };
        needed.play(Transcript::default(), 0);
        needed
    }

    /// Plays one more way.
    pub(super) fn play(&mut self, way: Transcript, patience_ms: u64) -> Run {
        let run = self.solved.branch(&way, patience_ms);
        self.see(&run, &way, patience_ms);
        run
    }

    /// Plays a solution without each of its entries, as long as a line is left.
    pub(super) fn leave_out(&mut self, solution: &Transcript, patience_ms: u64) {
        for left_out in 0..solution.entries.len() {
            if self.left.is_empty() {
                return;
            }
            let kept = solution.entries.iter().enumerate().filter(|(k, _)| *k != left_out);
            let way = Transcript { entries: kept.map(|(_, entry)| unseen(entry)).collect() };
            self.play(way, patience_ms);
        }
    }

    /// Plays a solution after each thing that may go wrong, as long as a line is left.
    pub(super) fn after_mishaps(&mut self, solution: &Transcript, patience_ms: u64) {
        for mishap in mishaps(self.workbench) {
            if self.left.is_empty() {
                return;
            }
            let later = Entry { action: Action::Verb(Verb::Wait { ms: 20_000 }), ..mishap.clone() };
            let entries = [mishap, later].into_iter().chain(solution.entries.iter().map(unseen));
            self.play(Transcript { entries: entries.collect() }, patience_ms);
        }
    }

    /// Plays a solution with each value changed, as long as a line is left.
    pub(super) fn with_other_values(&mut self, patience_ms: u64) {
        let Some(step) = self.player.step().filter(|_| !self.left.is_empty()) else { return };
        for variant in variants::of(step, self.workbench, self.player, self.solved) {
            if self.left.is_empty() {
                return;
            }
            self.play(Transcript { entries: variant.entries }, patience_ms);
        }
    }

    /// Takes from a way that was played what it shows.
    pub(super) fn see(&mut self, run: &Run, way: &Transcript, patience_ms: u64) {
        let step = self.player.current();
        let answers = run.passed.is_none().then(|| run.player.open_lines().first().copied());
        self.left.retain(|line| {
            let shown = run.seen.alone.surely.contains(line)
                || answers == Some(Some(*line))
                || run.player.harmed(step, *line)
                || run.passed.is_none() && run.player.marked(*line);
            !shown
        });
        let perhaps: Vec<usize> =
            self.left.intersection(&run.seen.alone.perhaps).copied().collect();
        for line in perhaps {
            let without = self.passes_without(line, way, patience_ms);
            if without.is_some_and(|at| run.passed.is_none_or(|with| at < with)) {
                self.left.remove(&line);
            }
        }
    }

    /// When a way passes without that line.
    fn passes_without(&self, line: usize, way: &Transcript, patience_ms: u64) -> Option<Timestamp> {
        let mut lesson = self.player.lesson().clone();
        let step = lesson.steps.get_mut(self.player.current())?;
        step.check.lines.remove(line);
        let start =
            Playthrough::trial(self.workbench.clone(), self.player.at_other(Rc::new(lesson)));
        let player = start.player();
        if player.current() > self.player.current() {
            return Some(self.workbench.now());
        }
        play(self.workbench, player, way, patience_ms).passed
    }

    /// The lines that are left.
    pub(super) fn redundant(&self) -> Vec<Line> {
        let lines = self.player.step().map_or(&[][..], |step| &step.check.lines);
        self.left.iter().filter_map(|k| lines.get(*k).cloned()).collect()
    }
}

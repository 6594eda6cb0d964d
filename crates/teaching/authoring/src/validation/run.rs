//! Plays one way through a step. A solution is played once, and the ways that are derived from it
//! branch off where they first differ.

use super::cause::Ended;
use super::needed::Alone;
use api::Timestamp;
use lesson::player::{Message, Player};
use lesson::script::transcript::{Entry, Transcript};
use lesson::script::{Next, Script};
use lesson::{Happened, Playthrough, Position};
use std::collections::BTreeSet;
use terminal::{Workbench, WorkbenchInput, is_fault};

/// The result of a transcript that was played at a workbench.
#[derive(Clone, Debug, PartialEq)]
pub struct Run {
    /// The workbench afterwards.
    pub workbench: Workbench,
    /// The player afterwards.
    pub player: Player,
    /// The player's messages meanwhile.
    pub messages: Vec<Message>,
    /// When the step was passed.
    pub passed: Option<Timestamp>,
    /// The line that does not end.
    pub endless: Option<Position>,
    pub(super) seen: Seen,
}

/// What a validation has noted of a way.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Seen {
    /// The commands that ended, with the references of their expected output filled in.
    pub(super) ended: Vec<Ended>,
    /// When each entry was begun.
    pub(super) begun: Vec<Timestamp>,
    /// The entries that changed something, by their number.
    pub(super) changes: BTreeSet<usize>,
    /// Lines that were all that kept the step from passing.
    pub(super) alone: Alone,
}

impl Run {
    /// The same way after so much more time for the step to pass.
    pub(super) fn waited(self, patience_ms: u64) -> Self {
        let later = play(&self.workbench, &self.player, &Transcript::default(), patience_ms);
        Self { seen: self.seen, endless: self.endless, ..later }
    }

    /// The step was passed, and only then came an entry that changed something.
    pub(crate) fn is_early(&self) -> bool {
        let begun = |entry: &usize| self.seen.begun.get(*entry);
        self.passed
            .is_some_and(|passed| self.seen.changes.iter().filter_map(begun).any(|b| *b > passed))
    }
}

/// Plays `transcript`; with `patience_ms`, waits so long after it for the step to pass.
#[must_use]
pub fn play(
    workbench: &Workbench,
    player: &Player,
    transcript: &Transcript,
    patience_ms: u64,
) -> Run {
    Fork::at(workbench, player, transcript).play_on(player, patience_ms, &mut |_| {})
}

/// A solution that was played, with the points at which another way can leave it.
pub(super) struct Solved<'s> {
    pub(super) way: &'s Transcript,
    pub(super) run: Run,
    /// The player at the step's beginning.
    start: &'s Player,
    /// One before each entry, and one after the last.
    forks: Vec<Fork>,
}

/// A way that is being played.
#[derive(Clone)]
struct Fork {
    playthrough: Playthrough,
    script: Script,
    seen: Seen,
    passed: Option<Timestamp>,
}

impl<'s> Solved<'s> {
    pub(super) fn new(
        workbench: &Workbench,
        start: &'s Player,
        way: &'s Transcript,
        patience_ms: u64,
    ) -> Self {
        let mut forks = Vec::new();
        let mut keep = |fork: &Fork| forks.push(fork.clone());
        let run = Fork::at(workbench, start, way).play_on(start, patience_ms, &mut keep);
        Self { way, run, start, forks }
    }

    /// The lab and the lesson as they were before an entry.
    pub(super) fn before(&self, entry: usize) -> &Playthrough {
        &self.forks[entry.min(self.forks.len() - 1)].playthrough
    }

    /// Like [`play`] from the step's beginning, for a way that may begin with entries of this one.
    pub(super) fn branch_with_advice(&self, way: &Transcript, patience_ms: u64) -> Run {
        self.fork_to(way).play_on(self.start, patience_ms, &mut |_| {})
    }

    /// Like [`Self::branch_with_advice`], for a caller that does not read the messages.
    pub(super) fn branch(&self, way: &Transcript, patience_ms: u64) -> Run {
        let mut fork = self.fork_to(way);
        fork.playthrough = fork.playthrough.without_advice();
        fork.play_on(self.start, patience_ms, &mut |_| {})
    }

    fn fork_to(&self, way: &Transcript) -> Fork {
        let pairs = self.way.entries.iter().zip(&way.entries);
        let shared =
            pairs.take_while(|(own, other)| own.place == other.place && own.action == other.action);
        let at = shared.count().min(self.forks.len() - 1);
        let mut fork = self.forks[at].clone();
        fork.script = fork.script.branch(way, at);
        fork
    }
}

impl Fork {
    fn at(workbench: &Workbench, player: &Player, way: &Transcript) -> Self {
        Self {
            playthrough: Playthrough::trial(workbench.clone(), player.clone()),
            script: Script::new(way),
            seen: Seen::default(),
            passed: None,
        }
    }

    /// Plays the script to its end. `between` sees the way before each entry, and after the last.
    fn play_on(mut self, start: &Player, patience_ms: u64, between: &mut dyn FnMut(&Self)) -> Run {
        let step = start.current();
        loop {
            let next =
                self.script.next(self.playthrough.workbench(), Some(self.playthrough.player()));
            let position = self.script.position();
            if position > self.seen.begun.len() || next == Next::Done {
                between(&self);
            }
            self.seen.begun.resize(position, self.playthrough.now());
            if matches!(next, Next::Input(WorkbenchInput::Fault(_))) {
                self.seen.changes.extend(position.checked_sub(1));
            }
            let Some(happened) = self.playthrough.follow(next) else { break };
            self.note(happened, step);
        }
        let until = self.playthrough.now().after_us(patience_ms * 1000);
        while self.playthrough.player().current() == step && self.playthrough.now() < until {
            let happened = self.playthrough.follow(Next::Event).unwrap_or_default();
            self.note(happened, step);
        }
        let Self { playthrough, script, seen, passed } = self;
        let (workbench, player) = playthrough.into_parts();
        let messages = player.said_after(start.last_said()).to_vec();
        Run { workbench, player, messages, passed, endless: script.endless(), seen }
    }

    fn note(&mut self, happened: Happened, step: usize) {
        let (workbench, player) = (self.playthrough.workbench(), self.playthrough.player());
        let seen = &mut self.seen;
        for line in happened.lines {
            let Some(entry) = self.script.command_of(&line.line) else { continue };
            let expected = entry.expected.iter().map(|text| player.fill(text, workbench)).collect();
            let entry = Entry { expected, ..entry.clone() };
            seen.ended.push(Ended::new(entry, line, happened.commands.last().cloned(), workbench));
        }
        for command in &happened.commands {
            if command.changes_state || command.changed_files || is_fault(&command.words) {
                // The command may end long after the next entry was begun.
                seen.changes.extend(seen.begun.iter().rposition(|at| *at <= command.started));
            }
        }
        if player.current() != step {
            self.passed.get_or_insert(workbench.now());
        } else if happened.has_lesson_changed {
            seen.alone.note(player);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_branch_ends_like_the_same_way_from_the_start() {
        let (file, text) = course::lesson("visita-guiada").unwrap();
        let lesson = lesson::Lesson::parse(file, text).unwrap();
        let (workbench, player) = Playthrough::new(&lesson, 1).into_parts();
        let solutions = lesson.steps.iter().flat_map(|step| &step.solutions[0].entries);
        let whole = Transcript { entries: solutions.cloned().collect() };
        let solved = Solved::new(&workbench, &player, &whole, 5_000);
        for left_out in 0..whole.entries.len() {
            let mut way = whole.clone();
            way.entries.remove(left_out);
            let run = play(&workbench, &player, &way, 5_000);
            assert!(solved.branch_with_advice(&way, 5_000) == run, "{left_out}");
        }
        assert!(solved.branch_with_advice(&whole, 5_000) == solved.run);
        let mut way = whole.clone();
        way.entries.insert(0, crate::validation::typed("node1", "docker servic ls"));
        way.entries.truncate(1 + lesson.steps[0].solutions[0].entries.len());
        let (silent, advised) = (solved.branch(&way, 0), solved.branch_with_advice(&way, 0));
        assert!(silent.passed.is_some() && silent.passed == advised.passed);
        assert!(silent.messages.len() < advised.messages.len());
    }
}

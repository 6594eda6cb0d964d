//! Derives attempts from a step's solutions by rule. Cheats, generic recipes and changed values
//! must fail the step. Honest detours and other spellings must pass it.

mod blind;
mod cheats;
#[cfg(test)]
mod coach_tests;
mod detours;
mod equivalents;
mod line;
mod named;
mod spellings;
mod stopper;
pub(super) mod undoing;
mod values;
pub(super) mod variants;

use super::{Run, Solved, unseen};
use lesson::Step;
use lesson::format::diagnostic::Findings;
use lesson::player::Player;
use lesson::script::transcript::{Action, Entry, Transcript, Verb};
use terminal::Workbench;

/// A derived way gets so much more time than the solution needed.
const MORE_MS: u64 = 15_000;
const MORE_AT_REST_MS: u64 = 3_000;

/// A step at its beginning, with its first solution and the others.
pub(super) struct Ground<'a> {
    pub(super) step: &'a Step,
    pub(super) workbench: &'a Workbench,
    pub(super) player: &'a Player,
    pub(super) solved: &'a Solved<'a>,
    pub(super) others: &'a [Solved<'a>],
}

impl Ground<'_> {
    /// Plays all derived ways. Every finding is a warning.
    pub(super) fn try_tricks(&self, found: &mut Findings) {
        self.cheat(found);
        self.play_blind(found);
        self.change_values(found);
        self.take_detours(found);
        self.respell(found);
        self.try_equivalents(found);
    }

    fn solution(&self) -> Vec<Entry> {
        self.solved.way.entries.iter().map(unseen).collect()
    }

    fn play(&self, entries: Vec<Entry>, patience_ms: u64) -> Run {
        self.solved.branch(&Transcript { entries }, patience_ms)
    }

    /// The patience for a way that should not pass. Most never do, so they are not waited for to
    /// the last.
    fn short_patience(&self) -> u64 {
        self.step.patience_ms().min(self.needed_ms() + MORE_MS)
    }

    /// The time from the solution's last entry until the step passed.
    fn needed_ms(&self) -> u64 {
        let last = self.solved.run.seen.begun.last().copied().unwrap_or(self.workbench.now());
        self.solved.run.workbench.now().since_us(last) / 1000
    }

    /// Plays a way that should not pass.
    fn passes(&self, from: &Solved<'_>, entries: Vec<Entry>) -> Option<Run> {
        self.passes_in_time(from.branch(&Transcript { entries }, 0))
    }

    /// Waits for a played way to pass. A lab at rest gets little more time than the solution took.
    fn passes_in_time(&self, mut run: Run) -> Option<Run> {
        let patience_ms = self.short_patience();
        let at_rest_ms = patience_ms.min(self.needed_ms() + MORE_AT_REST_MS);
        if run.passed.is_none() {
            run = run.waited(at_rest_ms);
        }
        if run.passed.is_none() && !run.workbench.lab().quiet() {
            run = run.waited(patience_ms - at_rest_ms);
        }
        let is_clean = super::harm(self.step, &run, self.player.current()).is_none();
        (run.passed.is_some() && is_clean).then_some(run)
    }
}

fn verb(verb: Verb) -> Entry {
    Entry { action: Action::Verb(verb), ..super::typed("", "") }
}

/// The machine and the text of an entry that is a command.
fn command(entry: &Entry) -> Option<(&str, &str)> {
    let Action::Command { machine, text } = &entry.action else { return None };
    Some((machine, text))
}

/// A way with other lines for its commands. The rule gets each one's number and line.
fn with_commands(way: &[Entry], rule: &dyn Fn(usize, &str) -> String) -> Vec<Entry> {
    let mut way = way.to_vec();
    for (at, entry) in way.iter_mut().enumerate() {
        if let Action::Command { text, .. } = &mut entry.action {
            *text = rule(at, text);
        }
    }
    way
}

/// For each command of a run, whether it failed.
fn failures(run: &Run) -> Vec<bool> {
    run.seen.ended.iter().map(|ended| ended.line.exit != 0).collect()
}

/// Whether a line has a command of Docker that does the same on every manager.
fn is_of_cluster(text: &str) -> bool {
    line::commands(text).iter().any(|simple| {
        let noun = simple.words.get(1).map_or("", String::as_str);
        simple.program() == "docker"
            && ["service", "node", "stack", "secret", "config"].contains(&noun)
    })
}

/// The machine that leads the swarm, or else the first one.
fn leader(workbench: &Workbench) -> &str {
    workbench.view().machines.iter().min_by_key(|it| !it.leads).map_or("", |it| &it.name)
}

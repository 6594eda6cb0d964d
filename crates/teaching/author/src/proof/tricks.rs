//! Ways that are derived from a step's solutions by rule. No cheat and no blind recipe should pass
//! the step, and each detour of an honest learner should.

mod blind;
mod cheats;
mod detours;
mod traces;

use super::{Run, Solved, patience, unseen};
use lesson::Step;
use lesson::format::diagnostic::Findings;
use lesson::format::transcript::{Action, Entry, Transcript, Verb};
use lesson::player::Player;
use shell::Desk;

/// A derived way gets so much more time than the solution needed.
const MORE_MS: u64 = 15_000;

/// A step at its beginning, with its first solution and the others.
pub(super) struct Ground<'a> {
    pub(super) step: &'a Step,
    pub(super) desk: &'a Desk,
    pub(super) player: &'a Player,
    pub(super) solved: &'a Solved<'a>,
    pub(super) others: &'a [Solved<'a>],
}

impl Ground<'_> {
    /// Plays all derived ways. Every finding is a warning.
    pub(super) fn try_tricks(&self, found: &mut Findings) {
        self.cheat(found);
        self.play_blind(found);
        self.take_detours(found);
    }

    fn solution(&self) -> Vec<Entry> {
        self.solved.way.entries.iter().map(unseen).collect()
    }

    fn play(&self, entries: Vec<Entry>, patience_ms: u64) -> Run {
        self.solved.branch(&Transcript { entries }, patience_ms)
    }

    /// Plays a way that should not pass. Most never do, so they are not waited for to the last.
    fn passes(&self, from: &Solved<'_>, entries: Vec<Entry>) -> Option<Run> {
        let last = self.solved.run.begun.last().copied().unwrap_or(self.desk.now());
        let needed_ms = self.solved.run.desk.now().since_us(last) / 1000;
        let run =
            from.branch(&Transcript { entries }, patience(self.step).min(needed_ms + MORE_MS));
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

/// The machine that leads the swarm, or else the first one.
fn leader(desk: &Desk) -> &str {
    desk.view().machines.iter().min_by_key(|it| !it.leads).map_or("", |it| &it.name)
}

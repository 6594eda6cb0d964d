//! A command that fails only because the validation types it sooner than a person would, as during
//! an election. The pause that is offered as its fix has been tried.

use super::cause::{Cause, Ended};
use super::run::Solved;
use super::typed;
use lesson::Step;
use lesson::script::transcript::{Action, Entry, Transcript, Verb};
use locale::say;
use terminal::Workbench;

/// The pause that is tried.
const SECONDS: u64 = 30;

/// The cause of a failed command of a solution, if the command works after a pause.
pub(super) fn cause(step: &Step, solved: &Solved<'_>, failed: &Ended) -> Option<Cause> {
    let place = failed.entry.place;
    let at = solved.way.entries.iter().position(|entry| entry.place == place)?;
    let pause = Action::Verb(Verb::Wait { ms: SECONDS * 1000 });
    let mut entries = solved.way.entries[..=at].to_vec();
    entries.insert(at, Entry { action: pause, ..typed("", "") });
    let later = solved.branch(&Transcript { entries }, 0);
    let again = later.seen.ended.iter().find(|ended| ended.entry.place == place)?;
    if again.failed(step) || again.hung() {
        return None;
    }
    let (_, failure, _) = failed.cause(&solved.run.workbench);
    let message = if !has_leader(solved.before(at).workbench()) && has_leader(&later.workbench) {
        say!("proof.command.before-election", failure)
    } else {
        say!("proof.command.early", failure)
    };
    Some((place, message, say!("advice.line.add-above", text = format!("@wait {SECONDS}s"))))
}

fn has_leader(workbench: &Workbench) -> bool {
    workbench.view().swarm.as_ref().is_some_and(|swarm| swarm.leader.is_some())
}

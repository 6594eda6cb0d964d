//! Quotes the reason for which a command failed.

use crate::checks::errors;
use api::{NodeRole, Note, Words, note};
use lab::View;
use locale::Language;
use terminal::Finished;

/// What was accepted wrote a name or an ID, even if it ended badly.
pub(crate) fn is_refused(command: &Finished) -> bool {
    command.failed() && command.stdout.trim().is_empty()
}

/// Whether Docker has refused a command before it looked at what that asks for.
pub(crate) fn is_unheard(command: &Finished) -> bool {
    const REFUSALS: [&str; 3] =
        ["not a swarm manager", "needs to be unlocked", "swarm does not have a leader"];
    REFUSALS.iter().any(|refusal| command.stderr.contains(refusal))
        || errors::is(&command.kinds, "no-daemon", None).is_some()
}

/// The sentence for a worker's refusal on a machine that is none.
pub(crate) fn other_daemon(command: &Finished, view: &View) -> Option<Note> {
    let machine = view.machine(&command.machine)?;
    let is_remote = command.stderr.contains("Worker nodes can't")
        && machine.role != Some(NodeRole::Worker)
        && machine.raft.is_some() == machine.role.is_some()
        && command.words.first().is_some_and(|program| program == "docker")
        && !command.words.iter().any(|word| word == "--force-new-cluster");
    is_remote.then(|| note!("coach.slip.other-daemon", machine = &machine.name))
}

/// The sentence for a worker that is refused in the words for a machine outside any swarm.
/// `stack deploy` refuses so, and in Docker 29 the creation of an overlay does too.
pub(crate) fn told_to_join(command: &Finished, view: &View) -> Option<Note> {
    let is_worker = view.machine(&command.machine)?.role == Some(NodeRole::Worker);
    let is_misled = is_worker && command.stderr.contains("not a swarm manager. Use");
    is_misled.then(|| note!("coach.slip.told-to-join"))
}

/// The sentence that quotes an error which no rule knows.
pub(crate) fn failure(last: &Finished) -> Option<Note> {
    let why = match telling_note(last) {
        Some(note) if *note == note!("note.word.already-so") => {
            return Some(note!("coach.already-so"));
        }
        Some(note) => Words::Phrase(note.clone()),
        None => Words::Typed(refusal(last)?),
    };
    Some(note!("coach.failed", why))
}

/// Why a command failed, in the lab's words or else in its own.
pub(crate) fn reason(last: &Finished, language: Language) -> Option<String> {
    telling_note(last).map(|note| note.worded(&language.wording())).or_else(|| refusal(last))
}

fn telling_note(last: &Finished) -> Option<&api::Note> {
    last.notes.last().filter(|note| note.is_refusal() || last.stderr.is_empty())
}

/// The reason in what a failed command wrote, without what the daemon puts before it.
fn refusal(finished: &Finished) -> Option<String> {
    // what docker tells on its way to the error
    let on_the_way = |line: &str| {
        line.starts_with("Unable to find image")
            || line.starts_with("Ignoring ")
            || line.contains(" --detach=false ")
            || line.split_once(": ").is_some_and(|(before, after)| {
                matches!(before, "Digest" | "Status") || after.starts_with("Pull")
            })
    };
    let lines = finished.stderr.lines().filter(|line| !line.trim().is_empty());
    let mut lines = lines.filter(|line| !on_the_way(line));
    let line = lines
        .clone()
        .find(|line| line.to_ascii_lowercase().contains("error"))
        .or_else(|| lines.next());
    let line = line?;
    let line = ["desc = ", "from daemon: ", "Error: "]
        .iter()
        .find_map(|before| line.rsplit_once(before))
        .map_or(line, |(_, reason)| reason);
    Some(line.trim().trim_end_matches('.').to_owned())
}

//! The check line that holds once a command was typed: its noun and verb, where, and how it ended.

use super::changes::{Statement, Weight};
use super::stage::Shown;
use super::write::quoted;
use api::NodeRole;
use lesson::format::transcript::{Action, Entry};
use locale::say;
use shell::{Desk, Finished};

/// Words of the client that stand before a verb.
pub(crate) const NOUNS: [&str; 12] = [
    "service",
    "node",
    "swarm",
    "stack",
    "network",
    "volume",
    "secret",
    "config",
    "container",
    "image",
    "system",
    "context",
];

/// The statement that an entry's command was run.
pub(crate) fn statement(entry: &Entry, shown: &Shown, desk: &Desk) -> Option<Statement> {
    let Action::Command { machine, .. } = &entry.action else { return None };
    let finished = shown.main_command()?;
    let (command, pattern) = pattern(finished)?;
    let (on, place) = place(machine, finished, desk);
    let claim = format!("ran {} on {on}", quoted(&pattern));
    if finished.failed() {
        let sentence = say!("draft.failed", command, place);
        return Some(Statement::new(Weight::Outcome, format!("{claim} failing"), sentence));
    }
    Some(Statement::new(Weight::Look, claim, say!("draft.ran", command, place)))
}

/// A command's program, noun and verb, and the pattern for any line that begins with them.
pub(crate) fn pattern(finished: &Finished) -> Option<(String, String)> {
    let line = finished.canonical.clone().unwrap_or_else(|| finished.text());
    let words: Vec<&str> = line.split(' ').collect();
    let has_noun = words.get(1).is_some_and(|word| NOUNS.contains(word));
    let count = match *words.first()? {
        "docker" if has_noun => 3,
        "docker" => 2,
        _ => 1,
    };
    let command = words.get(..count.min(words.len()))?.join(" ");
    let more = if words.len() > count { " *" } else { "*" };
    let pattern = format!("{command}{more}");
    Some((command, pattern))
}

/// Where a command ran, as a check and as a sentence say it. `machine` is that of its entry.
pub(crate) fn place<'f>(machine: &str, finished: &'f Finished, desk: &Desk) -> (&'f str, String) {
    let line = finished.canonical.clone().unwrap_or_else(|| finished.text());
    // A check asks for the role before the command, and these commands change it.
    let changes_role = matches!(line.split(' ').nth(2), Some("init" | "join" | "demote"));
    let role = desk.view().machine(&finished.machine).and_then(|machine| machine.role);
    match role.filter(|_| !changes_role) {
        // A task runs somewhere else in another lab.
        _ if machine.starts_with('{') => ("any", say!("draft.on.any")),
        Some(NodeRole::Manager) => ("manager", say!("draft.on.manager")),
        Some(NodeRole::Worker) => ("worker", say!("draft.on.worker")),
        None => (finished.machine.as_str(), say!("draft.on.machine", name = finished.machine)),
    }
}

//! The check line that holds once a command was typed: its noun and verb, where, and how it ended.

use super::changes::{Statement, Weight};
use super::write::quoted;
use crate::draft::sandbox::Shown;
use api::NodeRole;
use lesson::script::transcript::{Action, Entry};
use locale::say;
use terminal::{Finished, Workbench, command_line};

/// The statement that an entry's command was run.
pub(crate) fn statement(entry: &Entry, shown: &Shown, workbench: &Workbench) -> Option<Statement> {
    let Action::Command { machine, .. } = &entry.action else { return None };
    let finished = shown.main_command()?;
    let (command, pattern) = pattern(finished)?;
    let (on, place) = place(machine, finished, workbench);
    let condition = format!("ran {} on {on}", quoted(&pattern));
    if finished.failed() {
        let sentence = say!("draft.failed", command, place);
        return Some(Statement::new(Weight::Outcome, format!("{condition} failing"), sentence));
    }
    Some(Statement::new(Weight::Look, condition, say!("draft.ran", command, place)))
}

/// A command's program, noun and verb, and the pattern for any line that begins with them.
pub(crate) fn pattern(finished: &Finished) -> Option<(String, String)> {
    let line = finished.canonical.clone().unwrap_or_else(|| finished.text());
    let words: Vec<&str> = line.split(' ').collect();
    let path = command_line::path(&words);
    let (command, more) = (path.join(" "), if words.len() > path.len() { " *" } else { "*" });
    let pattern = format!("{command}{more}");
    Some((command, pattern))
}

/// Where a command ran, as a check and as a sentence say it. `machine` is that of its entry.
pub(crate) fn place<'f>(
    machine: &str,
    finished: &'f Finished,
    workbench: &Workbench,
) -> (&'f str, String) {
    // A check asks for the role before the command, and these commands change it.
    let changes_role = matches!(
        &*command_line::name(&finished.words),
        "docker swarm init" | "docker swarm join" | "docker node demote"
    );
    let role = workbench.view().machine(&finished.machine).and_then(|machine| machine.role);
    match role.filter(|_| !changes_role) {
        // A task runs somewhere else in another lab.
        _ if machine.starts_with('{') => ("any", say!("draft.on.any")),
        Some(NodeRole::Manager) => ("manager", say!("draft.on.manager")),
        Some(NodeRole::Worker) => ("worker", say!("draft.on.worker")),
        None => (finished.machine.as_str(), say!("draft.on.machine", name = finished.machine)),
    }
}

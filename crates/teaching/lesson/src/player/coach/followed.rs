//! Tells whether the student has already done what a check's fixed text asks for.

use crate::checks::condition::{Condition, Line, Value};
use crate::checks::eval::{CheckContext, EndedCommand};
use crate::checks::subject::Subject;
use terminal::command_line;

/// Whether the student has tried what a line waits for or its text quotes, with every word that the
/// text quotes, and nothing else has changed the lab since.
pub(super) fn is_followed(line: &Line, scene: &CheckContext<'_>) -> bool {
    let changes = |done: &EndedCommand| done.finished.changes_state || done.finished.changed_files;
    let since = scene.done.iter().rposition(|done| changes(done)).unwrap_or(0);
    let text = scene.fill(&line.message);
    let is_machine = |word: &&str| scene.world.view().machine(word).is_some();
    let prose = text.split('`').step_by(2).flat_map(|words| words.split([' ', ',', '.']));
    let machines = Vec::from_iter(prose.filter(is_machine));
    let is_there =
        |done: &EndedCommand| machines.is_empty() || machines.contains(&&*done.finished.machine);
    let recent = || scene.done[since..].iter().filter(|done| is_there(done));
    let mut quoted = text.split('`').skip(1).step_by(2);
    let is_used = |words: &str| recent().any(|done| done.finished.line.contains(words));
    let has_run = |line: &str| {
        let mut accepted = recent().filter(|done| !done.finished.failed());
        accepted.any(|done| command_line::is_same(line, &done.finished.line))
    };
    let is_awaited =
        |done| line.conditions.iter().any(|condition| is_tried(condition, done, scene));
    quoted.clone().all(is_used) && (recent().any(|done| is_awaited(done)) || quoted.any(has_run))
}

/// Whether a command is the one that a condition waits for, whatever has come of it.
fn is_tried(condition: &Condition, done: &EndedCommand, scene: &CheckContext<'_>) -> bool {
    if let Condition::Visited(visit) = condition {
        return done.sent.iter().any(|sent| scene.is_addressed(sent, visit));
    }
    let Subject::Command(Value::Text(pattern)) = condition.subject() else { return false };
    let on = if let Condition::Ran { on, .. } = condition { on.as_ref() } else { None };
    !docker::asks_help(&done.finished.words)
        && scene.ran(done, &scene.fill(pattern), on, false, false)
}

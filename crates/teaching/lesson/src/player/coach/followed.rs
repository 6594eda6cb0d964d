//! Tells whether the student has already done what a check's fixed text asks for.

use crate::checks::claim::{Claim, Line, Value};
use crate::checks::eval::{Done, Scene};
use shell::command_line;

/// Whether the command that a line waits for, or every command that its text quotes, has been
/// accepted, and nothing else has changed the lab since.
pub(super) fn is_followed(line: &Line, scene: &Scene<'_>) -> bool {
    let changes = |done: &Done| done.finished.changes_state || done.finished.changed_files;
    let since = scene.done.iter().rposition(|done| changes(done)).unwrap_or(0);
    let accepted = || scene.done[since..].iter().filter(|done| !done.finished.failed());
    let text = scene.fill(&line.message);
    let is_machine = |word: &&str| scene.world.view().machine(word).is_some();
    let prose = text.split('`').step_by(2).flat_map(|words| words.split([' ', ',', '.']));
    let machines = Vec::from_iter(prose.filter(is_machine));
    let is_there = |done: &Done| machines.is_empty() || machines.contains(&&*done.finished.machine);

    let is_awaited = |done: &Done| {
        line.claims.iter().any(|claim| {
            let Claim::Output { glob: Value::Text(pattern), .. } = claim else { return false };
            scene.ran(done, &scene.fill(pattern), None, false, true)
        })
    };
    let is_typed = |quoted: &&str| {
        accepted().any(|done| is_there(done) && command_line::is_same(quoted, &done.finished.line))
    };
    let mut quoted = text.split('`').skip(1).step_by(2).filter(|it| is_command(it)).peekable();
    accepted().any(|done| is_there(done) && is_awaited(done))
        || quoted.peek().is_some() && quoted.all(|it| is_typed(&it))
}

fn is_command(quoted: &str) -> bool {
    let commands = command_line::commands(quoted);
    commands.first().is_some_and(|command| {
        shell::is_program(command.program()) || shell::is_fault(&command.words)
    })
}

//! Commands that are no mistakes: those that the lesson gave, failures that it wanted, and errands.

use super::{Attempt, Judge};
use crate::checks::capture::opened;
use crate::checks::condition::{Condition, Rule, Value};
use crate::checks::environment::Environment;
use crate::checks::eval::{CheckContext, EndedCommand, glob};
use crate::format::lesson::Step;
use crate::format::markdown::Block;
use crate::format::transcript::matches;
use crate::script::transcript::{Action, Entry, Transcript};
use support::Rc;
use terminal::{Finished, command_line};

impl Judge {
    /// Whether the last command belongs to the step before, which ended before the learner had
    /// typed all that its text gave.
    pub(super) fn is_left_over(&self, world: &dyn Environment) -> bool {
        let before = self.current.checked_sub(1).and_then(|step| self.lesson.steps.get(step));
        let Some(((before, step), done)) = before.zip(self.step()).zip(self.done.last()) else {
            return false;
        };
        let scene = self.scene(world, 0);
        let command = &done.finished;
        if self.attempts == 0 && is_offered_to_copy(before, command) {
            return true;
        }
        let is_of_before =
            given(before, command, &scene).is_some() || is_wanted_failure(before, done, &scene);
        if !is_of_before || self.attempts > 0 || done.changes > 0 {
            return false;
        }
        // This step may have its own use for the command, or its own words about it.
        let mut solutions = step.solutions.iter().flat_map(|way| &way.entries);
        let mut rules =
            step.feedback.iter().filter(|rule| rule.when.iter().any(Condition::explains_refusal));
        !solutions.any(|entry| is_typed(entry, command, &scene))
            && !rules.any(|rule| self.holds(rule, world, Attempt::Command).is_some())
    }

    /// Whether the last command did what the lesson expects of it, or is no try at the step at all.
    pub(crate) fn is_expected(&self, world: &dyn Environment) -> bool {
        let Some((step, done)) = self.step().zip(self.done.last()) else { return false };
        let (scene, command) = (self.scene(world, 0), &done.finished);
        if !command.failed() {
            return is_errand(command) || given(step, command, &scene).is_some();
        }
        let shows_error =
            |entry: &Entry| !entry.expected.is_empty() && matches(&entry.expected, &command.screen);
        is_wanted_failure(step, done, &scene)
            || given(step, command, &scene).is_some_and(shows_error)
    }

    /// Whether the last command is a solution's own line, in any spelling, in that line's terminal.
    pub(crate) fn is_of_solution(&self, world: &dyn Environment) -> bool {
        let Some((step, done)) = self.step().zip(self.done.last()) else { return false };
        let mut entries = step.solutions.iter().flat_map(|way| &way.entries);
        let (scene, command) = (self.scene(world, 0), &done.finished);
        entries.any(|entry| {
            is_typed_there(entry, command, &scene) || is_respelt(entry, command, &scene)
        })
    }

    /// Whether the author has shown a rule's case to be a mistake, which the lab may not see yet:
    /// the student follows a `wrong` block, or the rule names a command that only those have.
    pub(crate) fn is_shown_wrong(&self, rule: &Rule, world: &dyn Environment) -> bool {
        let Some(step) = self.step() else { return false };
        let scene = self.scene(world, 0);
        let is_followed = |way: &Transcript| {
            let mut own = self.done.iter().filter(|done| done.finished.started >= self.began);
            own.all(|done| way.entries.iter().any(|entry| is_typed(entry, &done.finished, &scene)))
        };
        let is_named =
            |way: &Transcript| way.entries.iter().any(|entry| names(rule, entry, &scene));
        step.wrong.iter().any(is_followed)
            || step.wrong.iter().any(is_named) && !step.solutions.iter().any(is_named)
    }

    /// Whether the step now waits for the learner to look at something. Only then can a command
    /// that merely looks be a mistake.
    pub(crate) fn waits_for_a_look(&self, world: &dyn Environment) -> bool {
        let open = self.open_line(world).filter(|_| !self.hides_clues());
        open.is_some_and(|(_, line)| {
            !line.is_trial() && line.conditions.iter().any(Condition::stays_met)
        })
    }
}

fn is_typed(entry: &Entry, command: &Finished, scene: &CheckContext<'_>) -> bool {
    let Action::Command { text, .. } = &entry.action else { return false };
    terminal::command_line::is_same(&scene.fill(text), &command.line)
}

/// The entry of a step's text that has a command's line and its terminal.
fn given<'s>(step: &'s Step, command: &Finished, scene: &CheckContext<'_>) -> Option<&'s Entry> {
    let mut entries = step.console.entries.iter().chain(&step.hinted);
    entries.find(|entry| is_typed_there(entry, command, scene))
}

/// Whether a step's text has a command in a plain block, with which the student verifies the work.
fn is_offered_to_copy(step: &Step, command: &Finished) -> bool {
    step.body.iter().any(|block| {
        matches!(block, Block::Fence { text, .. } if command_line::is_same(text, &command.line))
    })
}

fn canonical(line: &str) -> Option<String> {
    docker::canonical(&command_line::single(line)?.words).map(|line| line.to_string())
}

fn names(rule: &Rule, entry: &Entry, scene: &CheckContext<'_>) -> bool {
    let Action::Command { text, .. } = &entry.action else { return false };
    let [Condition::Ran { glob: Value::Text(pattern), .. }, ..] = rule.when.as_slice() else {
        return false;
    };
    let (line, pattern) = (scene.fill(text), opened(&scene.fill(pattern)));
    glob(&pattern, &line) || canonical(&line).is_some_and(|line| glob(&pattern, &line))
}

fn is_respelt(entry: &Entry, command: &Finished, scene: &CheckContext<'_>) -> bool {
    let Action::Command { machine, text } = &entry.action else { return false };
    scene.fill(machine) == command.machine
        && command.canonical.is_some()
        && !command.words.iter().any(|word| word == "--help")
        && canonical(&scene.fill(text)) == command.canonical
}

fn is_typed_there(entry: &Entry, command: &Finished, scene: &CheckContext<'_>) -> bool {
    let Action::Command { machine, .. } = &entry.action else { return false };
    scene.fill(machine) == command.terminal && is_typed(entry, command, scene)
}

/// Whether a command failed, and so meets a line of a step.
fn is_wanted_failure(step: &Step, done: &Rc<EndedCommand>, scene: &CheckContext<'_>) -> bool {
    let alone = CheckContext { done: std::slice::from_ref(done), ..*scene };
    let lines = step.check.lines.iter().filter(|line| !line.mode.never);
    let mut conditions =
        lines.flat_map(|line| &line.conditions).filter(|condition| condition.stays_met());
    done.finished.failed() && conditions.any(|condition| alone.judge(condition) == Some(true))
}

/// Whether a command ran a container only for as long as one job took, as a backup with `tar` does.
fn is_errand(command: &Finished) -> bool {
    let Some(parts) = docker::parts(&command.words) else { return false };
    let has = |name: &str| parts.flags.iter().any(|flag| flag.long == name);
    parts.command == "run" && has("rm") && !has("detach")
}

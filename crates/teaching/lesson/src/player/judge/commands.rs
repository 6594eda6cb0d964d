//! Keeps the commands that have ended, with what the checks may ask of each later.

use super::Judge;
use crate::checks::condition::{Condition, Sight};
use crate::checks::environment::Environment;
use crate::checks::eval::EndedCommand;
use api::{NodeRole, Timestamp};
use support::Rc;
use terminal::{Finished, FinishedLine};

/// Nobody writes a program's name this often on one line.
const LOOP_TURNS: usize = 20;

/// The output with which a typed line has met `shown` conditions. No verdict depends on it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Evidence {
    typed: Timestamp,
    line: String,
    rows: Vec<String>,
}

impl Evidence {
    fn is_of(&self, typed: Timestamp, line: &str) -> bool {
        self.typed == typed && self.line == line
    }
}

impl Judge {
    pub(crate) fn take_command(&mut self, command: &Finished, world: &dyn Environment) {
        let done = self.record(command, world);
        self.keep_evidence(&done, world);
        self.done.push(Rc::new(done));
    }

    fn keep_evidence(&mut self, done: &EndedCommand, world: &dyn Environment) {
        let (command, mut rows) = (&done.finished, Vec::new());
        let lines = self.step().into_iter().flat_map(|step| &step.check.lines);
        for condition in lines.filter(|line| !line.mode.never).flat_map(|line| &line.conditions) {
            if let Condition::Shown(sight) = condition
                && (matches!(sight, Sight::Text(_)) || done.sights.contains(sight))
            {
                rows.extend(self.scene(world, 0).lines_showing(command, sight));
            }
        }
        if rows.is_empty() {
            return;
        }
        if !self.evidence.is_of(command.typed, &command.line) {
            let (typed, line) = (command.typed, command.line.clone());
            self.evidence = Evidence { typed, line, rows: Vec::new() };
        }
        self.evidence.rows.extend(rows.into_iter().map(str::to_owned));
    }

    pub(crate) fn evidence_of(&self, line: &FinishedLine) -> &[String] {
        if self.evidence.is_of(line.started, &line.line) { &self.evidence.rows } else { &[] }
    }

    /// Whether a loop has run this command's program many times already.
    pub(crate) fn is_late_turn(&self, command: &Finished) -> bool {
        let newest_first = self.done.iter().rev().map(|done| &done.finished);
        let mut turns = newest_first.filter(|earlier| {
            earlier.typed == command.typed
                && earlier.terminal == command.terminal
                && earlier.words.first() == command.words.first()
        });
        turns.nth(LOOP_TURNS).is_some()
    }

    fn record(&mut self, command: &Finished, world: &dyn Environment) -> EndedCommand {
        let (role, led) = self.role_at(world, &command.machine, command.started);
        let is_fault = !command.failed() && terminal::is_fault(&command.words);
        let counts = command.changes_state || command.changed_files || is_fault;
        EndedCommand {
            finished: command.clone(),
            role,
            led,
            changes: self.changes_before(self.done.len()) + i64::from(counts),
            sent: self.requests.get_or_insert_default().take(world, command),
            sights: self.sights(command, world),
        }
    }

    /// The objects that the step asks to be shown, and that a command has just shown.
    fn sights(&self, command: &Finished, world: &dyn Environment) -> Vec<Sight> {
        let scene = self.scene(world, 0);
        let mut seen = Vec::new();
        for condition in self.step().into_iter().flat_map(|step| step.conditions()) {
            if let Condition::Shown(sight @ Sight::Object(object, detail)) = condition
                && scene.shows_object(command, object, detail.as_ref())
            {
                seen.push(sight.clone());
            }
        }
        seen
    }

    pub(super) fn remember_roles(&mut self, world: &dyn Environment) {
        let now = world.view().machines.iter().map(|machine| (machine.role, machine.leads));
        if self.roles.last().is_none_or(|(_, roles)| now.clone().ne(roles.iter().copied())) {
            self.roles.push((world.now(), now.collect()));
        }
        // one older than any command still running is enough
        if self.roles.len() > 64 {
            self.roles.remove(0);
        }
    }

    fn role_at(&self, world: &dyn Environment, machine: &str, at: Timestamp) -> (String, bool) {
        let then = self.roles.iter().rev().find(|(since, _)| *since <= at);
        let place = world.view().machines.iter().position(|other| other.name == machine);
        let known = then.or(self.roles.first()).and_then(|(_, roles)| roles.get(place?));
        let (role, leads) = known.copied().unwrap_or_default();
        (role.map_or("", NodeRole::as_str).to_owned(), leads)
    }
}

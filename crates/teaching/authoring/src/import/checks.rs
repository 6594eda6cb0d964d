//! The check lines that ask for a command of the page, so that no other command passes its step.

use super::Maker;
use super::attempt::Attempt;
use super::prose::{Group, Target};
use crate::draft::changes::{self, SOON, Statement, Topic, Weight};
use crate::draft::ran;
use crate::draft::sandbox::{INTERRUPTED, Stage};
use crate::draft::write::{around, labelled, quoted};
use crate::recorder::offers::of_error;
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use locale::say;
use terminal::{Finished, Workbench};

/// The end of the condition that tells a rollback from an update to the earlier values.
const ROLLED_BACK: &str = " update == rollback_completed";
/// A machine that is still off after this time was not restarted.
const RESTART_US: u64 = 15 * api::SECOND_US;

impl Maker {
    /// The lines for what a step has changed since `start`.
    pub(super) fn change_lines(&mut self, line: u32, start: &Workbench) -> Vec<String> {
        // What earlier commands still bring about is not this step's work.
        let (before, after) = (Stage::settled(start), Stage::settled(self.stage.workbench()));
        self.names.learn(&after);
        let swarms = facts(Kind::Swarm, &after).unwrap_or_default();
        self.lacks_quorum = swarms.iter().any(|it| it.field("quorum").as_deref() == Some("lost"));
        let mut found = changes::between(&before, &after, &mut self.names);
        let known = rejections(&before);
        if let Some(error) = rejections(&after).iter().find(|error| !known.contains(error)) {
            // The author's tasks probably ran, so the step must not wait for these to fail.
            found.retain(|change| !change.condition.contains(SOON));
            let message = say!("import.rejected", error);
            self.leave(line, "I303", message, say!("import.other-output.help"));
        }
        // A written file is only a detail, but `ran "cat"` would pass with any text.
        let weight = found.iter().map(|change| change.weight).min().min(Some(Weight::Detail));
        // A new stack's settings come from its file, so the student has typed none of them.
        let stacks = |workbench| facts(Kind::Stack, workbench).unwrap_or_default().len();
        let has_typed_settings = stacks(&after) <= stacks(&before);
        found.retain(|change| {
            let is_setting = change.weight == Weight::Detail && !change.condition.contains(SOON);
            Some(change.weight) == weight
                || is_setting && has_typed_settings
                || change.condition.ends_with(ROLLED_BACK)
        });
        // The page rarely says how many machines join, and a student may add the others too.
        let at_least = |change: Statement| match change.topic {
            Some(Topic::NodeCount) => change.condition.replace(" count == ", " count >= "),
            _ => change.condition,
        };
        found.into_iter().map(at_least).collect()
    }

    /// The lines that pass once the attempt's command has ended as it did here.
    pub(super) fn ran_lines(&mut self, attempt: &Attempt, target: Option<&Target>) -> Vec<String> {
        let Some(finished) = attempt.shown.main_command() else { return Vec::new() };
        let Some((machine, text)) = attempt.lines.last() else { return Vec::new() };
        let Some((command, usual)) = ran::pattern(finished) else { return Vec::new() };
        let pattern = quoted(&narrow_pattern(finished, text).unwrap_or(usual));
        if finished.exit == INTERRUPTED {
            // Ctrl+C is a failure to `ran`, and `failing` would accept any other one.
            let word = longest_word(&finished.screen);
            return Vec::from_iter(word.map(|word| format!("output {pattern} ~ {}", around(word))));
        }
        let failing = if finished.failed() { " failing" } else { "" };
        let on = |place: &str| format!("ran {pattern} on {place}{failing}");
        let is_free = !finished.failed() && !machine.starts_with('{');
        let condition = match target.filter(|_| is_free) {
            Some(Target::One(Group::Others)) => {
                let others = self.members(Group::Others, false);
                let place = say!(self.language => "import.on-other", name = self.last_machine);
                let conditions = Vec::from_iter(others.iter().map(|name| on(name)));
                labelled(
                    &conditions.join(" or "),
                    &say!(self.language => "draft.ran", command, place),
                )
            }
            Some(Target::Each(_) | Target::Hosts(_)) if !is_for_managers(finished) => on(machine),
            Some(_) | None => on(ran::place(machine, finished, self.stage.workbench()).0),
        };
        let error = of_error(finished).filter(|_| finished.failed());
        // The error may quote a drawn name, which differs from student to student.
        error
            .map(|error| self.names.prose(&error.condition))
            .into_iter()
            .chain([condition])
            .collect()
    }
}

/// The machines that the attempt has switched off, and that come back by themselves.
pub(super) fn restarted_machines(attempt: &Attempt) -> Vec<String> {
    if attempt.switched_off.is_empty() {
        return Vec::new();
    }
    let mut later = attempt.stage.workbench().clone();
    later.advance(RESTART_US);
    let is_on = |name: &&String| later.view().machine(name).is_some_and(|it| it.powered);
    attempt.switched_off.iter().filter(is_on).cloned().collect()
}

/// The lines that pass once these machines have gone off, and the restarted ones are back.
pub(super) fn power_lines(switched_off: &[String], restarted: &[String]) -> Vec<String> {
    let off = switched_off.iter().map(|name| format!("machine {name} power == off"));
    let back = restarted.iter().map(|name| format!("then machine {name} docker == running"));
    off.chain(back).collect()
}

/// Each service whose tasks the nodes reject, with the error. Mostly the lab lacks its image.
fn rejections(workbench: &Workbench) -> Vec<String> {
    let mut tasks = facts(Kind::Task, workbench).unwrap_or_default();
    tasks.retain(|task| task.field("current").as_deref() == Some("rejected"));
    // The tasks of a removed service stay for a while.
    let services = facts(Kind::Service, workbench).unwrap_or_default();
    tasks.retain(|task| services.iter().any(|it| task.field("service").as_ref() == Some(&it.name)));
    let errors = tasks.iter().filter_map(|task| task.field("service").zip(task.field("error")));
    errors.map(|(service, error)| format!("{service}: {error}")).collect()
}

fn is_for_managers(finished: &Finished) -> bool {
    crate::page_commands::words::needs_manager(&finished.text())
}

/// A pattern with the operand, where the program's name says too little: `cat`, `docker exec`.
fn narrow_pattern(finished: &Finished, typed: &str) -> Option<String> {
    let (program, args) = finished.words.split_first()?;
    let (start, args) = match docker::parts(&finished.words).filter(|_| program == "docker") {
        Some(parts) if parts.command == "exec" => {
            (format!("docker exec *{}", parts.args.get(1)?), parts.args.get(2..)?.to_vec())
        }
        _ if program.starts_with("docker") => return None,
        _ if args.is_empty() => return Some(program.clone()),
        _ => (format!("{program} "), args.to_vec()),
    };
    let address = args.iter().find(|arg| arg.contains([':', '.']) && !arg.contains(' '));
    let operand = address.or(args.iter().rfind(|arg| !arg.starts_with('-')));
    // Any node answers on a published port, and a task's name ends with an id.
    let operand = operand.and_then(|word| word.rsplit(':').next()).unwrap_or_default();
    let operand = operand.trim_matches('/');
    let stem = operand.rsplit_once('.').map_or("", |(stem, _)| stem);
    let name = operand.rsplit('/').next().unwrap_or_default();
    let lasting = [operand, name, stem].into_iter().find(|part| typed.contains(part));
    match lasting.filter(|part| !part.is_empty() && !part.contains(['{', '\n'])) {
        Some(part) => Some(format!("{start}*{part}*")),
        None => Some(format!("{start}*")),
    }
}

/// A word of an output that is no id, number or time.
pub(super) fn longest_word(output: &str) -> Option<&str> {
    let words = output.split_whitespace().filter(|word| word.chars().all(char::is_alphabetic));
    words.max_by_key(|word| word.len())
}

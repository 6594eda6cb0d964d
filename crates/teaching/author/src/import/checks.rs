//! The check lines that ask for a command of the page, so that no other command passes its step.

use super::Maker;
use super::attempt::Attempt;
use super::prose::{Group, Target};
use crate::draft::ran;
use crate::draft::stage::INTERRUPTED;
use crate::draft::write::{around, labelled, quoted};
use crate::recorder::offers::of_error;
use locale::say;
use shell::Finished;

impl Maker {
    /// The lines that pass once the attempt's command has ended as it did here.
    pub(super) fn ran_lines(&self, attempt: &Attempt, target: Option<&Target>) -> Vec<String> {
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
        let claim = match target.filter(|_| is_free) {
            Some(Target::One(Group::Others)) => {
                let others = self.members(Group::Others, false);
                let place = say!(self.tongue => "import.on-other", name = self.last_machine);
                let claims = Vec::from_iter(others.iter().map(|name| on(name)));
                labelled(&claims.join(" or "), &say!(self.tongue => "draft.ran", command, place))
            }
            Some(Target::Each(_) | Target::Hosts(_)) if !is_for_managers(finished) => on(machine),
            Some(_) | None => on(ran::place(machine, finished, self.stage.desk()).0),
        };
        let error = of_error(finished).filter(|_| finished.failed());
        error.map(|error| error.claim).into_iter().chain([claim]).collect()
    }
}

fn is_for_managers(finished: &Finished) -> bool {
    crate::foreign::words::needs_manager(&finished.text())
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
    let lasting = [operand, stem].into_iter().find(|part| typed.contains(part));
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

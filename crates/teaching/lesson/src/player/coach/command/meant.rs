//! The commands of a step's solutions, word by word, and how a typed one differs from them.

use crate::checks::eval::CheckContext;
use crate::format::lesson::Step;
use crate::script::transcript::{Action, Verb};
use terminal::command_line::{self, Call};

/// Options that change only how a command reports.
const HARMLESS: [&str; 6] = ["-d", "--detach", "-q", "--quiet", "-s", "sudo"];

/// One simple command of a solution.
pub(super) struct Meant {
    /// Empty for a fault, which any terminal takes.
    pub(super) machine: String,
    pub(super) words: Vec<String>,
    /// The files behind `<` and `>`.
    pub(super) files: Vec<String>,
}

pub(super) fn commands(step: &Step, scene: &CheckContext<'_>) -> Vec<Meant> {
    let entries = step.solutions.iter().flat_map(|way| &way.entries);
    let all = entries.flat_map(|entry| match &entry.action {
        Action::Command { machine, text } => simple(&scene.fill(machine), &scene.fill(text)),
        Action::Verb(
            verb @ (Verb::PowerOff(_)
            | Verb::PowerOn(_)
            | Verb::Cut(_)
            | Verb::Heal(_)
            | Verb::Close(..)
            | Verb::Open(..)),
        ) => simple("", &scene.fill(&verb.typed(scene.language).unwrap_or_default())),
        Action::Verb(_) | Action::Answer { .. } => Vec::new(),
    });
    all.collect()
}

pub(super) fn simple(machine: &str, line: &str) -> Vec<Meant> {
    let meant = |Call { words, reads, writes, .. }| Meant {
        machine: machine.to_owned(),
        words,
        files: [reads, writes].concat(),
    };
    command_line::commands(line).into_iter().map(meant).collect()
}

/// The option and the value of `--option=value`. An argument is a value without an option.
pub(super) fn split(word: &str) -> (&str, &str) {
    if word.starts_with('-') { word.split_once('=').unwrap_or((word, word)) } else { ("", word) }
}

/// The words that only the typed command has, and those that only the meant one has.
pub(super) fn difference(typed: &[String], meant: &[String]) -> (Vec<String>, Vec<String>) {
    let between = |a: &[String], b: &[String]| {
        let only = |a: &[String], b: &[String]| -> Vec<String> {
            a.iter()
                .filter(|w| !b.contains(w) && !HARMLESS.contains(&w.as_str()))
                .cloned()
                .collect()
        };
        (only(a, b), only(b, a))
    };
    let plain = between(typed, meant);
    let spelt = docker::canonical(typed).zip(docker::canonical(meant));
    let spelt = spelt.map(|(typed, meant)| between(&typed.words, &meant.words));
    spelt.filter(|(a, b)| a.len() + b.len() <= plain.0.len() + plain.1.len()).unwrap_or(plain)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_here_document_gives_no_commands() {
        let all = super::simple("node1", "cat > Dockerfile <<'EOF'\nCMD [\"app.py\"]; x\nEOF");
        assert_eq!(Vec::from_iter(all.iter().map(|it| it.words.join(" "))), ["cat"]);
    }
}

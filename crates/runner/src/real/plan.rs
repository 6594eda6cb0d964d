//! What a run would do to the machines. It is validated and approved before any connection.

use super::calls::{Call, Scanner, is_lab_word};
use super::faults::Fault;
use super::files::{self, Output};
use super::{Options, typing};
use crate::consent;
use anyhow::{Result, ensure};
use lab::LabConfig;
use lesson::Lesson;
use lesson::script::transcript::{Action, Entry};
use locale::say;
use std::collections::BTreeSet;
use std::io::{self, Write};

/// A lesson that real machines can run, with everything that `enxame` would type.
pub(crate) struct Plan<'a> {
    pub(super) lesson: &'a Lesson,
    /// The commands that create the swarm, then the lesson's `setup`.
    pub(super) setup: Vec<Entry>,
    solutions: Vec<&'a Entry>,
    /// The files that those commands name as their output.
    pub(super) outputs: BTreeSet<Output>,
}

impl<'a> Plan<'a> {
    /// Fails with every line of `file` that needs the simulator.
    pub(crate) fn new(file: &str, lesson: &'a Lesson, solutions: Vec<&'a Entry>) -> Result<Self> {
        let mut setup = lesson::script::setup::swarm(&lesson.cluster);
        setup.extend_from_slice(&lesson.setup.entries);
        let lab = LabConfig::with_names(1, lesson.machines());
        let mut scanner = Scanner::new(lesson);
        let mut outputs = BTreeSet::new();
        let mut problems = Vec::new();
        for entry in setup.iter().chain(solutions.iter().copied()) {
            let Action::Command { machine, text } = &entry.action else { continue };
            let problem = match scanner.scan(machine, text) {
                Ok(calls) => {
                    outputs.extend(calls.iter().flat_map(files::outputs));
                    line_problem(text, &calls, &lab)
                }
                Err(_) => Some(say!("enxame.real.unreadable-command")),
            };
            problems.extend(problem.map(|why| format!("{file}:{}: {why}", entry.place.line)));
        }
        let lines = visible(&problems.join("\n"));
        ensure!(problems.is_empty(), say!("enxame.real.needs-simulator", lines));
        Ok(Self { lesson, setup, solutions, outputs })
    }

    /// Lists the plan on standard error, and fails unless the user or `--yes` approves it.
    pub(super) fn confirm(&self, options: &Options) -> Result<()> {
        let mut terminal = io::stderr();
        self.print(&mut terminal, options)?;
        if options.yes {
            return Ok(());
        }
        ensure!(consent::can_ask(), say!("enxame.real.needs-yes"));
        ensure!(consent::ask(&say!("enxame.real.plan.question"))?, say!("enxame.real.declined"));
        Ok(())
    }

    fn print(&self, out: &mut impl Write, options: &Options) -> Result<()> {
        let mut machines = Vec::new();
        for name in self.lesson.machines() {
            machines.push(format!("{name}: {}", options.command(name)?));
        }
        section(out, &say!("enxame.real.plan.machines"), machines)?;
        if options.reset {
            writeln!(out, "{}\n", say!("enxame.real.plan.reset"))?;
        }
        // Any file may act as root: a script through a pipe, or a stack through its mounts.
        let files = self.lesson.files.iter().map(|(machine, path, content)| {
            format!("{machine}:{path}\n{content}").trim_end().to_owned()
        });
        section(out, &say!("enxame.real.plan.files"), files)?;
        section(out, &say!("enxame.real.plan.setup"), self.setup.iter().filter_map(listed))?;
        let solutions = self.solutions.iter().copied().filter_map(listed);
        section(out, &say!("enxame.real.plan.solutions"), solutions)?;
        let faults = options.fault.iter().map(|(fault, command)| format!("{fault}: {command}"));
        section(out, &say!("enxame.real.plan.faults"), faults)
    }
}

/// Why real machines cannot run a line.
fn line_problem(line: &str, calls: &[Call], lab: &LabConfig) -> Option<String> {
    // `enxame` causes such a fault itself, and does not send the line to a machine.
    let is_fault = matches!(calls, [call]
        if call.words == typing::words(line) && Fault::is_whole_line(&call.words));
    if is_fault {
        return None;
    }
    calls.iter().find_map(|call| call_problem(&call.words, lab))
}

fn call_problem(words: &[String], lab: &LabConfig) -> Option<String> {
    let program = words.first()?;
    if terminal::is_fault(words) {
        return Some(say!("enxame.real.one-fault-a-line", line = words.join(" ")));
    }
    if is_lab_word(program) {
        return Some(say!("enxame.play.real.only-simulated", line = program));
    }
    is_simulated_login(words, lab).then(|| say!("enxame.real.simulated-login"))
}

/// Whether a command logs in to a registry that is not on the lesson's machines. Its account
/// exists only in the simulator, and may be a stranger's at the real registry.
fn is_simulated_login(words: &[String], lab: &LabConfig) -> bool {
    let parts = docker::canonical(words).and_then(|line| docker::parts(&line.words));
    let Some(login) = parts.filter(|parts| parts.command == "login") else { return false };
    let server = login.args.first().map_or("docker.io", String::as_str);
    let address = server.split_once("://").map_or(server, |(_, address)| address);
    let host = address.split([':', '/']).next().unwrap_or(address);
    let is_machine = lab.machines.iter().any(|machine| machine.name == host || machine.ip == host);
    !is_machine && !matches!(host, "localhost" | "127.0.0.1")
}

/// An entry as the lesson writes it. An answer does not reach the machines.
fn listed(entry: &Entry) -> Option<String> {
    match &entry.action {
        Action::Command { machine, text } => Some(format!("root@{machine} $ {text}")),
        Action::Verb(verb) => Some(verb.written()),
        Action::Answer { .. } => None,
    }
}

fn section(
    out: &mut impl Write,
    heading: &str,
    items: impl IntoIterator<Item = String>,
) -> Result<()> {
    let indented = |item: String| format!("  {}\n", visible(&item).replace('\n', "\n  > "));
    let list: String = items.into_iter().map(indented).collect();
    if !list.is_empty() {
        writeln!(out, "{heading}\n{list}")?;
    }
    Ok(())
}

/// Escapes control characters, with which a lesson could hide a command from the list.
fn visible(text: &str) -> String {
    let mut shown = String::new();
    for character in text.chars() {
        if character.is_control() && !matches!(character, '\n' | '\t') {
            shown.extend(character.escape_default());
        } else {
            shown.push(character);
        }
    }
    shown
}

//! Writes what a person did in a terminal, on the map or in an editor as an entry of a transcript.

use crate::draft::sandbox::{INTERRUPTED, command, entry};
use lab::Fault;
use lesson::script::transcript::{Action, Entry, Verb};
use terminal::command_line::{self, Call};
use terminal::sh::quote;
use terminal::{Finished, FinishedLine, Workbench};

/// The exit status of a line whose machine has lost its power.
const POWERED_OFF: i32 = 137;

/// Commands that concern only their terminal. What an editor saves is noted by itself.
const OF_THE_TERMINAL: [&str; 7] = ["clear", "history", "exit", "logout", "nano", "vi", "vim"];

/// Whether an exit status is an error of the command itself.
pub(super) fn is_failure(exit: i32) -> bool {
    ![0, INTERRUPTED, POWERED_OFF].contains(&exit)
}

pub(super) const fn is_pause(entry: &Entry) -> bool {
    matches!(entry.action, Action::Verb(Verb::Wait { .. } | Verb::Settle))
}

/// The entry for a typed line. `inside` is what was typed at the container's prompt that it opened.
pub(super) fn of_line(line: &FinishedLine, inside: &[String]) -> Option<Entry> {
    let commands = command_line::outermost(&line.line);
    let is_of_terminal = |command: &Call| {
        let program = command.program();
        // The lines behind a login know their machine.
        let is_login = program == "ssh" && command.words.len() == 2 && !is_failure(line.exit);
        is_login || OF_THE_TERMINAL.contains(&program) || terminal::lesson_word(program).is_some()
    };
    if line.line.trim().is_empty() || !commands.is_empty() && commands.iter().all(is_of_terminal) {
        return None;
    }
    let fault = match command_line::single(&line.line) {
        _ if is_failure(line.exit) => None,
        Some(only) if only.program() == "poweroff" => Some(Fault::PowerOff(line.machine.clone())),
        Some(only) if !only.words.iter().any(|word| word.contains('$')) => {
            terminal::typed_fault(&only.words)
        }
        Some(_) | None => None,
    };
    if let Some(entry) = fault.as_ref().and_then(of_fault) {
        return Some(entry);
    }
    if inside.is_empty() && !crate::opens_shell(&line.line) {
        return Some(command(&line.machine, &line.line));
    }
    let words = commands.iter().flat_map(|command| command.words.iter().zip(&command.spans));
    let edits = words.filter_map(|(word, span)| match word.as_str() {
        "-it" | "-ti" => Some((span.clone(), "-i".to_owned())),
        "-t" | "--tty" => Some((line.line[..span.start].trim_end().len()..span.end, String::new())),
        _ => None,
    });
    let head = command_line::edited(&line.line, edits);
    Some(command(&line.machine, &with_document(&head, &inside.join("\n"))))
}

/// A command at a container's prompt is told as a `docker exec` that no client has run.
pub(super) fn is_inside_container(command: &Finished) -> bool {
    let mut typed = command_line::commands(&command.line).into_iter().flat_map(|it| it.words);
    command_line::path(&command.words) == ["docker", "exec"]
        && !typed.any(|word| word.split(' ').next() == Some("docker"))
}

/// The entry for a request from the map or the browser.
pub(super) fn of_request(finished: &Finished, workbench: &Workbench) -> Option<Entry> {
    let [program, address] = finished.words.as_slice() else { return None };
    if !finished.from_map || program != "curl" {
        return None;
    }
    Some(command(working_machine(workbench), &format!("curl -m 5 {}", quote(address))))
}

/// A machine for a line that may be typed anywhere.
pub(super) fn working_machine(workbench: &Workbench) -> &str {
    let machines = workbench.view().machines.iter();
    let best = machines.min_by_key(|own| !own.powered || own.frozen || !own.link.plugged);
    best.map_or("", |machine| &machine.name)
}

/// The command that writes a file.
pub(super) fn of_file(machine: &str, path: &str, text: &str) -> Entry {
    let write = format!("cat > {}", quote(path));
    let head = match path.rsplit_once('/') {
        None | Some(("" | "/root", _)) => write,
        Some((folder, _)) => format!("mkdir -p {} && {write}", quote(folder)),
    };
    command(machine, &with_document(&head, text))
}

fn with_document(head: &str, text: &str) -> String {
    let mut end = "EOF".to_owned();
    while text.contains(&end) {
        end.push('_');
    }
    format!("{head} <<'{end}'\n{}\n{end}", text.trim_end_matches('\n'))
}

/// The entry for a fault, if a transcript has words for it.
pub(super) fn of_fault(fault: &Fault) -> Option<Entry> {
    let verb = match fault.clone() {
        Fault::PowerOff(machine) => Verb::PowerOff(machine),
        Fault::PowerOn(machine) => Verb::PowerOn(machine),
        Fault::Freeze(machine) => Verb::Freeze(machine),
        Fault::Thaw(machine) => Verb::Thaw(machine),
        Fault::Cut(machine) => Verb::Cut(machine),
        Fault::Heal(machine) => Verb::Heal(machine),
        Fault::Slow(machine, ms) => Verb::Slow { machine, ms },
        Fault::Split(groups) => Verb::Split(groups),
        Fault::KillContainer { service, slot } => Verb::Kill { service, slot },
        Fault::PullFail(image) => Verb::PullFail(image),
        Fault::Close(machine, port) => Verb::Close(machine, port),
        Fault::Open(machine, port) => Verb::Open(machine, port),
        Fault::Fill(machine) => Verb::Fill(machine),
        Fault::DaemonStop(machine) => return Some(command(&machine, "systemctl stop docker")),
        Fault::DaemonStart(machine) => return Some(command(&machine, "systemctl start docker")),
        Fault::DaemonKill(machine) => return Some(command(&machine, "pkill -9 dockerd")),
        Fault::Unsplit
        | Fault::PullWork(_)
        | Fault::RegistryOff
        | Fault::RegistryOn
        | Fault::Empty(_) => return None,
    };
    Some(entry(Action::Verb(verb)))
}

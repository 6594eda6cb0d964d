//! Why a terminal is busy: a person follows its output, or its command waits in vain.

use api::{NodeRole, Note, Task, TaskState, Timestamp, Words, note};
use lab::MachineView;
use locale::Language;
use rehearsal::{Cause, diagnosis};
use terminal::{Workbench, command_line};

/// A command that waits for so long gets an explanation.
const HANGS_US: u64 = 4_000_000;

/// The exit status of a command that Ctrl+C ended.
pub const INTERRUPTED: i32 = 130;

/// The commands of a line, each as its words; docker's in their canonical form.
fn commands(line: &str) -> impl Iterator<Item = Vec<String>> {
    let all = command_line::commands(line).into_iter().map(|command| command.words);
    all.map(|words| docker::canonical(&words).map_or(words, |line| line.words))
}

/// Whether one command of a line fits.
fn any_command(line: &str, fits: impl Fn(&[&str]) -> bool) -> bool {
    commands(line).any(|words| fits(&words.iter().map(String::as_str).collect::<Vec<_>>()))
}

/// Whether a line prints as time passes, for a person to watch.
#[must_use]
pub fn is_watched(line: &str) -> bool {
    if command_line::commands(line).iter().any(|command| command.is_in_while) {
        return true;
    }
    any_command(line, |words| match words {
        ["watch" | "ping" | "top", ..] | ["docker", "attach", ..] => true,
        ["tail" | "journalctl", rest @ ..] => rest.iter().any(|word| word.starts_with("-f")),
        ["docker", "compose", rest @ ..] if rest.contains(&"up") => {
            !rest.iter().any(|word| matches!(*word, "--detach" | "--wait" | "--no-start"))
        }
        ["docker", "events" | "stats", rest @ ..] => !rest.contains(&"--no-stream"),
        ["docker", rest @ ..] => rest.contains(&"--follow") || rest.contains(&"ping"),
        _ => false,
    })
}

/// Whether a person follows the output of some terminal, or edits a file.
#[must_use]
pub fn is_followed(workbench: &Workbench) -> bool {
    workbench.view().machines.iter().any(|machine| {
        let Some((line, _)) = workbench.running(&machine.name) else { return false };
        workbench.terminal(&machine.name).is_some_and(|view| view.screen.is_some())
            || is_watched(line)
    })
}

/// When the last `sleep` of the running lines can end. One in a loop counts once, and an endless
/// one does not count.
#[must_use]
pub fn end_of_sleep(workbench: &Workbench) -> Option<Timestamp> {
    let running =
        workbench.view().machines.iter().filter_map(|machine| workbench.running(&machine.name));
    running.map(|(line, since)| since.after_us(sleep_us(line))).max()
}

fn sleep_us(line: &str) -> u64 {
    let mut total = 0_u64;
    for words in commands(line).filter(|words| words.first().is_some_and(|name| name == "sleep")) {
        for word in &words[1..] {
            total = total.saturating_add(terminal::sh::duration_us(word).unwrap_or_default());
        }
    }
    total
}

/// Why the command in a machine's terminal hangs; nothing for a command that makes progress.
#[must_use]
pub fn hang(workbench: &Workbench, terminal: &str, language: Language) -> Option<String> {
    Some(with_way_out(why_it_hangs(workbench, terminal)?.into()).worded(&language.wording()))
}

pub(crate) fn why_it_hangs(workbench: &Workbench, terminal: &str) -> Option<Note> {
    let (line, since) = workbench.running(terminal)?;
    if workbench.now().since_us(since) < HANGS_US {
        return None;
    }
    unanswered(workbench, terminal, line).or_else(|| stuck_service(workbench, line, since))
}

/// An explanation for a command that still runs.
pub(crate) fn with_way_out(why: Words) -> Note {
    note!("coach.waiting.way-out", why)
}

/// Why nobody answers the last line of a terminal.
pub(crate) fn unanswered(workbench: &Workbench, terminal: &str, line: &str) -> Option<Note> {
    let own = workbench.view().machine(&workbench.terminal(terminal)?.machine)?;
    match stopped_request(workbench, terminal).or_else(|| silent_machine(workbench, own, line)) {
        Some(silent) => Some(note!("coach.waiting.silent-machine", machine = &silent.name)),
        None => no_leader(workbench, own, line),
    }
}

/// Whether the last line of a terminal has ended with "No route to host" at one of the machines.
pub(crate) fn found_no_machine(workbench: &Workbench, terminal: &str) -> bool {
    workbench.last_request(terminal).is_some_and(|request| request.has_no_route)
        && stopped_request(workbench, terminal).is_some()
}

/// The machine that the line's request was going to, if its trace says that it is out of reach.
fn stopped_request<'a>(workbench: &'a Workbench, terminal: &str) -> Option<&'a MachineView> {
    use lab::request_trace::Cause::{MachineFrozen, MachineOff, Split, Unplugged};
    let culprit = workbench.last_request(terminal)?.culprit()?;
    let is_silent =
        matches!(culprit.cause()?, MachineOff(_) | MachineFrozen(_) | Unplugged(_) | Split(_));
    let machine = culprit.last_station().machine().filter(|_| is_silent)?;
    Some(workbench.view().machines.iter().find(|own| own.machine == machine)?)
}

fn hears(own: &MachineView, other: &MachineView) -> bool {
    let linked = own.link.plugged && other.link.plugged && own.link.part == other.link.part;
    own.machine == other.machine || (linked && other.powered && !other.frozen)
}

fn silent_machine<'a>(
    workbench: &'a Workbench,
    own: &MachineView,
    line: &str,
) -> Option<&'a MachineView> {
    let called = |other: &MachineView| {
        any_command(line, |words| {
            let mut parts = words.iter().flat_map(|word| word.split([':', '/', '@']));
            matches!(words, ["ssh", ..] | ["docker", "swarm", "join", ..])
                && parts.any(|part| part == other.name || part == other.ip)
        })
    };
    Some(workbench.view().machines.iter().find(|m| !hears(own, m) && called(m))?)
}

fn no_leader(workbench: &Workbench, own: &MachineView, line: &str) -> Option<Note> {
    let view = workbench.view();
    let swarm = view.swarm.as_deref().filter(|_| own.role == Some(NodeRole::Manager))?;
    let heard = view.machines.iter().filter(|m| m.raft.is_some() && m.daemon && hears(own, m));
    let asks_leader = |words: &[&str]| {
        matches!(
            words,
            ["docker", "node" | "service" | "stack" | "secret" | "config" | "network" | "info", ..]
                | ["docker", "swarm", "update" | "join-token", ..]
        )
    };
    let (up, all, needed) = (heard.clone().count(), swarm.members, swarm.quorum);
    // A leader without a majority goes on leading for some seconds, and decides nothing.
    let led = up >= needed as usize && heard.clone().any(|m| Some(m.machine) == swarm.leader);
    if led || !any_command(line, asks_leader) {
        return None;
    }
    Some(if up < needed as usize {
        note!("coach.waiting.no-quorum", up, all, needed)
    } else {
        note!("coach.waiting.election")
    })
}

/// The client waits for a service that the line changed, and a task of that service cannot run.
fn stuck_service(workbench: &Workbench, line: &str, since: Timestamp) -> Option<Note> {
    let swarm = workbench.view().swarm.as_deref()?;
    let named = |name: &str| {
        any_command(line, |words| {
            words.iter().flat_map(|word| word.split('=')).any(|it| it == name)
        })
    };
    let mut changed = swarm.services.iter().filter(|view| {
        let service = &view.service;
        service.meta.created_at >= since || named(&service.spec.annotations.name)
    });
    let why = changed.find_map(|view| {
        let own = |task: &&support::Rc<Task>| task.service_id == Some(view.service.id);
        // An update that meets a failure pauses or rolls back, and its command ends.
        let updates = view.service.update_status.is_some();
        let tasks = swarm.tasks.iter().filter(own);
        let mut tasks = tasks.filter(|task| !updates || task.status.state < TaskState::Running);
        tasks.find_map(|task| trouble(workbench, task, since))
    })?;
    let converges = |words: &[&str]| {
        matches!(words, ["docker", "service", "create" | "update" | "scale" | "rollback", ..])
            && !words.contains(&"--detach")
    };
    any_command(line, converges).then_some(why)
}

fn trouble(workbench: &Workbench, task: &Task, since: Timestamp) -> Option<Note> {
    let (service, error) = (&task.service_annotations.name, &task.status.err);
    let cause = diagnosis::task::fault(workbench.lab(), task)?;
    if cause == Cause::Unplaced {
        return Some(note!("coach.waiting.no-node", service, error));
    }
    if cause == Cause::NoAddress {
        return Some(note!("coach.waiting.no-address", service));
    }
    (task.meta.created_at >= since).then(|| match task.status.state == TaskState::Complete {
        true => note!("coach.waiting.task-ends", service),
        false => note!("coach.waiting.task-failed", service, error),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_that_print_as_time_passes_are_watched() {
        for line in [
            "watch docker service ls",
            "docker service logs -tf web",
            "docker system events | grep die",
            "sudo docker container stats",
            "while true; do curl -s node1; sleep 1; done",
        ] {
            assert!(is_watched(line), "{line}");
        }
        for line in ["sleep 60", "docker rm -f web", "docker stats --no-stream", "echo watch"] {
            assert!(!is_watched(line), "{line}");
        }
    }
}

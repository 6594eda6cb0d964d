//! How to correct an object that the student has already created. The check line's own message
//! would only say to create it.

use super::mismatch::{Mismatch, What};
use crate::checks::condition::Kind;
use crate::script::{Script, setup};
use api::{Note, note};
use terminal::{Workbench, WorkbenchInput};

/// The advice for a mismatch. A command is advised only if Docker accepts it on a copy of the lab.
pub(super) fn of(mismatch: &Mismatch<'_>, workbench: &Workbench) -> Option<Note> {
    let Mismatch { own, wanted, is_new, what } = *mismatch;
    let (option, value) = match what {
        What::Name => ("name", wanted.name.as_str()),
        What::Machine | What::Kind => ("place", wanted.machine()),
        What::Missing(setting) | What::Setting { wanted: setting, .. } => {
            (setting.option, setting.value.as_str())
        }
        What::Object(_) => return None,
    };
    let is_permanent = matches!(option, "name" | "mode" | "place");
    if own.is_from_file() {
        return (!is_permanent).then(|| note!("coach.compare.fix-file"));
    }
    if !is_new {
        return None;
    }
    let name = &own.name;
    let fix = |command: &str, arguments: String| {
        (note!("coach.compare.fix", command), format!("docker {command} {arguments}"))
    };
    let recreate = |command: &str| {
        (note!("coach.compare.recreate", command, name), format!("docker {command} {name}"))
    };
    let (advice, line) = match (own.kind, option) {
        (Kind::Service, _) if is_permanent => recreate("service rm"),
        (Kind::Service, _) => fix("service update", format!("--detach {name}")),
        (Kind::Container, "name") => fix("rename", format!("{name} {value}")),
        (Kind::Container, "network") => fix("network connect", format!("{value} {name}")),
        (Kind::Container, _) => recreate("rm -f"),
        (Kind::Network, _) => recreate("network rm"),
        (Kind::Stack, _) => recreate("stack rm"),
        _ => return None,
    };
    is_accepted(&line, own.machine(), workbench).then_some(advice)
}

/// Without a machine, the line runs on the leader.
fn is_accepted(line: &str, machine: &str, workbench: &Workbench) -> bool {
    let mut machines = workbench.view().machines.iter();
    let found = machines.find(|it| it.name == machine || machine.is_empty() && it.leads);
    let Some(machine) = found else { return false };
    let mut copy = workbench.clone();
    // The student's terminal may be busy, or inside a container.
    copy.input(WorkbenchInput::Tidy);
    copy.take_finished();
    let mut exit = None;
    setup::play(Script::command(&machine.name, line), &mut copy, &mut |copy, _| {
        let ended = copy.take_finished().into_iter().find(|command| command.line == line);
        exit = exit.or(ended.map(|command| command.exit));
    });
    exit == Some(0)
}

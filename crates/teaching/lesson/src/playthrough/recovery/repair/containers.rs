//! Fixes for the containers that belong to no service.

use super::{EarlierLine, Fixer, command};
use crate::checks::condition::Kind;
use api::ContainerStatusWord;
use lab::{ContainerView, MachineView};
use locale::say;
use terminal::Workbench;

/// What a program writes below these folders is nobody's data.
const SCRATCH: [&str; 4] = ["/run/", "/var/cache/", "/var/log/", "/var/run/"];

/// Whether something would be lost with a container: a file of its own, or a nameless volume.
pub(super) fn holds_data(
    workbench: &Workbench,
    machine: &MachineView,
    container: &ContainerView,
) -> bool {
    let Some(engine) = workbench.lab().at(machine.machine).map(|node| node.engine()) else {
        return false;
    };
    let is_named = |volume: &str| machine.volumes.iter().any(|name| name == volume);
    let is_scratch = |path: &String| SCRATCH.iter().any(|folder| path.starts_with(folder));
    !engine.volumes_of(container.id).all(is_named)
        || !engine.written_files(container.id).iter().all(is_scratch)
}

/// Whether a container with data was made with `--rm`, so that even its end would delete that.
pub(super) fn has_fragile_data(workbench: &Workbench, machine: &MachineView) -> bool {
    by_hand(machine).any(|container| {
        let node = workbench.lab().at(machine.machine);
        let config = node.and_then(|node| node.engine().config_of(container.id));
        config.is_some_and(|own| own.host.auto_remove) && holds_data(workbench, machine, container)
    })
}

impl Fixer<'_> {
    /// Frees the names and the ports of new containers.
    pub(super) fn extra_containers(&mut self) {
        for (good, later) in self.machine_pairs() {
            let is_inside = self.later.terminal(&later.name).is_some_and(|own| own.raw);
            if is_inside || has_fragile_data(self.later, later) {
                continue;
            }
            for extra in by_hand(later).filter(|own| named(good, &own.name).is_none()) {
                let name = &extra.name;
                let mut lines = vec![format!("docker rm -f {name}")];
                if holds_data(self.later, later, extra) {
                    let aside = say!(self.language => "way-back.container-aside", name);
                    lines = vec![
                        format!("docker stop {name}"),
                        format!("docker rename {name} {aside}"),
                    ];
                }
                let actions = lines.iter().map(|line| command(&later.name, line)).collect();
                self.add(Kind::Container, name, actions);
            }
        }
    }

    /// Starts or makes again the containers that ran.
    pub(super) fn containers(&mut self) {
        for (good, later) in self.machine_pairs() {
            let mut stopped = Vec::new();
            for was in by_hand(good).filter(|own| is_running(good, own)) {
                match named(later, &was.name) {
                    Some(container) if is_running(later, container) => {}
                    Some(_) => stopped.push(was.name.as_str()),
                    None => {
                        let line = self.lines.iter().rfind(|line| has_made(line, good, was));
                        let again = line.map(|line| command(&line.machine, &line.text));
                        self.add(Kind::Container, &was.name, Vec::from_iter(again));
                    }
                }
            }
            if !stopped.is_empty() {
                let names = stopped.join(" ");
                let start = command(&later.name, &format!("docker start {names}"));
                self.add(Kind::Container, &names, vec![start]);
            }
        }
    }
}

pub(super) fn by_hand(machine: &MachineView) -> impl Iterator<Item = &ContainerView> {
    machine.containers.iter().filter(|container| container.task.is_none())
}

pub(super) fn named<'m>(machine: &'m MachineView, name: &str) -> Option<&'m ContainerView> {
    by_hand(machine).find(|container| container.name == name)
}

fn is_running(machine: &MachineView, container: &ContainerView) -> bool {
    machine.powered && container.status == ContainerStatusWord::Running
}

fn has_made(line: &EarlierLine, machine: &MachineView, container: &ContainerView) -> bool {
    let is_meant = match line.parts.flags.iter().find(|flag| flag.long == "name") {
        Some(flag) => flag.value.as_ref() == Some(&container.name),
        None => line.parts.args.first() == Some(&container.image),
    };
    line.parts.command == "run" && line.machine == machine.name && is_meant
}

//! Chooses the lab's machines for a command, from its prompt and from the prose around it.

use super::Maker;
use super::prose::{Cues, Group, Surroundings, Target};
use super::script::{self, Item};
use crate::page_commands::Quoted;
use crate::page_commands::words::{self, docker};
use api::{LocalNodeState, NodeRole};

impl Maker {
    /// Reads the prose before and after the present block.
    pub(super) fn cues(&self) -> Cues {
        let rest = self.rest.as_slice();
        let end = rest.iter().position(|item| item.prose().is_none()).unwrap_or(rest.len());
        let after = script::prose(rest.iter().take(end));
        let surroundings = Surroundings {
            before: &self.context,
            after: &after,
            language: self.language,
            hosts: self.machines.iter().chain(self.translator.hosts()).cloned().collect(),
            follows_failure: self.has_failed,
        };
        surroundings.cues()
    }

    /// The commands of the blocks that are still to come.
    pub(super) fn later_commands(&self) -> impl Iterator<Item = &Quoted> {
        self.rest.as_slice().iter().flat_map(Item::commands)
    }

    /// The machines on which the prose has a command typed. None if it does not say.
    pub(super) fn told_machines(&mut self, quoted: &Quoted, cues: &Cues) -> Vec<String> {
        // The prose around a Compose file says where its tasks run, not where it is written.
        if !quoted.machine.is_empty() || script::is_compose(&quoted.run) {
            return Vec::new();
        }
        let joins = docker(&quoted.run) == Some(("swarm", "join"));
        let mut machines = self.machines_of(cues.target.as_ref(), joins);
        let is_unnamed = !matches!(cues.target, Some(Target::Hosts(_)));
        if is_unnamed && docker(&quoted.run) == Some(("swarm", "leave")) {
            let leaver = self.removed_next().filter(|_| machines.len() <= 1);
            machines = leaver.map_or(machines, |machine| vec![machine]);
        }
        // "A task on every node" does not ask for a service from each of them.
        if words::needs_manager(&quoted.run) {
            machines.truncate(usize::from(!matches!(cues.target, Some(Target::Each(_)))));
            return machines;
        }
        let repeats = self.machines_of(cues.repeat.as_ref(), joins);
        if machines.is_empty() && !repeats.is_empty() {
            machines = match joins {
                true => self.members(Group::Others, true),
                false => self.usual_machines(quoted),
            };
            machines.truncate(1);
        }
        for machine in repeats {
            if !machines.contains(&machine) {
                machines.push(machine);
            }
        }
        machines
    }

    /// Machines on which a command may be meant if the prose names none, the likeliest first.
    pub(super) fn usual_machines(&self, quoted: &Quoted) -> Vec<String> {
        let (first, worker) = (self.machines.first(), self.machines.get(self.managers.max(1)));
        let usual = match docker(&quoted.run) {
            _ if !quoted.machine.is_empty() || script::is_compose(&quoted.run) => {
                [first, None, None]
            }
            Some(("swarm", "init")) => [first, None, None],
            // Files and variables do not move to a worker that the page never went to.
            None => [self.seat.as_ref(), first, None],
            Some(_) => [self.seat.as_ref(), first, worker],
        };
        let mut machines: Vec<String> = usual.into_iter().flatten().cloned().collect();
        machines.dedup();
        machines
    }

    /// `network inspect` lists only the containers of its own machine. If the page shows some,
    /// these are the machines that have any.
    pub(super) fn hosts_in_output(&self, quoted: &Quoted) -> Vec<String> {
        if docker(&quoted.run) != Some(("network", "inspect"))
            || !quoted.shows.contains("Containers")
        {
            return Vec::new();
        }
        let machines = self.stage.workbench().view().machines.iter();
        machines.filter(|it| !it.containers.is_empty()).map(|it| it.name.clone()).collect()
    }

    pub(super) fn machines_of(&mut self, target: Option<&Target>, joins: bool) -> Vec<String> {
        match target {
            None => Vec::new(),
            Some(Target::Hosts(hosts)) => {
                let workbench = self.stage.workbench();
                hosts.iter().filter_map(|host| self.translator.host(host, workbench)).collect()
            }
            // The free machines may be meant as workers too, so only enough for an odd number join.
            Some(Target::Each(Group::Managers)) if joins => {
                let count = 1 + self.members(Group::Managers, false).len() % 2;
                self.members(Group::Managers, true).into_iter().take(count).collect()
            }
            Some(Target::Each(group)) => self.members(*group, joins),
            Some(Target::One(group)) => self.members(*group, joins).into_iter().take(1).collect(),
        }
    }

    /// The machines of a group. Those that are to join have no role yet.
    pub(super) fn members(&self, group: Group, joins: bool) -> Vec<String> {
        let mut machines = Vec::from_iter(&self.stage.workbench().view().machines);
        machines.retain(|machine| match group {
            _ if joins => machine.swarm == LocalNodeState::Inactive,
            Group::Managers => machine.role == Some(NodeRole::Manager),
            Group::Workers => machine.role == Some(NodeRole::Worker),
            Group::Others => machine.name != self.last_machine,
            Group::All => true,
        });
        if group == Group::Others {
            // A worker differs most from the manager at which a page usually is.
            machines.sort_by_key(|machine| machine.role != Some(NodeRole::Worker));
        }
        machines.into_iter().map(|machine| machine.name.clone()).collect()
    }

    /// The machine whose node the page removes next: that is the one that leaves.
    fn removed_next(&self) -> Option<String> {
        let mut later = self.later_commands();
        let removal = later.find(|quoted| {
            matches!(docker(&quoted.run), Some(("node", "rm") | ("swarm", "leave" | "join")))
        })?;
        let (_, text) =
            self.translator.clone().translate(removal, "", self.stage.workbench()).pop()?;
        self.machines.iter().find(|name| words::split(&text).contains(&name.as_str())).cloned()
    }
}

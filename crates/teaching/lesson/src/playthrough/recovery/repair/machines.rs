//! Fixes for machines, their terminals, and their part in the swarm.

use super::containers::{has_fragile_data, holds_data};
use super::{Fixer, Swarms, command};
use crate::checks::comparison::Pair;
use crate::checks::condition::Kind;
use crate::checks::facts::{facts, hostname};
use crate::checks::flags::Setting;
use crate::script::transcript::{Action, Verb};
use api::{Availability, LocalNodeState, Node, NodeRole};
use lab::MachineView;
use terminal::Workbench;
use terminal::sh::quote;

impl<'a> Fixer<'a> {
    /// Each machine as it was and as it is. Machines are only ever added, at the end.
    pub(super) fn machine_pairs(&self) -> Vec<(&'a MachineView, &'a MachineView)> {
        let pairs = self.good.view().machines.iter().zip(&self.later.view().machines);
        pairs.map(|(good, later)| (&**good, &**later)).collect()
    }

    pub(super) fn machines(&mut self) {
        for (good, later) in self.machine_pairs() {
            let mut verbs = verbs(good, later);
            let is_fragile = has_fragile_data(self.later, later);
            if is_fragile || self.has_tasks_with_data(later) {
                verbs.retain(|verb| !matches!(verb, Verb::PowerOff(_) | Verb::Cut(_)));
            }
            let mut actions = Vec::from_iter(verbs.into_iter().map(|verb| self.typed(verb, later)));
            if good.daemon && later.powered && !later.daemon {
                actions.push(command(&later.name, "systemctl start docker"));
            }
            actions.extend(self.terminal(&later.name).filter(|_| !is_fragile));
            self.add(Kind::Machine, &later.name, actions);
        }
    }

    /// A verb as a lab word, in another machine's terminal if there is one that works.
    fn typed(&self, verb: Verb, target: &MachineView) -> Action {
        let working = self.later.view().machines.iter().filter(|own| own.powered && !own.frozen);
        let terminal = working.min_by_key(|own| own.machine == target.machine);
        match terminal.zip(verb.typed(self.language)) {
            Some((terminal, line)) => command(&terminal.name, &line),
            None => Action::Verb(verb),
        }
    }

    /// Leaves a container or another machine, or goes back to the folder.
    fn terminal(&self, name: &str) -> Option<Action> {
        let (good, later) = (self.good.terminal(name)?, self.later.terminal(name)?);
        if !later.off && (later.raw && !good.raw || later.machine != name && good.machine == name) {
            return Some(command(name, "exit"));
        }
        let folder = self.good.directory(name)?;
        // A machine that is turned on again begins in the home folder.
        let has_moved = self.later.directory(name).unwrap_or("/root") != folder;
        has_moved.then(|| command(name, &format!("cd {}", quote(folder))))
    }

    fn has_tasks_with_data(&self, machine: &MachineView) -> bool {
        let mut containers = machine.containers.iter();
        containers.any(|own| own.task.is_some() && holds_data(self.later, machine, own))
    }

    /// Takes machines out of a swarm that they were not in, and back into the one that they left.
    pub(super) fn memberships(&mut self) {
        for (good, later) in self.machine_pairs() {
            if !good.daemon || !later.daemon {
                continue;
            }
            let actions = match good.swarm {
                LocalNodeState::Inactive => self.take_out(later),
                LocalNodeState::Active => self.bring_back(good, later),
                LocalNodeState::Pending | LocalNodeState::Error | LocalNodeState::Locked => None,
            };
            self.add(Kind::Swarm, &later.name, actions.unwrap_or_default());
        }
    }

    fn leave(&self, machine: &MachineView) -> Option<Action> {
        // The last manager takes the swarm's secrets and configs with it.
        let swarm = self.later.view().swarm.as_deref().filter(|own| own.from == machine.machine);
        let keeps_data = machine.swarm == LocalNodeState::Locked
            || swarm.is_some_and(|own| !own.secrets.is_empty() || !own.configs.is_empty())
            || self.has_tasks_with_data(machine);
        (!keeps_data).then(|| command(&machine.name, "docker swarm leave --force"))
    }

    fn take_out(&self, machine: &MachineView) -> Option<Vec<Action>> {
        let leave = self.leave(machine).filter(|_| machine.swarm != LocalNodeState::Inactive)?;
        let Some((swarms, node)) = self.swarms().and_then(|own| Some((own, member(own, machine)?)))
        else {
            return Some(vec![leave]);
        };
        let mut actions = removal(swarms, node);
        actions.insert(actions.len() - 1, leave);
        Some(actions)
    }

    fn bring_back(&self, good: &MachineView, later: &MachineView) -> Option<Vec<Action>> {
        let swarms = self.swarms()?;
        let was = swarms.good.node(good.node_id?)?;
        let is_member = member(swarms, later).is_some();
        if later.swarm == LocalNodeState::Locked || is_member && later.node_id == good.node_id {
            return None;
        }
        let former = swarms.later.node(was.id);
        let mut actions = former.map(|node| removal(swarms, node)).unwrap_or_default();
        if is_member {
            return Some(actions);
        }
        if later.swarm != LocalNodeState::Inactive {
            actions.push(self.leave(later)?);
        }
        let cluster = swarms.later.cluster.as_ref()?;
        let token = match was.spec.desired_role {
            NodeRole::Manager => &cluster.manager_token,
            NodeRole::Worker => &cluster.worker_token,
        };
        let join = format!("docker swarm join --token {token} {}:2377", swarms.manager.ip);
        actions.push(command(&later.name, &join));
        let fresh = self.node_pair(was, None)?;
        let is_default = |setting: &&Setting| setting.option == "role" || setting.value == "active";
        let lacking = Vec::from_iter(fresh.added().into_iter().filter(|it| !is_default(it)));
        actions.extend(node_update(swarms, &good.name, &lacking, &[]));
        Some(actions)
    }

    /// Gives the nodes their roles, availabilities and labels back.
    pub(super) fn nodes(&mut self, swarms: Swarms<'_>) {
        for (good, later) in self.machine_pairs() {
            let was = good.node_id.and_then(|id| swarms.good.node(id));
            let Some((was, node)) = was.zip(member(swarms, later)) else { continue };
            let Some(pair) = self.node_pair(was, Some(node)) else { continue };
            let (added, removed) = (pair.added(), pair.removed());
            let may_evict = was.spec.availability == Availability::Drain
                || added.iter().chain(&removed).any(|setting| setting.as_label().is_some());
            if !(may_evict && self.has_tasks_with_data(later)) {
                let update = node_update(swarms, hostname(was), &added, &removed);
                self.add(Kind::Node, &later.name, Vec::from_iter(update));
            }
        }
    }

    /// Nodes are paired through their machine, since one that has joined again has a namesake.
    fn node_pair(&self, good: &Node, later: Option<&Node>) -> Option<Pair<'a>> {
        let find = |workbench: &'a Workbench, node: &Node| {
            facts(Kind::Node, workbench)?.into_iter().find(|fact| fact.id == node.id.to_string())
        };
        Some(Pair {
            old: later.and_then(|node| find(self.later, node)),
            new: find(self.good, good)?,
        })
    }
}

fn verbs(good: &MachineView, later: &MachineView) -> Vec<Verb> {
    let name = || later.name.clone();
    let mut verbs = Vec::new();
    if good.powered != later.powered {
        verbs.push(if good.powered { Verb::PowerOn(name()) } else { Verb::PowerOff(name()) });
    }
    if later.frozen && !good.frozen {
        verbs.push(Verb::Thaw(name()));
    }
    if good.link.plugged != later.link.plugged {
        verbs.push(if good.link.plugged { Verb::Heal(name()) } else { Verb::Cut(name()) });
    }
    for port in later.closed.iter().filter(|port| !good.closed.contains(port)) {
        verbs.push(Verb::Open(name(), *port));
    }
    for port in good.closed.iter().filter(|port| !later.closed.contains(port)) {
        verbs.push(Verb::Close(name(), *port));
    }
    verbs
}

/// The node that a machine is in the later swarm.
pub(super) fn member<'s>(swarms: Swarms<'s>, machine: &MachineView) -> Option<&'s Node> {
    swarms.later.node(machine.node_id?)
}

/// A machine that has joined again stands twice in the list under its name.
pub(super) fn unique_name(swarms: Swarms<'_>, node: &Node) -> String {
    let namesakes = swarms.later.nodes.iter().filter(|own| hostname(own) == hostname(node));
    if namesakes.count() > 1 { node.id.to_string() } else { hostname(node).to_owned() }
}

/// Takes a node off the list.
fn removal(swarms: Swarms<'_>, node: &Node) -> Vec<Action> {
    let name = unique_name(swarms, node);
    let mut actions = Vec::new();
    if node.spec.desired_role == NodeRole::Manager {
        actions.push(swarms.docker(&format!("node demote {name}")));
    }
    actions.push(swarms.docker(&format!("node rm --force {name}")));
    actions
}

fn node_update(
    swarms: Swarms<'_>,
    name: &str,
    added: &[&Setting],
    removed: &[&Setting],
) -> Option<Action> {
    let written = |setting: &&Setting| format!("--{} {}", setting.option, quote(&setting.value));
    let mut flags = Vec::from_iter(added.iter().map(written));
    let keys = removed.iter().filter_map(|setting| setting.key.as_ref());
    let unwanted = keys.filter(|key| added.iter().all(|new| new.key.as_ref() != Some(key)));
    flags.extend(unwanted.map(|key| format!("--label-rm {}", quote(key))));
    (!flags.is_empty()).then(|| swarms.docker(&format!("node update {} {name}", flags.join(" "))))
}

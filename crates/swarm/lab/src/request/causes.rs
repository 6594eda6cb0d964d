//! What stood in a request's way. The lab looks at all machines for that, as no node could.

use crate::lab::Lab;
use crate::request_trace::{Cause, Party};
use crate::{Machine, Origin, ServiceView};
use api::{
    ContainerId, ContainerStatusWord, ContainerSummary, Protocol, PublishMode, TaskId, TaskState,
};
use engine::EndpointRecord;
use node::Node;
use node::mesh::bare;
use sim::Host;

impl Lab {
    /// What keeps all packets from reaching a machine.
    pub(crate) fn obstacle(&self, from: Origin, to: Machine) -> Option<Cause> {
        if !self.is_on(to) {
            let has_power = self.at(to).is_some_and(Node::is_powered);
            return Some(if has_power { Cause::MachineFrozen(to) } else { Cause::MachineOff(to) });
        }
        let is_cut = |machine: &Machine| self.net.is_cut(Host(machine.0));
        match from {
            Origin::Outside => is_cut(&to).then_some(Cause::Unplugged(to)),
            Origin::Machine(from) if self.net.reachable(Host(from.0), Host(to.0)) => None,
            Origin::Machine(from) => {
                Some([from, to].into_iter().find(is_cut).map_or(Cause::Split(to), Cause::Unplugged))
            }
        }
    }

    /// Whether an address belongs to one of a machine's own networks, and nobody there has it.
    #[must_use]
    pub fn is_vacant(&self, from: Machine, address: &str) -> bool {
        let is_on_bridge = self.at(from).map(Node::engine).is_some_and(|engine| {
            engine.is_on_link(None, address) && engine.on_bridge(address).is_none()
        });
        is_on_bridge || self.is_vacant_on_cable(from, address)
    }

    pub(crate) fn is_vacant_on_cable(&self, from: Machine, address: &str) -> bool {
        let Some(own) = self.config_of(from) else { return false };
        let subnet = os::net::Range::read(&format!("{}/24", own.ip));
        subnet.is_ok_and(|subnet| subnet.has(address))
            && address != crate::firewall::OUTSIDE
            && self.machine_at(address).is_none()
    }

    /// Why an address that no machine has leads nowhere.
    pub(crate) fn why_no_route(&self, from: Option<Machine>, address: &str) -> Cause {
        match (Self::outside(address), from) {
            (Some(_), Some(machine)) => Cause::Unplugged(machine),
            (Some(_), None) => Cause::LeavesTheLab,
            (None, _) => Cause::UnknownAddress(address.to_owned()),
        }
    }

    /// Why nothing listens on a machine's port.
    pub(super) fn why_port_is_closed(&self, node: &Node, port: u16) -> Cause {
        let publishes = |view: &&ServiceView| {
            view.service.endpoint.iter().flat_map(|endpoint| &endpoint.ports).any(|own| {
                (own.published_port, own.protocol) == (port, Protocol::Tcp)
                    && own.publish_mode == PublishMode::Ingress
            })
        };
        let service = self.services_of(node).find(publishes).filter(|_| node.daemon_up());
        service.map_or(Cause::PortClosed, |service| self.why_unknown_to_node(service))
    }

    /// Why the task that a balancer has chosen takes no connection.
    pub(super) fn why_task_is_deaf(&self, machine: Machine, task: Option<TaskId>) -> Cause {
        let views = self.view.machines.iter().filter(|view| view.machine == machine);
        let own = views.flat_map(|view| &view.containers).find(|own| own.task == task);
        let is_paused = own.is_some_and(|own| own.status == ContainerStatusWord::Paused);
        if is_paused { Cause::Paused } else { Cause::ContainerGone }
    }

    /// The services of the swarm in which a node is.
    pub(super) fn services_of(&self, node: &Node) -> impl Iterator<Item = &ServiceView> {
        let own = node.swarm_id();
        let swarms = self.view.swarm.iter();
        swarms
            .filter(move |swarm| swarm.cluster.as_ref().map(|cluster| cluster.id) == own)
            .flat_map(|swarm| &swarm.services)
    }

    /// Why a node knows no task of a service.
    fn why_unknown_to_node(&self, view: &ServiceView) -> Cause {
        let mut tasks = self.view.swarm.iter().flat_map(|swarm| &swarm.tasks);
        let has_task = tasks.any(|task| {
            task.service_id == Some(view.service.id)
                && [task.status.state, task.desired_state] == [TaskState::Running; 2]
                && self.nodes().any(|node| node.is_powered() && node.running(task.id).is_some())
        });
        let name = view.service.spec.annotations.name.clone();
        if has_task { Cause::NotAnnounced(name) } else { Cause::NoTasks(name) }
    }

    /// Why a name or an address means nothing to a container of `node`, which acts, although
    /// something in the lab has it.
    pub(crate) fn why_unknown(
        &self,
        node: &Node,
        caller: ContainerId,
        host: &str,
    ) -> Option<Cause> {
        let own = node.engine().addresses_of(caller);
        let is_on = |network: &str| {
            !node.engine().is_ingress(network) && own.iter().any(|(on, _)| on == network)
        };
        let host = host.strip_prefix("tasks.").unwrap_or(host);
        let mut elsewhere = None;
        for other in self.nodes().chain([node]).filter(|other| other.is_powered()) {
            for ((owner, _, network), record) in &other.mesh().records {
                if *owner != other.machine() || record.disabled || !answers_to(record, host) {
                    continue;
                }
                let party = party_of_record(*owner, record);
                if other.mesh().network_name(*network).is_some_and(is_on) {
                    return Some(Cause::NotAnnounced(party.name));
                }
                elsewhere = Some(party);
            }
        }
        if let Some(party) = elsewhere {
            return Some(Cause::NoCommonNetwork(party));
        }
        if let Some((container, _)) = node.engine().container_at(host) {
            return Some(Cause::NoCommonNetwork(party_of(node, container)));
        }
        for other in [node].into_iter().chain(self.nodes()).filter(|other| other.is_powered()) {
            let all = other.engine().summaries();
            let Some(found) = all.iter().find(|container| is_called(container, host)) else {
                continue;
            };
            let party = party_of(other, found.id);
            let is_near = other.machine() == node.machine();
            match found.networks.iter().find(|network| is_on(network)).map(String::as_str) {
                Some("bridge") if is_near => return Some(Cause::DefaultBridge(party)),
                Some("bridge") | None => return Some(Cause::NoCommonNetwork(party)),
                Some(_) => {}
            }
        }
        let service = self.services_of(node).find(|view| {
            let spec = &view.service.spec;
            let mut aliases = spec.task.networks.iter().flat_map(|network| &network.aliases);
            spec.annotations.name == host || aliases.any(|alias| alias == host)
        });
        service.map(|service| self.why_unknown_to_node(service))
    }
}

pub(crate) fn answers_to(record: &EndpointRecord, host: &str) -> bool {
    let own = [&record.service_name, &record.task_name, bare(&record.ip), bare(&record.vip)];
    let aliases = record.aliases.iter().chain(&record.task_aliases).map(String::as_str);
    own.into_iter().chain(aliases).any(|name| name.eq_ignore_ascii_case(host))
}

/// Whether a running container, or its service, has that name.
pub(crate) fn is_called(container: &ContainerSummary, name: &str) -> bool {
    let labels = ["com.docker.compose.service", "com.docker.swarm.service.name"];
    let services = labels.into_iter().filter_map(|label| container.labels.get(label));
    container.state.status == ContainerStatusWord::Running
        && container.names.iter().chain(services).any(|own| own.trim_start_matches('/') == name)
}

/// `web.2` for the container `web.2.ID`. A global task has its node's id in the slot's place.
fn short_name(container: &str, service: Option<&str>) -> String {
    let container = container.trim_start_matches('/');
    let Some(service) = service else { return container.to_owned() };
    match container.rsplit('.').nth(1).and_then(|slot| slot.parse::<u64>().ok()) {
        Some(slot) => format!("{service}.{slot}"),
        None => service.to_owned(),
    }
}

pub(crate) fn party_of(node: &Node, container: ContainerId) -> Party {
    let summary = node.engine().summary(container);
    let label = |key: &str| summary.as_ref()?.labels.get(key);
    let service = label("com.docker.swarm.service.name").cloned();
    let name = summary.as_ref().and_then(|summary| summary.names.first());
    Party {
        machine: node.machine(),
        name: name.map_or_else(|| container.short(), |name| short_name(name, service.as_deref())),
        service,
        task: label("com.docker.swarm.task.id").and_then(|id| TaskId::parse(id)),
        container: Some(container),
    }
}

pub(crate) fn party_of_record(machine: Machine, record: &EndpointRecord) -> Party {
    let service = record.service.map(|_| record.service_name.clone());
    let name = short_name(&record.task_name, service.as_deref());
    Party { machine, name, service, task: Some(record.task), container: None }
}

//! Finds the machine, service or container behind an address or a name.
//!
//! The search covers the whole swarm, so it also finds tasks that the caller's node does not know.

use crate::request::{answers_to, is_called, party_of, party_of_record};
use crate::request_trace::Party;
use crate::{Lab, Machine};
use api::{ContainerId, Task};
use manager::Store;
use node::Node;
use node::mesh::bare;

pub(crate) enum Holder {
    Machine(Machine),
    Service(String),
    /// A task or a plain container, with the name of the network.
    Container(Party, String),
}

impl Lab {
    /// The holder of an address, seen from `node`, which may be acting.
    pub(crate) fn holder_of(&self, node: &Node, address: &str) -> Option<Holder> {
        if let Some((container, network)) = node.engine().container_at(address) {
            return Some(Holder::Container(party_of(node, container), network));
        }
        if node.engine().is_bridge_address(address) {
            return Some(Holder::Machine(node.machine()));
        }
        if let Some(machine) = self.route(Some(node.machine()), address) {
            return Some(Holder::Machine(machine));
        }
        for other in self.fellows(node) {
            // The bridges of all machines use the same addresses.
            if let Some((container, network)) = other.engine().container_at(address)
                && other.engine().on_bridge(address).is_none()
            {
                return Some(Holder::Container(party_of(other, container), network));
            }
        }
        self.holder_in_store(node, address)
    }

    /// The nodes of a node's swarm. The node itself is among them even while it acts.
    pub(crate) fn fellows<'a>(&'a self, node: &'a Node) -> impl Iterator<Item = &'a Node> {
        let others = self.nodes().filter(|other| other.machine() != node.machine());
        let all = others.chain([node]);
        all.filter(|other| other.swarm_id().is_some() && other.swarm_id() == node.swarm_id())
    }

    /// The store has the virtual addresses, and those of tasks whose containers are gone.
    fn holder_in_store(&self, node: &Node, address: &str) -> Option<Holder> {
        let stores = self.fellows(node).filter_map(Node::manager).map(|manager| &manager.store);
        let store = stores.max_by_key(|store| store.index())?;
        for service in store.services() {
            let mut vips = service.endpoint.iter().flat_map(|own| own.virtual_ips.iter());
            if vips.any(|vip| bare(&vip.addr) == address) {
                return Some(Holder::Service(service.spec.annotations.name.clone()));
            }
        }
        let tasks = store.tasks().filter(|task| task.service_id.is_some());
        let holders = tasks.filter_map(|task| Some((task, network_with(store, task, address)?)));
        let (task, network) = holders.max_by_key(|(task, _)| task.meta.created_at)?;
        let service = task.service_annotations.name.clone();
        let party = Party {
            machine: self.view.machine_of(task.node_id?)?.machine,
            name: if task.slot == 0 { service.clone() } else { format!("{service}.{}", task.slot) },
            service: Some(service),
            task: Some(task.id),
            container: None,
        };
        Some(Holder::Container(party, network))
    }

    /// The holder of a name on a container's own networks. No name server is asked, since that
    /// would take a random draw.
    pub(crate) fn holder_of_name(
        &self,
        node: &Node,
        caller: ContainerId,
        name: &str,
    ) -> Option<Holder> {
        if let Some((party, network)) = self.endpoint_called(node, caller, name) {
            return Some(
                party.service.clone().map_or(Holder::Container(party, network), Holder::Service),
            );
        }
        let containers = node.engine().summaries();
        for (network, _) in node.engine().addresses_of(caller) {
            let mut neighbours = containers.iter().filter(|own| own.networks.contains(&network));
            if let Some(found) = neighbours.find(|container| is_called(container, name)) {
                return Some(Holder::Container(party_of(node, found.id), network));
            }
        }
        self.machine(name).map(Holder::Machine)
    }

    /// A task that answers to a name or an address on one of a container's overlays, and that
    /// overlay.
    pub(crate) fn endpoint_called(
        &self,
        node: &Node,
        caller: ContainerId,
        host: &str,
    ) -> Option<(Party, String)> {
        let host = host.strip_prefix("tasks.").unwrap_or(host);
        for other in self.fellows(node) {
            for ((owner, _, network), record) in &other.mesh().records {
                if *owner == other.machine()
                    && !record.disabled
                    && answers_to(record, host)
                    && let Some(network) = other.mesh().network_name(*network)
                    && address_on(node, caller, network).is_some()
                {
                    return Some((party_of_record(*owner, record), network.to_owned()));
                }
            }
        }
        None
    }
}

/// A container's address on a network over which it can call others, which ingress is not.
pub(crate) fn address_on(node: &Node, container: ContainerId, network: &str) -> Option<String> {
    let mut all = node.engine().addresses_of(container).into_iter();
    let (_, address) = all.find(|(name, _)| name == network && !node.engine().is_ingress(name))?;
    Some(bare(&address).to_owned())
}

/// The name of the network on which a task has an address.
fn network_with(store: &Store, task: &Task, address: &str) -> Option<String> {
    let mut attachments = task.networks.iter();
    let found = attachments.find(|own| own.addresses.iter().any(|cidr| bare(cidr) == address))?;
    Some(store.network(found.network)?.spec.annotations.name.clone())
}

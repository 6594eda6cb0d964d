//! What objects need of the allocator, and whether they have it.

use super::ports;
use crate::Store;
use api::{EndpointMode, NetworkId, Node, NodeId, PublishMode, Service, Task, TaskState};
use std::collections::BTreeSet;

/// Neither runs nor is wanted to.
pub(super) fn is_dead(task: &Task) -> bool {
    task.desired_state > TaskState::Running && task.status.state > TaskState::Running
}

/// Whether the service publishes through the routing mesh.
pub(crate) fn needs_ingress(service: &Service) -> bool {
    let ports = &service.spec.endpoint.ports;
    ports.iter().any(|port| port.publish_mode == PublishMode::Ingress)
}

/// Networks on which the service has a virtual address. It is empty on a network that each node
/// makes for itself.
pub(super) fn virtual_networks(store: &Store, service: &Service) -> Vec<NetworkId> {
    if service.spec.endpoint.mode == EndpointMode::Dnsrr {
        return Vec::new();
    }
    let ingress = store.ingress().filter(|_| needs_ingress(service)).map(|network| network.id);
    let mut wanted: Vec<NetworkId> = ingress.into_iter().collect();
    for config in &service.spec.task.networks {
        let network = NetworkId::parse(&config.target).and_then(|id| store.network(id));
        if let Some(network) = network
            && !wanted.contains(&network.id)
        {
            wanted.push(network.id);
        }
    }
    wanted
}

/// A service that publishes nothing and has no address needs no endpoint (SwarmKit
/// `cnmallocator.IsServiceAllocated`).
pub(super) fn is_service_allocated(service: &Service, wanted: &[NetworkId]) -> bool {
    let none_needed = wanted.is_empty() && service.spec.endpoint.ports.is_empty();
    service.endpoint.as_ref().map_or(none_needed, |endpoint| {
        endpoint.spec == service.spec.endpoint
            && ports::satisfied(&service.spec.endpoint.ports, &endpoint.ports)
            && endpoint.virtual_ips.len() == wanted.len()
            && endpoint.virtual_ips.iter().all(|vip| wanted.contains(&vip.network))
    })
}

/// Whether a node has no address on the swarm's ingress network.
pub(super) fn lacks_ingress(store: &Store, node: NodeId) -> bool {
    let Some((ingress, node)) = store.ingress().zip(store.node(node)) else { return false };
    node.attachments.iter().all(|attachment| attachment.network != ingress.id)
}

pub(super) fn networks_of_node(store: &Store, node: &Node) -> BTreeSet<NetworkId> {
    let mut wanted: BTreeSet<NetworkId> = BTreeSet::new();
    for task in store.unspent_tasks_of_node(node.id).filter(|task| !is_dead(task)) {
        for attachment in &task.networks {
            if !attachment.addresses.is_empty() {
                wanted.insert(attachment.network);
            }
        }
    }
    wanted.extend(store.ingress().map(|network| network.id));
    wanted
}

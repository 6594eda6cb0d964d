//! The routing mesh and names on overlay networks: what a node knows by gossip, and its rings
//! (libnetwork; recorded in the mesh recordings).
//!
//! | | |
//! |---|---|
//! | runs on | every node of a swarm |
//! | libnetwork | `networkdb`, `service_linux.go`, `resolver.go` |
//! | `ring`, `gossip` | one IPVS service; what nodes tell each other of endpoints |
//! | `names` | the tasks and containers behind a name or an address |
//!
//! **Invariant:** a node's rings hold only what its own gossip told it; they may be wrong, and a
//! request then fails as it does with a real swarm.
//!
//! **Left out:** how memberlist spreads the news of its members. A node knows the peers that it
//! hears, and the silent ones that it has not given up yet.

mod gossip;
mod names;
mod ring;

pub use names::{Owner, bare};
pub use ring::Ring;

use crate::Machine;
use api::{NetworkId, NodeId, Protocol, ServiceId, TaskId, Timestamp};
use engine::EndpointRecord;
use litemap::LiteMap;
use std::collections::{BTreeMap, BTreeSet};
use support::Derived;

/// The mark of a node's first ring (libnetwork `service_common.go`).
const FIRST_MARK: u32 = 256;

/// Another node, as gossip tells of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Neighbour {
    /// Its id in the swarm.
    pub node: NodeId,
    /// Its address, without a port.
    pub addr: String,
}

/// A peer that does not answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Silent {
    pub(crate) since: Timestamp,
    /// It was silent for too long, and its records were dropped.
    pub(crate) given_up: bool,
    pub(crate) neighbour: Option<Neighbour>,
}

/// The endpoints of all nodes, as one node knows them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Mesh {
    /// Endpoint records by owner, task and network.
    pub records: LiteMap<(Machine, TaskId, NetworkId), EndpointRecord>,
    /// IPVS: one ring per network and service.
    pub rings: LiteMap<(NetworkId, ServiceId), Ring>,
    /// Peers that do not answer.
    pub(crate) silent: LiteMap<Machine, Silent>,
    /// When the last record sent to each peer arrives. Later records must not overtake it.
    pub on_the_way: LiteMap<Machine, Timestamp>,
    /// Names of the swarm's networks that were assigned to this node.
    pub(crate) networks: BTreeMap<NetworkId, String>,
    /// The ingress networks among them on which the node has no address, and so opens no port.
    unjoined: Vec<NetworkId>,
    /// Firewall marks given so far.
    marks: u32,
    /// Grows with every change of records and rings, so that the view knows when to read them
    /// again.
    pub changes: Derived<u64>,
}

impl Mesh {
    /// Takes a record in.
    pub(crate) fn learn(&mut self, owner: Machine, record: &EndpointRecord) {
        *self.changes += 1;
        let key = (owner, record.task, record.network);
        if record.removed {
            self.records.remove(&key);
        } else {
            self.records.insert(key, record.clone());
        }
        if let Some(service) = record.service {
            let ring = self.rings.entry((record.network, service)).or_default();
            if record.removed || record.disabled {
                ring.remove(record.task);
            } else {
                ring.join(record.task);
            }
            let of_ring = |other: &EndpointRecord| {
                (other.network, other.service) == (record.network, record.service)
            };
            if ring.is_empty() && !self.records.values().any(of_ring) {
                self.rings.remove(&(record.network, service));
            }
            self.mark_rings();
        }
    }

    /// Notes that this node uses a network of the swarm from now on.
    pub(crate) fn use_network(&mut self, id: NetworkId, name: &str) {
        self.networks.insert(id, name.to_owned());
        self.mark_rings();
    }

    /// Gives each new ring of this node's networks the next firewall mark
    /// (libnetwork `service_common.go`, `fwMarkCtr`).
    fn mark_rings(&mut self) {
        for ((network, _), ring) in &mut self.rings {
            if ring.mark == 0 && self.networks.contains_key(network) {
                ring.mark = FIRST_MARK + self.marks;
                self.marks += 1;
            }
        }
    }

    /// Replaces all records of a peer.
    pub(crate) fn learn_all(&mut self, owner: Machine, records: &[EndpointRecord]) {
        let gone: Vec<EndpointRecord> = self
            .own(owner)
            .into_iter()
            .filter(|old| !records.iter().any(|r| (r.task, r.network) == (old.task, old.network)))
            .map(|record| EndpointRecord { removed: true, ..record })
            .collect();
        for record in gone.iter().chain(records) {
            self.learn(owner, record);
        }
    }

    /// Drops all records of a peer.
    pub(crate) fn forget(&mut self, owner: Machine) {
        self.learn_all(owner, &[]);
    }

    /// All records of one node.
    pub(crate) fn own(&self, owner: Machine) -> Vec<EndpointRecord> {
        self.records.iter().filter(|((of, ..), _)| *of == owner).map(|(_, r)| r.clone()).collect()
    }

    /// Ports that the mesh listens on, with the service and its network.
    pub fn ports(&self) -> BTreeMap<(u16, Protocol), (NetworkId, ServiceId)> {
        let mut out = BTreeMap::new();
        for ((_, _, network), record) in self.records.iter().filter(|(_, r)| !r.disabled) {
            let Some(service) = record.service.filter(|_| !self.unjoined.contains(network)) else {
                continue;
            };
            for port in &record.ports {
                out.insert((port.published_port, port.protocol), (*network, service));
            }
        }
        out
    }

    /// The name of the ingress network on which a port is published, if the node has not joined it.
    #[must_use]
    pub fn unjoined_network_of(&self, port: u16) -> Option<&str> {
        let mut records = self.records.values();
        let record = records.find(|record| {
            self.unjoined.contains(&record.network)
                && record.ports.iter().any(|own| own.published_port == port)
        })?;
        self.network_name(record.network)
    }

    /// The ports of [`Self::ports`] alone, which the engine must keep from containers.
    pub(crate) fn port_set(&self) -> BTreeSet<(u16, Protocol)> {
        self.ports().into_keys().collect()
    }

    /// Takes the next destination of a ring.
    pub(crate) fn turn(&mut self, ring: (NetworkId, ServiceId)) -> Option<TaskId> {
        *self.changes += 1;
        self.rings.get_mut(&ring).and_then(Ring::turn)
    }

    /// The name of a network that this node uses.
    #[must_use]
    pub fn network_name(&self, network: NetworkId) -> Option<&str> {
        self.networks.get(&network).map(String::as_str)
    }

    /// A task's record on a network, with its owner.
    #[must_use]
    pub fn record(&self, task: TaskId, network: NetworkId) -> Option<(Machine, &EndpointRecord)> {
        self.records
            .iter()
            .find(|((_, t, n), _)| *t == task && *n == network)
            .map(|((owner, ..), record)| (*owner, record))
    }
}

#[cfg(test)]
mod tests;

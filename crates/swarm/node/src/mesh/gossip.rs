//! Gossip: which nodes hear of a task's endpoint, and when a silent node is given up (libnetwork
//! `networkdb`, memberlist).

use crate::mesh::Silent;
use crate::wire::Wire;
use crate::{Machine, Node, NodeContext, Reach, Timer};
use api::Timestamp;
use engine::{Agent, EndpointRecord};
use std::collections::BTreeSet;
use support::Rc;

/// A node that still hears other peers gives a silent one up after this time.
const GIVE_UP_US: u64 = 5_000_000;
/// The time for a peer whose machine answers while its daemon is dead.
const GIVE_UP_DEAD_US: u64 = 6_000_000;
/// The time for a node that hears no peer at all.
const GIVE_UP_ALONE_US: u64 = 30_000_000;
/// A peer whose cable is back is noticed after this time.
const FOUND_US: u64 = 2_500_000;

impl Node {
    /// The other machines of this node's swarm.
    pub(crate) fn gossip_peers(&self, cx: &dyn NodeContext) -> Vec<Machine> {
        self.swarm_id().map(|swarm| cx.members(swarm)).unwrap_or_default()
    }

    /// Whether this node or a peer is a manager that was restored on another machine. Nobody
    /// finds it, because gossip is joined at the old address (moby `getRemoteAddressList`).
    pub(crate) fn has_moved_manager(&self, cx: &dyn NodeContext, peer: Machine) -> bool {
        let Some(swarm) = &self.swarm else { return false };
        let pair = [(self.machine, self.node_id()), (peer, cx.neighbour(peer).map(|it| it.node))];
        swarm.managers.iter().any(|(id, addr)| {
            let Some((machine, _)) = pair.iter().find(|(_, own)| *own == Some(*id)) else {
                return false;
            };
            cx.look_up(crate::host_of(addr)).is_some_and(|(owner, _)| owner != *machine)
        })
    }

    /// Spreads the agent's changed endpoints: to this node's tables at once, to the others by
    /// gossip.
    pub(crate) fn gossip(&mut self, cx: &mut dyn NodeContext, records: Vec<EndpointRecord>) {
        self.learn(self.machine, &records);
        let records = Rc::new(records);
        for peer in self.gossip_peers(cx) {
            self.spread(cx, peer, Wire::Gossip { records: Rc::clone(&records) });
        }
    }

    /// Takes this node's tasks out of all rings. A restarted agent has forgotten them.
    pub(crate) fn withdraw_endpoints(&mut self, cx: &mut dyn NodeContext) {
        let own = self.mesh.own(self.machine).into_iter().filter(|own| own.service.is_some());
        let removed = Vec::from_iter(own.map(|own| EndpointRecord { removed: true, ..own }));
        if !removed.is_empty() {
            self.gossip(cx, removed);
        }
    }

    fn spread(&mut self, cx: &mut dyn NodeContext, to: Machine, wire: Wire) {
        if self.hears(cx, to) {
            let last = self.mesh.on_the_way.get(&to).copied().unwrap_or_default();
            let at = cx.gossip(to, last, wire);
            self.mesh_mut().on_the_way.insert(to, at);
        }
    }

    /// Whether a peer was silent for so long that its records were dropped.
    fn has_given_up(&self, peer: Machine) -> bool {
        self.mesh.silent.get(&peer).is_some_and(|silent| silent.given_up)
    }

    fn update_ports(&mut self) {
        let ports = self.mesh.port_set();
        self.engine.set_ingress_ports(ports);
    }

    /// Opens or closes the mesh's ports, if the node has joined or left an ingress network.
    pub(crate) fn follow_ingress(&mut self) {
        let agent = self.swarm.iter().flat_map(|swarm| &swarm.agent);
        let unjoined = Vec::from_iter(agent.flat_map(Agent::unjoined_ingress));
        if unjoined != self.mesh.unjoined {
            let mesh = self.mesh_mut();
            mesh.unjoined = unjoined;
            *mesh.changes += 1;
            self.update_ports();
        }
    }

    /// Stops ignoring a machine that has left while it was silent, and has joined as another node.
    pub fn neighbour_joins(&mut self, peer: Machine) {
        if self.mesh.silent.contains_key(&peer) {
            self.neighbour_leaves(peer);
        }
    }

    /// Takes in endpoint records of a peer or of this node.
    pub(crate) fn learn(&mut self, owner: Machine, records: &[EndpointRecord]) {
        if self.has_given_up(owner) {
            return;
        }
        for record in records {
            self.mesh_mut().learn(owner, record);
        }
        self.update_ports();
    }

    /// Replaces all records of a peer.
    pub(crate) fn learn_all(&mut self, owner: Machine, records: &[EndpointRecord]) {
        if !self.has_given_up(owner) {
            self.mesh_mut().learn_all(owner, records);
            self.update_ports();
        }
    }

    /// Forgets a peer that has left the swarm.
    pub(crate) fn neighbour_leaves(&mut self, peer: Machine) {
        self.mesh_mut().forget(peer);
        self.mesh_mut().silent.remove(&peer);
        self.update_ports();
    }

    /// Whether the node has endpoints of its own, which others want to hear of.
    #[must_use]
    pub fn has_endpoints(&self) -> bool {
        self.mesh.records.keys().any(|(owner, ..)| *owner == self.machine)
    }

    /// Sends all of this node's records to a peer.
    pub fn tell_all(&mut self, cx: &mut dyn NodeContext, to: Machine) {
        let records = Rc::new(self.mesh.own(self.machine));
        self.spread(cx, to, Wire::GossipAll { records });
    }

    /// Asks all peers for their records, because a daemon starts with empty tables.
    pub fn gossip_start(&self, cx: &mut dyn NodeContext) {
        for peer in self.gossip_peers(cx) {
            self.after(cx, FOUND_US, Timer::PeerFound { peer });
        }
    }

    /// Tells the peers in reach that this node leaves the swarm.
    pub(crate) fn gossip_leave(&mut self, cx: &mut dyn NodeContext) {
        for peer in self.gossip_peers(cx) {
            if cx.reach(peer) == Reach::Daemon && !cx.drops_gossip(peer) {
                self.transmit(cx, peer, Wire::GossipLeave);
            }
        }
    }

    /// Finds out, after a fault, which peers have fallen silent and which are heard again.
    pub fn check_gossip(&mut self, cx: &mut dyn NodeContext) {
        if !self.gossips() {
            return;
        }
        let now = cx.now();
        let peers = self.gossip_peers(cx);
        // A node that was out of reach has not heard these peers leave.
        let owners = BTreeSet::from_iter(self.mesh.records.keys().map(|(owner, ..)| *owner));
        for owner in owners {
            let is_known = peers.contains(&owner) || self.mesh.silent.contains_key(&owner);
            if owner != self.machine && !is_known {
                self.neighbour_leaves(owner);
            }
        }
        let alone = peers.iter().all(|peer| cx.reach(*peer) != Reach::Daemon);
        for peer in peers {
            let reach = if cx.drops_gossip(peer) { Reach::Nothing } else { cx.reach(peer) };
            let given_up = self.mesh.silent.get(&peer).map(|silent| silent.given_up);
            match (reach == Reach::Daemon, given_up) {
                (false, None) => {
                    let wait = match reach {
                        _ if alone => GIVE_UP_ALONE_US,
                        Reach::Nothing => GIVE_UP_US,
                        Reach::Frozen | Reach::Kernel | Reach::Daemon => GIVE_UP_DEAD_US,
                    };
                    let neighbour = cx.neighbour(peer);
                    let silent = Silent { since: now, given_up: false, neighbour };
                    self.mesh_mut().silent.insert(peer, silent);
                    self.after(cx, wait, Timer::PeerLost { peer, since: now });
                }
                (true, Some(given_up)) => {
                    // Gossip of the meantime is lost, so the two nodes exchange all their records
                    // again.
                    self.after(cx, FOUND_US, Timer::PeerFound { peer });
                    if !given_up {
                        self.mesh_mut().silent.remove(&peer);
                    }
                }
                (true, None) | (false, Some(_)) => {}
            }
        }
    }

    /// Gives up a peer that has been silent for too long.
    pub(crate) fn peer_lost(&mut self, cx: &mut dyn NodeContext, peer: Machine, since: Timestamp) {
        if !self.engine.is_up() || self.hears(cx, peer) {
            return;
        }
        let silent = self.mesh_mut().silent.get_mut(&peer);
        let Some(silent) = silent.filter(|silent| silent.since == since) else { return };
        silent.given_up = true;
        self.mesh_mut().forget(peer);
        self.update_ports();
    }

    /// Exchanges all records with a peer that is heard for the first time or again.
    pub(crate) fn peer_found(&mut self, cx: &mut dyn NodeContext, peer: Machine) {
        if self.hears(cx, peer) {
            self.mesh_mut().silent.remove(&peer);
            self.tell_all(cx, peer);
            self.transmit(cx, peer, Wire::GossipAsk);
        }
    }
}

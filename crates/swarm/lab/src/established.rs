//! Connections that were open when `ufw` last changed. Its rules only judge new ones, so a swarm
//! with a missing rule looks healthy until one end restarts.
//!
//! The overlay's packets are never spared: each inner connection has a UDP flow of its own.

use crate::{Lab, Machine};
use node::Node;

/// The purpose of a long-lived connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Purpose {
    /// A worker's session with a manager.
    Session,
    /// Raft, and the calls that a manager passes on.
    Raft,
    Gossip,
    Nfs,
}

/// A connection that the firewall of `to` lets through, whatever its rules say.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Established {
    pub(crate) from: Machine,
    pub(crate) to: Machine,
    pub(crate) purpose: Purpose,
}

impl Lab {
    /// Records the connections that are open to a machine whose rules are about to change.
    pub(crate) fn record_established(&mut self, to: Machine) {
        let mut open = Vec::new();
        for from in self.all().filter(|from| *from != to) {
            let all = [Purpose::Session, Purpose::Raft, Purpose::Gossip, Purpose::Nfs]
                .map(|purpose| Established { from, to, purpose });
            open.extend(all.into_iter().filter(|connection| self.is_connected_now(*connection)));
        }
        self.established.retain(|connection| connection.to != to);
        self.established.extend(open);
    }

    fn is_connected_now(&self, Established { from, to, purpose }: Established) -> bool {
        let Some((client, server)) = self.at(from).zip(self.at(to)) else { return false };
        let are_peers =
            client.runs_node() && server.runs_node() && client.swarm_id() == server.swarm_id();
        let is_manager = |node: &Node| node.manager().is_some_and(|own| own.raft.is_some());
        match purpose {
            Purpose::Session => {
                are_peers && client.agent_via() == Some(to) && !self.drops_calls(from, to)
            }
            Purpose::Raft => {
                are_peers && is_manager(client) && is_manager(server) && !self.drops_calls(from, to)
            }
            Purpose::Gossip => are_peers && !self.drops_gossip(from, to),
            Purpose::Nfs => self.has_working_mount(client, to),
        }
    }

    pub(crate) fn is_established(&self, from: Machine, to: Machine, purpose: Purpose) -> bool {
        self.established.contains(&Established { from, to, purpose })
    }

    /// Forgets the connections of a daemon that has ended, or of a node that it has replaced.
    pub(crate) fn close_daemon_connections(&mut self, machine: Machine) {
        self.established.retain(|it| it.purpose == Purpose::Nfs || !it.involves(machine));
    }

    /// Forgets the connections of a machine that has lost its power.
    pub(crate) fn close_all_connections(&mut self, machine: Machine) {
        self.established.retain(|connection| !connection.involves(machine));
    }

    /// Forgets a worker's connection, since each new session dials again.
    pub(crate) fn close_session_connection(&mut self, worker: Machine) {
        self.established.retain(|it| (it.from, it.purpose) != (worker, Purpose::Session));
    }
}

impl Established {
    fn involves(&self, machine: Machine) -> bool {
        self.from == machine || self.to == machine
    }
}

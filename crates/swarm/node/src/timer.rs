//! What a node has to do at a later instant.

use crate::Machine;
use crate::wire::Rpc;
use api::Timestamp;

/// A timer of a node, named by what is to be done when it rings.
#[derive(Clone, Debug, PartialEq)]
pub enum Timer {
    /// Raft's clock ticks.
    Tick,
    /// A waiting control call looks for a leader again.
    Retry { rpc: Rpc },
    /// The deadline of a question has passed.
    Deadline { rpc: Rpc },
    /// A join, init or leave goes on.
    Swarm(SwarmStep),
    /// Gossip gives up a neighbour that has been silent from `since` on.
    PeerLost { peer: Machine, since: Timestamp },
    /// Gossip hears a neighbour again.
    PeerFound { peer: Machine },
    /// dockerd begins to answer.
    DaemonUp,
}

/// A timer of joining, leaving, certificates or raft's connections.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SwarmStep {
    /// Ask (again) for a certificate.
    Certificate,
    /// Give the join up as failed.
    JoinFailed,
    /// The client of a join has waited its twenty seconds.
    JoinTimeout,
    /// Ask (again) to be let into raft.
    JoinRaft,
    /// Ask (again) for a certificate in the new role.
    Renew,
    /// The time for renewing the certificate has come.
    RenewInTime,
    /// A node that raft removed, and that still has the role of a manager, joins as a new member.
    Rejoin,
    /// The node has stopped, so the daemon forgets it.
    Left,
    /// The daemon has waited long enough for its node.
    Open,
    /// TCP sends again what this member of raft has not acknowledged.
    Resend(u64),
    /// A demoted leader has waited long enough for its last calls.
    ManagerStops,
}

//! What travels between the daemons of two machines.
//!
//! For each message the compiler asks what it and its loss lead to (`arrive.rs`), and how long its
//! sender waits (the lab's `step.rs`). It does not ask about `is_tls`, `is_call`, `is_datagram` and
//! `between_managers`, so read those.

use crate::Machine;
use api::dispatch::{LogLine, ToAgent, ToDispatcher};
use api::{
    ApiError, ControlRequest, ControlResponse, JoinRequest, JoinResponse, NodeId, StoreAction,
    Timestamp,
};
use engine::EndpointRecord;
use manager::Store;
use support::Rc;

/// One entry of the replicated log: a transaction of the leader.
#[derive(Clone, Debug, PartialEq)]
pub struct Command {
    /// The leader's number for it.
    pub proposal: u64,
    /// The member that proposed it and its term, because each leader numbers its proposals anew.
    pub by: (u64, u64),
    /// The leader's clock.
    pub at: Timestamp,
    /// The changes, shared by every replica.
    pub actions: Vec<StoreAction>,
}

/// Raft with this crate's log entries and snapshots.
pub type Raft = raft::Raft<Command, Store>;
/// A message between members of raft.
pub type RaftMessage = raft::Message<Command, Store>;

/// Names an outstanding question of one machine to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rpc(pub u64);

/// Why a question got no answer from the machine that was asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    /// Nobody listens there.
    Refused,
    /// Nothing came back in time.
    Silent,
    /// The machine listens, but does not lead and knows no leader to pass the call to.
    NotLeader,
}

/// A message from one machine's daemon to another's.
#[derive(Clone, Debug, PartialEq)]
pub enum Wire {
    /// A message between members of raft. `node` is the sender's node, by its certificate. With
    /// `answer` the sender asks for a receipt.
    Raft { from: u64, to: u64, node: Option<NodeId>, answer: bool, message: Box<RaftMessage> },
    /// The receipt of a member for a message of raft. `snapshot` says that the message was one, for
    /// which raft waits.
    RaftArrived { member: u64, snapshot: bool },
    /// Tells a member that it was removed from raft.
    RaftRemoved { to: u64 },
    /// Asks for the address of the member `to`. The asking manager must answer that member with
    /// `message`, and its own log does not have the member yet.
    ResolveAddress { from: u64, to: u64, message: Box<RaftMessage> },
    /// The answer to [`Self::ResolveAddress`], which brings the message back.
    Address { addr: String, from: u64, to: u64, message: Box<RaftMessage> },
    /// A message of the agent on the machine `agent`. `addr` is its address, told only with a new
    /// session. `proxied` says that a manager has passed the message on.
    Dispatch { agent: Machine, addr: String, proxied: bool, message: Box<ToDispatcher> },
    /// A message of the dispatcher for the agent on a machine, if that machine is still `node`.
    Agent { agent: Machine, node: NodeId, message: Box<ToAgent> },
    /// Tells an agent that its connection through the sender is gone.
    AgentGone { agent: Machine },
    /// A call of the control API for the leader.
    Control { rpc: Rpc, origin: Machine, request: Box<ControlRequest> },
    /// The answer to [`Self::Control`].
    ControlAnswer { rpc: Rpc, answer: Result<Box<ControlResponse>, ApiError> },
    /// The sender does not lead, so it cannot answer that call.
    NotLeader { rpc: Rpc },
    /// A call of the certificate authority or for membership of raft.
    Join { rpc: Rpc, origin: Machine, proxied: bool, request: Box<JoinRequest> },
    /// The answer to [`Self::Join`]. A certificate comes with the list of managers.
    JoinAnswer {
        rpc: Rpc,
        answer: Result<Box<JoinResponse>, ApiError>,
        managers: Vec<(NodeId, String)>,
    },
    /// Log lines for a control call that subscribed. The last message says how the stream ended.
    Logs { rpc: Rpc, lines: Vec<LogLine>, end: Option<Result<(), ApiError>> },
    /// Asks whether the leader still has this subscription, as TCP's keepalive does.
    StillThere { rpc: Rpc, origin: Machine },
    /// The answer to [`Self::StillThere`]: the subscription lives.
    Here { rpc: Rpc },
    /// Gossip: endpoint records of the sender, in the order in which they were made.
    Gossip { records: Rc<Vec<EndpointRecord>> },
    /// Gossip: all records of the sender, which replace those that were known of it.
    GossipAll { records: Rc<Vec<EndpointRecord>> },
    /// Gossip: the sender asks for all records of the receiver.
    GossipAsk,
    /// Gossip: the sender leaves the swarm.
    GossipLeave,
}

impl Wire {
    /// Whether both ends show their certificates for it, as for everything but gossip.
    #[must_use]
    pub const fn is_tls(&self) -> bool {
        !matches!(self, Self::GossipAsk) && !self.is_datagram()
    }

    /// Whether it goes to the port on which a manager listens. Answers go to the caller's port.
    #[must_use]
    pub const fn is_call(&self) -> bool {
        matches!(
            self,
            Self::Raft { .. }
                | Self::ResolveAddress { .. }
                | Self::Dispatch { .. }
                | Self::Control { .. }
                | Self::Join { .. }
                | Self::StillThere { .. }
        )
    }

    /// Whether it is an agent's request for a session, which comes on a new connection.
    #[must_use]
    pub fn opens_session(&self) -> bool {
        matches!(self, Self::Dispatch { proxied: false, message, .. }
            if matches!(**message, ToDispatcher::Session { .. }))
    }

    /// Whether it is sent only once, even if it is lost.
    #[must_use]
    pub const fn is_datagram(&self) -> bool {
        matches!(self, Self::Gossip { .. } | Self::GossipAll { .. } | Self::GossipLeave)
    }

    /// Whether it is a call that shares raft's connection between two managers.
    #[must_use]
    pub(crate) const fn between_managers(&self) -> bool {
        matches!(
            self,
            Self::Control { .. }
                | Self::Dispatch { proxied: true, .. }
                | Self::Join { proxied: true, .. }
        )
    }
}

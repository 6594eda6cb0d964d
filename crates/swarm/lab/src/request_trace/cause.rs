//! Where a request failed, and why.

use super::{Leg, Party};
use crate::Machine;

/// The failure of one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// Where it happened.
    pub place: FailureSite,
    /// Why it happened.
    pub cause: Cause,
}

/// What an onlooker of all machines can add to a [`Failure`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Detail {
    /// The request was sent to a task of another machine, to which its node knows no way.
    Stranded {
        /// The hop that it would have made.
        leg: Box<Leg>,
        /// The machine that keeps the two apart.
        edge: Machine,
        /// The fault between the two, unless only their gossip is missing.
        obstacle: Option<Cause>,
    },
    /// The name or the port would lead to this task, if the node had heard of it.
    Unheard(Party),
    /// The closed port is published for UDP.
    UdpOnly,
    /// The address is one of the ingress network, which has this name and carries only the
    /// connections of the routing mesh.
    OverIngress(String),
    /// The closed port is published on this ingress network, which the node has not joined yet.
    OutsideIngress(String),
}

/// The place of a failure, at the end of a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailureSite {
    /// At the look-up of the host's name.
    LookUp,
    /// On the last leg, whose station the request never reached.
    OnTheWay,
    /// At the last station. Without any leg, that is the caller.
    AtStation,
}

/// A firewall's rule that dropped a packet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Firewall {
    /// The machine that it guards.
    pub machine: Machine,
    /// The closed port.
    pub port: u16,
    /// It is the machine's own `ufw`, and not the provider's firewall in front of it.
    pub is_ufw: bool,
}

/// Why a request failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The caller's resolver does not know the name.
    UnknownName,
    /// Nothing that the caller can reach has this address.
    UnknownAddress(String),
    /// The host is on the internet, and the lab has no answer for it.
    LeavesTheLab,
    /// The name or the address is this container's, which shares no network with the caller.
    NoCommonNetwork(Party),
    /// The name is this container's, and both are on the default bridge, which has no names.
    DefaultBridge(Party),
    /// This service or container runs, and gossip has not told the node of it.
    NotAnnounced(String),
    /// This service has no task that takes requests.
    NoTasks(String),
    /// This machine has no power.
    MachineOff(Machine),
    /// This machine stands still.
    MachineFrozen(Machine),
    /// This machine's cable is out.
    Unplugged(Machine),
    /// The network is split, and this machine is on another side.
    Split(Machine),
    /// A firewall drops connections to the port that was called.
    Dropped(Firewall),
    /// A firewall refuses connections to the port that was called.
    FirewallRejected(Firewall),
    /// A firewall drops the overlay's packets between two nodes.
    OverlayDropped(Firewall),
    /// Nothing listens on the machine's port.
    PortClosed,
    /// The container no longer runs.
    ContainerGone,
    /// The container is paused.
    Paused,
    /// The container waits for the NFS server of this name or address.
    SilentShare(String),
    /// The container does not listen on that port. It listens on these.
    NotListening(Vec<u16>),
    /// The container's program listens only on `127.0.0.1`.
    LoopbackOnly,
    /// The server closed the connection without an answer.
    HungUp,
    /// The session's connection no longer exists.
    ConnectionLost,
    /// The server speaks no TLS, or its certificate was not accepted.
    BadTls,
    /// The server answered with this 5xx.
    ServerError(u16),
    /// The database refused the login or the statement.
    Rejected,
}

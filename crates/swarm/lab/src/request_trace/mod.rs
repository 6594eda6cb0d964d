//! The trace of a request: its caller, its path, its effects and its outcome.
//!
//! The network writes a trace as the request travels, and notes a failure where it happens. The
//! map, its captions, the checks and the rehearsal only read it.
//!
//! A server passes the trace's number on with its own calls, which so join the chain. The workbench
//! tells the lab which requests a person has sent, and only those traces outlive their replies.
//!
//! **Invariant:** the network never reads a trace to decide anything.
//!
//! **Left out:** pings, bare look-ups of names, and a container's requests to itself.

mod cause;
mod store;

pub use cause::{Cause, Detail, Failure, FailureSite, Firewall};
pub(crate) use store::Traces;
pub use store::{MAX_WATCHED, Occasion};

use crate::{Machine, RequestId};
use api::{ContainerId, TaskId, Timestamp};
use serde::{Deserialize, Serialize};

/// One request, with those that servers made in order to answer it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestTrace {
    /// The request's number.
    pub id: RequestId,
    /// What a person did to send it. Only the first request of a chain can have one.
    pub occasion: Option<Occasion>,
    /// Where it began.
    pub caller: Station,
    /// What the caller asked for.
    pub asked: Asked,
    /// The addresses that the host's name resolved to; the first one was called. There are none
    /// if the caller gave an address, or needed no look-up.
    pub resolved: Vec<String>,
    /// It travelled on the connection of an earlier request.
    pub is_reused: bool,
    /// Its hops, in order.
    pub legs: Vec<Leg>,
    /// The requests that its server made for it. Of several in a row to one address, the last.
    pub calls: Vec<RequestTrace>,
    /// How many more requests its server made for it.
    pub calls_left_out: u32,
    /// What went wrong. A lost request has its failure while its caller still waits.
    pub failure: Option<Failure>,
    /// What the lab knows of that failure beyond its cause.
    pub detail: Option<Detail>,
    /// The choice of its server, if that is a proxy.
    pub relay: Option<Relay>,
    /// The first bytes of the answer, if the request has an occasion.
    pub page: Vec<u8>,
    /// The lab's notes about that answer.
    pub notes: Vec<api::Note>,
    /// Its [`Seen::Silence`] has ended with "No route to host", before the caller gave up.
    pub has_no_route: bool,
    end: Option<Seen>,
    gives_up_at: Option<Timestamp>,
}

/// The address of a request, as its caller wrote it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Asked {
    pub scheme: Scheme,
    pub host: String,
    pub port: u16,
    pub path: String,
    /// The address alone would make the same request: a GET without TLS or another `Host`.
    pub is_plain: bool,
}

/// The protocol of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Scheme {
    /// HTTP.
    Http,
    /// HTTP over TLS.
    Https,
    /// A database's own protocol, or a bare connection.
    Tcp,
}

/// One hop, from the station before it. A station rewrites the addresses of the leg by which the
/// request came into those of the leg by which it leaves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leg {
    /// Where it leads.
    pub to: Station,
    /// The network that carries it.
    pub network: Network,
    /// The packet's source address.
    pub source: String,
    /// The packet's destination address.
    pub destination: String,
    /// The packet's destination port.
    pub port: u16,
}

/// The network of a hop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Network {
    /// The cables of the machines, and what lies beyond them.
    Cable,
    /// The hop stays in one machine's own network.
    Host,
    /// An overlay or a bridge, by its name.
    Docker(String),
}

/// A place that a request passes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Station {
    /// A computer outside the lab's machines.
    Outside,
    /// A program of a machine.
    Machine(Machine),
    /// A machine's port. The leg has its number.
    Port(Machine),
    /// A node's own balancer.
    Balancer(Balancer),
    /// A task or a plain container.
    Container(Party),
}

/// A node's balancer for one service, as a request met it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Balancer {
    /// The node.
    pub machine: Machine,
    /// The service's name.
    pub service: String,
    /// The service's virtual address.
    pub vip: String,
    /// The node's own address on that network, which the task sees as the sender.
    pub address: String,
    /// The tasks that take turns, in their order. Of a long ring, a part with the chosen one.
    pub turns: Vec<Party>,
    /// How many tasks the whole ring has.
    pub tasks: u32,
}

/// A proxy's rule and its servers, as a request met them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Relay {
    /// The proxy.
    pub proxy: Party,
    /// The rule's short form, such as `example.com/api` or `:80`.
    pub rule: String,
    /// The servers of that rule. None is chosen if all are down.
    pub backends: Vec<Backend>,
    /// How many servers the proxy had tried in vain before the chosen one.
    pub failed_tries: u32,
}

/// One server of a proxy's rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Backend {
    /// The proxy's own name for it, or else that of its task, service, container or machine.
    pub label: String,
    /// The request goes to it.
    pub is_chosen: bool,
    /// The proxy has taken it out of its turns.
    pub is_down: bool,
}

/// A task or a plain container.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Party {
    /// Its machine.
    pub machine: Machine,
    /// `web.2`, the name of a global service, or that of a container.
    pub name: String,
    /// Its service's name, if it is a task.
    pub service: Option<String>,
    /// Its task, if it is one.
    pub task: Option<TaskId>,
    /// Its container. A balancer knows only the task.
    pub container: Option<ContainerId>,
}

/// What a caller has seen of its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Seen {
    /// Nothing yet.
    Waiting,
    /// An answer of HTTP.
    Status(u16),
    /// A database answered, or a bare connection was made.
    Accepted,
    /// A database answered with an error.
    Rejected,
    /// The handshake of TLS failed.
    BadTls,
    /// The connection was refused.
    Refused,
    /// The connection was closed without an answer.
    Closed,
    /// Nothing came before the caller gave up.
    Silence,
    /// The name does not resolve.
    UnknownName,
}

impl Seen {
    /// Whether the request has ended badly. A 5xx is a failure, and a 4xx is an answer.
    #[must_use]
    pub const fn is_failure(self) -> bool {
        !matches!(self, Self::Waiting | Self::Accepted | Self::Status(..500))
    }
}

impl Station {
    /// The machine on which it is.
    #[must_use]
    pub const fn machine(&self) -> Option<Machine> {
        match self {
            Self::Outside => None,
            Self::Machine(machine)
            | Self::Port(machine)
            | Self::Balancer(Balancer { machine, .. })
            | Self::Container(Party { machine, .. }) => Some(*machine),
        }
    }

    /// The task or container, if it is one.
    #[must_use]
    pub const fn party(&self) -> Option<&Party> {
        if let Self::Container(party) = self { Some(party) } else { None }
    }
}

impl RequestTrace {
    pub(crate) const fn new(
        id: RequestId,
        caller: Station,
        asked: Asked,
        gives_up_at: Option<Timestamp>,
    ) -> Self {
        Self {
            id,
            occasion: None,
            caller,
            asked,
            resolved: Vec::new(),
            is_reused: false,
            legs: Vec::new(),
            calls: Vec::new(),
            calls_left_out: 0,
            failure: None,
            detail: None,
            relay: None,
            page: Vec::new(),
            notes: Vec::new(),
            has_no_route: false,
            end: None,
            gives_up_at,
        }
    }

    /// What the caller has seen by an instant.
    #[must_use]
    pub fn seen(&self, now: Timestamp) -> Seen {
        let has_given_up = self.gives_up_at.is_some_and(|at| at <= now);
        self.end.unwrap_or(if has_given_up { Seen::Silence } else { Seen::Waiting })
    }

    /// The station that it reached last, or was going to.
    #[must_use]
    pub fn last_station(&self) -> &Station {
        self.legs.last().map_or(&self.caller, |leg| &leg.to)
    }

    /// The request of the chain in which the trouble began: for a proxy's 502, the proxy's own
    /// call. A request that was answered well has none, whatever its server had to try.
    #[must_use]
    pub fn culprit(&self) -> Option<&Self> {
        if self.end.is_some_and(|seen| !seen.is_failure()) {
            return None;
        }
        let own = self.failure.as_ref().map(|failure| &failure.cause);
        let may_be_passed_on = matches!(own, None | Some(Cause::ServerError(_) | Cause::HungUp));
        let behind = self.calls.last().filter(|_| may_be_passed_on).and_then(Self::culprit);
        behind.or(own.map(|_| self))
    }

    /// The cause of [`Self::culprit`].
    #[must_use]
    pub fn cause(&self) -> Option<&Cause> {
        Some(&self.culprit()?.failure.as_ref()?.cause)
    }
}

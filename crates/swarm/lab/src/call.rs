//! Web requests from outside the machines, and their replies.

use crate::request_trace::RequestTrace;
use api::{ContainerId, ServiceId, TaskId};
use node::Machine;
use serde::{Deserialize, Serialize};
use support::Rc;

/// A web request that was made with [`crate::Lab::request`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RequestId(pub u64);

/// The sender of a web request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Origin {
    /// The person's own computer, outside the lab's machines.
    Outside,
    /// A program on a machine.
    Machine(Machine),
}

/// How a web request ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HttpOutcome {
    /// An answer came.
    Ok {
        /// HTTP status.
        status: u16,
        /// The page.
        body: Vec<u8>,
        /// The container that answered.
        container: ContainerId,
        /// Where it runs.
        machine: Machine,
        /// The task, if it is one.
        task: Option<TaskId>,
    },
    /// A server that is no container answered: a host outside the lab, or a machine's daemon. The
    /// reply has its response.
    Outside,
    /// Nobody listens: refused at once.
    Refused,
    /// Nothing came back until the client gave up.
    NoAnswer,
    /// The connection was closed without an answer.
    Empty,
    /// The name does not resolve.
    UnknownHost,
    /// "No route to host": nobody on the network answers for that address.
    Unreachable,
}

/// One station of a web request, by its ids. A [`RequestTrace`] tells much more.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hop {
    /// Where it came from.
    From(Origin),
    /// A machine's port.
    Port {
        /// Which machine was asked.
        machine: Machine,
        /// On which port.
        port: u16,
    },
    /// The entry node's ingress sandbox and the service's virtual address.
    Ingress {
        /// The entry node.
        machine: Machine,
        /// The service behind the port.
        service: ServiceId,
        /// Its address on `ingress`, without mask.
        vip: String,
    },
    /// The task that was chosen.
    Task {
        /// Where it runs.
        machine: Machine,
        /// Which.
        task: TaskId,
        /// Its address.
        ip: String,
    },
    /// A plain container (`docker run -p`).
    Container {
        /// Where it runs.
        machine: Machine,
        /// Which.
        container: ContainerId,
    },
}

/// The end of a web request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HttpReply {
    /// How it ended.
    pub outcome: HttpOutcome,
    /// Stations passed; a failed request ends where it died.
    pub path: Vec<Hop>,
    /// Its whole way, with the requests that it caused and the cause of a failure.
    pub trace: Option<Rc<RequestTrace>>,
    /// Microseconds it took.
    pub took_us: u64,
    /// Host as asked for.
    pub host: String,
    /// Address the host resolved to; empty if it did not.
    pub address: String,
    /// Port as asked for.
    pub port: u16,
    /// Path as asked for.
    pub url_path: String,
    /// The answer with its headers, if one came.
    pub response: Option<os::HttpResponse>,
}

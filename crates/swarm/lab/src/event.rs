//! The events that the lab's queue holds.

use crate::{Machine, RequestId};
use api::Timestamp;
use engine::FetchReply;
use node::Timer;
use node::wire::{Broken, Wire};
use os::NetAnswer;

/// Something due at an instant.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Event {
    /// A message arrives.
    Wire { from: Machine, to: Machine, sent: Timestamp, wire: Wire },
    /// A message did not arrive, and its sender notices.
    Undelivered { from: Machine, to: Machine, wire: Wire, why: Broken },
    /// A node wanted to be reminded of something, in that life of its daemon.
    Timer { machine: Machine, boot: u32, alarm: Timer },
    /// Engine, agent or leader have something due.
    Wake { machine: Machine },
    /// The network's answer to a program of a container.
    Net { machine: Machine, ticket: u64, answer: Box<NetAnswer> },
    /// A server outside makes a request for a program of a container: host, port and request.
    CallBack { machine: Machine, ticket: u64, request: Box<(String, u16, os::HttpRequest)> },
    /// A registry's answer to a daemon.
    Registry { machine: Machine, ticket: u64, reply: Box<FetchReply> },
    /// A web request arrives at a machine, from another one or from outside.
    Http { from: Machine, to: Machine, request: RequestId },
    /// A web request did not arrive, and its sender notices.
    HttpLost { from: Machine, request: RequestId },
    /// A web request goes on.
    Request { request: RequestId },
}

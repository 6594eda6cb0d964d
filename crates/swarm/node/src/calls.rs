//! Requests that a daemon has not answered yet, and its own open questions to other daemons.

use crate::daemon::SwarmCall;
use crate::{CallId, Machine};
use api::ControlRequest;

/// The part of the daemon that works on an open request of a client.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Call {
    /// The engine answers it without the swarm.
    Engine,
    /// It is a request about the swarm (moby `daemon/cluster`).
    Swarm(Box<SwarmCall>),
    /// An init, join, unlock or leave under way.
    Entering,
}

/// A question to another daemon (or to the leader on the same one).
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Question {
    pub(crate) about: About,
    /// The machine that is being asked.
    pub(crate) asked: Option<Machine>,
}

/// The purpose of a question.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum About {
    /// It takes a client's request to the leader.
    Control(CallId, Box<ControlRequest>),
    /// It asks for a certificate to join with.
    Certificate,
    /// It asks for membership of raft.
    JoinRaft,
    /// It asks for a new certificate.
    Renew,
    /// It checks that a joiner answers.
    Probe,
    /// It tells a manager that this node leaves.
    Leaving,
}

impl About {
    /// The client's request behind a question.
    pub(crate) const fn call(&self) -> Option<CallId> {
        match self {
            Self::Control(call, _) => Some(*call),
            Self::Certificate | Self::JoinRaft | Self::Renew | Self::Probe | Self::Leaving => None,
        }
    }
}

//! The typed log of what the machines decided and did, for transcripts, the map and "why?".

use crate::{Fault, Machine};
use node::Note;
use std::fmt;

/// One line of the trace.
#[derive(Clone, Debug, PartialEq)]
pub struct TraceLine {
    /// The machine that decided.
    pub machine: Option<Machine>,
    /// The decision or event.
    pub what: TraceEvent,
}

/// What happened.
#[derive(Clone, Debug, PartialEq)]
pub enum TraceEvent {
    /// A node decided or did something.
    Node(Note),
    /// A person or a lesson did something to the machines.
    Fault(Fault),
}

impl TraceEvent {
    /// The word that a line starts with: the loop's name, `raft`, `lab`.
    #[must_use]
    pub const fn source(&self) -> &'static str {
        match self {
            Self::Node(note) => note.source(),
            Self::Fault(_) => "lab",
        }
    }
}

impl fmt::Display for TraceEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(note) => note.fmt(f),
            Self::Fault(fault) => write!(f, "lab {fault:?}"),
        }
    }
}

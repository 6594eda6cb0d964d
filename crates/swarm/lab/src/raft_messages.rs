//! Raft messages in flight, for the picture of an election or a commit.
//!
//! Nothing here influences the world; the queue is only read.

use crate::event::Event;
use crate::{Lab, Machine};
use api::Timestamp;
use node::wire::Wire;
use raft::Body;
use serde::{Deserialize, Serialize};

/// One message between two managers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Flight {
    /// The sender.
    pub from: Machine,
    /// The receiver.
    pub to: Machine,
    /// When it was sent.
    pub sent: Timestamp,
    /// When it arrives, if both ends are still there by then.
    pub due: Timestamp,
    /// The sender's term.
    pub term: u64,
    /// Its content in short.
    pub says: RaftSays,
}

/// The kind of a raft message, without the entries that it carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RaftSays {
    /// New entries of the log, by number; 0: only how far the log is committed.
    Append(usize),
    /// The entries are in the follower's log.
    Appended,
    /// The follower's log has a gap before them.
    Gap,
    /// The leader lives.
    Heartbeat,
    /// The answer to a heartbeat.
    Heard,
    /// A candidate asks for a vote.
    AskVote,
    /// The vote, given or refused.
    Vote(bool),
    /// The whole store, for a follower that is too far behind.
    Snapshot,
    /// The leader hands its office over.
    Campaign,
}

impl Lab {
    /// The messages of raft that are on their way now, the next to arrive first.
    #[must_use]
    pub fn flights(&self) -> Vec<Flight> {
        let flight = |(due, event): (sim::Time, &Event)| {
            let Event::Wire { from, to, sent, wire: Wire::Raft { message, .. } } = event else {
                return None;
            };
            let says = match &message.body {
                Body::Append { entries, .. } => RaftSays::Append(entries.len()),
                Body::AppendResponse { reject: None, .. } => RaftSays::Appended,
                Body::AppendResponse { reject: Some(_), .. } => RaftSays::Gap,
                Body::Heartbeat { .. } => RaftSays::Heartbeat,
                Body::HeartbeatResponse => RaftSays::Heard,
                Body::Vote { .. } => RaftSays::AskVote,
                Body::VoteResponse { granted } => RaftSays::Vote(*granted),
                Body::Snapshot(_) => RaftSays::Snapshot,
                Body::TimeoutNow => RaftSays::Campaign,
            };
            let (from, to, sent, term) = (*from, *to, *sent, message.term);
            Some(Flight { from, to, sent, due: Timestamp(due.0), term, says })
        };
        self.queue.iter().filter_map(flight).collect()
    }
}

//! Effects that a member asks for after an input, and its reasons to refuse an input.

use support::Rc;

use crate::{Entry, Id, Message, Snapshot};

/// A member's wishes, each list in order. The disk is written already.
#[derive(Clone, Debug, PartialEq)]
pub struct Effects<C, S> {
    /// Replaces the application's whole state, before `committed` is applied.
    pub snapshot: Option<Rc<Snapshot<S>>>,
    /// Entries to apply, contiguous. Membership changes among them are in force already.
    pub committed: Vec<Entry<C>>,
    /// Messages to send, with their receivers.
    pub messages: Vec<(Id, Message<C, S>)>,
    /// It leads, and has applied everything in its log: SwarmKit signals leadership only
    /// then (`signalledLeadership`), and only then are its loops started.
    pub became_leader: bool,
    /// The member lost leadership after `became_leader` was reported. If both are set, the loss
    /// came first.
    pub lost_leader: bool,
    /// Whether the known leader is another (or none) than at the last call.
    pub leader_changed: bool,
    /// The leader it knows of now.
    pub leader: Option<Id>,
}

impl<C, S> Default for Effects<C, S> {
    fn default() -> Self {
        Self {
            snapshot: None,
            committed: Vec::new(),
            messages: Vec::new(),
            became_leader: false,
            lost_leader: false,
            leader_changed: false,
            leader: None,
        }
    }
}

/// Why a proposal was not taken; nothing has been written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dropped {
    /// This member does not lead.
    NotLeader {
        /// The leader, as far as this member knows.
        leader: Option<Id>,
    },
    /// This member leads, but is handing its office over.
    Transferring {
        /// The next leader.
        to: Id,
    },
    /// This member leads, but was removed and must stop.
    Removed,
    /// A membership change is not yet in force. (etcd takes the proposal and writes an
    /// empty entry in its place; nobody here would know what to do with one.)
    ConfChangePending,
}

/// Why a message was not processed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    /// The sender was removed and must be told so: it stops when it hears it.
    SenderRemoved,
    /// An answer or a request for a vote, from no member this one knows of.
    SenderUnknown,
}

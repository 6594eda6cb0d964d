//! What a node decided and did, typed, for transcripts, the picture and "why?".

use api::{ApiError, NodeRole, Timestamp};
use std::fmt;

/// One decision or deed.
#[derive(Clone, Debug, PartialEq)]
pub enum Note {
    /// A loop of the leader decided.
    Manager(manager::Trace),
    /// A member of raft has learned of another leader, or that there is none.
    LeaderKnown {
        /// Raft's term.
        term: u64,
        /// The leader's id in raft.
        leader: Option<u64>,
    },
    /// A manager takes part in raft from now on, or its address changed.
    MemberAdded {
        /// The member's id in raft.
        id: u64,
        /// The member's node and address.
        context: String,
    },
    /// A manager takes no part in raft any more.
    MemberRemoved {
        /// The member's id in raft.
        id: u64,
    },
    /// A manager has stopped leading.
    LostLeadership {
        /// Raft's term.
        term: u64,
    },
    /// A machine is in a swarm now.
    Joined {
        /// The role in which it joined.
        role: NodeRole,
    },
    /// A machine left its swarm.
    Left,
    /// An attempt to join failed.
    JoinFailed(ApiError),
    /// The role of a machine's certificate changed.
    RoleChanged {
        /// The new role.
        role: NodeRole,
    },
    /// A machine has another certificate in the same role.
    CertificateRenewed {
        /// When the new certificate expires.
        not_after: Timestamp,
    },
    /// A machine's certificate had expired when its daemon started.
    CertificateExpired,
    /// A machine's daemon answers (again).
    DaemonUp,
}

impl Note {
    /// The word that a line starts with: the loop's name, `raft`, `lab`.
    #[must_use]
    pub const fn source(&self) -> &'static str {
        match self {
            Self::Manager(trace) => trace.source().as_str(),
            Self::LeaderKnown { .. }
            | Self::MemberAdded { .. }
            | Self::MemberRemoved { .. }
            | Self::LostLeadership { .. } => "raft",
            Self::Joined { .. }
            | Self::Left
            | Self::JoinFailed(_)
            | Self::RoleChanged { .. }
            | Self::CertificateRenewed { .. }
            | Self::CertificateExpired
            | Self::DaemonUp => "lab",
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Manager(trace) => trace.fmt(f),
            Self::LeaderKnown { term, leader: Some(leader) } => {
                write!(f, "raft term {term}: {leader:x} leads")
            }
            Self::LeaderKnown { term, leader: None } => write!(f, "raft term {term}: no leader"),
            Self::MemberAdded { id, context } => write!(f, "raft {id:x} is a member: {context}"),
            Self::MemberRemoved { id } => write!(f, "raft {id:x} is a member no longer"),
            Self::LostLeadership { term } => write!(f, "raft term {term}: leads no longer"),
            Self::Joined { role } => write!(f, "lab joined as a {}", role.as_str()),
            Self::Left => f.write_str("lab left the swarm"),
            Self::JoinFailed(error) => write!(f, "lab did not join: {}", error.message),
            Self::RoleChanged { role } => write!(f, "lab is a {} now", role.as_str()),
            Self::CertificateRenewed { not_after } => {
                write!(f, "lab certificate renewed, good until +{} s", not_after.0 / 1_000_000)
            }
            Self::CertificateExpired => f.write_str("lab certificate expired"),
            Self::DaemonUp => f.write_str("lab dockerd answers"),
        }
    }
}

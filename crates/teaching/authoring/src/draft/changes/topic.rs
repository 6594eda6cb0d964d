//! Tells a goal from the means by which a teacher has reached it, and from its by-products.

/// What a statement is about, where that decides whether it is a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Topic {
    /// The power, the cable or the daemon of a machine.
    Switch { machine: String, is_manager: bool },
    /// Whether the swarm sees a machine.
    Presence { machine: String, is_manager: bool },
    /// Tasks have left these nodes.
    Vacated(Vec<String>),
    /// The quorum was lost or regained, whichever managers that took.
    Quorum,
    /// This leader is replaced. It had won an election, so a student may have another one.
    Reelection(String),
    /// A label of a node.
    Label,
    /// The number of managers or of workers.
    NodeCount,
    /// A constraint or a setting of this service.
    Setting(String),
    /// This service had lacked replicas, and has them now.
    Recovery(String),
    /// This service has had a forced update.
    Forced(String),
    /// This service has come to run on every node.
    Spread(String),
}

impl Topic {
    /// Whether a student can reach that goal without making this true.
    pub(crate) fn gives_way_to(&self, goal: &Self) -> bool {
        match (self, goal) {
            (Self::Switch { is_manager, .. } | Self::Presence { is_manager, .. }, Self::Quorum) => {
                *is_manager
            }
            (Self::Switch { machine, .. }, Self::Presence { machine: other, .. })
            | (
                Self::Switch { machine, .. } | Self::Presence { machine, .. },
                Self::Reelection(other),
            ) => machine == other,
            (Self::Vacated(nodes), Self::Reelection(leader)) => nodes.contains(leader),
            (Self::Vacated(_), Self::Quorum) | (Self::Label, Self::Recovery(_)) => true,
            (Self::Setting(service), Self::Recovery(other))
            | (Self::Forced(service), Self::Spread(other) | Self::Recovery(other)) => {
                service == other
            }
            _ => false,
        }
    }
}

//! The machines of a free lab.

use crate::storage::Slot;
use api::Release;
use lesson::Cluster;
use lesson::work::Head;

/// Labs that start without a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Model {
    /// A running swarm with so many managers and workers.
    Swarm(u32, u32),
    /// Machines without a swarm, by number.
    Loose(u32),
    /// Like `Loose`, with one address each.
    Servers(u32),
}

impl Model {
    /// The layout for so many managers among so many machines.
    pub(crate) const fn of(managers: u32, machines: u32) -> Self {
        match managers {
            0 => Self::Loose(machines),
            _ => Self::Swarm(managers, machines.saturating_sub(managers)),
        }
    }

    /// The machines that a slot names, such as `3 managers, 2 workers`; else one machine.
    pub(crate) fn of_slot(slot: &Slot) -> Self {
        let Slot::Linked(name) = slot else { return Self::Loose(1) };
        let Some(cluster) = Cluster::parse(name) else { return Self::Loose(1) };
        let machines = u32::try_from(cluster.machines.len()).unwrap_or(1);
        if cluster.are_servers {
            Self::Servers(machines)
        } else {
            Self::of(cluster.managers, machines)
        }
    }

    /// The model of a free lab's beginning.
    pub(crate) fn of_head(head: &Head) -> Option<Self> {
        let (managers, machines) = head.free?;
        Some(if head.are_servers { Self::Servers(machines) } else { Self::of(managers, machines) })
    }

    /// The beginning of a free lab of this model.
    pub(crate) fn head(self, seed: u64, docker: Release) -> Head {
        let shape = match self {
            Self::Swarm(managers, workers) => (managers, managers + workers),
            Self::Loose(machines) | Self::Servers(machines) => (0, machines),
        };
        Head { are_servers: matches!(self, Self::Servers(_)), ..Head::free(seed, shape, docker) }
    }
}

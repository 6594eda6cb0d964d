//! What a replay of a recording supplies to an engine: the pace of its host, and its draws.

use super::{Engine, Job, timing};
use api::Timestamp;

/// A step in a container's life whose duration depends on the host alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HostStepKind {
    /// The container is made.
    Create,
    /// Its program is started.
    Start,
    /// The remains of its program are put away.
    Reap,
}

/// Such a step, under way.
#[derive(Clone, Copy, Debug)]
pub struct HostStep<'a> {
    /// The engine's number for it.
    pub number: u64,
    /// When it is done.
    pub due: Timestamp,
    /// Which step it is.
    pub kind: HostStepKind,
    /// The name of the container.
    pub container: &'a str,
}

impl Engine {
    /// How slow the machine is with containers from now on.
    pub const fn set_pace(&mut self, pace: timing::Pace) {
        self.pace = pace;
    }

    /// Answers the race between the copiers of a container's two outputs anew: the one with this
    /// line was last. Containers are meant by the beginning of their name.
    pub fn redraw_outputs(&mut self, name: &str, line: &str) {
        for container in self.containers.values_mut().filter(|c| c.name.starts_with(name)) {
            container.put_last(line);
        }
    }

    /// What the host is doing for containers, the next to be done first.
    pub fn host_steps(&self) -> impl Iterator<Item = HostStep<'_>> {
        self.jobs.iter().filter_map(|(&(due, number), job)| {
            let (kind, container) = if let Job::Create(create) = job {
                (HostStepKind::Create, &create.name)
            } else if let Job::Run { id, .. } = job {
                (HostStepKind::Start, &self.container(*id)?.name)
            } else if let Job::Reap { id, .. } = job {
                (HostStepKind::Reap, &self.container(*id)?.name)
            } else {
                return None;
            };
            Some(HostStep { number, due, kind, container })
        })
    }

    /// The host is done with a host step at another instant.
    pub fn retime(&mut self, number: u64, to: Timestamp) {
        let key = self.jobs.keys().find(|(_, own)| *own == number).copied();
        if let Some(job) = key.and_then(|key| self.jobs.remove(&key)) {
            self.jobs.insert((to, number), job);
        }
    }

    /// Answers the draw of a network's id anew, before any container knows the network.
    pub fn redraw_network(&mut self, id: &str, new: &str) {
        assert!(self.containers.is_empty(), "a container may know the network's id");
        if let Some(mut network) = self.networks.remove(id) {
            new.clone_into(&mut network.resource.id);
            self.networks.insert(new.to_owned(), network);
        }
    }

    /// Answers in which order the daemon goes through its maps from now on.
    pub fn set_map_order(&mut self, names: Vec<String>) {
        self.map_order = names;
    }

    /// Where a name stands in the daemon's maps. Go draws that order; here all names rank alike,
    /// unless a replay knows better.
    #[must_use]
    pub fn rank(&self, name: &str) -> usize {
        self.map_order.iter().position(|other| other == name).unwrap_or(usize::MAX)
    }

    /// Puts items in the order of [`Self::rank`].
    pub fn in_map_order<T>(&self, items: &mut [T], rank: impl Fn(&T) -> usize) {
        if !self.map_order.is_empty() {
            items.sort_by_key(rank);
        }
    }
}

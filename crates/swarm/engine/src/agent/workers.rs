//! The tasks of one agent. Most of them rest, so an event costs only as much as the tasks that it
//! wakes.
//!
//! **Invariant:** each task is in `awake`, or it rests. A resting task stands in `by_container` if
//! it has a container, and in `timers` if it has a timer. Every change of a task wakes it first.

use super::worker::Worker;
use api::{ContainerId, TaskId, Timestamp};
use litemap::LiteMap;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Workers {
    all: LiteMap<TaskId, Worker>,
    /// A task that has gone stays here until the end of the poll, so that its end is gossiped.
    awake: BTreeSet<TaskId>,
    by_container: BTreeMap<ContainerId, TaskId>,
    timers: BTreeSet<(Timestamp, TaskId)>,
}

impl Deref for Workers {
    type Target = LiteMap<TaskId, Worker>;

    fn deref(&self) -> &Self::Target {
        &self.all
    }
}

impl Workers {
    pub(super) fn get_mut(&mut self, id: &TaskId) -> Option<&mut Worker> {
        self.wake(*id);
        self.all.get_mut(id)
    }

    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = (&TaskId, &mut Worker)> {
        self.wake_all();
        self.all.iter_mut()
    }

    pub(super) fn insert(&mut self, worker: Worker) {
        self.wake(worker.task.id);
        self.all.insert(worker.task.id, worker);
    }

    pub(super) fn remove(&mut self, id: &TaskId) {
        self.wake(*id);
        self.all.remove(id);
    }

    /// Takes all tasks away.
    pub(super) fn take(&mut self) -> impl Iterator<Item = Worker> + use<> {
        std::mem::take(self).all.into_iter().map(|(_, worker)| worker)
    }

    /// The tasks that may have something to do or to tell, in the order of their ids.
    pub(super) fn awake(&self) -> Vec<TaskId> {
        self.awake.iter().copied().collect()
    }

    pub(super) fn wake(&mut self, id: TaskId) {
        if !self.awake.insert(id) {
            return;
        }
        let Some(worker) = self.all.get(&id) else { return };
        if let Some(container) = worker.container {
            self.by_container.remove(&container);
        }
        if let Some(at) = worker.wakeup() {
            self.timers.remove(&(at, id));
        }
    }

    pub(super) fn wake_all(&mut self) {
        self.awake.extend(self.all.keys());
        self.by_container.clear();
        self.timers.clear();
    }

    /// Wakes the tasks of these containers, and those whose time has come.
    pub(super) fn wake_concerned(&mut self, changed: &[ContainerId], now: Timestamp) {
        for container in changed {
            if let Some(id) = self.by_container.get(container) {
                self.wake(*id);
            }
        }
        while let Some(&(at, id)) = self.timers.first()
            && at <= now
        {
            self.wake(id);
        }
    }

    /// Ends a poll. The place of a plain container also depends on the session and on the engine's
    /// wishes, so its task never rests.
    pub(super) fn rest(&mut self) {
        for id in std::mem::take(&mut self.awake) {
            let Some(worker) = self.all.get(&id) else { continue };
            if worker.task.spec.attachment.is_some() {
                self.awake.insert(id);
                continue;
            }
            self.by_container.extend(worker.container.map(|container| (container, id)));
            self.timers.extend(worker.wakeup().map(|at| (at, id)));
        }
    }

    /// When the first task has something to do by itself.
    pub(super) fn next_wakeup(&self) -> Option<Timestamp> {
        let of_awake = self.awake.iter().filter_map(|id| self.all.get(id)?.wakeup());
        of_awake.chain(self.timers.first().map(|(at, _)| *at)).min()
    }
}

//! Indexes of the tasks, made when somebody first asks and kept up from then on.
//!
//! Only the leader's loops ask: the replicas of the other managers go without.
//!
//! **Invariant:** an index says nothing that the table does not say.

use api::{NodeId, ServiceId, Task, TaskId, TaskState};
use std::cell::OnceCell;
use std::collections::BTreeSet;
use support::{Derived, Rc};

/// Where a task stands among those of its service.
pub(super) fn by_slot(task: &Task) -> (Option<ServiceId>, u64, TaskId) {
    (task.service_id, task.slot, task.id)
}

/// Where a task stands among those of its node.
pub(super) fn by_node(task: &Task) -> Option<(NodeId, TaskId)> {
    task.node_id.map(|node| (node, task.id))
}

/// Whether a task has ended in vain and is not wanted any more, so that only history reads it.
pub(super) fn is_spent(task: &Task) -> bool {
    task.status.state > TaskState::Complete && task.desired_state > TaskState::Complete
}

/// An ordered set of keys.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Index<K>(Derived<OnceCell<Rc<BTreeSet<K>>>>);

impl<K> Default for Index<K> {
    fn default() -> Self {
        Self(Derived::default())
    }
}

impl<K: Ord + Clone> Index<K> {
    /// The keys; `all` tells them the first time.
    pub(super) fn get(&self, all: impl FnOnce() -> BTreeSet<K>) -> &BTreeSet<K> {
        self.0.get_or_init(|| Rc::new(all()))
    }

    /// An object has another key now, or none.
    pub(super) fn change(&mut self, old: Option<K>, new: Option<K>) {
        let Some(keys) = self.0.get_mut().filter(|_| old != new) else { return };
        let keys = Rc::make_mut(keys);
        if let Some(old) = old {
            keys.remove(&old);
        }
        if let Some(new) = new {
            keys.insert(new);
        }
    }
}

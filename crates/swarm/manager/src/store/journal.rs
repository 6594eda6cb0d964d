//! The tasks that the latest entries have changed. With it, a reader that follows every commit
//! looks at a few tasks where it would copy them all.

use api::{Object, ObjectId, StoreAction, TaskId, Version};
use std::collections::VecDeque;

/// Changes that are remembered. A reader that is further behind reads all tasks.
const REMEMBERED: usize = 64;

#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    /// Every change of a later entry is in `latest`. A store that was loaded has none yet.
    complete_after: Option<Version>,
    latest: VecDeque<(Version, TaskId)>,
}

impl Journal {
    /// Notes the entry with that `index`, for a store that has applied all up to `before`.
    pub(super) fn note(&mut self, before: Version, index: Version, actions: &[StoreAction]) {
        self.complete_after.get_or_insert(before);
        for task in actions.iter().filter_map(task_of) {
            if self.latest.len() == REMEMBERED {
                self.complete_after = self.latest.pop_front().map(|(forgotten, _)| forgotten);
            }
            self.latest.push_back((index, task));
        }
    }

    pub(super) fn since(&self, index: Version) -> Option<Vec<TaskId>> {
        if index < self.complete_after? {
            return None;
        }
        let later = self.latest.iter().rev().take_while(|(at, _)| *at > index);
        Some(later.map(|(_, task)| *task).collect())
    }
}

fn task_of(action: &StoreAction) -> Option<TaskId> {
    match action {
        StoreAction::Create(Object::Task(task)) | StoreAction::Update(Object::Task(task)) => {
            Some(task.id)
        }
        StoreAction::Remove(ObjectId::Task(id)) => Some(*id),
        StoreAction::Create(_) | StoreAction::Update(_) | StoreAction::Remove(_) => None,
    }
}

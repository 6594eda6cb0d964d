//! How tasks are grouped: by slot, and by the shape that the map gives their state.

use api::{Task, TaskState};
use lab::{ServiceView, SwarmView};

/// The tasks of a service, the newest first.
pub fn tasks_of<'s>(swarm: &'s SwarmView, service: &ServiceView) -> Vec<&'s Task> {
    let all = swarm.tasks.iter().map(AsRef::as_ref);
    let mut own: Vec<&Task> = all.filter(|it| it.service_id == Some(service.service.id)).collect();
    own.sort_by_key(|task| std::cmp::Reverse((task.meta.created_at, task.id)));
    own
}

/// Whether two tasks of a service stand in the same slot. For a global service the node is the
/// slot.
pub fn same_slot(one: &Task, other: &Task) -> bool {
    one.slot == other.slot && (one.slot != 0 || one.node_id == other.node_id)
}

/// The states that look alike on the map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    Running,
    Starting,
    Preparing,
    Pending,
    Failed,
    Done,
}

/// The shape of a state.
pub const fn shape(state: TaskState) -> Shape {
    match state {
        TaskState::New | TaskState::Pending | TaskState::Assigned => Shape::Pending,
        TaskState::Accepted | TaskState::Preparing => Shape::Preparing,
        TaskState::Ready | TaskState::Starting => Shape::Starting,
        TaskState::Running => Shape::Running,
        TaskState::Failed | TaskState::Rejected | TaskState::Orphaned => Shape::Failed,
        TaskState::Complete | TaskState::Shutdown | TaskState::Remove => Shape::Done,
    }
}

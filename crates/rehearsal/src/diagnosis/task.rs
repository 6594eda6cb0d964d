//! How one task fails.

use crate::report::cause::Cause;
use api::{ContainerState, SECOND_US, Task, TaskState, Timestamp};
use lab::Lab;

/// The failed checks after which Docker calls a container unhealthy, unless the service says.
const DEFAULT_RETRIES: i64 = 3;

/// A health check that has failed.
pub struct FailedProbe {
    /// When it ended.
    pub ended: Timestamp,
    /// Its exit status.
    pub status: i32,
    /// The last line that it printed.
    pub output: Option<String>,
}

/// Whether the scheduler has found no node for a task that should run.
#[must_use]
pub const fn waits_for_node(task: &Task) -> bool {
    matches!(task.status.state, TaskState::Pending)
        && matches!(task.desired_state, TaskState::Ready | TaskState::Running)
        && !task.status.err.is_empty()
}

/// Whether a task waits for an IP address. A task that gets its addresses leaves `New` at once.
#[must_use]
pub fn lacks_address(task: &Task, now: Timestamp) -> bool {
    task.status.state == TaskState::New
        && task.desired_state <= TaskState::Running
        && now.since_us(task.meta.created_at) > 2 * SECOND_US
}

/// Whether a task has ended although nobody asked it to. Only a job's program is meant to end.
#[must_use]
pub const fn has_ended_badly(task: &Task) -> bool {
    matches!(task.status.state, TaskState::Failed | TaskState::Rejected)
        || matches!(task.status.state, TaskState::Complete) && task.job_iteration.is_none()
}

/// Why a task has ended badly or cannot start. A server that Docker stops as unhealthy may well
/// exit with 0, so the task's own state is asked last.
#[must_use]
pub fn fault(lab: &Lab, task: &Task) -> Option<Cause> {
    if waits_for_node(task) {
        return Some(Cause::Unplaced);
    }
    if lacks_address(task, lab.now()) {
        return Some(Cause::NoAddress);
    }
    if !has_ended_badly(task) {
        return None;
    }
    let state = container_state(lab, task).unwrap_or_default();
    let failed_checks = state.health.map_or(0, |health| i64::from(health.failing_streak));
    let retries = task.spec.container.healthcheck.as_ref().map(|check| check.retries);
    Some(if task.status.kind.as_ref().is_some_and(|kind| kind.is_missing_image()) {
        Cause::MissingImage
    } else if state.oom_killed {
        Cause::OutOfMemory
    } else if failed_checks >= retries.filter(|retries| *retries > 0).unwrap_or(DEFAULT_RETRIES) {
        Cause::Unhealthy
    } else if task.status.state == TaskState::Complete {
        Cause::Ends
    } else if task.status.state == TaskState::Rejected
        || task.status.kind.is_some()
        || !state.error.is_empty()
    {
        Cause::Rejected
    } else {
        Cause::Crashes
    })
}

/// The last health check of a task's container, if it has failed.
#[must_use]
pub fn failed_probe(lab: &Lab, task: &Task) -> Option<FailedProbe> {
    let (_, ended, status, printed) = container_state(lab, task)?.health?.log.pop()?;
    let output = printed.lines().rfind(|line| !line.trim().is_empty()).map(str::to_owned);
    (status != 0).then_some(FailedProbe { ended, status, output })
}

pub(crate) fn container_state(lab: &Lab, task: &Task) -> Option<ContainerState> {
    let engine = lab.at(lab.view().machine_of(task.node_id?)?.machine)?.engine();
    Some(engine.summary(task.status.container.as_ref()?.id)?.state)
}

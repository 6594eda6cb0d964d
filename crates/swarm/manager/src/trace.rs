//! Decisions of the leader's loops, typed, with an English sentence each.

use api::{
    Annotations, ContainerId, NetworkId, NodeId, NodeRole, NodeState, ServiceId, Task, TaskId,
    TaskState, UpdateState,
};
use std::fmt;
use support::Rc;

/// Which loop decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Source {
    Leader,
    ControlApi,
    Allocator,
    Scheduler,
    Replicated,
    Global,
    Jobs,
    Restart,
    Updater,
    TaskInit,
    TaskReaper,
    ConstraintEnforcer,
    Dispatcher,
    Ca,
    RoleManager,
    ResourceApi,
}

impl Source {
    /// The word a trace line starts with.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Leader => "leader",
            Self::ControlApi => "controlapi",
            Self::Allocator => "allocator",
            Self::Scheduler => "scheduler",
            Self::Replicated => "replicated",
            Self::Global => "global",
            Self::Jobs => "jobs",
            Self::Restart => "restart",
            Self::Updater => "updater",
            Self::TaskInit => "taskinit",
            Self::TaskReaper => "taskreaper",
            Self::ConstraintEnforcer => "constraintenforcer",
            Self::Dispatcher => "dispatcher",
            Self::Ca => "ca",
            Self::RoleManager => "rolemanager",
            Self::ResourceApi => "resourceapi",
        }
    }
}

/// An object for which the allocator found nothing free.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unallocated {
    /// The pools have no subnet left for a network.
    Network(NetworkId),
    /// A network asks for a subnet of which another one has a part.
    Overlapping(NetworkId),
    /// A node lacks the address of its balancer.
    Node(NodeId),
    /// A service lacks a virtual address or a port.
    Service(ServiceId),
    /// A task lacks its address on a network.
    Task(TaskId, NetworkId),
}

/// A task as tables show it: `web.1`, `web.<node>` for global ones. A scheduler that places
/// thousands has no time to write them all out: it is done for who reads them.
#[derive(Clone, Debug, PartialEq)]
pub struct TaskLabel {
    service: Rc<Annotations>,
    of: Which,
}

/// Which task of a service.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Which {
    Slot(u64),
    Node(NodeId),
    /// A task without a service.
    Alone(TaskId),
}

impl TaskLabel {
    pub(crate) fn new(task: &Task) -> Self {
        let of = match (task.service_id, task.slot, task.node_id) {
            (None, ..) => Which::Alone(task.id),
            (Some(_), 0, Some(node)) => Which::Node(node),
            (Some(_), slot, _) => Which::Slot(slot),
        };
        Self { service: Rc::clone(&task.service_annotations), of }
    }

    /// The name of its service; empty if it has none.
    #[must_use]
    pub fn service(&self) -> &str {
        &self.service.name
    }
}

impl fmt::Display for TaskLabel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.of {
            Which::Slot(slot) => write!(f, "{}.{slot}", self.service.name),
            Which::Node(node) => write!(f, "{}.{}", self.service.name, node.short()),
            Which::Alone(task) => f.write_str(task.short()),
        }
    }
}

/// One decision.
#[derive(Clone, Debug, PartialEq)]
pub enum Trace {
    /// This manager leads now.
    Elected { node: NodeId },
    /// The first leader wrote the cluster object.
    Bootstrapped { node: NodeId },
    /// Fewer slots than wanted.
    TooFewSlots { service: ServiceId, name: String, have: u64, want: u64 },
    /// More slots than wanted.
    TooManySlots { service: ServiceId, name: String, have: u64, want: u64 },
    /// A slot goes because of scaling down.
    SlotRemoved { service: ServiceId, name: String, slot: u64, node: Option<NodeId>, copies: u64 },
    /// A task was made.
    TaskCreated { task: TaskId, name: TaskLabel, source: Source },
    /// A task's desired state was lowered towards its end.
    TaskStopped { task: TaskId, name: TaskLabel, desired: TaskState, source: Source },
    /// A task object was deleted.
    TaskDeleted { task: TaskId, name: TaskLabel, history_limit: Option<i64> },
    /// The scheduler found a node.
    Assigned {
        task: TaskId,
        name: TaskLabel,
        node: NodeId,
        node_name: Rc<String>,
        preassigned: bool,
    },
    /// The scheduler drew between equally good nodes; they are listed unless they are many.
    Tie { task: TaskId, name: TaskLabel, of: u32, nodes: Vec<NodeId>, chosen: NodeId },
    /// The scheduler found none.
    NoSuitableNode { task: TaskId, name: TaskLabel, err: String },
    /// Its service has a newer version: the scheduler looks at it no more.
    TaskForgotten { task: TaskId, name: TaskLabel },
    /// A task will be replaced.
    Restart { old: TaskId, new: TaskId, name: TaskLabel, state: TaskState, delay_ms: u64 },
    /// A task will not be replaced.
    NoRestart { task: TaskId, name: TaskLabel, state: TaskState, why: NoRestart },
    /// A replacement may run now.
    Started { task: TaskId, name: TaskLabel, source: Source },
    /// An update moves on.
    UpdateState { service: ServiceId, name: String, state: UpdateState, message: String },
    /// An update works on a slot, drawn from those listed unless they are many.
    UpdateSlot { service: ServiceId, name: String, slot: u64, node: Option<NodeId>, of: Vec<u64> },
    /// A task's node no longer fits.
    Rejected { task: TaskId, name: TaskLabel, node: NodeId },
    /// A node changed its state.
    NodeState { node: NodeId, hostname: String, state: NodeState, message: String },
    /// An agent registered.
    Registered { node: NodeId, hostname: String },
    /// Tasks of a node were given up.
    Orphaned { task: TaskId, name: TaskLabel },
    /// The allocator gave an address or failed to.
    Allocated { what: String, addr: String },
    /// Nothing free.
    NotAllocated { object: Unallocated, what: String, err: String },
    /// A certificate was issued.
    Certificate { node: NodeId, role: NodeRole },
    /// All nodes have certificates of the new root.
    RootRotated,
    /// A node's role changed.
    Role { node: NodeId, role: NodeRole },
    /// A role change waits.
    RoleWaits { node: NodeId, why: String },
    /// A plain container gets a place on a network of the swarm.
    Attached { task: TaskId, node: NodeId, container: ContainerId, network: String },
    /// A plain container gives its place on a network up.
    Detached { task: TaskId, node: NodeId },
    /// An agent reported a task.
    TaskStatus { task: TaskId, name: TaskLabel, state: TaskState, err: String },
}

/// Why a task is not replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoRestart {
    /// The condition is `none`.
    ConditionNone,
    /// The task completed, and the condition is `on-failure` or the service is a job.
    Completed,
    /// The attempts are used up.
    MaxAttempts,
}

impl Trace {
    /// Which loop decided it.
    #[must_use]
    pub const fn source(&self) -> Source {
        match self {
            Self::Elected { .. } | Self::Bootstrapped { .. } => Source::Leader,
            Self::TooFewSlots { .. } | Self::TooManySlots { .. } | Self::SlotRemoved { .. } => {
                Source::Replicated
            }
            Self::TaskCreated { source, .. }
            | Self::TaskStopped { source, .. }
            | Self::Started { source, .. } => *source,
            Self::TaskDeleted { .. } => Source::TaskReaper,
            Self::Assigned { .. }
            | Self::Tie { .. }
            | Self::NoSuitableNode { .. }
            | Self::TaskForgotten { .. } => Source::Scheduler,
            Self::Restart { .. } | Self::NoRestart { .. } => Source::Restart,
            Self::UpdateState { .. } | Self::UpdateSlot { .. } => Source::Updater,
            Self::Rejected { .. } => Source::ConstraintEnforcer,
            Self::NodeState { .. }
            | Self::Registered { .. }
            | Self::Orphaned { .. }
            | Self::TaskStatus { .. } => Source::Dispatcher,
            Self::Allocated { .. } | Self::NotAllocated { .. } => Source::Allocator,
            Self::Certificate { .. } | Self::RootRotated => Source::Ca,
            Self::Role { .. } | Self::RoleWaits { .. } => Source::RoleManager,
            Self::Attached { .. } | Self::Detached { .. } => Source::ResourceApi,
        }
    }
}

impl fmt::Display for Trace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ", self.source().as_str())?;
        match self {
            Self::Elected { node } => write!(f, "{} leads", node.short()),
            Self::Bootstrapped { node } => write!(f, "{} creates the swarm", node.short()),
            Self::TooFewSlots { name, have, want, .. } => {
                write!(f, "{name}: {have} slots, {want} wanted: create tasks")
            }
            Self::TooManySlots { name, have, want, .. } => {
                write!(f, "{name}: {have} slots, {want} wanted: remove tasks")
            }
            Self::SlotRemoved { name, slot, node: Some(node), copies, .. } => {
                let node = node.short();
                write!(f, "{name}: remove slot {slot} on {node} (copy {copies} there)")
            }
            Self::SlotRemoved { name, slot, .. } => write!(f, "{name}: remove slot {slot}"),
            Self::TaskCreated { name, .. } => write!(f, "{name}: task created"),
            Self::TaskStopped { name, desired, .. } => {
                write!(f, "{name}: desired state {}", desired.as_str())
            }
            Self::TaskDeleted { name, history_limit: Some(limit), .. } => {
                write!(f, "{name}: deleted, only {limit} tasks of a slot are kept")
            }
            Self::TaskDeleted { name, .. } => write!(f, "{name}: deleted"),
            Self::Assigned { name, node_name, preassigned: false, .. } => {
                write!(f, "{name}: assigned to {node_name}")
            }
            Self::Assigned { name, node_name, .. } => write!(f, "{name}: fits on {node_name}"),
            Self::Tie { name, of, chosen, .. } => {
                write!(f, "{name}: {of} nodes equally good, {} drawn", chosen.short())
            }
            Self::NoSuitableNode { name, err, .. } => write!(f, "{name}: {err}"),
            Self::TaskForgotten { name, .. } => {
                write!(f, "{name}: of an older version of its service, forgotten")
            }
            Self::Restart { name, state, delay_ms, .. } => {
                write!(f, "{name}: was {}, replaced after {delay_ms} ms", state.as_str())
            }
            Self::NoRestart { name, state, why, .. } => {
                write!(f, "{name}: was {}, not replaced: {why}", state.as_str())
            }
            Self::Started { name, .. } => write!(f, "{name}: may run"),
            Self::UpdateState { name, message, .. } => write!(f, "{name}: {message}"),
            Self::UpdateSlot { name, slot: 0, node: Some(node), .. } => {
                write!(f, "{name}: updates {}", node.short())
            }
            Self::UpdateSlot { name, slot, .. } => write!(f, "{name}: updates slot {slot}"),
            Self::Rejected { name, node, .. } => {
                write!(f, "{name}: rejected, {} no longer fits", node.short())
            }
            Self::NodeState { hostname, state, message, .. } if message.is_empty() => {
                write!(f, "{hostname}: {state:?}")
            }
            Self::NodeState { hostname, state, message, .. } => {
                write!(f, "{hostname}: {state:?}, {message}")
            }
            Self::Registered { hostname, .. } => write!(f, "{hostname}: registered"),
            Self::Orphaned { name, .. } => write!(f, "{name}: orphaned"),
            Self::Allocated { what, addr } => write!(f, "{what}: {addr}"),
            Self::NotAllocated { what, err, .. } => write!(f, "{what}: {err}"),
            Self::Certificate { node, role } => {
                write!(f, "{}: certificate as {}", node.short(), role.as_str())
            }
            Self::RootRotated => f.write_str("every node trusts the new root"),
            Self::Role { node, role } => write!(f, "{}: is a {} now", node.short(), role.as_str()),
            Self::RoleWaits { node, why } => write!(f, "{}: {why}", node.short()),
            Self::Attached { node, container, network, .. } => {
                let (container, node) = (container.short(), node.short());
                write!(f, "{container} of {node}: gets a place on {network}")
            }
            Self::Detached { task, node } => {
                write!(f, "{}: {} gives its place up", task.short(), node.short())
            }
            Self::TaskStatus { name, state, err, .. } if err.is_empty() => {
                write!(f, "{name}: {}", state.as_str())
            }
            Self::TaskStatus { name, state, err, .. } => {
                write!(f, "{name}: {}, {err}", state.as_str())
            }
        }
    }
}

impl fmt::Display for NoRestart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::ConditionNone => "restart condition is none",
            Self::Completed => "it completed",
            Self::MaxAttempts => "attempts are used up",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tasks_state_is_told_with_its_error() {
        let task = crate::testing::task(TaskId::LOWEST, None, &Rc::default());
        let name = TaskLabel::new(&task);
        for (err, words) in [("", "failed"), ("no space", "failed, no space")] {
            let (state, err) = (TaskState::Failed, err.to_owned());
            let trace = Trace::TaskStatus { task: task.id, name: name.clone(), state, err };
            assert_eq!(trace.to_string(), format!("dispatcher {name}: {words}"));
        }
    }
}

//! Whether the lab has come to rest, which `@settle` waits for.

use crate::lab::Lab;
use crate::request::WebRequest;
use api::{LocalNodeState, NodeState, TaskState, UpdateState};
use node::Node;
use std::collections::{BTreeMap, BTreeSet};

/// How long the leader's loops take to see a change, at most.
const SEEN_US: u64 = 500_000;

impl Lab {
    /// Nothing is under way but heartbeats and ticks: no call waits, every task is where it
    /// should be, no update runs, every node's status is what it will stay.
    #[must_use]
    pub fn quiet(&self) -> bool {
        let nodes = || self.all().filter_map(|machine| self.at(machine));
        let gossips =
            |node: &Node| node.mesh().on_the_way.values().any(|arrives| *arrives > self.now);
        !nodes().any(|node| node.is_busy() || node.is_starting() || gossips(node))
            && self.requests.values().all(WebRequest::is_probe)
            && self.swarm_quiet()
    }

    /// Whether the swarm is at rest, whatever requests and calls are under way.
    #[must_use]
    pub fn swarm_quiet(&self) -> bool {
        let Some(swarm) = &self.view.swarm else { return true };
        if !swarm.has_quorum() {
            return true;
        }
        if swarm.leader.is_none() {
            return false;
        }
        let tasks = swarm.tasks.iter().all(|task| {
            let (wanted, is) = (task.desired_state, task.status.state);
            // it waits for a known reason, not for the scheduler
            let placed = !task.status.err.is_empty();
            let node_down = task
                .node_id
                .and_then(|id| swarm.node(id))
                .is_none_or(|n| n.status.state == NodeState::Down);
            match wanted {
                TaskState::Running | TaskState::Complete => {
                    is >= TaskState::Running || (is == TaskState::Pending && placed)
                }
                TaskState::Ready => false,
                TaskState::New
                | TaskState::Pending
                | TaskState::Assigned
                | TaskState::Accepted
                | TaskState::Preparing
                | TaskState::Starting
                | TaskState::Shutdown
                | TaskState::Failed
                | TaskState::Rejected
                | TaskState::Remove
                | TaskState::Orphaned => {
                    is > TaskState::Running || node_down || is < TaskState::Assigned
                }
            }
        });
        if !tasks {
            return false;
        }
        let mut places = BTreeMap::<_, BTreeSet<_>>::new();
        for task in &swarm.tasks {
            let place = (task.slot, task.node_id.filter(|_| task.slot == 0));
            places.entry(task.service_id).or_default().insert(place);
        }
        let services = swarm.services.iter().all(|s| {
            let made = places.get(&Some(s.service.id)).map_or(0, BTreeSet::len);
            let updated = s.service.update_status.as_ref().is_none_or(|update| {
                !matches!(update.state, UpdateState::Updating | UpdateState::RollbackStarted)
            });
            // the loops have seen it, and every place has had a task
            let seen = self.now.since_us(s.service.meta.updated_at) >= SEEN_US;
            updated && seen && u64::try_from(made).is_ok_and(|made| made >= s.desired)
        });
        let leader = self.view.machines.iter().find(|m| m.leads);
        let nodes = swarm.nodes.iter().all(|node| {
            let alive = self.view.machine_of(node.id).is_some_and(|m| {
                m.powered
                    && m.daemon
                    && !m.frozen
                    && m.link.plugged
                    && leader.is_none_or(|leader| {
                        !self.drops_calls(m.machine, leader.machine)
                            && (m.raft.is_none() || !self.drops_calls(leader.machine, m.machine))
                    })
                    && m.swarm == LocalNodeState::Active
            });
            match node.status.state {
                NodeState::Ready => alive,
                NodeState::Down => !alive,
                NodeState::Unknown | NodeState::Disconnected => false,
            }
        });
        services && nodes
    }
}

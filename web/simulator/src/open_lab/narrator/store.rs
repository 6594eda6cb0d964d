//! Finds the changes of nodes and services between two states of the store.

use super::Narrator;
use super::journal::Event;
use api::{Node, NodeState, Service, Task, TaskSpec, TaskState};
use lab::SwarmView;

/// Whether a store is a later state of another. The view may turn to another swarm, or to a backup.
pub(super) fn continues(before: &SwarmView, now: &SwarmView) -> bool {
    let [old, new] = [before, now].map(|store| store.cluster.as_ref().map(|cluster| cluster.id));
    (old.is_none() || old == new) && before.store_index <= now.store_index
}

/// It is empty until the node has reported itself.
pub(super) fn hostname(node: &Node) -> &str {
    node.description.as_ref().map_or("", |description| &description.hostname)
}

pub(super) fn update_state(service: &Service) -> Option<api::UpdateState> {
    service.update_status.as_ref().map(|status| status.state)
}

/// A task that is being stopped takes no more requests, though `docker service ls` counts it.
pub(super) fn serves(task: &Task) -> bool {
    (task.status.state, task.desired_state) == (TaskState::Running, TaskState::Running)
}

fn has_only_lost_constraints(old: &TaskSpec, new: &TaskSpec) -> bool {
    let kept = &new.placement.constraints;
    if kept.len() >= old.placement.constraints.len() {
        return false;
    }
    let mut without = old.clone();
    without.placement.constraints.retain(|constraint| kept.contains(constraint));
    without == *new
}

fn node_events(old: &Node, node: &Node) -> [Option<Event>; 3] {
    let (was, is) = (old.status.state, node.status.state);
    let availability = node.spec.availability;
    [
        match (was == NodeState::Down, is == NodeState::Down) {
            (false, true) => Some(Event::Down),
            (true, false) => Some(Event::Ready),
            (false, false) | (true, true) => None,
        },
        (old.spec.availability != availability).then_some(Event::Availability(availability)),
        (old.role != node.role).then_some(Event::Role(node.role)),
    ]
}

impl Narrator {
    pub(super) fn compare_nodes(&mut self, before: &SwarmView, now: &SwarmView) {
        for node in now.nodes.iter().filter(|node| node.description.is_some()) {
            let Some(old) = before.node(node.id).filter(|old| old.description.is_some()) else {
                let is_first = now.nodes.len() == 1;
                let event = if is_first { Event::SwarmCreated } else { Event::Joined(node.role) };
                self.journal.add(event, hostname(node));
                continue;
            };
            for event in node_events(old, node).into_iter().flatten() {
                self.journal.add(event, hostname(node));
            }
        }
        for old in &before.nodes {
            if old.description.is_some() && now.node(old.id).is_none() {
                self.journal.add(Event::NodeRemoved, hostname(old));
            }
        }
        if before.members != now.members && before.members > 0 && now.members > 0 {
            let outdated = Event::Managers { members: before.members, quorum: before.quorum };
            self.journal.retract(outdated, "");
            self.journal.add(Event::Managers { members: now.members, quorum: now.quorum }, "");
        }
    }

    pub(super) fn compare_services(&mut self, before: &SwarmView, now: &SwarmView) {
        for old in &before.services {
            let name = &old.service.spec.annotations.name;
            let Some(new) = now.service(name) else {
                self.journal.add(Event::ServiceRemoved, name);
                continue;
            };
            if has_only_lost_constraints(&old.service.spec.task, &new.service.spec.task) {
                self.journal.add(Event::Unconstrained, name);
            }
            let state = update_state(&new.service);
            if let Some(state) = state.filter(|_| state != update_state(&old.service)) {
                self.journal.add(Event::Update(state), name);
            }
        }
    }

    /// Notes which services have lost their last running task, and which have one again.
    pub(super) fn compare_serving(&mut self, now: &SwarmView, is_news: bool) {
        let before = std::mem::take(&mut self.serving);
        for view in &now.services {
            let (id, name) = (view.service.id, &view.service.spec.annotations.name);
            let is_serving =
                now.tasks.iter().any(|task| task.service_id == Some(id) && serves(task));
            let was_serving = before.iter().find(|(own, _)| *own == id).map(|(_, was)| *was);
            // A service that is starting, or scaled to zero, has lost nothing.
            if !is_serving && (was_serving.is_none() || view.desired == 0) {
                continue;
            }
            self.serving.push((id, is_serving));
            if !is_news || was_serving != Some(!is_serving) {
                continue;
            }
            self.journal.retract(Event::Outage, name);
            self.journal.retract(Event::Restored, name);
            if !self.journal.has_loop(name) {
                self.journal.add(if is_serving { Event::Restored } else { Event::Outage }, name);
            }
        }
    }
}

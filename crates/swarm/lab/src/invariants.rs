//! What must be true of every commit to a swarm's store, whatever is broken.
//!
//! | subject | invariant |
//! |---|---|
//! | a task | its states never go back; it has a node once it is assigned, and keeps it |
//! | placement | the node meets the constraints, the reservations and the maximum of replicas |
//! | restarts | a slot gets no more replacements than its policy allows |
//! | history | a slot keeps a bounded number of ended tasks |
//! | updates | no more slots than the parallelism begin in one commit, or within one delay |
//! | ports, addresses | none belongs to two owners |
//! | Raft | members agree on the leader of a term and on the committed entries |
//!
//! The rules are written again from SwarmKit's `design/` and share no code with the manager.
//! `enxame-fuzz swarm` checks them, and so does every lab that is built with the feature `watched`.

use crate::SwarmView;
use api::{
    Availability, NetworkId, Node, NodeRole, NodeState, PortConfig, Protocol, PublishMode,
    SECOND_US, Service, ServiceId, ServiceMode, Task, TaskId, TaskState, UpdateState,
};
use std::collections::BTreeMap;
use support::Rc;

/// Compares two states of one store. `before` is the earlier one.
///
/// # Errors
/// The invariant that is broken.
pub fn check(before: &SwarmView, after: &SwarmView) -> Result<(), String> {
    let mut has_new_owners = before.nodes != after.nodes;
    let mut stopped = BTreeMap::<ServiceId, u64>::new();
    for task in &after.tasks {
        let old = task_in(before, task.id);
        if old.is_some_and(|old| Rc::ptr_eq(old, task)) {
            continue;
        }
        let change = Change { before, after, old: old.map(Rc::as_ref), task };
        change.check().map_err(|why| format!("{}: {why}", task.name()))?;
        has_new_owners |= old.is_none_or(|old| old.networks != task.networks);
        if let Some(service) = change.updated_service() {
            let count = stopped.entry(service.id).or_default();
            *count += 1;
            let allowed = service.spec.update.as_ref().map_or(1, |update| update.parallelism);
            if allowed > 0 && *count > allowed {
                return Err(format!("{}: {count} slots are updated at once", task.name()));
            }
        }
    }
    ports(after)?;
    if has_new_owners { addresses(after) } else { Ok(()) }
}

fn task_in(swarm: &SwarmView, id: TaskId) -> Option<&Rc<Task>> {
    swarm.tasks.get(swarm.tasks.binary_search_by_key(&id, |task| task.id).ok()?)
}

fn service_in(swarm: &SwarmView, id: Option<ServiceId>) -> Option<&Service> {
    swarm.services.iter().map(|view| &*view.service).find(|service| Some(service.id) == id)
}

fn occupies_node(task: &Task) -> bool {
    (TaskState::Assigned..=TaskState::Running).contains(&task.status.state)
}

/// A task that is new or has changed.
struct Change<'s> {
    before: &'s SwarmView,
    after: &'s SwarmView,
    old: Option<&'s Task>,
    task: &'s Task,
}

impl Change<'_> {
    fn check(&self) -> Result<(), String> {
        let task = self.task;
        if occupies_node(task) && task.node_id.is_none() {
            return Err("is assigned to no node".to_owned());
        }
        let Some(old) = self.old else { return self.check_slot().and(self.check_update_delay()) };
        if task.status.state < old.status.state {
            return Err(format!("{:?} after {:?}", task.status.state, old.status.state));
        }
        if task.desired_state < old.desired_state {
            return Err(format!("{:?} desired after {:?}", task.desired_state, old.desired_state));
        }
        if old.node_id.is_some() && task.node_id != old.node_id {
            return Err("moves to another node".to_owned());
        }
        let is_placed = old.status.state < TaskState::Assigned && occupies_node(task);
        if is_placed { self.check_placement() } else { Ok(()) }
    }

    fn check_placement(&self) -> Result<(), String> {
        let task = self.task;
        let Some(node) = task.node_id.and_then(|id| self.after.node(id)) else { return Ok(()) };
        // The same commit may change the node after the scheduler has seen it.
        let versions = || [node].into_iter().chain(self.before.node(node.id));
        for constraint in &task.spec.placement.constraints {
            if versions().all(|node| meets(node, constraint) == Some(false)) {
                return Err(format!("is placed against {constraint}"));
            }
        }
        let (max, reserved) = (task.spec.placement.max_replicas, &task.spec.reservations);
        if max == 0 && reserved.nano_cpus == 0 && reserved.memory_bytes == 0 {
            return Ok(());
        }
        let (mut replicas, mut cpus, mut memory) = (0, 0, 0);
        let here = self.after.tasks.iter().filter(|other| other.node_id == task.node_id);
        for other in here.filter(|other| occupies_node(other)) {
            let is_wanted = other.desired_state <= TaskState::Complete;
            // A later version may have another maximum.
            let is_peer = other.service_id == task.service_id && other.spec == task.spec;
            replicas += u64::from(is_wanted && is_peer);
            cpus += other.spec.reservations.nano_cpus;
            memory += other.spec.reservations.memory_bytes;
        }
        if max > 0 && replicas > max {
            return Err(format!("is one of {replicas} replicas on a node that may have {max}"));
        }
        let fits = |own: &api::Resources| cpus <= own.nano_cpus && memory <= own.memory_bytes;
        if node.description.as_ref().is_some_and(|description| !fits(&description.resources)) {
            return Err("reserves more than its node has left".to_owned());
        }
        Ok(())
    }

    /// Checks the restarts and the history of the slot in which a task is new.
    fn check_slot(&self) -> Result<(), String> {
        let task = self.task;
        let service = service_in(self.after, task.service_id);
        let is_replicated =
            |own: &&Service| matches!(own.spec.mode, ServiceMode::Replicated { .. });
        let Some((service, cluster)) =
            service.filter(is_replicated).zip(self.after.cluster.as_ref())
        else {
            return Ok(());
        };
        // Only a restart or an update prepares a task before it may run.
        if task.desired_state != TaskState::Ready {
            return Ok(());
        }
        let is_peer = |it: &&Rc<Task>| it.service_id == task.service_id && it.slot == task.slot;
        let earlier = Vec::from_iter(self.before.tasks.iter().filter(is_peer));
        // A change of the service or of the cluster may change either limit.
        // A new leader, which changes the nodes, counts the restarts again and may count fewer.
        let nodes = self.after.nodes.iter().map(|node| node.meta.updated_at);
        let changed = nodes.fold(service.meta.updated_at.max(cluster.meta.updated_at), Ord::max);
        let recent = Vec::from_iter(earlier.iter().filter(|it| it.meta.created_at > changed));
        let policy = task.spec.restart.as_ref();
        let attempts = policy.and_then(|policy| policy.max_attempts).filter(|max| *max > 0);
        let has_window = policy.and_then(|policy| policy.window_ns).is_some_and(|ns| ns > 0);
        if attempts.is_some_and(|max| !has_window && recent.len() as u64 > max) {
            return Err(format!("is restart {} of its slot", recent.len()));
        }
        // The reaper prunes a slot soon after each new task. A new leader skips one such turn.
        let limit = u64::try_from(cluster.spec.task_history_retention_limit).unwrap_or(u64::MAX);
        let bound = attempts.map_or(limit, |max| max + 1).saturating_add(1);
        let times = recent.iter().map(|it| it.meta.created_at);
        let pruned = times.filter(|at| task.meta.created_at.since_us(*at) > SECOND_US).max();
        let ended = earlier.iter().filter(|it| it.status.state > TaskState::Running);
        let kept = ended.filter(|it| Some(it.meta.updated_at) < pruned).count() as u64;
        if kept > bound { Err(format!("its slot keeps {kept} ended tasks")) } else { Ok(()) }
    }

    /// Checks that an update waits between two slots. Only an undisturbed update is judged, because
    /// a failure or a changed node also replaces tasks, and a new leader forgets the delay.
    fn check_update_delay(&self) -> Result<(), String> {
        let Some(service) = service_in(self.after, self.task.service_id) else { return Ok(()) };
        let status = service.update_status.as_ref().filter(|it| it.state == UpdateState::Updating);
        let Some((started, config)) =
            status.and_then(|status| status.started_at).zip(service.spec.update.as_ref())
        else {
            return Ok(());
        };
        let own = self.after.tasks.iter().filter(|it| it.service_id == Some(service.id));
        let has_failed = |it: &Rc<Task>| {
            it.status.state > TaskState::Running && it.status.state != TaskState::Shutdown
        };
        let is_disturbed = self.after.nodes.iter().any(|node| node.meta.updated_at >= started)
            || own.clone().any(has_failed);
        let is_replicated = matches!(service.spec.mode, ServiceMode::Replicated { .. });
        if is_disturbed || !is_replicated || config.parallelism == 0 {
            return Ok(());
        }
        let delay_us = u64::try_from(config.delay_ns / 1_000).unwrap_or(0);
        let is_recent_replacement = |new: &&Rc<Task>| {
            let replaces = |old: &Rc<Task>| old.slot == new.slot && old.spec != new.spec;
            new.meta.created_at >= started
                && self.task.meta.created_at.since_us(new.meta.created_at) < delay_us
                && own.clone().any(replaces)
        };
        let count = own.clone().filter(is_recent_replacement).count() as u64;
        if count > config.parallelism {
            return Err(format!("{count} slots are updated within one delay"));
        }
        Ok(())
    }

    /// The service whose update has just stopped this task, which nothing else had reason to stop.
    fn updated_service(&self) -> Option<&Service> {
        let service = service_in(self.after, self.task.service_id)?;
        let node = self.after.node(self.task.node_id?)?;
        let is_stopped = self.old?.desired_state == TaskState::Running
            && self.task.desired_state == TaskState::Shutdown
            && self.task.status.state == TaskState::Running;
        let is_sound =
            node.status.state == NodeState::Ready && node.spec.availability != Availability::Drain;
        let is_updating = service.update_status.as_ref()?.state == UpdateState::Updating;
        let is_alone = |it: &&Rc<Task>| {
            (it.service_id, it.slot) == (self.task.service_id, self.task.slot)
                && it.desired_state <= TaskState::Running
        };
        // A slot that an earlier update has left half done may lose two tasks at once.
        let is_plain = || self.before.tasks.iter().filter(is_alone).count() == 1;
        let is_replicated = matches!(service.spec.mode, ServiceMode::Replicated { .. });
        (is_stopped && is_sound && is_updating && is_replicated && is_plain()).then_some(service)
    }
}

/// Whether a node meets a constraint on its role, its host name or a label. Others are not judged.
fn meets(node: &Node, constraint: &str) -> Option<bool> {
    let (key, wanted) = constraint.split_once("==").or(constraint.split_once("!="))?;
    let actual = match key.trim() {
        "node.role" if node.role == NodeRole::Manager => "manager",
        "node.role" => "worker",
        "node.hostname" => &node.description.as_ref()?.hostname,
        key => {
            let label = node.spec.annotations.labels.get(key.strip_prefix("node.labels.")?);
            label.map_or("", String::as_str)
        }
    };
    Some((actual.to_lowercase() == wanted.trim().to_lowercase()) == constraint.contains("=="))
}

fn ports(swarm: &SwarmView) -> Result<(), String> {
    let mut taken: BTreeMap<(u16, Protocol), ServiceId> = BTreeMap::new();
    let is_ingress = |port: &&PortConfig| port.publish_mode == PublishMode::Ingress;
    for service in &swarm.services {
        for port in service.service.endpoint.iter().flat_map(|e| &e.ports).filter(is_ingress) {
            let id = service.service.id;
            let other = taken.insert((port.published_port, port.protocol), id);
            if other.is_some_and(|other| other != id) {
                return Err(format!("port {} belongs to two services", port.published_port));
            }
        }
    }
    Ok(())
}

fn addresses(swarm: &SwarmView) -> Result<(), String> {
    let mut taken: BTreeMap<(NetworkId, &str), String> = BTreeMap::new();
    let mut take = |network, addr, owner: String| match taken.insert((network, addr), owner) {
        Some(other) => Err(format!("{addr} belongs to {other} and to another")),
        None => Ok(()),
    };
    for service in &swarm.services {
        let vips = service.service.endpoint.iter().flat_map(|e| &e.virtual_ips);
        for vip in vips.filter(|vip| !vip.addr.is_empty()) {
            let name = &service.service.spec.annotations.name;
            take(vip.network, vip.addr.as_str(), name.clone())?;
        }
    }
    for task in swarm.tasks.iter().filter(|t| t.status.state <= TaskState::Running) {
        for attachment in &task.networks {
            for addr in &attachment.addresses {
                take(attachment.network, addr.as_str(), task.name())?;
            }
        }
    }
    for node in &swarm.nodes {
        for attachment in &node.attachments {
            for addr in &attachment.addresses {
                take(attachment.network, addr.as_str(), node.id.to_string())?;
            }
        }
    }
    Ok(())
}

/// Panics if a commit has broken an invariant. Another manager or term may show another history, as
/// after a restore, so only a manager's own progress is compared.
#[cfg(feature = "watched")]
pub(crate) fn watch(before: Option<&SwarmView>, after: Option<&SwarmView>) {
    let Some((before, after)) = before.zip(after) else { return };
    let is_same_history = (before.from, before.term) == (after.from, after.term)
        && before.cluster.as_ref().map(|it| it.id) == after.cluster.as_ref().map(|it| it.id);
    if is_same_history && before.store_index < after.store_index {
        assert_eq!(check(before, after), Ok(()), "an invariant of the swarm is broken");
    }
}

/// Panics if two members of one Raft group disagree about its history. `--force-new-cluster` forks
/// the history on purpose, so only managers that know the same members are compared.
#[cfg(feature = "watched")]
pub(crate) fn watch_raft(lab: &crate::Lab) {
    let rafts = Vec::from_iter(lab.nodes().filter_map(|node| node.manager()?.raft.as_ref()));
    for (index, one) in rafts.iter().enumerate() {
        for other in &rafts[..index] {
            let both_lead = one.is_leader() && other.is_leader() && one.term() == other.term();
            let committed = one.commit_index().min(other.commit_index());
            let terms = [one, other].map(|raft| raft.disk().log.term(committed));
            // The term is 0 where a snapshot has replaced the entry.
            let logs_agree = terms.contains(&0) || terms[0] == terms[1];
            // Comparing the members is slow, so it is left until two managers disagree.
            if logs_agree && !both_lead {
                continue;
            }
            if other.id() != one.id() && other.membership() == one.membership() {
                assert!(!both_lead, "two managers lead in term {}", one.term());
                assert!(logs_agree, "entry {committed} differs");
            }
        }
    }
}

//! "Por quê?": a line of the model's trace as a sentence in the reader's language.
//!
//! The trace says what was decided; this says it to a learner, with names instead of ids. It adds
//! nothing that the trace does not hold, but for SwarmKit's standing rules, told as rules.

use api::{NodeId, NodeRole, TaskState, UpdateState};
use lab::{Decision, Fault, NoRestart, Note, TraceEvent, View};
use locale::say;

/// A line of the trace as a sentence.
#[must_use]
pub fn why(event: &TraceEvent, view: &View) -> String {
    match event {
        TraceEvent::Fault(fault) => fault_done(fault),
        TraceEvent::Node(note) => noted(note, view),
    }
}

fn noted(note: &Note, view: &View) -> String {
    match note {
        Note::Manager(decision) => decided(decision, view),
        Note::LeaderKnown { term, leader: Some(leader) } => {
            say!("why.raft.leader", term, machine = member(*leader, view))
        }
        Note::LeaderKnown { term, leader: None } => {
            say!("why.raft.no-leader", term)
        }
        Note::MemberAdded { id, .. } => {
            say!("why.raft.member-added", machine = member(*id, view))
        }
        Note::MemberRemoved { id } => {
            say!("why.raft.member-removed", machine = member(*id, view))
        }
        Note::LostLeadership { term } => {
            say!("why.raft.leadership-lost", term)
        }
        Note::Joined { role } => say!("why.node.joined", role = role_name(*role)),
        Note::Left => say!("why.node.left"),
        Note::JoinFailed(error) => say!("why.node.join-failed", error = error.message),
        Note::RoleChanged { role } => say!("why.node.own-role", role = role_name(*role)),
        Note::CertificateRenewed { .. } => say!("why.certificate.renewed"),
        Note::CertificateExpired => say!("why.certificate.expired"),
        Note::DaemonUp => say!("why.node.daemon-up"),
    }
}

/// Why the scheduler found no node: its words list the filters that nodes fell at.
#[must_use]
pub fn no_node(err: &str) -> String {
    let inner = err.strip_prefix("no suitable node (").and_then(|rest| rest.strip_suffix(')'));
    let Some(inner) = inner else { return say!("why.scheduler.no-node") };
    let reasons: Vec<String> = inner.split("; ").map(filtered).collect();
    say!("why.scheduler.no-node-because", reasons = reasons.join("; "))
}

/// One filter of the scheduler (SwarmKit, `manager/scheduler/filter.go`, `Explain`).
fn filtered(reason: &str) -> String {
    let nodes = |count: &str| say!("why.filter.nodes", count);
    if let Some((count, _)) = reason.split_once(" not available for new tasks") {
        let count = count.split(' ').next().unwrap_or_default();
        return say!("why.filter.unavailable", nodes = nodes(count));
    }
    let Some((what, rest)) = reason.split_once(" on ") else {
        return match reason {
            "max replicas per node limit exceed" => {
                say!("why.filter.max-replicas")
            }
            other => other.to_owned(),
        };
    };
    let on = nodes(rest.split(' ').next().unwrap_or_default());
    match what {
        "insufficient resources" => say!("why.filter.resources", nodes = on),
        "missing plugin" => say!("why.filter.plugin", nodes = on),
        "scheduling constraints not satisfied" => {
            say!("why.filter.constraints", nodes = on)
        }
        "unsupported platform" => say!("why.filter.platform", nodes = on),
        "host-mode port already in use" => say!("why.filter.host-port", nodes = on),
        other => say!("why.filter.other", reason = other, nodes = on),
    }
}

fn role_name(role: NodeRole) -> String {
    match role {
        NodeRole::Manager => say!("why.role.manager"),
        NodeRole::Worker => say!("why.role.worker"),
    }
}

/// The host name behind a node's id, or the id as tables show it.
fn node(id: NodeId, view: &View) -> String {
    let machine = view.machines.iter().find(|m| m.node_id == Some(id)).map(|m| m.name.clone());
    let known = || {
        let found = view.swarm.as_ref()?.node(id)?.description.as_ref()?;
        Some(found.hostname.clone())
    };
    machine.or_else(known).unwrap_or_else(|| id.short().to_owned())
}

/// The machine behind a raft id.
fn member(id: u64, view: &View) -> String {
    let mut machines = view.machines.iter();
    let found = machines.find(|m| m.raft.as_ref().is_some_and(|raft| raft.raft_id == id));
    found.map_or_else(|| format!("{id:x}"), |m| m.name.clone())
}

fn decided(decision: &Decision, view: &View) -> String {
    let node = |id: &NodeId| node(*id, view);
    match decision {
        Decision::Elected { node: id } => say!("why.raft.elected", machine = node(id)),
        Decision::Bootstrapped { node: id } => say!("why.node.made-swarm", machine = node(id)),
        Decision::TooFewSlots { name, have, want, .. } => {
            say!("why.slots.too-few", service = name, have, want)
        }
        Decision::TooManySlots { name, have, want, .. } => {
            say!("why.slots.too-many", service = name, have, want)
        }
        Decision::SlotRemoved { name, slot, node: Some(id), copies, .. } => {
            say!("why.slots.removed-from-fullest", service = name, slot, machine = node(id), copies)
        }
        Decision::SlotRemoved { name, slot, .. } => {
            say!("why.slots.removed-without-node", service = name, slot)
        }
        Decision::TaskCreated { name, .. } => say!("why.task.created", task = name),
        Decision::TaskStopped { name, desired, .. } => {
            say!("why.task.stopped", task = name, state = desired.as_str())
        }
        Decision::TaskDeleted { name, history_limit: Some(limit), .. } => {
            say!("why.task.out-of-history", task = name, limit)
        }
        Decision::TaskDeleted { name, .. } => say!("why.task.deleted", task = name),
        Decision::Assigned { name, node_name, preassigned: false, .. } => {
            say!("why.scheduler.assigned", task = name, machine = node_name)
        }
        Decision::Assigned { name, node_name, .. } => {
            say!("why.scheduler.preassigned", task = name, machine = node_name)
        }
        Decision::Tie { name, of, nodes, chosen, .. } => {
            let names: Vec<String> = nodes.iter().map(node).collect();
            let which =
                if names.is_empty() { String::new() } else { format!(" ({})", names.join(", ")) };
            // It ranks the nodes for all the tasks placed together, not for this one alone.
            let first = node(chosen);
            say!("why.scheduler.tie", service = name.service(), count = of, names = which, first)
        }
        Decision::NoSuitableNode { name, err, .. } => {
            say!("why.scheduler.waits", task = name, why = no_node(err))
        }
        Decision::TaskForgotten { name, .. } => {
            let service = name.service();
            say!("why.task.forgotten", task = name, service)
        }
        Decision::Restart { name, state, delay_ms: 0, .. } => {
            say!("why.restart.at-once", task = name, ended = ended(*state))
        }
        Decision::Restart { name, state, delay_ms, .. } => {
            say!("why.restart.later", task = name, ended = ended(*state), delay = pause(*delay_ms))
        }
        Decision::NoRestart { name, state, why, .. } => {
            let why = match why {
                NoRestart::ConditionNone => say!("why.restart.condition-none"),
                NoRestart::Completed => say!("why.restart.completed"),
                NoRestart::MaxAttempts => say!("why.restart.max-attempts"),
            };
            say!("why.restart.never", task = name, ended = ended(*state), why)
        }
        Decision::Started { name, .. } => say!("why.task.started", task = name),
        Decision::UpdateState { name, state, message, .. } => update(name, *state, message),
        Decision::UpdateSlot { name, slot: 0, node: Some(id), .. } => {
            say!("why.update.node", service = name, machine = node(id))
        }
        Decision::UpdateSlot { name, slot, .. } => {
            say!("why.update.slot", service = name, slot)
        }
        Decision::Rejected { name, node: id, .. } => {
            say!("why.task.rejected", task = name, machine = node(id))
        }
        Decision::NodeState { hostname, state, message, .. } => {
            let state = format!("{state:?}");
            let said = if message.is_empty() { String::new() } else { format!(" (`{message}`)") };
            say!("why.node.state", machine = hostname, state, detail = said)
        }
        Decision::Registered { hostname, .. } => say!("why.node.registered", machine = hostname),
        Decision::Orphaned { name, .. } => {
            say!("why.task.orphaned", task = name)
        }
        Decision::Allocated { what, addr } => {
            say!("why.address.given", subject = thing(what), address = addr)
        }
        Decision::NotAllocated { what, err, .. } => {
            say!("why.address.missing", subject = thing(what), error = err)
        }
        Decision::Certificate { node: id, role } => {
            say!("why.certificate.issued", machine = node(id), role = role_name(*role))
        }
        Decision::RootRotated => say!("why.certificate.root-rotated"),
        Decision::Role { node: id, role } => {
            say!("why.node.role", machine = node(id), role = role_name(*role))
        }
        Decision::RoleWaits { node: id, why } => {
            say!("why.node.role-waits", machine = node(id), why)
        }
        Decision::Attached { node: id, network, .. } => {
            say!("why.network.attached", machine = node(id), network)
        }
        Decision::Detached { node: id, .. } => {
            say!("why.network.detached", machine = node(id))
        }
        Decision::TaskStatus { name, state, err, .. } if err.is_empty() => {
            format!("{name}: {}.", reported(*state))
        }
        Decision::TaskStatus { name, state, err, .. } => {
            format!("{name}: {} (`{err}`).", reported(*state))
        }
    }
}

/// `service web` as a subject.
fn thing(what: &str) -> String {
    match what.split_once(' ') {
        Some(("service", name)) => say!("why.address.service", name),
        Some(("network", name)) => say!("why.address.network", name),
        Some(("task", name)) => say!("why.address.task", name),
        _ => what.to_owned(),
    }
}

fn pause(ms: u64) -> String {
    if ms.is_multiple_of(1000) { format!("{} s", ms / 1000) } else { format!("{ms} ms") }
}

/// How a task ended, as a part of the sentences about its restart.
fn ended(state: TaskState) -> String {
    match state {
        TaskState::Complete => say!("why.ended.complete"),
        TaskState::Failed => say!("why.ended.failed"),
        TaskState::Rejected => say!("why.ended.rejected"),
        TaskState::Shutdown => say!("why.ended.shutdown"),
        TaskState::Orphaned => say!("why.ended.orphaned"),
        TaskState::Remove => say!("why.ended.remove"),
        TaskState::Running => say!("why.ended.running"),
        TaskState::New
        | TaskState::Pending
        | TaskState::Assigned
        | TaskState::Accepted
        | TaskState::Preparing
        | TaskState::Ready
        | TaskState::Starting => say!("why.ended.starting"),
    }
}

/// A node's report of its task, in words.
fn reported(state: TaskState) -> String {
    match state {
        TaskState::New | TaskState::Pending => say!("why.reported.pending"),
        TaskState::Assigned => say!("why.reported.assigned"),
        TaskState::Accepted => say!("why.reported.accepted"),
        TaskState::Preparing => say!("why.reported.preparing"),
        TaskState::Ready => say!("why.reported.ready"),
        TaskState::Starting => say!("why.reported.starting"),
        TaskState::Running => say!("why.reported.running"),
        TaskState::Complete => say!("why.reported.complete"),
        TaskState::Shutdown => say!("why.reported.shutdown"),
        TaskState::Failed => say!("why.reported.failed"),
        TaskState::Rejected => say!("why.reported.rejected"),
        TaskState::Remove => say!("why.reported.remove"),
        TaskState::Orphaned => say!("why.reported.orphaned"),
    }
}

fn update(name: &str, state: UpdateState, message: &str) -> String {
    match state {
        UpdateState::Updating => say!("why.update.started", service = name),
        UpdateState::Paused => say!("why.update.paused", service = name, message),
        UpdateState::Completed => say!("why.update.completed", service = name),
        UpdateState::RollbackStarted => {
            say!("why.rollback.started", service = name, message)
        }
        UpdateState::RollbackPaused => {
            say!("why.rollback.paused", service = name, message)
        }
        UpdateState::RollbackCompleted => say!("why.rollback.completed", service = name),
    }
}

/// A fault as a sentence.
#[must_use]
pub fn fault_done(fault: &Fault) -> String {
    match fault {
        Fault::PowerOff(m) => say!("why.fault.power-off", machine = m),
        Fault::PowerOn(m) => say!("why.fault.power-on", machine = m),
        Fault::Freeze(m) => say!("why.fault.freeze", machine = m),
        Fault::Thaw(m) => say!("why.fault.thaw", machine = m),
        Fault::Cut(m) => say!("why.fault.cut", machine = m),
        Fault::Heal(m) => say!("why.fault.heal", machine = m),
        Fault::Slow(m, ms) => say!("why.fault.slow", machine = m, ms),
        Fault::Split(groups) => {
            let sides: Vec<String> = groups.iter().map(|g| g.join(", ")).collect();
            say!("why.fault.split", sides = sides.join(" | "))
        }
        Fault::Unsplit => say!("why.fault.unsplit"),
        Fault::DaemonStop(m) => say!("why.fault.daemon-stop", machine = m),
        Fault::DaemonStart(m) => say!("why.fault.daemon-start", machine = m),
        Fault::DaemonKill(m) => say!("why.fault.daemon-kill", machine = m),
        Fault::KillContainer { service, slot: 0 } => {
            say!("why.fault.kill-container", service)
        }
        Fault::KillContainer { service, slot } => {
            say!("why.fault.kill-replica", service, slot)
        }
        Fault::PullFail(image) => say!("why.fault.pull-fails", image),
        Fault::PullWork(image) => say!("why.fault.pull-works", image),
        Fault::RegistryOff => say!("why.fault.registry-off"),
        Fault::RegistryOn => say!("why.fault.registry-on"),
        Fault::Fill(m) => say!("why.fault.disk-full", machine = m),
        Fault::Empty(m) => say!("why.fault.disk-empty", machine = m),
        Fault::Close(m, port) => say!("why.fault.port-closed", port, machine = m),
        Fault::Open(m, port) => say!("why.fault.port-opened", port, machine = m),
    }
}

#[cfg(test)]
mod tests {
    use super::no_node;

    #[test]
    fn the_schedulers_filters_are_told_one_by_one() {
        let err = "no suitable node (2 nodes not available for new tasks; scheduling constraints \
                   not satisfied on 1 node)";
        assert_eq!(
            no_node(err),
            "nenhum nó serve: há 2 nós em drain, em pause ou fora do ar; as restrições \
             (`--constraint`) não são atendidas em 1 nó"
        );
        assert_eq!(no_node("no suitable node"), "nenhum nó serve");
        let limit = "no suitable node (max replicas per node limit exceed)";
        assert_eq!(no_node(limit), "nenhum nó serve: o limite de réplicas por nó foi atingido");
    }
}

//! Places of plain containers on the swarm's networks: asked for at the leader, which makes a
//! task for each; the task brings the address here (moby `daemon/cluster/networks.go`,
//! `executor/container/attachment.go`; SwarmKit `agent/resource.go`).
//!
//! Which container asked is kept in memory only. After a restart of the daemon no container has
//! asked, and the agent gives such tasks back.

use super::worker::Doing;
use super::{Agent, session};
use crate::engine::{Attachment, Engine};
use api::dispatch::ToDispatcher;
use api::{ApiError, ContainerId, NetworkId, TaskId, TaskState, Timestamp};
use sim::Streams;

/// How long a container waits for its place (moby `swarmRequestTimeout`).
const ATTACH_US: u64 = 20_000_000;
/// A task given back and still assigned after that time is given back again.
const AGAIN_US: u64 = 5_000_000;

/// A container's wish for a place, and what became of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Attacher {
    container: ContainerId,
    /// The network's id or name, as the container names it.
    target: String,
    addresses: Vec<String>,
    phase: Phase,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Phase {
    /// Waits for a session, or for the answer.
    Asking { sent: bool, until: Timestamp },
    /// Waits for that task.
    Promised { task: TaskId, until: Timestamp },
    /// The place has this task.
    Held { task: TaskId },
}

impl Attacher {
    pub(super) const fn wakeup(&self) -> Option<Timestamp> {
        match self.phase {
            Phase::Asking { until, .. } | Phase::Promised { until, .. } => Some(until),
            Phase::Held { .. } => None,
        }
    }

    /// The session in which it was asked for is over.
    pub(super) const fn ask_again(&mut self) {
        if let Phase::Asking { sent, .. } = &mut self.phase {
            *sent = false;
        }
    }

    const fn task(&self) -> Option<TaskId> {
        match self.phase {
            Phase::Promised { task, .. } | Phase::Held { task } => Some(task),
            Phase::Asking { .. } => None,
        }
    }

    fn could_not(&self, why: &str) -> ApiError {
        ApiError::new(500, format!("Could not attach to network {}: {why}", self.target))
    }
}

impl Agent {
    /// Asks for what the engine wishes, gives back what it no longer has.
    pub(super) fn serve_attachments(
        &mut self,
        engine: &mut Engine,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let left: Vec<u64> = self
            .attachers
            .iter()
            .filter(|(_, a)| matches!(a.phase, Phase::Held { .. }))
            .filter(|(_, a)| !engine.has_attachment(a.container, &a.target))
            .map(|(request, _)| *request)
            .collect();
        for request in left {
            let task = self.attachers.remove(&request).and_then(|attacher| attacher.task());
            if let Some(worker) = task.and_then(|task| self.workers.get_mut(&task)) {
                worker.bound = false;
                worker.doing = Doing::Idle;
            }
        }
        for (container, target, addresses) in engine.attachments_wanted() {
            let known = |a: &Attacher| a.container == container && a.target == target;
            if !self.attachers.values().any(known) {
                self.next_call += 1;
                let until = Timestamp(now.0 + ATTACH_US);
                let phase = Phase::Asking { sent: false, until };
                let attacher = Attacher { container, target, addresses, phase };
                self.attachers.insert(self.next_call, attacher);
            }
        }
        let late = |a: &Attacher| a.wakeup().is_some_and(|until| until <= now);
        let late: Vec<u64> =
            self.attachers.iter().filter(|(_, a)| late(a)).map(|(request, _)| *request).collect();
        for request in late {
            self.attach_late(request, engine, now, rng);
        }
        if let session::State::Open { .. } = self.session.state {
            self.ask_attachments();
        }
    }

    fn ask_attachments(&mut self) {
        let node = self.node;
        let mut messages = Vec::new();
        for (request, attacher) in &mut self.attachers {
            if let Phase::Asking { sent: sent @ false, .. } = &mut attacher.phase {
                *sent = true;
                messages.push(ToDispatcher::AttachNetwork {
                    node,
                    request: *request,
                    container: attacher.container,
                    target: attacher.target.clone(),
                    addresses: attacher.addresses.clone(),
                });
            }
        }
        for message in messages {
            self.send(message);
        }
    }

    fn attach_late(
        &mut self,
        request: u64,
        engine: &mut Engine,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let Some(attacher) = self.attachers.remove(&request) else {
            return;
        };
        let why = "context deadline exceeded";
        let error = match attacher.phase {
            Phase::Asking { sent: true, .. } => {
                attacher.could_not(&format!("rpc error: code = DeadlineExceeded desc = {why}"))
            }
            Phase::Asking { .. } => attacher.could_not(why),
            Phase::Promised { task, .. } | Phase::Held { task } => {
                self.send(ToDispatcher::DetachNetwork { node: self.node, attachment: task });
                let text = format!(
                    "attaching to network failed, make sure your network options are correct \
                     and check manager logs: {why}"
                );
                ApiError::new(500, text)
            }
        };
        engine.attached(attacher.container, &attacher.target, &Err(error), now, rng);
    }

    /// The leader's answer.
    pub(super) fn attach_answered(
        &mut self,
        request: u64,
        result: Result<TaskId, String>,
        engine: &mut Engine,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let asked = self.attachers.get_mut(&request);
        match (asked, result) {
            (Some(attacher), Ok(task)) => match attacher.phase {
                Phase::Asking { until, .. } => attacher.phase = Phase::Promised { task, until },
                // asked twice: the other one serves
                Phase::Promised { task: known, .. } | Phase::Held { task: known } => {
                    if known != task {
                        self.send(ToDispatcher::DetachNetwork {
                            node: self.node,
                            attachment: task,
                        });
                    }
                }
            },
            (Some(attacher), Err(why)) if matches!(attacher.phase, Phase::Asking { .. }) => {
                let error = attacher.could_not(&why);
                let (container, target) = (attacher.container, attacher.target.clone());
                self.attachers.remove(&request);
                engine.attached(container, &target, &Err(error), now, rng);
            }
            (None, Ok(task)) => {
                self.send(ToDispatcher::DetachNetwork { node: self.node, attachment: task });
            }
            (_, Err(_)) => {}
        }
    }

    /// One step of a task that stands for a place; true if something changed.
    pub(super) fn attachment_step(
        &mut self,
        id: TaskId,
        container: ContainerId,
        engine: &mut Engine,
        now: Timestamp,
        rng: &mut Streams,
    ) -> bool {
        let Some(worker) = self.workers.get(&id) else {
            return false;
        };
        if worker.removed {
            self.workers.remove(&id);
            return false;
        }
        let Some(place) = worker.task.networks.first() else {
            return false;
        };
        let (network, cidr) = (place.network, place.addresses.first().cloned());
        let (state, message) = match worker.status.state {
            TaskState::New | TaskState::Pending | TaskState::Assigned => {
                (TaskState::Accepted, "accepted")
            }
            TaskState::Accepted => (TaskState::Preparing, "preparing"),
            TaskState::Preparing => {
                if let Err(error) = self.bring_network(network, engine, now, rng) {
                    // Nobody tells the container, so it waits until its time is up.
                    self.fatal(id, error.message, now);
                    return true;
                }
                (TaskState::Ready, "prepared")
            }
            TaskState::Ready => (TaskState::Starting, "starting"),
            TaskState::Starting => {
                let cidr = cidr.unwrap_or_default();
                let address = cidr.split('/').next().unwrap_or_default().to_owned();
                let place = Attachment { network: network.to_string(), address };
                if !self.hand_over(id, container, place, engine, now, rng) {
                    let network = self.network_name(network);
                    let err = format!(
                        "could not find attacher for container {container} to network {network}"
                    );
                    self.fatal(id, err, now);
                    return true;
                }
                if let Some(worker) = self.workers.get_mut(&id) {
                    worker.bound = true;
                    worker.doing = Doing::Watching;
                }
                (TaskState::Running, "started")
            }
            TaskState::Running
            | TaskState::Complete
            | TaskState::Shutdown
            | TaskState::Failed
            | TaskState::Rejected
            | TaskState::Remove
            | TaskState::Orphaned => return self.give_back(id, now),
        };
        self.observed(id, state, message, String::new(), now);
        true
    }

    fn network_name(&self, id: NetworkId) -> String {
        self.networks.get(&id).map(|n| n.spec.annotations.name.clone()).unwrap_or_default()
    }

    /// The place of a task goes to the container that asked for it; false if none did.
    fn hand_over(
        &mut self,
        task: TaskId,
        container: ContainerId,
        place: Attachment,
        engine: &mut Engine,
        now: Timestamp,
        rng: &mut Streams,
    ) -> bool {
        let name = NetworkId::parse(&place.network).map(|id| self.network_name(id));
        let asked = self.attachers.iter_mut().map(|(_, one)| one).find(|a| {
            a.container == container
                && (a.target == place.network || Some(&a.target) == name.as_ref())
                && !matches!(a.phase, Phase::Held { .. })
        });
        let Some(attacher) = asked else {
            return false;
        };
        attacher.phase = Phase::Held { task };
        let target = attacher.target.clone();
        engine.attached(container, &target, &Ok(place), now, rng);
        true
    }

    /// A task for which nobody is here any more is given back until it is taken away.
    fn give_back(&mut self, id: TaskId, now: Timestamp) -> bool {
        let held = self.attachers.values().any(|a| a.phase == Phase::Held { task: id });
        let open = matches!(self.session.state, session::State::Open { .. });
        let Some(worker) = self.workers.get_mut(&id) else {
            return false;
        };
        let due = !matches!(worker.doing, Doing::Retry { at } if at > now);
        if held || !due || (!open && worker.wakeup().is_none()) {
            return false;
        }
        // A retry that stayed due without a session would wake the node forever at one instant.
        worker.doing = Doing::Retry { at: Timestamp(now.0 + AGAIN_US) };
        if open {
            worker.bound = false;
            self.send(ToDispatcher::DetachNetwork { node: self.node, attachment: id });
        }
        false
    }
}

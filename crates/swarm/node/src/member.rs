//! A manager's part in raft and, when it leads, its leader: ticks, messages, proposals, health.
//!
//! | | |
//! |---|---|
//! | SwarmKit | `manager/state/raft`, `manager/state/raft/transport`, `manager/manager.go` |
//!
//! **Left out:** while leadership is handed over SwarmKit refuses writes (`raft proposal dropped`);
//! here they wait for its end.
//!
//! **Invariant:** the store changes only here, by entries that raft handed out as committed.

use crate::daemon::texts;
use crate::state::Manager;
use crate::wire::{Command, RaftMessage, Rpc, Wire};
use crate::{Machine, Node, NodeContext, Note, Timer};
use api::dispatch::{LogLine, ToAgent};
use api::{ApiError, ControlResponse, JoinResponse, NodeId, Timestamp, Version};
use manager::{Leader, Members};
use raft::{Body, ConfChange, Payload};
use serde::{Deserialize, Serialize};
use sim::Streams;
use support::Rc;

/// The length of one tick of raft.
pub(crate) const TICK_US: u64 = 1_000_000;
/// Gives raft its way to draw election timeouts. The stream is looked up only when raft draws.
pub(crate) fn draw(rng: &mut Streams) -> impl FnMut(u32) -> u32 + '_ {
    |n| rng.stream("election").pick(n).unwrap_or(0)
}

/// Raft's settings; ticks are seconds.
pub(crate) fn raft_config(manager: &Manager) -> raft::Config {
    let mut config = raft::Config::default();
    if let Some(cluster) = manager.store.cluster() {
        config.election_tick = cluster.spec.election_tick.max(2);
        config.heartbeat_tick = cluster.spec.heartbeat_tick.max(1);
        config.snapshot_interval = cluster.spec.snapshot_interval.max(1);
        config.keep_entries = cluster.spec.log_entries_for_slow_followers;
    }
    config
}

/// A fresh id for a member of raft: 63 random bits, never 0.
pub(crate) fn raft_id(rng: &mut Streams) -> u64 {
    (rng.stream("raft-id").next_u64() >> 1) + 1
}

impl Node {
    /// Ticks a manager's raft, once a second from the start of its daemon on. Returns true if the
    /// caller must [`Node::drain`] the node, false if at most messages to other members were sent.
    pub fn tick(&mut self, cx: &mut dyn NodeContext, boot: u32) -> bool {
        if boot != self.boot {
            return false;
        }
        self.ticks = None;
        if !self.daemon_up() {
            return false;
        }
        let manager = self.swarm.as_mut().and_then(|swarm| swarm.manager.as_mut());
        let Some(manager) = manager else { return false };
        // A handover may end with this tick, and then the leader resumes its work.
        let mut hands_over = false;
        if let Some(raft) = manager.raft.as_mut() {
            hands_over = raft.transferee().is_some();
            raft.tick(&mut draw(&mut self.rng));
            if raft.leader().is_none() {
                manager.ticks_without_leader = manager.ticks_without_leader.saturating_add(1);
            } else {
                manager.ticks_without_leader = 0;
            }
        }
        self.ticks = Some(boot);
        self.after(cx, TICK_US, Timer::Tick);
        hands_over || !self.only_speaks(cx)
    }

    /// A shortcut after an event that only raft heard of. If raft has nothing to hand out but
    /// messages to other members, sends them and returns true. Otherwise does nothing and returns
    /// false.
    pub fn only_speaks(&mut self, cx: &mut dyn NodeContext) -> bool {
        let speaks = self.manager_mut().filter(|manager| manager.conf_queue.is_empty());
        let raft = speaks.and_then(|manager| manager.raft.as_mut());
        let Some(raft) = raft.filter(|raft| raft.only_speaks()) else { return false };
        let messages = raft.take_effects().messages;
        self.send_raft(cx, messages);
        true
    }

    /// Starts the manager's ticks at a random phase, so that managers do not tick together.
    pub(crate) fn start_ticks(&mut self, cx: &mut dyn NodeContext) {
        let phase = self.rng.stream("tick").range(0, TICK_US);
        if self.ticks != Some(self.boot) {
            self.ticks = Some(self.boot);
            self.after(cx, phase, Timer::Tick);
        }
    }

    /// Hands a message to raft. Returns whether raft took it.
    pub(crate) fn raft_arrives(
        &mut self,
        cx: &mut dyn NodeContext,
        from_machine: Machine,
        (from, sender): (u64, Option<NodeId>),
        to: u64,
        message: RaftMessage,
    ) -> bool {
        let manager = self.swarm.as_mut().and_then(|swarm| swarm.manager.as_mut());
        let Some(manager) = manager.filter(|manager| !manager.removed) else { return false };
        let Some(raft) = manager.raft.as_mut() else { return false };
        // A removed node's certificate is refused before raft hears the message, so that node is
        // not even told that it was removed (SwarmKit `ca/auth.go`).
        let refused = sender.zip(manager.store.cluster());
        let refused =
            refused.is_some_and(|(node, c)| c.blacklisted_certificates.contains_key(&node));
        if raft.id() != to || refused {
            return false;
        }
        if let Body::Heartbeat { commit } = message.body
            && commit > raft.last_index()
            && message.term >= raft.term()
        {
            // The leader knows that this member once had more. systemd's restarts end the same way.
            self.starts.fail(texts::lost_entries(commit, raft.last_index()));
            self.kill_daemon(cx);
            return false;
        }
        let result = raft.step(from, message, &mut draw(&mut self.rng));
        if result == Err(raft::Refused::SenderRemoved) {
            self.transmit(cx, from_machine, Wire::RaftRemoved { to: from });
            return false;
        }
        true
    }

    /// Notes that a message reached another member, so the connection to it works.
    pub(crate) fn raft_answered(&mut self, now: Timestamp, member: u64, snapshot: bool) {
        let Some(manager) = self.manager_mut() else { return };
        manager.peer_works(member, now);
        if snapshot && let Some(raft) = &mut manager.raft {
            raft.report_snapshot(member, true);
        }
    }

    /// Applies what is committed, starts and stops the leader, sends what is to be sent.
    pub(crate) fn drain_manager(&mut self, cx: &mut dyn NodeContext) -> bool {
        let mut busy = self.drain_raft(cx);
        busy |= self.drain_leader(cx);
        busy |= self.propose_conf(cx);
        busy
    }

    fn drain_raft(&mut self, cx: &mut dyn NodeContext) -> bool {
        let now = cx.now();
        let Some(swarm) = self.swarm.as_mut() else { return false };
        let Some(me) = swarm.certificate.as_ref().map(|c| c.node) else { return false };
        // The daemon watches the store from the moment that the node is in the swarm.
        let registered = swarm.agent.as_ref().is_some_and(engine::Agent::is_registered);
        let watches = swarm.entering.is_none() || registered;
        let Some(manager) = swarm.manager.as_mut() else { return false };
        let Some(raft) = manager.raft.as_mut().filter(|raft| raft.is_busy()) else { return false };
        let effects = raft.take_effects();
        let term = raft.term();
        let mut busy = effects.snapshot.is_some()
            || !effects.committed.is_empty()
            || effects.became_leader
            || effects.lost_leader;
        let mut lost = None;
        if effects.lost_leader {
            lost = Some(manager.step_down());
        }
        if let Some(snapshot) = &effects.snapshot {
            manager.store = snapshot.state.clone();
        }
        let mut conf_done = Vec::new();
        for entry in effects.committed {
            match entry.payload {
                Payload::Normal(command) => {
                    let events = manager.apply(entry.index, &command, now, &mut self.rng);
                    // The first manager's daemon watches early enough to see its own node get
                    // ready.
                    let first = manager.leader.is_some() && crate::watch::welcomes(&events, me);
                    if watches || first {
                        for event in crate::watch::news(&events, command.at, now) {
                            self.engine.tell_swarm_event(event);
                        }
                    }
                }
                Payload::Conf(change) => conf_done.push(change),
                Payload::Empty => {}
            }
        }
        if effects.became_leader {
            let bootstrap = manager.bootstrap.take();
            let kept = swarm.certificate.as_ref().filter(|_| manager.lacks_ca_key);
            let leader = match bootstrap {
                Some(b) if let Some(kept) = kept => {
                    Leader::elected_without_log(&manager.store, kept, &b, now, &mut self.rng)
                }
                Some(b) => Leader::elected_with(&manager.store, me, &b, now, &mut self.rng),
                None => Leader::elected(&manager.store, me, now, &mut self.rng),
            };
            manager.leader = Some(Box::new(leader));
            manager.ticks_without_leader = 0;
            manager.poll_leader(now, &mut self.rng);
        }
        if manager.raft.as_ref().is_some_and(raft::Raft::wants_snapshot) {
            let state = manager.store.clone();
            if let Some(raft) = manager.raft.as_mut() {
                let index = raft.applied_index();
                raft.compact(index, state);
            }
        }
        let membership_changed = !conf_done.is_empty();
        if membership_changed {
            manager.poll_leader(now, &mut self.rng);
        }
        if effects.leader_changed {
            let what = Note::LeaderKnown { term, leader: effects.leader };
            cx.note(what);
            busy = true;
        }
        if let Some(orphans) = lost {
            cx.note(Note::LostLeadership { term });
            self.leadership_lost(cx, orphans);
        }
        // A joiner gets its answer before raft speaks to it. A leaving member is sent its removal
        // before its connection is closed.
        let (leave, come): (Vec<_>, Vec<_>) =
            conf_done.into_iter().partition(|change| matches!(change, ConfChange::Remove { .. }));
        for change in come {
            self.conf_in_force(cx, &change);
        }
        self.send_raft(cx, effects.messages);
        for change in leave {
            self.conf_in_force(cx, &change);
        }
        busy
    }

    /// Tells the callers and agents of this manager that it has stopped leading.
    pub(crate) fn leadership_lost(&mut self, cx: &mut dyn NodeContext, orphans: Orphans) {
        for (rpc, Caller { machine, asked }) in orphans.callers {
            let wire = match asked {
                Asked::Control => {
                    let answer = Err(texts::lost_leadership());
                    Wire::ControlAnswer { rpc, answer }
                }
                Asked::Join => Wire::NotLeader { rpc },
            };
            self.transmit(cx, machine, wire);
        }
        for (agent, via) in orphans.sessions {
            let to = if via == self.machine { agent } else { via };
            self.transmit(cx, to, Wire::AgentGone { agent });
        }
    }

    fn drain_leader(&mut self, cx: &mut dyn NodeContext) -> bool {
        let at = cx.now();
        let Some(manager) = self.manager_mut() else { return false };
        let Some(raft) = manager.raft.as_mut() else { return false };
        let Some(leader) = manager.leader.as_mut() else { return false };
        let mut busy = false;
        let traces = leader.take_trace();
        // Raft drops proposals during a handover, so they wait here. If the handover fails, the
        // leader proposes them then.
        if manager.in_flight.is_none()
            && raft.transferee().is_none()
            && let Some(proposal) = leader.take_proposal(&manager.store)
        {
            let command = Command {
                proposal: proposal.id,
                by: (raft.id(), raft.term()),
                at,
                actions: proposal.actions,
            };
            // If raft refuses, leadership is lost, and the leader will be told so next.
            if let Ok(index) = raft.propose(Rc::new(command)) {
                manager.in_flight = Some((proposal.id, index));
            }
            busy = true;
        }
        let answers = leader.take_answers();
        let joins = leader.take_join_answers();
        let agents = leader.take_agent_messages();
        let logs = leader.take_log_lines();
        let requests = leader.take_raft_requests();
        busy |= !requests.is_empty();
        for trace in traces {
            cx.note(Note::Manager(trace));
        }
        for (call, answer) in answers {
            self.control_answered(cx, Rpc(call), answer.map(Box::new));
        }
        for (call, answer) in joins {
            self.join_answered(cx, Rpc(call), answer.map(Box::new));
        }
        for (node, message) in agents {
            self.tell_agent(cx, node, message);
        }
        for (subscription, lines, end) in logs {
            self.log_lines(cx, subscription, lines, end);
        }
        for request in requests {
            self.raft_request(cx, request);
        }
        busy
    }

    fn tell_agent(&mut self, cx: &mut dyn NodeContext, node: NodeId, message: ToAgent) {
        let session = self.manager().and_then(|manager| manager.sessions.get(&node));
        let Some((agent, via)) = session.copied() else { return };
        let wire = Wire::Agent { agent, node, message: Box::new(message) };
        self.transmit(cx, if via == self.machine { agent } else { via }, wire);
    }

    /// Ends a stream of logs whose reader cannot be reached.
    pub(crate) fn reader_lost(&mut self, rpc: Rpc) {
        let Some(manager) = self.manager_mut() else { return };
        let found = manager.subscriptions.iter().find(|(_, (reader, _))| *reader == rpc);
        let Some(id) = found.map(|(id, _)| *id) else { return };
        manager.subscriptions.remove(&id);
        if let Some(leader) = &mut manager.leader {
            leader.unsubscribe(id);
        }
    }

    fn control_answered(
        &mut self,
        cx: &mut dyn NodeContext,
        rpc: Rpc,
        answer: Result<Box<ControlResponse>, ApiError>,
    ) {
        let Some(manager) = self.manager_mut() else { return };
        let Some(Caller { machine, .. }) = manager.callers.remove(&rpc) else { return };
        if let Ok(ControlResponse::Subscribed(id)) = answer.as_deref() {
            manager.subscriptions.insert(*id, (rpc, machine));
        }
        self.transmit(cx, machine, Wire::ControlAnswer { rpc, answer });
    }

    pub(crate) fn join_answered(
        &mut self,
        cx: &mut dyn NodeContext,
        rpc: Rpc,
        answer: Result<Box<JoinResponse>, ApiError>,
    ) {
        let Some(manager) = self.manager_mut() else { return };
        let Some(Caller { machine, .. }) = manager.callers.remove(&rpc) else { return };
        let mut managers = Vec::new();
        if matches!(answer.as_deref(), Ok(JoinResponse::Certificate(_))) {
            let Members { me, mut list, .. } = manager.members();
            list.sort_by_key(|member| member.raft_id != me);
            managers = list.into_iter().map(|member| (member.node, member.addr)).collect();
        }
        self.transmit(cx, machine, Wire::JoinAnswer { rpc, answer, managers });
    }

    fn log_lines(
        &mut self,
        cx: &mut dyn NodeContext,
        id: u64,
        lines: Vec<LogLine>,
        end: Option<Result<(), ApiError>>,
    ) {
        let Some(manager) = self.manager_mut() else { return };
        let Some((rpc, reader)) = manager.subscriptions.get(&id).copied() else { return };
        if end.is_some() {
            manager.subscriptions.remove(&id);
        }
        self.transmit(cx, reader, Wire::Logs { rpc, lines, end });
    }
}

/// The kind of a request to the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Asked {
    /// A call of the control API.
    Control,
    /// A request for a certificate or for membership of raft.
    Join,
}

/// Somebody whose call the leader works on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Caller {
    pub(crate) machine: Machine,
    pub(crate) asked: Asked,
}

/// Callers and sessions left behind when a manager stops leading.
pub(crate) struct Orphans {
    callers: Vec<(Rpc, Caller)>,
    sessions: Vec<(Machine, Machine)>,
}

impl Manager {
    /// Drops the leader with its loops and drafts. Returns those who still wait for it.
    pub(crate) fn step_down(&mut self) -> Orphans {
        self.leader = None;
        self.in_flight = None;
        self.conf_queue.clear();
        let readers = std::mem::take(&mut self.subscriptions).into_iter().map(|(_, reader)| reader);
        let reader = |(rpc, machine)| (rpc, Caller { machine, asked: Asked::Control });
        self.callers.extend(readers.map(reader));
        Orphans {
            callers: std::mem::take(&mut self.callers).into_iter().collect(),
            sessions: std::mem::take(&mut self.sessions)
                .into_iter()
                .map(|(_, session)| session)
                .collect(),
        }
    }

    pub(crate) fn poll_leader(&mut self, now: Timestamp, rng: &mut Streams) {
        let members = self.members();
        if let Some(leader) = &mut self.leader {
            leader.poll(&self.store, &members, now, rng);
        }
    }

    fn apply(
        &mut self,
        index: u64,
        command: &Command,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Vec<manager::StoreEvent> {
        let had_cluster = self.store.cluster().is_some();
        let events = self.store.apply(Version(index), command.at, &command.actions);
        let ours = self
            .in_flight
            .filter(|(number, at)| *at == index && *number == command.proposal)
            .map(|(number, _)| number);
        if ours.is_some() {
            self.in_flight = None;
        }
        if let Some(cluster) = self.store.cluster() {
            if had_cluster && self.unlock_key != cluster.unlock_key {
                self.key_version = index;
            }
            self.unlock_key.clone_from(&cluster.unlock_key);
        }
        if let Some(leader) = &mut self.leader {
            leader.on_commit(&self.store, &events, ours, now, rng);
        }
        events
    }
}

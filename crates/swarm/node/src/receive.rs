//! Handles messages from other daemons, and messages that could not be delivered.

use crate::calls::About;
use crate::member::{Asked, Caller};
use crate::transport::is_snapshot;
use crate::wire::{Broken, Rpc, Wire};
use crate::{Machine, Node, NodeContext, host_of};
use api::dispatch::{ToAgent, ToDispatcher};
use api::{ApiError, JoinRequest, JoinResponse, NodeId};

impl Node {
    /// Handles a message from another machine.
    pub fn arrives(&mut self, cx: &mut dyn NodeContext, from: Machine, wire: Wire) {
        match wire {
            Wire::Raft { from: sender, to, node, answer, message } => {
                let snapshot = is_snapshot(&message);
                if self.raft_arrives(cx, from, (sender, node), to, *message) && answer {
                    self.transmit(cx, from, Wire::RaftArrived { member: to, snapshot });
                }
            }
            Wire::RaftArrived { member, snapshot } => {
                self.raft_answered(cx.now(), member, snapshot);
            }
            Wire::RaftRemoved { to } => {
                let raft = self.manager().and_then(|manager| manager.raft.as_ref());
                if raft.is_some_and(|raft| raft.id() == to) {
                    self.removed_from_raft(cx);
                }
            }
            Wire::ResolveAddress { from: member, to, message } => {
                let addr = self.manager().and_then(|manager| manager.addr_of(to));
                if let Some(addr) = addr.map(str::to_owned) {
                    self.transmit(cx, from, Wire::Address { addr, from: member, to, message });
                }
            }
            Wire::Address { addr, from: member, to, message } => {
                self.send_raft_to(cx, &addr, (member, to), message);
            }
            Wire::Dispatch { agent, addr, proxied, message } => {
                self.dispatch_arrives(cx, from, (agent, addr), proxied, *message);
            }
            Wire::Agent { agent, node, message } if agent == self.machine => {
                // An agent that leaves takes no task, or the leave would wait for it for ever.
                let is_leaving = self.swarm.as_ref().is_some_and(|swarm| swarm.leaving.is_some());
                let is_refused = is_leaving && matches!(*message, ToAgent::Assignments(_));
                // The machine may have left the swarm and joined as another node meanwhile.
                if self.node_id() == Some(node) && !is_refused {
                    self.remember_networks(&message);
                    self.agent_hears(cx, *message);
                }
            }
            Wire::Agent { agent, .. } => self.transmit(cx, agent, wire),
            Wire::AgentGone { agent } if agent == self.machine => self.agent_disconnected(cx),
            Wire::AgentGone { agent } => self.transmit(cx, agent, wire),
            Wire::Control { rpc, origin, request } => {
                self.control_arrives(cx, rpc, origin, *request);
            }
            Wire::ControlAnswer { rpc, answer } => self.control_answer(cx, rpc, answer),
            Wire::NotLeader { rpc } => {
                let question = self.questions.get(&rpc);
                if question.is_some_and(|q| matches!(q.about, About::Control(..))) {
                    self.control_broken(cx, rpc, from, Broken::NotLeader);
                } else {
                    self.join_broken(cx, rpc, Broken::NotLeader);
                }
            }
            Wire::Join { rpc, origin, proxied, request } => {
                self.join_arrives(cx, rpc, origin, proxied, *request);
            }
            Wire::JoinAnswer { rpc, answer, managers } => {
                self.join_answer(cx, rpc, answer, managers);
            }
            Wire::Logs { rpc, lines, end } => self.logs_arrive(cx, rpc, lines, end),
            Wire::StillThere { rpc, origin } => self.stream_probed(cx, rpc, origin),
            Wire::Here { rpc } => self.stream_lives(cx, rpc),
            // It was sent before one of the two left the swarm.
            Wire::Gossip { .. } | Wire::GossipAll { .. }
                if !self.gossip_peers(cx).contains(&from) => {}
            Wire::Gossip { records } => self.learn(from, &records),
            Wire::GossipAll { records } => self.learn_all(from, &records),
            Wire::GossipAsk => self.tell_all(cx, from),
            Wire::GossipLeave => self.neighbour_leaves(from),
        }
    }

    /// Keeps the names of the networks that come with assignments, because the resolver needs them.
    fn remember_networks(&mut self, message: &ToAgent) {
        if let ToAgent::Assignments(assignments) = message {
            for network in &assignments.networks {
                self.mesh_mut().use_network(network.id, &network.spec.annotations.name);
            }
        }
    }

    /// Sends a message of the agent to its manager.
    pub(crate) fn agent_speaks(
        &mut self,
        cx: &mut dyn NodeContext,
        to: &str,
        message: ToDispatcher,
    ) {
        self.agent_via = if self.is_own_manager(to) {
            Some(self.machine)
        } else {
            cx.look_up(host_of(to)).map(|(machine, _)| machine)
        };
        let mut addr = String::new();
        if matches!(message, ToDispatcher::Session { .. }) {
            addr.clone_from(&self.config.ip);
        }
        let (agent, message) = (self.machine, Box::new(message));
        self.send_to_manager(cx, to, Wire::Dispatch { agent, addr, proxied: false, message });
    }

    /// Tells the agent that its connection is gone, so that it looks for another manager.
    pub(crate) fn agent_disconnected(&mut self, cx: &mut dyn NodeContext) {
        if !self.daemon_up() {
            return;
        }
        self.agent_via = None;
        if let Some(agent) = self.swarm.as_mut().and_then(|swarm| swarm.agent.as_mut()) {
            agent.disconnected(cx.now(), &mut self.rng);
        }
    }

    fn dispatch_arrives(
        &mut self,
        cx: &mut dyn NodeContext,
        from: Machine,
        (agent, mut addr): (Machine, String),
        proxied: bool,
        message: ToDispatcher,
    ) {
        let via = if proxied { from } else { self.machine };
        let back = if proxied { from } else { agent };
        let gone = Wire::AgentGone { agent };
        let Some(swarm) = &mut self.swarm else { return };
        let Some(manager) = &mut swarm.manager else {
            self.transmit(cx, via, gone);
            return;
        };
        if manager.broken.remove(&agent) && !matches!(message, ToDispatcher::Session { .. }) {
            self.transmit(cx, back, gone);
            return;
        }
        if let Some(leader) = &mut manager.leader {
            if agent == self.machine && !addr.is_empty() {
                // A manager's own agent comes from the address that the manager advertises.
                host_of(&swarm.addr).clone_into(&mut addr);
            }
            manager.sessions.insert(node_of(&message), (agent, via));
            leader.handle_dispatch(&addr, message, &manager.store, cx.now(), &mut self.rng);
            return;
        }
        match manager.leader_addr().map(str::to_owned) {
            Some(leader) if !proxied => {
                let message = Box::new(message);
                self.send_to(cx, &leader, Wire::Dispatch { agent, addr, proxied: true, message });
            }
            Some(_) | None => self.transmit(cx, back, gone),
        }
    }

    fn join_arrives(
        &mut self,
        cx: &mut dyn NodeContext,
        rpc: Rpc,
        origin: Machine,
        proxied: bool,
        request: JoinRequest,
    ) {
        let known = match &request {
            JoinRequest::Health => Some(Ok(Box::new(JoinResponse::Healthy))),
            JoinRequest::IssueCertificate { token, .. } => self.wrong_root(token).map(Err),
            JoinRequest::RenewCertificate { .. } | JoinRequest::JoinRaft { .. } => None,
        };
        if let Some(answer) = known {
            self.transmit(cx, origin, Wire::JoinAnswer { rpc, answer, managers: Vec::new() });
            return;
        }
        let manager = self.swarm.as_mut().and_then(|swarm| swarm.manager.as_mut());
        let Some(manager) = manager else {
            self.transmit(cx, origin, Wire::NotLeader { rpc });
            return;
        };
        if manager.lacks_ca_key && matches!(request, JoinRequest::IssueCertificate { .. }) {
            // Nobody can sign, so the joiner waits for ever.
            return;
        }
        let members = manager.members();
        if let Some(leader) = &mut manager.leader {
            manager.callers.insert(rpc, Caller { machine: origin, asked: Asked::Join });
            let (store, now) = (&manager.store, cx.now());
            leader.handle_join(rpc.0, request, store, &members, now, &mut self.rng);
            return;
        }
        let is_listening = manager.raft.is_some();
        let is_new_node = matches!(request, JoinRequest::IssueCertificate { .. });
        match manager.leader_addr().map(str::to_owned) {
            Some(leader) if !proxied => {
                let request = Box::new(request);
                self.send_to(cx, &leader, Wire::Join { rpc, origin, proxied: true, request });
            }
            // SwarmKit `raft.go`, `LeaderConn`.
            Some(_) | None if is_listening && is_new_node => {
                let answer = Err(crate::daemon::texts::no_leader());
                self.transmit(cx, origin, Wire::JoinAnswer { rpc, answer, managers: Vec::new() });
            }
            Some(_) | None => self.transmit(cx, origin, Wire::NotLeader { rpc }),
        }
    }

    /// Returns an error if the token is for another root certificate. A joiner fetches the root
    /// first and compares it with its token.
    fn wrong_root(&self, token: &str) -> Option<ApiError> {
        let expected = crate::swarm::token_digest(token)?;
        let cluster = self.manager()?.store.cluster()?;
        let actual = crate::swarm::token_digest(&cluster.worker_token)?;
        (expected != actual).then(|| {
            let text = format!("remote CA does not match fingerprint. Expected: {expected}");
            ApiError::new(500, text)
        })
    }

    /// Handles the news that a message of this node did not arrive.
    pub fn undelivered(&mut self, cx: &mut dyn NodeContext, to: Machine, wire: Wire, why: Broken) {
        if !self.daemon_up() {
            return;
        }
        match wire {
            Wire::Raft { to: member, .. } => self.raft_undelivered(cx.now(), member, why),
            Wire::Dispatch { agent, proxied: true, .. } => {
                self.transmit(cx, agent, Wire::AgentGone { agent });
            }
            Wire::Dispatch { agent, .. } => {
                let lost = self.agent_via == Some(to) || to == Machine::NOBODY;
                if agent == self.machine && lost {
                    self.agent_disconnected(cx);
                }
            }
            Wire::Control { rpc, origin, .. } => {
                if origin == self.machine {
                    self.control_broken(cx, rpc, to, why);
                }
            }
            Wire::Join { rpc, origin, .. } => {
                if origin == self.machine {
                    self.join_broken(cx, rpc, why);
                } else {
                    self.transmit(cx, origin, Wire::NotLeader { rpc });
                }
            }
            // A stream that lost a message is broken. The agent learns that when it next speaks.
            Wire::Agent { agent, .. } | Wire::AgentGone { agent } => {
                if let Some(manager) = self.manager_mut() {
                    manager.broken.insert(agent);
                }
            }
            Wire::Logs { rpc, .. } => self.reader_lost(rpc),
            Wire::StillThere { rpc, .. } => self.stream_lost(cx, rpc),
            Wire::RaftRemoved { .. }
            | Wire::RaftArrived { .. }
            | Wire::Here { .. }
            | Wire::ResolveAddress { .. }
            | Wire::Address { .. }
            | Wire::ControlAnswer { .. }
            | Wire::NotLeader { .. }
            | Wire::JoinAnswer { .. }
            | Wire::Gossip { .. }
            | Wire::GossipAll { .. }
            | Wire::GossipAsk
            | Wire::GossipLeave => {}
        }
    }
}

fn node_of(message: &ToDispatcher) -> NodeId {
    match message {
        ToDispatcher::Session { node, .. }
        | ToDispatcher::Heartbeat { node, .. }
        | ToDispatcher::UpdateTaskStatus { node, .. }
        | ToDispatcher::AttachNetwork { node, .. }
        | ToDispatcher::DetachNetwork { node, .. }
        | ToDispatcher::Logs { node, .. } => *node,
    }
}

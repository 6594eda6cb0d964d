//! Who belongs to raft: members asked for, let in, moved and removed, one change after the other.
//!
//! | | |
//! |---|---|
//! | SwarmKit | `manager/state/raft/raft.go` (`Join`, `RemoveMember`), `node/node.go` |
//!
//! **Invariant:** a change of membership is proposed only while no other one is under way.

use crate::calls::{About, Question};
use crate::daemon::texts;
use crate::member::raft_id;
use crate::state::{ConfWork, Manager, member_context, read_context};
use crate::wire::{Broken, Rpc, Wire};
use crate::{Node, NodeContext, Note, SwarmStep, Timer, address};
use api::{ApiError, Code};
use manager::RaftRequest;
use raft::ConfChange;

/// A removed manager waits for another role, asks for a new certificate, and waits once more
/// (SwarmKit `node/node.go`, `superviseManager`: `roleChangeTimeout`, twice).
const REJOIN_US: u64 = 2 * 16_000_000;
/// How long a joiner has to show a sign of life.
const PROBE_US: u64 = 5_000_000;

impl Node {
    /// Handles the leader's request to add or remove a member, or to hand leadership over.
    pub(crate) fn raft_request(&mut self, cx: &mut dyn NodeContext, request: RaftRequest) {
        let now = cx.now();
        match request {
            RaftRequest::AddMember { call, node, addr } => {
                let probe = Rpc(cx.number());
                let fresh = raft_id(&mut self.rng);
                let Some(manager) = self.manager_mut() else { return };
                let change = ConfChange::Add { id: fresh, context: member_context(node, &addr) };
                manager.conf_queue.push(ConfWork {
                    change,
                    call: Some(Rpc(call)),
                    probe: Some(probe),
                    proposed: false,
                    since: now,
                });
                let question = Question { about: About::Probe, asked: None };
                self.questions.insert(probe, question);
                self.after(cx, PROBE_US, Timer::Deadline { rpc: probe });
                let request = Box::new(api::JoinRequest::Health);
                let wire = Wire::Join { rpc: probe, origin: self.machine, proxied: true, request };
                self.send_to(cx, &addr, wire);
            }
            RaftRequest::RemoveMember { raft_id } => {
                let Some(manager) = self.manager_mut() else { return };
                let change = ConfChange::Remove { id: raft_id };
                if manager.conf_queue.iter().all(|work| work.change != change) {
                    manager.conf_queue.push(ConfWork {
                        change,
                        call: None,
                        probe: None,
                        proposed: false,
                        since: now,
                    });
                }
            }
            RaftRequest::TransferLeader { to } => {
                if let Some(swarm) = &mut self.swarm {
                    swarm.handed_over = Some(cx.now());
                }
                if let Some(raft) = self.manager_mut().and_then(|manager| manager.raft.as_mut()) {
                    raft.transfer_leader(to);
                }
            }
        }
    }

    /// Lets a joiner's change of membership go ahead if it answered the probe, and drops the change
    /// if not.
    pub(crate) fn probe_answered(
        &mut self,
        cx: &mut dyn NodeContext,
        probe: Rpc,
        failure: Option<Broken>,
    ) {
        let Some(manager) = self.manager_mut() else { return };
        let Some(at) = manager.conf_queue.iter().position(|work| work.probe == Some(probe)) else {
            return;
        };
        let Some(why) = failure else {
            if let Some(work) = manager.conf_queue.get_mut(at) {
                work.probe = None;
            }
            return;
        };
        let work = manager.conf_queue.remove(at);
        if let (Some(call), ConfChange::Add { context, .. }) = (work.call, &work.change)
            && let Some((_, addr)) = read_context(context)
        {
            let error = self.failed_probe(cx, addr, why);
            self.join_answered(cx, call, Err(error));
        }
    }

    /// The refusal of a joiner that could not be called back (`checkHealth`).
    fn failed_probe(&self, cx: &dyn NodeContext, addr: &str, why: Broken) -> ApiError {
        let release = self.engine.release();
        let host = crate::host_of(addr);
        let is_unused = address::is_nearby(&self.config, host) && cx.look_up(host).is_none();
        let (code, cause) = match why {
            Broken::Refused | Broken::NotLeader => {
                (Code::Unavailable, texts::cannot_dial(release, addr, "connection refused"))
            }
            Broken::Silent if is_unused => {
                (Code::Unavailable, texts::cannot_dial(release, addr, "no route to host"))
            }
            Broken::Silent => {
                let mut cause = texts::deadline();
                cause.message += release.pick("", " while waiting for connections to become ready");
                (Code::DeadlineExceeded, cause)
            }
        };
        let text = "could not connect to prospective new cluster member using its advertised \
                    address";
        ApiError::rpc(release.pick(Code::Unknown, code), cause.within(text).message)
    }

    /// Proposes the next change that is ready. Returns whether anything happened.
    pub(crate) fn propose_conf(&mut self, cx: &mut dyn NodeContext) -> bool {
        let now = cx.now();
        let waiting = self.manager_mut().filter(|manager| !manager.conf_queue.is_empty());
        let Some(manager) = waiting else { return false };
        manager.conf_queue.retain(|work| {
            work.call.is_some() || work.proposed || now.since_us(work.since) < PROBE_US
        });
        // A node that was demoted while joining is refused. SwarmKit lets it in and looks at roles
        // only when they change, so raft would keep a member without a manager for ever.
        let left = |work: &ConfWork| !work.proposed && manager.demotes(&work.change);
        if let Some(at) = manager.conf_queue.iter().position(left) {
            let work = manager.conf_queue.remove(at);
            if let Some(call) = work.call {
                let text = "node is being demoted";
                self.join_answered(cx, call, Err(ApiError::rpc(Code::FailedPrecondition, text)));
            }
            return true;
        }
        if manager.conf_queue.iter().any(|work| work.proposed) {
            return false;
        }
        let members = manager.members();
        let Some(raft) = manager.raft.as_mut() else { return false };
        let Some(work) = manager.conf_queue.iter_mut().find(|work| work.probe.is_none()) else {
            return false;
        };
        // A node that asked twice, or is a member already, only has its address updated. This is
        // checked now, after earlier changes are in force (SwarmKit `raft.go`, `Join` under
        // `membershipLock`).
        if let ConfChange::Add { context, .. } = &work.change
            && let Some((node, _)) = read_context(context)
            && let Some(member) = members.of_node(node)
        {
            work.change = ConfChange::UpdateAddr { id: member.raft_id, context: context.clone() };
        }
        if raft.propose_conf_change(work.change.clone()).is_ok() {
            work.proposed = true;
            return true;
        }
        false
    }

    /// Acts on a change of membership that this member has applied.
    pub(crate) fn conf_in_force(&mut self, cx: &mut dyn NodeContext, change: &ConfChange) {
        let Some(manager) = self.manager_mut() else { return };
        let own = manager.raft.as_ref().map(raft::Raft::id);
        if manager.leads() {
            let what = match change {
                ConfChange::Add { id, context } | ConfChange::UpdateAddr { id, context } => {
                    Note::MemberAdded { id: *id, context: context.clone() }
                }
                ConfChange::Remove { id } => Note::MemberRemoved { id: *id },
            };
            cx.note(what);
        }
        let Some(manager) = self.manager_mut() else { return };
        if let ConfChange::Remove { id } = change {
            manager.peers.remove(id);
            if own == Some(*id) {
                self.removed_from_raft(cx);
                return;
            }
        }
        let Some(manager) = self.manager_mut() else { return };
        let Some(at) = manager.conf_queue.iter().position(|w| w.proposed && w.change == *change)
        else {
            return;
        };
        let work = manager.conf_queue.remove(at);
        let id = match change {
            ConfChange::Add { id, .. }
            | ConfChange::Remove { id }
            | ConfChange::UpdateAddr { id, .. } => *id,
        };
        if let Some(call) = work.call {
            let list = manager.members().list;
            let members = list.into_iter().map(|m| (m.raft_id, m.node, m.addr)).collect();
            let joined = api::JoinResponse::Joined { raft_id: id, members };
            self.join_answered(cx, call, Ok(Box::new(joined)));
        }
    }

    /// Stops the manager, because raft has removed this member for good.
    pub(crate) fn removed_from_raft(&mut self, cx: &mut dyn NodeContext) {
        let Some(manager) = self.manager_mut() else { return };
        manager.removed = true;
        let orphans = manager.step_down();
        manager.raft = None;
        self.leadership_lost(cx, orphans);
        self.after(cx, REJOIN_US, Timer::Swarm(SwarmStep::Rejoin));
    }

    /// Joins raft as a new member. The node got no worker's certificate after its removal, so it
    /// was promoted again meanwhile.
    pub(crate) fn rejoin(&mut self, cx: &mut dyn NodeContext) {
        let Some(manager) = self.manager_mut().filter(|manager| manager.removed) else { return };
        *manager = Manager::new();
        self.ask_join_raft(cx);
    }
}

impl Manager {
    /// Whether a change would add a node whose desired role is worker.
    fn demotes(&self, change: &ConfChange) -> bool {
        let (ConfChange::Add { context, .. } | ConfChange::UpdateAddr { context, .. }) = change
        else {
            return false;
        };
        let node = read_context(context).and_then(|(node, _)| self.store.node(node));
        node.is_some_and(|node| node.spec.desired_role == api::NodeRole::Worker)
    }
}

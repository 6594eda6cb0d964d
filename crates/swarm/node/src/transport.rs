//! A node's messages, and a manager's connections to the other members of raft: how they break and
//! come back.
//!
//! | | |
//! |---|---|
//! | SwarmKit | `manager/state/raft/transport` |
//! | below it | gRPC's back-off for a connection that broke, TCP's for one that stands unanswered |
//!
//! Calls that a manager makes to or passes on to another one share its connection.
//!
//! Two managers have one connection each way, which still stands after a cut. Nothing passes before
//! TCP tries again, with pauses that double. The calls that wait in it are carried out then, long
//! after their callers have given up. In the recordings a manager that was cut off stayed
//! `Unreachable` for more than 25 s after its cable was back.

use crate::state::{Manager, Peer, SwarmNode};
use crate::wire::{Broken, RaftMessage, Wire};
use crate::{Machine, Node, NodeContext, Reach, SwarmStep, Timer, host_of, port_of};
use api::{NodeId, Timestamp};

/// A send that gets no answer is noticed after this time (SwarmKit's send timeout).
pub const RAFT_TIMEOUT_US: u64 = 2_000_000;
/// TCP's first pause before it sends again (Linux: 200 ms and the granularity of its clock).
pub const RESEND_US: u64 = 204_000;
/// First wait before a broken connection is tried again (gRPC's back-off).
const BACKOFF_US: u64 = 1_000_000;
/// The longest such back-off, as SwarmKit's transport sets it.
const BACKOFF_MAX_US: u64 = 8_000_000;
/// TCP's longest pause before it sends again, and its pause while this machine's cable is out.
const RESEND_MAX_US: u64 = 120_000_000;
const RESEND_LOCAL_US: u64 = 500_000;
/// The most calls that wait in a stalled connection; further ones are dropped.
const UNSENT: usize = 64;

impl Node {
    /// Sends a message to a machine.
    pub(crate) fn transmit(&mut self, cx: &mut dyn NodeContext, to: Machine, wire: Wire) {
        let stalled = to != self.machine && wire.between_managers() && self.is_stalled(cx, to);
        let sent = if stalled { Err(wire) } else { cx.send(to, wire) };
        if let Err(wire) = sent {
            self.stall(cx, to, &wire);
            cx.undelivered(to, wire, Broken::Silent);
        }
    }

    /// Sends a message to `host:port`. An address that no machine has never answers.
    pub(crate) fn send_to(&mut self, cx: &mut dyn NodeContext, addr: &str, wire: Wire) {
        let (to, listens) = self.behind(cx, addr);
        self.send_behind(cx, to, listens, wire);
    }

    /// Whether an address is that of this node's running manager.
    pub(crate) fn is_own_manager(&self, addr: &str) -> bool {
        self.is_active_manager() && self.swarm.as_ref().is_some_and(|swarm| swarm.addr == addr)
    }

    /// Sends a call to a manager. A node reaches its own one through a socket, so that works even
    /// if another machine has the address (SwarmKit `connectionbroker`).
    pub(crate) fn send_to_manager(&mut self, cx: &mut dyn NodeContext, addr: &str, wire: Wire) {
        if self.is_own_manager(addr) {
            self.transmit(cx, self.machine, wire);
        } else {
            self.send_to(cx, addr, wire);
        }
    }

    fn send_behind(&mut self, cx: &mut dyn NodeContext, to: Machine, listens: bool, wire: Wire) {
        if listens {
            self.transmit(cx, to, wire);
        } else {
            cx.undelivered(to, wire, Broken::Refused);
        }
    }

    /// The machine that an address leads to, and whether it listens on that port.
    fn behind(&self, cx: &dyn NodeContext, addr: &str) -> (Machine, bool) {
        let (host, port) = (host_of(addr), port_of(addr));
        // Only eth0 is routed between machines.
        let routed = cx.look_up(host).filter(|(_, ip)| *ip == host).map(|(machine, _)| machine);
        let own = || {
            host.starts_with("127.") || self.config.extra_ips.iter().any(|(_, ip)| ip == host)
                // The machine also reaches itself by an address that it advertises and does not
                // have.
                || self.swarm.as_ref().is_some_and(|swarm| host_of(&swarm.addr) == host)
        };
        match routed {
            Some(to) if to != self.machine => (to, cx.listens(to, port)),
            None if !own() => (Machine::NOBODY, true),
            Some(_) | None => {
                // A machine that is still entering the swarm does not listen.
                let listens = |swarm: &SwarmNode| {
                    (swarm.entering.is_none() || swarm.manager.is_some())
                        && swarm.listen_port == port
                };
                (self.machine, self.swarm.as_ref().is_none_or(listens))
            }
        }
    }

    /// Sends raft's messages. A broken connection is not tried before its back-off is over.
    pub(crate) fn send_raft(
        &mut self,
        cx: &mut dyn NodeContext,
        messages: Vec<(u64, RaftMessage)>,
    ) {
        let (now, node) = (cx.now(), self.node_id());
        for (to, message) in messages {
            let Some(manager) = self.manager() else { return };
            let Some(from) = manager.raft.as_ref().map(raft::Raft::id) else { return };
            let last = manager.peers.get(&to).map_or("", |peer| peer.addr.as_str());
            let addr = manager.addr_of(to).unwrap_or(last);
            if addr.is_empty() {
                self.resolve_address(cx, from, to, message);
                continue;
            }
            let moved = (addr != last).then(|| addr.to_owned());
            let (target, listens) = self.behind(cx, addr);
            let Some(manager) = self.manager_mut() else { return };
            let peer = manager.peers.entry(to).or_insert_with(|| Peer::fresh(now));
            if let Some(addr) = moved {
                peer.addr = addr;
            }
            if let Some(since) = peer.stalled {
                if peer.reachable && now.since_us(since) >= RAFT_TIMEOUT_US {
                    peer.reachable = false;
                    peer.since = now;
                }
                manager.not_sent(to);
                continue;
            }
            if peer.retry_at > now {
                manager.not_sent(to);
                continue;
            }
            let wire = manager.raft_wire((from, to), node, Box::new(message));
            self.send_behind(cx, target, listens, wire);
        }
    }

    /// Sends a message of raft to an address that another member has looked up.
    pub(crate) fn send_raft_to(
        &mut self,
        cx: &mut dyn NodeContext,
        addr: &str,
        members: (u64, u64),
        message: Box<RaftMessage>,
    ) {
        let node = self.node_id();
        if let Some(manager) = self.manager() {
            let wire = manager.raft_wire(members, node, message);
            self.send_to(cx, addr, wire);
        }
    }

    /// Asks another member for the address of one that this manager must answer and does not have
    /// in its log yet (SwarmKit `transport/transport.go`, `sendUnknownMessage`).
    fn resolve_address(
        &mut self,
        cx: &mut dyn NodeContext,
        from: u64,
        to: u64,
        message: RaftMessage,
    ) {
        let gone = |raft: &crate::wire::Raft| raft.membership().removed.contains(&to);
        let asked = self
            .manager()
            .filter(|manager| !manager.raft.as_ref().is_some_and(gone))
            .and_then(|manager| Some(manager.members().longest_active()?.addr.clone()));
        if let Some(addr) = asked {
            let message = Box::new(message);
            self.send_to(cx, &addr, Wire::ResolveAddress { from, to, message });
        }
    }

    /// Handles a message of raft that did not arrive. If it was refused, the connection is broken
    /// and gRPC makes a new one. If nothing answered, the connection stands and waits for an
    /// acknowledgement.
    pub(crate) fn raft_undelivered(&mut self, now: Timestamp, to: u64, why: Broken) {
        let Some(manager) = self.swarm.as_mut().and_then(|swarm| swarm.manager.as_mut()) else {
            return;
        };
        manager.not_sent(to);
        let jitter = match why {
            Broken::Silent => None,
            Broken::Refused | Broken::NotLeader => Some(self.rng.stream("backoff").range(80, 121)),
        };
        let Some(peer) = manager.peers.get_mut(&to) else { return };
        if peer.reachable {
            peer.reachable = false;
            peer.since = now;
        }
        if let Some(jitter) = jitter
            && peer.retry_at <= now
        {
            peer.failures += 1;
            peer.retry_at = Timestamp(now.0 + peer.backoff_us() * jitter / 100);
        }
    }

    /// Stalls the connection to another manager after a lost message, which TCP sends again. Raft
    /// ignores an old message, but a call is carried out in the end, long after its caller has
    /// given up. In the recording `c_failures` a cut-off node is therefore Ready as soon as its
    /// cable is back, though its agent still waits for a leader, and then Down.
    pub fn stall(&mut self, cx: &mut dyn NodeContext, to: Machine, wire: &Wire) {
        let now = cx.now();
        let call = wire.between_managers();
        if to == self.machine || !(call || matches!(wire, Wire::Raft { .. })) {
            return;
        }
        let Some(id) = self.peer_at(cx, to) else { return };
        let Some(manager) = self.manager_mut() else { return };
        let peer = manager.peers.entry(id).or_insert_with(|| Peer::fresh(now));
        if call && peer.unsent.len() < UNSENT {
            peer.unsent.push((to, wire.clone()));
        }
        if peer.stalled.is_none() {
            peer.stalled = Some(now);
            self.resend_later(cx, id);
        }
    }

    /// Whether this manager's connection to the one on another machine is stalled.
    fn is_stalled(&self, cx: &dyn NodeContext, other: Machine) -> bool {
        let Some(manager) = self.manager().filter(|manager| !manager.connections_stand()) else {
            return false;
        };
        let peer = self.peer_at(cx, other).and_then(|id| manager.peers.get(&id));
        peer.is_some_and(|peer| peer.stalled.is_some())
    }

    /// The id in raft of the member on another machine, as far as this manager knows.
    fn peer_at(&self, cx: &dyn NodeContext, other: Machine) -> Option<u64> {
        let manager = self.manager()?;
        let lives_there = |id: &u64| {
            let found = manager.addr_of(*id).and_then(|addr| cx.look_up(host_of(addr)));
            found.is_some_and(|(machine, _)| machine == other)
        };
        manager.raft.as_ref()?.membership().members.keys().copied().find(lives_there)
    }

    /// Sets the alarm for TCP's next attempt. The pauses double, unless this machine's own cable is
    /// out: then a send fails at once and is tried twice a second (Linux `tcp_retransmit_timer`).
    fn resend_later(&self, cx: &mut dyn NodeContext, to: u64) {
        let now = cx.now();
        let peer = self.manager().and_then(|manager| manager.peers.get(&to));
        let Some(since) = peer.and_then(|peer| peer.stalled) else { return };
        let wait = if cx.is_cut() {
            RESEND_LOCAL_US
        } else {
            let (mut at, mut pause) = (since.0 + RESEND_US, RESEND_US);
            while at <= now.0 {
                pause = (pause * 2).min(RESEND_MAX_US);
                at += pause;
            }
            at - now.0
        };
        self.after(cx, wait, Timer::Swarm(SwarmStep::Resend(to)));
    }

    /// Makes TCP's next attempt. An acknowledgement or a reset both end the stall; without an
    /// answer it goes on.
    pub(crate) fn resend(&mut self, cx: &mut dyn NodeContext, to: u64) {
        let Some(manager) = self.manager_mut() else { return };
        let Some(addr) = manager.addr_of(to) else {
            // The peer is no longer a member.
            manager.peers.remove(&to);
            return;
        };
        let target = cx.look_up(host_of(addr)).map(|(machine, _)| machine);
        if target.is_none_or(|other| cx.reach(other) < Reach::Kernel || cx.drops_calls(other)) {
            return self.resend_later(cx, to);
        }
        let Some(peer) = manager.peers.get_mut(&to) else { return };
        peer.stalled = None;
        peer.retry_at = Timestamp(0);
        for (other, wire) in std::mem::take(&mut peer.unsent) {
            self.transmit(cx, other, wire);
        }
    }
}

impl Peer {
    pub(crate) fn fresh(now: Timestamp) -> Self {
        Self {
            addr: String::new(),
            reachable: true,
            since: now,
            failures: 0,
            retry_at: Timestamp(0),
            stalled: None,
            unsent: Vec::new(),
        }
    }

    /// The back-off after the last failure. The real wait is drawn within a fifth of it.
    #[must_use]
    pub fn backoff_us(&self) -> u64 {
        let longer = |wait: u64, _| (wait * 8 / 5).min(BACKOFF_MAX_US);
        (1..self.failures.min(9)).fold(BACKOFF_US, longer)
    }
}

/// Whether a message is a snapshot. Raft waits to hear whether each snapshot arrived.
pub(crate) fn is_snapshot(message: &RaftMessage) -> bool {
    matches!(message.body, raft::Body::Snapshot(_))
}

impl Manager {
    /// Whether no connection to another member is stalled.
    #[must_use]
    pub fn connections_stand(&self) -> bool {
        self.peers.values().all(|peer| peer.stalled.is_none())
    }

    /// Tells raft that a message to a member did not get through (SwarmKit `transport/peer.go`,
    /// `ReportUnreachable` and `ReportSnapshot`).
    fn not_sent(&mut self, to: u64) {
        let Some(raft) = &mut self.raft else { return };
        // A snapshot whose arrival has not been reported yet counts as lost too.
        raft.report_snapshot(to, false);
        raft.report_unreachable(to);
    }

    /// Wraps a message for another member. It asks for a receipt only if the connection is not
    /// known to work, or if raft waits for one.
    fn raft_wire(
        &self,
        (from, to): (u64, u64),
        node: Option<NodeId>,
        message: Box<RaftMessage>,
    ) -> Wire {
        let answer = !self.knows_to_work(to) || is_snapshot(&message);
        Wire::Raft { from, to, node, answer, message }
    }

    /// Whether [`Self::peer_works`] would change nothing.
    fn knows_to_work(&self, raft_id: u64) -> bool {
        let sound = |peer: &Peer| peer.reachable && peer.failures == 0 && peer.retry_at.0 == 0;
        self.peers.get(&raft_id).is_some_and(sound)
    }

    /// Notes that a message got through to a member. A stall goes on, because the message was sent
    /// before it began.
    pub(crate) fn peer_works(&mut self, raft_id: u64, now: Timestamp) {
        let peer = self.peers.entry(raft_id).or_insert_with(|| Peer::fresh(now));
        if !peer.reachable {
            peer.reachable = true;
            peer.since = now;
        }
        peer.failures = 0;
        peer.retry_at = Timestamp(0);
    }
}

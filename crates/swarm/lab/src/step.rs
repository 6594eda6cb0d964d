//! Carries out one event of the queue: delivers it, wakes machines, and sends what they answer.

use crate::Machine;
use crate::event::Event;
use crate::lab::Lab;
use api::{ClusterId, Timestamp};
use node::wire::{Broken, Wire};
use node::{Node, RAFT_TIMEOUT_US, Timer};
use sim::Host;

/// Calls between daemons, but for raft's, are given up after so long.
const RPC_TIMEOUT_US: u64 = 5_000_000;
/// A daemon that does not listen refuses after so long.
const REFUSED_US: u64 = 300;

impl Lab {
    pub(crate) fn handle(&mut self, event: Event) {
        if let Some(machine) = frozen_target(&event)
            && self.at(machine).is_some_and(Node::is_frozen)
        {
            self.hold(machine, event);
            return;
        }
        match event {
            Event::Wire { from, to, sent, wire } => self.deliver(from, to, sent, wire),
            Event::Undelivered { from, to, wire, why } => {
                self.act(from, |node, cx| node.undelivered(cx, to, wire, why));
                self.drain(from);
            }
            Event::Timer { machine, boot, alarm: Timer::Tick } => {
                if self.act_raft(machine, |node, cx| node.tick(cx, boot)) == Some(true) {
                    self.drain(machine);
                }
            }
            Event::Timer { machine, boot, alarm } => {
                let start_us = self.daemon_start_us;
                self.act(machine, |node, cx| node.ring(cx, boot, alarm, start_us));
                self.drain(machine);
            }
            Event::Wake { machine } => {
                self.wakes.remove(&machine);
                self.act(machine, |node, cx| node.poll(cx.lab.now));
                self.drain(machine);
            }
            Event::Net { machine, ticket, answer } => {
                self.act(machine, |node, cx| node.hear_network(ticket, *answer, cx.lab.now));
                self.drain(machine);
            }
            Event::CallBack { machine, ticket, request } => {
                let (id, (host, port, http)) = (crate::RequestId(self.number()), *request);
                let ends =
                    (crate::Origin::Outside, crate::request::ReplyTo::Program { machine, ticket });
                self.begin_request(id, ends, &host, port, http);
            }
            Event::Registry { machine, ticket, reply } => {
                self.act(machine, |node, cx| node.hear_registry(ticket, *reply, cx.lab.now));
                self.drain(machine);
            }
            Event::Http { from, to, request } => {
                if self.is_connected(from, to) {
                    self.request_arrives(request, to);
                } else {
                    self.lose_on_cable(request, from, to);
                }
            }
            Event::HttpLost { from, request } => {
                self.wait_out(request);
                self.drain(from);
            }
            Event::Request { request } => self.request_event(request),
        }
    }

    /// A frozen machine's events wait for its thaw; the sender of a message notices the silence.
    fn hold(&mut self, machine: Machine, event: Event) {
        match &event {
            Event::Wake { .. } => {
                self.wakes.remove(&machine);
                return;
            }
            Event::Wire { from, to, sent, wire } => {
                self.give_up(*from, *to, *sent, wire.clone());
            }
            Event::Http { from, to, request } => self.lose_on_cable(*request, *from, *to),
            Event::Undelivered { .. }
            | Event::Timer { .. }
            | Event::Net { .. }
            | Event::CallBack { .. }
            | Event::Registry { .. }
            | Event::HttpLost { .. }
            | Event::Request { .. } => {}
        }
        self.held.entry(machine).or_default().push(event);
    }

    /// The sender of a message notices that no answer comes.
    pub(crate) fn give_up(&mut self, from: Machine, to: Machine, sent: Timestamp, wire: Wire) {
        let timeout = match &wire {
            // no new connection without a cable: the network is unreachable, said at once
            _ if wire.opens_session() && self.net.is_cut(Host(from.0)) => 0,
            Wire::Raft { .. }
            | Wire::RaftArrived { .. }
            | Wire::RaftRemoved { .. }
            | Wire::ResolveAddress { .. }
            | Wire::Address { .. } => RAFT_TIMEOUT_US,
            Wire::Agent { .. }
            | Wire::AgentGone { .. }
            | Wire::Dispatch { .. }
            | Wire::Control { .. }
            | Wire::ControlAnswer { .. }
            | Wire::NotLeader { .. }
            | Wire::Join { .. }
            | Wire::JoinAnswer { .. }
            | Wire::Logs { .. }
            | Wire::Here { .. } => RPC_TIMEOUT_US,
            // the last of TCP's probes: it has asked for as long as the stream was silent
            Wire::StillThere { .. } => 0,
            Wire::Gossip { .. } | Wire::GossipAll { .. } | Wire::GossipAsk | Wire::GossipLeave => {
                return;
            }
        };
        let at = Timestamp(sent.0 + timeout).max(self.now);
        self.schedule(at, Event::Undelivered { from, to, wire, why: Broken::Silent });
    }

    fn deliver(&mut self, from: Machine, to: Machine, sent: Timestamp, wire: Wire) {
        if !self.is_connected(from, to) {
            self.act(from, |node, cx| node.stall(cx, to, &wire));
            self.give_up(from, to, sent, wire);
            return;
        }
        // Gossip does not believe a node that it cannot probe.
        if wire.is_datagram() && self.drops_gossip(to, from) {
            return;
        }
        let listens = self.at(to).is_some_and(Node::runs_node);
        if !listens || (from != to && wire.is_tls() && self.mistrust(from, to)) {
            let event = Event::Undelivered { from, to, wire, why: Broken::Refused };
            self.after(REFUSED_US, event);
            return;
        }
        if matches!(wire, Wire::Raft { .. } | Wire::RaftArrived { .. }) {
            let only_speaks = self.act_raft(to, |node, cx| {
                node.arrives(cx, from, wire);
                node.only_speaks(cx)
            });
            if !self.at(to).is_some_and(Node::daemon_up) {
                // Its raft has panicked.
                self.hang_up(to);
                self.after_change();
            } else if only_speaks == Some(false) {
                self.drain(to);
            }
        } else {
            self.act(to, |node, cx| node.arrives(cx, from, wire));
            self.drain(to);
        }
    }

    fn is_connected(&self, from: Machine, to: Machine) -> bool {
        let powered = |machine| self.at(machine).is_some_and(Node::is_powered);
        self.net.reachable(Host(from.0), Host(to.0)) && powered(from) && powered(to)
    }

    /// One of two machines shows the other a certificate that has expired.
    fn mistrust(&self, from: Machine, to: Machine) -> bool {
        let expired = |machine| self.at(machine).is_some_and(|node| node.is_expired(self.now));
        expired(from) || expired(to)
    }

    /// Lets a machine say all that it has to say, then sets its alarm.
    pub(crate) fn drain(&mut self, machine: Machine) {
        let news = self.act(machine, |node, cx| node.drain(cx)).unwrap_or_default();
        if news.joined {
            self.close_daemon_connections(machine);
            self.introduce(machine);
        }
        if news.started {
            self.check_gossip();
            self.act(machine, |node, cx| node.gossip_start(cx));
        }
        self.set_alarm(machine);
    }

    /// A machine came into a swarm: the others tell it what they have, and it them.
    fn introduce(&mut self, machine: Machine) {
        let Some(swarm) = self.at(machine).and_then(Node::swarm_id) else { return };
        for other in self.members(swarm).filter(|other| *other != machine).collect::<Vec<_>>() {
            self.act(other, |node, _| node.neighbour_joins(machine));
            for (from, to) in [(machine, other), (other, machine)] {
                if self.at(from).is_some_and(Node::has_endpoints) {
                    self.act(from, |node, cx| node.tell_all(cx, to));
                }
            }
        }
    }

    /// The machines of a swarm.
    pub(crate) fn members(&self, swarm: ClusterId) -> impl Iterator<Item = Machine> {
        let is_in = move |machine: &Machine| {
            self.at(*machine).and_then(Node::swarm_id).is_some_and(|of| of == swarm)
        };
        self.all().filter(is_in)
    }

    /// After a fault: every machine looks whom it still hears.
    pub(crate) fn check_gossip(&mut self) {
        for machine in self.all() {
            if self.at(machine).is_some_and(Node::gossips) {
                self.act(machine, |node, cx| node.check_gossip(cx));
            }
        }
    }

    fn set_alarm(&mut self, machine: Machine) {
        let Some(node) = self.at(machine) else { return };
        let due = node.next_wakeup().map(|at| at.max(self.now));
        let set = self.wakes.get(&machine).copied();
        if set.map(|(at, _)| at) == due {
            return;
        }
        if let Some((_, ticket)) = set {
            self.queue.cancel(ticket);
            self.wakes.remove(&machine);
        }
        if let Some(at) = due {
            let ticket = self.schedule(at, Event::Wake { machine });
            self.wakes.insert(machine, (at, ticket));
        }
    }
}

/// The machine that must not be frozen for this event to happen.
fn frozen_target(event: &Event) -> Option<Machine> {
    match event {
        Event::Wire { to, .. } | Event::Http { to, .. } => Some(*to),
        Event::Undelivered { from, .. } | Event::HttpLost { from, .. } => Some(*from),
        Event::Timer { alarm: Timer::Retry { .. } | Timer::Deadline { .. }, .. }
        | Event::CallBack { .. }
        | Event::Request { .. } => None,
        Event::Timer { machine, .. }
        | Event::Wake { machine }
        | Event::Net { machine, .. }
        | Event::Registry { machine, .. } => Some(*machine),
    }
}

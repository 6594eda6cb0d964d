//! Gives the acting node its clock, network and clients.

use crate::decision_log::TraceEvent;
use crate::event::Event;
use crate::lab::Lab;
use crate::{Answer, CallId, Machine, Verdict};
use api::{ClusterId, ContainerId, Timestamp};
use engine::registry::Question;
use node::mesh::Neighbour;
use node::wire::{Broken, Wire};
use node::{Node, NodeContext, Note, Reach, SwarmNode, Timer};
use os::NetRequest;
use sim::{Fate, Host, Span, Time};
use support::Rc;

/// Times that TCP sends again before it gives up (Linux `tcp_retries2`).
const RESENDS: u32 = 15;
/// A refusal is back after so long.
const REFUSED_US: u64 = 1_000;
/// A record is with the others after so long, at least and at most (recorded: 0.2-0.6 s).
const SPREAD_US: (u64, u64) = (150_000, 450_000);

/// The lab without the machine that acts.
pub(crate) struct LabContext<'l> {
    pub(crate) lab: &'l mut Lab,
    machine: Machine,
}

impl Lab {
    /// Lets a machine act in its world.
    pub(crate) fn act<R>(
        &mut self,
        machine: Machine,
        act: impl FnOnce(&mut Node, &mut LabContext<'_>) -> R,
    ) -> Option<R> {
        self.looked.touch(machine);
        self.note_data_port(machine);
        self.act_unseen(machine, act)
    }

    /// The same for what changes nothing that can be seen but the state of raft.
    pub(crate) fn act_raft<R>(
        &mut self,
        machine: Machine,
        act: impl FnOnce(&mut Node, &mut LabContext<'_>) -> R,
    ) -> Option<R> {
        self.looked.touch_raft(machine);
        self.act_unseen(machine, act)
    }

    fn act_unseen<R>(
        &mut self,
        machine: Machine,
        act: impl FnOnce(&mut Node, &mut LabContext<'_>) -> R,
    ) -> Option<R> {
        let mut node = self.take(machine)?;
        let done = act(Rc::get_mut(&mut node)?, &mut LabContext { lab: self, machine });
        self.put(machine, node);
        Some(done)
    }

    /// Takes a machine out of the world, for this lab alone. These two are functions of their own
    /// because every place that lets a machine act has a copy of the caller.
    fn take(&mut self, machine: Machine) -> Option<Rc<Node>> {
        let slot = self.nodes.get_mut(machine.0 as usize)?.take();
        assert!(slot.is_some(), "a machine acts while it acts");
        let mut node = slot?;
        Rc::make_mut(&mut node);
        Some(node)
    }

    fn put(&mut self, machine: Machine, node: Rc<Node>) {
        let shares = node.engine().nfs().is_in_use();
        if let Some(slot) = self.nodes.get_mut(machine.0 as usize) {
            *slot = Some(node);
        }
        if shares {
            self.share_folders();
        }
    }

    /// Whether a machine has power and does not stand still; one that acts does.
    pub(crate) fn is_on(&self, machine: Machine) -> bool {
        match self.nodes.get(machine.0 as usize) {
            Some(Some(node)) => node.is_powered() && !node.is_frozen(),
            Some(None) => true,
            None => false,
        }
    }

    /// TCP sends again what a lossy link lost, each time later; a datagram stays lost.
    fn fate(&mut self, from: Machine, to: Machine, wire: &Wire) -> Fate {
        if wire.opens_session() {
            self.close_session_connection(from);
        }
        let dials = matches!(wire, Wire::Join { proxied: false, .. });
        if wire.is_call() && self.drops_calls(from, to) || dials && self.drops_new_call(from, to) {
            return Fate::Lost;
        }
        let (from, to) = (Host(from.0), Host(to.0));
        let once = wire.is_datagram() || !self.net.reachable(from, to);
        let (mut at, mut pause) = (Time(self.now.0), node::RESEND_US);
        for _ in 0..if once { 0 } else { RESENDS } {
            match self.net.fate(at, from, to, self.rng.stream("net")) {
                Fate::Lost => at += Span::us(pause),
                fate @ Fate::Deliver(_) => return fate,
            }
            pause *= 2;
        }
        self.net.fate(at, from, to, self.rng.stream("net"))
    }
}

impl LabContext<'_> {
    fn me(&self) -> Host {
        Host(self.machine.0)
    }
}

impl NodeContext for LabContext<'_> {
    fn now(&self) -> Timestamp {
        self.lab.now
    }

    fn number(&mut self) -> u64 {
        self.lab.number()
    }

    fn alarm(&mut self, after_us: u64, boot: u32, alarm: Timer) {
        self.lab.after(after_us, Event::Timer { machine: self.machine, boot, alarm });
    }

    fn send(&mut self, to: Machine, wire: Wire) -> Result<(), Wire> {
        let from = self.machine;
        let exists = self.lab.config_of(to).is_some();
        let fate = if exists { self.lab.fate(from, to, &wire) } else { Fate::Lost };
        match fate {
            Fate::Deliver(at) => {
                let sent = self.lab.now;
                self.lab.schedule(Timestamp(at.0), Event::Wire { from, to, sent, wire });
                Ok(())
            }
            Fate::Lost => Err(wire),
        }
    }

    fn undelivered(&mut self, to: Machine, wire: Wire, why: Broken) {
        let from = self.machine;
        match why {
            Broken::Silent => self.lab.give_up(from, to, self.lab.now, wire),
            Broken::Refused | Broken::NotLeader => {
                self.lab.after(REFUSED_US, Event::Undelivered { from, to, wire, why });
            }
        }
    }

    fn gossip(&mut self, to: Machine, last: Timestamp, wire: Wire) -> Timestamp {
        let sent = self.lab.now;
        let delay = self.lab.rng.stream("gossip").range(SPREAD_US.0, SPREAD_US.1);
        let at = Timestamp(sent.0 + delay).max(last);
        self.lab.schedule(at, Event::Wire { from: self.machine, to, sent, wire });
        at
    }

    fn answer(&mut self, call: CallId, answer: Answer) {
        self.lab.answers.push((call, answer));
    }

    fn note(&mut self, what: Note) {
        self.lab.note(Some(self.machine), TraceEvent::Node(what));
    }

    fn fetch(&mut self, node: &Node, ticket: u64, question: Question) {
        self.lab.daemon_asks(node, ticket, question);
    }

    fn ask_network(&mut self, node: &mut Node, asker: engine::Asker, ask: NetRequest) {
        self.lab.container_asks(node, asker, ask);
    }

    fn served(&mut self, node: &Node, ticket: u64, by: ContainerId, outcome: os::HttpOutcome) {
        self.lab.served(node, crate::RequestId(ticket), by, outcome);
    }

    fn look_up(&self, host: &str) -> Option<(Machine, &str)> {
        let named = self.lab.known_by(Some(self.machine), host);
        let machine = named.or_else(|| self.lab.machine_at(host))?;
        Some((machine, self.lab.config_of(machine)?.ip.as_str()))
    }

    fn listens(&self, on: Machine, port: u16) -> bool {
        let swarm = self.lab.at(on).and_then(Node::swarm);
        swarm.is_none_or(|swarm| swarm.listen_port == port)
            && self.lab.call_verdict(self.machine, on) != Verdict::Reject
    }

    fn reach(&self, to: Machine) -> Reach {
        let reachable = self.lab.net.reachable(self.me(), Host(to.0));
        match self.lab.at(to).filter(|node| reachable && node.is_powered()) {
            // it speaks to itself
            None if to == self.machine => Reach::Daemon,
            None => Reach::Nothing,
            Some(node) if node.is_frozen() => Reach::Frozen,
            Some(node) if node.gossips() => Reach::Daemon,
            Some(_) => Reach::Kernel,
        }
    }

    fn drops_calls(&self, to: Machine) -> bool {
        self.lab.drops_calls(self.machine, to)
    }

    fn drops_gossip(&self, peer: Machine) -> bool {
        self.lab.drops_gossip(self.machine, peer)
    }

    fn data_port(&self, node: &Node) -> u16 {
        self.lab.data_port_at(node)
    }

    fn is_cut(&self) -> bool {
        self.lab.net.is_cut(self.me())
    }

    fn members(&self, swarm: ClusterId) -> Vec<Machine> {
        self.lab.members(swarm).collect()
    }

    fn neighbour(&self, machine: Machine) -> Option<Neighbour> {
        self.lab.at(machine)?.neighbour()
    }

    fn keep_state(&mut self, state: Rc<SwarmNode>) -> u64 {
        let number = self.lab.number();
        self.lab.swarm_states.insert(number, state);
        number
    }

    fn state(&self, number: u64) -> Option<Rc<SwarmNode>> {
        self.lab.swarm_states.get(&number).cloned()
    }
}

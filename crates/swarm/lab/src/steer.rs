//! What a replay of a recording supplies, passed on to the machines (see `steer` in crate `node`).
//!
//! Nothing here is used by a lab that is not a replay.

use crate::Machine;
use crate::event::Event;
use crate::lab::Lab;
use api::dispatch::ToDispatcher;
use api::{NodeId, Timestamp};
use node::wire::Wire;
use node::{Manager, Node};
use sim::Time;

fn leads(node: &&Node) -> bool {
    node.manager().is_some_and(Manager::leads)
}

impl Lab {
    /// Queues answers for one of a machine's random draws (or of all machines): a replay of a
    /// recording supplies what the real engine drew.
    pub fn steer(&mut self, machine: Option<Machine>, stream: &str, draws: &[u64]) {
        for m in self.all().filter(|m| machine.is_none_or(|only| only == *m)) {
            self.act(m, |node, _| node.draws_mut().stream(stream).steer(draws.iter().copied()));
        }
    }

    /// The number that a machine's kernel gives the next container's program: it depends on what
    /// else its host runs.
    pub fn steer_pid(&mut self, machine: Machine, pid: u32) {
        self.act(machine, |node, _| node.steer_pid(pid));
    }

    /// Managers that run and do not lead: (machine, ticks without a leader, ticks until it
    /// campaigns).
    pub fn electors(&self) -> impl Iterator<Item = (Machine, u32, u32)> {
        self.all().filter_map(|machine| {
            let (elapsed, timeout) = self.at(machine)?.elector()?;
            Some((machine, elapsed, timeout))
        })
    }

    /// Answers a manager's draw of its election timeout again: when it campaigns is drawn at random
    /// by the real engine, and a replay of a recording supplies it.
    pub fn redraw_election_timeout(&mut self, machine: Machine, ticks: u32) {
        self.act(machine, |node, _| node.redraw_election_timeout(ticks));
    }

    /// Agents that wait before they ask for a session again: (machine, when, longest wait that
    /// could have been drawn in µs).
    pub fn retries(&self) -> impl Iterator<Item = (Machine, Timestamp, u64)> {
        self.all().filter_map(|machine| {
            let (when, longest) = self.at(machine)?.retry()?;
            Some((machine, when, longest))
        })
    }

    /// Answers the draw of such a wait again.
    pub fn redraw_retry(&mut self, machine: Machine, to: Timestamp) {
        self.act(machine, |node, _| node.redraw_retry(to));
        self.drain(machine);
    }

    /// Managers that wait before they try a broken connection to another one again: (machine, the
    /// other's member id and machine, when, the wait in µs of which a fifth more or less is drawn).
    pub fn reconnects(&self) -> Vec<(Machine, u64, Machine, Timestamp, u64)> {
        let mut found = Vec::new();
        for machine in self.all() {
            let Some(node) = self.at(machine) else { continue };
            for (id, host, at, wait_us) in node.reconnects(self.now) {
                found.extend(self.machine_at(host).map(|other| (machine, id, other, at, wait_us)));
            }
        }
        found
    }

    /// Answers the draw of such a wait again.
    pub fn redraw_reconnect(&mut self, machine: Machine, member: u64, to: Timestamp) {
        self.act(machine, |node, _| node.redraw_reconnect(member, to));
    }

    /// When agents beat next: (machine, when).
    pub fn beats(&self) -> impl Iterator<Item = (Machine, Timestamp)> {
        self.all().filter_map(|machine| Some((machine, self.at(machine)?.next_beat()?)))
    }

    /// Answers the draw of a period between two beats again.
    pub fn redraw_beat(&mut self, machine: Machine, to: Timestamp) {
        self.act(machine, |node, _| node.redraw_beat(to));
        self.drain(machine);
    }

    /// When the leader gives nodes up unless it hears of them: (node, when, the range it was drawn
    /// from).
    pub fn expiries(&self) -> Vec<(NodeId, Timestamp, (Timestamp, Timestamp))> {
        self.nodes().find(leads).map(Node::expiries).unwrap_or_default()
    }

    /// Answers the draw of when a node is given up again.
    pub fn redraw_expiry(&mut self, node: NodeId, at: Timestamp) {
        for machine in self.all() {
            if self.at(machine).is_some_and(|node| leads(&node)) {
                self.act(machine, |leader, _| leader.redraw_expiry(node, at));
                self.drain(machine);
            }
        }
    }

    /// Replaces the queued answers of one machine's stream.
    pub fn steer_anew(&mut self, machine: Machine, stream: &str, draws: &[u64]) {
        let draws = draws.iter().copied();
        self.act(machine, |node, _| node.draws_mut().stream(stream).steer_anew(draws));
    }

    /// Takes a draw out of a stream: what is drawn next is another thing.
    pub fn stir(&mut self, machine: Machine, stream: &str) {
        self.act(machine, |node, _| node.draws_mut().stream(stream).next_u32());
    }

    /// Answers which of a container's two outputs was copied last, of what it wrote to both at
    /// once (see [`engine::Engine::redraw_outputs`]).
    pub fn redraw_outputs(&mut self, host: &str, container: &str, line: &str) {
        if let Some(machine) = self.machine(host) {
            self.act(machine, |node, _| node.redraw_outputs(container, line));
        }
    }

    /// Answers in which order a machine's next `docker info` tells its managers' addresses.
    pub fn steer_remotes(&mut self, host: &str, order: &[&str]) {
        if let Some(machine) = self.machine(host) {
            self.act(machine, |node, _| node.steer_remotes(order));
        }
    }

    /// How slow all engines are with containers from now on.
    pub fn set_pace(&mut self, pace: engine::Pace) {
        for machine in self.all() {
            self.act(machine, |node, _| node.set_pace(pace));
        }
    }

    /// A machine's host is done with a host step at another instant (see
    /// [`engine::Engine::host_steps`]).
    pub fn retime(&mut self, machine: Machine, host_step: u64, to: Timestamp) {
        self.act(machine, |node, _| node.steer_engine().retime(host_step, to));
        self.drain(machine);
    }

    /// Answers the draw of the id of a network that a machine has from its start.
    pub fn redraw_network(&mut self, machine: Machine, id: &str, new: &str) {
        self.act(machine, |node, _| node.steer_engine().redraw_network(id, new));
    }

    /// Answers in which order a machine's daemon goes through its maps.
    pub fn set_map_order(&mut self, machine: Machine, names: Vec<String>) {
        self.act(machine, |node, _| node.steer_engine().set_map_order(names));
    }

    /// Holds back log lines that would arrive next, until their host has had its time to read them.
    pub fn slow_logs(&mut self, takes_us: &dyn Fn(Machine) -> u64) {
        loop {
            let Some((at, Event::Wire { from, sent, wire, .. })) = self.queue.iter().next() else {
                return;
            };
            let read = Time(sent.0 + takes_us(*from));
            let logs = matches!(wire, Wire::Dispatch { proxied: false, message, .. }
                if matches!(**message, ToDispatcher::Logs { .. }));
            if !logs || at >= read {
                return;
            }
            if let Some((_, event)) = self.queue.pop_due(at) {
                self.queue.schedule(read, event);
            }
        }
    }

    /// No manager waits for TCP to send again: after a cut that may take longer than anything else.
    #[must_use]
    pub fn connections_stand(&self) -> bool {
        let manager = |machine| self.at(machine).and_then(|node| node.manager());
        self.all().filter_map(manager).all(|manager| manager.connections_stand())
    }
}

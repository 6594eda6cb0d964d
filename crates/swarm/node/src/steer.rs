//! Lets the replay of a recording supply what the real engine drew at random, before the draw has
//! had any effect. What the engine decides by rule is never supplied.
//!
//! Only replays use this module.

use crate::{Machine, Node, host_of};
use api::{NodeId, Timestamp};
use engine::registry::{ImageData, Reference};
use support::Rc;

impl Node {
    /// Sets the process id of the next container's program. On a real host it depends on what else
    /// runs there.
    pub const fn steer_pid(&mut self, pid: u32) {
        self.engine.set_next_pid(pid);
    }

    /// The ticks that have passed without a leader, and those after which this manager campaigns.
    /// `None` while it leads.
    #[must_use]
    pub fn elector(&self) -> Option<(u32, u32)> {
        let raft = self.manager().filter(|_| self.daemon_up())?.raft.as_ref()?;
        let waits = raft.role() != raft::Role::Leader;
        waits.then(|| (raft.election_elapsed(), raft.election_timeout()))
    }

    /// Replaces the drawn election timeout.
    pub fn redraw_election_timeout(&mut self, ticks: u32) {
        if let Some(raft) = self.manager_mut().and_then(|manager| manager.raft.as_mut()) {
            raft.redraw_election_timeout(ticks);
        }
    }

    /// When the agent asks for a session again, and the longest wait that could have been drawn.
    #[must_use]
    pub fn retry(&self) -> Option<(Timestamp, u64)> {
        self.swarm.as_ref().filter(|_| self.daemon_up())?.agent.as_ref()?.retry()
    }

    /// Replaces the drawn time of the agent's next attempt at a session.
    pub fn redraw_retry(&mut self, to: Timestamp) {
        if let Some(agent) = self.swarm.as_mut().and_then(|swarm| swarm.agent.as_mut()) {
            agent.redraw_retry(to);
        }
    }

    /// The broken connections to other managers, as (member, its address, time of the next attempt,
    /// back-off in µs). The wait is drawn within a fifth of the back-off.
    #[must_use]
    pub fn reconnects(&self, now: Timestamp) -> Vec<(u64, &str, Timestamp, u64)> {
        let Some(manager) = self.manager() else { return Vec::new() };
        let waiting = manager.peers.iter().filter(|(_, peer)| peer.retry_at > now);
        let found = waiting.filter_map(|(id, peer)| {
            Some((*id, host_of(manager.addr_of(*id)?), peer.retry_at, peer.backoff_us()))
        });
        found.collect()
    }

    /// Replaces the drawn time of the next attempt to reach a member.
    pub fn redraw_reconnect(&mut self, member: u64, to: Timestamp) {
        let manager = self.manager_mut();
        if let Some(peer) = manager.and_then(|manager| manager.peers.get_mut(&member)) {
            peer.retry_at = to;
        }
    }

    /// When the agent sends its next heartbeat.
    #[must_use]
    pub fn next_beat(&self) -> Option<Timestamp> {
        self.swarm.as_ref().filter(|_| self.daemon_up())?.agent.as_ref()?.next_beat()
    }

    /// Replaces the drawn time of the next heartbeat.
    pub fn redraw_beat(&mut self, to: Timestamp) {
        if let Some(agent) = self.swarm.as_mut().and_then(|swarm| swarm.agent.as_mut()) {
            agent.redraw_beat(to);
        }
    }

    /// When this leader gives each node up unless it hears of it, as (node, time, the range from
    /// which that time was drawn).
    #[must_use]
    pub fn expiries(&self) -> Vec<(NodeId, Timestamp, (Timestamp, Timestamp))> {
        let manager = self.manager();
        let leader = manager.and_then(|manager| Some((manager.leader.as_ref()?, &manager.store)));
        leader.map_or_else(Vec::new, |(leader, store)| leader.expiries(store).collect())
    }

    /// Replaces the drawn time at which a node is given up.
    pub fn redraw_expiry(&mut self, node: NodeId, at: Timestamp) {
        let manager = self.manager_mut();
        if let Some(leader) = manager.and_then(|manager| manager.leader.as_mut()) {
            leader.redraw_expiry(node, at);
        }
    }

    /// Decides which of a container's two outputs is copied last, where it wrote to both at once
    /// (see [`engine::Engine::redraw_outputs`]).
    pub fn redraw_outputs(&mut self, container: &str, line: &str) {
        self.engine.redraw_outputs(container, line);
    }

    /// Sets the order in which the next `docker info` lists the managers, by their addresses.
    pub fn steer_remotes(&mut self, order: &[&str]) {
        let managers = self.swarm.iter().flat_map(|swarm| &swarm.managers);
        let mut left: Vec<&str> = managers.map(|(_, addr)| addr.as_str()).collect();
        let mut draws = Vec::new();
        for addr in order {
            let Some(at) = left.iter().position(|one| one == addr) else { break };
            left.remove(at);
            draws.push(at as u64);
        }
        self.rng.stream(crate::daemon::REMOTES).steer_anew(draws);
    }

    /// Sets how slow the engine is with containers from now on.
    pub const fn set_pace(&mut self, pace: engine::Pace) {
        self.engine.set_pace(pace);
    }

    /// The engine, so that a replay can answer its draws (see `steer` in the crate `engine`).
    pub const fn steer_engine(&mut self) -> &mut engine::Engine {
        &mut self.engine
    }

    /// The machine's number.
    #[must_use]
    pub const fn machine(&self) -> Machine {
        self.machine
    }

    /// Gives the engine an image at once, as if the machine had always had it.
    pub fn preload(&mut self, image: Rc<ImageData>, reference: &Reference) {
        self.engine.preload(image, reference);
    }
}

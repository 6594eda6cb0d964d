//! What a node needs from outside: a clock, a network and its clients.

use crate::mesh::Neighbour;
use crate::wire::{Broken, Wire};
use crate::{Node, Note, SwarmNode, Timer};
use api::{ApiError, ClusterId, ContainerId, Item, Response, Timestamp};
use engine::registry::Question;
use os::{HttpOutcome, NetRequest};
use serde::{Deserialize, Serialize};
use support::Rc;

/// A machine of the world, by its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Machine(pub u32);

impl Machine {
    /// Stands for an address that belongs to no machine.
    pub const NOBODY: Self = Self(u32::MAX);
}

/// The number of a client's request to a daemon.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CallId(pub u64);

/// Answers to a [`CallId`]: any number of items, then exactly one of the other two.
#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    /// A piece of a stream.
    Item(Item),
    /// The last answer of the call.
    Done(Result<Response, ApiError>),
    /// No daemon listens on that machine, or it died while the call was open.
    NoDaemon,
}

/// How far a message to another machine gets, in rising order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reach {
    /// There is no way to the machine, or no power on it.
    Nothing,
    /// The machine is frozen.
    Frozen,
    /// The machine's kernel answers.
    Kernel,
    /// The machine's daemon is up and takes part in a swarm.
    Daemon,
}

/// The surroundings of one node while it acts.
pub trait NodeContext {
    /// The present instant.
    fn now(&self) -> Timestamp;

    /// A number that nothing else in the world has.
    fn number(&mut self) -> u64;

    /// Hands the alarm to [`Node::ring`] after so many microseconds, with the same `boot`.
    fn alarm(&mut self, after_us: u64, boot: u32, alarm: Timer);

    /// Sends a message. Returns it as the error if it will not arrive.
    fn send(&mut self, to: Machine, wire: Wire) -> Result<(), Wire>;

    /// Lets this node notice, after the usual time, that a message did not get through.
    fn undelivered(&mut self, to: Machine, wire: Wire, why: Broken);

    /// Sends a datagram of gossip. Returns the time of its arrival, which is never before `last`.
    fn gossip(&mut self, to: Machine, last: Timestamp, wire: Wire) -> Timestamp;

    /// Gives a client of this daemon a piece of its answer, or the end.
    fn answer(&mut self, call: CallId, answer: Answer);

    /// Writes down what this node decided or did.
    fn note(&mut self, what: Note);

    /// Passes a question of this node's engine to a registry; [`Node::hear_registry`] gets the
    /// answer. `node` is the acting node, here and below.
    fn fetch(&mut self, node: &Node, ticket: u64, question: Question);

    /// Passes a request of a container's program to the network.
    fn ask_network(&mut self, node: &mut Node, asker: engine::Asker, ask: NetRequest);

    /// Passes on a container's answer to a web request.
    fn served(&mut self, node: &Node, ticket: u64, by: ContainerId, outcome: HttpOutcome);

    /// The machine behind a name or an address, and its address on the network of all machines.
    fn look_up(&self, host: &str) -> Option<(Machine, &str)>;

    /// Whether another machine's daemon listens on that port.
    fn listens(&self, on: Machine, port: u16) -> bool;

    /// How far a message to another machine gets now.
    fn reach(&self, to: Machine) -> Reach;

    /// Whether a closed port keeps this machine's calls from another machine's manager.
    fn drops_calls(&self, to: Machine) -> bool;

    /// Whether a closed port keeps this machine's gossip from another machine.
    fn drops_gossip(&self, peer: Machine) -> bool;

    /// The UDP port that carries the overlays of the acting node's swarm.
    fn data_port(&self, _node: &crate::Node) -> u16 {
        4789
    }

    /// Whether this machine's cable is out.
    fn is_cut(&self) -> bool;

    /// The other machines of a swarm.
    fn members(&self, swarm: ClusterId) -> Vec<Machine>;

    /// How gossip introduces another machine.
    fn neighbour(&self, machine: Machine) -> Option<Neighbour>;

    /// Keeps a node's state for the files that will stand for it. Returns the number for those
    /// files.
    fn keep_state(&mut self, state: Rc<SwarmNode>) -> u64;

    /// The state behind the number in a file.
    fn state(&self, number: u64) -> Option<Rc<SwarmNode>>;
}

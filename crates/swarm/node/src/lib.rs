//! NODE: one machine's daemon: its engine, its agent, and, on a manager, its part in raft.
//!
//! | module | what it is |
//! |---|---|
//! | [`node`] | the machine: power, disk, how its daemon comes and goes |
//! | [`daemon`] | requests of clients (moby `daemon/cluster`) |
//! | [`swarm`] | init, join, leave, certificates (SwarmKit `node`, `ca`) |
//! | [`member`], [`membership`], [`transport`] | a manager's part in raft |
//! | [`mesh`] | gossip, rings, names on overlay networks (libnetwork) |
//! | [`wire`], [`arrive`] | messages between daemons, and what each leads to |
//! | [`world`] | what a node needs of its surroundings |
//!
//! A [`Node`] is plain data. Its methods take the world as [`NodeContext`]: they can send, set an
//! alarm, answer a client and note a decision.
//!
//! **Invariant:** a node never sees another node's memory. It knows of others what messages told
//! it. Gossip and `docker info` take a shortcut, and ask the [`NodeContext`] who is there.

mod address;
mod alarm;
mod arrive;
mod calls;
mod config;
pub mod daemon;
mod member;
mod membership;
pub mod mesh;
mod node;
mod note;
mod starts;
mod state;
mod state_files;
mod steer;
mod swarm;
mod transport;
mod watch;
pub mod wire;
mod world;

pub use address::is_ipv4;
pub use alarm::{Alarm, SwarmStep};
pub use config::{Hardware, MachineConfig};
pub use node::{News, Node};
pub use note::Note;
pub use starts::Starts;
pub use state::{Manager, Peer, SwarmNode, host_of, port_of};
pub use transport::{RAFT_TIMEOUT_US, RESEND_US};
pub use world::{Answer, CallId, Machine, NodeContext, Reach};

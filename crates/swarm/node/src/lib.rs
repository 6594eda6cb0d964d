//! One machine's daemon: its engine, its agent and, on a manager, its part in raft.
//!
//! | module | what it is |
//! |---|---|
//! | [`node`] | the machine: power, disk, how its daemon comes and goes |
//! | [`daemon`] | requests of clients (moby `daemon/cluster`) |
//! | [`swarm`] | init, join, leave, certificates (SwarmKit `node`, `ca`) |
//! | [`member`], [`membership`], [`transport`] | a manager's part in raft |
//! | [`mesh`] | gossip, rings, names on overlay networks (libnetwork) |
//! | [`wire`], [`receive`] | messages between daemons, and what each leads to |
//! | [`context`] | what a node needs of its surroundings |
//!
//! A [`Node`] is plain data. Its methods take a [`NodeContext`]: they can send, set a
//! timer, answer a client and note a decision.
//!
//! **Invariant:** a node never sees another node's memory. It knows of others what messages told
//! it. Gossip and `docker info` take a shortcut, and ask the [`NodeContext`] who is there.

mod address;
mod calls;
mod config;
mod context;
pub mod daemon;
mod member;
mod membership;
pub mod mesh;
mod node;
mod note;
mod receive;
mod starts;
mod state;
mod state_files;
mod steer;
mod swarm;
mod timer;
mod transport;
mod watch;
pub mod wire;

pub use address::is_ipv4;
pub use config::{Hardware, MachineConfig};
pub use context::{Answer, CallId, Machine, NodeContext, Reach};
pub use node::{News, Node};
pub use note::Note;
pub use starts::Starts;
pub use state::{Manager, Peer, SwarmNode, host_of, port_of};
pub use timer::{SwarmStep, Timer};
pub use transport::{RAFT_TIMEOUT_US, RESEND_US};

//! Tests and measures the simulator from outside. `enxame` mounts its [`Command`]s.
//!
//! | module | what it is |
//! |---|---|
//! | [`replay`] | recordings of a real Docker, played on a workbench and compared |
//! | [`transcript`] | terminal sessions, played again with the lab's answers |
//! | [`conformance`] | Docker's own tests as typed commands, played and judged |
//! | [`kept`] | what kept works come to |
//! | `cases` | facts about a swarm, played |
//! | `bench` | benchmarks, run here |
//!
//! It may touch files and the real clock, and must not know any rule of Swarm. It speaks to
//! developers, in English.

mod bench;
mod cases;
mod command;
pub mod conformance;
pub mod kept;
pub mod replay;
pub mod transcript;

pub use command::{Command, run};

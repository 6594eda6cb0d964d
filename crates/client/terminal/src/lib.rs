//! PROMPT: what a person types into and reads from.
//!
//! Line editor, job control, history, completion; lends `sh` the programs
//! that only a machine's terminal has (docker, ssh, watch, systemctl, nano). [`Workbench`] is the
//! one object the page, the runner and the lessons hold: the lab and its terminals.
//!
//! | module | what it is |
//! |---|---|
//! | [`workbench`] | the workbench: inputs, time, what is taken out |
//! | `drive` | the queue of actions that resumes shells and programs |
//! | `typing`, `history`, `complete` | from keys to lines |
//! | [`command_line`] | a typed line as its commands, without running it |
//! | `deployments` | the files from which stacks were deployed |
//! | `limits` | which new input is too large |
//! | `pending` | which keys a link may join |
//! | `host`, `editor_program`, `words` | the host's programs and the lab words |
//! | [`browser`] | the learner's small browser |
//! | `terminals`, `terminal`, `session`, `display` | all of them, and what one holds |
//! | `save` | the workbench as bytes |
//! | `steer` | what only a replay of a recording does |
//! | [`block`], [`finished`], [`input`] | what others read and write |
//! | [`world`] | the lab as a machine's programs see it |
//!
//! This crate must not know how a browser draws, nor any rule of Swarm.
//!
//! **Invariant:** the workbench is a value: the same configuration and the same [`InputLog`] give
//! the same workbench, byte for byte.

pub mod block;
pub mod browser;
pub mod command_line;
mod complete;
mod deployments;
mod display;
mod docker_names;
mod drive;
mod editor_program;
pub mod finished;
mod history;
pub mod input;
mod interpreter;
mod lab_commands;
mod launch;
mod limits;
mod offer;
mod pending;
mod session;
mod steer;
mod terminal;
mod terminals;
mod typing;
pub mod workbench;

pub use block::{Block, Line, TerminalView};
pub use browser::Browse;
pub use deployments::{Deployment, RefusedDeployment};
pub use docker::StackFile;
pub use editor_program::CARET;
pub use finished::{Finished, FinishedLine, MachineFile, WorkbenchEvent};
pub use input::{InputLog, Key, LineEdit, Logged, WorkbenchInput};
pub use lab_commands::{LabWord, is_fault, lesson_word, spellings, typed_fault};
pub use limits::{MAX_LINE_CHARACTERS, MAX_UNASKED_COMMANDS};
pub use offer::{AfterOffer, Offer, Supply};
pub use os::absolute;
pub use sh;
pub use workbench::Workbench;

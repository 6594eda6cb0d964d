//! The terminals of a lab: line editing, job control, history and completion.
//!
//! It connects `sh` to the programs that only a machine's terminal has: `docker`, the editors and
//! those of the crate `host`. The page, the runner and the lessons hold one [`Workbench`], which is
//! a lab with its terminals.
//!
//! | module | job |
//! |---|---|
//! | [`workbench`] | takes inputs and lets time pass |
//! | `action_queue`, `launch` | start and resume shells and programs |
//! | `typing`, `history`, `complete` | turn keys into lines |
//! | [`command_line`] | splits a typed line into commands, without running it |
//! | `deployments` | remembers the files from which stacks were deployed |
//! | `limits` | refuses new input that is too large |
//! | `pending` | tells which keys a link may join |
//! | `editor_program`, `lab_commands` | `nano` and `vi`, and the lab's own commands |
//! | [`browser`] | the student's simulated browser |
//! | `terminals`, `terminal`, `session`, `display` | the state of the terminals |
//! | `steer` | overrides random choices when a recording of real Docker is replayed |
//! | [`block`], [`finished`], [`input`] | the types that other crates read and write |
//!
//! This crate must not know how a browser draws, nor any rule of Swarm.
//!
//! **Invariant:** the workbench is a value: the same configuration and the same [`InputLog`] give
//! the same workbench, byte for byte.

mod action_queue;
pub mod block;
pub mod browser;
pub mod command_line;
mod complete;
mod deployments;
mod display;
mod docker_names;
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
pub use docker::STACK_LABEL;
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

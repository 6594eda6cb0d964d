//! CLIENT: the `docker` command line of 20.10 and 29 as declarations and resumable data.
//!
//! [`start`] takes words and surroundings and gives a [`Process`]; [`Process::resume`] gives
//! [`Step`]s. One declaration per command (`<noun>/<verb>.rs`, as in docker/cli) is parsed by
//! `flags`, shown by `help` and carried out by its `start`.
//!
//! | module | what it does |
//! |---|---|
//! | `process` | what a command is given and what it asks for (fixed) |
//! | `script` | how straight-line code becomes data that waits |
//! | `command`, `flags`, `values`, `help` | declarations, pflag's grammar, value checks, help |
//! | `effect`, `keys` | what is accepted and has no effect, for the note under an answer |
//! | `message` | the sentences that have a kind, which travels beside the output |
//! | `wording` | the texts that differ between the releases of Docker |
//! | `endpoint` | which daemon is asked |
//! | `format` | tables, units, templates, JSON as docker prints it |
//! | `attach`, `logs`, `pull`, `service::progress` | streams and displays |
//! | `stack`, `compose` | stacks and Compose; the crate `compose` reads their files |
//! | `complete`, `canonical`, `newer` | what the shell and the lessons ask of a command line |
//!
//! **Invariant:** this crate knows no lab and no store: requests out, answers in.
//!
//! # Where a flag or a key stands
//!
//! Help is compared with that of the real clients, so a flag that one of them lacks says `since` or
//! `until`. A flag that is only stored is `noted`.
//!
//! - **A flag of services** stands in `service/flags.rs`. `options.rs` and `update_spec.rs` read it
//!   into the spec, if that has a field for it. The compiler and `service/tests.rs` then name its
//!   way to the container (the engine's `agent/spec.rs`), its key in stack files
//!   (`stack/convert.rs`), what `inspect` shows (`format/inspect.rs`) and what `--format` knows
//!   (`types/swarm.rs` of `template`). `stack/config.rs` of the crate `compose` prints its key.
//!   `service/pretty.rs` shows it only if Docker does.
//! - **A flag of containers** stands in `container/flags.rs`, is read in `container/config.rs`, and
//!   is shown by `format/inspect_local.rs`. If `inspect` may leave its field out, `--format` must
//!   know it from `types/engine.rs` of `template`. These files are those of 20.10. The ones that
//!   end in `_29.rs` change their result, and then `inspect_29_7.rs` does.
//! - **A flag of Compose** stands in `compose/words`. Unless it is `unseen` or `noted`, its name
//!   also goes into `MODELLED` there.
//! - **A key of Compose** has a row in `schema/mod.rs` of the crate `compose`, and one in `FLAGS`
//!   of `compose/container.rs` if a flag of `docker create` does its work. Every key of a service
//!   or a network also stands in `keys.rs`: in a table if it gets a note, and otherwise in
//!   `MODELLED` or `UNSEEN`.

#![allow(
    clippy::wildcard_enum_match_arm,
    reason = "a question has one right kind of answer; every other kind is one and the same error"
)]

mod attach;
mod builder;
mod buildx;
mod canonical;
mod command;
mod complete;
mod compose;
mod config;
mod container;
mod context;
mod effect;
mod endpoint;
#[cfg(feature = "asked")]
pub mod flag_usage;
mod flags;
mod format;
mod groups;
mod help;
mod image;
mod inspected;
mod inspection;
mod keys;
mod login;
mod logins;
mod logs;
mod message;
mod network;
mod newer;
mod node;
mod objects;
mod plugin;
mod port_clashes;
mod prelude;
pub mod process;
mod pull;
mod script;
mod secret;
mod service;
mod settings;
mod stack;
mod stdin;
mod stored;
mod sub;
mod swarm;
mod system;
mod table;
mod unmodelled;
mod values;
mod volume;
mod wording;

pub use crate::compose::check as check_project;
pub use canonical::{
    CanonicalLine, GivenFlag, LineParts, asks_help, canonical, changes_state, command_name,
    is_group, parts, references,
};
pub use command::Args;
pub use complete::{Completion, Coverage, Names, commands, complete, paths, paths_of};
pub use container::ls::{ports as container_ports, status as container_status};
pub use endpoint::{LOCAL, daemon_address, unreached};
pub use format::units::{age, human_size};
pub use inspected::{Inspected, inspected_at};
pub use logins::config_path;
pub use message::{MessageKind, classic_path, repeated_in};
pub use newer::only_newer;
pub use process::{Call, DeployEvent, Env, Input, Now, StackFile, Step};
pub use script::{Process, start};
pub use service::tasks::ports as task_ports;
pub use stack::NAMESPACE as STACK_LABEL;
pub use stack::convert::check as check_stack;
pub use stdin::reads_lines;
pub use template::parse_duration;
pub use values::{parse_bytes, parse_cpus};
pub use wording::swarm::BadPort;
pub use wording::usage::Unreached;

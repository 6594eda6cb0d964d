//! A shell on a machine, and the programs its host lends it.

use crate::display::Display;
use crate::editor_program::Nano;
use api::Timestamp;
use lab::{CallId, Machine};
use litemap::LiteMap;
use os::users::User;
use std::collections::BTreeMap;

/// A program's question: its terminal, session and ticket.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct At {
    pub(crate) terminal: Machine,
    pub(crate) session: u32,
    pub(crate) ticket: sh::Ticket,
}

/// One shell.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Session {
    /// Where it runs.
    pub(crate) machine: Machine,
    pub(crate) shell: sh::Shell,
    pub(crate) children: LiteMap<sh::Ticket, Child>,
    /// The program that opened it (`ssh`, `watch`) in which session.
    pub(crate) parent: Option<(u32, sh::Ticket)>,
    /// Whether the shell has the terminal, and lines are typed into it.
    pub(crate) interactive: bool,
    /// Lines typed before, kept by machine.
    pub(crate) more: String,
}

/// A program the host runs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Child {
    pub(crate) words: Vec<String>,
    pub(crate) cwd: String,
    pub(crate) user: User,
    pub(crate) program: Program,
    /// The program's output, as a terminal of its own would show it.
    pub(crate) display: Display,
    pub(crate) stdout: Vec<u8>,
    pub(crate) stderr: Vec<u8>,
    /// The kinds that the docker client has told of its sentences.
    pub(crate) kinds: Vec<docker::MessageKind>,
    pub(crate) deploying: crate::deployments::Deploying,
    pub(crate) started: Timestamp,
    /// Writes to the terminal itself.
    pub(crate) on_terminal: bool,
    /// Its standard input is the terminal, perhaps through scripts.
    pub(crate) has_keyboard: bool,
    /// Reads what is typed, line by line.
    pub(crate) reads_lines: bool,
    /// Whether the program changed a file of the machine.
    pub(crate) changed_files: bool,
    /// Words typed inside it count as commands of this container (`docker exec -it`).
    pub(crate) inside: Option<Inside>,
}

/// A nested prompt as far as it can be seen from outside.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Inside {
    pub(crate) container: String,
    /// The line being typed.
    pub(crate) line: String,
    /// The command that runs, and what it printed so far.
    pub(crate) running: Option<(String, Display, Timestamp)>,
}

/// The kind of a program, with its state.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Program {
    Docker {
        process: Box<docker::Process>,
        /// The machine whose daemon it asks.
        target: Target,
        /// The version of the API that it speaks, unless it negotiates.
        api: Option<api::ApiVersion>,
        calls: BTreeMap<docker::Call, CallId>,
    },
    /// Waits for the session it opened, on another machine (`ssh`) or on its own (`bash`).
    Shell {
        host: String,
    },
    Watch(Box<Watch>),
    Nano(Box<Nano>),
    Host(host::Program),
    /// All output is there; the program's exit is on the way.
    Over,
}

/// Where a client's requests go.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    Machine(Machine),
    /// Nobody listens there.
    Nobody,
    /// The address, and why it leads nowhere.
    Unreached(String, docker::Unreached),
}

/// `watch`
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Watch {
    pub(crate) command: String,
    pub(crate) every_us: u64,
    pub(crate) title: bool,
    /// The session that runs the command now.
    pub(crate) session: Option<u32>,
    pub(crate) shown: Display,
}

/// Why a terminal reads: for the program with this ticket.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reading {
    pub(crate) session: u32,
    pub(crate) ticket: sh::Ticket,
    pub(crate) echo: bool,
}

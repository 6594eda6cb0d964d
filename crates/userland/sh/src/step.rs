//! What a shell is given and what it asks for: the same shape as the docker client's
//! `process`, with tickets, because the members of a pipeline ask side by side.

use api::{Note, Timestamp};
use os::net::{NetAnswer, NetRequest};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

use os::{FileAnswer, FileAsk};

/// Numbers an outstanding question or a program run by the host, unique within one shell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Ticket(pub u32);

/// The input with which a shell goes on. Each one also carries the present instant.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    /// The first resumption.
    Start,
    /// One whole text to run, at the prompt of an interactive shell ([`super::Mode::Lines`]).
    Line(String),
    /// The answer to a [`Step::Ask`].
    Answer(Ticket, Answer),
    /// Something a program run by the host did.
    Child(Ticket, Child),
    /// Bytes for the shell's standard input, asked for by nobody.
    Stdin(Vec<u8>),
    /// Standard input ended.
    Eof,
    /// Ctrl+C: reaches every program of the foreground job.
    Interrupt,
    /// A signal that the shell has a trap for.
    Signal(i32),
    /// The reader of the shell's standard output is gone.
    BrokenPipe,
    /// The power is gone, or the container is killed: forget everything that runs.
    Kill,
}

/// An answer of the host.
#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    /// A [`Ask::Sleep`] is over.
    Timer,
    /// About files.
    File(FileAnswer),
    /// About the network.
    Net(NetAnswer),
    /// About the machine or container.
    Facts(Box<Facts>),
}

/// News of a program that the host runs ([`Step::Exec`]).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Child {
    /// The host knows no such program either.
    NotFound,
    /// The host runs as many as it can.
    NoRoom,
    /// It reads its standard input; others leave that to the programs after them.
    Reads,
    /// Bytes on its standard output.
    Out(Vec<u8>),
    /// Bytes on its standard error.
    Err(Vec<u8>),
    /// A note of the lab about it.
    Note(Note),
    /// The program ended with this status.
    Exit(i32),
}

/// A shell's wish. Its host carries them out in order.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "the host takes each at once, and keeps none")]
pub enum Step {
    /// A question; its answer comes as [`Input::Answer`].
    Ask(Ticket, Ask),
    /// No further interest in a question or a timer.
    Cancel(Ticket),
    /// Bytes for standard output.
    Out(Vec<u8>),
    /// Bytes for standard error.
    Err(Vec<u8>),
    /// A note of the lab. It goes past every pipe and redirection.
    Note(Note),
    /// A program the shell does not have itself.
    Exec(Ticket, Box<Exec>),
    /// Bytes for the standard input of a program whose input is a pipe or a file.
    Feed(Ticket, Vec<u8>),
    /// The program's input ended.
    FeedEof(Ticket),
    /// Ctrl+C for a program.
    Interrupt(Ticket),
    /// A program's time is over, or its job is ended: SIGTERM.
    Terminate(Ticket),
    /// Nobody reads a program's standard output any more.
    BrokenPipe(Ticket),
    /// A command of the shell's own ended (not those of [`Step::Exec`], which the host sees).
    Ran(Box<Ran>),
    /// `clear`: an empty screen. Terminals only.
    Clear,
    /// Interactive: the foreground work of the last [`Input::Line`] ended with this status.
    Idle(i32),
    /// The shell ended.
    Exit(i32),
}

/// `sleep infinity`: nothing is scheduled for it, or time would have a next event after all.
pub const FOREVER: u64 = u64::MAX;

/// Questions.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(clippy::large_enum_variant, reason = "the host takes each at once, and keeps none")]
pub enum Ask {
    /// Answered by [`Answer::Timer`] after so many microseconds of simulated time, or never
    /// ([`FOREVER`]).
    Sleep(u64),
    /// Answered by [`super::place::serve`] on the host's file tree.
    File(FileAsk),
    /// Answered by whoever knows the network.
    Net(NetRequest),
    /// The shell's user, machine and addresses.
    Facts,
}

/// A program to be run by the host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exec {
    /// Words after expansion; the first is the program.
    pub argv: Vec<String>,
    /// Exported variables.
    pub vars: BTreeMap<String, String>,
    /// Working directory.
    pub cwd: String,
    /// The seed of a shell that it starts, if this one has a seed.
    pub seed: Option<u64>,
    /// Whose program it is.
    pub user: os::users::User,
    /// Standard input is the shell's own; otherwise it is fed by [`Step::Feed`].
    pub inherits_stdin: bool,
    /// Standard output is the shell's own.
    pub inherits_stdout: bool,
    /// Standard error is the shell's own.
    pub inherits_stderr: bool,
    /// Part of a background job.
    pub background: bool,
    /// `exec`: the shell has nothing to do behind it.
    pub replaces: bool,
    /// It is the last command of `sh -c TEXT`, and no trap or job needs the shell any more.
    pub is_last: bool,
}

/// A command of the shell's own that ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ran {
    /// Words after expansion.
    pub words: Vec<String>,
    /// Exit status.
    pub status: i32,
    /// Its standard output, wherever that went; the first 256 KiB.
    pub stdout: Vec<u8>,
    /// Its standard error.
    pub stderr: Vec<u8>,
    /// The lab's notes about it.
    pub notes: Vec<Note>,
    /// When it started.
    pub started: Timestamp,
    /// Whether the command changed files.
    pub changed_files: bool,
}

/// A network interface with its address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Interface {
    /// `eth0`
    pub name: String,
    /// Its number.
    pub index: u32,
    /// Address with mask length: `192.168.0.13/24`.
    pub cidr: String,
    /// Broadcast address as `ip addr` shows it; empty: none.
    pub broadcast: String,
    /// `02:42:…`
    pub mac: String,
    /// Whether it carries packets.
    pub up: bool,
    /// Bytes that one packet may have.
    pub mtu: u32,
}

/// A program's surroundings, as the program can know them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Facts {
    /// Host name.
    pub hostname: String,
    /// The address that the host name resolves to.
    pub own_address: Option<String>,
    /// In order of their numbers, `lo` among them.
    pub interfaces: Vec<Interface>,
    /// Address and interface of the default route, if there is one.
    pub default_route: Option<(String, String)>,
    /// Microseconds since it was switched on.
    pub uptime_us: u64,
    /// Processes: (pid, user, command line).
    pub processes: Vec<(u32, String, String)>,
    /// Memory in bytes: all, used.
    pub memory: (u64, u64),
    /// Number of processors.
    pub cpus: u32,
    /// Ports something listens on.
    pub listening: Vec<Listener>,
}

/// A port that a program waits at (`ss -tulpn`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listener {
    /// Its number.
    pub port: u16,
    /// `udp`, not `tcp`.
    pub udp: bool,
    /// The one address that it is bound to, unless it takes all.
    pub address: Option<String>,
    /// Process id and name of the program. A port of the kernel's has an empty name.
    pub program: (u32, String),
}

impl Facts {
    /// Where a machine's kernel shows its host name, and takes a new one.
    pub const HOSTNAME_FILE: &str = "/proc/sys/kernel/hostname";

    /// Whether a machine may have this name.
    #[must_use]
    pub fn is_hostname(name: &str) -> bool {
        let is_label = |label: &str| {
            let inner = !label.is_empty() && label.trim_matches('-') == label;
            inner && label.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
        };
        name.len() <= 64 && name.split('.').all(is_label)
    }

    /// The note behind a change of the host name: the map and the network keep the old name.
    #[must_use]
    pub fn old_name_stays() -> Note {
        let instead = api::note!("note.host.old-name");
        api::not_modelled_but(api::note!("note.host.new-name"), instead)
    }
}

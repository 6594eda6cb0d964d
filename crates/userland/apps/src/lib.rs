//! PROGRAMS: what runs inside containers.
//!
//! A program is plain data that is resumed with an [`Input`] and answers with [`Step`]s which its
//! container carries out. Its file in the image says which one it is ([`program`]).
//!
//! | mark | module | programs |
//! |---|---|---|
//! | `tool NAME [GREETING]` | `shell` | `sh`, `bash` and the tools of the crate [`sh`] |
//! | `entry [COMMAND…]`, `says STATUS TEXT` | `small` | an entry script; a text and an end |
//! | `web NAME ABOUT` | `web` | web servers and proxies |
//! | `data NAME ABOUT` | `data` | databases and their clients |
//! | `lang NAME ABOUT` | `lang` | languages, and the apps written in them |
//! | `packages NAME ABOUT` | `packages` | package managers |
//! | `distribution NAME ABOUT` | `distribution` | the registry |
//!
//! What is known of an image beyond its programs stands in its [`profile`].
//!
//! A command is found along `PATH`, and a text with `#!` runs in the lab's shell. A server may
//! reply long after the request came, so a proxy asks its upstream through the same network as
//! `curl`. Redis and SQL travel as web requests with methods of their own. A daemon's push or pull
//! is a row of web requests to the registry.
//!
//! **Invariant:** knows no engine, no container and no network: its files, its askers and the
//! names it prints come in as arguments.
//!
//! # Adding a program
//!
//! - **A server** is a file in its family, a line in that family's `install`, and a variant where
//!   the family starts a program by name, such as `web/front.rs`. An image brings it with `is` in
//!   the engine's `images.txt`.
//! - **An app that needs a database** is a `Software` in `web/hosted/table.rs`, the image's row,
//!   and its facts in `profile/rows/hosted`. Its transcript tries a wrong host, password and
//!   database.
//! - **A command of Redis** is a variant and a row in `data/redis/command.rs`, and rows in
//!   `tests/programs/redis.rs`. Take it out of `other-commands` in `texts.txt`, of the first
//!   comment of `keys.rs`, and of the guide to containers. A new kind of key is also a variant of
//!   `Typed` and of `Stored`, and goes into the tests of `WRONGTYPE` and of saving.

mod address;
mod data;
pub mod distribution;
mod lang;
mod launch;
pub mod packages;
mod passwords;
pub mod profile;
pub mod program;
pub mod routing;
mod shell;
mod small;
mod web;

pub use launch::LaunchError;
pub use passwords::credentials;
pub use web::traefik::version::Version as TraefikVersion;
pub use web::unknown;

use api::{ApiError, Complaint, Digest, Note, Request, Response, Timestamp};
use launch::{Starter, launch};
use os::net::{HttpOutcome, HttpRequest, NetAnswer, NetRequest};
use os::{FileAnswer, FileAsk, FileTree, signal};
use profile::gate::Gate;
use program::{Cx, Program};
use routing::Routing;
use sh::Facts;
use support::{Fnv, Rc};

/// Processes of a container that are shells and servers: a script that calls itself, or a fork
/// bomb, comes to an end. The smallest tools run within their shells and do not count.
const PROCESSES: usize = 100;

/// Programs that may take one another's place at one instant.
const EXECS: u32 = 16;

/// Writes the programs and files of some software into a tree; false if the lab does not have it.
pub fn install(software: &str, version: &str, tree: &mut FileTree) -> bool {
    let families = [web::install, data::install, lang::install, distribution::install];
    families.iter().any(|install| install(software, version, tree))
}

/// Surroundings of a program when it starts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StartContext {
    /// Environment variables in the order `env` prints them.
    pub env: Vec<(String, String)>,
    /// Host name of the container.
    pub hostname: String,
    /// Working directory.
    pub cwd: String,
    /// User name (`root`).
    pub user: String,
    /// Whether it has a terminal.
    pub tty: bool,
    /// Whether its standard input is kept open.
    pub stdin: bool,
    /// Process 1 of its container: signals without a handler do not end it.
    pub pid_one: bool,
    /// Whether its loopback also has `::1`, as it does since Docker 26.
    pub has_ipv6: bool,
    /// The capabilities that root lacks here.
    pub lacking: Vec<profile::Capability>,
    /// What the chance of a shell follows from ([`sh::Options::seed`]).
    pub seed: Option<u64>,
}

impl StartContext {
    /// A variable of the environment; empty if it is not set.
    fn var(&self, name: &str) -> &str {
        self.env.iter().find(|(key, _)| key == name).map_or("", |(_, value)| value)
    }
}

/// The input with which a program goes on.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    /// The first resumption.
    Start,
    /// A [`Step::Sleep`] is over.
    Timer,
    /// Bytes from an attached client.
    Stdin(Vec<u8>),
    /// Standard input ended.
    Eof,
    /// Ctrl+C on its terminal.
    Interrupt,
    /// A signal that it catches ([`Reaction::Catches`]).
    Signal(i32),
    /// The network's answer.
    Net(u64, NetAnswer),
    /// About files.
    File(u64, FileAnswer),
    /// About the container.
    Facts(u64, Box<Facts>),
    /// The answer of the machine's daemon.
    Docker(u64, Box<Result<Response, ApiError>>),
    /// A request to one of its ports, to be answered by [`Step::Reply`] with the same number.
    Request(u64, u16, HttpRequest),
}

/// A program's wish.
#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// Bytes for standard output.
    Out(Vec<u8>),
    /// Bytes for standard error.
    Err(Vec<u8>),
    /// A note of the lab, for those who read either of them.
    Note(Note),
    /// Resume with [`Input::Timer`] after so many microseconds; replaces an earlier one.
    Sleep(u64),
    /// A question to the network; the number comes back with the answer.
    Net(u64, NetRequest),
    /// A question about the container's files.
    File(u64, FileAsk, os::users::User),
    /// The program's user, host name and addresses.
    Facts(u64),
    /// A request to the machine's daemon, through its socket.
    /// The version is the one that the program speaks; with `None` it negotiates.
    Docker(u64, Option<api::ApiVersion>, Box<Request>),
    /// The answer to an [`Input::Request`].
    Reply(u64, HttpOutcome),
    /// Goes on in the background: the starter sees a program that has ended well.
    Detach,
    /// A signal for process 1 of its container.
    Signal(i32),
    /// The end.
    Exit(i32),
}

/// The effect of a signal on a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reaction {
    /// Nothing.
    Ignores,
    /// The program ends with that exit code at once.
    Ends(i32),
    /// The program is interrupted ([`Input::Interrupt`]) and decides itself.
    Interrupted,
    /// The program handles the signal itself ([`Input::Signal`]).
    Catches,
}

/// How far a program is, which tells its initialisation from its users' data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// It does not listen. It may be a server that is starting, or a job.
    Starting,
    /// A server that has nothing to save: it has refused to start, or its memory is empty.
    Blank,
    /// It takes requests.
    Serving,
}

/// Something that a lesson looks for in a data server, without the server's noticing.
#[derive(Clone, Copy, Debug)]
pub struct Wanted<'a> {
    /// A table of postgres or mysql, perhaps with its database and a dot before it, or a key of
    /// redis.
    pub name: &'a str,
    /// The present instant, for keys that expire.
    pub now: Timestamp,
    /// Only the database that another container has used since this instant counts.
    pub used_since: Option<Timestamp>,
}

/// A running program.
#[derive(Clone, Debug, PartialEq)]
pub struct App {
    kind: Kind,
    place: StartContext,
    argv: Vec<String>,
    /// The number of its last question.
    asked: u64,
    gate: Gate,
}

/// The families are shared, so that a copy of a lab does not copy what a server holds in memory.
#[derive(Clone, Debug, PartialEq)]
enum Kind {
    Small(small::Small),
    Shell(Box<shell::Run>),
    Web(Rc<web::Web>),
    Data(Rc<data::Data>),
    Lang(Rc<lang::Lang>),
    Packages(Rc<packages::Packages>),
    Distribution(Rc<distribution::Distribution>),
}

impl Kind {
    fn program(&self) -> &dyn Program {
        match self {
            Self::Small(it) => it,
            Self::Shell(it) => &**it,
            Self::Web(it) => &**it,
            Self::Data(it) => &**it,
            Self::Lang(it) => &**it,
            Self::Packages(it) => &**it,
            Self::Distribution(it) => &**it,
        }
    }

    fn program_mut(&mut self) -> &mut dyn Program {
        match self {
            Self::Small(it) => it,
            Self::Shell(it) => &mut **it,
            Self::Web(it) => own(it),
            Self::Data(it) => own(it),
            Self::Lang(it) => own(it),
            Self::Packages(it) => own(it),
            Self::Distribution(it) => own(it),
        }
    }
}

/// A shared program, to change.
fn own<T: Program + Clone>(shared: &mut Rc<T>) -> &mut dyn Program {
    Rc::<T>::make_mut(shared)
}

impl App {
    const fn new(kind: Kind, place: StartContext, argv: Vec<String>) -> Self {
        Self { kind, place, argv, asked: 0, gate: Gate::NEW }
    }

    /// Starts `argv` among a container's files. Nothing runs before the first [`App::resume`].
    pub fn launch(
        files: &FileTree,
        argv: &[String],
        place: StartContext,
    ) -> Result<Self, LaunchError> {
        launch(files, argv, place, Starter::Runc)
    }

    /// Goes on, in the container's files.
    pub fn resume(&mut self, now: Timestamp, input: Input, files: &mut FileTree) -> Vec<Step> {
        if let Input::Request(number, port, request) = &input
            && self.is_loopback_only(*port)
            && !request.is_to_loopback()
        {
            return vec![Step::Reply(*number, HttpOutcome::Refused)];
        }
        let is_crowded = matches!(&self.kind, Kind::Shell(run) if now < run.crowded_until);
        let mut room = if is_crowded { 0 } else { PROCESSES.saturating_sub(self.processes()) };
        let steps = self.resume_in(now, input, files, &mut room);
        if let (Kind::Shell(run), 0, false) = (&mut self.kind, room, is_crowded) {
            run.crowded_until = Timestamp(now.0 + sh::CROWDED_US);
        }
        steps
    }

    /// False for a program that only says that the lab lacks it.
    fn is_modelled(&self) -> bool {
        !matches!(&self.kind, Kind::Packages(program) if program.is_missing())
    }

    /// Processes that run, this one among them.
    fn processes(&self) -> usize {
        if let Kind::Shell(run) = &self.kind { run.processes() } else { 1 }
    }

    /// The same as a child of another, in a container with `room` for so many processes more.
    fn resume_in(
        &mut self,
        now: Timestamp,
        mut input: Input,
        files: &mut FileTree,
        room: &mut usize,
    ) -> Vec<Step> {
        let mut all = Vec::new();
        for _ in 0..EXECS {
            let Self { kind, place, argv, asked, gate } = self;
            let owner = os::users::User::of_container(files, &place.user).ids();
            let next = files.as_model(owner, |files| {
                let steps = Vec::new();
                let mut cx = Cx { now, argv, place, files, steps, asked, room, next: None };
                gate.resume(kind.program_mut(), &mut cx, input);
                all.append(&mut cx.steps);
                cx.next
            });
            let Some((argv, place)) = next else { return all };
            match launch(files, &argv, place, Starter::Shell) {
                Ok(app) => *self = Self { asked: self.asked, ..app },
                Err(error) => {
                    all.extend(self.exec_failed(&error, files));
                    return all;
                }
            }
            input = Input::Start;
        }
        all.extend([Step::Err(b"exec: Argument list too long\n".to_vec()), Step::Exit(126)]);
        all
    }

    /// The end of a script whose `exec` fails, in the words of dash or of busybox.
    fn exec_failed(&self, error: &LaunchError, files: &FileTree) -> [Step; 2] {
        let (name, why, code) = match error {
            LaunchError::NotFound(name) | LaunchError::NoFile(name) => (name, "not found", 127),
            LaunchError::Denied(name) => (name, "Permission denied", 126),
        };
        let at = if files.exists("/bin/bash") { "47: exec" } else { "exec: line 47" };
        let script = self.argv.first().map_or("", String::as_str);
        [Step::Err(format!("{script}: {at}: {name}: {why}\n").into_bytes()), Step::Exit(code)]
    }

    /// The effect of a signal (`SIGTERM`). `SIGKILL` never gets here.
    #[must_use]
    pub fn signal(&self, signal: &str) -> Reaction {
        let number = signal::number(signal).unwrap_or(15);
        let handled = self.kind.program().signal(number);
        handled.unwrap_or_else(|| default_reaction(number, self.place.pid_one))
    }

    /// Command lines of its processes, the first one being its own (`docker top`).
    #[must_use]
    pub fn command_lines(&self) -> Vec<String> {
        self.kind.program().command_lines(&self.argv)
    }

    /// The ports that it listens on.
    #[must_use]
    pub fn ports(&self) -> Vec<u16> {
        if matches!(self.gate, Gate::Open { .. }) {
            self.kind.program().ports()
        } else {
            Vec::new()
        }
    }

    /// Whether it listens on that port.
    #[must_use]
    pub fn listens(&self, port: u16) -> bool {
        matches!(self.gate, Gate::Open { .. }) && self.kind.program().listens(port)
    }

    /// Whether it listens on that port only for its own container.
    #[must_use]
    pub fn is_loopback_only(&self, port: u16) -> bool {
        self.listens(port) && self.kind.program().is_loopback_only(port)
    }

    /// Like [`App::listens`], for a client that connects to `::1`.
    #[must_use]
    pub fn listens_on_ipv6(&self, port: u16) -> bool {
        matches!(self.gate, Gate::Open { refuses_ipv6: false, .. })
            && self.listens(port)
            && self.kind.program().takes_ipv6(port)
    }

    /// How far it is.
    #[must_use]
    pub fn stage(&self) -> Stage {
        match self.gate {
            Gate::At { .. } => Stage::Starting,
            Gate::Failing(_) => Stage::Blank,
            Gate::Open { .. } => self.kind.program().stage(),
        }
    }

    /// Whether the real program may keep files that its model does not write.
    #[must_use]
    pub fn omits_files(&self) -> bool {
        matches!(self.kind, Kind::Lang(_)) || self.kind.program().omits_files()
    }

    /// The megabytes of memory that it cannot run without. A small program names none.
    #[must_use]
    pub fn megabytes(&self) -> u32 {
        self.kind.program().megabytes()
    }

    /// The rows of a table, each on a line with `|` between its cells, or the items of a key.
    #[must_use]
    pub fn data(&self, files: &FileTree, wanted: Wanted<'_>) -> Option<String> {
        self.kind.program().data(files, wanted)
    }

    /// The rules by which it passes requests on, if it is a proxy.
    #[must_use]
    pub fn routings(&self) -> Vec<Routing> {
        self.kind.program().routings()
    }

    /// The one of those rules that takes a request.
    #[must_use]
    pub fn routing(&self, port: u16, request: &HttpRequest) -> Option<Routing> {
        self.kind.program().routing(port, request)
    }

    /// Whether keys of its terminal go to it one by one, Ctrl+C and Ctrl+D among them.
    #[must_use]
    pub fn edits_lines(&self) -> bool {
        self.kind.program().edits_lines()
    }

    /// The text that the program shows again when its terminal gets another size.
    pub fn prompt_again(&self) -> Option<Vec<u8>> {
        if let Kind::Shell(run) = &self.kind { run.prompt_again() } else { None }
    }

    /// The surroundings that the program was started in.
    #[must_use]
    pub fn place(&self) -> &StartContext {
        &self.place
    }
}

/// Signals whose default is to do nothing end nobody; the others end everybody but process 1,
/// for which the kernel drops what it has no handler for.
const fn default_reaction(number: i32, pid_one: bool) -> Reaction {
    match number {
        17 | 18 | 23 | 28 => Reaction::Ignores,
        _ if pid_one => Reaction::Ignores,
        _ => Reaction::Ends(128 + number),
    }
}

/// All that a program has said, once it has ended.
#[derive(Debug, Default)]
pub struct Printed {
    /// Its standard output.
    pub out: String,
    /// Its standard error.
    pub err: String,
    /// The lab's notes about it.
    pub notes: Vec<Note>,
    /// Its exit status.
    pub status: i32,
}

impl Printed {
    /// Adds a line to standard error, or a note of the lab.
    pub fn complain(&mut self, why: Complaint) {
        self.err += &String::from_utf8_lossy(&why.line());
        self.notes.extend(why.note.map(|note| *note));
    }

    fn by(steps: &[Step]) -> Self {
        let mut all = Self { status: 1, ..Self::default() };
        for step in steps {
            if let Step::Out(bytes) | Step::Err(bytes) = step {
                let stream = if matches!(step, Step::Out(_)) { &mut all.out } else { &mut all.err };
                stream.push_str(&String::from_utf8_lossy(bytes));
            } else if let Step::Note(note) = step {
                all.notes.push(note.clone());
            } else if let Step::Exit(code) = step {
                all.status = *code;
            }
        }
        all
    }
}

impl Step {
    /// The steps that put a line on standard error, and the lab's note below it.
    fn complaining(why: Complaint) -> impl Iterator<Item = Self> {
        let line = Some(why.line()).filter(|line| !line.is_empty());
        line.map(Self::Err).into_iter().chain(why.note.map(|note| Self::Note(*note)))
    }
}

/// The first number of a version.
fn major(version: &str) -> u32 {
    version.split('.').next().and_then(|number| number.parse().ok()).unwrap_or(0)
}

/// A digest that stands for `text`: FNV-1a with four different starts, spread by SplitMix64.
#[must_use]
pub fn made_up(text: &str) -> Digest {
    let mut out = [0_u8; 32];
    for (lane, chunk) in out.chunks_mut(8).enumerate() {
        let start = Fnv::new().finish() ^ (lane as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let mut fnv = Fnv::from_state(start);
        fnv.write(text.as_bytes());
        let mut hash = fnv.finish();
        hash = (hash ^ (hash >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        hash = (hash ^ (hash >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        chunk.copy_from_slice(&(hash ^ (hash >> 31)).to_be_bytes());
    }
    Digest(out)
}

//! What runs: threads of a shell (the main one, pipeline members, subshells, background jobs),
//! each a stack of frames.

use super::array::Assignment;
use super::env::{Env, Var};
use super::expand::Substitution;
use super::pipe::Pipe;
use super::step::{Answer, Child, Ticket};
use super::syntax::{Command, List, RedirectKind};
use super::tool::{Flow, Tool};
use api::Timestamp;
use litemap::LiteMap;
use std::collections::{BTreeMap, VecDeque};
use support::Rc;

/// Where one of a command's three streams goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Fd {
    /// The shell's own.
    Stdin,
    /// The shell's own.
    Stdout,
    /// The shell's own.
    Stderr,
    /// Read end of a pipe.
    PipeIn(u32),
    /// Write end of a pipe.
    PipeOut(u32),
    /// Appended to a file, by absolute path.
    File(String),
    /// `/dev/null`, and streams that were closed.
    Null,
}

pub(crate) type Fds = [Fd; 3];

/// The answer that a thread waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Wait {
    /// Nothing: it can go on.
    Ready,
    Answer(Ticket),
    /// Whichever comes first.
    Either(Ticket, Ticket),
    Threads(Vec<u32>),
    Stdin,
    /// A whole line of its input, or the end.
    Line,
    /// Room in a pipe.
    Room(u32),
    /// Something from, or for, a program of the host.
    Child,
}

/// One stack of frames with its environment.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Thread {
    pub(crate) env: Env,
    pub(crate) fds: Fds,
    pub(crate) frames: Vec<Frame>,
    pub(crate) wait: Wait,
    pub(crate) answer: Option<Answer>,
    pub(crate) events: VecDeque<Rc<Child>>,
    /// The background job it belongs to.
    pub(crate) job: Option<u32>,
    /// Ctrl+C came: unwind as soon as the running program has ended.
    pub(crate) interrupted: bool,
}

/// Which words of a command are being expanded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WordGroup {
    /// A simple command, or the redirections of a compound one.
    First,
    /// A compound command's own words.
    Body,
}

/// One thing under way; the top one goes first.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Frame {
    List {
        list: Rc<List>,
        at: u32,
        /// A condition's list never ends the shell under `set -e`.
        condition: bool,
    },
    Item {
        list: Rc<List>,
        item: u32,
        at: u32,
    },
    Negate,
    /// Marks a text that runs inside a command, as for `eval`, `env` or `xargs`.
    Nested,
    /// Ends a `wait` without operands, which succeeds whatever became of the jobs.
    WaitedForAll,
    /// Says how long the pipeline took that began then.
    Timed(Timestamp),
    /// `$?` is again what it was before a trap's action.
    Status(i32),
    /// Members of a pipeline; the last one's status counts.
    Members(Vec<u32>),
    Start {
        command: Rc<Command>,
        stage: WordGroup,
    },
    Expand(Box<Expansion>),
    Open(Box<Opening>),
    /// Gives back the streams as they were.
    Restore(Fds),
    For {
        name: String,
        words: VecDeque<String>,
        body: Rc<List>,
    },
    While {
        command: Rc<Command>,
        testing: bool,
        status: i32,
    },
    If {
        command: Rc<Command>,
        /// The arm whose condition ran.
        arm: u32,
    },
    /// A function or a sourced file.
    Call {
        /// The caller's, if it has others.
        args: Option<Vec<String>>,
        locals: BTreeMap<String, Option<Var>>,
    },
    Run(Box<Run>),
    /// Reads commands from standard input.
    Reader {
        text: String,
        prompt: bool,
    },
    /// The file of a `<( )` is needed for as long as this is there.
    Lent(String),
    /// The words for a mistake in a script, whose earlier lines run first.
    Mistake(api::Complaint),
    /// The command above runs behind `sudo` or `su`.
    Sudo(Box<Caller>),
    /// The end of `fg`.
    Foreground(u32),
}

/// What a shell had before `sudo`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Caller {
    pub(crate) vars: LiteMap<String, Var>,
    pub(crate) user: os::users::User,
    pub(crate) cwd: String,
}

impl Caller {
    pub(crate) fn give_back(self, env: &mut Env) {
        (env.vars, env.user, env.cwd) = (self.vars, self.user, self.cwd);
    }
}

/// Command substitutions under way, then patterns.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Expansion {
    pub(crate) command: Rc<Command>,
    pub(crate) stage: WordGroup,
    /// The first one may be running.
    pub(crate) lists: VecDeque<Substitution>,
    pub(crate) outputs: VecDeque<String>,
    /// The thread that runs one, and the pipe it writes to.
    pub(crate) running: Option<(u32, u32)>,
    /// The host is making a file of the last output.
    pub(crate) lending: bool,
    /// Status of the last one.
    pub(crate) status: Option<i32>,
    /// The expanded command, with patterns still to be looked up.
    pub(crate) ready: Option<Prepared>,
}

/// A command with its words expanded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Prepared {
    /// Fields and, where they are patterns, what to look up.
    pub(crate) argv: Vec<(String, Option<String>)>,
    pub(crate) assigns: Vec<Assignment>,
    pub(crate) declared: Vec<Assignment>,
    pub(crate) redirects: Vec<(Option<u8>, RedirectKind, String)>,
}

/// Redirections being opened.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Opening {
    pub(crate) command: Rc<Command>,
    pub(crate) argv: Vec<String>,
    pub(crate) assigns: Vec<Assignment>,
    pub(crate) declared: Vec<Assignment>,
    pub(crate) redirects: VecDeque<(Option<u8>, RedirectKind, String)>,
    pub(crate) fds: Fds,
    /// Waiting for the file of the first one.
    pub(crate) asked: bool,
    /// Status of the last command substitution.
    pub(crate) status: Option<i32>,
}

/// A program.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Run {
    pub(crate) words: Vec<String>,
    /// The lists of `declare a=(…)`.
    pub(crate) declared: Vec<Assignment>,
    pub(crate) prog: Prog,
    pub(crate) fds: Fds,
    pub(crate) started: Timestamp,
    /// Written, not yet taken: (1 or 2, bytes).
    pub(crate) pending: VecDeque<(u8, Pipe)>,
    /// The next step once `pending` is taken.
    pub(crate) next: Next,
    pub(crate) stdout: Vec<u8>,
    pub(crate) stderr: Vec<u8>,
    /// The lab's notes about it, and how many of them the host has got.
    pub(crate) notes: (Vec<api::Note>, usize),
    pub(crate) changed: bool,
    /// Variables as they were before `NAME=value` of this command.
    pub(crate) restore: Vec<(String, Option<Var>)>,
    /// A write to a file is under way.
    pub(crate) writing: bool,
    /// Called by its path: a program, though the shell has a command of that name.
    pub(crate) process: bool,
    /// How many of its words were taken for its name: `sudo nohup x` has three.
    pub(crate) prefixes: u32,
    /// Behind `timeout`: what wakes the shell when its time is over, none once it was.
    pub(crate) limit: Option<Limit>,
}

/// How `timeout` stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Limit {
    Runs(Ticket),
    Over,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Prog {
    /// The millisecond that starting costs.
    Starting,
    Tool(Box<Tool>),
    Child {
        ticket: Ticket,
        /// Nothing is to be fed: it does not read, its input is the shell's own, or that has ended.
        fed: bool,
        /// The writer was told that its reader is gone.
        broken: bool,
    },
}

/// A program's next wish once its output is taken.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "it is only returned, and never kept")]
pub(crate) enum Next {
    Flow(Flow),
    Events,
}

/// A background job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Job {
    pub(crate) number: u32,
    pub(crate) thread: u32,
    /// The thread that started it, and alone may wait for it.
    pub(crate) parent: u32,
    pub(crate) pid: u32,
    pub(crate) text: String,
    /// Its status, once it ended.
    pub(crate) status: Option<i32>,
    /// Ended by the line that still runs: the shell hears of it only after the next prompt.
    pub(crate) killed: bool,
}

impl Frame {
    /// The streams that this frame holds open.
    pub(crate) const fn fds(&self) -> Option<&Fds> {
        match self {
            Self::Run(run) => Some(&run.fds),
            Self::Restore(fds) => Some(fds),
            Self::Open(opening) => Some(&opening.fds),
            Self::List { .. }
            | Self::Item { .. }
            | Self::Negate
            | Self::Nested
            | Self::WaitedForAll
            | Self::Timed(_)
            | Self::Status(_)
            | Self::Members(_)
            | Self::Start { .. }
            | Self::Expand(_)
            | Self::For { .. }
            | Self::While { .. }
            | Self::If { .. }
            | Self::Call { .. }
            | Self::Lent(_)
            | Self::Sudo(_)
            | Self::Mistake(_)
            | Self::Reader { .. }
            | Self::Foreground(_) => None,
        }
    }
}

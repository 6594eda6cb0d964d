//! A running client command as plain data: what it is given, what it asks for.
//!
//! A command is started with [`crate::start`] and resumed with [`Input`]s; each resumption gives
//! the [`Step`]s its host (the shell) carries out in order. It never sees a lab, a clock or a file.

use crate::MessageKind;
use api::{ApiError, Item, Release, Request, Response, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Numbers a command's outstanding requests, chosen by the command, unique within it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Call(pub u32);

/// A command's surroundings when it starts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Env {
    /// The Docker that is installed.
    pub release: Release,
    /// Environment variables (`DOCKER_HOST`, `COLUMNS`, values for `-e NAME`).
    pub vars: BTreeMap<String, String>,
    /// The terminal's width in columns; commands redraw for it.
    pub columns: u32,
    /// Whether standard input is a terminal.
    pub stdin_tty: bool,
    /// Whether standard output is a terminal.
    pub stdout_tty: bool,
    /// Whether standard error is a terminal.
    pub stderr_tty: bool,
    /// The machine's host name.
    pub host: String,
    /// Working directory, for relative paths.
    pub cwd: String,
    /// Names in the order in which the client goes through its maps. Docker's order is one of
    /// chance; here it is the file's, unless a replay knows better.
    pub order: Vec<String>,
    /// The file at [`crate::config_path`], which the client reads before all else; empty if there
    /// is none.
    pub config: Vec<u8>,
}

/// The input with which a command goes on. Each one carries the present instant.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    /// The first resumption.
    Start,
    /// The daemon's final answer to a request.
    Answer(Call, Result<Response, ApiError>),
    /// A piece of a stream opened with [`Step::Follow`].
    Item(Call, Item),
    /// No daemon answers on this machine (docker stopped): the client's "Cannot connect" text.
    NoDaemon(Call),
    /// Nobody could be asked, with the client's text for it ([`crate::unreached`]).
    Unreached(Call, String),
    /// A file read or written for [`Step::ReadFile`] / [`Step::WriteFile`]; the error is the
    /// operating system's text (`no such file or directory`).
    File(Result<Vec<u8>, String>),
    /// Bytes typed or piped in, asked for by nobody: they come as they come.
    Stdin(Vec<u8>),
    /// Standard input ended.
    Eof,
    /// [`Step::Sleep`] is over.
    Timer,
    /// Ctrl+C. May come in any state.
    Interrupt,
    /// SIGTERM, by `timeout` or `kill`. May come in any state.
    Terminate,
    /// The terminal has another width.
    Resize(u32),
    /// The reader of standard output is gone.
    BrokenPipe,
}

/// A command's wish.
#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// One request, one answer.
    Ask(Call, Request),
    /// A request whose stream is followed.
    Follow(Call, Request),
    /// Bytes into an attached stream; no bytes are the end of its input.
    Send(Call, Vec<u8>),
    /// No further interest in a call.
    Cancel(Call),
    /// Contents of a file of the machine; with a `/` at the end the names in a directory.
    ReadFile(String),
    /// Everything in a directory of the machine, as a tar archive; answered like a file.
    /// The second text names it in the archive; without one, only its contents are packed.
    ReadTree(String, String),
    /// New contents of a file of the machine; with a `/` at the end a directory to make.
    WriteFile(String, Vec<u8>),
    /// Wake up with [`Input::Timer`] after so many milliseconds.
    Sleep(u64),
    /// Bytes for standard output.
    Out(Vec<u8>),
    /// Bytes for standard error.
    Err(Vec<u8>),
    /// Terminal only: replace the block of lines this command drew last by these. [`Step::Out`]
    /// and [`Step::Err`] (also without bytes) leave the block as it is: the next one is below.
    Redraw(Vec<String>),
    /// Terminal only: a full screen (`docker stats`, `top`), or back to lines.
    Screen(Option<Vec<String>>),
    /// What a pipe or a file holds for the command, from here on as [`Input::Stdin`].
    ReadInput,
    /// Terminal only: read one line; with `echo` false what is typed stays hidden. The line comes
    /// as [`Input::Stdin`] with its newline.
    ReadLine {
        /// Show what is typed.
        echo: bool,
    },
    /// Terminal only: keys go to the command as bytes (`run -it`, `exec -it`, `attach`).
    Raw(bool),
    /// A note of the lab, which goes to neither stream.
    Note(api::Note),
    /// Flags and keys that were accepted and have no effect, named as they were typed. They are
    /// for a note beside the output, and go to neither stream.
    NoEffect(Vec<api::Words>),
    /// The command cannot go on without these images, which it pulls if the machine lacks them.
    Needs(Vec<String>),
    /// The kind of a sentence that the command writes. It goes to neither stream.
    Kind(MessageKind),
    /// How far a deployment has come. It goes to neither stream.
    Deploy(DeployEvent),
    /// The end.
    Exit(i32),
}

/// What the client knows of a deployment, and a swarm does not keep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DeployEvent {
    /// `stack deploy` has read one of its files, and has not parsed it yet.
    Read {
        /// The stack's name.
        stack: String,
        /// The file.
        file: StackFile,
        /// The client's variables whose names occur in it.
        variables: BTreeMap<String, String>,
    },
    /// A service needs an object that the swarm lacks.
    Missing {
        /// A secret, a config or a network.
        noun: api::Noun,
        /// Its name.
        name: String,
    },
    /// The swarm has accepted all services of the stack.
    Sent,
}

/// A Compose file as `stack deploy` has read it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StackFile {
    /// Its absolute path. Standard input has none.
    pub path: Option<String>,
    /// Its contents.
    pub text: String,
}

/// The surroundings that every resumption hears of beside its input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Now(pub Timestamp);

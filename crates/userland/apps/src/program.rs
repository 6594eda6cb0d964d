//! Programs as files, and what a running program can see and do.
//!
//! A program's file holds a mark: `FAMILY NAME ABOUT`. Copying the file copies the program, so
//! builds, archives and package managers need no list of programs.

use super::profile::Profile;
use super::profile::condition::Situation;
use super::{Input, Reaction, Stage, StartContext, Step, Wanted};
use crate::routing::Routing;
use api::Timestamp;
use os::files::{FileTree, absolute};
use os::net::{HttpOutcome, HttpRequest, NetRequest};

/// The first bytes of a program's file.
const MAGIC: &str = "\x7fELF ";

/// Writes a program into a tree, with the folders above it.
pub fn put(tree: &mut FileTree, path: &str, mark: &str) {
    write(tree, path, &[MAGIC, mark].concat());
    let _set = tree.set_mode(path, 0o755, Timestamp(0));
}

/// Writes a text file of an image, with the folders above it. A file in the way stays.
pub fn write(tree: &mut FileTree, path: &str, text: &str) {
    let at = Timestamp(0);
    let _made = tree.mkdir_all(path.rsplit_once('/').map_or("", |(folder, _)| folder), at);
    let _written = tree.write(path, text.as_bytes().to_vec(), at);
}

/// The mark in a program's file.
pub(crate) fn mark(text: &str) -> Option<&str> {
    text.strip_prefix(MAGIC)
}

/// The first word of a text, and the rest.
pub fn first_word(text: &str) -> (&str, &str) {
    text.split_once(' ').unwrap_or((text, ""))
}

/// A running program of some family.
pub(crate) trait Program {
    /// Goes on. A program ignores the inputs that it did not ask for.
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input);

    /// The row that it must get past before it starts, and its version. A client has none.
    fn profile(&self, _cx: &Cx<'_>) -> Option<(&'static Profile, String)> {
        None
    }

    /// The TCP ports that it listens on.
    fn ports(&self) -> Vec<u16> {
        Vec::new()
    }

    /// Whether it listens on that port.
    fn listens(&self, port: u16) -> bool {
        self.ports().contains(&port)
    }

    /// Whether it listens on that port only for its own container.
    fn is_loopback_only(&self, _port: u16) -> bool {
        false
    }

    /// Whether its own settings open one of its ports to IPv6 too.
    fn takes_ipv6(&self, _port: u16) -> bool {
        true
    }

    /// The memory that it cannot run without. A small program names none.
    fn megabytes(&self) -> u32 {
        0
    }

    fn stage(&self) -> Stage {
        if self.ports().is_empty() { Stage::Starting } else { Stage::Serving }
    }

    /// Whether the real program may keep files that this model does not write.
    fn omits_files(&self) -> bool {
        false
    }

    /// What it holds under a name, if it is a data server.
    fn data(&self, _files: &FileTree, _wanted: Wanted<'_>) -> Option<String> {
        None
    }

    /// The rules by which it passes requests on, if it is a proxy.
    fn routings(&self) -> Vec<Routing> {
        Vec::new()
    }

    /// The one of those rules that takes a request.
    fn routing(&self, _port: u16, _request: &HttpRequest) -> Option<Routing> {
        None
    }

    /// Whether it leaves standard input to the next command of its shell.
    fn ignores_input(&self) -> bool {
        false
    }

    /// The effect of a signal for which it has a handler.
    fn signal(&self, _number: i32) -> Option<Reaction> {
        None
    }

    /// Command lines of its processes, its own first (`docker top`).
    fn command_lines(&self, argv: &[String]) -> Vec<String> {
        vec![argv.join(" ")]
    }

    /// Whether it echoes the keys of its terminal itself (with [`sh::Tty`]), and hears Ctrl+C and
    /// Ctrl+D as keys.
    fn edits_lines(&self) -> bool {
        false
    }
}

/// The handler of most servers: SIGINT, SIGQUIT and SIGTERM end them in order.
pub(crate) const fn ends_in_order(number: i32) -> Option<Reaction> {
    if matches!(number, 2 | 3 | 15) { Some(Reaction::Ends(0)) } else { None }
}

/// The surroundings of a program during one resumption.
pub(crate) struct Cx<'a> {
    pub(crate) now: Timestamp,
    pub(crate) argv: &'a [String],
    pub(crate) place: &'a StartContext,
    /// The container's files with its mounts. A change below a read-only mount is dropped, so a
    /// server asks [`Cx::may_write`] first.
    pub(crate) files: &'a mut FileTree,
    pub(super) steps: Vec<Step>,
    /// The number of the program's last question.
    pub(super) asked: &'a mut u64,
    /// How many more processes the container may have.
    pub(super) room: &'a mut usize,
    /// The program that takes this one's place.
    pub(super) next: Option<(Vec<String>, StartContext)>,
}

impl Cx<'_> {
    /// The words behind the program's name.
    pub(crate) fn args(&self) -> &[String] {
        self.argv.get(1..).unwrap_or_default()
    }

    /// What the conditions of a table look at, for a program of that version.
    pub(crate) fn situation<'a>(&'a self, version: &'a str) -> Situation<'a> {
        let (args, place, files) = (self.args(), self.place, &*self.files);
        Situation { version, args, place, files, made_by: None }
    }

    /// A variable of the environment; empty if it is not set.
    pub(crate) fn env(&self, name: &str) -> &str {
        self.place.var(name)
    }

    /// The text of a file, named from the working directory.
    pub(crate) fn read(&self, path: &str) -> Option<String> {
        let bytes = self.files.read(&absolute(&self.place.cwd, path)).ok()?;
        Some(String::from_utf8_lossy(&bytes).into_owned())
    }

    pub(crate) fn step(&mut self, step: Step) {
        self.steps.push(step);
    }

    pub(crate) fn out(&mut self, text: impl AsRef<str>) {
        self.step(Step::Out(text.as_ref().as_bytes().to_vec()));
    }

    pub(crate) fn err(&mut self, text: impl AsRef<str>) {
        self.step(Step::Err(text.as_ref().as_bytes().to_vec()));
    }

    /// A line for standard error, or a note of the lab.
    pub(crate) fn complain(&mut self, why: impl Into<api::Complaint>) {
        self.steps.extend(Step::complaining(why.into()));
    }

    pub(crate) fn exit(&mut self, code: i32) {
        self.step(Step::Exit(code));
    }

    /// Ends with a text on standard error.
    pub(crate) fn fail(&mut self, code: i32, text: impl AsRef<str>) {
        self.err(text);
        self.exit(code);
    }

    /// Asks for [`Input::Timer`] after so many microseconds, in place of an earlier wish.
    pub(crate) fn sleep(&mut self, us: u64) {
        self.step(Step::Sleep(us));
    }

    /// A number for a question.
    pub(crate) const fn number(&mut self) -> u64 {
        *self.asked += 1;
        *self.asked
    }

    /// Asks the network; [`Input::Net`] brings the number back.
    pub(crate) fn ask(&mut self, request: NetRequest) -> u64 {
        let number = self.number();
        self.step(Step::Net(number, request));
        number
    }

    /// Answers the [`Input::Request`] of that number.
    pub(crate) fn reply(&mut self, number: u64, outcome: HttpOutcome) {
        self.step(Step::Reply(number, outcome));
    }

    /// The program's surroundings for another user, with that user's home.
    pub(crate) fn place_for(&self, user: String) -> StartContext {
        let mut place = StartContext { user, ..self.place.clone() };
        for (_, home) in place.env.iter_mut().filter(|(name, _)| name == "HOME") {
            *home = os::users::home_in_container(self.files, &place.user);
        }
        place
    }

    /// Becomes another program when this resumption is over.
    pub(crate) fn exec(&mut self, argv: Vec<String>) {
        self.next = Some((argv, self.place.clone()));
    }
}

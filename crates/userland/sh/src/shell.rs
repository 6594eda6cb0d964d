//! The shell itself: threads, pipes and jobs, and the loop that lets each go on in turn.

mod fork;
mod interrupt;
mod options;
mod ready;

pub use fork::CROWDED_US;
pub(crate) use fork::{NO_FORK, no_fork};
pub use options::{Mode, Options, invoked};

use super::env::{Call, Env, Kind};
use super::pipe::Pipe;
use super::step::{Answer, Ask, Child, Input, Step, Ticket};
use super::thread::{Fd, Frame, Job, Next, Prog, Thread, Wait};
use super::tool::{Event, Flow};
use crate::{Base, Terminals};
use api::Timestamp;
use litemap::LiteMap;
use os::{Errno, FileAnswer};
use support::Rc;

/// One shell with everything it runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Shell {
    pub(crate) options: Options,
    /// The real system whose programs its host answers for.
    pub(crate) base: Option<Base>,
    pub(crate) terminals: Terminals,
    pub(crate) threads: LiteMap<u32, Thread>,
    /// Statuses of threads that ended and were not yet asked for.
    pub(crate) ended: LiteMap<u32, i32>,
    pub(crate) pipes: LiteMap<u32, Pipe>,
    /// The files of `<( )` that are there now.
    pub(crate) lent: Vec<String>,
    /// The threads of `>( )`, each with its pipe.
    pub(crate) readers: Vec<(u32, u32)>,
    pub(crate) stdin: Pipe,
    pub(crate) stdin_open: bool,
    /// That input is a pipe, which the shell hands on to the programs of its host.
    pub(crate) piped: bool,
    pub(crate) jobs: Vec<Job>,
    /// The job that `fg` waits for.
    pub(crate) foreground: Option<u32>,
    owners: LiteMap<Ticket, u32>,
    /// The notes of open questions about files that only a real machine may have.
    notes_if_missing: LiteMap<Ticket, api::Note>,
    next_id: u32,
    next_pid: u32,
    pub(crate) steps: Vec<Step>,
    pub(crate) now: Timestamp,
    /// Lines typed before, for `history`.
    pub(crate) history: Vec<String>,
    /// A line runs.
    busy: bool,
    /// Since when, or the last one did.
    pub(crate) entered: Timestamp,
    /// Steps made at this instant.
    spent: (Timestamp, u32),
    /// The pause after too many of them.
    resting: Option<Ticket>,
    /// The time that long words have taken, for the next pause.
    owed_us: u64,
    /// Jobs and the line that reached the limit start no process before this instant.
    crowded_until: Timestamp,
    /// The thread whose turn it is could not start a process.
    refused: bool,
    /// Bytes that the screen was given and nobody has had the time to read, at this instant.
    pub(crate) shown: (Timestamp, u64),
    /// `exit` was called.
    pub(crate) exiting: bool,
    done: bool,
}

pub(super) const MAIN: u32 = 0;

/// Steps of all threads at one instant, and the pause after them: loops and recursions that run no
/// program take time too, and Ctrl+C reaches them.
const STEPS: u32 = 1_000;
const STEPS_US: u64 = 8_000;
/// A new process is dearer than a step of one that is there: a real system makes some thousand in
/// a second.
const FORK_STEPS: u32 = 100;
/// So is a question about a file (`while > f; do …`).
const FILE_STEPS: u32 = 10;
/// An expansion of at least so many bytes takes a simulated microsecond for each byte. A loop of
/// such expansions then lets time pass, and the page can draw and take Ctrl+C.
const LONG_WORDS: usize = 32 * 1024;

impl Shell {
    /// A shell that has done nothing yet: resume it with [`Input::Start`].
    #[must_use]
    pub fn new(options: Options) -> Self {
        let mut env = Env {
            kind: options.kind,
            cwd: options.cwd.clone(),
            old_cwd: options.cwd.clone(),
            pid: options.pid,
            user: options.user.clone(),
            dash_has_pipefail: options.dash_has_pipefail,
            // an image made for looking at networks has their real tools
            wget_prefers_ipv6: options.wget_prefers_ipv6,
            busybox: options.kind == Kind::Ash && options.without.contains("dig"),
            random: options.seed.unwrap_or(u64::from(options.pid)),
            seeded: options.seed.is_some(),
            interactive: options.mode == Mode::Lines
                || options.kind == Kind::Bash && options.mode == Mode::Stdin { prompt: true },
            name: if options.kind == Kind::Bash { "bash" } else { "sh" }.into(),
            ..Env::default()
        };
        for (name, value) in &options.vars {
            env.export(name, value.as_str());
        }
        if matches!(options.mode, Mode::Script { .. } | Mode::Stdin { .. }) {
            let depth = env.get("SHLVL").and_then(|level| level.parse().ok()).unwrap_or(0_u32);
            env.export("SHLVL", (depth + 1).to_string());
            env.export("PWD", options.cwd.as_str());
        }
        let main = Thread {
            env,
            fds: [Fd::Stdin, Fd::Stdout, Fd::Stderr],
            frames: Vec::new(),
            wait: Wait::Ready,
            answer: None,
            events: Default::default(),
            job: None,
            interrupted: false,
        };
        Self {
            next_pid: options.pid + 1,
            base: None,
            terminals: Terminals::of(&options),
            options,
            threads: LiteMap::from_iter([(MAIN, main)]),
            ended: LiteMap::new(),
            pipes: LiteMap::new(),
            lent: Vec::new(),
            readers: Vec::new(),
            stdin: Pipe::default(),
            stdin_open: true,
            piped: false,
            jobs: Vec::new(),
            foreground: None,
            owners: LiteMap::new(),
            notes_if_missing: LiteMap::new(),
            next_id: 1,
            steps: Vec::new(),
            now: Timestamp(0),
            history: Vec::new(),
            busy: false,
            entered: Timestamp(0),
            spent: (Timestamp(0), 0),
            crowded_until: Timestamp(0),
            refused: false,
            resting: None,
            owed_us: 0,
            shown: (Timestamp(0), 0),
            exiting: false,
            done: false,
        }
    }

    /// Variables, directory and status of the shell itself.
    #[must_use]
    pub fn env(&self) -> Option<&Env> {
        self.threads.get(&MAIN).map(|thread| &thread.env)
    }

    /// The same, to be changed between two lines.
    pub fn env_mut(&mut self) -> Option<&mut Env> {
        self.threads.get_mut(&MAIN).map(|thread| &mut thread.env)
    }

    /// Says that a script's standard input is a pipe (`… | ssh node2 docker load`). A shell that
    /// reads its commands there keeps them to itself.
    pub const fn set_piped(&mut self) {
        self.piped = matches!(self.options.mode, Mode::Script { .. });
    }

    /// The shell on a system whose programs `which` and `type` then find.
    #[must_use]
    pub const fn on_base(mut self, base: Option<Base>) -> Self {
        self.base = base;
        self
    }

    /// Whether programs that inherit its standard input are fed from a pipe.
    #[must_use]
    pub const fn is_piped(&self) -> bool {
        self.piped
    }

    /// Whether foreground work runs.
    #[must_use]
    pub const fn busy(&self) -> bool {
        self.busy
    }

    /// Whether the shell has ended.
    #[must_use]
    pub const fn is_done(&self) -> bool {
        self.done
    }

    /// Whether a foreground program waits for bytes of the shell's own standard input.
    #[must_use]
    pub fn wants_stdin(&self) -> bool {
        self.stdin.is_empty()
            && self.threads.values().any(|thread| {
                let reads = thread.job.is_none() || thread.job == self.foreground;
                let fd = match thread.frames.last() {
                    Some(Frame::Run(run)) => &run.fds[0],
                    _ => &thread.fds[0],
                };
                reads && *fd == Fd::Stdin && matches!(thread.wait, Wait::Stdin | Wait::Line)
            })
    }

    /// Lines for `history`, oldest first.
    pub fn set_history(&mut self, lines: Vec<String>) {
        self.history = lines;
    }

    /// Sets the terminal's width.
    pub fn set_columns(&mut self, columns: u32) {
        self.options.columns = columns;
    }

    /// Goes on with an input until everything waits again.
    pub fn resume(&mut self, now: Timestamp, input: Input) -> Vec<Step> {
        self.now = now;
        if self.done {
            return Vec::new();
        }
        match input {
            Input::Start => self.start(),
            Input::Line(text) => self.line(&text),
            Input::Answer(ticket, _) if self.resting == Some(ticket) => self.resting = None,
            Input::Answer(ticket, answer) => {
                if let Some(note) = self.notes_if_missing.remove(&ticket)
                    && matches!(answer, Answer::File(FileAnswer::Failed(Errno::NoEnt)))
                {
                    self.steps.push(Step::Note(note));
                }
                if let Some(id) = self.owners.remove(&ticket)
                    && let Some(mut thread) = self.threads.remove(&id)
                {
                    if !self.time_is_over(&mut thread, ticket) {
                        self.hear(&mut thread, ticket, answer);
                    }
                    self.threads.insert(id, thread);
                }
            }
            Input::Child(_, Child::NoRoom) if matches!(self.options.mode, Mode::Script { .. }) => {
                self.end_for_lack_of_room();
            }
            Input::Child(ticket, event) => {
                let owner = self.owners.get(&ticket).copied();
                if matches!(event, Child::Exit(_) | Child::NotFound | Child::NoRoom) {
                    self.owners.remove(&ticket);
                }
                if let Some(thread) = owner.and_then(|id| self.threads.get_mut(&id)) {
                    thread.events.push_back(Rc::new(event));
                }
            }
            Input::Stdin(bytes) => self.stdin.force(&bytes),
            Input::Eof => self.stdin_open = false,
            Input::Interrupt => self.interrupt(),
            Input::Signal(number) => self.caught(number),
            Input::BrokenPipe | Input::Kill => {
                self.done = true;
                self.steps.push(Step::Exit(if input == Input::Kill { 137 } else { 141 }));
            }
        }
        if !self.done {
            self.go_on();
        }
        std::mem::take(&mut self.steps)
    }

    fn start(&mut self) {
        match self.options.mode.clone() {
            Mode::Lines => {}
            Mode::Script { text, name, args, is_file } => {
                if let Some(main) = self.threads.get_mut(&MAIN) {
                    main.env
                        .calls
                        .extend(is_file.then(|| Call { function: None, file: name.clone() }));
                    main.env.name = name;
                    main.env.args = args;
                }
                self.run_text(&text);
            }
            Mode::Stdin { prompt } => {
                if let Some(main) = self.threads.get_mut(&MAIN) {
                    main.frames.push(Frame::Reader { text: String::new(), prompt });
                }
                if prompt {
                    self.steps.push(Step::Err(self.options.greeting.clone().into_bytes()));
                    self.prompt(None);
                }
            }
            Mode::Program(argv) => {
                let words = argv.into_iter().map(super::syntax::Word::quoted).collect();
                let simple = super::syntax::Simple { words, ..Default::default() };
                let command = Rc::new(super::syntax::Command::Simple(simple));
                if let Some(main) = self.threads.get_mut(&MAIN) {
                    let stage = super::thread::WordGroup::First;
                    main.frames.push(Frame::Start { command, stage });
                }
            }
        }
        self.busy = self.options.mode != Mode::Lines;
    }

    /// `PS1` as it is shown now.
    /// `running` is the main thread's environment while that thread is taken out to go on.
    fn prompt_text(&self, running: Option<&Env>) -> String {
        let cwd = running.or(self.env()).map_or("/", |env| match env.cwd() {
            home if env.kind == Kind::Bash && home == env.home() => "~",
            cwd => cwd,
        });
        self.options.prompt.replace("\\w", cwd)
    }

    pub(crate) fn prompt(&mut self, running: Option<&Env>) {
        self.steps.push(Step::Err(self.prompt_text(running).into_bytes()));
    }

    fn line(&mut self, text: &str) {
        // an end of input concerned the line before
        self.stdin_open = true;
        self.busy = true;
        self.entered = self.now;
        self.run_text(text);
    }

    fn run_text(&mut self, text: &str) {
        if let Some(main) = self.threads.get_mut(&MAIN) {
            super::frames::push_script(main, text);
            main.wait = Wait::Ready;
        }
    }

    /// An answer to what a thread waits for; one that it does not wait for means nothing.
    fn hear(&mut self, thread: &mut Thread, ticket: Ticket, answer: Answer) {
        let other = match thread.wait {
            Wait::Answer(wanted) if wanted == ticket => None,
            Wait::Either(a, b) if a == ticket => Some(b),
            Wait::Either(a, b) if b == ticket => Some(a),
            Wait::Ready
            | Wait::Answer(_)
            | Wait::Either(..)
            | Wait::Threads(_)
            | Wait::Stdin
            | Wait::Line
            | Wait::Room(_)
            | Wait::Child => return,
        };
        thread.answer = Some(answer);
        if let Some(other) = other {
            self.forget(other);
        }
    }

    pub(crate) fn new_id(&mut self) -> u32 {
        self.next_id += 1;
        self.next_id
    }

    pub(crate) fn new_pid(&mut self) -> u32 {
        self.next_pid += 1;
        self.next_pid
    }

    /// Whether a question comes from a job in the background.
    #[must_use]
    pub fn asks_in_background(&self, ticket: Ticket) -> bool {
        let thread = self.owners.get(&ticket).and_then(|id| self.threads.get(id));
        thread.is_some_and(|thread| thread.job.is_some() && thread.job != self.foreground)
    }

    /// The user whose rights apply to a question about files. A write to an open descriptor needs
    /// none, and neither does `sudo`'s look at the accounts.
    #[must_use]
    pub fn user_of(&self, ticket: Ticket) -> os::users::User {
        let thread = self.owners.get(&ticket).and_then(|id| self.threads.get(id));
        let needs_none = |frame: &Frame| {
            let Frame::Run(run) = frame else { return false };
            run.writing || matches!(run.prog, Prog::Starting)
        };
        let thread = thread.filter(|thread| !thread.frames.last().is_some_and(needs_none));
        thread.map(|thread| thread.env.user.clone()).unwrap_or_default()
    }

    /// Asks the host something on behalf of a thread.
    pub(crate) fn ask(&mut self, id: u32, thread: &mut Thread, ask: Ask) {
        let ticket = Ticket(self.new_id());
        if let Ask::File(question) = &ask {
            self.spent.1 += FILE_STEPS;
            if let Some(note) = crate::system_files::note_if_missing(question) {
                self.notes_if_missing.insert(ticket, note);
            }
        }
        self.owners.insert(ticket, id);
        thread.wait = Wait::Answer(ticket);
        self.steps.push(Step::Ask(ticket, ask));
    }

    /// The same with a limit in microseconds.
    pub(crate) fn ask_within(&mut self, id: u32, thread: &mut Thread, ask: Ask, us: u64) {
        self.ask(id, thread, ask);
        let first = thread.wait.clone();
        self.ask(id, thread, Ask::Sleep(us));
        if let (Wait::Answer(first), Wait::Answer(limit)) = (first, &thread.wait) {
            thread.wait = Wait::Either(first, *limit);
        }
    }

    /// Notes that words of so many bytes were made.
    pub(crate) fn spend_on_bytes(&mut self, bytes: usize) {
        if bytes >= LONG_WORDS {
            self.owed_us += bytes as u64;
        }
    }

    /// Wakes a thread after so many microseconds, whatever it waits for.
    pub(crate) fn alarm(&mut self, id: u32, us: u64) -> Ticket {
        let ticket = Ticket(self.new_id());
        self.own(ticket, id);
        self.steps.push(Step::Ask(ticket, Ask::Sleep(us)));
        ticket
    }

    /// Stops waiting for the answer to a question.
    pub(crate) fn forget(&mut self, ticket: Ticket) {
        self.owners.remove(&ticket);
        self.notes_if_missing.remove(&ticket);
        self.steps.push(Step::Cancel(ticket));
    }

    pub(crate) fn own(&mut self, ticket: Ticket, id: u32) {
        self.owners.insert(ticket, id);
    }

    /// Lets every thread that can go on do so, in turn, until none can.
    fn go_on(&mut self) {
        while self.resting.is_none() {
            let ready: Vec<u32> =
                self.threads.iter().filter(|(_, t)| self.is_ready(t)).map(|(id, _)| *id).collect();
            if ready.is_empty() {
                break;
            }
            if self.spent.0 != self.now {
                self.spent = (self.now, 0);
            }
            self.spent.1 += u32::try_from(ready.len()).unwrap_or(u32::MAX);
            if self.spent.1 > STEPS || self.owed_us > 0 {
                let ticket = Ticket(self.new_id());
                self.resting = Some(ticket);
                let us = STEPS_US.max(std::mem::take(&mut self.owed_us));
                support::effort::spend(us * u64::from(STEPS) / STEPS_US);
                self.steps.push(Step::Ask(ticket, Ask::Sleep(us)));
                break;
            }
            for id in ready {
                self.turn(id);
            }
        }
        self.take_back_unused();
        self.forget_closed_pipes();
        self.settle();
    }

    /// One thread goes on until it waits or ends.
    fn turn(&mut self, id: u32) {
        let Some(mut thread) = self.threads.remove(&id) else { return };
        if self.is_ready(&thread) {
            thread.wait = Wait::Ready;
            self.refused = false;
            self.step_thread(id, &mut thread);
            if self.refused {
                self.give_up(&mut thread);
            }
        }
        let over = thread.frames.is_empty() && thread.wait == Wait::Ready;
        if over && id != MAIN {
            self.end_thread(id, &thread);
        } else {
            if over {
                thread.wait = Wait::Threads(vec![MAIN]);
                thread.interrupted = false;
            }
            self.threads.insert(id, thread);
        }
    }

    /// After everything waits: has the line, or the shell, ended?
    fn settle(&mut self) {
        let Some(main) = self.threads.get(&MAIN) else { return };
        if !main.frames.is_empty() {
            return;
        }
        let status = main.env.status;
        if self.is_draining() {
            return;
        }
        if self.options.mode != Mode::Lines || self.exiting {
            let last = self.threads.get_mut(&MAIN).and_then(|main| main.env.traps.remove(&0));
            if let Some(action) = last.filter(|action| !action.is_empty()) {
                self.run_text(&format!("{action}\nexit {status}"));
                return self.go_on();
            }
            // behind `exec > >(tee log)` the reader ends only when the shell's streams are closed
            if let Some(main) = self.threads.get_mut(&MAIN) {
                main.fds = [Fd::Null, Fd::Null, Fd::Null];
            }
            if self.is_draining() {
                return self.go_on();
            }
            self.done = true;
            self.steps.push(Step::Exit(status));
            return;
        }
        if self.busy {
            self.busy = false;
            self.foreground = None;
            self.stdin.read();
            self.report_jobs();
            for job in &mut self.jobs {
                job.killed = false;
            }
            self.steps.push(Step::Idle(status));
        }
    }

    /// Background jobs that ended, told before the next prompt as bash does.
    pub(crate) fn report_jobs(&mut self) {
        let is_over = |job: &Job| job.status.is_some() && !job.killed && job.parent == MAIN;
        let mut text = String::new();
        for job in self.jobs.iter().filter(|job| is_over(job)) {
            text += &super::jobs::line(job, super::jobs::mark(&self.jobs, job.number));
        }
        if !text.is_empty() {
            self.steps.push(Step::Err(text.into_bytes()));
        }
        self.jobs.retain(|job| !is_over(job));
    }

    pub(crate) fn exit(&mut self, id: u32, thread: &mut Thread, status: i32) {
        thread.env.status = status;
        // the program behind `exec` may still read the file of a `<( )`
        thread.frames.retain(|frame| matches!(frame, Frame::Lent(_)));
        if id == MAIN {
            self.exiting = true;
        }
    }
}

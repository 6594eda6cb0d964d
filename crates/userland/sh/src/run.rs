//! Programs: how one is started, fed, listened to and ended.

use super::array::Assignment;
use super::builtin::names::is_builtin;
use super::env::{Env, Kind, Var, shown};
use super::frames::{enter_source, push_script, restore, unwind};
use super::pipe::Pipe;
use super::shell::{Mode, NO_FORK, Shell, no_fork};
use super::step::{Answer, Ask, Child, Exec, Ran, Step, Ticket};
use super::thread::{Fd, Fds, Frame, Limit, Next, Prog, Run, Thread, Wait};
use super::tool::{Ctx, Event, Flow, Tool};
use crate::Base;
use api::Complaint;
use os::FileAnswer;
use std::collections::VecDeque;
use support::Rc;

/// Simulated time that starting any program costs, so that no loop is free.
const START_US: u64 = 1_000;
/// The docker client is a large program: no recorded call of it was over before 21 ms, not even one
/// that only complains of its arguments (`f_service_errors.jsonl`). What a daemon takes was
/// measured from the entered line on, so the first command of a line has paid already; loops pay
/// each time.
const CLIENT_START_US: u64 = 20_000;
/// A screen takes so much at once, and then time: nobody reads a million lines, and whoever shows
/// them here would stand still meanwhile.
const SCREEN_BYTES: usize = 32 * 1024;
const SCREEN_US: u64 = 160_000;
/// How much of a program's output is remembered.
const REMEMBERED: usize = 256 * 1024;
/// Most notes about one command.
const MAX_NOTES: usize = 64;

impl Run {
    /// Queues output, and remembers its beginning.
    pub(crate) fn take(&mut self, out: Vec<u8>, err: Vec<u8>) {
        for (stream, bytes) in [(2, err), (1, out)] {
            if bytes.is_empty() {
                continue;
            }
            let memory = if stream == 1 { &mut self.stdout } else { &mut self.stderr };
            let room = REMEMBERED.saturating_sub(memory.len()).min(bytes.len());
            memory.extend(bytes.get(..room).unwrap_or_default());
            self.pending.push_back((stream, Pipe::filled(bytes)));
        }
    }

    /// Queues a line for standard error, and the lab's note about it.
    pub(crate) fn complain(&mut self, why: impl Into<Complaint>) {
        let why = why.into();
        self.take(Vec::new(), why.line());
        self.note(why.note.map(|note| *note));
    }

    /// Queues notes, each once.
    fn note(&mut self, notes: impl IntoIterator<Item = api::Note>) {
        for note in notes {
            if self.notes.0.len() < MAX_NOTES && !self.notes.0.contains(&note) {
                self.notes.0.push(note);
            }
        }
    }
}

/// First words that stand for something else; an alias's own name is not replaced again.
pub(crate) fn alias(env: &Env, mut argv: Vec<String>) -> Vec<String> {
    let Some(text) = argv.first().and_then(|name| env.aliases.get(name)) else { return argv };
    let words: Vec<String> = text.split_whitespace().map(str::to_owned).collect();
    argv.splice(..1, words);
    argv
}

/// Exports the assignments before a command, and gives what is to be restored behind it.
pub(crate) fn export_for_now(
    env: &mut Env,
    assigns: Vec<Assignment>,
) -> Vec<(String, Option<Var>)> {
    let mut kept = Vec::new();
    for assignment in assigns {
        let name = assignment.name.clone();
        kept.push((name.clone(), env.vars.get(&name).cloned()));
        if env.assign(assignment).is_ok() {
            env.vars.entry(name).or_default().exported = true;
        }
    }
    kept.reverse();
    kept
}

impl Shell {
    pub(crate) fn start_run(
        &mut self,
        thread: &mut Thread,
        argv: Vec<String>,
        assigns: Vec<Assignment>,
        declared: Vec<Assignment>,
        fds: Fds,
    ) {
        let kept = export_for_now(&mut thread.env, assigns);
        if thread.env.xtrace {
            let text = format!("+ {}", argv.join(" "));
            self.write_error(thread, text);
        }
        let docker = argv.first().is_some_and(|name| name == "docker");
        let start_us = if docker && self.now != self.entered { CLIENT_START_US } else { START_US };
        thread.frames.push(Frame::Run(Box::new(Run {
            words: argv,
            declared,
            prog: Prog::Starting,
            fds,
            started: self.now,
            pending: VecDeque::new(),
            next: Next::Flow(Flow::Ask(Ask::Sleep(start_us))),
            stdout: Vec::new(),
            stderr: Vec::new(),
            notes: (Vec::new(), 0),
            changed: false,
            restore: kept,
            writing: false,
            process: false,
            prefixes: 0,
            limit: None,
        })));
    }

    /// Lets a program go on until it waits or ends.
    pub(crate) fn run(&mut self, id: u32, thread: &mut Thread, mut run: Box<Run>) {
        loop {
            if !self.flush(id, thread, &mut run) {
                thread.frames.push(Frame::Run(run));
                return;
            }
            let next = match &run.next {
                Next::Events => {
                    if self.child(thread, &mut run) {
                        continue;
                    }
                    thread.wait = Wait::Child;
                    thread.frames.push(Frame::Run(run));
                    return;
                }
                Next::Flow(flow) => flow.clone(),
            };
            match next {
                Flow::Ask(ask) => match thread.answer.take() {
                    Some(answer) => self.answered(id, thread, &mut run, answer),
                    None => {
                        self.ask(id, thread, ask);
                        thread.frames.push(Frame::Run(run));
                        return;
                    }
                },
                Flow::Within { ask, us } => match thread.answer.take() {
                    Some(answer) => self.answered(id, thread, &mut run, answer),
                    None => {
                        self.ask_within(id, thread, ask, us);
                        thread.frames.push(Frame::Run(run));
                        return;
                    }
                },
                Flow::Read | Flow::Line => {
                    let whole_line = next == Flow::Line;
                    match self.read(&run.fds[0], whole_line) {
                        Some(bytes) if bytes.is_empty() => {
                            self.resume_tool(&mut run, &mut thread.env, Event::Eof);
                        }
                        Some(bytes) => {
                            self.resume_tool(&mut run, &mut thread.env, Event::Stdin(bytes));
                        }
                        None => {
                            thread.wait = if whole_line { Wait::Line } else { Wait::Stdin };
                            thread.frames.push(Frame::Run(run));
                            return;
                        }
                    }
                }
                Flow::Exit(status) => {
                    self.finish(thread, *run, status);
                    return;
                }
                Flow::Abort(status) => {
                    self.finish(thread, *run, status);
                    return unwind(thread, status);
                }
                Flow::Clear => {
                    self.steps.push(Step::Clear);
                    run.next = Next::Flow(Flow::Exit(0));
                }
                Flow::Eval(text) => {
                    let fds = run.fds.clone();
                    let words = run.words.clone();
                    self.finish(thread, *run, 0);
                    let name = words.first().filter(|name| *name != ".");
                    if !self.too_deep(thread, name.map_or("source", String::as_str)) {
                        thread.frames.push(Frame::Nested);
                        enter_source(thread, &words);
                        let saved = std::mem::replace(&mut thread.fds, fds);
                        thread.frames.push(Frame::Restore(saved));
                        push_script(thread, &text);
                    }
                    return;
                }
            }
        }
    }

    /// Hands pending output on. False when it has to wait for room.
    fn flush(&mut self, id: u32, thread: &mut Thread, run: &mut Run) -> bool {
        if run.writing {
            run.writing = false;
            if let Some(Answer::File(FileAnswer::Failed(error))) = thread.answer.take() {
                let name = run.words.first().map_or("", String::as_str);
                // the shell's own commands speak with its name before theirs
                let own = super::builtin::NAMES.contains(&name);
                let prefix = if own { thread.env.prefix() } else { String::new() };
                let text = format!("{prefix}{name}: write error: {error}\n").into_bytes();
                run.stderr.extend(&text);
                self.write_now(&run.fds[2].clone(), text);
                if !matches!(run.prog, Prog::Child { .. }) {
                    run.next = Next::Flow(Flow::Exit(1));
                }
            }
        }
        while let Some((stream, mut bytes)) = run.pending.pop_front() {
            let fd = run.fds.get(usize::from(stream)).cloned().unwrap_or(Fd::Null);
            match fd {
                Fd::Stdout if self.options.stdout_tty && bytes.len() > self.room_on_screen() => {
                    let room = self.room_on_screen();
                    let line = bytes.peek(room).iter().rposition(|b| *b == b'\n');
                    let none = if room == SCREEN_BYTES { room } else { 0 };
                    let now = bytes.take(line.map_or(none, |end| end + 1));
                    if !now.is_empty() {
                        self.show(now);
                    }
                    run.pending.push_front((stream, bytes));
                    self.ask(id, thread, Ask::Sleep(SCREEN_US));
                    run.writing = true;
                    return false;
                }
                Fd::Stdout => self.show(bytes.read()),
                Fd::Stderr => self.steps.push(Step::Err(bytes.read())),
                Fd::PipeOut(pipe) if !self.has_readers(pipe) => self.broken_pipe(thread, run),
                Fd::PipeOut(pipe) => {
                    if let Some(queue) = self.pipes.get_mut(&pipe) {
                        queue.write(&mut bytes);
                    }
                    if !bytes.is_empty() {
                        run.pending.push_front((stream, bytes));
                        thread.wait = Wait::Room(pipe);
                        return false;
                    }
                }
                Fd::File(path) => {
                    let bytes = bytes.read();
                    let ask = os::FileAsk::Write { path, bytes, append: true };
                    self.ask(id, thread, Ask::File(ask));
                    run.writing = true;
                    run.changed = true;
                    return false;
                }
                Fd::Stdin | Fd::PipeIn(_) | Fd::Null => {}
            }
        }
        let (notes, told) = &mut run.notes;
        self.steps.extend(notes.iter().skip(*told).cloned().map(Step::Note));
        *told = notes.len();
        true
    }

    /// Bytes that a screen takes now: what it was given earlier has been read meanwhile.
    fn room_on_screen(&mut self) -> usize {
        let (at, shown) = self.shown;
        let read = self.now.since_us(at).min(SCREEN_US) * SCREEN_BYTES as u64 / SCREEN_US;
        let shown = shown.saturating_sub(read);
        self.shown = (self.now, shown);
        SCREEN_BYTES.saturating_sub(usize::try_from(shown).unwrap_or(SCREEN_BYTES))
    }

    fn show(&mut self, bytes: Vec<u8>) {
        self.shown.1 += bytes.len() as u64;
        self.steps.push(Step::Out(bytes));
    }

    fn broken_pipe(&mut self, thread: &mut Thread, run: &mut Run) {
        match &mut run.prog {
            Prog::Child { ticket, broken, .. } => {
                if !*broken {
                    self.steps.push(Step::BrokenPipe(*ticket));
                }
                *broken = true;
            }
            Prog::Starting | Prog::Tool(_) => {
                run.pending.clear();
                run.next = Next::Flow(Flow::Exit(141));
                // a command of the shell's own is no process: the signal ends the loop around it
                let name = run.words.first().map_or("", String::as_str);
                if !run.process && super::builtin::NAMES.contains(&name) {
                    unwind(thread, 141);
                }
            }
        }
    }

    /// Bytes for a program: empty at the end, `None` when it has to wait.
    fn read(&mut self, fd: &Fd, line: bool) -> Option<Vec<u8>> {
        let (open, pipe) = match fd {
            Fd::Stdin => (self.stdin_open, Some(&mut self.stdin)),
            Fd::PipeIn(id) => {
                let open = self.has_writers(*id);
                (open, self.pipes.get_mut(id))
            }
            Fd::Stdout | Fd::Stderr | Fd::PipeOut(_) | Fd::File(_) | Fd::Null => (false, None),
        };
        let Some(pipe) = pipe else { return Some(Vec::new()) };
        if line {
            match pipe.read_line(!open) {
                Some(bytes) => Some(bytes),
                None => (!open).then(Vec::new),
            }
        } else if pipe.is_empty() && open {
            None
        } else {
            Some(pipe.read())
        }
    }

    /// Deals with one event of a program of the host, or feeds it. False when there is nothing.
    fn child(&mut self, thread: &mut Thread, run: &mut Run) -> bool {
        match thread.events.pop_front().map(Rc::unwrap_or_clone) {
            Some(Child::Reads) => {
                if let Prog::Child { fed, .. } = &mut run.prog {
                    *fed = run.fds[0] == Fd::Stdin && !self.piped;
                }
            }
            Some(Child::Out(bytes)) => run.take(bytes, Vec::new()),
            Some(Child::Err(bytes)) => run.take(Vec::new(), bytes),
            Some(Child::Note(note)) => self.steps.push(Step::Note(note)),
            Some(Child::Exit(status)) => run.next = Next::Flow(Flow::Exit(status)),
            Some(Child::NotFound) => {
                let (why, status) = unknown_command(thread, run);
                run.complain(why);
                run.prog = Prog::Starting;
                run.next = Next::Flow(Flow::Exit(status));
            }
            Some(Child::NoRoom) => {
                run.take(Vec::new(), no_fork(&thread.env).into_bytes());
                run.prog = Prog::Starting;
                run.next = Next::Flow(Flow::Exit(NO_FORK));
            }
            None => {
                let Prog::Child { ticket, fed: false, .. } = run.prog else { return false };
                match self.read(&run.fds[0], false) {
                    None => return false,
                    Some(bytes) if bytes.is_empty() => {
                        self.steps.push(Step::FeedEof(ticket));
                        if let Prog::Child { fed, .. } = &mut run.prog {
                            *fed = true;
                        }
                    }
                    Some(bytes) => self.steps.push(Step::Feed(ticket, bytes)),
                }
            }
        }
        true
    }

    fn answered(&mut self, id: u32, thread: &mut Thread, run: &mut Run, answer: Answer) {
        if matches!(run.prog, Prog::Starting) {
            // `sudo` asks for the list of users before its program is known
            thread.answer = matches!(answer, Answer::File(_)).then_some(answer);
            self.find_program(id, thread, run);
        } else {
            self.resume_tool(run, &mut thread.env, Event::Answer(answer));
        }
    }

    /// The starting cost is paid: which program is it?
    fn find_program(&mut self, id: u32, thread: &mut Thread, run: &mut Run) {
        if let Some(flow) = self.builtin(id, thread, run) {
            run.next = Next::Flow(flow);
            return;
        }
        // `command x`: the words may have changed
        let name = run.words.first().cloned().unwrap_or_default();
        let on_machine = self.base == Some(Base::Machine);
        let tool = match name.rsplit_once('/') {
            Some(("/bin" | "/usr/bin", tool)) => Some(tool),
            Some(("/sbin" | "/usr/sbin", tool)) if on_machine && Base::Machine.has(tool) => {
                Some(tool)
            }
            Some(_) | None => None,
        };
        if let (Some(tool), Some(first)) = (tool, run.words.first_mut()) {
            tool.clone_into(first);
            run.process = true;
        }
        if on_machine && matches!(tool, Some("nohup" | "stty" | "su" | "sudo" | "timeout")) {
            return self.find_program(id, thread, run);
        }
        if on_machine && is_beyond_path(&thread.env, &name) {
            let (why, status) = unknown_command(thread, run);
            run.complain(why);
            run.next = Next::Flow(Flow::Exit(status));
            return;
        }
        let name = tool.unwrap_or(&name).to_owned();
        // A machine has its own `ps`, which sees into its containers.
        let is_of_host = on_machine && name == "ps" || self.options.without.contains(&name);
        if !is_of_host && let Some(tool) = Tool::find(&name) {
            run.prog = Prog::Tool(Box::new(tool));
            self.resume_tool(run, &mut thread.env, Event::Start);
            return;
        }
        let ticket = Ticket(self.new_id());
        self.own(ticket, id);
        let inherits_stdin = run.fds[0] == Fd::Stdin;
        run.prog = Prog::Child { ticket, fed: true, broken: false };
        run.next = Next::Events;
        self.steps.push(Step::Exec(
            ticket,
            Box::new(Exec {
                argv: run.words.clone(),
                vars: thread.env.exported(),
                cwd: thread.env.cwd.clone(),
                user: thread.env.user.clone(),
                seed: self.options.seed.map(|seed| sim::digest(&(seed, ticket))),
                inherits_stdin,
                inherits_stdout: run.fds[1] == Fd::Stdout,
                inherits_stderr: run.fds[2] == Fd::Stderr || run.fds[2] == Fd::Stdout,
                background: thread.job.is_some() && thread.job != self.foreground,
                replaces: self.exiting,
                is_last: self.is_at_last_command(id, thread),
            }),
        ));
    }

    /// One resumption of a tool.
    pub(crate) fn resume_tool(&self, run: &mut Run, env: &mut Env, event: Event) {
        let Prog::Tool(tool) = &mut run.prog else { return };
        let mut ctx = Ctx {
            is_of_dash: env.kind == Kind::Dash && !run.process,
            now: self.now,
            env,
            words: &run.words,
            out: Vec::new(),
            err: Vec::new(),
            notes: Vec::new(),
            stdout_tty: self.options.stdout_tty && run.fds[1] == Fd::Stdout,
            stdin_tty: self.options.stdin_tty && run.fds[0] == Fd::Stdin,
            terminals: self.terminals.behind(&run.fds),
            base: self.base,
            columns: self.options.columns,
            history: &self.history,
            lacks: &self.options.without,
            changed: false,
        };
        let flow = tool.resume(&mut ctx, event);
        let Ctx { out, err, notes, changed, .. } = ctx;
        run.changed |= changed;
        run.take(out, err);
        run.note(notes);
        run.next = Next::Flow(flow);
    }

    fn finish(&mut self, thread: &mut Thread, run: Run, status: i32) {
        let status = match run.limit {
            Some(Limit::Over) => 124,
            Some(Limit::Runs(ticket)) => {
                self.forget(ticket);
                status
            }
            None => status,
        };
        thread.env.ended(status);
        restore(&mut thread.env, run.restore);
        if !matches!(run.prog, Prog::Child { .. }) {
            self.steps.push(Step::Ran(Box::new(Ran {
                words: run.words,
                status,
                stdout: run.stdout,
                stderr: run.stderr,
                notes: run.notes.0,
                started: run.started,
                changed_files: run.changed,
            })));
        }
    }

    /// Whether it is one program that ends in order at Ctrl+C, also as process 1.
    #[must_use]
    pub fn hears_interrupt(&self) -> bool {
        let name = match &self.options.mode {
            Mode::Program(words) => words.first().map(String::as_str),
            Mode::Lines | Mode::Script { .. } | Mode::Stdin { .. } => None,
        };
        matches!(name, Some("ping" | "top"))
    }

    /// Whether this is the program of [`Mode::Program`].
    #[must_use]
    pub fn is_program(&self) -> bool {
        matches!(self.options.mode, Mode::Program(_))
    }
}

/// What `time` says; no program here uses the processor.
pub(crate) fn times(us: u64) -> String {
    let ms = us / 1000;
    let (minutes, seconds, ms) = (ms / 60_000, ms / 1000 % 60, ms % 1000);
    format!("\nreal\t{minutes}m{seconds}.{ms:03}s\nuser\t0m0.000s\nsys\t0m0.000s\n")
}

/// The error and the status of a command that neither the shell nor its host has.
fn unknown_command(thread: &Thread, run: &Run) -> (Complaint, i32) {
    let name = run.words.first().map_or("", String::as_str);
    if let Some(Frame::Sudo(_)) = thread.frames.last() {
        return (format!("sudo: {name}: command not found").into(), 1);
    }
    if !run.process && is_builtin(thread.env.kind, name) {
        return (api::not_modelled(run.words.join(" ")).into(), 1);
    }
    (not_found(&thread.env, name).into(), 127)
}

/// Whether a machine has a program only in `/usr/sbin`, which cron and users lack in their `PATH`.
fn is_beyond_path(env: &Env, name: &str) -> bool {
    let has_sbin = |path: &str| path.split(':').any(|it| matches!(it, "/usr/sbin" | "/sbin"));
    // Debian has `ip` in `/bin` too.
    !env.get("PATH").is_none_or(has_sbin)
        && name != "ip"
        && Base::Machine.folder_of(name).is_some_and(|folder| folder.ends_with("sbin"))
}

fn not_found(env: &Env, name: &str) -> String {
    match env.kind {
        Kind::Bash if name.contains('/') => {
            format!("{}{name}: No such file or directory", env.prefix())
        }
        Kind::Bash => format!("{}{}: command not found", env.prefix(), shown(name)),
        Kind::Ash | Kind::Dash => format!("{}{name}: not found", env.prefix()),
    }
}

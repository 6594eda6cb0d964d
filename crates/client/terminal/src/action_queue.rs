//! The queue of actions: shells and programs resumed one after the other until this instant has
//! nothing left to do.

mod around;
mod client;
mod endpoint;
mod jobs;
mod kinds;
mod newer;
mod programs;
mod records;
mod sessions;
mod system;
mod unchecked;
mod watching;

use crate::finished::{Finished, FinishedLine};
use crate::input::Key;
use crate::session::{At, Child, Inside, Program, Session};
use crate::workbench::{Workbench, is_unattended};
use api::Timestamp;
use docker::{Input as In, Step as Do};
use host::binds;
use host::machine::{self, NetAnswer, NetRequest, Way};
use host::nfs::mount::note_on_waiting;
use lab::nfs::RETRY_US;
use lab::{Answer, Fault, HttpOutcome, HttpReply, Machine};

/// One thing to do at this instant.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Action {
    /// Resumes a shell: terminal, session.
    Shell(Machine, u32, sh::Input),
    /// Resumes a program.
    Program(At, In),
    /// A key for a program that reads keys.
    Key(At, Key),
    /// Replaces the block of lines drawn last.
    Draw(At, Vec<String>),
    /// Fills the screen, or gives it back.
    Full(At, Option<Vec<String>>),
    /// The drawing program has ended.
    Settle(Machine),
    /// The end of a program, after everything it wrote.
    End(At, i32),
}

/// The receiver of a timer.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "a desk has a timer or two for each terminal")]
pub(crate) enum Timer {
    /// A question of a shell is answered.
    Shell(At, sh::Answer),
    /// A shell's question about files has waited so many microseconds for an NFS server.
    Files(At, os::FileAsk, u64),
    /// A program has slept.
    Program(At),
    /// A program gets an input that has taken its time.
    Input(At, Box<In>),
    /// A machine that shuts down looks whether its daemon has ended.
    Shutdown { machine: Machine, reboots: bool, latest: api::Timestamp },
    /// A machine that reboots comes up.
    PowerOn(Machine),
}

impl Timer {
    /// The question or the program that waits for it.
    const fn owner(&self) -> Option<&At> {
        match self {
            Self::Shell(at, _) | Self::Files(at, ..) | Self::Program(at) | Self::Input(at, _) => {
                Some(at)
            }
            Self::Shutdown { .. } | Self::PowerOn(_) => None,
        }
    }
}

/// The sender of a web request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Asker {
    /// A tool of a shell; `connect`: only whether something listens.
    Tool { at: At, connect: bool },
    /// The map, from a machine or from outside.
    Map { at: Timestamp, from: Option<Machine> },
    /// The small browser.
    Browser { at: Timestamp },
}

/// How much of a program's output is remembered.
const REMEMBERED: usize = 256 * 1024;

impl Workbench {
    /// Does everything that is due at this instant; true: there was something.
    pub(crate) fn drive(&mut self) -> bool {
        let mut anything = false;
        loop {
            anything |= !self.actions.is_empty();
            while let Some(action) = self.actions.pop_front() {
                self.perform(action);
            }
            let answers = self.lab.take_answers();
            let replies = self.lab.take_replies();
            let calm = answers.is_empty() && replies.is_empty();
            for (id, answer) in answers {
                self.answered(id, answer);
            }
            for (id, reply) in replies {
                self.replied(id, reply);
            }
            if calm && self.actions.is_empty() && !self.look_at_power() && !self.go_ahead() {
                return anything;
            }
            anything = true;
        }
    }

    fn perform(&mut self, action: Action) {
        match action {
            Action::Shell(terminal, session, input) => {
                let now = self.clock_of(terminal);
                let found = self.session_mut(terminal, session);
                let steps = found.map(|s| s.shell.resume(now, input)).unwrap_or_default();
                for step in steps {
                    self.shell_step(terminal, session, step);
                }
            }
            Action::Program(at, input) => self.program(at, input),
            Action::Key(at, key) => self.program_key(at, key),
            Action::Draw(at, lines) => {
                if let Some(terminal) = self.terminals.get_mut(&at.terminal) {
                    terminal.display.redraw(&lines);
                    terminal.sync_block();
                }
            }
            Action::Full(at, lines) => {
                if self.in_background(at) {
                    return;
                }
                if let Some(terminal) = self.terminals.get_mut(&at.terminal) {
                    terminal.full = lines.is_some().then_some((at.session, at.ticket));
                    terminal.view.screen = lines;
                    terminal.touch();
                }
            }
            Action::Settle(terminal) => {
                if let Some(terminal) = self.terminals.get_mut(&terminal) {
                    terminal.display.settle();
                }
            }
            Action::End(at, status) => self.end_child(at, status),
        }
    }

    pub(crate) fn session_mut(&mut self, terminal: Machine, session: u32) -> Option<&mut Session> {
        self.terminals.get_mut(&terminal)?.sessions.get_mut(&session)
    }

    /// Whether a program, or what opened its session, is a background job: that has no screen.
    fn in_background(&self, at: At) -> bool {
        let mut program = Some((at.session, at.ticket));
        while let Some((session, ticket)) = program {
            let Some(session) = self.session(at.terminal, session) else { return false };
            if session.interactive {
                return session.children.get(&ticket).is_some_and(|child| !child.on_terminal);
            }
            program = session.parent;
        }
        false
    }

    pub(crate) fn session(&self, terminal: Machine, session: u32) -> Option<&Session> {
        self.terminals.get(&terminal)?.sessions.get(&session)
    }

    /// Whose program it is.
    pub(crate) fn user_at(&self, at: At) -> os::users::User {
        let child =
            self.session(at.terminal, at.session).and_then(|it| it.children.get(&at.ticket));
        child.map(|child| child.user.clone()).unwrap_or_default()
    }

    pub(crate) fn child_mut(&mut self, at: At) -> Option<&mut Child> {
        self.session_mut(at.terminal, at.session)?.children.get_mut(&at.ticket)
    }

    /// A shell's step.
    fn shell_step(&mut self, terminal: Machine, session: u32, step: sh::Step) {
        use sh::Step;
        let at = |ticket| At { terminal, session, ticket };
        match step {
            Step::Ask(ticket, ask) => self.shell_asks(at(ticket), ask),
            Step::Cancel(ticket) => {
                let gone = at(ticket);
                self.timers.retain(
                    |_, t| !matches!(t, Timer::Shell(a, _) | Timer::Files(a, ..) if *a == gone),
                );
                self.abandon_requests_of(gone);
            }
            Step::Out(bytes) => self.shell_writes(terminal, session, bytes, false),
            Step::Err(bytes) => self.shell_writes(terminal, session, bytes, true),
            Step::Note(note) => self.shell_notes(terminal, session, note),
            Step::Exec(ticket, exec) => self.exec(at(ticket), &exec),
            Step::Feed(ticket, bytes) => {
                self.actions.push_back(Action::Program(at(ticket), In::Stdin(bytes)));
            }
            Step::FeedEof(ticket) => {
                self.actions.push_back(Action::Program(at(ticket), In::Eof));
            }
            Step::Interrupt(ticket) => {
                self.actions.push_back(Action::Program(at(ticket), In::Interrupt));
            }
            Step::Terminate(ticket) => {
                self.actions.push_back(Action::Program(at(ticket), In::Terminate));
            }
            Step::BrokenPipe(ticket) => {
                self.actions.push_back(Action::Program(at(ticket), In::BrokenPipe));
            }
            Step::Ran(_) if is_unattended(terminal) => {}
            Step::Ran(ran) => self.ran(terminal, session, *ran),
            Step::Clear => self.clear(terminal),
            Step::Idle(status) => self.line_ended(terminal, session, status),
            Step::Exit(status) => self.close_session(terminal, session, status),
        }
    }

    pub(crate) fn clear(&mut self, terminal: Machine) {
        if let Some(terminal) = self.terminals.get_mut(&terminal) {
            // An emptied screen misses nothing.
            terminal.view.dropped = 0;
            terminal.view.blocks.clear();
            terminal.display.clear();
            terminal.touch();
        }
    }

    /// Notes things that were accepted and have no effect. The note goes past every shell to the
    /// terminal, so no pipe and no redirection sees it.
    pub(crate) fn note(&mut self, terminal: Machine, things: Vec<impl Into<api::Words>>) {
        let now = self.now();
        if let Some(terminal) = self.terminals.get_mut(&terminal).filter(|_| !things.is_empty()) {
            terminal.note(things.into_iter().map(Into::into).collect(), now);
        }
    }

    fn shell_asks(&mut self, at: At, ask: sh::Ask) {
        let Some(on) = self.session(at.terminal, at.session).map(|s| s.machine) else { return };
        let answer = match ask {
            sh::Ask::Sleep(us) => {
                if us != sh::FOREVER {
                    self.set_timer(us, Timer::Shell(at, sh::Answer::Timer));
                }
                return;
            }
            sh::Ask::File(ask) => return self.ask_files(at, ask, 0),
            sh::Ask::Net(request) => {
                let connect = matches!(request, NetRequest::Connect { .. });
                match machine::ask_net(&mut self.lab, on, &request) {
                    Way::After(us, answer) => {
                        self.set_timer(us, Timer::Shell(at, sh::Answer::Net(answer)));
                    }
                    Way::Request(id) => {
                        // A bare connection has no answer to show.
                        if let Some(occasion) = self.occasion(at).filter(|_| !connect) {
                            self.lab.watch_request(id, occasion);
                        }
                        self.requests.insert(id, Asker::Tool { at, connect });
                    }
                }
                return;
            }
            sh::Ask::Facts => sh::Answer::Facts(Box::new(machine::facts(&self.lab, on))),
        };
        let input = sh::Input::Answer(at.ticket, answer);
        self.actions.push_back(Action::Shell(at.terminal, at.session, input));
    }

    /// Answers a shell's question about files, unless it must wait for an NFS server.
    fn ask_files(&mut self, at: At, ask: os::FileAsk, waited_us: u64) {
        let Some(on) = self.session(at.terminal, at.session).map(|session| session.machine) else {
            return;
        };
        if let Some(server) =
            self.lab.at(on).and_then(|node| node.engine().awaited_server(None, &ask, waited_us))
        {
            if let Some(note) = note_on_waiting(server, waited_us) {
                self.shell_notes(at.terminal, at.session, note);
            }
            return self.set_timer(RETRY_US, Timer::Files(at, ask, waited_us + RETRY_US));
        }
        let now = self.clock_of(at.terminal);
        let session = self.session(at.terminal, at.session);
        let user = session.map(|session| session.shell.user_of(at.ticket)).unwrap_or_default();
        let before = if binds::replaces(&ask) { binds::Snapshot::of(&self.lab, on) } else { None };
        let Some(answer) = self.lab.serve_files_as(on, &ask, &user, now) else { return };
        let reading =
            self.lab.files(on).and_then(|files| sh::note_on_reading(files, &ask, &answer, &user));
        if let Some(note) = before.and_then(|before| before.note(&self.lab)).or(reading) {
            self.shell_notes(at.terminal, at.session, note);
        }
        let input = sh::Input::Answer(at.ticket, sh::Answer::File(answer));
        self.actions.push_back(Action::Shell(at.terminal, at.session, input));
    }

    /// Passes a shell's output on: to the terminal, or to the program that opened the session.
    fn shell_writes(&mut self, terminal: Machine, session: u32, bytes: Vec<u8>, stderr: bool) {
        let now = self.now();
        let Some(open) = self.session(terminal, session) else { return };
        if open.interactive {
            if let Some(terminal) = self.terminals.get_mut(&terminal) {
                terminal.show(&bytes, stderr, now);
            }
            return;
        }
        let Some((outer, ticket)) = open.parent else {
            return self.job_printed(open.machine, session);
        };
        let at = At { terminal, session: outer, ticket };
        match self.child_mut(at).map(|child| &mut child.program) {
            Some(Program::Watch(watch)) => watch.shown.feed(&bytes, stderr),
            Some(_) => self.program_writes(at, bytes, stderr),
            None => {}
        }
    }

    /// Passes a note of the lab on, like [`Self::shell_writes`].
    fn shell_notes(&mut self, terminal: Machine, session: u32, note: api::Note) {
        let now = self.now();
        let Some(open) = self.session(terminal, session) else { return };
        match open.parent.filter(|_| !open.interactive) {
            Some((outer, ticket)) => {
                let at = At { terminal, session: outer, ticket };
                // The screen of `watch` holds only text, and hides the blocks until it ends.
                if let Some(Child { program: Program::Watch(watch), .. }) = self.child_mut(at)
                    && note.lacks().is_some()
                {
                    watch.shown.feed((note.plain() + "\n").as_bytes(), true);
                }
                self.program_notes(at, note);
            }
            None if !is_unattended(terminal) && self.is_repeated(&note) => {}
            None => {
                if let Some(terminal) = self.terminals.get_mut(&terminal) {
                    let source = note.unfetched().and_then(os::github::Source::of_address);
                    terminal.show_note(note, now);
                    if let Some(source) = source {
                        terminal.annotate(now, |block| block.offer.add_source(source));
                    }
                }
            }
        }
    }

    /// Whether a note that a lab shows only once has been shown. If not, it now counts as shown.
    fn is_repeated(&mut self, note: &api::Note) -> bool {
        if self.shown_once.contains(note) {
            return true;
        }
        let once = [api::note!("note.net.localhost"), api::note!("note.sh.password")];
        self.shown_once.extend(once.into_iter().filter(|it| it == note));
        false
    }

    /// A note about a program. It goes through the program's shell, and so keeps its place among
    /// the output.
    pub(crate) fn program_notes(&mut self, at: At, note: api::Note) {
        if let Some(child) = self.child_mut(at) {
            child.display.note(note.clone());
            if let Some(Inside { running: Some((_, display, _)), .. }) = &mut child.inside {
                display.note(note.clone());
            }
        }
        let input = sh::Input::Child(at.ticket, sh::Child::Note(note));
        self.actions.push_back(Action::Shell(at.terminal, at.session, input));
    }

    /// Bytes of a program, on their way to wherever its shell sends them.
    pub(crate) fn program_writes(&mut self, at: At, bytes: Vec<u8>, stderr: bool) {
        if bytes.is_empty() {
            // the end of a drawn block: the next one stands below it
            if let Some(child) = self.child_mut(at) {
                child.display.settle();
            }
            return self.actions.push_back(Action::Settle(at.terminal));
        }
        if let Some(child) = self.child_mut(at) {
            child.display.feed(&bytes, stderr);
            let memory = if stderr { &mut child.stderr } else { &mut child.stdout };
            let room = REMEMBERED.saturating_sub(memory.len()).min(bytes.len());
            memory.extend(bytes.get(..room).unwrap_or_default());
            if let Some(Inside { running: Some((_, display, _)), .. }) = &mut child.inside {
                display.feed(&bytes, stderr);
            }
        }
        let event = if stderr { sh::Child::Err(bytes) } else { sh::Child::Out(bytes) };
        let input = sh::Input::Child(at.ticket, event);
        self.actions.push_back(Action::Shell(at.terminal, at.session, input));
    }

    /// A program has ended, and everything it wrote is on its way.
    fn end_child(&mut self, at: At, status: i32) {
        let nested = self.child_mut(at).and_then(crate::typing::last_nested);
        if let Some(nested) = nested {
            self.nested(at, nested);
        }
        let Some(session) = self.session_mut(at.terminal, at.session) else { return };
        let on = session.machine;
        let Some(child) = session.children.remove(&at.ticket) else { return };
        self.forget_program(at, &child);
        self.actions.push_back(Action::Settle(at.terminal));
        let input = sh::Input::Child(at.ticket, sh::Child::Exit(status));
        self.actions.push_back(Action::Shell(at.terminal, at.session, input));
        if is_unattended(at.terminal) {
            return;
        }
        let stderr = String::from_utf8_lossy(&child.stderr).into_owned();
        self.note_newer_line(at, &child.words, &stderr);
        let canonical = docker::canonical(&child.words).map(|line| line.to_string());
        let changes_state = docker::changes_state(&child.words);
        self.finished_count += 1;
        let (line, typed) = self.line_of(at.terminal, at.session);
        let screen = child.display.text();
        let kinds = if child.kinds.is_empty() { self.kinds_in(&screen) } else { child.kinds };
        let finished = Finished {
            number: self.finished_count,
            machine: self.name(on),
            terminal: self.name(at.terminal),
            line,
            canonical,
            exit: status,
            stdout: String::from_utf8_lossy(&child.stdout).into_owned(),
            stderr,
            screen,
            kinds,
            notes: child.display.notes(),
            typed,
            started: child.started,
            ended: self.now(),
            changes_state,
            changed_files: child.changed_files,
            from_map: false,
            words: child.words,
        };
        if changes_state {
            self.end_deployment(&finished, child.deploying);
        }
        self.finished.push(finished);
    }

    /// Nothing more comes for a program, and the terminal is no longer its own.
    fn forget_program(&mut self, at: At, child: &Child) {
        if let Program::Docker { calls, .. } = &child.program {
            for id in calls.values() {
                if self.calls.remove(id).is_some() {
                    self.lab.cancel(*id);
                }
            }
        }
        self.timers.retain(|_, t| !matches!(t, Timer::Program(a) | Timer::Input(a, _) if *a == at));
        if let Some(terminal) = self.terminals.get_mut(&at.terminal) {
            let me = (at.session, at.ticket);
            if terminal.reading.is_some_and(|r| (r.session, r.ticket) == me) {
                terminal.reading = None;
            }
            if terminal.raw == Some(me) {
                terminal.raw = None;
            }
            if terminal.full == Some(me) {
                terminal.full = None;
                // an editor clears up behind itself; what others drew last stands there still
                for line in terminal.view.screen.take().unwrap_or_default() {
                    terminal.display.feed(format!("{line}\n").as_bytes(), false);
                }
                terminal.sync_block();
            }
        }
    }

    /// The prompt comes back.
    fn line_ended(&mut self, terminal: Machine, session: u32, status: i32) {
        let now = self.now();
        let name = self.name(terminal);
        let Some(open) = self.terminals.get_mut(&terminal) else { return };
        let Some(at) = open.running.iter().rposition(|r| r.session == session) else { return };
        let running = open.running.remove(at);
        open.close_block(Some(status), now);
        let (screen, notes) = (open.display.text(), open.last_notes());
        let machine = self.name(running.machine);
        let line = FinishedLine {
            terminal: name,
            machine,
            line: running.line,
            exit: status,
            screen,
            notes,
            started: running.started,
            ended: now,
        };
        if status != 0 && !running.ran {
            self.refused(&line);
        }
        self.lines.push(line);
        self.abandon_requests_in_containers(terminal);
    }

    pub(crate) fn fire(&mut self, timer: Timer) {
        match timer {
            Timer::Shutdown { machine, reboots, latest } => {
                self.finish_shutdown(machine, reboots, latest)
            }
            Timer::PowerOn(machine) => {
                let name = self.name(machine);
                let _ = self.fault(&Fault::PowerOn(name));
            }
            Timer::Files(at, ..) | Timer::Shell(at, _) | Timer::Program(at) if !self.awake(at) => {
                self.held.push(timer)
            }
            Timer::Files(at, ask, waited_us) => self.ask_files(at, ask, waited_us),
            Timer::Shell(at, answer) => {
                self.report_silent_servers();
                let input = sh::Input::Answer(at.ticket, answer);
                self.actions.push_back(Action::Shell(at.terminal, at.session, input));
            }
            Timer::Input(at, input) => self.actions.push_back(Action::Program(at, *input)),
            Timer::Program(at) => self.actions.push_back(Action::Program(at, In::Timer)),
        }
    }

    /// Tells each tool whose time limit is over that it was connected, which changes curl's error.
    fn report_silent_servers(&mut self) {
        let timed_out = |(id, asker): (&lab::RequestId, &Asker)| match asker {
            Asker::Tool { at, .. } => self.lab.timed_out_after_connecting(*id).then_some(*at),
            Asker::Map { .. } | Asker::Browser { .. } => None,
        };
        for at in Vec::from_iter(self.requests.iter().filter_map(timed_out)) {
            self.abandon_requests_of(at);
            let connected = NetAnswer::Reached { addr: String::new(), name: None, took_us: 0 };
            let input = sh::Input::Answer(at.ticket, sh::Answer::Net(connected));
            self.actions.push_back(Action::Shell(at.terminal, at.session, input));
        }
    }

    fn awake(&self, at: At) -> bool {
        let session = self.session(at.terminal, at.session);
        session.is_none_or(|s| machine::is_awake(&self.lab, s.machine))
    }

    fn answered(&mut self, id: lab::CallId, answer: Answer) {
        let Some((at, call)) = self.calls.get(&id).copied() else { return };
        let input = match answer {
            Answer::Item(item) => In::Item(call, item),
            Answer::Done(result) => {
                self.calls.remove(&id);
                result.iter().for_each(|response| self.remember_tasks(response));
                In::Answer(call, result)
            }
            Answer::NoDaemon => {
                self.calls.remove(&id);
                In::NoDaemon(call)
            }
        };
        self.actions.push_back(Action::Program(at, input));
    }

    fn replied(&mut self, id: lab::RequestId, reply: HttpReply) {
        match self.requests.remove(&id) {
            Some(Asker::Tool { at, connect }) => {
                let mut answer: NetAnswer = machine::net_answer(&reply, connect);
                let is_mesh = reply.path.iter().any(|hop| matches!(hop, lab::Hop::Ingress { .. }));
                if let NetAnswer::Http { response, .. } = &mut answer
                    && is_mesh
                    && reply.host == "localhost"
                {
                    response.notes.push(api::note!("note.net.localhost"));
                }
                let input = sh::Input::Answer(at.ticket, sh::Answer::Net(answer));
                self.actions.push_back(Action::Shell(at.terminal, at.session, input));
            }
            Some(Asker::Map { at, from }) => self.map_request(&reply, None, at, from),
            Some(Asker::Browser { at }) if !self.browsed(id, &reply, at) => return,
            Some(Asker::Browser { .. }) | None => {}
        }
        if reply.outcome != lab::HttpOutcome::Outside {
            self.replies.push((id, reply));
        }
    }
}

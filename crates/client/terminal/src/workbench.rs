//! The workbench: the lab and its terminals, driven by inputs and time.
//!
//! Every act goes the same way: an input or an event of the lab becomes actions in a queue, each
//! resumes one shell or one program, whose steps become further actions, until nothing is left
//! at this instant ([`crate::action_queue`]).

use crate::action_queue::{Action, Asker, Timer};
use crate::block::TerminalView;
use crate::browser::Browser;
use crate::deployments::Deployments;
use crate::finished::{Finished, FinishedLine, MachineFile, WorkbenchEvent};
use crate::input::{InputLog, Key, Logged, WorkbenchInput};
use crate::pending::Pending;
use crate::session::At;
use crate::terminal::Terminal;
use crate::terminals::Terminals;
use api::Timestamp;
use host::cron::MINUTE_US;
use host::machine;
use host::units::Units;
use lab::{CallId, Fault, FaultError, HttpReply, Lab, LabConfig, Machine, Origin, RequestId, View};
use litemap::LiteMap;
use std::collections::{BTreeMap, VecDeque};

/// Terminals beside a machine's first one are counted in steps of this.
pub(crate) const BESIDE: u32 = 1 << 16;

/// The terminals of cron's jobs are counted from here.
pub(crate) const UNATTENDED: u32 = 1 << 31;

/// Whether a terminal is one of cron's, at which nobody sits.
pub(crate) const fn is_unattended(terminal: Machine) -> bool {
    terminal.0 >= UNATTENDED
}

/// The lab, its terminals and what was done in them. It is plain data, to clone and compare.
#[derive(Clone, Debug, PartialEq)]
pub struct Workbench {
    pub(crate) lab: Lab,
    pub(crate) terminals: Terminals,
    pub(crate) actions: VecDeque<Action>,
    pub(crate) timers: BTreeMap<(Timestamp, u64), Timer>,
    /// Timers that came due on a machine that stands still.
    pub(crate) held: Vec<Timer>,
    pub(crate) next_timer: u64,
    pub(crate) calls: LiteMap<CallId, (At, docker::Call)>,
    pub(crate) requests: LiteMap<RequestId, Asker>,
    pub(crate) finished: Vec<Finished>,
    pub(crate) finished_count: u64,
    /// The last kinds of Docker's sentences, each behind its headline ([`Workbench::kinds_in`]).
    pub(crate) heard: Vec<(String, docker::MessageKind)>,
    pub(crate) deployments: Deployments,
    pub(crate) lines: Vec<FinishedLine>,
    pub(crate) events: Vec<WorkbenchEvent>,
    pub(crate) saved: Vec<MachineFile>,
    pub(crate) replies: Vec<(RequestId, HttpReply)>,
    pub(crate) pending: Option<Pending>,
    pub(crate) browser: Browser,
    pub(crate) units: LiteMap<Machine, Units>,
    /// The notes that a lab shows only once, and has shown.
    pub(crate) shown_once: Vec<api::Note>,
    /// When cron next looks at its tables. That is no timer, since it leaves the workbench quiet.
    pub(crate) next_minute: Timestamp,
    log: InputLog,
    /// See [`Workbench::set_client_order`].
    pub(crate) client_order: Vec<String>,
}

impl Workbench {
    /// A fresh lab with a terminal on every machine.
    #[must_use]
    pub fn new(config: LabConfig) -> Self {
        let mut workbench = Self::around(Lab::new(config));
        let machines: Vec<Machine> = workbench.lab.machines().map(|(m, _)| m).collect();
        for machine in machines {
            workbench.add_terminal(machine);
        }
        workbench.drive();
        workbench.refresh_views();
        workbench
    }

    /// A workbench without terminals.
    fn around(lab: Lab) -> Self {
        Self {
            terminals: Terminals::default(),
            actions: VecDeque::new(),
            timers: BTreeMap::new(),
            held: Vec::new(),
            next_timer: 0,
            calls: LiteMap::new(),
            requests: LiteMap::new(),
            finished: Vec::new(),
            finished_count: 0,
            heard: Vec::new(),
            deployments: Deployments::default(),
            lines: Vec::new(),
            events: Vec::new(),
            saved: Vec::new(),
            replies: Vec::new(),
            pending: None,
            browser: Browser::default(),
            units: LiteMap::new(),
            shown_once: Vec::new(),
            next_minute: Timestamp(MINUTE_US),
            log: InputLog { config: lab.config().clone(), inputs: Vec::new() },
            client_order: Vec::new(),
            lab,
        }
    }

    /// A cheap copy for [`Workbench::probe`]: the machines go on, and no terminal or cron does.
    #[must_use]
    pub fn scratch_copy(&self) -> Self {
        Self { next_minute: Timestamp(u64::MAX), ..Self::around(self.lab.scratch_copy()) }
    }

    /// All terminals as new; what runs in one goes on in none.
    fn tidy(&mut self) {
        let machines: Vec<Machine> = self.terminals.keys().copied().collect();
        for machine in machines.into_iter().filter(|it| !is_unattended(*it)) {
            self.close_terminal(machine);
            let Some(terminal) = self.terminals.get_mut(&machine) else { continue };
            let (columns, rows) = (terminal.view.columns, terminal.view.rows);
            let (revision, off) = (terminal.view.revision + 1, terminal.off);
            let at = terminal.machine;
            *terminal = Terminal::new(at);
            terminal.off = off;
            let view = TerminalView { columns, rows, revision, ..TerminalView::default() };
            terminal.view = view;
            if !off {
                self.open_session(machine, at);
            }
        }
    }

    fn add_terminal(&mut self, machine: Machine) {
        self.terminals.insert(machine, Terminal::new(machine));
        self.open_session(machine, machine);
    }

    /// The workbench that a log leads to, at the time of its last input.
    #[must_use]
    pub fn replay(log: &InputLog) -> Self {
        let mut workbench = Self::new(log.config.clone());
        for Logged { at, input } in &log.inputs {
            workbench.advance(at.since_us(workbench.now()));
            workbench.input(input.clone());
        }
        workbench
    }

    /// Takes one act. What it causes at this instant has happened when this returns.
    pub fn input(&mut self, input: WorkbenchInput) {
        self.log.inputs.push(Logged { at: self.now(), input: input.clone() });
        self.noting_pending(input, |workbench, input| {
            workbench.act(input);
            workbench.drive();
            workbench.refresh_views();
        });
    }

    fn act(&mut self, input: WorkbenchInput) {
        match input {
            WorkbenchInput::Key { machine, key } => {
                if let Some(m) = self.seat(&machine) {
                    self.key(m, key);
                }
            }
            WorkbenchInput::Text { machine, text } => {
                if let Some(m) = self.seat(&machine) {
                    self.text(m, &text);
                }
            }
            WorkbenchInput::Line { machine, line } => {
                if let Some(m) = self.seat(&machine) {
                    if let Some(terminal) = self.terminals.get_mut(&m) {
                        terminal.editor.set("");
                    }
                    self.enter(m, line);
                }
            }
            WorkbenchInput::Insert { machine, text } => {
                let m = self.seat(&machine);
                if let Some(terminal) = m.and_then(|m| self.terminals.get_mut(&m)) {
                    terminal.editor.set(&text);
                }
            }
            WorkbenchInput::Edit { machine, edit } => {
                if let Some(m) = self.seat(&machine) {
                    self.edit_line(m, &edit);
                }
            }
            WorkbenchInput::Interrupt { machine } => {
                if let Some(m) = self.seat(&machine) {
                    self.key(m, Key::Ctrl('c'));
                }
            }
            WorkbenchInput::Eof { machine } => {
                if let Some(m) = self.seat(&machine) {
                    self.eof(m);
                }
            }
            WorkbenchInput::Fault(fault) => {
                let _ = self.fault(&fault);
            }
            WorkbenchInput::Request { host, port, path, from } => {
                let from = from.and_then(|name| self.lab.machine(&name));
                let origin = from.map_or(Origin::Outside, Origin::Machine);
                let id = self.lab.request(origin, &host, port, &path);
                let at = self.now();
                self.lab.watch_request(id, lab::request_trace::Occasion::Map(at));
                self.requests.insert(id, Asker::Map { at, from });
            }
            WorkbenchInput::Resize { machine, columns, rows } => {
                if let Some(m) = self.seat(&machine) {
                    self.resize(m, columns, rows);
                }
            }
            WorkbenchInput::Tidy => self.tidy(),
            WorkbenchInput::AddMachine { name } => {
                let machines = self.lab.machines().count();
                if self.lab.machine(&name).is_none() && machines < lab::MAX_MACHINES as usize {
                    let machine = self.lab.add_machine(&name);
                    self.add_terminal(machine);
                }
            }
            WorkbenchInput::PutFile { machine, path, content } => {
                let now = self.now();
                let m = self.lab.machine(&machine);
                if let Some(tree) = m.and_then(|m| self.lab.files_mut(m)) {
                    let dir = path.rsplit_once('/').map_or("", |(dir, _)| dir);
                    // a lesson's own file: where it cannot be put, its checks say so
                    let _ = tree.mkdir_all(dir, now).and_then(|()| tree.write(&path, content, now));
                }
                self.lab.share_folders();
            }
            WorkbenchInput::SaveFile { machine, path, text } => {
                self.save_file(&machine, &path, text)
            }
            WorkbenchInput::Supply(supply) => self.supply(supply),
            WorkbenchInput::Browse(browse) => self.browse(browse),
        }
    }

    /// Lets `us` microseconds of simulated time pass.
    pub fn advance(&mut self, us: u64) {
        let until = Timestamp(self.now().0 + us);
        while self.step(until) {}
    }

    /// Handles exactly one event due at or before `until` and returns true; with none left, time
    /// is `until` and it returns false. For those who look after each event.
    pub fn step(&mut self, until: Timestamp) -> bool {
        let timer = self.timers.first_key_value().map(|((at, _), _)| *at).filter(|at| *at <= until);
        let event = self.lab.next_event().filter(|at| *at <= until);
        let comes_first = |at| at <= until && timer.into_iter().chain(event).all(|it| at < it);
        while comes_first(self.next_minute) {
            // This only moves the clock. A minute without a job is no event.
            self.lab.step(self.next_minute.max(self.now()));
            self.wake_cron();
            if !self.actions.is_empty() {
                self.drive();
                self.refresh_views();
                return true;
            }
        }
        let seen = self.lab.machine_changes();
        let mut fired = false;
        let happened = match (timer, event) {
            (None, None) => {
                self.lab.step(until);
                false
            }
            (Some(at), event) if event.is_none_or(|e| e > at) => {
                // only moves the clock: nothing of the lab is due yet
                self.lab.step(at);
                if let Some((_, timer)) = self.timers.pop_first() {
                    self.fire(timer);
                }
                fired = true;
                true
            }
            _ => self.lab.step(until),
        };
        // most of what happens in a large lab concerns no terminal: no answer, and no machine
        // looks different
        let news = self.lab.has_news() || self.lab.machine_changes() != seen;
        if !fired && !news && self.actions.is_empty() {
            return happened;
        }
        // the terminals hear of the lab only through what `action_queue` passes on
        if self.drive() || fired {
            self.refresh_views();
        }
        happened
    }

    /// When something is next due. cron's jobs are not foreseen.
    #[must_use]
    pub fn next_event(&self) -> Option<Timestamp> {
        let timer = self.timers.first_key_value().map(|((at, _), _)| *at);
        let minute = Some(self.now()).filter(|now| self.next_minute <= *now);
        timer.into_iter().chain(minute).chain(self.lab.next_event()).min()
    }

    /// Nothing is under way but the lab's heartbeats, and no terminal is busy.
    #[must_use]
    pub fn quiet(&self) -> bool {
        self.timers.is_empty() && !self.any_busy() && self.lab.quiet()
    }

    /// Simulated time.
    #[must_use]
    pub fn now(&self) -> Timestamp {
        self.lab.now()
    }

    /// Whether a foreground command runs in the terminal of a machine.
    #[must_use]
    pub fn busy(&self, machine: &str) -> bool {
        let m = self.seat(machine);
        m.and_then(|m| self.terminals.get(&m)).is_some_and(Terminal::busy)
    }

    /// The line under way in the terminal of a machine, as typed, and since when.
    #[must_use]
    pub fn running(&self, machine: &str) -> Option<(&str, Timestamp)> {
        let terminal = self.seat(machine).and_then(|m| self.terminals.get(&m))?;
        let line = terminal.running.last().filter(|_| terminal.busy())?;
        Some((&line.line, line.started))
    }

    /// What stands at the prompt of a machine and is no whole line yet: a quote is open, or the
    /// last line ends in `\`.
    #[must_use]
    pub fn unfinished(&self, machine: &str) -> Option<&str> {
        let terminal = self.seat(machine).and_then(|m| self.terminals.get(&m))?;
        terminal.top().map(|(_, session)| session.more.as_str()).filter(|more| !more.is_empty())
    }

    /// Whether a machine's terminal reads a line that must not be shown, such as a password.
    #[must_use]
    pub fn hides_input(&self, machine: &str) -> bool {
        let terminal = self.seat(machine).and_then(|m| self.terminals.get(&m));
        terminal.and_then(|terminal| terminal.reading).is_some_and(|reading| !reading.echo)
    }

    /// The working directory of a machine's terminal. Behind `ssh` it is the one that was left.
    #[must_use]
    pub fn directory(&self, machine: &str) -> Option<&str> {
        let terminal = self.seat(machine).and_then(|m| self.terminals.get(&m))?;
        let mut sessions = terminal.stack.iter().filter_map(|id| terminal.sessions.get(id));
        let own = sessions.rfind(|session| session.machine == terminal.machine)?;
        Some(own.shell.env()?.cwd())
    }

    /// Whether a foreground command runs in any terminal.
    #[must_use]
    pub fn any_busy(&self) -> bool {
        self.terminals.values().any(Terminal::busy)
    }

    /// Commands that ended since last asked, in order.
    pub fn take_finished(&mut self) -> Vec<Finished> {
        std::mem::take(&mut self.finished)
    }

    /// Lines that ended since last asked, in order.
    pub fn take_lines(&mut self) -> Vec<FinishedLine> {
        std::mem::take(&mut self.lines)
    }

    /// Lab words and notices since last asked.
    pub fn take_events(&mut self) -> Vec<WorkbenchEvent> {
        std::mem::take(&mut self.events)
    }

    /// The files that nano or vi saved since last asked, each once.
    pub fn take_saved(&mut self) -> Vec<MachineFile> {
        std::mem::take(&mut self.saved)
    }

    /// The text of a file, if it exists and is one.
    #[must_use]
    pub fn file_text(&self, file: &MachineFile) -> Option<String> {
        let files = self.lab.files(self.lab.machine(&file.machine)?)?;
        String::from_utf8(files.read(&file.path).ok()?).ok()
    }

    /// The name and the bytes of a tar archive of a running machine's folder. Unlike a zip, it
    /// keeps scripts executable.
    #[must_use]
    pub fn packed(&self, machine: &str, path: &str) -> Option<(String, Vec<u8>)> {
        let name = os::files::parts(path).pop().unwrap_or(machine);
        let runs = self.view().machine(machine).filter(|it| it.powered && !it.frozen)?;
        let members =
            os::tar::members(name, &self.lab.files(runs.machine)?.get(path).ok()?).ok()?;
        Some((format!("{name}.tar"), os::tar::pack(&members)))
    }

    /// Web requests (made on the map or typed) that ended since last asked.
    pub fn take_replies(&mut self) -> Vec<(RequestId, HttpReply)> {
        std::mem::take(&mut self.replies)
    }

    /// Sends a request from outside that is no act: a measurement on a copy of a workbench. Its
    /// reply comes through [`Workbench::take_replies`].
    pub fn probe(&mut self, host: &str, port: u16, request: os::HttpRequest) -> RequestId {
        self.lab.request_with(Origin::Outside, host, port, request)
    }

    /// The lab as a person can see it.
    #[must_use]
    pub fn view(&self) -> &View {
        self.lab.view()
    }

    /// The lab, to look at.
    #[must_use]
    pub fn lab(&self) -> &Lab {
        &self.lab
    }

    /// The terminal of a machine; `None` for an unknown one.
    #[must_use]
    pub fn terminal(&self, machine: &str) -> Option<&TerminalView> {
        let m = self.seat(machine)?;
        self.terminals.get(&m).map(|terminal| &terminal.view)
    }

    /// The output so far of a terminal's running (or last) command, as plain text.
    #[must_use]
    pub fn screen(&self, machine: &str) -> String {
        let m = self.seat(machine);
        m.and_then(|m| self.terminals.get(&m)).map(|t| t.display.text()).unwrap_or_default()
    }

    /// The lab's notes beside [`Self::screen`].
    #[must_use]
    pub fn notes(&self, machine: &str) -> Vec<api::Note> {
        let terminal = self.seat(machine).and_then(|m| self.terminals.get(&m));
        terminal.map(Terminal::last_notes).unwrap_or_default()
    }

    /// All inputs with their times.
    #[must_use]
    pub fn log(&self) -> &InputLog {
        &self.log
    }

    /// Does something to the machines, as part of an act.
    pub(crate) fn fault(&mut self, fault: &Fault) -> Result<(), FaultError> {
        self.lab.fault(fault)
    }

    pub(crate) fn push_event(&mut self, event: WorkbenchEvent) {
        self.events.push(event);
    }

    pub(crate) fn set_timer(&mut self, us: u64, timer: Timer) {
        self.next_timer += 1;
        let at = Timestamp(self.now().0.saturating_add(us));
        self.timers.insert((at, self.next_timer), timer);
    }

    fn resize(&mut self, machine: Machine, columns: u32, rows: u32) {
        let Some(terminal) = self.terminals.get_mut(&machine) else { return };
        terminal.view.columns = columns.clamp(20, 1_000);
        terminal.view.rows = rows.clamp(3, 500);
        terminal.touch();
        let columns = terminal.view.columns;
        for (id, session) in &mut terminal.sessions {
            session.shell.set_columns(columns);
            for ticket in session.children.keys() {
                let at = At { terminal: machine, session: *id, ticket: *ticket };
                self.actions.push_back(Action::Program(at, docker::Input::Resize(columns)));
            }
        }
    }

    /// The terminal of that name.
    pub(crate) fn seat(&self, name: &str) -> Option<Machine> {
        let (machine, place) = name.split_once('#').unwrap_or((name, "1"));
        let place = u32::from(place.parse::<u8>().ok()?.checked_sub(1)?);
        Some(Machine(self.lab.machine(machine)?.0 + BESIDE * place))
    }

    /// Name of a machine, or of a terminal on one.
    pub(crate) fn name(&self, machine: Machine) -> String {
        let name = machine::name_of(&self.lab, Machine(machine.0 % BESIDE));
        match machine.0 / BESIDE {
            0 => name,
            place => format!("{name}#{}", place + 1),
        }
    }
}

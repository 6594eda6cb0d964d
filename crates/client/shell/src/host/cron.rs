//! Debian's cron, and the lab's word `madrugada`, which spares a learner the wait for the night.
//!
//! Jobs run in a terminal that nobody sees, so none of their commands counts as the learner's.
//!
//! **Left out:** other users than root; mail; time zones; that cron's short `PATH` lacks
//! `/usr/sbin`; jobs that were due on a frozen machine.

mod crontab;
mod night;
mod table;

use super::{Start, noted, refused};
use crate::desk::{Desk, UNATTENDED};
use crate::drive::{Action, Timer};
use crate::session::{At, Launch, Program};
use crate::terminal::Terminal;
use crate::world::{self, Machine};
use api::{Note, Timestamp, note};
use night::Wish;
use os::date::Civil;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use table::{Job, Mistake, Schedule};

pub(crate) const MINUTE_US: u64 = 60_000_000;
const DAY_MINUTES: u64 = 24 * 60;
/// `madrugada` looks so often whether its job has ended.
const LOOK_US: u64 = 100_000;
/// No job starts while so many shells of earlier ones have not ended.
const MOST_SHELLS: usize = 64;
/// `crontab -` stops reading here.
pub(crate) const MOST_BYTES: usize = 1 << 16;
const MOST_LOGGED: usize = 200;

const ROOTS_TABLE: &str = "/var/spool/cron/crontabs/root";
/// Debian runs the programs in these folders at these times.
const FOLDERS: [(&str, &str); 4] = [
    ("/etc/cron.hourly", "17 * * * *"),
    ("/etc/cron.daily", "25 6 * * *"),
    ("/etc/cron.weekly", "47 6 * * 7"),
    ("/etc/cron.monthly", "52 6 1 * *"),
];

/// The cron of one machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Cron {
    pub(super) is_stopped: bool,
    log: VecDeque<(Timestamp, Logged)>,
    /// What the lab has remarked on jobs. Nobody would see it otherwise.
    pub(super) notes: Vec<Note>,
    /// How far the clock of its shells is ahead, while a job of a later night runs.
    ahead_us: u64,
}

/// An entry of cron's log, about the job in a session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Logged {
    Started(u32, String),
    Printed(u32),
}

/// `madrugada` while it runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Night {
    /// The jobs to come, each with the time at which it would be due.
    jobs: VecDeque<(Timestamp, Machine, Job)>,
    /// The machine and the session of the job that runs.
    running: Option<(Machine, u32)>,
    /// How much later than the next one this night is.
    ahead_us: u64,
}

const fn terminal_of(on: Machine) -> Machine {
    Machine(UNATTENDED + on.0)
}

impl Desk {
    fn cron_mut(&mut self, on: Machine) -> &mut Cron {
        &mut self.units_mut(on).cron
    }

    /// The time that the shells of a terminal read.
    pub(crate) fn clock_of(&self, terminal: Machine) -> Timestamp {
        let owner = self.units.iter().find(|(on, _)| terminal_of(**on) == terminal);
        self.now().after_us(owner.map_or(0, |(_, units)| units.cron.ahead_us))
    }

    /// A machine's tables, each with its file.
    fn tables(&self, on: Machine) -> Vec<(String, Result<table::Jobs, Mistake>)> {
        let Some(files) = self.lab.files(on) else { return Vec::new() };
        // Debian skips a name with any other character, such as `backup.sh`.
        let is_plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
        let within = |folder: &'static str| {
            let names = files.list(folder).into_iter().flatten();
            names.filter(move |it| it.chars().all(is_plain)).map(move |it| format!("{folder}/{it}"))
        };
        let paths = [ROOTS_TABLE, "/etc/crontab"].map(str::to_owned).into_iter();
        let mut tables = Vec::new();
        for path in paths.chain(within("/etc/cron.d")) {
            let owner = (path == ROOTS_TABLE).then_some("root");
            tables.extend(self.text_of(on, &path).map(|text| (path, table::read(&text, owner))));
        }
        for (folder, times) in FOLDERS {
            let may_run = |path: &String| files.stat(path).is_ok_and(|it| it.mode & 0o111 != 0);
            for path in within(folder).filter(may_run) {
                let jobs = table::read(&format!("{times} root cd / && {path}\n"), None);
                tables.push((path, jobs));
            }
        }
        tables
    }

    /// The jobs of all machines whose cron runs.
    fn scheduled(&self) -> Vec<(Machine, Schedule, Job)> {
        let mut all = Vec::new();
        for (on, _) in self.lab.machines().filter(|(on, _)| self.cron_runs(*on)) {
            let jobs = self.tables(on).into_iter().filter_map(|(_, jobs)| jobs.ok()).flatten();
            all.extend(jobs.map(|(schedule, job)| (on, schedule, job)));
        }
        all
    }

    fn cron_runs(&self, on: Machine) -> bool {
        let is_stopped = self.units.get(&on).is_some_and(|it| it.cron.is_stopped);
        world::is_on(&self.lab, on) && world::is_awake(&self.lab, on) && !is_stopped
    }

    /// Starts the jobs of the minute that has just begun.
    pub(crate) fn wake_cron(&mut self) {
        self.next_minute = Timestamp((self.now().0 / MINUTE_US + 1) * MINUTE_US);
        for (on, schedule, job) in self.scheduled() {
            if schedule.is_due(&Civil::at(self.now())) {
                self.start_job(on, job);
            }
        }
    }

    /// Starts the cron of a machine that has come up, and its `@reboot` jobs.
    pub(super) fn boot_cron(&mut self, on: Machine) {
        self.cron_mut(on).is_stopped = false;
        for (machine, schedule, job) in self.scheduled() {
            if (machine, schedule) == (on, Schedule::Boot) {
                self.start_job(on, job);
            }
        }
    }

    /// Returns the job's session.
    fn start_job(&mut self, on: Machine, Job { command, input, mut vars }: Job) -> Option<u32> {
        let terminal = terminal_of(on);
        match self.terminals.get(&terminal) {
            _ if !self.cron_runs(on) => return None,
            Some(open) if open.sessions.len() >= MOST_SHELLS => {
                self.keep_note(
                    on,
                    api::not_modelled(note!("note.cron.crowded", most = MOST_SHELLS)),
                );
                return None;
            }
            Some(_) => {}
            None => self.terminals.insert(terminal, Terminal::new(on)),
        }
        let usual = [
            ("HOME", "/root"),
            ("LOGNAME", "root"),
            ("PATH", "/usr/bin:/bin"),
            ("SHELL", "/bin/sh"),
        ];
        for (name, value) in usual {
            vars.entry(name.to_owned()).or_insert_with(|| value.to_owned());
        }
        let shell = vars.get("SHELL")?.clone();
        let id =
            self.open_shell(terminal, on, None, Launch::command(&shell, command.clone(), vars));
        self.session_mut(terminal, id)?.shell.set_piped();
        let input = (!input.is_empty()).then(|| sh::Input::Stdin(input.into_bytes()));
        let inputs = input.into_iter().chain([sh::Input::Eof]);
        self.actions.extend(inputs.map(|input| Action::Shell(terminal, id, input)));
        self.log_job(on, Logged::Started(id, command));
        Some(id)
    }

    fn log_job(&mut self, on: Machine, entry: Logged) {
        let now = self.now();
        let log = &mut self.cron_mut(on).log;
        if log.iter().all(|(_, logged)| *logged != entry) {
            log.push_back((now, entry));
            log.drain(..log.len().saturating_sub(MOST_LOGGED));
        }
    }

    fn keep_note(&mut self, on: Machine, note: Note) {
        let notes = &mut self.cron_mut(on).notes;
        if !notes.contains(&note) && notes.len() < MOST_LOGGED {
            notes.push(note);
        }
    }

    /// A job has printed something that it did not redirect.
    pub(crate) fn job_printed(&mut self, on: Machine, session: u32) {
        self.log_job(on, Logged::Printed(session));
    }

    /// Keeps the lab's notes on a job that has ended.
    pub(crate) fn job_ended(&mut self, on: Machine) {
        let notes = self.terminals.get(&terminal_of(on)).map(Terminal::last_notes);
        self.clear(terminal_of(on));
        self.cron_mut(on).ahead_us = 0;
        notes.into_iter().flatten().for_each(|note| self.keep_note(on, note));
    }

    /// The lines of `journalctl -u cron`.
    pub(super) fn cron_journal(&self, on: Machine) -> Vec<(Timestamp, String)> {
        let line = |entry: &Logged| match entry {
            Logged::Started(id, command) => format!("CRON[{}]: (root) CMD ({command})", 1000 + id),
            Logged::Printed(id) => {
                format!("CRON[{}]: (CRON) info (No MTA installed, discarding output)", 1000 + id)
            }
        };
        let log = self.units.get(&on).into_iter().flat_map(|it| &it.cron.log);
        let mut lines: Vec<_> = log.map(|(at, entry)| (*at, line(entry))).collect();
        for (path, jobs) in self.tables(on) {
            let mut say = |text| lines.push((self.now(), format!("cron[205]: {text}")));
            let why = match jobs {
                Ok(_) => continue,
                Err(Mistake::NoLastNewline) => "Missing newline before EOF",
                Err(Mistake::Bad { part, .. }) => {
                    say(format!("Error: bad {part}; while reading {path}"));
                    "Syntax error"
                }
            };
            let name = path.strip_prefix("/etc/cron.d/").unwrap_or_default();
            let name = if path == ROOTS_TABLE { "root".into() } else { format!("*system*{name}") };
            say(format!("({name}) ERROR ({why}, this crontab file will be ignored)"));
        }
        lines
    }

    /// `madrugada` runs each job of the next 24 hours once. Living through those hours would take
    /// a phone minutes, and again at each opening of the work.
    pub(super) fn begin_night(&mut self, at: At, argv: &[String]) -> Start {
        let Some(wish) = Wish::read(&argv[1..]) else {
            return refused(note!("note.cron.usage", word = &argv[0]), 2);
        };
        let first = self.next_minute.after_us(wish.ahead_us);
        let minutes = (0..DAY_MINUTES).map(|minute| first.after_us(minute * MINUTE_US));
        let due = |(on, schedule, job): (Machine, Schedule, Job)| {
            Some((minutes.clone().find(|at| schedule.is_due(&Civil::at(*at)))?, on, job))
        };
        let mut jobs: Vec<_> = wish.choose(self.scheduled()).into_iter().filter_map(due).collect();
        if jobs.is_empty() {
            return noted(note!("note.cron.nothing"));
        }
        jobs.sort_by_key(|(due, ..)| *due);
        self.count_as_change(at);
        let night = Night { jobs: jobs.into(), running: None, ahead_us: wish.ahead_us };
        Start::Sleeps(Program::Night(night), 0)
    }

    /// Starts a night's next job once the last one has ended.
    pub(crate) fn go_on_with_night(&mut self, at: At, mut night: Night) {
        if let Some((on, session)) = night.running {
            if self.session(terminal_of(on), session).is_some() {
                return self.set_timer(LOOK_US, Timer::Program(at));
            }
            for note in std::mem::take(&mut self.cron_mut(on).notes) {
                self.program_notes(at, note);
            }
        }
        let Some((due, on, job)) = night.jobs.pop_front() else {
            self.program_notes(at, note!("note.cron.done"));
            return self.actions.push_back(Action::End(at, 0));
        };
        let (time, machine) = (Civil::at(due).format("%R"), self.name(on));
        let told = note!("note.cron.job", time, machine, command = &job.command);
        night.running = self.start_job(on, job).map(|session| (on, session));
        if night.running.is_some() {
            self.cron_mut(on).ahead_us = night.ahead_us;
            self.program_notes(at, told);
        }
        self.set_program(at, Program::Night(night));
        self.set_timer(LOOK_US, Timer::Program(at));
    }
}

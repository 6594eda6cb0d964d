//! Runs the jobs of cron, at their minute or in a `madrugada`.
//!
//! Jobs run in a terminal that nobody sees, so none of their commands counts as the learner's.

use super::{Action, Timer};
use crate::launch::Start;
use crate::session::{At, Program};
use crate::terminal::Terminal;
use crate::workbench::{UNATTENDED, Workbench};
use api::{Timestamp, note};
use host::cron::{self, Cron, Job, Logged, MINUTE_US, Night, Schedule};
use lab::Machine;
use os::date::Civil;

/// `madrugada` looks so often whether its job has ended.
const LOOK_US: u64 = 100_000;
/// No job starts while so many shells of earlier ones have not ended.
const MAX_SHELLS: usize = 64;

const fn terminal_of(on: Machine) -> Machine {
    Machine(UNATTENDED + on.0)
}

impl Workbench {
    fn cron_mut(&mut self, on: Machine) -> &mut Cron {
        &mut self.units.entry(on).or_default().cron
    }

    fn log_job(&mut self, on: Machine, entry: Logged) {
        let now = self.now();
        self.cron_mut(on).log(now, entry);
    }

    /// The jobs of all machines whose cron runs.
    fn scheduled(&mut self) -> Vec<(Machine, Schedule, Job)> {
        let machines: Vec<Machine> = self.lab.machines().map(|(machine, _)| machine).collect();
        let mut all = Vec::new();
        for on in machines {
            for (schedule, job) in cron::scheduled(&self.system(on)) {
                all.push((on, schedule, job));
            }
        }
        all
    }

    /// The time that the shells of a terminal read.
    pub(crate) fn clock_of(&self, terminal: Machine) -> Timestamp {
        let owner = self.units.iter().find(|(on, _)| terminal_of(**on) == terminal);
        self.now().after_us(owner.map_or(0, |(_, units)| units.cron.ahead_us))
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

    /// Starts the `@reboot` jobs of a machine that has come up.
    pub(super) fn start_boot_jobs(&mut self, on: Machine) {
        for (schedule, job) in cron::scheduled(&self.system(on)) {
            if schedule == Schedule::Boot {
                self.start_job(on, job);
            }
        }
    }

    /// Returns the job's session.
    fn start_job(&mut self, on: Machine, Job { user, command, input, vars }: Job) -> Option<u32> {
        if !cron::cron_runs(&self.system(on)) {
            return None;
        }
        let account = os::users::Account::find(self.lab.files(on)?, &user)?;
        let terminal = terminal_of(on);
        match self.terminals.get(&terminal) {
            Some(open) if open.sessions.len() >= MAX_SHELLS => {
                self.cron_mut(on)
                    .keep_note(api::not_modelled(note!("note.cron.crowded", most = MAX_SHELLS)));
                return None;
            }
            Some(_) => {}
            None => self.terminals.insert(terminal, Terminal::new(on)),
        }
        let id = self.open_shell(terminal, on, None, cron::launch(account, command.clone(), vars));
        self.session_mut(terminal, id)?.shell.set_piped();
        let input = (!input.is_empty()).then(|| sh::Input::Stdin(input.into_bytes()));
        let inputs = input.into_iter().chain([sh::Input::Eof]);
        self.actions.extend(inputs.map(|input| Action::Shell(terminal, id, input)));
        self.log_job(on, Logged::Started { session: id, user, command });
        Some(id)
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
        notes.into_iter().flatten().for_each(|note| self.cron_mut(on).keep_note(note));
    }

    pub(crate) fn begin_night(&mut self, at: At, argv: &[String]) -> Start {
        let start = Night::begin(argv, self.next_minute, self.scheduled());
        if matches!(start, host::Start::Sleeps(..)) {
            self.count_as_change(at);
        }
        start.map(Program::Host)
    }

    /// Starts a night's next job once the last one has ended.
    pub(crate) fn go_on_with_night(&mut self, at: At, mut night: Night) {
        if let Some((on, session)) = night.running {
            if self.session(terminal_of(on), session).is_some() {
                return self.set_timer(LOOK_US, Timer::Program(at));
            }
            for note in self.cron_mut(on).take_notes() {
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
        self.set_program(at, Program::Host(host::Program::Night(night)));
        self.set_timer(LOOK_US, Timer::Program(at));
    }
}

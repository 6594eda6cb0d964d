//! Lends a machine's [`System`] to programs, and does for them what needs a terminal or a timer.

use super::Timer;
use crate::session::{At, Program};
use crate::workbench::{Workbench, is_unattended};
use api::Timestamp;
use host::machine;
use host::nfs::mount::{Attempt, Mounting, go_on_mounting};
use host::system::{Report, System};
use host::units::boot_units;
use lab::nfs::RETRY_US;
use lab::{Fault, Machine};

/// A machine that reboots is off for so long.
const BOOT_US: u64 = 8_000_000;

impl Workbench {
    /// The system for what a machine does by itself. No terminal hears its reports.
    pub(super) fn system(&mut self, on: Machine) -> System<'_> {
        System::new(&mut self.lab, &mut self.units, on, os::users::User::root(), false)
    }

    /// Lets a terminal's program act on its machine, and passes its reports on.
    pub(crate) fn with_system<T>(
        &mut self,
        at: At,
        on: Machine,
        program: impl FnOnce(&mut System<'_>) -> T,
    ) -> T {
        let is_attended = !is_unattended(at.terminal);
        let user = self.user_at(at);
        let mut system = System::new(&mut self.lab, &mut self.units, on, user, is_attended);
        let outcome = program(&mut system);
        for report in system.into_reports() {
            match report {
                Report::Changed => self.count_as_change(at),
                Report::Stderr(text) => self.program_writes(at, text.into_bytes(), true),
                Report::Note(note) => self.program_notes(at, note),
                Report::Ignored(settings) => self.note(at.terminal, settings),
            }
        }
        outcome
    }

    /// Tells the lesson that a program has changed its machine, so that trials run again.
    pub(super) fn count_as_change(&mut self, at: At) {
        if let Some(child) = self.child_mut(at) {
            child.changed_files = true;
        }
    }

    /// Starts the units and the jobs of a machine that has come up.
    pub(super) fn boot(&mut self, on: Machine) {
        boot_units(&mut self.system(on));
        self.start_boot_jobs(on);
    }

    /// Takes the power of a machine that shuts down once its daemon has ended, or at `latest`.
    pub(super) fn finish_shutdown(&mut self, on: Machine, reboots: bool, latest: Timestamp) {
        let is_stopping = self.lab.at(on).is_some_and(|node| node.engine().is_stopping());
        if is_stopping && self.now() < latest {
            self.set_timer(100_000, Timer::Shutdown { machine: on, reboots, latest });
        } else if self.fault(&Fault::PowerOff(machine::name_of(self.lab(), on))).is_ok() && reboots
        {
            self.set_timer(BOOT_US, Timer::PowerOn(on));
        }
    }

    pub(super) fn resume_mount(&mut self, at: At, mounting: Mounting) {
        match self.with_system(at, mounting.on, |system| go_on_mounting(system, mounting)) {
            Attempt::Ended(said) => self.end_with(at, said),
            Attempt::Waits(said, mounting) => {
                self.print(at, said);
                self.set_program(at, Program::Host(host::Program::Mount(mounting)));
                self.set_timer(RETRY_US, Timer::Program(at));
            }
        }
    }
}

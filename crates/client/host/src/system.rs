//! [`System`]: all that cron, SSH, NFS, systemd and their like get of the workbench.
//!
//! A program may look at the whole lab and reach any machine's files. It changes all else on its
//! own machine only. It has no terminal, session or timer, and asks for those with the
//! [`Start`](super::Start) that it returns.

use super::units::Units;
use crate::{binds, machine};
use lab::{Fault, FaultError, Lab, Machine, Ufw, nfs};
use litemap::LiteMap;
use os::files::FileTree;
use os::users::{Account, User};
use os::{Errno, FileAnswer, FileAsk};

/// A machine's operating system, lent to a program for one instant.
pub struct System<'a> {
    lab: &'a mut Lab,
    units: &'a mut LiteMap<Machine, Units>,
    machine: Machine,
    user: User,
    is_attended: bool,
    reports: Vec<Report>,
}

/// What a program tells the workbench on its way, before its own output.
pub enum Report {
    /// It has changed a machine, so a lesson's trials must run again.
    Changed,
    /// It writes this to standard error.
    Stderr(String),
    /// It has accepted these settings, which have no effect in the lab.
    Ignored(Vec<String>),
    /// The lab has this to say about it.
    Note(api::Note),
}

/// A change of the program's own machine that has no answer.
pub(crate) enum Change<'a> {
    SetFirewall(Ufw),
    SetSshdPorts(Vec<u16>),
    InstallNfsClient,
    SetNfsServer(nfs::Server),
    Unmount(&'a str),
    LoadDockerUnit,
    ReloadDockerSettings,
}

impl<'a> System<'a> {
    pub const fn new(
        lab: &'a mut Lab,
        units: &'a mut LiteMap<Machine, Units>,
        machine: Machine,
        user: User,
        is_attended: bool,
    ) -> Self {
        Self { lab, units, machine, user, is_attended, reports: Vec::new() }
    }

    pub fn into_reports(self) -> Vec<Report> {
        self.reports
    }

    pub(crate) fn report(&mut self, report: Report) {
        self.reports.push(report);
    }

    pub(crate) const fn lab(&self) -> &Lab {
        self.lab
    }

    /// The machine on which the program runs.
    pub(crate) const fn machine(&self) -> Machine {
        self.machine
    }

    /// Whose program it is.
    pub(crate) const fn user(&self) -> &User {
        &self.user
    }

    pub(crate) fn account(&self, machine: Machine, name: &str) -> Option<Account> {
        Account::find(self.lab.files(machine)?, name)
    }

    /// The home of the program's user.
    pub(crate) fn home(&self) -> String {
        self.account(self.machine, &self.user.name).unwrap_or_else(Account::root).home
    }

    /// Lets the program act as another user, as the other end of a login does.
    pub(crate) fn as_user<T>(&mut self, user: &User, act: impl FnOnce(&mut Self) -> T) -> T {
        let own = std::mem::replace(&mut self.user, user.clone());
        let outcome = act(self);
        self.user = own;
        outcome
    }

    /// Whether somebody is there to answer the program's questions.
    pub(crate) const fn is_attended(&self) -> bool {
        self.is_attended
    }

    /// A machine's units; none while they are as on a new machine.
    pub(crate) fn units(&self, machine: Machine) -> Option<&Units> {
        self.units.get(&machine)
    }

    pub(crate) fn units_mut(&mut self) -> &mut Units {
        self.units.entry(self.machine).or_default()
    }

    pub(crate) fn files_mut(&mut self) -> Option<&mut FileTree> {
        self.lab.files_mut(self.machine)
    }

    pub(crate) fn serve_files(&mut self, machine: Machine, ask: &FileAsk) -> Option<FileAnswer> {
        let before =
            if binds::replaces(ask) { binds::Snapshot::of(self.lab, machine) } else { None };
        let answer = self.lab.serve_files_as(machine, ask, &self.user, self.lab.now());
        let seen = self.lab.files(machine).zip(answer.as_ref());
        let reading =
            seen.and_then(|(files, answer)| sh::note_on_reading(files, ask, answer, &self.user));
        self.reports.extend(reading.map(Report::Note));
        self.reports.extend(before.and_then(|before| before.note(self.lab)).map(Report::Note));
        answer
    }

    /// The text of a machine's file.
    pub(crate) fn text_of(&self, machine: Machine, path: &str) -> Option<String> {
        Some(String::from_utf8_lossy(&self.lab.files(machine)?.read(path).ok()?).into_owned())
    }

    /// Makes a file's folder, writes the file, and reports the change.
    pub(crate) fn put_text(
        &mut self,
        machine: Machine,
        path: &str,
        text: &str,
        mode: u32,
    ) -> Result<(), Errno> {
        let now = self.lab.now();
        let folder = os::absolute(path, "..");
        let files = self.lab.files_mut(machine).ok_or(Errno::NoEnt)?;
        files.as_user(&self.user, |files| make_folder(files, &folder, now)).0?;
        let write = FileAsk::Write { path: path.to_owned(), bytes: text.into(), append: false };
        if let Some(FileAnswer::Failed(why)) = self.serve_files(machine, &write) {
            return Err(why);
        }
        self.report(Report::Changed);
        self.lab.files_mut(machine).ok_or(Errno::NoEnt)?.set_mode(path, mode, now)
    }

    pub(crate) fn start_docker(&mut self) -> Result<(), FaultError> {
        self.lab.fault(&Fault::DaemonStart(machine::name_of(self.lab, self.machine)))
    }

    pub(crate) fn stop_docker(&mut self) -> Result<(), FaultError> {
        self.lab.fault(&Fault::DaemonStop(machine::name_of(self.lab, self.machine)))
    }

    pub(crate) fn kill_docker(&mut self) -> Result<(), FaultError> {
        self.lab.fault(&Fault::DaemonKill(machine::name_of(self.lab, self.machine)))
    }

    /// See [`Lab::signal_process`].
    pub(crate) fn signal_container(&mut self, pid: u32, number: i32) -> bool {
        self.lab.signal_process(self.machine, pid, number)
    }

    /// Asks the kernel for a mount, or how far it has come with it.
    pub(crate) fn mount(&mut self, wish: &nfs::Wish) -> Option<nfs::Progress> {
        let now = self.lab.now();
        self.lab.change_nfs(self.machine, |kernel| kernel.mount(wish, now))
    }

    pub(crate) fn change(&mut self, change: Change<'_>) {
        let on = self.machine;
        match change {
            Change::SetFirewall(ufw) => self.lab.set_ufw(on, ufw),
            Change::SetSshdPorts(ports) => self.lab.set_sshd_ports(on, ports),
            Change::InstallNfsClient => {
                self.lab.change_nfs(on, |kernel| kernel.nfs_mut().has_client = true);
            }
            Change::SetNfsServer(server) => {
                self.lab.change_nfs(on, |kernel| kernel.nfs_mut().server = Some(server));
            }
            Change::Unmount(place) => {
                self.lab.change_nfs(on, |kernel| kernel.unmount(place));
            }
            Change::LoadDockerUnit => self.lab.load_unit(on),
            Change::ReloadDockerSettings => {
                let ignored = self.lab.reload_settings(on);
                self.report(Report::Ignored(ignored));
            }
        }
    }
}

/// Makes a folder with its parents. SSH's tools keep a new `.ssh` to its user.
pub(crate) fn make_folder(
    files: &mut FileTree,
    folder: &str,
    now: api::Timestamp,
) -> Result<(), Errno> {
    let is_private = folder.ends_with("/.ssh") && !files.exists(folder);
    files.mkdir_all(folder, now)?;
    if is_private { files.set_mode(folder, 0o700, now) } else { Ok(()) }
}

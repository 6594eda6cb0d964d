//! The programs of a machine's operating system: SSH, cron, systemd, ufw, NFS and their like.
//!
//! [`start`] finds one by its name. Each gets a [`System`], and asks for a terminal or a timer
//! with the [`Start`] that it returns. This crate must not know terminals or sessions.

pub mod binds;
mod copy;
pub mod cron;
mod journal;
pub mod machine;
pub mod nfs;
pub mod privileged;
mod processes;
pub mod provisioning;
pub mod ssh;
pub mod system;
mod systemd;
mod ufw;
pub mod units;

use api::{Complaint, Note};
use lab::{Machine, Printed};
use os::users::{Account, User};
use std::collections::BTreeMap;
use system::System;

/// How a program begins.
pub enum Start<P = Program> {
    /// The shell has no such program and neither has the host.
    NotFound,
    /// The program prints this and ends.
    Done(Printed),
    /// The program goes on.
    Runs(P),
    /// The program goes on, and wakes up after so many microseconds.
    Sleeps(P, u64),
    /// A script of the lab runs with these arguments in the program's place.
    Script { text: &'static str, args: Vec<String> },
    /// The program waits for a session on another machine.
    LogsIn(Box<ssh::RemoteSession>),
    /// The program's machine loses its power once its daemon has ended, or at `latest`.
    ShutsDown { reboots: bool, latest: api::Timestamp },
}

impl<P> Start<P> {
    /// The same start, for a caller that knows more kinds of programs.
    pub fn map<Q>(self, wrap: fn(P) -> Q) -> Start<Q> {
        match self {
            Self::NotFound => Start::NotFound,
            Self::Done(printed) => Start::Done(printed),
            Self::Runs(program) => Start::Runs(wrap(program)),
            Self::Sleeps(program, us) => Start::Sleeps(wrap(program), us),
            Self::Script { text, args } => Start::Script { text, args },
            Self::LogsIn(session) => Start::LogsIn(session),
            Self::ShutsDown { reboots, latest } => Start::ShutsDown { reboots, latest },
        }
    }
}

/// A program that has not ended at once.
#[derive(Clone, Debug, PartialEq)]
pub enum Program {
    /// Waits before it says that nobody answers.
    SshFails {
        text: String,
    },
    /// Waits until dockerd runs, or does not.
    Daemon {
        running: bool,
        then_start: bool,
        tries: u32,
    },
    /// `crontab -` reads a table.
    Crontab {
        on: Machine,
        owner: String,
        text: Vec<u8>,
    },
    Night(cron::Night),
    Mount(nfs::mount::Mounting),
}

pub const fn daemon(running: bool, then_start: bool) -> Program {
    Program::Daemon { running, then_start, tries: 600 }
}

/// How a shell begins.
pub struct Launch {
    pub kind: sh::Kind,
    pub mode: sh::Mode,
    pub vars: BTreeMap<String, String>,
    pub cwd: String,
    pub user: User,
}

impl Launch {
    /// An account's shell in its home: for `-c TEXT`, or else for typed lines.
    pub fn of(account: Account, command: Option<String>, vars: BTreeMap<String, String>) -> Self {
        let Account { user, home, shell } = account;
        let kind = sh::Kind::on_debian(&shell);
        let script =
            |text| sh::Mode::Script { text, name: shell, args: Vec::new(), is_file: false };
        Self { kind, mode: command.map_or(sh::Mode::Lines, script), vars, cwd: home, user }
    }
}

/// A port that can be closed: 1 to 65535.
#[must_use]
pub fn port_number(text: &str) -> Option<u16> {
    text.parse().ok().filter(|port| *port > 0)
}

pub fn script<P>(text: &'static str, args: &[&str]) -> Start<P> {
    Start::Script { text, args: args.iter().copied().map(str::to_owned).collect() }
}

pub fn done<P>(out: impl Into<String>) -> Start<P> {
    Start::Done(Printed { out: out.into(), ..Printed::default() })
}

pub fn failed<P>(err: impl Into<String>, status: i32) -> Start<P> {
    Start::Done(Printed { err: err.into(), status, ..Printed::default() })
}

pub fn lacking<P>(what: &str) -> Start<P> {
    refused(api::not_modelled(what), 1)
}

/// A program that ends with a note of the lab, and prints nothing.
pub fn refused<P>(note: Note, status: i32) -> Start<P> {
    Start::Done(Printed { notes: vec![note], status, ..Printed::default() })
}

/// A program that ends with an error, which may be a note of the lab.
pub fn complaining<P>(why: Complaint, status: i32) -> Start<P> {
    let mut said = Printed { status, ..Printed::default() };
    said.complain(why);
    Start::Done(said)
}

/// A program that ends well with a note of the lab.
fn noted(note: Note) -> Start {
    refused(note, 0)
}

/// What systemd says of a unit that does not start.
pub fn failed_job(unit: &str) -> String {
    format!(
        "Job for {unit}.service failed because the control process exited with error code.\nSee \
         \"systemctl status {unit}.service\" and \"journalctl -xeu {unit}.service\" for details.\n"
    )
}

/// Whether a name is that of a program of the machines, Docker's among them.
#[must_use]
pub fn is_program(name: &str) -> bool {
    matches!(name, "docker" | "docker-compose") || has(name)
}

/// Whether the machines have a program.
fn has(name: &str) -> bool {
    NAMES.contains(&name) || provisioning::NAMES.contains(&name) || sh::names().contains(&name)
}

/// Names of these programs, for completion.
pub const NAMES: &[&str] = &[
    "docker",
    "docker-compose",
    "ssh",
    "ssh-keygen",
    "ssh-copy-id",
    "ssh-keyscan",
    "sshd",
    "scp",
    "rsync",
    "crontab",
    "mount",
    "umount",
    "exportfs",
    "showmount",
    "ufw",
    "journalctl",
    "hostnamectl",
    "timedatectl",
    "watch",
    "systemctl",
    "service",
    "reboot",
    "poweroff",
    "shutdown",
    "nano",
    "vi",
    "vim",
    "pidof",
    "pgrep",
    "kill",
    "pkill",
    "killall",
    "man",
    "bash",
    "dash",
    "sh",
    "su",
    "sudo",
];

/// Starts a program, if it is one of those that get only a [`System`].
pub fn start(
    system: &mut System<'_>,
    exec: &sh::Exec,
    args: &[&str],
    is_piped: bool,
) -> Option<Start> {
    let argv = &exec.argv;
    Some(match argv.first()?.as_str() {
        "ssh" => ssh::ssh(system, exec),
        "ssh-keygen" => ssh::keys::ssh_keygen(system, exec),
        "ssh-copy-id" => ssh::keys::ssh_copy_id(system, exec),
        "ssh-keyscan" => ssh::known::ssh_keyscan(system, exec),
        "sshd" => ssh::server::sshd(system, args),
        "crontab" => cron::crontab::crontab(system, exec, is_piped),
        "scp" => copy::scp(system, exec),
        "rsync" => copy::rsync::rsync(system, exec),
        "mount" => nfs::mount::mount(system, exec),
        "umount" => nfs::mount::umount(system, exec),
        "exportfs" => nfs::exportfs(system, argv),
        "showmount" => nfs::showmount(system, argv),
        "ps" => processes::ps(system, argv),
        "pidof" => processes::pidof(system, argv),
        "pgrep" => processes::pgrep(system, argv),
        "pkill" => processes::pkill(system, argv),
        "killall" => processes::killall(system, argv),
        "kill" => processes::kill(system, argv),
        "ufw" => ufw::ufw(system, args),
        "journalctl" => journal::journalctl(system, argv),
        "timedatectl" => systemd::timedatectl(system, args),
        name if provisioning::NAMES.contains(&name) => provisioning::prepare(system, exec, args),
        "systemctl" => systemd::systemctl(system, args),
        "hostnamectl" => systemd::hostnamectl(system, args),
        "service" => match args {
            [unit, verb, ..] => systemd::service(system, verb, unit),
            _ => failed("Usage: service < option > | --status-all\n", 1),
        },
        verb @ ("reboot" | "poweroff" | "halt") => systemd::power(system, verb, args),
        "shutdown" => systemd::shutdown(system, args),
        "apt" | "apt-get" | "apt-cache" | "dpkg" => nfs::apt(system, argv),
        _ => return None,
    })
}

//! Debian's cron, and the lab's word `madrugada`, which spares a learner the wait for the night.
//!
//! This module says which jobs there are and keeps their log. The crate `terminal` runs them.
//!
//! **Left out:** mail; time zones; jobs that were due on a frozen machine.

pub mod crontab;
mod night;
mod table;

use super::system::System;
use crate::{Launch, machine};
use api::{Note, Timestamp};
pub use night::Night;
use os::users::{Account, ROOT_PATH};
use std::collections::{BTreeMap, VecDeque};
use table::Mistake;
pub use table::{Job, Schedule};

pub const MINUTE_US: u64 = 60_000_000;
const DAY_MINUTES: u64 = 24 * 60;
/// `crontab -` stops reading here.
pub const MAX_BYTES: usize = 1 << 16;
const MAX_LOGGED: usize = 200;

/// Each user's table has the user's name.
const USER_TABLES: &str = "/var/spool/cron/crontabs";
/// Debian runs the programs in these folders at these times.
const FOLDERS: [(&str, &str); 4] = [
    ("/etc/cron.hourly", "17 * * * *"),
    ("/etc/cron.daily", "25 6 * * *"),
    ("/etc/cron.weekly", "47 6 * * 7"),
    ("/etc/cron.monthly", "52 6 1 * *"),
];

/// The cron of one machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cron {
    pub(crate) is_stopped: bool,
    log: VecDeque<(Timestamp, Logged)>,
    /// What the lab has remarked on jobs. Nobody would see it otherwise.
    pub(crate) notes: Vec<Note>,
    /// How far the clock of its shells is ahead, while a job of a later night runs.
    pub ahead_us: u64,
}

/// An entry of cron's log, about the job in a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Logged {
    Started { session: u32, user: String, command: String },
    Printed(u32),
}

impl Cron {
    pub fn log(&mut self, now: Timestamp, entry: Logged) {
        if self.log.iter().all(|(_, logged)| *logged != entry) {
            self.log.push_back((now, entry));
            self.log.drain(..self.log.len().saturating_sub(MAX_LOGGED));
        }
    }

    pub fn keep_note(&mut self, note: Note) {
        if !self.notes.contains(&note) && self.notes.len() < MAX_LOGGED {
            self.notes.push(note);
        }
    }

    pub fn take_notes(&mut self) -> Vec<Note> {
        std::mem::take(&mut self.notes)
    }
}

/// The shell for a job's command, with cron's own variables where the table sets none.
pub fn launch(account: Account, command: String, mut vars: BTreeMap<String, String>) -> Launch {
    let own = [
        ("HOME", account.home.as_str()),
        ("LOGNAME", &account.user.name),
        ("PATH", "/usr/bin:/bin"),
    ];
    for (name, value) in own {
        vars.entry(name.to_owned()).or_insert_with(|| value.to_owned());
    }
    let shell = vars.entry("SHELL".to_owned()).or_insert_with(|| "/bin/sh".to_owned()).clone();
    Launch::of(Account { shell, ..account }, Some(command), vars)
}

/// A machine's tables, each with its file.
fn tables(system: &System<'_>) -> Vec<(String, Result<table::Jobs, Mistake>)> {
    let on = system.machine();
    let Some(files) = system.lab().files(on) else { return Vec::new() };
    // Debian skips a name with any other character, such as `backup.sh`.
    let is_plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    let within = |folder: &'static str| {
        let names = files.list(folder).into_iter().flatten();
        names.filter(move |it| it.chars().all(is_plain)).map(move |it| format!("{folder}/{it}"))
    };
    let is_user = |name: &str| Account::find(files, name).is_some();
    let paths = within(USER_TABLES).chain(["/etc/crontab".to_owned()]).chain(within("/etc/cron.d"));
    let mut tables = Vec::new();
    for path in paths {
        let jobs =
            system.text_of(on, &path).map(|text| table::read(&text, owner_of(&path), &is_user));
        tables.extend(jobs.map(|jobs| (path, jobs)));
    }
    for (folder, times) in FOLDERS {
        let may_run = |path: &String| files.stat(path).is_ok_and(|it| it.mode & 0o111 != 0);
        for path in within(folder).filter(may_run) {
            let jobs = table::read(
                &format!("PATH={ROOT_PATH}\n{times} root cd / && {path}\n"),
                None,
                &is_user,
            );
            tables.push((path, jobs));
        }
    }
    tables
}

/// The user whose own table a file is.
fn owner_of(path: &str) -> Option<&str> {
    path.strip_prefix(USER_TABLES)?.strip_prefix('/')
}

/// The machine's jobs, if its cron runs.
pub fn scheduled(system: &System<'_>) -> table::Jobs {
    if !cron_runs(system) {
        return Vec::new();
    }
    tables(system).into_iter().filter_map(|(_, jobs)| jobs.ok()).flatten().collect()
}

pub fn cron_runs(system: &System<'_>) -> bool {
    let on = system.machine();
    let is_stopped = system.units(on).is_some_and(|it| it.cron.is_stopped);
    machine::is_on(system.lab(), on) && machine::is_awake(system.lab(), on) && !is_stopped
}

/// The lines of `journalctl -u cron`.
pub(crate) fn cron_journal(system: &System<'_>) -> Vec<(Timestamp, String)> {
    let line = |entry: &Logged| match entry {
        Logged::Started { session, user, command } => {
            format!("CRON[{}]: ({user}) CMD ({command})", 1000 + session)
        }
        Logged::Printed(id) => {
            format!("CRON[{}]: (CRON) info (No MTA installed, discarding output)", 1000 + id)
        }
    };
    let log = system.units(system.machine()).into_iter().flat_map(|it| &it.cron.log);
    let mut lines: Vec<_> = log.map(|(at, entry)| (*at, line(entry))).collect();
    for (path, jobs) in tables(system) {
        let mut say = |text| lines.push((system.lab().now(), format!("cron[205]: {text}")));
        let why = match jobs {
            Ok(_) => continue,
            Err(Mistake::NoLastNewline) => "Missing newline before EOF",
            Err(Mistake::Bad { part, .. }) => {
                say(format!("Error: bad {part}; while reading {path}"));
                "Syntax error"
            }
        };
        let name = path.strip_prefix("/etc/cron.d/").unwrap_or_default();
        let name = owner_of(&path).map_or_else(|| format!("*system*{name}"), str::to_owned);
        say(format!("({name}) ERROR ({why}, this crontab file will be ignored)"));
    }
    lines
}

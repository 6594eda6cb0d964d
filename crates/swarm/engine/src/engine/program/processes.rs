//! The processes of containers as their machine sees them, and its signals to them.
//!
//! **Left out:** shims; the small tools that run inside a shell; signals to another process than a
//! container's first.

use super::top::{top_columns, user_on_machine};
use crate::engine::{Container, Engine, Job};
use api::{ContainerStatusWord, Timestamp};

/// How far the id of a shim lay below that of its container in the recordings.
const SHIM_BELOW: u32 = 21;
/// The characters of a program's name that the kernel keeps.
const NAME_LENGTH: usize = 15;
/// The columns that `ps` aligns to the right.
const NUMERIC: [&str; 8] = ["PID", "PPID", "C", "%CPU", "%MEM", "VSZ", "RSS", "TIME"];

/// A row of a machine's table of processes.
#[derive(Clone, Debug)]
pub struct MachineProcess {
    /// Its id on the machine.
    pub pid: u32,
    /// The id of its parent.
    pub parent: u32,
    /// Its command line.
    pub command: String,
    user: String,
    started: Timestamp,
    has_tty: bool,
    leads_session: bool,
}

impl MachineProcess {
    /// A daemon of the machine itself.
    #[must_use]
    pub fn daemon(pid: u32, command: &str) -> Self {
        Self {
            pid,
            parent: u32::from(pid != 1),
            command: command.to_owned(),
            user: "root".to_owned(),
            started: Timestamp(0),
            has_tty: false,
            leads_session: true,
        }
    }

    /// The name of its program.
    #[must_use]
    pub fn name(&self) -> String {
        let path = self.command.split([' ', ':']).next().unwrap_or_default();
        path.rsplit('/').next().unwrap_or_default().chars().take(NAME_LENGTH).collect()
    }

    /// Its cells in some of the [`top_columns`].
    pub(super) fn cells(&self, columns: &[(&str, usize)]) -> Vec<String> {
        let minutes = self.started.0 / 60_000_000 + 12 * 60;
        let cells = [
            self.user.clone(),
            self.pid.to_string(),
            self.parent.to_string(),
            "0".to_owned(),
            format!("{:02}:{:02}", minutes / 60 % 24, minutes % 60),
            if self.has_tty { "pts/0" } else { "?" }.to_owned(),
            "00:00:00".to_owned(),
            self.command.clone(),
            self.name(),
            "0.0".to_owned(),
            "2268".to_owned(),
            "1444".to_owned(),
            if self.leads_session { "Ss" } else { "S" }.to_owned(),
            "0:00".to_owned(),
        ];
        columns.iter().filter_map(|(_, at)| cells.get(*at).cloned()).collect()
    }

    /// The lines of `ps` in a format such as `aux`, `-ef` or `-o pid,comm`, with the titles first.
    /// `None` if the lab lacks a column.
    #[must_use]
    pub fn table(processes: &[Self], format: &str) -> Option<Vec<String>> {
        let columns = top_columns(format).ok()?;
        let mut rows = vec![Vec::from_iter(columns.iter().map(|(title, _)| (*title).to_owned()))];
        rows.extend(processes.iter().map(|process| process.cells(&columns)));
        let mut lines = vec![String::new(); rows.len()];
        for (column, (title, _)) in columns.iter().enumerate() {
            let cells = rows.iter().map(|row| &row[column]);
            let width = cells.clone().map(String::len).max().unwrap_or(0);
            for (line, cell) in lines.iter_mut().zip(cells) {
                let padding = " ".repeat(width - cell.len());
                if NUMERIC.contains(title) {
                    line.extend([padding.as_str(), cell, " "]);
                } else {
                    line.extend([cell, padding.as_str(), " "]);
                }
            }
        }
        Some(lines.iter().map(|line| line.trim_end().to_owned()).collect())
    }
}

impl Engine {
    /// The processes of all containers.
    #[must_use]
    pub fn processes(&self) -> Vec<MachineProcess> {
        self.containers.values().flat_map(|container| self.processes_of(container)).collect()
    }

    pub(super) fn processes_of(&self, container: &Container) -> Vec<MachineProcess> {
        let Some(first) = &container.process else { return Vec::new() };
        let files = self.view_of(container.id).unwrap_or_default();
        let shim = first.pid.saturating_sub(SHIM_BELOW);
        let row = |app: &apps::App, pid, parent, command| MachineProcess {
            pid,
            parent,
            command,
            user: user_on_machine(&app.place().user, &files, self.files()),
            started: container.state.started_at.unwrap_or_default(),
            has_tty: container.config.tty,
            leads_session: parent == shim,
        };
        let mut rows = Vec::new();
        // Children take the ids that the engine leaves free before its next process.
        for (place, line) in (0_u32..).zip(first.app.command_lines()) {
            let parent = if place == 0 { shim } else { first.pid };
            rows.push(row(&first.app, first.pid + place, parent, line));
        }
        for exec in self.execs.values().filter(|exec| exec.container == container.id) {
            if let Some(inner) = &exec.process {
                rows.push(row(&inner.app, inner.pid, shim, exec.config.cmd.join(" ")));
            }
        }
        rows
    }

    /// Signals the first process of a running container; false if `pid` is no such process. The
    /// daemon has not asked for it, so there is no event `kill`, and restart policies apply.
    pub fn signal_process(&mut self, pid: u32, number: i32, now: Timestamp) -> bool {
        let is_meant = |container: &&Container| {
            container.state.pid == pid && container.state.status == ContainerStatusWord::Running
        };
        let Some(container) = self.containers.values().find(is_meant) else { return false };
        let job = Job::Signal { id: container.id, run: container.run, number };
        self.schedule(now, job);
        true
    }
}

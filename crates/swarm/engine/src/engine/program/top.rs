//! `docker top`: the processes of a container as the machine's `ps` shows them.
//!
//! **Left out:** a server that gives up root by itself, and a child with another user than its
//! parent's.

use crate::engine::Engine;
use api::{ApiError, Response};
use os::FileTree;

impl Engine {
    /// `docker top`: what `ps` prints on the machine for that container's programs, with `-ef` or
    /// the columns of `-o`.
    pub(in crate::engine) fn top(
        &self,
        reference: &str,
        options: &[String],
    ) -> Result<Response, ApiError> {
        let id = self.find(reference)?;
        let container = self.container(id).ok_or_else(|| crate::engine::no_such(reference))?;
        if container.process.is_none() {
            return Err(container.not_running());
        }
        let columns = top_columns(&options.join(" ")).map_err(|why| ApiError::new(500, why))?;
        if !columns.iter().any(|(title, _)| *title == "PID") {
            return Err(ApiError::new(500, "Couldn't find PID field in ps output"));
        }
        let rows = self.processes_of(container).iter().map(|row| row.cells(&columns)).collect();
        let titles = columns.iter().map(|(title, _)| (*title).to_owned()).collect();
        Ok(Response::Top { titles, processes: rows })
    }
}

/// The machine's name for the number of a container's user, or else that number.
pub(super) fn user_on_machine(user: &str, container: &FileTree, machine: &FileTree) -> String {
    let user = user.split_once(':').map_or(user, |(user, _group)| user);
    let inside = accounts(container).into_iter().find(|(name, _)| name == user);
    let uid = inside.map_or_else(|| user.to_owned(), |(_, uid)| uid);
    let outside = accounts(machine).into_iter().find(|(_, number)| *number == uid);
    outside.map_or(uid, |(name, _)| name)
}

/// The name and number of each user in `/etc/passwd`.
fn accounts(files: &FileTree) -> Vec<(String, String)> {
    let account = |line: &str| {
        let mut fields = line.split(':');
        Some((fields.next()?.to_owned(), fields.nth(1)?.to_owned()))
    };
    let list = files.read("/etc/passwd").unwrap_or_default();
    String::from_utf8_lossy(&list).lines().filter_map(account).collect()
}

/// Title and cell of each column that `ps` is asked for.
pub(super) fn top_columns(options: &str) -> Result<Vec<(&'static str, usize)>, String> {
    let wanted = options.split_once("-o").or_else(|| options.split_once("-eo"));
    let Some((_, list)) = wanted else {
        // BSD's letters have no dash
        let short = [("PID", 1), ("TTY", 5), ("STAT", 12), ("TIME", 13), ("COMMAND", 7)];
        let long = [("USER", 0), ("PID", 1), ("%CPU", 9), ("%MEM", 9), ("VSZ", 10), ("RSS", 11)];
        let rest = [("TTY", 5), ("STAT", 12), ("START", 4), ("TIME", 13), ("COMMAND", 7)];
        let usual = ["UID", "PID", "PPID", "C", "STIME", "TTY", "TIME", "CMD"];
        return Ok(match options.trim_start_matches('-') {
            "x" | "ax" => short.to_vec(),
            "aux" | "u" | "ux" | "auxww" => long.into_iter().chain(rest).collect(),
            _ => usual.into_iter().zip(0..).collect(),
        });
    };
    let known = |name| {
        Some(match name {
            "user" | "euser" | "uname" => ("USER", 0),
            "pid" => ("PID", 1),
            "ppid" => ("PPID", 2),
            "c" => ("C", 3),
            "stime" | "start_time" => ("STIME", 4),
            "tty" | "tt" => ("TT", 5),
            "time" | "cputime" => ("TIME", 6),
            "cmd" => ("CMD", 7),
            "args" | "command" => ("COMMAND", 7),
            "comm" | "ucmd" => ("COMMAND", 8),
            _ => return None,
        })
    };
    let names = list.split([',', ' ']).filter(|name| !name.is_empty());
    let odd = |name| format!("ps: error: unknown user-defined format specifier \"{name}\"");
    names.map(|name| known(name).ok_or_else(|| odd(name))).collect()
}

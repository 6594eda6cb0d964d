//! `docker top`: the processes of a container as the machine's `ps` shows them.

use crate::engine::Engine;
use api::{ApiError, Response};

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
        let Some(process) = &container.process else {
            return Err(container.not_running());
        };
        let columns = top_columns(&options.join(" ")).map_err(|why| ApiError::new(500, why))?;
        if !columns.iter().any(|(title, _)| *title == "PID") {
            return Err(ApiError::new(500, "Couldn't find PID field in ps output"));
        }
        let tty = if container.config.tty { "pts/0" } else { "?" };
        let minutes = container.state.started_at.unwrap_or_default().0 / 60_000_000 + 12 * 60;
        let stime = format!("{:02}:{:02}", minutes / 60 % 24, minutes % 60);
        let mut rows = Vec::new();
        let mut row = |pid: u32, parent: u32, line: String| {
            let cells = [
                "root".to_owned(),
                pid.to_string(),
                parent.to_string(),
                "0".to_owned(),
                stime.clone(),
                tty.to_owned(),
                "00:00:00".to_owned(),
                line.clone(),
                line.split([' ', '/']).find(|word| !word.is_empty()).unwrap_or("").to_owned(),
                "0.0".to_owned(),
                "2268".to_owned(),
                "1444".to_owned(),
                if parent < process.pid { "Ss" } else { "S" }.to_owned(),
                "0:00".to_owned(),
            ];
            rows.push(columns.iter().filter_map(|(_, at)| cells.get(*at).cloned()).collect());
        };
        for (k, line) in (0_u32..).zip(process.app.command_lines()) {
            let parent = if k == 0 { process.pid.saturating_sub(21) } else { process.pid };
            row(process.pid + 27 * k, parent, line);
        }
        for exec in self.execs.values().filter(|exec| exec.container == id) {
            if let Some(inner) = &exec.process {
                row(inner.pid, process.pid.saturating_sub(21), exec.config.cmd.join(" "));
            }
        }
        let titles = columns.iter().map(|(title, _)| (*title).to_owned()).collect();
        Ok(Response::Top { titles, processes: rows })
    }
}

/// Title and cell of each column that `ps` is asked for.
fn top_columns(options: &str) -> Result<Vec<(&'static str, usize)>, String> {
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

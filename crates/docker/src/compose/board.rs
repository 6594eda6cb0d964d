//! The lines of progress: `Creating web_1 ... done`, or ` ✔ Container web-1  Created`.
//!
//! `docker-compose` moves the cursor by the number of its own lines. A message between them is
//! overwritten, here as there.

use super::Voice;
use crate::process::Step;
use crate::sub::Io;
use api::Timestamp;
use compose::project::Program::{Plugin, Standalone};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Row {
    label: String,
    status: String,
    /// The plugin's sign before it.
    sign: char,
    since: Timestamp,
    until: Timestamp,
}

/// The plugin's signs.
pub(super) const BUSY: char = '⠿';
pub(super) const DONE: char = '✔';
pub(super) const WARNED: char = '!';
pub(super) const FAILED: char = '✘';

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Board {
    pub(super) voice: Voice,
    /// The plugin's heading.
    pub(super) title: String,
    rows: Vec<Row>,
    /// The first row of each label.
    places: BTreeMap<String, u32>,
    /// The length of the longest label.
    width: u32,
    /// The plugin's block on the terminal is out of date.
    stale: bool,
}

impl Board {
    /// Adds the lines that are new, and shows those of `docker-compose`.
    pub(super) fn add(&mut self, labels: Vec<String>, io: &mut Io<'_>) {
        let known = self.rows.len();
        for label in labels {
            if label.is_empty() {
                continue;
            }
            let next = u32::try_from(self.rows.len()).unwrap_or(u32::MAX);
            if *self.places.entry(label.clone()).or_insert(next) as usize >= known {
                self.width = self.width.max(u32::try_from(label.len()).unwrap_or(0));
                let (since, until) = (io.now, io.now);
                self.rows.push(Row { label, status: String::new(), sign: BUSY, since, until });
            }
        }
        for row in self.rows.iter().skip(known).filter(|_| self.voice.is(Standalone)) {
            io.err(format!("{:1$} ... \r\n", row.label, self.width()));
        }
    }

    const fn width(&self) -> usize {
        self.width as usize
    }

    pub(super) fn set(&mut self, label: &str, sign: char, status: &str, io: &mut Io<'_>) {
        let (width, count) = (self.width(), self.rows.len());
        let at = self.places.get(label).map(|at| *at as usize);
        let found = at.and_then(|at| Some((at, self.rows.get_mut(at)?)));
        let Some((at, row)) = found.filter(|_| !status.is_empty()) else { return };
        (row.sign, row.status, row.until) = (sign, status.to_owned(), io.now);
        let up = count - at;
        match (self.voice.program, self.voice.ansi) {
            (Standalone, true) => {
                io.err(format!("\x1b[{up}A\x1b[2K\r{label:width$} ... {status}\r\x1b[{up}B"))
            }
            (Standalone, false) => io.err(format!("{label:width$} ... {status}\r\n")),
            (Plugin, true) => self.stale = true,
            // services have no blank column between name and status
            (Plugin, false) if !label.contains(' ') => io.err(format!(" {label} {status} \n")),
            (Plugin, false) => io.err(format!(" {label}  {status}\n")),
        }
    }

    /// Draws the plugin's block, if it has changed.
    pub(super) fn draw(&mut self, io: &mut Io<'_>) {
        if !std::mem::take(&mut self.stale) {
            return;
        }
        let done = self.rows.iter().filter(|row| row.sign != BUSY).count();
        let mut lines = vec![format!("[+] {} {done}/{}", self.title, self.rows.len())];
        let width = self.width();
        for Row { label, status, sign, since, until } in &self.rows {
            let until = if *sign == BUSY { io.now } else { *until };
            let tenths = until.since_us(*since) / 100_000;
            let timer = format!("{}.{}s ", tenths / 10, tenths % 10);
            let left = match label.contains(' ') {
                true => format!(" {sign} {label:width$}  {status}"),
                false => format!(" {sign} {label} {status}"),
            };
            let room = (io.env.columns.min(500) as usize).saturating_sub(timer.len() + 1);
            lines.push(format!("{left:room$} {timer}"));
        }
        io.steps.push(Step::Redraw(lines));
    }
}

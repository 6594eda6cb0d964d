//! The lines of progress: `Creating web_1 ... done`, or ` ✔ Container web-1  Created`.
//!
//! `docker-compose` moves the cursor by the number of its own lines. A message between them is
//! overwritten, here as there.

use super::{Progress, Voice};
use crate::format::units;
use crate::process::Step;
use crate::sub::Io;
use api::Timestamp;
use compose::project::Program::{Plugin, Standalone};
use serde_json::json;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq)]
struct Row {
    label: String,
    status: String,
    /// What 5.5 shows behind the status, as far as there is room.
    details: String,
    /// The plugin's sign before it.
    sign: char,
    since: Timestamp,
    until: Timestamp,
}

/// A layer of a pull or a push, which 5.5 counts and shows in the row of its image.
#[derive(Clone, Debug, PartialEq)]
struct Layer {
    id: String,
    /// The label of that row.
    of: String,
    /// How much of it is there, from 0 to 8.
    eighths: u8,
    done: bool,
}

/// A layer's sign, by its eighths.
const FILLED: [char; 9] = ['⠀', '⡀', '⣀', '⣄', '⣤', '⣦', '⣶', '⣷', '⣿'];

/// The status during which BuildKit has the terminal.
pub(super) const BUILDING: &str = "Building";

/// The plugin's signs.
pub(super) const BUSY: char = '⠿';
pub(super) const DONE: char = '✔';
pub(super) const WARNED: char = '!';
pub(super) const FAILED: char = '✘';

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Board {
    pub(super) voice: Voice,
    /// The plugin's heading. Without one, 5.5 prints a line for each event on a terminal too.
    pub(super) title: String,
    /// On a terminal 5.5 shows starts only for `start` and `--detach`.
    pub(super) shows_starts: bool,
    rows: Vec<Row>,
    layers: Vec<Layer>,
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
        // 5.5 learns of a row from its first event.
        if !self.voice.is_5() {
            self.add_rows(labels, io);
        }
    }

    fn add_rows(&mut self, labels: Vec<String>, io: &mut Io<'_>) {
        let known = self.rows.len();
        for label in labels {
            if label.is_empty() {
                continue;
            }
            let next = u32::try_from(self.rows.len()).unwrap_or(u32::MAX);
            if *self.places.entry(label.clone()).or_insert(next) as usize >= known {
                self.width = self.width.max(u32::try_from(label.len()).unwrap_or(0));
                let (since, until) = (io.now, io.now);
                let (status, details) = Default::default();
                self.rows.push(Row { label, status, details, sign: BUSY, since, until });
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
        self.tell(label, sign, [status, ""], io);
    }

    /// Like [`Self::set`], with the details that only 5.5 shows.
    pub(super) fn tell(&mut self, label: &str, sign: char, words: [&str; 2], io: &mut Io<'_>) {
        let [status, details] = words;
        let terminal = self.voice.progress == Progress::Terminal;
        if self.voice.is_5() {
            let hidden = terminal && !self.shows_starts && matches!(status, "Starting" | "Started");
            if hidden || label.is_empty() || status.is_empty() {
                return;
            }
            if !self.has_block() {
                return self.print(label, sign, words, io);
            }
            self.add_rows(vec![label.to_owned()], io);
        }
        let (width, count) = (self.width(), self.rows.len());
        let at = self.places.get(label).map(|at| *at as usize);
        let found = at.and_then(|at| Some((at, self.rows.get_mut(at)?)));
        let Some((at, row)) = found.filter(|_| !status.is_empty()) else { return };
        (row.sign, row.status, row.until) = (sign, status.to_owned(), io.now);
        details.clone_into(&mut row.details);
        let up = count - at;
        match (self.voice.program, terminal) {
            (Standalone, true) => {
                io.err(format!("\x1b[{up}A\x1b[2K\r{label:width$} ... {status}\r\x1b[{up}B"))
            }
            (Standalone, false) => io.err(format!("{label:width$} ... {status}\r\n")),
            (Plugin, true) => self.stale = status != BUILDING,
            // services have no blank column between name and status
            (Plugin, false) if !label.contains(' ') => io.err(format!(" {label} {status} \n")),
            (Plugin, false) => io.err(format!(" {label}  {status}\n")),
        }
    }

    fn has_block(&self) -> bool {
        self.voice.progress == Progress::Terminal && !self.title.is_empty()
    }

    /// An event of 5.5 as a line of its own.
    fn print(&self, label: &str, sign: char, [status, details]: [&str; 2], io: &mut Io<'_>) {
        match self.voice.progress {
            Progress::Terminal => io.err(format!("{label} {status} {details}\n")),
            Progress::Plain => {
                // Two parts of 5.5 each announce the making of a network or a volume.
                let shared = label.starts_with("Network ") || label.starts_with("Volume ");
                let times = if shared && status.starts_with("Creat") { 2 } else { 1 };
                io.err(format!(" {label} {status} {details}\n").repeat(times));
            }
            Progress::Json => {
                let state = match sign {
                    BUSY => "Working",
                    DONE => "Done",
                    WARNED => "Warning",
                    _ => "Error",
                };
                let mut event = json!({"id": label, "status": state, "text": status});
                if !details.is_empty() {
                    event["details"] = details.into();
                }
                io.err(format!("{event}\n"));
            }
            Progress::Quiet => {}
        }
    }

    /// Takes note of a layer of the image in the row `of`.
    pub(super) fn layer(&mut self, of: &str, item: &api::PullItem, io: &mut Io<'_>) {
        let api::PullItem::Layer { id, status, current, total } = item else { return };
        let done = ["complete", "exists", "Pushed"].iter().any(|end| status.ends_with(end));
        if status.starts_with("Pulling from") {
            return;
        }
        if !self.has_block() {
            let size = units::human_size_4(*current);
            return self.print(id, if done { DONE } else { BUSY }, [status, &size], io);
        }
        let eighths = if done { 8 } else { (current.saturating_mul(8) / total.max(&1)).min(8) };
        let eighths = u8::try_from(eighths).unwrap_or(8);
        match self.layers.iter_mut().find(|layer| layer.id == *id) {
            Some(layer) => (layer.eighths, layer.done) = (eighths.max(layer.eighths), done),
            None => self.layers.push(Layer { id: id.clone(), of: of.to_owned(), eighths, done }),
        }
        self.stale = true;
    }

    /// Draws the plugin's block, if it has changed.
    pub(super) fn draw(&mut self, io: &mut Io<'_>) {
        if !std::mem::take(&mut self.stale) {
            return;
        }
        let done = self.rows.iter().filter(|row| row.sign != BUSY).count()
            + self.layers.iter().filter(|layer| layer.done).count();
        let all = self.rows.len() + self.layers.len();
        let mut lines = vec![format!("[+] {} {done}/{all}", self.title)];
        let columns = io.env.columns.min(500) as usize;
        match self.voice.is_5() {
            true => lines.extend(self.lines_of_5(columns, io.now)),
            false => lines.extend(self.rows.iter().map(|row| self.line_of_2(row, columns, io.now))),
        }
        io.steps.push(Step::Redraw(lines));
    }

    fn line_of_2(&self, row: &Row, columns: usize, now: Timestamp) -> String {
        let (Row { label, status, sign, .. }, width) = (row, self.width());
        let left = match label.contains(' ') {
            true => format!(" {sign} {label:width$}  {status}"),
            false => format!(" {sign} {label} {status}"),
        };
        let timer = row.timer(now);
        let room = columns.saturating_sub(timer.len() + 2);
        format!("{left:room$} {timer} ")
    }

    /// Where the terminal is too narrow, 5.5 shortens details first, and then labels.
    fn lines_of_5(&self, columns: usize, now: Timestamp) -> Vec<String> {
        let label = |row: &Row| {
            let own = self.layers.iter().filter(|layer| row.sign == BUSY && layer.of == row.label);
            let bar: String = own.filter_map(|it| FILLED.get(usize::from(it.eighths))).collect();
            if bar.is_empty() { row.label.clone() } else { format!("{} [{bar}]", row.label) }
        };
        let longest = |of: &dyn Fn(&Row) -> String| {
            self.rows.iter().map(|row| of(row).chars().count()).max().unwrap_or(0)
        };
        let timers = longest(&|row| row.timer(now));
        let fixed = 5 + longest(&|row| row.status.clone()) + timers;
        let width = longest(&label).min(columns.saturating_sub(fixed).max(10));
        let line = |row: &Row| {
            let details = within(&row.details, columns.saturating_sub(fixed + width + 1));
            let label = within(&label(row), width);
            let left = format!(" {} {label:width$} {} {details}", row.sign, row.status);
            let room = columns.saturating_sub(timers + 1);
            format!("{:room$} {:>timers$}", left.trim_end(), row.timer(now))
        };
        self.rows.iter().map(line).collect()
    }
}

impl Row {
    fn timer(&self, now: Timestamp) -> String {
        let until = if self.sign == BUSY { now } else { self.until };
        let tenths = until.since_us(self.since) / 100_000;
        format!("{}.{}s", tenths / 10, tenths % 10)
    }
}

/// A text in so many characters, with dots for what is cut off.
fn within(text: &str, room: usize) -> String {
    match room.checked_sub(3) {
        _ if text.chars().count() <= room => text.to_owned(),
        Some(kept) => text.chars().take(kept).chain("...".chars()).collect(),
        None => String::new(),
    }
}

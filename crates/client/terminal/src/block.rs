//! What a terminal shows, as structure: blocks of a prompt, a command and the lines it printed.

use crate::offer::Offer;
use api::{Note, Timestamp, Words};
use serde::{Deserialize, Serialize};
use support::Rc;

/// One printed line, without its end.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    /// The text, free of escape sequences.
    pub text: String,
    /// Whether it (its last part) came from standard error.
    pub stderr: bool,
    /// A note of the lab, which takes a row of its own. That row has no text.
    pub note: Option<Box<Note>>,
}

/// A command and what it printed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Block {
    /// Counts up within one terminal; a key for the page.
    pub id: u64,
    /// Raised by every change of this block.
    pub revision: u64,
    /// The prompt's lines before the command: two, or one of a nested prompt. Empty for output
    /// that no command asked for.
    pub prompt: Vec<String>,
    /// The command as typed; continuation lines behind `\n`.
    pub command: String,
    /// The output so far. A progress display's lines are replaced in place.
    pub lines: Vec<Line>,
    /// Lines dropped at the front because the block grew too long.
    pub dropped: u64,
    /// Flags and keys of the line that were accepted and have no effect, each once.
    #[serde(default)]
    pub without_effect: Vec<Words>,
    /// The images of the line, each with what it was given and the lab cannot judge.
    #[serde(default)]
    pub unchecked: Vec<Words>,
    /// The first thing in the line that only a later Docker knows.
    #[serde(default)]
    pub only_newer: Option<Words>,
    /// What the line lacked, and the lab can get.
    #[serde(default)]
    pub offer: Offer,
    /// Exit status, once it ended. Absent for an empty line too.
    pub status: Option<i32>,
    /// When Enter was pressed.
    pub started: Timestamp,
    /// When it ended.
    pub ended: Option<Timestamp>,
}

/// Some things with commas between them.
pub(crate) fn listed(things: &[Words]) -> Option<Words> {
    things.iter().cloned().reduce(|one, other| api::note!("note.list", one, other).into())
}

impl Block {
    /// The lab's notes under the answer, which are about the whole line.
    #[must_use]
    pub fn notes_below(&self) -> Vec<Note> {
        let ignored = listed(&self.without_effect).map(api::without_effect);
        let summary = match (listed(&self.unchecked), ignored) {
            (Some(things), Some(more)) => Some(api::note!("note.unchecked-and", things, more)),
            (Some(things), None) => Some(api::note!("note.unchecked", things)),
            (None, ignored) => ignored,
        };
        let newer = self.only_newer.clone().map(|thing| api::note!("note.only-newer", thing));
        newer.into_iter().chain(summary).chain(self.offer.note()).collect()
    }

    /// All its notes, from the top. They are no part of what the command printed.
    #[must_use]
    pub fn notes(&self) -> Vec<Note> {
        let among = self.lines.iter().filter_map(|line| line.note.as_deref().cloned());
        among.chain(self.notes_below()).collect()
    }
}

/// All that is needed to draw one terminal.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TerminalView {
    /// Raised by every change.
    pub revision: u64,
    /// Oldest first; the last one is still running while `busy`.
    pub blocks: Vec<Rc<Block>>,
    /// Blocks dropped at the front.
    pub dropped: u64,
    /// The prompt now: the last line stands before the input, the others above it. It is empty
    /// while a command runs.
    pub prompt: Vec<String>,
    /// The input line, or type-ahead while a command runs. Hidden input is empty here.
    pub line: String,
    /// Cursor in `line`, counted in characters.
    pub cursor: u32,
    /// A foreground command runs.
    pub busy: bool,
    /// Keys go to the program as they are (`exec -it`).
    pub raw: bool,
    /// Names to choose from after the second Tab, drawn under the line.
    pub choices: Vec<String>,
    /// A program that fills the screen (`watch`, `docker stats`), instead of the blocks.
    pub screen: Option<Vec<String>>,
    /// The machine the innermost session is on (differs after `ssh`).
    pub machine: String,
    /// Whether the machine is off: nothing can be typed.
    pub off: bool,
    /// Width in characters.
    pub columns: u32,
    /// Height in characters.
    pub rows: u32,
}

impl TerminalView {
    /// Whether nano or vi fills the terminal.
    #[must_use]
    pub const fn edits(&self) -> bool {
        self.raw && self.screen.is_some()
    }

    /// The line in which nano or vi asks and reports.
    #[must_use]
    pub fn status_line(&self) -> Option<&str> {
        let mut rows = self.screen.as_ref().filter(|_| self.raw)?.iter().rev();
        rows.find(|row| *row != crate::editor_program::SHORTCUTS).map(|row| row.trim())
    }

    /// The terminal of a machine where nothing has been typed yet. For those who have no workbench
    /// yet; its size is unknown.
    #[must_use]
    pub fn fresh(machine: &str, address: &str) -> Self {
        let prompt = vec![place(machine, "root", address, "~"), MARK.to_owned()];
        Self { machine: machine.to_owned(), prompt, ..Self::default() }
    }

    /// Whether Ctrl+R searches the history: keys are looked for, a text would go into the line.
    #[must_use]
    pub fn searches(&self) -> bool {
        self.prompt.last().is_some_and(|last| last.contains("reverse-i-search)`"))
    }
}

/// The sign before a typed line.
pub(crate) const MARK: &str = "$ ";

/// The prompt's upper line, as on Play with Docker.
pub(crate) fn place(machine: &str, user: &str, address: &str, dir: &str) -> String {
    format!("[{machine}] (local) {user}@{address} {dir}")
}

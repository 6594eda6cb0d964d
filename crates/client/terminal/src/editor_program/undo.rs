//! The editors' own undo: Ctrl+Z takes a change back, and Ctrl+Shift+Z makes it again.

use super::Nano;
use sh::Key;

/// The most changes that can be taken back.
const MAX: usize = 1000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Changes {
    done: Vec<Change>,
    undone: Vec<Change>,
    /// The last key wrote a letter. A run of letters is one change.
    in_run: bool,
    /// Counts vi's commands.
    command: u64,
}

impl Changes {
    /// vi's `u` takes back together all that follows, up to the next command.
    pub(super) const fn begin_command(&mut self) {
        self.command += 1;
        self.in_run = false;
    }

    fn add(&mut self, change: Change) {
        self.undone.clear();
        if self.done.len() == MAX {
            self.done.remove(0);
        }
        self.done.push(change);
    }
}

/// Lines that were replaced, and where the cursor stood.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Change {
    /// The number of lines before them and behind them, which stayed as they were.
    around: (u32, u32),
    lines: Vec<String>,
    cursor: (u32, u32),
    command: u64,
}

impl Nano {
    /// Carries out a key that may change the text, so that it can be taken back.
    pub(super) fn undoable(&mut self, key: Key, edit: fn(&mut Self, Key)) {
        // No key reaches further than the lines next to the cursor's.
        let around = (self.row.saturating_sub(1), self.count().saturating_sub(self.row + 2));
        let before = self.between(around);
        edit(self, key);
        let is_letter = matches!(key, Key::Char(_));
        let continues = std::mem::replace(&mut self.changes.in_run, is_letter) && is_letter;
        if continues || self.between(around).lines == before.lines {
            return;
        }
        self.changes.add(before);
    }

    /// Puts other lines in the place of all, and keeps those that differ for undo.
    pub(super) fn set_lines(&mut self, lines: Vec<String>) {
        if lines == self.lines {
            return;
        }
        let (mut old, mut new) = (&self.lines[..], &lines[..]);
        let (mut above, mut below) = (0, 0);
        while old.first() == new.first() {
            (old, new) = (&old[1..], &new[1..]);
            above += 1;
        }
        while old.last() == new.last() {
            (old, new) = (&old[..old.len() - 1], &new[..new.len() - 1]);
            below += 1;
        }
        self.changes.add(self.between((above, below)));
        (self.lines, self.changed) = (lines, true);
    }

    pub(super) fn undo_command(&mut self) {
        let command = last_command(&self.changes.done);
        self.undo();
        while command.is_some() && last_command(&self.changes.done) == command {
            self.undo();
        }
    }

    pub(super) fn redo_command(&mut self) {
        let command = last_command(&self.changes.undone);
        self.redo();
        while command.is_some() && last_command(&self.changes.undone) == command {
            self.redo();
        }
    }

    pub(super) fn undo(&mut self) {
        match self.changes.done.pop() {
            Some(change) => {
                let back = self.restore(change);
                self.changes.undone.push(back);
            }
            None => self.message = "[ Nothing to undo ]".to_owned(),
        }
    }

    pub(super) fn redo(&mut self) {
        match self.changes.undone.pop() {
            Some(change) => {
                let back = self.restore(change);
                self.changes.done.push(back);
            }
            None => self.message = "[ Nothing to redo ]".to_owned(),
        }
    }

    fn between(&self, around: (u32, u32)) -> Change {
        let lines = self.lines[around.0 as usize..(self.count() - around.1) as usize].to_vec();
        Change { around, lines, cursor: (self.row, self.column), command: self.changes.command }
    }

    /// Puts former lines back, and returns the change that reverses this.
    fn restore(&mut self, Change { around, lines, cursor, command }: Change) -> Change {
        let back = Change { command, ..self.between(around) };
        let first = around.0 as usize;
        self.lines.splice(first..first + back.lines.len(), lines);
        (self.row, self.column) = cursor;
        (self.changed, self.changes.in_run) = (true, false);
        back
    }
}

fn last_command(changes: &[Change]) -> Option<u64> {
    changes.last().map(|change| change.command)
}

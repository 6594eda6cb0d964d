//! What a playthrough says after an input, or after some time.

use std::ops::Range;
use terminal::{Finished, FinishedLine, LabWord, MachineFile};

/// Why the player has looked at the lab.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Cause {
    /// Only time has passed.
    #[default]
    Clock,
    /// The lab has handled one of its events.
    Event,
    /// The last of [`Playthrough::inputs`](super::Playthrough::inputs) was carried out.
    Act,
}

/// All that one call has brought about. Each list is in the order of its events.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Happened {
    /// The cause of the last look.
    pub cause: Cause,
    /// Whether this had happened before: a work is reopened, or the past is played again.
    pub is_repeated: bool,
    /// The commands that have ended. One line may hold many.
    pub commands: Vec<Finished>,
    /// The typed lines that have ended.
    pub lines: Vec<FinishedLine>,
    /// The lab's words that were typed, and that the caller is to carry out.
    pub words: Vec<LabWord>,
    /// The files that nano or vi has saved.
    pub saved: Vec<MachineFile>,
    /// The places of the steps that have ended.
    pub passed: Range<usize>,
    /// Whether the player's view of the lesson may be another one.
    pub has_lesson_changed: bool,
}

impl Happened {
    /// Adds what has happened next.
    pub fn append(&mut self, mut later: Self) {
        self.cause = later.cause;
        self.is_repeated = later.is_repeated;
        self.commands.append(&mut later.commands);
        self.lines.append(&mut later.lines);
        self.words.append(&mut later.words);
        self.saved.append(&mut later.saved);
        self.has_lesson_changed |= later.has_lesson_changed;
        if self.passed.is_empty() {
            self.passed = later.passed;
        } else if !later.passed.is_empty() {
            self.passed.end = later.passed.end;
        }
    }

    pub(super) fn asks_to_undo_or_redo(&self) -> bool {
        self.words.iter().any(|word| matches!(word, LabWord::Undo | LabWord::Redo))
    }
}

//! How much help an attempt has taken since its start.
//!
//! The teacher's record holds the help of all attempts at a lesson. So an attempt that begins with
//! help in its record counts its own in its note, and for any other the record tells it.

use super::rule::Summary;
use lesson::work::WorkMetadata;
use serde::{Deserialize, Serialize};

/// An amount of help. Lessons are compared by it, and it is never shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Help {
    hints: u32,
}

impl Help {
    pub(crate) const NONE: Self = Self { hints: 0 };
    pub(crate) const HINT: Self = Self { hints: 1 };
    /// Most steps have three hints, and the last one gives the command.
    pub(crate) const SOLUTION: Self = Self { hints: 3 };

    pub(super) const fn and(self, more: Self) -> Self {
        Self { hints: self.hints.saturating_add(more.hints) }
    }

    pub(super) fn in_record(record: &WorkMetadata) -> Self {
        let mut help = Self::NONE;
        for step in record.steps() {
            help = help.and(Self { hints: step.hints });
            if step.solution {
                help = help.and(Self::SOLUTION);
            }
        }
        help
    }

    /// The help of a finished lesson. An exam offers none, and the oldest works recorded none.
    pub(crate) fn of_finished(attempt: &Summary) -> Option<Self> {
        let is_known = attempt.is_finished() && !attempt.is_exam && attempt.record.begun.is_some();
        is_known.then(|| attempt.note.help.unwrap_or_else(|| Self::in_record(&attempt.record)))
    }
}

//! A position in a lesson file.

use serde::{Deserialize, Serialize};

/// A place in a lesson file; both count from 1, columns in characters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Position {
    /// Line.
    pub line: u32,
    /// Column.
    pub column: u32,
}

impl Position {
    /// The beginning of a line.
    #[must_use]
    pub const fn of(line: u32) -> Self {
        Self { line, column: 1 }
    }
}

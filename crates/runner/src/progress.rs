//! A progress line on standard error. Only a terminal gets it, so logs and pipes stay clean.

use std::io::{IsTerminal, Write, stderr};

const CLEAR_LINE: &str = "\r\x1b[K";

/// Dropping it clears the line.
pub(crate) struct ProgressLine {
    is_shown: bool,
}

impl ProgressLine {
    pub(crate) fn new() -> Self {
        Self { is_shown: stderr().is_terminal() }
    }

    /// Replaces the line. Text before a line end stays on the screen.
    pub(crate) fn show(&self, text: &str) {
        if self.is_shown {
            // A progress line that cannot be written changes no result.
            let _ = write!(stderr(), "{CLEAR_LINE}{text}");
        }
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        self.show("");
    }
}

//! How much work a program of `sed`, `awk` or `grep` may do before the page has its turn again.

use std::cell::Cell;

/// Steps for one piece of input: about a tenth of a second.
const STEPS: u64 = 3_000_000;
/// More steps for each byte of a line, so that a plain program reads a long line too.
const STEPS_A_BYTE: u64 = 50;
/// Bytes of a line that bring more steps.
const LONGEST_LINE: usize = 1 << 19;
/// Bytes that are copied in one step.
const BYTES_A_STEP: usize = 4;

/// Steps that are left. A step is a command, an operator, or a character that is compared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fuel(Cell<u64>);

impl Default for Fuel {
    fn default() -> Self {
        Self(Cell::new(STEPS))
    }
}

impl Fuel {
    /// Takes steps. False if too few are left: then none is, and results are worth nothing.
    pub(super) fn spend(&self, steps: usize) -> bool {
        self.0.set(self.0.get().saturating_sub(steps as u64));
        !self.is_spent()
    }

    /// Takes the steps for copying so many bytes.
    pub(super) fn copy(&self, bytes: usize) -> bool {
        self.spend(1 + bytes / BYTES_A_STEP)
    }

    /// Adds the steps that a line of input brings.
    pub(super) fn add_line(&self, line: &str) {
        self.0.set(self.0.get() + STEPS_A_BYTE * (1 + line.len().min(LONGEST_LINE)) as u64);
    }

    pub(super) fn is_spent(&self) -> bool {
        self.0.get() == 0
    }

    pub(super) fn used(&self) -> usize {
        STEPS.saturating_sub(self.0.get()) as usize
    }

    /// What a tool says when it gives up.
    pub(super) fn complaint() -> api::Note {
        api::not_modelled(api::note!("note.sh.work"))
    }
}

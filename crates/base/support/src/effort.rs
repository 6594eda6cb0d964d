//! Counts simulated work, so that a limit on it is the same on every computer.
//!
//! The count is no part of a lab, because checks also work in copies that are thrown away. One
//! unit is about one step of a shell.
//!
//! **Invariant:** the model only adds to the count, so nothing in a lab depends on it.

use std::cell::Cell;

thread_local! {
    static SPENT: Cell<u64> = const { Cell::new(0) };
}

/// Counts work that was just simulated.
pub fn spend(units: u64) {
    SPENT.set(SPENT.get().wrapping_add(units));
}

/// Measures the work that this thread simulates from its start on.
#[derive(Clone, Copy, Debug)]
pub struct Meter {
    start: u64,
}

impl Meter {
    /// Begins to measure.
    #[must_use]
    pub fn start() -> Self {
        Self { start: SPENT.get() }
    }

    /// The units that were spent since the start.
    #[must_use]
    pub fn read(self) -> u64 {
        SPENT.get().wrapping_sub(self.start)
    }
}

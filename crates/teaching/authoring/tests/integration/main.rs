//! The tests of the authors' tools.

mod edition;
mod recorder;
mod validation;
mod verdicts;

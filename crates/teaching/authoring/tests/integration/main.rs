//! The tests of the authors' tools.

mod edition;
mod hiding;
mod recorder;
mod spelling;
mod validation;
mod verdicts;

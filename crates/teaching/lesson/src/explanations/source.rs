//! Where a message of the coach comes from.

use serde::{Deserialize, Serialize};

/// The source of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MessageFrom {
    /// Something the step needs is gone.
    Precondition,
    /// A `when` rule of the step.
    Rule,
    /// A rule common to all lessons, or what the command itself tells.
    Common,
    /// The first assertion still unmet.
    Assertion,
    /// The step's `done` line.
    Done,
}

//! What the simulator tells of a lesson that is to be handed to a class.

use lesson::{Diagnostic, Mode};
use serde::{Deserialize, Serialize};

/// How far it is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum HandOut {
    Validating,
    Refused(Vec<Diagnostic>),
    Ready(Box<Ready>),
}

/// A lesson that has passed validation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ready {
    pub id: String,
    pub title: String,
    /// The teacher's text.
    pub text: String,
    /// In the mode of its header.
    pub as_written: Edition,
    /// A practice lesson can also go without its solutions.
    pub as_homework: Option<Edition>,
}

/// What students get.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edition {
    pub mode: Mode,
    pub text: String,
    /// The end of an address that opens it.
    pub link: String,
}

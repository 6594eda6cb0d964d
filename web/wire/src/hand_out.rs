//! What the simulator tells of a lesson that is to be handed to a class.

use lesson::{Diagnostic, Mode, Severity};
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
    /// In the mode of the teacher's header.
    pub chosen: Edition,
    /// A lesson for practice as homework, or the reverse.
    pub other: Option<Edition>,
}

impl Ready {
    pub const fn toggle_homework(&mut self) {
        if let Some(other) = &mut self.other {
            std::mem::swap(&mut self.chosen, other);
        }
    }
}

/// What students get.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edition {
    pub mode: Mode,
    /// The teacher's text, whose header asks for this mode.
    pub source: String,
    pub text: String,
    /// The end of an address that opens it.
    pub link: String,
    /// The sections that are left out, and the errors for which it may not be handed out.
    pub findings: Vec<Diagnostic>,
}

impl Edition {
    pub fn is_refused(&self) -> bool {
        self.findings.iter().any(|finding| finding.severity == Severity::Error)
    }
}

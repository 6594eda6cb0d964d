//! What the page and the simulator say to each other about a lesson that is being recorded.

pub use author::recorder::{Edit, Field, Offer, Outline, OutlineStep};

use serde::{Deserialize, Serialize};

/// What the teacher asks for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Asked {
    /// The recorder opens, with the text of the last [`Told::Keep`].
    Open(String),
    Start,
    EndStep,
    ReopenStep,
    /// The page has made this change in its own outline already.
    Edit(Edit),
    /// The lesson is to be written and proven.
    Finish,
    Discard,
}

/// The simulator's answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Told {
    /// The recording as a text for the browser's storage; empty if there is none.
    Keep(String),
    /// The recording as it is now, if the lesson has started.
    Outline(Option<Outline>),
    /// Why nothing has changed.
    Refused(String),
    Made(Made),
}

/// A finished lesson, after its proof.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Made {
    pub file: String,
    pub text: String,
    /// The end of an address that opens the lesson.
    pub link: String,
    /// The proof's findings, as sentences.
    pub findings: Vec<String>,
    /// How many of them are errors.
    pub errors: usize,
}

//! What the page and the simulator say to each other about a lesson that is being recorded.

pub use authoring::recorder::{
    Edit, Field, LAB_FILE, Offer, Outline, OutlineStep, Overview, StepOverview,
};

use lesson::Work;
use serde::{Deserialize, Serialize};

/// What the teacher asks for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Asked {
    /// The recorder opens, with the text of the last [`Told::Keep`].
    Open(String),
    Start,
    /// A lesson's file is to be changed.
    File {
        name: String,
        text: String,
    },
    /// The open recording makes way for a new one.
    Another,
    /// The open recording makes way for this one of the others.
    Other(usize),
    Change(Change),
    /// The lesson is to be written and proven.
    Finish,
    /// The lesson is wanted as a file, without a validation.
    Download,
    /// The lesson is to be handed to a class, and keeps its id from now on.
    HandOut,
    Discard,
}

/// A change of the open recording. Each is a method of `Recording`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    EndStep,
    ReopenStep,
    Edit(Edit),
    Reword { step: usize, offer: usize, sentence: String },
    Free { step: usize, offer: usize },
    HideCauses(bool),
    GiveFiles { step: usize, are_given: bool },
    Redo(usize),
    Insert(usize),
    Move { from: usize, to: usize },
    Remove(usize),
    Restore(usize),
}

impl Change {
    /// Whether the page has made this change in its own outline already.
    pub const fn is_typed(&self) -> bool {
        matches!(self, Self::Edit(_) | Self::Reword { .. })
    }
}

/// The simulator's answer.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Told {
    /// The recordings as a text for the browser's storage; empty if there is none.
    Keep(String),
    Overview(Overview),
    Outline {
        /// The recording as it is now, if the lesson has started.
        outline: Option<Outline>,
        /// The titles of the other recordings.
        others: Vec<String>,
        /// [`Told::Made`] follows, unless something else is asked first.
        is_proving: bool,
    },
    /// The next step is to be done in the lab of this work.
    Lab(#[serde(with = "crate::json")] Box<Work>),
    /// The file is one for the text editor.
    Unopened {
        name: String,
        text: String,
        reason: String,
    },
    /// Why nothing has changed.
    Refused(String),
    Made(Made),
}

/// A finished lesson, after its validation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Made {
    pub file: String,
    pub text: String,
    pub findings: Vec<Finding>,
    /// How many of them are errors.
    pub errors: usize,
}

/// Something that the validation has found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The place of its step in the outline.
    pub step: Option<usize>,
    pub sentence: String,
}

//! The orders and news of "Testar minha stack".

use rehearsal::Needs;
use serde::{Deserialize, Serialize};
use share::Rc;

/// The beginning of a link that holds a stack file.
pub const LINK: &str = "#s1.";

/// What a person has filled in. The fields mean what those of a [`rehearsal::Plan`] mean.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Form {
    pub text: String,
    pub shape: (u32, u32),
    pub variables: Vec<(String, String)>,
    pub creates_external: bool,
    pub fits_nodes: bool,
}

/// What the simulator is asked.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Asked {
    Needs(Form),
    /// The first or the next piece of this form's rehearsal.
    Next(Form),
    /// The rehearsal ends where it is.
    Stop(Form),
    /// A [`Stand::kept`] has outlasted a reload.
    Restore(String),
    Replay(Form, usize),
    Link(String),
}

/// What the simulator answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Told {
    Needs(Result<Needs, String>),
    /// The form is the one that is rehearsed, which the person may have changed since.
    Stand(Form, Stand),
    Restored(Form, Stand),
    /// The title of a trial, and the text of a work that shows it.
    Replay(String, String),
}

/// How far a rehearsal is, in the reader's language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stand {
    /// A sentence about its progress, or Docker's words for a file that it refuses.
    pub status: String,
    /// So many pieces of so many are done. It is `None` unless the rehearsal is under way.
    pub progress: Option<(usize, usize)>,
    /// It is empty until the findings are complete.
    pub report: Rc<Vec<Section>>,
    /// The form and the report as a text that only the simulator reads.
    pub kept: String,
}

/// A part of the report. One without entries is a single sentence, such as the verdict.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Section {
    pub title: String,
    /// The verdict has the name of the gravest level here.
    pub level: String,
    /// Its entries show before the reader asks for them.
    pub is_open: bool,
    pub entries: Vec<Entry>,
}

/// A finding or a trial.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The code of a finding; empty for a trial.
    pub code: String,
    pub title: String,
    pub sentences: Vec<String>,
    /// The line that the editor marks.
    pub line: Option<u32>,
    /// The diff of a proven cure, and the whole file with that cure.
    pub cure: Option<(String, String)>,
    /// The trial that shows it.
    pub replay: Option<usize>,
}

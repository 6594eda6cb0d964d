//! The orders and news of "Ensaiar a stack".

use rehearsal::{Needs, Plan};
use serde::{Deserialize, Serialize};
use share::Rc;

/// The beginning of a link that holds a stack file.
pub const LINK: &str = "#s1.";

/// What the simulator is asked.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Asked {
    Needs(Plan),
    Start(Plan),
    /// The next piece of the rehearsal that is under way.
    Next,
    Replay(usize),
    Link(String),
}

/// What the simulator answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Told {
    Needs(Result<Needs, String>),
    Stand(Stand),
    /// The title of a trial, and the text of a work that shows it.
    Replay(String, String),
}

/// How far a rehearsal is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stand {
    Waiting,
    /// Docker's words for the file.
    Refused(String),
    /// So many trials of so many are done.
    Running(usize, usize),
    Done(Rc<Vec<Section>>),
}

/// A part of the report, in the reader's language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Section {
    pub title: String,
    pub entries: Vec<Entry>,
}

/// A finding or a trial.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The code of a finding; empty for a trial.
    pub code: String,
    pub title: String,
    pub sentences: Vec<String>,
    /// Lines of the file, each with what to write there.
    pub cures: Vec<(u32, String)>,
    /// The trial that shows it.
    pub replay: Option<usize>,
}

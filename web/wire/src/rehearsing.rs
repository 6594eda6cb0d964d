//! The orders and news of "Testar minha stack".

use crate::files::Read;
use api::Release;
use rehearsal::{Needs, Source};
use serde::{Deserialize, Serialize};
use support::Rc;

/// The beginning of a link that holds a stack file.
pub const LINK: &str = "#s1.";

/// What a person has filled in. The fields mean what those of a [`rehearsal::Plan`] mean.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Form {
    /// The stack files in the order of their `-c`. It is never empty.
    pub stack: Vec<Source>,
    /// `.env` and other files, by their paths from the first stack file's folder.
    pub others: Vec<Source>,
    /// The stack's name, or empty.
    pub name: String,
    pub shape: (u32, u32),
    pub variables: Vec<(String, String)>,
    pub creates_external: bool,
    pub fits_nodes: bool,
    pub lab: Option<LabOrigin>,
    /// A file has fixes or edits that were made here, and exist nowhere else.
    #[serde(default)]
    pub is_edited: bool,
}

/// The lab from which a form was filled in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LabOrigin {
    /// The key under which the page keeps it.
    pub slot: String,
    pub docker: Release,
    /// Its nodes, in the format of `docker node inspect`.
    pub nodes: String,
    /// Those nodes are rehearsed, and not the form's shape.
    pub uses_nodes: bool,
    /// The services that no longer are what the files say.
    pub changed_services: Vec<String>,
}

/// A stack that runs in a free lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeployedStack {
    pub name: String,
    /// The files from which it was deployed.
    pub files: Vec<crate::Path>,
}

impl Form {
    /// The form for a single file.
    pub fn of(text: String) -> Self {
        Self {
            stack: vec![Source { path: "stack.yml".to_owned(), text }],
            others: Vec::new(),
            name: String::new(),
            shape: (1, 3),
            variables: Vec::new(),
            creates_external: true,
            // The page shows the offer of labels, so there it can begin as taken.
            fits_nodes: true,
            lab: None,
            is_edited: false,
        }
    }

    pub fn files(&self) -> impl Iterator<Item = &Source> {
        self.stack.iter().chain(&self.others)
    }

    pub fn has_stack(&self) -> bool {
        self.stack.iter().any(|file| !file.text.trim().is_empty())
    }
}

/// What the simulator is asked.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Asked {
    /// These files were handed in, and one of them may be a stack.
    Sort(Vec<Read>),
    Example,
    /// The form for a stack of the open lab is wanted. `slot` goes into its [`LabOrigin`].
    FromLab {
        stack: String,
        slot: String,
    },
    Needs(Form),
    /// The first or the next piece of this form's rehearsal.
    Next(Form),
    /// The rehearsal ends where it is.
    Stop(Form),
    /// A [`Stand::kept`] has outlasted a reload.
    Restore(String),
    /// The files and the page of this [`Stand::kept`] are wanted as a ZIP.
    Download(String),
    Replay(Form, usize),
    Link(String),
}

/// What the simulator answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Told {
    Sorted {
        stack: Option<Source>,
        others: Vec<Source>,
    },
    /// A whole form, which is to be rehearsed at once.
    Filled(Form),
    Needs(Reading),
    /// The form is the one that is rehearsed, which the person may have changed since.
    Stand(Form, Stand),
    Restored(Form, Stand),
    /// The title of a trial, and the text of a work that shows it.
    Replay(String, String),
    Link(StackLink),
}

/// What a link to the stack would hold, for the user to approve.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StackLink {
    /// The end of the address, with all that the user wrote.
    pub whole: String,
    /// A label for each likely secret.
    pub secrets: Vec<String>,
    /// Like `whole`, with example values for those secrets, unless one cannot be replaced.
    pub redacted: Option<String>,
    /// Every value and comment of `redacted`, or else of `whole`. The harmless ones come last.
    pub values: Vec<String>,
}

/// What the simulator makes of a form before anything runs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    pub needs: Needs,
    /// Why it cannot be rehearsed, or empty.
    pub error: String,
    /// A sentence about the files that are missing, or empty.
    pub warning: String,
    /// Sentences about what is done with the other files.
    pub notes: Vec<String>,
    /// The paths of the other files that are stacks too.
    pub other_stacks: Vec<String>,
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
    /// The stack files that change if all fixes are applied.
    #[serde(rename = "all_cured")]
    pub all_fixed: Vec<Source>,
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

/// A finding, a trial or a step of the deploy.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The code of a finding; empty for anything else.
    pub code: String,
    pub title: String,
    pub sentences: Vec<String>,
    /// Lines for a shell, or empty.
    pub commands: String,
    /// The file and the line that the editor marks.
    pub line: Option<(String, u32)>,
    /// The diff of a proven fix, and the files that it changes.
    #[serde(rename = "cure")]
    pub fix: Option<(String, Vec<Source>)>,
    /// The trial that shows it.
    pub replay: Option<usize>,
}

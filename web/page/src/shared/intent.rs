//! What a feature may ask of the rest of the page. Features do not know each other: their
//! components and reducers send an [`Intent`], and [`crate::state`] passes it to those concerned.

use super::{LabCommand, Menu, Mode, Screen, Speed, Tool, WorkCommand};
use lesson::work::Student;
use locale::Language;
use terminal::Browse;
use wasm_bindgen::JsValue;
use wire::{Form, Path};

/// Something that concerns more than the feature that asks for it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Intent {
    Screen(Screen),
    Mode(Mode),
    Menu(Option<Menu>),
    /// A tool is used, and keeps its button from then on.
    Tool(Tool),
    Language(Language),
    /// Something about which lab is open, or about what is kept.
    Labs(LabCommand),
    WorkCommand(WorkCommand),
    /// Another incident on call, of this level and by this random number.
    DrawIncident {
        level: u32,
        random: u32,
    },
    /// The learner takes the route at this place of the course's list.
    Route(usize),
    /// A lesson is about to open, and is to show this passed step.
    ShowStep {
        file: String,
        step: usize,
    },
    /// "Continuar" below a finished step.
    TurnPage,
    /// The player is to show what has happened.
    Explain,
    /// Takes the last command back.
    Undo,
    Speed(Speed),
    /// The open lab's stack with this name is to be rehearsed.
    Rehearse(String),
    /// The open lab shows the rehearsal's trial with this title.
    Trial(String),
    /// A clock that stands goes on.
    Resume,
    /// The student confirms a long paste.
    RunPaste {
        machine: String,
        text: String,
    },
    /// A whole line to replace what stands in a machine's prompt.
    Insert {
        machine: String,
        text: String,
    },
    /// Like `Insert`, followed by Enter.
    Run {
        machine: String,
        text: String,
    },
    /// The pointer is at something of which these words speak; without words it is at nothing.
    Point(String),
    /// A file opens in the editor, perhaps at a line.
    OpenFile(Path, Option<u32>),
    /// A folder of a machine is offered as a file.
    Pack(Path),
    /// The small browser opens with the cursor in its address line.
    OpenBrowser,
    Browse(Browse),
    /// Whether a draft is shown as its text, or as the lesson that a learner sees.
    ShowDraft(bool),
    /// The learner's certificate is wanted.
    Certificate,
    /// The browser's files and folders are to be read.
    Read(DropTarget, Vec<JsValue>),
    /// The lesson on the screen is to be handed to a class.
    HandOut,
    /// The work is wanted in this form. The student is asked about unsaved text first.
    Share(Form),
    SaveAndShare(Form),
    /// Like `Share`, without the editor's unsaved text.
    ShareAsSaved(Form),
    Copy(String),
    Download {
        name: String,
        text: String,
    },
}

impl Intent {
    /// Whether it leads to [deferred code](crate::platform::deferred).
    pub(crate) const fn is_deferred(&self) -> bool {
        matches!(self, Self::Screen(screen) if screen.is_deferred())
            || matches!(
                self,
                Self::ShowDraft(_) | Self::Certificate | Self::HandOut | Self::Explain
            )
    }

    /// This intent, once the name that a form has given is taken.
    pub(crate) fn signed_by(self, student: Student) -> Self {
        Self::WorkCommand(WorkCommand::Sign(student, self.into()))
    }
}

/// Where files go that were dropped or chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum DropTarget {
    /// Their content tells. The machine is the one under the pointer; empty if there is none.
    Any(String),
    /// This machine, whatever they are.
    Machine(String),
    /// Like `Any`, but a lesson opens in the recorder.
    Recorder(String),
    /// The class that is shown.
    Class,
    /// The teacher's own lessons, which grade that class.
    OwnLessons,
    /// They hold the teacher's decisions in grading.
    Decisions,
    /// The course that is being made.
    Course,
    /// The rehearsal of a stack file.
    Rehearsal,
}

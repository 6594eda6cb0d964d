//! What follows from an action outside the state. [`crate::effect`] carries it out.

use super::{Model, Reopen};
use crate::draft::Origin;
use crate::editing::Unsaved;
use crate::files::Aim;
use crate::platform::shelf::Pieces;
use crate::state::Gate;
use crate::wire::Order;
use api::Release;
use lesson::work::Student;
use locale::Tongue;
use wasm_bindgen::JsValue;

/// Something to be done outside the state.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Effect {
    /// The simulator has begun or ceased to take orders.
    Listens(bool),
    /// A message of the simulator is to be read.
    Hear(Vec<u8>),
    /// The browser reloads the page.
    Reload,
    /// The cursor goes to the open prompt, when the page shows it.
    Focus,
    /// A part of the page is brought into view, when the page shows it.
    Reveal(Part),
    Theme(bool),
    /// The texts of a language are to be fetched.
    BringLanguage(Tongue),
    Language(Tongue),
    /// A setting shall be remembered: its name, its value.
    Keep(&'static str, String),
    Copy(String),
    Download {
        name: String,
        text: String,
    },
    /// The editor's unsaved texts are to be remembered with the open lab.
    KeepUnsaved(Unsaved),
    /// The editor's cursor goes behind so many UTF-16 units.
    Cursor(u32),
    /// The browser's files and folders are to be read.
    Read(Aim, Vec<JsValue>),
    /// A text to write on is wanted.
    Draft(Origin),
    /// A lesson's text is to be kept and read: its file, the text.
    Look(String, String),
    Labs(Keeping),
    /// The desk gets an order.
    Desk(Order),
}

/// Parts of the page that come into view by themselves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    Title,
    Hint,
    Solution,
    /// The result of a finished step.
    Result,
    /// The heading of the step that is open.
    Step,
    /// The heading behind the last step.
    End,
    /// The heading of the screen that has taken the lab's place.
    Screen,
    /// The address line of the small browser.
    Address,
}

/// Orders about which lab is open, and about what is kept.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Keeping {
    Model(Model, Release),
    /// The free lab of an address that names its machines and its Docker.
    FreeWith(String, Release),
    /// The free lab that was open last.
    FreeLab,
    OpenLesson(String),
    ReadLesson {
        name: String,
        text: String,
    },
    /// A work from a link or a file.
    OpenWork(String),
    Restart,
    /// One of our lessons from its start, in a new draw.
    Anew(String),
    BeginExam(Gate, Student),
    /// The teacher's course gives way to ours.
    LeaveCourse,
    FetchLesson(String),
    /// The stack file at this address is to be rehearsed.
    FetchStack(String),
    Reopen(String, Reopen),
    Pieces(String, Pieces),
    DeleteLab(String),
    NewEdition,
    KeepHere,
    TakeBack,
    /// The simulator is stuck: the lab goes on without its last command.
    BreakOff,
}

impl Keeping {
    /// Whether another lab is wanted.
    pub(crate) const fn opens_another(&self) -> bool {
        let named =
            matches!(self, Self::OpenLesson(_) | Self::ReadLesson { .. } | Self::OpenWork(_));
        named
            || matches!(self, Self::BeginExam(..) | Self::Anew(_))
            || matches!(self, Self::Model(..) | Self::FreeWith(..) | Self::FreeLab | Self::Restart)
    }

    /// The slot of the lab that the order opens, if it names one.
    pub(crate) fn slot(&self) -> Option<&str> {
        let (Self::OpenLesson(name) | Self::ReadLesson { name, .. }) = self else { return None };
        Some(name)
    }
}

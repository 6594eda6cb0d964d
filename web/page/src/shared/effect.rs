//! What follows from an action outside the state. [`crate::effect`] carries it out.

use super::{Destination, DropTarget, Intent, Model, WorkCommand};
use crate::platform::dom::Part;
use crate::storage::{Help, Pieces, Slot, Unsaved};
use api::Release;
use authoring::name_collision;
use lesson::Work;
use lesson::work::Student;
use locale::Language;
use terminal::WorkbenchInput;
use wasm_bindgen::JsValue;
use wire::files::Read;
use wire::{Origin, ToWorker};

/// Something to be done outside the state.
#[derive(Debug, PartialEq)]
pub(crate) enum Effect {
    /// A feature asks this of the others. [`crate::state::reduce`] passes it on at once.
    Ask(Intent),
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
    BringLanguage(Language),
    Language(Language),
    /// A setting shall be remembered: its name, its value.
    Keep(&'static str, String),
    /// The open attempt has taken more help.
    KeepHelp(Help),
    KeepRevised(crate::storage::revised::Mark),
    /// The kept attempts are to be counted, for a lesson's ending.
    CountWorks,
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
    Read(DropTarget, Vec<JsValue>),
    /// A text to write on is wanted.
    Draft(Origin),
    /// A lesson's text is to be kept and read: its file, the text.
    Look(String, String),
    /// The editor is to be told when the typing pauses.
    AwaitPause,
    /// The lab of the kept recording is to open, and then the recording. This is asked next.
    OpenRecording(Option<wire::recording::Asked>),
    /// The open lab is that of the recording from now on.
    KeepRecordedLab,
    /// A reload no longer returns to the recorder.
    LeaveRecorder,
    /// Like `Look`, for a text that takes the place of the draft.
    ReplaceDraft(String, String),
    /// The course that is being made is to be kept, as this text.
    KeepCourse(String),
    /// Students may have these lessons, so grading needs them.
    KeepVersions(Vec<String>),
    /// The course is deleted, and its exams must not stay behind.
    ForgetExams,
    /// The lesson of the open lab is to be handed to a class.
    HandOutOpenLesson,
    /// A class is to be graded, with the lessons and the answers that this browser has kept.
    Count(wire::ClassInput),
    /// The browser is to remember these decisions of a teacher.
    KeepDecisions(grading::Decisions),
    /// The open lab's stack with this name is to be rehearsed.
    Rehearse(String),
    /// The form and the report of the rehearsal are to outlast a reload of this tab.
    KeepStack(String, String),
    Go(Destination),
    Labs(LabCommand),
    WorkCommand(WorkCommand),
    /// The workbench gets an order.
    Workbench(ToWorker),
}

/// Orders about which lab is open, and about what is kept.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum LabCommand {
    Model(Model, Release),
    /// The free lab of an address that names its machines and its Docker.
    FreeWith(String, Release),
    /// The free lab that was open last.
    FreeLab,
    /// The lab that an address means by this slot. Of a lesson that is the present attempt.
    Open(Slot),
    /// The very work that this slot holds.
    OpenSlot(Slot),
    /// Like `OpenSlot`, where the student has not chosen it: its lesson opens where it did before.
    Restore(Slot),
    /// A lesson that is being written, from its start.
    TryLesson {
        slot: Slot,
        text: String,
    },
    ReadLesson {
        slot: Slot,
        text: String,
    },
    /// A course page that was dropped, with the files that came with it.
    ImportPage {
        slot: Slot,
        text: String,
        beside: Vec<Read>,
    },
    /// The text of one of our lessons has come for a slot, or the reason why it has not.
    Came(Slot, Result<String, Box<super::Notice>>),
    /// One work from a link or a file, to be looked at.
    OpenWork(String),
    /// Such a work once more, beside the copy that its reader has changed.
    OpenAsSent(Box<Work>),
    Restart,
    /// A lesson of the course or an incident from its start, in a new draw.
    Anew(Slot),
    BeginExam(Box<Gate>, Student),
    /// The teacher's course gives way to ours.
    LeaveCourse,
    FetchLesson(String),
    /// The stack file at this address is to be rehearsed.
    FetchStack(String),
    /// A lab whose last start never ended is to be opened after all.
    Reopen(Slot, Reopen),
    Pieces(Slot, Pieces),
    /// The lesson as it is today, from its start.
    NewEdition,
    /// The commands of the attempt at `from` are to be played in this text, as a new attempt.
    Replay {
        from: Slot,
        file: String,
        text: String,
    },
    /// That new attempt, once the former one has been read.
    BeginReplay(Box<Work>),
    /// This page shall be the one that keeps the lab.
    KeepHere,
    /// The other page's work is safe: this one is kept from now on.
    TakeBack,
    /// The simulator is stuck: the lab goes on without the command that is running.
    BreakOff,
}

impl LabCommand {
    /// Whether another lab is wanted.
    pub(crate) const fn opens_another(&self) -> bool {
        let named = matches!(self, Self::Open(_) | Self::ReadLesson { .. } | Self::OpenWork(_));
        named
            || matches!(self, Self::OpenAsSent(_))
            || matches!(self, Self::BeginExam(..) | Self::Anew(_) | Self::BeginReplay(_))
            || matches!(self, Self::OpenSlot(_) | Self::Restore(_) | Self::TryLesson { .. })
            || matches!(self, Self::ImportPage { .. })
            || matches!(self, Self::Model(..) | Self::FreeWith(..) | Self::FreeLab | Self::Restart)
    }

    /// The order for a file that a person has handed in.
    pub(crate) fn dropped(name: &str, text: String) -> Self {
        Self::ReadLesson { slot: slot_of_file(name), text }
    }

    /// The order for a course page that a person has handed in.
    pub(crate) fn page(name: &str, text: String, beside: Vec<Read>) -> Self {
        Self::ImportPage { slot: slot_of_file(name), text, beside }
    }

    /// The order for a lesson that its author wants to try.
    pub(crate) fn tried(name: &str, text: String) -> Self {
        Self::TryLesson { slot: slot_of_file(name), text }
    }

    /// The slot of the lab that the order opens, if it names one.
    pub(crate) fn slot(&self) -> Option<&Slot> {
        let (Self::Open(slot)
        | Self::OpenSlot(slot)
        | Self::Restore(slot)
        | Self::ReadLesson { slot, .. }) = self
        else {
            return None;
        };
        Some(slot)
    }
}

/// A file from outside never opens among the attempts at one of our lessons.
pub(crate) fn slot_of_file(name: &str) -> Slot {
    let name =
        if web_common::lessons::known(name) { name_collision::kept_as(name) } else { name.into() };
    Slot::from_key(&name)
}

/// How much of a kept lab is played again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reopen {
    Whole,
    WithoutLast,
}

/// An exam that asks who its student is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Gate {
    pub(crate) slot: Slot,
    pub(crate) text: String,
    pub(crate) title: String,
    /// Its minutes.
    pub(crate) limit: Option<u32>,
    /// The attempt that somebody has begun in this browser, and who that was.
    pub(crate) begun: Option<(Slot, Student)>,
}

/// A change without an effect.
pub(crate) fn set<T>(place: &mut T, value: T) -> Vec<Effect> {
    *place = value;
    Vec::new()
}

/// One effect more.
pub(crate) fn and(mut effects: Vec<Effect>, effect: Effect) -> Vec<Effect> {
    effects.push(effect);
    effects
}

pub(crate) fn input(input: WorkbenchInput) -> Vec<Effect> {
    vec![Effect::Workbench(ToWorker::Input(input))]
}

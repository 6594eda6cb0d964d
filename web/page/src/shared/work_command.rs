//! Commands about saved works and their owners.

use super::{Gate, Intent};
use crate::storage::rule::Summary;
use crate::storage::{Seat, Slot};
use lesson::work::Student;

/// Stands behind a work's link that is plainly not the reader's own, so that nobody is asked.
pub(crate) const ONLY_LOOK: &str = "&olhar";

/// An order about a student's kept works.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum WorkCommand {
    /// The text of a file of works has come.
    Receive(String),
    Download(Slot),
    /// The work that the home has listed so is to go for good.
    Delete(Box<Summary>),
    DownloadDamaged(Slot),
    DeleteDamaged(Slot),
    /// This attempt of an exam is the one to hand in.
    Choose(Box<Summary>),
    /// Her file has left this work out. It is to count, and she is to get the file again.
    Include(Box<Summary>, Student),
    /// The student wants to say whose the work in this slot is.
    AskWhose(Slot),
    Answer(Arrival, Whose),
    /// The works that were done under another title of the course are to count in this one.
    BringIntoCourse,
    /// Works have become attempts. If there was only one, its lesson is to open.
    TakenIn {
        lesson: Option<String>,
    },
    /// The storage may have changed without the open lab's doing.
    LookAgain,
    /// A form has given a name. The intent follows, unless that may be another student's.
    Sign(Student, Box<Intent>),
    /// The same for the form at an exam's entrance.
    EnterExam(Box<Gate>, Student),
    /// A form has given a name, and the student has said that all work here is theirs.
    Rename(Student, Box<Intent>),
    /// The student of this seat wants to take over, or a new one.
    Change(Option<Seat>),
    /// Another student takes over, with the unsigned attempts that have these seeds.
    Become(Newcomer, Vec<u64>),
    /// The page is loaded anew at this seat.
    Switch(Seat),
    /// The student has her file, so her work is to leave this browser.
    Leave,
}

impl WorkCommand {
    /// Whether it answers the question that a notice asks.
    pub(crate) const fn is_answer(&self) -> bool {
        matches!(
            self,
            Self::Answer(..)
                | Self::Rename(..)
                | Self::Become(..)
                | Self::Leave
                | Self::Include(..)
        )
    }
}

/// A student who may not be the one whose work is shown.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Newcomer {
    /// A form with this intent has given the name.
    Named(Student, Box<Intent>),
    /// A button has named the seat, or asked for a new one.
    At(Option<Seat>),
}

/// Works of which the page cannot tell whose they are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Arrival {
    /// Those of the file that was opened last, which are not kept yet.
    File,
    Kept(Slot),
}

/// What the person at the page says of such works.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Whose {
    Mine,
    /// They are hers, and what was here before is somebody else's.
    MineAlone,
    OnlyLook,
}

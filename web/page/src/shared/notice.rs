//! What the page tells a person in a strip under its bar.

use super::{Arrival, LabCommand, Newcomer};
use crate::storage::Slot;
use crate::storage::portfolio::Contents;
use crate::storage::rule::Summary;
use crate::storage::signing::Unsigned;
use lesson::Work;
use lesson::work::Student;
use wire::files::Told;

/// Something to tell. It stays until it is dismissed, expires, or its lab is left.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Notice {
    /// One of those that the simulator can give too.
    Common(wire::Notice),
    /// The storage held something unreadable; its text can be had as a file.
    Corrupt { text: String },
    /// The storage has no room for something, so only a downloaded file has it.
    OnlyInFile(String),
    /// A dropped file that is none.
    NotMarkdown { file: String },
    /// A link names a lesson of another page: it is read only if the learner wants it.
    AskLesson { address: String },
    /// The address names a stack file elsewhere, which is fetched only if the person agrees.
    AskStack { address: String },
    /// The lab shows the trial of a rehearsal that has this title.
    Trial(String),
    /// `address` holds these secrets, and is shown only if the user insists.
    SecretLink { address: String, secrets: Vec<String> },
    /// The editor has unsaved text in these files, which the work in this form would lack.
    /// `has_failed` says that they could not be saved from here.
    Unsaved { files: Vec<wire::Path>, form: wire::Form, has_failed: bool },
    /// The file of all works lacks text that is unsaved in the editor of this lab.
    UnsavedElsewhere { slot: Slot },
    /// The lesson could not be loaded.
    Elsewhere { address: String, reason: String },
    /// A work that is none, or of a newer page; why.
    BadWork { newer: bool },
    /// The link of a course is damaged.
    BadCourse,
    /// A work, or what was open last, belongs to a lesson that this page does not have.
    UnknownLesson { file: String },
    /// The lesson has been rewritten since this work was begun; the work goes on in its text.
    /// `replay` is the order that plays its commands in the new one. An exam has none.
    NewEdition { replay: Option<LabCommand> },
    /// The student has worked in another version of the lesson that has just begun.
    OtherVersion { former: Box<Summary>, replay: LabCommand },
    /// The attempt in this place has passed more steps than the one that has opened.
    BetterAttempt { slot: Slot },
    /// A shared lab has opened with its reader's changes.
    ChangedCopy { sent: Box<Work> },
    /// The student has asked for the file of all her works.
    HandIn(Box<HandIn>),
    /// The page is open inside an app, and came from this address.
    WebView { address: String },
    /// This page lacks the text in which the work was done, so the work goes on in today's.
    MissingEdition,
    /// Several works came: so many were kept, and so many had no room.
    Works { kept: usize, lost: usize, are_own: bool },
    /// The page cannot tell whose these works are. A student who is not known has no name, and
    /// `may_be_another` says that the works may belong to another student than the present one.
    Whose { arrival: Arrival, signer: Student, present: Student, may_be_another: bool },
    /// The page asks which of the work here is a newcomer's.
    Handover(Box<Handover>),
    /// Confirms deleting the work in this file. `left_out` counts the other works, which stay.
    /// Without any work of theirs there is no file.
    ConfirmLeaving { file: Option<String>, left_out: usize },
    /// The browser does not give out what is kept in this place now; nothing of it was touched.
    Unread { slot: Slot },
    /// For that reason these places are not in the file that was written.
    Missing { slots: Vec<Slot> },
    /// Another page's work in the same lab was kept in this place.
    Aside { slot: Slot },
    /// A work made way for another text or for a part of itself, and is kept in this place.
    Beside { slot: Slot },
    /// A new free lab began, and the one before it is kept in this place.
    Former { slot: Slot },
    /// The last start of the lab in this place never ended. It waits for the learner's choice.
    NeverEnded { slot: Slot },
    /// The work as an address.
    Link { address: String },
    /// The address names a Docker that the lab does not have.
    UnknownDocker { docker: String },
    /// The address names a language that the page does not have.
    UnknownLanguage { tag: String },
    /// The address names a lab that only another browser keeps.
    NotKeptHere,
}

/// What is known when the student at the page may have changed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Handover {
    pub(crate) newcomer: Newcomer,
    /// Whether the newcomer's name has a seat already.
    pub(crate) is_known: bool,
    /// It is empty if nobody has given a name here.
    pub(crate) present: Student,
    pub(crate) unsigned: Vec<Unsigned>,
}

/// The file of all works, as its student is told of it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct HandIn {
    /// Its name. An empty file is not saved.
    pub(crate) file: Option<String>,
    pub(crate) contents: Contents,
    pub(crate) student: Student,
}

impl HandIn {
    /// Whether it holds a lesson, and leaves nothing out.
    pub(crate) const fn is_complete(&self) -> bool {
        !self.contents.lessons.is_empty() && self.contents.left_out.is_empty()
    }
}

impl From<wire::Notice> for Notice {
    fn from(notice: wire::Notice) -> Self {
        Self::Common(notice)
    }
}

impl Notice {
    /// A finished sentence.
    pub(crate) const fn plain(text: String) -> Self {
        Self::Common(wire::Notice::Plain(text))
    }

    /// The offer of a link, whose address begins with `base`.
    pub(crate) fn of_link(wire::Link { end, secrets }: wire::Link, base: &str) -> Self {
        let address = [base, &end].concat();
        if secrets.is_empty() {
            return Self::Link { address };
        }
        Self::SecretLink { address, secrets }
    }

    /// A message about files that were handed in.
    pub(crate) const fn files(told: Told) -> Self {
        Self::Common(wire::Notice::Files(told))
    }

    /// Whether it only says that files have reached a machine.
    pub(crate) const fn is_put(&self) -> bool {
        matches!(
            self,
            Self::Common(
                wire::Notice::Files(Told::Put(..)) | wire::Notice::Offer { has_failed: false, .. }
            )
        )
    }

    /// Whether it only reports a success, and so goes away by itself.
    pub(crate) const fn expires(&self) -> bool {
        self.is_put() || matches!(self, Self::Former { .. } | Self::Works { lost: 0, .. })
    }

    pub(crate) const fn is_of_offer(&self) -> bool {
        matches!(self, Self::Common(wire::Notice::Offer { .. }))
    }

    /// Whether it waits for the student's word on her works.
    pub(crate) const fn is_question(&self) -> bool {
        matches!(self, Self::Whose { .. } | Self::Handover(_) | Self::ConfirmLeaving { .. })
    }

    /// Whether it speaks of the open lab as it is now, and would mislead beside another.
    pub(crate) const fn is_about_open_lab(&self) -> bool {
        matches!(self, Self::NewEdition { .. } | Self::OtherVersion { .. } | Self::HandIn(_))
            || matches!(self, Self::ChangedCopy { .. } | Self::Trial(_) | Self::MissingEdition)
            || matches!(self, Self::Common(wire::Notice::OtherEnd | wire::Notice::Plain(_)))
            || matches!(self, Self::Common(wire::Notice::Files(Told::NotPut(..))))
            || matches!(self, Self::BetterAttempt { .. } | Self::Unsaved { .. })
            || self.is_of_offer()
            || self.is_long_paste()
    }

    pub(crate) const fn is_long_paste(&self) -> bool {
        matches!(self, Self::Common(wire::Notice::LongPaste { .. }))
    }

    pub(crate) const fn is_link(&self) -> bool {
        matches!(self, Self::Link { .. } | Self::SecretLink { .. })
    }
}

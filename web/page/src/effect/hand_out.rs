//! Prepares what a teacher gives to her class, and keeps it for the grading.

use super::Effects;
use crate::platform::location;
use crate::shared::{Destination, Notice};
use crate::state::Action;
use crate::storage::handed_out::{self, HandedOut, Receipt};
use crate::storage::{self, Slot};
use crate::teaching::building::Building;
use crate::teaching::hand_out::{Dialog, Own};
use crate::{lessons, teaching};
use grading::{Decisions, OwnFile, Role};
use lesson::{Lesson, Mode};
use locale::{Language, say};
use web_common::browser::now;
use wire::hand_out::HandOut;
use wire::{ClassInput, ToWorker};

impl Effects {
    /// One of our lessons goes by its address, and any other with its text.
    pub(super) fn hand_out_open_lesson(&mut self) {
        let work = &self.open_lab().work;
        let (file, text) = (work.lesson.clone(), work.head.text.clone());
        match web_common::lessons::ours(&file) {
            Some(ours) => self.hand_out_ours(ours),
            None => text.into_iter().for_each(|text| self.link.give(ToWorker::HandOut(text))),
        }
    }

    fn hand_out_ours(&mut self, ours: &lessons::Listed) {
        let address = Destination::Lab(Slot::Lesson(ours.file.to_owned())).address();
        self.show_dialog(Dialog::Ours { title: ours.title().to_owned(), address });
    }

    pub(super) fn take_hand_out(&mut self, hand_out: HandOut) {
        self.show_dialog(match hand_out {
            HandOut::Validating => Dialog::Validating,
            HandOut::Refused(errors) => Dialog::Refused(errors),
            HandOut::Ready(mut lesson) => {
                if lesson.chosen.mode == Mode::Practice && handed_out::was_homework(&lesson.id) {
                    lesson.toggle_homework();
                }
                let is_kept = lesson.chosen.mode != Mode::Exam;
                let receipt =
                    is_kept.then(|| handed_out::keep(&lesson.chosen.source, Some(now()))).flatten();
                Dialog::Own(Box::new(Own {
                    lesson: *lesson,
                    base: location::base(),
                    version: receipt.as_ref().map(|receipt| receipt.number),
                    evicted: receipt.iter().flat_map(evicted_files).collect(),
                    former_title: receipt.and_then(|receipt| receipt.former_title),
                }))
            }
        });
    }

    pub(super) fn keep_course(&mut self, text: &str) {
        if !storage::set_setting(Building::SETTING, text) {
            self.out.push(Action::Notice(Notice::plain(say!("page.build.unkept"))));
        }
    }

    /// Keeps the texts that the course builder has handed out or replaced.
    pub(super) fn keep_versions(&mut self, texts: &[String]) {
        let mut unkept = Vec::new();
        for text in texts {
            match handed_out::keep(text, Some(now())) {
                Some(receipt) => unkept.extend(evicted_files(&receipt)),
                None => unkept.push(Lesson::header(text).id),
            }
        }
        if !unkept.is_empty() {
            let sentence = say!("page.hand-out.evicted", files = unkept.join(", "));
            self.out.push(Action::Notice(Notice::plain(sentence)));
        }
    }

    /// The storage may have changed since the last input, also in another tab.
    pub(super) fn grade(&mut self, mut input: ClassInput) {
        input.own.splice(..0, files_to_grade());
        input.decisions = storage::decisions::all();
        input.decisions.merge(self.unkept_decisions.clone());
        self.link.give(ToWorker::Count(input));
    }

    pub(super) fn keep_decisions(&mut self, newer: Decisions) {
        self.unkept_decisions.merge(newer);
        if storage::decisions::keep(self.unkept_decisions.clone()) {
            self.unkept_decisions = Decisions::default();
        } else {
            self.out.push(Action::Notice(Notice::plain(say!("files.decisions.unkept"))));
        }
    }

    fn show_dialog(&mut self, dialog: Dialog) {
        self.out.push(Action::Teach(teaching::Action::Dialog(Some(dialog))));
    }
}

fn file_of(version: &HandedOut) -> String {
    let id = version.id().replace(['/', '\\'], "-");
    say!(Language::reader() => "page.hand-out.version-file", id, number = version.number)
}

fn evicted_files(receipt: &Receipt) -> impl Iterator<Item = String> {
    receipt.evicted.iter().map(file_of)
}

/// The handed-out lessons as the teacher's own files, the oldest first.
fn files_to_grade() -> Vec<OwnFile> {
    let file = |version: HandedOut| OwnFile {
        path: file_of(&version),
        role: Role::HandedOut(grading::HandOut { number: version.number, date: version.date }),
        text: Ok(version.text),
    };
    handed_out::all().into_iter().rev().map(file).collect()
}

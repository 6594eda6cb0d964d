//! Prepares what a teacher gives to her class, and keeps it for the grading.

use super::Effects;
use crate::platform::location;
use crate::shared::Place;
use crate::state::Action;
use crate::storage::{Slot, handed_out};
use crate::teaching::hand_out::{Dialog, Own};
use crate::{lessons, teaching};
use lesson::{Lesson, Mode};
use locale::{Tongue, say};
use wire::Order;
use wire::files::Read;
use wire::hand_out::HandOut;

impl Effects {
    /// One of our lessons goes by its address, and any other with its text.
    pub(super) fn hand_out_open_lesson(&mut self) {
        let work = &self.open_lab().work;
        let (file, text) = (work.lesson.clone(), work.head.text.clone());
        match wire::lessons::ours(&file) {
            Some(ours) => self.hand_out_ours(ours),
            None => text.into_iter().for_each(|text| self.link.give(Order::HandOut(text))),
        }
    }

    fn hand_out_ours(&mut self, ours: &lessons::Listed) {
        let address = Place::Lab(Slot::Lesson(ours.file.to_owned())).address();
        self.show_dialog(Dialog::Ours { title: ours.title().to_owned(), address });
    }

    pub(super) fn take_hand_out(&mut self, hand_out: HandOut) {
        self.show_dialog(match hand_out {
            HandOut::Validating => Dialog::Validating,
            HandOut::Refused(errors) => Dialog::Refused(errors),
            HandOut::Ready(lesson) => {
                let is_exam = lesson.as_written.mode == Mode::Exam;
                let version = if is_exam { None } else { handed_out::keep(&lesson.text) };
                Dialog::Own(Own { lesson: *lesson, base: location::base(), version })
            }
        });
    }

    fn show_dialog(&mut self, dialog: Dialog) {
        self.out.push(Action::Teach(teaching::Action::Dialog(Some(dialog))));
    }
}

/// The handed-out lessons as the teacher's own files among those of a class.
pub(super) fn files_to_grade() -> Vec<Read> {
    let mut files = Vec::new();
    for handed_out::HandedOut { text, number } in handed_out::all() {
        let id = Lesson::header(&text).id.replace(['/', '\\'], "-");
        let name = say!(Tongue::reader() => "page.hand-out.version-file", id, number);
        files.push(Read::of_text(&name, &text));
    }
    files
}

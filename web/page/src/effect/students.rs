//! Who is studying: a name that a form gives, another student, and the end of a student's turn.
//!
//! The page is loaded anew for another student, so nothing that it holds can pass to her.

use super::Effects;
use crate::platform::{dom, frame, location};
use crate::shared::{Custody, Intent, Keeping, Notice, Place, Screen};
use crate::state::Action;
use crate::storage::arrivals::Move;
use crate::storage::portfolio::Entry;
use crate::storage::{self, Open, Seat};
use lesson::work::Student;
use locale::say;
use wasm_bindgen::JsValue;

impl Effects {
    pub(super) fn sign(&mut self, student: Student, then: Box<Intent>) {
        let seat = Seat::present();
        if !frame::can_be_shared() || student.identity().is_empty() || seat.may_be_named(&student) {
            return self.rename(student, *then);
        }
        let present = seat.student().unwrap_or_default();
        self.out.push(Action::Notice(Notice::OtherName { student, present, then }));
    }

    pub(super) fn rename(&mut self, student: Student, then: Intent) {
        // An empty form does not make the work here anybody's.
        if !student.identity().is_empty() {
            Seat::present().name(&student);
            self.out.push(Action::Named(student));
        }
        self.out.push(Action::Page(then));
    }

    /// What a student has done before she said who she is goes with her, and so does the exam that
    /// she was about to begin.
    pub(super) fn become_student(&mut self, student: Student, then: &Intent) {
        let seat = Seat::of(&student).unwrap_or_else(Seat::unused);
        if !seat.reserve() || seat.student().is_none() && !seat.name(&student) {
            return self.out.push(Action::Notice(Notice::plain(say!("page.student.no-room"))));
        }
        if let Intent::Labs(Keeping::BeginExam(gate, _)) = then {
            storage::set_waiting_exam(gate.slot.file(), &gate.text);
        }
        let mut moves = Vec::new();
        for Entry { summary, .. } in self.entries() {
            if Seat::present().student().is_none() && summary.note.standing.is_own() {
                moves.push(Move { file: summary.slot.file().to_owned(), from: summary.slot });
            }
        }
        self.take_in(seat, Vec::new(), moves);
    }

    pub(super) fn switch_to(&mut self, seat: Seat) {
        let open = self.open_lab();
        if open.has_unkept_steps() || !seat.take() {
            return self.out.push(Action::Notice(Notice::plain(say!("page.student.no-room"))));
        }
        self.load_home();
    }

    /// Deletes the student's work, unless it has grown since she downloaded it.
    pub(super) fn leave_browser(&mut self) {
        let entries = self.entries();
        let is_in_file = |entry: &Entry| self.downloaded.iter().any(|then| then.is_as_far(entry));
        if !entries.iter().filter(|entry| entry.travels).all(is_in_file) {
            return self.out.push(Action::Notice(Notice::plain(say!("page.student.changed"))));
        }
        *self.open_lab() = Open::default();
        let dispatch = self.dispatch.clone();
        wasm_bindgen_futures::spawn_local(async move {
            Seat::present().leave().await;
            dispatch.emit(Action::custody(Custody::LookAgain));
        });
    }

    pub(super) fn load_home(&mut self) {
        // The rehearsal's file would outlast the reload, and may hold her passwords.
        storage::set_stack(["", ""]);
        // The page goes on naming its screen in the address until it is gone.
        self.out.push(Action::Page(Intent::Screen(Screen::Home)));
        location::replace(&Place::Screen(Screen::Home).address(), &JsValue::NULL);
        dom::reload();
    }
}

//! Who is studying: a name that a form gives, another student, and the end of a student's turn.
//!
//! The page is loaded anew for another student, so nothing that it holds can pass to her.

use super::Effects;
use crate::platform::{dom, frame, location};
use crate::shared::{
    Destination, Handover, Intent, LabCommand, Newcomer, Notice, Screen, WorkCommand,
};
use crate::state::Action;
use crate::storage::portfolio::{Entry, InHand};
use crate::storage::signing::Unsigned;
use crate::storage::{self, Open, Seat};
use lesson::work::Student;
use locale::say;
use wasm_bindgen::JsValue;

impl Effects {
    fn unsigned(&mut self) -> Vec<Unsigned> {
        Seat::present().unsigned(InHand::of(self.open_lab()).as_ref())
    }

    pub(super) fn sign(&mut self, student: Student, then: Box<Intent>) {
        if !frame::can_be_shared() || student.identity().is_empty() {
            return self.rename(student, *then);
        }
        let unsigned = self.unsigned();
        if Seat::present().accepts(&student, &unsigned) {
            return self.rename(student, *then);
        }
        self.ask_newcomer(Newcomer::Named(student, then), unsigned);
    }

    /// Whoever has begun nothing in this tab has nothing to take along.
    pub(super) fn change_student(&mut self, seat: Option<Seat>) {
        let unsigned = self.unsigned();
        if unsigned.iter().any(|work| work.is_of_this_visit) {
            return self.ask_newcomer(Newcomer::At(seat), unsigned);
        }
        self.switch_to(seat.unwrap_or_else(Seat::unused));
    }

    fn ask_newcomer(&mut self, newcomer: Newcomer, unsigned: Vec<Unsigned>) {
        let is_known = matches!(&newcomer, Newcomer::Named(it, _) if Seat::of(it).is_some());
        let present = Seat::present().student().unwrap_or_default();
        let handover = Handover { newcomer, is_known, present, unsigned };
        self.out.push(Action::Notice(Notice::Handover(handover.into())));
    }

    pub(super) fn rename(&mut self, student: Student, then: Intent) {
        // An empty form does not make the work here anybody's.
        if !student.identity().is_empty() {
            Seat::present().name(&student);
            self.out.push(Action::Named(student));
        }
        self.out.push(Action::Page(then));
    }

    /// The chosen attempts go with the newcomer, and so does the exam that was about to begin.
    pub(super) fn become_student(&mut self, newcomer: Newcomer, seeds: &[u64]) {
        let seat = match newcomer {
            Newcomer::At(seat) => seat.unwrap_or_else(Seat::unused),
            Newcomer::Named(student, then) => {
                let seat = Seat::of(&student).unwrap_or_else(Seat::unused);
                if !seat.reserve() || seat.student().is_none() && !seat.name(&student) {
                    let no_room = Notice::plain(say!("page.student.no-room"));
                    return self.out.push(Action::Notice(no_room));
                }
                if let Intent::Labs(LabCommand::BeginExam(gate, _)) = *then {
                    storage::set_waiting_exam(gate.slot.file(), &gate.text);
                }
                seat
            }
        };
        let moves = Seat::present().moves_of(seeds, InHand::of(self.open_lab()).as_ref());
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
            dispatch.emit(Action::custody(WorkCommand::LookAgain));
        });
    }

    pub(super) fn load_home(&mut self) {
        // The rehearsal's file would outlast the reload, and may hold her passwords.
        storage::set_stack(["", ""]);
        // The page goes on naming its screen in the address until it is gone.
        self.out.push(Action::Page(Intent::Screen(Screen::Home)));
        location::replace(&Destination::Screen(Screen::Home).address(), &JsValue::NULL);
        dom::reload();
    }
}

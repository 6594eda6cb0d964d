//! Who is studying: a name that a form gives, another student, and the end of a student's turn.
//!
//! The page is loaded anew for another student, so nothing that it holds can pass to her.

use super::Effects;
use crate::platform::{dom, frame, location};
use crate::shared::{
    Destination, Gate, Handover, Intent, LabCommand, Newcomer, Notice, Screen, WorkCommand,
};
use crate::state::Action;
use crate::storage::exams::{self, Admission};
use crate::storage::portfolio::{Entry, InHand};
use crate::storage::signing::Unsigned;
use crate::storage::tab::{self, Errand};
use crate::storage::{self, Open, Seat};
use authoring::identity::Label;
use grading::may_be_same_student;
use lesson::work::{self, Student};
use locale::say;
use wasm_bindgen::JsValue;
use wire::{Form, Purpose};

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

    /// Leads a student to their own attempt or seat. Only unsigned work, or a name that may be a
    /// correction, needs a question.
    pub(super) fn enter_exam(&mut self, gate: Box<Gate>, student: Student) {
        let exam = Label::of(&gate.text);
        let begin =
            |student: &Student| Intent::Labs(LabCommand::BeginExam(gate.clone(), student.clone()));
        if !frame::can_be_shared() {
            return self.rename(student.clone(), begin(&student));
        }
        match exams::admit(&exam, &student) {
            Admission::Begun(seat, beginner) if seat == Seat::present() => {
                self.out.push(Action::Page(begin(&beginner)));
            }
            Admission::Begun(seat, beginner) => {
                set_errand(seat, &begin(&beginner));
                self.switch_to(seat);
            }
            Admission::NeedsId => {
                self.out.push(Action::Notice(Notice::plain(say!("page.exam.needs-id"))));
            }
            Admission::New => {
                let has_begun_here = self.unsigned().iter().any(|work| work.is_of_this_visit);
                let is_another = match Seat::present().student() {
                    Some(present) => !may_be_same_student(&present, &student),
                    None => Seat::of(&student).is_some(),
                };
                let then = Box::new(begin(&student));
                if is_another && !has_begun_here {
                    return self.become_student(Newcomer::Named(student, then), &[]);
                }
                self.sign(student, then);
            }
        }
    }

    /// Does what the student of this seat had asked for before the page was loaded. Their name
    /// covers the work that they have brought along.
    pub(super) fn continue_after_switch(&mut self) -> Option<Action> {
        let owner = Seat::present().student();
        Some(match tab::take_errand()? {
            Errand::Exam { file, text, student } => {
                self.examinee = Some((work::edition(&text), student));
                Action::labs(LabCommand::dropped(&file, text))
            }
            Errand::Download { is_leaving } => {
                let purpose = if is_leaving { Purpose::Leaving } else { Purpose::Download };
                Action::Page(Intent::Share(Form::All(owner.clone()?, purpose)).signed_by(owner?))
            }
            Errand::Certificate => Action::Page(Intent::Certificate.signed_by(owner?)),
        })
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

    /// The chosen attempts go with the newcomer, and so does what they were about to do.
    pub(super) fn become_student(&mut self, newcomer: Newcomer, seeds: &[u64]) {
        let seat = match newcomer {
            Newcomer::At(seat) => seat.unwrap_or_else(Seat::unused),
            Newcomer::Named(student, then) => {
                let seat = Seat::of(&student).unwrap_or_else(Seat::unused);
                if !seat.reserve() || seat.student().is_none() && !seat.name(&student) {
                    let no_room = Notice::plain(say!("page.student.no-room"));
                    return self.out.push(Action::Notice(no_room));
                }
                set_errand(seat, &then);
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

    /// Deletes the work that the student has downloaded, unless it has grown since.
    pub(super) fn leave_browser(&mut self) {
        let entries = self.entries();
        let is_in_file = |entry: &Entry| self.downloaded.iter().any(|then| then.is_as_far(entry));
        if !entries.iter().filter(|entry| entry.travels).all(is_in_file) {
            return self.out.push(Action::Notice(Notice::plain(say!("page.student.changed"))));
        }
        *self.open_lab() = Open::default();
        let dispatch = self.dispatch.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let is_empty = Seat::present().leave().await;
            let next =
                if is_empty { WorkCommand::LookAgain } else { WorkCommand::Switch(Seat::unused()) };
            dispatch.emit(Action::custody(next));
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

fn set_errand(seat: Seat, intent: &Intent) {
    if let Intent::Labs(LabCommand::BeginExam(gate, student)) = intent {
        let (file, text) = (gate.slot.file().to_owned(), gate.text.clone());
        tab::set_errand(seat, &Errand::Exam { file, text, student: student.clone() });
    } else if let Intent::Share(Form::All(_, purpose)) = intent {
        tab::set_errand(seat, &Errand::Download { is_leaving: *purpose == Purpose::Leaving });
    } else if *intent == Intent::Certificate {
        tab::set_errand(seat, &Errand::Certificate);
    }
}

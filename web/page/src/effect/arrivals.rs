//! Lessons and works that come in a file or a link. A student's own works become attempts, and any
//! other is only looked at.

use super::Effects;
use super::works::Listing;
use crate::lessons::{self, own_course};
use crate::platform::{frame, location};
use crate::shared::{Arrival, Intent, LabCommand, Notice, ONLY_LOOK, Screen, Whose, WorkCommand};
use crate::state::Action;
use crate::storage::arrivals::{Move, in_version, is_untouched_lesson};
use crate::storage::portfolio::{InHand, Owner, signer, with_beginner};
use crate::storage::rule::{Standing, Summary};
use crate::storage::{self, Attempts, Journal, Open, Seat, Slot};
use authoring::identity::Label;
use lesson::format::link::WorkError;
use lesson::work::{self, LESSON_LINK, Student};
use lesson::{Lesson, Work};
use locale::{Language, say};
use wasm_bindgen_futures::spawn_local;
use wire::recording::LAB_FILE;
use wire::{Form, Purpose};

impl Effects {
    /// Opens the text of a link, or of a file with one work.
    pub(super) fn open_work(&mut self, text: &str) {
        let opened = if text.starts_with(LESSON_LINK) {
            work::lesson_from_link(text).map(|lesson| self.open_linked_lesson(lesson))
        } else if text.trim_start_matches('\u{feff}').trim_start().starts_with('{') {
            Work::from_text(text).map(|work| self.open_arrival(work))
        } else {
            Work::from_link(text).map(|work| self.open_arrival(work))
        };
        if let Err(error) = opened {
            self.out.push(bad_work(&error));
            self.open_something();
        }
    }

    fn open_linked_lesson(&mut self, text: String) {
        self.read(Slot::Lesson(Label::of(&text).storage_name()), text);
    }

    /// A lab in which nobody has typed stands for its lesson, so each student gets her own attempt.
    fn open_arrival(&mut self, work: Work) {
        let is_lesson = is_untouched_lesson(&work) && has_text(&work) && work.lesson != LAB_FILE;
        if !is_lesson || location::whole().ends_with(ONLY_LOOK) {
            return self.look_at(work);
        }
        Seat::present().claim_work_behind(&work);
        let is_ours = |text: &String| lessons::known(&format!("{}.md", Lesson::header(text).id));
        match work.head.text.filter(|text| !lessons::known(&work.lesson) || !is_ours(text)) {
            Some(text) => self.carry_out(LabCommand::dropped(&work.lesson, text)),
            None => self.open(&lessons::place(Slot::Lesson(attempts_file(&work.lesson)))),
        }
    }

    /// Reads a former attempt, and then begins a new one with its commands.
    pub(super) fn replay(&mut self, from: Slot, file: String, text: String) {
        let (in_hand, dispatch) = (InHand::of(self.open_lab()), self.dispatch.clone());
        spawn_local(async move {
            dispatch.emit(match Seat::present().single(&from, in_hand.as_ref()).await {
                Ok(work) => {
                    Action::labs(LabCommand::BeginReplay(in_version(work, &file, text).into()))
                }
                Err(_) => Action::Notice(Notice::plain(say!("page.works.not-now"))),
            });
        });
    }

    /// Lets a work count that the student's file has left out, and gives her the file again.
    pub(super) fn include(&mut self, work: &Summary, student: Student) {
        self.awaits_file = Some(student);
        if !work.note.standing.is_own() {
            return self.ask_about_kept(work.slot.clone());
        }
        Seat::present().choose(work);
        self.give_awaited_file();
    }

    fn give_awaited_file(&mut self) {
        let form = self.awaits_file.take().map(|student| Form::All(student, Purpose::Download));
        self.out.extend(form.map(|form| Action::Page(Intent::Share(form))));
    }

    /// Takes a file of works. The open lab goes on meanwhile.
    pub(super) fn receive(&mut self, text: String) {
        let works = match work::all_from_text(&text) {
            Ok(works) => works,
            Err(error) => return self.out.push(bad_work(&error)),
        };
        let owner = Seat::present().owner_of(&works);
        if let [work] = works.as_slice() {
            // Only a replay tells the steps of a work that does not count them.
            let can_take = is_attempt(work) && work.passed.is_some();
            if !can_take || !matches!(owner, Owner::At(_)) {
                return self.out.push(Action::labs(LabCommand::OpenWork(text)));
            }
        }
        match owner {
            Owner::At(seat) => self.take_in(seat, works, Vec::new()),
            Owner::Stranger => self.keep_to_look_at(works),
            Owner::Unknown => {
                self.ask_whose(Arrival::File, signer(&works));
                self.unclaimed = works;
            }
        }
    }

    /// Opens a work beside the student's own, and asks whose it is unless she has said that.
    fn look_at(&mut self, work: Work) {
        if !has_text(&work) {
            self.out.push(Action::Notice(Notice::UnknownLesson { file: work.lesson }));
            return self.open_something();
        }
        let slot = Slot::beside(&work);
        let is_undecided = Journal::of(&slot).note().standing.is_undecided();
        let is_shown = frame::is_held() || location::whole().ends_with(ONLY_LOOK);
        if is_undecided && is_attempt(&work) && !is_shown {
            self.ask_whose(Arrival::Kept(slot.clone()), signer(std::slice::from_ref(&work)));
        }
        // A work that was opened before goes on where its reader left it.
        if !storage::is_kept(&slot) {
            return self.open_as_sent(work);
        }
        self.open(&slot);
        let dispatch = self.dispatch.clone();
        spawn_local(async move {
            if Journal::of(&slot).differs_from(&work).await {
                dispatch.emit(Action::Notice(Notice::ChangedCopy { sent: work.into() }));
            }
        });
    }

    /// Opens a shared lab in an empty slot, so that every changed copy of it stays.
    pub(super) fn open_as_sent(&mut self, work: Work) {
        let mut slot = Slot::beside(&work);
        while storage::is_kept(&slot) {
            slot = slot.second();
        }
        self.brought = Some((slot.clone(), with_beginner(work)));
        self.open(&slot);
    }

    fn ask_whose(&mut self, arrival: Arrival, signer: Option<Student>) {
        let seat = Seat::present();
        let (signer, present) = (signer.unwrap_or_default(), seat.student().unwrap_or_default());
        let may_be_another = frame::can_be_shared()
            && (seat.has_work() || !present.identity().is_empty())
            && (arrival == Arrival::File || !signer.identity().is_empty())
            && !grading::is_same_student(&signer, &present);
        self.out.push(Action::Notice(Notice::Whose { arrival, signer, present, may_be_another }));
    }

    /// A work that names nobody else needs no further question.
    pub(super) fn ask_about_kept(&mut self, slot: Slot) {
        match beginner(&slot).filter(|beginner| !Seat::present().may_be_named(beginner)) {
            Some(other) => self.ask_whose(Arrival::Kept(slot), Some(other)),
            None => self.take_answer(Arrival::Kept(slot), Whose::Mine),
        }
    }

    pub(super) fn take_answer(&mut self, arrival: Arrival, whose: Whose) {
        let seat_of = |signer: Option<Student>| match whose {
            Whose::MineAlone => signer.as_ref().and_then(Seat::of).unwrap_or_else(Seat::unused),
            Whose::Mine | Whose::OnlyLook => Seat::present(),
        };
        match (arrival, whose) {
            (Arrival::File, Whose::OnlyLook) => {
                let works = std::mem::take(&mut self.unclaimed);
                self.keep_to_look_at(works);
            }
            (Arrival::File, Whose::Mine | Whose::MineAlone) => {
                let works = std::mem::take(&mut self.unclaimed);
                self.take_in(seat_of(signer(&works)), works, Vec::new());
            }
            (Arrival::Kept(slot), Whose::OnlyLook) => {
                self.awaits_file = None;
                Journal::of(&slot).set_standing(Standing::Looked);
            }
            (Arrival::Kept(from), Whose::Mine | Whose::MineAlone) => {
                // She may answer before the lab has opened.
                if let Some((_, work)) = self.brought.clone().filter(|(slot, _)| *slot == from) {
                    let works = vec![work];
                    return self.take_in(seat_of(signer(&works)), works, Vec::new());
                }
                // A link names the translation of our lesson, whose attempts stand together.
                let (original, _) = Language::of_file(from.file());
                let has_own_text = lessons::known(from.file()) && storage::edition(&from).is_none();
                let file = if has_own_text { original } else { from.file().to_owned() };
                self.take_in(seat_of(beginner(&from)), Vec::new(), vec![Move { from, file }]);
            }
        }
    }

    fn keep_to_look_at(&self, works: Vec<Work>) {
        let dispatch = self.dispatch.clone();
        spawn_local(async move {
            let count = works.len();
            let lost = Seat::present().keep_to_look_at(works).await;
            dispatch.emit(Action::Notice(Notice::Works {
                kept: count - lost,
                lost,
                are_own: false,
            }));
            dispatch.emit(Action::custody(WorkCommand::LookAgain));
        });
    }

    pub(super) fn bring_into_course(&mut self) {
        let mut moves = Vec::new();
        for entry in self.entries() {
            if let Some(file) = own_course::name_here(&entry.summary) {
                moves.push(Move { from: entry.summary.slot, file: file.to_owned() });
            }
        }
        self.take_in(Seat::present(), Vec::new(), moves);
    }

    /// Makes attempts at a seat of new works and of kept ones. The page then goes to that seat.
    pub(super) fn take_in(&mut self, seat: Seat, mut works: Vec<Work>, mut moves: Vec<Move>) {
        let is_here = seat == Seat::present();
        if is_here {
            works.iter_mut().for_each(name_as_in_open_course);
            for Move { from, file } in &mut moves {
                let edition = Journal::of(from).summary().and_then(|work| work.head.edition);
                *file = own_course::name_for_text(own_course::kept_name(file), edition);
            }
        }
        if !is_here && !seat.reserve() {
            return self.out.push(Action::Notice(Notice::plain(say!("page.student.no-room"))));
        }
        let lesson = match (works.as_slice(), moves.as_slice()) {
            ([work], []) => Some(work.lesson.clone()),
            ([], [only]) if only.from == *self.open_lab().slot() => Some(only.file.clone()),
            _ => None,
        };
        let (is_open, dispatch) = (self.is_open(), self.dispatch.clone());
        let in_hand = InHand::of(self.open_lab());
        spawn_local(async move {
            let is_open = |slot: &Slot| is_here && is_open(slot);
            let count = works.len() + moves.len();
            let without_room = seat.store_as_attempts(works, &is_open).await;
            let unmoved = Seat::present().move_to(seat, moves, in_hand.as_ref(), &is_open).await;
            let lost = without_room + unmoved.without_room;
            if unmoved.unreadable > 0 {
                dispatch.emit(Action::Notice(Notice::plain(say!("page.works.not-now"))));
                return dispatch.emit(Action::custody(WorkCommand::LookAgain));
            }
            let told = Action::Notice(Notice::Works { kept: count - lost, lost, are_own: true });
            if lost > 0 || lesson.is_none() {
                dispatch.emit(told);
            }
            if is_here {
                let lesson = lesson.filter(|file| lost == 0 && !file.is_empty());
                dispatch.emit(Action::custody(WorkCommand::TakenIn { lesson }));
            } else if lost == 0 {
                dispatch.emit(Action::custody(WorkCommand::Switch(seat)));
            }
        });
    }

    /// Goes on in the attempt that has replaced the open one, or shows what has come.
    pub(super) fn follow_taken(&mut self, lesson: Option<String>) {
        self.count_works();
        self.out.extend(Seat::present().student().map(Action::Named));
        let is_home_shown = matches!(self.listing, Listing::Stale | Listing::Fresh);
        let open = self.open_lab();
        let is_moved = storage::exists() && open.summary().is_none() && !open.journal.is_kept();
        let is_idle = open.is_free() && !open.is_used();
        let shows_home = lesson.is_none() && (is_home_shown || is_idle);
        let file = lesson.or_else(|| open.is_attempt().then(|| open.work.lesson.clone()));
        let next = file.and_then(|file| Attempts::of(&file).current());
        let is_same = next.as_ref() == Some(open.slot()) && open.journal.is_writer();
        if is_moved {
            // Its next command would bring it back.
            *open = Open::default();
        }
        match next {
            Some(slot) if !is_same && shows_home => {
                self.out.push(Action::labs(LabCommand::Restore(slot)));
            }
            Some(slot) if !is_same => self.out.push(Action::labs(LabCommand::OpenSlot(slot))),
            None if is_moved => self.out.push(Action::labs(LabCommand::FreeLab)),
            Some(_) | None => {}
        }
        let screen = if shows_home { Screen::Home } else { Screen::Lab };
        self.out.push(Action::Page(Intent::Screen(screen)));
        self.give_awaited_file();
    }
}

/// A link names the translation of our lesson, whose attempts stand under the original's name. An
/// attempt begins in the reader's language, so only a link to another one keeps its name.
fn attempts_file(file: &str) -> String {
    match Language::of_file(file) {
        (original, Some(language)) if language == Language::reader() => original,
        _ => file.to_owned(),
    }
}

/// Another device may keep a lesson of the open course under another name.
fn name_as_in_open_course(work: &mut Work) {
    let is_loose = Slot::Lesson(work.lesson.clone()).is_loose();
    let listed = work.head.text.as_ref().filter(|_| is_loose).and_then(|text| {
        own_course::kept_name_of(&Label::of(text), Lesson::header(text).is_exam())
    });
    let file = listed.unwrap_or_else(|| own_course::kept_name(&work.lesson));
    let edition = work.head.edition.or_else(|| work.head.text.as_deref().map(work::edition));
    work.lesson = own_course::name_for_text(file, edition);
}

const fn bad_work(error: &WorkError) -> Action {
    Action::Notice(Notice::BadWork { newer: matches!(error, WorkError::Newer(_)) })
}

fn beginner(slot: &Slot) -> Option<Student> {
    Journal::of(slot).summary()?.record.student
}

/// Whether the page has all that it needs to play a work.
fn has_text(work: &Work) -> bool {
    work.head.text.is_some() || work.lesson.is_empty() || lessons::known(&work.lesson)
}

/// Whether a work could be somebody's attempt at a lesson in this browser.
fn is_attempt(work: &Work) -> bool {
    let is_begun = work.inputs.iter().any(|act| act.input.runs());
    storage::exists() && is_begun && has_text(work) && !work.lesson.is_empty()
}

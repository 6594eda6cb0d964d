//! How a student enters a teacher's lesson: in her attempt, in a new version, or by an exam's gate.

use super::Effects;
use super::labs::Begin;
use crate::learning;
use crate::lessons::{self, own_course};
use crate::platform::frame;
use crate::shared::{Gate, LabCommand, Notice};
use crate::state::Action;
use crate::storage::arrivals::Entrance;
use crate::storage::rule::Standing;
use crate::storage::{Attempts, Journal, Open, Seat, Slot, exams};
use authoring::identity::Label;
use lesson::format::exam;
use lesson::format::skim::Skimmed;
use lesson::work::{self, Head, Student, WorkMetadata};
use lesson::{Lesson, Work};
use locale::Language;

impl Effects {
    /// A text in which the student has worked goes on where she was, and a changed one begins a
    /// further attempt at the same lesson. An author's trial always starts over.
    pub(super) fn open_teachers_lesson(&mut self, slot: Slot, text: String) {
        let is_exam = Lesson::header(&text).is_exam();
        let is_trial = self.anew.as_ref() == Some(&slot);
        let listed = own_course::kept_name_of(&Label::of(&text), is_exam);
        let entrance = match is_trial {
            true => Entrance::Begin(slot.file().to_owned()),
            false => Seat::present().entrance(listed.unwrap_or(slot.file()), &text),
        };
        let file = match entrance {
            Entrance::Begin(file) => own_course::name_for_text(&file, Some(work::edition(&text))),
            Entrance::Resume(kept) => return self.enter(&kept, Self::resume),
        };
        let again = LabCommand::ReadLesson { slot: slot.clone(), text: text.clone() };
        if self.waits_for_check(&slot, &text, again) {
            return;
        }
        if self.anew.take().is_some() {
            Attempts::of(&file).leave_current();
        }
        self.start_anew(Slot::Lesson(file), text);
    }

    /// Opens a lab in this way, unless it is an exam, which asks first who is there.
    pub(super) fn enter(&mut self, slot: &Slot, open: fn(&mut Self, &Slot)) {
        let Some(beginner) = exam_beginner(slot) else { return open(self, slot) };
        // The next student begins in the course's present text.
        let today = lessons::embedded(slot.file(), Language::reader()).map(str::to_owned);
        let text = today.or_else(|| Journal::of(slot).head()?.text).unwrap_or_default();
        self.show_gate(slot.file().to_owned(), text, Some((slot.clone(), beginner)));
    }

    /// Opens an attempt, in which its lesson also opens from now on.
    pub(super) fn resume(&mut self, slot: &Slot) {
        Attempts::of(slot.file()).mark_opened(slot);
        self.open(slot);
    }

    /// Asks who is there, before an exam begins or goes on.
    pub(super) fn show_gate(&mut self, file: String, text: String, begun: Option<(Slot, Student)>) {
        let Lesson { title, limit, .. } = Skimmed::of(&text).header;
        let gate = Gate { slot: Slot::Lesson(file), text, title, limit, begun };
        self.link.forget_held();
        self.open_something();
        let examinee = self.examinee.take().filter(|(text, _)| *text == work::edition(&gate.text));
        self.out.push(match examinee {
            Some((_, student)) => Action::labs(LabCommand::BeginExam(gate.into(), student)),
            None => Action::Learn(learning::Action::Gate(gate)),
        });
    }

    pub(super) fn begin_replay(&mut self, work: Work) {
        let slot = Slot::Lesson(work.lesson.clone());
        let (journal, text) = (Journal::of(&slot), work.head.text.clone());
        self.start(Begin { slot, journal, text, work: Some(work), foreign: true });
    }

    /// Begins an exam in the draw of a student, unless she has begun it already.
    pub(super) fn begin_exam(&mut self, Gate { slot, text, begun, .. }: Gate, student: Student) {
        if let Some((kept, _)) = begun.filter(|(_, beginner)| exams::reopens(beginner, &student)) {
            return self.resume(&kept);
        }
        let journal = Journal::of(&slot);
        let seed = exam::seed_of(&Lesson::header(&text).id, student.identity());
        let record = WorkMetadata::of_exam(student, web_common::browser::now());
        let work = Work::new("", Head { seed, ..Head::default() }, Vec::new(), 0, 0);
        let (text, work) = (Some(text), Some(work.with_record(record)));
        self.start(Begin { slot, journal, text, work, foreign: true });
    }
}

/// Who began the exam in a slot, if that needs a gate. A learning platform knows who is there.
pub(super) fn exam_beginner(slot: &Slot) -> Option<Student> {
    let attempt = Journal::of(slot).summary()?;
    (attempt.is_exam && attempt.note.standing.is_own() && frame::can_be_shared())
        .then(|| attempt.record.student.unwrap_or_default())
}

/// A teacher's lesson that begins while the student has work in another version offers a replay.
pub(super) fn offer_of_replay(open: &Open) -> Option<Notice> {
    if !open.is_attempt() || lessons::known(&open.work.lesson) {
        return None;
    }
    let former = Seat::present().in_other_version(&open.summary()?)?;
    let (file, text) = (open.work.lesson.clone(), open.work.head.text.clone()?);
    let replay = LabCommand::Replay { from: former.slot.clone(), file, text };
    Some(Notice::OtherVersion { former: former.into(), replay })
}

/// A file from another device may hold a better attempt beside the latest, which is what opens.
pub(super) fn offer_of_better(open: &Open) -> Option<Notice> {
    let own = open.summary().filter(|it| it.note.standing == Standing::Brought && !it.is_exam)?;
    let others = Seat::present().latest_attempts(|slot| slot.file() == own.slot.file());
    let better = others.into_iter().filter(|it| it.is_same_text(&own) && it.passed > own.passed);
    Some(Notice::BetterAttempt { slot: better.max_by_key(|attempt| attempt.passed)?.slot })
}

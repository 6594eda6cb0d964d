//! One student's attempts at one lesson, as they are stored. Each has a slot of its own.
//!
//! The record of an attempt outlasts it: opened help at the student's seat, and the beginning of an
//! exam under its draw, which follows from who she is.

use super::part::Part;
use super::rule::{self, Attempt, Note, Standing, Summary};
use super::{Journal, Seat, Slot, device, json, read, tab};
use grading::is_same_student;
use lesson::Work;
use lesson::work::{UserInput, WorkMetadata};

/// Tells whether this page has a lab open, which it then neither moves nor removes.
pub(crate) type IsOpen<'o> = &'o dyn Fn(&Slot) -> bool;

/// The attempts that are kept under the name of a lesson's file. Free labs have the empty name.
#[derive(Clone, Copy)]
pub(crate) struct Attempts<'f> {
    pub(super) seat: Seat,
    pub(super) file: &'f str,
}

/// The attempts with their acts.
#[derive(Default)]
pub(super) struct Read {
    pub(super) whole: Vec<Attempt>,
    pub(super) unread: Vec<Slot>,
}

impl Journal {
    /// None if the slot is empty, or its head is damaged.
    pub(crate) fn summary(&self) -> Option<Summary> {
        let mut work = Work::new("", self.head()?, Vec::new(), 0, 0).with_record(self.record());
        work.passed = Some(self.passed());
        let is_begun = self.may_have(UserInput::runs);
        Some(Summary { is_begun, ..Summary::of(&self.slot, &work, self.note()) })
    }

    fn last_visit(&self) -> i64 {
        self.note().last_visit(&self.record())
    }
}

impl<'f> Attempts<'f> {
    /// Those of the student who uses this page.
    pub(crate) fn of(file: &'f str) -> Self {
        Self { seat: Seat::present(), file }
    }

    fn journal(self, slot: &Slot) -> Journal {
        Journal::at(self.seat, slot)
    }

    pub(super) fn own(self) -> Vec<Journal> {
        let mut all = self.seat.journals(self.file);
        all.retain(|journal| journal.note().standing.is_own());
        all
    }

    /// The attempt in which the lesson opens.
    pub(crate) fn current(self) -> Option<Slot> {
        self.own().into_iter().rev().max_by_key(Journal::last_visit).map(|journal| journal.slot)
    }

    pub(super) fn steps_of_current(self) -> u32 {
        self.current().map_or(0, |slot| self.journal(&slot).passed())
    }

    /// This changes whenever any tab works in the current attempt, or makes another one current.
    pub(super) fn latest_date(self) -> i64 {
        self.own().iter().map(Journal::last_visit).max().unwrap_or(0)
    }

    /// A date behind those of all attempts, whatever another device's clock has said.
    pub(super) fn next_date(self) -> i64 {
        device::now_ms().max(self.latest_date().saturating_add(1))
    }

    /// The lesson opens in this attempt from now on, unless it is a spare one, which may freeze.
    pub(crate) fn mark_opened(self, slot: &Slot) {
        let journal = self.journal(slot);
        let standing = journal.note().standing;
        let may_lead = !self.file.is_empty() && standing.is_own() && standing != Standing::Spare;
        if may_lead && journal.is_kept() && self.current().as_ref() != Some(slot) {
            let opened_ms = self.next_date();
            journal.set_note(Note { opened_ms, is_trailing: false, ..journal.note() });
        }
    }

    /// The student works in this attempt, which makes it the latest unless it is trailing.
    pub(super) fn mark_worked_in(self, journal: &Journal, is_trailing: bool) {
        let mut note = Note { standing: Standing::UnderWay, is_trailing, ..journal.note() };
        let is_rival =
            |other: &Journal| other.slot != journal.slot && other.last_visit() >= note.taken_up_ms;
        if !is_trailing && self.own().iter().any(is_rival) {
            note.taken_up_ms = self.next_date();
        }
        journal.set_note(note);
    }

    /// The student leaves an attempt for a new start, so it stays only while it is her best.
    pub(super) fn leave(self, slot: &Slot) {
        let journal = self.journal(slot);
        if journal.note().standing == Standing::UnderWay {
            journal.set_standing(Standing::Left);
        }
    }

    pub(crate) fn leave_current(self) {
        if let Some(slot) = self.current() {
            self.leave(&slot);
        }
    }

    /// The first slot that holds nothing. Using the same ones again clears what a page has left
    /// that ended while it wrote.
    pub(super) fn vacancy(self) -> Journal {
        let mut journal = self.journal(&Slot::Lesson(self.file.to_owned()));
        let mut number = 1_u32;
        while journal.is_kept() {
            number += 1;
            journal.slot = Slot::Further { file: self.file.to_owned(), id: number.to_string() };
        }
        journal
    }

    /// The [`Note::visit`] for a work with this seed, which forks and replays of an attempt share.
    pub(super) fn visit_of(self, seed: u64) -> u32 {
        let is_kin = |own: &Journal| own.head().is_some_and(|head| head.seed == seed);
        self.own().into_iter().find(is_kin).map_or_else(tab::visit, |kin| kin.note().visit)
    }

    /// Makes way for a new attempt, and gives its note.
    pub(super) fn before_new(self) -> Note {
        for journal in self.own() {
            if journal.is_used() || journal.get(Part::Unsaved).is_some() {
                journal.set_note(Note { is_chosen: false, ..journal.note() });
            } else {
                self.remove(journal);
            }
        }
        let taken_up_ms = if self.own().is_empty() { 0 } else { self.next_date() };
        Note { taken_up_ms, ..Note::default() }
    }

    fn record_key(self, seat: Seat, of: &Summary) -> String {
        match of.is_exam {
            true => format!("enxame.exam/{}/{}", self.file, of.head.seed),
            false => seat.key(&["record/", self.file, "/", &of.label.id].concat()),
        }
    }

    /// What all attempts at the lesson of this one have recorded, also those that are gone.
    pub(super) fn whole_record(self, of: &Summary) -> WorkMetadata {
        let mut whole = WorkMetadata::default();
        for seat in self.seat.with_former() {
            whole = joined(whole, read(&self.record_key(seat, of)).unwrap_or_default());
        }
        for other in self.own().iter().filter_map(Journal::summary) {
            if self.record_key(self.seat, &other) == self.record_key(self.seat, of) {
                whole = joined(whole, other.record);
            }
        }
        whole
    }

    /// Keeps the record of an attempt apart from it, and says whether there was room.
    pub(super) fn remember(self, attempt: &Summary) -> bool {
        if self.file.is_empty() || !attempt.note.standing.is_own() || attempt.record.is_empty() {
            return true;
        }
        let key = self.record_key(self.seat, attempt);
        device::set(&key, &json(&joined(read(&key).unwrap_or_default(), attempt.record.clone())))
    }

    /// The record with which an attempt is handed in.
    pub(super) fn record_to_hand_in(self, attempt: &Summary) -> WorkMetadata {
        if self.file.is_empty() {
            return attempt.record.clone();
        }
        let whole = self.whole_record(attempt);
        let mut record = attempt.record.clone().with_help_of(&whole);
        if attempt.is_exam {
            record.begun = joined(whole, record.clone()).begun;
        }
        record
    }

    /// Removes an attempt that the rule lets go, unless its record or its text would go too.
    fn remove(self, mut journal: Journal) {
        let is_remembered = journal.summary().is_some_and(|summary| self.remember(&summary));
        if is_remembered && journal.hand_text_on() {
            journal.forget();
        }
    }

    /// Deletes a work at the student's wish.
    pub(crate) fn delete(self, slot: &Slot) {
        let mut journal = self.journal(slot);
        let without_room = journal.summary().filter(|summary| !self.remember(summary));
        journal.forget();
        if let Some(summary) = without_room {
            self.remember(&summary);
        }
    }

    pub(super) async fn read(self) -> Read {
        loop {
            let before = self.claims();
            let mut came = Vec::new();
            for journal in self.own() {
                came.push((journal.pieces().await, journal));
            }
            // A slot may have got another work while the database answered.
            if self.claims() != before {
                continue;
            }
            let mut read = Read::default();
            for (pieces, journal) in came {
                match journal.work(&pieces) {
                    Ok(work) => read.whole.push(Attempt::new(&journal.slot, work, journal.note())),
                    Err(_) => read.unread.push(journal.slot),
                }
            }
            return read;
        }
    }

    fn claims(self) -> Vec<Option<String>> {
        self.own().iter().map(|journal| journal.get(Part::Page)).collect()
    }

    /// The record of an attempt of hers that was begun together with a work.
    pub(super) fn record_of_kin(self, seed: u64, record: &WorkMetadata) -> Option<WorkMetadata> {
        let is_kin = |own: &Summary| {
            own.record.begun == record.begun && (record.begun.is_some() || own.head.seed == seed)
        };
        self.own().iter().filter_map(Journal::summary).find(is_kin).map(|kin| kin.record)
    }

    /// Makes attempts of those works that an earlier release kept apart and that are plainly hers.
    pub(crate) fn claim_unsorted(self) {
        for journal in self.seat.journals(self.file) {
            if journal.note().standing != Standing::Unsorted {
                continue;
            }
            let (Some(head), record) = (journal.head(), journal.record()) else { continue };
            let is_hers = match (&record.student, self.seat.student()) {
                (Some(beginner), Some(student)) => is_same_student(beginner, &student),
                (None, _) | (_, None) => self.record_of_kin(head.seed, &record).is_some(),
            };
            if is_hers {
                journal.set_standing(Standing::Brought);
            }
        }
    }

    /// Removes the attempts that the rule lets go.
    pub(crate) async fn tidy(self, is_open: IsOpen<'_>) {
        self.claim_unsorted();
        self.claim_work_behind_links().await;
        if self.file.is_empty() || self.own().iter().all(|own| own.slot.is_first()) {
            return;
        }
        let all = self.read().await.whole;
        for (place, attempt) in all.iter().enumerate().rev() {
            if rule::stays(&all, place) || is_open(&attempt.summary.slot) {
                continue;
            }
            let journal = self.journal(&attempt.summary.slot);
            let next =
                rule::successor(&all, place).map(|next| self.journal(&all[next].summary.slot));
            if next.is_none_or(|next| journal.hand_unsaved_to(&next)) {
                self.remove(journal);
            }
        }
        self.own().iter().for_each(Journal::share_text);
    }

    /// Takes a work of hers that came from outside, and says whether there was room.
    pub(super) async fn store_arrival(self, work: Work, is_open: IsOpen<'_>) -> bool {
        let mut all = self.read().await.whole;
        let mut journal =
            if self.file.is_empty() { self.journal(&Slot::beside(&work)) } else { self.vacancy() };
        let visit = if work.record.student.is_some() { 0 } else { self.visit_of(work.head.seed) };
        let note = Note { visit, ..Note::of(Standing::Brought) };
        let mut new = Attempt::new(&journal.slot, work, note);
        if all.iter().any(|own| own.continues(&new)) {
            return self.learn_from(&new.summary);
        }
        if self.file.is_empty() {
            return self.take_free_lab(&new, &all, is_open);
        }
        let mut note = Note { taken_up_ms: new.summary.recency(), ..new.summary.note };
        for replaced in all.iter().filter(|own| new.continues(own)).map(|own| &own.summary) {
            note.taken_up_ms = note.taken_up_ms.max(replaced.recency().saturating_add(1));
            note.opened_ms = note.opened_ms.max(replaced.note.opened_ms.saturating_add(1));
            note.is_chosen |= replaced.note.is_chosen;
        }
        new.summary.note = note;
        all.push(new.clone());
        if !rule::stays(&all, all.len() - 1) {
            return self.learn_from(&new.summary);
        }
        self.remember_exam(&new.summary);
        journal.begin(&new.work, note)
    }

    /// An exam's time runs for its student at any seat.
    pub(super) fn remember_exam(self, attempt: &Summary) {
        if attempt.is_exam {
            self.remember(attempt);
        }
    }

    /// Remembers what only the record of a work knows that is not taken in.
    fn learn_from(self, other: &Summary) -> bool {
        self.remember_exam(other);
        let known = self.whole_record(other);
        known.clone().with_help_of(&other.record) == known || self.remember(other)
    }

    /// Free labs are no rivals, so one replaces only those that it continues.
    fn take_free_lab(self, new: &Attempt, all: &[Attempt], is_open: IsOpen<'_>) -> bool {
        let mut journal = self.journal(&new.summary.slot);
        while journal.is_used() && journal.note().standing.is_own() {
            journal.slot = journal.slot.second();
        }
        if !journal.begin(&new.work, Note { visit: new.summary.note.visit, ..Note::default() }) {
            return false;
        }
        let mut takes_over = !self.journal(&self.seat.free_lab()).is_used();
        for old in all.iter().filter(|old| old.summary.is_begun && new.continues(old)) {
            let old = self.journal(&old.summary.slot);
            takes_over |= old.slot == self.seat.free_lab();
            if !is_open(&old.slot) && old.hand_unsaved_to(&journal) {
                self.remove(old);
            }
        }
        if takes_over {
            self.seat.set_setting("free", &journal.slot.key());
        }
        true
    }
}

/// The later of two records with the help of both, from the earlier beginning and without a name.
fn joined(one: WorkMetadata, other: WorkMetadata) -> WorkMetadata {
    let begun = [one.begun, other.begun].into_iter().flatten().min_by_key(|date| date.ms);
    let is_later = one.last.map(|date| date.ms) > other.last.map(|date| date.ms);
    let mut record = if is_later { one.with_help_of(&other) } else { other.with_help_of(&one) };
    (record.student, record.begun) = (None, begun);
    record
}

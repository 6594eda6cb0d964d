//! Giving a name: which work it covers, and which work may go with another student.

use super::arrivals::Move;
use super::part::Part;
use super::portfolio::{Entry, InHand};
use super::rule::{Note, Summary};
use super::{Journal, Seat, device, json, tab};
use grading::is_same_student;
use lesson::format::exam::plain_identity;
use lesson::work::Student;

/// An attempt under which nobody has put a name yet.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Unsigned {
    /// The furthest of its forks, which all have its seed.
    pub(crate) entry: Entry,
    pub(crate) is_of_this_visit: bool,
}

impl Seat {
    /// Whether a name can be that of the student whose work is here.
    pub(crate) fn may_be_named(self, student: &Student) -> bool {
        match self.student() {
            Some(own) if is_same_student(&own, student) => true,
            _ if Self::of(student).is_some() => false,
            Some(_) => !self.has_work(),
            None => true,
        }
    }

    /// Whether a name covers all work here without a question. A first one covers none, since even
    /// this tab may have been somebody else's.
    pub(crate) fn accepts(self, student: &Student, unsigned: &[Unsigned]) -> bool {
        self.may_be_named(student) && (self.student().is_some() || unsigned.is_empty())
    }

    /// Puts a name under all work here. Work that was done under a different one goes on saying so.
    pub(crate) fn name(self, student: &Student) -> bool {
        let is_other =
            |former: &Student| plain_identity(&former.name) != plain_identity(&student.name);
        let former = self.student().filter(is_other);
        for slot in self.slots() {
            let journal = Journal::at(self, &slot);
            let (mut record, note) = (journal.record(), journal.note());
            journal.set_note(Note { visit: 0, ..note });
            if former.is_some() && record.student.is_none() && note.standing.is_own() {
                record.student.clone_from(&former);
                device::set(&journal.key(Part::Record), &json(&record));
            }
        }
        self.set_student(student)
    }

    fn is_unsigned(self, Summary { note, record, .. }: &Summary) -> bool {
        let is_nameless = self.student().is_none();
        note.standing.is_own() && record.student.is_none() && (is_nameless || note.visit != 0)
    }

    fn unsigned_entries(self, in_hand: Option<&InHand>) -> Vec<Entry> {
        let mut entries = self.list(in_hand);
        entries.retain(|Entry { summary, .. }| summary.is_begun && self.is_unsigned(summary));
        entries
    }

    /// The work that was begun since a name was last given here, the latest first.
    pub(crate) fn unsigned(self, in_hand: Option<&InHand>) -> Vec<Unsigned> {
        let mut all: Vec<Unsigned> = Vec::new();
        for entry in self.unsigned_entries(in_hand) {
            let is_fork =
                |other: &Unsigned| other.entry.summary.head.seed == entry.summary.head.seed;
            if all.iter().any(|it| is_fork(it) && it.entry.summary.passed >= entry.summary.passed) {
                continue;
            }
            all.retain(|other| !is_fork(other));
            let place = all.partition_point(|other| other.entry.changed_ms > entry.changed_ms);
            let is_of_this_visit = entry.summary.note.visit == tab::visit();
            all.insert(place, Unsigned { entry, is_of_this_visit });
        }
        all
    }

    /// The moves that take the unsigned attempts with these seeds to another seat.
    pub(crate) fn moves_of(self, seeds: &[u64], in_hand: Option<&InHand>) -> Vec<Move> {
        let begun = self.unsigned_entries(in_hand).into_iter().map(|entry| entry.summary);
        // A fork in which everything was undone still has its student's hints and dates.
        let mut undone = self.latest_attempts(|slot| !slot.file().is_empty());
        undone.retain(|fork| !fork.is_begun && self.is_unsigned(fork));
        let wanted = begun.chain(undone).filter(|summary| seeds.contains(&summary.head.seed));
        wanted.map(|it| Move { file: it.slot.file().to_owned(), from: it.slot }).collect()
    }

    /// Deletes a work that was another student's, without the record and the tick that deleting
    /// one's own leaves. The home ticks the lesson again if other attempts remain.
    pub(super) fn disown(self, mut journal: Journal) {
        journal.forget();
        let Some(progress) = self.setting("progress") else { return };
        let is_other =
            |line: &&str| line.rsplit_once(' ').is_none_or(|(file, _)| file != journal.slot.file());
        self.set_setting(
            "progress",
            &String::from_iter(progress.split_inclusive('\n').filter(is_other)),
        );
    }
}

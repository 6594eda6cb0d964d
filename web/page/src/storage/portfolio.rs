//! All works of a student: the list on the home, the file for the teacher, and a file that comes
//! back. The list and the file ask the same rule, so what is shown as ready is what is handed in.

use super::attempts::IsOpen;
use super::part::Part;
use super::rule::{Note, Standing, Summary};
use super::{Attempts, Journal, Open, Seat, Slot, Unread};
use grading::is_same_student;
use lesson::Work;
use lesson::work::Student;
use wire::recording::LAB_FILE;

/// A kept work as the home lists it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Entry {
    pub(crate) summary: Summary,
    /// Whether it is the attempt that counts at its text.
    pub(crate) counts: bool,
    /// Whether the file of all works holds it.
    pub(crate) travels: bool,
    /// Its last command.
    pub(crate) command: String,
    /// When that was typed, in milliseconds since 1970.
    pub(crate) changed_ms: Option<i64>,
}

impl Entry {
    /// Whether both show the same work at the same command, in whichever slots.
    pub(crate) fn is_as_far(&self, other: &Self) -> bool {
        let (own, theirs) = (&self.summary, &other.summary);
        own.head == theirs.head
            && own.passed == theirs.passed
            && self.changed_ms == other.changed_ms
    }
}

/// The works for the teacher.
#[derive(Default)]
pub(crate) struct Gathered {
    pub(crate) works: Vec<Work>,
    /// The works that could not be read.
    pub(crate) missing: Vec<Slot>,
    pub(crate) contents: Contents,
}

/// What the file of all works holds and lacks, as the student is told.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Contents {
    /// The attempt that counts at each text.
    pub(crate) lessons: Vec<Summary>,
    pub(crate) free_labs: usize,
    /// Work in lessons that is kept here and does not go into the file.
    pub(crate) left_out: Vec<Summary>,
}

impl Contents {
    fn of(entries: Vec<Entry>, missing: &[Slot]) -> Self {
        let mut contents = Self::default();
        for Entry { summary, counts, travels, .. } in entries {
            let file = summary.slot.file();
            if !summary.is_begun || missing.contains(&summary.slot) || file == LAB_FILE {
                continue;
            }
            match (file.is_empty(), travels) {
                (true, _) => contents.free_labs += usize::from(travels),
                (false, true) => contents.lessons.extend(counts.then_some(summary)),
                (false, false) => contents.left_out.push(summary),
            }
        }
        contents
    }
}

/// The open lab's work, which the page has even where the storage lacks it.
pub(crate) struct InHand {
    summary: Summary,
    pub(crate) work: Work,
    /// Whether its slot holds the same work, or a beginning of it.
    replaces_stored: bool,
}

impl InHand {
    pub(crate) fn of(open: &Open) -> Option<Self> {
        let (summary, replaces_stored) = (open.summary()?, open.journal.is_writer());
        Some(Self { summary, work: open.work.clone(), replaces_stored })
    }

    fn replaces(&self, slot: &Slot) -> bool {
        self.replaces_stored && self.summary.slot == *slot
    }
}

/// Whose the works of a file are, as far as the page can tell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Owner {
    At(Seat),
    /// The student has said before that she only wants to look at them.
    Stranger,
    Unknown,
}

/// Who has handed these works in, or else who began them.
pub(crate) fn signer(works: &[Work]) -> Option<Student> {
    works.iter().find_map(|work| {
        let [name, key] = [&work.name, &work.key].map(|text| text.as_deref().unwrap_or_default());
        let signed = Some(Student::new(name, key)).filter(|signed| !signed.identity().is_empty());
        signed.or_else(|| work.record.student.clone())
    })
}

/// A work as the storage keeps it. That has only the record for a name.
pub(crate) fn with_beginner(mut work: Work) -> Work {
    let signer = signer(std::slice::from_ref(&work));
    work.record.student = work.record.student.or(signer);
    work
}

impl Seat {
    fn attempts(self, file: &str) -> Attempts<'_> {
        Attempts { seat: self, file }
    }

    fn all_journals(self) -> Vec<Journal> {
        self.slots().iter().map(|slot| Journal::at(self, slot)).collect()
    }

    /// The lessons' files of which such a slot is kept. Free labs have the empty name.
    fn files(self, is_wanted: fn(&Slot) -> bool) -> Vec<String> {
        let mut files: Vec<String> = Vec::new();
        for slot in self.slots().into_iter().filter(is_wanted) {
            if files.iter().all(|file| file != slot.file()) {
                files.push(slot.file().to_owned());
            }
        }
        files
    }

    /// Whether the student has run anything in a lab of her own.
    pub(crate) fn has_work(self) -> bool {
        let is_work = |journal: &Journal| {
            journal.note().standing.is_own() && journal.may_have(lesson::work::UserInput::runs)
        };
        self.all_journals().iter().any(is_work)
    }

    /// Each kept lab with its note, which is all that the rule can change.
    pub(crate) fn notes(self) -> Vec<(Note, Slot)> {
        self.all_journals().into_iter().map(|journal| (journal.note(), journal.slot)).collect()
    }

    /// Applies the rule to every lesson.
    pub(crate) async fn tidy(self, is_open: IsOpen<'_>) {
        for file in self.files(|slot| !slot.is_first()) {
            self.attempts(&file).tidy(is_open).await;
        }
    }

    /// Every work in which something was done.
    pub(crate) fn list(self, in_hand: Option<&InHand>) -> Vec<Entry> {
        let mut all = Vec::from_iter(in_hand.map(|open| open.summary.clone()));
        all.retain(|open| open.is_begun || Journal::at(self, &open.slot).is_used());
        for journal in self.all_journals() {
            let is_replaced = in_hand.is_some_and(|open| open.replaces(&journal.slot));
            if !is_replaced && (journal.is_used() || journal.get(Part::Unsaved).is_some()) {
                let damaged = || Summary { slot: journal.slot.clone(), ..Summary::default() };
                all.push(journal.summary().unwrap_or_else(damaged));
            }
        }
        let entry = |summary: &Summary| {
            let about = Journal::at(self, &summary.slot).about();
            Entry {
                summary: summary.clone(),
                counts: summary.counts_among(&all),
                travels: summary.travels_among(&all),
                command: about.command,
                changed_ms: summary.record.last.map(|date| date.ms).or(about.changed_ms),
            }
        };
        all.iter().map(entry).collect()
    }

    /// The slots in which the text of a damaged work was set aside.
    pub(crate) fn damaged(self) -> Vec<Slot> {
        self.slots_with(Part::Aside)
    }

    /// The works that travel, under a student's name. Those that count stand first.
    pub(crate) async fn gather(self, student: &Student, in_hand: Option<InHand>) -> Gathered {
        let mut gathered = Gathered::default();
        for file in self.files(|slot| matches!(slot, Slot::Beside { .. })) {
            self.attempts(&file).claim_unsorted();
            self.attempts(&file).claim_work_behind_links().await;
        }
        let entries = self.list(in_hand.as_ref());
        let (mut summaries, mut works) = (Vec::new(), Vec::new());
        let is_replaced = |slot: &Slot| in_hand.as_ref().is_some_and(|open| open.replaces(slot));
        for file in self.files(|_| true) {
            let read = self.attempts(&file).read().await;
            gathered.missing.extend(read.unread.into_iter().filter(|slot| !is_replaced(slot)));
            for attempt in read.whole.into_iter().filter(|own| !is_replaced(&own.summary.slot)) {
                summaries.push(attempt.summary);
                works.push(attempt.work);
            }
        }
        if let Some(open) = in_hand {
            summaries.insert(0, open.summary);
            works.insert(0, open.work);
        }
        let mut further = Vec::new();
        for (summary, work) in summaries.iter().zip(works) {
            if !summary.travels_among(&summaries) {
                continue;
            }
            let record = self.attempts(&work.lesson).record_to_hand_in(summary);
            let passed = work.passed.unwrap_or(0);
            let work = work.with_record(record).signed(student.clone(), passed);
            if summary.counts_among(&summaries) { &mut gathered.works } else { &mut further }
                .push(work);
        }
        gathered.works.append(&mut further);
        gathered.contents = Contents::of(entries, &gathered.missing);
        gathered
    }

    /// One work for a file of its own. Somebody else's keeps the name that it has.
    pub(crate) async fn single(self, slot: &Slot, open: Option<&InHand>) -> Result<Work, Unread> {
        let journal = Journal::at(self, slot);
        let (summary, work) = match open.filter(|open| open.summary.slot == *slot) {
            Some(open) => (open.summary.clone(), open.work.clone()),
            None => (journal.summary().unwrap_or_default(), journal.peek().await?),
        };
        let passed = work.passed.unwrap_or(0);
        if !summary.note.standing.is_own() {
            return Ok(work.signed(Student::default(), passed));
        }
        let record = self.attempts(slot.file()).record_to_hand_in(&summary);
        Ok(work.with_record(record).signed(self.student().unwrap_or_default(), passed))
    }

    /// This attempt of an exam is handed in, until she chooses or begins another.
    pub(crate) fn choose(self, chosen: &Summary) {
        for journal in self.all_journals() {
            if journal.summary().is_some_and(|other| other.is_same_text(chosen)) {
                journal.set_note(Note { is_chosen: journal.slot == chosen.slot, ..journal.note() });
            }
        }
    }

    /// Whose a file is that was opened at this seat.
    pub(crate) fn owner_of(self, works: &[Work]) -> Owner {
        let (student, signer) = (self.student(), signer(works));
        let both = student.as_ref().zip(signer.as_ref());
        if both.is_some_and(|(student, signer)| is_same_student(student, signer)) {
            return Owner::At(self);
        }
        let is_looked_at = |work: &Work| {
            Journal::at(self, &Slot::beside(work)).note().standing == Standing::Looked
        };
        if works.iter().all(is_looked_at) {
            return Owner::Stranger;
        }
        if student.is_none() && !self.has_work() {
            return Owner::At(signer.as_ref().and_then(Self::of).unwrap_or(self));
        }
        // She may have said before that a work under that other name is hers.
        let goes_on_from_hers = |work: &Work| {
            let kin = self.attempts(&work.lesson).record_of_kin(work.head.seed, &work.record);
            kin.is_some_and(|kin| both.is_none() || kin.student == signer)
        };
        if works.iter().any(goes_on_from_hers) { Owner::At(self) } else { Owner::Unknown }
    }

    /// Makes attempts of works that are this student's, and counts those that had no room.
    pub(crate) async fn store_as_attempts(self, works: Vec<Work>, is_open: IsOpen<'_>) -> usize {
        if let Some(signer) = signer(&works).filter(|_| self.student().is_none()) {
            self.set_student(&signer);
        }
        let mut lost = 0;
        for work in works {
            let file = work.lesson.clone();
            lost += usize::from(
                !self.attempts(&file).store_arrival(with_beginner(work), is_open).await,
            );
            self.attempts(&file).tidy(is_open).await;
            self.wait_for_database().await;
        }
        lost
    }

    /// Keeps somebody else's works beside hers, and counts those that had no room.
    pub(crate) async fn keep_to_look_at(self, works: Vec<Work>) -> usize {
        let mut lost = 0;
        for work in works {
            let mut journal = Journal::at(self, &Slot::beside(&work));
            if !journal.is_kept() {
                lost +=
                    usize::from(!journal.begin(&with_beginner(work), Note::of(Standing::Looked)));
                self.wait_for_database().await;
            }
        }
        lost
    }

    /// The database answers in turn, so it has then done all that it was asked before, and the
    /// small storage has the room of the moved pieces again.
    async fn wait_for_database(self) {
        Journal::at(self, &Slot::Linked(String::new())).pieces().await;
    }

    /// The works that the file of all works lacks, whole or in part.
    pub(crate) fn not_downloaded(self, entries: &[Entry]) -> Vec<Slot> {
        let unsaved = self.with_unsaved_text();
        let is_missing =
            |it: &&Entry| it.summary.is_begun && !it.travels && !unsaved.contains(&it.summary.slot);
        let slots = entries.iter().filter(is_missing).map(|entry| entry.summary.slot.clone());
        slots.chain(self.damaged()).chain(unsaved.clone()).collect()
    }

    /// The labs whose editor has text that is in no file.
    pub(crate) fn with_unsaved_text(self) -> Vec<Slot> {
        let mut slots = self.slots();
        slots.retain(|slot| Journal::at(self, slot).get(Part::Unsaved).is_some());
        slots
    }

    /// Deletes what the student's file holds, but for the records, and says whether that was all.
    /// Anything else stays under the student's name, so that nobody else signs it.
    pub(crate) async fn leave(self) -> bool {
        let staying = self.not_downloaded(&self.list(None));
        for slot in self.slots().iter().rev().filter(|slot| !staying.contains(slot)) {
            self.attempts(slot.file()).delete(slot);
        }
        if staying.is_empty() {
            self.vacate();
        }
        self.wait_for_database().await;
        staying.is_empty()
    }
}

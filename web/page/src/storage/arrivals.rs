//! Lessons and works that come from outside: which attempt they open, and whose they become.

use super::attempts::IsOpen;
use super::portfolio::InHand;
use super::rule::{Standing, Summary};
use super::{Attempts, Journal, Seat, Slot, Unread};
use authoring::identity::Label;
use lesson::format::attached;
use lesson::work::{Head, Owned, TimedInput, UserInput};
use lesson::{Lesson, Work};

/// Where a teacher's lesson opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Entrance {
    /// The student has an attempt in this very text.
    Resume(Slot),
    /// A new attempt begins under this file's name.
    Begin(String),
}

/// A kept work that is to count under a lesson's file, and to leave its slot.
pub(crate) struct Move {
    pub(crate) from: Slot,
    pub(crate) file: String,
}

/// The works that [`Seat::move_to`] has left where they were.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Unmoved {
    pub(crate) without_room: usize,
    pub(crate) unreadable: usize,
}

/// Whether a link or a file of work holds nothing but its lesson.
pub(crate) fn is_untouched_lesson(work: &Work) -> bool {
    !work.lesson.is_empty() && !work.inputs.iter().any(|act| act.input.matters())
}

/// The same commands as a new work in another version of their lesson. It claims no step, so only
/// its replay passes any.
pub(crate) fn in_version(work: Work, file: &str, text: String) -> Work {
    let Work { head, mut inputs, now, record, .. } = work;
    inputs.retain(|act| !matches!(act.input, UserInput::Own(Owned::Steps(_))));
    let head = Head { text: Some(text), edition: None, ..head };
    let mut work = Work::new(file, head, inputs, now, 0).with_record(record);
    work.passed = Some(0);
    work
}

impl Journal {
    /// Whether the reader has worked or undone anything in this copy of a shared lab.
    pub(crate) async fn differs_from(&self, sent: &Work) -> bool {
        // A replay may add the steps and files that it gives back.
        let instants = |work: &Work| {
            let is_input =
                |act: &&TimedInput| act.input.matters() && !matches!(act.input, UserInput::Own(_));
            Vec::from_iter(work.inputs.iter().filter(is_input).map(|act| act.at))
        };
        self.peek().await.is_ok_and(|copy| instants(&copy) != instants(sent))
    }

    /// Makes an attempt of work that an earlier release kept apart, because it was done behind the
    /// link to an untouched lesson. Its slot still names the instant of that link.
    pub(super) fn claim_if_begun_here(&self, work: &Work) {
        let first = work.inputs.iter().find(|act| act.input.runs());
        let is_after_link = first.zip(self.slot.arrived_at()).is_some_and(|(act, at)| act.at > at);
        if is_after_link && self.note().standing.is_undecided() {
            self.set_standing(Standing::Brought);
        }
    }
}

impl Attempts<'_> {
    /// Applies [`Journal::claim_if_begun_here`] to all works of this lesson.
    pub(super) async fn claim_work_behind_links(self) {
        for journal in self.seat.journals(self.file) {
            if journal.note().standing.is_undecided()
                && let Ok(work) = journal.peek().await
            {
                journal.claim_if_begun_here(&work);
            }
        }
    }
}

impl Seat {
    /// The student follows an untouched lesson's link again, so the work behind it is hers.
    pub(crate) fn claim_work_behind(self, link: &Work) {
        let journal = Journal::at(self, &Slot::beside(link));
        if journal.note().standing.is_undecided() && journal.may_have(UserInput::runs) {
            journal.set_standing(Standing::Brought);
        }
    }

    /// The student's attempts in the wanted slots, the latest first.
    pub(crate) fn latest_attempts(self, is_wanted: impl Fn(&Slot) -> bool) -> Vec<Summary> {
        let mut all: Vec<Summary> = Vec::new();
        for slot in self.slots().into_iter().filter(is_wanted) {
            let attempt = Journal::at(self, &slot).summary();
            let Some(attempt) = attempt.filter(|own| own.note.standing.is_own()) else { continue };
            all.insert(
                all.partition_point(|other| other.last_visit() >= attempt.last_visit()),
                attempt,
            );
        }
        all
    }

    /// Those under this file's name, and under all loose ones.
    fn attempts_near(self, file: &str) -> Vec<Summary> {
        self.latest_attempts(|slot| slot.file() == file || slot.is_loose())
    }

    /// Finds the attempts at a lesson under whichever name it came before. `file` is its name now.
    pub(crate) fn entrance(self, file: &str, text: &str) -> Entrance {
        let label = Label::of(text);
        let is_exam = Lesson::header(text).is_exam();
        let (same, others): (Vec<_>, Vec<_>) = self
            .attempts_near(file)
            .into_iter()
            .partition(|attempt| attempt.is_at(&label, is_exam));
        if let Some(attempt) = same.iter().find(|attempt| self.is_done_in(attempt, text)) {
            return Entrance::Resume(attempt.slot.clone());
        }
        // A course lists its lesson under this name, so the name stays.
        if !Slot::Lesson(file.to_owned()).is_loose() {
            return Entrance::Begin(file.to_owned());
        }
        let is_taken = others.iter().any(|other| other.slot.file() == file);
        Entrance::Begin(match same.first() {
            Some(attempt) => attempt.slot.file().to_owned(),
            None if is_taken => label.storage_name(),
            None => file.to_owned(),
        })
    }

    /// A text that brings no figures is the same as one that has brought them.
    fn is_done_in(self, attempt: &Summary, text: &str) -> bool {
        let own = Journal::at(self, &attempt.slot).head().and_then(|head| head.text);
        let (written, _) = attached::split(text);
        own.as_deref() == Some(text)
            || written == text && attempt.head.edition == Some(lesson::work::edition(text))
    }

    /// The name for a course's lesson, unless that is `file`, its name in the course. She may have
    /// begun it under a loose name, or `file` may hold a lesson with another `id`.
    pub(crate) fn loose_name_of(self, file: &str, text: &str) -> Option<String> {
        let (label, is_exam) = (Label::of(text), Lesson::header(text).is_exam());
        let near = self.attempts_near(file);
        let is_here = |attempt: &&Summary| attempt.slot.file() == file;
        let begun = near.iter().filter(|it| it.is_begun && it.is_at(&label, is_exam));
        if let Some(attempt) = begun.clone().find(is_here).or(begun.clone().next()) {
            return (!is_here(&attempt)).then(|| attempt.slot.file().to_owned());
        }
        let mut ids = near.iter().filter(is_here).map(|attempt| &attempt.label.id);
        let is_taken = ids.clone().any(|id| !id.is_empty()) && ids.all(|id| *id != label.id);
        is_taken.then(|| label.storage_name())
    }

    /// The latest attempt at another text with this untouched one's label, whose commands could be
    /// played here. An exam is done once.
    pub(crate) fn in_other_version(self, new: &Summary) -> Option<Summary> {
        if new.is_begun || new.is_exam {
            return None;
        }
        self.attempts_near(new.slot.file()).into_iter().find(|old| {
            old.is_begun && old.is_at(&new.label, false) && old.head.edition != new.head.edition
        })
    }

    /// Makes attempts at `to` of works that are kept here. A work that cannot be moved stays whole
    /// in its slot, and does not hold up the others.
    pub(crate) async fn move_to(
        self,
        to: Self,
        moves: Vec<Move>,
        in_hand: Option<&InHand>,
        is_open: IsOpen<'_>,
    ) -> Unmoved {
        let mut unmoved = Unmoved::default();
        for Move { from, file } in moves {
            let mut work = match self.single(&from, in_hand).await {
                Ok(work) => work,
                Err(Unread::Now | Unread::Damaged(_)) => {
                    unmoved.unreadable += 1;
                    continue;
                }
            };
            work.lesson = file;
            let journal = Journal::at(self, &from);
            if to != self {
                // The work has just been signed by this seat's student.
                (work.name, work.key, work.record.student) = (None, None, journal.record().student);
            }
            // A free lab that was only looked at may have become hers in its own slot.
            let stays = to == self && Slot::beside(&work) == from && work.lesson.is_empty();
            if to.store_as_attempts(vec![work], is_open).await > 0 {
                unmoved.without_room += 1;
            } else if to != self && journal.note().standing.is_own() {
                if to.setting("open").is_none() && !from.file().is_empty() {
                    to.set_setting("open", &from.lasting().key());
                }
                self.disown(journal);
            } else if !stays {
                Attempts { seat: self, file: from.file() }.delete(&from);
            }
        }
        unmoved
    }
}

//! The rule of attempts: which of a student's works in a lesson stay, and which one counts.
//!
//! An attempt that continues another replaces it. Otherwise the best at each text and the latest
//! stay, and so does an unfinished one that she has not left herself. Nothing here touches the
//! storage.

use super::{Help, Slot};
use authoring::identity::Label;
use lesson::Work;
use lesson::format::skim::Skimmed;
use lesson::work::{self, Head, Log, WorkMetadata};
use serde::{Deserialize, Serialize};

/// How a kept work stands to the student at whose seat it is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Standing {
    /// She works in it, in this tab or in another.
    #[default]
    UnderWay,
    /// She has left it by a new start or by undo.
    Left,
    /// It came in a file, and she has not worked in it here.
    Brought,
    /// The lab went on without its end, and a notice has promised to keep it.
    Spare,
    /// An earlier release kept it apart, and nothing shows whose it is.
    Unsorted,
    /// It came from outside, and she has not said whose it is.
    Unclaimed,
    /// She only wanted to look at it.
    Looked,
}

impl Standing {
    pub(crate) const fn is_own(self) -> bool {
        matches!(self, Self::UnderWay | Self::Left | Self::Brought | Self::Spare)
    }

    /// Whether she has yet to say whose the work is.
    pub(crate) const fn is_undecided(self) -> bool {
        matches!(self, Self::Unsorted | Self::Unclaimed)
    }
}

/// What the storage notes beside a work. `web/scorm/scorm-work.js` reads it too.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Note {
    pub(crate) standing: Standing,
    /// When it became the latest attempt. Unlike the devices' clocks, this never goes back.
    pub(super) taken_up_ms: i64,
    /// When she last opened it from the list of her works.
    pub(super) opened_ms: i64,
    /// She has chosen to hand in this attempt of an exam.
    pub(super) is_chosen: bool,
    /// The help since its start, if its record also holds that of earlier attempts.
    pub(super) help: Option<Help>,
    /// It goes on in a tab that another tab has overtaken, so it ranks below all other attempts.
    #[serde(default)]
    pub(super) is_trailing: bool,
    /// The [`super::tab::visit`] in which it was begun, until the student gives a name again. While
    /// this is not 0, the work may turn out to be somebody else's.
    #[serde(default)]
    pub(super) visit: u32,
}

impl Note {
    pub(crate) fn of(standing: Standing) -> Self {
        Self { standing, ..Self::default() }
    }

    /// The later this is, the later is the attempt. Older builds only date the record.
    pub(super) fn recency(self, record: &WorkMetadata) -> i64 {
        if self.is_trailing {
            return -1;
        }
        self.taken_up_ms.max(record.last.map_or(0, |date| date.ms))
    }

    /// When the student last worked in the attempt or opened it.
    pub(super) fn last_visit(self, record: &WorkMetadata) -> i64 {
        if self.is_trailing { -1 } else { self.recency(record).max(self.opened_ms) }
    }
}

/// What is known of a work without its inputs.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Summary {
    pub(crate) slot: Slot,
    pub(crate) note: Note,
    /// Its head, which names the edition in the place of the text.
    pub(crate) head: Head,
    pub(crate) record: WorkMetadata,
    /// The label, the title and the steps of its lesson. Works of format 1 do not tell them.
    pub(crate) label: Label,
    pub(crate) title: String,
    pub(crate) steps: usize,
    pub(crate) is_exam: bool,
    pub(crate) passed: usize,
    /// Whether anything was run in it.
    pub(crate) is_begun: bool,
}

impl Summary {
    pub(super) fn of(slot: &Slot, work: &Work, note: Note) -> Self {
        let mut summary = Self {
            slot: slot.clone(),
            note,
            head: work.head.clone(),
            record: work.record.clone(),
            passed: work.passed.unwrap_or(0) as usize,
            is_begun: work.inputs.iter().any(|act| act.input.runs()),
            ..Self::default()
        };
        if let Some(text) = summary.head.text.take() {
            let Skimmed { header, steps } = Skimmed::of(&text);
            summary.label = Label::of_header(&header);
            summary.head.edition = Some(work::edition(&text));
            (summary.steps, summary.is_exam) = (steps.len(), header.is_exam());
            summary.title = header.title;
        }
        summary
    }

    pub(super) fn recency(&self) -> i64 {
        self.note.recency(&self.record)
    }

    pub(super) fn last_visit(&self) -> i64 {
        self.note.last_visit(&self.record)
    }

    pub(crate) const fn is_finished(&self) -> bool {
        self.steps > 0 && self.passed >= self.steps
    }

    /// Whether its lesson has this label. An exam and its version for practice are two lessons.
    pub(crate) fn is_at(&self, label: &Label, is_exam: bool) -> bool {
        self.is_exam == is_exam && self.label == *label
    }

    /// Whether the home lists both as one lesson. A teacher may call every week's file `aula.md`,
    /// and one lesson may come under two names. Two courses stay apart until they are joined.
    pub(crate) fn is_listed_with(&self, other: &Self) -> bool {
        let are_loose = self.slot.is_loose() && other.slot.is_loose();
        (self.is_exam || are_loose || self.slot.file() == other.slot.file())
            && self.is_at(&other.label, other.is_exam)
    }

    /// Whether both are rivals. Only the teacher knows whether two texts are one lesson.
    pub(crate) fn is_same_text(&self, other: &Self) -> bool {
        self.head.edition == other.head.edition && self.is_listed_with(other)
    }

    /// Whether the student can have it put into her file. A spare one may hold an endless command.
    pub(crate) fn can_be_handed_in(&self) -> bool {
        self.is_exam || self.note.standing != Standing::Spare
    }

    /// Whether this is the attempt that counts at its text: the best one, and of an exam the chosen
    /// or else the latest one.
    pub(crate) fn counts_among(&self, all: &[Self]) -> bool {
        let is_rival = |other: &&Self| {
            other.is_begun && other.note.standing.is_own() && other.is_same_text(self)
        };
        let merit = |rival: &&Self| {
            let worth = if rival.is_exam { rival.note.is_chosen.into() } else { rival.passed };
            (worth, rival.recency())
        };
        all.iter().rev().filter(is_rival).max_by_key(merit) == Some(self)
    }

    /// Whether it goes into the file of all works. A spare one may hold a command that never ends.
    pub(crate) fn travels_among(&self, all: &[Self]) -> bool {
        if self.is_exam || self.note.standing == Standing::Spare {
            return self.counts_among(all);
        }
        self.is_begun && self.note.standing.is_own()
    }
}

/// A work, ready to be compared with others.
#[derive(Clone, Debug)]
pub(super) struct Attempt {
    pub(super) summary: Summary,
    pub(super) work: Work,
    log: Log,
}

impl Attempt {
    pub(super) fn new(slot: &Slot, work: Work, note: Note) -> Self {
        Self { summary: Summary::of(slot, &work, note), log: Log::of(&work), work }
    }

    pub(super) fn continues(&self, other: &Self) -> bool {
        self.log.continues(&other.log)
    }

    /// Steps that were given back count for no teacher, so such an attempt outdoes no other.
    fn is_proved(&self) -> bool {
        work::settled(&self.work.inputs) == 0
    }
}

/// The place of the attempt that was worked in last. Of equals it is the first.
pub(super) fn latest(all: &[Attempt]) -> Option<usize> {
    (0..all.len()).rev().max_by_key(|place| all[*place].summary.recency())
}

fn is_later(all: &[Attempt], one: usize, other: usize) -> bool {
    (all[one].summary.recency(), other) > (all[other].summary.recency(), one)
}

/// Whether the attempt at a place stays among all of one student's attempts in a lesson's file.
pub(super) fn stays(all: &[Attempt], place: usize) -> bool {
    let own = &all[place].summary;
    if latest(all) == Some(place) || own.note.is_chosen || own.note.standing == Standing::Spare {
        return true;
    }
    if successor(all, place).is_some() {
        return false;
    }
    let is_open = !own.is_finished() && own.note.standing != Standing::Left;
    // The page does not know an exam's right answers, so any of its attempts may be the best.
    is_open || own.is_exam || is_best(all, place)
}

/// The place of an attempt that replaces this one. Of identical ones the later stays.
pub(super) fn successor(all: &[Attempt], place: usize) -> Option<usize> {
    (0..all.len()).find(|other| {
        all[*other].continues(&all[place])
            && (is_later(all, *other, place) || !all[place].continues(&all[*other]))
    })
}

fn is_best(all: &[Attempt], place: usize) -> bool {
    let own = &all[place];
    let outdoes = |other: usize| {
        let rival = &all[other];
        let (theirs, ours) = (rival.summary.passed, own.summary.passed);
        rival.summary.is_same_text(&own.summary)
            // Either attempt may yet turn out to be another student's.
            && rival.summary.note.visit == own.summary.note.visit
            && (rival.is_proved() || !own.is_proved())
            && (latest(all) == Some(other) || successor(all, other).is_none())
            && (theirs > ours || theirs == ours && is_later(all, other, place))
    };
    own.summary.passed > 0 && !(0..all.len()).any(outdoes)
}

#[cfg(test)]
mod tests;

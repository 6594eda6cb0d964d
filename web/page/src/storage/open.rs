//! The lab in which this page works, and what becomes of each change that the simulator reports.

use super::rule::{Note, Standing, Summary};
use super::{Attempts, Help, Journal, Save, Seat, Slot};
use grading::is_same_student;
use lesson::Work;
use lesson::work::{TimedInput, WorkMetadata};

/// A lab that was given to the simulator, with all that the page keeps of it.
#[derive(Default)]
pub(crate) struct Open {
    pub(crate) journal: Journal,
    /// All that was done in it, whichever instant is shown.
    pub(crate) work: Work,
    /// Its last command.
    command: String,
    /// How it stood to the student when it opened.
    standing: Standing,
    /// The help of its [`Note`], which follows it into another slot.
    help: Option<Help>,
    /// Another tab has overtaken this one, so work here does not change which attempt opens.
    is_trailing: bool,
    /// [`Attempts::latest_date`] after this page's last write. A later one is another tab's.
    known_date: i64,
}

/// Whether a free lab has come with commands that nothing shows to be this student's. It becomes
/// theirs with their first command.
fn is_lab_of_another(seat: Seat, slot: &Slot, work: &Work) -> bool {
    let both = seat.student().zip(work.record.student.as_ref());
    matches!(slot, Slot::Linked(_))
        && work.inputs.iter().any(|act| act.input.runs())
        && both.is_none_or(|(own, signer)| !is_same_student(&own, signer))
}

impl Open {
    /// A lab that a journal has loaded.
    pub(crate) fn kept(journal: Journal, work: Work) -> Self {
        journal.claim_if_begun_here(&work);
        let Note { standing, help, .. } = journal.note();
        let attempts = Attempts { seat: journal.seat, file: &work.lesson };
        // Opening a spare attempt does not make it current, but working in it does.
        let is_trailing =
            standing != Standing::Spare && attempts.current().as_ref() != Some(&journal.slot);
        let (command, known_date) = (journal.about().command, attempts.latest_date());
        Self { journal, work, command, standing, help, is_trailing, known_date }
    }

    /// A free lab or somebody else's work, in the place of what its slot held.
    pub(crate) fn in_place(mut journal: Journal, work: Work) -> Self {
        let mut standing = journal.note().standing;
        if standing == Standing::Unsorted && !journal.is_kept() {
            standing = Standing::Unclaimed;
        }
        if !journal.is_kept() && is_lab_of_another(journal.seat, &journal.slot, &work) {
            standing = Standing::Unclaimed;
        }
        let visit = Attempts { seat: journal.seat, file: &work.lesson }.visit_of(work.head.seed);
        journal.begin(&work, Note { visit, ..Note::of(standing) });
        Self { journal, work, standing, ..Self::default() }
    }

    /// A further attempt at a lesson. It takes back no hint, no solution and no minute of an exam.
    pub(crate) fn new_attempt(seat: Seat, mut work: Work) -> Self {
        let file = work.lesson.clone();
        let attempts = Attempts { seat, file: &file };
        let mut note = attempts.before_new();
        note.visit = attempts.visit_of(work.head.seed);
        let mut journal = attempts.vacancy();
        let summary = Summary::of(&journal.slot, &work, note);
        attempts.remember_exam(&summary);
        if work.inputs.is_empty() {
            let mut record = attempts.whole_record(&summary);
            record.begun = record.begun.or(work.record.begun);
            (record.student, record.last) = (work.record.student, None);
            note.help = (Help::in_record(&record) > Help::NONE).then_some(Help::NONE);
            work.record = record;
        }
        journal.begin(&work, note);
        let known_date = attempts.latest_date();
        Self { journal, work, help: note.help, known_date, ..Self::default() }
    }

    pub(crate) const fn slot(&self) -> &Slot {
        &self.journal.slot
    }

    fn attempts(&self) -> Attempts<'_> {
        Attempts { seat: self.journal.seat, file: &self.work.lesson }
    }

    /// Whether this is a lab at all. Before the first one opens, it is not.
    pub(crate) const fn exists(&self) -> bool {
        self.work.head.text.is_some() || self.work.head.free.is_some()
    }

    pub(crate) const fn is_free(&self) -> bool {
        self.exists() && self.work.head.text.is_none()
    }

    /// Whether it is the student's own work in a lesson.
    pub(crate) const fn is_attempt(&self) -> bool {
        self.standing.is_own() && !self.work.lesson.is_empty()
    }

    /// Whether something was done in the lab.
    pub(crate) fn is_used(&self) -> bool {
        self.work.inputs.iter().any(|act| act.input.is_work())
    }

    /// Whether the storage holds the lab as it is.
    pub(super) fn is_stored(&self) -> bool {
        self.journal.state() == Save::Kept && self.journal.is_writer()
    }

    /// The lab as a list of works has it. None if another page keeps all that matters of it.
    pub(crate) fn summary(&self) -> Option<Summary> {
        let note = match self.journal.state() {
            _ if !self.exists() => return None,
            Save::Kept if self.journal.is_writer() => self.journal.note(),
            Save::Kept | Save::Elsewhere => return None,
            Save::Full | Save::Absent => {
                Note { taken_up_ms: i64::MAX, ..self.new_note(self.standing) }
            }
        };
        Some(Summary::of(self.slot(), &self.work, Note { help: self.help, ..note }))
    }

    /// The note for a slot in which this lab is written anew.
    fn new_note(&self, standing: Standing) -> Note {
        let visit = self.attempts().visit_of(self.work.head.seed);
        Note { visit, help: self.help, is_trailing: self.is_trailing, ..Note::of(standing) }
    }

    /// Whether a full storage lacks steps that only this page has.
    pub(crate) fn has_unkept_steps(&self) -> bool {
        let kept = || self.attempts().own().iter().map(Journal::passed).max().unwrap_or(0);
        self.is_attempt() && self.journal.state() == Save::Full && self.work.passed > Some(kept())
    }

    pub(crate) fn keep_act(&mut self, act: TimedInput) {
        let matters = act.input.matters();
        if self.is_free() && self.standing == Standing::Unclaimed && act.input.runs() {
            self.standing = Standing::UnderWay;
            self.journal.set_standing(self.standing);
        }
        self.work.now = self.work.now.max(act.at);
        self.work.inputs.push(act);
        self.journal.append(&self.work.inputs);
        if matters {
            self.secure();
        }
        self.describe();
    }

    /// Keeps these inputs and no others, as after undo. The former ones stay in their slot, unless
    /// the new ones pass as many steps on the same way.
    pub(crate) fn keep_inputs(&mut self, inputs: Vec<TimedInput>, now: u64, passed: u32) {
        let is_same_way =
            inputs.starts_with(&self.work.inputs) || self.work.inputs.starts_with(&inputs);
        if self.is_attempt() && (!is_same_way || passed != self.journal.passed()) {
            self.leave();
            self.journal.release();
        }
        (self.work.inputs, self.work.now, self.work.passed) = (inputs, now, Some(passed));
        self.journal.save(&self.work);
        self.secure();
    }

    pub(crate) fn keep_reached(&mut self, now: u64, passed: u32, command: String) {
        let has_passed_step = passed > self.work.passed.unwrap_or(0);
        (self.work.now, self.work.passed, self.command) = (now, Some(passed), command);
        self.journal.keep_clock(&self.work);
        let takes_lead = has_passed_step && self.take_lead();
        if takes_lead || has_passed_step && !self.is_stored() {
            self.secure();
        }
        self.describe();
    }

    /// A tab in which the student gets further than in the current attempt is not forgotten.
    fn take_lead(&mut self) -> bool {
        if !self.is_attempt() || !self.is_overtaken() {
            return false;
        }
        let is_further = self.work.passed > Some(self.attempts().steps_of_current());
        if is_further {
            (self.is_trailing, self.known_date) = (false, self.attempts().latest_date());
        }
        is_further
    }

    fn is_overtaken(&self) -> bool {
        let is_current =
            || self.is_stored() && self.attempts().current().as_ref() == Some(self.slot());
        (self.is_trailing || self.attempts().latest_date() > self.known_date) && !is_current()
    }

    pub(crate) fn keep_record(&mut self, mut record: WorkMetadata) {
        // The simulator does not hear when the work is signed.
        let signer = self.journal.record().student.filter(|_| self.journal.is_writer());
        record.student = record.student.or(signer);
        self.journal.keep_record(&record);
        if self.is_stored() {
            self.known_date = self.known_date.max(record.last.map_or(0, |date| date.ms));
        }
        self.work.record = record;
        if !self.is_stored() && self.is_attempt() {
            self.attempts().remember(&Summary::of(self.slot(), &self.work, Note::default()));
        }
    }

    /// The student has asked for a hint or a solution.
    pub(crate) fn keep_help(&mut self, more: Help) {
        self.help = self.help.map(|help| help.and(more));
        if self.journal.is_writer() {
            self.journal.set_note(Note { help: self.help, ..self.journal.note() });
        }
    }

    fn describe(&mut self) {
        if self.exists() {
            self.journal.describe(self.is_used(), &self.command);
        }
    }

    /// Writes what the storage lacks. An attempt whose slot is no longer this page's gets another.
    pub(crate) fn secure(&mut self) {
        if !self.exists() || self.journal.state() == Save::Absent || self.journal.seat.is_left() {
            return;
        }
        self.is_trailing = self.is_attempt() && self.is_overtaken();
        // Steps that had no room go into a new slot, which takes them all or none.
        let is_ahead = self.is_attempt() && self.work.passed > Some(self.journal.passed());
        if self.journal.is_writer() && !is_ahead {
            if self.journal.state() == Save::Full {
                self.journal.save(&self.work);
            }
        } else if self.is_attempt() {
            let mut next = self.attempts().vacancy();
            let taken_up_ms = self.attempts().next_date();
            let note = Note { taken_up_ms, ..self.new_note(Standing::UnderWay) };
            if next.begin(&self.work, note) {
                self.journal.hand_unsaved_to(&next);
            }
            self.journal = next;
        } else if !self.journal.is_kept() {
            self.take_back();
        }
        if self.is_attempt() && self.journal.is_writer() {
            self.attempts().mark_worked_in(&self.journal, self.is_trailing);
            self.known_date = self.attempts().latest_date();
        }
    }

    /// Writes a lab that is no attempt over what another page has done in its slot.
    pub(crate) fn take_back(&mut self) {
        let note = self.new_note(self.standing);
        self.journal.begin(&self.work, note);
    }

    /// The student gives this attempt up for another.
    pub(crate) fn leave(&self) {
        if self.is_attempt() && self.journal.is_writer() {
            self.attempts().leave(self.slot());
        }
    }

    /// Keeps the whole work of a lab that is about to lose its end, and gives its slot if there was
    /// room.
    pub(crate) fn keep_spare(&mut self) -> Option<Slot> {
        if !self.is_attempt() {
            return self.journal.keep_beside(&self.work);
        }
        self.secure();
        let is_kept = self.is_stored() && self.journal.set_standing(Standing::Spare);
        self.journal.release();
        is_kept.then(|| self.slot().clone())
    }
}

//! The edits that need no lab: a file is opened, and steps are moved, removed and brought back.

use super::cursor::Cursor;
use super::source::Source;
use super::{OutlineStep, Recording, Take};
use lesson::work::Head;
use lesson::{Diagnostic, Lesson, Severity, Work};
use locale::{say, text};
use serde::{Deserialize, Serialize};

/// The code of a step that has no solution.
const NO_SOLUTION: &str = "E116";

/// A step that is out of the lesson, with all that was typed for it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Aside {
    pub(super) outline: OutlineStep,
    pub(super) take: Take,
    /// Where it stood.
    pub(super) place: usize,
    /// It is being done again, so the next recorded step gets its words.
    pub(super) is_reopened: bool,
}

/// Why the recorder cannot open a file. A text editor can.
#[derive(Clone, Debug, PartialEq)]
pub enum Unopened {
    /// A step has no solution that could bring a lab beyond it.
    NoSolutions,
    /// The file has this error.
    Unreadable(Box<Diagnostic>),
}

impl std::fmt::Display for Unopened {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::NoSolutions => text!("draft.unopened.no-solutions").fmt(f),
            Self::Unreadable(error) => {
                say!("draft.unopened.error", line = error.place.line, error = error.message).fmt(f)
            }
        }
    }
}

impl std::error::Error for Unopened {}

impl Recording {
    /// Opens a lesson's file, whether it was recorded or written by hand. [`Self::text`] gives it
    /// back byte for byte, except for what is edited. [`Self::insert_step`] brings it a lab.
    ///
    /// # Errors
    /// See [`Unopened`].
    pub fn open(text: &str) -> Result<Self, Unopened> {
        let (lesson, found) = Lesson::read("", text);
        match found.into_iter().find(|finding| finding.severity == Severity::Error) {
            Some(error) if error.code == NO_SOLUTION => return Err(Unopened::NoSolutions),
            Some(error) => return Err(Unopened::Unreadable(Box::new(error))),
            None if lesson.steps.iter().any(|step| step.solutions.is_empty()) => {
                return Err(Unopened::NoSolutions);
            }
            None => {}
        }
        // The validation also begins with the draw of this seed.
        let work = Work::new("", Head { seed: 1, ..Head::default() }, Vec::new(), 0, 0);
        let takes = lesson.steps.iter().enumerate().map(|(origin, step)| Take {
            id: step.check.id.clone(),
            origin: Some(origin),
            ..Take::default()
        });
        Ok(Self {
            outline: Source::read(text).outline(),
            takes: takes.collect(),
            source: Some(text.to_owned()),
            is_mystery: lesson.is_mystery,
            handed_out_as: None,
            cursor: Cursor { is_lost: true, ..Cursor::default() },
            ..Self::from_beginning(&work, &lesson)
        })
    }

    /// Whether the recording holds anything that no opened file has.
    #[must_use]
    pub fn has_changes(&self) -> bool {
        let is_untouched = match &self.source {
            Some(text) => {
                self.outline == Source::read(text).outline() && self.untrimmed_text() == *text
            }
            None => self.outline == Default::default() && self.setup.is_empty(),
        };
        !is_untouched || !self.aside.is_empty()
    }

    /// Gives a check the sentence that the student reads for it. An empty one hides the check.
    pub fn reword(&mut self, step: usize, offer: usize, sentence: &str) {
        let offer = self.outline.steps.get_mut(step).and_then(|own| own.offers.get_mut(offer));
        let Some((offer, take)) = offer.zip(self.takes.get_mut(step)) else { return };
        sentence.clone_into(&mut offer.sentence);
        take.reworded.insert(offer.condition.clone());
    }

    /// Whether the student finds the files that were dropped during a step, or has to write them.
    pub fn give_files(&mut self, step: usize, are_given: bool) {
        if let Some(take) = self.takes.get_mut(step) {
            take.gives_files = are_given;
        }
    }

    /// Moves a step to another place.
    pub fn move_step(&mut self, from: usize, to: usize) {
        if from != to && from.max(to) < self.takes.len() {
            let step = self.take_out(from);
            self.put_in(Aside { place: to, ..step });
        }
    }

    /// Takes a step out of the lesson. [`Self::restore_step`] brings it back.
    pub fn remove_step(&mut self, step: usize) {
        if step < self.takes.len() {
            let removed = self.take_out(step);
            self.aside.push(removed);
        }
    }

    /// Brings back the step with this place in [`Overview::aside`](super::Overview::aside).
    pub fn restore_step(&mut self, aside: usize) {
        if aside < self.aside.len() {
            let step = self.aside.remove(aside);
            self.put_in(step);
        }
    }

    /// Takes back the last [`Self::end_step`]. What was done belongs to the next step again, and so
    /// does what was typed.
    pub fn reopen_step(&mut self) {
        self.keep_ids();
        for place in (self.first_of_last_steps()..self.steps_in_lab().end).rev() {
            let step = self.lift(place);
            self.aside.push(Aside { is_reopened: true, ..step });
        }
    }

    pub(super) fn set_reopened_aside(&mut self) {
        self.aside.iter_mut().for_each(|step| step.is_reopened = false);
    }

    pub(super) fn lift(&mut self, place: usize) -> Aside {
        let outline = self.outline.steps.remove(place);
        Aside { outline, take: self.takes.remove(place), place, is_reopened: false }
    }

    fn take_out(&mut self, place: usize) -> Aside {
        self.before_change_at(place);
        self.cursor.later = self.cursor.later.saturating_sub(1);
        self.lift(place)
    }

    fn put_in(&mut self, step: Aside) {
        let place = step.place.min(self.takes.len());
        self.before_change_at(place);
        // The lab may hold this step's inputs already.
        self.cursor.is_lost |= place == self.steps_in_lab().end;
        self.cursor.later += 1;
        self.outline.steps.insert(place, step.outline);
        self.takes.insert(place, step.take);
    }

    fn before_change_at(&mut self, place: usize) {
        self.keep_ids();
        self.cursor.is_lost |= place < self.steps_in_lab().end + usize::from(self.cursor.is_redo);
    }

    /// The id of each step. One that has none yet gets the first free number, and the steps that
    /// are in the lesson choose first.
    pub(super) fn ids(&self) -> Vec<String> {
        let mut ids = Vec::from_iter(self.takes.iter().map(|take| take.id.clone()));
        let is_taken = |id: &String| {
            let aside = self.aside.iter().map(|step| &step.take);
            self.takes.iter().chain(aside).any(|take| take.id == *id)
        };
        let free =
            (1_usize..).map(|number| say!("draft.step-id", number)).filter(|id| !is_taken(id));
        let mut unnamed = Vec::from_iter((0..ids.len()).filter(|step| ids[*step].is_empty()));
        unnamed.sort_by_key(|step| !self.is_in_lesson(*step));
        for (step, id) in unnamed.into_iter().zip(free) {
            ids[step] = id;
        }
        ids
    }

    pub(super) fn keep_ids(&mut self) {
        for (id, take) in self.ids().into_iter().zip(&mut self.takes) {
            take.id = id;
        }
    }
}

//! Makes a lesson of what a teacher does in a lab, step by step.
//!
//! | module | job |
//! |---|---|
//! | `tape`, `entries` | replay her work, and write what she did as entries of a transcript |
//! | `retake`, `rest` | play those entries in the lesson's own lab, and cut them into steps |
//! | `offers` | says what a step could check, and suggests some of it |
//! | `demands`, `recovery`, `goals` | free what her text never names, or ask only for a recovery |
//! | `steps`, `drawn` | put such a step into the recording, perhaps in the place of a former one |
//! | `outline`, `overview` | hold her words and her ticks, and tell what follows from them |
//! | `edits`, `cursor` | open a file, rearrange steps, and bring a lab to any of them |
//! | `finish`, `trim` | write the lesson, with solutions that do only what is ticked |
//! | `source` | reads an opened file, and rewrites only the lines that she has changed |
//!
//! **Invariant:** a new sentence is offered only after its line has held in the lesson's own lab.
//! No edit loses what she has typed.

mod cursor;
mod drawn;
mod edits;
mod entries;
mod finish;
mod goals;
pub(crate) mod offers;
mod outline;
mod overview;
mod recovery;
mod retake;
mod settling;
mod source;
mod steps;
mod tape;
mod trim;
mod unnamed_values;

pub use cursor::{LAB_FILE, Unsolved};
pub use edits::Unopened;
pub use finish::worded;
pub use goals::Unnamed;
pub use outline::{Edit, Field, Offer, Outline, OutlineStep};
pub use overview::{Overview, StepOverview};

use crate::draft::changes::{self, Weight};
use crate::draft::{Draft, write};
use api::Release;
use cursor::Cursor;
use edits::Aside;
use lesson::format::diagnostic::Findings;
use lesson::format::draw::Drawn;
use lesson::format::grammar::Lines;
use lesson::format::transcript::transcript;
use lesson::playthrough::replay::ReplayError;
use lesson::script::transcript::Entry;
use lesson::{Diagnostic, Lesson, Work};
use locale::{say, text};
use serde::{Deserialize, Serialize};
use settling::Rest;
use source::Source;
use std::collections::BTreeSet;
use tape::{Mark, Tape};
use terminal::Workbench;

/// A lesson that is being recorded. The page keeps it as JSON, so a new field needs a default.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Recording {
    /// What the teacher sees and edits.
    pub outline: Outline,
    /// The words of `cluster:`.
    cluster: String,
    release: Release,
    seed: u64,
    /// The machine, the path and the text of each `file` block.
    files: Vec<(String, String, String)>,
    /// The text of the `setup` block.
    setup: String,
    start: Mark,
    /// One for each step of the outline.
    takes: Vec<Take>,
    /// The file that was opened, as it was then.
    #[serde(default)]
    source: Option<String>,
    #[serde(default)]
    cursor: Cursor,
    #[serde(default)]
    aside: Vec<Aside>,
    /// The lesson has `clues: no`.
    #[serde(default)]
    is_mystery: bool,
    /// The id with which the lesson was first handed out. Until then the id follows the title.
    #[serde(default)]
    handed_out_as: Option<String>,
}

/// What was done in a step.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Take {
    /// Empty until [`Recording::keep_ids`] has given it one.
    id: String,
    /// The step's place in the opened file.
    origin: Option<usize>,
    /// The `let` lines of the objects whose names are drawn.
    lets: Vec<String>,
    /// The text of the `solution` block; empty while the opened file has the solution.
    solution: String,
    /// The text of the `traffic` block, if the traffic was switched.
    traffic: Option<String>,
    end: Mark,
    /// The drawn values that the step was recorded with.
    drawn: Vec<Drawn>,
    /// The conditions whose sentences the teacher has written.
    reworded: BTreeSet<String>,
    /// The conditions that were ticked before the step asked only for a recovery.
    plain_ticks: Option<BTreeSet<String>>,
    /// The files that she dropped during the step, which the solution writes.
    dropped_files: Vec<(String, String, String)>,
    /// The student gets those files with the lesson instead.
    gives_files: bool,
}

impl Take {
    /// The first solution, from the opened file unless it was recorded.
    fn entries(&self, source: Option<&Source>) -> Vec<Entry> {
        let Some((source, origin)) = source.zip(self.origin).filter(|_| !self.is_recorded()) else {
            return entries_of(&self.solution);
        };
        source.lesson.steps[origin].solutions.first().cloned().unwrap_or_default().entries
    }

    /// Whether a person may have written an offer's sentence.
    fn is_written(&self, offer: &Offer) -> bool {
        self.origin.is_some() || self.reworded.contains(&offer.condition)
    }

    const fn is_recorded(&self) -> bool {
        self.origin.is_none() || !self.solution.is_empty()
    }
}

/// A recorded lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Recorded {
    /// The lesson's file.
    pub text: String,
    /// Findings for a person to look at; empty for ordinary work.
    pub found: Vec<Diagnostic>,
}

/// Why a step cannot end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The work cannot be played.
    Unplayable(ReplayError),
    /// The work lacks the lesson's start: this is another lab, or that much was undone.
    OtherLab,
    /// A part of the last step was undone.
    Undone,
    /// Nothing was done that a check could see. The remarks say what was left out.
    NothingToCheck(Vec<String>),
}

impl std::fmt::Display for Refusal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Unplayable(error) => error.fmt(f),
            Self::OtherLab => text!("draft.refusal.other-lab").fmt(f),
            Self::Undone => text!("draft.refusal.undone").fmt(f),
            Self::NothingToCheck(remarks) => {
                text!("draft.refusal.nothing").fmt(f)?;
                remarks.iter().try_for_each(|remark| write!(f, " {remark}"))
            }
        }
    }
}

impl std::error::Error for Refusal {}

/// Makes a lesson of a whole work, with the suggested checks. `lesson` is the one that it was done
/// in ([`lesson::playthrough::replay::lesson_of`]); the new one begins as that one did.
///
/// # Errors
/// When the work cannot be played.
pub fn record(work: &Work, lesson: &Lesson, title: &str) -> Result<Recorded, ReplayError> {
    let mut recording = Recording::from_beginning(work, lesson);
    title.clone_into(&mut recording.outline.title);
    recording.end_last_step(work, lesson)?;
    Ok(recording.lesson())
}

impl Recording {
    /// A recording whose lesson starts where its lab did.
    #[must_use]
    pub fn from_beginning(work: &Work, lesson: &Lesson) -> Self {
        let lesson = lesson.for_seed(work.head.seed);
        Self {
            outline: Outline::default(),
            cluster: write::cluster(&lesson.cluster).unwrap_or_default(),
            release: lesson.release,
            seed: lesson.seed.unwrap_or(work.head.seed),
            setup: write::transcript(&lesson.setup.entries),
            files: lesson.files,
            start: Mark::beginning_of(work),
            takes: Vec::new(),
            source: None,
            cursor: Cursor::default(),
            aside: Vec::new(),
            is_mystery: false,
            handed_out_as: None,
        }
    }

    /// "The lesson starts here": all that was done so far becomes its setup.
    ///
    /// # Errors
    /// When the work cannot be played.
    pub fn start(work: &Work, lesson: &Lesson) -> Result<Self, ReplayError> {
        let mut recording = Self::from_beginning(work, lesson);
        let start = Mark::end_of(work);
        let mut tape = Tape::play(work, lesson, start, recording.start)?;
        recording.start = start;
        recording.add_files(&tape);
        let mut stage = recording.stage_from(recording.before_steps(Vec::new()), &mut tape.names);
        let before = stage.workbench().clone();
        let setup = retake::setup(&mut stage, &mut tape);
        recording.setup.push_str(&write::transcript(&setup));
        note_differences(&mut tape, &before, &Rest::of(stage.workbench()).workbench);
        recording.outline.remarks = tape.remarks;
        Ok(recording)
    }

    /// "The step ends here". A step that undoes a change of its own becomes several steps, since
    /// no check could see that change at its end.
    ///
    /// # Errors
    /// See [`Refusal`]. The recording is then as it was.
    pub fn end_step(&mut self, work: &Work, lesson: &Lesson) -> Result<(), Refusal> {
        let in_lab = self.steps_in_lab();
        let first = self.cursor.mark.unwrap_or(self.start);
        let last = self.takes[in_lab.clone()].last().map_or(first, |take| take.end);
        if self.cursor.is_lost || !first.is_in(work) {
            return Err(Refusal::OtherLab);
        }
        if !last.is_in(work) {
            return Err(Refusal::Undone);
        }
        let mut tape = Tape::play(work, lesson, self.start, last).map_err(Refusal::Unplayable)?;
        let solved = self.solve(in_lab.start, &mut |_, _| {}).map_err(|_| Refusal::OtherLab)?;
        let mut stage = self.stage_from(solved, &mut tape.names);
        let before = stage.workbench().clone();
        let mut longer = self.clone();
        longer.keep_ids();
        let mut is_seen = false;
        while !tape.inputs.is_empty() {
            is_seen |= longer.add_step(&mut stage, &mut tape, Mark::end_of(work));
        }
        note_differences(&mut tape, &before, stage.workbench());
        if !is_seen {
            return Err(Refusal::NothingToCheck(tape.remarks));
        }
        longer.keep_ids();
        let added = in_lab.end..longer.steps_in_lab().end;
        let added = &mut longer.outline.steps[added];
        added[0].remarks.extend(tape.remarks);
        for step in &mut added[1..] {
            step.was_cut_off = true;
        }
        *self = longer;
        Ok(())
    }

    /// Like [`Self::end_step`], at the end of a work, where nothing more need have been done.
    ///
    /// # Errors
    /// When the work cannot be played.
    pub fn end_last_step(&mut self, work: &Work, lesson: &Lesson) -> Result<(), ReplayError> {
        match self.end_step(work, lesson) {
            Ok(()) => {}
            Err(Refusal::Unplayable(error)) => return Err(error),
            Err(Refusal::NothingToCheck(remarks)) => self.outline.remarks.extend(remarks),
            Err(refusal @ (Refusal::OtherLab | Refusal::Undone)) => {
                self.outline.remarks.push(refusal.to_string());
            }
        }
        Ok(())
    }

    /// The place of the first step that the last [`Self::end_step`] has added.
    #[must_use]
    pub fn first_of_last_steps(&self) -> usize {
        let in_lab = self.steps_in_lab();
        let takes = &self.takes[in_lab.clone()];
        let last = takes.last().map(|take| take.end);
        in_lab.start + takes.iter().take_while(|take| Some(take.end) != last).count()
    }

    /// The lesson's id, which also names its file.
    #[must_use]
    pub fn id(&self) -> String {
        if let Some(text) = &self.source {
            return Lesson::header(text).id;
        }
        if let Some(id) = &self.handed_out_as {
            return id.clone();
        }
        let id = crate::draft::id::own_id(&self.outline.title);
        if id.is_empty() { write::id(text!("draft.title").read()) } else { id }
    }

    /// Keeps the present id whatever the title becomes, so that students' work stays this lesson's.
    pub fn keep_id(&mut self) {
        self.handed_out_as = Some(self.id());
    }

    fn add_files(&mut self, tape: &Tape) {
        for file in &tape.dropped_files {
            if !self.files.contains(file) {
                self.files.push(file.clone());
            }
        }
    }

    /// The files that were dropped during a step, and that the student gets all the same.
    fn given_files(&self) -> impl Iterator<Item = &(String, String, String)> {
        self.takes.iter().filter(|take| take.gives_files).flat_map(|take| &take.dropped_files)
    }

    /// The lesson without its steps.
    fn beginning(&self) -> Draft {
        let title = self.outline.title.trim();
        Draft {
            id: self.id(),
            title: if title.is_empty() { say!("draft.title") } else { title.to_owned() },
            cluster: self.cluster.clone(),
            release: self.release,
            seed: self.seed,
            minutes: 5,
            intro: self.outline.intro.clone(),
            is_mystery: self.is_mystery,
            files: self.files.iter().chain(self.given_files()).cloned().collect(),
            setup: entries_of(&self.setup),
            ..Draft::default()
        }
    }
}

/// The lesson's lab keeps another time than the teacher's, so an election or the scheduler may
/// decide otherwise there. She is told of each change that only her own lab has seen.
fn note_differences(tape: &mut Tape, before: &Workbench, after: &Workbench) {
    let again = changes::between(before, after, &mut tape.names);
    for change in changes::between(&tape.before, &tape.after, &mut tape.names) {
        if change.weight != Weight::Optional
            && again.iter().all(|own| own.condition != change.condition)
        {
            tape.remarks.push(say!("draft.remark.differs", sentence = change.sentence));
        }
    }
}

/// Reads a block that [`write::transcript`] has written.
fn entries_of(text: &str) -> Vec<Entry> {
    transcript(&Lines { first_line: 1, column: 0, text }, &mut Findings::new("")).entries
}

//! A learner's work: what was done in one lab, and when. As a file, as a link, as a shell script.
//!
//! The lab itself is not in it: whoever opens a work plays it again, and comes to the same lab.
//! All of it may come from a stranger: reading it never fails with more than an error, and what it
//! unpacks to is bounded.
//!
//! An input comes after all events of its instant, live and in a replay. In a work's `WorkMetadata`
//! a step keeps the date of its first completion, but other answers in an exam give a new date.
//!
//! [`stored`] owns the format. The types here serialize only through it.

mod bindings;
mod build;
mod log;
mod metadata;
mod owned;
mod replay;
pub mod stored;

use crate::format::language::language_of;
use crate::format::link::{WorkError, pack, unpack};
pub use bindings::Bindings;
pub use build::Build;
pub use log::Log;
pub use metadata::{Date, StepRecord, Student, WorkMetadata};
pub use owned::{Owned, settled};
pub use replay::{Again, Turn};
pub use stored::{all_from_text, all_to_text};

use crate::format::attached;
use crate::player::script::{lab_config, prepare_for};
use crate::{Lesson, Player, Position, Switch};
use api::{Legacy, Release};
use lab::LabConfig;
use locale::Language;
use serde::{Deserialize, Serialize};
use stored::{StoredTimedInput, StoredWork};
use terminal::{FinishedLine, Key, Workbench, WorkbenchInput};

/// The beginning of a work's link, behind the page's address.
pub const LINK: &str = "#v1.";
/// The same for a lesson without any work.
pub const LESSON_LINK: &str = "#l1.";

/// Something a person did, and when.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(from = "StoredTimedInput", into = "StoredTimedInput")]
pub struct TimedInput {
    /// Simulated microseconds.
    pub at: u64,
    /// What.
    pub input: UserInput,
    /// The meaning of the input, if it needs one. Inputs of format 1 have none.
    pub bindings: Option<Bindings>,
    /// Whether a link may join this key to the text before it ([`Workbench::continues`]).
    pub continues: bool,
}

impl TimedInput {
    /// The input for an input that is about to be carried out at a workbench. Nothing may be due at
    /// the workbench's instant any more, because a replay has the input come after all events of
    /// its instant.
    #[must_use]
    pub fn new(workbench: &Workbench, input: UserInput) -> Self {
        let bindings = Bindings::of(workbench, &input);
        let continues = matches!(&input, UserInput::Workbench(input) if workbench.continues(input));
        Self { at: workbench.now().0, input, bindings, continues }
    }
}

/// Something that a learner does.
#[derive(Clone, Debug, PartialEq)]
pub enum UserInput {
    /// To the workbench.
    Workbench(WorkbenchInput),
    /// An answer to a question of the lesson.
    Answer {
        /// Which question.
        id: String,
        /// The answer.
        value: String,
    },
    /// One more hint.
    Hint,
    /// The student of an exam goes on without the current step.
    Skip,
    /// The lab notes something that the learner owns, or gives it back.
    Own(Owned),
    /// Steady traffic is switched. It changes neither the lab nor the lesson.
    Traffic(Switch),
}

impl UserInput {
    /// Does this to a lab and its lesson.
    pub fn carry_out(self, workbench: &mut Workbench, player: &mut Player) {
        match self {
            Self::Workbench(input) => workbench.input(input),
            Self::Answer { id, value } => player.answer(&id, &value, workbench),
            Self::Hint => drop(player.open_hint()),
            Self::Skip => player.skip(workbench),
            Self::Own(owned) => owned.restore(workbench, Some(player)),
            Self::Traffic(_) => {}
        }
    }

    /// The terminal at which this is typed, if it is typed.
    #[must_use]
    pub fn terminal(&self) -> Option<&str> {
        let Self::Workbench(
            WorkbenchInput::Key { machine, .. }
            | WorkbenchInput::Text { machine, .. }
            | WorkbenchInput::Line { machine, .. }
            | WorkbenchInput::Insert { machine, .. }
            | WorkbenchInput::Edit { machine, .. },
        ) = self
        else {
            return None;
        };
        Some(machine)
    }

    /// Whether a person's work has begun with it. The page itself sizes terminals, and puts a first
    /// command at the prompt.
    #[must_use]
    pub const fn is_work(&self) -> bool {
        !matches!(
            self,
            Self::Workbench(WorkbenchInput::Resize { .. } | WorkbenchInput::Insert { .. })
        )
    }

    /// Whether it may change the lab: those are the steps of undo.
    #[must_use]
    pub fn runs(&self) -> bool {
        match self {
            Self::Workbench(input) => match input {
                WorkbenchInput::Key { key, .. } => *key == Key::Enter,
                WorkbenchInput::Text { text, .. } => text.contains('\n'),
                WorkbenchInput::Line { .. }
                | WorkbenchInput::Fault(_)
                | WorkbenchInput::AddMachine { .. }
                | WorkbenchInput::SaveFile { .. }
                | WorkbenchInput::Browse(_) => true,
                WorkbenchInput::Insert { .. }
                | WorkbenchInput::Edit { .. }
                | WorkbenchInput::Interrupt { .. }
                | WorkbenchInput::Eof { .. }
                | WorkbenchInput::Request { .. }
                | WorkbenchInput::Resize { .. }
                | WorkbenchInput::Tidy
                | WorkbenchInput::Supply(_)
                | WorkbenchInput::PutFile { .. } => false,
            },
            Self::Answer { .. } | Self::Skip => true,
            Self::Hint | Self::Own(_) | Self::Traffic(_) => false,
        }
    }
}

/// The beginning of a lab.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Head {
    /// The seed.
    pub seed: u64,
    /// The text of the lesson in which it was done. Works of format 1 have it only of lessons that
    /// are none of ours.
    pub text: Option<String>,
    /// Which text of one of our lessons it was ([`edition`]), where the text itself has no room.
    /// A work that has both had to go on in another text, because that edition was missing.
    pub edition: Option<u64>,
    /// A free lab: managers, and machines in all.
    pub free: Option<(u32, u32)>,
    /// The machines of a free lab have one address each.
    pub are_servers: bool,
    /// The Docker of a free lab. A lesson names its own in its text.
    pub docker: Release,
    /// What the release that began the work did differently. It stays when the work is continued.
    pub legacy: Legacy,
    /// The build in which the work was begun. The earliest releases named none.
    pub build: Option<Build>,
}

impl Head {
    /// This head for a work that begins now.
    #[must_use]
    pub fn in_this_build(self) -> Self {
        Self { legacy: Legacy::default(), build: Some(Build::this()), ..self }
    }

    /// The language of the lesson's text. Works that hold no text were done in the course's own.
    #[must_use]
    pub fn language(&self) -> Language {
        self.text.as_deref().map(language_of).unwrap_or_default()
    }

    /// Whether the work says that it was done in another edition than this text.
    #[must_use]
    pub fn names_another(&self, text: &str) -> bool {
        self.edition.is_some_and(|own| own != edition(text))
    }

    /// The beginning of a free lab with so many managers, and machines in all.
    #[must_use]
    pub fn free(seed: u64, shape: (u32, u32), docker: Release) -> Self {
        Self { seed, free: Some(shape), docker, ..Self::default() }
    }

    /// A free lab as a lesson that has only machines.
    #[must_use]
    pub fn free_lab(&self) -> Lesson {
        let (managers, machines) = self.free.unwrap_or((0, 1));
        let mut lesson = Lesson { release: self.docker, ..Lesson::free(managers, machines) };
        lesson.cluster.are_servers = self.are_servers;
        lesson
    }
}

/// Everything that leads to a lab as it is.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(try_from = "StoredWork", into = "StoredWork")]
pub struct Work {
    /// The lesson's file; empty in a free lab.
    pub lesson: String,
    /// The lab's beginning.
    pub head: Head,
    /// In order; times never go back.
    pub inputs: Vec<TimedInput>,
    /// The instant reached, in simulated microseconds.
    pub now: u64,
    /// A digest of the terminals at that time ([`seen`]); 0: not known.
    pub seen: u64,
    /// The name that the learner gave.
    pub name: Option<String>,
    /// The e-mail or the enrolment number that the learner gave.
    pub key: Option<String>,
    /// What undo does not take back.
    pub record: WorkMetadata,
    /// How many steps had passed when the work was saved. The learner keeps them even if a replay
    /// passes fewer. A grade counts only the steps that its own replay passes.
    pub passed: Option<u32>,
    /// The [fingerprint](Self::fingerprint) in the earlier format from which it was read.
    earlier_fingerprint: Option<u64>,
}

impl Work {
    /// A work without a name or a record.
    #[must_use]
    pub fn new(lesson: &str, head: Head, inputs: Vec<TimedInput>, now: u64, seen: u64) -> Self {
        let lesson = lesson.to_owned();
        Self { lesson, head, inputs, now, seen, ..Self::default() }
    }

    /// A hash of the work as its file has it. Printed certificates depend on it, so an upgrade of
    /// the format leaves it unchanged.
    #[must_use]
    pub fn fingerprint(&self) -> u64 {
        self.earlier_fingerprint.unwrap_or_else(|| edition(&self.to_text()))
    }

    /// The lab in which it was done, ready for its first input, and where the lesson's `setup` was
    /// broken off, if it does not end.
    #[must_use]
    pub fn prepare(&self, lesson: &Lesson) -> (Workbench, Option<Position>) {
        let config = lab_config(lesson, self.head.seed);
        prepare_for(lesson, LabConfig { legacy: self.head.legacy, ..config })
    }

    /// The same, to be handed in: under a name, with the number of steps that have ended. Without a
    /// name it goes under the one in its record.
    #[must_use]
    pub fn signed(mut self, student: impl Into<Student>, passed: u32) -> Self {
        let student: Student = student.into();
        let given = Some(student).filter(|student| !student.identity().is_empty());
        self.record.student = self.record.student.or(given.clone());
        let Student { name, key } = given.or(self.record.student.clone()).unwrap_or_default();
        let [name, key] = [name, key].map(|text| Some(text).filter(|text| !text.is_empty()));
        Self { name, key, passed: Some(passed), ..self }
    }

    /// The same with this record.
    #[must_use]
    pub fn with_record(self, record: WorkMetadata) -> Self {
        Self { record, ..self }
    }

    /// As the text of a file.
    #[must_use]
    pub fn to_text(&self) -> String {
        stored::work_to_text(self.clone())
    }

    /// Reads the text of a file.
    ///
    /// # Errors
    /// See [`WorkError`].
    pub fn from_text(text: &str) -> Result<Self, WorkError> {
        let works = all_from_text(text)?;
        let count = works.len();
        let only = works.into_iter().next().filter(|_| count == 1);
        only.ok_or_else(|| WorkError::Damaged(format!("{count} works")))
    }

    /// The file that has the lesson's text, if the lesson is one of ours: `x.en.md` for a work in
    /// `x.md` that was begun in English.
    #[must_use]
    pub fn file_in_its_language(&self) -> String {
        let (original, named) = Language::of_file(&self.lesson);
        named.unwrap_or(self.head.language()).file(&original)
    }

    /// The same for those who have all texts of the lesson, as this program's page has.
    #[must_use]
    pub fn without_text(mut self) -> Self {
        self.lesson = self.file_in_its_language();
        self.head.edition = self.head.text.take().map(|text| edition(&text));
        self
    }

    /// As the end of an address. Keys are joined to texts wherever the lab cannot notice that.
    #[must_use]
    pub fn to_link(&self) -> String {
        let short = Self { inputs: joined(&self.inputs, |act| act.continues), ..self.clone() };
        pack(LINK, &short.to_text())
    }

    /// Reads the end of an address, with or without [`LINK`].
    ///
    /// # Errors
    /// See [`WorkError`].
    pub fn from_link(link: &str) -> Result<Self, WorkError> {
        // Behind an `&` the page notes the request that its map has shown.
        let link = link.split('&').next().unwrap_or(link);
        Self::from_text(&unpack(link.strip_prefix(LINK).unwrap_or(link))?)
    }
}

/// A lesson's text as the end of an address: whoever opens it needs no server that has the file.
#[must_use]
pub fn lesson_to_link(text: &str) -> String {
    pack(LESSON_LINK, text)
}

/// The text again.
///
/// # Errors
/// When it is damaged.
pub fn lesson_from_link(link: &str) -> Result<String, WorkError> {
    unpack(link.strip_prefix(LESSON_LINK).unwrap_or(link))
}

/// The inputs with every typed line as one text. This is for reading them, not for playing them.
pub fn in_lines(inputs: &[TimedInput]) -> Vec<TimedInput> {
    joined(inputs, |_| true)
}

/// Fewer acts: each key that `joins` becomes part of the text before it, up to its Enter.
fn joined(inputs: &[TimedInput], joins: fn(&TimedInput) -> bool) -> Vec<TimedInput> {
    let mut out: Vec<TimedInput> = Vec::new();
    for act in inputs {
        let typed = match &act.input {
            _ if !joins(act) => None,
            UserInput::Workbench(WorkbenchInput::Text { machine, text }) => {
                Some((machine, text.as_str()))
            }
            UserInput::Workbench(WorkbenchInput::Key { machine, key: Key::Enter }) => {
                Some((machine, "\n"))
            }
            UserInput::Workbench(WorkbenchInput::Key { machine, key: Key::Backspace }) => {
                if let Some((at, _, line)) = open_line(&mut out, machine)
                    && line.pop().is_some()
                {
                    *at = act.at;
                    continue;
                }
                None
            }
            UserInput::Workbench(_)
            | UserInput::Answer { .. }
            | UserInput::Hint
            | UserInput::Skip
            | UserInput::Own(_)
            | UserInput::Traffic(_) => None,
        };
        match typed.and_then(|(machine, text)| Some((open_line(&mut out, machine)?, text))) {
            Some(((at, bindings, line), text)) => {
                *at = act.at;
                bindings.clone_from(&act.bindings);
                line.push_str(text);
            }
            None => out.push(TimedInput { continues: false, ..act.clone() }),
        }
    }
    out
}

/// The last input's instant, sense and text, if that text is of this machine's terminal and still
/// open.
fn open_line<'a>(
    inputs: &'a mut [TimedInput],
    machine: &str,
) -> Option<(&'a mut u64, &'a mut Option<Bindings>, &'a mut String)> {
    let TimedInput { at, input, bindings, .. } = inputs.last_mut()?;
    let UserInput::Workbench(WorkbenchInput::Text { machine: last, text }) = input else {
        return None;
    };
    (last == machine && !text.contains('\n')).then_some((at, bindings, text))
}

/// Tells the texts of a lesson apart. Line ends and what is attached do not count.
#[must_use]
pub fn edition(text: &str) -> u64 {
    let mut number = Number::default();
    attached::split(text).0.lines().for_each(|line| number.add(line));
    number.get()
}

/// The text of one of our lessons in which a work was done. One of format 1 does not say which, and
/// was done in the first. `ours` gives a file by its name, also an edition ([`course::editions`]).
///
/// If the wanted edition is missing this is today's text, and the caller must tell its person
/// ([`Head::names_another`]).
pub fn text_of(
    wanted: Option<u64>,
    file: &str,
    ours: &dyn Fn(&str) -> Option<String>,
) -> Option<String> {
    let today = ours(file);
    let is_it = |text: &String| wanted.is_none_or(|wanted| wanted == edition(text));
    if wanted.is_some() && today.as_ref().is_some_and(is_it) {
        return today;
    }
    let former = (1..).map_while(|number| ours(&course::editions::name(file, number)));
    former.into_iter().find(is_it).or(today)
}

/// A hash of texts, below 2^53: a browser's numbers hold it.
#[derive(Default)]
struct Number(support::Fnv);

impl Number {
    fn add(&mut self, text: &str) {
        self.0.write(text.as_bytes());
        self.0.write(&[0]);
    }

    fn get(&self) -> u64 {
        (self.0.finish() >> 11).max(1)
    }
}

/// A number for what all terminals show: equal texts, equal numbers. A later build may think
/// otherwise and show the same; then nothing has changed for a person.
#[must_use]
pub fn seen(workbench: &Workbench) -> u64 {
    let mut number = Number::default();
    for machine in &workbench.view().machines {
        let Some(terminal) = workbench.terminal(&machine.name) else { continue };
        number.add(&machine.name);
        for block in &terminal.blocks {
            number.add(&block.command);
            for line in &block.lines {
                if !line.note.as_deref().is_some_and(is_newer_note) {
                    number.add(&line.text);
                }
            }
        }
    }
    number.get()
}

/// Whether earlier releases gave the same answer without this note. If its row counted, their works
/// would seem to end otherwise, and a teacher would read a remark about each.
fn is_newer_note(note: &api::Note) -> bool {
    [
        api::note!("note.docker.update-pins"),
        api::note!("note.net.hidden-task"),
        api::note!("note.net.localhost"),
    ]
    .contains(note)
}

/// What was typed as a shell script: each command under the machine it was typed on, what it
/// printed in comments under it.
#[must_use]
pub fn script(title: &str, lines: &[FinishedLine]) -> String {
    let mut out = format!("#!/bin/sh\n# {}\n", title.replace('\n', " "));
    let mut on = None;
    for line in lines {
        if on != Some(&line.terminal) {
            out.push_str(&format!("\n# === {} ===\n", line.terminal));
            on = Some(&line.terminal);
        }
        out.push_str(&line.line);
        out.push('\n');
        for shown in line.screen.lines() {
            out.push_str(&format!("#> {shown}\n"));
        }
    }
    out
}

#[cfg(test)]
mod tests;

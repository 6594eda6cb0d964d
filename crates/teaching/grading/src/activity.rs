//! What a learner did in a work, for a teacher to read: commands, answers and files.

use super::Row;
use super::report::plain;
use lesson::playthrough::replay::Played;
use lesson::playthrough::{OpenCheck, StepJournal, TypedLine};
use lesson::work::{UserInput, Work};
use locale::{Language, say};
use serde::{Deserialize, Serialize};

/// So many files are shown, each with so many bytes at most.
const MAX_FILES: usize = 20;
const MAX_BYTES: u64 = 20_000;
/// An error is quoted with so many letters at most.
const MAX_LETTERS: usize = 300;

/// The trail of one work.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trail {
    /// The values that were drawn for the learner, as a line; empty without any.
    pub drawn: String,
    /// Each line that was typed, behind its machine, and whether it failed.
    pub commands: Vec<(String, bool)>,
    /// Each answer that was given, with its question.
    pub answers: Vec<(String, String)>,
    /// The texts in `/root` that are new or changed at the end, each with its machine and path.
    pub files: Vec<(String, String)>,
    /// The end of an address that plays the work again.
    pub link: String,
}

impl Trail {
    pub(crate) fn of(work: &Work, played: &Played) -> Self {
        let lesson = played.player.lesson();
        let commands = played
            .lines
            .iter()
            .map(|line| (lines(&format!("{} $ {}", line.terminal, line.line)), line.exit != 0));
        let answers = played.inputs.iter().filter_map(|act| {
            let UserInput::Answer { id, value } = &act.input else { return None };
            let ask = lesson.steps.iter().flat_map(|step| &step.asks).find(|ask| ask.id == *id)?;
            Some((plain(&ask.question), plain(&ask.worded(value))))
        });
        Self {
            drawn: plain(&lesson::format::draw::worded(&lesson.drawn)),
            commands: commands.collect(),
            answers: answers.collect(),
            files: files(played),
            link: work.to_link(),
        }
    }
}

/// The part of a trail that belongs to one step, ready to be shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrailStep {
    /// The step's heading. It is empty in a free lab.
    pub heading: String,
    /// The commands with their errors, and then the checks that stayed open.
    pub lines: Vec<TrailLine>,
}

/// A line of a [`TrailStep`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrailLine {
    /// The text, behind a sign or an indentation.
    pub text: String,
    /// Whether it is a command that failed.
    pub has_failed: bool,
}

impl Row {
    /// What was done in each step, and then after the last one. It is empty without a grade.
    #[must_use]
    pub fn journal(&self) -> &[StepJournal] {
        &self.journal
    }

    /// The learner's commands under the steps in which they were typed.
    #[must_use]
    pub fn trail_by_step(&self, language: Language) -> Vec<TrailStep> {
        let mut steps = Vec::new();
        for (step, journal) in self.journal.iter().enumerate() {
            let heading = match self.headings.get(step) {
                Some(heading) => heading.clone(),
                None if self.headings.is_empty() => String::new(),
                None => say!(language => "files.trail.after-steps"),
            };
            let mut lines = Vec::from_iter(journal.commands.iter().flat_map(command_lines));
            for check in &journal.open_checks {
                let text = say!(language => "files.trail.open-check", check = check_text(check));
                lines.push(TrailLine { text: format!("○ {text}"), has_failed: false });
            }
            steps.push(TrailStep { heading, lines });
        }
        steps.retain(|step| !step.lines.is_empty());
        steps
    }
}

fn command_lines(typed: &TypedLine) -> Vec<TrailLine> {
    let (sign, has_failed) = match typed.exit {
        None => ('…', false),
        Some(0) => (' ', false),
        Some(_) => ('✗', true),
    };
    let text = lines(&format!("{sign} {} $ {}", typed.terminal, typed.line));
    let mut shown = vec![TrailLine { text, has_failed }];
    if let Some(error) = error_text(typed) {
        shown.push(TrailLine { text: format!("    {error}"), has_failed: false });
    }
    shown
}

pub(crate) fn error_text(typed: &TypedLine) -> Option<String> {
    let error = plain(&typed.error.as_ref()?.replace('\n', " "));
    Some(match error.char_indices().nth(MAX_LETTERS) {
        Some((end, _)) => format!("{}…", &error[..end]),
        None => error,
    })
}

pub(crate) fn check_text(check: &OpenCheck) -> String {
    plain(&check.text).replace('`', "")
}

fn lines(text: &str) -> String {
    text.lines().map(plain).collect::<Vec<_>>().join("\n")
}

fn files(played: &Played) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for machine in &played.workbench.view().machines {
        let Some(now) = played.workbench.lab().files(machine.machine) else { continue };
        let before = played.start.lab().files(machine.machine);
        let own = now.walk("/root").into_iter();
        for (path, _) in own.filter(|(path, stat)| stat.size <= MAX_BYTES && !path.contains("/.")) {
            let bytes = now.read(&path).ok();
            let new =
                bytes.filter(|new| before.and_then(|it| it.read(&path).ok()).as_ref() != Some(new));
            if let Some(text) = new.and_then(|bytes| String::from_utf8(bytes).ok()) {
                all.push((plain(&format!("{}:{path}", machine.name)), lines(&text)));
            }
        }
    }
    all.truncate(MAX_FILES);
    all
}

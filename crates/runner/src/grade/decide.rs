//! The teacher's decisions on the command line, and the file that remembers them.

use super::{lesson_called, students_called};
use crate::destination::{self, Replace};
use crate::teach::read;
use anyhow::{Context, Result, anyhow, bail, ensure};
use grading::{Decisions, Report, Ruling};
use locale::say;
use std::path::{Path, PathBuf};

#[derive(clap::Args, Debug)]
#[command(about = None, long_about = None)]
#[command(group = clap::ArgGroup::new("ruling").requires_all(["decisions", "student"]))]
pub(super) struct Options {
    #[arg(long, value_name = "CODE=CHOICE", value_parser = code_and_choice)]
    #[arg(help = say!("enxame.help.grade.answer"))]
    pub(super) answer: Vec<(String, String)>,
    #[arg(long, value_name = "FILE", help = say!("enxame.help.grade.decisions"))]
    decisions: Option<PathBuf>,
    #[arg(long, value_name = "GRADE", group = "ruling", requires = "reason")]
    #[arg(help = say!("enxame.help.grade.set"))]
    set: Option<String>,
    #[arg(long, requires = "set", help = say!("enxame.help.grade.reason"))]
    reason: Option<String>,
    #[arg(long, value_name = "ATTEMPT", group = "ruling", help = say!("enxame.help.grade.choose"))]
    choose: Option<String>,
    #[arg(long, value_name = "ATTEMPT", group = "ruling")]
    #[arg(help = say!("enxame.help.grade.leave-out"))]
    leave_out: Option<String>,
    #[arg(long, group = "ruling", help = say!("enxame.help.grade.undo"))]
    undo: bool,
}

fn code_and_choice(answer: &str) -> Result<(String, String), String> {
    let (code, choice) = answer.split_once('=').ok_or_else(|| say!("enxame.grade.bad-answer"))?;
    Ok((code.to_owned(), choice.to_owned()))
}

impl Options {
    pub(super) fn file(&self) -> Option<&Path> {
        self.decisions.as_deref()
    }

    fn attempt(&self) -> Option<&String> {
        self.choose.as_ref().or(self.leave_out.as_ref())
    }

    fn has_ruling(&self) -> bool {
        self.set.is_some() || self.attempt().is_some() || self.undo
    }

    fn changes_file(&self) -> bool {
        self.has_ruling() || !self.answer.is_empty()
    }

    /// A missing file is a mistyped name, unless this command has something to write into it.
    pub(super) fn load(&self) -> Result<Decisions> {
        let Some(file) = self.file().filter(|file| file.exists() || !self.changes_file()) else {
            return Ok(Decisions::default());
        };
        Decisions::from_text(&read(file)?).map_err(|why| anyhow!("{}: {why}", file.display()))
    }

    /// The decision that the command line makes on a student's grade.
    pub(super) fn new_decision(
        &self,
        report: &Report,
        who: Option<&str>,
        lesson: Option<&str>,
    ) -> Result<Option<Decisions>> {
        let Some(who) = who.filter(|_| self.has_ruling()) else { return Ok(None) };
        let student = match students_called(report, who)?[..] {
            [only] => only,
            ref several => {
                let names = several.iter().map(|it| format!("{} {}", it.name, it.keys.join(" ")));
                let names = Vec::from_iter(names.map(|name| name.trim().to_owned())).join("; ");
                bail!(say!("enxame.grade.several-students", who, names));
            }
        };
        let cell = match self.attempt() {
            Some(attempt) => {
                let has_it = |place: &usize| report.rows[*place].attempt == *attempt;
                let cell = student.cells.iter().find(|cell| cell.attempts.iter().any(has_it));
                ensure!(!attempt.is_empty(), say!("enxame.grade.no-attempt", who, attempt));
                cell.with_context(|| say!("enxame.grade.no-attempt", who, attempt))?
            }
            None if lesson.is_none() && student.cells.len() == 1 => &student.cells[0],
            None => &student.cells[lesson_called(report, lesson.unwrap_or_default())?],
        };
        let ruling = match (&self.set, &self.choose, &self.leave_out) {
            (Some(mark), ..) => Ruling::typed(mark, self.reason.as_deref().unwrap_or_default())
                .map_err(|why| anyhow!(why))?,
            (_, Some(attempt), _) => Ruling::Chosen(attempt.clone()),
            (.., Some(attempt)) => cell.ruling.leaving_out(attempt),
            (None, None, None) => Ruling::Automatic,
        };
        Ok(Some(cell.decide(ruling)))
    }

    /// Writes the file, if the command line has added to it. A mistyped answer is not remembered.
    pub(super) fn save(&self, mut kept: Decisions, report: &Report) -> Result<()> {
        let Some(file) = self.file().filter(|_| self.changes_file()) else { return Ok(()) };
        kept.answers.extend(report.decisions.answers.clone());
        destination::write(file, kept.to_text().as_bytes(), Replace::Input)
    }
}

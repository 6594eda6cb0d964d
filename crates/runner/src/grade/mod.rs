//! `enxame grade`: has [`grading`] grade a class's files, and writes the result.

mod input;
mod table;

use crate::bounded::{self, MAX_TEXT_MB};
use crate::clock;
use crate::destination::{self, Destination, Replace};
use anyhow::{Context, Result, bail, ensure};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use grading::{Decimal, Graded, Maximum, MoodleSheet, Report, Row, Task};
use lesson::format::exam::plain_identity;
use locale::say;
use rayon::prelude::*;
use serde_json::{Value, json};
use std::io::{self, Write};
use std::path::PathBuf;

/// The options of `enxame grade`.
#[derive(clap::Args, Debug)]
#[command(about = say!("enxame.help.grade"), long_about = None)]
pub struct Options {
    #[arg(long, conflicts_with = "csv", help = say!("enxame.help.grade.json"))]
    json: bool,
    #[arg(long, help = say!("enxame.help.grade.csv"))]
    csv: bool,
    #[arg(long, requires = "csv", value_parser = decimal_sign())]
    #[arg(help = say!("enxame.help.grade.decimal"))]
    decimal: Option<Decimal>,
    #[arg(long, conflicts_with_all = ["json", "csv"])]
    #[arg(help = say!("enxame.help.grade.certificates"))]
    certificates: bool,
    #[arg(long, conflicts_with_all = ["json", "csv", "certificates"], requires = "max")]
    #[arg(help = say!("enxame.help.grade.moodle"))]
    moodle: bool,
    #[arg(long, requires = "moodle", help = say!("enxame.help.grade.max"))]
    max: Option<Maximum>,
    #[arg(long, conflicts_with_all = ["json", "csv", "certificates", "moodle"])]
    #[arg(help = say!("enxame.help.grade.student"))]
    student: Option<String>,
    #[arg(long, conflicts_with_all = ["json", "csv", "certificates", "moodle", "student"])]
    #[arg(help = say!("enxame.help.grade.files"))]
    files: bool,
    #[arg(long, help = say!("enxame.help.grade.lessons"))]
    lessons: Vec<PathBuf>,
    #[arg(long, value_name = "CODE=CHOICE", value_parser = code_and_choice)]
    #[arg(help = say!("enxame.help.grade.answer"))]
    answer: Vec<(String, String)>,
    #[command(flatten)]
    to: Destination,
    #[arg(long, value_name = "LESSON.md", help = say!("enxame.help.grade.current"))]
    current: Vec<PathBuf>,
    #[arg(long, value_name = "LESSON", requires = "moodle", help = say!("enxame.help.grade.only"))]
    only: Option<String>,
    #[arg(required = true, help = say!("enxame.help.grade.paths"))]
    paths: Vec<PathBuf>,
}

fn decimal_sign() -> impl TypedValueParser<Value = Decimal> {
    let sign = |word: String| if word == "point" { Decimal::Point } else { Decimal::Comma };
    PossibleValuesParser::new(["comma", "point"]).map(sign)
}

fn code_and_choice(answer: &str) -> Result<(String, String), String> {
    let (code, choice) = answer.split_once('=').ok_or_else(|| say!("enxame.grade.bad-answer"))?;
    Ok((code.to_owned(), choice.to_owned()))
}

impl Options {
    pub(crate) const fn writes_table(&self) -> bool {
        self.json || self.csv || self.moodle
    }

    /// Whether no question is open and nothing was remarked.
    pub(crate) fn run(&self, out: &mut impl Write) -> Result<bool> {
        let mut class = self.class()?;
        self.to.check(Replace::Generated)?;
        let built_in = |file: &str| course::text(file).map(str::to_owned);
        // Works differ much in length, so each is a job of its own.
        class.replay_by(&built_in, |all| {
            all.into_par_iter().with_max_len(1).map(Task::run).collect()
        });
        let report = class.report(&built_in);
        self.ask(&report)?;
        let is_settled = report.open_questions().next().is_none();
        let is_well = is_settled && report.rows.iter().all(|row| row.remarks.is_empty());
        if let Some(maximum) = self.max {
            return Ok(self.write_moodle(out, &report, maximum)? && is_well);
        }
        if self.certificates && !is_settled {
            return Ok(false);
        }
        let mut text = Vec::new();
        self.print(&mut text, &report)?;
        self.to.deliver(out, &String::from_utf8(text)?, Replace::Generated)?;
        Ok(is_well)
    }

    /// Standard error takes the questions, because standard output may be a sheet.
    fn ask(&self, report: &Report) -> Result<()> {
        let mut told = io::stderr();
        for (code, choice) in &self.answer {
            let mut asked = report.questions.iter();
            if !asked.any(|it| it.code == *code && it.answer.as_ref() == Some(choice)) {
                writeln!(told, "{}", say!("enxame.grade.unused-answer", code, choice))?;
            }
        }
        report.open_questions().try_for_each(|question| table::question(&mut told, question))?;
        match report.open_questions().count() {
            0 => Ok(()),
            count => Ok(writeln!(told, "{}\n", say!("enxame.grade.open-questions", count))?),
        }
    }

    fn print(&self, out: &mut impl Write, report: &Report) -> Result<()> {
        if self.json {
            return Ok(report.rows.iter().try_for_each(|row| writeln!(out, "{}", as_json(row)))?);
        }
        if self.csv {
            let decimal = self.decimal.unwrap_or_else(Decimal::usual);
            return Ok(out.write_all(report.csv(decimal).as_bytes())?);
        }
        if self.certificates {
            let page = report.certificates(&clock::now().day());
            let page = page.with_context(|| say!("enxame.grade.nobody-finished"))?;
            return Ok(out.write_all(page.as_bytes())?);
        }
        if self.files {
            return table::files(out, report);
        }
        let Some(who) = &self.student else {
            table::grades(out, &report.lines())?;
            return table::summary(out, report);
        };
        let has = |text: &str| plain_identity(text).contains(&plain_identity(who));
        let own = Vec::from_iter(report.rows.iter().filter(|row| has(&row.name) || has(&row.key)));
        ensure!(!own.is_empty(), say!("enxame.grade.no-student", who));
        own.into_iter().try_for_each(|row| table::trail(out, row))
    }

    /// The sheets of all lessons, or of the one that `--only` names.
    fn moodle_sheets(&self, report: &Report, maximum: Maximum) -> Result<Vec<MoodleSheet>> {
        let Some(name) = &self.only else { return Ok(report.moodle_sheets(maximum)) };
        match report.lessons_called(name)[..] {
            [place] => Ok(report.moodle_sheets_of(place, maximum)),
            _ => {
                let titles = Vec::from_iter(report.lessons.iter().map(|it| it.title.as_str()));
                bail!(say!("enxame.grade.no-lesson", name, lessons = titles.join("; ")))
            }
        }
    }

    /// Writes the first sheet for Moodle, and says whether it holds the whole class. The others go
    /// beside the output file, or else to standard error.
    fn write_moodle(
        &self,
        out: &mut impl Write,
        report: &Report,
        maximum: Maximum,
    ) -> Result<bool> {
        let mut told = io::stderr();
        // These sheets have no place for a remark.
        for row in report.rows.iter().filter(|row| !row.remarks.is_empty()) {
            writeln!(told, "{}: {}", row.file, row.remarks.join("; "))?;
        }
        let sheets = self.moodle_sheets(report, maximum)?;
        let Some((first, further)) = sheets.split_first() else {
            writeln!(told, "{}", say!("class.moodle.none"))?;
            return Ok(false);
        };
        if !further.is_empty() {
            writeln!(told, "{}", say!("class.moodle.several", count = sheets.len()))?;
        }
        if let Some(file) = self.to.file() {
            save_sheets(&sheets, &file.to_string_lossy(), self.to.force)?;
            return Ok(further.is_empty());
        }
        out.write_all(first.csv.as_bytes())?;
        writeln!(told, "{}", first.advice())?;
        for sheet in further {
            let heading = say!("enxame.grade.further-sheet", advice = sheet.advice());
            write!(told, "\n{heading}\n{}", sheet.csv.trim_start_matches('\u{feff}'))?;
        }
        Ok(further.is_empty())
    }
}

/// Writes all sheets, or none if the teacher has typed IDs into one of the files.
fn save_sheets(sheets: &[MoodleSheet], first: &str, force: bool) -> Result<()> {
    let beside = sheets.iter().skip(1).map(|sheet| sheet.file_beside(first));
    let files = Vec::from_iter(std::iter::once(first.to_owned()).chain(beside).map(PathBuf::from));
    for file in &files {
        let old = file.is_file().then(|| bounded::peek(file, MAX_TEXT_MB)).transpose()?;
        let old = old.unwrap_or_default();
        let is_filled_in = MoodleSheet::would_lose_keys(sheets, &String::from_utf8_lossy(&old));
        let replace = if is_filled_in { Replace::Nothing } else { Replace::Generated };
        destination::check(file, replace.unless_forced(force))?;
    }
    for (file, sheet) in files.iter().zip(sheets) {
        destination::write(file, sheet.csv.as_bytes(), Replace::Anything)?;
        writeln!(io::stderr(), "{}: {}", file.display(), sheet.advice())?;
    }
    Ok(())
}

fn as_json(row: &Row) -> Value {
    let graded = row.graded.as_ref().ok();
    json!({
        "file": row.file,
        "name": row.name,
        "key": row.key,
        "lesson": row.lesson,
        "edition": row.edition,
        "counts": row.counts,
        "passed": graded.map(Graded::passed),
        "steps": graded.map(|graded| &graded.steps),
        "hints": graded.map(Graded::hints),
        "solutions": graded.map(Graded::solutions),
        "wrong": graded.map(Graded::wrong),
        "begun_ms": graded.and_then(|graded| graded.dates).map(|(begun, _)| begun.ms),
        "last_ms": graded.and_then(|graded| graded.dates).map(|(_, last)| last.ms),
        "commands": graded.map(|graded| graded.commands),
        "failed": graded.map(|graded| graded.failed),
        "seconds": graded.map(|graded| graded.seconds),
        "remarks": row.remarks,
        "notes": row.notes,
        "like": row.like().collect::<Vec<_>>(),
        "error": row.graded.as_ref().err(),
        "build": row.build,
        "given_up_at": row.given_up_at(),
        "journal": row.journal(),
    })
}

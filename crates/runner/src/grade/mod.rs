//! `enxame grade`: has [`grading`] grade a class's files, and writes the result.

mod decide;
mod input;
mod sheets;
mod table;

use crate::clock;
use crate::destination::Destination;
use anyhow::{Context, Result, bail, ensure};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use grading::{Class, Decimal, Decisions, Graded, Maximum, Report, Row, StudentRow, Task};
use lesson::format::exam::plain_identity;
use locale::say;
use rayon::prelude::*;
use serde_json::{Value, json};
use std::io::{self, Write};
use std::path::PathBuf;

/// The options of `enxame grade`.
#[derive(clap::Args, Debug)]
#[command(about = say!("enxame.help.grade"), long_about = None)]
#[command(group = clap::ArgGroup::new("of_lesson").args(["moodle", "student"]))]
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
    #[arg(long, conflicts_with_all = ["json", "csv", "certificates", "moodle", "student", "files"])]
    #[arg(value_name = "CODE", help = say!("enxame.help.grade.verify"))]
    verify: Option<String>,
    #[arg(long, help = say!("enxame.help.grade.lessons"))]
    lessons: Vec<PathBuf>,
    #[arg(long, help = say!("enxame.help.grade.show-checks"))]
    show_checks: bool,
    #[command(flatten)]
    decide: decide::Options,
    #[command(flatten)]
    to: Destination,
    #[arg(long, value_name = "LESSON.md", help = say!("enxame.help.grade.current"))]
    current: Vec<PathBuf>,
    #[arg(long, value_name = "LESSON", requires = "of_lesson")]
    #[arg(help = say!("enxame.help.grade.only"))]
    only: Option<String>,
    #[arg(required = true, help = say!("enxame.help.grade.paths"))]
    paths: Vec<PathBuf>,
}

fn decimal_sign() -> impl TypedValueParser<Value = Decimal> {
    let sign = |word: String| if word == "point" { Decimal::Point } else { Decimal::Comma };
    PossibleValuesParser::new(["comma", "point"]).map(sign)
}

impl Options {
    pub(crate) const fn writes_table(&self) -> bool {
        self.json || self.csv || self.moodle
    }

    /// Whether no question is open and nothing was remarked, or whether a certificate is true.
    pub(crate) fn run(&self, out: &mut impl Write) -> Result<bool> {
        let mut decisions = self.decide.load()?;
        let mut class = self.class()?;
        self.to.check()?;
        let mut report = self.grade(&mut class, &decisions);
        let (who, lesson) = (self.student.as_deref(), self.only.as_deref());
        if let Some(decision) = self.decide.new_decision(&report, who, lesson)? {
            decisions.merge(decision);
            report = self.grade(&mut class, &decisions);
        }
        self.decide.save(decisions, &report)?;
        if let Some(verification) = &report.verification {
            let lessons = verification.lessons.iter().map(|lesson| format!("  {lesson}\n"));
            let text = format!("{}\n{}", verification.sentence, String::from_iter(lessons));
            self.to.deliver(out, &text)?;
            return Ok(!verification.lessons.is_empty());
        }
        self.ask(&report)?;
        if let Some(maximum) = self.max {
            return Ok(self.write_moodle(out, &report, maximum)? && report.is_settled());
        }
        if self.certificates && !report.has_certificates() && report.withheld() > 0 {
            return Ok(false);
        }
        let mut text = Vec::new();
        self.print(&mut text, &report)?;
        self.to.deliver(out, &String::from_utf8(text)?)?;
        Ok(report.is_settled())
    }

    fn grade(&self, class: &mut Class, decisions: &Decisions) -> Report {
        class.set_decisions(decisions.clone());
        self.decide.answer.iter().for_each(|(code, choice)| class.answer(code, choice));
        let built_in = |file: &str| course::text(file).map(str::to_owned);
        // Works differ much in length, so each is a job of its own.
        class.replay_by(&built_in, |all| {
            all.into_par_iter().with_max_len(1).map(Task::run).collect()
        });
        class.report(&built_in)
    }

    /// Standard error takes the questions, because standard output may be a sheet.
    fn ask(&self, report: &Report) -> Result<()> {
        let mut messages = io::stderr();
        for (code, choice) in &self.decide.answer {
            if report.decisions.answers.get(code) != Some(choice) {
                writeln!(messages, "{}", say!("enxame.grade.unused-answer", code, choice))?;
            }
        }
        if let count @ 1.. = report.unused_decisions {
            writeln!(messages, "{}", say!("enxame.grade.unused-decisions", count))?;
        }
        if self.writes_table() || self.certificates {
            table::other_files(&mut messages, report)?;
        }
        for question in report.open_questions() {
            table::question(&mut messages, question, self.show_checks)?;
        }
        match report.open_questions().count() {
            0 => Ok(()),
            count => Ok(writeln!(messages, "{}\n", say!("enxame.grade.open-questions", count))?),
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
            table::other_files(out, report)?;
            return table::summary(out, report);
        };
        let only = self.only.as_deref().map(|name| lesson_called(report, name)).transpose()?;
        for student in students_called(report, who)? {
            let cells =
                student.cells.iter().enumerate().filter(|it| only.is_none_or(|at| at == it.0));
            let ungraded = student.ungraded.iter().filter(|_| only.is_none());
            for place in cells.flat_map(|(_, cell)| &cell.attempts).chain(ungraded) {
                table::trail(out, &report.rows[*place])?;
            }
        }
        Ok(())
    }

    /// Writes the sheets for Moodle, and says whether one holds the whole class.
    fn write_moodle(
        &self,
        out: &mut impl Write,
        report: &Report,
        maximum: Maximum,
    ) -> Result<bool> {
        let mut messages = io::stderr();
        // These sheets have no place for a remark.
        for row in report.rows.iter().filter(|row| !row.remarks.is_empty()) {
            writeln!(messages, "{}: {}", row.file, row.remarks.join("; "))?;
        }
        let only = self.only.as_deref().map(|name| lesson_called(report, name)).transpose()?;
        let sheets = match only {
            Some(place) => report.moodle_sheets_of(&[place], maximum),
            None => report.moodle_sheets(maximum),
        };
        for line in report.moodle_advice(&sheets) {
            writeln!(messages, "{line}")?;
        }
        let title = only.map(|place| report.lessons[place].title.as_str());
        match self.to.file() {
            Some(file) => sheets::save(&sheets, file, title, self.to.force)?,
            None => sheets::print(out, &sheets)?,
        }
        Ok(sheets.len() == 1)
    }
}

/// The place of the one lesson with this title or id.
fn lesson_called(report: &Report, name: &str) -> Result<usize> {
    if let [place] = report.lessons_called(name)[..] {
        return Ok(place);
    }
    let lessons = Vec::from_iter(report.lessons.iter().map(|it| it.title.as_str())).join("; ");
    match name {
        "" => bail!(say!("enxame.grade.which-lesson", lessons)),
        _ => bail!(say!("enxame.grade.no-lesson", name, lessons)),
    }
}

/// The students with this very name or ID, or else with a part of theirs.
fn students_called<'r>(report: &'r Report, who: &str) -> Result<Vec<&'r StudentRow>> {
    let tests: [&dyn Fn(&str) -> bool; 3] = [
        &|text| text.eq_ignore_ascii_case(who),
        &|text| plain_identity(text) == plain_identity(who),
        &|text| plain_identity(text).contains(&plain_identity(who)),
    ];
    let found = tests.map(|fits| {
        let is_called = |it: &&StudentRow| fits(&it.name) || it.keys.iter().any(|key| fits(key));
        Vec::from_iter(report.students.iter().filter(is_called))
    });
    let found = found.into_iter().find(|students| !students.is_empty()).unwrap_or_default();
    ensure!(!found.is_empty(), say!("enxame.grade.no-student", who));
    Ok(found)
}

fn as_json(row: &Row) -> Value {
    let graded = row.graded.as_ref().ok();
    let decision = row.decision.as_ref().map(|it| json!({ "kind": it.kind, "reason": it.reason }));
    json!({
        "file": row.file,
        "name": row.name,
        "key": row.key,
        "lesson": row.lesson,
        "edition": row.edition,
        "counts": row.counts,
        "attempt": Some(&row.attempt).filter(|attempt| !attempt.is_empty()),
        "grade": row.tenths().filter(|_| row.counts).map(|tenths| tenths as f64 / 10.0),
        "decision": decision,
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
        "like": row.like,
        "error": row.graded.as_ref().err().filter(|_| !row.counts),
        "build": row.build,
        "given_up_at": row.given_up_at(),
        "journal": row.journal(),
    })
}

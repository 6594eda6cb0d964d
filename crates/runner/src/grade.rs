//! `enxame grade`: reads a class's files, has [`author::class`] count them, and prints.

use crate::bounded::{self, MAX_ARCHIVE_MB, MAX_TEXT_MB};
use crate::clock;
use crate::destination::{self, Destination, Replace};
use crate::teach::{lesson_text, parse_lesson, read};
use anyhow::{Context, Result, bail, ensure};
use author::Graded;
use author::class::{
    Class, Decimal, Hurdle, MoodleSheet, Report, Row, has_ending, is_visible, may_hold_work,
};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use lesson::format::encoding::{FIRST_BYTES, is_binary};
use lesson::format::exam::plain_identity;
use lesson::work;
use locale::{Tongue, say};
use rayon::prelude::*;
use serde_json::{Value, json};
use std::fs;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

/// A longer name pushes only its own row to the right.
const MAX_NAME_COLUMN: usize = 48;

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
    #[arg(long, conflicts_with_all = ["json", "csv", "certificates"])]
    #[arg(help = say!("enxame.help.grade.moodle"))]
    moodle: bool,
    #[arg(long, conflicts_with_all = ["json", "csv", "certificates", "moodle"])]
    #[arg(help = say!("enxame.help.grade.student"))]
    student: Option<String>,
    #[arg(long, default_value = "lessons", help = say!("enxame.help.grade.lessons"))]
    lessons: PathBuf,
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

impl Options {
    pub(crate) const fn writes_table(&self) -> bool {
        self.json || self.csv || self.moodle
    }

    /// Grades files, and the works and archives under folders. Whether nothing was remarked.
    pub(crate) fn run(&self, out: &mut impl Write) -> Result<bool> {
        let class = self.class()?;
        self.to.check(Replace::Generated)?;
        let report = count(class, &self.lessons);
        ask_for_current(&report)?;
        let is_well = report.rows.iter().all(|row| row.remarks.is_empty());
        if self.moodle {
            return Ok(moodle(out, &self.to, &report, self.only.as_deref())? && is_well);
        }
        let mut text = Vec::new();
        self.print(&mut text, &report)?;
        self.to.deliver(out, &String::from_utf8(text)?, Replace::Generated)?;
        Ok(is_well)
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
        let Some(who) = &self.student else {
            works(out, &report.rows)?;
            return summary(out, report);
        };
        let has = |text: &str| plain_identity(text).contains(&plain_identity(who));
        let own = Vec::from_iter(report.rows.iter().filter(|row| has(&row.name) || has(&row.key)));
        ensure!(!own.is_empty(), say!("enxame.grade.no-student", who));
        own.into_iter().try_for_each(|row| trail(out, row))
    }

    /// Whether a file that lies among the submissions is the report of an earlier run.
    fn is_earlier_report(&self, file: &Path) -> bool {
        let output = self.to.file().and_then(|output| output.canonicalize().ok());
        output.is_some_and(|output| file.canonicalize().is_ok_and(|file| file == output))
            && !has_ending(&file.to_string_lossy(), "zip")
            && !destination::is_authored(file)
    }

    fn class(&self) -> Result<Class> {
        let Self { lessons, paths, .. } = self;
        let mut class = Class::default();
        for file in &self.current {
            let (name, text) = (file.display().to_string(), read(file)?);
            ensure!(!parse_lesson(&name, &text)?.is_exam(), say!("enxame.grade.current-exam"));
            class.add(&name, Ok(text.as_bytes()));
            class.set_current(work::edition(&text));
        }
        for file in files(lessons, paths)? {
            let is_named = paths.contains(&file);
            if !is_named && self.is_earlier_report(&file) {
                continue;
            }
            let bytes = needed_bytes(&file, is_named).map_err(|error| why_unread(&error));
            if let (true, Err(why)) = (has_ending(&file.to_string_lossy(), "md"), &bytes) {
                // Without this lesson, its students would be graded in another text.
                ensure!(!is_named, "{}: {why}", file.display());
            }
            let add = if is_named { Class::add_named } else { Class::add };
            add(&mut class, &file.display().to_string(), bytes.as_deref().map_err(String::as_str));
        }
        let paths = format!("{paths:?}");
        ensure!(!class.is_empty(), say!("enxame.error.no-work-files", paths));
        Ok(class)
    }
}

fn why_unread(error: &io::Error) -> String {
    if error.kind() == io::ErrorKind::FileTooLarge {
        return error.to_string();
    }
    if error.kind() == io::ErrorKind::NotFound {
        return say!("enxame.grade.no-file");
    }
    say!("enxame.grade.unreadable")
}

/// Standard error takes the question, because standard output may be a sheet.
fn ask_for_current(report: &Report) -> io::Result<()> {
    for question in report.version_questions().iter().filter(|question| question.students > 0) {
        let (title, count) = (question.title, question.students);
        writeln!(io::stderr(), "{}", say!("files.which-version", title, count))?;
        for version in question.versions {
            writeln!(io::stderr(), "  --current {}", rehearsal::quoted(&version.file))?;
        }
    }
    Ok(())
}

fn count(class: Class, lessons: &Path) -> Report {
    let course = |file: &str| lesson_text(file, lessons);
    // Works differ much in length, so each is a job of its own.
    class.report_by(|tasks| {
        tasks.into_par_iter().with_max_len(1).map(|task| task.count(&course)).collect()
    })
}

/// A whole file, or only the first bytes of a picture or a video that lies beside the works.
fn needed_bytes(path: &Path, is_named: bool) -> io::Result<Vec<u8>> {
    let name = path.to_string_lossy();
    if !is_named && !may_hold_work(&name) {
        let mut first = Vec::new();
        fs::File::open(path)?.take(FIRST_BYTES as u64).read_to_end(&mut first)?;
        if is_binary(&first) {
            return Ok(first);
        }
        // This may be a sheet of an earlier run, which the present one replaces.
        return bounded::peek(path, MAX_TEXT_MB);
    }
    bounded::read(path, if has_ending(&name, "zip") { MAX_ARCHIVE_MB } else { MAX_TEXT_MB })
}

/// The sheets of all lessons, or of the one with this title or id.
fn moodle_sheets(report: &Report, only: Option<&str>) -> Result<Vec<MoodleSheet>> {
    let Some(name) = only else { return Ok(report.moodle_sheets()) };
    let [place] = report.moodle_lessons_called(name)[..] else {
        bail!(say!("enxame.grade.no-lesson", name, lessons = report.moodle_lessons().join("; ")));
    };
    Ok(report.moodle_sheets_of(place))
}

/// Writes the first sheet for Moodle, and says whether it holds the whole class. The others go
/// beside `file`, or else to standard error.
fn moodle(
    out: &mut impl Write,
    to: &Destination,
    report: &Report,
    only: Option<&str>,
) -> Result<bool> {
    let mut told = io::stderr();
    // These sheets have no place for a remark.
    for row in report.rows.iter().filter(|row| !row.remarks.is_empty()) {
        writeln!(told, "{}: {}", row.file, row.remarks.join("; "))?;
    }
    let sheets = moodle_sheets(report, only)?;
    for warning in sheets.iter().filter_map(MoodleSheet::blanks_warning) {
        writeln!(told, "{warning} {}", say!("enxame.grade.use-only"))?;
    }
    let Some((first, further)) = sheets.split_first() else { return Ok(true) };
    if !further.is_empty() {
        writeln!(told, "{}", say!("class.moodle.several", count = sheets.len()))?;
    }
    if let Some(file) = to.file() {
        save_sheets(&sheets, &file.to_string_lossy(), to.force)?;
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

/// The teacher's folder comes first, so its lessons count before one that a learner handed in.
fn files(lessons: &Path, paths: &[PathBuf]) -> Result<Vec<PathBuf>> {
    let own = fs::read_dir(lessons).into_iter().flatten().flatten().map(|entry| entry.path());
    let is_lesson = |name: &str| is_visible(name) && has_ending(name, "md");
    let mut own: Vec<PathBuf> = own.filter(|file| is_lesson(&file.to_string_lossy())).collect();
    own.sort();
    let mut files = Vec::new();
    for path in paths {
        if !path.is_dir() {
            files.push(path.clone());
            continue;
        }
        let below = bounded::files_below(path).with_context(|| path.display().to_string())?;
        files.extend(below.into_iter().filter(|file| is_visible(&file.to_string_lossy())));
    }
    files.sort();
    files.dedup();
    Ok([own, files].concat())
}

fn as_json(row: &Row) -> Value {
    let graded = row.graded.as_ref().ok();
    json!({
        "file": row.file,
        "name": row.name,
        "key": row.key,
        "lesson": row.lesson,
        "edition": row.edition,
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

fn works(out: &mut impl Write, rows: &[Row]) -> Result<()> {
    let width = rows.iter().map(|row| row.name.chars().count()).max().unwrap_or(0);
    let width = width.clamp(4, MAX_NAME_COLUMN);
    writeln!(
        out,
        "{:width$}  {}",
        say!("enxame.grade.head.name"),
        say!("enxame.grade.head.columns")
    )?;
    for row in rows {
        let Row { name, title, file, .. } = row;
        match &row.graded {
            Ok(graded) => {
                let passed = format!("{}/{}", graded.passed(), graded.steps.len());
                let (hints, commands, time) = (graded.hints(), graded.commands, graded.time());
                write!(out, "{name:width$}  {passed:>6}  {:>4}", row.mark)?;
                let (solutions, wrong) = (graded.solutions(), graded.wrong());
                write!(out, "  {hints:>5}  {solutions:>8}  {wrong:>5}")?;
                writeln!(out, "  {commands:>8}  {time:>7}  {title}")?;
            }
            Err(_) => writeln!(out, "{name:width$}  {:>6}  {file}", "-")?,
        }
        for (sign, lines) in [('!', &row.remarks), ('·', &row.notes)] {
            lines.iter().try_for_each(|line| writeln!(out, "{:width$}    {sign} {line}", ""))?;
        }
    }
    Ok(())
}

/// One work with all that was done in it.
fn trail(out: &mut impl Write, row: &Row) -> Result<()> {
    works(out, std::slice::from_ref(row))?;
    let Ok(Graded { trail, dates, .. }) = &row.graded else { return Ok(()) };
    if let Some(dates) = dates {
        let [begun, last] = [dates.0, dates.1].map(|it| it.day_and_time());
        writeln!(out, "  {}", say!("files.dates", begun, last))?;
    }
    if !trail.drawn.is_empty() {
        writeln!(out, "  {}", say!("files.drawn", values = trail.drawn))?;
    }
    for step in row.trail_by_step(Tongue::reader()) {
        if !step.heading.is_empty() {
            writeln!(out, "\n{}", step.heading)?;
        }
        step.lines.iter().try_for_each(|line| writeln!(out, "{}", line.text))?;
    }
    if !trail.answers.is_empty() {
        writeln!(out)?;
    }
    for (question, answer) in &trail.answers {
        writeln!(out, "  {question} → {answer}")?;
    }
    for (path, text) in &trail.files {
        writeln!(out, "\n--- {path}\n{text}")?;
    }
    Ok(writeln!(out)?)
}

fn hurdle(out: &mut impl Write, hurdle: &Hurdle<'_>) -> Result<()> {
    let heading = hurdle.heading;
    let headline = match hurdle.stopped {
        0 => say!("enxame.grade.stumbled", count = hurdle.stumbled, heading),
        count => say!("enxame.grade.stuck", count, heading),
    };
    writeln!(out, "  {headline}")?;
    for reason in hurdle.reasons(Tongue::reader()) {
        writeln!(out, "    {reason}")?;
    }
    Ok(())
}

fn summary(out: &mut impl Write, report: &Report) -> Result<()> {
    let sheets = report.sheets();
    for sheet in &sheets {
        if sheet.first.headings.is_empty() {
            continue;
        }
        let (done, all) = (sheet.finished(), sheet.students().len());
        writeln!(
            out,
            "\n{}",
            say!("enxame.grade.finished-by", done, all, title = sheet.first.title)
        )?;
        if let Some(file) = &sheet.first.source {
            writeln!(out, "  {}", say!("enxame.grade.checked-with", file))?;
        }
        sheet.hurdles().iter().try_for_each(|step| hurdle(out, step))?;
    }
    if sheets.len() > 1 {
        writeln!(out, "\n{}", say!("enxame.grade.totals"))?;
        for total in &report.totals {
            writeln!(out, "{:>9}  {}", format!("{}/{}", total.passed, total.steps), total.name)?;
        }
    }
    writeln!(out, "\n{}", say!("enxame.grade.legend"))?;
    writeln!(out, "{}", say!("enxame.grade.caveat"))?;
    Ok(())
}

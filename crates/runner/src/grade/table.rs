//! Prints a graded class for a person to read.

use anyhow::Result;
use grading::{Change, DifficultStep, Graded, Line, Question, Report, Row};
use locale::{Language, say};
use std::io::Write;

/// A longer name pushes only its own row to the right.
const MAX_NAME_COLUMN: usize = 48;

/// A question, with the option that gives each answer.
pub(super) fn question(out: &mut impl Write, question: &Question, shows_code: bool) -> Result<()> {
    writeln!(out, "? {}", question.sentence)?;
    question.facts.iter().try_for_each(|fact| writeln!(out, "  {fact}"))?;
    if !shows_code && !question.changes.is_empty() {
        writeln!(out, "  {}", say!("enxame.grade.show-checks"))?;
    }
    for change in question.changes.iter().filter(|_| shows_code) {
        match change {
            Change::Heading(text) => writeln!(out, "  {text}")?,
            Change::Added(line) => writeln!(out, "    + {line}")?,
            Change::Removed(line) => writeln!(out, "    - {line}")?,
        }
    }
    let width = question.choices.iter().map(|choice| choice.value.len()).max().unwrap_or(0);
    for choice in &question.choices {
        writeln!(out, "  --answer {}={:width$}  {}", question.code, choice.value, choice.label)?;
    }
    Ok(writeln!(out)?)
}

pub(super) fn grades(out: &mut impl Write, lines: &[Line<'_>]) -> Result<()> {
    let width = lines.iter().map(|line| line.row.name.chars().count()).max().unwrap_or(0);
    let width = width.clamp(4, MAX_NAME_COLUMN);
    let [names, columns] = [say!("enxame.grade.head.name"), say!("enxame.grade.head.columns")];
    writeln!(out, "{names:width$}  {columns}")?;
    for Line { row, title, remarks, .. } in lines {
        let Row { name, file, .. } = row;
        match &row.graded {
            Ok(graded) => {
                let passed = format!("{}/{}", graded.passed(), graded.steps.len());
                let (hints, commands, time) = (graded.hints(), graded.commands, graded.time());
                write!(out, "{name:width$}  {passed:>6}  {:>4}", row.mark)?;
                let (solutions, wrong) = (graded.solutions(), graded.wrong());
                write!(out, "  {hints:>5}  {solutions:>8}  {wrong:>5}")?;
                writeln!(out, "  {commands:>8}  {time:>7}  {title}")?;
            }
            Err(_) if row.is_decision() => {
                writeln!(out, "{name:width$}  {:>6}  {:>4}  {title}", "-", row.mark)?;
            }
            Err(why) if row.is_withheld => {
                writeln!(out, "{name:width$}  {:>6}  {title}: {why}", "?")?
            }
            Err(_) => writeln!(out, "{name:width$}  {:>6}  {file}", "-")?,
        }
        if let Some(decision) = &row.decision {
            writeln!(out, "{:width$}    ✎ {}", "", decision.sentence)?;
        }
        remarks.iter().try_for_each(|line| writeln!(out, "{:width$}    ! {line}", ""))?;
        row.notes.iter().try_for_each(|line| writeln!(out, "{:width$}    · {line}", ""))?;
    }
    Ok(())
}

/// One work with all that was done in it.
pub(super) fn trail(out: &mut impl Write, row: &Row) -> Result<()> {
    grades(out, &[Line::of(row)])?;
    let (attempt, file) = (&row.attempt, &row.file);
    match (row.counts, row.is_left_out) {
        _ if attempt.is_empty() => {}
        (true, _) => writeln!(out, "  {}", say!("enxame.grade.attempt.counts", attempt, file))?,
        (_, true) => writeln!(out, "  {}", say!("enxame.grade.attempt.left-out", attempt, file))?,
        (false, false) => writeln!(out, "  {}", say!("enxame.grade.attempt", attempt, file))?,
    }
    let row = row.replayed();
    let Ok(Graded { trail, dates, .. }) = &row.graded else { return Ok(()) };
    if let Some(dates) = dates {
        let [begun, last] = [dates.0, dates.1].map(|it| it.day_and_time());
        writeln!(out, "  {}", say!("files.dates", begun, last))?;
    }
    if !trail.drawn.is_empty() {
        writeln!(out, "  {}", say!("files.drawn", values = trail.drawn))?;
    }
    for step in row.trail_by_step(Language::reader()) {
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

fn difficult_step(out: &mut impl Write, difficult: &DifficultStep<'_>) -> Result<()> {
    let heading = difficult.heading;
    let headline = match difficult.stopped {
        0 => say!("enxame.grade.stumbled", count = difficult.stumbled, heading),
        count => say!("enxame.grade.stuck", count, heading),
    };
    writeln!(out, "  {headline}")?;
    for reason in difficult.reasons(Language::reader()) {
        writeln!(out, "    {reason}")?;
    }
    Ok(())
}

pub(super) fn summary(out: &mut impl Write, report: &Report) -> Result<()> {
    for sheet in report.sheets() {
        let (done, all) = (sheet.finished(), sheet.rows.len());
        writeln!(
            out,
            "\n{}",
            say!("enxame.grade.finished-by", done, all, title = sheet.first.title)
        )?;
        if let Some(file) = &sheet.first.source {
            writeln!(out, "  {}", say!("enxame.grade.checked-with", file))?;
        }
        sheet.difficult_steps().iter().try_for_each(|step| difficult_step(out, step))?;
    }
    if report.lessons.len() > 1 && report.open_questions().next().is_none() {
        writeln!(out, "\n{}", say!("enxame.grade.totals"))?;
        for student in &report.students {
            let (passed, steps) = student.total.unwrap_or_default();
            writeln!(out, "{:>9}  {}", format!("{passed}/{steps}"), student.name)?;
        }
    }
    writeln!(out, "\n{}", say!("enxame.grade.legend"))?;
    writeln!(out, "{}", say!("enxame.grade.caveat"))?;
    Ok(())
}

pub(super) fn other_files(out: &mut impl Write, report: &Report) -> Result<()> {
    report.remarks.iter().try_for_each(|remark| writeln!(out, "! {remark}"))?;
    Ok(report.notes.iter().try_for_each(|note| writeln!(out, "· {note}"))?)
}

/// What became of each file.
pub(super) fn files(out: &mut impl Write, report: &Report) -> Result<()> {
    Ok(report.files.iter().try_for_each(|file| writeln!(out, "{}: {}", file.path, file.outcome))?)
}

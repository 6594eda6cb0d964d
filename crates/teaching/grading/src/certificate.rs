//! A certificate for each learner who finished a lesson. The work file is its proof: counting the
//! same file again gives the same lessons and the same code.

use super::{Cell, Report, Row, StudentRow};
use crate::Graded;
use authoring::printout::{heading, html};
use lesson::Course;
use lesson::format::markdown::{Block, Inline};
use lesson::work::edition;
use locale::{say, text};
use std::collections::BTreeSet;

const STYLE: &str = include_str!("certificate.css");

const MARK: &str = "<svg viewBox=\"0 0 16 16\" aria-hidden=\"true\">\
    <path fill=\"#a96300\" d=\"M8 1.2l2.9 1.7v3.3L8 7.9 5.1 6.2V2.9z\"/>\
    <path d=\"M4.3 8.4l2.6 1.5v3L4.3 14.4 1.7 12.9v-3zM11.7 8.4l2.6 1.5v3l-2.6 1.5-2.6-1.5v-3z\"/>\
    </svg>";

impl Row {
    /// Whether the work has finished its lesson. A classmate's file proves nothing.
    #[must_use]
    pub fn earns_certificate(&self) -> bool {
        !self.is_classmates && self.is_finished()
    }
}

impl Report {
    /// The sheet of each learner who finished a lesson. `today` is the date, as it is to be read.
    #[must_use]
    pub fn sheets_to_print(&self, today: &str) -> Vec<Vec<Block>> {
        let course = Course::ours(locale::Language::reader());
        let of = |student: &StudentRow| {
            let attempts = |cell: &Cell| {
                cell.attempts.iter().map(|at| &self.rows[*at]).find(|it| it.earns_certificate())
            };
            certificate(student.cells.iter().filter_map(attempts).collect(), course, today)
        };
        self.students.iter().filter_map(of).collect()
    }

    /// Those sheets as a page to print; none if nobody finished a lesson, or a question is open.
    #[must_use]
    pub fn certificates(&self, today: &str) -> Option<String> {
        let sheet =
            |all: &Vec<Block>| format!("<section>{MARK}\n{}</section>\n", html::blocks(all));
        let body: String = self.sheets_to_print(today).iter().map(sheet).collect();
        let title = text!("certificate.page-title").read();
        (!body.is_empty() && self.open_questions().next().is_none())
            .then(|| html::document(title, "", STYLE, &body))
    }
}

fn certificate(mut done: Vec<&Row>, course: &Course, today: &str) -> Option<Vec<Block>> {
    let first = *done.first()?;
    // The code must be the one that the student's own page has printed.
    let signed = if first.signed_as.is_empty() { &first.name } else { &first.signed_as };
    let code = done.iter().fold(edition(signed), |code, row| code ^ row.print);
    // A work in a former text counts for that lesson's successor.
    let place = |row: &Row| {
        let ours = course::successor(&row.column.as_ref().filter(|it| it.is_built_in())?.id);
        course.lessons().position(|file| file.strip_suffix(".md") == Some(ours))
    };
    done.sort_by_key(|row| place(row).unwrap_or(usize::MAX));
    let minutes: u32 = done.iter().fold(0, |sum, row| sum.saturating_add(row.minutes));
    let places: BTreeSet<usize> = done.iter().filter_map(|row| place(row)).collect();
    let what = match places.len() {
        ours if ours == course.lessons().count() => {
            say!("certificate.whole-course", course = course.title, lessons = ours)
        }
        _ => say!("certificate.finished", count = done.len()),
    };
    let load = match minutes {
        0 => String::new(),
        _ => {
            say!("certificate.load", hours = minutes / 60, minutes = format!("{:02}", minutes % 60))
        }
    };
    let text = |text: &str| vec![Inline::Text(text.to_owned())];
    let cells = |row: &&Row| {
        let hints = row.graded.as_ref().map_or(0, Graded::hints);
        let solutions = row.graded.as_ref().map_or(0, Graded::solutions);
        let numbers = [row.passed().to_string(), hints.to_string(), solutions.to_string()];
        [&row.title].into_iter().chain(&numbers).map(|cell| text(cell)).collect()
    };
    let columns = [
        text!("certificate.column.lesson").read(),
        text!("certificate.column.steps").read(),
        text!("certificate.column.hints").read(),
        text!("certificate.column.solutions").read(),
    ];
    Some(vec![
        heading(1, text!("certificate.title").read()),
        heading(2, &first.name),
        Block::Paragraph(text([what, load].join(" ").trim_end())),
        Block::Table(columns.map(text).into(), done.iter().map(cells).collect()),
        Block::Paragraph(text(&say!("certificate.issued", date = today))),
        heading(3, &say!("certificate.code", code = format!("{code:014X}"))),
        Block::Paragraph(text(text!("certificate.how-to-verify").read())),
    ])
}

//! A certificate for each learner who finished a lesson. The work file is its proof: counting the
//! same file again gives the same lessons and the same code.

use super::report::group;
use super::{Edition, Report, Row};
use crate::Graded;
use crate::paper::{heading, html};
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
    /// Whether the work has finished its lesson. A text that only the learner's file holds proves
    /// nothing, and neither does a classmate's file.
    #[must_use]
    pub fn earns_certificate(&self) -> bool {
        !self.is_classmates
            && self.edition != Some(Edition::Unchecked)
            && self.passed() == self.headings.len().max(1)
    }
}

impl Report {
    /// The sheet of each learner who finished a lesson. `today` is the date, as it is to be read.
    #[must_use]
    pub fn sheets_to_print(&self, today: &str) -> Vec<Vec<Block>> {
        let (course, learners) = (
            Course::ours(locale::Tongue::reader()),
            group(&self.rows, |a, b| a.person == b.person),
        );
        learners.iter().filter_map(|own| certificate(&own.rows, course, today)).collect()
    }

    /// Those sheets as a page to print; none if nobody finished a lesson.
    #[must_use]
    pub fn certificates(&self, today: &str) -> Option<String> {
        let sheet =
            |all: &Vec<Block>| format!("<section>{MARK}\n{}</section>\n", html::blocks(all));
        let body: String = self.sheets_to_print(today).iter().map(sheet).collect();
        let title = text!("certificate.page-title").read();
        (!body.is_empty()).then(|| html::document(title, "", STYLE, &body))
    }
}

fn certificate(rows: &[&Row], course: &Course, today: &str) -> Option<Vec<Block>> {
    let mut done: Vec<&Row> = Vec::new();
    for row in rows {
        if row.earns_certificate() && done.iter().all(|other| other.column != row.column) {
            done.push(row);
        }
    }
    let first = done.first()?;
    // The code must be the one that the learner's own page has printed.
    let name = first.signed_as.as_ref().unwrap_or(&first.name);
    let code = done.iter().fold(edition(name), |code, row| code ^ row.print);
    // A work in a former text counts for that lesson's successor.
    let place = |row: &Row| {
        let ours = Some(course::successor(&row.column.id)).filter(|_| !row.column.is_apart)?;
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
        heading(2, name),
        Block::Paragraph(text([what, load].join(" ").trim_end())),
        Block::Table(columns.map(text).into(), done.iter().map(cells).collect()),
        Block::Paragraph(text(&say!("certificate.issued", date = today))),
        heading(3, &say!("certificate.code", code = format!("{code:014X}"))),
        Block::Paragraph(text(text!("certificate.how-to-verify").read())),
    ])
}

//! A certificate for each student who finished a lesson. Their file of works is its proof.

use super::certificate_code::code_of;
use super::{Cell, Column, Report, Row, StudentRow};
use crate::Graded;
use authoring::printout::{heading, html};
use lesson::Course;
use lesson::format::markdown::{Block, Inline};
use locale::{say, text};
use std::collections::BTreeSet;

const STYLE: &str = include_str!("certificate.css");

const MARK: &str = "<svg viewBox=\"0 0 16 16\" aria-hidden=\"true\">\
    <path fill=\"#a96300\" d=\"M8 1.2l2.9 1.7v3.3L8 7.9 5.1 6.2V2.9z\"/>\
    <path d=\"M4.3 8.4l2.6 1.5v3L4.3 14.4 1.7 12.9v-3zM11.7 8.4l2.6 1.5v3l-2.6 1.5-2.6-1.5v-3z\"/>\
    </svg>";

impl Report {
    /// The attempt with which a student has finished a lesson. A classmate's file proves nothing,
    /// and only the teacher could verify an exam.
    fn certified(&self, lesson: &Column, cell: &Cell) -> Option<&Row> {
        let shown = self.shown(cell).filter(|row| row.counts && row.tenths() == Some(100))?;
        let mut attempts = cell.attempts.iter().map(|place| &self.rows[*place]);
        let row = if shown.is_decision() { attempts.nth(1)? } else { shown };
        (!lesson.key.is_exam && row.is_finished() && !row.is_classmates && !row.is_left_out)
            .then_some(row)
    }

    fn certified_lessons<'r>(&'r self, student: &'r StudentRow) -> Vec<(&'r Column, &'r Row)> {
        let cells = self.lessons.iter().zip(&student.cells);
        cells.filter_map(|(lesson, cell)| Some((lesson, self.certified(lesson, cell)?))).collect()
    }

    /// Whether anybody has earned a certificate.
    #[must_use]
    pub fn has_certificates(&self) -> bool {
        self.students.iter().any(|student| !self.certified_lessons(student).is_empty())
    }

    /// The sheet of each student who finished a lesson. `today` is the date, as it is to be read.
    #[must_use]
    pub fn sheets_to_print(&self, today: &str) -> Vec<Vec<Block>> {
        let of = |student: &StudentRow| {
            let (lessons, done): (Vec<_>, Vec<_>) =
                self.certified_lessons(student).into_iter().unzip();
            let is_in_course = lessons.iter().all(|lesson| lesson.is_in_course);
            let own_course =
                self.course.as_deref().filter(|title| is_in_course && !title.is_empty());
            certificate(done, own_course, today)
        };
        self.students.iter().filter_map(of).collect()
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

fn certificate(mut done: Vec<&Row>, own_course: Option<&str>, today: &str) -> Option<Vec<Block>> {
    let (first, code) = (*done.first()?, code_of(&done));
    let course = Course::ours(locale::Language::reader());
    // A work in a former text counts for that lesson's successor.
    let place = |row: &Row| {
        let ours = course::successor(&row.column.as_ref().filter(|it| it.is_built_in())?.id);
        course.lessons().position(|file| file.strip_suffix(".md") == Some(ours))
    };
    if own_course.is_none() {
        done.sort_by_key(|row| place(row).unwrap_or(usize::MAX));
    }
    let minutes: u32 = done.iter().fold(0, |sum, row| sum.saturating_add(row.minutes));
    let places: BTreeSet<usize> = done.iter().filter_map(|row| place(row)).collect();
    let what = match (own_course, places.len()) {
        (Some(course), _) => say!("certificate.finished-in", count = done.len(), course),
        (None, ours) if ours == course.lessons().count() => {
            say!("certificate.whole-course", course = course.title, lessons = ours)
        }
        (None, _) => say!("certificate.finished", count = done.len()),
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
        heading(3, &say!("certificate.code", code)),
        Block::Paragraph(text(text!("certificate.how-to-verify").read())),
    ])
}

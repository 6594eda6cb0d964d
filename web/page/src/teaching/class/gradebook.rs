//! The table with a row for each student and a grade for each lesson.

use super::attempt::attempt;
use super::tags::{of, table, tag, text, tr, with};
use crate::widgets::yes;
use grading::{Cell, Report, StudentRow};
use locale::{Language, text};
use std::collections::BTreeSet;
use support::Rc;
use yew::prelude::*;

pub(super) fn gradebook(language: Language, report: &Rc<Report>) -> Html {
    let mut head = vec![text("th", text!(language => "files.learner"))];
    head.extend(report.lessons.iter().map(|lesson| text("th", &lesson.title)));
    if report.lessons.len() > 1 {
        head.push(text("th", text!(language => "files.steps")));
    }
    head.push(text("th", text!(language => "files.remarks")));
    let row = |place| html! { <Student {language} report={Shown(report.clone())} {place} /> };
    let rows = [tr(head)].into_iter().chain((0..report.students.len()).map(row));
    table(text!(language => "files.grades"), rows.collect())
}

/// Comparing a whole report for each row would take longer than drawing the row.
struct Shown(Rc<Report>);

impl PartialEq for Shown {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    language: Language,
    report: Shown,
    place: usize,
}

/// A student's name opens the attempts, in a row below.
#[component]
fn Student(props: &Props) -> Html {
    let (language, report) = (props.language, &props.report.0);
    let student = &report.students[props.place];
    let is_open = use_state(|| false);
    let toggle = {
        let is_open = is_open.clone();
        move |_: MouseEvent| is_open.set(!*is_open)
    };
    let mut cells = Vec::from_iter(student.cells.iter().map(|cell| grade(language, report, cell)));
    if report.lessons.len() > 1 {
        let total = student.total.map(|(passed, steps)| of(language, passed, steps));
        cells.push(text("td", &total.unwrap_or_default()));
    }
    let places = student.cells.iter().flat_map(|cell| &cell.attempts).chain(&student.ungraded);
    let remarks = BTreeSet::from_iter(places.flat_map(|place| &report.rows[*place].remarks));
    let remarks = remarks.into_iter().map(|remark| with("div", &[("class", "c-err")], remark));
    cells.push(tag("td", &[], remarks.collect()));
    let columns = (cells.len() + 1).to_string();
    html! {
        <>
            <tr data-student={student.name.clone()}>
                <th scope="row"><button type="button" class="link" data-open-work=""
                    title={text!(language => "files.open-work")} aria-expanded={yes(*is_open)}
                    onclick={toggle}>{ &student.name }</button>
                    <small>{ student.keys.join(", ") }</small></th>
                { for cells }</tr>
            if *is_open {
                <tr><td colspan={columns}>{ attempts(language, report, student) }</td></tr>
            }
        </>
    }
}

fn grade(language: Language, report: &Report, cell: &Cell) -> Html {
    let sign = |sign, label| {
        with("span", &[("role", "img"), ("aria-label", label), ("title", label)], sign)
    };
    let mut parts = vec![match report.shown(cell) {
        None => sign("–", text!(language => "files.no-attempt")),
        Some(row) if row.is_withheld => sign("?", text!(language => "files.withheld")),
        Some(row) if row.mark.is_empty() => text("span", text!(language => "files.no-grade")),
        Some(row) => text("b", &row.mark),
    }];
    // On a phone the remarks are out of sight.
    if cell.attempts.iter().any(|place| !report.rows[*place].remarks.is_empty()) {
        parts.push(sign(" ⚠", text!(language => "files.remarks")));
    }
    tag("td", &[], parts)
}

fn attempts(language: Language, report: &Report, student: &StudentRow) -> Html {
    let shown = |place: &usize| attempt(language, &report.rows[*place]);
    let mut parts = Vec::from_iter(student.ungraded.iter().map(shown));
    for (lesson, cell) in report.lessons.iter().zip(&student.cells) {
        parts.extend(cell.attempts.first().map(|_| text("h4", &lesson.title)));
        parts.extend(cell.attempts.iter().map(shown));
    }
    tag("div", &[("class", "attempts")], parts)
}

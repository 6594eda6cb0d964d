//! The table with a row for each student and a grade for each lesson.

use super::attempt::attempt;
use super::decide;
use super::tags::{of, table, tag, text, tr, with};
use crate::teaching::Action;
use crate::widgets::yes;
use grading::{Cell, Report, StudentRow};
use locale::{Language, text};
use std::collections::BTreeSet;
use support::Rc;
use yew::prelude::*;

pub(super) fn gradebook(
    language: Language,
    report: &Rc<Report>,
    dispatch: &Callback<Action>,
) -> Html {
    let mut head = vec![text("th", text!(language => "files.learner"))];
    head.extend(report.lessons.iter().map(|lesson| text("th", &lesson.title)));
    if report.lessons.len() > 1 {
        head.push(text("th", text!(language => "files.steps")));
    }
    head.push(text("th", text!(language => "files.remarks")));
    let row = |place| {
        html! { <Student {language} report={Shown(report.clone())} {place} {dispatch} /> }
    };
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
    dispatch: Callback<Action>,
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
    cells.push(tag("td", &[], remarks(report, student)));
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
                <tr><td colspan={columns}>
                    { attempts(language, report, student, &props.dispatch) }</td></tr>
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
    // On a phone the column of remarks is out of sight.
    if report.shown(cell).is_some_and(|row| row.decision.is_some()) {
        parts.push(sign(" ✎", text!(language => "files.decided")));
    }
    if !cell.remarks.is_empty() {
        parts.push(sign(" ⚠", text!(language => "files.remarks")));
    }
    tag("td", &[], parts)
}

fn remarks(report: &Report, student: &StudentRow) -> Vec<Html> {
    let ungraded = student.ungraded.iter().flat_map(|place| &report.rows[*place].remarks);
    let all = BTreeSet::from_iter(student.cells.iter().flat_map(|it| &it.remarks).chain(ungraded));
    let mut lines =
        Vec::from_iter(all.into_iter().map(|it| with("div", &[("class", "c-err")], it)));
    for (lesson, cell) in report.lessons.iter().zip(&student.cells) {
        let decision = report.shown(cell).and_then(|row| row.decision.as_ref());
        lines.extend(
            decision.map(|it| text("div", &format!("✎ {}: {}", lesson.title, it.sentence))),
        );
    }
    lines
}

fn attempts(
    language: Language,
    report: &Report,
    student: &StudentRow,
    dispatch: &Callback<Action>,
) -> Html {
    let mut parts = Vec::new();
    for (lesson, cell) in report.lessons.iter().zip(&student.cells) {
        let rows = cell.attempts.iter().map(|place| &report.rows[*place]);
        let works = rows.filter(|row| !row.attempt.is_empty()).flat_map(|row| {
            [attempt(language, row), decide::of_attempt(language, cell, row, dispatch)]
        });
        let section = vec![
            text("h4", &lesson.title),
            tag("div", &[], works.collect()),
            decide::of_grade(language, report, cell, dispatch),
        ];
        parts.push(tag("div", &[("data-lesson", &lesson.title)], section));
    }
    parts.extend(student.ungraded.iter().map(|place| attempt(language, &report.rows[*place])));
    tag("div", &[("class", "attempts")], parts)
}

//! A class's works, counted: it stands in the place of the lab's panes.
//!
//! The tables are made by [`tag`]: `html!` writes several times as much code for each element.

use super::{chooser, send};
use crate::action::Action;
use crate::files::{Aim, Files};
use crate::state::{Counted, Screen};
use author::class::{Report, Row, Sheet};
use locale::{Tongue, say, text};
use yew::prelude::*;
use yew::virtual_dom::VTag;

#[derive(Properties, PartialEq)]
struct Props {
    tongue: Tongue,
    counted: Counted,
    dispatch: Callback<Action>,
}

/// The pane. It is a component, so the lab's clock does not draw its tables again.
pub(crate) fn class_pane(tongue: Tongue, counted: &Counted, dispatch: &Callback<Action>) -> Html {
    html! { <Class {tongue} counted={counted.clone()} dispatch={dispatch.clone()} /> }
}

#[component]
fn Class(props: &Props) -> Html {
    let tongue = props.tongue;
    let dispatch = &props.dispatch;
    let button = |name: &'static str, label: &'static str, action: Action| {
        html! {
            <button type="button" class="btn" data-class={name}
                onclick={send::<MouseEvent>(dispatch, action)}>{ label }</button>
        }
    };
    let choose = |label, folder| chooser("btn", label, folder, Aim::Class, dispatch);
    let mut acts = vec![
        choose(text!(tongue => "files.folder"), true),
        choose(text!(tongue => "files.files"), false),
    ];
    let clear = Action::Files(Files::Count { files: Vec::new(), new_class: true });
    let (status, below) = match &props.counted {
        Counted::Running(done, all) => {
            acts.push(button("clear", text!(tongue => "files.clear"), clear));
            (
                text!(tongue => "files.counting").to_owned(),
                vec![text("p", &of(tongue, *done, *all))],
            )
        }
        Counted::Done(report) if !report.rows.is_empty() => {
            let csv = Action::Download { name: "turma.csv", text: report.csv() };
            acts.push(button("csv", text!(tongue => "files.csv"), csv));
            let download = |text| Action::Download { name: "certificados.html", text };
            acts.extend(report.certificates(&crate::platform::dom::today(tongue)).map(|text| {
                button("certificates", text!(tongue => "files.certificates"), download(text))
            }));
            acts.push(button("clear", text!(tongue => "files.clear"), clear));
            let remarked = report.rows.iter().filter(|row| !row.remarks().is_empty()).count();
            let [a, b, c] =
                [report.totals.len(), report.rows.len(), remarked].map(|n| n.to_string());
            (
                say!(tongue => "files.counted", learners = a, works = b, doubtful = c),
                results(tongue, report),
            )
        }
        Counted::Nothing | Counted::Done(_) => {
            (text!(tongue => "files.empty").to_owned(), Vec::new())
        }
    };
    acts.push(button("close", text!(tongue => "files.back"), Action::Screen(Screen::Lab)));
    let parts = vec![
        with("h2", &[("tabindex", "-1")], text!(tongue => "files.grade")),
        text("p", text!(tongue => "files.how")),
        tag("div", &[("class", "acts")], acts),
        tag("p", &[("role", "status")], vec![status.into()]),
        tag("div", &[], below),
    ];
    tag("main", &[("class", "class")], parts)
}

fn tag(name: &'static str, attributes: &[(&'static str, &str)], children: Vec<Html>) -> Html {
    let mut tag = VTag::new(name);
    for (name, value) in attributes {
        tag.add_attribute(name, (*value).to_owned());
    }
    tag.add_children(children);
    tag.into()
}

fn text(name: &'static str, text: &str) -> Html {
    with(name, &[], text)
}

fn with(name: &'static str, attributes: &[(&'static str, &str)], text: &str) -> Html {
    tag(name, attributes, vec![text.to_owned().into()])
}

fn of(tongue: Tongue, some: usize, all: usize) -> String {
    say!(tongue => "files.of", some, all)
}

/// A table that scrolls sideways where it has no room.
fn table(label: &str, rows: Vec<Vec<Html>>) -> Html {
    let rows = rows.into_iter().map(|cells| tag("tr", &[], cells)).collect();
    let table = tag("table", &[("class", "tbl")], vec![tag("tbody", &[], rows)]);
    tag("div", &[("role", "group"), ("aria-label", label), ("tabindex", "0")], vec![table])
}

const OF_ROW: (&str, &str) = ("scope", "row");

fn results(tongue: Tongue, report: &Report) -> Vec<Html> {
    let mut out = Vec::new();
    for row in report.rows.iter().filter(|row| row.graded.is_err()) {
        if out.is_empty() {
            out.push(text("h3", text!(tongue => "files.uncounted")));
        }
        let line = [&row.file, ": ", &row.remarks().join("; ")].concat();
        out.push(with("p", &[("class", "c-err"), ("lang", "pt-BR")], &line));
    }
    let sheets = report.sheets();
    if sheets.len() > 1 {
        let mut rows = vec![vec![
            text("th", text!(tongue => "files.learner")),
            text("th", text!(tongue => "files.steps")),
        ]];
        for total in &report.totals {
            let steps = text("td", &of(tongue, total.passed, total.steps));
            rows.push(vec![with("th", &[OF_ROW], &total.name), steps]);
        }
        out.extend([
            text("h3", text!(tongue => "files.totals")),
            table(text!(tongue => "files.totals"), rows),
        ]);
    }
    for sheet in &sheets {
        lesson(tongue, sheet, &mut out);
    }
    out
}

fn lesson(tongue: Tongue, sheet: &Sheet<'_>, out: &mut Vec<Html>) {
    let Row { title, headings, source, .. } = sheet.first;
    out.push(text("h3", title));
    out.extend(source.as_ref().map(|file| text("p", &say!(tongue => "files.source", file))));
    let all = sheet.rows.len();
    for (k, (heading, count)) in sheet.stuck().into_iter().enumerate() {
        if k == 0 {
            out.push(text("h4", text!(tongue => "files.stuck")));
        }
        out.push(text("p", &[heading, ": ", &of(tongue, count, all)].concat()));
    }
    let mut head: Vec<Html> = [
        text!(tongue => "files.learner"),
        text!(tongue => "files.steps"),
        text!(tongue => "files.mark"),
    ]
    .map(|name| text("th", name))
    .into();
    let done = of(tongue, sheet.passed(headings.len().saturating_sub(1)), all);
    let mut foot = vec![
        with("th", &[OF_ROW], text!(tongue => "files.all-passed")),
        with("td", &[("colspan", "2")], &done),
    ];
    for (step, heading) in headings.iter().enumerate() {
        head.push(with("th", &[("title", heading)], &(step + 1).to_string()));
        foot.push(text("td", &sheet.passed(step).to_string()));
    }
    head.extend(
        [
            text!(tongue => "files.hints"),
            text!(tongue => "files.commands"),
            text!(tongue => "files.time"),
            text!(tongue => "files.remarks"),
        ]
        .map(|name| text("th", name)),
    );
    let mut rows = vec![head];
    rows.extend(sheet.rows.iter().map(|row| cells(tongue, row)));
    if !headings.is_empty() {
        rows.push(foot);
    }
    out.push(table(title, rows));
}

fn cells(tongue: Tongue, row: &Row) -> Vec<Html> {
    let Ok(graded) = &row.graded else { return Vec::new() };
    let remarks = row.remarks();
    // On a phone the remarks are out of sight.
    let name = [row.name.as_str(), if remarks.is_empty() { "" } else { " ⚠" }].concat();
    let mut cells = vec![
        with("th", &[OF_ROW, ("title", &row.file)], &name),
        text("td", &of(tongue, graded.passed(), graded.steps.len())),
        text("td", &row.mark()),
    ];
    for step in &graded.steps {
        let (class, label, sign) = if step.passed {
            ("c-ok", text!(tongue => "files.passed"), "✓")
        } else {
            ("c-3", text!(tongue => "files.not-passed"), "–")
        };
        let sign = with("b", &[("class", class), ("role", "img"), ("aria-label", label)], sign);
        cells.push(tag("td", &[], vec![sign]));
    }
    for number in [graded.hints().to_string(), graded.commands.to_string(), graded.time()] {
        cells.push(text("td", &number));
    }
    let mut said = Vec::new();
    for (class, lines) in [("c-err", remarks), ("c-2", row.notes())] {
        said.extend(lines.iter().map(|line| with("div", &[("class", class)], line)));
    }
    cells.push(tag("td", &[("lang", "pt-BR")], said));
    cells
}

//! The grading screen: the questions, the gradebook, and what became of each file.

mod attempt;
mod gradebook;
mod questions;
mod tags;

use super::Action;
use crate::shared::{DropTarget, Intent, Screen};
use crate::widgets::{chooser, on_submit, send};
use grading::{Decimal, InputFile, Report, Row, Sheet};
use locale::{Tongue, say, text};
use support::Rc;
use tags::{folded, of, tag, text, with};
use wire::{Counted, Export};
use yew::prelude::*;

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
    let Props { tongue, counted, dispatch } = props;
    let tongue = *tongue;
    let choose = |label, folder, target| {
        chooser("btn", label, folder, target, &dispatch.reform(Action::Page))
    };
    let mut acts = vec![
        choose(text!(tongue => "files.folder"), true, DropTarget::Class),
        choose(text!(tongue => "files.files"), false, DropTarget::Class),
        choose(text!(tongue => "files.own-lessons"), false, DropTarget::OwnLessons),
    ];
    if *counted != Counted::Nothing {
        acts.push(button("clear", text!(tongue => "files.clear"), Action::ClearClass, dispatch));
    }
    let back = Action::Page(Intent::Screen(Screen::Lab));
    acts.push(button("close", text!(tongue => "files.back"), back, dispatch));
    let empty = text!(tongue => "files.empty").to_owned();
    let (status, below) = match counted {
        Counted::Nothing => (empty, Vec::new()),
        Counted::Running(done, all) => {
            let progress = (*all > 0).then(|| text("p", &of(tongue, *done, *all)));
            (text!(tongue => "files.counting").to_owned(), Vec::from_iter(progress))
        }
        Counted::Done(report) if report.rows.is_empty() => (empty, files(tongue, report)),
        Counted::Done(report) => (status(tongue, report), results(tongue, report, dispatch)),
    };
    let parts = vec![
        with("h2", &[("tabindex", "-1")], text!(tongue => "files.grade")),
        text("p", text!(tongue => "files.how")),
        tag("div", &[("class", "acts")], acts),
        tag("p", &[("role", "status")], vec![status.into()]),
        tag("div", &[], below),
    ];
    tag("main", &[("class", "class")], parts)
}

fn button(name: &'static str, label: &str, action: Action, dispatch: &Callback<Action>) -> Html {
    html! {
        <button type="button" class="btn" data-class={name}
            onclick={send(dispatch, action)}>{ label }</button>
    }
}

fn status(tongue: Tongue, report: &Report) -> String {
    let doubtful = report.lines().iter().filter(|line| !line.remarks.is_empty()).count();
    let (students, questions) = (report.students.len(), report.open_questions().count());
    say!(tongue => "files.counted", students, questions, doubtful)
}

fn results(tongue: Tongue, report: &Rc<Report>, dispatch: &Callback<Action>) -> Vec<Html> {
    let mut out = vec![tag("div", &[], questions::questions(tongue, &report.questions, dispatch))];
    let mut strays = Vec::from_iter(report.strays().map(|row| {
        with("p", &[("class", "c-err")], &format!("{}: {}", row.file, row.remarks.join("; ")))
    }));
    if !strays.is_empty() {
        strays.insert(0, text("h3", text!(tongue => "files.uncounted")));
    }
    out.push(tag("div", &[], strays));
    if !report.students.is_empty() {
        out.push(text("h3", text!(tongue => "files.grades")));
        out.extend([exports(tongue, report, dispatch), gradebook::gradebook(tongue, report)]);
    }
    report.sheets().iter().for_each(|sheet| lesson(tongue, sheet, &mut out));
    out.extend(files(tongue, report));
    out
}

fn exports(tongue: Tongue, report: &Report, dispatch: &Callback<Action>) -> Html {
    let export = |name, label, export| button(name, label, Action::Export(export), dispatch);
    let mut acts = vec![export("csv", text!(tongue => "files.csv"), Export::Works(None))];
    // Spain writes a decimal comma, and Mexico a point.
    if tongue == Tongue::Spanish {
        let label = text!(tongue => "files.csv-with-point");
        acts.push(export("csv-with-point", label, Export::Works(Some(Decimal::Point))));
    }
    if report.open_questions().next().is_none() {
        if report.rows.iter().any(Row::earns_certificate) {
            let today = Export::Certificates(crate::platform::dom::today(tongue));
            acts.push(export("certificates", text!(tongue => "files.certificates"), today));
        }
        let onsubmit = on_submit(dispatch, |maximum| Action::Export(Export::Moodle(maximum)));
        acts.push(html! {
            <form {onsubmit}>
                <label class="field"><span>{ text!(tongue => "files.moodle.maximum") }</span>
                    <input name="maximum" inputmode="decimal" size="5" required=true /></label>
                <button class="btn" data-class="moodle">{ text!(tongue => "files.moodle") }</button>
            </form>
        });
    }
    tag("div", &[("class", "acts exports")], acts)
}

/// The steps at which students stopped, and then those at which they only stumbled.
fn lesson(tongue: Tongue, sheet: &Sheet<'_>, out: &mut Vec<Html>) {
    let all = sheet.rows.len();
    out.push(text("h3", &sheet.first.title));
    out.push(text("p", &say!(tongue => "files.finished-by", done = sheet.finished(), all)));
    let mut last_title = None;
    for hurdle in sheet.hurdles() {
        let (title, count) = match hurdle.stopped {
            0 => (text!(tongue => "files.stumbled"), hurdle.stumbled),
            count => (text!(tongue => "files.stuck"), count),
        };
        if last_title.replace(title) != Some(title) {
            out.push(text("h4", title));
        }
        out.push(text("p", &[hurdle.heading, ": ", &of(tongue, count, all)].concat()));
        let reasons = hurdle.reasons(tongue).iter().map(|reason| text("li", reason)).collect();
        out.push(tag("ul", &[("class", "hurdle")], reasons));
    }
}

fn files(tongue: Tongue, report: &Report) -> Vec<Html> {
    let item = |InputFile { path, outcome }: &InputFile| text("li", &format!("{path}: {outcome}"));
    let list = tag("ul", &[("class", "hurdle")], report.files.iter().map(item).collect());
    let summary = say!(tongue => "files.all-files", number = report.files.len());
    Vec::from_iter(report.files.first().map(|_| folded("files", &summary, vec![list])))
}

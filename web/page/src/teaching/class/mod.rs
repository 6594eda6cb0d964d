//! The grading screen: the questions, the gradebook, and what became of each file.

mod attempt;
mod gradebook;
mod questions;
mod tags;

use super::Action;
use crate::shared::{DropTarget, Intent, Screen};
use crate::widgets::{chooser, on_submit, send};
use grading::{Decimal, InputFile, Report, Row, Sheet};
use locale::{Language, say, text};
use support::Rc;
use tags::{folded, of, tag, text, with};
use wire::{Counted, Export};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct Props {
    language: Language,
    counted: Counted,
    dispatch: Callback<Action>,
}

/// The pane. It is a component, so the lab's clock does not draw its tables again.
pub(crate) fn class_pane(
    language: Language,
    counted: &Counted,
    dispatch: &Callback<Action>,
) -> Html {
    html! { <Class {language} counted={counted.clone()} dispatch={dispatch.clone()} /> }
}

#[component]
fn Class(props: &Props) -> Html {
    let Props { language, counted, dispatch } = props;
    let language = *language;
    let choose = |label, folder, target| {
        chooser("btn", label, folder, target, &dispatch.reform(Action::Page))
    };
    let mut buttons = vec![
        choose(text!(language => "files.folder"), true, DropTarget::Class),
        choose(text!(language => "files.files"), false, DropTarget::Class),
        choose(text!(language => "files.own-lessons"), false, DropTarget::OwnLessons),
    ];
    if *counted != Counted::Nothing {
        buttons.push(button(
            "clear",
            text!(language => "files.clear"),
            Action::ClearClass,
            dispatch,
        ));
    }
    let back = Action::Page(Intent::Screen(Screen::Lab));
    buttons.push(button("close", text!(language => "files.back"), back, dispatch));
    let empty = text!(language => "files.empty").to_owned();
    let (status, below) = match counted {
        Counted::Nothing => (empty, Vec::new()),
        Counted::Running(done, all) => {
            let progress = (*all > 0).then(|| text("p", &of(language, *done, *all)));
            (text!(language => "files.counting").to_owned(), Vec::from_iter(progress))
        }
        Counted::Done(report) if report.rows.is_empty() => (empty, files(language, report)),
        Counted::Done(report) => (status(language, report), results(language, report, dispatch)),
    };
    let parts = vec![
        with("h2", &[("tabindex", "-1")], text!(language => "page.grade-class")),
        text("p", text!(language => "files.how")),
        tag("div", &[("class", "acts")], buttons),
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

fn status(language: Language, report: &Report) -> String {
    let doubtful = report.lines().iter().filter(|line| !line.remarks.is_empty()).count();
    let (students, questions) = (report.students.len(), report.open_questions().count());
    say!(language => "files.counted", students, questions, doubtful)
}

fn results(language: Language, report: &Rc<Report>, dispatch: &Callback<Action>) -> Vec<Html> {
    let mut out =
        vec![tag("div", &[], questions::questions(language, &report.questions, dispatch))];
    let mut strays = Vec::from_iter(report.strays().map(|row| {
        with("p", &[("class", "c-err")], &format!("{}: {}", row.file, row.remarks.join("; ")))
    }));
    if !strays.is_empty() {
        strays.insert(0, text("h3", text!(language => "files.uncounted")));
    }
    out.push(tag("div", &[], strays));
    if !report.students.is_empty() {
        out.push(text("h3", text!(language => "files.grades")));
        out.extend([exports(language, report, dispatch), gradebook::gradebook(language, report)]);
    }
    report.sheets().iter().for_each(|sheet| lesson(language, sheet, &mut out));
    out.extend(files(language, report));
    out
}

fn exports(language: Language, report: &Report, dispatch: &Callback<Action>) -> Html {
    let export = |name, label, export| button(name, label, Action::Export(export), dispatch);
    let mut buttons = vec![export("csv", text!(language => "files.csv"), Export::Works(None))];
    // Spain writes a decimal comma, and Mexico a point.
    if language == Language::Spanish {
        let label = text!(language => "files.csv-with-point");
        buttons.push(export("csv-with-point", label, Export::Works(Some(Decimal::Point))));
    }
    if report.open_questions().next().is_none() {
        if report.rows.iter().any(Row::earns_certificate) {
            let today = Export::Certificates(crate::platform::dom::today(language));
            buttons.push(export("certificates", text!(language => "files.certificates"), today));
        }
        let onsubmit = on_submit(dispatch, |maximum| Action::Export(Export::Moodle(maximum)));
        buttons.push(html! {
            <form {onsubmit}>
                <label class="field"><span>{ text!(language => "files.moodle.maximum") }</span>
                    <input name="maximum" inputmode="decimal" size="5" required=true /></label>
                <button class="btn" data-class="moodle">
                    { text!(language => "files.moodle") }</button>
            </form>
        });
    }
    tag("div", &[("class", "acts exports")], buttons)
}

/// The steps at which students stopped, and then those at which they only stumbled.
fn lesson(language: Language, sheet: &Sheet<'_>, out: &mut Vec<Html>) {
    let all = sheet.rows.len();
    out.push(text("h3", &sheet.first.title));
    out.push(text("p", &say!(language => "files.finished-by", done = sheet.finished(), all)));
    let mut last_title = None;
    for difficult in sheet.difficult_steps() {
        let (title, count) = match difficult.stopped {
            0 => (text!(language => "files.stumbled"), difficult.stumbled),
            count => (text!(language => "files.stuck"), count),
        };
        if last_title.replace(title) != Some(title) {
            out.push(text("h4", title));
        }
        out.push(text("p", &[difficult.heading, ": ", &of(language, count, all)].concat()));
        let reasons = difficult.reasons(language).iter().map(|reason| text("li", reason)).collect();
        out.push(tag("ul", &[("class", "hurdle")], reasons));
    }
}

fn files(language: Language, report: &Report) -> Vec<Html> {
    let item = |InputFile { path, outcome }: &InputFile| text("li", &format!("{path}: {outcome}"));
    let list = tag("ul", &[("class", "hurdle")], report.files.iter().map(item).collect());
    let summary = say!(language => "files.all-files", number = report.files.len());
    Vec::from_iter(report.files.first().map(|_| folded("files", &summary, vec![list])))
}

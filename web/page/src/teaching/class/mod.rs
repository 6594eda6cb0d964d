//! The grading screen: the questions, the gradebook, and what became of each file.

mod attempt;
mod decide;
mod gradebook;
mod questions;
mod tags;

use super::Action;
use super::open_class::Grade;
use crate::shared::{DropTarget, Intent, Screen};
use crate::widgets::{chooser, on_submit, send};
use gloo::events::EventListener;
use grading::{Decimal, Decisions, InputFile, Report, Sheet, Verification};
use locale::{Language, say, text};
use support::Rc;
use tags::{folded, of, tag, text, with};
use wire::{Counted, Export};
use yew::prelude::*;

/// An archive may hold tens of thousands, which would take seconds to draw after each decision.
const MAX_LISTED_FILES: usize = 2000;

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
    use_effect_with(dispatch.clone(), |dispatch| {
        let refresh = dispatch.reform(|()| Action::Grade(Grade::Refresh));
        refresh.emit(());
        let focus = EventListener::new(&gloo::utils::window(), "focus", move |_| refresh.emit(()));
        move || drop(focus)
    });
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
            Action::Grade(Grade::Clear),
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
        Counted::Done(report) if report.rows.is_empty() => {
            (empty, vec![other_files(language, report), tag("div", &[], files(language, report))])
        }
        Counted::Done(report) => (status(language, report), results(language, report, dispatch)),
    };
    let parts = vec![
        with("h2", &[("tabindex", "-1")], text!(language => "page.grade-class")),
        text("p", text!(language => "files.how")),
        tag("div", &[("class", "acts")], buttons),
        tag("p", &[("role", "status")], vec![status.into()]),
        tag("div", &[], below),
        decisions(language, counted, dispatch),
        verification(language, counted, dispatch),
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
    let remarked = report.lines().iter().filter(|line| !line.remarks.is_empty()).count();
    let doubtful = remarked + report.remarks.len();
    let (students, questions) = (report.students.len(), report.open_questions().count());
    say!(language => "files.counted", students, questions, doubtful)
}

fn results(language: Language, report: &Rc<Report>, dispatch: &Callback<Action>) -> Vec<Html> {
    let mut out =
        vec![tag("div", &[], questions::questions(language, &report.questions, dispatch))];
    out.push(other_files(language, report));
    if !report.students.is_empty() {
        out.push(text("h3", text!(language => "files.grades")));
        out.push(text("p", text!(language => "files.decide.how")));
        out.extend([
            exports(language, report, dispatch),
            gradebook::gradebook(language, report, dispatch),
        ]);
    }
    // Yew matches children by position, so a changing number of them would close the open rows.
    let mut details = Vec::new();
    report.sheets().iter().for_each(|sheet| lesson(language, sheet, &mut details));
    details.extend(files(language, report));
    out.push(tag("div", &[], details));
    out
}

fn exports(language: Language, report: &Report, dispatch: &Callback<Action>) -> Html {
    let export =
        |name, label, export| button(name, label, Action::Grade(Grade::Export(export)), dispatch);
    let mut buttons = vec![export("csv", text!(language => "files.csv"), Export::Works(None))];
    // Spain writes a decimal comma, and Mexico a point.
    if language == Language::Spanish {
        let label = text!(language => "files.csv-with-point");
        buttons.push(export("csv-with-point", label, Export::Works(Some(Decimal::Point))));
    }
    if report.has_certificates() {
        let today = Export::Certificates(crate::platform::dom::today(language));
        buttons.push(export("certificates", text!(language => "files.certificates"), today));
    }
    let onsubmit =
        on_submit(dispatch, |maximum| Action::Grade(Grade::Export(Export::Moodle(maximum))));
    let moodle = html! {
        <form {onsubmit}>
            <label class="field"><span>{ text!(language => "files.moodle.maximum") }</span>
                <input name="maximum" inputmode="decimal" size="5" required=true /></label>
            <button class="btn" data-class="moodle">{ text!(language => "files.moodle") }</button>
        </form>
    };
    tag("div", &[("class", "acts exports")], vec![Html::from_iter(buttons), moodle])
}

/// The files that are nobody's.
fn other_files(language: Language, report: &Report) -> Html {
    let strays = report.strays().map(|row| format!("{}: {}", row.file, row.remarks.join("; ")));
    let remarks = report.remarks.iter().cloned().chain(strays).take(MAX_LISTED_FILES);
    let mut lines = Vec::from_iter(remarks.map(|it| with("p", &[("class", "c-err")], &it)));
    if !lines.is_empty() {
        lines.insert(0, text("h3", text!(language => "files.uncounted")));
    }
    lines.extend(report.notes.iter().map(|note| with("p", &[("class", "c-2")], note)));
    tag("div", &[], lines)
}

/// The way to another browser, or to `enxame`.
fn decisions(language: Language, counted: &Counted, dispatch: &Callback<Action>) -> Html {
    let (label, page) = (text!(language => "files.decisions.open"), dispatch.reform(Action::Page));
    let mut buttons = vec![chooser("btn", label, false, DropTarget::Decisions, &page)];
    if matches!(counted, Counted::Done(report) if report.decisions != Decisions::default()) {
        let export = Action::Grade(Grade::Export(Export::Decisions));
        buttons.push(button(
            "decisions",
            text!(language => "files.decisions.save"),
            export,
            dispatch,
        ));
    }
    let about = text("p", text!(language => "files.decisions.about"));
    let content = vec![about, tag("div", &[("class", "acts")], buttons)];
    folded("decisions", text!(language => "files.decisions"), content)
}

fn verification(language: Language, counted: &Counted, dispatch: &Callback<Action>) -> Html {
    let onsubmit = on_submit(dispatch, |code| Action::Grade(Grade::Verify(code)));
    let form = html! {
        <form class="acts" {onsubmit}>
            <label class="field grow"><span>{ text!(language => "files.verify.code") }</span>
                <input name="code" autocomplete="off" spellcheck="false" required=true /></label>
            <button class="btn" data-class="verify">
                { text!(language => "files.verify.do") }</button>
        </form>
    };
    let mut result = Vec::new();
    if let Counted::Done(report) = counted
        && let Some(Verification { sentence, lessons }) = &report.verification
    {
        let lessons = lessons.iter().map(|lesson| text("li", lesson));
        result = vec![text("p", sentence), tag("ul", &[("class", "hurdle")], lessons.collect())];
    }
    let result = tag("div", &[("aria-live", "polite"), ("data-verified", "")], result);
    folded("verify", text!(language => "files.verify"), vec![form, result])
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
    let mut items = Vec::from_iter(report.files.iter().take(MAX_LISTED_FILES).map(item));
    if let count @ 1.. = report.files.len() - items.len() {
        items.push(text("li", &say!(language => "files.more-files", count)));
    }
    let list = tag("ul", &[("class", "hurdle")], items);
    let summary = say!(language => "files.all-files", number = report.files.len());
    Vec::from_iter(report.files.first().map(|_| folded("files", &summary, vec![list])))
}

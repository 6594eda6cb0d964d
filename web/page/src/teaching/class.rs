//! A class's works, counted: it stands in the place of the lab's panes.
//!
//! The tables are made by [`tag`]: `html!` writes several times as much code for each element.

use super::Action;
use crate::shared::{DropTarget, Intent, ONLY_LOOK, Screen};
use crate::widgets::{chooser, send, yes};
use author::Graded;
use author::class::{Decimal, Report, Row, Sheet, TrailLine, VersionQuestion};
use locale::{Tongue, say, text};
use wire::{Counted, Export};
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
                onclick={send(dispatch, action)}>{ label }</button>
        }
    };
    let choose = |label, folder| {
        chooser("btn", label, folder, DropTarget::Class, &dispatch.reform(Action::Page))
    };
    let mut acts = vec![
        choose(text!(tongue => "files.folder"), true),
        choose(text!(tongue => "files.files"), false),
    ];
    let clear = Action::Count { files: Vec::new(), new_class: true };
    let (status, below) = match &props.counted {
        Counted::Running(done, all) => {
            acts.push(button("clear", text!(tongue => "files.clear"), clear));
            (
                text!(tongue => "files.counting").to_owned(),
                vec![text("p", &of(tongue, *done, *all))],
            )
        }
        Counted::Done(report) if !report.rows.is_empty() => {
            let sheet = |decimal| Action::Export(Export::Works(decimal));
            acts.push(button("csv", text!(tongue => "files.csv"), sheet(None)));
            // Spain writes a decimal comma, and Mexico a point.
            if tongue == Tongue::Spanish {
                let label = text!(tongue => "files.csv-with-point");
                acts.push(button("csv-with-point", label, sheet(Some(Decimal::Point))));
            }
            if is_settled(report) {
                let label = text!(tongue => "files.moodle");
                acts.push(button("moodle", label, Action::Export(Export::Moodle)));
            }
            if is_settled(report) && report.rows.iter().any(Row::earns_certificate) {
                let export =
                    Action::Export(Export::Certificates(crate::platform::dom::today(tongue)));
                acts.push(button("certificates", text!(tongue => "files.certificates"), export));
            }
            acts.push(button("clear", text!(tongue => "files.clear"), clear));
            let remarked = report.rows.iter().filter(|row| !row.remarks.is_empty()).count();
            let [a, b, c] =
                [report.totals.len(), report.rows.len(), remarked].map(|n| n.to_string());
            (
                say!(tongue => "files.counted", learners = a, works = b, doubtful = c),
                [choices(tongue, report, dispatch), results(tongue, report)].concat(),
            )
        }
        Counted::Nothing | Counted::Done(_) => {
            (text!(tongue => "files.empty").to_owned(), Vec::new())
        }
    };
    acts.push(button(
        "close",
        text!(tongue => "files.back"),
        Action::Page(Intent::Screen(Screen::Lab)),
    ));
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
fn table(label: &str, rows: Vec<Html>) -> Html {
    let table = tag("table", &[("class", "tbl")], vec![tag("tbody", &[], rows)]);
    tag("div", &[("role", "group"), ("aria-label", label), SCROLLS], vec![table])
}

fn tr(cells: Vec<Html>) -> Html {
    tag("tr", &[], cells)
}

const OF_ROW: (&str, &str) = ("scope", "row");
/// Some browsers let the keyboard scroll a box only if it is a stop of Tab.
const SCROLLS: (&str, &str) = ("tabindex", "0");

/// Final grades are offered only when no open question about a version could change them.
fn is_settled(report: &Report) -> bool {
    report.version_questions().iter().all(|asked| asked.students == 0)
}

/// The questions about versions, and the buttons for Moodle's sheet of each lesson.
fn choices(tongue: Tongue, report: &Report, dispatch: &Callback<Action>) -> Vec<Html> {
    let questions = report.version_questions();
    let mut out = Vec::from_iter(questions.iter().map(|asked| versions(tongue, asked, dispatch)));
    if !is_settled(report) {
        out.push(text("p", text!(tongue => "files.answer-first")));
        return out;
    }
    let lessons = report.moodle_lessons().into_iter().enumerate().map(|(place, title)| {
        html! {
            <button type="button" class="btn s" data-class="moodle-lesson"
                onclick={send(dispatch, Action::Export(Export::MoodleOf(place)))}>{ title }</button>
        }
    });
    out.push(html! {
        <details data-moodle-lessons="">
            <summary>{ text!(tongue => "files.moodle.one-lesson") }</summary>
            <div class="acts">{ for lessons }</div></details>
    });
    out
}

fn versions(tongue: Tongue, asked: &VersionQuestion<'_>, dispatch: &Callback<Action>) -> Html {
    let sentence = match asked.students {
        0 => say!(tongue => "files.current-version", title = asked.title),
        count => say!(tongue => "files.which-version", title = asked.title, count),
    };
    let buttons = asked.versions.iter().map(|version| {
        html! {
            <button type="button" class="btn" aria-pressed={yes(version.is_current)}
                onclick={send(dispatch, Action::SetCurrent(version.edition))}>
                { &version.file }</button>
        }
    });
    html! {
        <div class="versions" data-open={yes(asked.students > 0)}>
            <p>{ sentence }</p><div class="acts">{ for buttons }</div></div>
    }
}

fn results(tongue: Tongue, report: &Report) -> Vec<Html> {
    let mut out = Vec::new();
    for row in report.rows.iter().filter(|row| row.graded.is_err()) {
        if out.is_empty() {
            out.push(text("h3", text!(tongue => "files.uncounted")));
        }
        let line = [&row.file, ": ", &row.remarks.join("; ")].concat();
        out.push(with("p", &[("class", "c-err")], &line));
    }
    let sheets = report.sheets();
    if sheets.len() > 1 {
        let mut rows = vec![tr(vec![
            text("th", text!(tongue => "files.learner")),
            text("th", text!(tongue => "files.steps")),
        ])];
        for total in &report.totals {
            let steps = text("td", &of(tongue, total.passed, total.steps));
            rows.push(tr(vec![with("th", &[OF_ROW], &total.name), steps]));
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

/// The steps at which students stopped, and then those at which they only stumbled.
fn hurdles(tongue: Tongue, sheet: &Sheet<'_>, out: &mut Vec<Html>) {
    let all = sheet.students().len();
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

fn lesson(tongue: Tongue, sheet: &Sheet<'_>, out: &mut Vec<Html>) {
    let Row { title, headings, source, .. } = sheet.first;
    out.push(text("h3", title));
    out.extend(source.as_ref().map(|file| text("p", &say!(tongue => "files.source", file))));
    let all = sheet.students().len();
    hurdles(tongue, sheet, out);
    let mut head: Vec<Html> = [
        text!(tongue => "files.learner"),
        text!(tongue => "files.steps"),
        text!(tongue => "files.mark"),
    ]
    .map(|name| text("th", name))
    .into();
    let done = of(tongue, sheet.finished(), all);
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
            text!(tongue => "files.solutions"),
            text!(tongue => "files.wrong"),
            text!(tongue => "files.commands"),
            text!(tongue => "files.time"),
            text!(tongue => "files.remarks"),
        ]
        .map(|name| text("th", name)),
    );
    let mut rows = vec![tr(head)];
    rows.extend(sheet.rows.iter().map(|row| work(tongue, row)));
    if !headings.is_empty() {
        rows.push(tr(foot));
    }
    out.push(table(title, rows));
    if !headings.is_empty() {
        // The tips on the steps' numbers need a pointer.
        let names = tag("ol", &[], headings.iter().map(|heading| text("li", heading)).collect());
        out.push(tag("details", &[], vec![text("summary", text!(tongue => "files.steps")), names]));
    }
}

#[derive(Properties, PartialEq)]
struct Learner {
    tongue: Tongue,
    name: String,
    cells: Vec<Html>,
    trail: Html,
}

/// The row of a work. Its name opens what the learner did, in a row below.
#[component]
fn WorkRow(props: &Learner) -> Html {
    let is_open = use_state(|| false);
    let toggle = {
        let is_open = is_open.clone();
        move |_: MouseEvent| is_open.set(!*is_open)
    };
    html! {
        <>
            <tr><th scope="row"><button type="button" class="link" data-open-work=""
                title={text!(props.tongue => "files.open-work")}
                aria-expanded={yes(*is_open)} onclick={toggle}>{ &props.name }</button></th>
                { for props.cells.iter().cloned() }</tr>
            if *is_open {
                <tr><td colspan={(props.cells.len() + 1).to_string()}>
                    { props.trail.clone() }</td></tr>
            }
        </>
    }
}

fn trail(tongue: Tongue, row: &Row, Graded { trail, dates, .. }: &Graded) -> Html {
    let link = [&trail.link, ONLY_LOOK].concat();
    let replay = [("href", &*link), ("target", "_blank"), ("class", "btn s")];
    let who = [&*row.key, &row.file].into_iter().filter(|it| !it.is_empty());
    let mut out = vec![text("p", &who.collect::<Vec<_>>().join(" · "))];
    out.extend(dates.map(|(begun, last)| {
        let [begun, last] = [begun, last].map(|date| date.day_and_time());
        text("p", &say!(tongue => "files.dates", begun, last))
    }));
    if !trail.drawn.is_empty() {
        out.push(text("p", &say!(tongue => "files.drawn", values = trail.drawn)));
    }
    out.push(with("a", &replay, text!(tongue => "files.replay")));
    out.push(text("h4", text!(tongue => "files.commands")));
    for step in row.trail_by_step(tongue) {
        if !step.heading.is_empty() {
            out.push(text("h5", &step.heading));
        }
        out.push(tag("pre", &[SCROLLS], step.lines.iter().map(trail_line).collect()));
    }
    for (question, answer) in &trail.answers {
        out.push(tag("p", &[], vec![[question, " "].concat().into(), text("b", answer)]));
    }
    for (path, content) in &trail.files {
        out.extend([text("h4", path), with("pre", &[SCROLLS], content)]);
    }
    tag("div", &[("class", "trail")], out)
}

fn trail_line(line: &TrailLine) -> Html {
    if line.has_failed {
        return with("div", &[("class", "c-err")], &line.text);
    }
    text("div", &line.text)
}

fn work(tongue: Tongue, row: &Row) -> Html {
    let Ok(graded) = &row.graded else { return html! {} };
    let remarks = &row.remarks;
    // On a phone the remarks are out of sight.
    let name = [row.name.as_str(), if remarks.is_empty() { "" } else { " ⚠" }].concat();
    let mut cells =
        vec![text("td", &of(tongue, graded.passed(), graded.steps.len())), text("td", &row.mark)];
    for step in &graded.steps {
        let (class, label, sign) = if step.passed {
            ("c-ok", text!(tongue => "files.passed"), "✓")
        } else if step.failure == Some(lesson::player::Failure::WrongAnswer) {
            ("c-err", text!(tongue => "files.wrong-answer"), "✗")
        } else {
            ("c-3", text!(tongue => "files.not-passed"), "–")
        };
        let sign = with("b", &[("class", class), ("role", "img"), ("aria-label", label)], sign);
        cells.push(tag("td", &[], vec![sign]));
    }
    let counts =
        [graded.hints() as usize, graded.solutions(), graded.wrong() as usize, graded.commands];
    cells.extend(counts.map(|count| text("td", &count.to_string())));
    cells.push(text("td", &graded.time()));
    let mut said = Vec::new();
    for (class, lines) in [("c-err", remarks), ("c-2", &row.notes)] {
        said.extend(lines.iter().map(|line| with("div", &[("class", class)], line)));
    }
    cells.push(tag("td", &[], said));
    html! { <WorkRow {tongue} {name} {cells} trail={trail(tongue, row, graded)} /> }
}

//! The home's lists of lessons: a route, the lessons outside it, and what a search has found.

use super::{Props, search, works};
use crate::lessons::{self, course};
use crate::shared::{Destination, Intent, LabCommand, Screen};
use crate::storage::Slot;
use crate::storage::portfolio::Entry;
use crate::storage::rule::Summary;
use crate::widgets::{coloured, meter, prose, send, unaided};
use locale::{say, text};
use web_common::lessons::Listed;
use yew::prelude::*;

/// The route at this place, the other lessons that were worked in, and the pages of errors.
pub(super) fn all(props: &Props, place: usize) -> Html {
    let errors = rows(props, &Vec::from_iter(lessons::errors()));
    let (route, listed) = route(props, place);
    html! {
        <>
            { route }
            { outside_route(props, &listed) }
            if !errors.is_empty() {
                <details class="tucked unit">
                    <summary>{ text!(props.language => "page.home.errors") }</summary>
                    <ol>{ for errors }</ol>
                </details>
            }
        </>
    }
}

/// Opening one of its lessons chooses the route, so that the next one follows.
fn route(props: &Props, place: usize) -> (Html, Vec<&'static Listed>) {
    let route = course().routes.get(place);
    let (mut listed, mut sections) = (Vec::new(), Vec::new());
    for section in course().sections(route) {
        let lessons = lessons::all_of(&section.files);
        sections.push(html! {
            <section class="unit">
                if !section.title.is_empty() { <h3>{ section.title }</h3> }
                <ol onclick={send(&props.dispatch, Intent::Route(place))}>
                    { for rows(props, &lessons) }</ol>
            </section>
        });
        listed.extend(lessons);
    }
    let (done, count) = (props.progress.done_of(&listed), listed.len());
    let list = html! {
        <div data-listed-route={place.to_string()}>
            <p class="c-2">{ route.map(|route| prose::sentence(&route.about)) }{ " " }
                <b class="tn">{ say!(props.language => "page.home.unit", done, count) }</b></p>
            { (done > 0).then(|| meter(done, count)) }
            { for sections }
        </div>
    };
    (list, listed)
}

/// The revision, the route and the lessons that fit a search, if any does.
pub(super) fn found(props: &Props, sought: &str) -> Option<Html> {
    let search::Found { route, lessons } = search::find(sought);
    let route = route.map(|place| found_route(props, place));
    let mut found = Vec::new();
    if search::has_word_of(sought, text!(props.language => "page.home.revision-words")) {
        found.push(screen_row(Screen::Revision, text!(props.language => "page.home.revise")));
        found.push(screen_row(Screen::Summary, text!(props.language => "page.home.summary")));
    }
    found.extend(rows(props, &lessons));
    let lessons = list(text!(props.language => "page.home.found"), found);
    (route.is_some() || lessons.is_some()).then(|| html! { <>{ route }{ lessons }</> })
}

fn screen_row(screen: Screen, label: &str) -> Html {
    let address = Destination::Screen(screen).address();
    html! {
        <li key={address.clone()}><a class="item" href={address}>{ coloured("c-3", "book", 15) }
            { label }</a></li>
    }
}

fn found_route(props: &Props, place: usize) -> Html {
    html! {
        <div data-found-route=""><h3>{ &course().routes[place].label }</h3>
            { route(props, place).0 }</div>
    }
}

/// Any lesson is listed once the student has worked in it.
fn outside_route(props: &Props, listed: &[&Listed]) -> Option<Html> {
    let own = lessons::Stretch::of_course().lessons;
    let ours = lessons::list().iter().filter(|lesson| !own.contains(lesson));
    let mut rows = Vec::new();
    for lesson in own.iter().copied().chain(ours).filter(|it| props.progress.passed(it) > 0) {
        let is_apart = course::is_incident(lesson.file) || course::is_error(lesson.file);
        if !is_apart && !listed.contains(&lesson) {
            rows.push(row(props, lesson));
        }
    }
    rows.extend(props.kept.lessons.iter().map(|attempt| kept(props, attempt)));
    list(text!(props.language => "page.home.others"), rows)
}

fn list(heading: &str, rows: Vec<Html>) -> Option<Html> {
    if rows.is_empty() {
        return None;
    }
    Some(html! { <section class="unit"><h3>{ heading }</h3><ol>{ for rows }</ol></section> })
}

fn rows(props: &Props, all: &[&'static Listed]) -> Vec<Html> {
    all.iter().map(|lesson| row(props, lesson)).collect()
}

/// A lesson outside the course, with the steps of the attempt that counts.
fn kept(props: &Props, attempt: &Summary) -> Html {
    let slot = Slot::Lesson(attempt.slot.file().to_owned());
    let counts = |entry: &&Entry| entry.counts && entry.summary.is_same_text(attempt);
    let best = props.kept.works.iter().find(counts).map_or(attempt, |entry| &entry.summary);
    let steps =
        (best.passed > 0 && best.steps > 0).then(|| format!("{}/{}", best.passed, best.steps));
    let label = html! {
        <>
            { coloured("c-3", "book", 15) }
            <span class="grow">{ works::title(props.language, attempt) }</span>
            <small class="c-3 tn">{ steps }</small>
        </>
    };
    // An address names a file, under which earlier releases may have kept several lessons.
    let namesakes = props.kept.lessons.iter().filter(|other| other.slot.file() == slot.file());
    let open = Intent::Labs(LabCommand::OpenSlot(attempt.slot.clone()));
    html! {
        <li key={attempt.slot.key()}>
            if namesakes.count() > 1 {
                <button type="button" class="item" onclick={send(&props.dispatch, open)}>
                    { label }</button>
            } else {
                <a class="item" data-open-lesson={slot.key()}
                    href={Destination::Lab(slot.clone()).address()}>{ label }</a>
            }
        </li>
    }
}

/// A lesson in a list.
fn row(props: &Props, lesson: &'static Listed) -> Html {
    let language = props.language;
    let untranslated = lesson.nearest(language) != language && lessons::known(lesson.file);
    let passed = props.progress.passed(lesson);
    let (class, sign, said) = match passed {
        _ if props.progress.is_done(lesson) => ("c-ok", "c-done", text!(language => "page.met")),
        0 => ("c-3", "c-todo", ""),
        _ => ("c-warn", "c-part", text!(language => "page.part")),
    };
    // A tick outlasts its work, and must not promise a grade then.
    let lack = match props.kept.ready.passed(lesson) {
        ready if ready >= passed => None,
        0 => Some(say!(language => "page.home.no-work")),
        ready => Some(say!(language => "page.home.less-work", ready, steps = lesson.steps)),
    };
    let part = (1..lesson.steps).contains(&passed).then(|| format!("{passed}/{}", lesson.steps));
    let minutes = (lesson.minutes > 0).then(|| format!("{} min", lesson.minutes));
    let facts: Vec<String> = part.into_iter().chain(minutes).collect();
    html! {
        <li key={lesson.file}><a class="item" data-open-lesson={lesson.file}
            aria-current={(lessons::find(&props.file) == Some(lesson)).then_some("true")}
            href={Destination::lesson(lesson.file).address()}>
            { coloured(class, sign, 15) }<span class="vh">{ said }</span>
            <span class="grow">{ lesson.title() }
                if let Some(lack) = lack { <small class="c-warn" data-lack="">{ lack }</small> }
            </span>
            { props.progress.is_unaided(lesson).then(|| unaided(language)) }
            if untranslated { <span class="pill">{ text!(language => "page.untranslated") }</span> }
            <small class="c-3 tn">{ facts.join(" · ") }</small>
        </a></li>
    }
}

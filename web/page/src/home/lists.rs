//! The home's lists of lessons: the current unit, the folded rest, and what a search has found.

use super::{Props, search, works};
use crate::lessons::{self, Stretch, course};
use crate::shared::{Destination, Intent, LabCommand};
use crate::storage::Slot;
use crate::storage::portfolio::Entry;
use crate::storage::rule::Summary;
use crate::widgets::{coloured, meter, prose, send, unaided};
use locale::{say, text};
use web_common::lessons::Listed;
use web_sys::Element;
use yew::prelude::*;

/// The unit or the route of the next lesson, and below it all the others in a fold.
pub(super) fn units(props: &Props, next: Option<&Listed>) -> Html {
    let language = props.language;
    let current = next.and_then(|lesson| props.progress.stretch(lesson));
    let units = course().units.iter().map(Stretch::of_unit);
    let others = units.filter(|unit| Some(unit) != current.as_ref());
    let mut folded: Vec<Html> = others.map(|unit| stretch(props, &unit)).collect();
    let errors: Vec<&Listed> = lessons::errors().collect();
    folded.extend(list(text!(language => "page.home.errors"), None, rows(props, &errors)));
    let ontoggle = props.dispatch.reform(|event: Event| {
        Intent::UnfoldCourse(event.target_unchecked_into::<Element>().has_attribute("open"))
    });
    html! {
        <>
            { current.map(|current| stretch(props, &current)) }
            { outside_course(props) }
            if !folded.is_empty() {
                <details class="tucked" open={props.is_unfolded} {ontoggle}>
                    <summary>{ text!(language => "page.home.rest") }</summary>
                    <div class="units">{ for folded }</div>
                </details>
            }
        </>
    }
}

/// The route and the lessons that fit a search, if any does.
pub(super) fn found(props: &Props, sought: &str) -> Option<Html> {
    let search::Found { route, lessons } = search::find(sought);
    let route = route.map(|place| found_route(props, place));
    let lessons = list(text!(props.language => "page.home.found"), None, rows(props, &lessons));
    (route.is_some() || lessons.is_some()).then(|| html! { <>{ route }{ lessons }</> })
}

/// Opening one of its lessons chooses the route, so that the next one follows.
fn found_route(props: &Props, place: usize) -> Html {
    let route = &course().routes[place];
    html! {
        <section class="unit" data-found-route="">
            <h3>{ &route.label }</h3>
            <p class="c-2">{ prose::sentence(&route.about) }</p>
            <ol onclick={send(&props.dispatch, Intent::Route(place))}>
                { for rows(props, &lessons::along(route)) }</ol>
        </section>
    }
}

/// How many of some lessons are done.
pub(super) fn tally(props: &Props, all: &[&Listed]) -> String {
    say!(props.language => "page.home.unit", done = props.progress.done_of(all), count = all.len())
}

fn stretch(props: &Props, Stretch { title, lessons, .. }: &Stretch) -> Html {
    let done = props.progress.done_of(lessons);
    let progress = html! {
        <>
            <p class="c-2 small tn">{ tally(props, lessons) }</p>
            { (done > 0).then(|| meter(done, lessons.len())) }
        </>
    };
    list(title, Some(progress), rows(props, lessons)).unwrap_or_default()
}

/// Lessons outside the course are listed once somebody has worked in them.
fn outside_course(props: &Props) -> Option<Html> {
    let mut rows = Vec::new();
    for lesson in lessons::list().iter().filter(|lesson| props.progress.passed(lesson) > 0) {
        let is_apart = course::is_incident(lesson.file) || course::is_error(lesson.file);
        if !is_apart && props.progress.stretch(lesson).is_none() {
            rows.push(row(props, lesson));
        }
    }
    rows.extend(props.kept.lessons.iter().map(|attempt| kept(props, attempt)));
    list(text!(props.language => "page.home.others"), None, rows)
}

fn list(heading: &str, progress: Option<Html>, rows: Vec<Html>) -> Option<Html> {
    if rows.is_empty() {
        return None;
    }
    Some(html! {
        <section class="unit"><h3>{ heading }</h3>{ progress }<ol>{ for rows }</ol></section>
    })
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

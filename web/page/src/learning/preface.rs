//! The lines under a lesson's title: the lessons to take before it, or instead of it.

use super::pane::Props;
use crate::lessons;
use crate::lessons::progress::Progress;
use crate::shared::{Intent, Place};
use crate::widgets::send;
use lesson::format::course::Route;
use locale::{Tongue, say, text};
use yew::prelude::*;

fn link(file: &str, title: &str) -> Html {
    let href = Place::lesson(file).address();
    html! { <a {href} data-open-lesson={file.to_owned()}>{ title }</a> }
}

/// Links to the routes that begin elsewhere and were not begun. Every first visit lands in one
/// lesson, and only that one has them.
pub(super) fn other_routes(props: &Props, file: &str, class: Option<&'static str>) -> Vec<Html> {
    let link = |(place, route): (usize, &Route)| {
        let first = lessons::find(&route.first).filter(|it| props.progress.passed(it) == 0)?;
        (lessons::is_entrance(file) && lessons::find(file) != Some(first)).then(|| {
            html! {
                <a {class} data-door={first.file} href={Place::lesson(first.file).address()}
                    onclick={send(&props.context.dispatch, Intent::Route(place))}>
                    { &route.label }</a>
            }
        })
    };
    lessons::course().routes.iter().enumerate().filter_map(link).collect()
}

/// The recommended lessons before this one that are not done, in one line.
pub(super) fn before(tongue: Tongue, progress: &Progress, file: &str) -> Html {
    // Somebody with a broken swarm wants the cure first, so that page offers its lesson at the end.
    let lesson = lessons::find(file).filter(|it| !course::is_error(it.file));
    let missing = lesson.map(|lesson| progress.missing(lesson)).unwrap_or_default();
    let all = missing.iter().filter_map(|place| lessons::list().get(*place));
    let links = all.map(|it| link(it.file, it.title()));
    match missing.len() {
        0 => html! {},
        1 => html! {
            <p class="c-2 small cut-text" data-before="">
                { text!(tongue => "page.before") }{ " " }{ for links }</p>
        },
        count => html! {
            <details class="c-2 small" data-before="">
                <summary>{ say!(tongue => "page.before-several", count) }</summary>{ for links }
            </details>
        },
    }
}

//! The lines under a lesson's title: the lessons to take before it, or instead of it.

use super::pane::Props;
use crate::lessons;
use crate::lessons::progress::Progress;
use crate::shared::{Destination, Intent};
use crate::widgets::send;
use locale::{Language, say, text};
use yew::prelude::*;

fn link(file: &str, title: &str) -> Html {
    let href = Destination::lesson(file).address();
    html! { <a {href} data-open-lesson={file.to_owned()}>{ title }</a> }
}

/// A link to each other lesson with which a newcomer's route begins, if that was not begun. Of
/// routes with the same first lesson the last one stands for all. The home has the whole choice.
pub(super) fn other_routes(props: &Props) -> Vec<Html> {
    let (mut firsts, mut links) = (vec![course::ENTRANCE], Vec::new());
    for (place, route) in lessons::course().routes.iter().enumerate().rev() {
        let Some(first) = lessons::find(&route.first) else { continue };
        let is_advanced = lessons::course().lessons().skip(1).any(|file| file == first.file);
        if is_advanced || props.progress.passed(first) > 0 || firsts.contains(&first.file) {
            continue;
        }
        firsts.push(first.file);
        // A lesson outside the units is listed nowhere else, so it goes by its own title.
        let label = if lessons::only_route(first).is_some() { first.title() } else { &route.label };
        links.push(html! {
            <a data-door={first.file} href={Destination::lesson(first.file).address()}
                onclick={send(&props.context.dispatch, Intent::Route(place))}>{ label }</a>
        });
    }
    links
}

/// The recommended lessons before this one that are not done, in one line.
pub(super) fn before(language: Language, progress: &Progress, file: &str) -> Html {
    // Somebody with a broken swarm wants the fix first, so that page offers its lesson at the end.
    let lesson = lessons::find(file).filter(|it| !course::is_error(it.file));
    let missing = lesson.map(|lesson| progress.missing(lesson)).unwrap_or_default();
    let all = missing.iter().filter_map(|place| lessons::list().get(*place));
    let links = all.map(|it| link(it.file, it.title()));
    match missing.len() {
        0 => html! {},
        1 => html! {
            <p class="c-2 small cut-text" data-before="">
                { text!(language => "page.before") }{ " " }{ for links }</p>
        },
        count => html! {
            <details class="c-2 small" data-before="">
                <summary>{ say!(language => "page.before-several", count) }</summary>{ for links }
            </details>
        },
    }
}

//! The lines under a lesson's title: the lessons to take before it, or instead of it.

use crate::lessons;
use crate::lessons::progress::Progress;
use crate::shared::Place;
use locale::{Tongue, say, text};
use yew::prelude::*;

fn link(file: &str, title: &str) -> Html {
    let href = Place::lesson(file).address();
    html! { <a {href} data-open-lesson={file.to_owned()}>{ title }</a> }
}

/// Links to the course's other first lessons. Only the lesson of a first visit shows them.
pub(super) fn other_doors(file: &str) -> Html {
    let doors = lessons::course().doors.iter().filter(|door| door.file != file);
    html! {
        if file == course::ENTRANCE {
            <div class="c-2 small" data-doors="">
                { for doors.map(|door| link(&door.file, &door.label)) }</div>
        }
    }
}

/// The recommended lessons before this one that are not done, in one line.
pub(super) fn before(tongue: Tongue, progress: &Progress, file: &str) -> Html {
    let missing = lessons::find(file).map(|lesson| progress.missing(lesson)).unwrap_or_default();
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

//! The lines under a lesson's title: the lessons to take before it, or instead of it.

use crate::lessons;
use crate::lessons::progress::Progress;
use crate::shared::Intent;
use crate::widgets::prose::Context;
use crate::widgets::{narrow_languages, send};
use locale::text;
use yew::prelude::*;

fn open(context: &Context, file: String, title: &'static str) -> Html {
    html! {
        <button type="button" class="link" data-open-lesson={file.clone()}
            onclick={send(&context.dispatch, Intent::lesson(&file))}>{ title
                }</button>
    }
}

/// Links to the course's other first lessons, and on a phone to its other languages. Only the
/// lesson of a first visit shows them.
pub(super) fn other_doors(context: &Context, file: &str) -> Html {
    if file != course::ENTRANCE {
        return html! {};
    }
    let doors = lessons::course().doors.iter().filter(|door| door.file != file);
    html! {
        <>
            <div class="c-2 small" data-doors="">
                { for doors.map(|door| open(context, door.file.clone(), &door.label)) }
            </div>
            { narrow_languages(context.tongue, &context.dispatch) }
        </>
    }
}

/// The recommended lessons before this one that are not done.
pub(super) fn before(context: &Context, progress: &Progress, file: &str) -> Html {
    let missing = lessons::find(file).map(|lesson| progress.missing(lesson)).unwrap_or_default();
    if missing.is_empty() {
        return html! {};
    }
    let all = missing.into_iter().filter_map(|place| lessons::list().get(place));
    html! {
        <div class="c-2 small" data-before="">{ text!(context.tongue => "page.before") }
            { for all.map(|it| open(context, it.file.to_owned(), it.title())) }
        </div>
    }
}

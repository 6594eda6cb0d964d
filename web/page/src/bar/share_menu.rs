//! The ways to pass on what the screen shows: the lesson to a class, all work, the lab, the map.

use super::Props;
use crate::shared::{Intent, Shareable};
use crate::state::Action;
use crate::widgets::student::all_works;
use crate::widgets::{Dropdown, send};
use locale::text;
use wire::Form;
use yew::prelude::*;

/// The menu. `web/picture.js` makes the map's picture.
pub(super) fn menu(props: &Props) -> Html {
    let (language, dispatch) = (props.language, &props.dispatch.reform(Action::Page));
    let item = |name: &'static str, intent: Intent, label: &'static str| {
        html! {
            <button type="button" class="item" data-share={name}
                onclick={send(dispatch, intent)}>{ label }</button>
        }
    };
    let picture = |kind: &'static str, label: &'static str| {
        html! { <button type="button" class="item" data-picture={kind}>{ label }</button> }
    };
    let Shareable { lesson, lab, map } = props.shareable;
    let own_work = html! {
        <>
            <h2>{ text!(language => "page.home.your-work") }</h2>
            { all_works(language, &props.student, dispatch) }
        </>
    };
    // In a lesson it stands above the lab's file, which a student on a phone would hand in instead.
    let is_free_lab = lab && props.file.is_empty();
    html! {
        <Dropdown class="share">
            if lesson {
                { item("hand-out", Intent::HandOut, text!(language => "page.hand-out")) }
                <hr />
            }
            if !is_free_lab { { own_work.clone() } }
            if lab {
                if !is_free_lab { <hr /> }
                <h2>{ text!(language => "page.share.lab") }</h2>
                { item("link", Intent::Share(Form::Link), text!(language => "page.share-link")) }
                { item("file", Intent::Share(Form::File), text!(language => "page.share-file")) }
                <p class="c-2">{ text!(language => "page.share-note") }</p>
            }
            if map {
                <hr />
                { item("script", Intent::Share(Form::Script),
                    text!(language => "page.share-script")) }
                { picture("svg", text!(language => "page.share-svg")) }
                { picture("png", text!(language => "page.share-png")) }
            }
            if is_free_lab { <hr />{ own_work } }
        </Dropdown>
    }
}

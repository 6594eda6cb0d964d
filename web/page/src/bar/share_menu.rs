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
    let (tongue, dispatch) = (props.tongue, &props.dispatch.reform(Action::Page));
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
            <h2>{ text!(tongue => "page.home.your-work") }</h2>
            { all_works(tongue, &props.student, dispatch) }
        </>
    };
    // In a lesson it stands above the lab's file, which a student on a phone would hand in instead.
    let is_free_lab = lab && props.file.is_empty();
    html! {
        <Dropdown class="share">
            if lesson {
                { item("hand-out", Intent::HandOut, text!(tongue => "page.hand-out")) }
                <hr />
            }
            if !is_free_lab { { own_work.clone() } }
            if lab {
                if !is_free_lab { <hr /> }
                <h2>{ text!(tongue => "page.share.lab") }</h2>
                { item("link", Intent::Share(Form::Link), text!(tongue => "page.share-link")) }
                { item("file", Intent::Share(Form::File), text!(tongue => "page.share-file")) }
                <p class="c-2">{ text!(tongue => "page.share-note") }</p>
            }
            if map {
                <hr />
                { item("script", Intent::Share(Form::Script),
                    text!(tongue => "page.share-script")) }
                { picture("svg", text!(tongue => "page.share-svg")) }
                { picture("png", text!(tongue => "page.share-png")) }
            }
            if is_free_lab { <hr />{ own_work } }
        </Dropdown>
    }
}

//! The ways to take work along: links, files, and the map as a picture.

use crate::lessons;
use crate::shared::Intent;
use crate::widgets::send;
use crate::widgets::student::all_works;
use lesson::work::Student;
use locale::{Tongue, text};
use wire::Form;
use yew::prelude::*;

/// The menu of a lab whose lesson has this file. `web/picture.js` makes the map's picture.
pub(super) fn menu(
    tongue: Tongue,
    file: &str,
    student: &Student,
    dispatch: &Callback<Intent>,
) -> Html {
    let item = |form: Form, label: &'static str| {
        html! {
            <button type="button" class="item" data-share-as={label}
                onclick={send(dispatch, Intent::Share(form))}>{ label }</button>
        }
    };
    let picture = |kind: &'static str, label: &'static str| {
        html! { <button type="button" class="item" data-picture={kind}>{ label }</button> }
    };
    html! {
        <div class="pop menu share">
            <h2>{ text!(tongue => "page.share.lab") }</h2>
            { item(Form::Link, text!(tongue => "page.share-link")) }
            if !lessons::known(file) && !file.is_empty()
                { { item(Form::Lesson, text!(tongue => "page.share-lesson")) } }
            { item(Form::File, text!(tongue => "page.share-file")) }
            <p class="c-2">{ text!(tongue => "page.share-note") }</p>
            <hr />
            { item(Form::Script, text!(tongue => "page.share-script")) }
            { picture("svg", text!(tongue => "page.share-svg")) }
            { picture("png", text!(tongue => "page.share-png")) }
            <hr />
            <h2>{ text!(tongue => "page.home.your-work") }</h2>
            { all_works(tongue, student, dispatch) }
        </div>
    }
}

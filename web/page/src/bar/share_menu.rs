//! The ways to take work along: links, files, and the map as a picture.

use super::gate::{StudentFields, on_student};
use super::send;
use crate::action::{Action, Form};
use crate::lessons;
use lesson::work::Student;
use locale::{Tongue, text};
use yew::prelude::*;

/// The menu of a lab whose lesson has this file. `web/picture.js` makes the map's picture.
pub(super) fn menu(
    tongue: Tongue,
    file: &str,
    student: &Student,
    dispatch: &Callback<Action>,
) -> Html {
    let item = |form: Form, label: &'static str| {
        html! {
            <button type="button" class="item" data-share-as={label}
                onclick={send::<MouseEvent>(dispatch, Action::Share(form))}>{ label }</button>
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
            <p class="offline c-ok">{ text!(tongue => "page.offline") }</p>
        </div>
    }
}

/// The form that puts all own labs into one file.
pub(super) fn all_works(tongue: Tongue, student: &Student, dispatch: &Callback<Action>) -> Html {
    html! {
        <form class="all" data-all-works=""
            onsubmit={on_student(dispatch, |student| Action::Share(Form::All(student)))}>
            <p class="c-2">{ text!(tongue => "page.all-note") }</p>
            <StudentFields {tongue} student={student.clone()} />
            <div class="line"><button type="submit" class="btn s">
                { text!(tongue => "page.all-download") }</button></div>
            <details><summary>{ text!(tongue => "page.share.how-long") }</summary>
                <p data-how-long="">{ text!(tongue => "page.how-long") }<span class="loose">
                    { text!(tongue => "page.loose") }</span></p>
            </details>
        </form>
    }
}

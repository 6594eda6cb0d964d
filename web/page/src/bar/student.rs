//! Says whose work the lab holds, and offers another student the way out of it.

use crate::shared::Custody;
use crate::state::Action;
use crate::widgets::send;
use crate::widgets::student::name_of;
use lesson::work::Student;
use locale::{Tongue, say, text};
use yew::prelude::*;

/// It stands in a `wide` bar, and below a `narrow` one.
pub(super) fn line(
    tongue: Tongue,
    student: &Student,
    width: &'static str,
    dispatch: &Callback<Action>,
) -> Html {
    let name = if student.name.is_empty() { &student.key } else { &student.name };
    html! {
        <p class={["student ", width].concat()}>
            <b class="cut-text"
                title={say!(tongue => "page.student.present", name = name_of(student))}>{ name }</b>
            <button type="button" class="btn s" data-not-me={width}
                onclick={send(dispatch, Action::custody(Custody::Change(None)))}>
                { text!(tongue => "page.student.not-me") }</button>
        </p>
    }
}

//! Says whose work the lab holds, and offers another student the way out of it.

use crate::shared::WorkCommand;
use crate::state::Action;
use crate::widgets::send;
use crate::widgets::student::name_of;
use lesson::work::Student;
use locale::{Language, say, text};
use yew::prelude::*;

/// It stands in a `wide` bar, and below a `narrow` one.
pub(super) fn line(
    language: Language,
    student: &Student,
    width: &'static str,
    dispatch: &Callback<Action>,
) -> Html {
    let name = if student.name.is_empty() { &student.key } else { &student.name };
    html! {
        <p class={["student ", width].concat()}>
            <b class="cut-text"
                title={say!(language => "page.student.present", name = name_of(student))}>
                    { name }</b>
            <button type="button" class="btn s" data-not-me={width}
                onclick={send(dispatch, Action::custody(WorkCommand::Change(None)))}>
                { text!(language => "page.student.not-me") }</button>
        </p>
    }
}

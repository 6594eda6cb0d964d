//! Who a student is: the fields for it, and the screen at which an exam asks before it begins.

use super::{field, send};
use crate::action::Action;
use crate::state::{Gate, Screen};
use lesson::work::Student;
use locale::{Tongue, say, text};
use yew::prelude::*;

/// Sends the action that a form with [`StudentFields`] leads to.
pub(super) fn on_student(
    dispatch: &Callback<Action>,
    action: fn(Student) -> Action,
) -> Callback<SubmitEvent> {
    dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        action(Student::new(&field(&event, "[name=name]"), &field(&event, "[name=key]")))
    })
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) tongue: Tongue,
    pub(super) student: Student,
    #[prop_or_default]
    pub(super) required: bool,
}

/// The fields for a name and a key. It is a component, so drawing the page again does not put the
/// former texts back over what is being typed.
#[component]
pub(super) fn StudentFields(Props { tongue, student, required }: &Props) -> Html {
    html! {
        <>
            <label class="field grow"><span>{ text!(*tongue => "page.your-name") }</span>
                <input name="name" autocomplete="name" required={*required}
                    pattern={required.then_some(".*\\S.*")} value={student.name.clone()} /></label>
            <label class="field grow"><span>{ text!(*tongue => "page.your-key") }</span>
                <input name="key" autocapitalize="off" value={student.key.clone()} /></label>
        </>
    }
}

/// The screen before an exam.
pub(crate) fn gate(
    tongue: Tongue,
    gate: &Gate,
    student: &Student,
    dispatch: &Callback<Action>,
) -> Html {
    html! {
        <main class="screen"><div class="column">
            <h2 tabindex="-1">{ &gate.title }</h2>
            <p class="lead">{ text!(tongue => "page.exam.about") }</p>
            if let Some(count) = gate.limit {
                <p><b>{ say!(tongue => "page.exam.limit", count) }</b></p>
            }
            <form class="all" data-gate="" onsubmit={on_student(dispatch, Action::BeginExam)}>
                <StudentFields {tongue} student={student.clone()} required=true />
                <div class="acts">
                    <button type="submit" class="btn p">
                        { text!(tongue => "page.exam.begin") }</button>
                    <button type="button" class="btn"
                        onclick={send::<MouseEvent>(dispatch, Action::Screen(Screen::Home))}>
                        { text!(tongue => "page.home.all") }</button>
                </div>
            </form>
        </div></main>
    }
}

//! The screen at which an exam asks who its student is.

use super::Action;
use crate::shared::Gate;
use crate::widgets::student::{StudentFields, is_named, on_student};
use crate::widgets::to_home;
use lesson::work::Student;
use locale::{Language, say, text};
use yew::prelude::*;

/// The screen before an exam.
pub(crate) fn gate(
    language: Language,
    gate: &Gate,
    student: &Student,
    dispatch: &Callback<Action>,
) -> Html {
    let about = if is_named() { text!("page.exam.named") } else { text!("page.exam.about") };
    html! {
        <main class="screen"><div class="column">
            <h2 tabindex="-1">{ &gate.title }</h2>
            <p class="lead">{ about.of(language) }</p>
            if let Some(count) = gate.limit {
                <p><b>{ say!(language => "page.exam.limit", count) }</b></p>
            }
            if !is_named() { <p>{ text!(language => "page.exam.return") }</p> }
            <form class="all" data-gate="" onsubmit={on_student(dispatch, Action::BeginExam)}>
                <StudentFields {language} student={student.clone()} />
                <div class="acts">
                    <button type="submit" class="btn p">
                        { text!(language => "page.exam.begin") }</button>
                    { to_home(language) }
                </div>
            </form>
        </div></main>
    }
}

//! The screen at which an exam asks who its student is.

use super::Action;
use crate::shared::Gate;
use crate::widgets::student::{StudentFields, is_named, name_of, on_student};
use crate::widgets::{send, to_home};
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
    // With her name in the form, the next student would only have to press the button.
    let student = if gate.begun.is_some() { Student::default() } else { student.clone() };
    html! {
        <main class="screen"><div class="column">
            <h2 tabindex="-1">{ &gate.title }</h2>
            <p class="lead">{ about.of(language) }</p>
            if let Some(count) = gate.limit {
                <p><b>{ say!(language => "page.exam.limit", count) }</b></p>
            }
            if let Some((_, beginner)) = &gate.begun {
                <p class="acts">
                    <span>{ say!(language => "page.exam.begun", name = name_of(beginner)) }</span>
                    <button type="button" class="btn p" data-reply="resume"
                        onclick={send(dispatch, Action::ResumeExam(beginner.clone()))}>
                        { text!(language => "page.exam.resume") }</button>
                </p>
                <p>{ text!(language => "page.exam.other-student") }</p>
            }
            <form class="all" data-gate="" onsubmit={on_student(dispatch, Action::BeginExam)}>
                <StudentFields {language} {student} />
                <div class="acts">
                    <button type="submit" class="btn p">
                        { text!(language => "page.exam.begin") }</button>
                    { to_home(language) }
                </div>
            </form>
        </div></main>
    }
}

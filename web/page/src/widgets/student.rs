//! The forms that ask who a student is.

use super::field;
use crate::platform::{dom, frame};
use crate::shared::Intent;
use crate::storage::Seat;
use lesson::work::Student;
use locale::{Language, say, text};
use wire::{Form, Purpose};
use yew::prelude::*;

/// The grading shows no more characters of a name or a key.
const MAX_LENGTH: &str = "100";

/// Sends the action that a form with [`StudentFields`] leads to.
pub(crate) fn on_student<A: 'static>(
    dispatch: &Callback<A>,
    action: fn(Student) -> A,
) -> Callback<SubmitEvent> {
    dispatch.reform(move |event| action(submitted(&event)))
}

fn submitted(event: &SubmitEvent) -> Student {
    event.prevent_default();
    Student::new(&field(event, "[name=name]"), &field(event, "[name=key]"))
}

/// A student's name, with the key that tells her from a namesake.
pub(crate) fn name_of(student: &Student) -> String {
    match student.name.is_empty() || student.key.is_empty() {
        true => student.identity().to_owned(),
        false => format!("{} ({})", student.name, student.key),
    }
}

/// The label of the button that returns to a student's seat. An ID reopens its student's exam, so
/// it is shown only to tell namesakes apart.
pub(crate) fn i_am(language: Language, student: &Student, all: &[(Seat, Student)]) -> String {
    let has_namesake = all.iter().filter(|(_, other)| other.name == student.name).count() > 1;
    match student.identity() {
        "" => say!(language => "page.student.nameless"),
        _ if has_namesake || student.name.is_empty() => {
            say!(language => "page.student.i-am", name = name_of(student))
        }
        _ => say!(language => "page.student.i-am", name = student.name),
    }
}

/// Whether a learning platform has given the name and the key (`web/scorm/scorm-frame.js`).
pub(crate) fn is_named() -> bool {
    dom::root("data-named").is_some()
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) student: Student,
}

/// The fields for a name and a key. It is a component, so drawing the page again does not put the
/// former texts back over what is being typed.
#[component]
pub(crate) fn StudentFields(Props { language, student }: &Props) -> Html {
    let readonly = is_named();
    html! {
        <>
            <label class="field grow"><span>{ text!(*language => "page.your-name") }</span>
                <input name="name" autocomplete="name" required=true {readonly}
                    autocorrect="off" maxlength={MAX_LENGTH}
                    pattern=".*\\S.*" value={student.name.clone()} /></label>
            <label class="field grow"><span>{ text!(*language => "page.your-key") }</span>
                <input name="key" autocapitalize="off" autocorrect="off" autocomplete="off"
                    {readonly} maxlength={MAX_LENGTH} value={student.key.clone()} /></label>
        </>
    }
}

/// The form that puts all own labs into one file.
pub(crate) fn all_works(
    language: Language,
    student: &Student,
    dispatch: &Callback<Intent>,
) -> Html {
    let onsubmit = dispatch.reform(|event: SubmitEvent| {
        let student = submitted(&event);
        let leaves = event.submitter().is_some_and(|button| button.has_attribute("data-leave"));
        let purpose = if leaves { Purpose::Leaving } else { Purpose::Download };
        Intent::Share(Form::All(student.clone(), purpose)).signed_by(student)
    });
    html! {
        <form class="all" data-all-works="" {onsubmit}>
            <p class="c-2">{ text!(language => "page.all-note") }</p>
            { super::seven_days(language) }
            <StudentFields {language} student={student.clone()} />
            <div class="line"><button type="submit" class="btn s">
                { text!(language => "page.all-download") }</button>
                if frame::can_be_shared() {
                    <button type="submit" class="btn s" data-leave="">
                        { text!(language => "page.student.leave") }</button>
                }
            </div>
            <details><summary>{ text!(language => "page.share.how-long") }</summary>
                <p data-how-long="">{ text!(language => "page.how-long") }<span class="loose">
                    { text!(language => "page.loose") }</span></p>
            </details>
        </form>
    }
}

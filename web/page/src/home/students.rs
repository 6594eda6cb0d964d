//! Who is studying, and the way to another student's work.

use super::Props;
use super::works::{button, labelled_button};
use crate::platform::frame;
use crate::shared::WorkCommand;
use crate::storage::Seat;
use crate::widgets::student::{i_am, name_of};
use lesson::work::Student;
use locale::{say, text};
use yew::prelude::*;

/// The line at the home's top. Whoever studies alone and has given no name sees none.
pub(super) fn who(props: &Props) -> Html {
    let language = props.language;
    let is_named = !props.student.identity().is_empty();
    if !frame::can_be_shared() || !is_named && props.kept.others.is_empty() {
        return Html::default();
    }
    let sentence = match is_named {
        true => say!(language => "page.student.present", name = name_of(&props.student)),
        false => say!(language => "page.student.returning"),
    };
    let back_to = |(seat, student): &(Seat, Student)| {
        labelled_button(
            props,
            "return",
            i_am(language, student, &props.kept.others),
            WorkCommand::Change(Some(*seat)),
        )
    };
    let mut buttons = Vec::new();
    if is_named || !props.kept.works.is_empty() {
        let label = if is_named { text!("page.student.not-me") } else { text!("page.student.new") };
        buttons.push(button(props, "not-me", label, WorkCommand::Change(None)));
    }
    buttons.extend(props.kept.others.iter().map(back_to));
    html! { <p class="acts" data-student=""><span>{ sentence }</span>{ for buttons }</p> }
}

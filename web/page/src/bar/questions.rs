//! The notices that ask whose a work is, and whether a student's work may go.

use super::notices::Props;
use crate::shared::{Arrival, Whose, WorkCommand};
use crate::state::Action;
use crate::widgets::send;
use crate::widgets::student::name_of;
use lesson::work::Student;
use locale::{say, text};
use yew::prelude::*;

/// A button of a question.
struct Answer {
    name: &'static str,
    label: String,
    order: WorkCommand,
}

fn question(props: &Props, sentence: String, answers: Vec<Answer>) -> Html {
    let button = |Answer { name, label, order }| {
        html! {
            <button type="button" class="btn s" data-reply={name}
                onclick={send(&props.dispatch, Action::custody(order))}>{ label }</button>
        }
    };
    html! { <><span tabindex="-1">{ sentence }</span>{ for answers.into_iter().map(button) }</> }
}

/// Where the work here may be another student's, "mine" has to say which of the two is speaking.
pub(super) fn whose(
    props: &Props,
    arrival: &Arrival,
    [signer, present]: [&Student; 2],
    may_be_another: bool,
) -> Html {
    let language = props.language;
    let (signer, present) = (name_of(signer), name_of(present));
    let answer = |name, label, whose| Answer {
        name,
        label,
        order: WorkCommand::Answer(arrival.clone(), whose),
    };
    let mut answers = Vec::new();
    if may_be_another && !signer.is_empty() && !present.is_empty() {
        let [hers, here] =
            [&signer, &present].map(|name| say!(language => "page.whose.mine-as", name));
        answers.push(answer("mine-alone", hers, Whose::MineAlone));
        answers.push(answer("mine", here, Whose::Mine));
    } else {
        answers.push(answer("mine", say!(language => "page.whose.mine"), Whose::Mine));
        let alone = say!(language => "page.whose.mine-alone");
        answers.extend(may_be_another.then(|| answer("mine-alone", alone, Whose::MineAlone)));
    }
    answers.push(answer("look", say!(language => "page.whose.look"), Whose::OnlyLook));
    let sentence = match signer.as_str() {
        "" => say!(language => "page.whose"),
        name => say!(language => "page.whose.signed", name),
    };
    question(props, sentence, answers)
}

pub(super) fn leaving(props: &Props, file: Option<&str>, left_out: usize) -> Html {
    let (sentence, label) = match file {
        Some(file) => {
            (say!(props.language => "page.student.has-file", file), text!("page.student.delete"))
        }
        None => {
            (say!(props.language => "page.student.no-file"), text!("page.student.leave-anyway"))
        }
    };
    let (mut sentences, label) = (vec![sentence], label.of(props.language).to_owned());
    if left_out > 0 {
        sentences.push(say!(props.language => "page.student.left-out", count = left_out));
    }
    question(
        props,
        sentences.join(" "),
        vec![Answer { name: "leave", label, order: WorkCommand::Leave }],
    )
}

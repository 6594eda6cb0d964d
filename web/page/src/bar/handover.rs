//! The notice that asks a student who may be somebody else which work to take along.

use super::hand_in::described;
use crate::home::date;
use crate::shared::{Handover, Newcomer, WorkCommand};
use crate::state::Action;
use crate::storage::signing::Unsigned;
use crate::widgets::send;
use crate::widgets::student::name_of;
use locale::{Language, Text, say, text};
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) handover: Handover,
    pub(super) dispatch: Callback<Action>,
}

/// It is a component, so drawing the notices again does not undo the student's ticks.
#[component]
pub(super) fn HandoverQuestion(Props { language, handover, dispatch }: &Props) -> Html {
    let (language, Handover { newcomer, unsigned, .. }) = (*language, handover);
    let button = |name: &'static str, label: Text, order: WorkCommand| {
        html! {
            <button type="button" class="btn s" data-reply={name}
                onclick={send(dispatch, Action::custody(order))}>{ label.of(language) }</button>
        }
    };
    let Wording { sentence, other, same } = Wording::of(language, handover);
    let other = if unsigned.is_empty() { other } else { text!("page.student.take-none") };
    let mut buttons =
        vec![button("become", other, WorkCommand::Become(newcomer.clone(), Vec::new()))];
    if let Newcomer::Named(student, then) = newcomer {
        buttons.push(button("rename", same, WorkCommand::Rename(student.clone(), then.clone())));
    }
    // On a personal device all the work belongs to one student, so that answer comes first.
    let is_first_name = handover.present.identity().is_empty() && !handover.is_known;
    let all_mine = if is_first_name && buttons.len() > 1 { buttons.pop() } else { None };
    let seeds = Vec::from_iter(unsigned.iter().map(|work| work.entry.summary.head.seed));
    let newcomer = newcomer.clone();
    let onsubmit = dispatch.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let form: Element = event.target_unchecked_into();
        let mut ticked = seeds.clone();
        ticked.retain(|seed| {
            matches!(form.query_selector(&format!("[value='{seed}']:checked")), Ok(Some(_)))
        });
        Action::custody(WorkCommand::Become(newcomer.clone(), ticked))
    });
    html! {
        <form class="say-what handover" {onsubmit}>
            <span tabindex="-1">{ sentence }</span>
            { all_mine }
            if !unsigned.is_empty() {
                <fieldset class="hand-in">
                    <legend>{ text!(language => "page.student.which") }</legend>
                    { for unsigned.iter().map(|work| choice(language, work)) }
                </fieldset>
                <button type="submit" class="btn s" data-reply="take">
                    { text!(language => "page.student.take") }</button>
            }
            { for buttons }
        </form>
    }
}

/// Nothing is ticked at first, since the previous student may have left this tab open.
fn choice(language: Language, Unsigned { entry, .. }: &Unsigned) -> Html {
    html! {
        <label class="line">
            <input type="checkbox" value={entry.summary.head.seed.to_string()} />
            <span>{ described(language, &entry.summary) }{ " " }
                <small class="c-2">{ entry.changed_ms.map(|ms| date(ms, language)) }</small></span>
        </label>
    }
}

struct Wording {
    sentence: String,
    /// The answer of a student who goes to another seat, where there is no work to choose.
    other: Text,
    /// The answer of a student who stays at this seat.
    same: Text,
}

impl Wording {
    fn of(language: Language, Handover { newcomer, is_known, present, .. }: &Handover) -> Self {
        let (mut other, mut same) = (text!("page.student.new"), text!("page.student.corrected"));
        let Newcomer::Named(student, _) = newcomer else {
            return Self { sentence: say!(language => "page.student.before-change"), other, same };
        };
        // The other student's ID would reopen their exam.
        let (name, present) = (name_of(student), &present.name);
        let sentence = if !present.is_empty() {
            say!(language => "page.student.other-name", present, name)
        } else if *is_known {
            (other, same) = (text!("page.student.join"), text!("page.student.namesake"));
            say!(language => "page.student.known", name)
        } else {
            same = text!("page.student.all-mine");
            say!(language => "page.student.earlier-work", name)
        };
        Self { sentence, other, same }
    }
}

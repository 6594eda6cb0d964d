//! The notice that says what a student's file holds, and what it leaves out.

use super::notices::Props;
use crate::lessons;
use crate::platform::web_view;
use crate::shared::{HandIn, WorkCommand};
use crate::state::Action;
use crate::storage::rule::Summary;
use crate::widgets::send;
use locale::{Language, say, text};
use yew::prelude::*;

pub(super) fn notice(props: &Props, hand_in: &HandIn) -> Html {
    let language = props.language;
    let HandIn { file, contents, .. } = hand_in;
    let sentence = match file {
        Some(file) => say!(language => "page.hand-in.holds", file),
        None => say!(language => "page.hand-in.nothing"),
    };
    let left_out = contents.left_out.iter().map(|work| left_out(props, hand_in, work));
    html! {
        <>
            <span tabindex="-1" data-hand-in={if file.is_some() { "saved" } else { "empty" }}>
                { sentence }</span>
            <div class="hand-in" tabindex="0">
                if file.is_some() {
                    <ul data-included="">
                        { for contents.lessons.iter().map(|work| html! {
                            <li>{ described(language, work) }</li> }) }
                        if contents.lessons.is_empty() {
                            <li><b>{ text!(language => "page.hand-in.no-lesson") }</b></li>
                        }
                        if let count @ 1.. = contents.free_labs {
                            <li>{ say!(language => "page.hand-in.free-labs", count) }</li>
                        }
                    </ul>
                }
                if !contents.left_out.is_empty() {
                    <p><b>{ text!(language => "page.hand-in.left-out") }</b></p>
                    <ul data-left-out="">{ for left_out }</ul>
                }
                if file.is_some() && web_view::is_open() {
                    <p><b>{ text!(language => "page.hand-in.web-view") }</b></p>
                }
            </div>
        </>
    }
}

/// A lesson's title and its steps. The oldest works do not tell them.
pub(super) fn described(language: Language, work: &Summary) -> String {
    let Summary { title, passed, steps, .. } = work;
    if *steps == 0 {
        return lessons::title(language, &work.slot).to_owned();
    }
    say!(language => "page.hand-in.lesson", title, passed, steps)
}

fn left_out(props: &Props, hand_in: &HandIn, work: &Summary) -> Html {
    let language = props.language;
    let (reason, label) = match work.note.standing.is_own() {
        true => (text!("page.hand-in.other-attempt"), text!("page.works.choose")),
        false => (text!("page.hand-in.foreign"), text!("page.hand-in.include")),
    };
    let include = WorkCommand::Include(work.clone().into(), hand_in.student.clone());
    html! {
        <li><span>{ format!("{} ({})", described(language, work), reason.of(language)) }</span>
            { " " }
            if work.can_be_handed_in() {
                <button type="button" class="btn s p" data-reply="include"
                    onclick={send(&props.dispatch, Action::custody(include))}>
                    { label.of(language) }</button>
            }
        </li>
    }
}

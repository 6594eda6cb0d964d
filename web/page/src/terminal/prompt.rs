//! The prompt: its label, its text field, and the keys that mean more there than in a text.

use super::edit::{self, Edit, Meaning, Press};
use super::field::Field;
use super::view::Props;
use super::{Action, wrapping};
use crate::platform::dom;
use crate::shared::Intent;
use locale::{say, text};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

pub(super) fn prompt(props: &Props, field: &Field) -> Html {
    let (language, view) = (props.language, &props.view);
    let last = view.prompt.last().cloned().unwrap_or_default();
    let hint = if view.off {
        say!(language => "page.machine-off", machine = props.machine)
    } else if view.busy && view.prompt.is_empty() && !view.raw {
        text!(language => "page.running-hint").to_owned()
    } else {
        String::new()
    };
    let id = if props.active { "prompt" } else { "beside" };
    let take = Action::Take(props.machine.to_string());
    let field = html! {
        <textarea {id} ref={field.node.clone()} rows="1" data-terminal-input={props.machine.clone()}
            autocomplete="off" autocapitalize="none" autocorrect="off" spellcheck="false"
            enterkeyhint="send" placeholder={hint} disabled={view.off}
            onfocusin={props.dispatch.reform(move |_: FocusEvent| take.clone())}
            onkeydown={press(props, field.clone())} onpaste={paste(field.clone())} />
    };
    html! {
        <div class={if view.raw { "prompt raw" } else { "prompt" }}>
            <label for={id}>
                <span class="vh">
                    { say!(language => "page.command-on", machine = props.machine) }</span>{ last }
            </label>
            { wrapping::boxed(field) }
        </div>
    }
}

/// `keyCode` of a key that an input method took.
const TAKEN: u32 = 229;

fn press(props: &Props, field: Field) -> Callback<KeyboardEvent> {
    let (view, undone) = (props.view.clone(), props.undone.clone());
    Callback::from(move |event: KeyboardEvent| {
        let element: HtmlTextAreaElement = event.target_unchecked_into();
        let (text, (start, end)) = (element.value(), dom::selection(&element));
        // The browser does nothing for a key that `web/keys.js` has passed on.
        let is_editable = event.is_trusted() && !view.raw && !view.searches();
        let press = Press {
            key: event.key(),
            ctrl: event.ctrl_key(),
            alt: event.alt_key(),
            shift: event.shift_key(),
            meta: event.meta_key(),
            alt_graph: event.get_modifier_state("AltGraph"),
            // An input method that has the key for itself says so by this code. A phone's keyboard
            // composes each word until its blank, and gives Enter to the page all the same.
            composing: event.key_code() == TAKEN
                || (event.is_composing() && event.key() != "Enter"),
            selected: start != end || dom::page_selection(),
            can_edit_left: is_editable && end > 0,
            can_edit_right: is_editable && start < dom::utf16(&text, u32::MAX),
            empty: view.raw || text.is_empty(),
            restored: undone.as_ref() == Some(&text),
            raw: view.raw,
            editor: view.edits(),
        };
        let action = match edit::meaning(&press) {
            Meaning::Browser => return,
            Meaning::Key(key) => Action::Edits(vec![Edit::Key(key)]),
            Meaning::Interrupt => Action::Interrupt,
            Meaning::Eof => Action::Eof,
            Meaning::Undo => Action::Page(Intent::Undo),
        };
        event.prevent_default();
        field.press(action);
    })
}

/// The browser pastes by itself, except for what `web/keys.js` has passed on.
fn paste(field: Field) -> Callback<Event> {
    Callback::from(move |event: Event| {
        if let Some(text) = dom::pasted(&event).filter(|_| !event.is_trusted()) {
            event.prevent_default();
            field.insert(&text);
        }
    })
}

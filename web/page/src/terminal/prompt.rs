//! The line being typed: a real text field, so that dead keys, soft keyboards and selections work.
//! The desk owns the line; the field mirrors it.

use super::edit::{self, Edit, Meaning, Press};
use super::{Action, wrapping};
use crate::platform::dom;
use crate::shared::Intent;
use gloo::events::EventListener;
use locale::{Tongue, say, text};
use share::Rc;
use shell::TerminalView;
use std::cell::RefCell;
use web_sys::{EventInit, HtmlTextAreaElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) tongue: Tongue,
    pub(crate) machine: AttrValue,
    pub(crate) view: Rc<TerminalView>,
    /// The line that undo has just put back at a prompt.
    pub(crate) undone: Option<String>,
    /// Its terminal takes what is typed; another one only shows what stands there.
    pub(crate) active: bool,
    pub(crate) dispatch: Callback<Action>,
}

/// The field's text and cursor as they were seen or set last. What a person does is a difference to
/// that, not to the desk's line: the page is drawn again only after several keys when it is slow.
type Seen = std::rc::Rc<RefCell<(String, u32)>>;

/// The line being typed. The desk owns it; the field mirrors it.
#[component]
pub(crate) fn Prompt(props: &Props) -> Html {
    let tongue = props.tongue;
    let view = &props.view;
    let field = use_node_ref();
    let composing = use_mut_ref(|| false);
    let seen = use_mut_ref(|| (String::new(), 0));
    use_composition(&field, &composing);
    use_mirror(&field, view, &composing, &seen);

    let last = view.prompt.last().cloned().unwrap_or_default();
    let hint = if view.off {
        say!(tongue => "page.machine-off", machine = props.machine)
    } else if view.busy && view.prompt.is_empty() && !view.raw {
        text!(tongue => "page.running-hint").to_owned()
    } else {
        String::new()
    };
    let oninput = {
        let (seen, dispatch, composing) = (seen.clone(), here(props), composing.clone());
        Callback::from(move |event: InputEvent| {
            let field: HtmlTextAreaElement = event.target_unchecked_into();
            wrapping::fit(&field);
            if !*composing.borrow() {
                let now = field.value();
                let (line, before) = seen.borrow().clone();
                let edits = edit::difference(&line, before, &now);
                if !edits.is_empty() {
                    let cursor = dom::characters_before(&now, dom::selection(&field).1);
                    seen.replace((now, cursor));
                    dispatch.emit(Action::Edits(edits));
                }
            }
        })
    };
    let id = if props.active { "prompt" } else { "beside" };
    let take = Action::Take(props.machine.to_string());
    let field = html! {
        <textarea {id} ref={field} rows="1" data-terminal-input={props.machine.clone()}
            autocomplete="off" autocapitalize="none" autocorrect="off" spellcheck="false"
            enterkeyhint="send" placeholder={hint} disabled={view.off}
            onfocusin={props.dispatch.reform(move |_: FocusEvent| take.clone())}
            onkeydown={press(props, &seen)} onpaste={paste(props)} onclick={place(props, &seen)}
            {oninput} />
    };
    html! {
        <div class="prompt">
            <label for={id}>
                <span class="vh">
                    { say!(tongue => "page.command-on", machine = props.machine) }</span>{ last }
            </label>
            { wrapping::boxed(field) }
        </div>
    }
}

/// Dead keys and input methods: nothing is read while a character is being made; its end is an
/// input like any other.
#[hook]
fn use_composition(field: &NodeRef, composing: &std::rc::Rc<RefCell<bool>>) {
    let (field, composing) = (field.clone(), composing.clone());
    use_effect_with((), move |()| {
        let listeners = field.cast::<HtmlTextAreaElement>().map(|field| {
            let (begins, ends) = (composing.clone(), composing);
            let start = EventListener::new(&field, "compositionstart", move |_| {
                *begins.borrow_mut() = true;
            });
            let made = field.clone();
            let end = EventListener::new(&field, "compositionend", move |_| {
                *ends.borrow_mut() = false;
                let init = EventInit::new();
                init.set_bubbles(true);
                if let Ok(event) = Event::new_with_event_init_dict("input", &init) {
                    // Says whether someone stopped it; nobody does.
                    let _ = made.dispatch_event(&event);
                }
            });
            (start, end)
        });
        move || drop(listeners)
    });
}

/// Makes the field show what the desk has.
#[hook]
fn use_mirror(
    field: &NodeRef,
    view: &Rc<TerminalView>,
    composing: &std::rc::Rc<RefCell<bool>>,
    seen: &Seen,
) {
    let (field, composing, seen) = (field.clone(), composing.clone(), seen.clone());
    let (line, cursor) = (view.line.clone(), view.cursor);
    use_effect(move || {
        let Some(field) = field.cast::<HtmlTextAreaElement>() else { return };
        if *composing.borrow() {
            return;
        }
        if field.value() != line {
            field.set_value(&line);
        }
        seen.replace((line.clone(), cursor));
        let at = dom::utf16(&line, cursor);
        let (start, end) = dom::selection(&field);
        if start == end && start != at {
            // Fails on fields without text selection; this one has it.
            let _ = field.set_selection_range(at, at);
        }
        wrapping::fit(&field);
    });
}

/// `keyCode` of a key that an input method took.
const TAKEN: u32 = 229;

fn here(props: &Props) -> Callback<Action> {
    super::send_to(&props.dispatch, &props.machine, props.active)
}

fn press(props: &Props, seen: &Seen) -> Callback<KeyboardEvent> {
    let (seen, dispatch, raw) = (seen.clone(), here(props), props.view.raw);
    let editor = props.view.edits();
    let undone = props.undone.clone();
    Callback::from(move |event: KeyboardEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        let (start, end) = dom::selection(&field);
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
            empty: seen.borrow().0.is_empty(),
            restored: undone.as_ref() == Some(&field.value()),
            raw,
            editor,
        };
        let action = match edit::meaning(&press) {
            Meaning::Browser => return,
            Meaning::Key(key) => Action::Edits(vec![Edit::Key(key, 1)]),
            Meaning::Interrupt => Action::Interrupt,
            Meaning::Eof => Action::Eof,
            Meaning::Undo => Action::Page(Intent::Undo),
        };
        event.prevent_default();
        dom::settle(&event);
        dispatch.emit(action);
    })
}

fn paste(props: &Props) -> Callback<Event> {
    let dispatch = here(props);
    Callback::from(move |event: Event| {
        let Some(text) = dom::pasted(&event) else { return };
        event.prevent_default();
        dispatch.emit(Action::Paste(text));
    })
}

/// A click puts the desk's cursor where the field's is.
fn place(props: &Props, seen: &Seen) -> Callback<MouseEvent> {
    let (seen, dispatch) = (seen.clone(), here(props));
    Callback::from(move |event: MouseEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        let (start, end) = dom::selection(&field);
        if start != end {
            return;
        }
        let to = dom::characters_before(&seen.borrow().0, start);
        let from = std::mem::replace(&mut seen.borrow_mut().1, to);
        if let Some(edit) = edit::walk(from, to) {
            dispatch.emit(Action::Edits(vec![edit]));
        }
    })
}

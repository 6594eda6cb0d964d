//! The prompt's text field, which is the source of truth for the text and the selection.
//!
//! The browser edits it, and [`Tracker`] passes each change on to the lab. The page writes to it
//! only when the lab's line has changed by itself, since writing ends a keyboard's open word and
//! the field's undo history.

use super::edit::Edit;
use super::tracker::{Contents, Tracker};
use super::view::Props;
use super::{Action, send_to, wrapping};
use crate::platform::dom;
use gloo::events::EventListener;
use std::cell::RefCell;
use std::rc::Rc;
use terminal::TerminalView;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// One terminal's field. All that is typed into that terminal goes through it.
#[derive(Clone)]
pub(super) struct Field {
    pub(super) node: NodeRef,
    tracker: Rc<RefCell<Tracker>>,
    /// A password changes nothing that is drawn, and must still leave the field.
    redraw: UseForceUpdateHandle,
    dispatch: Callback<Action>,
}

#[hook]
pub(super) fn use_field(props: &Props) -> Field {
    let field = Field {
        node: use_node_ref(),
        tracker: use_mut_ref(Tracker::default),
        redraw: use_force_update(),
        // The listeners stay when another terminal becomes the open one.
        dispatch: send_to(&props.dispatch, &props.machine, false),
    };
    let (heard, shown, view) = (field.clone(), field.clone(), props.view.clone());
    use_effect_with((), move |()| {
        let listeners = heard.listen();
        move || drop(listeners)
    });
    use_effect(move || shown.show(&view));
    field
}

impl Field {
    #[expect(clippy::expect_used, reason = "the listeners and effects end with the terminal")]
    fn element(&self) -> HtmlTextAreaElement {
        self.node.cast().expect("a terminal always has its field")
    }

    fn listen(&self) -> [EventListener; 5] {
        let (element, document) = (self.element(), gloo::utils::document());
        let on = |target: &web_sys::EventTarget, name, handle: fn(&Self, &Event)| {
            let field = self.clone();
            EventListener::new(target, name, move |event| handle(&field, event))
        };
        [
            on(&element, "input", Self::take_input),
            on(&element, "compositionstart", |it, _| it.tracker.borrow_mut().is_composing = true),
            on(&element, "compositionend", |it, _| it.end_word()),
            // Safari 16 tells only the document.
            on(&document, "selectionchange", |it, _| _ = it.read()),
            // A button may change the line while the cursor stays in the field.
            on(&document, "click", |it, _| it.end_word()),
        ]
    }

    fn take_input(&self, event: &Event) {
        let text = self.element().value();
        let kind = event.dyn_ref().map(InputEvent::input_type).unwrap_or_default();
        let edits = self.edits();
        // Typed again, a line break that undo restores would run half of a recalled command.
        let restores_lines = kind.starts_with("history") && text.contains('\n');
        self.send(if restores_lines { vec![Edit::Line(text)] } else { edits });
        self.redraw.force_update();
    }

    fn edits(&self) -> Vec<Edit> {
        let element = self.element();
        let (text, (start, end)) = (element.value(), dom::selection(&element));
        let cursor = dom::characters_before(&text, end);
        let has_caret = start == end && element.matches(":focus") == Ok(true);
        self.tracker.borrow_mut().read(Contents { text, cursor }, has_caret)
    }

    /// Whether there was anything to send.
    fn send(&self, edits: Vec<Edit>) -> bool {
        let has_edits = !edits.is_empty();
        if has_edits {
            self.dispatch.emit(Action::Edits(edits));
            self.redraw.force_update();
        }
        has_edits
    }

    /// Passes on what has happened in the field. Whether anything has.
    fn read(&self) -> bool {
        self.send(self.edits())
    }

    /// The word that a keyboard still composes counts as typed.
    fn end_word(&self) {
        if std::mem::take(&mut self.tracker.borrow_mut().is_composing) {
            self.redraw.force_update();
        }
        self.read();
    }

    /// Sends what the field cannot do itself, such as Enter or Ctrl+C. It acts on what is visible.
    pub(super) fn press(&self, action: Action) {
        self.end_word();
        self.tracker.borrow_mut().bypass();
        self.dispatch.emit(action);
        self.redraw.force_update();
    }

    /// Types a text at the cursor, in place of the selection.
    pub(super) fn insert(&self, text: &str) {
        let element = self.element();
        let (start, end) = dom::selection(&element);
        let was_composing = self.tracker.borrow().is_composing;
        self.end_word();
        let line = element.value();
        let head: String =
            line.chars().take(dom::characters_before(&line, start) as usize).collect();
        let tail: String = line.chars().skip(dom::characters_before(&line, end) as usize).collect();
        let typed = [&head, &*text.replace("\r\n", "\n")].concat();
        write(&element, &[&*typed, &tail].concat(), typed.chars().count() as u32);
        self.read();
        if let Some(word) = head.rsplit(' ').next().filter(|_| was_composing) {
            self.tracker.borrow_mut().expect_commit(word.to_owned());
        }
    }

    fn show(&self, view: &TerminalView) {
        // The browser tells of a moved cursor later than it moves it.
        if self.read() {
            return;
        }
        let element = self.element();
        let wanted = self.tracker.borrow_mut().follow(view).cloned();
        if let Some(Contents { text, cursor }) = &wanted {
            write(&element, text, *cursor);
        }
        wrapping::fit(&element);
        if wanted.is_some_and(|it| !it.text.is_empty()) && wrapping::wraps(&element) {
            self.dispatch.emit(Action::Wrapped);
        }
    }
}

fn write(element: &HtmlTextAreaElement, text: &str, cursor: u32) {
    if element.value() != text {
        element.set_value(text);
    }
    let at = dom::utf16(text, cursor);
    if dom::selection(element) != (at, at) {
        // Only a field without a text selection refuses.
        let _ = element.set_selection_range(at, at);
    }
}

//! The part of the window that a person sees. An Android phone's keyboard shrinks the window, while
//! an iPhone's covers it, and the visual viewport tells of both.

use super::dom;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::EventTarget;
use yew::Callback;

/// The windows in which `web/style/frame.css` shows one pane at a time.
const SMALL: &str = "(max-width: 699px), (max-width: 900px) and (max-height: 699px)";

/// A field of a pane that takes text.
const FIELD: &str = "[data-pane] :read-write";

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(extends = EventTarget)]
    type VisualViewport;
    #[wasm_bindgen(thread_local_v2, js_name = visualViewport)]
    static VISUAL: VisualViewport;
    #[wasm_bindgen(method, getter)]
    fn height(this: &VisualViewport) -> f64;
    #[wasm_bindgen(method, getter)]
    fn scale(this: &VisualViewport) -> f64;
    #[wasm_bindgen(method, getter, js_name = offsetTop)]
    fn offset_top(this: &VisualViewport) -> f64;
}

/// A small window, in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Viewport {
    pub(crate) width: u32,
    /// The height that no keyboard covers. Two fingers' zoom does not change it.
    pub(crate) height: u32,
    /// How far the browser has pushed the page up for its keyboard.
    pub(crate) top: u32,
    /// A text field of a pane has the cursor.
    pub(crate) has_cursor: bool,
    pub(crate) is_touch: bool,
}

/// The window as it is now, unless it has room for all panes.
pub(crate) fn small() -> Option<Viewport> {
    if !dom::matches_media(SMALL) {
        return None;
    }
    let width = gloo::utils::window().inner_width().ok()?.as_f64()? as u32;
    let focused = gloo::utils::document().active_element();
    Some(VISUAL.with(|visual| Viewport {
        width,
        height: (visual.height() * visual.scale()).round() as u32,
        top: if visual.scale() > 1.0 { 0 } else { visual.offset_top() as u32 },
        has_cursor: focused.is_some_and(|focused| focused.matches(FIELD) == Ok(true)),
        is_touch: dom::is_touch(),
    }))
}

/// Calls whenever [`small`] may have changed.
pub(crate) fn listen(changed: &Callback<()>) -> Vec<EventListener> {
    let window = gloo::utils::window();
    let visual = VISUAL.with(|visual| EventTarget::clone(visual));
    // A press takes the cursor out of its field, and nothing may move until its click has landed.
    let is_pressed = Rc::new(Cell::new(false));
    let events: [(&EventTarget, _); 7] = [
        (&visual, "resize"),
        (&visual, "scroll"),
        (&window, "resize"),
        (&window, "focusin"),
        (&window, "focusout"),
        (&window, "mousedown"),
        (&window, "mouseup"),
    ];
    let mut listeners = Vec::new();
    for (target, name) in events {
        let (changed, is_pressed) = (changed.clone(), is_pressed.clone());
        listeners.push(EventListener::new(target, name, move |_| {
            if !matches!(name, "focusin" | "focusout") {
                is_pressed.set(name == "mousedown");
            }
            if !is_pressed.get() {
                let changed = changed.clone();
                Timeout::new(0, move || changed.emit(())).forget();
            }
        }));
    }
    listeners
}

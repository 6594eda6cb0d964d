//! The part of the window that a person sees. An Android phone's keyboard shrinks the window, while
//! an iPhone's covers it, and the visual viewport tells of both.

use super::dom;
use gloo::events::EventListener;
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::{Element, EventTarget, Window};
use yew::Callback;

/// The windows in which `web/style/frame.css` shows one pane at a time.
const SMALL: &str = "(max-width: 699px), (max-width: 900px) and (max-height: 699px)";

/// A field of a pane that takes text.
const FIELD: &str = "[data-pane] :read-write";

/// A browser's own bars cover less of a window than this share, and a keyboard covers more.
const KEYBOARD_SHARE: f64 = 0.2;

/// A frame of which less is in sight still takes this height, and the browser scrolls to its field.
const MIN_HEIGHT: f64 = 200.0;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(extends = EventTarget)]
    type VisualViewport;
    type View;
    #[wasm_bindgen(method, getter, js_name = visualViewport)]
    fn visual(this: &View) -> VisualViewport;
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
    let (top, height) = above_outer_keyboard().unwrap_or_else(|| seen_of(&gloo::utils::window()));
    Some(Viewport {
        width,
        height: height.round() as u32,
        top: top as u32,
        has_cursor: focused.is_some_and(|focused| focused.matches(FIELD) == Ok(true)),
        is_touch: dom::is_touch(),
    })
}

fn visual_of(window: &Window) -> VisualViewport {
    window.unchecked_ref::<View>().visual()
}

/// The top and the height of what is seen of a window.
fn seen_of(window: &Window) -> (f64, f64) {
    let visual = visual_of(window);
    (if visual.scale() > 1.0 { 0.0 } else { visual.offset_top() }, visual.height() * visual.scale())
}

/// The last window around the page that has its origin, and the page's distance from its top.
fn outermost() -> (Window, f64) {
    let (mut window, mut distance) = (gloo::utils::window(), 0.0);
    while let (Ok(Some(frame)), Ok(Some(parent))) = (window.frame_element(), window.parent()) {
        distance += frame.get_bounding_client_rect().top() + f64::from(frame.client_top());
        window = parent;
    }
    (window, distance)
}

/// The top and the height of the part of a framed page that a keyboard leaves in sight.
fn above_outer_keyboard() -> Option<(f64, f64)> {
    let ((outer, distance), own) = (outermost(), gloo::utils::window());
    let (outer_top, outer_height) = seen_of(&outer);
    if outer == own || outer_height > outer.inner_height().ok()?.as_f64()? * (1.0 - KEYBOARD_SHARE)
    {
        return None;
    }
    let own_height = own.inner_height().ok()?.as_f64()?;
    let (top, bottom) = (outer_top - distance, outer_top + outer_height - distance);
    let height = (bottom.min(own_height) - top.max(0.0)).max(MIN_HEIGHT).min(own_height);
    Some((top.clamp(0.0, own_height - height), height))
}

/// Calls with the pane whose text field has got the cursor, or is tapped while it has it.
pub(crate) fn listen_for_cursor<Pane: 'static>(
    entered: &Callback<Pane>,
    named: fn(&str) -> Option<Pane>,
) -> [EventListener; 2] {
    ["focusin", "click"].map(|name| {
        let entered = entered.clone();
        EventListener::new(&gloo::utils::window(), name, move |event| {
            if let Some(pane) = event.target().and_then(|it| named(&pane_of(it.dyn_ref()?)?)) {
                entered.emit(pane);
            }
        })
    })
}

fn pane_of(field: &Element) -> Option<String> {
    let pane = field.closest("[data-pane]").ok()?.filter(|_| field.matches(FIELD) == Ok(true))?;
    pane.get_attribute("data-pane")
}

/// Calls whenever [`small`] may have changed.
pub(crate) fn listen(changed: &Callback<()>) -> Vec<EventListener> {
    let window = gloo::utils::window();
    // In a frame only the outermost window's viewport changes with the keyboard.
    let visual = EventTarget::from(visual_of(&outermost().0));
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

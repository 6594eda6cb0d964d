//! A course's page that holds this one in a frame (`web/embed.js`): it types commands here.
//!
//! Messages are taken only from the origin that the frame's address names.

use super::dom;
use gloo::events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::MessageEvent;
use yew::Callback;

/// Attributes of the document's root: the panes that such a page wants, and its origin.
pub(crate) const PANES: &str = "data-embed";
pub(crate) const FROM: &str = "data-from";

/// Whether another page holds this one.
pub(crate) fn is_held() -> bool {
    dom::root(PANES).is_some()
}

/// Tells the page around this one that commands may come, and takes them, from it alone.
pub(crate) fn listen(take: Callback<String>) -> Option<EventListener> {
    let from = dom::root(FROM)?;
    let window = gloo::utils::window();
    let around = window.parent().ok().flatten()?;
    let (origin, source) = (from.clone(), JsValue::from(around.clone()));
    let listener = EventListener::new(&window, "message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        let theirs = event.origin() == origin && event.source().is_some_and(|s| *s == source);
        let text = event.data().as_string().filter(|_| theirs);
        if let Some(text) = text {
            take.emit(text);
        }
    });
    // A course opened from a disk has no origin that a message could be sent to: "null".
    let to = if from.starts_with("http") { from.as_str() } else { "*" };
    // What is no origin at all is refused; then nobody waits for this.
    let _ = around.post_message(&JsValue::from_str("enxame"), to);
    Some(listener)
}

/// Whether several students can take turns at this page. A learning platform keeps them apart
/// itself (`web/scorm/scorm-frame.js`).
pub(crate) fn can_be_shared() -> bool {
    dom::root("data-platform").is_none()
}

//! Files dropped on the page.

use crate::shared::{DropTarget, Intent};
use crate::state::Action;
use gloo::events::{EventListener, EventListenerOptions};
use js_sys::Array;
use wasm_bindgen::prelude::*;
use web_sys::{DataTransfer, DragEvent, Element, Event};
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    /// A `DataTransfer`.
    type Dragged;
    #[wasm_bindgen(method, getter)]
    fn items(this: &Dragged) -> Array;

    /// A `DataTransferItem`, or the file or folder in it.
    type Item;
    #[wasm_bindgen(method, js_name = webkitGetAsEntry)]
    fn entry(this: &Item) -> Option<Item>;
    #[wasm_bindgen(method, getter, js_name = isDirectory)]
    fn is_folder(this: &Item) -> bool;
    #[wasm_bindgen(method, js_name = getAsFile)]
    fn file(this: &Item) -> Option<Item>;
}

/// The listeners, while the page lives.
pub(crate) struct Drops {
    _listeners: [EventListener; 4],
}

/// Lets files be dropped anywhere on the page. Text that is dragged stays the browser's: a field
/// takes it.
pub(crate) fn listen(dispatch: &Callback<Action>) -> Drops {
    let document = gloo::utils::document();
    // The browser opens the file itself unless entering, hovering and dropping are all stopped.
    let stop = EventListenerOptions::enable_prevent_default();
    let over = |name: &'static str| {
        let dispatch = dispatch.clone();
        EventListener::new_with_options(&document, name, stop, move |event| {
            if dragged(event).is_some_and(|data| data.types().includes(&"Files".into(), 0)) {
                event.prevent_default();
                dispatch.emit(Action::Dragging(true));
            }
        })
    };
    let leave = {
        let dispatch = dispatch.clone();
        EventListener::new(&document, "dragleave", move |event| {
            let event: Option<&DragEvent> = event.dyn_ref();
            if event.is_some_and(|e| e.related_target().is_none()) {
                dispatch.emit(Action::Dragging(false));
            }
        })
    };
    let dispatch = dispatch.clone();
    let put = EventListener::new_with_options(&document, "drop", stop, move |event| {
        if let Some(files) = dragged(event).map(handed).filter(|files| !files.is_empty()) {
            event.prevent_default();
            dispatch.emit(Action::Dragging(false));
            let target = DropTarget::Any(machine_at(event).unwrap_or_default());
            dispatch.emit(Action::Page(Intent::Read(target, files)));
        }
    });
    Drops { _listeners: [over("dragenter"), over("dragover"), leave, put] }
}

fn dragged(event: &Event) -> Option<DataTransfer> {
    event.dyn_ref::<DragEvent>()?.data_transfer()
}

/// Files and folders. The browser gives them only while the event lasts.
fn handed(data: DataTransfer) -> Vec<JsValue> {
    let inside = |item: Item| item.entry().filter(Item::is_folder).or_else(|| item.file());
    let items = data.unchecked_into::<Dragged>().items();
    items.iter().filter_map(|item| inside(item.unchecked_into()).map(Into::into)).collect()
}

/// The machine whose card, tab or terminal is under the pointer.
fn machine_at(event: &Event) -> Option<String> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let own = target.closest("[data-machine]:not(.cmd), [data-terminal]").ok()??;
    ["data-machine", "data-terminal"].iter().find_map(|name| own.get_attribute(name))
}

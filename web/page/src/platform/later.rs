//! The scripts that are fetched when they are first needed: `web/editor.js` and `web/browser.js`.
//! `web/boot.js` brings them.

use gloo::events::EventListener;
use js_sys::{Array, Reflect, Uint8Array};
use terminal::Browse;
use terminal::browser::File;
use wasm_bindgen::prelude::*;
use web_sys::Element;

#[wasm_bindgen]
extern "C" {
    /// Calls a script's function as soon as the script is there. If it does not come, the element
    /// gets the attribute `data-missing`.
    #[wasm_bindgen(js_namespace = later)]
    fn call(script: &str, element: &Element, data: &JsValue);
}

/// Repaints an editor's text. The first call also sets up its keys and its undo.
pub(crate) fn paint(editor: &Element) {
    call("editor", editor, &JsValue::UNDEFINED);
}

/// Draws a document, which is the first of these files, inside an element.
pub(crate) fn draw_page<'f>(host: &Element, files: impl Iterator<Item = &'f File>) {
    let row = |File { name, kind, bytes, .. }: &File| {
        Array::of3(&name.into(), &kind.into(), &Uint8Array::from(bytes.as_slice()))
    };
    call("browser", host, &files.map(row).collect::<Array>());
}

/// Hears of the links and forms that are used in that document.
pub(crate) fn on_browse(host: &Element, browse: impl Fn(Browse) + 'static) -> EventListener {
    EventListener::new(host, "browse", move |event| {
        let json = Reflect::get(event, &"detail".into()).ok().and_then(|it| it.as_string());
        json.and_then(|json| serde_json::from_str(&json).ok()).into_iter().for_each(&browse);
    })
}

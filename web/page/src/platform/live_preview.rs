//! The live preview of `enxame site --serve`, whose script is `web/live-preview/live-preview.js`.

use super::dom;
use wasm_bindgen::prelude::*;
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = livePreview, js_name = listen)]
    fn listen_with(open: JsValue);
}

pub(crate) fn is_open() -> bool {
    dom::root("data-live-preview").is_some()
}

/// Takes the text of each work that the preview wants on the screen.
pub(crate) fn listen(open: Callback<String>) {
    if is_open() {
        listen_with(Closure::<dyn Fn(String)>::new(move |work| open.emit(work)).into_js_value());
    }
}

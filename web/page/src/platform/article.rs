//! The lesson's text that came with the document (`web/article.js`).

use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// That text, if it is this lesson's. It stands in until the simulator has read the lesson.
    #[wasm_bindgen(js_namespace = article)]
    pub(crate) fn text(file: &str) -> Option<web_sys::Node>;
}

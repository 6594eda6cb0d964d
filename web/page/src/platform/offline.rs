//! The sign that says whether the course is kept for use without a network (`web/sign.js`).

use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The sign's element, which its script keeps up to date.
    #[wasm_bindgen(js_namespace = offlineSign, js_name = element)]
    pub(crate) fn sign() -> web_sys::Node;
}

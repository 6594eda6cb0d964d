//! The course that is kept for use without a network (`web/keeping.js`), and the sign that says
//! whether it is (`web/sign.js`).

use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The sign's element, which its script keeps up to date.
    #[wasm_bindgen(js_namespace = offlineSign, js_name = element)]
    pub(crate) fn sign() -> web_sys::Node;

    /// Has the page load its present address again in a newer build, if the host has one.
    #[wasm_bindgen(js_namespace = keeping, js_name = awaitBuildForLink)]
    pub(crate) fn await_build_for_link();
}

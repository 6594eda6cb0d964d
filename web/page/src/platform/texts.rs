//! The catalogues of texts, which `web/boot.js` fetches: the reader's one before this program
//! starts.

use js_sys::{Promise, Reflect, global};
use locale::Language;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = texts, js_name = bring)]
    fn bring_catalogue(tag: &str) -> Promise;

    #[wasm_bindgen(js_namespace = texts, js_name = fetch)]
    fn fetch(path: &str) -> Promise;
}

/// A catalogue that has come.
pub(crate) fn file(path: &str) -> Option<&'static str> {
    let text = ["texts", "files", path]
        .into_iter()
        .try_fold(JsValue::from(global()), |holder, name| Reflect::get(&holder, &name.into()).ok());
    Some(text?.as_string()?.leak())
}

/// Fetches the texts of a language. Whether they have come.
pub(crate) async fn bring(language: Language) -> bool {
    JsFuture::from(bring_catalogue(language.tag())).await.is_ok()
}

/// Fetches the texts that the page does not start with. It can do without them.
pub(crate) async fn bring_later(language: Language) {
    let _ = JsFuture::from(fetch(&locale::Part::Later.file(language))).await;
}

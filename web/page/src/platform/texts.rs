//! The catalogues of texts, which `web/boot.js` fetches: the reader's one before this program
//! starts.

use crate::action::Action;
use crate::state::Notice;
use js_sys::{Promise, Reflect, global};
use locale::Tongue;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = texts, js_name = bring)]
    fn bring_catalogue(tag: &str) -> Promise;
}

/// A catalogue that has come.
pub(crate) fn file(path: &str) -> Option<&'static str> {
    let text = ["texts", "files", path]
        .into_iter()
        .try_fold(JsValue::from(global()), |holder, name| Reflect::get(&holder, &name.into()).ok());
    Some(text?.as_string()?.leak())
}

/// Fetches a language, and then lets the page speak it.
pub(crate) fn bring(tongue: Tongue, dispatch: &Callback<Action>) {
    let dispatch = dispatch.clone();
    spawn_local(async move {
        dispatch.emit(match JsFuture::from(bring_catalogue(tongue.tag())).await {
            Ok(_) => Action::Speak(tongue),
            Err(_) => Action::Notice(Notice::Plain(locale::say!("page.no-language"))),
        });
    });
}

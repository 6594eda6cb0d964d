//! The page's address, and the browser's history of addresses.

use super::dom;
use gloo::utils::window;
use wasm_bindgen::JsValue;

/// The whole address, as it is now.
pub(crate) fn whole() -> String {
    window().location().href().unwrap_or_default()
}

/// Whether a page stands beside this one for each of our lessons. `cargo xtask` writes them;
/// Trunk's page and the one-file edition have none.
pub(crate) fn has_lesson_pages() -> bool {
    dom::root("data-pages").is_some()
}

/// The folder of an address with its last slash, and the name of its document.
pub(crate) fn folder_and_name(address: &str) -> (&str, &str) {
    let path = address.split(['?', '#']).next().unwrap_or_default();
    path.split_at(path.rfind('/').map_or(0, |slash| slash + 1))
}

/// The address of the page itself: without a lesson's page, and without what stands behind it.
pub(crate) fn base() -> String {
    let whole = whole();
    let (folder, name) = folder_and_name(&whole);
    let is_lesson = has_lesson_pages() && name != "index.html";
    [folder, if is_lesson { "" } else { name }].concat()
}

/// The query of an address with its `?`, decoded.
pub(crate) fn query(address: &str) -> String {
    let address = address.split('#').next().unwrap_or_default();
    let query = address.split_once('?').map_or("", |(_, query)| query).replace('+', "%20");
    ["?", &js_sys::decode_uri_component(&query).map_or(query, String::from)].concat()
}

/// What the page's address asks for behind its path, if that begins with one of these. `lang=…`,
/// which `web/boot.js` has read and which may stand first, is left out.
pub(crate) fn asked(starts: &[&str]) -> Option<String> {
    let query = query(&whole());
    let parts = query[1..].split('&').filter(|part| !part.starts_with("lang="));
    let query = ["?", &parts.collect::<Vec<_>>().join("&")].concat();
    let asked = [window().location().hash().ok()?, query];
    asked.into_iter().find(|it| starts.iter().any(|start| it.starts_with(start)))
}

/// Like [`asked`], and whatever else the address asks for no longer counts.
pub(crate) fn take(starts: &[&str]) -> Option<String> {
    asked(starts).inspect(|_| replace(&base(), &JsValue::NULL))
}

/// Gives the present entry of the history another address and another state.
pub(crate) fn replace(address: &str, state: &JsValue) {
    if let Ok(history) = window().history() {
        // Where an address may not change, the page goes on under its old one.
        let _ = history.replace_state_with_url(state, "", Some(address));
    }
}

/// Adds an entry to the history. In a frame that history is the host's, so there the entry is
/// replaced.
pub(crate) fn push(address: &str) {
    let is_framed = window().parent().ok().flatten().is_some_and(|parent| parent != window());
    match window().history() {
        Ok(history) if !is_framed => {
            let _ = history.push_state_with_url(&JsValue::NULL, "", Some(address));
        }
        Ok(_) | Err(_) => replace(address, &JsValue::NULL),
    }
}

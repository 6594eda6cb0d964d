//! All that the storage takes from the browser. Native tests have `terms/device.rs` in its place.
//!
//! Every act is written to the small storage at once (`web/items.js`). A complete piece of inputs
//! leaves it when the database has it for sure (`web/shelf.js`); where there is no database,
//! everything stays where it is.

use super::Pieces;
use js_sys::{Array, Function, Promise, Reflect, global};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Storage;

pub(super) use crate::platform::random;

fn small_storage() -> Option<Storage> {
    let items = Reflect::get(&global(), &"items".into()).ok()?;
    let storage = Reflect::get(&items, &"storage".into()).ok()?;
    storage.is_object().then(|| storage.unchecked_into())
}

fn tab_storage() -> Option<Storage> {
    gloo::utils::window().session_storage().ok()?
}

/// Whether the browser has a storage. It may be full: reading needs no room.
pub(crate) fn exists() -> bool {
    small_storage().is_some()
}

pub(super) fn get(key: &str) -> Option<String> {
    small_storage()?.get_item(key).ok()?
}

/// Writes an item, and says whether there was room.
pub(super) fn set(key: &str, value: &str) -> bool {
    small_storage().is_some_and(|storage| storage.set_item(key, value).is_ok())
}

pub(super) fn remove(key: &str) {
    if let Some(storage) = small_storage() {
        // This fails only where nothing could be written either.
        let _ = storage.remove_item(key);
    }
}

pub(super) fn keys() -> Vec<String> {
    let Some(storage) = small_storage() else { return Vec::new() };
    (0..storage.length().unwrap_or(0)).filter_map(|place| storage.key(place).ok()?).collect()
}

pub(super) fn get_of_tab(key: &str) -> Option<String> {
    tab_storage()?.get_item(key).ok()?
}

/// Writes or removes an item that outlasts a reload of this tab, if there is room.
pub(super) fn set_of_tab(key: &str, value: Option<&str>) {
    let Some(storage) = tab_storage() else { return };
    let _ = match value {
        Some(value) => storage.set_item(key, value),
        None => storage.remove_item(key),
    };
}

/// Milliseconds since 1970.
pub(super) fn now_ms() -> i64 {
    js_sys::Date::now() as i64
}

fn ask_database(name: &str, arguments: &Array) -> Option<Promise> {
    let shelf = Reflect::get(&global(), &"shelf".into()).ok()?;
    let function: Function = Reflect::get(&shelf, &name.into()).ok()?.dyn_into().ok()?;
    function.apply(&shelf, arguments).ok()?.dyn_into().ok()
}

/// All pieces of a lab from both storages. Their keys in the small one begin with `prefix`.
pub(super) async fn read_pieces(lab: &str, prefix: &str) -> Pieces {
    let Some(answer) = ask_database("read", &Array::of2(&lab.into(), &prefix.into())) else {
        return Pieces { failed: true, ..Pieces::default() };
    };
    let pieces = JsFuture::from(answer).await.unwrap_or(JsValue::NULL);
    let failed = Reflect::get(&pieces, &"failed".into()).is_ok_and(|failed| failed.is_truthy());
    Pieces { list: Array::from(&pieces).iter().map(|piece| piece.as_string()).collect(), failed }
}

/// Moves a piece to the database, which the small storage has by the name `key`.
pub(super) fn shelve_piece(lab: &str, k: usize, key: &str, text: &str) {
    // Whether it went well is not waited for: until then the piece stands where it stood.
    let _ = ask_database("put", &Array::of4(&lab.into(), &number(k), &key.into(), &text.into()));
}

/// Makes pages up to 1.3 fail to read a lab from the database, until its pieces are cut from 0.
pub(super) fn guard_pieces(lab: &str) {
    let _ = ask_database("guard", &Array::of1(&lab.into()));
}

/// The database forgets the pieces of a lab from the number `from` on.
pub(super) fn cut_pieces(lab: &str, from: usize) {
    let _ = ask_database("cut", &Array::of2(&lab.into(), &number(from)));
}

fn number(k: usize) -> JsValue {
    JsValue::from(u32::try_from(k).unwrap_or(u32::MAX))
}

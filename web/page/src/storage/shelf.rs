//! The browser's database, for what is complete of a lab's acts: the small storage beside it, to
//! which every act is written at once, has room for some lessons only.
//!
//! `web/shelf.js` speaks with the database (`globalThis.shelf`). A piece leaves the small storage
//! when the database has it for sure; where there is no database, everything stays where it is.
//! A database may fail for a moment: that is told apart from one that holds nothing.

use super::Slot;
use js_sys::{Array, Function, Promise, Reflect, global};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// The kept acts of a lab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Pieces {
    /// By their numbers; what was in neither storage is absent.
    pub(crate) list: Vec<Option<String>>,
    /// The database did not answer: what is absent may be there.
    pub(crate) failed: bool,
}

fn call(name: &str, arguments: &Array) -> Option<Promise> {
    let shelf = Reflect::get(&global(), &"shelf".into()).ok()?;
    let function: Function = Reflect::get(&shelf, &name.into()).ok()?.dyn_into().ok()?;
    function.apply(&shelf, arguments).ok()?.dyn_into().ok()
}

/// All pieces of a lab from both storages; `place` is what their names in the small one begin with.
pub(crate) async fn read(slot: &Slot, place: &str) -> Pieces {
    let Some(answer) = call("read", &Array::of2(&slot.key().into(), &place.into())) else {
        return Pieces { failed: true, ..Pieces::default() };
    };
    let pieces = JsFuture::from(answer).await.unwrap_or(JsValue::NULL);
    let failed = Reflect::get(&pieces, &"failed".into()).is_ok_and(|failed| failed.is_truthy());
    Pieces { list: Array::from(&pieces).iter().map(|piece| piece.as_string()).collect(), failed }
}

/// Moves a piece over, which the small storage has by the name `key`.
pub(crate) fn put(slot: &Slot, k: usize, key: &str, text: &str) {
    // Whether it went well is not waited for: until then the piece stands where it stood.
    let _ = call("put", &Array::of4(&slot.key().into(), &number(k), &key.into(), &text.into()));
}

/// Forgets the pieces of a lab from the number `from` on.
pub(crate) fn cut(slot: &Slot, from: usize) {
    let _ = call("cut", &Array::of2(&slot.key().into(), &number(from)));
}

fn number(k: usize) -> JsValue {
    JsValue::from(u32::try_from(k).unwrap_or(u32::MAX))
}

//! The deferred part of the page's program: the teachers' tools, the rehearsal, the revision and
//! the certificate. `web/boot.js` fetches it when it is first needed.
//!
//! `cargo xtask dist` puts into that part whatever can be reached only through [`run`]. Other
//! builds are whole, but follow the same protocol, so their tests find a missing [`load`].

use std::cell::Cell;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = deferred, js_name = load)]
    async fn fetch_and_link();
}

thread_local! {
    static IS_LOADED: Cell<bool> = const { Cell::new(cfg!(test)) };
}

pub(crate) fn is_loaded() -> bool {
    IS_LOADED.get()
}

/// Waits through any gap in the network.
pub(crate) async fn load() {
    if !is_loaded() {
        fetch_and_link().await;
        IS_LOADED.set(true);
    }
}

/// Runs deferred code, which must be loaded. `publish/split/deferred.rs` finds it by its path.
#[inline(never)]
pub(crate) fn run<T>(work: impl FnOnce() -> T) -> T {
    assert!(is_loaded(), "deferred code was called before it was loaded");
    work()
}

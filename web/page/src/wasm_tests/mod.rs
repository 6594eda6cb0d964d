//! The tests that run in a headless browser: `cargo xtask test browser`.
//!
//! | module | what its tests do |
//! |---|---|
//! | `swarm` | give orders to the simulator's worker, and read its frames |
//! | `hour` | play steps of the hour's lesson, wrongly and rightly |
//! | `panes` | mount the page, and assert on the terminal, the map and the lesson |
//! | `situations` | hold the trace of a request and its drawing against what happened |
//! | `requests` | step through requests in the mounted page |
//! | `traffic` | watch updates and drains under steady traffic |
//! | `elections` | watch the managers lose a leader and a majority |
//! | `speech` | listen to each kind of a terminal's output |
//! | `keeping` | try the browser's storage, and open kept work |
//!
//! A native build compiles and lints them, and runs none.

mod elections;
mod hour;
mod keeping;
mod mounted;
mod ordered;
mod panes;
mod requests;
mod situations;
mod speech;
mod swarm;
mod traffic;

use crate::platform::{dom, texts};
use gloo_timers::future::TimeoutFuture;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::Element;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

/// How long a wait goes on before it fails. It is far above any wait on a busy machine.
const PATIENCE_MS: f64 = 60_000.0;

#[wasm_bindgen(module = "/src/wasm_tests/harness.js")]
extern "C" {
    #[wasm_bindgen(js_name = newSimulator)]
    async fn comes_anew(patience_ms: f64) -> JsValue;
    #[wasm_bindgen(js_name = textsOf)]
    fn texts_of(selector: &str) -> Vec<String>;
    #[wasm_bindgen(js_name = recordSpoken)]
    fn record_spoken();
    fn click(element: &Element);
    fn enter(field: &Element, line: &str);
}

async fn new_simulator() {
    assert!(comes_anew(PATIENCE_MS).await.is_truthy(), "the simulator does not start");
}

/// Takes away what the last test has left: its page, its simulator and its storage.
async fn start_afresh() {
    mounted::unmount();
    new_simulator().await;
    locale::fetch_with(texts::file);
    small_storage().clear().unwrap();
}

fn small_storage() -> web_sys::Storage {
    gloo::utils::window().local_storage().unwrap().unwrap()
}

/// Waits until something holds. Whether it came to hold in time.
async fn eventually(holds: impl Fn() -> bool) -> bool {
    let end = dom::milliseconds() + PATIENCE_MS;
    while !holds() && dom::milliseconds() < end {
        TimeoutFuture::new(5).await;
    }
    holds()
}

//! All that the simulator has of the world: a way to the page, a clock and the files beside the
//! page.
//! `web/worker.js` gives them.

use std::cell::RefCell;
use wasm_bindgen::prelude::wasm_bindgen;
use wire::{Answer, End, FromWorker};

pub(super) use web_common::browser::now as date;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = host)]
    fn post(answer: Vec<u8>);

    /// Milliseconds of a real clock, for budgets only.
    #[wasm_bindgen(js_namespace = host, js_name = now)]
    pub(super) fn milliseconds() -> f64;

    /// Whether all parts of this program have come.
    #[wasm_bindgen(js_namespace = host, js_name = isWhole)]
    pub(super) fn is_whole() -> bool;

    /// Waits for a file beside the page.
    #[wasm_bindgen(js_namespace = host)]
    pub(super) fn file(path: &str) -> Option<String>;

    /// Notes the words of a failure, which the page shows.
    #[wasm_bindgen(js_namespace = host)]
    pub(super) fn failed(words: &str);
}

thread_local! {
    static END: RefCell<End> = RefCell::default();
}

/// Tells the page at once, whatever the simulator goes on to do.
pub(super) fn tell(news: FromWorker) {
    send(&Answer { done: false, news: vec![news] });
}

pub(super) fn send(answer: &Answer) {
    post(END.with_borrow_mut(|end| end.write(answer)));
}

//! The simulator's program: it owns the workbench, and runs in a worker beside the page.
//!
//! An [`ToWorker`] comes in, and [`wire::FromWorker`] go out. It has no storage and no document.
//! What the learner does is told to the page, which keeps it, before the workbench hears of it.

#[cfg_attr(test, path = "tests/host.rs")]
mod host;
mod open_lab;
mod openings;
mod pages;
#[cfg(test)]
mod tests;
mod tools;
mod worker;

use std::cell::RefCell;
use wasm_bindgen::prelude::wasm_bindgen;
use wire::{Answer, ToWorker};
use worker::Worker;

thread_local! {
    static WORKER: RefCell<Worker> = RefCell::default();
}

fn main() {
    std::panic::set_hook(Box::new(|info| host::failed(&info.to_string())));
    locale::fetch_with(|path| Some(host::file(path)?.leak()));
}

/// Carries out an order of the page, and answers it. `web/worker.js` calls it.
#[wasm_bindgen]
pub fn hear(order: &[u8]) {
    let news = WORKER.with_borrow_mut(|worker| worker.run(ToWorker::from_bytes(order)));
    host::send(&Answer { done: true, news });
}

/// Plays one of the course's openings for `cargo xtask dist`, if there is one of this number. Says
/// how soon what it runs is needed.
#[wasm_bindgen]
pub fn play_opening(number: usize) -> Option<u8> {
    openings::play(number).map(|need| need as u8)
}

/// Writes the lessons' pages for `cargo xtask dist`.
#[wasm_bindgen]
pub fn write_pages(shell: &str, address: &str) {
    pages::write_all(shell, address);
}

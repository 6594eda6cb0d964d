//! The simulator's program, which `web/worker.js` runs beside the page.

use wasm_bindgen::prelude::wasm_bindgen;

/// Carries out an order of the page.
#[wasm_bindgen]
pub fn hear(order: &[u8]) {
    web::simulator::hear(order);
}

/// Plays one of the course's openings for `cargo xtask dist`, if there is one of this number. Says
/// whether what it runs is needed only later.
#[wasm_bindgen]
pub fn rehearse(number: usize) -> Option<bool> {
    web::simulator::rehearse(number).map(|opening| opening == web::simulator::Opening::Later)
}

fn main() {
    web::simulator::begin();
}

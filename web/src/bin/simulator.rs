//! The simulator's program, which `web/worker.js` runs beside the page.

use wasm_bindgen::prelude::wasm_bindgen;

/// Carries out an order of the page.
#[wasm_bindgen]
pub fn hear(order: &[u8]) {
    web::simulator::hear(order);
}

/// Plays one of the course's openings for `cargo xtask dist`. Whether there is one of this number.
#[wasm_bindgen]
pub fn rehearse(number: usize) -> bool {
    web::simulator::rehearse(number)
}

fn main() {
    web::simulator::begin();
}

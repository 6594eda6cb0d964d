//! Writes the lessons' pages for `cargo xtask dist`, which runs this program under node. The chores
//! would otherwise have to compile the reader of lessons, and with it the whole lab, a second time.

use super::host;
use wasm_bindgen::prelude::wasm_bindgen;

// `crates/dev/publish/src/articles.js` gives these.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = host)]
    fn figure(file: &str) -> Option<Vec<u8>>;

    #[wasm_bindgen(js_namespace = host)]
    fn write(name: &str, text: &str);
}

pub(super) fn write_all(shell: &str, address: &str) {
    match authoring::pages(shell, address, &|file| figure(file)) {
        Ok(files) => files.iter().for_each(|(name, text)| write(name, text)),
        Err(reason) => host::failed(&reason),
    }
}

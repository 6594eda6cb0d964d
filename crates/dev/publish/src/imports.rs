//! Numbers in place of the fingerprints in the names of a program's imports.
//!
//! wasm-bindgen ends each name with 16 random digits, in the program and in its script. No
//! compression shrinks those.

use anyhow::Result;
use wasmparser::{Parser, Payload};

const DIGITS: usize = 16;

/// Numbers the imports of a program, and the same names in its script. All lengths stay.
pub(super) fn numbered(mut wasm: Vec<u8>, script: &mut String) -> Result<Vec<u8>> {
    let mut section = 0..0;
    for payload in Parser::new(0).parse_all(&wasm) {
        if let Payload::ImportSection(imports) = payload? {
            section = imports.range();
        }
    }
    let names = &mut wasm[section];
    let mut count = 0;
    for at in 0..names.len().saturating_sub(DIGITS) {
        let (sign, digits) = names[at..=at + DIGITS].split_at_mut(1);
        // Some names have a number already.
        let numbered = digits.starts_with(b"00000000");
        if sign == b"_" && !numbered && digits.iter().all(u8::is_ascii_hexdigit) {
            let (old, new) = (String::from_utf8_lossy(digits), format!("f{count:015}"));
            *script = script.replace(&format!("_{old}"), &format!("_{new}"));
            digits.copy_from_slice(new.as_bytes());
            count += 1;
        }
    }
    Ok(wasm)
}

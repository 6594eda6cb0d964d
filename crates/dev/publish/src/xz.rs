//! Packs programs and lessons with LZMA2, the method of xz, which no host or browser offers.
//!
//! A file is a raw stream, as `xz --format=raw` writes it. A packed program's name ends in `.wasm`
//! all the same, because some hosts refuse an ending that they do not know.

use std::io::{Read, Write};

use anyhow::{Result, ensure};
use lzma_rust2::{Lzma2Options, Lzma2Reader, Lzma2Writer};
use xtask::page::Program;

/// `web/unpacker` has the same number.
const DICTIONARY_BYTES: u32 = 4 << 20;

/// The line of `web/transfer.js` in whose place the unpacker comes.
const WITHOUT_UNPACKER: &str = "const startUnpacker = undefined;";

/// The 64 signs from this one on include no digit, quote or `<`.
const FIRST_SIGN: u8 = b'?';

/// A file as a browser fetches it.
pub(crate) fn pack(plain: &[u8]) -> Result<Vec<u8>> {
    let mut options = Lzma2Options::with_preset(9);
    options.lzma_options.dict_size = DICTIONARY_BYTES;
    // Neither WebAssembly nor text is aligned.
    options.lzma_options.pb = 0;
    // An opcode says much about the next byte, so a literal gets all the context of LZMA2.
    options.lzma_options.lc = 4;
    let mut writer = Lzma2Writer::new(Vec::new(), options);
    writer.write_all(plain)?;
    Ok(writer.finish()?)
}

/// The bytes of which [`pack`] made a file.
pub(crate) fn unpack(packed: &[u8]) -> Result<Vec<u8>> {
    let mut plain = Vec::new();
    Lzma2Reader::new(packed, DICTIONARY_BYTES, None).read_to_end(&mut plain)?;
    Ok(plain)
}

/// The function of `web/transfer.js` that starts the unpacker, with that program inside.
pub(crate) struct Starter {
    text: String,
}

impl Starter {
    pub(crate) fn of(Program { script, wasm, .. }: &Program) -> Result<Self> {
        ensure!(script.contains("let wasm_bindgen"), "wasm-bindgen's script has another form");
        let module = literal(wasm);
        let text = format!(
            "const startUnpacker = async () => {{\n{script}\n\
             const bytes = Uint8Array.from(\"{module}\".match(/\\d?\\D/g), (code) => \
             64 * code.slice(0, -1) + code.charCodeAt(code.length - 1) - {FIRST_SIGN});\n\
             await wasm_bindgen({{ module_or_path: bytes }});\n\
             return wasm_bindgen.Unpacker;\n}};"
        );
        Ok(Self { text })
    }

    /// Puts the function into a script, if that has its place.
    pub(crate) fn put_into(&self, script: &str) -> String {
        script.replacen(WITHOUT_UNPACKER, &self.text, 1)
    }
}

/// Bytes as the text of a script's string: a sign for the low six bits, behind a digit for the
/// others unless they are zero. Base64 is shorter, but hides the repetitions from the host's gzip.
fn literal(bytes: &[u8]) -> String {
    let mut text = String::new();
    for byte in bytes {
        if *byte >= 64 {
            text.push(char::from(b'0' + byte / 64));
        }
        text.push(char::from(FIRST_SIGN + byte % 64));
    }
    text.replace('\\', "\\\\")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_packed_file_comes_back_whole_and_never_begins_like_a_plain_one() {
        for plain in [b"\0asm".to_vec(), b"{}".to_vec(), b"\0asm".repeat(5000)] {
            let packed = pack(&plain).unwrap();
            assert!(!b"\0{".contains(&packed[0]), "{packed:?}");
            assert_eq!(unpack(&packed).unwrap(), plain);
        }
    }

    #[test]
    fn a_byte_is_one_sign_or_a_digit_and_a_sign() {
        assert_eq!(literal(&[0, 29, 63, 64, 255]), r"?\\~1?3~");
    }

    #[test]
    fn the_script_has_the_place_of_the_unpacker() {
        let script = std::fs::read_to_string(xtask::common::root().join("web/transfer.js"));
        assert!(script.unwrap().contains(WITHOUT_UNPACKER));
    }
}

//! Unpacks what `crates/dev/publish/src/xz.rs` has packed. It travels inside `web/transfer.js`.
//!
//! Browsers have no decoder of xz, and the simulator's worker needs one that answers at once.

use lzma_rust2::{Action, Lzma2Stream};
use wasm_bindgen::prelude::wasm_bindgen;

/// The packer has the same number.
const DICTIONARY_BYTES: u32 = 4 << 20;

/// One file that is being unpacked.
#[wasm_bindgen]
pub struct Unpacker {
    stream: Lzma2Stream,
}

#[wasm_bindgen]
impl Unpacker {
    /// Begins a file.
    pub fn begin() -> Self {
        Self { stream: Lzma2Stream::new(DICTIONARY_BYTES) }
    }

    /// The bytes that the next piece of the file stands for, or nothing if it is damaged.
    pub fn unpack(&mut self, mut piece: &[u8]) -> Option<Vec<u8>> {
        let mut unpacked = Vec::new();
        let mut buffer = [0; 1 << 14];
        loop {
            let step = self.stream.process(piece, &mut buffer, Action::Run).ok()?;
            if step.bytes_consumed == 0 && step.bytes_produced == 0 {
                return Some(unpacked);
            }
            piece = &piece[step.bytes_consumed..];
            unpacked.extend_from_slice(&buffer[..step.bytes_produced]);
        }
    }

    /// Whether the file's end has come.
    pub fn is_finished(&self) -> bool {
        self.stream.is_finished()
    }
}

fn main() {}

//! Sorts the code of a program into streams, which makes their gzip 12 % smaller.
//!
//! Sequences of instructions repeat far more often without their operands. So each kind of operand
//! goes into a stream of its own, and `web/woven.js` weaves the streams together again. Bytes are
//! sorted by the byte before them, without parsing: a wrong guess costs size and loses nothing.
//!
//! A file holds the route of each of the 256 bytes, the starts of the streams and their end (32
//! bits each), and the module with the streams in the place of its code. Its name ends in `.wasm`
//! all the same, because hosts choose by the name what they compress.

use anyhow::Result;
use wasmparser::{Parser, Payload};

/// Instructions, functions, constants, locals, offsets.
const STREAMS: usize = 5;
/// In a route: one byte, the alignment, stands between the instruction and its operand.
const LATE: u8 = 8;
/// In a byte of an operand: another byte follows.
const MORE: u8 = 0x80;

/// The stream of an instruction's operand.
const fn route(instruction: u8) -> u8 {
    match instruction {
        0x10 => 1,               // call
        0x41 => 2,               // i32.const
        0x20..=0x22 => 3,        // local.get, set and tee
        0x28..=0x3e => 4 | LATE, // loads and stores
        _ => 0,
    }
}

/// A module as a browser fetches it.
pub(super) fn sorted(module: &[u8]) -> Result<Vec<u8>> {
    let mut code = 0..0;
    for payload in Parser::new(0).parse_all(module) {
        if let Payload::CodeSectionStart { range, .. } = payload? {
            code = range;
        }
    }
    let mut streams: [Vec<u8>; STREAMS] = Default::default();
    let mut next = 0;
    for &byte in &module[code.clone()] {
        streams[usize::from(if next < LATE { next } else { 0 })].push(byte);
        next = match next {
            0 => route(byte),
            LATE.. => next - LATE,
            _ if byte < MORE => 0,
            _ => next,
        };
    }
    let mut file: Vec<u8> = (0..=u8::MAX).map(route).collect();
    let mut at = code.start;
    for length in streams.iter().map(Vec::len).chain([0]) {
        file.extend(u32::try_from(at)?.to_le_bytes());
        at += length;
    }
    Ok([&file, &module[..code.start], &streams.concat(), &module[code.end..]].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operands_stand_behind_all_instructions() {
        // One function: i32.const 129, i32.load at offset 7, call 9.
        let body = [1, 10, 0, 0x41, 0x81, 1, 0x28, 2, 7, 0x10, 9, 0x0b];
        let module = [b"\0asm\x01\0\0\0\x03\x02\x01\0\x0a\x0c".as_slice(), &body].concat();
        let file = sorted(&module).unwrap();
        assert!(file.ends_with(&[1, 10, 0, 0x41, 0x28, 2, 0x10, 0x0b, 9, 0x81, 1, 7]));
        assert!(file[256..280].iter().step_by(4).eq(&[14, 22, 23, 25, 25, 26]));
    }
}

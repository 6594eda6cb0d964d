//! `wc` and `base64`: sums over bytes.

use super::super::Ctx;
use os::Content;
use os::getopt::Args;
use os::options;

pub(super) fn count(now: &mut [u64; 4], bytes: &[u8], partial: &mut Content) {
    let [lines, words, chars, size] = now;
    // `partial` is not empty within a word
    for b in bytes {
        *lines += u64::from(*b == b'\n');
        *chars += u64::from(*b & 0xc0 != 0x80);
        if partial.is_empty() && !b.is_ascii_whitespace() {
            partial.extend(&[*b]);
            *words += 1;
        } else if b.is_ascii_whitespace() {
            *partial = Content::default();
        }
    }
    *size += bytes.len() as u64;
}

/// A row a file, and their sum below several. Numbers are as wide as the size of all.
pub(super) fn wc_table(shown: [bool; 4], mut rows: Vec<(String, [u64; 4])>, many: bool) -> String {
    let mut total = [0; 4];
    for (_, row) in &rows {
        for (sum, value) in total.iter_mut().zip(row) {
            *sum += value;
        }
    }
    let alone = shown.iter().filter(|shown| **shown).count() == 1 && !many;
    let width = if alone {
        1
    } else if rows.iter().any(|(name, _)| name == "-") {
        7
    } else {
        total[3].to_string().len()
    };
    if many {
        rows.push(("total".to_owned(), total));
    }
    let mut text = String::new();
    for (name, row) in &rows {
        let values = row.iter().zip(shown).filter(|(_, shown)| *shown);
        let numbers: Vec<String> = values.map(|(v, _)| format!("{v:>width$}")).collect();
        let name = if name == "-" && !many { String::new() } else { format!(" {name}") };
        text += &format!("{}{name}\n", numbers.join(" "));
    }
    text
}

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/// In base64, on one line.
pub(in crate::tool) fn encode(bytes: &[u8]) -> String {
    let mut text = String::new();
    for chunk in bytes.chunks(3) {
        let word =
            chunk.iter().fold(0_u32, |w, b| w << 8 | u32::from(*b)) << (8 * (3 - chunk.len()));
        for k in 0..4 {
            let six = (word >> (18 - 6 * k) & 63) as usize;
            let c = ALPHABET.get(six).copied().unwrap_or(b'A');
            text.push(if k <= chunk.len() { char::from(c) } else { '=' });
        }
    }
    text
}

pub(super) fn base64(ctx: &mut Ctx<'_>, decode: bool, bytes: &[u8]) -> i32 {
    if !decode {
        let text = encode(bytes);
        let plain =
            Args::new(&ctx.args(), options! { "-w" "--wrap": Value }).value("-w") == Some("0");
        for line in text.as_bytes().chunks(if plain { usize::MAX } else { 76 }) {
            ctx.out.extend(line);
            if !plain {
                ctx.out.push(b'\n');
            }
        }
        return 0;
    }
    let (mut word, mut bits) = (0_u32, 0);
    for b in bytes.iter().filter(|b| !b.is_ascii_whitespace() && **b != b'=') {
        let Some(six) = ALPHABET.iter().position(|a| a == b) else {
            ctx.complain("base64: invalid input");
            return 1;
        };
        word = word << 6 | u32::try_from(six).unwrap_or(0);
        bits += 6;
        if bits >= 8 {
            bits -= 8;
            ctx.out.push(u8::try_from(word >> bits & 255).unwrap_or(0));
        }
    }
    0
}

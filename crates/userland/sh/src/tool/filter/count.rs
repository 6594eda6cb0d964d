//! `wc` and `base64`: sums over bytes.

use super::super::Ctx;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD, STANDARD};
use base64::{Engine as _, alphabet};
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

/// Like GNU's `base64`, it takes input without padding and ignores the bits that are left over.
const LENIENT: GeneralPurpose =
    GeneralPurpose::new(&alphabet::STANDARD, NO_PAD.with_decode_allow_trailing_bits(true));

pub(super) fn base64(ctx: &mut Ctx<'_>, decode: bool, bytes: &[u8]) -> i32 {
    if !decode {
        let text = STANDARD.encode(bytes);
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
    let text: Vec<u8> = bytes.iter().copied().filter(|b| !b.is_ascii_whitespace()).collect();
    // padding ends one text, and another may follow it
    for piece in text.split(|b| *b == b'=') {
        let good =
            piece.iter().take_while(|b| b.is_ascii_alphanumeric() || b"+/".contains(b)).count();
        // a lone last letter holds no whole byte
        let whole = good - usize::from(good % 4 == 1);
        ctx.out.extend(LENIENT.decode(&piece[..whole]).unwrap_or_default());
        if good < piece.len() {
            ctx.complain("base64: invalid input");
            return 1;
        }
    }
    0
}

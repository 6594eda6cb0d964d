//! Tools that show each byte of a file: `od`, `hexdump`, `xxd`.
//!
//! **Left out:** numbers wider than two bytes, formats of one's own, and the way back (`xxd -r`).

use super::Job;
use crate::tool::escape;
use os::getopt::Args;
use os::options;

/// Bytes that are shown. Each takes several characters.
const MAX_BYTES: usize = 1 << 20;
const ROW: usize = 16;

/// How `od` and `hexdump` write a row.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Chars,
    Octal,
    Hex,
    Decimal,
    OctalPairs,
    HexPairs,
}

impl Form {
    /// By the option's letter, or by the value of `-t`.
    fn named(name: &str) -> Option<Self> {
        Some(match name {
            "c" => Self::Chars,
            "b" | "o1" | "oC" => Self::Octal,
            "x1" | "xC" => Self::Hex,
            "u1" | "uC" => Self::Decimal,
            "o2" => Self::OctalPairs,
            "x2" => Self::HexPairs,
            _ => return None,
        })
    }

    /// Bytes of a cell, and its characters with the blank before it.
    const fn size(self) -> (usize, usize) {
        match self {
            Self::Chars | Self::Octal | Self::Decimal => (1, 4),
            Self::Hex => (1, 3),
            Self::OctalPairs => (2, 7),
            Self::HexPairs => (2, 5),
        }
    }

    fn cell(self, bytes: &[u8]) -> String {
        let value = bytes.iter().rev().fold(0, |sum, byte| sum << 8 | u16::from(*byte));
        let byte = value as u8;
        match (self, escape::letter(byte)) {
            (Self::Chars, Some(letter)) => format!("\\{letter}"),
            (Self::Chars, None) if byte == 0 => "\\0".to_owned(),
            (Self::Chars, None) if is_shown(byte) => char::from(byte).to_string(),
            (Self::Chars | Self::Octal, _) => format!("{value:03o}"),
            (Self::Hex, _) => format!("{value:02x}"),
            (Self::Decimal, _) => value.to_string(),
            (Self::OctalPairs, _) => format!("{value:06o}"),
            (Self::HexPairs, _) => format!("{value:04x}"),
        }
    }

    fn row(self, bytes: &[u8], width: usize) -> String {
        bytes.chunks(self.size().0).map(|cell| format!("{:>width$}", self.cell(cell))).collect()
    }
}

const fn is_shown(byte: u8) -> bool {
    matches!(byte, b' '..=b'~')
}

fn as_text(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| if is_shown(*byte) { char::from(*byte) } else { '.' }).collect()
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| Form::Hex.cell(&[*byte])).collect()
}

impl Job<'_> {
    pub(super) fn dump(&mut self, words: &[String]) {
        let options = match self.name {
            "od" => options! {
                "-N": Value as "length", "-j": Value as "skip", "-A": Value, "-t": Value, "-b",
                "-c", "-o", "-x", "-v",
            },
            "hexdump" => options! {
                "-n": Value as "length", "-s": Value as "skip", "-C", "-b", "-c", "-v",
            },
            _ => options! { "-l": Value as "length", "-s": Value as "skip", "-p" },
        };
        let args = Args::new(words, options);
        if let Some(option) = args.unknown() {
            return self.error(api::not_modelled(&option.name));
        }
        let (mut most, mut from, mut radix, mut forms) = (usize::MAX, 0, "o", Vec::new());
        for option in &args.given {
            let value = option.text();
            match (option.key(), value.parse(), Form::named(value)) {
                (letter @ ("b" | "c"), ..) => forms.extend(Form::named(letter)),
                (letter @ ("o" | "x"), ..) => forms.extend(Form::named(&format!("{letter}2"))),
                ("v" | "C" | "p", ..) => {}
                ("length", Ok(number), _) => most = number,
                ("skip", Ok(number), _) => from = number,
                ("A", ..) if matches!(value, "o" | "d" | "x" | "n") => radix = value,
                ("t", _, Some(form)) => forms.push(form),
                _ => return self.error(api::not_modelled(format!("{} {value}", option.name))),
            }
        }
        if self.name == "xxd" && args.rest.len() > 1 {
            return self.error(api::not_modelled(api::note!("note.sh.output-file")));
        }
        let mut bytes = Vec::new();
        for file in args.files() {
            let end = from.saturating_add(most).min(super::MAX_INPUT);
            match file.as_str() {
                _ if bytes.len() >= end => {}
                "/dev/zero" => bytes.resize(end, 0),
                "/dev/urandom" | "/dev/random" => bytes.extend(crate::tool::noise(self.now, end)),
                _ => bytes.extend(self.readable(&file).unwrap_or_default()),
            }
        }
        bytes.truncate(from.saturating_add(most));
        let bytes = bytes.get(from..).unwrap_or_default();
        if bytes.len() > MAX_BYTES {
            return self.error(api::not_modelled(api::note!("note.sh.input", most = "1 MiB")));
        }
        if self.status == 0 || !bytes.is_empty() {
            self.dump_rows(&args, bytes, from, radix, forms);
        }
    }

    fn dump_rows(
        &mut self,
        args: &Args,
        bytes: &[u8],
        from: usize,
        radix: &str,
        mut forms: Vec<Form>,
    ) {
        let (name, canonical, plain) = (self.name, args.has("-C"), args.has("-p"));
        if forms.is_empty() {
            forms.push(if name == "od" { Form::OctalPairs } else { Form::HexPairs });
        }
        let place = |at: usize| match (name, radix) {
            ("od", "o") => format!("{at:07o}"),
            ("od", "d") => format!("{at:07}"),
            ("od", "x") => format!("{at:06x}"),
            ("od", _) => String::new(),
            ("hexdump", _) if !canonical => format!("{at:07x}"),
            _ => format!("{at:08x}"),
        };
        // the rows of several forms stand below each other, byte under byte
        let widest = forms.iter().map(|form| 2 * form.size().1 / form.size().0).max().unwrap_or(0);
        let width = |form: &Form| widest * form.size().0 / 2;
        let (step, mut before) = (if plain { 30 } else { ROW }, None);
        for (at, row) in (from..).step_by(step).zip(bytes.chunks(step)) {
            if before.replace(row) == Some(row) && name != "xxd" && !args.has("-v") {
                self.out += if self.out.ends_with("\n*\n") { "" } else { "*\n" };
            } else if plain {
                self.out += &format!("{}\n", hex(row));
            } else if name == "xxd" {
                let pairs: String = row.chunks(2).map(|pair| hex(pair) + " ").collect();
                self.out += &format!("{}: {pairs:41}{}\n", place(at), as_text(row));
            } else if canonical {
                let halves: String = row.chunks(8).map(|it| Form::Hex.row(it, 3) + " ").collect();
                self.out += &format!("{} {halves:50} |{}|\n", place(at), as_text(row));
            } else {
                let mut head = place(at);
                for form in &forms {
                    let whole = if name == "od" { 0 } else { ROW * widest / 2 };
                    self.out += &format!("{head}{:whole$}\n", form.row(row, width(form)));
                    head = " ".repeat(head.len());
                }
            }
        }
        if name == "od" && radix != "n" || name == "hexdump" && !bytes.is_empty() {
            self.out += &format!("{}\n", place(from + bytes.len()));
        }
    }
}

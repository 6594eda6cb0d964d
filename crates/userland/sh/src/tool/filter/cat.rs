//! `cat` with options, and `nl`: numbers before lines, and signs for what cannot be seen.

use super::Kind;
use super::settings::{Settings, known};
use crate::tool::Ctx;
use os::getopt::Args;
use os::options;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Numbers {
    #[default]
    None,
    All,
    NotBlank,
    /// `nl` indents the lines that get no number.
    NotBlankIndented,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Shown {
    numbers: Numbers,
    squeeze: bool,
    ends: bool,
    tabs: bool,
    controls: bool,
    n: u64,
    within_line: bool,
    after_blank: bool,
}

pub(super) fn cat_settings(ctx: &mut Ctx<'_>, words: &[String]) -> Settings {
    let options = options! {
        "-n" "--number", "-b" "--number-nonblank", "-s" "--squeeze-blank", "-A" "--show-all",
        "-E" "--show-ends", "-T" "--show-tabs", "-v" "--show-nonprinting", "-e", "-t", "-u",
    };
    let args = Args::new(words, options);
    known(ctx, &args)?;
    let any = |letters: &str| letters.chars().any(|letter| args.has_letter(letter));
    let shown = Shown {
        numbers: match (any("b"), any("n")) {
            (true, _) => Numbers::NotBlank,
            (false, true) => Numbers::All,
            (false, false) => Numbers::None,
        },
        squeeze: any("s"),
        ends: any("AEe"),
        tabs: any("ATt"),
        controls: any("Avet"),
        ..Shown::default()
    };
    Ok((if shown == Shown::default() { Kind::Cat } else { Kind::Shown(shown) }, args.rest))
}

pub(super) fn nl_settings(ctx: &mut Ctx<'_>, words: &[String]) -> (Kind, Vec<String>) {
    let args = Args::new(words, options! { "-b": Value });
    for style in args.values("-b").filter(|style| !matches!(*style, "a" | "t")) {
        ctx.complain(api::without_effect(format!("nl -b {style}")));
    }
    let all = args.value("-b") == Some("a");
    let numbers = if all { Numbers::All } else { Numbers::NotBlankIndented };
    (Kind::Shown(Shown { numbers, ..Shown::default() }), args.rest)
}

impl Shown {
    pub(super) fn write(&mut self, out: &mut Vec<u8>, bytes: &[u8]) {
        for (at, byte) in bytes.iter().copied().enumerate() {
            if !self.within_line && !self.begin_line(out, byte == b'\n') {
                continue;
            }
            self.within_line = byte != b'\n';
            match byte {
                b'\n' if self.ends => out.extend(b"$\n"),
                b'\r' if self.ends && bytes.get(at + 1) == Some(&b'\n') => out.extend(b"^M"),
                b'\t' if self.tabs => out.extend(b"^I"),
                _ if !self.controls || matches!(byte, b'\n' | b'\t') => out.push(byte),
                _ => {
                    if !byte.is_ascii() {
                        out.extend(b"M-");
                    }
                    match byte & 0x7f {
                        low if low.is_ascii_control() => out.extend([b'^', low ^ 0x40]),
                        low => out.push(low),
                    }
                }
            }
        }
    }

    /// False for a line that is left out.
    fn begin_line(&mut self, out: &mut Vec<u8>, blank: bool) -> bool {
        if std::mem::replace(&mut self.after_blank, blank) && blank && self.squeeze {
            return false;
        }
        match (self.numbers, blank) {
            (Numbers::None, _) | (Numbers::NotBlank, true) => {}
            (Numbers::NotBlankIndented, true) => out.extend([b' '; 7]),
            _ => {
                self.n += 1;
                out.extend(format!("{:>6}\t", self.n).bytes());
            }
        }
        true
    }
}

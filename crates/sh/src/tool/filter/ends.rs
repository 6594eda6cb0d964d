//! `head` and `tail`: how many lines or bytes their words ask for.

use super::super::Ctx;
use super::super::files::Args;
use super::settings::{Settings, known};
use super::{Filter, Kind};
use crate::content::Content;

/// `head` and `tail`.
pub(super) fn ends(ctx: &mut Ctx<'_>, name: &str, words: &[String]) -> Settings {
    // `-5` is an old way to write `-n 5`
    let mut words = words.to_vec();
    if let Some(first) = words.first_mut()
        && let Some(n) = first.strip_prefix('-')
        && n.starts_with(|c: char| c.is_ascii_digit())
    {
        *first = format!("-n{n}");
    }
    let (args, values) = Args::new(&words, "nc");
    let long = ["quiet", "silent", "lines", "bytes", "follow", "verbose"];
    known(ctx, &args, if name == "head" { "qv" } else { "qvfF" }, &long)?;
    let quiet = args.has('q', "quiet");
    let long = |key: &str| args.long_value(key).map(str::to_owned);
    let mut values = values;
    values.extend(long("lines").map(|v| ('n', v)));
    values.extend(long("bytes").map(|v| ('c', v)));
    let (mut lines, mut bytes, mut from, mut others) = (Some(10), 0, false, false);
    for (letter, value) in values {
        from = value.starts_with('+');
        others = name == "head" && value.starts_with('-');
        let digits = value.trim_start_matches(['+', '-']);
        let factor = match digits.chars().last() {
            Some('k' | 'K') => 1024,
            Some('M') => 1024 * 1024,
            _ => 1,
        };
        let number = digits
            .trim_end_matches(['k', 'K', 'M'])
            .parse::<u64>()
            .map(|n| n.saturating_mul(factor));
        match (number, letter) {
            (Ok(n), 'n') => lines = Some(n),
            (Ok(n), _) => {
                lines = None;
                bytes = n;
            }
            (Err(_), letter) => {
                let what = if letter == 'n' { "lines" } else { "bytes" };
                ctx.complain(format!("{name}: invalid number of {what}: '{value}'"));
                return Err(1);
            }
        }
    }
    let kind = if name == "head" && !others {
        Kind::Head { lines, bytes, left: 0, quiet, headed: false }
    } else {
        Kind::Tail { lines, bytes, from, others, held: Content::default(), quiet, headed: false }
    };
    Ok((kind, args.rest))
}

impl Filter {
    pub(super) fn tail(&mut self, ctx: &mut Ctx<'_>) {
        let Kind::Tail { lines, bytes, from, others, held, .. } = &mut self.kind else { return };
        let all = std::mem::take(held).to_vec();
        let start = match (lines, *from) {
            (None, true) => usize::try_from(bytes.saturating_sub(1)).unwrap_or(usize::MAX),
            (None, false) => {
                all.len().saturating_sub(usize::try_from(*bytes).unwrap_or(usize::MAX))
            }
            (Some(n), true) => {
                let skip = usize::try_from(n.saturating_sub(1)).unwrap_or(usize::MAX);
                all.split_inclusive(|b| *b == b'\n').take(skip).map(<[u8]>::len).sum()
            }
            (Some(n), false) => {
                let count = all.split_inclusive(|b| *b == b'\n').count();
                let skip = count.saturating_sub(usize::try_from(*n).unwrap_or(usize::MAX));
                all.split_inclusive(|b| *b == b'\n').take(skip).map(<[u8]>::len).sum()
            }
        };
        let (before, after) = all.split_at(start.min(all.len()));
        ctx.out.extend(if *others { before } else { after });
    }
}

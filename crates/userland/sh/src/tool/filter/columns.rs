//! `cut` and `tr`: their words, and what they make of their input.

use super::super::Ctx;
use super::settings::{Settings, usage};
use super::{Filter, Kind};
use crate::tool::escape::{self, Escapes};
use crate::tool::regex::named;
use os::getopt::Args;
use os::options;

/// Characters of a set of `tr`. The real one knows 256.
const MAX_MEMBERS: usize = 1_024;

pub(super) fn cut_settings(ctx: &mut Ctx<'_>, words: &[String]) -> Settings {
    let options = options! {
        "-d" "--delimiter": Value, "-f" "--fields": Value, "-c" "-b": Value,
        "--output-delimiter": Value, "-s" "--only-delimited",
    };
    let args = Args::new(words, options);
    let value = |name| args.value(name).map(str::to_owned);
    let list = value("-f");
    let chars = value("-c");
    let Some(spec) = list.clone().or_else(|| chars.clone()) else {
        return Err(usage(ctx, "you must specify a list of bytes, characters, or fields"));
    };
    let mut fields = Vec::new();
    for piece in spec.split(',') {
        let number = |text: &str, none: u32| {
            if text.is_empty() { Some(none) } else { text.parse::<u32>().ok().filter(|n| *n > 0) }
        };
        let range = match piece.split_once('-') {
            Some((low, high)) => number(low, 1).zip(number(high, u32::MAX)),
            None => number(piece, 0).map(|n| (n, n)),
        };
        match range {
            Some((low, high)) if low > 0 => fields.push((low, high)),
            _ => return Err(usage(ctx, &format!("invalid field value '{piece}'"))),
        }
    }
    let delimiter = value("-d");
    let delimiter = match delimiter {
        Some(text) if text.chars().count() > 1 => {
            return Err(usage(ctx, "the delimiter must be a single character"));
        }
        Some(text) => text.chars().next().unwrap_or('\t'),
        None => '\t',
    };
    let out = value("--output-delimiter");
    let only = args.has("-s");
    Ok((Kind::Cut { fields, chars: list.is_none(), delimiter, only, out }, args.rest))
}

pub(super) fn cut(
    line: &str,
    fields: &[(u32, u32)],
    chars: bool,
    delimiter: char,
    only: bool,
    out: Option<&str>,
) -> Option<String> {
    let wanted = |k: usize| {
        let n = u32::try_from(k + 1).unwrap_or(u32::MAX);
        fields.iter().any(|(low, high)| (*low..=*high).contains(&n))
    };
    if chars {
        return Some(
            line.chars().enumerate().filter(|(k, _)| wanted(*k)).map(|(_, c)| c).collect(),
        );
    }
    if !line.contains(delimiter) {
        return (!only).then(|| line.to_owned());
    }
    let pieces = line.split(delimiter).enumerate().filter(|(k, _)| wanted(*k)).map(|(_, p)| p);
    let pieces: Vec<&str> = pieces.collect();
    Some(match out {
        Some(out) => pieces.join(out),
        None => pieces.join(&delimiter.to_string()),
    })
}

pub(super) fn tr_settings(ctx: &mut Ctx<'_>, words: &[String]) -> Result<Kind, i32> {
    let options = options! { "-d" "--delete", "-s" "--squeeze-repeats", "-c" "-C" "--complement" };
    let args = Args::new(words, options);
    let delete = args.has("-d");
    let squeeze = args.has("-s");
    let complement = args.has("-c");
    let mut sets = args.rest.iter();
    let Some(from) = sets.next() else { return Err(usage(ctx, "missing operand")) };
    let to = sets.next();
    if to.is_none() && !delete && !squeeze {
        let text = format!("missing operand after '{from}'");
        return Err(usage(ctx, &text));
    }
    let to = to.map(|t| set(t)).unwrap_or_default();
    Ok(Kind::Tr { from: set(from), to, delete, squeeze, complement, last: None })
}

/// A set of `tr`: escapes, ranges, classes.
fn set(text: &str) -> Vec<char> {
    let chars: Vec<char> = text.chars().collect();
    let one = |at: usize| match chars.get(at..)? {
        rest @ ['\\', c, ..] => Escapes::Tr.read(rest).or(Some((*c, 2))),
        rest => Some((*rest.first()?, 1)),
    };
    let (mut all, mut at) = (Vec::new(), 0);
    while let Some((low, used)) = one(at).filter(|_| all.len() < MAX_MEMBERS) {
        let ahead: String = chars.iter().skip(at).take(10).collect();
        let name = ahead.strip_prefix("[:").and_then(|it| Some(it.split_once(":]")?.0));
        let high = one(at + used + 1).filter(|_| chars.get(at + used) == Some(&'-'));
        let (mut ranges, used) = match (name.and_then(|it| Some((named(it)?, it.len()))), high) {
            (Some((ranges, length)), _) => (ranges, length + 4),
            (None, Some((high, more))) if high >= low => (vec![(low, high)], used + 1 + more),
            (None, _) => (vec![(low, low)], used),
        };
        ranges.sort_unstable();
        for (low, high) in ranges {
            // a range that ends in a byte, such as `\0-\377`, holds bytes
            match (&escape::bytes(&format!("{low}{high}"))[..], high.is_ascii()) {
                ([low, high], false) => all.extend((*low..=*high).map(escape::of_byte)),
                _ => all.extend((low..=high).take(MAX_MEMBERS)),
            }
        }
        at += used;
    }
    all
}

impl Filter {
    pub(super) fn translate(&mut self, ctx: &mut Ctx<'_>, bytes: &[u8]) {
        let Kind::Tr { from, to, delete, squeeze, complement, last } = &mut self.kind else {
            return;
        };
        // a character may be cut in two by the pieces in which bytes come
        let mut whole = std::mem::take(&mut self.partial).to_vec();
        whole.extend(bytes);
        let valid = match std::str::from_utf8(&whole) {
            Ok(_) => whole.len(),
            Err(error) if error.error_len().is_none() => error.valid_up_to(),
            Err(_) => whole.len(),
        };
        self.partial = whole.split_off(valid).into();
        let mut out = String::new();
        for c in escape::text(&whole).chars() {
            let at = from.iter().position(|f| *f == c);
            let hit = at.is_some() != *complement;
            if hit && *delete {
                continue;
            }
            let new = if hit && !to.is_empty() {
                let k = at.unwrap_or(usize::MAX).min(to.len() - 1);
                to.get(k).copied().unwrap_or(c)
            } else {
                c
            };
            let squeezed = if to.is_empty() || *delete { hit } else { to.contains(&new) };
            if *squeeze && squeezed && *last == Some(new) {
                continue;
            }
            *last = Some(new);
            out.push(new);
        }
        ctx.print(out);
    }
}

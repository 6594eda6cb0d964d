//! Brace expansion: `a{b,c}d` and `{1..5}`, done on words before anything else.

use super::syntax::{Part, Word};

/// A character of unquoted text, or a part that braces do not look into.
#[derive(Clone, Copy, PartialEq)]
enum Unit<'a> {
    Char(char),
    Part(&'a Part),
}

/// Most words that one may stand for: a typing error must not fill the memory.
const MAX: usize = 10_000;
/// Most pairs of braces that one word may expand; each takes room on the stack.
const MAX_PAIRS: usize = 64;

/// The words that one word stands for, in order; mostly itself. They use up `room`, which counts
/// characters.
pub(crate) fn expand(word: Word, room: &mut usize) -> Vec<Word> {
    let has_brace =
        word.0.iter().any(|part| matches!(part, Part::Text(text) if text.contains('{')));
    if !has_brace {
        return vec![word];
    }
    let mut units = Vec::new();
    for part in &word.0 {
        if let Part::Text(text) = part {
            units.extend(text.chars().map(Unit::Char));
        } else {
            units.push(Unit::Part(part));
        }
    }
    let refused = |what| vec![Word(vec![Part::Refused(api::not_modelled(what).into())])];
    if units.iter().filter(|unit| **unit == Unit::Char('{')).count() > MAX_PAIRS {
        return refused(api::note!("note.sh.braces"));
    }
    let most = MAX.min(*room / units.len().max(1));
    let mut found = alternatives(&units, most + 1);
    if found.len() > 1 {
        *room = room.saturating_sub(found.len() * units.len());
    }
    let too_many = found.len() > most.max(1);
    if too_many && most < MAX {
        return refused(api::note!("note.sh.braces-text"));
    }
    found.truncate(MAX);
    let mut words: Vec<Word> = found.into_iter().map(join).collect();
    if let Some(first) = words.first_mut().filter(|_| too_many) {
        let what = api::note!("note.words", name = "{…}", most = MAX);
        first.0.push(Part::Remark(api::not_modelled_but(what, api::note!("note.sh.first-only"))));
    }
    words
}

fn join(units: Vec<Unit<'_>>) -> Word {
    let mut parts: Vec<Part> = Vec::new();
    for unit in units {
        match (unit, parts.last_mut()) {
            (Unit::Char(c), Some(Part::Text(text))) => text.push(c),
            (Unit::Char(c), _) => parts.push(Part::Text(c.to_string())),
            (Unit::Part(part), _) => parts.push(part.clone()),
        }
    }
    Word(parts)
}

/// The first `most` words.
fn alternatives<'a>(units: &[Unit<'a>], most: usize) -> Vec<Vec<Unit<'a>>> {
    for (open, unit) in units.iter().enumerate() {
        if *unit != Unit::Char('{') {
            continue;
        }
        let Some((close, commas)) = matching(units, open) else { continue };
        let inner = units.get(open + 1..close).unwrap_or_default();
        let choices = if commas.is_empty() {
            match range(inner, most) {
                Some(values) => values,
                None => continue,
            }
        } else {
            let mut choices = Vec::new();
            let mut from = open + 1;
            for to in commas.into_iter().chain([close]) {
                let left = most.saturating_sub(choices.len());
                choices.extend(alternatives(units.get(from..to).unwrap_or_default(), left));
                from = to + 1;
            }
            choices
        };
        let head = units.get(..open).unwrap_or_default();
        let tails = alternatives(units.get(close + 1..).unwrap_or_default(), most);
        let mut out = Vec::new();
        for choice in &choices {
            for tail in tails.iter().take(most - out.len()) {
                out.push([head, choice, tail].concat());
            }
        }
        return out;
    }
    vec![units.to_vec()]
}

/// The brace that closes the one at `open`, and the commas between them at its level.
fn matching(units: &[Unit<'_>], open: usize) -> Option<(usize, Vec<usize>)> {
    let mut depth = 0_u32;
    let mut commas = Vec::new();
    for (at, unit) in units.iter().enumerate().skip(open + 1) {
        match unit {
            Unit::Char('{') => depth += 1,
            Unit::Char('}') if depth == 0 => return Some((at, commas)),
            Unit::Char('}') => depth -= 1,
            Unit::Char(',') if depth == 0 => commas.push(at),
            Unit::Char(_) | Unit::Part(_) => {}
        }
    }
    None
}

/// `1..5`, `5..1`, `01..10`, `a..e`, each with an optional `..step`.
fn range<'a>(inner: &[Unit<'a>], most: usize) -> Option<Vec<Vec<Unit<'a>>>> {
    let text = inner
        .iter()
        .map(|unit| match unit {
            Unit::Char(c) => Some(*c),
            Unit::Part(_) => None,
        })
        .collect::<Option<String>>()?;
    let mut ends = text.split("..");
    let (first, last, step) = (ends.next()?, ends.next()?, ends.next());
    let step: i64 = step.map_or(Ok(1), str::parse).ok()?;
    let step = step.checked_abs().unwrap_or(i64::MAX).max(1);
    let chars = |text: &str| text.chars().map(Unit::Char).collect::<Vec<_>>();
    let (low, high, width) = match (first.parse::<i64>(), last.parse::<i64>()) {
        (Ok(low), Ok(high)) => {
            let padded = [first, last]
                .iter()
                .any(|t| t.trim_start_matches('-').starts_with('0') && t.len() > 1);
            (low, high, if padded { first.len().max(last.len()).min(255) } else { 0 })
        }
        _ => {
            let (a, b) = (single(first)?, single(last)?);
            let values = count(i64::from(u32::from(a)), i64::from(u32::from(b)), step, most);
            let values = values.into_iter().filter_map(|v| char::from_u32(u32::try_from(v).ok()?));
            return Some(values.map(|c| vec![Unit::Char(c)]).collect());
        }
    };
    let values = count(low, high, step, most);
    Some(values.into_iter().map(|v| chars(&format!("{v:0width$}"))).collect())
}

fn single(text: &str) -> Option<char> {
    let mut chars = text.chars();
    let c = chars.next().filter(char::is_ascii_alphabetic)?;
    chars.next().is_none().then_some(c)
}

fn count(low: i64, high: i64, step: i64, most: usize) -> Vec<i64> {
    let n = (low.abs_diff(high) / step.unsigned_abs()).min(most as u64);
    let n = i64::try_from(n).unwrap_or(0);
    let step = if low <= high { step } else { -step };
    // the steps may be longer than half of all numbers, the values are between the ends
    (0..=n).map(|k| low.wrapping_add(k.wrapping_mul(step))).collect()
}

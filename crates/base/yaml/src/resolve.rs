//! What a scalar means: nothing, a truth, a number or a text.

use super::{Dialect, LONG};
use serde_json::{Number, Value};

/// The value of a scalar without quotes, or with a tag.
pub(super) fn resolve(tag: &str, text: &str, dialect: Dialect) -> Result<Value, String> {
    let short = tag.strip_prefix(LONG);
    let known = matches!(short, Some("str" | "bool" | "int" | "float" | "null" | "timestamp"));
    if short == Some("str") || !(tag.is_empty() || known) {
        return Ok(Value::String(text.to_owned()));
    }
    let value = plain(text, dialect);
    let kind = match &value {
        Value::Null => "null",
        Value::Bool(_) => "bool",
        Value::Number(number) if number.is_f64() => "float",
        Value::Number(_) => "int",
        _ => "str",
    };
    match short {
        None => Ok(value),
        Some(want) if want == kind => Ok(value),
        Some("float") if kind == "int" => {
            let float = value.as_f64().and_then(Number::from_f64);
            Ok(float.map_or(value, Value::Number))
        }
        Some(want) => Err(format!("yaml: cannot decode !!{kind} `{text}` as a !!{want}")),
    }
}

/// The value of a scalar without quotes and without a tag.
pub(super) fn plain(text: &str, dialect: Dialect) -> Value {
    // small, capital, or with a capital letter first
    let same = |words: &[&str]| {
        words.iter().any(|word| {
            text.eq_ignore_ascii_case(word)
                && (text.get(1..) == word.get(1..)
                    || !text.contains(|c: char| c.is_ascii_lowercase()))
        })
    };
    if matches!(text, "" | "~") || same(&["null"]) {
        return Value::Null;
    }
    let known = match dialect {
        Dialect::Stack => 4,
        Dialect::Python => 3,
        Dialect::Plugin | Dialect::Plugin5 | Dialect::Stack29 => 1,
    };
    for (truth, words) in [(true, ["true", "yes", "on", "y"]), (false, ["false", "no", "off", "n"])]
    {
        if same(words.get(..known).unwrap_or_default()) {
            return Value::Bool(truth);
        }
    }
    if !text.starts_with(|c: char| c.is_ascii_digit() || matches!(c, '+' | '-' | '.')) {
        return Value::String(text.to_owned());
    }
    if let Some([year, month, day]) = date(text).filter(|_| dialect == Dialect::Stack29) {
        return format!("{year:04}-{month:02}-{day:02} 00:00:00 +0000 UTC").into();
    }
    let number = match dialect {
        Dialect::Python if text.contains(':') => base_60(text),
        // PyYAML takes an exponent only behind a point
        Dialect::Python if text.contains(['e', 'E']) && !text.contains(['.', 'x']) => None,
        _ => number(text),
    };
    number.map_or_else(|| Value::String(text.to_owned()), Value::Number)
}

/// The year, month and day of `2024-1-31`, which yaml.v3 reads as an instant.
pub(super) fn date(text: &str) -> Option<[u32; 3]> {
    let parts: Vec<&str> = text.splitn(3, '-').collect();
    let [year, month, day] = parts.as_slice() else { return None };
    if year.len() != 4 || month.len() > 2 || day.len() > 2 || text.contains('+') {
        return None;
    }
    let [year, month, day]: [u32; 3] = [year.parse().ok()?, month.parse().ok()?, day.parse().ok()?];
    let leap = year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
    let days = match month {
        2 => 28 + u32::from(leap),
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    };
    ((1..=12).contains(&month) && (1..=days).contains(&day)).then_some([year, month, day])
}

/// `22:22` is 1342 to PyYAML, which is why ports are quoted.
fn base_60(text: &str) -> Option<Number> {
    let mut parts = text.split(':');
    let first = parts.next().filter(|first| !first.starts_with('0'))?.parse::<u64>().ok()?;
    let sum = parts.try_fold(first, |sum, part| {
        let digit = part.parse::<u64>().ok().filter(|digit| *digit < 60 && part.len() <= 2)?;
        sum.checked_mul(60)?.checked_add(digit)
    });
    sum.map(Number::from)
}

/// A number as YAML 1.1 writes it.
fn number(text: &str) -> Option<Number> {
    let digits: String = text.chars().filter(|c| *c != '_').collect();
    if !text.starts_with('.') {
        let (sign, bare) = match digits.strip_prefix('-') {
            Some(bare) => ("-", bare),
            None => ("", digits.strip_prefix('+').unwrap_or(&digits)),
        };
        let lower = bare.to_ascii_lowercase();
        let (radix, bare) = match lower.get(..2) {
            Some("0x") => (16, lower.get(2..)),
            Some("0o") => (8, lower.get(2..)),
            Some("0b") => (2, lower.get(2..)),
            _ if lower.starts_with('0') && lower.len() > 1 => (8, lower.get(1..)),
            _ => (10, Some(lower.as_str())),
        };
        let bare = bare.filter(|bare| !bare.starts_with(['+', '-'])).unwrap_or("");
        if let Ok(number) = i64::from_str_radix(&format!("{sign}{bare}"), radix) {
            return Some(number.into());
        }
        if let (true, Ok(number)) = (sign.is_empty(), u64::from_str_radix(bare, radix)) {
            return Some(number.into());
        }
    }
    let float = |c: char| c.is_ascii_digit() || matches!(c, '.' | 'e' | 'E' | '+' | '-');
    if !digits.chars().all(float) || !digits.contains(|c: char| c.is_ascii_digit()) {
        return None;
    }
    Number::from_f64(::template::float(&digits)?)
}

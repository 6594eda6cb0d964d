//! JSON values as `jq` reads, prints and orders them.

use serde_json::{Map, Value};
use std::cmp::Ordering;

/// How values are printed.
#[derive(Default)]
pub(super) struct Style {
    /// One level of it; empty: all on one line.
    pub(super) indent: String,
    pub(super) sorted: bool,
}

/// Reads values and notes the line of each. Returns a value's beginning whose end may still come,
/// and why the text is no JSON. `line` counts the lines that were used up.
pub(super) fn many<'a>(
    text: &'a str,
    at_end: bool,
    line: &mut u64,
    values: &mut Vec<(Value, u64)>,
) -> (&'a str, Option<String>) {
    let mut stream = serde_json::Deserializer::from_str(text).into_iter();
    let (first, mut from) = (*line, 0);
    while let Some(read) = stream.next() {
        let value = match read {
            Ok(value) => value,
            Err(error) if error.is_eof() && !at_end => break,
            Err(error) => return ("", Some(damage(text, &error, first))),
        };
        let to = stream.byte_offset();
        *line += text.get(from..to).unwrap_or_default().matches('\n').count() as u64;
        from = to;
        // jq has read a line to its end when it runs the filter
        let ended = text.ends_with('\n') || text.as_bytes().get(to) == Some(&b'\n');
        values.push((value, *line + u64::from(ended)));
    }
    let rest = text.get(from..).unwrap_or_default();
    let open = rest.trim_start();
    *line += (rest.matches('\n').count() - open.matches('\n').count()) as u64;
    (open, None)
}

/// jq's words for the usual damage, a bare word or an early end; serde's for any other.
fn damage(text: &str, error: &serde_json::Error, lines_before: u64) -> String {
    let is_edge = |byte: &u8| byte.is_ascii_whitespace() || b"[]{}:,\"".contains(byte);
    let before: usize =
        text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
    let at = (before + error.column()).saturating_sub(1).min(text.len());
    let (head, tail) = text.as_bytes().split_at(at);
    let start = head.iter().rposition(is_edge).map_or(0, |edge| edge + 1);
    let end = tail.iter().position(is_edge).map(|edge| at + edge);
    let word = text.get(start..end.unwrap_or(text.len())).unwrap_or_default();
    let (what, end) = match word.chars().next() {
        Some('t' | 'f' | 'n') => ("Invalid literal", end),
        _ if error.is_eof() => ("Unfinished JSON term", None),
        Some(_) if word.parse::<f64>().is_err() => ("Invalid numeric literal", end),
        _ => return error.to_string(),
    };
    let read = text.get(..end.map_or(text.len(), |end| end + 1)).unwrap_or(text);
    let line = lines_before + 1 + read.matches('\n').count() as u64;
    let column = read.rsplit('\n').next().map_or(0, str::len);
    let eof = if end.is_none() { " at EOF" } else { "" };
    format!("{what}{eof} at line {line}, column {column}")
}

/// The one value of a text.
pub(super) fn one(text: &str) -> Result<Value, String> {
    let mut values = Vec::new();
    let why = many(text, true, &mut 0, &mut values).1;
    match (values.pop(), why) {
        (Some((value, _)), None) if values.is_empty() => Ok(value),
        (_, why) => {
            let why = why.as_deref().unwrap_or("Expected one JSON value");
            Err(format!("{why} (while parsing '{text}')"))
        }
    }
}

pub(super) fn show(value: &Value, style: &Style) -> String {
    let mut out = String::new();
    write(&mut out, value, style, 0);
    out
}

/// `tostring`: a string as it is, anything else on one line.
pub(super) fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| show(value, &Style::default()), str::to_owned)
}

fn write(out: &mut String, value: &Value, style: &Style, depth: usize) {
    let (members, close): (Vec<_>, _) = match value {
        Value::Array(items) if !items.is_empty() => {
            out.push('[');
            (items.iter().map(|item| (None, item)).collect(), ']')
        }
        Value::Object(map) if !map.is_empty() => {
            out.push('{');
            let keys = if style.sorted { keys(map) } else { map.keys().collect() };
            (keys.into_iter().filter_map(|key| Some((Some(key), map.get(key)?))).collect(), '}')
        }
        Value::Number(number) => return out.push_str(&digits(number.as_f64().unwrap_or(0.0))),
        other => return out.push_str(&other.to_string()),
    };
    let wide = !style.indent.is_empty();
    let new_line = |out: &mut String, depth| {
        out.extend(wide.then_some('\n'));
        out.push_str(&style.indent.repeat(depth));
    };
    for (k, (key, member)) in members.into_iter().enumerate() {
        out.extend((k > 0).then_some(','));
        new_line(out, depth + 1);
        if let Some(key) = key {
            out.push_str(&Value::from(key.as_str()).to_string());
            out.push_str(if wide { ": " } else { ":" });
        }
        write(out, member, style, depth + 1);
    }
    new_line(out, depth);
    out.push(close);
}

/// The shortest digits of a number, with an exponent if it is very large or small.
fn digits(number: f64) -> String {
    let scientific = format!("{number:e}");
    let (front, power) = scientific.split_once('e').unwrap_or_default();
    let power: i64 = power.parse().unwrap_or(0);
    let figures = front.bytes().filter(u8::is_ascii_digit).count() as i64;
    if (-4..figures + 15).contains(&power) {
        number.to_string()
    } else {
        format!("{front}e{power:+03}")
    }
}

pub(super) fn keys(map: &Map<String, Value>) -> Vec<&String> {
    let mut keys: Vec<&String> = map.keys().collect();
    keys.sort();
    keys
}

pub(super) const fn is_true(value: &Value) -> bool {
    !matches!(value, Value::Null | Value::Bool(false))
}

/// A value's type: its place in jq's order, and its name.
pub(super) const fn kind(value: &Value) -> (u8, &'static str) {
    match value {
        Value::Null => (0, "null"),
        Value::Bool(false) => (1, "boolean"),
        Value::Bool(true) => (2, "boolean"),
        Value::Number(_) => (3, "number"),
        Value::String(_) => (4, "string"),
        Value::Array(_) => (5, "array"),
        Value::Object(_) => (6, "object"),
    }
}

/// A value as error texts name it: `string ("abcdefghij...)`.
pub(super) fn named(value: &Value) -> String {
    let mut text = show(value, &Style::default());
    if text.len() > 14 {
        text = text.chars().take(11).chain("...".chars()).collect();
    }
    format!("{} ({text})", kind(value).1)
}

pub(super) fn order(a: &Value, b: &Value) -> Ordering {
    match (a, b) {
        (Value::Number(a), Value::Number(b)) => {
            a.as_f64().partial_cmp(&b.as_f64()).unwrap_or(Ordering::Equal)
        }
        (Value::String(a), Value::String(b)) => a.cmp(b),
        (Value::Array(a), Value::Array(b)) => {
            let differs = a.iter().zip(b).map(|(a, b)| order(a, b)).find(|by| by.is_ne());
            differs.unwrap_or(a.len().cmp(&b.len()))
        }
        (Value::Object(x), Value::Object(y)) => keys(x).cmp(&keys(y)).then_with(|| {
            let mut all = keys(x).into_iter().map(|key| order(&a[key], &b[key]));
            all.find(|by| by.is_ne()).unwrap_or(Ordering::Equal)
        }),
        _ => kind(a).0.cmp(&kind(b).0),
    }
}

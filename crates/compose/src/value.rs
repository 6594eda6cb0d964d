//! The entries of a loaded file, and values as Go and Python print them.

use crate::Dict;
use api::Labels;
use serde_json::{Number, Value};

/// The text under a key; empty if there is none.
#[must_use]
pub fn text<'a>(map: &'a Dict, key: &str) -> &'a str {
    map.get(key).and_then(Value::as_str).unwrap_or("")
}

/// Whether a key is set to true.
#[must_use]
pub fn flag(map: &Dict, key: &str) -> bool {
    map.get(key) == Some(&Value::Bool(true))
}

/// The mapping under a key.
#[must_use]
pub fn sub<'a>(map: &'a Dict, key: &str) -> Option<&'a Dict> {
    map.get(key)?.as_object()
}

/// The items of the list under a key.
pub fn items<'a>(map: &'a Dict, key: &str) -> impl Iterator<Item = &'a Value> {
    map.get(key).and_then(Value::as_array).into_iter().flatten()
}

/// The mappings in the list under a key.
pub fn maps<'a>(map: &'a Dict, key: &str) -> impl Iterator<Item = &'a Dict> {
    items(map, key).filter_map(Value::as_object)
}

/// The texts in the list under a key.
#[must_use]
pub fn words(map: &Dict, key: &str) -> Vec<String> {
    items(map, key).filter_map(Value::as_str).map(str::to_owned).collect()
}

/// The whole number under a key.
#[must_use]
pub fn number(map: &Dict, key: &str) -> Option<i64> {
    map.get(key).and_then(Value::as_i64)
}

/// The mapping under a key, as labels.
#[must_use]
pub fn labels(map: &Dict, key: &str) -> Labels {
    let entries = sub(map, key).into_iter().flatten();
    entries.map(|(name, value)| (name.clone(), value.as_str().unwrap_or("").to_owned())).collect()
}

/// An object's own name, else its name in the file with the stack's before it.
#[must_use]
pub fn scoped(stack: &str, name: &str, object: Option<&Value>) -> String {
    match object.and_then(Value::as_object).map_or("", |object| text(object, "name")) {
        "" => format!("{stack}_{name}"),
        own => own.to_owned(),
    }
}

/// The mappings in a mapping, by name.
pub fn entries<'a>(map: &'a Dict, key: &str) -> impl Iterator<Item = (&'a String, &'a Dict)> {
    sub(map, key).into_iter().flatten().filter_map(|(name, value)| Some((name, value.as_object()?)))
}

/// A scalar as a word.
#[must_use]
pub fn word(value: &Value) -> String {
    if value.is_null() { String::new() } else { go_text(value) }
}

/// Whether a value counts as not given.
#[must_use]
pub fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null | Value::Bool(false) => true,
        Value::Bool(true) => false,
        Value::Number(number) => number.as_f64() == Some(0.0),
        Value::String(text) => text.is_empty(),
        Value::Array(list) => list.is_empty(),
        Value::Object(map) => map.is_empty(),
    }
}

/// A value as Go prints it.
#[must_use]
pub fn go_text(value: &Value) -> String {
    match value {
        Value::Null => "<nil>".to_owned(),
        Value::Bool(value) => value.to_string(),
        Value::Number(number) => go_number(number),
        Value::String(text) => text.clone(),
        Value::Array(list) => {
            let items: Vec<String> = list.iter().map(go_text).collect();
            format!("[{}]", items.join(" "))
        }
        Value::Object(map) => {
            let mut items: Vec<String> =
                map.iter().map(|(key, value)| format!("{key}:{}", go_text(value))).collect();
            items.sort();
            format!("map[{}]", items.join(" "))
        }
    }
}

/// A number as Go prints it: floats without needless zeros, large and tiny ones with an exponent.
pub(crate) fn go_number(number: &Number) -> String {
    let Some(float) = number.as_f64().filter(|_| number.is_f64()) else {
        return number.to_string();
    };
    let short = format!("{float:e}");
    let Some((digits, exponent)) = short.split_once('e') else { return short };
    match exponent.parse::<i32>() {
        Ok(-4..=5) => float.to_string(),
        Ok(exponent) => {
            let sign = if exponent < 0 { '-' } else { '+' };
            format!("{digits}e{sign}{:02}", exponent.unsigned_abs())
        }
        Err(_) => short,
    }
}

/// A value as Python writes it: with `"` as JSON, with `'` as Python's own.
#[must_use]
pub fn python(value: &Value, quote: char) -> String {
    let own = quote == '\'';
    match value {
        Value::Null if own => "None".to_owned(),
        Value::Bool(truth) if own => (if *truth { "True" } else { "False" }).to_owned(),
        Value::String(text) if own => format!("'{text}'"),
        Value::Array(list) => {
            let items: Vec<String> = list.iter().map(|item| python(item, quote)).collect();
            format!("[{}]", items.join(", "))
        }
        Value::Object(map) => {
            let entry = |(key, value)| format!("{quote}{key}{quote}: {}", python(value, quote));
            format!("{{{}}}", map.iter().map(entry).collect::<Vec<_>>().join(", "))
        }
        other => other.to_string(),
    }
}

//! The entries of a loaded file, and values as Python prints them.

use crate::Dict;
use api::Labels;
use serde_json::Value;
pub use yaml::go::{go_text, word};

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

//! The values that a template computes with.

use crate::types::{self, Type};
use serde_json::Value;

/// A value with its type in Go.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Val {
    pub(crate) json: Value,
    pub(crate) of: Type,
}

impl Val {
    pub(crate) fn new(json: impl Into<Value>) -> Self {
        Self { json: json.into(), of: Type::Unknown }
    }

    pub(crate) fn dot(&self) -> Dot<'_> {
        Dot { json: &self.json, of: self.of }
    }

    /// Go's `%v`.
    pub(crate) fn show(&self) -> String {
        types::show(&self.json, self.of, false)
    }

    pub(crate) fn type_name(&self) -> String {
        if self.of == Type::Unknown { kind_word(&self.json).to_owned() } else { self.of.name() }
    }
}

/// The same, borrowed: the data may be large.
#[derive(Clone, Copy)]
pub(crate) struct Dot<'d> {
    pub(crate) json: &'d Value,
    pub(crate) of: Type,
}

/// Go's truth: not zero, not empty; a structure always.
pub(crate) fn truth(value: &Val) -> bool {
    match &value.json {
        Value::Null => false,
        _ if value.of.is_struct() => true,
        Value::Bool(b) => *b,
        Value::Number(n) => n.as_f64() != Some(0.0),
        Value::String(s) => !s.is_empty(),
        Value::Array(a) => !a.is_empty(),
        Value::Object(o) => !o.is_empty(),
    }
}

pub(crate) fn kind_word(value: &Value) -> &'static str {
    match value {
        Value::Null => "<nil>",
        Value::Bool(_) => "bool",
        Value::Number(n) if n.is_f64() => "float64",
        Value::Number(_) => "int",
        Value::String(_) => "string",
        Value::Array(_) => "[]interface {}",
        Value::Object(_) => "map[string]interface {}",
    }
}

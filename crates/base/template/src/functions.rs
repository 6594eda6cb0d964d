//! The functions of a template: Go's own, those of docker's client, and SwarmKit's.

use crate::eval::{MAX_BYTES, TOO_LARGE};
use crate::printf::{print, printf, println};
use crate::types::{self, Type};
use crate::value::{Val, truth};
use crate::{Data, Kind};
use serde_json::Value;
use std::cmp::Ordering;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Function {
    And,
    Or,
    Not,
    Eq,
    Ne,
    Lt,
    Le,
    Gt,
    Ge,
    Len,
    Index,
    Slice,
    Call,
    Print,
    Printf,
    Println,
    Html,
    Js,
    UrlQuery,
    Json,
    Split,
    /// Client 20.10 joins a list of texts.
    JoinList,
    /// Client 29 joins any list, and the values of a map.
    JoinElements,
    /// SwarmKit joins its arguments, of which the first is the separator.
    JoinArguments,
    Title,
    Lower,
    Upper,
    Pad,
    Truncate,
    Env,
    Secret,
    Config,
}

/// Functions by their names.
pub(crate) type Table = &'static [(&'static str, Function)];

const GO: Table = &[
    ("and", Function::And),
    ("or", Function::Or),
    ("not", Function::Not),
    ("eq", Function::Eq),
    ("ne", Function::Ne),
    ("lt", Function::Lt),
    ("le", Function::Le),
    ("gt", Function::Gt),
    ("ge", Function::Ge),
    ("len", Function::Len),
    ("index", Function::Index),
    ("slice", Function::Slice),
    ("call", Function::Call),
    ("print", Function::Print),
    ("printf", Function::Printf),
    ("println", Function::Println),
    ("html", Function::Html),
    ("js", Function::Js),
    ("urlquery", Function::UrlQuery),
];
const CLIENT: Table = &[
    ("json", Function::Json),
    ("split", Function::Split),
    ("title", Function::Title),
    ("lower", Function::Lower),
    ("upper", Function::Upper),
    ("pad", Function::Pad),
    ("truncate", Function::Truncate),
];
const SWARMKIT: Table = &[("join", Function::JoinArguments)];
const GETTERS: Table =
    &[("env", Function::Env), ("secret", Function::Secret), ("config", Function::Config)];

pub(crate) const OF_CLIENT_20_10: &[Table] = &[GO, CLIENT, &[("join", Function::JoinList)]];
pub(crate) const OF_CLIENT_29: &[Table] = &[GO, CLIENT, &[("join", Function::JoinElements)]];
pub(crate) const OF_SPEC: &[Table] = &[GO, SWARMKIT];
pub(crate) const OF_PAYLOAD: &[Table] = &[GO, SWARMKIT, GETTERS];

#[derive(Clone, Copy)]
pub(crate) enum Parameter {
    Any,
    Text,
    Integer,
    List,
}

impl Parameter {
    pub(crate) fn takes(self, value: &Val) -> bool {
        match self {
            Self::Any => true,
            Self::Text => value.json.is_string(),
            Self::Integer => value.json.is_i64(),
            Self::List => value.json.is_array() || value.of.is_list(),
        }
    }

    pub(crate) fn type_name(self) -> &'static str {
        match self {
            Self::Any => "interface {}",
            Self::Text => "string",
            Self::Integer => "int",
            Self::List => "[]string",
        }
    }
}

pub(crate) struct Signature {
    pub(crate) parameters: &'static [Parameter],
    /// Any number of further arguments may follow.
    pub(crate) is_variadic: bool,
}

impl Signature {
    fn exactly(parameters: &'static [Parameter]) -> Self {
        Self { parameters, is_variadic: false }
    }

    fn at_least(parameters: &'static [Parameter]) -> Self {
        Self { parameters, is_variadic: true }
    }
}

impl Function {
    pub(crate) fn named(name: &str, tables: &[Table]) -> Option<Self> {
        let (_, function) = tables.iter().copied().flatten().find(|(known, _)| *known == name)?;
        Some(*function)
    }

    pub(crate) fn signature(self) -> Signature {
        use Parameter::{Any, Integer, List, Text};
        match self {
            Self::Print | Self::Println | Self::Html | Self::Js | Self::UrlQuery => {
                Signature::at_least(&[])
            }
            Self::And | Self::Or | Self::Eq | Self::Index | Self::Slice | Self::Call => {
                Signature::at_least(&[Any])
            }
            Self::Printf | Self::JoinArguments => Signature::at_least(&[Text]),
            Self::Not | Self::Len | Self::Json => Signature::exactly(&[Any]),
            Self::Ne | Self::Lt | Self::Le | Self::Gt | Self::Ge => Signature::exactly(&[Any, Any]),
            Self::Title | Self::Lower | Self::Upper | Self::Env | Self::Secret | Self::Config => {
                Signature::exactly(&[Text])
            }
            Self::Split => Signature::exactly(&[Text, Text]),
            Self::JoinList => Signature::exactly(&[List, Text]),
            Self::JoinElements => Signature::exactly(&[Any, Text]),
            Self::Pad => Signature::exactly(&[Text, Integer, Integer]),
            Self::Truncate => Signature::exactly(&[Text, Integer]),
        }
    }

    fn leaves_headings_alone(self) -> bool {
        use Function::{JoinElements, JoinList, Json, Lower, Split, Title, Truncate, Upper};
        matches!(self, Json | Split | JoinList | JoinElements | Title | Lower | Upper | Truncate)
    }
}

/// A function with arguments that fit its signature.
pub(crate) struct Call<'a> {
    pub(crate) function: Function,
    pub(crate) args: &'a [Val],
    pub(crate) data: &'a Data<'a>,
}

impl Call<'_> {
    pub(crate) fn result(&self) -> Result<Val, String> {
        let nothing = Val::default();
        let (first, rest) = self.args.split_first().unwrap_or((&nothing, &[]));
        let last = rest.last().unwrap_or(first);
        if self.data.kind == Kind::Headers && self.function.leaves_headings_alone() {
            return Ok(first.clone());
        }
        Ok(match self.function {
            Function::And | Function::Or => last.clone(),
            Function::Not => Val::new(!truth(first)),
            Function::Eq => Val::new(equals_any(first, rest)?),
            Function::Ne => Val::new(!equals_any(first, rest)?),
            Function::Lt => Val::new(order(first, last)?.is_lt()),
            Function::Le => Val::new(order(first, last)?.is_le()),
            Function::Gt => Val::new(order(first, last)?.is_gt()),
            Function::Ge => Val::new(order(first, last)?.is_ge()),
            Function::Len => Val::new(length(first)?),
            Function::Index => index(first, rest)?,
            Function::Slice => slice(first, rest)?,
            Function::Call => return Err(format!("non-function of type {}", first.type_name())),
            Function::Print => Val::new(print(self.args)),
            Function::Printf => Val::new(printf(&first.show(), rest)?),
            Function::Println => Val::new(println(self.args)),
            Function::Html | Function::Js | Function::UrlQuery => {
                Val::new(escaped(self.function, &print(self.args)))
            }
            Function::Json => Val::new(self.json(first)),
            Function::Split => split(&first.show(), &last.show()),
            Function::JoinList | Function::JoinElements => join(&elements(first)?, &last.show())?,
            Function::JoinArguments => {
                join(&Vec::from_iter(rest.iter().map(Val::show)), &first.show())?
            }
            Function::Title => Val::new(title(&first.show())),
            Function::Lower => Val::new(first.show().to_lowercase()),
            Function::Upper => Val::new(first.show().to_uppercase()),
            Function::Pad => Val::new(pad(first.show(), self.integer(1), self.integer(2))?),
            Function::Truncate => Val::new(truncate(&first.show(), self.integer(1))?),
            Function::Env => self.target("env", &first.show()).unwrap_or_else(|_| Val::new("")),
            Function::Secret => self.target("secret", &first.show())?,
            Function::Config => self.target("config", &first.show())?,
        })
    }

    fn integer(&self, at: usize) -> i64 {
        self.args.get(at).and_then(|value| value.json.as_i64()).unwrap_or(0)
    }

    fn target(&self, kind: &str, name: &str) -> Result<Val, String> {
        let found = self.data.root.get(kind).and_then(|all| all.get(name));
        found.cloned().map(Val::new).ok_or_else(|| format!("{kind} target {name} not found"))
    }

    fn json(&self, value: &Val) -> String {
        match (self.data.kind, &value.json) {
            (Kind::Row(_), Value::Object(map)) if value.json == *self.data.root => {
                let mut shown = map.clone();
                shown.shift_remove("Label");
                json_html(&Value::Object(shown))
            }
            (_, Value::Number(_)) => types::show(&value.json, Type::Unknown, false),
            (_, json) => json.to_string(),
        }
    }
}

/// JSON with `<`, `>` and `&` escaped, as `json.Marshal` does.
fn json_html(value: &Value) -> String {
    value.to_string().replace('<', "\\u003c").replace('>', "\\u003e").replace('&', "\\u0026")
}

fn length(value: &Val) -> Result<usize, String> {
    match &value.json {
        Value::Array(items) => Ok(items.len()),
        Value::Object(map) if !value.of.is_struct() => Ok(map.len()),
        Value::String(text) if value.of == Type::Bytes => Ok(types::unbase64(text).len()),
        Value::String(text) => Ok(text.len()),
        Value::Null => Ok(0),
        Value::Object(_) | Value::Bool(_) | Value::Number(_) => {
            Err(format!("len of type {}", value.type_name()))
        }
    }
}

fn index(of: &Val, keys: &[Val]) -> Result<Val, String> {
    let mut value = of.clone();
    for key in keys {
        let place = |kind: &str, length: usize| match (key.json.as_i64(), &key.json) {
            (Some(at), _) => match usize::try_from(at) {
                Ok(at) if at < length => Ok(at),
                // Go looks for the end, and reflect for the place
                Ok(at) if at == length => Err(format!("reflect: {kind} index out of range")),
                Ok(_) | Err(_) => Err(format!("index out of range: {at}")),
            },
            (None, Value::Null) => Err("cannot index slice/array with nil".to_owned()),
            (None, _) => Err(format!("cannot index slice/array with type {}", key.type_name())),
        };
        let of = value.of.element();
        let json = match (&value.json, &key.json) {
            (Value::Object(_), Value::String(_)) if value.of.is_by_port() => {
                return Err("value has type string; should be nat.Port".to_owned());
            }
            (Value::Object(map), Value::String(key)) => {
                map.get(key).cloned().unwrap_or_else(|| of.zero())
            }
            (Value::Object(_), _) => {
                return Err(format!("value has type {}; should be string", key.type_name()));
            }
            (Value::Array(items), _) => {
                items.get(place("slice", items.len())?).cloned().unwrap_or_default()
            }
            (Value::String(text), _) => text
                .as_bytes()
                .get(place("string", text.len())?)
                .copied()
                .map_or(Value::Null, Value::from),
            (Value::Null, _) if value.of.is_map() => of.zero(),
            (Value::Null, _) if value.of.is_list() => place("slice", 0)?.into(),
            (Value::Null, _) => return Err("index of untyped nil".to_owned()),
            _ => return Err(format!("can't index item of type {}", value.type_name())),
        };
        value = Val { json, of };
    }
    Ok(value)
}

fn slice(value: &Val, indexes: &[Val]) -> Result<Val, String> {
    if indexes.len() > 3 {
        return Err(format!("too many slice indexes: {}", indexes.len()));
    }
    let json = match &value.json {
        Value::Array(items) => part(items, indexes)?.into(),
        Value::Null if value.of.is_list() => part::<Value>(&[], indexes)?.into(),
        Value::String(text) if value.of == Type::Bytes => {
            types::base64(part(&types::unbase64(text), indexes)?).into()
        }
        Value::String(_) if indexes.len() == 3 => {
            return Err("cannot 3-index slice a string".into());
        }
        Value::String(text) if value.of.behind() != Type::Time => {
            String::from_utf8_lossy(part(text.as_bytes(), indexes)?).into()
        }
        Value::Null => return Err("slice of untyped nil".to_owned()),
        Value::String(_) | Value::Bool(_) | Value::Number(_) | Value::Object(_) => {
            return Err(format!("can't slice item of type {}", value.type_name()));
        }
    };
    Ok(Val { json, of: value.of })
}

/// Go's `items[low:high:max]`.
fn part<'a, T>(items: &'a [T], indexes: &[Val]) -> Result<&'a [T], String> {
    let mut bounds = [0, items.len(), items.len()];
    for (bound, index) in bounds.iter_mut().zip(indexes) {
        let Some(at) = index.json.as_i64() else {
            return Err(format!("cannot index slice/array with type {}", index.type_name()));
        };
        let inside = usize::try_from(at).ok().filter(|at| *at <= items.len());
        *bound = inside.ok_or_else(|| format!("index out of range: {at}"))?;
    }
    let [low, high, max] = bounds;
    if high > max {
        return Err(format!("invalid slice index: {high} > {max}"));
    }
    items.get(low..high).ok_or_else(|| format!("invalid slice index: {low} > {high}"))
}

const INCOMPATIBLE: &str = "incompatible types for comparison";

fn equals_any(value: &Val, others: &[Val]) -> Result<bool, String> {
    if others.is_empty() {
        return Err("missing argument for comparison".to_owned());
    }
    for other in others {
        if !comparable(value, other) {
            return Err(INCOMPATIBLE.to_owned());
        }
        if is_collection(value) && is_collection(other) {
            return Err(format!("non-comparable type {}: {}", other.show(), other.type_name()));
        }
        if value.json == other.json {
            return Ok(true);
        }
    }
    Ok(false)
}

fn is_collection(value: &Val) -> bool {
    value.json.is_array() || value.json.is_object() && !value.of.is_struct()
}

fn order(left: &Val, right: &Val) -> Result<Ordering, String> {
    if !comparable(left, right) {
        return Err(INCOMPATIBLE.to_owned());
    }
    if !left.json.is_number() && !left.json.is_string() {
        return Err("invalid type for comparison".to_owned());
    }
    Ok(compare(&left.json, &right.json))
}

/// Go compares no pointers with what they point to, and no texts with numbers.
fn comparable(a: &Val, b: &Val) -> bool {
    let same = std::mem::discriminant(&a.json) == std::mem::discriminant(&b.json)
        && a.json.is_f64() == b.json.is_f64();
    a.json.is_null() || b.json.is_null() || same && a.of.is_pointer() == b.of.is_pointer()
}

fn compare(a: &Value, b: &Value) -> Ordering {
    if let (true, Some(a), Some(b)) = (a.is_f64(), a.as_f64(), b.as_f64()) {
        return a.total_cmp(&b);
    }
    match (a.as_i64(), b.as_i64()) {
        (Some(a), Some(b)) => a.cmp(&b),
        _ => a.as_str().cmp(&b.as_str()),
    }
}

fn split(text: &str, separator: &str) -> Val {
    let json = match separator {
        "" => text.chars().map(String::from).collect(),
        _ => text.split(separator).collect(),
    };
    Val { json, of: Type::List(&Type::Str) }
}

/// The printed elements of a list, or the printed and sorted values of a map.
fn elements(value: &Val) -> Result<Vec<String>, String> {
    let show = |item| types::show(item, value.of.element(), false);
    match &value.json {
        Value::Null => Ok(Vec::new()),
        Value::Array(items) => Ok(items.iter().map(show).collect()),
        Value::Object(map) if !value.of.is_struct() => {
            let mut values = Vec::from_iter(map.values().map(show));
            values.sort();
            Ok(values)
        }
        Value::Object(_) | Value::Bool(_) | Value::Number(_) | Value::String(_) => {
            Err(format!("expected slice, got {}", value.type_name()))
        }
    }
}

fn join(parts: &[String], separator: &str) -> Result<Val, String> {
    if parts.len().saturating_mul(separator.len()) > MAX_BYTES {
        return Err(TOO_LARGE.to_owned());
    }
    Ok(Val::new(parts.join(separator)))
}

fn pad(text: String, left: i64, right: i64) -> Result<String, String> {
    if text.is_empty() {
        return Ok(text);
    }
    Ok([blanks(left)?, text, blanks(right)?].concat())
}

fn blanks(count: i64) -> Result<String, String> {
    if count < 0 {
        return Err("strings: negative Repeat count".to_owned());
    }
    let count = usize::try_from(count).ok().filter(|count| *count <= MAX_BYTES);
    Ok(" ".repeat(count.ok_or(TOO_LARGE)?))
}

/// Docker counts bytes here, so it may cut a letter in two.
fn truncate(text: &str, length: i64) -> Result<String, String> {
    if length < 0 {
        return Err(format!("runtime error: slice bounds out of range [:{length}]"));
    }
    let kept = usize::try_from(length).ok().and_then(|length| text.as_bytes().get(..length));
    Ok(String::from_utf8_lossy(kept.unwrap_or(text.as_bytes())).into_owned())
}

/// What the functions for pages and addresses make of a text.
fn escaped(function: Function, text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        let code = u32::from(c);
        match (function, c) {
            (Function::Html, '"' | '\'' | '&' | '<' | '>') => {
                let name = match c {
                    '&' => "amp",
                    '<' => "lt",
                    '>' => "gt",
                    '"' => "#34",
                    _ => "#39",
                };
                out += &format!("&{name};");
            }
            (Function::Js, '\'' | '"' | '\\') => out.extend(['\\', c]),
            (Function::Js, '<' | '>' | '&' | '=') => out += &format!("\\u{code:04X}"),
            (Function::Js, c) if c.is_control() => out += &format!("\\u{code:04X}"),
            (Function::UrlQuery, ' ') => out.push('+'),
            (Function::UrlQuery, c) if !c.is_ascii_alphanumeric() && !"-_.~".contains(c) => {
                let mut bytes = [0; 4];
                let bytes = c.encode_utf8(&mut bytes).bytes();
                out.extend(bytes.map(|byte| format!("%{byte:02X}")));
            }
            _ => out.push(c),
        }
    }
    out
}

/// Go's `strings.Title`: every word's first letter upper.
fn title(text: &str) -> String {
    let mut out = String::new();
    let mut start = true;
    for c in text.chars() {
        if start {
            out.extend(c.to_uppercase())
        } else {
            out.push(c)
        }
        start = !(c.is_alphanumeric() || c == '_');
    }
    out
}

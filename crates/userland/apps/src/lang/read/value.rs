//! What the reader knows about a piece of source.

use super::Language::{self, Go, Node, Php, Python, Ruby, Sharp};
use serde_json::Value as Json;

/// Lists and maps within each other.
const DEEPEST: usize = 16;

/// Arguments of a call, or entries of a map. One that has only a place has an empty name.
pub(super) type Entries = Vec<(String, Value)>;

#[derive(Clone, PartialEq)]
pub(in super::super) enum Value {
    /// Only running the program would tell.
    Unknown,
    /// `None`, `null`, `undefined`.
    Nothing,
    Truth(bool),
    Number(i64),
    /// A number with a point, as written. Nothing is computed with it.
    Decimal(String),
    Text(String),
    List(Vec<Value>),
    Map(Entries),
    /// The places of its parameters and of its body, and the scope around it.
    Function(usize, usize, usize),
    /// Something of a library: the names that led to it (`redis.Redis`), and the arguments given
    /// on the way.
    Thing(String, Entries),
}

pub(super) fn text(text: &str) -> Value {
    Value::Text(text.to_owned())
}

pub(super) fn thing(path: &str) -> Value {
    Value::Thing(path.to_owned(), Vec::new())
}

pub(super) fn placed(values: &[Value]) -> Entries {
    values.iter().map(|value| (String::new(), value.clone())).collect()
}

pub(super) fn texts(pairs: &[(String, String)]) -> Value {
    Value::Map(pairs.iter().map(|(name, value)| (name.clone(), text(value))).collect())
}

/// The entry of that name.
pub(super) fn named<'a>(entries: &'a [(String, Value)], name: &str) -> Option<&'a Value> {
    entries.iter().rev().find(|(own, _)| own == name).map(|(_, value)| value)
}

/// The argument at that place among those without a name.
pub(super) fn nth(entries: &[(String, Value)], place: usize) -> Option<&Value> {
    entries.iter().filter(|(name, _)| name.is_empty()).nth(place).map(|(_, value)| value)
}

impl Value {
    pub(super) fn as_text(&self) -> Option<&str> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }

    /// A number, or a text that is one.
    pub(super) fn number(&self) -> Option<i64> {
        if let Self::Number(number) = self {
            Some(*number)
        } else {
            self.as_text()?.trim().parse().ok()
        }
    }

    pub(super) const fn is_function(&self) -> bool {
        matches!(self, Self::Function(..))
    }

    pub(super) const fn is_known(&self) -> bool {
        !matches!(self, Self::Unknown | Self::Thing(..))
    }

    pub(super) fn truth(&self, language: Language) -> Option<bool> {
        Some(match self {
            Self::Unknown | Self::Thing(..) | Self::Decimal(_) => return None,
            Self::Nothing => false,
            Self::Truth(truth) => *truth,
            Self::Number(number) => *number != 0 || language == Ruby,
            Self::Text(text) => !text.is_empty() || language == Ruby,
            Self::List(list) => !list.is_empty() || language == Node,
            Self::Map(map) => !map.is_empty() || language == Node,
            Self::Function(..) => true,
        })
    }

    /// What a copy costs, in bytes. A value that is nested too deeply costs more than anyone has.
    pub(super) fn weight(&self, depth: usize) -> usize {
        let of = |sum: usize, value: &Self| sum.saturating_add(value.weight(depth + 1));
        let entries = |entries: &Entries, own: usize| {
            entries.iter().fold(own, |sum, (name, value)| of(sum.saturating_add(name.len()), value))
        };
        match self {
            _ if depth > DEEPEST => usize::MAX,
            Self::Text(text) | Self::Decimal(text) => 32 + text.len(),
            Self::List(list) => list.iter().fold(32, of),
            Self::Map(map) => entries(map, 32),
            Self::Thing(path, held) => entries(held, 32 + path.len()),
            Self::Unknown
            | Self::Nothing
            | Self::Truth(_)
            | Self::Number(_)
            | Self::Function(..) => 32,
        }
    }

    /// As the language prints it. Each has its own way with lists and maps: these are not known.
    pub(super) fn show(&self, language: Language) -> Option<String> {
        let word = match (self, language) {
            (Self::Text(text) | Self::Decimal(text), _) => text,
            (Self::Number(number), _) => return Some(number.to_string()),
            (Self::Nothing, Python) => "None",
            (Self::Nothing, Node) => "undefined",
            (Self::Nothing, Go) => "<nil>",
            (Self::Nothing, Php | Ruby | Sharp) | (Self::Truth(false), Php) => "",
            (Self::Nothing, _) => "null",
            (Self::Truth(true), Php) => "1",
            (Self::Truth(true), Python | Sharp) => "True",
            (Self::Truth(false), Python | Sharp) => "False",
            (Self::Truth(true), _) => "true",
            (Self::Truth(false), _) => "false",
            _ => return None,
        };
        Some(word.to_owned())
    }

    /// As JSON, with `gap` behind commas and colons.
    pub(super) fn json(&self, gap: &str, sorted: bool) -> Option<String> {
        let comma = [",", gap].concat();
        Some(match self {
            Self::Text(text) => Json::from(text.as_str()).to_string(),
            Self::List(list) => {
                let items: Option<Vec<_>> = list.iter().map(|it| it.json(gap, sorted)).collect();
                format!("[{}]", items?.join(&comma))
            }
            Self::Map(map) => {
                let mut items = Vec::new();
                for (name, value) in map {
                    items.push(format!(
                        "{}:{gap}{}",
                        Json::from(&**name),
                        value.json(gap, sorted)?
                    ));
                }
                if sorted {
                    items.sort();
                }
                format!("{{{}}}", items.join(&comma))
            }
            Self::Unknown | Self::Thing(..) | Self::Function(..) => return None,
            Self::Nothing | Self::Truth(_) | Self::Number(_) | Self::Decimal(_) => {
                self.show(Language::Java)?
            }
        })
    }

    pub(super) fn parse(json: &str) -> Self {
        serde_json::from_str(json).map_or(Self::Unknown, |json| Self::from_json(&json))
    }

    fn from_json(json: &Json) -> Self {
        match json {
            Json::Null => Self::Nothing,
            Json::Bool(truth) => Self::Truth(*truth),
            Json::Number(number) => {
                number.as_i64().map_or_else(|| Self::Decimal(number.to_string()), Self::Number)
            }
            Json::String(string) => text(string),
            Json::Array(list) => Self::List(list.iter().map(Self::from_json).collect()),
            Json::Object(map) => {
                Self::Map(map.iter().map(|(key, it)| (key.clone(), Self::from_json(it))).collect())
            }
        }
    }

    /// Gives a map's entry a value. Any other value but a library's is not known afterwards.
    pub(super) fn put(&mut self, name: &str, value: Self) {
        if let Self::Map(map) | Self::Thing(_, map) = self {
            match map.iter_mut().find(|(own, _)| own == name) {
                Some(entry) => entry.1 = value,
                None => map.push((name.to_owned(), value)),
            }
        } else {
            *self = Self::Unknown;
        }
    }
}

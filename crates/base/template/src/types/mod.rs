//! What Go knows of the structures that templates look at, and JSON does not tell: the fields that
//! JSON leaves out when they are empty, their types, and how each is printed.

#[rustfmt::skip]
pub mod engine;
#[rustfmt::skip]
pub mod engine_29;
#[rustfmt::skip]
pub mod swarm;
#[rustfmt::skip]
pub mod swarm_29;

use crate::text::go_duration;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Map, Value};

/// The type that a JSON value has in Go.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Type {
    /// JSON of which nothing is known.
    #[default]
    Unknown,
    /// What a map gives for a key that it lacks.
    Missing,
    /// `string`.
    Str,
    /// `uint64`.
    Uint,
    /// `int64`.
    Int,
    /// `bool`.
    Bool,
    /// `float32`.
    Float,
    /// `fs.FileMode`.
    FileMode,
    /// `time.Duration`, which JSON has in nanoseconds.
    Duration,
    /// `time.Time`.
    Time,
    /// `[]uint8`, which JSON has in base64.
    Bytes,
    /// `netip.Addr`, which JSON has as a text.
    Addr,
    /// `netip.Prefix`, likewise.
    Prefix,
    /// A pointer.
    Pointer(&'static Self),
    /// A slice.
    List(&'static Self),
    /// A map from strings.
    Map(&'static Self),
    /// A structure.
    Struct {
        /// Its name with its package; empty for a structure without a name.
        name: &'static str,
        /// The fields that are known, in Go's order.
        fields: &'static [Field],
        /// Whether the JSON has no other fields than these.
        whole: bool,
    },
}

/// A field of a structure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Field {
    pub(crate) name: &'static str,
    /// Its name in JSON. An embedded structure has none: its fields are in the same object.
    pub key: Option<&'static str>,
    /// Its type.
    pub of: Type,
    /// Go leaves it out when it writes JSON and the field is empty. Only [`written`] asks.
    optional: bool,
}

const fn field(name: &'static str, of: Type) -> Field {
    keyed(name, name, of)
}

/// A field that JSON calls by another name than Go.
const fn keyed(name: &'static str, key: &'static str, of: Type) -> Field {
    Field { name, key: Some(key), of, optional: false }
}

const fn optional(name: &'static str, of: Type) -> Field {
    Field { optional: true, ..field(name, of) }
}

const fn embedded(name: &'static str, of: Type) -> Field {
    Field { name, key: None, of, optional: false }
}

const fn whole(name: &'static str, fields: &'static [Field]) -> Type {
    Type::Struct { name, fields, whole: true }
}

const fn unnamed(fields: &'static [Field]) -> Type {
    whole("", fields)
}

/// A structure of which only those fields are listed that JSON does not describe well enough.
const fn partial(name: &'static str, fields: &'static [Field]) -> Type {
    Type::Struct { name, fields, whole: false }
}

/// A structure of which only the name is known.
#[must_use]
pub const fn opaque(name: &'static str) -> Type {
    partial(name, &[])
}

impl Type {
    /// The known fields of a structure; none for any other type.
    #[must_use]
    pub const fn fields(self) -> &'static [Field] {
        if let Self::Struct { fields, .. } = self { fields } else { &[] }
    }

    /// A field by its name in Go; those of an embedded structure are the outer one's too.
    pub(crate) fn field(self, name: &str) -> Option<Field> {
        self.fields().iter().find_map(|field| match field.key {
            _ if field.name == name => Some(*field),
            None => field.of.field(name),
            Some(_) => None,
        })
    }

    /// Whether only JSON calls a field so, and Go otherwise.
    pub(crate) fn is_key_alone(self, name: &str) -> bool {
        self.fields().iter().any(|field| field.key == Some(name) && field.name != name)
    }

    /// What a pointer points to; any other type itself.
    #[must_use]
    pub const fn behind(self) -> Self {
        if let Self::Pointer(of) = self { *of } else { self }
    }

    /// The type of an element of a list or a map.
    #[must_use]
    pub const fn element(self) -> Self {
        if let Self::List(of) | Self::Map(of) = self.behind() {
            return *of;
        }
        if matches!(self.behind(), Self::Bytes) { Self::Uint } else { Self::Unknown }
    }

    pub(crate) const fn is_pointer(self) -> bool {
        matches!(self, Self::Pointer(_))
    }

    pub(crate) const fn is_list(self) -> bool {
        matches!(self, Self::List(_))
    }

    pub(crate) const fn is_map(self) -> bool {
        matches!(self, Self::Map(_))
    }

    /// Whether values are never empty, as a structure or a pointer.
    pub(crate) const fn is_struct(self) -> bool {
        matches!(self, Self::Pointer(_) | Self::Struct { .. })
    }

    /// Whether it is a map whose keys are `nat.Port`, which no string can index.
    pub(crate) fn is_by_port(self) -> bool {
        self == Self::Map(&Self::List(&engine::PORT_BINDING))
            || self == engine_29::PORTS
            || self == Self::Map(&engine::NAT_PORT)
    }

    /// Go's name of the type.
    pub(crate) fn name(self) -> String {
        match self {
            Self::Unknown | Self::Missing => "interface {}".to_owned(),
            Self::Str => "string".to_owned(),
            Self::Uint => "uint64".to_owned(),
            Self::Int => "int64".to_owned(),
            Self::Bool => "bool".to_owned(),
            Self::Float => "float32".to_owned(),
            Self::FileMode => "fs.FileMode".to_owned(),
            Self::Duration => "time.Duration".to_owned(),
            Self::Time => "time.Time".to_owned(),
            Self::Addr => "netip.Addr".to_owned(),
            Self::Prefix => "netip.Prefix".to_owned(),
            Self::Bytes => "[]uint8".to_owned(),
            Self::Pointer(of) => format!("*{}", of.name()),
            Self::List(of) => format!("[]{}", of.name()),
            Self::Map(of) => format!("map[string]{}", of.name()),
            Self::Struct { name: "", fields, .. } => {
                let all: Vec<String> = fields
                    .iter()
                    .map(|field| format!("{} {}", field.name, field.of.name()))
                    .collect();
                format!("struct {{ {} }}", all.join("; "))
            }
            Self::Struct { name, .. } => name.to_owned(),
        }
    }

    /// What is there when JSON leaves it out.
    pub(crate) fn zero(self) -> Value {
        match self {
            Self::Str | Self::Addr | Self::Prefix => Value::from(""),
            Self::Uint | Self::Int | Self::Duration | Self::Float | Self::FileMode => {
                Value::from(0)
            }
            Self::Bool => Value::from(false),
            Self::Time => Value::from("0001-01-01T00:00:00Z"),
            Self::Struct { .. } => Value::Object(Map::new()),
            Self::Unknown
            | Self::Missing
            | Self::Bytes
            | Self::Pointer(_)
            | Self::List(_)
            | Self::Map(_) => Value::Null,
        }
    }
}

/// An embedded structure alone.
pub(crate) fn part(value: &Value, of: Type) -> Value {
    let keys = of.fields().iter().filter_map(|field| field.key);
    let found = keys.filter_map(|key| Some((key.to_owned(), value.get(key)?.clone())));
    Value::Object(found.collect())
}

/// The JSON that Go writes after it has read `value` into this type. A whole structure has its own
/// order of fields, and loses those that it does not know.
#[must_use]
pub fn written(value: &Value, of: Type) -> Value {
    let (Value::Object(map), of) = (value, of.behind()) else { return value.clone() };
    let inner = |key: &str, value| {
        let known = of.fields().iter().find(|field| field.key == Some(key));
        (key.to_owned(), written(value, known.map_or(of.element(), |field| field.of)))
    };
    if !matches!(of, Type::Struct { whole: true, .. }) {
        return Value::Object(map.iter().map(|(key, value)| inner(key, value)).collect());
    }
    let kept = of.fields().iter().filter_map(|field| {
        let (key, value) = map.get_key_value(field.key?)?;
        (!field.optional || *value != field.of.zero()).then(|| inner(key, value))
    });
    Value::Object(kept.collect())
}

/// Go's `%v`; a pointer in something else is printed as its address.
pub(crate) fn show(value: &Value, of: Type, inside: bool) -> String {
    let all = |words: &mut dyn Iterator<Item = String>| words.collect::<Vec<_>>().join(" ");
    match (value, of) {
        (Value::Null, Type::Map(_)) => "map[]".to_owned(),
        (Value::Null, Type::List(_) | Type::Bytes) => "[]".to_owned(),
        (Value::Null, Type::Unknown | Type::Missing) if !inside => "<no value>".to_owned(),
        (Value::Null, _) => "<nil>".to_owned(),
        (_, Type::Pointer(Type::Duration | Type::Time)) => show(value, of.behind(), inside),
        (_, Type::Pointer(_)) if inside => {
            format!("0xc000{:06x}", 0x01_4000 + 8 * value.to_string().len())
        }
        (_, Type::Pointer(_)) => show(value, of.behind(), inside),
        (Value::Number(mode), Type::FileMode) => {
            let mode = mode.as_u64().unwrap_or(0);
            let letters = "rwxrwxrwx".chars().zip((0..9).rev());
            let bits = letters.map(|(letter, bit)| if mode >> bit & 1 == 1 { letter } else { '-' });
            std::iter::once('-').chain(bits).collect()
        }
        (Value::Number(ns), Type::Duration) => go_duration(ns.as_i64().unwrap_or(0)),
        (Value::String(text), Type::Time) => text.replace('T', " ").replace('Z', " +0000 UTC"),
        (Value::String(text), Type::Bytes) => {
            let mut bytes = unbase64(text).into_iter().map(|byte| byte.to_string());
            format!("[{}]", all(&mut bytes))
        }
        (Value::String(text), Type::Addr) if text.is_empty() => "invalid IP".to_owned(),
        (Value::String(text), Type::Prefix) if text.is_empty() => "invalid Prefix".to_owned(),
        (Value::String(text), _) => text.clone(),
        (Value::Number(number), _) if number.is_f64() => {
            let text = number.to_string();
            let exponent = text.find('e').filter(|at| text.get(at + 1..at + 2) != Some("-"));
            match (text.strip_suffix(".0"), exponent) {
                (Some(whole), _) => whole.to_owned(),
                (None, Some(at)) => {
                    format!("{}e+{}", &text[..at], text[at + 1..].trim_start_matches('+'))
                }
                (None, None) => text,
            }
        }
        (Value::Bool(_) | Value::Number(_), _) => value.to_string(),
        (Value::Array(items), _) => {
            format!("[{}]", all(&mut items.iter().map(|item| show(item, of.element(), true))))
        }
        (Value::Object(map), Type::Unknown | Type::Map(_)) => {
            let mut pairs: Vec<String> =
                map.iter().map(|(k, v)| format!("{k}:{}", show(v, of.element(), true))).collect();
            pairs.sort();
            format!("map[{}]", pairs.join(" "))
        }
        (Value::Object(map), Type::Struct { fields, whole, .. }) if whole || !fields.is_empty() => {
            let one = |field: &Field| match field.key.map_or(Some(value), |key| map.get(key)) {
                Some(value) => show(value, field.of, true),
                None => show(&field.of.zero(), field.of, true),
            };
            format!("{{{}}}", all(&mut fields.iter().map(one)))
        }
        (Value::Object(map), _) => {
            format!("{{{}}}", all(&mut map.values().map(|v| show(v, Type::Unknown, true))))
        }
    }
}

/// The bytes behind standard base64; none if the text is not base64.
pub(crate) fn unbase64(text: &str) -> Vec<u8> {
    STANDARD.decode(text).unwrap_or_default()
}

pub(crate) fn base64(bytes: &[u8]) -> String {
    STANDARD.encode(bytes)
}

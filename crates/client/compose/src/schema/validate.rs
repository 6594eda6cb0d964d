//! Holds a file against the schema and words the most specific mistake as Docker does.
//!
//! Docker: `cli/compose/schema` over gojsonschema. Where one of several shapes may stand, the one
//! that fits best is the one whose mistakes are told; "best" is gojsonschema's count of points.

use super::{Also, FILE, Kind, LATEST, Names, STANDALONE, Schema, latest};
use api::Release;
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// The number of a stack file's version in the schema's table, or the first mistake worth telling.
pub(crate) fn validate(
    file: &Map<String, Value>,
    version: &str,
    release: Release,
) -> Result<u8, String> {
    let Some(version) = (0..=latest(release)).find(|minor| format!("3.{minor}") == version) else {
        return Err(format!("unsupported Compose file version: {version}"));
    };
    let checks_ports = release >= Release::V29;
    Outcome { version, checks_ports, errors: Vec::new(), score: 0 }.file(file).map(|()| version)
}

/// Like [`validate`], for a version by its number in the schema's table.
pub(crate) fn against(file: &Map<String, Value>, version: u8) -> Result<(), String> {
    Outcome { version, checks_ports: false, errors: Vec::new(), score: 0 }.file(file)
}

/// The version of a stack's file. 20.10 takes the oldest that fits its words, and 29 the newest.
pub(crate) fn version(file: &Map<String, Value>, release: Release) -> String {
    match (release, file.get("version").map(crate::value::go_text).as_deref()) {
        (Release::V20_10, None) => "1.0".to_owned(),
        (Release::V20_10, Some("3")) => "3.0".to_owned(),
        (Release::V29 | Release::V29_7, None | Some("" | "3")) => format!("3.{LATEST}"),
        (_, Some(text)) => text.to_owned(),
    }
}

/// One step of the way from the file's top to a value.
struct PathStep<'a> {
    name: Name<'a>,
    up: Option<&'a Self>,
}

enum Name<'a> {
    Entry(&'a str),
    Item(usize),
}

impl PathStep<'_> {
    fn write(&self, into: &mut String) {
        if let Some(up) = self.up {
            up.write(into);
            into.push('.');
        }
        match self.name {
            Name::Entry(name) => into.push_str(name),
            Name::Item(index) => into.push_str(&index.to_string()),
        }
    }
}

struct Error {
    field: String,
    problem: Problem,
}

#[derive(PartialEq)]
enum Problem {
    Kind(&'static [Kind]),
    OneOf,
    Other(String),
}

/// The mistakes found, and how well the value fitted.
struct Outcome {
    version: u8,
    checks_ports: bool,
    errors: Vec<Error>,
    score: i64,
}

/// Whether a value is of a kind.
pub(crate) fn fits(kind: Kind, value: &Value) -> bool {
    match (kind, value) {
        (Kind::Text, Value::String(_))
        | (Kind::Number, Value::Number(_))
        | (Kind::Boolean, Value::Bool(_))
        | (Kind::Mapping, Value::Object(_))
        | (Kind::List, Value::Array(_))
        | (Kind::Null, Value::Null) => true,
        (Kind::Integer, Value::Number(number)) => {
            number.as_f64().is_some_and(|number| number.fract() == 0.0)
        }
        _ => false,
    }
}

/// A fraction is left to the loader, and so is a range that is only too wide for the lab.
fn is_port(value: &Value) -> bool {
    let Err(why) = crate::syntax::port_spec(&crate::value::go_text(value)) else { return true };
    value.is_f64() || crate::syntax::few_ports(usize::MAX) == Err(why)
}

/// Docker's word for a kind.
pub(crate) const fn kind_name(kind: Kind) -> &'static str {
    match kind {
        Kind::Text => "string",
        Kind::Number => "number",
        Kind::Integer => "integer",
        Kind::Boolean => "boolean",
        Kind::Mapping => "mapping",
        Kind::List => "list",
        Kind::Null => "null",
    }
}

impl Names {
    /// Whether an entry may be called so.
    pub(crate) fn allow(self, name: &str) -> bool {
        !name.is_empty()
            && name.chars().all(|c| match self {
                Self::Any => c != '\n',
                Self::Word => c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-'),
                Self::Lower => c.is_ascii_lowercase(),
            })
    }
}

impl Outcome {
    fn file(mut self, file: &Map<String, Value>) -> Result<(), String> {
        self.mapping(&FILE, file, None);
        self.worst()
    }

    fn add(&mut self, place: Option<&PathStep<'_>>, problem: Problem) {
        let mut field = String::new();
        match place {
            Some(place) => place.write(&mut field),
            None => field.push_str("(root)"),
        }
        self.errors.push(Error { field, problem });
        self.score -= 2;
    }

    fn say(&mut self, place: Option<&PathStep<'_>>, text: impl Into<String>) {
        self.add(place, Problem::Other(text.into()));
    }

    fn value(&mut self, schema: &'static Schema, value: &Value, place: &PathStep<'_>) {
        if !schema.kinds.is_empty() && !schema.kinds.iter().any(|kind| fits(*kind, value)) {
            self.add(Some(place), Problem::Kind(schema.kinds));
            return;
        }
        if !schema.one_of.is_empty() {
            self.one_of(schema.one_of, value, place);
        }
        // one point each for the schema, for what all kinds have in common, and for the end
        self.score += 3;
        if schema.also == Also::Port && self.checks_ports && !is_port(value) {
            self.say(Some(place), "Does not match format 'ports'");
        }
        match value {
            Value::Null | Value::Bool(_) => {}
            Value::Number(number) => {
                if schema.also == Also::Positive && number.as_f64().is_some_and(|n| n < 0.0) {
                    self.say(Some(place), "Must be greater than or equal to 0");
                }
                self.score += 1;
            }
            Value::String(text) => self.text(schema.also, text, place),
            Value::Array(list) => self.list(schema, list, place),
            Value::Object(map) => self.mapping(schema, map, Some(place)),
        }
    }

    fn one_of(&mut self, shapes: &[&'static Schema], value: &Value, place: &PathStep<'_>) {
        let mut best: Option<Self> = None;
        let mut valid = 0;
        for shape in shapes {
            let mut outcome = Self { errors: Vec::new(), score: 0, ..*self };
            outcome.value(shape, value, place);
            if outcome.errors.is_empty() {
                valid += 1;
            } else if best.as_ref().is_none_or(|best| outcome.score > best.score) {
                best = Some(outcome);
            }
        }
        if valid != 1 {
            self.add(Some(place), Problem::OneOf);
            if let (0, Some(best)) = (valid, best) {
                self.merge(best);
            }
        }
    }

    fn merge(&mut self, other: Self) {
        self.errors.extend(other.errors);
        self.score += other.score;
    }

    fn text(&mut self, also: Also, text: &str, place: &PathStep<'_>) {
        match also {
            Also::Duration if template::parse_duration(text).is_err() => {
                self.say(Some(place), "Does not match format 'duration'");
            }
            Also::Order | Also::Condition if !also.choices().contains(&text) => {
                let mut why = String::new();
                place.write(&mut why);
                why.push_str(" must be one of the following: \"");
                why.push_str(&also.choices().join("\", \""));
                why.push('"');
                self.say(Some(place), why);
            }
            _ => {}
        }
        self.score += 1;
    }

    fn list(&mut self, schema: &'static Schema, list: &[Value], place: &PathStep<'_>) {
        if let Some(items) = schema.items {
            for (index, value) in list.iter().enumerate() {
                self.value(items, value, &PathStep { name: Name::Item(index), up: Some(place) });
            }
        }
        if schema.unique && list.len() > 1 {
            let mut seen = BTreeMap::new();
            for (j, value) in list.iter().enumerate() {
                if let Some(i) = seen.insert(value.to_string(), j) {
                    self.say(Some(place), format!("array items[{i},{j}] must be unique"));
                }
            }
        }
        self.score += 1;
    }

    fn mapping(
        &mut self,
        schema: &'static Schema,
        map: &Map<String, Value>,
        place: Option<&PathStep<'_>>,
    ) {
        for name in schema.required {
            if map.contains_key(*name) {
                self.score += 1;
            } else {
                self.say(place, format!("{name} is required"));
            }
        }
        let version = self.version;
        let known = |name: &str| schema.field(name, version);
        for (name, value) in map {
            let here = PathStep { name: Name::Entry(name), up: place };
            let free = schema.entries.filter(|(names, _)| names.allow(name));
            let extra = schema.extras.min(STANDALONE) <= version && name.starts_with("x-");
            if let Some((_, entry)) = free {
                self.value(entry, value, &here);
            }
            if free.is_some() || extra {
                self.score += 1;
            } else if schema.closed && known(name).is_none() {
                self.say(place, format!("Additional property {name} is not allowed"));
            }
        }
        self.score += 1;
        for (name, value) in map {
            if let Some(field) = known(name) {
                self.value(field, value, &PathStep { name: Name::Entry(name), up: place });
            }
        }
    }

    /// The deepest mistake; of equally deep ones the first wrong kind, else the first.
    fn worst(&self) -> Result<(), String> {
        let rank = |error: &Error| {
            let wrong_kind = matches!(error.problem, Problem::Kind(_));
            (error.field.split('.').count(), wrong_kind)
        };
        let mut errors = self.errors.iter().enumerate();
        let Some(mut worst) = errors.next() else { return Ok(()) };
        for error in errors {
            if rank(error.1) > rank(worst.1) {
                worst = error;
            }
        }
        let cause = self.errors.get(worst.0 + 1).map(|error| &error.problem);
        let why = match (&worst.1.problem, cause) {
            (Problem::OneOf, Some(cause)) => raw(cause),
            (Problem::Kind(kinds), _) => {
                let names: Vec<&str> = kinds.iter().map(|kind| kind_name(*kind)).collect();
                let names = match names.split_last() {
                    Some((last, [])) => (*last).to_owned(),
                    Some((last, others)) => format!("{} or {last}", others.join(", ")),
                    None => String::new(),
                };
                format!("must be a {names}")
            }
            (problem, _) => raw(problem),
        };
        Err(format!("{} {why}", worst.1.field))
    }
}

/// A problem in gojsonschema's own words.
fn raw(problem: &Problem) -> String {
    match problem {
        Problem::Kind(_) => "Invalid type".to_owned(),
        Problem::OneOf => "Must validate one and only one schema (oneOf)".to_owned(),
        Problem::Other(text) => text.clone(),
    }
}

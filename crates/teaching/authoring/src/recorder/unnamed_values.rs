//! Finds the values that a check line demands and that the student's text never names.
//!
//! Only what the teacher has typed in a solution can be her own choice. A default, a state, or a
//! value of the setup comes out the same for every student.

mod freed;
mod known;

pub(super) use freed::freed;
pub(super) use known::{Known, Texts};

use super::Offer;
use super::offers::parsed;
use crate::lint::steps::COLUMN_VALUES;
use lesson::checks::condition::{Cmp, Condition, Kind, Object, Select, Sight, Value, Visit, Where};
use lesson::checks::flags::as_typed;

/// The ends of the columns whose few values a text describes in its own words.
const DESCRIBED: [&str; 12] = [
    "driver",
    "services",
    "restart",
    "role",
    "reachable",
    "managers",
    "nodes",
    "Order",
    "FailureAction",
    "Condition",
    "Mode",
    "ForceUpdate",
];

/// Values that a text need not spell out.
const IMPLIED: [&str; 7] = ["latest", "ro", "true", "false", "none", "worker", "manager"];

/// The states of a sound machine. A student sees which machine lacks one.
const SOUND: [(&str, &str); 5] = [
    ("power", "on"),
    ("cable", "in"),
    ("docker", "running"),
    ("status", "ready"),
    ("availability", "active"),
];

/// How a student comes by a value.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    /// Only the text can tell it, even if the setup has the same word.
    Text,
    /// It names something that the lab may have had from its start.
    Lab,
}

/// One comparison of a condition, in its selector or behind it.
#[derive(Clone, PartialEq)]
struct Term {
    column: String,
    cmp: Cmp,
    value: Value,
}

/// The values of an offer that a student cannot know.
pub(super) fn unnamed(offer: &Offer, known: &Known<'_>) -> Vec<String> {
    let Some(line) = parsed(&offer.condition) else { return Vec::new() };
    if line.mode.never && line.kept_object().is_none() {
        return Vec::new();
    }
    // One condition of a line is enough.
    let each = line.conditions.iter().map(|condition| of_condition(condition, known));
    each.min_by_key(Vec::len).unwrap_or_default()
}

fn of_condition(condition: &Condition, known: &Known<'_>) -> Vec<String> {
    let mut values = Vec::new();
    for (value, source) in demanded(condition, known) {
        if !values.contains(&value) && !IMPLIED.contains(&&*value) && known.lacks(&value, source) {
            values.push(value);
        }
    }
    values
}

fn demanded(condition: &Condition, known: &Known<'_>) -> Vec<(String, Source)> {
    let mut all = Vec::new();
    if let Some(object) = object_of(condition) {
        for term in terms(object).into_iter().chain(comparison(condition)) {
            let source = term.source(condition, object, known);
            all.extend(term.parts(known).into_iter().map(|part| (part, source)));
        }
    }
    if let Condition::Count(Object { kind: Kind::Task, .. }, Cmp::Eq, count @ 2..) = condition {
        all.push((count.to_string(), Source::Lab));
    }
    if let Condition::Follows { stack, path, .. } = condition {
        let names = literal(stack).into_iter().chain(path.rsplit('/').next());
        all.extend(names.map(|name| (name.to_owned(), Source::Lab)));
    }
    if let Condition::Visited(Visit { port, path, .. }) | Condition::Http { port, path, .. } =
        condition
    {
        all.extend([(port.to_string(), Source::Lab), (path.clone(), Source::Lab)]);
    }
    if let Condition::Visited(Visit { at: Where::Machine(machine), .. }) = condition {
        all.push((machine.clone(), Source::Text));
    }
    all
}

fn object_of(condition: &Condition) -> Option<&Object> {
    let Condition::Shown(Sight::Object(object, _)) = condition else { return condition.object() };
    Some(object)
}

fn terms(object: &Object) -> Vec<Term> {
    match &object.select {
        Select::All => Vec::new(),
        Select::Name(name) => vec![Term::new("name", Cmp::Eq, name)],
        Select::Where(all) => {
            all.iter().map(|(column, cmp, value)| Term::new(column, *cmp, value)).collect()
        }
    }
}

/// What a condition says of the objects that it has selected.
fn comparison(condition: &Condition) -> Option<Term> {
    let Condition::Field { field, cmp, value, .. } = condition else { return None };
    Some(Term::new(field, *cmp, value))
}

/// The value by which a selector chooses in a column.
fn chosen(object: &Object, column: &str) -> Option<String> {
    let term = terms(object).into_iter().find(|own| own.column == column)?;
    literal(&term.value).map(str::to_owned)
}

/// A value without a variable in it.
fn literal(value: &Value) -> Option<&str> {
    let (Value::Word(text) | Value::Text(text)) = value else { return None };
    (!text.contains('{')).then_some(text)
}

impl Term {
    fn new(column: &str, cmp: Cmp, value: &Value) -> Self {
        Self { column: column.to_owned(), cmp, value: value.clone() }
    }

    fn text(&self) -> &str {
        literal(&self.value).unwrap_or_default()
    }

    fn is_sound(&self) -> bool {
        self.cmp == Cmp::Eq && SOUND.contains(&(&self.column, self.text()))
    }

    fn source(&self, condition: &Condition, object: &Object, known: &Known<'_>) -> Source {
        if self.cmp == Cmp::Ne || matches!(condition, Condition::Count(_, Cmp::Eq, 0)) {
            return Source::Lab;
        }
        let is_in_lab = match self.column.as_str() {
            "name" | "hostname" if matches!(object.kind, Kind::Node | Kind::Machine) => {
                comparison(condition).is_some_and(|state| state.is_sound())
            }
            "node" => {
                object.kind == Kind::Task
                    || chosen(object, "name").is_some_and(|name| known.is_given(&name))
            }
            "name" | "path" | "service" | "ports" | "secret" | "config" | "network"
            | "networks" => true,
            column => column.starts_with("label."),
        };
        if is_in_lab { Source::Lab } else { Source::Text }
    }

    /// The parts of the value that are chosen one by one.
    fn parts(&self, known: &Known<'_>) -> Vec<String> {
        let (column, text) = (self.column.as_str(), self.text());
        let is_state = COLUMN_VALUES.iter().any(|(_, own, _)| *own == column)
            || DESCRIBED.iter().any(|end| column.ends_with(end));
        let is_exact = matches!(self.cmp, Cmp::Eq | Cmp::Glob) || column == "node";
        if is_state || !is_exact {
            return Vec::new();
        }
        let parts = match column {
            "name" | "path" if text.starts_with('/') => vec![text.trim_start_matches("/root/")],
            "name" | "service" | "secret" | "config" | "network" | "networks" | "mount" => {
                text.split(':').flat_map(|name| known.split_stack(name)).collect()
            }
            "image" => text.rsplit_once(':').map_or(vec![text], |(name, tag)| vec![name, tag]),
            "env" => text.splitn(2, '=').collect(),
            "replicas" | "running" => text.rsplit('/').take(1).collect(),
            // The image decides the port inside.
            "ports" => text.split(',').filter_map(published_port).collect(),
            "constraint" => text.rsplit('=').take(1).collect(),
            "code" => vec![text.split_once(": ").map_or(text, |(_, value)| value)],
            _ if column.starts_with('.') => return vec![plain(&as_typed(column, text))],
            _ => column.strip_prefix("label.").into_iter().chain([text]).collect(),
        };
        parts.into_iter().map(plain).collect()
    }
}

fn published_port(port: &str) -> Option<&str> {
    port.split("->").next()?.rsplit(':').next()
}

/// A part of a glob, for a person.
fn plain(part: &str) -> String {
    part.replace('*', " ").trim().to_owned()
}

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
use crate::advice::steps::VALUES;
use lesson::checks::claim::{Claim, Cmp, Kind, Object, Select, Sight, Value, Visit, Where};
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

/// One comparison of a claim, in its selector or behind it.
#[derive(Clone, PartialEq)]
struct Condition {
    column: String,
    cmp: Cmp,
    value: Value,
}

/// The values of an offer that a student cannot know.
pub(super) fn unnamed(offer: &Offer, known: &Known<'_>) -> Vec<String> {
    let Some(line) = parsed(&offer.claim) else { return Vec::new() };
    if line.mode.never && line.kept_object().is_none() {
        return Vec::new();
    }
    // One claim of a line is enough.
    let each = line.claims.iter().map(|claim| of_claim(claim, known));
    each.min_by_key(Vec::len).unwrap_or_default()
}

fn of_claim(claim: &Claim, known: &Known<'_>) -> Vec<String> {
    let mut values = Vec::new();
    for (value, source) in demanded(claim, known) {
        if !values.contains(&value) && !IMPLIED.contains(&&*value) && known.lacks(&value, source) {
            values.push(value);
        }
    }
    values
}

fn demanded(claim: &Claim, known: &Known<'_>) -> Vec<(String, Source)> {
    let mut all = Vec::new();
    if let Some(object) = object_of(claim) {
        for condition in conditions(object).into_iter().chain(comparison(claim)) {
            let source = condition.source(claim, object, known);
            all.extend(condition.parts(known).into_iter().map(|part| (part, source)));
        }
    }
    if let Claim::Count(Object { kind: Kind::Task, .. }, Cmp::Eq, count @ 2..) = claim {
        all.push((count.to_string(), Source::Lab));
    }
    if let Claim::Follows { stack, path, .. } = claim {
        let names = literal(stack).into_iter().chain(path.rsplit('/').next());
        all.extend(names.map(|name| (name.to_owned(), Source::Lab)));
    }
    if let Claim::Visited(Visit { port, path, .. }) | Claim::Http { port, path, .. } = claim {
        all.extend([(port.to_string(), Source::Lab), (path.clone(), Source::Lab)]);
    }
    if let Claim::Visited(Visit { at: Where::Machine(machine), .. }) = claim {
        all.push((machine.clone(), Source::Text));
    }
    all
}

fn object_of(claim: &Claim) -> Option<&Object> {
    let Claim::Shown(Sight::Object(object, _)) = claim else { return claim.object() };
    Some(object)
}

fn conditions(object: &Object) -> Vec<Condition> {
    match &object.select {
        Select::All => Vec::new(),
        Select::Name(name) => vec![Condition::new("name", Cmp::Eq, name)],
        Select::Where(all) => {
            all.iter().map(|(column, cmp, value)| Condition::new(column, *cmp, value)).collect()
        }
    }
}

/// What a claim says of the objects that it has selected.
fn comparison(claim: &Claim) -> Option<Condition> {
    let Claim::Field { field, cmp, value, .. } = claim else { return None };
    Some(Condition::new(field, *cmp, value))
}

/// The value by which a selector chooses in a column.
fn chosen(object: &Object, column: &str) -> Option<String> {
    let condition = conditions(object).into_iter().find(|own| own.column == column)?;
    literal(&condition.value).map(str::to_owned)
}

/// A value without a variable in it.
fn literal(value: &Value) -> Option<&str> {
    let (Value::Word(text) | Value::Text(text)) = value else { return None };
    (!text.contains('{')).then_some(text)
}

impl Condition {
    fn new(column: &str, cmp: Cmp, value: &Value) -> Self {
        Self { column: column.to_owned(), cmp, value: value.clone() }
    }

    fn text(&self) -> &str {
        literal(&self.value).unwrap_or_default()
    }

    fn is_sound(&self) -> bool {
        self.cmp == Cmp::Eq && SOUND.contains(&(&self.column, self.text()))
    }

    fn source(&self, claim: &Claim, object: &Object, known: &Known<'_>) -> Source {
        if self.cmp == Cmp::Ne || matches!(claim, Claim::Count(_, Cmp::Eq, 0)) {
            return Source::Lab;
        }
        let is_in_lab = match self.column.as_str() {
            "name" | "hostname" if matches!(object.kind, Kind::Node | Kind::Machine) => {
                comparison(claim).is_some_and(|state| state.is_sound())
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
        let is_state = VALUES.iter().any(|(_, own, _)| *own == column)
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

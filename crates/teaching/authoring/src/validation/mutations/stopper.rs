//! Writes a check line that holds after a solution, and not after a variant of it.

use super::line::{has_value, values};
use crate::draft::write::{around, selector, value};
use lesson::checks::condition::Kind;
use lesson::checks::facts::{Fact, facts};
use serde_json::Value;
use terminal::Workbench;

const NANOSECONDS: u64 = 1_000_000_000;

/// The columns that people set, the most telling first. Files come last, since a line about what
/// runs accepts more right ways than one about what is written.
const COLUMNS: [(Kind, &[&str]); 10] = [
    (
        Kind::Service,
        &[
            "image",
            "mode",
            "ports",
            "constraint",
            "env",
            "secret",
            "config",
            "network",
            "mount",
            ".Spec",
        ],
    ),
    (Kind::Node, &["role", "availability", ".Spec"]),
    (
        Kind::Container,
        &["image", "state", "ports", "networks", "mount", "env", "restart", "command"],
    ),
    (Kind::Secret, &["content"]),
    (Kind::Config, &["content"]),
    (Kind::Network, &["driver", "attachable", "encrypted", "subnet"]),
    (Kind::Volume, &[]),
    (Kind::Image, &[]),
    (Kind::Machine, &["power", "cable", "swarm", "role", "docker", "closed", "firewall", "open"]),
    (Kind::File, &["code"]),
];

/// The labs at the end of two ways.
pub(super) struct Ends<'a> {
    /// The lab in which both began.
    pub(super) start: &'a Workbench,
    pub(super) right: &'a Workbench,
    pub(super) wrong: &'a Workbench,
    /// The line of the solution that the variant has changed.
    pub(super) line: &'a str,
    /// The value that it has changed or dropped.
    pub(super) word: &'a str,
    /// The step tries what the learner's files do, so their text is free.
    pub(super) has_trial: bool,
}

impl Ends<'_> {
    /// The line; none if both ways have left the same behind.
    pub(super) fn stopper(&self) -> Option<String> {
        self.of_data()
            .or_else(|| COLUMNS.iter().find_map(|(kind, columns)| self.of_kind(*kind, columns)))
    }

    fn of_kind(&self, kind: Kind, columns: &[&str]) -> Option<String> {
        let [start, mut right, wrong] = [self.start, self.right, self.wrong]
            .map(|workbench| self.made_by_hand(kind, workbench));
        // What the solution has changed says more than what only the variant has.
        right.sort_by_cached_key(|fact| {
            let is_same = |old: &Fact<'_>| columns.iter().all(|it| old.field(it) == fact.field(it));
            twin_of(fact, &start).is_some_and(is_same)
        });
        for fact in &right {
            let Some(twin) = twin_of(fact, &wrong) else {
                return Some(format!("{} exists", selector(fact)));
            };
            for column in columns {
                let (wanted, got) = (fact.field(column), twin.field(column));
                if wanted != got
                    && let Some(condition) =
                        self.comparison(column, &wanted?, &got.unwrap_or_default())
                {
                    return Some(self.about(fact, &condition));
                }
            }
        }
        // A container that has ended and was not removed harms nobody.
        let matters = |fact: &&Fact<'_>| fact.field("state").is_none_or(|state| state != "exited");
        let extra = wrong.iter().filter(matters).find(|fact| twin_of(fact, &right).is_none())?;
        Some(format!("{} count == 0", selector(extra)))
    }

    /// Programs write many files of their own, so only a file that concerns the value counts.
    fn made_by_hand<'d>(&self, kind: Kind, workbench: &'d Workbench) -> Vec<Fact<'d>> {
        let mut all = facts(kind, workbench).unwrap_or_default();
        all.retain(|fact| match kind == Kind::File {
            true => {
                !self.has_trial
                    && values(self.line).any(|value| fact.name.ends_with(&format!("/{value}")))
            }
            false => fact.is_made_by_hand() && (kind != Kind::Image || self.is_tagged_here(fact)),
        });
        all
    }

    /// An image that Docker has pulled on its own says nothing of a way.
    fn is_tagged_here(&self, image: &Fact<'_>) -> bool {
        let is_given = has_value(self.line, image.name.trim_end_matches(":latest"));
        is_given
            && ["build", "tag", "pull", "commit", "rmi", "rm"]
                .iter()
                .any(|verb| has_value(self.line, verb))
    }

    /// A key or a table that the changed line names, and that holds something else.
    fn of_data(&self) -> Option<String> {
        let wrong = facts(Kind::Container, self.wrong)?;
        for container in facts(Kind::Container, self.right)? {
            let Some(twin) = twin_of(&container, &wrong) else { continue };
            for column in values(self.line).map(|name| format!("data.{name}")) {
                let Some(held) = container.field(&column).filter(|held| has_value(held, self.word))
                else {
                    continue;
                };
                if twin.field(&column).is_none_or(|other| other != held) {
                    let name = value(&format!("{}*", container.name.split('.').next()?));
                    return Some(format!(
                        "container[name ~ {name}] {column} ~ {}",
                        around(self.word)
                    ));
                }
            }
        }
        None
    }

    fn comparison(&self, column: &str, wanted: &str, got: &str) -> Option<Comparison> {
        let first_new = |sign: char| {
            let mut parts = wanted.split(sign).map(str::trim).filter(|part| !part.is_empty());
            parts.find(|part| got.split(sign).all(|other| other.trim() != *part))
        };
        let wanted = match (column, first_new(',')) {
            (".Spec", _) => {
                let [wanted, got] = [wanted, got].map(|json| serde_json::from_str(json).ok());
                return in_json(column, &wanted?, &got?, self.line);
            }
            ("code", _) => {
                format!("~ {}", around(first_new('\n').filter(|row| has_value(row, self.word))?))
            }
            // Docker chooses another subnet for a network that is made again.
            ("subnet", _) if !has_value(self.line, wanted) => return None,
            ("ports", Some(port)) => {
                format!("~ {}", around(port.trim_start_matches(['*', '0', '.'])))
            }
            ("constraint", Some(one)) => format!("~ {}", around(one)),
            ("env" | "secret" | "config" | "network" | "networks" | "mount", Some(member)) => {
                format!("== {}", value(member))
            }
            _ => format!("== {}", value(wanted)),
        };
        Some(Comparison::Holds(column.into(), wanted))
    }

    /// A line about an object. One whose name Docker has drawn is found by the column itself.
    fn about(&self, fact: &Fact<'_>, comparison: &Comparison) -> String {
        let (kind, name) = (fact.kind.word(), value(&fact.name));
        let makes = has_value(self.line, "run") || has_value(self.line, "create");
        let is_drawn = makes && fact.name.contains('_') && !has_value(self.line, "--name");
        match comparison {
            Comparison::Holds(column, wanted) if is_drawn && !has_value(self.line, &fact.name) => {
                format!("{kind}[{column} {wanted}] exists")
            }
            Comparison::Holds(column, wanted) => format!("{} {column} {wanted}", selector(fact)),
            Comparison::Lacks(path) => format!("{kind}[name == {name}, {path} ~ \"*\"] count == 0"),
        }
    }
}

/// What a line says of an object's column.
enum Comparison {
    /// The column, and the sign with its value.
    Holds(String, String),
    /// The object lacks this path of `docker inspect`.
    Lacks(String),
}

fn twin_of<'l, 'd>(fact: &Fact<'_>, others: &'l [Fact<'d>]) -> Option<&'l Fact<'d>> {
    others.iter().find(|other| other.name == fact.name && other.field("node") == fact.field("node"))
}

/// A place at which two specifications differ. One option can bring a whole block with defaults,
/// so a key that the solution's line names goes before the others.
fn in_json(path: &str, wanted: &Value, got: &Value, line: &str) -> Option<Comparison> {
    let holds = |wanted: String| Some(Comparison::Holds(path.to_owned(), wanted));
    match wanted {
        _ if wanted == got => None,
        Value::Null => Some(Comparison::Lacks(path.to_owned())),
        Value::Object(fields) => {
            let others = got.as_object().into_iter().flat_map(|others| others.keys());
            let differing =
                fields.keys().chain(others).filter(|key| wanted[key.as_str()] != got[key.as_str()]);
            let key = differing.min_by_key(|key| !line.contains(&key.to_ascii_lowercase()))?;
            // A path cannot name a key that has a dot, as most labels have.
            if let Some(text) = wanted[key].as_str().filter(|_| key.contains('.')) {
                return holds(format!("~ {}", around(&format!("{key}?:?{text}"))));
            }
            in_json(&format!("{path}.{key}"), &wanted[key], &got[key], line)
        }
        Value::Array(_) => {
            let (mut own, others) = (Vec::new(), got.to_string());
            leaves(wanted, &mut own);
            match own.iter().find(|leaf| !others.contains(leaf.as_str())) {
                Some(leaf) => holds(format!("~ {}", around(leaf))),
                None => holds(format!("== {}", value(&wanted.to_string()))),
            }
        }
        Value::Number(number) => {
            let is_duration = !path.ends_with("CPUs") && !path.ends_with("Bytes");
            match number
                .as_u64()
                .filter(|count| is_duration && *count > 0 && count % NANOSECONDS == 0)
            {
                Some(nanoseconds) => holds(format!("== {}s", nanoseconds / NANOSECONDS)),
                None => holds(format!("== {number}")),
            }
        }
        Value::String(text) => holds(format!("== {}", value(text))),
        Value::Bool(is_on) => holds(format!("== {is_on}")),
    }
}

fn leaves(json: &Value, found: &mut Vec<String>) {
    match json {
        Value::Object(fields) => fields.values().for_each(|inner| leaves(inner, found)),
        Value::Array(items) => items.iter().for_each(|inner| leaves(inner, found)),
        Value::String(text) => found.push(text.clone()),
        Value::Null | Value::Bool(_) | Value::Number(_) => found.push(json.to_string()),
    }
}

//! Traefik's configuration as dotted keys, checked against those that its version knows.
//!
//! **Left out:** the words in which Traefik gives the reason for a mistake in TOML.

use api::{Complaint, Labels};
use serde_json::{Map, Value};

const TABLE: &str = include_str!("keys.txt");

/// The most keys of a file that are read.
const MAX_KEYS: usize = 2_000;

/// The major version. Version 1 has other options, which the lab does not check.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Major {
    One,
    Two,
    #[default]
    Three,
}

/// The configurations of Traefik.
#[derive(Clone, Copy)]
pub(super) enum Part {
    /// Options, read once at the start.
    Static,
    /// Routers, services and middlewares.
    Dynamic,
    /// The labels that tell a provider how to take a service or a container.
    Provider,
}

/// Keys with their values. Traefik's own words are in lower case, and chosen names as written.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Keys(pub(super) Labels);

/// A key that the table has.
pub(super) struct Known {
    pub(super) key: String,
    pub(super) kind: Kind,
}

/// The type of a key's value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Text,
    Switch,
    Number,
    Duration,
}

/// The signs that stand for the types in the table.
const SIGNS: [(char, Kind); 3] = [('?', Kind::Switch), ('#', Kind::Number), ('~', Kind::Duration)];

impl Kind {
    /// Go's words for a value of another type.
    fn refusal(self, value: &str) -> Option<String> {
        let invalid = |function| format!("strconv.{function}: parsing {value:?}: invalid syntax");
        match self {
            Self::Text => None,
            Self::Switch => switch(value).is_none().then(|| invalid("ParseBool")),
            Self::Number | Self::Duration if value.parse::<i64>().is_ok() => None,
            Self::Number => Some(invalid("ParseInt")),
            Self::Duration => {
                let is_digit = |c: char| c.is_ascii_digit() || c == '.';
                let bare = value.trim_start_matches(['-', '+']);
                let is_unit =
                    |it: &str| matches!(it, "" | "ns" | "us" | "µs" | "ms" | "s" | "m" | "h");
                let why = match bare.split(is_digit).find(|it| !is_unit(it)) {
                    _ if !bare.starts_with(is_digit) => "invalid".to_owned(),
                    Some(unit) => format!("unknown unit {unit:?} in"),
                    None if bare.ends_with(is_digit) => "missing unit in".to_owned(),
                    None => return None,
                };
                Some(format!("time: {why} duration {value:?}"))
            }
        }
    }
}

/// A switch as Go reads it.
pub(super) fn switch(text: &str) -> Option<bool> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Some(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Some(false),
        _ => None,
    }
}

/// Looks a key up. The error is Traefik's.
pub(super) fn known(major: Major, part: Part, key: &str) -> Result<Known, Complaint> {
    let mut parent = match part {
        Part::Static => "static".to_owned(),
        Part::Dynamic => "dynamic".to_owned(),
        Part::Provider => "provider".to_owned(),
    };
    let other_version = if major == Major::Three { "@2" } else { "@3" };
    let (mut words, mut kind, mut is_open) = (Vec::new(), Kind::Text, false);
    for word in key.split('.') {
        let lower = word.to_lowercase();
        if is_open {
            words.push(lower);
            continue;
        }
        let wanted = lower.split('[').next().unwrap_or_default();
        let lines = TABLE.lines().filter_map(|line| line.strip_prefix(&parent)?.strip_prefix(": "));
        let children = lines.flat_map(|line| line.split(' '));
        let mut children = children.filter(|child| !child.ends_with(other_version));
        let name_of =
            |child: &'static str| child.split(['?', '#', '~', '+', '@']).next().unwrap_or_default();
        let child = children.find(|child| *child == "*" || name_of(child) == wanted);
        let child = child.ok_or_else(|| format!("field not found, node: {word}"))?;
        kind = SIGNS.iter().find(|it| child.contains(it.0)).map_or(Kind::Text, |it| it.1);
        is_open = child.contains('+');
        parent = format!("{parent}.{}", name_of(child));
        words.push(if child == "*" { word.to_owned() } else { lower });
    }
    Ok(Known { key: words.join("."), kind })
}

impl Keys {
    /// Checks keys and values. A switch without a value, as a file has it, is on.
    pub(super) fn checked(
        major: Major,
        part: Part,
        pairs: impl IntoIterator<Item = (String, String)>,
    ) -> Result<Self, Complaint> {
        let check = |(key, value): (String, String)| -> Result<_, Complaint> {
            if major == Major::One {
                return Ok((key.to_lowercase(), value));
            }
            let Known { key, kind } = known(major, part, &key)?;
            let is_given = !value.is_empty() || matches!(part, Part::Provider);
            match kind.refusal(&value).filter(|_| is_given) {
                Some(why) => Err(why.into()),
                None => Ok((key, value)),
            }
        };
        pairs.into_iter().map(check).collect::<Result<_, _>>().map(Self)
    }

    /// The value of a key; empty if it is not there.
    pub(super) fn get(&self, key: &str) -> &str {
        self.0.get(key).map_or("", String::as_str)
    }

    /// The value of a key, or `usual`.
    pub(super) fn get_or<'a>(&'a self, key: &str, usual: &'a str) -> &'a str {
        Some(self.get(key)).filter(|value| !value.is_empty()).unwrap_or(usual)
    }

    /// The value of a switch, or `usual`.
    pub(super) fn is(&self, key: &str, usual: bool) -> bool {
        switch(self.get(key)).unwrap_or(usual)
    }

    /// The items of a list, which commas keep apart.
    pub(super) fn list(&self, key: &str) -> Vec<String> {
        let items = self.get(key).split(',').map(str::trim).filter(|item| !item.is_empty());
        items.map(str::to_owned).collect()
    }

    /// Whether a group is in use: its own key or one below it is there, and it is not `false`.
    pub(super) fn has(&self, group: &str) -> bool {
        let is_there = self.0.contains_key(group) || self.inside(group).next().is_some();
        is_there && self.is(group, true)
    }

    fn inside(&self, group: &str) -> impl Iterator<Item = (&str, &String)> {
        let start = format!("{group}.");
        let from = self.0.range(start.clone()..);
        from.map_while(move |(key, value)| Some((key.strip_prefix(&start)?, value)))
    }

    /// The keys below a group, without its name.
    pub(super) fn below(&self, group: &str) -> Self {
        Self(self.inside(group).map(|(key, value)| (key.to_owned(), value.clone())).collect())
    }

    /// The first words of its keys, each once.
    pub(super) fn heads(&self) -> Vec<&str> {
        let heads = self.0.keys().filter_map(|key| key.split('.').next());
        heads.collect::<std::collections::BTreeSet<_>>().into_iter().collect()
    }

    /// The members of a group, each with its keys.
    pub(super) fn members(&self, group: &str) -> Vec<(String, Self)> {
        let all = self.below(group);
        all.heads().into_iter().map(|name| (name.to_owned(), all.below(name))).collect()
    }
}

/// The dotted keys of a file, which is TOML if its name says so and YAML otherwise.
pub(super) fn of_file(path: &str, text: &str) -> Result<Vec<(String, String)>, Complaint> {
    let file = if path.ends_with(".toml") {
        yaml::short_enough(text.as_bytes())?;
        toml(text)?
    } else if text.lines().any(|line| !line.trim().is_empty() && !line.trim().starts_with('#')) {
        yaml::parse(text.as_bytes(), api::Release::default())?
    } else {
        Map::new()
    };
    let mut all = Vec::new();
    file.iter().for_each(|(key, value)| flatten(key.clone(), value, &mut all));
    if all.len() > MAX_KEYS {
        return api::lacking(api::note!("note.traefik.keys", most = MAX_KEYS));
    }
    Ok(all)
}

fn flatten(key: String, value: &Value, all: &mut Vec<(String, String)>) {
    let plain = |value: &Value| match value {
        Value::String(text) => text.clone(),
        Value::Null | Value::Object(_) | Value::Array(_) => String::new(),
        Value::Bool(_) | Value::Number(_) => value.to_string(),
    };
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            fields.iter().for_each(|(name, it)| flatten(format!("{key}.{name}"), it, all));
        }
        Value::Array(items) if items.iter().any(Value::is_object) => {
            items.iter().enumerate().for_each(|(at, it)| flatten(format!("{key}[{at}]"), it, all));
        }
        Value::Array(items) => {
            all.push((key, items.iter().map(plain).collect::<Vec<_>>().join(",")))
        }
        Value::Object(_) | Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {
            all.push((key, plain(value)));
        }
    }
}

/// Reads TOML. An error has the form of Traefik's, with the reason in the words of our library.
fn toml(text: &str) -> Result<Map<String, Value>, String> {
    toml::from_str(text).map_err(|error: toml::de::Error| {
        let before = text.bytes().take(error.span().map_or(0, |span| span.start));
        let line = 1 + before.filter(|byte| *byte == b'\n').count();
        format!("toml: line {line}: {}", error.message())
    })
}

//! A file's mistakes in the words of `docker-compose`, which tells all that jsonschema finds.
//!
//! The words of the plugin 2.21 are those of a stack (`validate`); 5.5 tells one of these
//! mistakes (`cause`).

use super::validate::fits;
use super::{FILE, Kind, STANDALONE, Schema};
use crate::Dict;
use crate::syntax::port_spec;
use crate::value::python;
use serde_json::Value;

/// No more mistakes than these are told.
const MAX_TOLD: usize = 50;

const VERSIONS: &str = "You might be seeing this error because you're using the wrong Compose \
    file version. Either specify a supported version (e.g \"2.2\" or \"3.3\") and place your \
    service definitions under the `services` key, or omit the `version` key and place your \
    service definitions at the root of the file to use version 1.\nFor more on the Compose file \
    format versions, see https://docs.docker.com/compose/compose-file/";

/// Wrong keys of a service, each with the one that was meant.
#[rustfmt::skip]
const HINTS: &[(&str, &str)] = &[
    ("cpu_share", "cpu_shares"), ("add_host", "extra_hosts"), ("hosts", "extra_hosts"),
    ("extra_host", "extra_hosts"), ("device", "devices"), ("link", "links"),
    ("memory_swap", "memswap_limit"), ("port", "ports"), ("privilege", "privileged"),
    ("priviliged", "privileged"), ("privilige", "privileged"), ("volume", "volumes"),
    ("workdir", "working_dir"),
];

/// Checks the version and the sections, before variables are replaced. Gives whether the file
/// has the first format, whose services stand at the top.
pub(crate) fn outline(file: &Dict, name: &str) -> Result<bool, String> {
    let empty = |value: &Value| crate::value::is_empty(value);
    let sections = |names: &[&str], plural: &str| {
        names.iter().try_for_each(|kind| match file.get(&format!("{kind}s")) {
            Some(Value::Object(map)) => section(map, name, &format!("{kind}{plural}")),
            Some(other) => Err(format!(
                "In file '{name}', {kind}{plural} must be a mapping, not {}.",
                yaml_kind(other)
            )),
            None => Ok(()),
        })
    };
    match file.get("version").filter(|version| !empty(version)) {
        None if ["services", "networks", "volumes"]
            .iter()
            .all(|s| file.get(*s).is_none_or(empty)) =>
        {
            return section(file, name, "services").map(|()| true);
        }
        None => sections(&["service", "network", "volume"], "s")?,
        Some(Value::String(version)) => {
            let (major, minor) = version.split_once('.').unwrap_or((version, "0"));
            if !matches!(major, "1" | "2" | "3") || minor.parse::<u32>().is_err() {
                return Err(format!("Version \"{version}\" in \"{name}\" is invalid."));
            }
            if major == "1" {
                return Err(format!("Version in \"{name}\" is invalid. {VERSIONS}"));
            }
        }
        Some(_) => {
            return Err(format!("Version in \"{name}\" is invalid - it should be a string."));
        }
    }
    sections(&["service", "volume", "network", "secret", "config"], "").map(|()| false)
}

fn section(map: &Dict, file: &str, kind: &str) -> Result<(), String> {
    match map.iter().find(|(_, value)| !value.is_object() && !value.is_null()) {
        Some((name, value)) => Err(format!(
            "In file '{file}', {kind} '{name}' must be a mapping not {}.",
            yaml_kind(value)
        )),
        None => Ok(()),
    }
}

const fn yaml_kind(value: &Value) -> &'static str {
    match value {
        Value::Null => "a NoneType",
        Value::Bool(_) => "a boolean",
        Value::Number(_) => "a number",
        Value::String(_) => "a string",
        Value::Array(_) => "an array",
        Value::Object(_) => "a mapping",
    }
}

/// One mistake: where, in which value, and which.
pub(super) struct Fault<'a> {
    /// An item of a list has an empty name.
    pub(super) path: Vec<&'a str>,
    value: &'a Value,
    pub(super) what: What<'a>,
}

pub(super) enum What<'a> {
    Kinds(&'static [Kind]),
    Choices(&'static [&'static str]),
    Required(&'static str),
    Unknown(Vec<&'a str>),
    Twice,
    Format,
    /// None of several shapes fits: the mistakes against all of them.
    Shapes(Vec<Fault<'a>>),
}

/// Holds a file against the schema.
pub(crate) fn validate(file: &Value, name: &str, first_format: bool) -> Result<(), String> {
    let mut faults = Vec::new();
    walk((&FILE, STANDALONE), file, &mut Vec::new(), &mut faults);
    // they are sorted by jsonschema's messages, which begin with what they are about
    let mut lines: Vec<String> = faults
        .iter()
        .map(|fault| match &fault.what {
            What::Unknown(keys) => format!("'{}'\0{}", keys.join("', '"), fault.told()),
            _ => format!("{}\0{}", python(fault.value, '\''), fault.told()),
        })
        .collect();
    lines.sort();
    let lines: Vec<&str> = lines.iter().filter_map(|line| line.rsplit('\0').next()).collect();
    let text = lines.join("\n");
    let text = if first_format { text.replace("services.", "") } else { text };
    match text.is_empty() {
        true => Ok(()),
        false => Err(format!("The Compose file '{name}' is invalid because:\n{text}")),
    }
}

/// Collects the mistakes of a value against a version's schema.
pub(super) fn walk<'a>(
    (schema, version): (&Schema, u8),
    value: &'a Value,
    path: &mut Vec<&'a str>,
    all: &mut Vec<Fault<'a>>,
) {
    if all.len() >= MAX_TOLD {
        return;
    }
    let mut fault = |what| all.push(Fault { path: path.clone(), value, what });
    if !schema.kinds.is_empty() && !schema.kinds.iter().any(|kind| fits(*kind, value)) {
        return fault(What::Kinds(schema.kinds));
    }
    let mut against = Vec::new();
    for shape in schema.one_of {
        let mut own = Vec::new();
        walk((shape, version), value, &mut Vec::new(), &mut own);
        let port =
            value.as_str().filter(|_| version == STANDALONE && path.ends_with(&["ports", ""]));
        if own.is_empty() && port.is_some_and(|port| !is_port(port)) {
            own.push(Fault { path: Vec::new(), value, what: What::Format });
        }
        if own.is_empty() {
            return;
        }
        against.append(&mut own);
    }
    if !against.is_empty() {
        return fault(What::Shapes(against));
    }
    let mut below = Vec::new();
    match value {
        Value::String(text) => {
            if version == STANDALONE
                && path.ends_with(&["expose", ""])
                && (text.contains(':') || !is_port(text))
            {
                fault(What::Format);
            }
            let choices = schema.also.choices();
            if !choices.is_empty() && !choices.contains(&text.as_str()) {
                fault(What::Choices(choices));
            }
        }
        Value::Array(list) => {
            let mut seen = std::collections::BTreeSet::new();
            // Compose 5 has dropped equal items by now.
            if version == STANDALONE
                && schema.unique
                && !list.iter().all(|item| seen.insert(item.to_string()))
            {
                fault(What::Twice);
            }
            below.extend(list.iter().filter_map(|item| Some(("", item, schema.items?))));
        }
        Value::Object(map) => {
            for name in schema.required.iter().filter(|name| !map.contains_key(**name)) {
                fault(What::Required(name));
            }
            let mut unknown = Vec::new();
            for (name, value) in map {
                let free = schema.entries.filter(|(names, _)| names.allow(name));
                match schema.field(name, version).or(free.map(|(_, entry)| entry)) {
                    Some(field) => below.push((name, value, field)),
                    None if schema.closed && !name.starts_with("x-") => unknown.push(name.as_str()),
                    None => {}
                }
            }
            unknown.sort_unstable();
            if !unknown.is_empty() {
                fault(What::Unknown(unknown));
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
    for (name, value, schema) in below {
        path.push(name);
        walk((schema, version), value, path, all);
        path.pop();
    }
}

/// Whether a text has the form of a port; the size of its numbers is looked at later.
fn is_port(text: &str) -> bool {
    let (ports, protocol) = text.split_once('/').unwrap_or((text, "tcp"));
    let digits = |part: &str| part.chars().all(|c| c.is_ascii_digit() || c == '-');
    let mut parts = ports.rsplitn(3, ':');
    matches!(protocol, "tcp" | "udp" | "sctp")
        && !port_spec(text).is_err_and(|why| why.text.starts_with("Invalid ranges"))
        && parts.next().is_some_and(|inside| !inside.is_empty() && digits(inside))
        && parts.next().is_none_or(digits)
        && parts.all(|host| host.chars().all(|c| c.is_ascii_hexdigit() || ".:[]".contains(c)))
}

/// `a string, number, or a null`.
fn either(names: &[&str]) -> String {
    let one = |name: &str| {
        format!("a{} {name}", if name.starts_with(['a', 'i', 'o']) { "n" } else { "" })
    };
    match names {
        [] => String::new(),
        [only] => one(only),
        [first, middle @ .., last] => {
            let middle: String = middle.iter().flat_map(|name| [", ", name]).collect();
            format!("{}{middle}, or {}", one(first), one(last))
        }
    }
}

impl Fault<'_> {
    /// `.services.web.ports`.
    fn place(&self) -> String {
        self.path.iter().filter(|name| !name.is_empty()).flat_map(|name| [".", name]).collect()
    }

    /// What would have been right, by name.
    fn wanted(&self) -> Vec<&'static str> {
        let name = |kind: &Kind| match kind {
            Kind::Mapping => "object",
            Kind::List => "array",
            kind => super::validate::kind_name(*kind),
        };
        match self.what {
            What::Kinds(kinds) => kinds.iter().map(name).collect(),
            What::Choices(choices) => choices.to_vec(),
            _ => Vec::new(),
        }
    }

    fn told(&self) -> String {
        let place = self.place();
        let place = place.get(1..).unwrap_or("");
        let value = || python(self.value, '\'');
        match &self.what {
            What::Format => {
                format!("{place} is invalid: should be of the format 'PORT[/PROTOCOL]'")
            }
            What::Kinds(_) => {
                format!("{place} contains an invalid type, it should be {}", either(&self.wanted()))
            }
            What::Choices(choices) => {
                format!("{place} value {} is not one of ['{}']", value(), choices.join("', '"))
            }
            What::Required(name) => format!("{place} is invalid, {name} is required."),
            What::Twice => format!("{place} value {} has non-unique elements", value()),
            What::Shapes(faults) => {
                let (deeper, why) = shapes(faults);
                format!("{place}{deeper} {why}")
            }
            What::Unknown(keys) => unknown(&self.path, place, keys),
        }
    }
}

fn unknown(path: &[&str], place: &str, keys: &[&str]) -> String {
    let first = keys.first().unwrap_or(&"");
    let verb = if keys.len() == 1 { "does" } else { "do" };
    let none = format!("'{}' {verb} not match any of the regexes: ", keys.join("', '"));
    match path {
        [] => format!("{none}'^x-'\n\n{VERSIONS}"),
        ["services"] => format!(
            "Invalid service name '{first}' - only [a-zA-Z0-9\\._\\-] characters are allowed"
        ),
        ["services", _] => {
            let hint = HINTS.iter().find(|(wrong, _)| wrong == first).map(|(_, meant)| meant);
            let hint = hint.map_or(String::new(), |hint| format!(" (did you mean '{hint}'?)"));
            format!("Unsupported config option for {place}: '{first}'{hint}")
        }
        [_] => format!("{place} value {none}'^[a-zA-Z0-9._-]+$'"),
        _ => format!("{place} value {none}'^x-'"),
    }
}

/// The first mistake that says more than the wrong kind: its place from there, and its words.
fn shapes(faults: &[Fault<'_>]) -> (String, String) {
    let mut kinds = Vec::new();
    for fault in faults {
        let why = match &fault.what {
            What::Shapes(inner) => shapes(inner).1,
            What::Required(name) => {
                return (String::new(), format!("'{name}' is a required property"));
            }
            What::Unknown(keys) => {
                let key = keys.first().unwrap_or(&"");
                return (String::new(), format!("contains unsupported option: '{key}'"));
            }
            What::Twice => format!(
                "contains non-unique items, please remove duplicates from {}",
                python(fault.value, '\'')
            ),
            _ if fault.path.is_empty() => {
                kinds.extend(fault.wanted());
                continue;
            }
            _ => format!(
                "contains {}, which is an invalid type, it should be {}",
                python(fault.value, '"'),
                either(&fault.wanted())
            ),
        };
        return (fault.place(), why);
    }
    (String::new(), format!("contains an invalid type, it should be {}", either(&kinds)))
}

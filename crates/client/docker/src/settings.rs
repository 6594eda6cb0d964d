//! The settings of the client's `config.json` beside its logins (`cli/config/configfile`): default
//! formats, filters of every prune, and a note for each other key where it would act.
//!
//! `HttpHeaders` and `experimental` change no answer of a real Docker, and neither does a key that
//! it does not know.

use crate::effect::{self, Rule};
use crate::prelude::*;
use serde_json::{Map, Value};

struct Setting {
    key: &'static str,
    /// The commands that read the key. If none is named, all do.
    commands: &'static [&'static str],
    role: Role,
}

enum Role {
    Format,
    PruneFilters,
    Noted(&'static Rule),
}

const fn format(key: &'static str, commands: &'static [&'static str]) -> Setting {
    Setting { key, commands, role: Role::Format }
}

const fn noted(
    key: &'static str,
    commands: &'static [&'static str],
    rule: &'static Rule,
) -> Setting {
    Setting { key, commands, role: Role::Noted(rule) }
}

const PRUNES: &[&str] = &[
    "builder prune",
    "container prune",
    "image prune",
    "network prune",
    "system prune",
    "volume prune",
];
const BUILDS: &[&str] = &["build", "builder build", "buildx build", "image build"];
const CREATIONS: &[&str] = &["run", "container run", "create", "container create", "compose"];
const ATTACHMENTS: &[&str] = &[
    "attach",
    "container attach",
    "exec",
    "container exec",
    "run",
    "container run",
    "start",
    "container start",
];
const LOGINS: &[&str] = &["login", "logout", "pull", "image pull", "push", "image push"];
const STACKS: &[&str] = &["stack deploy", "stack ls", "stack ps", "stack rm", "stack services"];

const SETTINGS: &[Setting] = &[
    format("psFormat", &["ps", "container ls"]),
    format("imagesFormat", &["images", "image ls"]),
    format("networksFormat", &["network ls"]),
    format("pluginsFormat", &["plugin ls"]),
    format("volumesFormat", &["volume ls"]),
    format("statsFormat", &["stats", "container stats"]),
    format("serviceInspectFormat", &["service inspect"]),
    format("servicesFormat", &["service ls", "stack services"]),
    format("tasksFormat", &["node ps", "service ps", "stack ps"]),
    format("secretFormat", &["secret ls"]),
    format("configFormat", &["config ls"]),
    format("nodesFormat", &["node ls"]),
    Setting { key: "pruneFilters", commands: PRUNES, role: Role::PruneFilters },
    noted("detachKeys", ATTACHMENTS, effect::DETACH_KEYS),
    noted("credsStore", LOGINS, effect::ANY),
    noted("credHelpers", LOGINS, effect::ANY),
    noted("proxies", CREATIONS, effect::ANY),
    noted("proxies", BUILDS, effect::ANY),
    noted("aliases", BUILDS, effect::ANY),
    noted("stackOrchestrator", STACKS, &Rule::Unless(&["swarm"])),
    noted("kubernetes", STACKS, effect::ANY),
    noted("cliPluginsExtraDirs", &["info", "system info"], effect::ANY),
    noted("currentContext", &[], effect::NOT_DEFAULT),
    noted("plugins", &[], effect::ANY),
    noted("features", &[], effect::ANY),
];

/// Adds the file's settings for a command to its flags, and notes those that have no effect.
pub(crate) fn apply(cx: &mut Cx<'_>, command: &str, parsed: &mut Parsed) {
    let file = crate::logins::read(cx.env).unwrap_or_default();
    for Setting { key, commands, role } in SETTINGS {
        let is_read = commands.is_empty() || commands.contains(&command);
        let Some(value) = value_of(&file, key).filter(|_| is_read) else { continue };
        match role {
            Role::Format => add_format(value, parsed),
            Role::PruneFilters => add_prune_filters(value, parsed),
            Role::Noted(rule) => {
                let thing = rule.thing(&format!("{key} (config.json)"), &text_of(value));
                cx.no_effect(|| Vec::from_iter(thing));
            }
        }
    }
}

/// Go's reader of JSON ignores the case of a key.
fn value_of<'f>(file: &'f Map<String, Value>, key: &str) -> Option<&'f Value> {
    file.iter().find_map(|(name, value)| name.eq_ignore_ascii_case(key).then_some(value))
}

/// A value as a flag would have it, and nothing for an empty one.
fn text_of(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Null => String::new(),
        Value::Array(items) if items.is_empty() => String::new(),
        Value::Object(map) if map.is_empty() => String::new(),
        Value::Bool(_) | Value::Number(_) | Value::Array(_) | Value::Object(_) => value.to_string(),
    }
}

fn add_format(value: &Value, parsed: &mut Parsed) {
    let has_layout = ["quiet", "pretty", "tree", "cluster"].iter().any(|flag| parsed.bool(flag));
    if let Some(format) = value.as_str()
        && !has_layout
        && parsed.str("format").is_empty()
    {
        parsed.values.push(("format", format.to_owned()));
    }
}

/// A filter of the file gives way to its opposite on the command line.
fn add_prune_filters(value: &Value, parsed: &mut Parsed) {
    for filter in value.as_array().into_iter().flatten().filter_map(Value::as_str) {
        let opposite = match filter.split_once('=') {
            Some(("label", label)) => Some(format!("label!={label}")),
            Some(("label!", label)) => Some(format!("label={label}")),
            Some(_) => None,
            None => continue,
        };
        if opposite.is_none_or(|opposite| !parsed.list("filter").contains(&opposite)) {
            parsed.values.push(("filter", filter.to_owned()));
        }
    }
}

//! A loaded stack as `docker stack config` prints it.
//!
//! Docker decodes a file into Go's structures (`cli/compose/types`) and encodes those again. So
//! fields come in the structures' order, and what is empty or has no field is left out.

use super::Project;
use crate::Dict;
use crate::value::{go_text, is_empty};
use Shape::{Bytes, Each, Given, GivenSpan, Items, Limit, Plain, Span, Struct, Texts, Whole};
use serde_json::Value;
use yaml::{Dialect, write};

/// Fields in their order. Neighbours of one shape share a row, and `x-` stands for all extensions.
pub(crate) type Fields = &'static [(&'static str, Shape)];

/// How a field is printed. An empty one is left out, unless its shape says otherwise.
#[derive(Clone, Copy)]
pub(crate) enum Shape {
    /// As it was loaded.
    Plain,
    /// As it was loaded, also if it is 0 or false.
    Given,
    /// Nanoseconds as a duration.
    Span,
    /// Like `Span`, also if it is 0.
    GivenSpan,
    /// A number as a text.
    Bytes,
    /// A list whose numbers become texts.
    Texts,
    /// One number, or a soft and a hard one.
    Limit,
    /// A structure.
    Struct(Fields),
    /// A structure, also if it has nothing to print.
    Whole(Fields),
    /// A list of structures.
    Items(Fields),
    /// A mapping from names to values of one shape.
    Each(&'static Self),
}

static SERVICE: Fields = &[
    (
        "build",
        Struct(&[("context dockerfile args labels cache_from extra_hosts network target", Plain)]),
    ),
    ("cap_add cap_drop cgroupns_mode cgroup_parent command", Plain),
    ("configs", Items(FILE_REFERENCE)),
    ("container_name", Plain),
    ("credential_spec", Struct(&[("config file registry", Plain)])),
    ("depends_on", Plain),
    ("deploy", Struct(DEPLOY)),
    ("devices dns dns_search domainname entrypoint environment env_file", Plain),
    ("expose", Texts),
    ("external_links extra_hosts hostname", Plain),
    ("healthcheck", Whole(HEALTHCHECK)),
    ("image", Plain),
    ("init", Given),
    ("ipc isolation labels links", Plain),
    ("logging", Whole(&[("driver options", Plain)])),
    ("mac_address network_mode", Plain),
    ("networks", Each(&Whole(&[("aliases driver_opts ipv4_address ipv6_address", Plain)]))),
    ("pid", Plain),
    ("ports", Items(&[("mode target published protocol", Plain)])),
    ("privileged read_only restart", Plain),
    ("secrets", Items(FILE_REFERENCE)),
    ("security_opt shm_size stdin_open", Plain),
    ("stop_grace_period", GivenSpan),
    ("stop_signal sysctls tmpfs tty", Plain),
    ("ulimits", Each(&Limit)),
    ("user userns_mode", Plain),
    ("volumes", Items(MOUNT)),
    ("working_dir x-", Plain),
];

pub(crate) const FILE_REFERENCE: Fields = &[("source target uid gid", Plain), ("mode", Given)];

pub(crate) const DEPLOY: Fields = &[
    ("mode", Plain),
    ("replicas", Given),
    ("labels", Plain),
    ("update_config rollback_config", Whole(ROLLOUT)),
    ("resources", Struct(&[("limits reservations", Whole(RESOURCES))])),
    ("restart_policy", Whole(RESTART_POLICY)),
    ("placement", Struct(&[("constraints preferences max_replicas_per_node", Plain)])),
    ("endpoint_mode", Plain),
];

const ROLLOUT: Fields = &[
    ("parallelism", Given),
    ("delay", Span),
    ("failure_action", Plain),
    ("monitor", Span),
    ("max_failure_ratio order", Plain),
];

const RESOURCES: Fields = &[("cpus", Plain), ("memory", Bytes), ("pids generic_resources", Plain)];

const RESTART_POLICY: Fields =
    &[("condition", Plain), ("delay", GivenSpan), ("max_attempts", Given), ("window", GivenSpan)];

pub(crate) const HEALTHCHECK: Fields = &[
    ("test", Plain),
    ("timeout interval", GivenSpan),
    ("retries", Given),
    ("start_period start_interval", GivenSpan),
    ("disable", Plain),
];

const MOUNT: Fields = &[
    ("type source target read_only consistency", Plain),
    ("bind volume tmpfs", Whole(&[("propagation nocopy subpath size", Plain)])),
];

static NETWORK: Fields = &[
    ("name driver driver_opts", Plain),
    ("ipam", Struct(&[("driver config", Plain)])),
    ("external internal attachable labels x-", Plain),
];

static VOLUME: Fields = &[("name driver driver_opts external labels x-", Plain)];

static FILE: Fields = &[("name file external labels driver driver_opts template_driver x-", Plain)];

/// The text of a project.
#[must_use]
pub fn config(project: &Project) -> String {
    let mut file = Dict::new();
    file.insert("version".to_owned(), format!("3.{}", project.version).into());
    for (name, section, fields) in [
        ("services", &project.services, SERVICE),
        ("networks", &project.networks, NETWORK),
        ("volumes", &project.volumes, VOLUME),
        ("secrets", &project.secrets, FILE),
        ("configs", &project.configs, FILE),
    ] {
        if name == "services" || !section.is_empty() {
            file.insert(name.to_owned(), each(section, Whole(fields)).into());
        }
    }
    file.extend(each(&project.extras, Plain));
    write::in_order(&file.into(), Dialect::Stack29)
}

fn shaped(value: &Value, shape: Shape) -> Value {
    let items = |list: &[Value], shape| list.iter().map(|item| shaped(item, shape)).collect();
    match (shape, value) {
        (Span | GivenSpan, Value::Number(ns)) => {
            template::go_duration(ns.as_i64().unwrap_or(0)).into()
        }
        (Span | GivenSpan, Value::String(text)) => template::parse_duration(text)
            .map_or_else(|_| value.clone(), |ns| template::go_duration(ns).into()),
        (Bytes, value) => go_text(value).into(),
        (Texts, Value::Array(list)) => items(list, Bytes),
        (Limit, Value::Object(map)) => structure(map, &[("soft hard", Plain)]).into(),
        (Limit, value) if is_empty(value) => Dict::new().into(),
        (Struct(fields) | Whole(fields), Value::Object(map)) => structure(map, fields).into(),
        (Items(fields), Value::Array(list)) => items(list, Whole(fields)),
        (Each(shape), Value::Object(map)) => each(map, *shape).into(),
        (_, Value::Object(map)) => each(map, Plain).into(),
        (_, Value::Array(list)) => items(list, Plain),
        (_, value) => value.clone(),
    }
}

/// The fields of a mapping that are printed, in their order.
pub(crate) fn structure(map: &Dict, fields: Fields) -> Dict {
    let mut printed = Dict::new();
    for (names, shape) in fields {
        for name in names.split(' ') {
            if name == "x-" {
                let mut extras = map.clone();
                extras.retain(|key, _| key.starts_with(name));
                printed.extend(each(&extras, Plain));
            } else if let Some(value) = map.get(name).filter(|value| !value.is_null()) {
                let new = shaped(value, *shape);
                let kept = matches!(shape, Given | GivenSpan | Whole(_));
                if kept || !(is_empty(value) || is_empty(&new)) {
                    printed.insert(name.to_owned(), new);
                }
            }
        }
    }
    printed
}

/// A mapping in the order of its names, each value in that shape.
pub(crate) fn each(map: &Dict, shape: Shape) -> Dict {
    let mut entries: Vec<(&String, &Value)> = map.iter().collect();
    entries.sort_by_cached_key(|(name, _)| rank(name));
    entries.into_iter().map(|(name, value)| (name.clone(), shaped(value, shape))).collect()
}

/// A name's place in yaml.v3's order: signs before numbers before letters, and numbers by their
/// value. Right behind a number, letters come before signs.
fn rank(name: &str) -> Vec<(u8, u128, usize)> {
    let letters: Vec<char> = name.chars().collect();
    let mut behind_number = false;
    let part = |part: &[char]| {
        let first = part.first().copied().unwrap_or_default();
        let behind = std::mem::replace(&mut behind_number, first.is_ascii_digit());
        if first.is_ascii_digit() {
            return (1, String::from_iter(part).parse().unwrap_or(u128::MAX), part.len());
        }
        (if first.is_alphabetic() == behind { 0 } else { 2 }, u128::from(first), 0)
    };
    letters.chunk_by(|a, b| a.is_ascii_digit() && b.is_ascii_digit()).map(part).collect()
}

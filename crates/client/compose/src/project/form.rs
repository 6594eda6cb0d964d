//! The one form of a service that the commands read, and how two of them are laid together.
//!
//! It is the form that `docker-compose config` prints. Paths are absolute, and what may be a list
//! or a mapping is a mapping.

use super::Program::{self, Plugin, Standalone};
use crate::stack::short;
use crate::syntax::{few_ports, port_spec};
use crate::value::{flag, go_text, text, word};
use crate::{Dict, absolute};
use api::{Complaint, Release};
use serde_json::{Value, json};

/// Where a file's relative paths begin.
pub struct Folders<'a> {
    /// The folder of the file.
    pub dir: &'a str,
    /// The folder that `~` stands for.
    pub home: &'a str,
}

impl Folders<'_> {
    pub(super) fn path(&self, path: &str) -> String {
        match path.strip_prefix('~') {
            Some(rest) => format!("{}{rest}", self.home),
            None => absolute(self.dir, path),
        }
    }

    fn resolve(&self, value: Option<&mut Value>) {
        if let Some(Value::String(path)) = value
            && !is_address(path)
        {
            *path = self.path(path);
        }
    }
}

/// Whether a build's context is somewhere else.
#[must_use]
pub fn is_address(path: &str) -> bool {
    path.contains("://") || path.starts_with("github.com/") || path.starts_with("git@")
}

/// Makes a text of a number or a truth, as Python or Go writes it.
pub(super) fn as_text(value: &mut Value, program: Program) {
    if value.is_number() || value.is_boolean() {
        *value = match program {
            Standalone => crate::value::python(value, '\'').into(),
            Plugin => go_text(value).into(),
        };
    }
}

/// Makes a mapping of a list of `name=value`.
fn to_mapping(value: Option<&mut Value>, nothing: &Value) {
    if let Some(value) = value.filter(|value| value.is_array()) {
        *value = Value::Object(short::split(value.take(), nothing));
    }
}

/// Makes a service's short forms long.
pub fn service(spec: &mut Dict, place: &Folders<'_>) -> Result<(), Complaint> {
    for (key, value) in spec.iter_mut() {
        match key.as_str() {
            "environment" | "networks" => to_mapping(Some(value), &Value::Null),
            "labels" | "sysctls" => to_mapping(Some(value), &"".into()),
            "depends_on" => to_mapping(Some(value), &json!({"condition": "service_started"})),
            "dns" | "dns_search" | "tmpfs" | "env_file" if value.is_string() => {
                *value = json!([value.take()]);
            }
            "build" if value.is_string() => *value = json!({"context": value.take()}),
            "extends" if value.is_string() => *value = json!({"service": value.take()}),
            "healthcheck" if value["disable"] == true => *value = json!({"test": ["NONE"]}),
            _ => {}
        }
        match (key.as_str(), value) {
            ("build", build) => {
                place.resolve(build.get_mut("context"));
                to_mapping(build.get_mut("args"), &Value::Null);
                to_mapping(build.get_mut("labels"), &"".into());
            }
            ("extends", extends) => place.resolve(extends.get_mut("file")),
            ("env_file", Value::Array(list)) => {
                for file in list {
                    place.resolve(if file.is_object() { file.get_mut("path") } else { Some(file) });
                }
            }
            ("secrets" | "configs", Value::Array(list)) => {
                for file in list.iter_mut().filter(|file| file.is_string()) {
                    *file = json!({"source": file.take()});
                }
            }
            ("ports", Value::Array(list)) => *list = ports(list)?,
            ("volumes", Value::Array(list)) => {
                list.iter_mut().try_for_each(|item| volume(item, place))?;
            }
            _ => {}
        }
    }
    Ok(())
}

/// What Compose 5 does to a service in its long form: of two items for one place the later stays.
pub(super) fn tidy(spec: &mut Dict, place: &Folders<'_>) {
    spec.retain(|key, value| {
        !(value.is_null() && matches!(key.as_str(), "command" | "entrypoint"))
    });
    for (key, value) in spec {
        match (key.as_str(), value) {
            ("extra_hosts", Value::Array(hosts)) => {
                for host in hosts.iter_mut().filter(|host| !word(host).contains('=')) {
                    *host = word(host).replacen(':', "=", 1).into();
                }
            }
            ("ports" | "volumes" | "expose" | "cap_add" | "cap_drop", Value::Array(list)) => {
                *list = by_place(key, list.drain(..)).into_values().collect();
            }
            ("deploy", Value::Object(deploy)) => to_mapping(deploy.get_mut("labels"), &"".into()),
            ("build", Value::Object(build)) => {
                let secrets = build.get_mut("secrets").and_then(Value::as_array_mut);
                for secret in secrets.into_iter().flatten().filter(|secret| secret.is_string()) {
                    *secret = json!({"source": secret.take()});
                }
            }
            ("develop", Value::Object(develop)) => {
                let rules = develop.get_mut("watch").and_then(Value::as_array_mut);
                rules.into_iter().flatten().for_each(|rule| place.resolve(rule.get_mut("path")));
            }
            _ => {}
        }
    }
}

/// The items of the list under `key`, each by the place that it is for.
fn by_place(key: &str, items: impl Iterator<Item = Value>) -> Dict {
    let place = |item: &Value| match key {
        "volumes" => Volume::of(item).target.to_owned(),
        "ports" => format!("{:>5} {}", word(&item["target"]), port_word(item)),
        "secrets" | "configs" => word(&item["source"]),
        _ => item.to_string(),
    };
    items.map(|item| (place(&item), item)).collect()
}

/// A network, a volume, a secret or a config in its long form.
pub(super) fn object(name: &str, object: &mut Dict, place: &Folders<'_>) {
    to_mapping(object.get_mut("labels"), &"".into());
    place.resolve(object.get_mut("file"));
    if let Some(external) = object.get_mut("external").filter(|external| **external != false) {
        let own = std::mem::replace(external, true.into()).get("name").cloned();
        object.entry("name").or_insert(own.unwrap_or_else(|| name.into()));
    }
}

fn ports(list: &[Value]) -> Result<Vec<Value>, Complaint> {
    let mut ports = Vec::new();
    for item in list {
        if item.is_object() {
            ports.push(item.clone());
            continue;
        }
        let spec = word(item);
        for mapping in port_spec(&spec)? {
            let mut port = json!({"target": mapping.container});
            if !mapping.host.is_empty() {
                let number = mapping.host.parse::<u16>();
                port["published"] = number.map_or(mapping.host.into(), Value::from);
            }
            if !mapping.ip.is_empty() {
                port["host_ip"] = mapping.ip.into();
            }
            if spec.contains('/') {
                port["protocol"] = mapping.protocol.as_str().into();
            }
            ports.push(port);
        }
        few_ports(ports.len())?;
    }
    Ok(ports)
}

/// A port as `docker run -p` takes it.
#[must_use]
pub fn port_word(port: &Value) -> String {
    let (ip, published) = (word(&port["host_ip"]), word(&port["published"]));
    let host = match (ip.is_empty(), published.is_empty()) {
        (true, true) => String::new(),
        (true, false) => format!("{published}:"),
        (false, _) if ip.contains(':') => format!("[{ip}]:{published}:"),
        (false, _) => format!("{ip}:{published}:"),
    };
    format!("{host}{}/{}", word(&port["target"]), port["protocol"].as_str().unwrap_or("tcp"))
}

/// `SOURCE:TARGET:MODE` or a target alone; a mapping stays one.
pub fn volume(item: &mut Value, place: &Folders<'_>) -> Result<(), String> {
    let Some(spec) = item.as_str() else {
        if item["type"] == "bind" {
            place.resolve(item.get_mut("source"));
        }
        return Ok(());
    };
    if spec.matches(':').count() > 2 {
        return Err(format!(
            "Volume {spec} has incorrect format, should be external:internal[:mode]"
        ));
    }
    let mut volume = Volume::of(item);
    let path = place.path(volume.source);
    if volume.source.starts_with(['.', '~']) {
        volume.source = &path;
    }
    if volume.target.len() > 1 {
        volume.target = volume.target.trim_end_matches('/');
    }
    *item = volume.word().into();
    Ok(())
}

/// An item of `volumes`, however it is written.
#[derive(Clone, Copy)]
pub struct Volume<'a> {
    /// Empty for a volume without a name.
    pub source: &'a str,
    /// The path in the container.
    pub target: &'a str,
    /// `ro` or `rw`, perhaps with more options.
    pub mode: &'a str,
    /// `bind`, `volume` or `tmpfs`.
    pub kind: &'a str,
}

impl<'a> Volume<'a> {
    /// Takes an item apart.
    #[must_use]
    pub fn of(item: &'a Value) -> Self {
        if let Value::Object(map) = item {
            let mode = if flag(map, "read_only") { "ro" } else { "rw" };
            let [source, target, kind] = ["source", "target", "type"].map(|key| text(map, key));
            return Self { source, target, mode, kind };
        }
        let spec = item.as_str().unwrap_or("");
        let (source, rest) = spec.split_once(':').unwrap_or(("", spec));
        let (target, mode) = rest.split_once(':').unwrap_or((rest, "rw"));
        Self { source, target, mode, kind: if source.starts_with('/') { "bind" } else { "volume" } }
    }

    /// Whether it is a volume with a name.
    #[must_use]
    pub fn is_named(&self) -> bool {
        self.kind == "volume" && !self.source.is_empty()
    }

    /// The item as `docker run -v` takes it.
    #[must_use]
    pub fn word(&self) -> String {
        let Self { source, target, mode, .. } = self;
        if source.is_empty() { (*target).to_owned() } else { format!("{source}:{target}:{mode}") }
    }
}

/// Removes the entries at those of these places that begin with `prefix`. Names may have dots.
pub(super) fn forget(map: &mut Dict, places: &[String], prefix: &str) {
    fn remove(map: &mut Dict, place: &str) {
        if map.shift_remove(place).is_some() {
            return;
        }
        for (at, _) in place.match_indices('.') {
            let (name, rest) = place.split_at(at);
            if let Some(Value::Object(inner)) = map.get_mut(name) {
                return remove(inner, rest.trim_start_matches('.'));
            }
        }
    }
    places.iter().filter_map(|place| place.strip_prefix(prefix)).for_each(|it| remove(map, it));
}

/// Lays one mapping over another. Lists grow, but for command lines; an item for the same place
/// replaces the earlier one.
pub fn merge(base: &mut Dict, over: Dict, release: Release) {
    for (key, value) in over {
        match (base.get_mut(&key), value) {
            (Some(Value::Object(old)), Value::Object(new)) => merge(old, new, release),
            (Some(Value::Object(_)), Value::Null) => {}
            (Some(Value::Array(old)), Value::Array(new))
                if !matches!(key.as_str(), "command" | "entrypoint" | "test") =>
            {
                let mut items = by_place(&key, old.drain(..).chain(new));
                // later files of variables win, so their order stays; Compose 5 sorts nothing
                if key != "env_file" && release == Release::V20_10 {
                    items.sort_keys();
                }
                old.extend(items.into_values());
            }
            (_, value) => drop(base.insert(key, value)),
        }
    }
}

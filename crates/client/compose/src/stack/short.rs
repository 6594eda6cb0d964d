//! The short forms of a service's lists: ports, volumes, secrets, configs, networks, ulimits.
//!
//! Docker: the transformers in `cli/compose/loader/loader.go`, and `volume.go` beside it.

use super::Host;
use super::loader::{count, go_kind};
use super::wording::{Fault, Faults};
use crate::Dict;
use crate::syntax::{few_ports, port_range, port_spec};
use crate::value::go_text;
use api::Complaint;
use serde_json::{Value, json};

/// A mapping or a list of `name=value` as a mapping of texts; `nothing` stands for no value.
pub(crate) fn mapping(value: Value, nothing: &str) -> Dict {
    let text = |value: Value| match value {
        Value::Null => nothing.into(),
        value => Value::String(go_text(&value)),
    };
    match value {
        Value::Object(map) => map.into_iter().map(|(name, value)| (name, text(value))).collect(),
        value => split(value, &nothing.into()),
    }
}

/// Like [`mapping`], for variables. One without a value stays null, to be filled in later.
pub(super) fn environment(value: Value) -> Dict {
    match value {
        Value::Object(map) => map
            .into_iter()
            .map(|(name, value)| match value {
                Value::Null => (name, Value::Null),
                value => (name, Value::String(go_text(&value))),
            })
            .collect(),
        value => split(value, &Value::Null),
    }
}

pub(crate) fn split(value: Value, nothing: &Value) -> Dict {
    let Value::Array(list) = value else { return Dict::new() };
    list.iter()
        .filter_map(Value::as_str)
        .map(|word| match word.split_once('=') {
            Some((name, value)) => (name.to_owned(), value.into()),
            None => (word.to_owned(), nothing.clone()),
        })
        .collect()
}

/// Makes all the lists long; mistakes are added to the others.
pub(super) fn lists(service: &mut Dict, faults: &mut Faults, host: &mut impl Host) {
    if let Some(Value::Array(list)) = service.get_mut("ports") {
        match ports(list, host) {
            Ok(ports) => *list = ports,
            Err(why) => faults.push(("Ports".to_owned(), Fault::Said(why))),
        }
        counts(list, "Ports", &[("target", "Target"), ("published", "Published")], faults);
    }
    if let Some(Value::Array(list)) = service.get_mut("volumes") {
        for (index, value) in list.iter_mut().enumerate() {
            if let Value::String(text) = value {
                match volume(text) {
                    Ok(volume) => *value = volume,
                    Err(why) => faults.push((format!("Volumes[{index}]"), Fault::Said(why.into()))),
                }
            }
        }
    }
    for (key, name) in [("secrets", "Secrets"), ("configs", "Configs")] {
        let Some(Value::Array(list)) = service.get_mut(key) else { continue };
        for value in list.iter_mut().filter(|value| value.is_string()) {
            *value = json!({"source": value.take()});
        }
        counts(list, name, &[("mode", "Mode")], faults);
    }
    if let Some(networks) = service.get_mut("networks")
        && let Value::Array(list) = networks
    {
        let names = list.iter().filter_map(Value::as_str);
        let map: Dict = names.map(|name| (name.to_owned(), Value::Null)).collect();
        *networks = Value::Object(map);
    }
    let networks = service.get_mut("networks").and_then(Value::as_object_mut);
    let networks = networks.into_iter().flat_map(Dict::values_mut);
    for options in networks.filter_map(|network| network.get_mut("driver_opts")) {
        *options = Value::Object(mapping(options.take(), ""));
    }
    if let Some(Value::Object(ulimits)) = service.get_mut("ulimits") {
        for (name, value) in ulimits {
            let limits = value.as_object();
            let numbers = limits.map_or_else(|| vec![&*value], |map| map.values().collect());
            if let Some(odd) = numbers.iter().find(|value| !value.is_i64()) {
                let why = format!("invalid type {} for ulimits", go_kind(odd));
                faults.push((format!("Ulimits[{name}]"), Fault::Said(why.into())));
            }
        }
    }
}

/// Numbers from 0 in a list's items.
fn counts(list: &mut [Value], name: &str, keys: &[(&str, &str)], faults: &mut Faults) {
    for (index, item) in list.iter_mut().enumerate() {
        for (key, place) in keys {
            let Some(value) = item.get_mut(*key) else { continue };
            match count(value) {
                Ok(new) => *value = new,
                Err(fault) => faults.push((format!("{name}[{index}].{place}"), fault)),
            }
        }
    }
}

fn ports(list: &[Value], host: &mut impl Host) -> Result<Vec<Value>, Complaint> {
    let mut ports = Vec::new();
    for value in list {
        let text = match value {
            Value::Object(_) => {
                ports.push(value.clone());
                continue;
            }
            Value::String(text) => text.clone(),
            Value::Number(number) if !number.is_f64() => number.to_string(),
            other => return Err(format!("invalid type {} for port", go_kind(other)).into()),
        };
        let mut mappings = port_spec(&text)?;
        few_ports(mappings.len())?;
        mappings.sort_by_key(|mapping| mapping.container.to_string());
        for mapping in mappings {
            let protocol = mapping.protocol.as_str();
            if !mapping.ip.is_empty() && mapping.ip != "0.0.0.0" {
                host.warn(format!(
                    "ignoring IP-address ({}:{}:{}/{protocol}) service will listen on '0.0.0.0'",
                    mapping.ip, mapping.host, mapping.container
                ));
            }
            let (low, high) = port_range(&mapping.host).unwrap_or((0, 0));
            few_ports(ports.len() + usize::from(high - low))?;
            for published in low..=high {
                ports.push(json!({
                    "mode": "ingress",
                    "target": mapping.container,
                    "published": published,
                    "protocol": protocol,
                }));
            }
        }
    }
    Ok(ports)
}

/// `[source:]target[:options]`; a single letter before a colon is a drive of Windows.
///
/// # Errors
/// The client's words for a text of another form.
pub fn volume(spec: &str) -> Result<Value, String> {
    if spec.is_empty() {
        return Err("invalid empty volume spec".to_owned());
    }
    if spec.len() < 3 {
        return Ok(json!({"type": "volume", "target": spec}));
    }
    let mut parts: Vec<String> = vec![String::new()];
    for c in spec.chars() {
        let Some(part) = parts.last_mut() else { break };
        let mut letters = part.chars();
        let drive = letters.next().is_some_and(char::is_alphabetic) && letters.next().is_none();
        if c == ':' && !drive { parts.push(String::new()) } else { part.push(c) }
    }
    let invalid = |why: &str| Err(format!("invalid spec: {spec}: {why}"));
    let mut volume = Dict::new();
    let count = parts.len();
    for (index, part) in parts.into_iter().enumerate() {
        if part.is_empty() {
            return invalid("empty section between colons");
        }
        let last = index + 1 == count;
        match index {
            0 if last => drop(volume.insert("target".to_owned(), part.into())),
            0 => drop(volume.insert("source".to_owned(), part.into())),
            1 => drop(volume.insert("target".to_owned(), part.into())),
            _ if !last => return invalid("too many colons"),
            _ => part.split(',').for_each(|option| mount_option(&mut volume, option)),
        }
    }
    let source = volume.get("source").and_then(Value::as_str).unwrap_or("");
    let drive = source.chars().count() > 1
        && source.starts_with(char::is_alphabetic)
        && source.chars().nth(1) == Some(':');
    let path = source.starts_with(['.', '/', '~']) || source.starts_with("\\\\") || drive;
    volume.insert("type".to_owned(), if path { "bind" } else { "volume" }.into());
    Ok(Value::Object(volume))
}

fn mount_option(volume: &mut Dict, option: &str) {
    let (key, value) = match option {
        "ro" => ("read_only", json!(true)),
        "rw" => ("read_only", json!(false)),
        "nocopy" => ("volume", json!({"nocopy": true})),
        "private" | "rprivate" | "shared" | "rshared" | "slave" | "rslave" => {
            ("bind", json!({"propagation": option}))
        }
        _ => return,
    };
    volume.insert(key.to_owned(), value);
}

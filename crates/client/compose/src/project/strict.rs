//! What Compose 5 finds wrong with a file before and after it asks the schema.

use crate::Dict;
use crate::schema::cause;
use crate::syntax::parse_bytes;
use crate::value::{entries, flag, items, text};
use serde_json::Value;

/// Checks a file whose variables are replaced. Errors call it `name`.
pub(super) fn check(top: Dict, name: &str) -> Result<Dict, String> {
    outline(&top)?;
    let top = Value::Object(top);
    cause::validate(&top).map_err(|why| format!("validating {name}: {why}"))?;
    let Value::Object(top) = top else { return Ok(Dict::new()) };
    for (name, spec) in entries(&top, "services") {
        decodable(spec).map_err(|(key, why)| {
            format!(
                "decoding failed due to the following error(s):\n\n'services[{name}].{key}' {why}"
            )
        })?;
    }
    for (name, volume) in entries(&top, "volumes").filter(|(_, volume)| flag(volume, "external")) {
        let own =
            |key: &&String| !matches!(key.as_str(), "name" | "external") && !key.starts_with("x-");
        if let Some(key) = volume.keys().find(own) {
            return Err(format!(
                "volumes.{name}: conflicting parameters \"external\" and \"{key}\" specified"
            ));
        }
    }
    Ok(top)
}

/// The mistakes that stop Compose while it lays files together, which it does even with one.
fn outline(top: &Dict) -> Result<(), String> {
    let services = match top.get("services") {
        None => return Ok(()),
        Some(Value::Object(services)) => services,
        Some(_) => return Err("services must be a mapping".to_owned()),
    };
    for (name, spec) in services.iter().filter(|(_, spec)| !spec.is_null()) {
        let Value::Object(spec) = spec else {
            return Err(format!("services.{name} must be a mapping"));
        };
        for key in ["environment", "labels"] {
            if let Some(at) = items(spec, key).position(Value::is_object) {
                return Err(format!(
                    "services.{name}.{key}.[{at}]: unexpected type map[string]interface {{}}"
                ));
            }
        }
        let portless = |item: &Value| item.is_object() && item["target"].is_null();
        if let Some(at) = items(spec, "ports").position(portless) {
            return Err(format!(
                "service ports services.{name}.ports.[{at}] is missing a target port"
            ));
        }
        let aimless = |item: &Value| item.is_object() && !item["target"].is_string();
        if let Some(at) = items(spec, "volumes").position(aimless) {
            return Err(format!(
                "service volume services.{name}.volumes.[{at}] is missing a mount target"
            ));
        }
    }
    Ok(())
}

/// The first key of a service whose text does not fit its type in Go, and why.
fn decodable(spec: &Dict) -> Result<(), (String, String)> {
    let names = items(spec, "environment").filter_map(|item| item.as_str()?.split('=').next());
    if let Some(name) = names.into_iter().find(|name| name.ends_with(' ')) {
        let why = format!("environment variable {name} is declared with a trailing space");
        return Err(("environment".to_owned(), why));
    }
    for key in ["mem_limit", "mem_reservation", "shm_size"] {
        if !text(spec, key).is_empty() {
            parse_bytes(text(spec, key)).map_err(|why| (key.to_owned(), why))?;
        }
    }
    let spans = ["interval", "timeout", "start_period", "start_interval"];
    let of_check = spans.map(|key| {
        (format!("healthcheck.{key}"), spec.get("healthcheck").and_then(|check| check.get(key)))
    });
    let own = ("stop_grace_period".to_owned(), spec.get("stop_grace_period"));
    for (key, span) in of_check.into_iter().chain([own]) {
        if let Some(Err(why)) = span.and_then(Value::as_str).map(template::parse_duration) {
            return Err((key, why));
        }
    }
    Ok(())
}

/// A complaint about a port's short form, as Compose 5 spells it.
pub(super) fn respelt(why: &str) -> String {
    why.replacen("Invalid ip ", "invalid IP ", 1).replacen("Invalid ", "invalid ", 1)
}

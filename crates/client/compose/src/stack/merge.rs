//! Lays one file over another as Docker does: what is given and not empty wins, lists grow,
//! networks, volumes, secrets and configs of the same name are replaced whole.
//!
//! Docker: `cli/compose/loader/merge.go` over mergo.

use super::Project;
use super::loader::at;
use crate::Dict;
use crate::value::is_empty;
use api::Release;
use serde_json::Value;

pub(super) fn merge(base: &mut Project, over: Project, release: Release) {
    base.networks.extend(over.networks);
    base.volumes.extend(over.volumes);
    base.secrets.extend(over.secrets);
    base.configs.extend(over.configs);
    for (name, service) in over.services {
        match (base.services.get_mut(&name), service) {
            (Some(Value::Object(old)), Value::Object(new)) => self::service(old, new, release),
            (_, service) => drop(base.services.insert(name, service)),
        }
    }
}

/// Lists in which a later item replaces the earlier one that has the same value under this key.
const KEYED: [(&str, &str, Release); 4] = [
    ("secrets", "source", Release::V20_10),
    ("configs", "source", Release::V20_10),
    ("ports", "published", Release::V20_10),
    ("volumes", "target", Release::V29),
];

/// Values that 29 replaces whole, even by a 0.
const REPLACED: [&str; 7] = [
    "command",
    "entrypoint",
    "deploy.replicas",
    "deploy.restart_policy.max_attempts",
    "deploy.rollback_config.parallelism",
    "deploy.update_config.parallelism",
    "healthcheck.retries",
];

fn service(old: &mut Dict, mut new: Dict, release: Release) {
    for path in REPLACED.into_iter().filter(|_| release >= Release::V29) {
        let given = at(&mut new, path).filter(|value| value.is_number() || !is_empty(value));
        if let (Some(old), Some(new)) = (at(old, path), given) {
            *old = new.take();
        }
    }
    if let Some(Value::Object(new)) = new.remove("logging") {
        logging(old, new);
    }
    for (name, key, since) in KEYED {
        // 29 takes a list as it is if the earlier file has none.
        if release < since || (release >= Release::V29 && !old.contains_key(name)) {
            continue;
        }
        let mut list: Vec<Value> = Vec::new();
        for item in items(old.remove(name)).into_iter().chain(items(new.remove(name))) {
            // The last one of a key is kept. Ports that are not published have one key together.
            list.retain(|old| old[key] != item[key]);
            list.push(item);
        }
        list.sort_by_key(|item| (item[key].as_u64(), item[key].as_str().map(str::to_owned)));
        old.insert(name.to_owned(), Value::Array(list));
    }
    if let (Some(Value::Object(old)), Some(Value::Object(new))) =
        (old.get_mut("networks"), new.get("networks"))
    {
        for name in new.iter().filter(|(_, value)| value.is_object()).map(|(name, _)| name) {
            if let Some(Value::Object(network)) = old.get_mut(name) {
                network.remove("aliases");
            }
        }
    }
    mapping(old, new);
}

fn items(value: Option<Value>) -> Vec<Value> {
    match value {
        Some(Value::Array(list)) => list,
        _ => Vec::new(),
    }
}

fn mapping(old: &mut Dict, new: Dict) {
    for (name, value) in new {
        match (old.get_mut(&name), value) {
            (None, value) => drop(old.insert(name, value)),
            (Some(Value::Object(old)), Value::Object(new)) => {
                // values of these are texts, and an empty text is one
                match name.as_str() {
                    "labels" | "sysctls" | "ulimits" => old.extend(new),
                    _ => mapping(old, new),
                }
            }
            (Some(Value::Array(old)), Value::Array(new)) => old.extend(new),
            (Some(old), value) if !is_empty(&value) => *old = value,
            (Some(_), _) => {}
        }
    }
}

/// Options are laid over those of the same driver; another driver brings its own only.
fn logging(service: &mut Dict, new: Dict) {
    let driver =
        |logging: &Dict| logging.get("driver").and_then(Value::as_str).unwrap_or("").to_owned();
    let Some(Value::Object(old)) = service.get_mut("logging") else {
        service.insert("logging".to_owned(), Value::Object(new));
        return;
    };
    let (before, after) = (driver(old), driver(&new));
    if before != after && !before.is_empty() && !after.is_empty() {
        *old = new;
        return;
    }
    if before.is_empty() && !after.is_empty() {
        old.insert("driver".to_owned(), after.into());
    }
    if let (Some(Value::Object(old)), Some(Value::Object(new))) =
        (old.get_mut("options"), new.get("options").cloned())
    {
        old.extend(new);
    }
}

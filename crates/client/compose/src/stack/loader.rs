//! Makes a valid file's short ways of writing long, and finds what only shows then.
//!
//! Docker: `cli/compose/loader/loader.go`. Its decoder goes on after a mistake and tells all of a
//! service's; so do the tables here.

use super::wording::{Fault, Faults, report};
use super::{Host, Project, StackContext, short};
use crate::Dict;
use crate::absolute;
use crate::syntax::{parse_bytes, shell_words};
use crate::value::{go_text, text};
use api::{Complaint, Release};
use serde_json::{Value, json};
use template::parse_duration;

/// The type that a value is turned into.
#[derive(Clone, Copy)]
enum Form {
    /// Words of a command line.
    Words,
    /// One text or a list of them.
    List,
    /// A mapping, for which the text of its `context` may stand.
    Build,
    /// Like `Labels`, but a name may lack a value.
    Variables,
    /// Names and values; a list's items are split at `=`.
    Labels,
    /// `name:address` words.
    Hosts,
    /// A whole number from 0.
    Count,
    /// Bytes.
    Size,
    /// Nanoseconds.
    Span,
    /// `CMD-SHELL` before a text.
    Test,
    /// Text only, though the schema lets numbers through.
    Text,
}

/// Where in a service, under which name Docker tells of it, and what it becomes.
static FORMS: &[(&str, &str, Form)] = &[
    ("build", "", Form::Build),
    ("build.args", "", Form::Variables),
    ("build.labels", "", Form::Labels),
    ("build.extra_hosts", "", Form::Hosts),
    ("command", "Command", Form::Words),
    ("entrypoint", "Entrypoint", Form::Words),
    ("dns", "", Form::List),
    ("dns_search", "", Form::List),
    ("env_file", "", Form::List),
    ("tmpfs", "", Form::List),
    ("labels", "", Form::Labels),
    ("sysctls", "", Form::Labels),
    ("logging.options", "", Form::Labels),
    ("extra_hosts", "", Form::Hosts),
    ("shm_size", "shm_size", Form::Text),
    ("stop_grace_period", "stop_grace_period", Form::Span),
    ("healthcheck.test", "", Form::Test),
    ("healthcheck.retries", "HealthCheck.Retries", Form::Count),
    ("healthcheck.interval", "HealthCheck.Interval", Form::Span),
    ("healthcheck.timeout", "HealthCheck.Timeout", Form::Span),
    ("healthcheck.start_period", "HealthCheck.start_period", Form::Span),
    ("healthcheck.start_interval", "HealthCheck.start_interval", Form::Span),
    ("deploy.labels", "", Form::Labels),
    ("deploy.replicas", "Deploy.Replicas", Form::Count),
    ("deploy.update_config.parallelism", "Deploy.update_config.Parallelism", Form::Count),
    ("deploy.update_config.delay", "Deploy.update_config.Delay", Form::Span),
    ("deploy.update_config.monitor", "Deploy.update_config.Monitor", Form::Span),
    ("deploy.rollback_config.parallelism", "Deploy.rollback_config.Parallelism", Form::Count),
    ("deploy.rollback_config.delay", "Deploy.rollback_config.Delay", Form::Span),
    ("deploy.rollback_config.monitor", "Deploy.rollback_config.Monitor", Form::Span),
    ("deploy.resources.limits.memory", "Deploy.Resources.Limits.memory", Form::Size),
    ("deploy.resources.reservations.memory", "Deploy.Resources.Reservations.memory", Form::Size),
    ("deploy.restart_policy.max_attempts", "Deploy.restart_policy.max_attempts", Form::Count),
    ("deploy.restart_policy.delay", "Deploy.restart_policy.Delay", Form::Span),
    ("deploy.restart_policy.window", "Deploy.restart_policy.Window", Form::Span),
    (
        "deploy.placement.max_replicas_per_node",
        "Deploy.Placement.max_replicas_per_node",
        Form::Count,
    ),
];

/// The value at a path of names.
pub(super) fn at<'a>(service: &'a mut Dict, path: &str) -> Option<&'a mut Value> {
    match path.split_once('.') {
        None => service.get_mut(path),
        Some((name, rest)) => at(service.get_mut(name)?.as_object_mut()?, rest),
    }
}

fn form(value: Value, form: Form, release: Release) -> Result<Value, Fault> {
    let list = |words: Vec<String>| Value::Array(words.into_iter().map(Value::String).collect());
    Ok(match (form, value) {
        (Form::Words, Value::String(text)) => list(shell_words(&text).map_err(Fault::said)?),
        (Form::List, Value::String(text)) => list(vec![text]),
        (Form::Test, Value::String(text)) => list(vec!["CMD-SHELL".to_owned(), text]),
        (Form::Labels, value) => Value::Object(short::mapping(value, "")),
        (Form::Build, Value::String(context)) => json!({"context": context}),
        (Form::Variables, value) => Value::Object(short::environment(value)),
        (Form::Hosts, Value::Array(hosts)) if release >= Release::V29 => {
            list(hosts.iter().filter_map(|host| host_of_29(host.as_str()?)).collect())
        }
        (Form::Hosts, Value::Object(map)) => {
            let mut hosts: Vec<String> = map
                .iter()
                .filter(|(_, value)| !value.is_null())
                .map(|(name, value)| match value {
                    Value::Number(number) if number.is_f64() => {
                        format!("{name}:%!s(float64={})", go_text(value))
                    }
                    Value::Number(_) => format!("{name}:%!s(int={})", go_text(value)),
                    value => format!("{name}:{}", go_text(value)),
                })
                .collect();
            hosts.sort();
            return match release {
                Release::V20_10 => Ok(list(hosts)),
                Release::V29 | Release::V29_7 => self::form(list(hosts), form, release),
            };
        }
        (Form::Count, value) => count(&value)?,
        (Form::Size, Value::String(text)) => parse_bytes(&text).map_err(Fault::said)?.into(),
        (Form::Span, Value::String(text)) => parse_duration(&text).map_err(Fault::said)?.into(),
        (Form::Text, value @ Value::Number(_)) => {
            return Err(Fault::NoText(go_kind(&value), value.to_string()));
        }
        (_, value) => value,
    })
}

/// `name:address` from that form or from `name=address`; the address may stand in brackets.
fn host_of_29(entry: &str) -> Option<String> {
    let (name, address) = entry.split_once('=').or_else(|| entry.split_once(':'))?;
    let bare = address.strip_prefix('[').and_then(|address| address.strip_suffix(']'));
    Some(format!("{name}:{}", bare.unwrap_or(address)))
}

/// A whole number from 0; what stands behind a point is dropped.
pub(super) fn count(value: &Value) -> Result<Value, Fault> {
    let overflows = |text: String| Err(Fault::Negative(text));
    match value {
        Value::Number(number) => match (number.as_u64(), number.as_i64(), number.as_f64()) {
            (None, Some(number), _) => overflows(number.to_string()),
            (None, None, Some(number)) if number < 0.0 => overflows(format!("{number:.6}")),
            (None, None, Some(number)) => {
                let whole = format!("{:.0}", number.trunc());
                Ok(whole.parse::<u64>().unwrap_or(u64::MAX).into())
            }
            _ => Ok(value.clone()),
        },
        value => Ok(value.clone()),
    }
}

/// The sections of a file that was found valid.
pub(super) fn sections<H: Host>(
    mut file: Dict,
    version: u8,
    place: &StackContext<'_>,
    host: &mut H,
) -> Result<Project, H::Error> {
    let mut section = |name: &str| match file.remove(name) {
        Some(Value::Object(map)) => map,
        _ => Dict::new(),
    };
    let mut project = Project {
        services: section("services"),
        networks: section("networks"),
        volumes: section("volumes"),
        secrets: section("secrets"),
        configs: section("configs"),
        version,
        extras: file.into_iter().filter(|(key, _)| key.starts_with("x-")).collect(),
    };
    for service in project.services.values_mut().filter_map(Value::as_object_mut) {
        self::service(service, place, host)?;
    }
    objects(&mut project.networks, "network", version, place, host)?;
    objects(&mut project.volumes, "volume", version, place, host)?;
    objects(&mut project.secrets, "secret", version, place, host)?;
    objects(&mut project.configs, "config", version, place, host)?;
    Ok(project)
}

fn service<H: Host>(
    service: &mut Dict,
    place: &StackContext<'_>,
    host: &mut H,
) -> Result<(), H::Error> {
    let mut faults = Faults::new();
    for (path, name, kind) in FORMS {
        if let Some(value) = at(service, path) {
            match form(value.take(), *kind, place.release) {
                Ok(new) => *value = new,
                Err(fault) => faults.push(((*name).to_owned(), fault)),
            }
        }
    }
    short::lists(service, &mut faults, host);
    report(place.release, &faults)?;
    environment(service, place, host)?;
    let Some(Value::Array(volumes)) = service.get_mut("volumes") else { return Ok(()) };
    for volume in volumes.iter_mut().filter_map(Value::as_object_mut) {
        if volume.get("type").and_then(Value::as_str) != Some("bind") {
            continue;
        }
        let source = volume.get("source").and_then(Value::as_str).unwrap_or("");
        if source.is_empty() {
            let why = "invalid mount config for type \"bind\": field Source must not be empty";
            return Err(why.to_owned().into());
        }
        let drive = source.get(1..3).is_some_and(|rest| matches!(rest, ":/" | ":\\"));
        if drive && place.release >= Release::V29 {
            continue;
        }
        let source = match (source.strip_prefix('~'), place.vars.get("HOME")) {
            (Some(rest), Some(home)) => format!("{home}{rest}"),
            (Some(_), None) => {
                host.warn("cannot expand '~', because the environment lacks HOME".to_owned());
                source.to_owned()
            }
            (None, _) => source.to_owned(),
        };
        volume.insert("source".to_owned(), absolute(place.dir, &source).into());
    }
    Ok(())
}

/// The variables of `env_file` and `environment`; those left open take the client's values.
fn environment<H: Host>(
    service: &mut Dict,
    place: &StackContext<'_>,
    host: &mut H,
) -> Result<(), H::Error> {
    let mut all = Dict::new();
    let mut add = |vars: Dict| {
        for (name, value) in vars {
            let open = value.is_null() || value.as_str() == Some("");
            let own = place.vars.get(&name).filter(|_| open);
            let value = own.map_or(value, |own| Value::String(own.clone()));
            all.insert(name, value);
        }
    };
    if let Some(Value::Array(files)) = service.get("env_file") {
        let mut lines = Vec::new();
        for file in files.iter().filter_map(Value::as_str) {
            let path = absolute(place.dir, file);
            let bytes = host.read(&path)?.map_err(|why| format!("open {path}: {why}"))?;
            for line in crate::env_file::lines(&bytes, &path, place.release)? {
                if line.contains('=') {
                    lines.push(line.into());
                } else if let Some(value) = place.vars.get(&line) {
                    lines.push(format!("{line}={value}").into());
                }
            }
        }
        add(short::mapping(Value::Array(lines), ""));
    }
    let vars = service.remove("environment").unwrap_or(Value::Null);
    add(short::environment(vars));
    service.insert("environment".to_owned(), Value::Object(all));
    Ok(())
}

/// Networks, volumes, secrets and configs: labels, options, and what is `external`.
fn objects(
    section: &mut Dict,
    kind: &str,
    version: u8,
    place: &StackContext<'_>,
    host: &mut impl Host,
) -> Result<(), Complaint> {
    let mut faults = Faults::new();
    for (name, object) in section.iter_mut() {
        match object {
            Value::Null => *object = Value::Object(Dict::new()),
            Value::Object(_) => {}
            other => faults.push((format!("[{name}]"), Fault::NoMap(go_kind(other)))),
        }
    }
    report(place.release, &faults)?;
    for (name, object) in section.iter_mut() {
        let Value::Object(object) = object else { continue };
        for key in ["labels", "driver_opts"] {
            if let Some(value) = object.remove(key) {
                object.insert(key.to_owned(), Value::Object(short::mapping(value, "")));
            }
        }
        let external = object.remove("external").unwrap_or(Value::Null);
        if matches!(external, Value::Null | Value::Bool(false)) {
            let file = text(object, "file");
            if matches!(kind, "network" | "volume") {
                // Docker keeps the extensions of these only if they are external.
                object.retain(|key, _| !key.starts_with("x-") || key == "x-cluster-spec");
            } else if text(object, "driver").is_empty() {
                let file = absolute(place.dir, file);
                object.insert("file".to_owned(), file.into());
            } else if !file.is_empty() && place.release >= Release::V29 {
                return Err(format!(
                    "{kind} {name}: {kind}.driver and {kind}.file conflict; only use {kind}.driver"
                )
                .into());
            }
            continue;
        }
        object.insert("external".to_owned(), Value::Bool(true));
        if kind == "volume" {
            for key in ["driver", "driver_opts", "labels"] {
                if object.get(key).is_some_and(|value| !crate::value::is_empty(value)) {
                    return Err(format!(
                        "conflicting parameters \"external\" and \"{key}\" specified for volume \
                         \"{name}\""
                    )
                    .into());
                }
            }
        }
        let old = external.get("name").and_then(Value::as_str).filter(|old| !old.is_empty());
        let named = object.get("name").is_some_and(|name| !crate::value::is_empty(name));
        match old {
            Some(_) if named => {
                return Err(format!(
                    "{kind} {name}: {kind}.external.name and {kind}.name conflict; only use \
                     {kind}.name"
                )
                .into());
            }
            Some(old) => {
                if version >= if kind == "volume" { 4 } else { 5 } {
                    host.warn(format!(
                        "{kind} {name}: {kind}.external.name is deprecated in favor of \
                         {kind}.name"
                    ));
                }
                object.insert("name".to_owned(), old.into());
            }
            None if !named => {
                object.insert("name".to_owned(), name.as_str().into());
            }
            None => {}
        }
    }
    Ok(())
}

/// Go's name for the type of a value.
pub(super) fn go_kind(value: &Value) -> &'static str {
    match value {
        Value::Null => "<nil>",
        Value::Bool(_) => "bool",
        Value::Number(number) if number.is_f64() => "float64",
        Value::Number(_) => "int",
        Value::String(_) => "string",
        Value::Array(_) => "slice",
        Value::Object(_) => "map",
    }
}

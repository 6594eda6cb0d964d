//! Makes a valid file's short ways of writing long, and finds what only shows then.
//!
//! Docker: `cli/compose/loader/loader.go`. Its decoder goes on after a mistake and tells all of a
//! service's; so do the tables here.

use super::{Host, Place, Project, short};
use crate::Dict;
use crate::absolute;
use crate::syntax::{parse_bytes, shell_words};
use crate::value::go_text;
use serde_json::Value;
use template::parse_duration;

/// The type that a value is turned into.
#[derive(Clone, Copy)]
enum Form {
    /// Words of a command line.
    Words,
    /// One text or a list of them.
    List,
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
    ("command", "Command", Form::Words),
    ("entrypoint", "Entrypoint", Form::Words),
    ("dns", "", Form::List),
    ("dns_search", "", Form::List),
    ("env_file", "", Form::List),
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
fn at<'a>(service: &'a mut Dict, path: &str) -> Option<&'a mut Value> {
    match path.split_once('.') {
        None => service.get_mut(path),
        Some((name, rest)) => at(service.get_mut(name)?.as_object_mut()?, rest),
    }
}

/// `error decoding 'PLACE': why`.
fn decoding(place: &str, why: &str) -> String {
    format!("error decoding '{place}': {why}")
}

/// A mistake list as Docker's decoder prints it.
fn report(mut errors: Vec<String>) -> Result<(), String> {
    if errors.is_empty() {
        return Ok(());
    }
    errors.sort();
    let list: Vec<String> = errors.iter().map(|why| format!("* {why}")).collect();
    Err(format!("{} error(s) decoding:\n\n{}", errors.len(), list.join("\n")))
}

fn form(value: Value, form: Form, place: &str) -> Result<Value, String> {
    let decoding = |why: String| decoding(place, &why);
    let list = |words: Vec<String>| Value::Array(words.into_iter().map(Value::String).collect());
    Ok(match (form, value) {
        (Form::Words, Value::String(text)) => list(shell_words(&text).map_err(decoding)?),
        (Form::List, Value::String(text)) => list(vec![text]),
        (Form::Test, Value::String(text)) => list(vec!["CMD-SHELL".to_owned(), text]),
        (Form::Labels, value) => Value::Object(short::mapping(value, "")),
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
            list(hosts)
        }
        (Form::Count, value) => count(&value, place)?,
        (Form::Size, Value::String(text)) => parse_bytes(&text).map_err(decoding)?.into(),
        (Form::Span, Value::String(text)) => parse_duration(&text).map_err(decoding)?.into(),
        (Form::Text, Value::Number(number)) => {
            let kind = if number.is_f64() { "float64" } else { "int" };
            return Err(format!(
                "'{place}' expected type 'string', got unconvertible type '{kind}', value: \
                 '{number}'"
            ));
        }
        (_, value) => value,
    })
}

/// A whole number from 0; what stands behind a point is dropped.
pub(super) fn count(value: &Value, place: &str) -> Result<Value, String> {
    let overflows = |text: String| Err(format!("cannot parse '{place}', {text} overflows uint"));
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
    version: &str,
    place: &Place<'_>,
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

fn service<H: Host>(service: &mut Dict, place: &Place<'_>, host: &mut H) -> Result<(), H::Error> {
    let mut errors = Vec::new();
    for (path, name, kind) in FORMS {
        if let Some(value) = at(service, path) {
            match form(value.take(), *kind, name) {
                Ok(new) => *value = new,
                Err(why) => errors.push(why),
            }
        }
    }
    short::lists(service, &mut errors, host);
    report(errors)?;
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
    place: &Place<'_>,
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
            for line in crate::env_file::lines(&bytes, &path)? {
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
    version: &str,
    place: &Place<'_>,
    host: &mut impl Host,
) -> Result<(), String> {
    let mut errors = Vec::new();
    for (name, object) in section.iter_mut() {
        match object {
            Value::Null => *object = Value::Object(Dict::new()),
            Value::Object(_) => {}
            other => {
                let kind = go_kind(other);
                errors.push(format!("'[{name}]' expected a map, got '{kind}'"));
            }
        }
    }
    report(errors)?;
    for (name, object) in section.iter_mut() {
        let Value::Object(object) = object else { continue };
        for key in ["labels", "driver_opts"] {
            if let Some(value) = object.remove(key) {
                object.insert(key.to_owned(), Value::Object(short::mapping(value, "")));
            }
        }
        let external = object.remove("external").unwrap_or(Value::Null);
        if matches!(external, Value::Null | Value::Bool(false)) {
            if matches!(kind, "secret" | "config") {
                let file = object.get("file").and_then(Value::as_str).unwrap_or("");
                object.insert("file".to_owned(), absolute(place.dir, file).into());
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
                    ));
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
                ));
            }
            Some(old) => {
                if version >= if kind == "volume" { "3.4" } else { "3.5" } {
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

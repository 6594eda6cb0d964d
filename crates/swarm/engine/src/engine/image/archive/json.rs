//! An image's configuration as JSON: what `docker inspect` shows and what an archive holds (moby
//! `image/image.go`, `api/types/container/config.go`).

use crate::engine::build::kit;
use crate::registry::{Committed, ImageConfig, ImageData};
use api::{ContainerId, EPOCH_UNIX_S, HealthConfig, ImageHistoryItem, Protocol, Timestamp};
use serde_json::{Map, Value};

/// The fields of an image's configuration in Go's order, each with the value that it has when it is
/// empty. One without such a value is left out then.
fn config_fields() -> [(&'static str, Option<Value>); 21] {
    let (text, no, null) = (|| Some("".into()), || Some(false.into()), || Some(Value::Null));
    [
        ("Hostname", text()),
        ("Domainname", text()),
        ("User", text()),
        ("AttachStdin", no()),
        ("AttachStdout", no()),
        ("AttachStderr", no()),
        ("ExposedPorts", None),
        ("Tty", no()),
        ("OpenStdin", no()),
        ("StdinOnce", no()),
        ("Env", null()),
        ("Cmd", null()),
        ("Healthcheck", None),
        ("Image", text()),
        ("Volumes", null()),
        ("WorkingDir", text()),
        ("Entrypoint", null()),
        ("OnBuild", null()),
        ("Labels", null()),
        ("StopSignal", None),
        ("Shell", None),
    ]
}

fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null | Value::Bool(false) => true,
        Value::Bool(true) => false,
        Value::Number(number) => number.as_i64() == Some(0),
        Value::String(text) => text.is_empty(),
        Value::Array(all) => all.is_empty(),
        Value::Object(all) => all.is_empty(),
    }
}

/// An object of those fields that are not empty.
pub(super) fn object(fields: Vec<(&str, Value)>) -> Value {
    let mut all = Map::new();
    for (name, value) in fields.into_iter().filter(|(_, value)| !is_empty(value)) {
        all.insert(name.to_owned(), value);
    }
    all.into()
}

/// `{"80/tcp": {}}`, as Go writes a set.
fn set(mut names: Vec<String>) -> Value {
    names.sort();
    let mut all = Map::new();
    for name in names {
        all.insert(name, Map::new().into());
    }
    all.into()
}

fn config(config: &ImageConfig, hostname: &str, base: &str) -> Value {
    let ports = config.ports.iter().map(|(port, protocol)| format!("{port}/{}", protocol.as_str()));
    let health = config.healthcheck.clone().unwrap_or_default();
    let health = object(vec![
        ("Test", health.test.into()),
        ("Interval", health.interval_ns.into()),
        ("Timeout", health.timeout_ns.into()),
        ("StartPeriod", health.start_period_ns.into()),
        ("StartInterval", health.start_interval_ns.into()),
        ("Retries", health.retries.into()),
    ]);
    let mut labels = Map::new();
    for (key, value) in &config.labels {
        labels.insert(key.clone(), value.clone().into());
    }
    let own = object(vec![
        ("Hostname", hostname.into()),
        ("User", config.user.clone().into()),
        ("ExposedPorts", set(ports.collect())),
        ("Env", config.env.clone().into()),
        ("Cmd", config.cmd.clone().into()),
        ("Healthcheck", health),
        ("Image", base.into()),
        ("Volumes", set(config.volumes.clone())),
        ("WorkingDir", config.working_dir.clone().into()),
        ("Entrypoint", config.entrypoint.clone().into()),
        ("OnBuild", config.on_build.clone().into()),
        ("Labels", labels.into()),
        ("StopSignal", config.stop_signal.clone().into()),
        ("Shell", config.shell.clone().into()),
    ]);
    let mut all = Map::new();
    for (name, empty) in config_fields() {
        all.extend(own.get(name).cloned().or(empty).map(|value| (name.to_owned(), value)));
    }
    all.into()
}

/// An image's `Config`, and its `ContainerConfig`: that of the step which made it.
pub(crate) fn configs(image: &ImageData) -> [Value; 2] {
    let nothing = config(&ImageConfig::default(), "", "");
    let Some(how) = &image.committed else {
        return [config(&image.config, "", ""), nothing];
    };
    let mut own = config(&image.config, "", &how.base);
    // BuildKit sets this mark, which matters on Windows alone, with each `CMD`.
    let mut steps = image.steps().iter();
    if steps.any(|step| step.comment == kit::COMMENT && step.created_by.starts_with("CMD ")) {
        own["ArgsEscaped"] = true.into();
    }
    if how.command.is_empty() {
        return [own, nothing];
    }
    // `RUN` is kept as the cache knows it, not as its container was
    let runs = how.base.starts_with("sha256:") && !how.command.concat().contains("#(nop) ");
    let hostname = how.container.filter(|_| !runs).map(|id| id.short()).unwrap_or_default();
    let step = ImageConfig { cmd: how.command.clone(), ..image.config.clone() };
    let mut step = config(&step, &hostname, &how.base);
    if let Some(labels @ Value::Null) = step.get_mut("Labels").filter(|_| !hostname.is_empty()) {
        *labels = Map::new().into();
    }
    [own, step]
}

/// `2026-01-01T12:00:00.25Z`, so many seconds before an instant.
fn date(at: Timestamp, before_s: u64) -> String {
    let seconds = (EPOCH_UNIX_S + at.0 / 1_000_000).saturating_sub(before_s);
    let (year, month, day) = api::date((seconds / 86_400).cast_signed());
    let (hour, minute, second) = (seconds / 3600 % 24, seconds / 60 % 60, seconds % 60);
    let fraction = format!(".{:06}", at.0 % 1_000_000);
    let fraction = fraction.trim_end_matches('0').trim_end_matches('.');
    format!("{year}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}{fraction}Z")
}

/// The instant of a date; for one before the lab's start the seconds until then.
pub(super) fn instant(date: &Value) -> Result<Timestamp, u64> {
    let text = date.as_str().unwrap_or_default();
    let number = |from, len| text.get(from..from + len)?.parse::<u64>().ok();
    let [year, month, day, hour, minute, second] =
        [(0, 4), (5, 2), (8, 2), (11, 2), (14, 2), (17, 2)].map(|(from, len)| number(from, len));
    let [year, month, day] = [year, month, day].map(|part| part.unwrap_or(1).cast_signed());
    let days = u64::try_from(api::days(year.max(1970), month, day)).unwrap_or(0);
    let seconds = [hour, minute, second].into_iter().zip([24, 60, 60]);
    let seconds = seconds.fold(days, |sum, (part, scale)| sum * scale + part.unwrap_or(0));
    let digits = text.get(20..).unwrap_or_default().chars().map_while(|c| c.to_digit(10));
    let micros = digits.chain([0; 6]).take(6).fold(0, |sum, digit| sum * 10 + u64::from(digit));
    match seconds.checked_sub(EPOCH_UNIX_S) {
        Some(since) => Ok(Timestamp(since * 1_000_000 + micros)),
        None => Err(EPOCH_UNIX_S - seconds),
    }
}

/// The engine that made an image here. BuildKit does not name it.
pub(crate) fn docker_version(release: api::Release, image: &ImageData) -> &'static str {
    let by_engine = image.steps().last().is_some_and(|step| step.comment != kit::COMMENT);
    if by_engine { release.engine() } else { "" }
}

/// The file that describes an image. `history` has its steps, oldest first, and whether each has
/// a layer.
pub(crate) fn describe(
    release: api::Release,
    image: &ImageData,
    history: &[(ImageHistoryItem, bool)],
) -> Value {
    let [config, container_config] = configs(image);
    let how = image.committed.as_deref();
    let created = |row: &ImageHistoryItem| date(row.created, row.created_before_s);
    let rows = history.iter().map(|(row, has_layer)| {
        object(vec![
            ("created", created(row).into()),
            ("created_by", row.created_by.clone().into()),
            ("comment", row.comment.clone().into()),
            ("empty_layer", (!has_layer).into()),
        ])
    });
    let diffs = image.layers.iter().map(|layer| format!("sha256:{}", layer.diff));
    let diffs: Vec<String> = diffs.collect();
    object(vec![
        ("architecture", "amd64".into()),
        ("author", how.map(|how| how.author.clone()).into()),
        ("config", config),
        ("container", how.and_then(|how| Some(how.container?.to_string())).into()),
        ("container_config", container_config),
        ("created", history.last().map(|(row, _)| created(row)).into()),
        ("docker_version", docker_version(release, image).into()),
        ("history", Value::Array(rows.collect())),
        ("os", "linux".into()),
        ("rootfs", object(vec![("type", "layers".into()), ("diff_ids", diffs.into())])),
    ])
}

/// A text; empty for anything else.
pub(super) fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

/// The texts of a list, or the names of an object.
pub(super) fn texts(value: &Value) -> Vec<String> {
    let names = value.as_object().into_iter().flat_map(|all| all.keys().cloned());
    value.as_array().into_iter().flatten().map(text).chain(names).collect()
}

/// The configuration in an image's file.
pub(super) fn read_config(file: &Value) -> ImageConfig {
    let config = &file["config"];
    let port = |name: &String| {
        let (number, name) = name.split_once('/')?;
        let known = [Protocol::Tcp, Protocol::Udp, Protocol::Sctp];
        Some((number.parse().ok()?, known.into_iter().find(|known| known.as_str() == name)?))
    };
    let mut ports = std::collections::BTreeSet::new();
    ports.extend(texts(&config["ExposedPorts"]).iter().filter_map(port));
    let mut labels = api::Labels::new();
    for (key, value) in config["Labels"].as_object().into_iter().flatten() {
        labels.insert(key.clone(), text(value));
    }
    let health = &config["Healthcheck"];
    let number = |name: &str| health[name].as_i64().unwrap_or(0);
    ImageConfig {
        env: texts(&config["Env"]),
        cmd: texts(&config["Cmd"]),
        entrypoint: texts(&config["Entrypoint"]),
        ports: ports.into_iter().collect(),
        labels,
        working_dir: text(&config["WorkingDir"]),
        user: text(&config["User"]),
        stop_signal: text(&config["StopSignal"]),
        volumes: texts(&config["Volumes"]),
        healthcheck: health.is_object().then(|| HealthConfig {
            test: texts(&health["Test"]),
            interval_ns: number("Interval"),
            timeout_ns: number("Timeout"),
            start_period_ns: number("StartPeriod"),
            start_interval_ns: number("StartInterval"),
            retries: number("Retries"),
        }),
        shell: texts(&config["Shell"]),
        on_build: texts(&config["OnBuild"]),
    }
}

/// How the image of a file was made, without its steps.
pub(super) fn read_making(file: &Value) -> Committed {
    Committed {
        container: ContainerId::parse(&text(&file["container"])),
        author: text(&file["author"]),
        command: texts(&file["container_config"]["Cmd"]),
        base: text(&file["config"]["Image"]),
        ..Committed::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_is_read_as_it_was_written() {
        for days in 0..1500 {
            let (at, before_s) = (Timestamp(days * 86_401_000_250), days * 86_399 + 1);
            assert_eq!(instant(&date(at, 0).into()), Ok(at));
            assert_eq!(instant(&date(Timestamp(0), before_s).into()), Err(before_s));
        }
        assert_eq!(instant(&Value::Null), Err(EPOCH_UNIX_S));
    }
}

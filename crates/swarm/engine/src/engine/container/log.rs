//! Log drivers: which options they take, and how much `json-file` and `local` keep.

use api::dispatch::LogLine;
use api::{ErrorKind, HostConfig, Release};

/// Log drivers of the engine, beside `none` (moby `daemon/logdrivers_linux.go`).
pub fn log_drivers(release: Release) -> impl Iterator<Item = &'static str> {
    let names = match release {
        Release::V20_10 => {
            "awslogs fluentd gcplogs gelf journald json-file local logentries splunk syslog"
        }
        Release::V29 => "awslogs fluentd gelf journald json-file local splunk syslog",
        Release::V29_7 => "awslogs fluentd gcplogs gelf journald json-file local splunk syslog",
    };
    names.split(' ')
}

/// Options of `json-file`, and those of every driver (moby `daemon/logger/factory.go`).
const LOG_OPTIONS: [&str; 10] = [
    "compress",
    "env",
    "env-regex",
    "labels",
    "labels-regex",
    "max-buffer-size",
    "max-file",
    "max-size",
    "mode",
    "tag",
];

/// What is refused before the container exists.
pub(in crate::engine) fn check(release: Release, host: &HostConfig) -> Result<(), String> {
    let driver = host.log_driver.as_str();
    if !matches!(driver, "" | "none") && !log_drivers(release).any(|known| known == driver) {
        return Err(format!(
            "error looking up logging plugin {driver}: plugin \"{driver}\" not found"
        ));
    }
    let mode = host.log_options.get("mode").filter(|_| driver != "none");
    if let Some(mode) = mode.filter(|m| !matches!(m.as_str(), "" | "blocking" | "non-blocking")) {
        return Err(format!("logger: logging mode not supported: {mode}"));
    }
    if let Some(size) = host.log_options.get("max-buffer-size").filter(|_| driver != "none") {
        if mode.is_none_or(|mode| mode != "non-blocking") {
            let why = "max-buffer-size option is only supported with 'mode=non-blocking'";
            return Err(format!("logger: {why}"));
        }
        if self::size(size).is_none() {
            return Err(format!("error parsing option max-buffer-size: invalid size: '{size}'"));
        }
    }
    let known = match driver {
        "" | "json-file" => LOG_OPTIONS.as_slice(),
        "local" if release >= Release::V29_7 => LOG_OPTIONS.as_slice(),
        "local" => &["compress", "max-buffer-size", "max-file", "max-size", "mode"],
        // These drivers write no files, so the options of rotation are a common mistake.
        "fluentd" | "journald" | "syslog"
            if let Some(key) =
                ["max-file", "max-size"].iter().find(|it| host.log_options.contains_key(**it)) =>
        {
            return Err(format!("unknown log opt '{key}' for {driver} log driver"));
        }
        _ => return Ok(()),
    };
    match host.log_options.keys().find(|key| !known.contains(&key.as_str())) {
        Some(key) if driver == "local" => {
            Err(format!("unknown log opt '{key}' for log driver local"))
        }
        Some(key) => Err(format!("unknown log opt '{key}' for json-file log driver")),
        None => Ok(()),
    }
}

/// What a driver says of its options when the container starts (moby
/// `daemon/logger/jsonfilelog/jsonfilelog.go`, `New`).
pub(in crate::engine) fn start(host: &HostConfig) -> Result<(), ErrorKind> {
    if !matches!(host.log_driver.as_str(), "" | "json-file" | "local") {
        return Ok(());
    }
    let failed = |why: String| Err(ErrorKind::LogDriverFailed(why));
    let limit = host.log_options.get("max-size");
    match limit.map(|text| (text, size(text))) {
        Some((text, None)) => return failed(format!("invalid size: '{text}'")),
        Some((_, Some(0))) => return failed("max-size must be a positive number".to_owned()),
        Some((_, Some(_))) | None => {}
    }
    let files = match host.log_options.get("max-file").map(|text| (text, text.parse::<i64>())) {
        Some((_, Ok(count))) if count < 1 => {
            return failed("max-file cannot be less than 1".to_owned());
        }
        Some((text, Err(_))) => {
            return failed(format!("strconv.Atoi: parsing \"{text}\": invalid syntax"));
        }
        Some((_, Ok(count))) => count,
        None => 1,
    };
    let option = |name| host.log_options.get(name).map(String::as_str);
    if host.log_driver == "local"
        && option("max-file") == Some("1")
        && option("compress") != Some("false")
    {
        return failed("compression cannot be enabled when max file count is 1".to_owned());
    }
    let compress = host.log_options.get("compress").is_some_and(|word| word == "true");
    if compress && host.log_driver != "local" && (files < 2 || limit.is_none()) {
        let why = "compress cannot be true when max-file is less than 2 or max-size is not set";
        return failed(why.to_owned());
    }
    Ok(())
}

/// `10k`, `1.5 MB`: bytes, in steps of a thousand (`units.FromHumanSize`).
fn size(text: &str) -> Option<u64> {
    let number = text.trim_end_matches(|c: char| c.is_ascii_alphabetic()).trim_end();
    let unit = text.get(number.len()..)?.trim_start().to_ascii_lowercase();
    let power = match unit.trim_end_matches('b').trim_end_matches('i') {
        "" => 0,
        "k" => 1,
        "m" => 2,
        "g" => 3,
        "t" => 4,
        "p" => 5,
        _ => return None,
    };
    let (whole, part) = number.split_once('.').unwrap_or((number, ""));
    let part = part.get(..part.len().min(3)).filter(|p| p.bytes().all(|b| b.is_ascii_digit()))?;
    let thousandths: u64 = format!("{whole}{part:0<3}").parse().ok()?;
    Some(thousandths.saturating_mul(1_000_u64.pow(power)) / 1_000)
}

/// Bytes of a log's file, and how many files are kept.
pub(in crate::engine) fn limits(host: &HostConfig) -> Option<(u64, usize)> {
    let usual_files = match host.log_driver.as_str() {
        "" | "json-file" => 1,
        "local" => 5,
        _ => return None,
    };
    let size = host.log_options.get("max-size").and_then(|text| size(text))?;
    let files = host.log_options.get("max-file").and_then(|text| text.parse().ok());
    Some((size, files.unwrap_or(usual_files)))
}

/// What a line takes in the file: its text, its stream and the time.
pub(in crate::engine) fn bytes(host: &HostConfig, line: &LogLine) -> u64 {
    /// `local` writes Protocol Buffers, with the length before and behind each entry.
    const AROUND_LOCAL: usize = 28;
    if host.log_driver == "local" {
        return (AROUND_LOCAL + line.text.len()) as u64;
    }
    const AROUND: usize =
        r#"{"log":"\n","stream":"stdout","time":"2026-01-01T12:00:00.123456789Z"}"#.len() + 1;
    let escaped = line.text.chars().filter(|c| matches!(c, '"' | '\\' | '\t')).count();
    (AROUND + line.text.len() + escaped) as u64
}

//! What instructions change in an image's configuration, and how `docker history` tells of them
//! (moby `builder/dockerfile/dispatchers.go`).

use super::Instruction;
use crate::registry::ImageConfig;
use api::{Complaint, HealthConfig, Protocol, Release};
use std::collections::BTreeSet;
use template::{go_duration, quote};

/// Bytes of a configuration. Each step of a build keeps a copy.
pub(crate) const MAX_CONFIG: usize = 64 << 10;

/// The program that gets a command written as a line.
pub(crate) fn shell(config: &ImageConfig) -> Vec<String> {
    match config.shell.is_empty() {
        true => vec!["/bin/sh".to_owned(), "-c".to_owned()],
        false => config.shell.clone(),
    }
}

/// The words that `RUN`, `CMD` or `ENTRYPOINT` stands for.
pub(crate) fn command(instruction: &Instruction, config: &ImageConfig) -> Vec<String> {
    let mut words = if instruction.listed { Vec::new() } else { shell(config) };
    words.extend_from_slice(&instruction.args);
    words
}

/// Go's `%q` of a list.
fn quoted(words: &[String]) -> String {
    format!("[{}]", words.iter().map(|word| quote(word)).collect::<Vec<_>>().join(" "))
}

/// Go's `%q` of a health check, which takes the number of retries for a character.
fn health_text(check: &HealthConfig, release: Release) -> String {
    let times =
        [check.interval_ns, check.timeout_ns, check.start_period_ns, check.start_interval_ns];
    let times = times.into_iter().take(release.pick(3, 4));
    let times: String = times.map(|ns| format!("\"{}\" ", go_duration(ns))).collect();
    let retries = u32::try_from(check.retries).ok().and_then(char::from_u32);
    let retries = template::quote_char(retries.unwrap_or(char::REPLACEMENT_CHARACTER));
    format!("&{{{} {times}{retries}}}", quoted(&check.test))
}

/// `80`, `80/udp`, `8000-8010`. A port of the host in front is dropped.
fn ports(word: &str, release: Release) -> Result<impl Iterator<Item = (u16, Protocol)>, Complaint> {
    let own = word.rsplit(':').next().unwrap_or(word);
    let (range, protocol) = own.split_once('/').unwrap_or((own, "tcp"));
    let (first, last) = range.split_once('-').unwrap_or((range, range));
    let numbers = match (first.parse::<u16>(), last.parse::<u16>()) {
        (Ok(first), Ok(last)) if first <= last => first..=last,
        _ if range.is_empty() => return Err(format!("No port specified: {word}<empty>").into()),
        _ => {
            return Err(
                format!("{} containerPort: {range}", release.pick("Invalid", "invalid")).into()
            );
        }
    };
    let protocol = [Protocol::Tcp, Protocol::Udp, Protocol::Sctp]
        .into_iter()
        .find(|known| protocol.is_empty() || known.as_str().eq_ignore_ascii_case(protocol))
        .ok_or_else(|| {
            let today = format!("invalid port: {}: invalid proto: {protocol}", quote(word));
            release.pick(format!("Invalid proto: {protocol}"), today)
        })?;
    Ok(numbers.map(move |port| (port, protocol)))
}

fn expose(words: &str, release: Release, config: &mut ImageConfig) -> Result<(), Complaint> {
    let mut all = BTreeSet::new();
    all.extend(config.ports.iter().copied());
    let mut named = all.len();
    for word in words.split_whitespace() {
        for port in ports(word, release)? {
            named += 1;
            if named > MAX_CONFIG / 4 {
                return api::lacking(api::note!("note.build.ports"));
            }
            all.insert(port);
        }
    }
    config.ports = all.into_iter().collect();
    Ok(())
}

/// About the bytes that these words take in memory.
pub(crate) fn weight(words: &mut dyn Iterator<Item = &String>) -> usize {
    words.map(|word| word.len() + 16).sum()
}

fn check_weight(config: &ImageConfig) -> Result<(), Complaint> {
    let ImageConfig { env, cmd, entrypoint, volumes, shell, on_build, labels, .. } = config;
    let mut words = [env, cmd, entrypoint, volumes, shell, on_build]
        .into_iter()
        .flatten()
        .chain(labels.keys())
        .chain(labels.values())
        .chain([&config.working_dir, &config.user])
        .chain(config.healthcheck.iter().flat_map(|check| &check.test));
    match weight(&mut words) > MAX_CONFIG {
        true => api::lacking(api::note!("note.build.config")),
        false => Ok(()),
    }
}

/// Carries an expanded instruction out, as far as it concerns the configuration. Gives its text
/// for the history. `has_cmd`: a `CMD` came before it, which an `ENTRYPOINT` leaves standing.
pub(crate) fn apply(
    instruction: &Instruction,
    config: &mut ImageConfig,
    has_cmd: &mut bool,
) -> Result<String, Complaint> {
    let Instruction { name, args, release, .. } = instruction;
    let mut told = args.join(" ");
    match name.as_str() {
        "CMD" => {
            config.cmd = command(instruction, config);
            *has_cmd |= !args.is_empty();
            told = quoted(&config.cmd);
        }
        "ENTRYPOINT" => {
            let words = if args.is_empty() { Vec::new() } else { command(instruction, config) };
            told = quoted(&words);
            config.entrypoint = words;
            if !*has_cmd {
                config.cmd.clear();
            }
        }
        "ENV" | "LABEL" => {
            let mut entries = Vec::new();
            for [key, value] in args.as_chunks().0 {
                let entry = format!("{key}={value}");
                let same = |old: &&mut String| old.split('=').next() == Some(key);
                match config.env.iter_mut().find(same) {
                    _ if name == "LABEL" => drop(config.labels.insert(key.clone(), value.clone())),
                    Some(old) => old.clone_from(&entry),
                    None => config.env.push(entry.clone()),
                }
                entries.push(entry);
            }
            told = entries.join(" ");
        }
        "EXPOSE" => expose(&told, *release, config)?,
        "HEALTHCHECK" => {
            let check = instruction.health()?;
            told = health_text(&check, *release);
            // what is not said stays as an earlier check had it
            let old = config.healthcheck.take().unwrap_or_default();
            let or = |own, old| if own == 0 { old } else { own };
            config.healthcheck = Some(HealthConfig {
                interval_ns: or(check.interval_ns, old.interval_ns),
                timeout_ns: or(check.timeout_ns, old.timeout_ns),
                start_period_ns: or(check.start_period_ns, old.start_period_ns),
                start_interval_ns: or(check.start_interval_ns, old.start_interval_ns),
                retries: or(check.retries, old.retries),
                test: check.test,
            });
        }
        "ONBUILD" => config.on_build.push(instruction.with_documents()),
        "SHELL" => {
            config.shell.clone_from(args);
            told = format!("[{told}]");
        }
        "STOPSIGNAL" if os::signal::number(&told).is_none() => {
            return Err(format!("{} signal: {told}", release.pick("Invalid", "invalid")).into());
        }
        "STOPSIGNAL" => config.stop_signal.clone_from(&told),
        "USER" => config.user.clone_from(&told),
        "VOLUME" if args.iter().any(String::is_empty) => {
            return Err("VOLUME specified can not be an empty string".into());
        }
        "VOLUME" => {
            config.volumes.extend_from_slice(args);
            config.volumes.sort();
            config.volumes.dedup();
            told = format!("[{told}]");
        }
        "WORKDIR" if told.is_empty() => return Err("cannot normalize nothing".into()),
        "WORKDIR" => {
            if !told.starts_with('/') {
                told = os::absolute(&config.working_dir, &told);
            }
            config.working_dir.clone_from(&told);
        }
        _ => {}
    }
    check_weight(config)?;
    Ok(format!("{name} {told}"))
}

/// BuildKit's row of the history, where it is not the text that [`apply`] gave.
pub(crate) fn told_by_buildkit(instruction: &Instruction) -> Option<String> {
    let Instruction { name, args, release, .. } = instruction;
    match name.as_str() {
        "EXPOSE" => {
            let words = args.iter().flat_map(|arg| arg.split_whitespace());
            let all = words.flat_map(|word| ports(word, *release)).flatten();
            let all = all.map(|(port, protocol)| format!("{port}/{}", protocol.as_str()));
            Some(format!("EXPOSE [{}]", all.collect::<Vec<_>>().join(" ")))
        }
        "ADD" | "COPY" => {
            let flags = ["chown", "chmod"].map(|flag| (flag, instruction.flag(flag)));
            let flags = flags.iter().filter(|(_, value)| !value.is_empty());
            let flags: String = flags.map(|(flag, value)| format!(" --{flag}={value}")).collect();
            Some(format!("{name}{flags} {} # buildkit", args.join(" ")))
        }
        _ => None,
    }
}

//! What flag values may be: Go's and docker's parsers with their words of complaint.

use crate::flags::Kind;
use crate::message::Message;
use crate::wording::usage;
use api::Release;
pub use compose::syntax::parse_bytes;
use template::scaled;
pub(crate) use template::{parse_duration, quote, quote_char};

/// Go's `strconv.ParseBool`.
pub(crate) fn parse_bool(text: &str) -> Result<bool, String> {
    match text {
        "1" | "t" | "T" | "TRUE" | "true" | "True" => Ok(true),
        "0" | "f" | "F" | "FALSE" | "false" | "False" => Ok(false),
        _ => Err(format!("strconv.ParseBool: parsing {}: invalid syntax", quote(text))),
    }
}

/// Go's `strconv.ParseUint` with base 0 (decimal, `0x`, `0o`, `0b`).
pub(crate) fn parse_uint(text: &str) -> Result<u64, String> {
    let why = |what: &str| format!("strconv.ParseUint: parsing {}: {what}", quote(text));
    digits(text).ok_or_else(|| why("invalid syntax"))?.ok_or_else(|| why("value out of range"))
}

/// Go's `strconv.ParseInt` with base 0.
pub(crate) fn parse_int(text: &str) -> Result<i64, String> {
    let why = |what: &str| format!("strconv.ParseInt: parsing {}: {what}", quote(text));
    let (negative, body) = match text.strip_prefix('-') {
        Some(body) => (true, body),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    let value = digits(body)
        .ok_or_else(|| why("invalid syntax"))?
        .ok_or_else(|| why("value out of range"))?;
    let value = i64::try_from(value).map_err(|_| why("value out of range"))?;
    Ok(if negative { -value } else { value })
}

/// None: no number; `Some(None)`: too large.
fn digits(text: &str) -> Option<Option<u64>> {
    let lower = text.to_ascii_lowercase();
    let (radix, body) = match lower.as_str() {
        s if s.starts_with("0x") => (16, lower.get(2..)?),
        s if s.starts_with("0o") => (8, lower.get(2..)?),
        s if s.starts_with("0b") => (2, lower.get(2..)?),
        s if s.len() > 1 && s.starts_with('0') => (8, lower.get(1..)?),
        s => (10, s),
    };
    if body.is_empty() || !body.chars().all(|c| c.is_digit(radix)) {
        return None;
    }
    Some(u64::from_str_radix(body, radix).ok())
}

/// `MemSwapBytes`: a size or -1.
pub(crate) fn parse_swap(text: &str) -> Result<i64, String> {
    if text == "-1" { Ok(-1) } else { parse_bytes(text) }
}

/// `--cpus`, `--limit-cpu`: billionths of a CPU (docker/cli `opts.ParseCPUs`).
///
/// # Errors
/// The client's message for a text that is no such number.
pub fn parse_cpus(text: &str) -> Result<i64, String> {
    let failed = || format!("failed to parse {text} as a rational number");
    let (negative, body) = match text.strip_prefix('-') {
        Some(body) => (true, body),
        None => (false, text),
    };
    if body.is_empty() || !body.chars().all(|c| c.is_ascii_digit() || c == '.') {
        return Err(failed());
    }
    let decimals = body.split_once('.').map_or(0, |(_, f)| f.trim_end_matches('0').len());
    let value = scaled(body, 1_000_000_000).ok_or_else(failed)?;
    if decimals > 9 {
        return Err("value is too precise".to_owned());
    }
    let value = i64::try_from(value).map_err(|_| failed())?;
    Ok(if negative { -value } else { value })
}

/// A ratio; Go's `strconv.ParseFloat`.
pub(crate) fn parse_float(text: &str) -> Result<f32, String> {
    let number = ::template::float(text);
    #[expect(clippy::cast_possible_truncation, reason = "a ratio needs few digits")]
    let number = number.map(|number| number as f32);
    number.ok_or_else(|| format!("strconv.ParseFloat: parsing {}: invalid syntax", quote(text)))
}

/// Checks a value for its flag.
pub(crate) fn check(release: Release, kind: Kind, text: &str) -> Result<(), Message> {
    let checked = match kind {
        Kind::Ip if text.is_empty() || is_address(text) => Ok(()),
        Kind::Ip => Err(format!("failed to parse IP: {}", quote(text))),
        Kind::Ips => match text.split(',').find(|one| !text.is_empty() && !is_address(one)) {
            Some(one) => Err(format!("invalid string being converted to IP address: {one}")),
            None => Ok(()),
        },
        Kind::Bool => parse_bool(text).map(drop),
        Kind::Int => parse_int(text).map(drop),
        Kind::Uint => parse_uint(text).map(drop),
        Kind::Uint16 => narrow(text, u64::from(u16::MAX)),
        Kind::Uint32 => narrow(text, u64::from(u32::MAX)),
        Kind::Float => parse_float(text).map(drop),
        Kind::Decimal => parse_cpus(text).map(drop),
        Kind::Bytes => parse_bytes(text).map(drop),
        Kind::Swap => parse_swap(text).map(drop),
        Kind::Duration => parse_duration(text).map(drop),
        Kind::Positive => match parse_duration(text)? {
            ns if ns < 0 => Err("duration cannot be negative".to_owned()),
            _fine => Ok(()),
        },
        Kind::Filter => {
            let fits = text.is_empty() || text.contains('=');
            fits.then_some(()).ok_or_else(|| "bad format of filter (expected name=value)".into())
        }
        Kind::Env => match text.split('=').next() {
            Some("") | None => Err(format!("invalid environment variable: {text}")),
            Some(_) => Ok(()),
        },
        Kind::Label => label(text),
        Kind::IpAddr if is_address(text) => Ok(()),
        Kind::IpAddr => Err(usage::no_address(release, text)),
        Kind::Host => host(release, text),
        Kind::Domain => domain(text.trim_matches(' ')),
        Kind::Map => Ok(()),
        Kind::Sysctl => sysctl(release, text),
        Kind::StringMap => {
            let fits = text.contains('=');
            fits.then_some(()).ok_or_else(|| format!("{text} must be formatted as key=value"))
        }
        Kind::Generic => generic(text),
        Kind::Pref => pref(text),
        Kind::Tag => api::Reference::parse_as(release, text).map(drop).map_err(|it| it.message),
        Kind::Ulimit => crate::service::parse::ulimit(text).map(drop),
        Kind::Port => return crate::service::parse::ports(release, text).map(drop),
        Kind::Mount => match crate::service::parse::mount(release, text) {
            Err(why) if !why.text.starts_with(crate::service::parse::BAD_MOUNT_TYPE) => {
                return Err(why.into());
            }
            Ok(_) | Err(_) => Ok(()),
        },
        Kind::Network => crate::service::parse::network(text).map(drop),
        Kind::Secret => crate::service::parse::file_reference(text, "secret").map(drop),
        Kind::ConfigRef => crate::service::parse::file_reference(text, "config").map(drop),
        Kind::ExternalCa => external_ca(text),
        Kind::Pools => {
            text.split(',').try_for_each(|pool| match crate::swarm::parse_cidr(pool.trim()) {
                Some(_) => Ok(()),
                None => Err(format!("invalid string being converted to CIDR: {}", pool.trim())),
            })
        }
        Kind::Command => compose::syntax::shell_words(text).map(drop),
        Kind::CredentialSpec => {
            let starts = ["config://", "file://", "registry://"];
            let fits = text.is_empty() || starts.iter().any(|start| text.starts_with(start));
            let why = "invalid credential spec: value must be prefixed with \"config://\", \
                       \"file://\", or \"registry://\"";
            fits.then_some(()).ok_or_else(|| why.to_owned())
        }
        Kind::Str
        | Kind::List
        | Kind::Strings
        | Kind::GpuRequest
        | Kind::Pem
        | Kind::NodeAddr
        | Kind::Named(_) => Ok(()),
    };
    Ok(checked?)
}

fn is_address(text: &str) -> bool {
    text.trim().parse::<std::net::IpAddr>().is_ok()
}

fn narrow(text: &str, max: u64) -> Result<(), String> {
    match parse_uint(text)? {
        value if value > max => {
            Err(format!("strconv.ParseUint: parsing {}: value out of range", quote(text)))
        }
        _fine => Ok(()),
    }
}

/// A good value as commands read it: a host is `name:address`, however it was typed.
pub(crate) fn plain(release: Release, kind: Kind, text: String) -> String {
    match split_host(release, &text).filter(|_| kind == Kind::Host) {
        Some((name, ip)) => format!("{name}:{ip}"),
        None => text,
    }
}

/// Kernel parameters that a container has of its own (docker `opts.ValidateSysctl`).
fn sysctl(release: Release, text: &str) -> Result<(), String> {
    const OF_IPC: &[&str] =
        &["msgmax", "msgmnb", "msgmni", "sem", "shmall", "shmmax", "shmmni", "shm_rmid_forced"];
    let own = text.split_once('=').is_some_and(|(name, _)| {
        let ipc = name.strip_prefix("kernel.");
        name.starts_with("net.")
            || name.starts_with("fs.mqueue.")
            || ipc.is_some_and(|name| OF_IPC.contains(&name))
    });
    let word = release.pick("whitelisted", "allowed");
    own.then_some(()).ok_or_else(|| format!("sysctl '{text}' is not {word}"))
}

fn label(text: &str) -> Result<(), String> {
    let key = text.split('=').next().unwrap_or("");
    if key.trim_start().is_empty() {
        return Err(format!("invalid label '{text}': empty name"));
    }
    if key.contains([' ', '\t', '\n']) {
        return Err(format!("label '{key}' contains whitespaces"));
    }
    Ok(())
}

/// The name and the address of a host. 29 also takes `name=address` and `[address]`.
fn split_host(release: Release, text: &str) -> Option<(&str, &str)> {
    let newer = text.split_once('=').or(text.split_once(':')).map(|(name, ip)| {
        (name, ip.strip_prefix('[').and_then(|ip| ip.strip_suffix(']')).unwrap_or(ip))
    });
    release.pick(text.split_once(':'), newer)
}

fn host(release: Release, text: &str) -> Result<(), String> {
    match split_host(release, text) {
        Some((name, ip)) if !name.is_empty() && !name.contains(':') => {
            let fits = ip == "host-gateway" || ip.parse::<std::net::IpAddr>().is_ok();
            fits.then_some(())
                .ok_or_else(|| format!("invalid IP address in add-host: {}", quote(ip)))
        }
        Some(_) | None => Err(format!("bad format for add-host: {}", quote(text))),
    }
}

/// docker `opts/opts.go`, `ValidateDNSSearch`.
fn domain(text: &str) -> Result<(), String> {
    let fits = |part: &str| {
        !part.is_empty()
            && !part.starts_with('-')
            && !part.ends_with('-')
            && part.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
    };
    let letters = text.contains(|c: char| c.is_ascii_alphabetic());
    let fine =
        text == "." || letters && text.strip_suffix('.').unwrap_or(text).split('.').all(fits);
    fine.then_some(()).ok_or_else(|| format!("{text} is not a valid domain"))
}

fn generic(text: &str) -> Result<(), String> {
    match text.split_once('=') {
        Some((name, value)) if !name.is_empty() && !value.is_empty() => Ok(()),
        Some(_) | None => {
            Err(format!("invalid generic-resource format `{text}` expected `name=value`"))
        }
    }
}

fn pref(text: &str) -> Result<(), String> {
    match text.split_once('=') {
        None => Err("placement preference must be of the format \"<strategy>=<arg>\"".to_owned()),
        Some((strategy, _)) if !strategy.eq_ignore_ascii_case("spread") => {
            Err(format!("unsupported placement preference {strategy} (only spread is supported)"))
        }
        Some(_) => Ok(()),
    }
}

/// docker `cli/command/swarm/opts.go`, `parseExternalCA`.
fn external_ca(text: &str) -> Result<(), String> {
    let mut given = Vec::new();
    for field in text.split(',') {
        let Some((key, value)) = field.split_once('=') else {
            return Err(format!("invalid field '{field}' must be a key=value pair"));
        };
        let key = key.to_ascii_lowercase();
        if key == "protocol" && !value.eq_ignore_ascii_case("cfssl") {
            return Err(format!("unrecognized external CA protocol {value}"));
        }
        given.push(key);
    }
    match ["protocol", "url"].iter().find(|key| !given.iter().any(|other| other == *key)) {
        Some(missing) => Err(format!("the external-ca option needs a {missing}= parameter")),
        None => Ok(()),
    }
}

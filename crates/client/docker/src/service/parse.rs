//! Small languages inside flag values: ports, mounts, networks, secrets, ulimits
//! (docker/cli `opts/`, go-connections `nat`).

use crate::message::{Message, MessageKind};
use crate::values::{parse_bool, parse_uint, quote};
use crate::wording::swarm::{self as wording, BadPort};
use api::{
    Complaint, FileReference, Labels, Mount, MountKind, NetworkAttachmentConfig, PortConfig,
    PublishMode, Release, Ulimit,
};
use compose::syntax::{few_ports, parse_bytes, port_range, port_spec, protocol};

/// Whether a value is in the `key=value,…` form (Go: `\w+=\w+(,\w+=\w+)*` matches anywhere).
fn is_long_syntax(text: &str) -> bool {
    let word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    text.char_indices().any(|(at, c)| {
        c == '='
            && text.get(..at).and_then(|s| s.chars().next_back()).is_some_and(word)
            && text.get(at + 1..).and_then(|s| s.chars().next()).is_some_and(word)
    })
}

/// `--publish` of services, short or long.
pub(crate) fn ports(release: Release, text: &str) -> Result<Vec<PortConfig>, Message> {
    if is_long_syntax(text) {
        return Ok(vec![
            long_port(text).map_err(|bad| Message::of(MessageKind::BadPort(bad), release))?,
        ]);
    }
    let mut ports = Vec::new();
    for mapping in port_spec(text).map_err(|why| crate::wording::local::bad_port(release, why))? {
        if !mapping.ip.is_empty() {
            return Err("hostip is not supported".into());
        }
        let (low, high) = port_range(&mapping.host).unwrap_or((0, 0));
        few_ports(ports.len() + usize::from(high - low))?;
        for published_port in low..=high {
            ports.push(PortConfig {
                protocol: mapping.protocol,
                target_port: mapping.container,
                published_port,
                ..PortConfig::default()
            });
        }
    }
    Ok(ports)
}

fn long_port(text: &str) -> Result<PortConfig, BadPort> {
    let mut port = PortConfig::default();
    for field in text.split(',') {
        let (key, value) = field.split_once('=').ok_or_else(|| BadPort::Field(field.to_owned()))?;
        let value = value.to_ascii_lowercase();
        let number = |key: &'static str| -> Result<u16, BadPort> {
            value.parse().map_err(|_| {
                let why = if value.parse::<u64>().is_ok() {
                    "value out of range"
                } else {
                    "invalid syntax"
                };
                BadPort::Number { key: key.to_owned(), value: value.clone(), why: why.to_owned() }
            })
        };
        match key.to_ascii_lowercase().as_str() {
            "protocol" => {
                port.protocol = protocol(&value).ok_or(BadPort::Protocol(value))?;
            }
            "mode" => {
                port.publish_mode = match value.as_str() {
                    "ingress" => PublishMode::Ingress,
                    "host" => PublishMode::Host,
                    _ => return Err(BadPort::Mode(value)),
                }
            }
            "target" => port.target_port = number("target")?,
            "published" => port.published_port = number("published")?,
            key => return Err(BadPort::Key(key.to_owned())),
        }
    }
    if port.target_port == 0 {
        return Err(BadPort::NoTarget);
    }
    Ok(port)
}

fn put(map: &mut Labels, text: &str) {
    let (key, value) = text.split_once('=').unwrap_or((text, ""));
    map.insert(key.to_owned(), value.to_owned());
}

/// The daemon's error for a mount's type; the client lets it through.
pub(crate) const BAD_MOUNT_TYPE: &str = "invalid MountType";

/// `--mount` (opts/mount.go). A `type` that docker does not know is an error here already.
pub(crate) fn mount(release: Release, text: &str) -> Result<Mount, Complaint> {
    let text = release.pick(text, text.trim());
    if release >= Release::V29 && text.is_empty() {
        return Err("value is empty".into());
    }
    let mut mount = Mount::default();
    let mut kind = "volume".to_owned();
    let mut groups: Vec<&str> = Vec::new();
    for field in csv(text) {
        if release >= Release::V29 && is_settled_in_29(&field)? {
            continue;
        }
        let (key, value) = match field.split_once('=') {
            Some((key, value)) => (key.to_ascii_lowercase(), Some(value)),
            None => (field.to_ascii_lowercase(), None),
        };
        match (key.as_str(), value) {
            ("readonly" | "ro", None) => mount.read_only = true,
            ("volume-nocopy", None) => {
                mount.volume_no_copy = true;
                groups.push("volume");
            }
            ("bind-nonrecursive", None) => groups.push("bind"),
            (_, None) => {
                return Err(format!("invalid field '{field}' must be a key=value pair").into());
            }
            ("type", Some(value)) => kind = value.to_ascii_lowercase(),
            ("source" | "src", Some(value)) => mount.source = value.to_owned(),
            ("target" | "dst" | "destination", Some(value)) => mount.target = value.to_owned(),
            (key, Some(value)) => {
                groups.extend(mount_field(release, &mut mount, key, value, &field)?);
            }
        }
    }
    mount.kind = match kind.as_str() {
        "volume" => MountKind::Volume,
        "bind" => MountKind::Bind,
        "tmpfs" => MountKind::Tmpfs,
        "npipe" => MountKind::NamedPipe,
        "cluster" | "image" if release >= Release::V29 => {
            return api::lacking(format!("type={kind}"));
        }
        other => return Err(format!("{BAD_MOUNT_TYPE}: {}", quote(other)).into()),
    };
    if mount.target.is_empty() && release == Release::V20_10 {
        return Err("target is required".into());
    }
    for group in ["volume", "bind", "tmpfs"] {
        if group != kind && groups.contains(&group) {
            return Err(format!("cannot mix '{group}-*' options with mount type '{kind}'").into());
        }
    }
    Ok(mount)
}

/// Makes the checks of a mount's field that only 29 has. A field that asks for what happens anyway
/// is settled by them.
fn is_settled_in_29(field: &str) -> Result<bool, Complaint> {
    let (key, value) = field.split_once('=').unwrap_or((field, "true"));
    let invalid = format!("invalid value for '{key}'");
    let why = match (key.to_ascii_lowercase().as_str(), value) {
        _ if key != key.trim() => {
            format!(
                "invalid option '{}' in '{field}': option should not have whitespace",
                key.trim()
            )
        }
        _ if value.trim().is_empty() => format!("{invalid}: value is empty"),
        _ if value != value.trim() => {
            format!("{invalid} in '{field}': value should not have whitespace")
        }
        ("readonly" | "ro" | "volume-nocopy", "1" | "true" | "0" | "false") => return Ok(false),
        ("readonly" | "ro" | "volume-nocopy", _) => format!(
            "{invalid}: invalid boolean value ({}): must be one of \"true\", \"1\", \"false\", or \
             \"0\" (default \"true\")",
            quote(value)
        ),
        ("bind-nonrecursive", _) => {
            "bind-nonrecursive is deprecated, use bind-recursive=disabled instead".to_owned()
        }
        ("bind-recursive", "enabled") => return Ok(true),
        ("bind-recursive", "disabled" | "writable" | "readonly")
        | ("bind-create-src" | "image-subpath" | "volume-subpath", _) => {
            return api::lacking(field);
        }
        ("bind-recursive", _) => format!(
            "invalid value for {key}: {value} (must be \"enabled\", \"disabled\", \"writable\", or \
             \"readonly\")"
        ),
        _ => return Ok(false),
    };
    Err(why.into())
}

fn mount_field(
    release: Release,
    mount: &mut Mount,
    key: &str,
    value: &str,
    field: &str,
) -> Result<Option<&'static str>, String> {
    let invalid = || format!("invalid value for {key}: {value}");
    Ok(match key {
        "readonly" | "ro" => {
            mount.read_only = parse_bool(value).map_err(|_| invalid())?;
            None
        }
        "consistency" => {
            mount.consistency = value.to_ascii_lowercase();
            None
        }
        "bind-propagation" => {
            mount.bind_propagation = value.to_ascii_lowercase();
            Some("bind")
        }
        "bind-nonrecursive" => {
            parse_bool(value).map_err(|_| invalid())?;
            Some("bind")
        }
        "volume-nocopy" => {
            mount.volume_no_copy = parse_bool(value).map_err(|_| invalid())?;
            Some("volume")
        }
        "volume-label" => {
            put(&mut mount.volume_labels, value);
            Some("volume")
        }
        "volume-driver" => {
            value.clone_into(&mut mount.volume_driver);
            Some("volume")
        }
        "volume-opt" => {
            put(&mut mount.volume_driver_options, value);
            Some("volume")
        }
        "tmpfs-size" => {
            mount.tmpfs_size_bytes = parse_bytes(value).map_err(|_| invalid())?;
            Some("tmpfs")
        }
        "tmpfs-mode" => {
            mount.tmpfs_mode = u32::from_str_radix(value, 8).map_err(|_| invalid())?;
            Some("tmpfs")
        }
        _ => return Err(wording::unknown_mount_key(release, key, field)),
    })
}

/// Fields of one CSV record; a field in double quotes may hold commas.
pub(crate) fn csv(text: &str) -> Vec<String> {
    let mut fields = vec![String::new()];
    let mut quoted = false;
    for c in text.chars() {
        match c {
            '"' => quoted = !quoted,
            ',' if !quoted => fields.push(String::new()),
            c => {
                if let Some(last) = fields.last_mut() {
                    last.push(c);
                }
            }
        }
    }
    fields
}

/// `--network` (opts/network.go).
pub(crate) fn network(text: &str) -> Result<NetworkAttachmentConfig, String> {
    let mut network = NetworkAttachmentConfig::default();
    if !is_long_syntax(text) {
        text.clone_into(&mut network.target);
        return Ok(network);
    }
    for field in csv(text) {
        let (key, value) = field.split_once('=').ok_or_else(|| format!("invalid field {field}"))?;
        let (key, value) = (key.trim().to_ascii_lowercase(), value.trim().to_ascii_lowercase());
        match key.as_str() {
            "name" => network.target = value,
            "alias" => network.aliases.push(value),
            "driver-opt" => match value.split_once('=') {
                Some(_) => put(&mut network.driver_opts, &value),
                None => {
                    return Err("invalid key value pair format in driver options".to_owned());
                }
            },
            key => return Err(format!("invalid field key {key}")),
        }
    }
    if network.target.is_empty() {
        return Err("network name/id is not specified".to_owned());
    }
    Ok(network)
}

/// `--secret` and `--config` (opts/secret.go, opts/config.go).
pub(crate) fn file_reference(text: &str, kind: &str) -> Result<FileReference, String> {
    let mut file = FileReference {
        uid: "0".to_owned(),
        gid: "0".to_owned(),
        mode: 0o444,
        ..FileReference::default()
    };
    let fields = csv(text);
    if let [only] = fields.as_slice()
        && !only.contains('=')
    {
        file.name.clone_from(only);
        file.target.clone_from(only);
        return Ok(file);
    }
    for field in fields {
        let (key, value) = field
            .split_once('=')
            .ok_or_else(|| format!("invalid field '{field}' must be a key=value pair"))?;
        match key.to_ascii_lowercase().as_str() {
            "source" | "src" => value.clone_into(&mut file.name),
            "target" => value.clone_into(&mut file.target),
            "uid" => value.clone_into(&mut file.uid),
            "gid" => value.clone_into(&mut file.gid),
            "mode" => {
                file.mode = parse_uint(value)
                    .ok()
                    .and_then(|mode| u32::try_from(mode).ok())
                    .ok_or_else(|| match parse_uint(value) {
                        Err(why) => format!("invalid mode specified: {why}"),
                        Ok(_) => format!("invalid mode specified: {value}"),
                    })?;
            }
            key => return Err(format!("invalid field in {kind} request: {key}")),
        }
    }
    if file.name.is_empty() {
        return Err("source is required".to_owned());
    }
    if file.target.is_empty() {
        file.target.clone_from(&file.name);
    }
    Ok(file)
}

/// `--ulimit name=soft[:hard]` (go-units `ulimit.go`).
pub(crate) fn ulimit(text: &str) -> Result<Ulimit, String> {
    const NAMES: [&str; 15] = [
        "core",
        "cpu",
        "data",
        "fsize",
        "locks",
        "memlock",
        "msgqueue",
        "nice",
        "nofile",
        "nproc",
        "rss",
        "rtprio",
        "rttime",
        "sigpending",
        "stack",
    ];
    let (name, limits) =
        text.split_once('=').ok_or_else(|| format!("invalid ulimit argument: {text}"))?;
    if !NAMES.contains(&name) {
        return Err(format!("invalid ulimit type: {name}"));
    }
    let number = |text: &str| -> Result<i64, String> {
        text.parse()
            .map_err(|_| format!("strconv.ParseInt: parsing {}: invalid syntax", quote(text)))
    };
    let (soft, hard) = match limits.split(':').collect::<Vec<_>>().as_slice() {
        [both] => (number(both)?, number(both)?),
        [soft, hard] => (number(soft)?, number(hard)?),
        _ => {
            return Err(format!(
                "too many limit value arguments - {limits}, can only have up to two, \
                 `soft[:hard]`"
            ));
        }
    };
    if hard != -1 && soft > hard {
        return Err(format!(
            "ulimit soft limit must be less than or equal to hard limit: {soft} > {hard}"
        ));
    }
    Ok(Ulimit { name: name.to_owned(), hard, soft })
}

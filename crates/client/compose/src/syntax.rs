//! Small languages that files share with flags: ports, command lines and sizes.

use api::{Complaint, Protocol};
use template::scaled;

/// A port mapping of the short form, one container port each.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PortMapping {
    /// The host's address; empty for all.
    pub ip: String,
    /// Empty, a port or a range.
    pub host: String,
    /// The container's port.
    pub container: u16,
    /// TCP unless the text names another.
    pub protocol: Protocol,
}

/// A port's protocol by its name, in either case.
#[must_use]
pub fn protocol(text: &str) -> Option<Protocol> {
    match text.to_ascii_lowercase().as_str() {
        "tcp" => Some(Protocol::Tcp),
        "udp" => Some(Protocol::Udp),
        "sctp" => Some(Protocol::Sctp),
        _ => None,
    }
}

/// `8000` or `8000-8010` (nat.ParsePortRange).
#[must_use]
pub fn port_range(text: &str) -> Option<(u16, u16)> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let (first, last) = (first.parse().ok()?, last.parse().ok()?);
    (first <= last).then_some((first, last))
}

/// nat.ParsePortSpec: `[[ip:]host:]container[/protocol]` with ranges.
pub fn port_spec(raw: &str) -> Result<Vec<PortMapping>, Complaint> {
    let parts: Vec<&str> = raw.split(':').collect();
    let (ip, host, container) = match parts.as_slice() {
        [container] => (String::new(), "", *container),
        [host, container] => (String::new(), *host, *container),
        [ip @ .., host, container] => (ip.join(":"), *host, *container),
        [] => (String::new(), "", ""),
    };
    let (container, proto) = container.split_once('/').unwrap_or((container, "tcp"));
    if ip.contains(':') && !ip.starts_with('[') {
        return Err(
            format!("Invalid ip address {ip}: address {ip}:: too many colons in address").into()
        );
    }
    let ip = ip.trim_start_matches('[').trim_end_matches(']').to_owned();
    if !ip.is_empty() && ip.parse::<std::net::IpAddr>().is_err() {
        return Err(format!("Invalid ip address: {ip}").into());
    }
    if container.is_empty() {
        return Err(format!("No port specified: {raw}<empty>").into());
    }
    let (first, last) =
        port_range(container).ok_or_else(|| format!("Invalid containerPort: {container}"))?;
    let hosts = match host {
        "" => None,
        host => Some(port_range(host).ok_or_else(|| format!("Invalid hostPort: {host}"))?),
    };
    if let Some((low, high)) = hosts
        && last - first != high - low
        && last != first
    {
        return Err(format!(
            "Invalid ranges specified for container and host Ports: {container} and {host}"
        )
        .into());
    }
    let protocol = protocol(proto).ok_or_else(|| format!("Invalid proto: {proto}"))?;
    few_ports(usize::from(last - first))?;
    let mapping = |k: u16| PortMapping {
        ip: ip.clone(),
        host: match hosts {
            None => String::new(),
            Some((low, high)) if first == last && low != high => format!("{low}-{high}"),
            Some((low, _)) => (low + k).to_string(),
        },
        container: first + k,
        protocol,
    };
    Ok((0..=last - first).map(mapping).collect())
}

/// How many ports a service or a container may publish here. A swarm refuses a service that does
/// not fit into one entry of its log (1.5 MB), but takes minutes over one with tens of thousands;
/// an engine starts a proxy for each.
const MAX_PORTS: usize = 5000;

/// Refuses more ports than the lab takes.
pub fn few_ports(count: usize) -> Result<(), Complaint> {
    if count <= MAX_PORTS {
        return Ok(());
    }
    api::lacking(api::note!("note.compose.ports", most = MAX_PORTS))
}

/// The words of a command line, quoted as in a shell (google/shlex).
pub fn shell_words(text: &str) -> Result<Vec<String>, String> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut quote = None;
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match (quote, c) {
            (Some(q), c) if c == q => quote = None,
            (Some('\''), c) => word.get_or_insert_default().push(c),
            (None, '\'' | '"') => {
                quote = Some(c);
                word.get_or_insert_default();
            }
            (_, '\\') => {
                let Some(next) = chars.next() else {
                    return Err("EOF found after escape character".to_owned());
                };
                word.get_or_insert_default().push(next);
            }
            (None, c) if c.is_whitespace() => words.extend(word.take()),
            (_, c) => word.get_or_insert_default().push(c),
        }
    }
    if quote.is_some() {
        return Err("EOF found when expecting closing quote".to_owned());
    }
    words.extend(word);
    Ok(words)
}

/// go-units `RAMInBytes`: `512m`, `1.5gb`, `100`.
pub fn parse_bytes(text: &str) -> Result<i64, String> {
    let invalid = || format!("invalid size: '{text}'");
    let number_len = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let (number, unit) = text.split_at(number_len);
    let unit = unit.strip_prefix(' ').unwrap_or(unit).to_ascii_lowercase();
    if number.is_empty() || number.starts_with('.') || number.ends_with('.') {
        return Err(invalid());
    }
    let unit = unit.strip_suffix("ib").or_else(|| unit.strip_suffix('b')).unwrap_or(&unit);
    let scale: i128 = match unit {
        "" => 1,
        "k" => 1 << 10,
        "m" => 1 << 20,
        "g" => 1 << 30,
        "t" => 1 << 40,
        "p" => 1 << 50,
        _ => return Err(invalid()),
    };
    scaled(number, scale).and_then(|v| i64::try_from(v).ok()).ok_or_else(invalid)
}

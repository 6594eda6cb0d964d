//! The TCP ports on which dockerd serves its API: the flag `-H`, or `hosts` in `daemon.json`.
//!
//! **Left out:** client certificates, and the 15 seconds that dockerd waits if it has no TLS.

use super::directives::Directives;
use super::unit::Unit;
use crate::engine::Engine;

/// An address on which the daemon takes remote clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiListener {
    /// `0.0.0.0` stands for every address of the machine.
    pub address: String,
    /// The TCP port.
    pub port: u16,
    /// Clients must use TLS.
    pub has_tls: bool,
}

/// Where a daemon takes clients.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Hosts {
    tcp: Vec<ApiListener>,
    lacks_socket: bool,
}

impl Hosts {
    pub(super) fn read(file: &Directives, unit: &Unit) -> Result<Self, String> {
        let has_tls = unit.has_tls || *file.get("tls") == true || *file.get("tlsverify") == true;
        let all = [unit.starts.concat(), file.list("hosts")].concat();
        let mut hosts = Self { tcp: Vec::new(), lacks_socket: !all.is_empty() };
        for host in &all {
            match host.split_once("://").unwrap_or(("tcp", host)) {
                ("tcp", place) => hosts.tcp.push(ApiListener::parse(place, has_tls)?),
                ("fd", _) | ("unix", "" | "/var/run/docker.sock" | "/run/docker.sock") => {
                    hosts.lacks_socket = false;
                }
                ("unix", _) => {}
                (protocol, _) => return Err(format!("invalid bind address ({host}): {protocol}")),
            }
        }
        Ok(hosts)
    }
}

impl ApiListener {
    fn parse(place: &str, has_tls: bool) -> Result<Self, String> {
        let (address, port) = place.rsplit_once(':').unwrap_or((place, ""));
        let port = match port {
            "" if has_tls => 2376,
            "" => 2375,
            _ => port.parse().map_err(|_| format!("invalid bind address (tcp://{place})"))?,
        };
        let address = match address {
            "" | "localhost" => "127.0.0.1",
            "[::]" => "0.0.0.0",
            other => other,
        };
        Ok(Self { address: address.to_owned(), port, has_tls })
    }
}

impl Engine {
    /// The TCP listeners of the daemon, while it runs.
    #[must_use]
    pub fn api_listeners(&self) -> &[ApiListener] {
        if self.is_up() { &self.settings.hosts.tcp } else { &[] }
    }

    /// Whether the daemon was started with its usual Unix socket.
    #[must_use]
    pub const fn has_socket(&self) -> bool {
        !self.settings.hosts.lacks_socket
    }
}

//! `/etc/docker/daemon.json`, as the daemon reads it at its start (moby `daemon/config`).
//!
//! **Left out:** the effect of all keys but those of [`OBEYED`], those of [`Addressing`] and the
//! options of `json-file`. A note names the others. Mirrors are shown and never asked.

use super::directives::Directives;
use super::remote_api::Hosts;
use super::unit::Unit;
use super::validate;
use crate::engine::container::log;
use crate::engine::network::pools::Addressing;
use crate::engine::network::{cidr, ip_number, mask};
use api::{ApiError, ApiVersion, ErrorKind, HostConfig, Release};

pub(super) const FILE: &str = "/etc/docker/daemon.json";
/// Registries on the machine itself need no TLS.
const LOOPBACK: &str = "127.0.0.0/8";

/// The keys that the lab obeys.
const OBEYED: [&str; 7] = [
    "hosts",
    "insecure-registries",
    "labels",
    "min-api-version",
    "node-generic-resources",
    "tls",
    "tlsverify",
];

/// Keys with the value, as JSON, that asks for what a machine of the lab does anyway. For all
/// other keys that value is `false` or an empty one.
const USUAL: [(&str, &str); 10] = [
    ("data-root", "\"/var/lib/docker\""),
    ("default-runtime", "\"runc\""),
    ("icc", "true"),
    ("ip-forward", "true"),
    ("ip-masq", "true"),
    ("iptables", "true"),
    ("log-driver", "\"json-file\""),
    ("log-level", "\"info\""),
    ("storage-driver", "\"overlay2\""),
    ("userland-proxy", "true"),
];

impl crate::engine::Engine {
    /// The keys of the file and the settings of the unit that have no effect, as a note names them.
    #[must_use]
    pub fn ignored_settings(&self) -> Vec<String> {
        let asks = |key: &str, value: &str| match USUAL.iter().find(|(own, _)| *own == key) {
            _ if key == "log-opts" && !self.settings.log_options.is_empty() => false,
            _ if key == "default-address-pools" && self.has_address_pools() => false,
            _ if key == "bip" && self.settings.addressing.has_bip() => false,
            // Engine 29 leaves containerd's store for any driver that the file names.
            _ if key == "storage-driver" && self.release() >= Release::V29_7 => true,
            Some((_, usual)) => value != *usual,
            None => !matches!(value, "false" | "null" | "\"\"" | "[]" | "{}"),
        };
        let file = self.directives().unwrap_or_default();
        file.0
            .iter()
            .filter(|(key, value)| !OBEYED.contains(&key.as_str()) && asks(key, &value.to_string()))
            .map(|(key, _)| format!("{key} (daemon.json)"))
            .chain(self.unit.ignored.iter().map(|name| format!("{name} (docker.service)")))
            .collect()
    }

    fn directives(&self) -> Result<Directives, String> {
        let Ok(bytes) = self.files.read(FILE) else { return Ok(Directives::default()) };
        Directives::read(&bytes, self.release()).map_err(|why| validate::unreadable(&why))
    }

    /// The configuration of a daemon that would start now, or dockerd's reason not to start.
    pub(super) fn read_settings(&self) -> Result<Settings, String> {
        let release = self.release();
        let settings = Settings::of(&self.directives()?, &self.unit, release)?;
        match self.range_for_default_bridge(&settings.addressing) {
            Ok(_) => Ok(settings),
            Err(kind) => Err(validate::without_default_bridge(release, &kind.worded(release))),
        }
    }

    /// Why dockerd would not start now, in its words.
    #[must_use]
    pub fn start_refusal(&self, is_in_swarm: bool) -> Option<String> {
        let step = self.release().pick("Error starting", "failed to start");
        self.read_settings().map_or_else(Some, |settings| {
            let why = settings.against_swarm().filter(|_| is_in_swarm)?;
            Some(format!("{step} cluster component: {why}"))
        })
    }

    /// Whether the running daemon's settings let it enter a swarm.
    ///
    /// # Errors
    /// The daemon's answer to `swarm init` and `swarm join`.
    pub fn may_enter_swarm(&self) -> Result<(), ApiError> {
        self.settings.against_swarm().map_or(Ok(()), |why| Err(ApiError::new(500, why)))
    }

    /// The oldest version of the API that the daemon serves.
    pub(super) fn least_api(&self) -> ApiVersion {
        self.settings.least_api.unwrap_or(*self.release().served_apis().start())
    }

    /// The answer of a running daemon to every request in a version that it does not serve (moby
    /// `daemon/server/middleware/version.go`). A client without a version negotiates one.
    #[must_use]
    pub fn api_refusal(&self, spoken: Option<ApiVersion>) -> Option<ApiError> {
        let (least, most) = (self.least_api(), *self.release().served_apis().end());
        let kind = match spoken.filter(|_| self.is_up())? {
            spoken if spoken < least => ErrorKind::ApiTooOld { spoken, least },
            spoken if spoken > most => ErrorKind::ApiTooNew { spoken, most },
            _ => return None,
        };
        Some(self.error(400, kind))
    }

    /// The refusal that a container's program gets for the version of the API that it speaks.
    #[must_use]
    pub fn api_refusal_of(&self, container: api::ContainerId) -> Option<ApiError> {
        self.api_refusal(self.containers.get(&container)?.refused_api)
    }

    /// Reads the file again, as on SIGHUP. A file with a mistake leaves all as it was.
    pub fn reload_settings(&mut self) {
        if let Ok(read) = self.read_settings() {
            let own = &mut self.settings;
            (own.insecure, own.mirrors, own.labels) = (read.insecure, read.mirrors, read.labels);
            own.live_restore = read.live_restore;
        }
    }
}

/// The daemon's configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Settings {
    /// Hosts with their ports, and subnets.
    insecure: Vec<String>,
    pub(super) mirrors: Vec<String>,
    /// `KEY=VALUE`.
    pub(in crate::engine) labels: Vec<String>,
    pub(super) generic_resources: Vec<api::GenericResource>,
    /// The floor of the API, if it is not that of the release.
    least_api: Option<ApiVersion>,
    log_options: api::Labels,
    pub(in crate::engine) addressing: Addressing,
    pub(super) hosts: Hosts,
    live_restore: bool,
    needs_nftables: bool,
}

impl Settings {
    fn of(file: &Directives, unit: &Unit, release: Release) -> Result<Self, String> {
        validate::flags(file, unit)?;
        validate::values(file, release)?;
        let (mut insecure, mut mirrors) =
            (file.list("insecure-registries"), file.list("registry-mirrors"));
        for host in &mut insecure {
            *host = host.trim_start_matches("http://").trim_start_matches("https://").to_owned();
        }
        for mirror in mirrors.iter_mut().filter(|mirror| !mirror.ends_with('/')) {
            mirror.push('/');
        }
        let resources = super::generic_resources::parse(&file.list("node-generic-resources"));
        Ok(Self {
            insecure,
            mirrors,
            labels: file.list("labels"),
            generic_resources: resources.map_err(|why| validate::invalid(release, &why))?,
            log_options: log_options(file, release)?,
            least_api: validate::least_api(file, unit, release)?,
            addressing: Addressing::read(
                file.get("default-address-pools"),
                file.text("bip"),
                release,
            ),
            hosts: Hosts::read(file, unit)?,
            live_restore: *file.get("live-restore") == true,
            needs_nftables: file.text("firewall-backend") == Some("nftables")
                && *file.get("iptables") != false
                && file.get("features")["swarm-nftables"] != true,
        })
    }

    /// Why a daemon with these settings can be no node (moby `IsSwarmCompatible`).
    fn against_swarm(&self) -> Option<String> {
        let setting = match (self.live_restore, self.needs_nftables) {
            (true, _) => "--live-restore daemon configuration",
            (_, true) => "--firewall-backend=nftables",
            _ => return None,
        };
        Some(format!("{setting} is incompatible with swarm mode"))
    }

    /// Gives a new container those of the daemon's log options that it does not set itself.
    pub(in crate::engine) fn add_log_options(&self, host: &mut HostConfig) {
        if matches!(host.log_driver.as_str(), "" | "json-file") {
            let own = std::mem::replace(&mut host.log_options, self.log_options.clone());
            host.log_options.extend(own);
        }
    }

    /// The registries that need no TLS, as `docker info` lists them: hosts first.
    pub(in crate::engine) fn insecure(&self) -> Vec<String> {
        let (subnets, hosts): (Vec<_>, Vec<_>) =
            self.insecure.iter().cloned().partition(|entry| cidr(entry).is_some());
        let subnets = subnets.into_iter().filter(|subnet| subnet != LOOPBACK);
        hosts.into_iter().chain(subnets).chain([LOOPBACK.to_owned()]).collect()
    }

    /// Whether the registry of that name, at that address, needs no TLS.
    pub(in crate::engine) fn is_insecure(&self, host: &str, address: &str) -> bool {
        // `0.0.0.0` leads to this machine and is no loopback address
        let address = host.split(':').next().and_then(ip_number).or_else(|| ip_number(address));
        self.insecure().iter().any(|entry| match cidr(entry).zip(address) {
            Some(((first, bits), address)) => address & mask(bits) == first,
            None => entry == host,
        })
    }
}

/// Checks `log-opts`, and returns them if they are those of `json-file`.
fn log_options(file: &Directives, release: Release) -> Result<api::Labels, String> {
    let driver = file.text("log-driver").unwrap_or("json-file");
    // Every driver takes the options of the cache, which `json-file` does not use.
    let all = file
        .get("log-opts")
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(key, _)| !key.starts_with("cache-"));
    let log_options =
        all.filter_map(|(key, it)| Some((key.clone(), it.as_str()?.to_owned()))).collect();
    let host = HostConfig { log_driver: driver.to_owned(), log_options, ..HostConfig::default() };
    // dockerd does not look for a plugin before a container needs it.
    if log::log_drivers(release).any(|known| known == driver) {
        let step = "failed to set log opts: ".repeat(release.pick(1, 2));
        log::check(release, &host).map_err(|why| validate::unusable(&(step + &why)))?;
    }
    Ok(if driver == "json-file" { host.log_options } else { api::Labels::new() })
}

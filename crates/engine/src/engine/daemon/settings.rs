//! `/etc/docker/daemon.json`, as the daemon reads it at its start (moby `daemon/config`).
//!
//! **Left out:** all keys but `insecure-registries`, `registry-mirrors`, `labels` and
//! `node-generic-resources`: the others are taken without a look, and a note names them. Mirrors
//! are shown and never asked.

use crate::engine::network::{cidr, ip_number, mask};
use api::{ApiError, ApiVersion, ErrorKind, Release};
use serde::{Deserialize, Serialize};
use serde_json::Value;

const FILE: &str = "/etc/docker/daemon.json";
/// Registries on the machine itself need no TLS.
const LOOPBACK: &str = "127.0.0.0/8";

/// The keys that the lab obeys.
const OBEYED: [&str; 4] =
    ["insecure-registries", "labels", "min-api-version", "node-generic-resources"];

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
    /// The keys of the file that have no effect, as a note names them. A file that dockerd refuses
    /// has none.
    #[must_use]
    pub fn ignored_settings(&self) -> Vec<String> {
        let bytes = self.files.read(FILE).ok().filter(|_| self.start_refusal().is_none());
        let all = bytes.and_then(|bytes| serde_json::from_slice::<Value>(&bytes).ok());
        let asks = |key: &str, value: &str| match USUAL.iter().find(|(own, _)| *own == key) {
            Some((_, usual)) => value != *usual,
            None => !matches!(value, "false" | "null" | "\"\"" | "[]" | "{}"),
        };
        let entries = all.iter().filter_map(Value::as_object).flatten();
        entries
            .filter(|(key, value)| !OBEYED.contains(&key.as_str()) && asks(key, &value.to_string()))
            .map(|(key, _)| format!("{key} (daemon.json)"))
            .chain(self.unit.ignored.iter().map(|name| format!("{name} (docker.service)")))
            .collect()
    }

    /// The configuration of a daemon that would start now, or dockerd's reason not to start.
    pub(super) fn read_settings(&self) -> Result<Settings, String> {
        let bytes = self.files.read(FILE).unwrap_or_else(|_| b"{}".to_vec());
        let mut settings = Settings::parse(&bytes).map_err(|why| {
            format!("unable to configure the Docker daemon with file {FILE}: {why}")
        })?;
        let of_unit =
            ApiVersion::parse(&self.unit.least_api).filter(|_| self.release() >= Release::V29);
        settings.least_api = settings.least_api.or(of_unit);
        Ok(settings)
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
        }
    }
}

/// The daemon's configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Settings {
    /// Hosts with their ports, and subnets.
    insecure: Vec<String>,
    pub(super) mirrors: Vec<String>,
    /// `KEY=VALUE`.
    pub(in crate::engine) labels: Vec<String>,
    pub(super) generic_resources: Vec<api::GenericResource>,
    /// The floor of the API, if it is not that of the release.
    least_api: Option<ApiVersion>,
}

impl Settings {
    fn parse(bytes: &[u8]) -> Result<Self, String> {
        let all: Value = serde_json::from_slice(bytes).map_err(|why| why.to_string())?;
        let all = all.as_object().ok_or("the file holds no JSON object")?;
        let list = |key: &str| {
            let Some(value) = all.get(key) else { return Ok(Vec::new()) };
            let text = |item: &Value| item.as_str().map(str::to_owned);
            let texts = value.as_array().and_then(|items| items.iter().map(text).collect());
            texts.ok_or_else(|| {
                format!(
                    "json: cannot unmarshal string into Go struct field Config.{key} of type \
                     []string"
                )
            })
        };
        let (mut insecure, mut mirrors) = (list("insecure-registries")?, list("registry-mirrors")?);
        for host in &mut insecure {
            *host = host.trim_start_matches("http://").trim_start_matches("https://").to_owned();
        }
        for mirror in mirrors.iter_mut().filter(|mirror| !mirror.ends_with('/')) {
            mirror.push('/');
        }
        let generic_resources = super::generic_resources::parse(&list("node-generic-resources")?)?;
        let least_api = all.get("min-api-version").and_then(|it| ApiVersion::parse(it.as_str()?));
        Ok(Self { least_api, insecure, mirrors, labels: list("labels")?, generic_resources })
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

//! Values in `daemon.json` and in systemd's unit with which dockerd does not start.
//!
//! **Left out:** the values of all keys that are not named here.

use super::directives::Directives;
use super::settings::FILE;
use super::unit::Unit;
use api::ApiVersion;
use api::Release::{self, V20_10, V29, V29_7};

/// No setting takes the floor of the API below this version.
const LOWEST_API: ApiVersion = ApiVersion(1, 24);
const LEVELS: [&str; 7] = ["panic", "fatal", "error", "warn", "info", "debug", "trace"];

/// A mistake that dockerd finds while it reads the file.
pub(super) fn unreadable(why: &str) -> String {
    format!("unable to configure the Docker daemon with file {FILE}: {why}")
}

/// A mistake that it finds when it has read the file.
pub(super) fn invalid(release: Release, why: &str) -> String {
    let step = release.pick(
        "configuration validation from file",
        "merged configuration validation from file and command line flags",
    );
    unreadable(&format!("{step} failed: {why}"))
}

/// A mistake that it finds only when it uses the value.
pub(super) fn unusable(why: &str) -> String {
    format!("failed to start daemon: {why}")
}

/// A reason why its default bridge gets no subnet.
pub(super) fn without_default_bridge(release: Release, why: &str) -> String {
    let step = format!("{} creating default \"bridge\" network", release.pick("Error", "error"));
    unusable(&format!("Error initializing network controller: {step}: {why}"))
}

/// The unit starts one daemon, whose flags do not repeat a key of the file.
pub(super) fn flags(file: &Directives, unit: &Unit) -> Result<(), String> {
    match &unit.starts[..] {
        [hosts] if hosts.is_empty() || !file.0.contains_key("hosts") => Ok(()),
        [hosts] => Err(unreadable(&format!(
            "the following directives are specified both as a flag and in the configuration file: \
             hosts: (from flag: [{}], from file: [{}])",
            hosts.join(" "),
            file.list("hosts").join(" ")
        ))),
        [] => Err("Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.".into()),
        _ => Err("Service has more than one ExecStart= setting, which is only allowed for \
                  Type=oneshot services. Refusing."
            .into()),
    }
}

/// The floor of the API that the file sets, or else the unit.
pub(super) fn least_api(
    file: &Directives,
    unit: &Unit,
    release: Release,
) -> Result<Option<ApiVersion>, String> {
    let most = *release.served_apis().end();
    let read = |text: &str| match ApiVersion::parse(text) {
        _ if text.starts_with('v') => {
            Err("API version must be provided without \"v\" prefix".into())
        }
        Some(api) if api > most => Err(format!("maximum supported API version is {most}: {text}")),
        Some(api) if api >= LOWEST_API => Ok(api),
        _ => Err(format!("minimum supported API version is {LOWEST_API}: {text}")),
    };
    let of_unit = Some(unit.least_api.as_str()).filter(|it| !it.is_empty() && release >= V29);
    let of_unit = of_unit
        .map(read)
        .transpose()
        .map_err(|why| format!("invalid DOCKER_MIN_API_VERSION: {why}"))?;
    let Some(text) = file.text("min-api-version") else { return Ok(of_unit) };
    let why =
        format!("invalid minimum API version ({text}): must be between {LOWEST_API} and {most}");
    read(text).map(Some).map_err(|_| format!("failed to start API server: {why}"))
}

/// Checks the values that people often get wrong.
pub(super) fn values(file: &Directives, release: Release) -> Result<(), String> {
    let is_unknown = |name: &&str| {
        *name != "runc" && !name.contains('.') && file.get("runtimes").get(name).is_none()
    };
    let is_removed =
        |name: &&str| release >= V29 && matches!(*name, "aufs" | "devicemapper" | "overlay");
    let is_address = |text: &str| text.parse::<std::net::IpAddr>().is_ok();
    Err(if let Some(text) = file.list("dns").iter().find(|it| !is_address(it)) {
        match release {
            V20_10 => invalid(release, &format!("{text} is not an ip address")),
            V29 => unreadable(&format!("invalid JSON: invalid IP address: {text}")),
            V29_7 => unreadable(&format!("invalid JSON: ParseAddr({text:?}): unable to parse IP")),
        }
    } else if let Some(label) = file.list("labels").iter().find(|it| !it.contains('=')) {
        invalid(release, &format!("bad attribute format: {label}"))
    } else if let Some(level) = file.text("log-level").filter(|it| !is_level(it, release)) {
        let why = invalid(release, &format!("invalid logging level: {level}"));
        release.pick(format!("unable to parse logging level: {level}"), why)
    } else if let Some(url) = file.list("registry-mirrors").iter().find(|it| !it.contains("://")) {
        let advice = "must use either 'https://' or 'http://'";
        release.pick(
            unusable(&format!("invalid mirror: unsupported scheme \"\" in {url:?}")),
            invalid(release, &format!("invalid mirror: no scheme specified for {url:?}: {advice}")),
        )
    } else if let Some(name) = file.text("default-runtime").filter(is_unknown) {
        let why = format!("specified default runtime '{name}' does not exist");
        release.pick(invalid(release, &why), unusable(&why))
    } else if let Some(name) = file.text("storage-driver").filter(is_removed) {
        if release >= V29_7 {
            return Err(unusable(&format!(
                "configured driver {name:?} not available: unavailable"
            )));
        }
        unusable(&format!(
            "error initializing graphdriver: [graphdriver] ERROR: the {name} storage-driver has \
             been deprecated and removed; visit https://docs.docker.com/go/storage-driver/ for \
             more information: {name}"
        ))
    } else if let Some(text) =
        file.text("bip").filter(|it| crate::engine::network::cidr(it).is_none())
    {
        let why = format!("{}invalid CIDR address: {text}", release.pick("", "parse bip failed: "));
        unusable(&format!("Error initializing network controller: {why}"))
    } else {
        return Ok(());
    })
}

fn is_level(text: &str, release: Release) -> bool {
    LEVELS.contains(&text.to_lowercase().as_str()) || release == V20_10 && text == "warning"
}

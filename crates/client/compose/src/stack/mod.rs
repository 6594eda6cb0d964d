//! Compose files, versions 3.0 to 3.13, as `docker stack deploy` reads them.
//!
//! | module | what it does | docker/cli |
//! |---|---|---|
//! | `template` | `${VARIABLES}` | `cli/compose/{interpolation,template}` |
//! | `loader`, `short` | the short ways to write things made long | `cli/compose/loader` |
//! | `merge` | several files as one | `cli/compose/loader/merge.go` |
//! | `config` | the result written as a file again | `cli/compose/types` |
//! | `wording` | complaints in 20.10 and in 29 | |
//!
//! Where Docker goes through its maps in an order of chance, here it is the file's.
//!
//! **Left out:** credential specs (Windows only).

pub(crate) mod config;
mod loader;
mod merge;
pub(crate) mod short;
pub(crate) mod template;
mod wording;

pub use self::template::{Mention, mentions, substitute};
pub use config::config;
pub use short::volume as volume_spec;

use crate::schema::validate;
use crate::{Dict, Vars};
use api::{Complaint, Release};
use serde_json::Value;
use std::collections::BTreeSet;

/// The surroundings that the reader of a file needs.
pub trait Host {
    /// What ends a load: a mistake in a file, or a reason of the host's own.
    type Error: From<String> + From<Complaint>;
    /// The contents of a file of the machine, or the system's words.
    fn read(&mut self, path: &str) -> Result<Result<Vec<u8>, String>, Self::Error>;
    /// A warning of the loader.
    fn warn(&mut self, text: String);
    /// The refusal of options that no stack may have; `list` has a paragraph for each.
    fn forbidden(&self, list: &str) -> String;
}

/// The files of a stack, laid together.
#[derive(Clone, Debug, Default)]
pub struct Project {
    /// The services, by their names in the file.
    pub services: Dict,
    /// The networks, by their names in the file.
    pub networks: Dict,
    /// The volumes, by their names in the file.
    pub volumes: Dict,
    /// The secrets, by their names in the file.
    pub secrets: Dict,
    /// The configs, by their names in the file.
    pub configs: Dict,
    /// The files' version is `3.version`.
    pub version: u8,
    /// The first file's own entries whose names begin with `x-`.
    pub extras: Dict,
}

/// Where a stack's files are, the variables they may name, and who reads them.
pub struct StackContext<'a> {
    /// The folder of the first file.
    pub dir: &'a str,
    /// The client's variables.
    pub vars: &'a Vars,
    /// Whether variables are replaced in the files' texts.
    pub interpolates: bool,
    /// The client's release.
    pub release: Release,
}

/// One file's text as a mapping.
pub fn parse(bytes: &[u8], release: Release) -> Result<Dict, Complaint> {
    yaml::parse(bytes, release)
}

/// Loads parsed files; later ones are laid over earlier ones.
pub fn load<H: Host>(
    files: &[Dict],
    place: &StackContext<'_>,
    host: &mut H,
) -> Result<Project, H::Error> {
    let mut project: Option<Project> = None;
    let release = place.release;
    let version = files.first().map(|file| validate::version(file, release)).unwrap_or_default();
    for file in files {
        let own = validate::version(file, release);
        if own != version {
            return Err(format!(
                "version mismatched between two composefiles : {version} and {own}"
            )
            .into());
        }
        let forbidden = used(file, FORBIDDEN);
        if !forbidden.is_empty() {
            return Err(host.forbidden(&forbidden.join("\n\n")).into());
        }
        let mut file = file.clone();
        file.entry("version").or_insert_with(|| own.into());
        if place.interpolates {
            template::interpolate(&mut file, place.vars)?;
        }
        let minor = validate::validate(&file, &version, release)?;
        let next = loader::sections(file, minor, place, host)?;
        match &mut project {
            None => project = Some(next),
            Some(project) => merge::merge(project, next, release),
        }
    }
    Ok(project.unwrap_or_default())
}

/// The warning about options without effect, before a stack is deployed.
#[must_use]
pub fn ignored(files: &[Dict]) -> String {
    let unsupported: BTreeSet<&str> = services(files)
        .flat_map(|service| UNSUPPORTED.iter().filter(|name| service.contains_key(**name)))
        .copied()
        .collect();
    let mut text = String::new();
    if !unsupported.is_empty() {
        let list: Vec<&str> = unsupported.into_iter().collect();
        text.push_str(&format!("Ignoring unsupported options: {}\n\n", list.join(", ")));
    }
    let mut deprecated: Vec<String> =
        files.iter().flat_map(|file| used(file, DEPRECATED)).collect();
    deprecated.sort();
    deprecated.dedup();
    if !deprecated.is_empty() {
        let list = deprecated.join("\n\n");
        text.push_str(&format!("Ignoring deprecated options:\n\n{list}\n\n"));
    }
    text
}

fn services(files: &[Dict]) -> impl Iterator<Item = &Dict> {
    files
        .iter()
        .filter_map(|file| file.get("services")?.as_object())
        .flat_map(|services| services.values().filter_map(Value::as_object))
}

/// Lines for the options of a list that some service has.
fn used(file: &Dict, list: &[(&str, &str)]) -> Vec<String> {
    list.iter()
        .filter(|(name, _)| {
            services(std::slice::from_ref(file)).any(|service| service.contains_key(*name))
        })
        .map(|(name, why)| format!("{name}: {why}"))
        .collect()
}

static UNSUPPORTED: &[&str] = &[
    "build",
    "cgroup_parent",
    "cgroupns_mode",
    "devices",
    "domainname",
    "external_links",
    "ipc",
    "links",
    "mac_address",
    "network_mode",
    "pid",
    "privileged",
    "restart",
    "security_opt",
    "shm_size",
    "userns_mode",
];

static DEPRECATED: &[(&str, &str)] = &[
    ("container_name", "Setting the container name is not supported."),
    (
        "expose",
        "Exposing ports is unnecessary - services on the same network can access each other's \
         containers on any port.",
    ),
];

const RESOURCES: &str = "Set resource limits using deploy.resources";

static FORBIDDEN: &[(&str, &str)] = &[
    ("cpu_quota", RESOURCES),
    ("cpu_shares", RESOURCES),
    ("cpuset", RESOURCES),
    ("extends", "Support for `extends` is not implemented yet."),
    ("mem_limit", RESOURCES),
    ("memswap_limit", RESOURCES),
    (
        "volume_driver",
        "Instead of setting the volume driver on the service, define a volume using the \
         top-level `volumes` option and specify the driver there.",
    ),
    (
        "volumes_from",
        "To share a volume between services, define it using the top-level `volumes` option and \
         reference it from each service that shares it using the service-level `volumes` option.",
    ),
];

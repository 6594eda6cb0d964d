//! The errors of a daemon that releases word differently or that somebody acts on, and their words.
//!
//! Any other error is only a text, beside the rule that raises it.
//!
//! For a lesson's `error is`, a kind also has a row in `checks/errors.rs` of the crate `lesson`,
//! and a guess in `crates/runner/src/real/kinds.rs`. The test `releases` of `lesson` checks them.
//! The client's own sentences have a `docker::MessageKind` instead.

use crate::Release::{self, V20_10, V29};
use crate::{ApiVersion, ContainerId, ContainerStatusWord, Protocol, Reference};
use serde::{Deserialize, Serialize};
use std::fmt;

/// What kind of object a name was meant to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Noun {
    Config,
    Container,
    /// A file in a container, as `docker cp` names it.
    ContainerPath,
    Image,
    Network,
    Node,
    /// Anything that `docker inspect` shows.
    Object,
    Plugin,
    Secret,
    Service,
    Task,
    Volume,
}

impl Noun {
    /// Docker's word.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Config => "config",
            Self::Container => "container",
            Self::ContainerPath => "container:path",
            Self::Image => "image",
            Self::Network => "network",
            Self::Node => "node",
            Self::Object => "object",
            Self::Plugin => "plugin",
            Self::Secret => "secret",
            Self::Service => "service",
            Self::Task => "task",
            Self::Volume => "volume",
        }
    }
}

impl fmt::Display for Noun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// What went wrong, with the values that its sentence names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[rustfmt::skip]
pub enum ErrorKind {
    NoDaemon { address: String },
    ApiTooOld { spoken: ApiVersion, least: ApiVersion },
    ApiTooNew { spoken: ApiVersion, most: ApiVersion },
    // Names.
    NotFound { noun: Noun, name: String },
    /// A manager has also looked among the cluster's volumes.
    NoClusterVolume { name: String },
    /// The filter `before` or `since` names no container.
    NoContainerToCompare { name: String },
    AmbiguousId { prefix: String },
    // Containers.
    NotRunning(ContainerId),
    NotEnded { name: String, id: String, status: ContainerStatusWord },
    NoCommand,
    InvalidSignal(String),
    UnsupportedSignal(String),
    TooManyCpus { available: u32 },
    InvalidIpcMode(String),
    UnknownRuntime(String),
    InvalidRestartPolicy(String),
    RetriesWithPolicy(String),
    InvalidTmpfsOption { key: String, value: Option<String> },
    LogDriverFailed(String),
    /// `wrong_mount` says that a directory was to be mounted onto a file, or the reverse.
    RuntimeFailed { why: String, wrong_mount: bool },
    ExecFailed(String),
    // Filters.
    InvalidFilter(String),
    InvalidStatusFilter(String),
    InvalidHealthFilter(String),
    InvalidExitedFilter(String),
    // Networks.
    InvalidNetworkMode,
    EmptyNetworkName,
    PoolOverlaps,
    NoFreePool,
    HostNetworkLater,
    OwnNetwork,
    NetworkOwnerStopped { name: String, id: ContainerId, status: ContainerStatusWord },
    /// `outside` is the address, if the network does not have it either.
    AddressOnPredefinedNetwork { outside: Option<String> },
    AddressWithoutSubnet,
    AddressOutsideSubnet(String),
    AliasOnPredefinedNetwork,
    /// `endpoints` has the name and the short id of each.
    NetworkInUse { name: String, id: String, endpoints: Vec<(String, String)> },
    /// The kernel refuses a port of the machine. `inside` is where the port was to lead.
    CannotBind { address: String, port: u16, inside: String, protocol: Protocol, why: Unbound },
    // Images and registries.
    UppercaseRepository(String),
    DamagedArchive(String),
    SearchLimit { limit: i64, most: u32 },
    PullDenied { repository: String },
    PushDenied,
    /// The registry has the repository, but not that tag or digest.
    NoManifest(Reference),
    /// A task's node lacks its image. `why` is the error of the pull.
    Unpulled { image: String, why: String },
    /// The last name of an image that a container uses: as it was typed, and with its tag.
    ImageInUse { typed: String, name: String, container: String, image: String },
    /// A registry wants a password. The sentence of a push has no `url`.
    NoCredentials { url: Option<String> },
    RegistryUnreached { verb: String, url: String, why: String },
    UntrustedCertificate,
    /// A web page came in place of a registry's error.
    NoRegistry { status: u16, page: String },
}

/// Why the kernel refuses a port.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unbound {
    /// Another program listens there.
    InUse,
    /// The machine does not have that address.
    ForeignAddress,
}

impl ErrorKind {
    /// The object that is not there, if that is the error.
    #[must_use]
    #[expect(clippy::wildcard_enum_match_arm, reason = "most errors are about something else")]
    pub fn missing(&self) -> Option<(Noun, &str)> {
        match self {
            Self::NotFound { noun, name } => Some((*noun, name)),
            Self::NoClusterVolume { name } => Some((Noun::Volume, name)),
            Self::NoContainerToCompare { name } => Some((Noun::Container, name)),
            _ => None,
        }
    }

    /// Whether a task or a container lacks its image.
    #[must_use]
    pub const fn is_missing_image(&self) -> bool {
        matches!(self, Self::Unpulled { .. } | Self::NotFound { noun: Noun::Image, .. })
    }

    /// The sentence of a release. An arm for `_` holds for every release that has no arm above it.
    #[must_use]
    pub fn worded(&self, release: Release) -> String {
        const ENDPOINT: &str = "invalid endpoint settings:\n";
        const TASK: &str = "failed to create task for container";
        const RUNC: &str =
            "failed to create shim task: OCI runtime create failed: runc create failed";
        const MOUNT: &str = ": Are you trying to mount a directory onto a file (or vice-versa)? \
                             Check if the specified host path exists and is the expected type";
        const ADDRESS: &str = "user specified IP address is supported";
        const SUBNETS: &str = "only when connecting to networks with user configured subnets";
        const ALIAS: &str = "network-scoped alias is supported only for containers in user defined \
                             networks";
        const NO_SUBNET: &str = "no configured subnet contains IP address";
        const OVERLAPS: &str = "Pool overlaps with other one on this address space";
        const X509: &str = "x509: certificate signed by unknown authority";
        const DENIED: &str = "denied: requested access to the resource is denied";
        const NO_ACCESS: &str =
            "access denied, repository does not exist or may require authorization";
        // 29 begins some sentences with a small letter, and changes nothing else.
        let first = |word: &str| release.pick(word.to_owned(), word.to_ascii_lowercase());
        match (self, release) {
            (Self::NoDaemon { address }, _) => match (address.strip_prefix("unix://"), release) {
                (None, _) | (_, V20_10) => format!(
                    "Cannot connect to the Docker daemon at {address}. Is the docker daemon \
                     running?"
                ),
                (Some(path), _) => format!(
                    "failed to connect to the docker API at {address}; check if the path is \
                     correct and if the daemon is running: dial unix {path}: connect: no such file \
                     or directory"
                ),
            },
            (Self::ApiTooOld { spoken, least }, _) => format!(
                "client version {spoken} is too old. Minimum supported API version is {least}, \
                 please upgrade your client to a newer version"
            ),
            (Self::ApiTooNew { spoken, most }, _) => format!(
                "client version {spoken} is too new. Maximum supported API version is {most}"
            ),

            (Self::NotFound { noun: noun @ (Noun::Container | Noun::Image), name }, _) => {
                format!("No such {noun}: {name}")
            }
            (Self::NotFound { noun: Noun::Volume, name }, _) => {
                format!("get {name}: no such volume")
            }
            (Self::NotFound { noun, name }, _) => format!("{noun} {name} not found"),
            (Self::NoClusterVolume { name }, _) => format!("volume {name} not found"),
            (Self::NoContainerToCompare { name }, V20_10) => format!("no such container {name}"),
            (Self::NoContainerToCompare { name }, _) => format!("No such container: {name}"),
            (Self::AmbiguousId { prefix }, _) => {
                format!("{} IDs found with provided prefix: {prefix}", first("Multiple"))
            }

            (Self::NotRunning(id), _) => format!("{} {id} is not running", first("Container")),
            (Self::NotEnded { id, status, .. }, V20_10) => format!(
                "You cannot remove a {} container {id}. {} the container before attempting removal \
                 or force remove",
                status.as_str(),
                if *status == ContainerStatusWord::Paused {
                    "Unpause and then stop"
                } else {
                    "Stop"
                }
            ),
            (Self::NotEnded { name, status: ContainerStatusWord::Paused, .. }, _) => format!(
                "cannot remove container {name:?}: container is paused and must be unpaused first"
            ),
            (Self::NotEnded { name, status, .. }, _) => format!(
                "cannot remove container {name:?}: container is {}: stop the container before \
                 removing or force remove",
                status.as_str()
            ),
            (Self::NoCommand, _) => format!("{} command specified", first("No")),
            (Self::InvalidSignal(name), _) => format!("{} signal: {name}", first("Invalid")),
            (Self::UnsupportedSignal(name), _) => {
                format!("{} linux daemon does not support signal {name}", first("The"))
            }
            (Self::TooManyCpus { available }, _) => format!(
                "{} of CPUs is from 0.01 to {available}.00, as there are only {available} CPUs \
                 available",
                first("Range")
            ),
            (Self::InvalidIpcMode(mode), _) => format!("{} IPC mode: {mode}", first("Invalid")),
            (Self::UnknownRuntime(name), V20_10) => format!("Unknown runtime specified {name}"),
            (Self::UnknownRuntime(name), _) => format!("unknown or invalid runtime name: {name}"),
            (Self::InvalidRestartPolicy(name), V20_10) => {
                format!("invalid restart policy '{name}'")
            }
            (Self::InvalidRestartPolicy(name), _) => format!(
                "invalid restart policy: unknown policy '{name}'; use one of 'no', 'always', \
                 'on-failure', or 'unless-stopped'"
            ),
            (Self::RetriesWithPolicy(name), V20_10) => {
                format!("maximum retry count cannot be used with restart policy '{name}'")
            }
            (Self::RetriesWithPolicy(_), _) => {
                "invalid restart policy: maximum retry count can only be used with 'on-failure'"
                    .into()
            }
            (Self::InvalidTmpfsOption { key, value }, V20_10) => {
                let value = value.as_ref().map(|value| format!(" {value:?}")).unwrap_or_default();
                format!("invalid tmpfs option [{key:?}{value}]")
            }
            (Self::InvalidTmpfsOption { key, .. }, _) => format!("invalid tmpfs option {key:?}"),
            (Self::LogDriverFailed(why), V20_10) => {
                format!("failed to initialize logging driver: {why}")
            }
            (Self::LogDriverFailed(why), _) => {
                format!("{TASK}: failed to initialize logging driver: {why}")
            }
            (Self::RuntimeFailed { why, wrong_mount }, V20_10) => {
                format!("{RUNC}: {why}: unknown{}", if *wrong_mount { MOUNT } else { "" })
            }
            (Self::RuntimeFailed { why, wrong_mount }, _) => {
                format!("{TASK}: {RUNC}: {why}{}", if *wrong_mount { MOUNT } else { "" })
            }
            (Self::ExecFailed(why), V20_10) => {
                format!("OCI runtime exec failed: exec failed: {why}: unknown")
            }
            (Self::ExecFailed(why), _) => format!("OCI runtime exec failed: exec failed: {why}"),

            (Self::InvalidFilter(filter), _) => format!("{} filter '{filter}'", first("Invalid")),
            (Self::InvalidStatusFilter(value), V20_10) => {
                format!("Invalid filter 'status={value}'")
            }
            (Self::InvalidStatusFilter(value), _) => format!(
                "invalid filter 'status={value}': invalid value for state ({value}): must be one \
                 of created, running, paused, restarting, removing, exited, dead"
            ),
            (Self::InvalidHealthFilter(value), V20_10) => {
                format!("Unrecognised filter value for health: {value}")
            }
            (Self::InvalidHealthFilter(value), _) => format!(
                "invalid filter 'health={value}': invalid value for health ({value}): must be one \
                 of none, starting, healthy, unhealthy"
            ),
            (Self::InvalidExitedFilter(value), V20_10) => {
                format!("strconv.Atoi: parsing \"{value}\": invalid syntax")
            }
            (Self::InvalidExitedFilter(value), _) => {
                format!("invalid filter 'exited={value}': {}", self.worded(V20_10))
            }

            (Self::InvalidNetworkMode, _) => format!(
                "{} network mode: invalid container format container:<name|id>",
                first("Invalid")
            ),
            (Self::EmptyNetworkName, V20_10) => "network with name  already exists".into(),
            (Self::EmptyNetworkName, _) => "invalid name: name is empty".into(),
            (Self::PoolOverlaps, V20_10) => OVERLAPS.into(),
            (Self::PoolOverlaps, _) => format!("invalid pool request: {OVERLAPS}"),
            (Self::NoFreePool, V20_10) => {
                "could not find an available, non-overlapping IPv4 address \
                                           pool among the defaults to assign to the network"
                    .into()
            }
            (Self::NoFreePool, _) => {
                "all predefined address pools have been fully subnetted".into()
            }
            (Self::HostNetworkLater, V20_10) => {
                "container cannot be disconnected from host network or connected to host network"
                    .into()
            }
            (Self::HostNetworkLater, _) => "cannot connect container to host network - container \
                                            must be created in host network mode"
                .into(),
            (Self::OwnNetwork, V20_10) => "cannot join own network".into(),
            (Self::OwnNetwork, _) => "cannot join own network namespace".into(),
            (Self::NetworkOwnerStopped { id, .. }, V20_10) => {
                format!("cannot join network of a non running container: {id}")
            }
            (Self::NetworkOwnerStopped { name, status, .. }, _) => format!(
                "cannot join network namespace of a non running container: container {name} is {}",
                status.as_str()
            ),
            (Self::AddressOnPredefinedNetwork { .. }, V20_10) => {
                format!("{ADDRESS} on user defined networks only")
            }
            (Self::AddressOnPredefinedNetwork { .. }, V29) => {
                format!(
                    "{ENDPOINT}* {ADDRESS} on user defined networks only\n* {ADDRESS} {SUBNETS}"
                )
            }
            (Self::AddressOnPredefinedNetwork { outside }, _) => {
                let only = "user-specified IP address is supported on user-defined networks only";
                match outside {
                    Some(ip) => format!("{ENDPOINT}* {only}\n* {NO_SUBNET} {ip}"),
                    None => format!("{ENDPOINT}{only}"),
                }
            }
            (Self::AddressWithoutSubnet, V20_10) => format!("{ADDRESS} {SUBNETS}"),
            (Self::AddressWithoutSubnet, _) => format!("{ENDPOINT}{ADDRESS} {SUBNETS}"),
            (Self::AddressOutsideSubnet(ip), V20_10) => {
                format!("Invalid address {ip}: It does not belong to any of this network's subnets")
            }
            (Self::AddressOutsideSubnet(ip), V29) => {
                format!("{ENDPOINT}no configured subnet or ip-range contain the IP address {ip}")
            }
            (Self::AddressOutsideSubnet(ip), _) => {
                format!("{ENDPOINT}{NO_SUBNET} {ip}")
            }
            (Self::AliasOnPredefinedNetwork, V20_10) => ALIAS.into(),
            (Self::AliasOnPredefinedNetwork, V29) => format!("{ENDPOINT}{ALIAS}"),
            (Self::AliasOnPredefinedNetwork, _) => format!(
                "{ENDPOINT}network-scoped aliases are only supported for user-defined networks"
            ),
            (Self::NetworkInUse { name, id, .. }, V20_10) => {
                format!("error while removing network: network {name} id {id} has active endpoints")
            }
            (Self::NetworkInUse { name, endpoints, .. }, _) => {
                let each = endpoints.iter().map(|(name, id)| format!("name:{name:?} id:{id:?}"));
                let all = each.collect::<Vec<_>>().join(", ");
                format!("error while removing network: network {name} has active endpoints ({all})")
            }
            (Self::CannotBind { address, port, protocol, why, .. }, V20_10) => format!(
                "Error starting userland proxy: listen {}4 {address}:{port}: bind: {why}",
                protocol.as_str()
            ),
            (Self::CannotBind { address, port, inside, protocol, why }, V29) => format!(
                "failed to bind host port for {address}:{port}:{inside}/{}: {why}",
                protocol.as_str()
            ),
            (Self::CannotBind { address, port, protocol, why, .. }, _) => {
                format!("failed to bind host port {address}:{port}/{}: {why}", protocol.as_str())
            }

            (Self::UppercaseRepository(_), V20_10) => {
                "invalid reference format: repository name must be lowercase".into()
            }
            (Self::UppercaseRepository(name), _) => {
                format!("invalid reference format: repository name ({name}) must be lowercase")
            }
            (Self::DamagedArchive(why), V20_10) => {
                format!("Error processing tar file(exit status 1): {why}")
            }
            (Self::DamagedArchive(why), _) => why.clone(),
            (Self::SearchLimit { limit, most }, _) => {
                format!("{} {limit} is outside the range of [1, {most}]", first("Limit"))
            }
            (Self::PullDenied { .. }, V20_10 | V29) => {
                format!("{}: {DENIED}", self.worded(Release::V29_7))
            }
            (Self::PullDenied { repository }, _) => format!(
                "pull access denied for {repository}, repository does not exist or may require \
                 'docker login'"
            ),
            (Self::PushDenied, V20_10 | V29) => DENIED.into(),
            (Self::PushDenied, _) => format!(
                "push {NO_ACCESS}: server message: insufficient_scope: authorization failed"
            ),
            (Self::NoManifest(name), V20_10 | V29) => format!(
                "manifest for {} not found: manifest unknown: manifest unknown",
                name.familiar()
            ),
            (Self::NoManifest(name), _) => {
                format!("failed to resolve reference \"{name}\": {name}: not found")
            }
            (Self::Unpulled { image, .. }, V20_10 | V29) => format!("No such image: {image}"),
            (Self::Unpulled { why, .. }, _) => why.clone(),
            (Self::ImageInUse { typed, container, image, .. }, V20_10 | V29) => format!(
                "conflict: unable to remove repository reference \"{typed}\" (must force) - \
                 container {container} is using its referenced image {image}"
            ),
            (Self::ImageInUse { name, container, image, .. }, _) => format!(
                "conflict: unable to delete {name} (must be forced) - container {container} is \
                 using its referenced image {image}"
            ),
            (Self::NoCredentials { url: None }, V20_10 | V29) => "no basic auth credentials".into(),
            (Self::NoCredentials { url: Some(url) }, V20_10 | V29) => {
                format!("Head \"{url}\": no basic auth credentials")
            }
            (Self::NoCredentials { url }, _) => format!(
                "{} {NO_ACCESS}: authorization failed: no basic auth credentials",
                if url.is_some() { "pull" } else { "push" }
            ),
            (Self::RegistryUnreached { verb, url, why }, _) => format!("{verb} \"{url}\": {why}"),
            (Self::UntrustedCertificate, V20_10) => X509.into(),
            (Self::UntrustedCertificate, _) => format!("tls: failed to verify certificate: {X509}"),
            (Self::NoRegistry { status, page }, V20_10) => {
                let why = page.trim_start().chars().next().map_or_else(
                    || "unexpected end of JSON input".to_owned(),
                    |first| format!("invalid character '{first}' looking for beginning of value"),
                );
                format!("error parsing HTTP {status} response body: {why}: {page:?}")
            }
            (Self::NoRegistry { page, .. }, _) => format!("unknown: {}", page.trim_end()),
        }
    }
}

impl fmt::Display for Unbound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::InUse => "address already in use",
            Self::ForeignAddress => "cannot assign requested address",
        })
    }
}

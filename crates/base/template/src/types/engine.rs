//! Go's structures of one engine (moby `api/types`), with their fields in Go's order.

use super::Type::{self, *};
use super::swarm::{SWARM_INFO};
use super::{field, keyed, opaque, partial, whole};

pub(super) const MOUNT: Type = whole("mount.Mount", &[
    field("Type", Str), field("Source", Str), field("Target", Str), field("ReadOnly", Bool),
    field("Consistency", Str), field("BindOptions", Pointer(&BIND_OPTIONS)),
    field("VolumeOptions", Pointer(&VOLUME_OPTIONS)),
    field("TmpfsOptions", Pointer(&TMPFS_OPTIONS)),
]);

const BIND_OPTIONS: Type = whole("mount.BindOptions", &[
    field("Propagation", Str), field("NonRecursive", Bool),
]);

const VOLUME_OPTIONS: Type = whole("mount.VolumeOptions", &[
    field("NoCopy", Bool), field("Labels", Map(&Str)),
    field("DriverConfig", Pointer(&MOUNT_DRIVER)),
]);

const MOUNT_DRIVER: Type = whole("mount.Driver", &[
    field("Name", Str), field("Options", Map(&Str)),
]);

const TMPFS_OPTIONS: Type = whole("mount.TmpfsOptions", &[
    field("SizeBytes", Int), field("Mode", FileMode),
]);

pub(super) const HEALTH_CONFIG: Type = whole("container.HealthConfig", &[
    field("Test", List(&Str)), field("Interval", Duration), field("Timeout", Duration),
    field("StartPeriod", Duration), field("Retries", Int),
]);

pub(super) const ULIMIT: Type = whole("units.Ulimit", &[
    field("Name", Str), field("Hard", Int), field("Soft", Int),
]);

/// A network, as `inspect` shows it.
pub const NETWORK_RESOURCE: Type = whole("types.NetworkResource", &[
    field("Name", Str), keyed("ID", "Id", Str), field("Created", Time), field("Scope", Str),
    field("Driver", Str), field("EnableIPv6", Bool), field("IPAM", IPAM), field("Internal", Bool),
    field("Attachable", Bool), field("Ingress", Bool),
    field("ConfigFrom", NETWORK_CONFIG_REFERENCE), field("ConfigOnly", Bool),
    field("Containers", Map(&ENDPOINT_RESOURCE)), field("Options", Map(&Str)),
    field("Labels", Map(&Str)), field("Peers", List(&PEER_INFO)),
    field("Services", Map(&opaque("network.ServiceInfo"))),
]);

const IPAM: Type = whole("network.IPAM", &[
    field("Driver", Str), field("Options", Map(&Str)), field("Config", List(&NETWORK_IPAM_CONFIG)),
]);

const NETWORK_IPAM_CONFIG: Type = whole("network.IPAMConfig", &[
    field("Subnet", Str), field("IPRange", Str), field("Gateway", Str),
    keyed("AuxAddress", "AuxiliaryAddresses", Map(&Str)),
]);

pub(super) const NETWORK_CONFIG_REFERENCE: Type = whole("network.ConfigReference", &[
    field("Network", Str),
]);

const ENDPOINT_RESOURCE: Type = whole("types.EndpointResource", &[
    field("Name", Str), field("EndpointID", Str), field("MacAddress", Str),
    field("IPv4Address", Str), field("IPv6Address", Str),
]);

pub(super) const PEER_INFO: Type = whole("network.PeerInfo", &[
    field("Name", Str), field("IP", Str),
]);

/// A volume.
pub const VOLUME: Type = whole("types.Volume", &[
    field("CreatedAt", Str), field("Driver", Str), field("Labels", Map(&Str)),
    field("Mountpoint", Str), field("Name", Str), field("Options", Map(&Str)), field("Scope", Str),
    field("Status", Map(&Str)), field("UsageData", Pointer(&opaque("types.VolumeUsageData"))),
]);

/// A container, as `inspect` shows it.
pub const CONTAINER: Type = partial("types.ContainerJSON", &[
    keyed("ID", "Id", Str), field("Args", List(&Str)), field("State", Pointer(&CONTAINER_STATE)),
    field("ExecIDs", List(&Str)), field("HostConfig", Pointer(&HOST_CONFIG)),
    field("SizeRw", Pointer(&Int)), field("SizeRootFs", Pointer(&Int)),
    field("Mounts", List(&MOUNT_POINT)), field("Config", Pointer(&CONTAINER_CONFIG)),
    field("NetworkSettings", Pointer(&NETWORK_SETTINGS)),
]);

pub(super) const CONTAINER_STATE: Type = whole("types.ContainerState", &[
    field("Status", Str), field("Running", Bool), field("Paused", Bool), field("Restarting", Bool),
    field("OOMKilled", Bool), field("Dead", Bool), field("Pid", Int), field("ExitCode", Int),
    field("Error", Str), field("StartedAt", Str), field("FinishedAt", Str),
    field("Health", Pointer(&HEALTH)),
]);

const HEALTH: Type = whole("types.Health", &[
    field("Status", Str), field("FailingStreak", Int),
    field("Log", List(&HEALTHCHECK_RESULT)),
]);

pub(super) const MOUNT_POINT: Type = whole("types.MountPoint", &[
    field("Type", Str), field("Name", Str), field("Source", Str), field("Destination", Str),
    field("Driver", Str), field("Mode", Str), field("RW", Bool), field("Propagation", Str),
]);

pub(super) const HOST_CONFIG: Type = partial("container.HostConfig", &[
    field("Binds", List(&Str)), field("PortBindings", Map(&List(&PORT_BINDING))),
    field("VolumesFrom", List(&Str)), field("CapAdd", List(&Str)), field("CapDrop", List(&Str)),
    keyed("DNS", "Dns", List(&Str)), keyed("DNSOptions", "DnsOptions", List(&Str)),
    keyed("DNSSearch", "DnsSearch", List(&Str)), field("ExtraHosts", List(&Str)),
    field("GroupAdd", List(&Str)), field("Links", List(&Str)), field("LogConfig", LOG_CONFIG),
    field("RestartPolicy", CONTAINER_RESTART_POLICY), field("SecurityOpt", List(&Str)),
    field("StorageOpt", Map(&Str)), field("Tmpfs", Map(&Str)), field("Sysctls", Map(&Str)),
    keyed("CPUShares", "CpuShares", Int), keyed("NanoCPUs", "NanoCpus", Int),
    field("Devices", List(&opaque("container.DeviceMapping"))),
    field("DeviceCgroupRules", List(&Str)), field("DeviceRequests", List(&Str)),
    field("MemorySwappiness", Pointer(&Int)), field("OomKillDisable", Pointer(&Bool)),
    field("PidsLimit", Pointer(&Int)), field("Ulimits", List(&Pointer(&ULIMIT))),
    field("Mounts", List(&MOUNT)), field("Init", Pointer(&Bool)),
]);

const LOG_CONFIG: Type = whole("container.LogConfig", &[
    field("Type", Str), field("Config", Map(&Str)),
]);

const CONTAINER_RESTART_POLICY: Type = whole("container.RestartPolicy", &[
    field("Name", Str), field("MaximumRetryCount", Int),
]);

pub(super) const PORT_BINDING: Type = whole("nat.PortBinding", &[
    keyed("HostIP", "HostIp", Str), field("HostPort", Str),
]);

const CONTAINER_CONFIG: Type = whole("container.Config", &[
    field("Hostname", Str), field("Domainname", Str), field("User", Str),
    field("AttachStdin", Bool), field("AttachStdout", Bool), field("AttachStderr", Bool),
    field("ExposedPorts", Map(&NAT_PORT)), field("Tty", Bool), field("OpenStdin", Bool),
    field("StdinOnce", Bool), field("Env", List(&Str)), field("Cmd", List(&Str)),
    field("Healthcheck", Pointer(&HEALTH_CONFIG)), field("ArgsEscaped", Bool), field("Image", Str),
    field("Volumes", Map(&VOLUME_PLACE)), field("WorkingDir", Str), field("Entrypoint", List(&Str)),
    field("NetworkDisabled", Bool), field("MacAddress", Str), field("OnBuild", List(&Str)),
    field("Labels", Map(&Str)), field("StopSignal", Str), field("StopTimeout", Pointer(&Int)),
    field("Shell", List(&Str)),
]);

pub(super) const NAT_PORT: Type = whole("nat.Port", &[]);

pub(super) const VOLUME_PLACE: Type = whole("volume.Place", &[]);

const NETWORK_SETTINGS: Type = partial("types.NetworkSettings", &[
    field("Ports", Map(&List(&PORT_BINDING))), field("SecondaryIPAddresses", List(&Str)),
    field("SecondaryIPv6Addresses", List(&Str)),
    field("Networks", Map(&Pointer(&ENDPOINT_SETTINGS))),
]);

const ENDPOINT_SETTINGS: Type = whole("network.EndpointSettings", &[
    field("IPAMConfig", Pointer(&opaque("network.EndpointIPAMConfig"))), field("Links", List(&Str)),
    field("Aliases", List(&Str)), field("NetworkID", Str), field("EndpointID", Str),
    field("Gateway", Str), field("IPAddress", Str), field("IPPrefixLen", Int),
    field("IPv6Gateway", Str), field("GlobalIPv6Address", Str), field("GlobalIPv6PrefixLen", Int),
    field("MacAddress", Str), field("DriverOpts", Map(&Str)),
]);

/// An image, as `inspect` shows it.
pub const IMAGE: Type = partial("types.ImageInspect", &[
    keyed("ID", "Id", Str), field("RepoTags", List(&Str)), field("RepoDigests", List(&Str)),
    field("ContainerConfig", Pointer(&CONTAINER_CONFIG)),
    field("Config", Pointer(&CONTAINER_CONFIG)), field("Variant", Str), field("OsVersion", Str),
]);

/// What `docker version` shows.
pub const VERSION_INFO: Type = whole("system.versionInfo", &[
    field("Client", CLIENT_VERSION), field("Server", Pointer(&SERVER_VERSION)),
]);

const CLIENT_VERSION: Type = partial("system.clientVersion", &[
    keyed("APIVersion", "ApiVersion", Str),
]);

const SERVER_VERSION: Type = partial("types.Version", &[
    keyed("APIVersion", "ApiVersion", Str), field("Experimental", Bool),
]);

/// What `docker info` shows.
pub const SYSTEM_INFO: Type = partial("system.info", &[
    field("Swarm", SWARM_INFO), field("Plugins", PLUGINS_INFO),
]);

const PLUGINS_INFO: Type = whole("types.PluginsInfo", &[
    field("Volume", List(&Str)), field("Network", List(&Str)), field("Authorization", List(&Str)),
    field("Log", List(&Str)),
]);

/// An event.
pub const EVENT: Type = partial("events.Message", &[field("Actor", EVENT_ACTOR)]);

const EVENT_ACTOR: Type = whole("events.Actor", &[
    field("ID", Str), field("Attributes", Map(&Str)),
]);

const HEALTHCHECK_RESULT: Type = whole("types.HealthcheckResult", &[
    field("Start", Time), field("End", Time), field("ExitCode", Int), field("Output", Str),
]);

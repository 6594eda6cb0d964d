//! The structures of one engine that the client 29 has otherwise than [`super::engine`] says.
//!
//! It reads the answers of the engine 28.5 into them. What they lack, such as a container's
//! `NetworkSettings.IPAddress`, a template still finds in the answer itself.

use super::Type::{self, *};
use super::engine::{
    CONTAINER_STATE, HOST_CONFIG, MOUNT_POINT, NAT_PORT, NETWORK_CONFIG_REFERENCE, PEER_INFO,
    VOLUME_PLACE,
};
use super::{embedded, field, keyed, opaque, optional, partial, whole};

/// A network, as `inspect` shows it.
pub const NETWORK: Type = whole("network.Inspect", &[
    field("Name", Str), keyed("ID", "Id", Str), field("Created", Time), field("Scope", Str),
    field("Driver", Str), field("EnableIPv4", Bool), field("EnableIPv6", Bool), field("IPAM", IPAM),
    field("Internal", Bool), field("Attachable", Bool), field("Ingress", Bool),
    field("ConfigFrom", NETWORK_CONFIG_REFERENCE), field("ConfigOnly", Bool),
    field("Options", Map(&Str)), field("Labels", Map(&Str)), field("Peers", List(&PEER_INFO)),
    field("Containers", Map(&ENDPOINT_RESOURCE)),
    field("Services", Map(&opaque("network.ServiceInfo"))),
    field("Status", Pointer(&opaque("network.Status"))),
]);

const IPAM: Type = whole("network.IPAM", &[
    field("Driver", Str), field("Options", Map(&Str)), field("Config", List(&IPAM_CONFIG)),
]);

const IPAM_CONFIG: Type = whole("network.IPAMConfig", &[
    field("Subnet", Prefix), field("IPRange", Prefix), field("Gateway", Addr),
    keyed("AuxAddress", "AuxiliaryAddresses", Map(&Addr)),
]);

const ENDPOINT_RESOURCE: Type = whole("network.EndpointResource", &[
    field("Name", Str), field("EndpointID", Str), field("MacAddress", Str),
    field("IPv4Address", Prefix), field("IPv6Address", Prefix),
]);

/// A container, as `inspect` shows it.
pub const CONTAINER: Type = partial("container.InspectResponse", &[
    keyed("ID", "Id", Str), field("Args", List(&Str)), field("State", Pointer(&CONTAINER_STATE)),
    field("ExecIDs", List(&Str)), field("HostConfig", Pointer(&HOST)),
    field("SizeRw", Pointer(&Int)), field("SizeRootFs", Pointer(&Int)),
    field("Mounts", List(&MOUNT_POINT)), field("Config", Pointer(&CONTAINER_CONFIG)),
    field("NetworkSettings", Pointer(&NETWORK_SETTINGS)),
    field("ImageManifestDescriptor", Pointer(&DESCRIPTOR)),
]);

const DESCRIPTOR: Type = partial("v1.Descriptor", &[
    keyed("MediaType", "mediaType", Str), keyed("Digest", "digest", Str),
    keyed("Size", "size", Int),
]);

/// It has the other fields of 20.10's too.
const HOST: Type = partial("container.HostConfig", &[
    field("PortBindings", PORTS), keyed("DNS", "Dns", List(&Addr)),
    keyed("DNSOptions", "DnsOptions", List(&Str)), keyed("DNSSearch", "DnsSearch", List(&Str)),
    keyed("CPUShares", "CpuShares", Int), keyed("NanoCPUs", "NanoCpus", Int),
    embedded("", HOST_CONFIG),
]);

pub(super) const PORTS: Type = Map(&List(&whole("network.PortBinding", &[
    keyed("HostIP", "HostIp", Addr), field("HostPort", Str),
])));

pub(super) const HEALTH_CONFIG: Type = whole("v1.HealthcheckConfig", &[
    field("Test", List(&Str)), field("Interval", Duration), field("Timeout", Duration),
    field("StartPeriod", Duration), field("StartInterval", Duration), field("Retries", Int),
]);

const CONTAINER_CONFIG: Type = whole("container.Config", &[
    field("Hostname", Str), field("Domainname", Str), field("User", Str),
    field("AttachStdin", Bool), field("AttachStdout", Bool), field("AttachStderr", Bool),
    field("ExposedPorts", Map(&NAT_PORT)), field("Tty", Bool), field("OpenStdin", Bool),
    field("StdinOnce", Bool), field("Env", List(&Str)), field("Cmd", List(&Str)),
    field("Healthcheck", Pointer(&HEALTH_CONFIG)), field("ArgsEscaped", Bool), field("Image", Str),
    field("Volumes", Map(&VOLUME_PLACE)), field("WorkingDir", Str), field("Entrypoint", List(&Str)),
    field("NetworkDisabled", Bool), optional("OnBuild", List(&Str)), field("Labels", Map(&Str)),
    field("StopSignal", Str), field("StopTimeout", Pointer(&Int)), field("Shell", List(&Str)),
]);

const NETWORK_SETTINGS: Type = whole("container.NetworkSettings", &[
    field("SandboxID", Str), field("SandboxKey", Str), field("Ports", PORTS),
    field("Networks", Map(&Pointer(&ENDPOINT_SETTINGS))),
]);

const ENDPOINT_SETTINGS: Type = whole("network.EndpointSettings", &[
    field("IPAMConfig", Pointer(&opaque("network.EndpointIPAMConfig"))), field("Links", List(&Str)),
    field("Aliases", List(&Str)), field("DriverOpts", Map(&Str)), field("GwPriority", Int),
    field("NetworkID", Str), field("EndpointID", Str), field("Gateway", Addr),
    field("IPAddress", Addr), field("MacAddress", Str), field("IPPrefixLen", Int),
    field("IPv6Gateway", Addr), field("GlobalIPv6Address", Addr), field("GlobalIPv6PrefixLen", Int),
    field("DNSNames", List(&Str)),
]);

/// An image, as `inspect` shows it.
pub const IMAGE: Type = whole("image.InspectResponse", &[
    keyed("ID", "Id", Str), field("RepoTags", List(&Str)), field("RepoDigests", List(&Str)),
    optional("Comment", Str), field("Created", Str), optional("Author", Str),
    field("Config", Pointer(&IMAGE_CONFIG)), field("Architecture", Str), field("Variant", Str),
    field("Os", Str), field("OsVersion", Str), field("Size", Int),
    field("GraphDriver", Pointer(&opaque("storage.DriverData"))), field("RootFS", ROOT_FS),
    field("Metadata", whole("image.Metadata", &[field("LastTagTime", Time)])),
    field("Descriptor", Pointer(&DESCRIPTOR)),
]);

const ROOT_FS: Type = whole("image.RootFS", &[field("Type", Str), field("Layers", List(&Str))]);

const IMAGE_CONFIG: Type = whole("v1.DockerOCIImageConfig", &[
    optional("User", Str), optional("ExposedPorts", Map(&VOLUME_PLACE)),
    optional("Env", List(&Str)), optional("Entrypoint", List(&Str)), optional("Cmd", List(&Str)),
    optional("Volumes", Map(&VOLUME_PLACE)), optional("WorkingDir", Str),
    optional("Labels", Map(&Str)), optional("StopSignal", Str), optional("ArgsEscaped", Bool),
    optional("Healthcheck", Pointer(&HEALTH_CONFIG)), optional("OnBuild", List(&Str)),
    optional("Shell", List(&Str)),
]);

//! Go's structures of the swarm (moby `api/types/swarm`, SwarmKit `template`), with their fields
//! in Go's order.

use super::Type::{self, *};
use super::engine::{HEALTH_CONFIG, MOUNT, NETWORK_CONFIG_REFERENCE, ULIMIT};
use super::{embedded, field, opaque, unnamed, whole};

/// A service.
pub const SERVICE: Type = whole("swarm.Service", &[
    field("ID", Str), embedded("Meta", META), field("Spec", SERVICE_SPEC),
    field("PreviousSpec", Pointer(&SERVICE_SPEC)), field("Endpoint", ENDPOINT),
    field("UpdateStatus", Pointer(&UPDATE_STATUS)),
    field("ServiceStatus", Pointer(&opaque("swarm.ServiceStatus"))),
    field("JobStatus", Pointer(&JOB_STATUS)),
]);

const META: Type = whole("swarm.Meta", &[
    field("Version", VERSION), field("CreatedAt", Time), field("UpdatedAt", Time),
]);

const VERSION: Type = whole("swarm.Version", &[field("Index", Uint)]);

const ANNOTATIONS: Type = whole("swarm.Annotations", &[
    field("Name", Str), field("Labels", Map(&Str)),
]);

pub(super) const SERVICE_SPEC: Type = whole("swarm.ServiceSpec", &[
    embedded("Annotations", ANNOTATIONS), field("TaskTemplate", TASK_SPEC),
    field("Mode", SERVICE_MODE), field("UpdateConfig", Pointer(&UPDATE_CONFIG)),
    field("RollbackConfig", Pointer(&UPDATE_CONFIG)),
    field("Networks", List(&NETWORK_ATTACHMENT_CONFIG)),
    field("EndpointSpec", Pointer(&ENDPOINT_SPEC)),
]);

pub(super) const TASK_SPEC: Type = whole("swarm.TaskSpec", &[
    field("ContainerSpec", Pointer(&CONTAINER_SPEC)),
    field("PluginSpec", Pointer(&opaque("runtime.PluginSpec"))),
    field("NetworkAttachmentSpec", Pointer(&opaque("swarm.NetworkAttachmentSpec"))),
    field("Resources", Pointer(&RESOURCE_REQUIREMENTS)),
    field("RestartPolicy", Pointer(&RESTART_POLICY)), field("Placement", Pointer(&PLACEMENT)),
    field("Networks", List(&NETWORK_ATTACHMENT_CONFIG)), field("LogDriver", Pointer(&DRIVER)),
    field("ForceUpdate", Uint), field("Runtime", Str),
]);

pub(super) const CONTAINER_SPEC: Type = whole("swarm.ContainerSpec", &[
    field("Image", Str), field("Labels", Map(&Str)), field("Command", List(&Str)),
    field("Args", List(&Str)), field("Hostname", Str), field("Env", List(&Str)), field("Dir", Str),
    field("User", Str), field("Groups", List(&Str)), field("Privileges", Pointer(&PRIVILEGES)),
    field("Init", Pointer(&Bool)), field("StopSignal", Str), field("TTY", Bool),
    field("OpenStdin", Bool), field("ReadOnly", Bool), field("Mounts", List(&MOUNT)),
    field("StopGracePeriod", Pointer(&Duration)), field("Healthcheck", Pointer(&HEALTH_CONFIG)),
    field("Hosts", List(&Str)), field("DNSConfig", Pointer(&DNS_CONFIG)),
    field("Secrets", List(&Pointer(&SECRET_REFERENCE))),
    field("Configs", List(&Pointer(&CONFIG_REFERENCE))), field("Isolation", Str),
    field("Sysctls", Map(&Str)), field("CapabilityAdd", List(&Str)),
    field("CapabilityDrop", List(&Str)), field("Ulimits", List(&Pointer(&ULIMIT))),
]);

pub(super) const PRIVILEGES: Type = whole("swarm.Privileges", &[
    field("CredentialSpec", Pointer(&CREDENTIAL_SPEC)),
    field("SELinuxContext", Pointer(&opaque("swarm.SELinuxContext"))),
]);

const CREDENTIAL_SPEC: Type = whole("swarm.CredentialSpec", &[
    field("Config", Str), field("File", Str), field("Registry", Str),
]);

const DNS_CONFIG: Type = whole("swarm.DNSConfig", &[
    field("Nameservers", List(&Str)), field("Search", List(&Str)), field("Options", List(&Str)),
]);

const SECRET_REFERENCE: Type = whole("swarm.SecretReference", &[
    field("File", Pointer(&FILE_TARGET)), field("SecretID", Str), field("SecretName", Str),
]);

const CONFIG_REFERENCE: Type = whole("swarm.ConfigReference", &[
    field("File", Pointer(&FILE_TARGET)), field("Runtime", Pointer(&opaque("swarm.Runtime"))),
    field("ConfigID", Str), field("ConfigName", Str),
]);

const FILE_TARGET: Type = whole("swarm.FileTarget", &[
    field("Name", Str), field("UID", Str), field("GID", Str), field("Mode", FileMode),
]);

const RESOURCE_REQUIREMENTS: Type = whole("swarm.ResourceRequirements", &[
    field("Limits", Pointer(&LIMIT)), field("Reservations", Pointer(&RESOURCES)),
]);

const LIMIT: Type = whole("swarm.Limit", &[
    field("NanoCPUs", Int), field("MemoryBytes", Int), field("Pids", Int),
]);

const RESOURCES: Type = whole("swarm.Resources", &[
    field("NanoCPUs", Int), field("MemoryBytes", Int),
    field("GenericResources", List(&GENERIC_RESOURCE)),
]);

const GENERIC_RESOURCE: Type = whole("swarm.GenericResource", &[
    field("NamedResourceSpec", Pointer(&NAMED_GENERIC_RESOURCE)),
    field("DiscreteResourceSpec", Pointer(&DISCRETE_GENERIC_RESOURCE)),
]);

const NAMED_GENERIC_RESOURCE: Type = whole("swarm.NamedGenericResource", &[
    field("Kind", Str), field("Value", Str),
]);

const DISCRETE_GENERIC_RESOURCE: Type = whole("swarm.DiscreteGenericResource", &[
    field("Kind", Str), field("Value", Int),
]);

const RESTART_POLICY: Type = whole("swarm.RestartPolicy", &[
    field("Condition", Str), field("Delay", Pointer(&Duration)),
    field("MaxAttempts", Pointer(&Uint)), field("Window", Pointer(&Duration)),
]);

const PLACEMENT: Type = whole("swarm.Placement", &[
    field("Constraints", List(&Str)), field("Preferences", List(&PLACEMENT_PREFERENCE)),
    field("MaxReplicas", Uint), field("Platforms", List(&PLATFORM)),
]);

const PLACEMENT_PREFERENCE: Type = whole("swarm.PlacementPreference", &[
    field("Spread", Pointer(&SPREAD_OVER)),
]);

const SPREAD_OVER: Type = whole("swarm.SpreadOver", &[field("SpreadDescriptor", Str)]);

const PLATFORM: Type = whole("swarm.Platform", &[field("Architecture", Str), field("OS", Str)]);

const NETWORK_ATTACHMENT_CONFIG: Type = whole("swarm.NetworkAttachmentConfig", &[
    field("Target", Str), field("Aliases", List(&Str)), field("DriverOpts", Map(&Str)),
]);

const DRIVER: Type = whole("swarm.Driver", &[field("Name", Str), field("Options", Map(&Str))]);

const SERVICE_MODE: Type = whole("swarm.ServiceMode", &[
    field("Replicated", Pointer(&REPLICATED_SERVICE)), field("Global", Pointer(&GLOBAL_SERVICE)),
    field("ReplicatedJob", Pointer(&REPLICATED_JOB)), field("GlobalJob", Pointer(&GLOBAL_JOB)),
]);

const REPLICATED_SERVICE: Type = whole("swarm.ReplicatedService", &[
    field("Replicas", Pointer(&Uint)),
]);

const GLOBAL_SERVICE: Type = whole("swarm.GlobalService", &[]);

const GLOBAL_JOB: Type = whole("swarm.GlobalJob", &[]);

const REPLICATED_JOB: Type = whole("swarm.ReplicatedJob", &[
    field("MaxConcurrent", Pointer(&Uint)), field("TotalCompletions", Pointer(&Uint)),
]);

const UPDATE_CONFIG: Type = whole("swarm.UpdateConfig", &[
    field("Parallelism", Uint), field("Delay", Duration), field("FailureAction", Str),
    field("Monitor", Duration), field("MaxFailureRatio", Float), field("Order", Str),
]);

const ENDPOINT_SPEC: Type = whole("swarm.EndpointSpec", &[
    field("Mode", Str), field("Ports", List(&PORT_CONFIG)),
]);

const PORT_CONFIG: Type = whole("swarm.PortConfig", &[
    field("Name", Str), field("Protocol", Str), field("TargetPort", Uint),
    field("PublishedPort", Uint), field("PublishMode", Str),
]);

const ENDPOINT: Type = whole("swarm.Endpoint", &[
    field("Spec", ENDPOINT_SPEC), field("Ports", List(&PORT_CONFIG)),
    field("VirtualIPs", List(&ENDPOINT_VIRTUAL_IP)),
]);

const ENDPOINT_VIRTUAL_IP: Type = whole("swarm.EndpointVirtualIP", &[
    field("NetworkID", Str), field("Addr", Str),
]);

const UPDATE_STATUS: Type = whole("swarm.UpdateStatus", &[
    field("State", Str), field("StartedAt", Pointer(&Time)), field("CompletedAt", Pointer(&Time)),
    field("Message", Str),
]);

const JOB_STATUS: Type = whole("swarm.JobStatus", &[
    field("JobIteration", VERSION), field("LastExecution", Time),
]);

/// A task.
pub const TASK: Type = whole("swarm.Task", &[
    field("ID", Str), embedded("Meta", META), embedded("Annotations", ANNOTATIONS),
    field("Spec", TASK_SPEC), field("ServiceID", Str), field("Slot", Int), field("NodeID", Str),
    field("Status", TASK_STATUS), field("DesiredState", Str),
    field("NetworksAttachments", List(&NETWORK_ATTACHMENT)),
    field("GenericResources", List(&GENERIC_RESOURCE)), field("JobIteration", Pointer(&VERSION)),
]);

const TASK_STATUS: Type = whole("swarm.TaskStatus", &[
    field("Timestamp", Time), field("State", Str), field("Message", Str), field("Err", Str),
    field("ContainerStatus", Pointer(&CONTAINER_STATUS)), field("PortStatus", PORT_STATUS),
]);

const CONTAINER_STATUS: Type = whole("swarm.ContainerStatus", &[
    field("ContainerID", Str), field("PID", Int), field("ExitCode", Int),
]);

const PORT_STATUS: Type = whole("swarm.PortStatus", &[field("Ports", List(&PORT_CONFIG))]);

const NETWORK_ATTACHMENT: Type = whole("swarm.NetworkAttachment", &[
    field("Network", NETWORK), field("Addresses", List(&Str)),
]);

const NETWORK: Type = whole("swarm.Network", &[
    field("ID", Str), embedded("Meta", META), field("Spec", NETWORK_SPEC),
    field("DriverState", DRIVER), field("IPAMOptions", Pointer(&IPAM_OPTIONS)),
]);

const NETWORK_SPEC: Type = whole("swarm.NetworkSpec", &[
    embedded("Annotations", ANNOTATIONS), field("DriverConfiguration", Pointer(&DRIVER)),
    field("IPv6Enabled", Bool), field("Internal", Bool), field("Attachable", Bool),
    field("Ingress", Bool), field("IPAMOptions", Pointer(&IPAM_OPTIONS)),
    field("ConfigFrom", Pointer(&NETWORK_CONFIG_REFERENCE)), field("Scope", Str),
]);

const IPAM_OPTIONS: Type = whole("swarm.IPAMOptions", &[
    field("Driver", DRIVER), field("Configs", List(&IPAM_CONFIG)),
]);

const IPAM_CONFIG: Type = whole("swarm.IPAMConfig", &[
    field("Subnet", Str), field("Range", Str), field("Gateway", Str),
]);

/// A node.
pub const NODE: Type = whole("swarm.Node", &[
    field("ID", Str), embedded("Meta", META), field("Spec", NODE_SPEC),
    field("Description", NODE_DESCRIPTION), field("Status", NODE_STATUS),
    field("ManagerStatus", Pointer(&MANAGER_STATUS)),
]);

const NODE_SPEC: Type = whole("swarm.NodeSpec", &[
    embedded("Annotations", ANNOTATIONS), field("Role", Str), field("Availability", Str),
]);

const NODE_DESCRIPTION: Type = whole("swarm.NodeDescription", &[
    field("Hostname", Str), field("Platform", PLATFORM), field("Resources", RESOURCES),
    field("Engine", ENGINE_DESCRIPTION), field("TLSInfo", TLS_INFO),
]);

const ENGINE_DESCRIPTION: Type = whole("swarm.EngineDescription", &[
    field("EngineVersion", Str), field("Labels", Map(&Str)),
    field("Plugins", List(&PLUGIN_DESCRIPTION)),
]);

const PLUGIN_DESCRIPTION: Type = whole("swarm.PluginDescription", &[
    field("Type", Str), field("Name", Str),
]);

const TLS_INFO: Type = whole("swarm.TLSInfo", &[
    field("TrustRoot", Str), field("CertIssuerSubject", Bytes), field("CertIssuerPublicKey", Bytes),
]);

const NODE_STATUS: Type = whole("swarm.NodeStatus", &[
    field("State", Str), field("Message", Str), field("Addr", Str),
]);

const MANAGER_STATUS: Type = whole("swarm.ManagerStatus", &[
    field("Leader", Bool), field("Reachability", Str), field("Addr", Str),
]);

/// A secret.
pub const SECRET: Type = whole("swarm.Secret", &[
    field("ID", Str), embedded("Meta", META), field("Spec", SECRET_SPEC),
]);

const SECRET_SPEC: Type = whole("swarm.SecretSpec", &[
    embedded("Annotations", ANNOTATIONS), field("Data", Bytes), field("Driver", Pointer(&DRIVER)),
    field("Templating", Pointer(&DRIVER)),
]);

/// A config.
pub const CONFIG: Type = whole("swarm.Config", &[
    field("ID", Str), embedded("Meta", META), field("Spec", CONFIG_SPEC),
]);

const CONFIG_SPEC: Type = whole("swarm.ConfigSpec", &[
    embedded("Annotations", ANNOTATIONS), field("Data", Bytes),
    field("Templating", Pointer(&DRIVER)),
]);

pub(crate) const CONTEXT: Type = whole("template.Context", &[
    field("Service", CONTEXT_SERVICE), field("Node", CONTEXT_NODE), field("Task", CONTEXT_TASK),
]);

pub(crate) const PAYLOAD_CONTEXT: Type = whole("template.PayloadContext", &[
    embedded("Context", CONTEXT),
]);

const CONTEXT_SERVICE: Type = unnamed(&[
    field("ID", Str), field("Name", Str), field("Labels", Map(&Str)),
]);

const CONTEXT_NODE: Type = unnamed(&[
    field("ID", Str), field("Hostname", Str), field("Platform", CONTEXT_PLATFORM),
]);

const CONTEXT_TASK: Type = unnamed(&[field("ID", Str), field("Name", Str), field("Slot", Str)]);

const CONTEXT_PLATFORM: Type = whole("template.Platform", &[
    field("Architecture", Str), field("OS", Str),
]);

pub(super) const SWARM_INFO: Type = whole("swarm.Info", &[
    field("NodeID", Str), field("NodeAddr", Str), field("LocalNodeState", Str),
    field("ControlAvailable", Bool), field("Error", Str), field("RemoteManagers", List(&PEER)),
    field("Nodes", Int), field("Managers", Int), field("Cluster", Pointer(&CLUSTER_INFO)),
    field("Warnings", List(&Str)),
]);

const PEER: Type = whole("swarm.Peer", &[field("NodeID", Str), field("Addr", Str)]);

const CLUSTER_INFO: Type = whole("swarm.ClusterInfo", &[
    field("ID", Str), embedded("Meta", META), field("Spec", CLUSTER_SPEC),
    field("TLSInfo", TLS_INFO), field("RootRotationInProgress", Bool),
    field("DefaultAddrPool", List(&Str)), field("SubnetSize", Uint), field("DataPathPort", Uint),
]);

const CLUSTER_SPEC: Type = whole("swarm.Spec", &[
    embedded("Annotations", ANNOTATIONS), field("Orchestration", ORCHESTRATION),
    field("Raft", RAFT), field("Dispatcher", DISPATCHER), field("CAConfig", CA_CONFIG),
    field("TaskDefaults", TASK_DEFAULTS), field("EncryptionConfig", ENCRYPTION),
]);

const ORCHESTRATION: Type = whole("swarm.OrchestrationConfig", &[
    field("TaskHistoryRetentionLimit", Pointer(&Int)),
]);

const RAFT: Type = whole("swarm.RaftConfig", &[
    field("SnapshotInterval", Uint), field("KeepOldSnapshots", Pointer(&Uint)),
    field("LogEntriesForSlowFollowers", Uint), field("ElectionTick", Int),
    field("HeartbeatTick", Int),
]);

const DISPATCHER: Type = whole("swarm.DispatcherConfig", &[field("HeartbeatPeriod", Duration)]);

const CA_CONFIG: Type = whole("swarm.CAConfig", &[
    field("NodeCertExpiry", Duration),
    field("ExternalCAs", List(&Pointer(&opaque("swarm.ExternalCA")))),
    field("SigningCACert", Str), field("SigningCAKey", Str), field("ForceRotate", Uint),
]);

const TASK_DEFAULTS: Type = whole("swarm.TaskDefaults", &[field("LogDriver", Pointer(&DRIVER))]);

const ENCRYPTION: Type = whole("swarm.EncryptionConfig", &[field("AutoLockManagers", Bool)]);

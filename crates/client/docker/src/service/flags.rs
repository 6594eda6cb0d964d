//! Flags of `docker service create` and `docker service update`. Each list is in the order of the
//! alphabet, as the help text is.

use crate::effect;
use crate::flags::{Flag, Kind, flag, hidden, merged, short};
use api::Release::{V29, V29_7};

pub(super) static CREATE: &[Flag] =
    &merged::<{ SHARED.len() + OF_CREATE.len() }>(SHARED, OF_CREATE);
pub(super) static UPDATE: &[Flag] =
    &merged::<{ SHARED.len() + OF_UPDATE.len() }>(SHARED, OF_UPDATE);

const SHARED: &[Flag] = &[
    flag("cap-add", Kind::List, "Add Linux capabilities").noted(effect::CAPABILITY),
    flag("cap-drop", Kind::List, "Drop Linux capabilities").noted(effect::CAPABILITY),
    flag(
        "credential-spec",
        Kind::CredentialSpec,
        "Credential spec for managed service account (Windows only)",
    )
    .noted(effect::ANY),
    short(
        'd',
        "detach",
        Kind::Bool,
        "Exit immediately instead of waiting for the service to converge",
    ),
    flag("entrypoint", Kind::Command, "Overwrite the default ENTRYPOINT of the image"),
    flag("health-cmd", Kind::Str, "Command to run to check health"),
    flag("health-interval", Kind::Positive, "Time between running the check (ms|s|m|h)"),
    flag("health-retries", Kind::Int, "Consecutive failures needed to report unhealthy"),
    flag(
        "health-start-period",
        Kind::Positive,
        "Start period for the container to initialize before counting retries towards unstable \
         (ms|s|m|h)",
    ),
    flag("health-timeout", Kind::Positive, "Maximum time to allow one check to run (ms|s|m|h)"),
    flag("hostname", Kind::Str, "Container hostname"),
    flag(
        "init",
        Kind::Bool,
        "Use an init inside each service container to forward signals and reap processes",
    ),
    flag("isolation", Kind::Str, "Service container isolation mode"),
    flag("limit-cpu", Kind::Decimal, "Limit CPUs").noted(effect::LIMIT),
    flag("limit-memory", Kind::Bytes, "Limit Memory").noted(effect::MEMORY),
    flag("limit-pids", Kind::Int, "Limit maximum number of processes (default 0 = unlimited)")
        .noted(effect::LIMIT),
    flag("log-driver", Kind::Str, "Logging driver for service").noted(effect::LOG_DRIVER),
    flag("log-opt", Kind::List, "Logging driver options"),
    hidden("memory-swap", Kind::Bytes, "").noted(effect::ANY).since(V29).until(V29),
    flag("memory-swap", Kind::Bytes, "Swap Bytes (-1 for unlimited)")
        .noted(effect::ANY)
        .since(V29_7),
    hidden("memory-swappiness", Kind::Int, "").noted(effect::ANY).since(V29).until(V29),
    flag(
        "memory-swappiness",
        Kind::Int,
        "Tune memory swappiness (0-100), -1 to reset to default (default -1)",
    )
    .noted(effect::ANY)
    .since(V29_7),
    flag("no-healthcheck", Kind::Bool, "Disable any container-specified HEALTHCHECK"),
    flag(
        "no-resolve-image",
        Kind::Bool,
        "Do not query the registry to resolve image digest and supported platforms",
    ),
    flag("oom-score-adj", Kind::Int, "Tune host's OOM preferences (-1000 to 1000) ")
        .since(V29)
        .noted(effect::LIMIT),
    short('q', "quiet", Kind::Bool, "Suppress progress output"),
    flag("read-only", Kind::Bool, "Mount the container's root filesystem as read only"),
    flag("replicas", Kind::Uint, "Number of tasks"),
    flag(
        "replicas-max-per-node",
        Kind::Uint,
        "Maximum number of tasks per node (default 0 = unlimited)",
    ),
    flag("reserve-cpu", Kind::Decimal, "Reserve CPUs"),
    flag("reserve-memory", Kind::Bytes, "Reserve Memory"),
    flag("restart-max-attempts", Kind::Uint, "Maximum number of restarts before giving up"),
    flag(
        "restart-window",
        Kind::Duration,
        "Window used to evaluate the restart policy (ns|us|ms|s|m|h)",
    ),
    flag("stop-signal", Kind::Str, "Signal to stop the container"),
    short('t', "tty", Kind::Bool, "Allocate a pseudo-TTY"),
    short('u', "user", Kind::Str, "Username or UID (format: <name|uid>[:<group|gid>])"),
    flag("with-registry-auth", Kind::Bool, "Send registry authentication details to swarm agents"),
    short('w', "workdir", Kind::Str, "Working directory inside the container"),
];

/// A flag stands here and in [`OF_UPDATE`] if its help or its effect differs between them.
const OF_CREATE: &[Flag] = &[
    flag("config", Kind::ConfigRef, "Specify configurations to expose to the service"),
    flag("constraint", Kind::List, "Placement constraints"),
    flag("container-label", Kind::Label, "Container labels"),
    flag("dns", Kind::IpAddr, "Set custom DNS servers").noted(effect::DNS),
    flag("dns-option", Kind::List, "Set DNS options"),
    flag("dns-search", Kind::Domain, "Set custom DNS search domains").noted(effect::DNS_SEARCH),
    flag("endpoint-mode", Kind::Str, "Endpoint mode (vip or dnsrr) (default \"vip\")"),
    short('e', "env", Kind::Env, "Set environment variables"),
    flag("env-file", Kind::List, "Read in a file of environment variables"),
    flag("generic-resource", Kind::Generic, "User defined resources"),
    flag("group", Kind::List, "Set one or more supplementary user groups for the container")
        .noted(effect::GROUP),
    flag(
        "health-start-interval",
        Kind::Positive,
        "Time between running the check during the start period (ms|s|m|h)",
    )
    .since(V29),
    flag("host", Kind::Host, "Set one or more custom host-to-IP mappings (host:ip)"),
    short('l', "label", Kind::Label, "Service labels"),
    flag(
        "max-concurrent",
        Kind::Uint,
        "Number of job tasks to run concurrently (default equal to --replicas)",
    ),
    flag(
        "mode",
        Kind::Str,
        "Service mode (replicated, global, replicated-job, or global-job) (default \
         \"replicated\")",
    ),
    flag("mount", Kind::Mount, "Attach a filesystem mount to the service"),
    flag("name", Kind::Str, "Service name"),
    flag("network", Kind::Network, "Network attachments").noted(effect::ENDPOINT),
    flag("placement-pref", Kind::Pref, "Add a placement preference"),
    short('p', "publish", Kind::Port, "Publish a port as a node port"),
    flag(
        "restart-condition",
        Kind::Str,
        "Restart when condition is met (\"none\"|\"on-failure\"|\"any\") (default \"any\")",
    ),
    flag(
        "restart-delay",
        Kind::Duration,
        "Delay between restart attempts (ns|us|ms|s|m|h) (default 5s)",
    ),
    flag(
        "rollback-delay",
        Kind::Duration,
        "Delay between task rollbacks (ns|us|ms|s|m|h) (default 0s)",
    ),
    flag(
        "rollback-failure-action",
        Kind::Str,
        "Action on rollback failure (\"pause\"|\"continue\") (default \"pause\")",
    ),
    flag(
        "rollback-max-failure-ratio",
        Kind::Float,
        "Failure rate to tolerate during a rollback (default 0)",
    ),
    flag(
        "rollback-monitor",
        Kind::Duration,
        "Duration after each task rollback to monitor for failure (ns|us|ms|s|m|h) (default 5s)",
    ),
    flag(
        "rollback-order",
        Kind::Str,
        "Rollback order (\"start-first\"|\"stop-first\") (default \"stop-first\")",
    ),
    flag(
        "rollback-parallelism",
        Kind::Uint,
        "Maximum number of tasks rolled back simultaneously (0 to roll back all at once) \
         (default 1)",
    ),
    flag("secret", Kind::Secret, "Specify secrets to expose to the service"),
    flag(
        "stop-grace-period",
        Kind::Duration,
        "Time to wait before force killing a container (ns|us|ms|s|m|h) (default 10s)",
    ),
    flag("sysctl", Kind::List, "Sysctl options").noted(effect::ANY),
    flag("ulimit", Kind::Ulimit, "Ulimit options (default [])").noted(effect::ANY),
    flag("update-delay", Kind::Duration, "Delay between updates (ns|us|ms|s|m|h) (default 0s)"),
    flag(
        "update-failure-action",
        Kind::Str,
        "Action on update failure (\"pause\"|\"continue\"|\"rollback\") (default \"pause\")",
    ),
    flag(
        "update-max-failure-ratio",
        Kind::Float,
        "Failure rate to tolerate during an update (default 0)",
    ),
    flag(
        "update-monitor",
        Kind::Duration,
        "Duration after each task update to monitor for failure (ns|us|ms|s|m|h) (default 5s)",
    ),
    flag(
        "update-order",
        Kind::Str,
        "Update order (\"start-first\"|\"stop-first\") (default \"stop-first\")",
    ),
    flag(
        "update-parallelism",
        Kind::Uint,
        "Maximum number of tasks updated simultaneously (0 to update all at once) (default 1)",
    ),
];

const OF_UPDATE: &[Flag] = &[
    flag("args", Kind::Command, "Service command args"),
    flag("config-add", Kind::ConfigRef, "Add or update a config file on a service"),
    flag("config-rm", Kind::List, "Remove a configuration file"),
    flag("constraint-add", Kind::List, "Add or update a placement constraint"),
    flag("constraint-rm", Kind::List, "Remove a constraint"),
    flag("container-label-add", Kind::Label, "Add or update a container label"),
    flag("container-label-rm", Kind::List, "Remove a container label by its key"),
    flag("dns-add", Kind::IpAddr, "Add or update a custom DNS server").noted(effect::DNS),
    flag("dns-option-add", Kind::List, "Add or update a DNS option"),
    flag("dns-option-rm", Kind::List, "Remove a DNS option"),
    flag("dns-rm", Kind::List, "Remove a custom DNS server"),
    flag("dns-search-add", Kind::Domain, "Add or update a custom DNS search domain")
        .noted(effect::DNS_SEARCH),
    flag("dns-search-rm", Kind::List, "Remove a DNS search domain"),
    flag("endpoint-mode", Kind::Str, "Endpoint mode (vip or dnsrr)"),
    flag("env-add", Kind::Env, "Add or update an environment variable"),
    flag("env-rm", Kind::List, "Remove an environment variable"),
    flag("force", Kind::Bool, "Force update even if no changes require it"),
    flag("generic-resource-add", Kind::Generic, "Add a Generic resource"),
    flag("generic-resource-rm", Kind::List, "Remove a Generic resource"),
    flag("group-add", Kind::List, "Add an additional supplementary user group to the container")
        .noted(effect::GROUP),
    flag(
        "group-rm",
        Kind::List,
        "Remove a previously added supplementary user group from the container",
    ),
    flag(
        "health-start-interval",
        Kind::Positive,
        "Time between running the check during the start period (ms|s|m|h)",
    )
    .since(V29)
    .unseen(),
    flag("host-add", Kind::Host, "Add a custom host-to-IP mapping (host:ip)"),
    flag("host-rm", Kind::List, "Remove a custom host-to-IP mapping (host:ip)"),
    flag("image", Kind::Str, "Service image tag"),
    flag("label-add", Kind::Label, "Add or update a service label"),
    flag("label-rm", Kind::List, "Remove a label by its key"),
    flag(
        "max-concurrent",
        Kind::Uint,
        "Number of job tasks to run concurrently (default equal to --replicas)",
    )
    .unseen(),
    flag("mount-add", Kind::Mount, "Add or update a mount on a service"),
    flag("mount-rm", Kind::List, "Remove a mount by its target path"),
    flag("network-add", Kind::Network, "Add a network").noted(effect::ENDPOINT),
    flag("network-rm", Kind::List, "Remove a network"),
    flag("placement-pref-add", Kind::Pref, "Add a placement preference"),
    flag("placement-pref-rm", Kind::Pref, "Remove a placement preference"),
    flag("publish-add", Kind::Port, "Add or update a published port"),
    flag("publish-rm", Kind::Port, "Remove a published port by its target port"),
    flag(
        "restart-condition",
        Kind::Str,
        "Restart when condition is met (\"none\"|\"on-failure\"|\"any\")",
    ),
    flag("restart-delay", Kind::Duration, "Delay between restart attempts (ns|us|ms|s|m|h)"),
    flag("rollback", Kind::Bool, "Rollback to previous specification"),
    flag("rollback-delay", Kind::Duration, "Delay between task rollbacks (ns|us|ms|s|m|h)"),
    flag(
        "rollback-failure-action",
        Kind::Str,
        "Action on rollback failure (\"pause\"|\"continue\")",
    ),
    flag("rollback-max-failure-ratio", Kind::Float, "Failure rate to tolerate during a rollback"),
    flag(
        "rollback-monitor",
        Kind::Duration,
        "Duration after each task rollback to monitor for failure (ns|us|ms|s|m|h)",
    ),
    flag("rollback-order", Kind::Str, "Rollback order (\"start-first\"|\"stop-first\")"),
    flag(
        "rollback-parallelism",
        Kind::Uint,
        "Maximum number of tasks rolled back simultaneously (0 to roll back all at once)",
    ),
    flag("secret-add", Kind::Secret, "Add or update a secret on a service"),
    flag("secret-rm", Kind::List, "Remove a secret"),
    flag(
        "stop-grace-period",
        Kind::Duration,
        "Time to wait before force killing a container (ns|us|ms|s|m|h)",
    ),
    flag("sysctl-add", Kind::List, "Add or update a Sysctl option").noted(effect::ANY),
    flag("sysctl-rm", Kind::List, "Remove a Sysctl option"),
    flag("ulimit-add", Kind::Ulimit, "Add or update a ulimit option (default [])")
        .noted(effect::ANY),
    flag("ulimit-rm", Kind::List, "Remove a ulimit option"),
    flag("update-delay", Kind::Duration, "Delay between updates (ns|us|ms|s|m|h)"),
    flag(
        "update-failure-action",
        Kind::Str,
        "Action on update failure (\"pause\"|\"continue\"|\"rollback\")",
    ),
    flag("update-max-failure-ratio", Kind::Float, "Failure rate to tolerate during an update"),
    flag(
        "update-monitor",
        Kind::Duration,
        "Duration after each task update to monitor for failure (ns|us|ms|s|m|h)",
    ),
    flag("update-order", Kind::Str, "Update order (\"start-first\"|\"stop-first\")"),
    flag(
        "update-parallelism",
        Kind::Uint,
        "Maximum number of tasks updated simultaneously (0 to update all at once)",
    ),
];

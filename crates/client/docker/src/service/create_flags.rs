//! Flags of `docker service create`, in the order of its help text.

use crate::effect;
use crate::flags::{Flag, Kind, flag, hidden, short};
use api::Release::{V29, V29_7};

/// All of them.
pub(crate) static FLAGS: &[Flag] = &[
    flag("cap-add", Kind::List, "Add Linux capabilities").noted(effect::CAPABILITY),
    flag("cap-drop", Kind::List, "Drop Linux capabilities").noted(effect::CAPABILITY),
    flag("config", Kind::ConfigRef, "Specify configurations to expose to the service"),
    flag("constraint", Kind::List, "Placement constraints"),
    flag("container-label", Kind::Label, "Container labels"),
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
    flag("dns", Kind::IpAddr, "Set custom DNS servers").noted(effect::DNS),
    flag("dns-option", Kind::List, "Set DNS options"),
    flag("dns-search", Kind::Domain, "Set custom DNS search domains").noted(effect::DNS_SEARCH),
    flag("endpoint-mode", Kind::Str, "Endpoint mode (vip or dnsrr) (default \"vip\")"),
    flag("entrypoint", Kind::Command, "Overwrite the default ENTRYPOINT of the image"),
    short('e', "env", Kind::Env, "Set environment variables"),
    flag("env-file", Kind::List, "Read in a file of environment variables"),
    flag("generic-resource", Kind::Generic, "User defined resources"),
    flag("group", Kind::List, "Set one or more supplementary user groups for the container")
        .noted(effect::GROUP),
    flag("health-cmd", Kind::Str, "Command to run to check health"),
    flag("health-interval", Kind::Positive, "Time between running the check (ms|s|m|h)"),
    flag("health-retries", Kind::Int, "Consecutive failures needed to report unhealthy"),
    flag(
        "health-start-interval",
        Kind::Positive,
        "Time between running the check during the start period (ms|s|m|h)",
    )
    .since(V29),
    flag(
        "health-start-period",
        Kind::Positive,
        "Start period for the container to initialize before counting retries towards unstable \
         (ms|s|m|h)",
    ),
    flag("health-timeout", Kind::Positive, "Maximum time to allow one check to run (ms|s|m|h)"),
    flag("host", Kind::Host, "Set one or more custom host-to-IP mappings (host:ip)"),
    flag("hostname", Kind::Str, "Container hostname"),
    flag(
        "init",
        Kind::Bool,
        "Use an init inside each service container to forward signals and reap processes",
    ),
    flag("isolation", Kind::Str, "Service container isolation mode"),
    short('l', "label", Kind::Label, "Service labels"),
    flag("limit-cpu", Kind::Decimal, "Limit CPUs").noted(effect::LIMIT),
    flag("limit-memory", Kind::Bytes, "Limit Memory").noted(effect::MEMORY),
    flag("limit-pids", Kind::Int, "Limit maximum number of processes (default 0 = unlimited)")
        .noted(effect::LIMIT),
    flag("log-driver", Kind::Str, "Logging driver for service").noted(effect::LOG_DRIVER),
    flag("log-opt", Kind::List, "Logging driver options"),
    flag(
        "max-concurrent",
        Kind::Uint,
        "Number of job tasks to run concurrently (default equal to --replicas)",
    ),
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
    flag(
        "mode",
        Kind::Str,
        "Service mode (replicated, global, replicated-job, or global-job) (default \
         \"replicated\")",
    ),
    flag("mount", Kind::Mount, "Attach a filesystem mount to the service"),
    flag("name", Kind::Str, "Service name"),
    flag("network", Kind::Network, "Network attachments").noted(effect::ENDPOINT),
    flag("no-healthcheck", Kind::Bool, "Disable any container-specified HEALTHCHECK"),
    flag(
        "no-resolve-image",
        Kind::Bool,
        "Do not query the registry to resolve image digest and supported platforms",
    ),
    flag("oom-score-adj", Kind::Int, "Tune host's OOM preferences (-1000 to 1000) ")
        .since(V29)
        .noted(effect::LIMIT),
    flag("placement-pref", Kind::Pref, "Add a placement preference"),
    short('p', "publish", Kind::Port, "Publish a port as a node port"),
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
    flag("restart-max-attempts", Kind::Uint, "Maximum number of restarts before giving up"),
    flag(
        "restart-window",
        Kind::Duration,
        "Window used to evaluate the restart policy (ns|us|ms|s|m|h)",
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
    flag("stop-signal", Kind::Str, "Signal to stop the container"),
    flag("sysctl", Kind::List, "Sysctl options").noted(effect::ANY),
    short('t', "tty", Kind::Bool, "Allocate a pseudo-TTY"),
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
    short('u', "user", Kind::Str, "Username or UID (format: <name|uid>[:<group|gid>])")
        .noted(effect::USER),
    flag("with-registry-auth", Kind::Bool, "Send registry authentication details to swarm agents"),
    short('w', "workdir", Kind::Str, "Working directory inside the container"),
];

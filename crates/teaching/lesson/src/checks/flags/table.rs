//! The flags of a service, with their keys in a Compose file and their places in `docker inspect`.

use super::Unit::{self, Bytes, NanoCpus, Nanoseconds, Plain, Switch};
use api::{EndpointMode, FailureAction, RestartCondition, ServiceSpec, UpdateOrder};

/// A flag that sets one value of a service's specification.
#[derive(Debug)]
pub struct Flag {
    /// Without its hyphens.
    pub name: &'static str,
    /// The end of its key in a Compose file.
    pub(super) key: &'static str,
    /// The path below `.Spec`.
    pub path: &'static str,
    /// What the path has without the flag.
    pub usual: &'static str,
    /// How the value is stored.
    pub unit: Unit,
    /// The value at the path, if the specification has one.
    pub(super) read: fn(&ServiceSpec) -> Option<String>,
}

/// In the order in which they are told and written.
pub static FLAGS: [Flag; 28] = [
    Flag {
        name: "update-parallelism",
        key: "update_config.parallelism",
        path: "UpdateConfig.Parallelism",
        usual: "1",
        unit: Plain,
        read: |spec| text(spec.update.as_ref()?.parallelism),
    },
    Flag {
        name: "update-delay",
        key: "update_config.delay",
        path: "UpdateConfig.Delay",
        usual: "0",
        unit: Nanoseconds,
        read: |spec| text(spec.update.as_ref()?.delay_ns),
    },
    Flag {
        name: "update-failure-action",
        key: "update_config.failure_action",
        path: "UpdateConfig.FailureAction",
        usual: "pause",
        unit: Plain,
        read: |spec| text(failure_action(spec.update.as_ref()?.failure_action)),
    },
    Flag {
        name: "update-monitor",
        key: "update_config.monitor",
        path: "UpdateConfig.Monitor",
        usual: "5000000000",
        unit: Nanoseconds,
        read: |spec| text(spec.update.as_ref()?.monitor_ns.filter(|ns| *ns > 0)?),
    },
    Flag {
        name: "update-max-failure-ratio",
        key: "update_config.max_failure_ratio",
        path: "UpdateConfig.MaxFailureRatio",
        usual: "0",
        unit: Plain,
        read: |spec| text(spec.update.as_ref()?.max_failure_ratio),
    },
    Flag {
        name: "update-order",
        key: "update_config.order",
        path: "UpdateConfig.Order",
        usual: "stop-first",
        unit: Plain,
        read: |spec| text(order(spec.update.as_ref()?.order)),
    },
    Flag {
        name: "rollback-parallelism",
        key: "rollback_config.parallelism",
        path: "RollbackConfig.Parallelism",
        usual: "1",
        unit: Plain,
        read: |spec| text(spec.rollback.as_ref()?.parallelism),
    },
    Flag {
        name: "rollback-delay",
        key: "rollback_config.delay",
        path: "RollbackConfig.Delay",
        usual: "0",
        unit: Nanoseconds,
        read: |spec| text(spec.rollback.as_ref()?.delay_ns),
    },
    Flag {
        name: "rollback-order",
        key: "rollback_config.order",
        path: "RollbackConfig.Order",
        usual: "stop-first",
        unit: Plain,
        read: |spec| text(order(spec.rollback.as_ref()?.order)),
    },
    Flag {
        name: "restart-condition",
        key: "restart_policy.condition",
        path: "TaskTemplate.RestartPolicy.Condition",
        usual: "any",
        unit: Plain,
        read: |spec| text(condition(spec.task.restart.as_ref()?.condition)),
    },
    Flag {
        name: "restart-delay",
        key: "restart_policy.delay",
        path: "TaskTemplate.RestartPolicy.Delay",
        usual: "5000000000",
        unit: Nanoseconds,
        read: |spec| text(spec.task.restart.as_ref()?.delay_ns?),
    },
    Flag {
        name: "restart-max-attempts",
        key: "restart_policy.max_attempts",
        path: "TaskTemplate.RestartPolicy.MaxAttempts",
        usual: "0",
        unit: Plain,
        read: |spec| text(spec.task.restart.as_ref()?.max_attempts?),
    },
    Flag {
        name: "restart-window",
        key: "restart_policy.window",
        path: "TaskTemplate.RestartPolicy.Window",
        usual: "0",
        unit: Nanoseconds,
        read: |spec| text(spec.task.restart.as_ref()?.window_ns?),
    },
    Flag {
        name: "limit-memory",
        key: "limits.memory",
        path: "TaskTemplate.Resources.Limits.MemoryBytes",
        usual: "0",
        unit: Bytes,
        read: |spec| text(spec.task.limits.memory_bytes),
    },
    Flag {
        name: "limit-cpu",
        key: "limits.cpus",
        path: "TaskTemplate.Resources.Limits.NanoCPUs",
        usual: "0",
        unit: NanoCpus,
        read: |spec| text(spec.task.limits.nano_cpus),
    },
    Flag {
        name: "reserve-memory",
        key: "reservations.memory",
        path: "TaskTemplate.Resources.Reservations.MemoryBytes",
        usual: "0",
        unit: Bytes,
        read: |spec| text(spec.task.reservations.memory_bytes),
    },
    Flag {
        name: "reserve-cpu",
        key: "reservations.cpus",
        path: "TaskTemplate.Resources.Reservations.NanoCPUs",
        usual: "0",
        unit: NanoCpus,
        read: |spec| text(spec.task.reservations.nano_cpus),
    },
    Flag {
        name: "replicas-max-per-node",
        key: "max_replicas_per_node",
        path: "TaskTemplate.Placement.MaxReplicas",
        usual: "0",
        unit: Plain,
        read: |spec| text(spec.task.placement.max_replicas),
    },
    Flag {
        name: "endpoint-mode",
        key: "endpoint_mode",
        path: "EndpointSpec.Mode",
        usual: "vip",
        unit: Plain,
        read: |spec| text(endpoint_mode(spec.endpoint.mode)),
    },
    Flag {
        name: "hostname",
        key: "hostname",
        path: "TaskTemplate.ContainerSpec.Hostname",
        usual: "",
        unit: Plain,
        read: |spec| text(&spec.task.container.hostname),
    },
    Flag {
        name: "user",
        key: "user",
        path: "TaskTemplate.ContainerSpec.User",
        usual: "",
        unit: Plain,
        read: |spec| text(&spec.task.container.user),
    },
    Flag {
        name: "workdir",
        key: "working_dir",
        path: "TaskTemplate.ContainerSpec.Dir",
        usual: "",
        unit: Plain,
        read: |spec| text(&spec.task.container.dir),
    },
    Flag {
        name: "read-only",
        key: "read_only",
        path: "TaskTemplate.ContainerSpec.ReadOnly",
        usual: "false",
        unit: Switch,
        read: |spec| text(spec.task.container.read_only),
    },
    Flag {
        name: "stop-grace-period",
        key: "stop_grace_period",
        path: "TaskTemplate.ContainerSpec.StopGracePeriod",
        usual: "10000000000",
        unit: Nanoseconds,
        read: |spec| text(spec.task.container.stop_grace_period_ns?),
    },
    Flag {
        name: "health-interval",
        key: "healthcheck.interval",
        path: "TaskTemplate.ContainerSpec.Healthcheck.Interval",
        usual: "0",
        unit: Nanoseconds,
        read: |spec| text(spec.task.container.healthcheck.as_ref()?.interval_ns),
    },
    Flag {
        name: "health-timeout",
        key: "healthcheck.timeout",
        path: "TaskTemplate.ContainerSpec.Healthcheck.Timeout",
        usual: "0",
        unit: Nanoseconds,
        read: |spec| text(spec.task.container.healthcheck.as_ref()?.timeout_ns),
    },
    Flag {
        name: "health-start-period",
        key: "healthcheck.start_period",
        path: "TaskTemplate.ContainerSpec.Healthcheck.StartPeriod",
        usual: "0",
        unit: Nanoseconds,
        read: |spec| text(spec.task.container.healthcheck.as_ref()?.start_period_ns),
    },
    Flag {
        name: "health-retries",
        key: "healthcheck.retries",
        path: "TaskTemplate.ContainerSpec.Healthcheck.Retries",
        usual: "0",
        unit: Plain,
        read: |spec| text(spec.task.container.healthcheck.as_ref()?.retries),
    },
];

/// The keys of the flags that set a list or a command.
pub(super) const OTHER_KEYS: [(&str, &str); 11] = [
    ("publish", "ports"),
    ("network", "networks"),
    ("constraint", "constraints"),
    ("env", "environment"),
    ("label", "labels"),
    ("mount", "volumes"),
    ("volume", "volumes"),
    ("secret", "secrets"),
    ("config", "configs"),
    ("placement-pref", "preferences"),
    ("health-cmd", "healthcheck.test"),
];

fn text(value: impl ToString) -> Option<String> {
    Some(value.to_string())
}

const fn failure_action(action: FailureAction) -> &'static str {
    match action {
        FailureAction::Pause => "pause",
        FailureAction::Continue => "continue",
        FailureAction::Rollback => "rollback",
    }
}

const fn order(order: UpdateOrder) -> &'static str {
    match order {
        UpdateOrder::StopFirst => "stop-first",
        UpdateOrder::StartFirst => "start-first",
    }
}

const fn condition(condition: RestartCondition) -> &'static str {
    match condition {
        RestartCondition::None => "none",
        RestartCondition::OnFailure => "on-failure",
        RestartCondition::Any => "any",
    }
}

const fn endpoint_mode(mode: EndpointMode) -> &'static str {
    match mode {
        EndpointMode::Vip => "vip",
        EndpointMode::Dnsrr => "dnsrr",
    }
}

//! Changes of a service that only `docker inspect` shows. Each is told by the option that sets it.

use super::Weight::Detail;
use super::services::Service;
use super::{Comparison, Topic, labels};
use crate::draft::write::{around, short_line, value};
use locale::say;

const SECOND_NS: u64 = 1_000_000_000;
const MEGABYTE: u64 = 1 << 20;

/// How an option's value is written in the specification.
#[derive(Clone, Copy)]
enum Unit {
    Plain,
    Nanoseconds,
    Bytes,
    NanoCpus,
}

/// A place in a service's specification.
struct Setting {
    option: &'static str,
    /// The path below `.Spec`.
    path: &'static str,
    /// What the client writes there without the option.
    usual: &'static str,
    unit: Unit,
}

const fn plain(option: &'static str, path: &'static str, usual: &'static str) -> Setting {
    Setting { option, path, usual, unit: Unit::Plain }
}

const fn duration(option: &'static str, path: &'static str, usual: &'static str) -> Setting {
    Setting { option, path, usual, unit: Unit::Nanoseconds }
}

const fn amount(option: &'static str, path: &'static str, unit: Unit) -> Setting {
    Setting { option, path, usual: "0", unit }
}

const SETTINGS: [Setting; 29] = [
    plain("update-parallelism", "UpdateConfig.Parallelism", "1"),
    duration("update-delay", "UpdateConfig.Delay", "0"),
    plain("update-failure-action", "UpdateConfig.FailureAction", "pause"),
    duration("update-monitor", "UpdateConfig.Monitor", "5000000000"),
    plain("update-max-failure-ratio", "UpdateConfig.MaxFailureRatio", "0"),
    plain("update-order", "UpdateConfig.Order", "stop-first"),
    plain("rollback-parallelism", "RollbackConfig.Parallelism", "1"),
    duration("rollback-delay", "RollbackConfig.Delay", "0"),
    plain("rollback-order", "RollbackConfig.Order", "stop-first"),
    plain("restart-condition", "TaskTemplate.RestartPolicy.Condition", "any"),
    duration("restart-delay", "TaskTemplate.RestartPolicy.Delay", "5000000000"),
    plain("restart-max-attempts", "TaskTemplate.RestartPolicy.MaxAttempts", "0"),
    duration("restart-window", "TaskTemplate.RestartPolicy.Window", "0"),
    amount("limit-memory", "TaskTemplate.Resources.Limits.MemoryBytes", Unit::Bytes),
    amount("limit-cpu", "TaskTemplate.Resources.Limits.NanoCPUs", Unit::NanoCpus),
    amount("reserve-memory", "TaskTemplate.Resources.Reservations.MemoryBytes", Unit::Bytes),
    amount("reserve-cpu", "TaskTemplate.Resources.Reservations.NanoCPUs", Unit::NanoCpus),
    plain("replicas-max-per-node", "TaskTemplate.Placement.MaxReplicas", "0"),
    plain(
        "placement-pref spread",
        "TaskTemplate.Placement.Preferences.0.Spread.SpreadDescriptor",
        "",
    ),
    plain("endpoint-mode", "EndpointSpec.Mode", "vip"),
    plain("hostname", "TaskTemplate.ContainerSpec.Hostname", ""),
    plain("user", "TaskTemplate.ContainerSpec.User", ""),
    plain("workdir", "TaskTemplate.ContainerSpec.Dir", ""),
    plain("read-only", "TaskTemplate.ContainerSpec.ReadOnly", "false"),
    duration("stop-grace-period", "TaskTemplate.ContainerSpec.StopGracePeriod", "10000000000"),
    duration("health-interval", "TaskTemplate.ContainerSpec.Healthcheck.Interval", "0"),
    duration("health-timeout", "TaskTemplate.ContainerSpec.Healthcheck.Timeout", "0"),
    duration("health-start-period", "TaskTemplate.ContainerSpec.Healthcheck.StartPeriod", "0"),
    plain("health-retries", "TaskTemplate.ContainerSpec.Healthcheck.Retries", "0"),
];

/// How often a service was updated by force.
pub(crate) const FORCED: &str = ".Spec.TaskTemplate.ForceUpdate";
const ARGUMENTS: &str = ".Spec.TaskTemplate.ContainerSpec.Args";
const HEALTH_TEST: &str = ".Spec.TaskTemplate.ContainerSpec.Healthcheck.Test";

impl Unit {
    /// A value of the specification as an option takes it.
    fn typed(self, stored: &str) -> String {
        let Ok(number) = stored.parse::<u64>() else { return stored.to_owned() };
        match self {
            Self::Nanoseconds if number.is_multiple_of(SECOND_NS) => {
                format!("{}s", number / SECOND_NS)
            }
            Self::Nanoseconds => format!("{}ms", number / 1_000_000),
            Self::Bytes if number.is_multiple_of(MEGABYTE) => format!("{}M", number / MEGABYTE),
            Self::NanoCpus => {
                let exact = format!("{}.{:09}", number / SECOND_NS, number % SECOND_NS);
                exact.trim_end_matches('0').trim_end_matches('.').to_owned()
            }
            Self::Plain | Self::Bytes => stored.to_owned(),
        }
    }
}

/// The value at a path of a service's specification, as its option takes it.
pub(crate) fn as_typed(path: &str, stored: &str) -> String {
    let setting = SETTINGS.iter().find(|own| path.strip_prefix(".Spec.") == Some(own.path));
    setting.map_or(Unit::Plain, |setting| setting.unit).typed(stored)
}

impl Comparison<'_> {
    pub(super) fn settings(&mut self, service: &Service<'_>) {
        let first = self.found.len();
        for setting in &SETTINGS {
            self.setting(service, setting);
        }
        self.commands(service);
        self.set_topic(first, &Topic::Setting(service.name.clone()));
        self.host_ports(service);
        self.service_labels(service);
    }

    pub(super) fn forced(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        let Some(count) = pair.changed(FORCED, "0").filter(|count| count != "0") else { return };
        let mut claim = format!("service {name} {FORCED} >= {count}");
        // A student may have done the earlier steps without force.
        if count != "1" {
            claim.push_str(&format!(" or service {name} {FORCED} changed"));
        }
        let sentence = say!("draft.service.forced", subject);
        self.add_about(Topic::Forced(name.clone()), Detail, claim, sentence);
    }

    fn setting(&mut self, service: &Service<'_>, setting: &Setting) {
        let Service { pair, name, subject, .. } = service;
        let path = format!(".Spec.{}", setting.path);
        let Some(stored) = pair.changed(&path, setting.usual) else { return };
        if pair.new.field(&path).is_none() {
            let claim = format!("service[name == {name}, {path} ~ \"*\"] count == 0");
            return self.add(
                Detail,
                claim,
                say!("draft.no-option", subject, option = setting.option),
            );
        }
        let typed = setting.unit.typed(&stored);
        let wanted = if matches!(setting.unit, Unit::Nanoseconds) { &typed } else { &stored };
        let claim = format!("service {name} {path} == {}", value(wanted));
        let option = format!("--{}={typed}", setting.option);
        self.add(Detail, claim, say!("draft.option", subject, option));
    }

    fn commands(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        if let Some(json) = pair.changed(ARGUMENTS, "") {
            let words: Vec<String> = serde_json::from_str(&json).unwrap_or_default();
            let claim = format!("service {name} {ARGUMENTS} == {}", value(&json));
            let sentence = say!("draft.service.command", subject, command = words.join(" "));
            self.add(Detail, claim, sentence);
        }
        if let Some(json) = pair.changed(HEALTH_TEST, "") {
            let words: Vec<String> = serde_json::from_str(&json).unwrap_or_default();
            // The first word only says whether a shell runs the others.
            let command = words.get(1..).unwrap_or_default().join(" ");
            let glob = around(&command.replace([' ', '"', '\\'], "*"));
            let claim = format!("service {name} {HEALTH_TEST} ~ {glob}");
            if !command.is_empty() {
                self.add(Detail, claim, say!("draft.service.health", subject, command));
            }
        }
    }

    /// The column `ports` of a service has only the ports of the mesh.
    fn host_ports(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        let Some(view) = pair.new.swarm_service() else { return };
        if pair.changed(".Spec.EndpointSpec.Ports", "").is_none() {
            return;
        }
        for port in view.service.endpoint.iter().flat_map(|endpoint| &endpoint.ports) {
            if port.publish_mode == api::PublishMode::Host {
                let glob = around(&format!(":{}->{}/", port.published_port, port.target_port));
                let claim = format!("{} task[service == {name}] ports ~ {glob}", super::SOON);
                let port = format!("{}:{}", port.published_port, port.target_port);
                self.add(Detail, claim, say!("draft.service.host-port", subject, port));
            }
        }
    }

    fn service_labels(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        let old = labels(pair.was(".Spec.Labels"));
        for (key, text) in labels(pair.new.field(".Spec.Labels")) {
            if old.get(&key) != Some(&text) && !key.starts_with("com.docker.stack.") {
                let claim = format!("service {name} .Spec.Labels.{key} == {}", value(&text));
                let option = format!("--label {key}={}", short_line(&text).unwrap_or("…"));
                self.add(Detail, claim, say!("draft.option", subject, option));
            }
        }
    }
}

//! Changes of a service that only `docker inspect` shows. Each is told by the option that sets it.

use super::Weight::Detail;
use super::services::Service;
use super::{Findings, Topic};
use crate::draft::write::{around, short_line, value};
use lesson::checks::flags::{FLAGS, Flag, Setting, Unit};
use locale::say;

/// How often a service was updated by force.
pub(crate) const FORCED: &str = ".Spec.TaskTemplate.ForceUpdate";
const PREFERENCE: &str = "TaskTemplate.Placement.Preferences.0.Spread.SpreadDescriptor";
const ARGUMENTS: &str = ".Spec.TaskTemplate.ContainerSpec.Args";
const HEALTH_TEST: &str = ".Spec.TaskTemplate.ContainerSpec.Healthcheck.Test";

impl Findings<'_> {
    pub(super) fn settings(&mut self, service: &Service<'_>) {
        let first = self.found.len();
        for Flag { name, path, usual, unit, .. } in &FLAGS {
            self.setting(service, name, path, usual, *unit);
        }
        self.setting(service, "placement-pref spread", PREFERENCE, "", Unit::Plain);
        self.commands(service);
        self.set_topic(first, &Topic::Setting(service.name.clone()));
        self.host_ports(service);
        self.service_labels(service);
    }

    pub(super) fn forced(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        let Some(count) = pair.changed(FORCED, "0").filter(|count| count != "0") else { return };
        let mut condition = format!("service {name} {FORCED} >= {count}");
        // A student may have done the earlier steps without force.
        if count != "1" {
            condition.push_str(&format!(" or service {name} {FORCED} changed"));
        }
        let sentence = say!("draft.service.forced", subject);
        self.add_about(Topic::Forced(name.clone()), Detail, condition, sentence);
    }

    fn setting(
        &mut self,
        service: &Service<'_>,
        option: &str,
        path: &str,
        usual: &str,
        unit: Unit,
    ) {
        let Service { pair, name, subject, .. } = service;
        let path = format!(".Spec.{path}");
        let Some(stored) = pair.changed(&path, usual) else { return };
        if pair.new.field(&path).is_none() {
            let condition = format!("service[name == {name}, {path} ~ \"*\"] count == 0");
            return self.add(Detail, condition, say!("draft.no-option", subject, option));
        }
        let typed = unit.typed(&stored);
        let wanted = if unit == Unit::Nanoseconds { &typed } else { &stored };
        let condition = format!("service {name} {path} == {}", value(wanted));
        let option = format!("--{option}={typed}");
        self.add(Detail, condition, say!("draft.option", subject, option));
    }

    fn commands(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        if let Some(json) = pair.changed(ARGUMENTS, "") {
            let words: Vec<String> = serde_json::from_str(&json).unwrap_or_default();
            let condition = format!("service {name} {ARGUMENTS} == {}", value(&json));
            let sentence = say!("draft.service.command", subject, command = words.join(" "));
            self.add(Detail, condition, sentence);
        }
        if let Some(json) = pair.changed(HEALTH_TEST, "") {
            let words: Vec<String> = serde_json::from_str(&json).unwrap_or_default();
            // The first word only says whether a shell runs the others.
            let command = words.get(1..).unwrap_or_default().join(" ");
            let glob = around(&command.replace([' ', '"', '\\'], "*"));
            let condition = format!("service {name} {HEALTH_TEST} ~ {glob}");
            if !command.is_empty() {
                self.add(Detail, condition, say!("draft.service.health", subject, command));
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
                let condition = format!("{} task[service == {name}] ports ~ {glob}", super::SOON);
                let port = format!("{}:{}", port.published_port, port.target_port);
                self.add(Detail, condition, say!("draft.service.host-port", subject, port));
            }
        }
    }

    fn service_labels(&mut self, service: &Service<'_>) {
        let Service { pair, name, subject, .. } = service;
        for (key, text) in pair.added().into_iter().filter_map(Setting::as_label) {
            let condition = format!("service {name} .Spec.Labels.{key} == {}", value(text));
            let option = format!("--label {key}={}", short_line(text).unwrap_or("…"));
            self.add(Detail, condition, say!("draft.option", subject, option));
        }
    }
}

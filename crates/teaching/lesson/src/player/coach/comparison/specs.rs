//! Reads a lab as the objects that a student can make or change, each with its settings.

use crate::checks::claim::Kind;
use crate::checks::facts::{Fact, facts, hostname};
use crate::checks::flags;
use crate::checks::follows::STACK_LABEL;
use api::Service;
use lab::SwarmView;
use shell::Desk;

/// Docker makes these networks by itself.
const BUILT_IN: [&str; 5] = ["bridge", "host", "none", "ingress", "docker_gwbridge"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Object {
    pub(super) kind: Kind,
    pub(super) name: String,
    /// It is empty for an object of the whole swarm.
    pub(super) machine: String,
    /// A stack's or Compose's file describes it.
    pub(super) is_from_file: bool,
    pub(super) settings: Vec<Setting>,
}

/// A flag without its hyphens and its value, or else a column and its value.
#[derive(Clone, Debug, Eq)]
pub(super) struct Setting {
    pub(super) option: &'static str,
    pub(super) value: String,
}

impl PartialEq for Setting {
    /// Docker ignores the blanks in a constraint.
    fn eq(&self, other: &Self) -> bool {
        self.option == other.option && self.value.replace(' ', "") == other.value.replace(' ', "")
    }
}

impl Object {
    fn new(kind: Kind, name: &str, machine: &str) -> Self {
        let (name, machine) = (name.to_owned(), machine.to_owned());
        Self { kind, name, machine, is_from_file: false, settings: Vec::new() }
    }

    fn of(fact: &Fact<'_>) -> Self {
        Self::new(fact.kind, &fact.name, &fact.field("node").unwrap_or_default())
    }

    pub(super) fn is(&self, other: &Self) -> bool {
        (self.kind, &self.name, &self.machine) == (other.kind, &other.name, &other.machine)
    }

    pub(super) fn value(&self, option: &str) -> Option<&str> {
        self.settings.iter().find(|own| own.option == option).map(|own| own.value.as_str())
    }

    /// Adds a setting, unless its value is the one that Docker takes without the option.
    fn set(&mut self, option: &'static str, value: &str, usual: &str) {
        if value != usual {
            self.settings.push(Setting { option, value: value.to_owned() });
        }
    }

    fn set_image(&mut self, image: &str) {
        self.set("image", image.trim_end_matches(":latest"), "");
    }
}

/// The objects in the order in which their mismatches matter.
pub(super) fn objects(desk: &Desk) -> Vec<Object> {
    let all_of = |kind| facts(kind, desk).unwrap_or_default();
    let mut objects = Vec::new();
    if let Some(swarm) = desk.view().swarm.as_deref() {
        objects.extend(swarm.services.iter().map(|view| service(&view.service, swarm)));
        objects.extend(swarm.nodes.iter().map(|own| node(own)));
    }
    objects.extend(all_of(Kind::Container).iter().filter_map(|fact| container(fact, desk)));
    let mut networks = all_of(Kind::Network);
    networks.retain(|fact| !BUILT_IN.contains(&fact.name.as_str()));
    objects.extend(networks.iter().map(|fact| network(fact, desk)));
    for kind in [Kind::Stack, Kind::Secret, Kind::Config, Kind::Volume, Kind::Image] {
        objects.extend(all_of(kind).iter().map(Object::of));
    }
    for fact in all_of(Kind::Machine) {
        let mut machine = Object::of(&fact);
        for column in ["power", "cable", "docker", "swarm", "closed"] {
            machine.set(column, &fact.field(column).unwrap_or_default(), "");
        }
        let disk = desk.lab().machine(&fact.name).and_then(|own| desk.lab().files(own));
        let paths = disk.map(|disk| disk.walk("/root")).unwrap_or_default();
        let file =
            |(path, _): &(String, _)| Object::new(Kind::File, &format!("/root{path}"), &fact.name);
        objects.extend([machine].into_iter().chain(paths.iter().map(file)));
    }
    objects
}

fn service(service: &Service, swarm: &SwarmView) -> Object {
    let (spec, task) = (&service.spec, &service.spec.task);
    let mut object = Object::new(Kind::Service, &spec.annotations.name, "");
    object.is_from_file = spec.annotations.labels.contains_key(STACK_LABEL);
    object.set_image(flags::image(spec));
    object.set("mode", flags::mode(spec), "");
    for flags::Setting { option, value, is_usual } in flags::settings(spec) {
        if !is_usual || option == "replicas" {
            object.set(option, &value, "");
        }
    }
    for item in flags::items(spec, swarm) {
        if !item.key.starts_with("com.docker.stack.") {
            object.set(item.option, &item.value, "");
        }
    }
    object.set("command", &task.container.args.join(" "), "");
    object
}

fn node(node: &api::Node) -> Object {
    let mut object = Object::new(Kind::Node, hostname(node), "");
    for column in ["role", "availability"] {
        let shown = crate::checks::columns::node(node, column).unwrap_or_default();
        object.set(column, &shown.to_lowercase(), "");
    }
    for (key, value) in &node.spec.annotations.labels {
        object.set("label-add", &format!("{key}={value}"), "");
    }
    object
}

/// A task's container has its settings from its service.
fn container(fact: &Fact<'_>, desk: &Desk) -> Option<Object> {
    let mut object = Object::of(fact);
    let machine = desk.view().machine(&object.machine)?;
    let view = machine.containers.iter().find(|own| own.name == fact.name && own.task.is_none())?;
    let config = desk.lab().at(machine.machine)?.engine().config_of(view.id)?;
    object.is_from_file = config.labels.contains_key("com.docker.compose.project");
    object.set_image(&fact.field("image")?);
    for port in fact.field("ports")?.split(", ").filter(|port| !port.starts_with(['[', ':'])) {
        let Some((outer, inner)) = port.split_once("->") else { continue };
        let (published, target) = (outer.rsplit(':').next()?, inner.trim_end_matches("/tcp"));
        object.set("publish", &format!("{published}:{target}"), "");
    }
    for (option, column, usual) in [("volume", "mount", ""), ("network", "networks", "bridge")] {
        fact.field(column)?.split(',').for_each(|value| object.set(option, value, usual));
    }
    config.env.iter().for_each(|variable| object.set("env", variable, ""));
    object.set("restart", &fact.field("restart")?, "no");
    object.set("state", &fact.field("state")?, "");
    object.settings.retain(|setting| !setting.value.is_empty());
    Some(object)
}

fn network(fact: &Fact<'_>, desk: &Desk) -> Object {
    let mut object = Object::of(fact);
    object.set("driver", &fact.field("driver").unwrap_or_default(), "");
    let mut of_swarm = desk.view().swarm.iter().flat_map(|swarm| &swarm.networks);
    if let Some(network) = of_swarm.find(|own| own.id.to_string() == fact.id) {
        object.is_from_file = network.spec.annotations.labels.contains_key(STACK_LABEL);
        for (option, is_set) in
            [("attachable", network.spec.attachable), ("internal", network.spec.internal)]
        {
            object.set(option, if is_set { option } else { "" }, "");
        }
    }
    object
}

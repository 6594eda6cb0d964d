//! What a person has set on an object, as the flags that set it.

use super::{Fact, Thing};
use crate::checks::condition::Kind;
use crate::checks::flags::{self, Setting};
use crate::checks::stack_file::STACK_LABEL;
use lab::{ContainerView, MachineView};

/// The networks that come with a machine or a swarm.
pub const BUILT_IN_NETWORKS: [&str; 5] = ["bridge", "host", "none", "ingress", "docker_gwbridge"];

const COMPOSE_LABEL: &str = "com.docker.compose.project";

impl Fact<'_> {
    /// Leaves out the options that have their default value.
    pub fn settings(&self) -> &[Setting] {
        self.settings.get_or_init(|| self.read_settings().unwrap_or_default())
    }

    /// The settings that `other` lacks.
    pub(crate) fn settings_not_in(&self, other: Option<&Fact<'_>>) -> Vec<&Setting> {
        let known = other.map_or(&[][..], Fact::settings);
        self.settings().iter().filter(|setting| !known.contains(setting)).collect()
    }

    pub(crate) fn setting(&self, option: &str) -> Option<&str> {
        let found = self.settings().iter().find(|setting| setting.option == option);
        found.map(|setting| setting.value.as_str())
    }

    /// The machine that holds the object. It is empty for an object of the whole swarm.
    pub fn machine(&self) -> &str {
        match self.thing {
            Thing::Container(machine, _)
            | Thing::Image(machine, ..)
            | Thing::File(machine, _)
            | Thing::Volume(machine, _) => &machine.name,
            Thing::Network(network) => network.machine.map_or("", |machine| &machine.name),
            Thing::Outside(_)
            | Thing::Node(_)
            | Thing::Service(_)
            | Thing::Task(_)
            | Thing::Stack(_)
            | Thing::Secret(_)
            | Thing::Config(_)
            | Thing::Swarm(_)
            | Thing::Machine(_) => "",
        }
    }

    /// Whether a person has made the object, and not Docker on its own.
    pub fn is_made_by_hand(&self) -> bool {
        let is_dockers = self.is_container_of_task()
            || self.kind == Kind::Network && BUILT_IN_NETWORKS.contains(&self.name.as_str())
            || self.kind == Kind::Image && self.name.ends_with(super::NO_TAG)
            || self.kind == Kind::Volume && api::is_anonymous_volume(&self.name)
            || self.kind == Kind::File && self.name.starts_with("/var/lib/docker/");
        !is_dockers
    }

    /// Whether a stack file or a Compose file describes the object.
    pub fn is_from_file(&self) -> bool {
        if let Thing::Container(machine, container) = self.thing {
            let config = self.container_config(machine, container);
            return config.is_some_and(|config| config.labels.contains_key(COMPOSE_LABEL));
        }
        let of_service = self.swarm_service().map(|view| &*view.service.spec.annotations);
        let annotations = of_service.or_else(|| Some(&self.swarm_network()?.spec.annotations));
        annotations.is_some_and(|annotations| annotations.labels.contains_key(STACK_LABEL))
    }

    fn read_settings(&self) -> Option<Vec<Setting>> {
        match self.thing {
            Thing::Service(view) => {
                Some(flags::settings(&view.service.spec, self.view.swarm.as_deref()?))
            }
            Thing::Node(node) => {
                let labels = node.spec.annotations.labels.iter();
                let mut settings = self.columns_as_settings(&["role", "availability"]);
                settings.extend(labels.map(|(key, value)| Setting::label("label-add", key, value)));
                Some(settings)
            }
            Thing::Container(machine, container) => self.container_settings(machine, container),
            Thing::Network(_) => Some(self.network_settings()),
            Thing::Machine(_) => {
                Some(self.columns_as_settings(&["power", "cable", "docker", "swarm", "closed"]))
            }
            Thing::Outside(_)
            | Thing::Task(_)
            | Thing::Stack(_)
            | Thing::Secret(_)
            | Thing::Config(_)
            | Thing::Swarm(_)
            | Thing::Image(..)
            | Thing::File(..)
            | Thing::Volume(..) => None,
        }
    }

    fn columns_as_settings(&self, columns: &[&'static str]) -> Vec<Setting> {
        let read =
            |column: &&'static str| Some(Setting::new(column, &self.field(column)?.to_lowercase()));
        columns.iter().filter_map(read).collect()
    }

    fn container_settings(
        &self,
        machine: &MachineView,
        container: &ContainerView,
    ) -> Option<Vec<Setting>> {
        let mut settings = vec![Setting::image(&container.image)];
        for port in self.field("ports")?.split(", ").filter(|port| !port.starts_with(['[', ':'])) {
            let Some((outer, inner)) = port.split_once("->") else { continue };
            let (published, target) = (outer.rsplit(':').next()?, inner.trim_end_matches("/tcp"));
            settings.push(Setting::new("publish", &format!("{published}:{target}")));
        }
        let mounts = self.field("mount")?;
        settings.extend(mounts.split(',').map(|mount| Setting::new("volume", mount)));
        let networks = container.networks.iter().filter(|network| *network != "bridge");
        settings.extend(networks.map(|network| Setting::new("network", network)));
        let config = self.container_config(machine, container)?;
        let engine = self.lab?.at(machine.machine)?.engine();
        let image = engine.summary(container.id).and_then(|it| engine.image(it.image_id));
        let is_typed =
            |variable: &&String| image.is_none_or(|it| !it.config.env.contains(variable));
        settings.extend(config.env.iter().filter(is_typed).map(|it| Setting::new("env", it)));
        let restart = self.field("restart").filter(|policy| policy != "no");
        settings.extend(restart.map(|policy| Setting::new("restart", &policy)));
        settings.extend(self.columns_as_settings(&["state"]));
        settings.retain(|setting| !setting.value.is_empty());
        Some(settings)
    }

    fn network_settings(&self) -> Vec<Setting> {
        let mut settings = self.columns_as_settings(&["driver"]);
        let Some(api::Network { spec, .. }) = self.swarm_network() else { return settings };
        for (option, is_set) in [("attachable", spec.attachable), ("internal", spec.internal)] {
            settings.extend(is_set.then(|| Setting::new(option, option)));
        }
        settings
    }

    fn swarm_network(&self) -> Option<&api::Network> {
        let swarm = self.view.swarm.as_deref().filter(|_| self.kind == Kind::Network)?;
        swarm.networks.iter().map(|network| &**network).find(|own| own.id.to_string() == self.id)
    }

    fn container_config(
        &self,
        machine: &MachineView,
        container: &ContainerView,
    ) -> Option<&api::ContainerConfig> {
        self.lab?.at(machine.machine)?.engine().config_of(container.id)
    }
}

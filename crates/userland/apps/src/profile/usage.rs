//! The settings of a service or a container that can decide whether its server starts.

use super::Capability;
use api::{ContainerConfig, HealthConfig, Mount, MountKind, ServiceMode, ServiceSpec, UpdateOrder};

/// What a service or a container gives its image.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Usage {
    pub(super) env: Vec<String>,
    /// Its command, behind its own entry point if it has one.
    pub(super) args: Vec<String>,
    /// The places of its configs and of what it binds from the machine.
    pub(super) bound: Vec<String>,
    /// The places of the mounts that two of its tasks may have at once.
    pub(super) shared: Vec<String>,
    /// The `test` of its health check.
    pub(super) check: Vec<String>,
    pub(super) is_read_only: bool,
    pub(super) user: String,
    pub(super) drops_capabilities: bool,
    /// The dropped capabilities of which a fact can speak.
    pub(super) lacking: Vec<Capability>,
    /// The image that wrote its data until this update, if that is another one.
    pub(super) former: Option<String>,
}

impl Usage {
    /// The same usage without its health check.
    #[must_use]
    pub fn without_check(self) -> Self {
        Self { check: Vec::new(), ..self }
    }

    /// The usage of a service that is updated.
    #[must_use]
    pub fn after(old: &ServiceSpec, new: &ServiceSpec) -> Self {
        let has_data = new.task.container.mounts.iter().any(keeps_writes);
        if !has_data || image_of(old) == image_of(new) {
            return new.into();
        }
        Self { former: Some(image_of(old).to_owned()), ..new.into() }
    }
}

/// A service's image without its digest.
fn image_of(service: &ServiceSpec) -> &str {
    service.task.container.image.split('@').next().unwrap_or_default()
}

fn keeps_writes(mount: &Mount) -> bool {
    !mount.source.is_empty() && !mount.read_only
}

fn target(mount: &Mount) -> String {
    os::absolute("/", &mount.target)
}

fn bound_places(mounts: &[Mount]) -> impl Iterator<Item = String> {
    mounts.iter().filter(|mount| mount.kind == MountKind::Bind).map(target)
}

fn shared_places(service: &ServiceSpec) -> Vec<String> {
    let has_replicas = matches!(service.mode, ServiceMode::Replicated { replicas: 2.. });
    let order = service.update.as_ref().map(|update| update.order);
    if !has_replicas && order != Some(UpdateOrder::StartFirst) {
        return Vec::new();
    }
    // A template gives each task a source of its own.
    let mounts = service.task.container.mounts.iter();
    mounts.filter(|mount| keeps_writes(mount) && !mount.source.contains("{{")).map(target).collect()
}

fn test_of(check: Option<&HealthConfig>) -> Vec<String> {
    check.map(|check| check.test.clone()).unwrap_or_default()
}

impl From<&ServiceSpec> for Usage {
    fn from(service: &ServiceSpec) -> Self {
        let spec = &service.task.container;
        let configs = spec.configs.iter().map(|config| os::absolute("/", &config.target));
        Self {
            env: spec.env.clone(),
            args: [&spec.command[..], &spec.args].concat(),
            bound: bound_places(&spec.mounts).chain(configs).collect(),
            shared: shared_places(service),
            check: test_of(spec.healthcheck.as_ref()),
            is_read_only: spec.read_only,
            user: spec.user.clone(),
            drops_capabilities: !spec.capability_drop.is_empty(),
            lacking: Capability::lacking(&spec.capability_add, &spec.capability_drop),
            former: None,
        }
    }
}

impl From<&ContainerConfig> for Usage {
    fn from(config: &ContainerConfig) -> Self {
        let host = &config.host;
        let binds = host.binds.iter().filter(|bind| bind.starts_with('/'));
        let binds = binds.filter_map(|bind| Some(os::absolute("/", bind.split(':').nth(1)?)));
        Self {
            env: config.env.clone(),
            args: [config.entrypoint.as_deref().unwrap_or_default(), &config.cmd].concat(),
            bound: bound_places(&host.mounts).chain(binds).collect(),
            shared: Vec::new(),
            check: test_of(config.healthcheck.as_ref()),
            is_read_only: host.read_only,
            user: config.user.clone(),
            drops_capabilities: !host.cap_drop.is_empty(),
            lacking: Capability::lacking_in(host),
            former: None,
        }
    }
}

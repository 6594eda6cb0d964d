//! Making a container: what it is to be, checked and completed from its image.

use super::{Busy, Container, TaskFile};
use crate::engine::volume::mounts;
use crate::engine::{Engine, Job, timing};
use crate::names;
use crate::registry::ImageData;
use api::{
    ApiError, ContainerConfig, ContainerId, ContainerState, ErrorKind, HealthConfig, HostConfig,
    Release, Timestamp,
};
use litemap::LiteMap;
use sim::Streams;
use support::Rc;

/// Tries for a free generated name (moby `daemon/names.go`).
const NAME_TRIES: u32 = 6;

/// A container that is being made.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Create {
    pub(crate) call: u64,
    pub(crate) name: String,
    pub(crate) config: Box<ContainerConfig>,
    /// Secrets and configs of a task's container.
    pub(crate) secrets: Vec<TaskFile>,
}

impl Engine {
    /// `docker create`: refused at once or made a moment later.
    pub(in crate::engine) fn create(
        &mut self,
        mut create: Create,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<(), ApiError> {
        self.settings.add_log_options(&mut create.config.host);
        self.check_create(&create)?;
        self.drawn(now, timing::CREATE, Job::Create(create), rng);
        Ok(())
    }

    fn check_create(&self, create: &Create) -> Result<Rc<ImageData>, ApiError> {
        let Create { name, config, .. } = create;
        check_config(self.release(), config)?;
        for mount in &config.host.mounts {
            mounts::check(mount, &self.files)?;
        }
        self.check_resources(&config.host)?;
        for dir in config.host.tmpfs.keys() {
            mounts::check_target(dir).map_err(|why| ApiError::new(400, why))?;
        }
        let sandbox = self.sandbox_image(create.call);
        let image = sandbox.map_or_else(|| self.find_image(&config.image), Ok)?;
        let place = &config.working_dir;
        if !place.is_empty() && image.files.read(place).is_ok() {
            let why = format!("Cannot mkdir: {place} is not a directory");
            return Err(ApiError::new(400, why));
        }
        let (entrypoint, cmd) = command(config, &image);
        if entrypoint.is_empty() && cmd.is_empty() {
            return Err(self.error(400, ErrorKind::NoCommand));
        }
        if !name.is_empty() {
            check_name(name)?;
            self.check_free(bare(name))?;
        }
        super::log::check(self.release(), &config.host).map_err(|why| ApiError::new(400, why))?;
        self.check_others(&config.host)?;
        if self.disk_full {
            return Err(ApiError::new(
                500,
                "failed to create layer: write /var/lib/docker/overlay2: no space left on device",
            ));
        }
        Ok(image)
    }

    /// The containers whose volumes or names are asked for (moby `registerMountPoints`,
    /// `registerLinks`). A missing one is no missing image, so this is no 404.
    fn check_others(&self, host: &HostConfig) -> Result<(), ApiError> {
        for wish in &host.volumes_from {
            mounts::check_volumes_from(wish).map_err(|why| ApiError::new(400, why))?;
            let name = wish.split(':').next().unwrap_or(wish);
            self.find(name).map_err(|error| ApiError { status: 400, ..error })?;
        }
        if let Some(name) = host.pid_mode.strip_prefix("container:") {
            self.find(name).map_err(|error| ApiError { status: 400, ..error })?;
        }
        self.check_links(host)
    }

    /// Nobody else may have that name.
    pub(super) fn check_free(&self, name: &str) -> Result<(), ApiError> {
        match self.containers.named(name) {
            Some(other) => Err(ApiError::new(
                409,
                format!(
                    "Conflict. The container name \"/{name}\" is already in use by container \
                     \"{other}\". You have to remove (or rename) that container to be able to \
                     reuse that name."
                ),
            )),
            None => Ok(()),
        }
    }

    /// The container exists from here on.
    pub(in crate::engine) fn create_now(
        &mut self,
        create: Create,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let call = create.call;
        let hidden = self.sandbox_image(call).is_some();
        let result = self.check_create(&create).and_then(|image| {
            let id = self.new_id(rng);
            let name = match bare(&create.name) {
                "" => self.free_name(rng)?,
                name => name.to_owned(),
            };
            let has_hostname = !create.config.hostname.is_empty();
            let mut config = complete(*create.config, &image, id);
            self.pin_network_owner(&mut config);
            let mut warnings = super::limits::warnings(&config.host);
            super::limits::discard_void(&mut config.host);
            warnings.extend(crate::engine::wording::old_links(self.release(), &config.host));
            let is_on_host = config.host.network_mode == "host";
            if config.host.uts_mode == "host" || is_on_host && !has_hostname {
                config.hostname = self.hostname();
            }
            if is_on_host && !config.host.port_bindings.is_empty() {
                let why = "Published ports are discarded when using host network mode";
                warnings.push(why.to_owned());
            }
            let (entrypoint, cmd) = command(&config, &image);
            config.cmd.clone_from(&cmd);
            config.entrypoint = (!entrypoint.is_empty()).then(|| entrypoint.clone());
            let mut words: Vec<String> = entrypoint.into_iter().chain(cmd).collect();
            let mounts = self.make_mounts(&config, &image, now, rng)?;
            let path = words.drain(..1).next().unwrap_or_default();
            let container = Container {
                id,
                name,
                created: now,
                release: self.release(),
                config: Rc::new(config),
                image,
                path,
                args: words,
                state: ContainerState::default(),
                busy: Busy::No,
                restart_count: 0,
                restart_us: timing::RESTART_US,
                endpoints: LiteMap::new(),
                attachments: LiteMap::new(),
                sandbox_id: String::new(),
                joined: None,
                linked: Vec::new(),
                ingress: None,
                mounts,
                ports: Vec::new(),
                unreleased: false,
                refused_api: None,
                sought: Vec::new(),
                refused_at_home: None,
                log: Rc::default(),
                probe_note: None,
                log_files: Vec::new(),
                partial: [Vec::new(), Vec::new()],
                files: None,
                in_memory: LiteMap::new(),
                process: None,
                run: 0,
                stop_asked: false,
                restart_asked: None,
                waiters: Vec::new(),
                secrets: create.secrets,
                requests_served: 0,
                hidden,
            };
            self.containers.insert(container);
            self.order.extend((!hidden).then_some(id));
            self.container_event(now, id, "create", &[]);
            Ok((id, warnings))
        });
        match result {
            Ok((id, warnings)) => self.fill_shares(id, call, warnings, now),
            Err(error) => self.done(call, Err(error)),
        }
    }

    fn free_name(&self, rng: &mut Streams) -> Result<String, ApiError> {
        let stream = format!("engine/{}/names", self.facts.hostname);
        for retry in 0..NAME_TRIES {
            let draw = |stream: &mut sim::Stream| names::random_name(retry, stream);
            let name = rng.name(&stream, sim::Use::Shown, draw, Clone::clone);
            if self.containers.named(&name).is_none() {
                return Ok(name);
            }
        }
        Err(ApiError::new(500, "could not generate a free container name"))
    }
}

/// A name may be told with the slash that it has in the API.
pub(in crate::engine) fn bare(name: &str) -> &str {
    name.strip_prefix('/').unwrap_or(name)
}

pub(super) fn check_name(name: &str) -> Result<(), ApiError> {
    let mut chars = bare(name).chars();
    let good = chars.next().is_some_and(|c| c.is_ascii_alphanumeric())
        && bare(name).len() > 1
        && chars.all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-'));
    if good {
        return Ok(());
    }
    Err(ApiError::new(
        400,
        format!("Invalid container name ({name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed"),
    ))
}

/// Refuses an unknown restart policy, and a count of tries for one that does not count them.
pub(super) fn check_restart(host: &HostConfig) -> Result<(), ErrorKind> {
    let policy = &host.restart_policy;
    match policy.as_str() {
        "on-failure" => Ok(()),
        "" | "no" | "always" | "unless-stopped" if host.restart_max_retries == 0 => Ok(()),
        "" | "no" | "always" | "unless-stopped" => {
            Err(ErrorKind::RetriesWithPolicy(policy.clone()))
        }
        _ => Err(ErrorKind::InvalidRestartPolicy(policy.clone())),
    }
}

/// Who shares another container's network has nothing of its own there
/// (moby `runconfig/hostconfig.go`, `validateNetContainerMode`).
fn check_shared_network(config: &ContainerConfig) -> Result<(), String> {
    let host = &config.host;
    let what = if !host.network_mode.starts_with("container:") {
        return Ok(());
    } else if !config.hostname.is_empty() {
        "hostname and the network mode"
    } else if !host.links.is_empty() {
        "container type network can't be used with links. This would result in undefined behavior"
    } else if !host.dns.is_empty() {
        "dns and the network mode"
    } else if !host.extra_hosts.is_empty() {
        "custom host-to-IP mapping and the network mode"
    } else if !host.mac_address.is_empty() {
        "mac-address and the network mode"
    } else if !host.port_bindings.is_empty() || host.publish_all_ports {
        "port publishing and the container type network mode"
    } else if !config.exposed_ports.is_empty() {
        "port exposing and the container type network mode"
    } else {
        return Ok(());
    };
    Err(format!("conflicting options: {what}"))
}

fn check_config(release: Release, config: &ContainerConfig) -> Result<(), ApiError> {
    let host = &config.host;
    let bad = |text: String| Err(ApiError::new(400, text));
    check_shared_network(config).or_else(bad)?;
    if host.uts_mode == "host" && !config.hostname.is_empty() {
        return bad("conflicting options: hostname and the UTS mode".to_owned());
    }
    check_restart(host).map_err(|kind| ApiError::of(400, kind, release))?;
    if host.auto_remove && !matches!(host.restart_policy.as_str(), "" | "no") {
        return bad("can't create 'AutoRemove' container with restart policy".to_owned());
    }
    super::kernel::check_capabilities(host).or_else(bad)?;
    if let Some(health) = &config.healthcheck {
        let times = [
            ("Interval", health.interval_ns),
            ("Timeout", health.timeout_ns),
            ("StartPeriod", health.start_period_ns),
            ("StartInterval", health.start_interval_ns),
        ];
        if let Some((name, _)) = times.iter().find(|(_, ns)| *ns != 0 && *ns < 1_000_000) {
            return bad(format!("{name} in Healthcheck cannot be less than 1ms"));
        }
    }
    super::kernel::check_runtime(release, host)?;
    if !config.stop_signal.is_empty() && os::signal::number(&config.stop_signal).is_none() {
        return Err(ApiError::of(
            400,
            ErrorKind::InvalidSignal(config.stop_signal.clone()),
            release,
        ));
    }
    if !config.working_dir.is_empty() && !config.working_dir.starts_with('/') {
        return bad(format!(
            "the working directory '{}' is invalid, it needs to be an absolute path",
            config.working_dir
        ));
    }
    Ok(())
}

/// (entrypoint, command) as they will run: an entrypoint of one's own drops the image's command.
fn command(config: &ContainerConfig, image: &ImageData) -> (Vec<String>, Vec<String>) {
    match &config.entrypoint {
        Some(words) if words.iter().all(String::is_empty) => (Vec::new(), config.cmd.clone()),
        Some(words) => (words.clone(), config.cmd.clone()),
        None if config.cmd.is_empty() => {
            (image.config.entrypoint.clone(), image.config.cmd.clone())
        }
        None => (image.config.entrypoint.clone(), config.cmd.clone()),
    }
}

/// Fills in from the image what the user left open (moby `daemon/commit.go`, `merge`).
fn complete(mut config: ContainerConfig, image: &ImageData, id: ContainerId) -> ContainerConfig {
    let from = &image.config;
    for entry in &from.env {
        let key = entry.split('=').next().unwrap_or_default();
        if !config.env.iter().any(|own| own.split('=').next() == Some(key)) {
            config.env.push(entry.clone());
        }
    }
    for (key, value) in &from.labels {
        config.labels.entry(key.clone()).or_insert_with(|| value.clone());
    }
    config.exposed_ports.extend(from.ports.iter().copied());
    config.exposed_ports.extend(config.host.port_bindings.keys().copied());
    for (own, image) in [
        (&mut config.working_dir, &from.working_dir),
        (&mut config.user, &from.user),
        (&mut config.stop_signal, &from.stop_signal),
    ] {
        if own.is_empty() {
            own.clone_from(image);
        }
    }
    if config.hostname.is_empty() {
        config.hostname = id.short();
    }
    if config.host.network_mode.is_empty() {
        config.host.network_mode = "default".to_owned();
    }
    if config.host.memory_bytes > 0 && config.host.memory_swap_bytes == 0 {
        config.host.memory_swap_bytes = config.host.memory_bytes.saturating_mul(2);
    }
    config.healthcheck = merge_health(config.healthcheck, from.healthcheck.as_ref());
    config
}

fn merge_health(own: Option<HealthConfig>, image: Option<&HealthConfig>) -> Option<HealthConfig> {
    let Some(mut own) = own else {
        return image.cloned();
    };
    if let Some(image) = image {
        if own.test.is_empty() {
            own.test.clone_from(&image.test);
        }
        for (value, of_image) in [
            (&mut own.interval_ns, image.interval_ns),
            (&mut own.timeout_ns, image.timeout_ns),
            (&mut own.start_period_ns, image.start_period_ns),
            (&mut own.start_interval_ns, image.start_interval_ns),
            (&mut own.retries, image.retries),
        ] {
            if *value == 0 {
                *value = of_image;
            }
        }
    }
    (!own.test.is_empty()).then_some(own)
}

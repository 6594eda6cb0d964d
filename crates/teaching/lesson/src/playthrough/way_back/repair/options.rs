//! Writes a service's specification with the options that a course usually teaches.

use super::{Swarms, quoted};
use api::{FailureAction, ServiceMode, ServiceSpec, UpdateOrder};
use api::{FileReference, Mount, MountKind, PortConfig, Protocol, PublishMode};
use lab::SwarmView;

/// One value of an option that can be given many times.
#[derive(PartialEq)]
struct Item {
    option: &'static str,
    value: String,
    /// What the option's `-rm` form takes.
    key: String,
}

/// An option with one value.
#[derive(PartialEq)]
struct Setting {
    option: &'static str,
    value: String,
    /// The value without the option.
    usual: &'static str,
}

/// The words behind `docker` that make a service.
pub(super) fn creation(spec: &ServiceSpec, swarm: &SwarmView) -> String {
    let mut words = vec![format!("service create --name {}", spec.annotations.name)];
    match spec.mode {
        ServiceMode::Replicated { .. } => {}
        ServiceMode::Global => words.push("--mode global".into()),
        ServiceMode::ReplicatedJob { .. } => words.push("--mode replicated-job".into()),
        ServiceMode::GlobalJob => words.push("--mode global-job".into()),
    }
    for Setting { option, value, usual } in settings(spec) {
        if value != usual {
            words.push(format!("--{option} {}", quoted(&value)));
        }
    }
    for Item { option, value, .. } in items(spec, swarm) {
        words.push(format!("--{option} {}", quoted(&value)));
    }
    words.push(image(spec).to_owned());
    words.extend(spec.task.container.args.iter().map(|word| quoted(word)));
    words.join(" ")
}

/// One flag of `service update`.
pub(super) struct Flag {
    option: String,
    pub(super) value: String,
    /// Whether the service has some value for this option already.
    pub(super) was_used: bool,
    /// Whether it only takes such a value away.
    pub(super) only_removes: bool,
}

/// The flags that give a service of the later swarm the options of one of the good swarm.
pub(super) fn differences(was: &ServiceSpec, spec: &ServiceSpec, swarms: Swarms<'_>) -> Vec<Flag> {
    let mut flags = Vec::new();
    if image(was) != image(spec) {
        let value = image(was).to_owned();
        flags.push(Flag { option: "image".into(), value, was_used: true, only_removes: false });
    }
    let present = settings(spec);
    for setting in settings(was).into_iter().filter(|setting| !present.contains(setting)) {
        let Setting { option, value, usual } = setting;
        let was_used = present.iter().any(|own| own.option == option && own.value != usual);
        flags.push(Flag { option: option.into(), only_removes: value == usual, value, was_used });
    }
    let (wanted, present) = (items(was, swarms.good), items(spec, swarms.later));
    let extra = Vec::from_iter(present.iter().filter(|item| !wanted.contains(item)));
    for item in &extra {
        let option = format!("{}-rm", item.option);
        flags.push(Flag { option, value: item.key.clone(), was_used: true, only_removes: true });
    }
    for item in wanted {
        let is_removed = extra.iter().any(|own| own.option == item.option && own.key == item.key);
        if is_removed || !present.contains(&item) {
            let was_used = present.iter().any(|own| own.option == item.option);
            let option = format!("{}-add", item.option);
            flags.push(Flag { option, value: item.value, was_used, only_removes: false });
        }
    }
    flags
}

/// The words behind `docker` that update a service, if there is any flag.
pub(super) fn update(flags: &[Flag], service: &str) -> Option<String> {
    if let [only] = flags
        && only.option == "replicas"
    {
        return Some(format!("service scale {service}={}", only.value));
    }
    let written = flags.iter().map(|flag| format!("--{} {} ", flag.option, quoted(&flag.value)));
    (!flags.is_empty()).then(|| format!("service update {}{service}", String::from_iter(written)))
}

/// The image without the digest that the client has pinned.
fn image(spec: &ServiceSpec) -> &str {
    spec.task.container.image.split('@').next().unwrap_or_default()
}

fn settings(spec: &ServiceSpec) -> Vec<Setting> {
    let task = &spec.task;
    let mut rows = vec![
        ("replicas-max-per-node", task.placement.max_replicas.to_string(), "0"),
        ("limit-memory", bytes(task.limits.memory_bytes), "0"),
        ("reserve-memory", bytes(task.reservations.memory_bytes), "0"),
        ("hostname", task.container.hostname.clone(), ""),
        ("user", task.container.user.clone(), ""),
    ];
    if let ServiceMode::Replicated { replicas } = spec.mode {
        rows.insert(0, ("replicas", replicas.to_string(), "1"));
    }
    let update =
        spec.update.clone().unwrap_or(api::UpdateConfig { parallelism: 1, ..Default::default() });
    let on_failure = match update.failure_action {
        FailureAction::Pause => "pause",
        FailureAction::Continue => "continue",
        FailureAction::Rollback => "rollback",
    };
    let order = if update.order == UpdateOrder::StartFirst { "start-first" } else { "stop-first" };
    rows.extend([
        ("update-parallelism", update.parallelism.to_string(), "1"),
        ("update-delay", format!("{}s", update.delay_ns / 1_000_000_000), "0s"),
        ("update-failure-action", on_failure.to_owned(), "pause"),
        ("update-order", order.to_owned(), "stop-first"),
    ]);
    rows.into_iter().map(|(option, value, usual)| Setting { option, value, usual }).collect()
}

fn bytes(count: i64) -> String {
    const MEGABYTE: i64 = 1 << 20;
    if count > 0 && count % MEGABYTE == 0 {
        format!("{}M", count / MEGABYTE)
    } else {
        count.to_string()
    }
}

fn items(spec: &ServiceSpec, swarm: &SwarmView) -> Vec<Item> {
    let container = &spec.task.container;
    let mut items = Vec::from_iter(spec.endpoint.ports.iter().map(port));
    for attached in &spec.task.networks {
        let known = swarm.networks.iter().find(|own| own.id.to_string() == attached.target);
        let name = known.map_or(&attached.target, |network| &network.spec.annotations.name);
        items.push(Item { option: "network", value: name.clone(), key: name.clone() });
    }
    for rule in &spec.task.placement.constraints {
        items.push(Item { option: "constraint", value: rule.clone(), key: rule.clone() });
    }
    for variable in &container.env {
        let key = variable.split('=').next().unwrap_or_default().to_owned();
        items.push(Item { option: "env", value: variable.clone(), key });
    }
    for (key, value) in &spec.annotations.labels {
        items.push(Item { option: "label", value: format!("{key}={value}"), key: key.clone() });
    }
    items.extend(container.mounts.iter().map(mount));
    items.extend(container.secrets.iter().map(|secret| file("secret", secret)));
    items.extend(container.configs.iter().map(|config| file("config", config)));
    items
}

fn port(port: &PortConfig) -> Item {
    let PortConfig { published_port, target_port, protocol, .. } = port;
    let is_host = port.publish_mode == PublishMode::Host;
    if !is_host && *protocol == Protocol::Tcp && *published_port > 0 {
        let value = format!("{published_port}:{target_port}");
        return Item { option: "publish", value, key: target_port.to_string() };
    }
    let mode = if is_host { "host" } else { "ingress" };
    let key = format!("target={target_port},protocol={},mode={mode}", protocol.as_str());
    Item { option: "publish", value: format!("published={published_port},{key}"), key }
}

fn mount(mount: &Mount) -> Item {
    let kind = if mount.kind == MountKind::Bind { "type=bind," } else { "" };
    let mode = if mount.read_only { ",readonly" } else { "" };
    let value = format!("{kind}source={},target={}{mode}", mount.source, mount.target);
    Item { option: "mount", value, key: mount.target.clone() }
}

fn file(option: &'static str, FileReference { name, target, .. }: &FileReference) -> Item {
    let value =
        if name == target { name.clone() } else { format!("source={name},target={target}") };
    Item { option, value, key: name.clone() }
}

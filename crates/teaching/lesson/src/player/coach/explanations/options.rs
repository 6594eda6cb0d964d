//! Reads a service's specification as the options that a course usually teaches.

use api::{FailureAction, ServiceMode, ServiceSpec, UpdateOrder};
use api::{FileReference, Mount, MountKind, PortConfig, Protocol, PublishMode};
use lab::SwarmView;

/// One value of an option that can be given many times.
#[derive(PartialEq)]
pub(crate) struct Item {
    pub(crate) option: &'static str,
    pub(crate) value: String,
    /// What the option's `-rm` form takes.
    pub(crate) key: String,
}

/// An option with one value.
#[derive(PartialEq)]
pub(crate) struct Setting {
    pub(crate) option: &'static str,
    pub(crate) value: String,
    /// The value without the option.
    pub(crate) usual: &'static str,
}

/// The image without the digest that the client has pinned.
pub(crate) fn image(spec: &ServiceSpec) -> &str {
    spec.task.container.image.split('@').next().unwrap_or_default()
}

pub(crate) fn settings(spec: &ServiceSpec) -> Vec<Setting> {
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

pub(crate) fn bytes(count: i64) -> String {
    const MEGABYTE: i64 = 1 << 20;
    if count > 0 && count % MEGABYTE == 0 {
        format!("{}M", count / MEGABYTE)
    } else {
        count.to_string()
    }
}

/// Nanoseconds as seconds, or `NanoCPUs` as processors, to three decimal places.
pub(crate) fn billionths(count: i64) -> String {
    let thousandths = count / 1_000_000;
    let written = format!("{}.{:03}", thousandths / 1000, thousandths % 1000);
    written.trim_end_matches('0').trim_end_matches('.').to_owned()
}

pub(crate) fn items(spec: &ServiceSpec, swarm: &SwarmView) -> Vec<Item> {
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

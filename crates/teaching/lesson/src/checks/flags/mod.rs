//! Reads a service's specification as the flags that set it. The coach, recovery and the recorder
//! compare services by these.

mod table;

pub use table::{FLAGS, Flag};

use api::{FileReference, Mount, MountKind, PortConfig, Protocol, PublishMode};
use api::{ServiceMode, ServiceSpec};
use lab::SwarmView;

const BILLION: u64 = 1_000_000_000;
const MEGABYTE: u64 = 1 << 20;

/// How a flag's value is stored in the specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// As it is typed.
    Plain,
    /// `true` or `false`. The flag takes no separate word.
    Switch,
    /// A duration.
    Nanoseconds,
    /// An amount of memory.
    Bytes,
    /// Billionths of a processor.
    NanoCpus,
}

impl Unit {
    /// A stored value as a flag takes it.
    #[must_use]
    pub fn typed(self, stored: &str) -> String {
        let Ok(number) = stored.parse::<u64>() else { return stored.to_owned() };
        match self {
            Self::Nanoseconds if number.is_multiple_of(BILLION) => format!("{}s", number / BILLION),
            Self::Nanoseconds => format!("{}ms", number / 1_000_000),
            Self::Bytes if number > 0 && number.is_multiple_of(MEGABYTE) => {
                format!("{}M", number / MEGABYTE)
            }
            Self::NanoCpus => {
                let exact = format!("{}.{:09}", number / BILLION, number % BILLION);
                exact.trim_end_matches('0').trim_end_matches('.').to_owned()
            }
            Self::Plain | Self::Switch | Self::Bytes => stored.to_owned(),
        }
    }
}

/// The value at a path of `docker inspect` as a flag takes it. A field's name decides its unit.
#[must_use]
pub fn as_typed(path: &str, stored: &str) -> String {
    let field = path.rsplit('.').next().filter(|_| path.starts_with('.'));
    let flag = FLAGS.iter().find(|flag| flag.path.rsplit('.').next() == field);
    flag.map_or(Unit::Plain, |flag| flag.unit).typed(stored)
}

pub(crate) fn named(option: &str) -> Option<&'static Flag> {
    FLAGS.iter().find(|flag| flag.name == option)
}

pub(crate) fn is_switch(option: &str) -> bool {
    named(option).is_some_and(|flag| flag.unit == Unit::Switch)
}

/// An option's name in a Compose file.
pub(crate) fn compose_key(option: &'static str) -> &'static str {
    let other = table::OTHER_KEYS.iter().find(|(name, _)| *name == option).map(|(_, key)| *key);
    named(option).map(|flag| flag.key).or(other).unwrap_or(option)
}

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
    /// The service has this value without the option too.
    pub(crate) is_usual: bool,
}

/// The image without the digest that the client has pinned.
pub(crate) fn image(spec: &ServiceSpec) -> &str {
    spec.task.container.image.split('@').next().unwrap_or_default()
}

pub(crate) const fn mode(spec: &ServiceSpec) -> &'static str {
    match spec.mode {
        ServiceMode::Replicated { .. } => "replicated",
        ServiceMode::Global => "global",
        ServiceMode::ReplicatedJob { .. } => "replicated-job",
        ServiceMode::GlobalJob => "global-job",
    }
}

pub(crate) fn settings(spec: &ServiceSpec) -> Vec<Setting> {
    let mut all = Vec::new();
    if let ServiceMode::Replicated { replicas } = spec.mode {
        all.push(Setting {
            option: "replicas",
            value: replicas.to_string(),
            is_usual: replicas == 1,
        });
    }
    // The first word of a test only says whether a shell runs the others.
    let test = spec.task.container.healthcheck.as_ref().and_then(|check| check.test.get(1..));
    let command = test.unwrap_or_default().join(" ");
    all.push(Setting { option: "health-cmd", is_usual: command.is_empty(), value: command });
    for flag in &FLAGS {
        let stored = (flag.read)(spec).unwrap_or_else(|| flag.usual.to_owned());
        all.push(Setting {
            option: flag.name,
            value: flag.unit.typed(&stored),
            is_usual: stored == flag.usual,
        });
    }
    all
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
    for label in &spec.task.placement.preferences {
        let value = format!("spread={label}");
        items.push(Item { option: "placement-pref", key: value.clone(), value });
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

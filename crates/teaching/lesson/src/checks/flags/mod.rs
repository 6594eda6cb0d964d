//! Reads a service's specification as the flags that set it.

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

/// A flag without its hyphens and its value, or else a column and its value.
#[derive(Clone, Debug, Eq)]
pub struct Setting {
    /// Such as `replicas`, `env` or `state`.
    pub option: &'static str,
    /// As it is typed.
    pub value: String,
    /// What the `-rm` form takes, for an option that can be given many times.
    pub key: Option<String>,
}

impl PartialEq for Setting {
    fn eq(&self, other: &Self) -> bool {
        let without_blanks = |setting: &Self| setting.value.replace(' ', "");
        self.option == other.option
            && (self.value == other.value
                || self.option == "constraint" && without_blanks(self) == without_blanks(other))
    }
}

impl Setting {
    pub(crate) fn new(option: &'static str, value: &str) -> Self {
        Self { option, value: value.to_owned(), key: None }
    }

    fn item(option: &'static str, value: &str, key: &str) -> Self {
        Self { key: Some(key.to_owned()), ..Self::new(option, value) }
    }

    pub(crate) fn label(option: &'static str, key: &str, value: &str) -> Self {
        Self::item(option, &format!("{key}={value}"), key)
    }

    /// Leaves out the default tag, and the digest that the client has pinned.
    pub(crate) fn image(image: &str) -> Self {
        Self::new("image", image.split('@').next().unwrap_or(image).trim_end_matches(":latest"))
    }

    /// The key and the value of a label.
    #[must_use]
    pub fn as_label(&self) -> Option<(&str, &str)> {
        self.value.split_once('=').filter(|_| matches!(self.option, "label" | "label-add"))
    }
}

/// What an option with one value is set to in order to take it back.
pub(crate) fn default_value(option: &str) -> String {
    named(option).map(|flag| flag.unit.typed(flag.usual)).unwrap_or_default()
}

const fn mode(spec: &ServiceSpec) -> &'static str {
    match spec.mode {
        ServiceMode::Replicated { .. } => "replicated",
        ServiceMode::Global => "global",
        ServiceMode::ReplicatedJob { .. } => "replicated-job",
        ServiceMode::GlobalJob => "global-job",
    }
}

pub(super) fn settings(spec: &ServiceSpec, swarm: &SwarmView) -> Vec<Setting> {
    let container = &spec.task.container;
    let mut all = vec![Setting::image(&container.image), Setting::new("mode", mode(spec))];
    if let ServiceMode::Replicated { replicas } = spec.mode {
        all.push(Setting::new("replicas", &replicas.to_string()));
    }
    // The first word of a test only says whether a shell runs the others.
    let test = container.healthcheck.as_ref().and_then(|check| check.test.get(1..));
    all.push(Setting::new("health-cmd", &test.unwrap_or_default().join(" ")));
    for flag in &FLAGS {
        let stored = (flag.read)(spec).filter(|stored| stored != flag.usual);
        all.extend(stored.map(|stored| Setting::new(flag.name, &flag.unit.typed(&stored))));
    }
    all.extend(items(spec, swarm));
    all.push(Setting::new("command", &container.args.join(" ")));
    all.retain(|setting| !setting.value.is_empty());
    all
}

/// The values of the options that can be given many times.
fn items(spec: &ServiceSpec, swarm: &SwarmView) -> Vec<Setting> {
    let container = &spec.task.container;
    let mut items = Vec::from_iter(spec.endpoint.ports.iter().map(port));
    for attached in &spec.task.networks {
        let known = swarm.networks.iter().find(|own| own.id.to_string() == attached.target);
        let name = known.map_or(&attached.target, |network| &network.spec.annotations.name);
        items.push(Setting::item("network", name, name));
    }
    for rule in &spec.task.placement.constraints {
        items.push(Setting::item("constraint", rule, rule));
    }
    for label in &spec.task.placement.preferences {
        let value = format!("spread={label}");
        items.push(Setting::item("placement-pref", &value, &value));
    }
    for variable in &container.env {
        items.push(Setting::item("env", variable, variable.split('=').next().unwrap_or_default()));
    }
    let labels = spec.annotations.labels.iter();
    let typed = labels.filter(|(key, _)| !key.starts_with("com.docker.stack."));
    items.extend(typed.map(|(key, value)| Setting::label("label", key, value)));
    items.extend(container.mounts.iter().map(mount));
    items.extend(container.secrets.iter().map(|secret| file("secret", secret)));
    items.extend(container.configs.iter().map(|config| file("config", config)));
    items
}

fn port(port: &PortConfig) -> Setting {
    let PortConfig { published_port, target_port, protocol, .. } = port;
    let is_host = port.publish_mode == PublishMode::Host;
    if !is_host && *protocol == Protocol::Tcp && *published_port > 0 {
        let value = format!("{published_port}:{target_port}");
        return Setting::item("publish", &value, &target_port.to_string());
    }
    let mode = if is_host { "host" } else { "ingress" };
    let key = format!("target={target_port},protocol={},mode={mode}", protocol.as_str());
    Setting::item("publish", &format!("published={published_port},{key}"), &key)
}

fn mount(mount: &Mount) -> Setting {
    let kind = if mount.kind == MountKind::Bind { "type=bind," } else { "" };
    let mode = if mount.read_only { ",readonly" } else { "" };
    let value = format!("{kind}source={},target={}{mode}", mount.source, mount.target);
    Setting::item("mount", &value, &mount.target)
}

fn file(option: &'static str, FileReference { name, target, .. }: &FileReference) -> Setting {
    let value =
        if name == target { name.clone() } else { format!("source={name},target={target}") };
    Setting::item(option, &value, name)
}

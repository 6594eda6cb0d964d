//! The columns that a check may ask of each kind of object, and how each is read.
//!
//! A new column is a row in its kind's table. Add it to [`ONLY_IN_LAB`] unless the driver of real
//! machines fills it too. If it has only a few values, list them in the lint's `COLUMN_VALUES`.
//!
//! Each table also yields a list of names alone. The page parses a lesson before it has downloaded
//! the wasm chunk that reads the objects.

use crate::checks::condition::Kind;
use crate::checks::exposure;
use crate::checks::facts::hostname;
use api::{Availability, NodeRole, NodeState, Reachability, ServiceMode, Timestamp};
use lab::registry::ImageData;
use lab::{ContainerView, Lab, MachineView, ServiceView, SwarmView, View};
use os::files::FileTree;
use std::collections::BTreeSet;

/// Columns of every kind.
pub(crate) const COMMON: [&str; 2] = ["id", "name"];

/// The columns of a service that give its tasks as a fraction.
pub(crate) const FRACTIONS: [&str; 2] = ["replicas", "running"];

/// The columns of a service that list nodes.
pub const NODE_LISTS: [&str; 2] = ["nodes", "fits"];

/// The value of the column `nodes` for a service that runs nowhere.
pub const NO_NODES: &str = "none";

/// Columns whose name goes on behind a dot, with the kinds that have them.
const PREFIXED: [(Kind, &str); 6] = [
    (Kind::Node, "label."),
    (Kind::Service, "target."),
    (Kind::Service, "data."),
    (Kind::Container, "data."),
    (Kind::Image, "file."),
    (Kind::Machine, "open-to."),
];

/// Columns that only the lab can fill, and no driver of real machines.
const ONLY_IN_LAB: [&str; 22] = [
    "subnet",
    "encrypted",
    "attachable",
    "target.",
    "fits",
    "mount",
    "restart",
    "content",
    "code",
    "exposed",
    "built",
    "versions",
    "volume",
    "firewall",
    "open",
    "worker-token",
    "manager-token",
    "unlock-key",
    "ca",
    "data.",
    "file.",
    "open-to.",
];

/// Whether a kind has a column, or one whose name begins so.
#[must_use]
pub fn has(kind: Kind, column: &str) -> bool {
    names(kind).any(|name| name == column) || prefixes(kind).any(|it| column.starts_with(it))
}

/// The beginnings of a kind's columns whose name goes on behind a dot.
pub fn prefixes(kind: Kind) -> impl Iterator<Item = &'static str> {
    PREFIXED.iter().filter(move |(own, _)| *own == kind).map(|(_, prefix)| *prefix)
}

/// All columns of a kind, as a message lists them.
#[must_use]
pub fn listed(kind: Kind) -> Vec<String> {
    let prefixed = prefixes(kind).map(|prefix| [prefix, "…"].concat());
    names(kind).map(str::to_owned).chain(prefixed).collect()
}

/// Whether real machines cannot be asked for a column.
#[must_use]
pub(crate) fn is_only_in_lab(kind: Kind, column: &str) -> bool {
    (kind, column) == (Kind::Container, "env")
        || ONLY_IN_LAB.contains(&column.split_inclusive('.').next().unwrap_or(column))
}

/// One row a column: its name, and its value in `$thing`. `None` says that the object has no value
/// there.
macro_rules! columns {
    ($NAMES:ident, $read:ident($thing:tt: $Thing:ty) { $($column:literal => $value:expr,)* }) => {
        const $NAMES: &[&str] = &[$($column),*];

        pub(crate) fn $read($thing: $Thing, column: &str) -> Option<String> {
            match column {
                $($column => $value,)*
                _ => None,
            }
        }
    };
}

/// The columns of a kind, beside [`COMMON`], [`PREFIXED`] and the paths of `docker inspect`.
const fn own(kind: Kind) -> &'static [&'static str] {
    match kind {
        Kind::Node => NODE,
        Kind::Service => SERVICE,
        Kind::Task => TASK,
        Kind::Container => CONTAINER,
        Kind::Network => NETWORK,
        Kind::Volume => VOLUME,
        Kind::Secret => SECRET,
        Kind::Config => CONFIG,
        Kind::Stack => STACK,
        Kind::Swarm => SWARM,
        Kind::Image => IMAGE,
        Kind::File => FILE,
        Kind::Machine => MACHINE,
    }
}

/// All columns of a kind.
pub fn names(kind: Kind) -> impl Iterator<Item = &'static str> + Clone {
    COMMON.iter().chain(own(kind)).copied()
}

columns!(NODE, node(node: &api::Node) {
    "hostname" => Some(hostname(node).to_owned()),
    "status" => Some(state(node.status.state).into()),
    "availability" => Some(availability(node.spec.availability).into()),
    "role" => Some(node.spec.desired_role.as_str().to_owned()),
    "manager-status" => Some(manager_status(node).into()),
    "engine-version" => node.description.as_ref().map(|d| d.engine_version.clone()),
});

columns!(SERVICE, service((view, lab): (&ServiceView, &Lab)) {
    "mode" => Some(mode(&view.service.spec.mode).into()),
    "replicas" => Some(format!("{}/{}", view.running, view.desired)),
    "running" => Some(running(view, lab.view().swarm.as_deref()?)),
    "image" => Some(familiar(&view.service.spec.task.container.image)),
    "ports" => Some(service_ports(&view.service)),
    "update" => view.service.update_status.as_ref().map(|u| u.state.as_str().to_owned()),
    "constraint" => Some(view.service.spec.task.placement.constraints.join(",")),
    "env" => Some(view.service.spec.task.container.env.join(",")),
    "secret" => Some(file_names(&view.service.spec.task.container.secrets)),
    "config" => Some(file_names(&view.service.spec.task.container.configs)),
    "network" => Some(service_networks(&view.service, lab.view().swarm.as_deref()?)),
    "nodes" => Some(running_nodes(&view.service, lab.view().swarm.as_deref()?)),
    "fits" => Some(fitting_nodes(&view.service, lab.view().swarm.as_deref()?)),
    "mount" => Some(service_mounts(&view.service)),
    "versions" => Some(versions(&view.service, lab.view().swarm.as_deref()?).to_string()),
    "exposed" => Some(yes(exposure::is_exposed(&view.service, lab))),
});

columns!(TASK, task((task, view): (&api::Task, &View)) {
    "service" => Some(task.service_annotations.name.clone()),
    "slot" => Some(task.slot.to_string()),
    "node" => Some(hostname(view.swarm.as_deref()?.node(task.node_id?)?).to_owned()),
    "image" => Some(familiar(&task.spec.container.image)),
    "desired" => Some(task.desired_state.as_str().to_owned()),
    "current" => Some(task.status.state.as_str().to_owned()),
    "desired-state" => Some(capital(task.desired_state.as_str())),
    "current-state" => {
        let since = ago(view, task.status.timestamp).to_ascii_lowercase();
        Some(format!("{} {since}", capital(task.status.state.as_str())))
    },
    "role" => node(view.swarm.as_deref()?.node(task.node_id?)?, "role"),
    "error" => Some(task.status.err.clone()),
    "container" => task.status.container.as_ref().map(|c| c.id.to_string()),
    "networks" => Some(networks(task, view.swarm.as_deref()?)),
    "ports" => Some(docker::task_ports(task)),
});

columns!(CONTAINER, container((machine, container, lab): (&MachineView, &ContainerView, &Lab)) {
    "node" => Some(machine.name.clone()),
    "image" => Some(familiar(&container.image)),
    "state" => Some(container.status.as_str().to_owned()),
    "status" => Some(container_status(container, lab.view().now)),
    "health" => Some(if container.health.is_empty() { "none" } else { &container.health }.into()),
    "container-id" => Some(short(&container.id.to_string())),
    "names" => Some(container.name.clone()),
    "created" => Some(ago(lab.view(), container.created)),
    "networks" => Some(container.networks.join(",")),
    "ports" => Some(docker::container_ports(&container.ports)),
    "command" => Some(container.command.clone()),
    "volume" => {
        let engine = lab.at(machine.machine)?.engine();
        Some(engine.volumes_of(container.id).collect::<Vec<_>>().join(","))
    },
    "mount" => {
        let engine = lab.at(machine.machine)?.engine();
        Some(container_mounts(engine.mount_points_of(container.id)))
    },
    "env" => Some(lab.at(machine.machine)?.engine().config_of(container.id)?.env.join(",")),
    "restart" => {
        let engine = lab.at(machine.machine)?.engine();
        let policy = &engine.config_of(container.id)?.host.restart_policy;
        Some(if policy.is_empty() { "no" } else { policy }.into())
    },
});

/// A network of the swarm, or a machine's local one.
#[derive(Clone, Copy)]
pub(crate) struct Network<'a> {
    pub(crate) driver: &'a str,
    pub(crate) machine: Option<&'a MachineView>,
    pub(crate) ipam: &'a [api::IpamConfig],
    pub(crate) options: &'a api::Labels,
    pub(crate) is_attachable: bool,
}

columns!(NETWORK, network((id, network): (&str, Network<'_>)) {
    "network-id" => Some(short(id)),
    // The swarm's store leaves the default driver out.
    "driver" => Some(if network.driver.is_empty() { "overlay" } else { network.driver }.into()),
    "scope" => Some(if network.machine.is_some() { "local" } else { "swarm" }.into()),
    "node" => Some(network.machine?.name.clone()),
    "subnet" => Some(Vec::from_iter(network.ipam.iter().map(|it| it.subnet.as_str())).join(",")),
    // The overlay driver only asks whether the option is there, so `encrypted=false` encrypts.
    "encrypted" => Some(yes(network.options.contains_key("encrypted"))),
    "attachable" => Some(yes(network.is_attachable)),
});

columns!(SECRET, secret((secret, view): (&api::Secret, &View)) {
    "created" => Some(ago(view, secret.meta.created_at)),
    "updated" => Some(ago(view, secret.meta.updated_at)),
    "content" => Some(text(&secret.spec.data)),
});

columns!(CONFIG, config((config, view): (&api::Config, &View)) {
    "created" => Some(ago(view, config.meta.created_at)),
    "updated" => Some(ago(view, config.meta.updated_at)),
    "content" => Some(text(&config.spec.data)),
});

columns!(VOLUME, volume((machine, volume): (&MachineView, &api::VolumeResource)) {
    "node" => Some(machine.name.clone()),
    "volume-name" => Some(volume.name.clone()),
    "driver" => Some(volume.driver.clone()),
    "scope" => Some("local".into()),
});

columns!(STACK, stack(services: u32) {
    "services" => Some(services.to_string()),
    "orchestrator" => Some("Swarm".into()),
});

columns!(SWARM, swarm((swarm, view): (&SwarmView, &View)) {
    "leader" => {
        let leader = swarm.leader?;
        view.machines.iter().find(|m| m.machine == leader).map(|m| m.name.clone())
    },
    "quorum" => Some(if swarm.has_quorum() { "ok" } else { "lost" }.into()),
    "managers" => Some(swarm.members.to_string()),
    "reachable" => Some(swarm.alive.to_string()),
    "nodes" => Some(swarm.nodes.len().to_string()),
    "worker-token" => Some(swarm.cluster.as_ref()?.worker_token.clone()),
    "manager-token" => Some(swarm.cluster.as_ref()?.manager_token.clone()),
    "unlock-key" => Some(swarm.cluster.as_ref()?.unlock_key.clone().unwrap_or_default()),
    "ca" => Some(swarm.cluster.as_ref()?.ca_root.digest.to_string()),
});

columns!(IMAGE, image((machine, name, data, size): (&MachineView, &str, &ImageData, u64)) {
    "image-id" => Some(short(&data.id.to_string())),
    "size" => Some(docker::human_size(size)),
    "built" => Some(yes(data.committed.as_ref().is_some_and(|how| how.is_built))),
    "node" => Some(machine.name.clone()),
    "repository" => name.rsplit_once(':').map(|(repository, _)| repository.to_owned()),
    "tag" => name.rsplit_once(':').map(|(_, tag)| tag.to_owned()),
});

columns!(FILE, file((machine, files, path, view): (&MachineView, &FileTree, &str, &View)) {
    "node" => Some(machine.name.clone()),
    "path" => Some(path.to_owned()),
    "content" => Some(text(&files.read(path).ok()?)),
    "code" => Some(without_comments(&text(&files.read(path).ok()?))),
    "exposed" => {
        Some(yes(exposure::holds_secret(&text(&files.read(path).ok()?), view.swarm.as_deref()?)))
    },
});

columns!(MACHINE, machine((machine, lab): (&MachineView, &Lab)) {
    "power" => Some(if machine.powered { "on" } else { "off" }.into()),
    "cable" => Some(if machine.link.plugged { "in" } else { "cut" }.into()),
    "closed" => Some(closed_ports(&machine.closed)),
    "open" => Some(open_ports(lab, machine)),
    "firewall" => {
        let is_on = lab.ufw(machine.machine).is_some_and(|ufw| ufw.is_active);
        Some(if is_on { "on" } else { "off" }.into())
    },
    "docker" => Some(if machine.daemon { "running" } else { "stopped" }.into()),
    "swarm" => Some(machine.swarm.as_str().to_owned()),
    "role" => machine.role.map(|role: NodeRole| role.as_str().to_owned()),
});

/// The value of the column `closed` for these ports.
#[must_use]
pub fn closed_ports<'p>(ports: impl IntoIterator<Item = &'p u16>) -> String {
    let ports: Vec<String> = ports.into_iter().map(u16::to_string).collect();
    if ports.is_empty() { "none".into() } else { ports.join(",") }
}

/// The column `open`: the ports that anybody on the internet reaches.
fn open_ports(lab: &Lab, machine: &MachineView) -> String {
    let own = lab.own_ports(machine.machine).into_iter().map(|it| it.port);
    let hosted =
        lab.at(machine.machine).into_iter().flat_map(|it| it.engine().host_network_ports());
    let all =
        own.chain(hosted).chain(lab::SWARM_PORTS).chain(machine.ports.iter().map(|it| it.port));
    let is_open = |port: &u16| {
        let protocols = [api::Protocol::Tcp, api::Protocol::Udp];
        protocols.into_iter().any(|it| lab.is_open(None, machine.machine, *port, it))
    };
    closed_ports(&all.filter(is_open).collect::<BTreeSet<_>>())
}

/// The column `open-to.PORT[/udp]`: the other machines that reach that port, and `outside` if
/// anybody on the internet does.
pub(crate) fn open_to(lab: &Lab, to: &MachineView, port: &str) -> Option<String> {
    let (port, protocol) = match port.split_once('/') {
        None => (port, api::Protocol::Tcp),
        Some((port, "tcp")) => (port, api::Protocol::Tcp),
        Some((port, "udp")) => (port, api::Protocol::Udp),
        Some(_) => return None,
    };
    let port = port.parse().ok()?;
    let others = lab.machines().filter(|it| it.0 != to.machine).map(|it| (Some(it.0), it.1));
    let senders = others.chain([(None, "outside")]);
    let let_in = senders.filter(|(from, _)| lab.is_open(*from, to.machine, port, protocol));
    Some(let_in.map(|(_, name)| name).collect::<Vec<_>>().join(","))
}

/// The column `target.NAME`: the path at which a service's tasks find a config or a secret.
pub(crate) fn target(service: &api::Service, name: &str) -> Option<String> {
    let container = &service.spec.task.container;
    let configs = container.configs.iter().map(|file| ("/", file));
    let secrets = container.secrets.iter().map(|file| ("/run/secrets", file));
    let (folder, file) = configs.chain(secrets).find(|(_, file)| file.name == name)?;
    Some(os::absolute(folder, &file.target))
}

pub(crate) fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).trim_end().to_owned()
}

fn yes(is_so: bool) -> String {
    if is_so { "yes" } else { "no" }.into()
}

/// A text without its `#` comments and its empty lines.
fn without_comments(text: &str) -> String {
    let lines = text.lines().map(|line| lesson_text::lines::strip_comment(line).trim_end());
    lines.filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
}

/// Like `replicas`, without the tasks that Docker goes on counting on a node that is down.
fn running(view: &ServiceView, swarm: &SwarmView) -> String {
    let stranded = swarm.tasks.iter().filter(|task| {
        task.service_id == Some(view.service.id)
            && task.status.state == api::TaskState::Running
            && task
                .node_id
                .and_then(|id| swarm.node(id))
                .is_some_and(|node| node.status.state == NodeState::Down)
    });
    format!("{}/{}", view.running.saturating_sub(stranded.count() as u64), view.desired)
}

/// How many images answer for a service. A task that is being stopped gets no more requests.
fn versions(service: &api::Service, swarm: &SwarmView) -> usize {
    let answers = |task: &&support::Rc<api::Task>| {
        let running = api::TaskState::Running;
        task.service_id == Some(service.id)
            && [task.desired_state, task.status.state] == [running; 2]
    };
    let images = swarm.tasks.iter().filter(answers).map(|task| &task.spec.container.image);
    images.collect::<BTreeSet<_>>().len()
}

fn short(id: &str) -> String {
    id.chars().take(12).collect()
}

fn ago(view: &View, then: Timestamp) -> String {
    docker::age(view.now, then) + " ago"
}

fn container_status(container: &ContainerView, now: Timestamp) -> String {
    let health = api::Health { status: container.health.clone(), ..api::Health::default() };
    let state = api::ContainerState {
        status: container.status,
        exit_code: container.exit_code,
        started_at: container.started,
        finished_at: container.finished,
        health: Some(health).filter(|health| !health.status.is_empty()),
        ..api::ContainerState::default()
    };
    docker::container_status(&state, now)
}

/// The value of the column `nodes` for these hostnames.
pub fn node_list<'n>(hostnames: impl IntoIterator<Item = &'n str>) -> String {
    let names = Vec::from_iter(BTreeSet::from_iter(hostnames));
    if names.is_empty() { NO_NODES.into() } else { names.join(",") }
}

/// The last known state of a task on a node that is down does not count.
fn running_nodes(service: &api::Service, swarm: &SwarmView) -> String {
    let tasks = swarm.tasks.iter().filter(|task| {
        task.service_id == Some(service.id) && task.status.state == api::TaskState::Running
    });
    let nodes = tasks.filter_map(|task| swarm.node(task.node_id?));
    node_list(nodes.filter(|node| node.status.state != NodeState::Down).map(hostname))
}

/// The nodes that a service's constraints admit, whether or not they take tasks now.
fn fitting_nodes(service: &api::Service, swarm: &SwarmView) -> String {
    let placement = &service.spec.task.placement;
    let nodes = swarm.nodes.iter().filter(|node| lab::node_matches(placement, node));
    let names = BTreeSet::from_iter(nodes.map(|node| hostname(node)));
    Vec::from_iter(names).join(",")
}

/// A mount as `-v` writes it.
fn mount(source: &str, target: &str, is_read_only: bool) -> String {
    let [source, target] = [source, target].map(|path| path.trim_end_matches('/'));
    format!("{source}:{target}{}", if is_read_only { ":ro" } else { "" })
}

fn service_mounts(service: &api::Service) -> String {
    let mounts = service.spec.task.container.mounts.iter();
    mounts.map(|own| mount(&own.source, &own.target, own.read_only)).collect::<Vec<_>>().join(",")
}

fn container_mounts(mounts: &[api::MountPoint]) -> String {
    let written = mounts.iter().map(|own| {
        mount(if own.name.is_empty() { &own.source } else { &own.name }, &own.destination, !own.rw)
    });
    written.collect::<Vec<_>>().join(",")
}

fn file_names(files: &[api::FileReference]) -> String {
    files.iter().map(|file| file.name.as_str()).collect::<Vec<_>>().join(",")
}

fn service_networks(service: &api::Service, swarm: &SwarmView) -> String {
    let names = service.spec.task.networks.iter().map(|wanted| {
        let known = swarm.networks.iter().find(|n| n.id.to_string() == wanted.target);
        known.map_or(wanted.target.as_str(), |n| &n.spec.annotations.name)
    });
    names.collect::<Vec<_>>().join(",")
}

const fn state(state: NodeState) -> &'static str {
    match state {
        NodeState::Unknown => "Unknown",
        NodeState::Down => "Down",
        NodeState::Ready => "Ready",
        NodeState::Disconnected => "Disconnected",
    }
}

const fn availability(availability: Availability) -> &'static str {
    match availability {
        Availability::Active => "Active",
        Availability::Pause => "Pause",
        Availability::Drain => "Drain",
    }
}

const fn manager_status(node: &api::Node) -> &'static str {
    match &node.manager_status {
        None => "",
        Some(status) if status.leader => "Leader",
        Some(status) => match status.reachability {
            Reachability::Unknown => "Unknown",
            Reachability::Unreachable => "Unreachable",
            Reachability::Reachable => "Reachable",
        },
    }
}

const fn mode(mode: &ServiceMode) -> &'static str {
    match mode {
        ServiceMode::Replicated { .. } => "replicated",
        ServiceMode::Global => "global",
        ServiceMode::ReplicatedJob { .. } => "replicated job",
        ServiceMode::GlobalJob => "global job",
    }
}

/// `name:tag` of a pinned image, as the client's tables show it.
fn familiar(image: &str) -> String {
    image.split('@').next().unwrap_or(image).to_owned()
}

fn networks(task: &api::Task, swarm: &SwarmView) -> String {
    let find = |id| swarm.networks.iter().find(|network| network.id == id);
    let attached = task.networks.iter().filter_map(|attachment| find(attachment.network));
    attached.map(|n| n.spec.annotations.name.as_str()).collect::<Vec<_>>().join(",")
}

/// Ingress ports by protocol and published number. Ranges stay apart, unlike in `docker service
/// ls`, so that a check of one port does not depend on its neighbours.
fn service_ports(service: &api::Service) -> String {
    let mut list: Vec<_> = service
        .endpoint
        .iter()
        .flat_map(|endpoint| &endpoint.ports)
        .filter(|port| port.publish_mode == api::PublishMode::Ingress)
        .map(|port| (port.protocol, port.published_port, port.target_port))
        .collect();
    list.sort_unstable();
    let show = |(protocol, from, to): &(api::Protocol, u16, u16)| {
        format!("*:{from}->{to}/{}", protocol.as_str())
    };
    list.iter().map(show).collect::<Vec<_>>().join(", ")
}

/// The text with a capital at its beginning, as Docker's tables write states.
pub(crate) fn capital(text: &str) -> String {
    let mut rest = text.chars();
    rest.next().map(|first| first.to_uppercase().chain(rest).collect()).unwrap_or_default()
}

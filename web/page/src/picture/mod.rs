//! What the map shows, made from what the lab lets one see: pure, no coordinates, no drawing.
//!
//! Colour is a service's (`hue`), outline and shape a machine's, border and hatch a task's state.
//!
//! **Invariant:** a machine keeps its place whatever happens to it; a service its hue.

pub(crate) mod diagnosis;
mod lanes;
pub(crate) mod pointed;
#[cfg(test)]
pub(crate) mod scene;
mod shelves;
mod slots;
pub(crate) mod versions;
mod watched;

pub(crate) use lanes::{Address, Lane, LaneKind};
pub(crate) use shelves::{Shelf, ShelfKind};

use api::{
    Availability, ContainerId, LocalNodeState, NodeId, NodeRole, NodeState, PublishMode, ServiceId,
    TaskId, TaskState,
};
use diagnosis::is_troubled;
use lab::tracing::Party;
use lab::{Machine, MachineView, SwarmView, View};
use lesson::Show;
use litemap::LiteMap;
use versions::Version;
use wire::managers::Seat;
use wire::tasks::{Shape, shape};
use wire::{Election, Picked, Refusals};

/// Colours for services and for machines; they repeat after these.
const HUES: u8 = 6;

/// Services and their hues (1…6), kept while a service lives.
pub(crate) type Hues = LiteMap<ServiceId, u8>;

/// Everything on the map.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Picture {
    /// In the lab's order.
    pub(crate) cards: Vec<Card>,
    /// By name.
    pub(crate) services: Vec<ServiceRow>,
    /// Tasks without a node.
    pub(crate) waiting: Vec<TaskBox>,
    /// There is a swarm.
    pub(crate) swarm: bool,
    /// `ingress`, and the networks to which something is attached.
    pub(crate) lanes: Vec<Lane>,
    /// Some service has a virtual address, so the nodes' balancers have work.
    pub(crate) balances: bool,
    /// Unused networks, secrets, configs and volumes, and the managers' errors about the cluster.
    pub(crate) shelves: Vec<Shelf>,
    /// Lines of labels below the head of each card.
    pub(crate) label_lines: u32,
    /// The lesson wants the line about Raft.
    pub(crate) raft: bool,
    /// The managers' parts in Raft, while those are worth a look.
    pub(crate) seats: Vec<Seat>,
    pub(crate) election: Option<Election>,
    pub(crate) refusals: Option<Refusals>,
    /// Customers keep calling.
    pub(crate) has_traffic: bool,
}

/// One machine.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Card {
    /// Its place in the lab's order.
    pub(crate) number: u32,
    pub(crate) name: String,
    pub(crate) ip: String,
    /// 1…6.
    pub(crate) hue: u8,
    pub(crate) standing: Standing,
    /// The machine itself is on and moves.
    pub(crate) powered: bool,
    pub(crate) frozen: bool,
    pub(crate) daemon: bool,
    pub(crate) plugged: bool,
    pub(crate) slow_ms: u64,
    /// Which side of a split network; 0: not split.
    pub(crate) part: u32,
    pub(crate) disk_full: bool,
    pub(crate) closed: Vec<u16>,
    pub(crate) availability: Option<Availability>,
    /// The node's state as the managers believe it.
    pub(crate) status: Option<NodeState>,
    pub(crate) node: Option<NodeId>,
    pub(crate) tasks: Vec<TaskBox>,
    /// Containers that no task on the map stands for.
    pub(crate) containers: Vec<ContainerBox>,
    /// Ports that answer on it, ascending.
    pub(crate) ports: Vec<u16>,
    /// The ports among those that lead into the routing mesh.
    pub(crate) mesh: Vec<u16>,
    /// The addresses of the node's own balancer.
    pub(crate) balancer: Vec<Address>,
    /// The node's labels, as `key=value`.
    pub(crate) labels: Vec<String>,
}

/// A machine's place in the swarm.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Standing {
    #[default]
    None,
    Locked,
    Worker,
    Manager,
    Leader,
}

/// A task in its slot, and those that ended before it there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TaskBox {
    pub(crate) id: TaskId,
    /// Its service's; 6 without one.
    pub(crate) hue: u8,
    /// `web.2`; for a global service just `web`.
    pub(crate) name: String,
    /// `.2`, or the name of a global service.
    pub(crate) short: String,
    /// Without the name of its stack, which all the stack's tasks have.
    pub(crate) inner: String,
    pub(crate) state: TaskState,
    /// The managers have it as Running, and its container does not run.
    pub(crate) gone: bool,
    /// Where it is to end up.
    pub(crate) desired: TaskState,
    /// Why it waits or failed.
    pub(crate) error: String,
    /// States of those behind it, newest first.
    pub(crate) behind: Vec<TaskState>,
    pub(crate) service: String,
    pub(crate) slot: u64,
    pub(crate) image: String,
    /// It is absent while its service has had only one image, unless the lesson asks for it.
    pub(crate) version: Option<Version>,
    /// The task on the map whose place it is taking.
    pub(crate) follows: Option<TaskId>,
    /// It starts, stops, or has just done so in another's place.
    pub(crate) is_changing: bool,
    /// The step is about another service.
    pub(crate) is_faded: bool,
    pub(crate) container: Option<ContainerId>,
    /// An ended task has none.
    pub(crate) addresses: Vec<Address>,
}

/// A container outside the swarm.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ContainerBox {
    pub(crate) id: Option<ContainerId>,
    pub(crate) name: String,
    pub(crate) image: String,
    pub(crate) running: bool,
    pub(crate) state: &'static str,
    /// The machine's port that leads to it.
    pub(crate) port: Option<u16>,
    /// The names of its networks, while it runs.
    pub(crate) networks: Vec<String>,
}

/// A service.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ServiceRow {
    pub(crate) id: ServiceId,
    pub(crate) name: String,
    pub(crate) hue: u8,
    pub(crate) image: String,
    /// The images that its tasks have had, the oldest first.
    pub(crate) images: Vec<String>,
    /// Containers that run.
    pub(crate) running: u64,
    /// The managers' count, as in `docker service ls`.
    pub(crate) counted: u64,
    pub(crate) desired: u64,
    /// Address on `ingress` without its mask, if it publishes there.
    pub(crate) vip: Option<String>,
    /// (published, target, protocol) through the mesh.
    pub(crate) ports: Vec<(u16, u16, &'static str)>,
    /// `updating`, `paused`…; empty if there is nothing to tell.
    pub(crate) update: &'static str,
    /// It needs attention.
    pub(crate) troubled: bool,
}

impl Card {
    pub(crate) const fn machine(&self) -> Machine {
        Machine(self.number)
    }

    /// The place of a request's task or container, among the tasks and then the containers.
    pub(crate) fn position(&self, party: &Party) -> Option<usize> {
        let is_it = |own: &ContainerBox| match party.container {
            Some(_) => own.id == party.container,
            None => party.machine == self.machine() && own.name == party.name,
        };
        let container = self.containers.iter().position(is_it).map(|at| self.tasks.len() + at);
        container.or_else(|| self.tasks.iter().position(|task| Some(task.id) == party.task))
    }

    /// Whether the task or container at that place runs.
    pub(crate) fn runs(&self, position: usize) -> bool {
        let tasks = self.tasks.iter().map(|task| task.shape() == Shape::Running);
        tasks.chain(self.containers.iter().map(|own| own.running)).nth(position) == Some(true)
    }
}

impl TaskBox {
    /// How it is drawn: what runs is filled, not what managers believe to run.
    pub(crate) const fn shape(&self) -> Shape {
        if self.gone {
            Shape::Gone
        } else if self.leaves() {
            Shape::Starting
        } else {
            shape(self.state)
        }
    }

    /// It has failed, or takes the place of one that has and does not run yet.
    pub(crate) fn is_faulty(&self) -> bool {
        let follows = self.behind.first().is_some_and(|state| shape(*state) == Shape::Failed);
        self.is_ghost()
            || self.shape() == Shape::Failed
            || follows && self.state < TaskState::Running
    }

    /// The managers count on a container that is gone.
    pub(crate) const fn is_ghost(&self) -> bool {
        self.gone && !self.leaves()
    }

    /// It runs, and is to stop.
    pub(crate) const fn leaves(&self) -> bool {
        matches!(self.state, TaskState::Running)
            && matches!(self.desired, TaskState::Shutdown | TaskState::Remove)
    }
}

/// A state as `docker service ps` writes it.
pub(crate) const fn word(state: TaskState) -> &'static str {
    match state {
        TaskState::New => "New",
        TaskState::Pending => "Pending",
        TaskState::Assigned => "Assigned",
        TaskState::Accepted => "Accepted",
        TaskState::Preparing => "Preparing",
        TaskState::Ready => "Ready",
        TaskState::Starting => "Starting",
        TaskState::Running => "Running",
        TaskState::Complete => "Complete",
        TaskState::Shutdown => "Shutdown",
        TaskState::Failed => "Failed",
        TaskState::Rejected => "Rejected",
        TaskState::Remove => "Remove",
        TaskState::Orphaned => "Orphaned",
    }
}

/// Hues for the services of a view: those that have one keep it, new ones get the least used.
pub(crate) fn hues(old: &Hues, view: &View) -> Hues {
    let Some(swarm) = &view.swarm else { return Hues::new() };
    let mut services: Vec<_> = swarm.services.iter().map(|s| &s.service).collect();
    services.sort_by_key(|s| (s.meta.created_at, s.id));
    let mut hues: Hues =
        services.iter().filter_map(|s| old.get(&s.id).map(|hue| (s.id, *hue))).collect();
    for service in services {
        if !hues.contains_key(&service.id) {
            let used = |hue: u8| hues.values().filter(|h| **h == hue).count();
            let hue = (1..=HUES).min_by_key(|hue| used(*hue)).unwrap_or(1);
            hues.insert(service.id, hue);
        }
    }
    hues
}

impl Picture {
    /// The picture of a view, with the parts that a lesson asks for.
    pub(crate) fn of(view: &View, hues: &Hues, asked: &[Show]) -> Self {
        let swarm = view.swarm.as_deref();
        let mut picture = Self {
            cards: view.machines.iter().zip(0..).map(|(m, k)| card(m, k, swarm)).collect(),
            swarm: swarm.is_some(),
            raft: asked.contains(&Show::Raft),
            ..Self::default()
        };
        count_sides(&mut picture.cards);
        if let Some(swarm) = swarm {
            picture.services = services(swarm, hues);
            let mut endpoints = swarm.services.iter().flat_map(|view| &view.service.endpoint);
            picture.balances = endpoints.any(|endpoint| !endpoint.virtual_ips.is_empty());
            picture.take_tasks(view, swarm, hues, asked.contains(&Show::Versions));
        }
        for (card, machine) in picture.cards.iter_mut().zip(&view.machines) {
            card.containers = containers(machine, &card.tasks);
        }
        picture.label_lines = match picture.cards.iter().map(|card| card.labels.len()).max() {
            None | Some(0) => u32::from(asked.contains(&Show::Labels)),
            Some(1) => 1,
            Some(_) => 2,
        };
        picture.lanes = lanes::of(&picture, swarm);
        picture.shelves = shelves::of(&picture, view, asked);
        picture
    }

    /// The same picture with a shelf of images for each machine that has some.
    pub(crate) fn with_images(mut self, images: &[Vec<String>]) -> Self {
        let own = self.cards.iter().zip(images).filter(|(_, tags)| !tags.is_empty());
        self.shelves.splice(..0, own.map(|(card, tags)| shelves::of_images(card, tags)));
        self
    }

    /// Whether a thing is on the map.
    pub(crate) fn has(&self, thing: &Picked) -> bool {
        match thing {
            Picked::Machine(name) => self.cards.iter().any(|card| card.name == *name),
            Picked::Service(name) => self.services.iter().any(|service| service.name == *name),
            Picked::Task(id) => self.task(*id).is_some(),
        }
    }

    /// Adds a container that a request has met, and that no longer exists.
    pub(crate) fn add_gone(&mut self, party: &Party) {
        let Some(card) = self.cards.get_mut(party.machine.0 as usize) else { return };
        let (id, name) = (party.container, party.name.clone());
        card.containers.push(ContainerBox { id, name, state: "exited", ..ContainerBox::default() });
    }

    /// The card of a machine.
    pub(crate) fn card(&self, machine: Machine) -> Option<&Card> {
        self.cards.get(machine.0 as usize)
    }

    /// Finds a task's box, with the machine it is on.
    pub(crate) fn task(&self, id: TaskId) -> Option<(Option<&Card>, &TaskBox)> {
        let on_cards = self.cards.iter().flat_map(|c| c.tasks.iter().map(move |t| (Some(c), t)));
        on_cards.chain(self.waiting.iter().map(|t| (None, t))).find(|(_, t)| t.id == id)
    }

    /// The ports of the mesh and those of one machine, ascending, without repeats.
    pub(crate) fn ports(&self, machine: &str) -> Vec<u16> {
        let published = self.services.iter().flat_map(|s| s.ports.iter().map(|p| p.0));
        let own = self.cards.iter().filter(|card| card.name == machine);
        let mut ports: Vec<u16> =
            own.flat_map(|c| c.ports.iter().copied()).chain(published).collect();
        ports.sort_unstable();
        ports.dedup();
        ports
    }
}

/// Whether a container's processes exist.
fn lives(machine: &MachineView, container: &lab::ContainerView) -> bool {
    use api::ContainerStatusWord::{Paused, Running};
    machine.powered && matches!(container.status, Running | Paused)
}

/// The parts of a split network become sides 1, 2….
fn count_sides(cards: &mut [Card]) {
    let mut parts: Vec<u32> = cards.iter().map(|c| c.part).filter(|part| *part > 0).collect();
    parts.sort_unstable();
    parts.dedup();
    for card in cards {
        let side = parts.iter().position(|part| *part == card.part);
        card.part = side.map_or(0, |k| u32::try_from(k + 1).unwrap_or(0));
    }
}

fn card(machine: &MachineView, k: u8, swarm: Option<&SwarmView>) -> Card {
    let node = machine.node_id.and_then(|id| swarm.and_then(|s| s.node(id)));
    // For some seconds, a leader that is cut off still believes that it leads.
    let leads = machine.leads && machine.powered && machine.daemon;
    let standing = match (machine.swarm, machine.role) {
        (LocalNodeState::Locked, _) => Standing::Locked,
        (_, None) => Standing::None,
        (_, Some(NodeRole::Manager)) if leads => Standing::Leader,
        (_, Some(NodeRole::Manager)) => Standing::Manager,
        (_, Some(NodeRole::Worker)) => Standing::Worker,
    };
    let mut ports: Vec<u16> = machine.ports.iter().map(|p| p.port).collect();
    ports.sort_unstable();
    ports.dedup();
    let labels = node.into_iter().flat_map(|node| &node.spec.annotations.labels);
    let attached = swarm.zip(node.filter(|_| machine.powered));
    Card {
        number: machine.machine.0,
        balancer: attached
            .map(|(swarm, node)| lanes::addresses(swarm, &node.attachments))
            .unwrap_or_default(),
        name: machine.name.clone(),
        ip: machine.ip.clone(),
        hue: k % HUES + 1,
        standing,
        powered: machine.powered,
        frozen: machine.frozen,
        daemon: machine.daemon,
        plugged: machine.link.plugged,
        slow_ms: machine.link.slow_ms,
        part: machine.link.part,
        disk_full: machine.disk_full,
        closed: machine.closed.clone(),
        availability: node.map(|n| n.spec.availability),
        status: node.map(|n| n.status.state),
        node: machine.node_id,
        tasks: Vec::new(),
        containers: Vec::new(),
        ports,
        mesh: machine.ports.iter().filter(|p| p.service.is_some()).map(|p| p.port).collect(),
        labels: labels.map(|(key, value)| [key, "=", value].concat()).collect(),
    }
}

/// A machine's own containers, and those of tasks that the managers have written off.
fn containers(machine: &MachineView, tasks: &[TaskBox]) -> Vec<ContainerBox> {
    let drawn = |id| tasks.iter().any(|task| task.id == id && task.state <= TaskState::Running);
    let all = machine.containers.iter();
    all.filter(|c| c.task.is_none_or(|id| lives(machine, c) && !drawn(id)))
        .map(|c| ContainerBox {
            id: Some(c.id),
            name: c.name.trim_start_matches('/').to_owned(),
            image: c.image.clone(),
            running: lives(machine, c),
            state: c.status.as_str(),
            networks: if lives(machine, c) { c.networks.clone() } else { Vec::new() },
            port: machine.ports.iter().find(|p| p.container == Some(c.id)).map(|p| p.port),
        })
        .collect()
}

fn services(swarm: &SwarmView, hues: &Hues) -> Vec<ServiceRow> {
    let ingress = swarm.networks.iter().find(|n| n.spec.ingress).map(|n| n.id);
    let row = |view: &lab::ServiceView| {
        let service = &view.service;
        let endpoint = service.endpoint.as_ref();
        let vip = endpoint.and_then(|e| e.virtual_ips.iter().find(|v| Some(v.network) == ingress));
        let ports = endpoint.map(|e| e.ports.as_slice()).unwrap_or_default();
        let mesh = ports.iter().filter(|p| p.publish_mode == PublishMode::Ingress);
        ServiceRow {
            id: service.id,
            name: service.spec.annotations.name.clone(),
            hue: hues.get(&service.id).copied().unwrap_or(HUES),
            image: plain_image(&service.spec.task.container.image),
            images: versions::images_of(swarm, view),
            running: 0,
            counted: view.running,
            desired: view.desired,
            vip: vip.map(|v| v.addr.split('/').next().unwrap_or_default().to_owned()),
            ports: mesh.map(|p| (p.published_port, p.target_port, p.protocol.as_str())).collect(),
            update: service.update_status.as_ref().map_or("", |u| u.state.as_str()),
            troubled: is_troubled(swarm, view),
        }
    };
    swarm.services.iter().map(row).collect()
}

/// An image's name without the digest that the client pinned to it.
fn plain_image(image: &str) -> String {
    image.split('@').next().unwrap_or_default().to_owned()
}

/// A name of at most `room` characters: cut in the middle, so that the number at its end stays.
pub(crate) fn squeeze(name: &str, room: usize) -> String {
    let chars: Vec<char> = name.chars().collect();
    if chars.len() <= room || room < 4 {
        return name.to_owned();
    }
    let tail = (room - 1) / 2;
    let head = room - 1 - tail;
    let start: String = chars.iter().take(head).collect();
    let end: String = chars.iter().skip(chars.len() - tail).collect();
    format!("{start}…{end}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_name_keeps_its_number() {
        assert_eq!(squeeze("amazing_panini.12", 12), "amazin…ni.12");
        assert_eq!(squeeze("web.1", 12), "web.1");
    }

    #[test]
    fn every_state_of_a_running_life_has_its_own_shape() {
        assert_eq!(shape(TaskState::Running), Shape::Running);
        assert_ne!(shape(TaskState::Preparing), shape(TaskState::Pending));
        assert_ne!(shape(TaskState::Failed), shape(TaskState::Complete));
    }
}

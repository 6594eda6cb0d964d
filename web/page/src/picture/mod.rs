//! What the map shows, made from what the lab lets one see: pure, no coordinates, no drawing.
//!
//! **Invariant:** a machine keeps its place whatever happens to it, and a service its hue.

pub(crate) mod diagnosis;
mod lanes;
mod machine;
mod names;
pub(crate) mod pointed;
#[cfg(test)]
pub(crate) mod scene;
mod shelves;
mod slots;
mod unit;
pub(crate) mod versions;
mod volume;
mod watched;

pub(crate) use lanes::{Address, Lane, Scope};
pub(crate) use machine::{Card, Port, Standing, sign_of};
pub(crate) use names::{shorten, squeeze};
pub(crate) use shelves::{Shelf, ShelfKind};
pub(crate) use unit::{Belief, Look, TaskFacts, Tier, Unit};
pub(crate) use volume::Volume;

use api::{NodeState, Protocol, PublishMode, ServiceId, TaskId, TaskState, Timestamp};
use diagnosis::is_troubled;
use lab::request_trace::Party;
use lab::{Machine, SwarmView, View};
use lesson::Show;
use litemap::LiteMap;
use rehearsal::diagnosis::task::lacks_address;
use web_common::managers::Seat;
use wire::{Election, Refusals, Survey};

/// The colours for services. Any further service is grey, so that a colour means one service.
const HUES: u8 = 8;

/// Services and their hues (1…8), kept while a service lives.
pub(crate) type Hues = LiteMap<ServiceId, u8>;

/// Everything on the map.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Picture {
    /// In the lab's order.
    pub(crate) cards: Vec<Card>,
    /// By name.
    pub(crate) services: Vec<ServiceRow>,
    /// Tasks without a node.
    pub(crate) waiting: Vec<Unit>,
    /// There is a swarm.
    pub(crate) swarm: bool,
    pub(crate) has_several_swarms: bool,
    /// The swarm of the lab's view. Only it has logs, decisions and elections to show.
    pub(crate) main_swarm: Option<usize>,
    pub(crate) lanes: Vec<Lane>,
    pub(crate) shelves: Vec<Shelf>,
    /// The lesson is about the nodes' labels.
    pub(crate) asks_labels: bool,
    /// The lesson wants the line about Raft.
    pub(crate) raft: bool,
    /// The managers' parts in Raft, while those are worth a look.
    pub(crate) seats: Vec<Seat>,
    pub(crate) election: Option<Election>,
    pub(crate) refusals: Option<Refusals>,
    /// Customers keep calling.
    pub(crate) has_traffic: bool,
}

/// A service.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ServiceRow {
    pub(crate) swarm: usize,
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
    pub(crate) ports: Vec<(u16, u16, Protocol)>,
    /// `updating`, `paused`…; empty if there is nothing to tell.
    pub(crate) update: &'static str,
    /// It needs attention.
    pub(crate) troubled: bool,
    /// One of its networks has no address left for a task.
    pub(crate) lacks_address: bool,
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

/// Hues for the services of all swarms: those that have one keep it, and others get a free one.
pub(crate) fn hues(old: &Hues, survey: &Survey) -> Hues {
    let stores = survey.swarms.iter().flat_map(|swarm| &swarm.store);
    let mut services: Vec<_> = stores.flat_map(|own| &own.services).map(|s| &s.service).collect();
    services.sort_by_key(|s| (s.meta.created_at, s.id));
    let mut hues: Hues =
        services.iter().filter_map(|s| old.get(&s.id).map(|hue| (s.id, *hue))).collect();
    for service in services {
        let free = (1..=HUES).find(|hue| hues.values().all(|taken| taken != hue));
        if let Some(free) = free.filter(|_| !hues.contains_key(&service.id)) {
            hues.insert(service.id, free);
        }
    }
    hues
}

fn hue(hues: &Hues, service: ServiceId) -> u8 {
    hues.get(&service).copied().unwrap_or(0)
}

fn store_of(survey: &Survey, swarm: Option<usize>) -> Option<&SwarmView> {
    survey.swarms.get(swarm?)?.store.as_deref()
}

impl Picture {
    /// The picture of a view, with the parts that a lesson asks for.
    pub(crate) fn of(view: &View, survey: &Survey, hues: &Hues, asked: &[Show]) -> Self {
        let swarm_of =
            |machine| survey.swarms.iter().position(|own| own.machines.contains(machine));
        let mut picture = Self {
            swarm: view.swarm.is_some(),
            has_several_swarms: survey.swarms.len() > 1,
            main_swarm: view.swarm.as_ref().and_then(|store| swarm_of(&store.from)),
            asks_labels: asked.contains(&Show::Labels),
            raft: asked.contains(&Show::Raft),
            ..Self::default()
        };
        for machine in &view.machines {
            let swarm = swarm_of(&machine.machine);
            picture.cards.push(Card::of(machine, swarm, store_of(survey, swarm)));
        }
        machine::count_sides(&mut picture.cards);
        for swarm in 0..survey.swarms.len() {
            let Some(store) = store_of(survey, Some(swarm)) else { continue };
            picture.services.extend(services(swarm, store, hues, view.now));
            picture.take_tasks(view, swarm, store, asked.contains(&Show::Versions));
            picture.take_overlays(swarm, store);
            picture.take_files(store);
        }
        for (card, machine) in picture.cards.iter_mut().zip(&view.machines) {
            let mut stores = survey.swarms.iter().flat_map(|swarm| &swarm.store);
            card.is_still_listed = stores.any(|store| machine::is_still_listed(machine, store));
            card.take_containers(machine);
            card.take_ports(machine, store_of(survey, card.swarm), hues);
        }
        picture.units_mut().for_each(|unit| unit.take_survey(survey));
        picture.keep_proxies_together();
        picture.tell_namesakes_apart();
        picture.take_other_networks(&survey.swarms);
        picture.take_volumes(&survey.volumes);
        picture.take_lacking(asked);
        picture
    }

    /// A task of a proxy that has read no rule yet stands with those that have.
    fn keep_proxies_together(&mut self) {
        let proxies = self.placed().filter(|(_, unit)| !unit.rules.is_empty());
        let families: Vec<String> = proxies.map(|(_, unit)| unit.family.clone()).collect();
        for unit in self.units_mut().filter(|unit| families.contains(&unit.family)) {
            unit.tier = Tier::Proxy;
        }
    }

    /// Gives its stack's name back to each family whose label would also mean another one.
    fn tell_namesakes_apart(&mut self) {
        let mut names: Vec<_> =
            self.units().map(|(_, unit)| (unit.family.clone(), unit.label.clone())).collect();
        names.dedup();
        for unit in self.units_mut() {
            let mut others = names.iter().filter(|(family, _)| *family != unit.family);
            if others.any(|(family, label)| *label == unit.label || *family == unit.label) {
                unit.label.clone_from(&unit.family);
            }
        }
    }

    /// All units, each with its machine unless it waits for one.
    pub(crate) fn units(&self) -> impl Iterator<Item = (Option<&Card>, &Unit)> {
        let placed = self.placed().map(|(card, unit)| (Some(card), unit));
        placed.chain(self.waiting.iter().map(|unit| (None, unit)))
    }

    /// The units that have a machine.
    pub(crate) fn placed(&self) -> impl Iterator<Item = (&Card, &Unit)> {
        self.cards.iter().flat_map(|card| card.units.iter().map(move |unit| (card, unit)))
    }

    pub(crate) fn has_crash_loop(&self) -> bool {
        self.placed().any(|(_, unit)| unit.task.as_ref().is_some_and(|task| task.is_in_crash_loop))
    }

    fn units_mut(&mut self) -> impl Iterator<Item = &mut Unit> {
        self.cards.iter_mut().flat_map(|card| &mut card.units).chain(&mut self.waiting)
    }

    /// Adds a container that a request has met, and that no longer exists.
    pub(crate) fn add_gone(&mut self, party: &Party) {
        let Some(card) = self.cards.get_mut(party.machine.0 as usize) else { return };
        let named = if party.service.is_some() { Unit::named_as_task } else { Unit::named };
        card.units.push(named(&party.name, party.container));
    }

    /// The card of a machine.
    pub(crate) fn card(&self, machine: Machine) -> Option<&Card> {
        self.cards.get(machine.0 as usize)
    }

    /// Whether a manager that runs has a machine as Ready, though it has no power.
    pub(crate) fn is_ghost(&self, card: &Card) -> bool {
        let believes =
            |own: &Card| own.swarm == card.swarm && own.standing.manages() && own.powered;
        !card.powered && card.status == Some(NodeState::Ready) && self.cards.iter().any(believes)
    }

    /// Finds a task, with the machine it is on.
    pub(crate) fn task(&self, id: TaskId) -> Option<(Option<&Card>, &Unit)> {
        self.units().find(|(_, unit)| unit.task_id() == Some(id))
    }

    pub(crate) fn service(&self, swarm: usize, name: &str) -> Option<&ServiceRow> {
        self.services.iter().find(|service| service.swarm == swarm && service.name == name)
    }

    /// The TCP ports of the mesh and those of one machine, ascending, without repeats.
    pub(crate) fn ports(&self, machine: &str) -> Vec<u16> {
        let mut ports = Vec::new();
        for (published, _, protocol) in self.services.iter().flat_map(|service| &service.ports) {
            ports.extend((*protocol == Protocol::Tcp).then_some(published));
        }
        let own = self.cards.iter().filter(|card| card.name == machine);
        for port in own.flat_map(|card| &card.ports) {
            ports.extend((port.protocol == Protocol::Tcp).then_some(port.number));
        }
        ports.sort_unstable();
        ports.dedup();
        ports
    }
}

fn services(place: usize, swarm: &SwarmView, hues: &Hues, now: Timestamp) -> Vec<ServiceRow> {
    let ingress = swarm.networks.iter().find(|n| n.spec.ingress).map(|n| n.id);
    let row = |view: &lab::ServiceView| {
        let service = &view.service;
        let endpoint = service.endpoint.as_ref();
        let vip = endpoint.and_then(|e| e.virtual_ips.iter().find(|v| Some(v.network) == ingress));
        let ports = endpoint.map(|e| e.ports.as_slice()).unwrap_or_default();
        let mesh = ports.iter().filter(|p| p.publish_mode == PublishMode::Ingress);
        let mut tasks = swarm.tasks.iter().filter(|task| task.service_id == Some(service.id));
        ServiceRow {
            swarm: place,
            name: service.spec.annotations.name.clone(),
            hue: hue(hues, service.id),
            image: plain_image(&service.spec.task.container.image),
            images: versions::images_of(swarm, view),
            running: 0,
            counted: view.running,
            desired: view.desired,
            vip: vip.map(|v| v.addr.split('/').next().unwrap_or_default().to_owned()),
            ports: mesh.map(|p| (p.published_port, p.target_port, p.protocol)).collect(),
            update: service.update_status.as_ref().map_or("", |u| u.state.as_str()),
            troubled: is_troubled(swarm, view),
            lacks_address: tasks.any(|task| lacks_address(task, now)),
        }
    };
    swarm.services.iter().map(row).collect()
}

/// An image's name without the digest that the client pinned to it.
fn plain_image(image: &str) -> String {
    image.split('@').next().unwrap_or_default().to_owned()
}

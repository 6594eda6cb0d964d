//! The networks on the map, what is attached to each, and who can reach whom over them.

use super::{Card, Picture, Unit};
use api::{NetworkAttachment, NetworkId};
use lab::{Machine, SwarmView};

/// Between machines, an overlay needs the port of gossip and that of its data.
const GOSSIP: u16 = 7946;
const USUAL_DATA: u16 = 4789;

/// A network that joins tasks and containers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Lane {
    pub(crate) scope: Scope,
    pub(crate) name: String,
    pub(crate) is_ingress: bool,
    /// Empty for a bridge.
    pub(crate) subnet: String,
    data_port: u16,
    /// The services that have a virtual address on it.
    pub(crate) vips: Vec<Vip>,
}

/// Where a network's name means that network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    Swarm(usize),
    Machine(Machine),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Vip {
    pub(crate) service: String,
    pub(crate) ip: String,
}

/// An address on an overlay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Address {
    pub(crate) network: String,
    pub(crate) ip: String,
}

impl Lane {
    /// Whether this is the network that a name means on a machine.
    pub(crate) fn is(&self, name: &str, card: &Card) -> bool {
        let is_known = match self.scope {
            Scope::Swarm(swarm) => card.swarm == Some(swarm),
            Scope::Machine(machine) => card.machine() == machine,
        };
        is_known && self.name == name
    }

    pub(crate) fn has(&self, card: &Card, unit: &Unit) -> bool {
        unit.networks.iter().any(|name| self.is(name, card))
    }

    /// Whether anything on a machine is attached to it.
    pub(crate) fn reaches(&self, card: &Card) -> bool {
        card.balancer.iter().any(|address| self.is(&address.network, card))
            || card.units.iter().any(|unit| self.has(card, unit))
    }
}

impl Picture {
    /// Whether one unit can call another by its name. `ingress` carries no such call.
    pub(crate) fn can_reach(&self, from: (&Card, &Unit), to: (&Card, &Unit)) -> bool {
        let ((home, caller), (goal, called)) = (from, to);
        let is_closed = |port| home.closed.contains(&port) || goal.closed.contains(&port);
        let joins = |lane: &Lane| {
            let is_barred =
                home.number != goal.number && (is_closed(GOSSIP) || is_closed(lane.data_port));
            !lane.is_ingress && !is_barred && lane.has(home, caller) && lane.has(goal, called)
        };
        called.look.is_up() && home.is_linked_to(goal) && self.lanes.iter().any(joins)
    }

    /// Adds the overlays of a swarm, with the ingress network first.
    pub(super) fn take_overlays(&mut self, swarm: usize, store: &SwarmView) {
        let first = self.lanes.len();
        for network in store.networks.iter().filter(|network| !network.predefined) {
            let lane = Lane {
                scope: Scope::Swarm(swarm),
                name: network.spec.annotations.name.clone(),
                is_ingress: network.spec.ingress,
                subnet: network.ipam.first().map(|range| range.subnet.clone()).unwrap_or_default(),
                data_port: store.cluster.as_ref().map_or(USUAL_DATA, |own| own.data_path_port),
                vips: vips(store, network.id),
            };
            self.lanes.insert(if lane.is_ingress { first } else { self.lanes.len() }, lane);
        }
    }

    /// Adds the networks that only containers tell of: bridges, and overlays without a manager.
    pub(super) fn take_other_networks(&mut self, swarms: &[wire::Swarm]) {
        for card in &self.cards {
            for name in card.units.iter().flat_map(|unit| &unit.networks) {
                let is_dockers = matches!(name.as_str(), "bridge" | "host" | "none");
                if is_dockers || self.lanes.iter().any(|lane| lane.is(name, card)) {
                    continue;
                }
                let swarm = card.swarm.and_then(|number| swarms.get(number));
                let unmanaged = card.swarm.filter(|_| swarm.is_none_or(|own| own.store.is_none()));
                self.lanes.push(Lane {
                    scope: unmanaged.map_or(Scope::Machine(card.machine()), Scope::Swarm),
                    name: name.clone(),
                    is_ingress: swarm.is_some_and(|own| own.ingress.as_ref() == Some(name)),
                    subnet: String::new(),
                    data_port: USUAL_DATA,
                    vips: Vec::new(),
                });
            }
        }
    }

    /// A network's name, with its swarm or its machine where another network has that name too.
    pub(crate) fn lane_label(&self, lane: &Lane) -> String {
        let name = &lane.name;
        match lane.scope {
            _ if self.lanes.iter().filter(|other| other.name == *name).count() == 1 => name.clone(),
            Scope::Swarm(swarm) => format!("{name} (swarm {})", swarm + 1),
            Scope::Machine(machine) => {
                format!("{name} ({})", self.card(machine).map_or("", |card| &card.name))
            }
        }
    }
}

fn bare(address: &str) -> String {
    address.split('/').next().unwrap_or_default().to_owned()
}

pub(super) fn addresses(swarm: &SwarmView, attachments: &[NetworkAttachment]) -> Vec<Address> {
    let address = |attachment: &NetworkAttachment| {
        let network = swarm.networks.iter().find(|network| network.id == attachment.network)?;
        let ip = bare(attachment.addresses.first()?);
        Some(Address { network: network.spec.annotations.name.clone(), ip })
    };
    attachments.iter().filter_map(address).collect()
}

fn vips(store: &SwarmView, network: NetworkId) -> Vec<Vip> {
    let mut vips = Vec::new();
    for service in store.services.iter().map(|view| &view.service) {
        let all = service.endpoint.iter().flat_map(|endpoint| &endpoint.virtual_ips);
        for vip in all.filter(|vip| vip.network == network) {
            vips.push(Vip { service: service.spec.annotations.name.clone(), ip: bare(&vip.addr) });
        }
    }
    vips
}

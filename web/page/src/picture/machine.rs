//! A machine as its card shows it: its part in a swarm, its faults and its ports.

use super::unit::lives;
use super::{Address, Hues, Unit, Volume, lanes};
use api::{
    Availability, LocalNodeState, Node, NodeId, NodeRole, NodeState, Protocol, Reachability,
};
use lab::request_trace::Party;
use lab::{Machine, MachineView, SwarmView};

/// The signs of machines, which repeat after these.
const SIGNS: u32 = 6;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Card {
    /// Its place in the lab's order.
    pub(crate) number: u32,
    pub(crate) name: String,
    pub(crate) ip: String,
    /// 1…6.
    pub(crate) hue: u8,
    pub(crate) standing: Standing,
    /// The place of its swarm among the lab's.
    pub(crate) swarm: Option<usize>,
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
    pub(crate) is_unreachable: bool,
    /// Those two come from a leader with a majority, and not from a manager that is cut off.
    pub(crate) is_belief_shared: bool,
    /// It has left its swarm, and `docker node ls` still lists it.
    pub(crate) is_still_listed: bool,
    pub(crate) node: Option<NodeId>,
    pub(crate) units: Vec<Unit>,
    /// By name.
    pub(crate) volumes: Vec<Volume>,
    /// The ports that answer on it, ascending.
    pub(crate) ports: Vec<Port>,
    /// The addresses of the node's own balancer.
    pub(crate) balancer: Vec<Address>,
    /// The node's labels, as `key=value`.
    pub(crate) labels: Vec<String>,
    /// The step is about it.
    pub(crate) is_subject: bool,
}

/// A machine's place in the swarm.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Standing {
    #[default]
    None,
    Locked,
    /// It has the swarm's certificate, and `docker node ls` no longer lists it.
    Removed,
    Worker,
    Manager,
    Leader,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Port {
    pub(crate) number: u16,
    pub(crate) protocol: Protocol,
    /// It leads into the routing mesh, and not to one container.
    pub(crate) is_mesh: bool,
    /// The name of the service or the container that publishes it.
    pub(crate) family: String,
    pub(crate) hue: u8,
}

impl Port {
    /// `:80`, or `:53/udp`.
    pub(crate) fn label(&self) -> String {
        match self.protocol {
            Protocol::Tcp => format!(":{}", self.number),
            Protocol::Udp | Protocol::Sctp => {
                format!(":{}/{}", self.number, self.protocol.as_str())
            }
        }
    }

    /// Whether a request to this number comes here.
    pub(crate) fn takes(&self, number: u16) -> bool {
        self.number == number && self.protocol == Protocol::Tcp
    }
}

impl Standing {
    pub(crate) const fn manages(self) -> bool {
        matches!(self, Self::Manager | Self::Leader)
    }

    /// The store decides, since a machine that is off or cut off keeps its old certificate.
    fn of(machine: &MachineView, store: Option<&SwarmView>, node: Option<&Node>) -> Self {
        let seat = node.map(|node| node.manager_status.as_ref());
        match (machine.role, seat) {
            _ if machine.swarm == LocalNodeState::Locked => Self::Locked,
            (None, _) => Self::None,
            (_, None) if store.is_some() => Self::Removed,
            (_, Some(Some(seat)))
                if seat.leader && machine.leads && store.is_some_and(SwarmView::has_quorum) =>
            {
                Self::Leader
            }
            (_, Some(Some(_))) | (Some(NodeRole::Manager), None) => Self::Manager,
            (_, Some(None)) | (Some(NodeRole::Worker), None) => Self::Worker,
        }
    }
}

impl Card {
    /// The card without its units, volumes and ports.
    pub(super) fn of(
        machine: &MachineView,
        swarm: Option<usize>,
        store: Option<&SwarmView>,
    ) -> Self {
        let Machine(number) = machine.machine;
        let node = store.and_then(|store| store.node(machine.node_id?));
        let labels = node.into_iter().flat_map(|node| &node.spec.annotations.labels);
        let seat = node.and_then(|node| node.manager_status.as_ref());
        let balancer = match (store, node) {
            (Some(store), Some(node)) if machine.powered => {
                lanes::addresses(store, &node.attachments)
            }
            _ => Vec::new(),
        };
        Self {
            number,
            name: machine.name.clone(),
            ip: machine.ip.clone(),
            hue: sign_of(machine.machine),
            standing: Standing::of(machine, store, node),
            swarm,
            powered: machine.powered,
            frozen: machine.frozen,
            daemon: machine.daemon,
            plugged: machine.link.plugged,
            slow_ms: machine.link.slow_ms,
            part: machine.link.part,
            disk_full: machine.disk_full,
            closed: machine.closed.clone(),
            availability: node.map(|node| node.spec.availability),
            status: node.map(|node| node.status.state),
            is_unreachable: seat.is_some_and(|seat| seat.reachability == Reachability::Unreachable),
            is_belief_shared: store
                .is_some_and(|store| store.has_quorum() && store.leader.is_some()),
            is_still_listed: false,
            node: machine.node_id,
            units: Vec::new(),
            volumes: Vec::new(),
            ports: Vec::new(),
            balancer,
            is_subject: false,
            labels: labels.map(|(key, value)| [key, "=", value].concat()).collect(),
        }
    }

    /// Adds the machine's own containers, and those of tasks that no store has.
    pub(super) fn take_containers(&mut self, machine: &MachineView) {
        for container in &machine.containers {
            let is_drawn = self.units.iter().any(|unit| unit.container == Some(container.id));
            if container.task.is_none() || lives(machine, container) && !is_drawn {
                self.units.push(Unit::of_container(machine, container));
            }
        }
    }

    pub(super) fn take_ports(
        &mut self,
        machine: &MachineView,
        store: Option<&SwarmView>,
        hues: &Hues,
    ) {
        for port in machine.ports.iter().filter(|_| machine.powered) {
            let mut services = store.into_iter().flat_map(|store| &store.services);
            let service = services.find(|own| Some(own.service.id) == port.service);
            let holds = |unit: &&Unit| port.container.is_some() && unit.container == port.container;
            let (family, hue) = match (service, self.units.iter().find(holds)) {
                (Some(own), _) => {
                    (own.service.spec.annotations.name.clone(), super::hue(hues, own.service.id))
                }
                (None, Some(unit)) => (unit.family.clone(), unit.hue),
                (None, None) => Default::default(),
            };
            let (number, protocol, is_mesh) = (port.port, port.protocol, port.service.is_some());
            self.ports.push(Port { number, protocol, is_mesh, family, hue });
        }
        self.ports.dedup_by_key(|port| (port.number, port.protocol));
    }

    pub(crate) const fn machine(&self) -> Machine {
        Machine(self.number)
    }

    pub(crate) fn unit(&self, party: &Party) -> Option<&Unit> {
        self.units.iter().find(|unit| party.machine == self.machine() && unit.is(party))
    }

    /// The port that takes a request to this number.
    pub(crate) fn port(&self, number: u16) -> Option<&Port> {
        self.ports.iter().find(|port| port.takes(number))
    }

    /// Whether packets pass between two machines, as far as their cables decide that.
    pub(crate) const fn is_linked_to(&self, other: &Self) -> bool {
        let is_cabled = self.plugged && other.plugged && self.part == other.part;
        let both_move = self.powered && other.powered && !self.frozen && !other.frozen;
        both_move && (self.number == other.number || is_cabled)
    }
}

/// The number of a machine's shape and colour.
pub(crate) fn sign_of(Machine(number): Machine) -> u8 {
    u8::try_from(number % SIGNS + 1).unwrap_or(1)
}

/// Whether a store still has the node of a machine that is in no swarm.
pub(super) fn is_still_listed(machine: &MachineView, store: &SwarmView) -> bool {
    let mut descriptions = store.nodes.iter().filter_map(|node| node.description.as_ref());
    machine.swarm == LocalNodeState::Inactive
        && descriptions.any(|own| own.hostname == machine.name)
}

/// The parts of a split network become sides 1, 2….
pub(super) fn count_sides(cards: &mut [Card]) {
    let mut parts = Vec::new();
    for card in cards.iter_mut().filter(|card| card.part > 0) {
        if !parts.contains(&card.part) {
            parts.push(card.part);
        }
        let side = (1..).zip(&parts).find(|(_, part)| **part == card.part);
        card.part = side.map_or(0, |(side, _)| side);
    }
}

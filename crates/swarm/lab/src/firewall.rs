//! Closed ports: a machine drops the packets that others send to a port, TCP and UDP alike.
//!
//! | port | what stops |
//! |---|---|
//! | 2377, or that of `--listen-addr` | calls to this manager: joins, sessions of agents, raft |
//! | 7946 | gossip: the others give this node up; it keeps what it knew, and hears no news |
//! | 4789, or that of `--data-path-port` | overlay and mesh data, in both directions |
//! | any | connections from other machines and from outside |
//!
//! **Left out:** rules by protocol or by source; rules that reject, or that spare established
//! connections; packets already on their way; the tables that a node with 7946 closed still
//! exchanges over TCP connections of its own; the half minute that gossip may take to find a node
//! again; ESP of encrypted overlays; `docker -H`.
//!
//! That firewall stands in front of the machine, as a provider's does, so it also holds for
//! published ports. The machine's own one is [`Ufw`]. Both outlive a reboot.

use crate::lab::Lab;
use crate::tracing::Firewall;
use crate::{FaultError, Machine, Origin, Ufw};
use api::Protocol;
use node::Node;

/// The address from which the person's own computer comes.
pub(crate) const OUTSIDE: &str = "192.168.0.1";

/// An address of the internet, from which anybody may come.
const STRANGER: &str = "198.51.100.7";

const CONTROL: u16 = 2377;
const GOSSIP: u16 = 7946;
const DATA: u16 = 4789;

/// The ports that the nodes of a swarm use among themselves by default.
pub const SWARM_PORTS: [u16; 3] = [CONTROL, GOSSIP, DATA];

impl Lab {
    pub(crate) fn close_port(&mut self, machine: Machine, port: u16) -> Result<(), FaultError> {
        let at = self.closed.binary_search(&(machine, port)).err().ok_or(FaultError::AlreadySo)?;
        self.closed.insert(at, (machine, port));
        Ok(())
    }

    pub(crate) fn open_port(&mut self, machine: Machine, port: u16) -> Result<(), FaultError> {
        let at = self.closed.binary_search(&(machine, port)).ok().ok_or(FaultError::AlreadySo)?;
        // A node that joined behind the closed port must be missed before it can be found.
        self.check_gossip();
        self.closed.remove(at);
        Ok(())
    }

    /// A machine's own firewall, if somebody has set it.
    #[must_use]
    pub fn ufw(&self, machine: Machine) -> Option<&Ufw> {
        self.ufw.get(&machine)
    }

    /// Sets a machine's own firewall.
    pub fn set_ufw(&mut self, machine: Machine, ufw: Ufw) {
        // A node that joined behind a closed port must be missed before it can be found.
        self.check_gossip();
        self.ufw.insert(machine, ufw);
        self.after_change();
    }

    /// The ports on which a machine's `sshd` listens.
    #[must_use]
    pub fn sshd_ports(&self, machine: Machine) -> &[u16] {
        self.sshd_ports.get(&machine).map_or(&[22], Vec::as_slice)
    }

    /// Sets [`Self::sshd_ports`].
    pub fn set_sshd_ports(&mut self, machine: Machine, ports: Vec<u16>) {
        self.act(machine, |node, _| node.kernel_mut().set_sshd_ports(ports.clone()));
        self.sshd_ports.insert(machine, ports);
    }

    /// The ports that were closed, and those of the swarm that `ufw` closes to another machine.
    pub(crate) fn closed_ports(&self, machine: Machine) -> Vec<u16> {
        let closed = self.closed.iter().filter(|(of, _)| *of == machine).map(|(_, port)| *port);
        let mut ports: Vec<u16> = closed.collect();
        if self.ufw.contains_key(&machine) {
            let is_shut = |port, protocol| {
                self.all().any(|from| self.drops_packet(from, machine, port, protocol))
            };
            let own = [
                (CONTROL, Protocol::Tcp),
                (GOSSIP, Protocol::Tcp),
                (GOSSIP, Protocol::Udp),
                (self.data_port_of(machine), Protocol::Udp),
            ];
            ports.extend(
                own.into_iter().filter(|(port, protocol)| is_shut(*port, *protocol)).map(|it| it.0),
            );
            ports.sort_unstable();
            ports.dedup();
        }
        ports
    }

    /// Whether `to` drops what `from` sends to that TCP port. A machine always reaches itself.
    #[must_use]
    pub fn drops(&self, from: Machine, to: Machine, port: u16) -> bool {
        self.drops_packet(from, to, port, Protocol::Tcp)
    }

    pub(crate) fn drops_packet(
        &self,
        from: Machine,
        to: Machine,
        port: u16,
        protocol: Protocol,
    ) -> bool {
        let by_ufw =
            |ufw: &Ufw| self.config_of(from).is_some_and(|it| ufw.drops(&it.ip, port, protocol));
        from != to && (self.closed.contains(&(to, port)) || self.ufw(to).is_some_and(by_ufw))
    }

    /// The firewall that drops a web request to an address of a machine. `ufw` does not see those
    /// to ports that Docker publishes.
    pub(crate) fn request_firewall(
        &self,
        from: Origin,
        to: Machine,
        address: &str,
        port: u16,
    ) -> Option<Firewall> {
        let by_ufw = |ufw: &Ufw| {
            let sender = match from {
                Origin::Machine(machine) => self.config_of(machine).map_or("", |it| &it.ip),
                Origin::Outside => OUTSIDE,
            };
            ufw.drops(sender, port, Protocol::Tcp)
                && !self.publishes(to, address, port, Protocol::Tcp)
        };
        let drops = self.closed.contains(&(to, port)) || self.ufw(to).is_some_and(by_ufw);
        (drops && from != Origin::Machine(to)).then(|| self.firewall_at(to, port))
    }

    /// The firewall that closes a port. A packet meets the provider's first.
    fn firewall_at(&self, machine: Machine, port: u16) -> Firewall {
        Firewall { machine, port, is_ufw: !self.closed.contains(&(machine, port)) }
    }

    pub(crate) fn publishes(
        &self,
        machine: Machine,
        address: &str,
        port: u16,
        protocol: Protocol,
    ) -> bool {
        self.at(machine).is_some_and(|node| is_published(node, address, port, protocol))
    }

    /// Whether a sender reaches something that listens on a machine's port, past cables and both
    /// firewalls. Without a machine, the sender is a stranger on the internet. The swarm's ports
    /// count on every node, because a worker may be promoted.
    #[must_use]
    pub fn is_open(
        &self,
        from: Option<Machine>,
        to: Machine,
        port: u16,
        protocol: Protocol,
    ) -> bool {
        let address = |machine| self.config_of(machine).map_or("", |it| it.ip.as_str());
        let is_udp = protocol == Protocol::Udp;
        let is_published = self.publishes(to, address(to), port, protocol);
        let listens = is_published
            || self.own_ports(to).iter().any(|own| (own.0, own.1) == (port, is_udp))
            || self.at(to).is_some_and(|node| {
                node.swarm().is_some() && [CONTROL, GOSSIP, self.data_port_of(to)].contains(&port)
                    || !is_udp && node.engine().at_host_port(port).is_some()
            });
        let sender = from.map_or(STRANGER, address);
        let by_ufw =
            !is_published && self.ufw(to).is_some_and(|it| it.drops(sender, port, protocol));
        let host = |machine: Machine| sim::Host(machine.0);
        let has_way = from.map_or(!self.net.is_cut(host(to)), |from| {
            self.is_on(from) && self.net.reachable(host(from), host(to))
        });
        self.is_on(to) && has_way && listens && !by_ufw && !self.closed.contains(&(to, port))
    }

    /// The UDP port that carries the overlays between the machines of the swarm in the view.
    #[must_use]
    pub fn data_port(&self) -> u16 {
        let cluster = self.view.swarm.as_ref().and_then(|swarm| swarm.cluster.as_ref());
        cluster.map_or(DATA, |cluster| cluster.data_path_port)
    }

    /// The UDP port that carries the overlays of a machine's own swarm.
    #[must_use]
    pub fn data_port_of(&self, machine: Machine) -> u16 {
        self.at(machine).map_or(DATA, |node| self.data_port_at(node))
    }

    pub(crate) fn data_port_at(&self, node: &Node) -> u16 {
        node.swarm_id().and_then(|swarm| self.data_ports.get(&swarm)).copied().unwrap_or(DATA)
    }

    /// Keeps the data port of a manager's swarm, which the workers go on using without it.
    pub(crate) fn note_data_port(&mut self, machine: Machine) {
        let manager = self.at(machine).and_then(Node::manager);
        if let Some(cluster) = manager.and_then(|manager| manager.store.cluster()) {
            let (swarm, port) = (cluster.id, cluster.data_path_port);
            self.data_ports.insert(swarm, port);
        }
    }

    pub(crate) fn drops_calls(&self, from: Machine, to: Machine) -> bool {
        let port = || self.at(to).and_then(Node::swarm).map_or(CONTROL, |swarm| swarm.listen_port);
        !(self.closed.is_empty() && self.ufw.is_empty()) && self.drops(from, to, port())
    }

    pub(crate) fn drops_gossip(&self, from: Machine, to: Machine) -> bool {
        self.drops(from, to, GOSSIP) || self.drops_packet(from, to, GOSSIP, Protocol::Udp)
    }

    /// The firewall that drops an overlay's packets between two machines, there or back.
    pub(crate) fn overlay_firewall(&self, from: Machine, to: Machine) -> Option<Firewall> {
        let port = self.data_port_of(to);
        let drops = |(from, to): &(_, _)| self.drops_packet(*from, *to, port, Protocol::Udp);
        let (_, closed) = [(from, to), (to, from)].into_iter().find(drops)?;
        Some(self.firewall_at(closed, port))
    }
}

/// Whether Docker publishes a port at that address of a node.
pub(crate) fn is_published(node: &Node, address: &str, port: u16, protocol: Protocol) -> bool {
    node.mesh().ports().contains_key(&(port, protocol))
        || node.engine().port_owner(address, port, protocol).is_some()
}

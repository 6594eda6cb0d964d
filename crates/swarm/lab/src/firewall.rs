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
//! again; ESP of encrypted overlays.
//!
//! That firewall stands in front of the machine, as a provider's does, so it also holds for
//! published ports. The machine's own one is [`Ufw`], which spares established connections. Both
//! outlive a reboot.

use crate::established::Purpose;
use crate::lab::Lab;
use crate::request_trace::Firewall;
use crate::{FaultError, Machine, Origin, Ufw, Verdict};
use api::Protocol;
use node::Node;

/// The address from which the person's own computer comes.
pub(crate) const OUTSIDE: &str = "192.168.0.1";

/// An address of the internet, from which anybody may come.
pub(crate) const STRANGER: &str = "198.51.100.7";

pub(crate) const CONTROL: u16 = 2377;
pub(crate) const GOSSIP: u16 = 7946;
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
        self.record_established(machine);
        self.ufw.insert(machine, ufw);
        self.after_change();
    }

    /// Sets the ports on which a machine's `sshd` listens.
    pub fn set_sshd_ports(&mut self, machine: Machine, ports: Vec<u16>) {
        self.act(machine, |node, _| node.kernel_mut().set_sshd_ports(ports.clone()));
        self.sshd_ports.insert(machine, ports);
    }

    /// The ports that were closed, and those of the swarm that `ufw` closes to another machine.
    pub(crate) fn closed_ports(&self, machine: Machine) -> Vec<u16> {
        let closed = self.closed.iter().filter(|(of, _)| *of == machine).map(|(_, port)| *port);
        let mut ports: Vec<u16> = closed.collect();
        if self.ufw.contains_key(&machine) {
            let is_shut =
                |port, protocol| self.all().any(|from| self.blocks(from, machine, port, protocol));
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

    pub(crate) fn address_of(&self, machine: Machine) -> &str {
        self.config_of(machine).map_or("", |config| &config.ip)
    }

    /// What both firewalls do with a new connection for a program of the machine.
    fn verdict(&self, sender: &str, to: Machine, port: u16, protocol: Protocol) -> Verdict {
        if self.closed.contains(&(to, port)) {
            return Verdict::Drop;
        }
        self.ufw(to).map_or(Verdict::Accept, |ufw| ufw.verdict(sender, port, protocol))
    }

    /// Like [`Self::verdict`] for any port of a node. Without a sender, the packet is its own.
    /// `ufw` does not see those to ports that Docker publishes.
    pub(crate) fn verdict_at(
        &self,
        sender: Option<&str>,
        node: &Node,
        address: &str,
        port: u16,
        protocol: Protocol,
    ) -> Verdict {
        let (to, Some(sender)) = (node.machine(), sender) else { return Verdict::Accept };
        let verdict = self.verdict(sender, to, port, protocol);
        let bypasses =
            || !self.closed.contains(&(to, port)) && is_published(node, address, port, protocol);
        if verdict == Verdict::Accept || bypasses() { Verdict::Accept } else { verdict }
    }

    /// The verdict on a new connection between two machines. A machine always reaches itself.
    pub(crate) fn verdict_between(
        &self,
        from: Machine,
        to: Machine,
        port: u16,
        protocol: Protocol,
    ) -> Verdict {
        if from == to {
            Verdict::Accept
        } else {
            self.verdict(self.address_of(from), to, port, protocol)
        }
    }

    fn blocks(&self, from: Machine, to: Machine, port: u16, protocol: Protocol) -> bool {
        self.verdict_between(from, to, port, protocol) != Verdict::Accept
    }

    /// Whether a long-lived connection gets through to a port whatever `ufw` says.
    pub(crate) fn spares(&self, from: Machine, to: Machine, port: u16, purpose: Purpose) -> bool {
        self.is_established(from, to, purpose) && !self.closed.contains(&(to, port))
    }

    /// The firewall that stops a web request to an address of a machine, and how it does so.
    pub(crate) fn request_firewall(
        &self,
        from: Origin,
        to: Machine,
        address: &str,
        port: u16,
    ) -> Option<(Firewall, Verdict)> {
        let sender = match from {
            Origin::Machine(machine) => (machine != to).then(|| self.address_of(machine)),
            Origin::Outside => Some(OUTSIDE),
        };
        let verdict = self.verdict_at(sender, self.at(to)?, address, port, Protocol::Tcp);
        (verdict != Verdict::Accept).then(|| (self.firewall_at(to, port), verdict))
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

    fn control_port(&self, machine: Machine) -> u16 {
        self.at(machine).and_then(Node::swarm).map_or(CONTROL, |swarm| swarm.listen_port)
    }

    /// The verdict on a node's calls to a manager, over the connection that it may have.
    pub(crate) fn call_verdict(&self, from: Machine, to: Machine) -> Verdict {
        if self.closed.is_empty() && self.ufw.is_empty() {
            return Verdict::Accept;
        }
        let port = self.control_port(to);
        if [Purpose::Session, Purpose::Raft].into_iter().any(|it| self.spares(from, to, port, it)) {
            return Verdict::Accept;
        }
        self.verdict_between(from, to, port, Protocol::Tcp)
    }

    pub(crate) fn drops_calls(&self, from: Machine, to: Machine) -> bool {
        self.call_verdict(from, to) != Verdict::Accept
    }

    /// Like [`Self::drops_calls`], for a call that opens a connection of its own.
    pub(crate) fn drops_new_call(&self, from: Machine, to: Machine) -> bool {
        self.blocks(from, to, self.control_port(to), Protocol::Tcp)
    }

    pub(crate) fn drops_gossip(&self, from: Machine, to: Machine) -> bool {
        [Protocol::Tcp, Protocol::Udp].into_iter().any(|it| self.blocks(from, to, GOSSIP, it))
            && !self.spares(from, to, GOSSIP, Purpose::Gossip)
    }

    /// The firewall that drops an overlay's packets between two machines, there or back.
    pub(crate) fn overlay_firewall(&self, from: Machine, to: Machine) -> Option<Firewall> {
        let port = self.data_port_of(to);
        let drops = |(from, to): &(_, _)| self.blocks(*from, *to, port, Protocol::Udp);
        let (_, closed) = [(from, to), (to, from)].into_iter().find(drops)?;
        Some(self.firewall_at(closed, port))
    }
}

/// Whether Docker publishes a port at that address of a node.
pub(crate) fn is_published(node: &Node, address: &str, port: u16, protocol: Protocol) -> bool {
    node.mesh().ports().contains_key(&(port, protocol))
        || node.engine().port_owner(address, port, protocol).is_some()
}

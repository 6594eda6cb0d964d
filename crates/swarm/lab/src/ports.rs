//! What listens on a machine's ports, and what a new connection to one of them meets.
//!
//! `ss`, `nc`, `curl`, `ssh`, the Docker client and the lessons' checks all ask here.

use crate::firewall::{CONTROL, GOSSIP, STRANGER};
use crate::ufw::Verdict;
use crate::{Lab, Machine};
use api::{LocalNodeState, Protocol};
use node::Node;

const ANY_ADDRESS: &str = "0.0.0.0";

/// A server that belongs to a machine, and not to a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostServer {
    /// `sshd`.
    Ssh,
    /// The API of dockerd.
    DockerApi {
        /// Clients must use TLS.
        has_tls: bool,
    },
    /// The swarm's manager or its gossip, in dockerd.
    Swarm,
    /// The kernel's end of the overlay tunnels.
    Overlay,
    /// The NFS program of this name.
    Nfs(&'static str),
}

/// A socket of a [`HostServer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HostPort<'a> {
    /// The address that it is bound to.
    pub address: &'a str,
    /// The port's number.
    pub port: u16,
    /// TCP or UDP.
    pub protocol: Protocol,
    /// Who listens.
    pub server: HostServer,
}

/// The outcome of a new TCP connection to a machine that can be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PortState {
    /// A server of the machine accepts it.
    Host(HostServer),
    /// Docker passes it to a container.
    Container,
    /// Nothing listens, or a firewall rejects it.
    Refused,
    /// A firewall drops it.
    Dropped,
}

impl HostServer {
    /// The name that `ss` shows. The kernel has none.
    #[must_use]
    pub const fn program(self) -> &'static str {
        match self {
            Self::Ssh => "sshd",
            Self::DockerApi { .. } | Self::Swarm => "dockerd",
            Self::Overlay => "",
            Self::Nfs(name) => name,
        }
    }
}

impl HostPort<'_> {
    pub(crate) const fn tcp(port: u16, server: HostServer) -> Self {
        Self { address: ANY_ADDRESS, port, protocol: Protocol::Tcp, server }
    }

    const fn udp(port: u16, server: HostServer) -> Self {
        Self { protocol: Protocol::Udp, ..Self::tcp(port, server) }
    }
}

impl Lab {
    /// The ports on which a machine's own programs listen.
    #[must_use]
    pub fn own_ports(&self, machine: Machine) -> Vec<HostPort<'_>> {
        self.at(machine).map(|node| self.ports_of(node)).unwrap_or_default()
    }

    /// [`Self::own_ports`] of a node that may be acting.
    fn ports_of<'a>(&self, node: &'a Node) -> Vec<HostPort<'a>> {
        let machine = node.machine();
        let sshd = self.sshd_ports.get(&machine).map_or(&[22][..], Vec::as_slice);
        let mut ports =
            Vec::from_iter(sshd.iter().map(|port| HostPort::tcp(*port, HostServer::Ssh)));
        ports.extend(self.nfs_ports(machine));
        ports.extend(node.engine().api_listeners().iter().map(|api| HostPort {
            address: &api.address,
            ..HostPort::tcp(api.port, HostServer::DockerApi { has_tls: api.has_tls })
        }));
        if let Some(swarm) = node.swarm().filter(|swarm| swarm.state == LocalNodeState::Active) {
            if swarm.manager.is_some() {
                ports.push(HostPort::tcp(swarm.listen_port, HostServer::Swarm));
            }
            ports.extend([
                HostPort::tcp(GOSSIP, HostServer::Swarm),
                HostPort::udp(self.data_port_at(node), HostServer::Overlay),
                HostPort::udp(GOSSIP, HostServer::Swarm),
            ]);
        }
        ports
    }

    /// The machine's own server behind one of its addresses.
    pub(crate) fn host_server(
        &self,
        node: &Node,
        address: &str,
        port: u16,
        protocol: Protocol,
    ) -> Option<HostServer> {
        let takes = |own: &HostPort<'_>| {
            (own.port, own.protocol) == (port, protocol)
                && (own.address == ANY_ADDRESS || own.address == address)
        };
        self.ports_of(node).into_iter().find(takes).map(|own| own.server)
    }

    /// What a new TCP connection from a machine to an address of `to` meets.
    #[must_use]
    pub fn port_state(&self, from: Machine, to: Machine, address: &str, port: u16) -> PortState {
        self.state_for(Some(from), to, address, port, Protocol::Tcp)
    }

    /// Without a machine, the sender is a stranger on the internet.
    fn state_for(
        &self,
        from: Option<Machine>,
        to: Machine,
        address: &str,
        port: u16,
        protocol: Protocol,
    ) -> PortState {
        let Some(node) = self.at(to) else { return PortState::Dropped };
        match self.verdict_at(self.sender(from, to), node, address, port, protocol) {
            Verdict::Drop => return PortState::Dropped,
            Verdict::Reject => return PortState::Refused,
            Verdict::Accept => {}
        }
        if crate::firewall::is_published(node, address, port, protocol)
            || protocol == Protocol::Tcp && node.engine().at_host_port(port).is_some()
        {
            return PortState::Container;
        }
        self.host_server(node, address, port, protocol).map_or(PortState::Refused, PortState::Host)
    }

    /// The address from which a packet comes to `to`. Its own packets meet no firewall.
    fn sender(&self, from: Option<Machine>, to: Machine) -> Option<&str> {
        (from != Some(to)).then(|| from.map_or(STRANGER, |from| self.address_of(from)))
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
        let host = |machine: Machine| sim::Host(machine.0);
        let has_way = from.map_or(!self.net.is_cut(host(to)), |from| {
            self.is_on(from) && self.net.reachable(host(from), host(to))
        });
        let Some(node) = self.at(to).filter(|_| has_way && self.is_on(to)) else { return false };
        let address = self.address_of(to);
        if node.swarm().is_some() && [CONTROL, GOSSIP, self.data_port_at(node)].contains(&port) {
            let sender = self.sender(from, to);
            return self.verdict_at(sender, node, address, port, protocol) == Verdict::Accept;
        }
        let state = self.state_for(from, to, address, port, protocol);
        matches!(state, PortState::Host(_) | PortState::Container)
    }
}

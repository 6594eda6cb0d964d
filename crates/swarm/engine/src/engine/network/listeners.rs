//! Ports that programs of the machine hold. Docker's allocator does not know them, so the kernel
//! refuses them.
//!
//! **Left out:** sshd, gossip and a program that shares another's network start even if their port
//! is taken. Each gets a note.

use crate::engine::Engine;
use api::{ContainerId, Protocol};

const SSH: u16 = 22;
const GOSSIP: u16 = 7946;
/// The ports of rpcbind and nfsd.
const NFS: [u16; 2] = [111, 2049];

/// What listens on the machine beside the engine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Listeners {
    sshd: Vec<u16>,
    /// The address and port of a swarm's manager.
    manager: Option<(String, u16)>,
    /// The UDP port of the overlays, on a node. Such a machine also gossips.
    data_port: Option<u16>,
}

impl Listeners {
    pub(crate) fn new() -> Self {
        Self { sshd: vec![SSH], manager: None, data_port: None }
    }

    fn manager(&self) -> Option<(&str, u16)> {
        self.manager.as_ref().map(|(addr, port)| (addr.as_str(), *port))
    }
}

impl Engine {
    /// Keeps the ports of the machine's `sshd` from containers.
    pub fn set_sshd_ports(&mut self, ports: Vec<u16>) {
        self.listeners.sshd = ports;
    }

    /// Keeps a node's ports from containers: its manager's, and with a data port those of gossip
    /// and the overlays.
    pub fn set_swarm_ports(&mut self, manager: Option<(&str, u16)>, data_port: Option<u16>) {
        self.listeners.data_port = data_port;
        if self.listeners.manager() != manager {
            self.listeners.manager = manager.map(|(addr, port)| (addr.to_owned(), port));
        }
    }

    /// Whether a container or another program keeps a manager from listening there.
    #[must_use]
    pub fn is_taken_for_manager(&self, addr: &str, port: u16) -> bool {
        self.is_allocated(addr, port, Protocol::Tcp) || self.has_server(port)
    }

    /// Whether something else than sshd holds a TCP port of the machine.
    #[must_use]
    pub fn is_taken_for_sshd(&self, port: u16) -> bool {
        !self.listeners.sshd.contains(&port) && self.is_taken_on_machine(port)
    }

    /// Whether a TCP port is held in the network that a container shares with others.
    pub(in crate::engine) fn is_taken_beside(&self, id: ContainerId, port: u16) -> bool {
        if self.shares_host(id) { self.is_taken_on_machine(port) } else { self.listens(id, port) }
    }

    fn is_taken_on_machine(&self, port: u16) -> bool {
        let (any, tcp) = ("0.0.0.0", Protocol::Tcp);
        self.is_allocated(any, port, tcp) || self.is_in_use(any, port, tcp)
    }

    /// Whether the kernel refuses a port to a container.
    pub(super) fn is_in_use(&self, addr: &str, port: u16, protocol: Protocol) -> bool {
        let listeners = &self.listeners;
        let gossips = port == GOSSIP && listeners.data_port.is_some();
        let manages = listeners.manager().is_some_and(|(on, own)| own == port && overlap(on, addr));
        let is_held = match protocol {
            Protocol::Tcp => gossips || manages || self.has_server(port),
            Protocol::Udp => gossips || listeners.data_port == Some(port),
            Protocol::Sctp => false,
        };
        is_held || self.ingress_ports.contains(&(port, protocol))
    }

    fn has_server(&self, port: u16) -> bool {
        let serves_nfs = self.nfs().server.as_ref().is_some_and(|server| server.runs);
        self.listeners.sshd.contains(&port)
            || self.api_listeners().iter().any(|api| api.port == port)
            || serves_nfs && NFS.contains(&port)
            || self.at_host_port(port).is_some()
    }
}

/// Whether two sockets on these addresses cannot have the same port.
pub(super) fn overlap(one: &str, other: &str) -> bool {
    one == other || one == "0.0.0.0" || other == "0.0.0.0"
}

//! One datagram of UDP to a machine's port. [`os::NetRequest::datagram`] explains the answers.

use crate::{Lab, Machine, Origin, Verdict};
use api::Protocol;
use node::Node;
use os::NetAnswer;

impl Lab {
    /// What a program on a machine learns from a datagram to an address.
    #[must_use]
    pub fn send_datagram(&self, from: Machine, addr: String, port: u16) -> NetAnswer {
        if self.reaches_container(from, &addr) {
            return at_container(addr);
        }
        let is_own = addr.starts_with("127.")
            || self.at(from).is_some_and(|node| node.engine().is_bridge_address(&addr));
        let to = if is_own { Some(from) } else { self.route(Some(from), &addr) };
        match to.and_then(|to| self.at(to)) {
            Some(node) => self.datagram_at(from, node, addr, port),
            None => NetAnswer::NoAnswer { addr },
        }
    }

    pub(crate) fn datagram_at(
        &self,
        from: Machine,
        node: &Node,
        addr: String,
        port: u16,
    ) -> NetAnswer {
        let to = node.machine();
        let is_closed = from != to && self.closed.contains(&(to, port));
        if is_closed || self.obstacle(Origin::Machine(from), to).is_some() {
            return NetAnswer::NoAnswer { addr };
        }
        // `ufw` does not see what goes to a published port.
        if crate::firewall::is_published(node, &addr, port, Protocol::Udp) {
            return at_container(addr);
        }
        let listens = self.host_server(node, &addr, port, Protocol::Udp).is_some();
        match self.verdict_between(from, to, port, Protocol::Udp) {
            Verdict::Accept if listens => NetAnswer::NoAnswer { addr },
            Verdict::Drop => NetAnswer::NoAnswer { addr },
            Verdict::Accept | Verdict::Reject => NetAnswer::Refused { addr },
        }
    }
}

pub(crate) const fn at_container(addr: String) -> NetAnswer {
    NetAnswer::Reached { addr, name: None, took_us: 0 }
}

//! Published ports of the routing mesh: asked ones, and dynamic ones from 30000 to 32767.
//!
//! SwarmKit: `manager/allocator/cnmallocator/portallocator.go`.

use api::{PortConfig, Protocol, PublishMode, Service};
use std::collections::{BTreeMap, BTreeSet};

/// First and last dynamic port.
const DYNAMIC: (u16, u16) = (30_000, 32_767);

/// Ports in use on every node.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Ports {
    used: BTreeSet<(Protocol, u16)>,
    /// The last dynamic port given.
    last: BTreeMap<Protocol, u16>,
}

fn in_mesh(port: &PortConfig) -> bool {
    port.publish_mode == PublishMode::Ingress
}

/// Whether the allocator is to choose the port's number.
pub(super) fn is_dynamic(port: &PortConfig) -> bool {
    in_mesh(port) && port.published_port == 0
}

impl Ports {
    /// Ports of a service as they were allocated.
    pub(crate) fn restore(&mut self, ports: &[PortConfig]) {
        self.used.extend(taken(ports));
    }

    /// Gives a deleted service's ports back.
    pub(crate) fn release(&mut self, ports: &[PortConfig]) {
        for port in taken(ports) {
            self.used.remove(&port);
        }
    }

    /// The service's ports with every published port filled in, one after the other. `None` if one
    /// is taken, even by a dynamic port before it. A failed try still uses up its numbers.
    pub(crate) fn allocate(&mut self, service: &Service) -> Option<Vec<PortConfig>> {
        let had = service.endpoint.as_ref().map_or(&[][..], |endpoint| &endpoint.ports);
        self.release(had);
        let mut ports = Vec::new();
        for port in reconciled(&service.spec.endpoint.ports, had) {
            let Some(published_port) = self.take(&port) else {
                self.release(&ports);
                self.restore(had);
                return None;
            };
            ports.push(PortConfig { published_port, ..port });
        }
        Some(ports)
    }

    fn take(&mut self, port: &PortConfig) -> Option<u16> {
        if is_dynamic(port) {
            return self.dynamic(port);
        }
        let is_free = !in_mesh(port) || self.used.insert((port.protocol, port.published_port));
        is_free.then_some(port.published_port)
    }

    fn dynamic(&mut self, port: &PortConfig) -> Option<u16> {
        let (first, last) = DYNAMIC;
        let from = self.last.get(&port.protocol).map_or(first, |given| given + 1).max(first);
        let from = if from > last { first } else { from };
        let found = (from..=last)
            .chain(first..from)
            .find(|published| !self.used.contains(&(port.protocol, *published)))?;
        self.used.insert((port.protocol, found));
        self.last.insert(port.protocol, found);
        Some(found)
    }
}

fn taken(ports: &[PortConfig]) -> impl Iterator<Item = (Protocol, u16)> {
    ports
        .iter()
        .filter(|port| in_mesh(port) && port.published_port != 0)
        .map(|port| (port.protocol, port.published_port))
}

/// The ports that are to be allocated. If there are as many as before, each dynamic port keeps
/// its number and moves behind the others (`reconcilePortConfigs`).
fn reconciled(asked: &[PortConfig], held: &[PortConfig]) -> Vec<PortConfig> {
    if asked.len() != held.len() {
        return asked.to_vec();
    }
    let (dynamic, mut ports): (Vec<_>, Vec<_>) = asked.iter().cloned().partition(is_dynamic);
    for port in dynamic {
        let is_its_own = |old: &&PortConfig| {
            PortConfig { published_port: 0, ..(*old).clone() } == port && !ports.contains(old)
        };
        let kept = held.iter().find(is_its_own).cloned();
        ports.push(kept.unwrap_or(port));
    }
    ports
}

/// Whether the ports held are the ones asked for, in any order.
pub(crate) fn satisfied(asked: &[PortConfig], held: &[PortConfig]) -> bool {
    let is_held = |port: &PortConfig| held.contains(port) && !is_dynamic(port);
    asked.len() == held.len() && reconciled(asked, held).iter().all(is_held)
}

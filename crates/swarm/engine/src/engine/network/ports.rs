//! Ports of the machine that containers publish (libnetwork `portallocator`, `drivers/bridge`).

use super::listeners::overlap;
use crate::engine::{Container, Engine, EngineEffect};
use api::{ApiError, BoundPort, ContainerId, ErrorKind, PortBinding, Protocol, Unbound};
use sim::Streams;
use std::collections::BTreeMap;

/// First port given out where none is named: Linux's `ip_local_port_range` begins there
/// (recorded: `g_local.jsonl` t=10.5, `mesh/ports.jsonl` t=755).
pub(super) const FIRST_DYNAMIC: u16 = 32_768;
/// Last of them.
const LAST_DYNAMIC: u16 = 60_999;
/// How many ports of a range are tried (`maxAllocateAttempts`).
const MAX_ATTEMPTS: usize = 10;

impl Engine {
    /// Which container has that port of the machine, and its own port behind it.
    #[must_use]
    pub fn port_owner(
        &self,
        addr: &str,
        port: u16,
        protocol: Protocol,
    ) -> Option<(ContainerId, u16)> {
        self.containers.values().find_map(|container| {
            let bound = container.ports.iter().find(|bound| {
                bound.protocol == protocol
                    && bound
                        .bindings
                        .iter()
                        .any(|(on, number)| *number == port && (on == "0.0.0.0" || on == addr))
            })?;
            Some((container.id, bound.private_port))
        })
    }

    pub(super) fn is_allocated(&self, addr: &str, port: u16, protocol: Protocol) -> bool {
        Taken::of(self.containers.values()).has(addr, port, protocol)
    }

    /// Binds what a starting container publishes, all or nothing.
    pub(in crate::engine) fn bind_ports(
        &mut self,
        id: ContainerId,
        rng: &mut Streams,
    ) -> Result<(), ApiError> {
        let Some(container) = self.containers.get(&id) else {
            return Ok(());
        };
        if !on_bridge(container) {
            return Ok(());
        }
        let endpoint = container.endpoints.values().next().map(|e| e.endpoint_id.clone());
        let endpoint = endpoint.unwrap_or_else(|| self.new_hex(rng).to_string());
        let name = container.name.clone();
        let own = self.bridge_address(id).map(|(own, _)| own).unwrap_or_default();
        let wanted = wanted(container);
        if wanted.is_empty() {
            return Ok(());
        }
        let mut taken = Taken::of(self.containers.values());
        let mut ports: Vec<BoundPort> = Vec::new();
        for (private_port, protocol, binding) in wanted {
            let inside = format!("{own}:{private_port}");
            let bound =
                self.bind_one(&mut taken, protocol, &binding, &inside).map_err(|error| {
                    let failed = "driver failed programming external connectivity";
                    error.within(&format!("{failed} on endpoint {name} ({endpoint})"))
                })?;
            let same =
                |p: &&mut BoundPort| (p.private_port, p.protocol) == (private_port, protocol);
            // bindings of one port stand side by side
            match ports.iter_mut().find(same) {
                Some(port) => port.bindings.extend(bound),
                None => ports.push(BoundPort { private_port, protocol, bindings: bound }),
            }
        }
        if let Some(container) = self.containers.get_mut(&id).filter(|_| !ports.is_empty()) {
            container.ports = ports;
            self.effects.push(EngineEffect::PortsChanged);
        }
        Ok(())
    }

    fn bind_one(
        &mut self,
        taken: &mut Taken,
        protocol: Protocol,
        binding: &PortBinding,
        inside: &str,
    ) -> Result<Vec<(String, u16)>, ApiError> {
        let addr = if binding.host_ip.is_empty() { "0.0.0.0" } else { binding.host_ip.as_str() };
        let (low, high) = range(&binding.host_port);
        let release = self.release();
        let refused = |port, why| {
            let (address, inside) = (addr.to_owned(), inside.to_owned());
            ApiError::of(
                500,
                ErrorKind::CannotBind { address, port, inside, protocol, why },
                release,
            )
        };
        let none_left = || ApiError::new(500, "all ports are allocated");
        let own = |(_, known): &(String, String)| known == addr;
        let local = addr == "0.0.0.0" || addr.starts_with("127.") || addr.contains(':');
        if !local && !self.facts.addresses.iter().any(own) && !self.is_bridge_address(addr) {
            return Err(refused(low, Unbound::ForeignAddress));
        }
        let number = if low == 0 {
            self.dynamic(taken, addr, protocol).ok_or_else(none_left)?
        } else {
            let free = (low..=high).filter(|number| !taken.has(addr, *number, protocol));
            let first = free.clone().next().ok_or_else(|| match low == high {
                true => ApiError::new(
                    500,
                    format!("Bind for {addr}:{low} failed: port is already allocated"),
                ),
                false => none_left(),
            })?;
            // 20.10 gives a range up at the first port that the kernel refuses.
            let mut tried = free.take(release.pick(1, MAX_ATTEMPTS));
            let unused = tried.find(|number| !self.is_in_use(addr, *number, protocol));
            unused.ok_or_else(|| refused(first, Unbound::InUse))?
        };
        taken.add(addr, number, protocol);
        let mut bindings = vec![(addr.to_owned(), number)];
        if binding.host_ip.is_empty() {
            bindings.push(("::".to_owned(), number));
        }
        Ok(bindings)
    }

    /// The next free one after the last given out.
    fn dynamic(&mut self, taken: &Taken, addr: &str, protocol: Protocol) -> Option<u16> {
        for _ in FIRST_DYNAMIC..=LAST_DYNAMIC {
            let next = self.next_port.entry(protocol).or_insert(FIRST_DYNAMIC);
            let number = *next;
            *next = if number >= LAST_DYNAMIC { FIRST_DYNAMIC } else { number + 1 };
            if !taken.has(addr, number, protocol) && !self.is_in_use(addr, number, protocol) {
                return Some(number);
            }
        }
        None
    }
}

/// Which ports of the machine containers have, and on which of its addresses.
struct Taken(BTreeMap<(u16, Protocol), Vec<String>>);

impl Taken {
    fn of<'a>(containers: impl Iterator<Item = &'a Container>) -> Self {
        let mut taken = Self(BTreeMap::new());
        for bound in containers.flat_map(|container| &container.ports) {
            for (addr, number) in &bound.bindings {
                taken.add(addr, *number, bound.protocol);
            }
        }
        taken
    }

    fn add(&mut self, addr: &str, number: u16, protocol: Protocol) {
        self.0.entry((number, protocol)).or_default().push(addr.to_owned());
    }

    fn has(&self, addr: &str, number: u16, protocol: Protocol) -> bool {
        let overlaps = |on: &String| overlap(on, addr);
        self.0.get(&(number, protocol)).is_some_and(|addrs| addrs.iter().any(overlaps))
    }
}

/// A container of the host's or another's network, or of none, publishes nothing.
fn on_bridge(container: &Container) -> bool {
    let mode = container.config.host.network_mode.as_str();
    !matches!(mode, "host" | "none") && !mode.starts_with("container:")
}

/// In the order in which ports are given out. 29 begins with the lowest. In 20.10 Go sorts so few
/// by insertion, with a comparison that is no order (go-connections `nat/sort.go`, `SortPortMap`).
fn wanted(container: &Container) -> Vec<(u16, Protocol, PortBinding)> {
    let host = &container.config.host;
    let mut all = Vec::new();
    for ((port, protocol), bindings) in &host.port_bindings {
        let none = [PortBinding::default()];
        let bindings = if bindings.is_empty() { &none[..] } else { bindings };
        all.extend(bindings.iter().map(|binding| (*port, *protocol, binding.clone())));
    }
    if host.publish_all_ports {
        for (port, protocol) in &container.config.exposed_ports {
            if !host.port_bindings.contains_key(&(*port, *protocol)) {
                all.push((*port, *protocol, PortBinding::default()));
            }
        }
    }
    if container.release >= api::Release::V29 {
        all.sort_by_key(|(port, protocol, _)| (*port, *protocol));
        return all;
    }
    let less = |one: &(u16, Protocol, PortBinding), other: &(u16, Protocol, PortBinding)| {
        let number = |binding: &PortBinding| binding.host_port.parse::<u16>().unwrap_or(0);
        number(&one.2) > number(&other.2)
            || one.0 > other.0
            || (one.0 == other.0 && one.1 == Protocol::Tcp)
    };
    for end in 1..all.len() {
        let mut at = end;
        while let (Some(new), Some(old)) = (all.get(at), at.checked_sub(1).and_then(|k| all.get(k)))
            && less(new, old)
        {
            all.swap(at, at - 1);
            at -= 1;
        }
    }
    all
}

/// `""`, `8000` or `8000-8010`.
fn range(text: &str) -> (u16, u16) {
    let (low, high) = text.split_once('-').unwrap_or((text, text));
    (low.parse().unwrap_or(0), high.parse().unwrap_or(0))
}

//! Containers on networks: they join, get addresses, leave, and are found by name.

use super::{attach, bridge_mac, cidr, ip_number, ip_text, mac_of, mask};
use crate::engine::Engine;
use api::{
    ApiError, ContainerConfig, ContainerId, EndpointSettings, ErrorKind, IpamConfig, Noun, Release,
    Timestamp,
};
use sim::Streams;
use std::collections::BTreeSet;
use std::ops::Range;

/// The bridge over which overlay containers reach their machine and the world.
pub(in crate::engine) const GATEWAYS: &str = "docker_gwbridge";

impl Engine {
    /// Checks what a new container asks of networks (moby `verifyNetworkingConfig`). 20.10 allows
    /// one network at first. 29 allows several, and refuses at once what it could not give later.
    pub(in crate::engine) fn check_wishes(&self, config: &ContainerConfig) -> Result<(), ApiError> {
        let bad = |why: String| Err(ApiError::new(400, why));
        if matches!(config.host.network_mode.as_str(), "container" | "container:") {
            return Err(self.error(400, ErrorKind::InvalidNetworkMode));
        }
        if config.endpoints.len() > 1 && self.release() == Release::V20_10 {
            let names: Vec<&str> = config.endpoints.keys().map(String::as_str).collect();
            return bad(format!(
                "Container cannot be connected to network endpoints: {}",
                names.join(", ")
            ));
        }
        for (name, wish) in &config.endpoints {
            if !wish.fixed_ip.is_empty() && ip_number(&wish.fixed_ip).is_none() {
                return bad(format!("invalid IPv4 address: {}", wish.fixed_ip));
            }
            let network = self.find_network(name).filter(|_| self.release() >= Release::V29);
            let refusal = |network: &super::Network| {
                let range = network.resource.ipam.first().and_then(|config| cidr(&config.subnet));
                network.refuses(self.release(), wish).or_else(|| outside(&wish.fixed_ip, range?))
            };
            if let Some(kind) = network.and_then(refusal) {
                return Err(self
                    .error(400, kind)
                    .within(&format!("invalid config for network {name}")));
            }
        }
        Ok(())
    }

    /// Joins every network that a starting container names.
    pub(in crate::engine) fn join_networks(
        &mut self,
        id: ContainerId,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<(), ApiError> {
        let Some(container) = self.containers.get(&id) else {
            return Ok(());
        };
        let config = support::Rc::clone(&container.config);
        let mode = config.host.network_mode.as_str();
        if let Some(other) = mode.strip_prefix("container:") {
            return self.join_container(id, other);
        }
        for (name, settings) in wanted_networks(&config) {
            self.join(id, &name, &settings, now, rng)?;
        }
        let sandbox = self.new_hex(rng).to_string();
        self.join_gateway(id, &sandbox);
        let mut linked = self.names_of_the_machine(&config.host.extra_hosts);
        linked.extend(self.linked(id));
        if let Some(container) = self.containers.get_mut(&id) {
            container.sandbox_id = sandbox;
            container.linked = linked;
        }
        Ok(())
    }

    /// The lines of `/etc/hosts` for `--add-host NAME:host-gateway`, which means the machine's
    /// address on the default bridge.
    fn names_of_the_machine(&self, extra_hosts: &[String]) -> Vec<String> {
        let bridge = self.find_network("bridge").and_then(|bridge| bridge.resource.ipam.first());
        let Some(address) = bridge.and_then(gateway_number).map(ip_text) else { return Vec::new() };
        let names = extra_hosts.iter().filter_map(|entry| entry.strip_suffix(":host-gateway"));
        names.map(|name| format!("{address}\t{name}\n")).collect()
    }

    /// `--link` on the default bridge, where no server answers for names (moby
    /// `daemon/container_operations.go`, `buildSandboxOptions`).
    fn linked(&self, id: ContainerId) -> Vec<String> {
        let Some(own) = self.containers.get(&id).filter(|c| c.endpoints.contains_key("bridge"))
        else {
            return Vec::new();
        };
        let line = |wish: &String| {
            let (name, alias) = link(wish);
            let other = self.container(self.find(name).ok()?)?;
            let addr = &other.endpoints.get("bridge")?.ip_address;
            let mut names = vec![alias, other.config.hostname.as_str(), other.name.as_str()];
            let mut seen = BTreeSet::new();
            names.retain(|name| seen.insert(*name));
            (!addr.is_empty()).then(|| format!("{addr}\t{}\n", names.join(" ")))
        };
        own.config.host.links.iter().filter_map(line).collect()
    }

    /// Whoever stands on overlay networks only reaches the world over `docker_gwbridge`
    /// (libnetwork `sandbox.go`, `needDefaultGW`).
    fn join_gateway(&mut self, id: ContainerId, sandbox: &str) {
        let Some(container) = self.containers.get(&id) else { return };
        let leads_out = |endpoint: &EndpointSettings| {
            let network = self.networks.get(&endpoint.network_id);
            network.is_some_and(|network| network.is_overlay() && !network.resource.internal)
        };
        let mut endpoints = container.endpoints.values();
        let needs = endpoints.clone().any(|endpoint| leads_out(endpoint))
            && endpoints.all(|endpoint| endpoint.gateway.is_empty());
        let Some(bridge) = self.find_network(GATEWAYS).filter(|_| needs) else { return };
        let network_id = bridge.resource.id.clone();
        let Some(config) = bridge.resource.ipam.first() else { return };
        let Some((first, bits)) = cidr(&config.subnet) else { return };
        let gateway = ip_number(&config.gateway).unwrap_or(first + 1);
        let Ok(addr) = self.free_address(&network_id, (first, bits), gateway, "") else { return };
        let endpoint = EndpointSettings {
            network_id: network_id.clone(),
            // as random as the sandbox's own id
            endpoint_id: sandbox.chars().rev().collect(),
            mac_address: bridge_mac(self.release(), &addr, sandbox),
            ip_address: addr,
            ip_prefix_len: bits,
            ..EndpointSettings::default()
        };
        let name = format!("gateway_{}", sandbox.get(..12).unwrap_or(sandbox));
        if let Some(bridge) = self.networks.get_mut(&network_id) {
            bridge.sandboxes.insert(id.to_string(), (name, endpoint));
        }
    }

    pub(in crate::engine) fn join(
        &mut self,
        id: ContainerId,
        name: &str,
        wish: &EndpointSettings,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<(), ApiError> {
        let place = self.attachment(id, attach::target(name, wish)).cloned();
        let known = place.as_ref().map_or(&wish.network_id, |place| &place.network);
        let Some(network) = self.networks.get(known).or_else(|| self.find_network(name)) else {
            // after its first run a container knows its networks by their ids
            let own = self.containers.get(&id).and_then(|c| c.endpoints.get(name));
            let name = own.map_or(name, |endpoint| endpoint.network_id.as_str());
            return Err(ApiError::not_found(Noun::Network, name));
        };
        if let Some(kind) = network.refuses(self.release(), wish) {
            return Err(self.error(400, kind));
        }
        let is_local = !network.is_overlay();
        let resource = network.resource.clone();
        let mut endpoint = EndpointSettings {
            network_id: resource.id.clone(),
            endpoint_id: self.new_hex(rng).to_string(),
            fixed_ip: wish.fixed_ip.clone(),
            links: wish.links.clone(),
            ..EndpointSettings::default()
        };
        if !matches!(resource.name.as_str(), "bridge" | "host" | "none") {
            endpoint.aliases.clone_from(&wish.aliases);
            let own = self.containers.get(&id);
            let hostname = own.filter(|c| c.name != c.config.hostname);
            for alias in [Some(id.short()), hostname.map(|c| c.config.hostname.clone())] {
                endpoint.aliases.extend(alias.filter(|alias| !endpoint.aliases.contains(alias)));
            }
        }
        if let Some(config) = resource.ipam.first()
            && let Some((first, bits)) = cidr(&config.subnet)
            && let Some(gateway) = gateway_number(config)
        {
            let addr = match place.filter(|_| !is_local) {
                Some(place) => place.address,
                None => self.free_address(&resource.id, (first, bits), gateway, &wish.fixed_ip)?,
            };
            endpoint.ip_prefix_len = bits;
            let host = self.containers.get(&id).map(|c| &c.config.host);
            let mac = host.map(|host| &host.mac_address).filter(|mac| !mac.is_empty());
            let made = match is_local {
                true => bridge_mac(self.release(), &addr, &endpoint.endpoint_id),
                false => mac_of(&addr),
            };
            endpoint.mac_address = mac.cloned().unwrap_or(made);
            endpoint.ip_address = addr;
            if is_local {
                endpoint.gateway = ip_text(gateway);
            }
        }
        if let Some(container) = self.containers.get_mut(&id) {
            container.endpoints.insert(resource.name.clone(), Box::new(endpoint));
            if resource.ingress {
                container.ingress = Some(resource.name.clone());
            }
        }
        self.network_event(now, &resource.id, "connect", Some(id));
        Ok(())
    }

    /// The lowest address nobody has, or the one wished for.
    pub(in crate::engine) fn free_address(
        &mut self,
        network: &str,
        (first, bits): (u32, u8),
        gateway: u32,
        wish: &str,
    ) -> Result<String, ApiError> {
        self.renew_leases();
        let mut used = self.leases.on(network).peekable();
        let boxes = self.networks.get(network).into_iter().flat_map(|n| n.sandboxes.values());
        let boxes: BTreeSet<u32> = boxes.filter_map(|(_, e)| ip_number(&e.ip_address)).collect();
        if let Some(number) = ip_number(wish) {
            if let Some(kind) = outside(wish, (first, bits)) {
                return Err(self.error(400, kind));
            }
            if used.any(|held| held == number) {
                return Err(ApiError::new(403, "Address already in use"));
            }
            return Ok(wish.to_owned());
        }
        let config = self.networks.get(network).and_then(|network| network.resource.ipam.first());
        let mut pool = config.and_then(address_pool).unwrap_or_default();
        // The pool and the leases both rise, so one walk along them finds the first gap.
        let mut is_used = |number: u32| {
            while used.next_if(|held| *held < number).is_some() {}
            used.peek() == Some(&number)
        };
        pool.find(|n| *n != gateway && !is_used(*n) && !boxes.contains(n)).map(ip_text).ok_or_else(
            || ApiError::new(403, "no available IPv4 addresses on this network's address pools"),
        )
    }

    pub(in crate::engine) fn leave_networks(&mut self, id: ContainerId, now: Timestamp) {
        let Some(container) = self.containers.get_mut(&id) else {
            return;
        };
        container.attachments.clear();
        if let Some(bridge) =
            self.networks.iter_mut().map(|(_, n)| n).find(|n| n.resource.name == GATEWAYS)
        {
            bridge.sandboxes.remove(&id.to_string());
        }
        let mut left = Vec::new();
        for (_, endpoint) in &mut container.endpoints {
            left.push(endpoint.network_id.clone());
            **endpoint = EndpointSettings {
                network_id: endpoint.network_id.clone(),
                aliases: std::mem::take(&mut endpoint.aliases),
                fixed_ip: std::mem::take(&mut endpoint.fixed_ip),
                links: std::mem::take(&mut endpoint.links),
                ..EndpointSettings::default()
            };
        }
        for network in left {
            self.network_event(now, &network, "disconnect", Some(id));
        }
    }

    /// Which container has that address, with the name of the network.
    #[must_use]
    pub fn container_at(&self, addr: &str) -> Option<(ContainerId, String)> {
        self.containers.values().find_map(|container| {
            let found = container.endpoints.iter().find(|(_, e)| e.ip_address == addr);
            found.map(|(name, _)| (container.id, name.clone()))
        })
    }

    /// The container that the machine itself reaches at that address: over a bridge, which an
    /// overlay network is not.
    #[must_use]
    pub fn on_bridge(&self, addr: &str) -> Option<ContainerId> {
        let reached = |container: &&crate::engine::Container| {
            let bridged = |e: &EndpointSettings| e.ip_address == addr && !e.gateway.is_empty();
            container.endpoints.values().any(|endpoint| bridged(endpoint))
                || self.gateway_of(container.id).is_some_and(|(own, _)| own.ip_address == addr)
        };
        self.containers.values().find(reached).map(|container| container.id)
    }

    /// The container that has no network of its own and listens on a port of the machine
    /// (`--network host`).
    #[must_use]
    pub fn at_host_port(&self, port: u16) -> Option<ContainerId> {
        let found = self
            .containers
            .values()
            .find(|container| self.shares_host(container.id) && self.listens(container.id, port));
        found.map(|container| container.id)
    }

    /// Whether a container uses the machine's own network.
    #[must_use]
    pub fn shares_host(&self, container: ContainerId) -> bool {
        self.network_owner(container).is_some_and(|c| c.endpoints.contains_key("host"))
    }

    /// (Network name, address) of a container.
    #[must_use]
    pub fn addresses_of(&self, container: ContainerId) -> Vec<(String, String)> {
        let endpoints = self.network_owner(container).map(|c| &c.endpoints);
        endpoints
            .into_iter()
            .flatten()
            .filter(|(_, endpoint)| !endpoint.ip_address.is_empty())
            .map(|(name, endpoint)| (name.clone(), endpoint.ip_address.clone()))
            .collect()
    }

    /// Whether an address would be a neighbour on a container's networks, or without a container
    /// on the machine's bridges. The ingress network does not count, since its tasks drop what
    /// they send.
    #[must_use]
    pub fn is_on_link(&self, container: Option<ContainerId>, addr: &str) -> bool {
        let endpoints = container.and_then(|id| self.network_owner(id)).map(|own| &own.endpoints);
        let networks = self.networks.values().map(|network| &network.resource);
        let attached = networks.filter(|network| match endpoints {
            Some(endpoints) => !network.ingress && endpoints.contains_key(&network.name),
            None => network.driver != "overlay",
        });
        attached.flat_map(|network| &network.ipam).any(|range| {
            range.gateway != addr
                && os::net::Range::read(&range.subnet).is_ok_and(|subnet| subnet.has(addr))
        })
    }

    /// Whether the machine itself has that address on one of its bridges.
    #[must_use]
    pub fn is_bridge_address(&self, addr: &str) -> bool {
        let local = self.networks.values().filter(|network| !network.is_overlay());
        let mut gateways = local.flat_map(|n| &n.resource.ipam).filter_map(gateway_number);
        ip_number(addr).is_some_and(|number| gateways.any(|gateway| gateway == number))
    }

    /// A container's address on the bridge that its own ports are published over, and the
    /// bridge's.
    #[must_use]
    pub fn bridge_address(&self, container: ContainerId) -> Option<(String, String)> {
        let endpoints = &self.containers.get(&container)?.endpoints;
        if let Some(own) = endpoints.values().find(|endpoint| !endpoint.gateway.is_empty()) {
            return Some((own.ip_address.clone(), own.gateway.clone()));
        }
        let (own, gateway) = self.gateway_of(container)?;
        Some((own.ip_address.clone(), gateway))
    }

    /// A container's endpoint on `docker_gwbridge`, and the bridge's address.
    pub(in crate::engine) fn gateway_of(
        &self,
        id: ContainerId,
    ) -> Option<(&EndpointSettings, String)> {
        let bridge = self.find_network(GATEWAYS)?;
        let (_, own) = bridge.sandboxes.get(&id.to_string())?;
        let config = bridge.resource.ipam.first()?;
        let first = || cidr(&config.subnet).map(|(first, _)| ip_text(first + 1));
        let gateway = Some(config.gateway.clone()).filter(|addr| !addr.is_empty());
        Some((own, gateway.or_else(first)?))
    }

    /// The address of a name in a container's `/etc/hosts`.
    pub fn in_hosts_file(&self, container: ContainerId, name: &str) -> Option<String> {
        let bytes = self.view_of(container)?.read("/etc/hosts").ok()?;
        String::from_utf8_lossy(&bytes).lines().find_map(|line| {
            let mut words = line.split('#').next()?.split_whitespace();
            let address = words.next().filter(|address| !address.contains(':'))?;
            words.any(|word| word.eq_ignore_ascii_case(name)).then(|| address.to_owned())
        })
    }

    /// Whether the network with this id has no way out. The resolver asks such networks last.
    #[must_use]
    pub fn is_internal(&self, id: &str) -> bool {
        self.find_network(id).is_some_and(|network| network.resource.internal)
    }

    /// Addresses of containers of this machine that answer to `name` on a network of its own that
    /// they share with the asker: their name, id, short id or an alias. Only the first network
    /// that has the name answers.
    #[must_use]
    pub fn resolve_local(&self, asker: ContainerId, name: &str) -> Vec<String> {
        let name = name.to_lowercase();
        let Some(own) = self.network_owner(asker) else {
            return Vec::new();
        };
        let mut found = Vec::new();
        let is_local = |endpoint: &EndpointSettings| {
            let network = self.networks.get(&endpoint.network_id);
            network.is_some_and(|network| !network.is_overlay())
        };
        let networks = own.endpoints.iter().filter(|(_, endpoint)| is_local(endpoint));
        let (internal, open): (Vec<_>, Vec<_>) = networks
            .filter(|(name, _)| !crate::engine::container::is_predefined(name))
            .partition(|(_, endpoint)| self.is_internal(&endpoint.network_id));
        for (network, endpoint) in open.into_iter().chain(internal) {
            // names that links have for this asker alone
            let links = endpoint.links.iter().map(|wish| link(wish));
            for (target, _) in links.filter(|(_, alias)| alias.to_lowercase() == name) {
                let other = self.find(target).ok().and_then(|id| self.container(id));
                let place = other.and_then(|other| other.endpoints.get(network));
                found.extend(place.map(|e| e.ip_address.clone()).filter(|a| !a.is_empty()));
            }
            if !found.is_empty() {
                break;
            }
            for other in self.containers.values() {
                let Some(endpoint) = other.endpoints.get(network) else {
                    continue;
                };
                let bare = name.strip_suffix(&format!(".{network}")).unwrap_or(&name);
                let known = other.name.to_lowercase() == bare
                    || other.id.to_string() == bare
                    || endpoint.aliases.iter().any(|alias| alias.to_lowercase() == bare);
                if known && !endpoint.ip_address.is_empty() {
                    found.push(endpoint.ip_address.clone());
                }
            }
            if !found.is_empty() {
                break;
            }
        }
        found
    }
}

/// The addresses that a network hands out: those of its `--ip-range`, or else of its subnet, but
/// never the subnet's first and last.
fn address_pool(config: &IpamConfig) -> Option<Range<u32>> {
    let (first, bits) = cidr(&config.subnet)?;
    let (start, range_bits) = cidr(&config.range).unwrap_or((first, bits));
    let end = (start | !mask(range_bits)).saturating_add(1);
    Some(start.max(first.saturating_add(1))..end.min(first | !mask(bits)))
}

/// A gateway that nobody chose takes the first address of the pool.
fn gateway_number(config: &IpamConfig) -> Option<u32> {
    ip_number(&config.gateway).or_else(|| Some(address_pool(config)?.start))
}

/// The complaint about an address that does not lie in a network's range.
pub(super) fn outside(wish: &str, (first, bits): (u32, u8)) -> Option<ErrorKind> {
    (ip_number(wish)? & mask(bits) != first & mask(bits))
        .then(|| ErrorKind::AddressOutsideSubnet(wish.to_owned()))
}

/// `CONTAINER:ALIAS`, or the container alone.
pub(super) fn link(wish: &str) -> (&str, &str) {
    let (name, alias) = wish.split_once(':').unwrap_or((wish, wish));
    (name, alias.strip_prefix('/').unwrap_or(alias))
}

/// Networks that a starting container is to join, by name, the main one first; none of its own if
/// it uses another one's.
pub(in crate::engine) fn wanted_networks(
    config: &ContainerConfig,
) -> Vec<(String, EndpointSettings)> {
    let mode = config.host.network_mode.as_str();
    if mode.starts_with("container:") {
        return Vec::new();
    }
    let main = if matches!(mode, "" | "default") { "bridge" } else { mode };
    let mut wanted: Vec<(String, EndpointSettings)> = Vec::new();
    if config.endpoints.is_empty() || !matches!(mode, "" | "default") {
        let settings = config.endpoints.get(main).cloned().unwrap_or_default();
        wanted.push((main.to_owned(), settings));
    }
    for (name, settings) in &config.endpoints {
        if !wanted.iter().any(|(known, _)| known == name) {
            wanted.push((name.clone(), settings.clone()));
        }
    }
    wanted
}

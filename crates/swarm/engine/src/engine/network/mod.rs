//! The engine's own networks and who is on which (libnetwork's bridge driver and its IPAM).
//!
//! Addresses in use are those of containers' endpoints: nothing is booked twice. The lowest free
//! one is given, as libnetwork's local IPAM does.

pub(super) mod attach;
pub(super) mod endpoints;
pub(super) mod leases;
mod links;
pub(super) mod listeners;
pub(super) mod pools;
mod ports;
pub(super) mod shared;

use super::{Engine, no_such};
use api::{
    ApiError, ContainerId, EndpointSettings, ErrorKind, Filters, IpamConfig, Labels,
    NetworkResource, NetworkSpec, Noun, Release, Response, Timestamp,
};
use litemap::LiteMap;
use sim::Streams;

/// A network that this engine knows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Network {
    /// Without its containers, which are filled in when it is shown.
    pub(crate) resource: NetworkResource,
    /// Endpoints that are no containers (`ingress-sbox`, `lb-NAME`).
    pub(crate) sandboxes: LiteMap<String, (String, EndpointSettings)>,
    /// Whether somebody chose its range: before 29.7 a container may choose its address only there.
    pub(crate) chosen_range: bool,
}

impl Network {
    fn ranges(&self) -> impl Iterator<Item = (u32, u8)> {
        self.resource.ipam.iter().filter_map(|config| cidr(&config.subnet))
    }

    /// Whether it spans machines. A bridge does not, even if its scope is the swarm.
    pub(super) fn is_overlay(&self) -> bool {
        self.resource.driver == "overlay"
    }

    fn is_predefined(&self) -> bool {
        matches!(self.resource.name.as_str(), "bridge" | "host" | "none")
    }

    /// Why a container cannot have what it wishes here (moby `validateNetworkingConfig`).
    pub(super) fn refuses(&self, release: Release, wish: &EndpointSettings) -> Option<ErrorKind> {
        let range = self.resource.ipam.first().and_then(|config| cidr(&config.subnet));
        let is_outside = range.is_none_or(|it| endpoints::outside(&wish.fixed_ip, it).is_some());
        let address = !wish.fixed_ip.is_empty();
        match self.is_predefined() {
            true if address => Some(ErrorKind::AddressOnPredefinedNetwork {
                outside: is_outside.then(|| wish.fixed_ip.clone()),
            }),
            true if !wish.aliases.is_empty() => Some(ErrorKind::AliasOnPredefinedNetwork),
            false if release >= Release::V29_7 => None,
            false if address && !self.chosen_range && self.resource.scope == "local" => {
                Some(ErrorKind::AddressWithoutSubnet)
            }
            _ => None,
        }
    }
}

/// An IPv4 address as a number.
pub(crate) fn ip_number(text: &str) -> Option<u32> {
    let mut parts = text.split('.').map(|part| part.parse::<u8>().ok());
    let mut number = 0;
    for _ in 0..4 {
        number = number << 8 | u32::from(parts.next()??);
    }
    parts.next().is_none().then_some(number)
}

/// The dotted form.
pub(crate) fn ip_text(number: u32) -> String {
    let [a, b, c, d] = number.to_be_bytes();
    format!("{a}.{b}.{c}.{d}")
}

/// `172.17.0.0/16` as (first address, mask length).
pub(crate) fn cidr(text: &str) -> Option<(u32, u8)> {
    let (addr, bits) = text.split_once('/')?;
    let bits: u8 = bits.parse().ok().filter(|bits| *bits <= 32)?;
    Some((ip_number(addr)? & mask(bits), bits))
}

/// The same of a network that is to be made.
///
/// # Errors
/// The daemon's words for a text of another form.
pub fn subnet(text: &str) -> Result<(u32, u8), ApiError> {
    let wrong = || format!("Invalid subnet {text} : invalid CIDR address: {text}");
    cidr(text).ok_or_else(|| ApiError::new(400, wrong()))
}

pub(super) const fn mask(bits: u8) -> u32 {
    if bits == 0 { 0 } else { u32::MAX << (32 - bits as u32) }
}

/// The hardware address of an endpoint on a bridge. That of 29 is random, and takes its chance from
/// the endpoint's id.
pub(super) fn bridge_mac(release: Release, ip: &str, endpoint_id: &str) -> String {
    let [a, b, c, d, e, f, ..] = sim::digest(&endpoint_id).to_le_bytes();
    release
        .pick(mac_of(ip), format!("{:02x}:{b:02x}:{c:02x}:{d:02x}:{e:02x}:{f:02x}", a & 0xfc | 2))
}

/// `02:42:ac:11:00:02` from 172.17.0.2 (libnetwork `netutils.GenerateMACFromIP`).
pub(crate) fn mac_of(ip: &str) -> String {
    let [a, b, c, d] = ip_number(ip).unwrap_or_default().to_be_bytes();
    format!("02:42:{a:02x}:{b:02x}:{c:02x}:{d:02x}")
}

impl Engine {
    /// `bridge`, `host` and `none`, as dockerd makes them at its first start.
    pub(super) fn make_default_networks(&mut self) {
        let options = [
            ("com.docker.network.bridge.default_bridge", "true"),
            ("com.docker.network.bridge.enable_icc", "true"),
            ("com.docker.network.bridge.enable_ip_masquerade", "true"),
            ("com.docker.network.bridge.host_binding_ipv4", "0.0.0.0"),
            ("com.docker.network.bridge.name", "docker0"),
            ("com.docker.network.driver.mtu", "1500"),
        ];
        for (name, driver) in [("bridge", "bridge"), ("host", "host"), ("none", "null")] {
            let is_bridge = name == "bridge";
            let id = crate::registry::made_up(&format!("{} {name}", self.facts.hostname));
            let gateway = self.release().pick("", "172.17.0.1").to_owned();
            let subnet =
                IpamConfig { subnet: "172.17.0.0/16".into(), range: String::new(), gateway };
            let resource = NetworkResource {
                id: id.to_string(),
                name: name.to_owned(),
                scope: "local".to_owned(),
                driver: driver.to_owned(),
                ipam_driver: "default".to_owned(),
                ipam: if is_bridge { vec![subnet] } else { Vec::new() },
                options: if is_bridge { labels(&options) } else { Labels::new() },
                ..NetworkResource::default()
            };
            let network = Network { resource, ..Network::default() };
            self.networks.insert(id.to_string(), network);
        }
    }

    /// By full id, name, or prefix of an id.
    pub(super) fn find_network(&self, reference: &str) -> Option<&Network> {
        if let Some(network) = self.networks.get(reference) {
            return Some(network);
        }
        let named = self.networks.values().find(|n| n.resource.name == reference);
        named.or_else(|| {
            let mut found = self.networks.values().filter(|n| n.resource.id.starts_with(reference));
            let first = found.next().filter(|_| !reference.is_empty())?;
            found.next().is_none().then_some(first)
        })
    }

    /// (container, name on the network, endpoint) of everybody on a network.
    pub(super) fn members(
        &self,
        id: &str,
    ) -> impl Iterator<Item = (ContainerId, &str, &EndpointSettings)> {
        self.containers.values().flat_map(move |container| {
            container
                .endpoints
                .values()
                .filter(move |endpoint| endpoint.network_id == id)
                .map(|endpoint| (container.id, container.name.as_str(), &**endpoint))
        })
    }

    fn shown(&self, network: &Network) -> NetworkResource {
        let mut resource = network.resource.clone();
        resource.containers = self
            .members(&resource.id)
            .filter(|(_, _, endpoint)| !endpoint.ip_address.is_empty() || resource.ipam.is_empty())
            .map(|(id, name, endpoint)| (id.to_string(), (name.to_owned(), endpoint.clone())))
            .collect();
        let boxes = network.sandboxes.iter();
        resource.containers.extend(boxes.map(|(key, value)| (key.clone(), value.clone())));
        resource
    }

    pub(super) fn network_list(&self, filters: &Filters) -> Result<Vec<NetworkResource>, ApiError> {
        super::filters::check_keys(
            self.release(),
            filters,
            &["dangling", "driver", "id", "label", "name", "scope", "type"],
        )?;
        for kind in filters.get("type").into_iter().flatten() {
            if !matches!(kind.as_str(), "builtin" | "custom") {
                return Err(ApiError::new(400, format!("invalid filter: 'type'='{kind}'")));
            }
        }
        let odd = |value: &&String| !matches!(value.as_str(), "true" | "1" | "false" | "0");
        if filters.get("dangling").into_iter().flatten().any(|value| odd(&value)) {
            let why = "invalid value for filter 'dangling', must be \"true\" (or \"1\"), or \
                       \"false\" (or \"0\")";
            return Err(ApiError::new(400, why));
        }
        let has = |key: &str, test: &dyn Fn(&str) -> bool| {
            filters.get(key).is_none_or(|values| values.iter().any(|value| test(value)))
        };
        let mut all: Vec<NetworkResource> = self
            .networks
            .values()
            .filter(|network| {
                let resource = &network.resource;
                let custom = !network.is_predefined();
                has("driver", &|v| v == resource.driver)
                    && has("id", &|v| super::filters::matches(v, &resource.id))
                    && has("name", &|v| super::filters::matches(v, &resource.name))
                    && has("scope", &|v| v == resource.scope)
                    && has("type", &|v| (v == "custom") == custom)
                    // moby looks at lists without containers here: all custom ones pass
                    && has("dangling", &|v| matches!(v, "true" | "1") == custom)
                    && super::filters::has_labels(filters, &resource.labels)
            })
            .map(|network| self.shown(network))
            .collect();
        all.sort_by(|a, b| a.name.cmp(&b.name).then(a.id.cmp(&b.id)));
        Ok(all)
    }

    pub(super) fn network_inspect(&self, reference: &str) -> Result<Response, ApiError> {
        match self.find_network(reference) {
            Some(network) => Ok(Response::Network(Box::new(self.shown(network)))),
            None => Err(ApiError::not_found(Noun::Network, reference)),
        }
    }

    /// The ranges of the networks on this machine. Bridges and overlays share one address space.
    fn used_ranges(&self) -> Vec<(u32, u8)> {
        self.networks.values().flat_map(Network::ranges).collect()
    }

    /// Refuses the ranges of an overlay if one of the machine's own networks has a part of them.
    pub(super) fn check_overlay_ranges(&self, ipam: &[IpamConfig]) -> Result<(), ApiError> {
        let own = self.networks.values().filter(|network| !network.is_overlay());
        for used in own.flat_map(Network::ranges) {
            let mut wanted = ipam.iter().filter_map(|config| cidr(&config.subnet));
            if wanted.any(|range| overlap(range, used)) {
                return Err(self.error(403, ErrorKind::PoolOverlaps));
            }
        }
        Ok(())
    }

    /// A network of this engine (`docker network create` without `-d overlay`).
    pub(super) fn network_create(
        &mut self,
        spec: NetworkSpec,
        _check_duplicate: bool,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Response, ApiError> {
        let name = spec.annotations.name.clone();
        let bad = |status, text: String| Err(ApiError::new(status, text));
        if matches!(name.as_str(), "bridge" | "host" | "none" | "default") {
            return bad(403, format!("operation is not permitted on predefined {name} network"));
        }
        if name.is_empty() {
            return Err(self.error(409, ErrorKind::EmptyNetworkName));
        }
        if self.networks.values().any(|n| n.resource.name == name) {
            return bad(409, format!("network with name {name} already exists"));
        }
        match spec.driver.as_str() {
            "" | "bridge" | "macvlan" | "ipvlan" => {}
            "host" | "null" => {
                let driver = &spec.driver;
                return bad(403, format!("only one instance of \"{driver}\" network is allowed"));
            }
            other => return bad(404, format!("plugin \"{other}\" not found")),
        }
        if spec.ingress {
            return bad(400, "Ingress network can only be global scope network".to_owned());
        }
        // 29 has ranges of its own for IPv6.
        let needs_range = self.release().pick(spec.ipv6, false);
        if needs_range && !spec.ipam.iter().any(|config| config.subnet.contains("::")) {
            let why = "could not find an available, non-overlapping IPv6 address pool among the \
                       defaults to assign to the network";
            return bad(404, why.to_owned());
        }
        let mut ipam = Vec::new();
        for config in &spec.ipam {
            let (first, bits) = subnet(&config.subnet)?;
            let (given, right) = (&config.subnet, format!("{}/{bits}", ip_text(first)));
            if *given != right && self.release() >= Release::V29 {
                let why = format!("invalid subnet {given}: it should be {right}");
                return bad(400, format!("invalid network config:\n{why}"));
            }
            if self.used_ranges().iter().any(|other| overlap((first, bits), *other)) {
                return Err(self.error(403, ErrorKind::PoolOverlaps));
            }
            ipam.push(config.clone());
        }
        if ipam.len() > 1 && matches!(spec.driver.as_str(), "" | "bridge") {
            return bad(403, "bridge driver doesn't support multiple subnets".to_owned());
        }
        let chosen_range = !ipam.is_empty();
        if !chosen_range {
            ipam.push(self.default_range()?);
        }
        let id = self.new_id(rng).to_string();
        let driver = if spec.driver.is_empty() { "bridge".to_owned() } else { spec.driver };
        let resource = NetworkResource {
            id: id.clone(),
            name: name.clone(),
            created: now,
            scope: "local".to_owned(),
            driver: driver.clone(),
            enable_ipv6: spec.ipv6,
            internal: spec.internal,
            attachable: spec.attachable,
            ipam_driver: "default".to_owned(),
            ipam,
            options: spec.driver_options,
            labels: spec.annotations.labels,
            ..NetworkResource::default()
        };
        let network = Network { resource, chosen_range, ..Network::default() };
        self.networks.insert(id.clone(), network);
        // this one libnetwork makes without the daemon's knowledge
        if name != "docker_gwbridge" {
            self.network_event(now, &id, "create", None);
        }
        Ok(Response::Created { id, warnings: Vec::new() })
    }

    pub(super) fn network_remove(
        &mut self,
        reference: &str,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        let Some(network) = self.find_network(reference) else {
            return Err(ApiError::not_found(Noun::Network, reference));
        };
        let (id, name) = (network.resource.id.clone(), network.resource.name.clone());
        if network.is_predefined() {
            return Err(ApiError::new(
                403,
                format!("{name} is a pre-defined network and cannot be removed"),
            ));
        }
        let shown = self.shown(network);
        if !shown.containers.is_empty() {
            let short = |(name, endpoint): &(String, EndpointSettings)| {
                (name.clone(), endpoint.endpoint_id.get(..12).unwrap_or_default().to_owned())
            };
            let endpoints = shown.containers.values().map(short).collect();
            let kind = ErrorKind::NetworkInUse { name: shown.name, id: shown.id, endpoints };
            return Err(self.error(403, kind));
        }
        self.network_event(now, &id, "destroy", None);
        self.networks.remove(&id);
        Ok(Response::Done)
    }

    pub(super) fn network_prune(
        &mut self,
        filters: &Filters,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        super::filters::check_keys(self.release(), filters, &["label", "label!", "until"])?;
        let mut gone: Vec<(String, String)> = self
            .networks
            .values()
            .filter(|n| n.resource.scope == "local" && !n.is_predefined())
            .filter(|n| self.shown(n).containers.is_empty())
            .filter(|n| super::filters::has_labels(filters, &n.resource.labels))
            .filter(|n| super::filters::is_before(filters, n.resource.created, 0))
            .map(|n| (n.resource.id.clone(), n.resource.name.clone()))
            .collect();
        self.in_map_order(&mut gone, |(_, name)| self.rank(name));
        for (id, _) in &gone {
            self.network_event(now, id, "destroy", None);
            self.networks.remove(id);
        }
        self.prune_event(now, "network", 0);
        let deleted = gone.into_iter().map(|(_, name)| name).collect();
        Ok(Response::Pruned { deleted, reclaimed: 0 })
    }

    pub(super) fn network_connect(
        &mut self,
        network: &str,
        container: &str,
        endpoint: EndpointSettings,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Response, ApiError> {
        let id = self.find(container)?;
        let target = self.container(id).ok_or_else(|| no_such(container))?;
        let running = target.is_running();
        let place = self.attachment(id, network).map(|place| place.network.as_str());
        let found = self.find_network(place.unwrap_or(network));
        let name = match found {
            Some(found) => found.resource.name.clone(),
            // looked for when it starts
            None if !running => network.to_owned(),
            None => return Err(ApiError::not_found(Noun::Network, network)),
        };
        if found.is_some_and(Network::is_predefined) && !endpoint.aliases.is_empty() {
            return Err(self.error(400, ErrorKind::AliasOnPredefinedNetwork));
        }
        if target.endpoints.contains_key(&name) {
            // 29 only notes the wish of a container that does not run.
            if !running && self.release() >= Release::V29 {
                return Ok(Response::Done);
            }
            let container = &target.name;
            let text = if found.is_some_and(|network| network.resource.scope == "local") {
                format!("endpoint with name {container} already exists in network {name}")
            } else {
                format!("{container} is already attached to network {name}")
            };
            return Err(ApiError::new(403, text));
        }
        let mode = target.config.host.network_mode.as_str();
        let has_left_all = running && target.endpoints.is_empty();
        let joins = |wanted: &str| !has_left_all && (name == wanted || mode == wanted);
        let conflict = if name == "host" && mode != "host" {
            return Err(self.error(400, ErrorKind::HostNetworkLater));
        } else if joins("host") || mode.starts_with("container:") {
            super::SHARED_NAMESPACE
        } else if joins("none") {
            "container cannot be connected to multiple networks with one of the networks in \
             private (none) mode"
        } else {
            ""
        };
        if !conflict.is_empty() {
            return Err(ApiError::new(400, conflict));
        }
        if running {
            self.join(id, network, &endpoint, now, rng)?;
        }
        if let Some(target) = self.containers.get_mut(&id) {
            let config = support::Rc::make_mut(&mut target.config);
            // From now on the endpoints decide what a start joins, so the bridge needs one too.
            if config.host.network_mode == "default" && config.endpoints.is_empty() && !has_left_all
            {
                config.endpoints.insert("bridge".to_owned(), EndpointSettings::default());
            }
            config.endpoints.insert(name, endpoint);
        }
        self.changed();
        Ok(Response::Done)
    }

    pub(super) fn network_disconnect(
        &mut self,
        network: &str,
        container: &str,
        force: bool,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        let missing = |error| match force {
            true => ApiError::new(404, format!("endpoint {container} not found")),
            false => error,
        };
        let id = self.find(container).map_err(missing)?;
        let Some(found) = self.find_network(network) else {
            return Err(ApiError::not_found(Noun::Network, network));
        };
        let (id_of_network, name) = (found.resource.id.clone(), found.resource.name.clone());
        let Some(target) = self.containers.get_mut(&id) else {
            return Err(no_such(container));
        };
        if name == "host" && target.is_running() && target.config.host.network_mode == "host" {
            return Err(ApiError::new(400, super::wording::stays_on_host(target.release)));
        }
        let config = support::Rc::make_mut(&mut target.config);
        let planned = config.endpoints.remove(&name).is_some();
        target.attachments.retain(|_, place| place.network != id_of_network);
        let Some(endpoint) = target.endpoints.remove(&name) else {
            if planned {
                return Ok(Response::Done);
            }
            let the = if target.is_running() { "" } else { target.release.pick("", "the ") };
            let why = format!("container {id} is not connected to {the}network {name}");
            return Err(ApiError::new(403, why));
        };
        self.network_event(now, &endpoint.network_id, "disconnect", Some(id));
        self.changed();
        Ok(Response::Done)
    }

    pub(super) fn network_event(
        &mut self,
        now: Timestamp,
        id: &str,
        action: &str,
        container: Option<ContainerId>,
    ) {
        let hidden = container.and_then(|id| self.container(id)).is_some_and(|it| it.hidden);
        let Some(network) = self.networks.get(id).filter(|_| !hidden) else {
            return;
        };
        let resource = &network.resource;
        let mut attributes = Labels::new();
        attributes.insert("name".to_owned(), resource.name.clone());
        attributes.insert("type".to_owned(), resource.driver.clone());
        if let Some(container) = container {
            attributes.insert("container".to_owned(), container.to_string());
        }
        self.changed();
        self.event(now, "network", action, id, attributes);
    }
}

fn overlap(one: (u32, u8), other: (u32, u8)) -> bool {
    let shorter = mask(one.1.min(other.1));
    one.0 & shorter == other.0 & shorter
}

pub(super) fn labels(pairs: &[(&str, &str)]) -> Labels {
    pairs.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect()
}

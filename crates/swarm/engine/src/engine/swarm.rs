//! What a swarm's agent needs of the engine beyond the API: containers with addresses that the
//! swarm gave, and this machine's part of overlay networks.

use super::container::create::Create;
use super::container::is_plain;
use super::network::endpoints::GATEWAYS;
use super::network::{Network, bridge_mac, cidr, labels, mac_of};
use super::{Busy, Container, Engine, Job, TaskFile, timing};
use api::{
    ApiError, ContainerConfig, ContainerId, ContainerState, EndpointSettings, IpamConfig,
    NetworkResource, TaskId, Timestamp,
};
use sim::Streams;

/// The network namespace in which a node balances the connections of the routing mesh.
const SANDBOX: &str = "ingress-sbox";
/// How long a node takes to tear the ingress network down (engine 28.5.2).
const TEARDOWN_US: u64 = 300_000;

impl Engine {
    /// Makes the container of a task; answered to `call` like `docker create`.
    pub(crate) fn create_task_container(
        &mut self,
        call: u64,
        name: String,
        config: ContainerConfig,
        secrets: Vec<TaskFile>,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let create = Create { call, name, config: Box::new(config), secrets };
        if let Err(error) = self.create(create, now, rng) {
            self.done(call, Err(error));
        }
    }

    /// State of a container and whether it is between two states.
    pub(crate) fn state_of(&self, id: ContainerId) -> Option<(&ContainerState, bool)> {
        let container = self.containers.get(&id)?;
        Some((&container.state, container.busy != Busy::No))
    }

    /// (host address and port) pairs of a container: host-mode ports as bound.
    pub(crate) fn bound_ports(&self, id: ContainerId) -> Vec<api::BoundPort> {
        self.containers.get(&id).map(|c| c.ports.clone()).unwrap_or_default()
    }

    /// Containers that some task of a swarm made, with the task's id: all, or those among some.
    pub(crate) fn task_containers(
        &self,
        among: Option<&[ContainerId]>,
    ) -> Vec<(ContainerId, Option<TaskId>)> {
        let of_task = |c: &Container| {
            let task = c.config.labels.get("com.docker.swarm.task.id")?;
            (c.busy != Busy::Removing).then(|| (c.id, TaskId::parse(task)))
        };
        match among {
            Some(ids) => ids.iter().filter_map(|id| of_task(self.container(*id)?)).collect(),
            None => self.containers.values().filter_map(of_task).collect(),
        }
    }

    /// The lines a container has logged.
    #[must_use]
    pub fn log_of(&self, id: ContainerId) -> support::Rc<Vec<api::dispatch::LogLine>> {
        self.containers.get(&id).map(|c| support::Rc::clone(&c.log)).unwrap_or_default()
    }

    /// The lab's last note about a container's health check.
    #[must_use]
    pub fn probe_note_of(&self, id: ContainerId) -> Option<&api::Note> {
        self.containers.get(&id)?.probe_note.as_ref()
    }

    /// Overlay networks that a container is on, for the time its start takes.
    pub(super) fn overlays_of(&self, id: ContainerId) -> usize {
        let endpoints = self.containers.get(&id).map(|c| &c.endpoints);
        endpoints
            .into_iter()
            .flat_map(|all| all.values())
            .filter(|e| self.networks.get(&e.network_id).is_some_and(Network::is_overlay))
            .count()
    }

    /// `docker_gwbridge`, through which overlay containers and the mesh reach the machine; made
    /// when the node joins a swarm.
    pub(crate) fn make_gwbridge(&mut self, now: Timestamp, rng: &mut Streams) {
        if self.find_network(GATEWAYS).is_some() {
            return;
        }
        let spec = api::NetworkSpec {
            annotations: api::Annotations {
                name: GATEWAYS.to_owned(),
                ..api::Annotations::default()
            },
            driver_options: labels(&[
                ("com.docker.network.bridge.enable_icc", "false"),
                ("com.docker.network.bridge.enable_ip_masquerade", "true"),
                ("com.docker.network.bridge.name", GATEWAYS),
            ]),
            ..api::NetworkSpec::default()
        };
        let _made = self.network_create(spec, true, now, rng);
        let endpoint_id = self.new_hex(rng).to_string();
        self.plug_ingress_sandbox(endpoint_id);
    }

    /// Gives the ingress sandbox its place on `docker_gwbridge`, unless it has one.
    fn plug_ingress_sandbox(&mut self, endpoint_id: String) {
        let bridge = self.find_network(GATEWAYS);
        let Some(bridge) = bridge.filter(|bridge| !bridge.sandboxes.contains_key(SANDBOX)) else {
            return;
        };
        let network_id = bridge.resource.id.clone();
        let subnet = bridge.resource.ipam.first().and_then(|ipam| cidr(&ipam.subnet));
        let Some((first, bits)) = subnet else { return };
        let Ok(address) = self.free_address(&network_id, (first, bits), first + 1, "") else {
            return;
        };
        let endpoint = EndpointSettings {
            network_id: network_id.clone(),
            mac_address: bridge_mac(self.facts.release, &address, &endpoint_id),
            endpoint_id,
            ip_address: address,
            ip_prefix_len: bits,
            ..EndpointSettings::default()
        };
        if let Some(bridge) = self.networks.get_mut(&network_id) {
            bridge.sandboxes.insert(SANDBOX.to_owned(), (format!("gateway_{SANDBOX}"), endpoint));
        }
    }

    fn unplug_ingress_sandbox(&mut self) {
        for (_, network) in &mut self.networks {
            network.sandboxes.remove(SANDBOX);
        }
    }

    /// The ingress sandbox is gone: the node left its swarm. The bridge itself stays.
    pub fn drop_ingress_sandbox(&mut self, now: Timestamp) {
        self.unplug_ingress_sandbox();
        self.leave_swarm_networks(now);
        self.changed();
    }

    /// Begins to tear down the ingress network, which can be inspected for a moment longer.
    pub(crate) fn drop_ingress_soon(&mut self, id: String, now: Timestamp) {
        self.after(now, TEARDOWN_US, Job::DropNetwork { id });
    }

    /// Whether the network of this name is the routing mesh's, which may have any name.
    #[must_use]
    pub fn is_ingress(&self, name: &str) -> bool {
        self.networks().any(|network| network.ingress && network.name == name)
    }

    /// The name of the ingress network, if a container would send to this address over it. A task
    /// drops all that it sends there, except pings and its answers to the mesh (libnetwork
    /// `addRedirectRules`).
    #[must_use]
    pub fn ingress_towards(&self, container: ContainerId, address: &str) -> Option<&str> {
        let name = self.network_owner(container)?.ingress.as_deref()?;
        let subnets = self.find_network(name)?.resource.ipam.iter();
        let mut ranges = subnets.flat_map(|config| os::net::Range::read(&config.subnet));
        ranges.any(|range| range.has(address)).then_some(name)
    }

    /// A network of the swarm is used on this machine from now on; `lb` is this node's
    /// load-balancing address there (CIDR), if it has one.
    ///
    /// # Errors
    /// If a network of the machine has a part of its subnet, which the managers cannot know, or
    /// if the machine has no subnet left for a bridge.
    pub(crate) fn provide_network(
        &mut self,
        network: &api::Network,
        lb: Option<&str>,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<(), ApiError> {
        let id = network.id.to_string();
        let name = network.spec.annotations.name.clone();
        if !self.networks.contains_key(&id) {
            self.check_overlay_ranges(&network.ipam)?;
            // SwarmKit drops the subnets of a network that each node makes for itself.
            let ipam =
                if network.is_overlay() { ipam_of(network) } else { vec![self.default_range()?] };
            let resource = NetworkResource {
                id: id.clone(),
                name: name.clone(),
                created: network.meta.created_at,
                scope: "swarm".to_owned(),
                driver: if network.spec.driver.is_empty() {
                    "overlay".to_owned()
                } else {
                    network.spec.driver.clone()
                },
                enable_ipv6: network.spec.ipv6,
                internal: network.spec.internal,
                attachable: network.spec.attachable,
                ingress: network.spec.ingress,
                ipam_driver: "default".to_owned(),
                ipam,
                options: network.driver_state.clone(),
                labels: network.spec.annotations.labels.clone(),
                ..NetworkResource::default()
            };
            self.networks.insert(id.clone(), Network { resource, ..Network::default() });
            if network.spec.ingress {
                self.after(now, timing::INGRESS_US, Job::NetworkMade { id: id.clone() });
            } else {
                self.network_event(now, &id, "create", None);
            }
        }
        let key = if network.spec.ingress { SANDBOX.to_owned() } else { format!("lb-{name}") };
        let wanted = lb.and_then(|lb| lb.split_once('/'));
        let has = self.networks.get(&id).and_then(|n| n.sandboxes.get(&key));
        let same = match (has, wanted) {
            (Some((_, endpoint)), Some((addr, _))) => endpoint.ip_address == addr,
            (None, None) => true,
            (Some(_), None) | (None, Some(_)) => false,
        };
        if same {
            return Ok(());
        }
        let endpoint_id = self.new_hex(rng).to_string();
        if network.spec.ingress {
            // Another draw would change the ids that come after it in a kept work.
            self.plug_ingress_sandbox(endpoint_id.chars().rev().collect());
        }
        if let (Some(kept), Some((addr, bits))) = (self.networks.get_mut(&id), wanted) {
            let endpoint = EndpointSettings {
                network_id: id,
                endpoint_id,
                mac_address: mac_of(addr),
                ip_address: addr.to_owned(),
                ip_prefix_len: bits.parse().unwrap_or(24),
                ..EndpointSettings::default()
            };
            kept.sandboxes.insert(key, (format!("{name}-endpoint"), endpoint));
            self.changed();
        }
        Ok(())
    }

    /// A network of the swarm is no longer used here: nobody of this machine is on it.
    pub(crate) fn drop_network(&mut self, id: &str, now: Timestamp) -> bool {
        if self.is_network_used(id) {
            return false;
        }
        if self.networks.get(id).is_some_and(|network| !network.resource.ingress) {
            self.network_event(now, id, "destroy", None);
        }
        let Some(gone) = self.networks.remove(id) else { return false };
        if gone.resource.ingress && !self.networks().any(|network| network.ingress) {
            self.unplug_ingress_sandbox();
        }
        self.changed();
        true
    }

    /// Whether a container of this machine, running or not, is meant to be on that network. That
    /// of a task counts only while it runs.
    #[must_use]
    pub(crate) fn is_network_used(&self, id: &str) -> bool {
        let on = |c: &Container| c.endpoints.values().any(|e| e.network_id == id);
        let means = |c: &Container| c.config.endpoints.values().any(|e| e.network_id == id);
        self.containers.values().any(|c| (on(c) && c.is_running()) || (means(c) && is_plain(c)))
    }

    /// Networks of the swarm that are on this machine: (id, name).
    #[must_use]
    pub(crate) fn swarm_networks(&self) -> Vec<(String, String)> {
        self.networks
            .values()
            .filter(|n| n.resource.scope == "swarm")
            .map(|n| (n.resource.id.clone(), n.resource.name.clone()))
            .collect()
    }
}

fn ipam_of(network: &api::Network) -> Vec<IpamConfig> {
    if network.ipam.is_empty() { network.spec.ipam.clone() } else { network.ipam.clone() }
}

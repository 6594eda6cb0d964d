//! The tasks and containers behind a name or an address, as a node's containers see them
//! (libnetwork `resolver.go`, `sandbox.go`).

use crate::{Machine, Node};
use api::{ContainerId, ContainerStatusWord, NetworkId, ServiceId, TaskId};
use engine::EndpointRecord;
use sim::Streams;

/// The owner of an address, seen from a container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Owner {
    /// A service, by its virtual address on a network.
    Service(NetworkId, ServiceId),
    /// A task or an attached container on a machine, with its name on the network.
    Task {
        /// The machine on which it runs.
        machine: Machine,
        /// Its task's id.
        task: TaskId,
        /// Its name with the network's, such as `web.1.abc….loja`.
        name: String,
    },
    /// A container of this machine.
    Container(ContainerId),
    /// This machine.
    Host,
    /// The node does not know the address.
    Unknown,
}

/// An address without its mask.
#[must_use]
pub fn bare(cidr: &str) -> &str {
    cidr.split('/').next().unwrap_or(cidr)
}

impl Node {
    /// The swarm networks that a container is on, by name.
    fn shared_networks(&self, container: ContainerId) -> Vec<(NetworkId, String)> {
        let on = self.engine.addresses_of(container);
        let all = self.mesh.networks.iter().filter(|(_, name)| on.iter().any(|(n, _)| n == *name));
        all.map(|(id, name)| (*id, name.clone())).collect()
    }

    /// Those of them that have names, which the ingress network does not (libnetwork
    /// `addSvcRecords`).
    fn networks_with_names(&self, container: ContainerId) -> Vec<(NetworkId, String)> {
        let mut networks = self.shared_networks(container);
        networks.retain(|(_, name)| !self.engine.is_ingress(name));
        networks
    }

    /// Whether a container has the engine's own resolver.
    #[must_use]
    pub fn on_user_network(&self, container: ContainerId) -> bool {
        let own = |name: &str| !matches!(name, "bridge" | "host" | "none");
        self.engine.addresses_of(container).iter().any(|(name, _)| own(name))
    }

    /// The address of a name in a container's `/etc/hosts`, which comes before any server.
    pub fn in_hosts_file(&mut self, container: ContainerId, name: &str) -> Option<String> {
        self.engine.in_hosts_file(container, name)
    }

    /// The addresses behind a name, as far as the engine's resolver knows it. The first network
    /// that has the name answers, and the swarm's networks come before the machine's own.
    pub fn resolve(&mut self, container: ContainerId, wanted: &str) -> Vec<String> {
        if !self.on_user_network(container) {
            return Vec::new();
        }
        let mut networks = self.networks_with_names(container);
        networks.sort_by_key(|(id, name)| (self.engine.is_internal(id.as_str()), name.clone()));
        for (network, label) in networks {
            let addresses = self.swarm_name(network, &label, wanted);
            if !addresses.is_empty() {
                return addresses;
            }
        }
        let mut local = self.engine.resolve_local(container, wanted);
        if local.len() > 1 {
            self.rng.stream("dns-local").shuffle(&mut local);
        }
        local
    }

    /// The addresses of a name on one network. The name is a service's, an alias, `tasks.NAME` or a
    /// task's own. All who share it are in the answer, in a new order at each question.
    fn swarm_name(&mut self, network: NetworkId, label: &str, wanted: &str) -> Vec<String> {
        let suffix = format!(".{}", label.to_lowercase());
        let wanted = wanted.strip_suffix(&suffix).unwrap_or(wanted);
        let (tasks_only, name) = match wanted.strip_prefix("tasks.") {
            Some(rest) => (true, rest),
            None => (false, wanted),
        };
        let mut addresses = Vec::new();
        for ((_, _, on), record) in &self.mesh.records {
            if *on != network {
                continue;
            }
            let mut own = std::iter::once(&record.task_name).chain(&record.task_aliases);
            let names_task = own.any(|own| own.to_lowercase() == wanted);
            let names_service = record.service_name.to_lowercase() == name
                || record.aliases.iter().any(|alias| alias.to_lowercase() == name);
            let vip = bare(&record.vip);
            let by_vip = !tasks_only && !vip.is_empty();
            if names_service && by_vip && !addresses.contains(&vip) {
                addresses.push(vip);
            }
            // A task that is being stopped leaves `tasks.NAME`, but the service's name still
            // resolves.
            if !record.disabled && (names_task || names_service && !by_vip) {
                addresses.push(bare(&record.ip));
            }
        }
        if addresses.len() > 1 {
            self.rng.stream("dns").shuffle(&mut addresses);
        }
        addresses.into_iter().map(str::to_owned).collect()
    }

    /// The name behind an address on the networks of a container.
    #[must_use]
    pub fn reverse(&self, container: ContainerId, addr: &str) -> Option<String> {
        let shared = self.networks_with_names(container);
        self.mesh.records.iter().find_map(|((_, _, network), record)| {
            let (_, label) = shared.iter().find(|(id, _)| id == network)?;
            (bare(&record.ip) == addr).then(|| format!("{}.{label}", record.task_name))
        })
    }

    /// The owner of an address, seen from a container.
    #[must_use]
    pub fn owner_of(&self, container: ContainerId, address: &str) -> Owner {
        if address.starts_with("127.") {
            let shares = self.engine.shares_host(container);
            return if shares { Owner::Host } else { Owner::Container(container) };
        }
        let shared = self.shared_networks(container);
        for ((machine, task, network), record) in &self.mesh.records {
            let Some((_, label)) = shared.iter().find(|(id, _)| id == network) else { continue };
            if bare(&record.vip) == address
                && let Some(service) = record.service
            {
                return Owner::Service(*network, service);
            }
            if bare(&record.ip) == address {
                let name = format!("{}.{label}", record.task_name);
                return Owner::Task { machine: *machine, task: *task, name };
            }
        }
        if let Some((found, network)) = self.engine.container_at(address) {
            // The daemon's rules in iptables keep one bridge from another.
            let own = self.engine.addresses_of(container);
            let is_near = own.is_empty() || own.iter().any(|(name, _)| *name == network);
            return if is_near { Owner::Container(found) } else { Owner::Unknown };
        }
        if self.engine.is_bridge_address(address) { Owner::Host } else { Owner::Unknown }
    }

    /// The container behind a record: that of the task, else a plain one with that address.
    #[must_use]
    pub fn container_of(&self, task: TaskId, address: &str) -> Option<ContainerId> {
        let found = self.engine.containers_of(task).next().map(|(id, _)| id);
        found.or_else(|| self.engine.container_at(address).map(|(id, _)| id))
    }

    /// The container in which a task runs. A paused one still accepts connections.
    #[must_use]
    pub fn running(&self, task: TaskId) -> Option<ContainerId> {
        let alive = [ContainerStatusWord::Running, ContainerStatusWord::Paused];
        self.engine.containers_of(task).find(|(_, status)| alive.contains(status)).map(|(id, _)| id)
    }

    /// Takes a turn of a service's ring on a network, as IPVS does. Returns the task with its
    /// machine.
    pub fn turn(
        &mut self,
        network: NetworkId,
        service: ServiceId,
    ) -> Option<(TaskId, Machine, EndpointRecord)> {
        let task = self.mesh_mut().turn((network, service))?;
        let (machine, record) = self.mesh.record(task, network)?;
        Some((task, machine, record.clone()))
    }

    /// The address that the node's balancer has on a network, as the node was told it last.
    #[must_use]
    pub fn balancer_address(&self, network: NetworkId) -> Option<&str> {
        self.swarm.as_ref()?.agent.as_ref()?.lb_address(network).map(bare)
    }

    /// The node's random streams, so that a replay can answer their draws.
    pub const fn draws_mut(&mut self) -> &mut Streams {
        &mut self.rng
    }
}

//! The swarm's part of `docker info` (moby `daemon/cluster/cluster.go`, `Info`).

use super::{Learned, texts};
use crate::calls::Call;
use crate::mesh::Neighbour;
use crate::state::Stopped;
use crate::{CallId, Machine, Node, NodeContext, host_of};
use api::{LocalNodeState, NetworkService, NetworkTask, Request, Response, SwarmInfo};
use std::collections::{BTreeMap, BTreeSet};

/// The random stream for the order in which a node that is no manager lists its managers.
pub(crate) const REMOTES: &str = "remotes-order";

impl Node {
    /// Adds to the engine's answer what only the daemon knows of the swarm.
    pub(crate) fn fill_in(
        &mut self,
        cx: &dyn NodeContext,
        call: CallId,
        response: Response,
    ) -> Response {
        match (response, self.calls.get(&call)) {
            (Response::Info(mut info), Some(Call::Swarm(work))) => {
                info.swarm = self.swarm_info(&work.learned);
                if !info.swarm.control_available {
                    // Docker keeps the managers in a Go map, so their order is random.
                    let mut all = std::mem::take(&mut info.swarm.remote_managers);
                    while let Some(at) =
                        self.rng.stream(REMOTES).pick(u32::try_from(all.len()).unwrap_or(0))
                    {
                        info.swarm.remote_managers.push(all.remove(at as usize));
                    }
                }
                Response::Info(info)
            }
            (Response::Network(mut network), work) if network.scope == "swarm" => {
                network.peers = self.network_peers(cx, &network.id, network.ingress);
                if network.driver == "overlay" {
                    network.allocated = self.allocated_on(&network.id);
                }
                if let Some(Call::Swarm(work)) = work
                    && matches!(work.request, Request::NetworkInspect { verbose: true, .. })
                {
                    network.services = self.network_services(cx, &network.id);
                }
                let engine = &self.engine;
                engine.in_map_order(&mut network.peers, |(_, addr)| engine.rank(addr));
                for service in network.services.values_mut() {
                    engine.in_map_order(&mut service.tasks, |task| {
                        engine.rank(task.name.rsplit_once('.').map_or("", |(slot, _)| slot))
                    });
                }
                Response::Network(network)
            }
            (response, _) => response,
        }
    }

    /// The addresses of services, tasks and nodes on a network, if this node is a manager.
    fn allocated_on(&self, id: &str) -> Option<Vec<String>> {
        let store = &self.swarm.as_ref()?.manager.as_ref()?.store;
        let living = store.tasks().filter(|task| task.status.state <= api::TaskState::Running);
        let attached = living.flat_map(|task| task.networks.iter());
        let attached = attached.chain(store.nodes().flat_map(|node| &node.attachments));
        let attached = attached.filter(|it| it.network.as_str() == id).flat_map(|it| &it.addresses);
        let virtual_ips =
            store.services().flat_map(|it| &it.endpoint).flat_map(|it| it.virtual_ips.iter());
        let virtual_ips = virtual_ips.filter(|it| it.network.as_str() == id).map(|it| &it.addr);
        Some(attached.chain(virtual_ips).cloned().collect())
    }

    /// Another node as gossip knows it, if gossip hears it or has not given it up yet.
    fn neighbour_of(&self, cx: &dyn NodeContext, machine: Machine) -> Option<Neighbour> {
        if machine == self.machine {
            return self.neighbour();
        }
        match self.mesh.silent.get(&machine) {
            Some(silent) => silent.neighbour.clone().filter(|_| !silent.given_up),
            None => cx.neighbour(machine).filter(|_| self.hears(cx, machine)),
        }
    }

    /// The nodes that gossip knows on a network, as (name in gossip, address). All nodes are on
    /// `ingress`. The peers of any other network are known only to nodes that are on it.
    fn network_peers(
        &self,
        cx: &dyn NodeContext,
        id: &str,
        ingress: bool,
    ) -> Vec<(String, String)> {
        let has = |of: Machine| {
            let mut records = self.mesh.records.keys();
            ingress || records.any(|(owner, _, on)| *owner == of && on.as_str() == id)
        };
        if !has(self.machine) {
            return Vec::new();
        }
        let heard = self.swarm_id().map(|swarm| cx.members(swarm));
        let mut all: BTreeSet<Machine> = heard.unwrap_or_default().into_iter().collect();
        all.extend(self.mesh.silent.keys().copied().chain([self.machine]));
        let name = |peer: &Neighbour| format!("{:016x}", sim::digest(&("gossip", peer.node)));
        all.into_iter()
            .filter(|machine| has(*machine))
            .filter_map(|machine| self.neighbour_of(cx, machine))
            .filter_map(|peer| Some((name(&peer).get(..12)?.to_owned(), peer.addr)))
            .collect()
    }

    /// Services and tasks on a network, as this node's gossip has them (libnetwork `agent.go`,
    /// `Services`).
    fn network_services(&self, cx: &dyn NodeContext, id: &str) -> BTreeMap<String, NetworkService> {
        let mut services: BTreeMap<String, NetworkService> = BTreeMap::new();
        let mesh = &self.mesh;
        let bare = |addr: &str| addr.split('/').next().unwrap_or(addr).to_owned();
        let here = mesh.records.iter().filter(|((.., network), _)| network.as_str() == id);
        for ((owner, _, network), record) in here {
            let service = services.entry(record.service_name.clone()).or_insert_with(|| {
                let ring = record.service.and_then(|service| mesh.rings.get(&(*network, service)));
                let port = |p: &api::PortConfig| {
                    format!("Target: {}, Publish: {}", p.target_port, p.published_port)
                };
                NetworkService {
                    vip: bare(&record.vip),
                    ports: record.ports.iter().map(port).collect(),
                    local_lb_index: ring.map_or(0, |ring| ring.mark),
                    tasks: Vec::new(),
                }
            });
            let host = self.neighbour_of(cx, *owner);
            service.tasks.push(NetworkTask {
                name: record.task_name.clone(),
                endpoint_id: record.endpoint,
                endpoint_ip: bare(&record.ip),
                host_ip: host.map(|peer| peer.addr).unwrap_or_default(),
            });
        }
        services
    }

    fn swarm_info(&self, learned: &Learned) -> SwarmInfo {
        let Some(swarm) = &self.swarm else { return SwarmInfo::default() };
        let active = self.is_active_manager();
        let mut info = SwarmInfo {
            node_id: swarm.certificate.as_ref().map(|c| c.node.to_string()).unwrap_or_default(),
            node_addr: host_of(&swarm.addr).to_owned(),
            local_node_state: swarm.state,
            control_available: active
                || matches!(swarm.stopped, Some(Stopped::ByInit | Stopped::Untrusted)),
            error: swarm.error.clone(),
            ..SwarmInfo::default()
        };
        if swarm.state == LocalNodeState::Locked {
            texts::LOCKED.clone_into(&mut info.error);
        }
        if swarm.state == LocalNodeState::Locked || swarm.stopped.is_some() {
            info.node_id = String::new();
            return info;
        }
        if !swarm.error.is_empty() {
            // A node whose manager keeps failing has this state, while its agent works.
            info.local_node_state = LocalNodeState::Error;
        }
        let mut remotes: Vec<(String, String)> =
            swarm.managers.iter().map(|(id, addr)| (id.to_string(), addr.clone())).collect();
        if let Some(manager) = swarm.manager.as_ref().filter(|p| p.raft.is_some()) {
            let list = manager.members().list;
            remotes = list.into_iter().map(|m| (m.node.to_string(), m.addr)).collect();
        }
        info.remote_managers = remotes;
        if active {
            if let Some(nodes) = &learned.nodes {
                let managers = nodes.iter().filter(|node| node.manager_status.is_some()).count();
                info.nodes = u32::try_from(nodes.len()).unwrap_or(u32::MAX);
                info.managers = u32::try_from(managers).unwrap_or(u32::MAX);
            }
            info.cluster.clone_from(&learned.cluster);
            if let Some(error) = &learned.refused {
                info.error.clone_from(&error.message);
            }
        }
        info
    }
}

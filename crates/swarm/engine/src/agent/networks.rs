//! Overlay networks on this machine, and what is gossiped about the tasks on them.
//!
//! A network of the swarm is on a machine while something there uses it. The ingress network is on
//! all.

use super::{Agent, EndpointRecord};
use crate::engine::Engine;
use api::{ApiError, ContainerId, NetworkId, PublishMode, TaskId, Timestamp};
use litemap::LiteMap;
use sim::Streams;

impl Agent {
    /// A network whose members the swarm gives addresses.
    pub(super) fn is_overlay(&self, id: NetworkId) -> bool {
        self.networks.get(&id).is_none_or(|network| network.is_overlay())
    }

    /// This node's own address on a network (CIDR), from which its balancer speaks.
    #[must_use]
    pub fn lb_address(&self, id: NetworkId) -> Option<&str> {
        let attachments = &self.object.as_ref()?.attachments;
        let found = attachments.iter().find(|attachment| attachment.network == id)?;
        found.addresses.first().map(String::as_str)
    }

    /// The ingress networks that the agent has heard of, and on which its node has no address.
    pub fn unjoined_ingress(&self) -> impl Iterator<Item = NetworkId> {
        let ingress = self.networks.values().filter(|network| network.spec.ingress);
        ingress.map(|network| network.id).filter(|id| self.lb_address(*id).is_none())
    }

    /// Puts a network of the swarm on this machine.
    pub(super) fn bring_network(
        &mut self,
        id: NetworkId,
        engine: &mut Engine,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<(), ApiError> {
        let Some(network) = self.networks.get(&id).filter(|network| !network.predefined) else {
            return Ok(());
        };
        engine.provide_network(network, self.lb_address(id), now, rng)
    }

    /// Brings the ingress network, and takes away the networks that nobody uses any more.
    pub(super) fn keep_networks(&mut self, engine: &mut Engine, now: Timestamp, rng: &mut Streams) {
        if !self.informed {
            return;
        }
        let attached: Vec<NetworkId> = self
            .object
            .iter()
            .flat_map(|node| &node.attachments)
            .map(|attachment| attachment.network)
            .collect();
        for id in &attached {
            let ingress = self.networks.get(id).is_some_and(|network| network.spec.ingress);
            if ingress || engine.is_network_used(id.as_str()) {
                // A refusal shows when a task needs the network.
                let _refused = self.bring_network(*id, engine, now, rng);
            }
        }
        for (id, _) in engine.swarm_networks() {
            let Some(network) = NetworkId::parse(&id) else {
                continue;
            };
            let living = self.workers.values().filter(|worker| !worker.has_ended());
            let mut wanted = living.flat_map(|worker| &worker.task.networks);
            let ingress = self.networks.get(&network).is_some_and(|n| n.spec.ingress)
                && attached.contains(&network);
            if !ingress && !wanted.any(|on| on.network == network) {
                engine.drop_network(&id, now);
            }
        }
    }

    /// Compares who takes connections now with what was told, and tells the difference.
    /// Only the `awake` tasks are compared, unless `all` that was told is in doubt.
    pub(super) fn tell_endpoints(&mut self, awake: &[TaskId], all: bool, engine: &Engine) {
        let mut now: LiteMap<(TaskId, NetworkId), EndpointRecord> = LiteMap::new();
        for (id, worker) in awake.iter().filter_map(|id| Some((id, self.workers.get(id)?))) {
            let plain = worker.task.spec.attachment;
            let running = worker
                .container
                .or(plain)
                .and_then(|container| engine.state_of(container))
                .is_some_and(|(state, _)| state.pid != 0);
            if !running {
                continue;
            }
            for attachment in &worker.task.networks {
                let Some(network) = self.networks.get(&attachment.network) else {
                    continue;
                };
                let told = self.told.contains_key(&(*id, network.id));
                if !network.is_overlay() || !worker.bound && !told {
                    continue;
                }
                let addr = attachment.addresses.first().map(String::as_str).unwrap_or_default();
                let ip = addr.split('/').next().unwrap_or_default();
                let container = worker.container.or(plain);
                let member = container.and_then(|id| engine.member(id, network.id.as_str()));
                // not on it yet, or no longer
                let Some((task_name, own)) = member else { continue };
                let of_task = own.aliases.iter().filter(|own| !attachment.aliases.contains(own));
                let vip = worker.task.virtual_ips.iter().find(|vip| vip.network == network.id);
                let ports = if network.spec.ingress {
                    let mesh = |p: &&api::PortConfig| p.publish_mode == PublishMode::Ingress;
                    worker.task.ports.iter().filter(mesh).cloned().collect()
                } else {
                    Vec::new()
                };
                let record = EndpointRecord {
                    network: network.id,
                    service: worker.task.service_id,
                    service_name: worker.task.service_annotations.name.clone(),
                    task: *id,
                    task_name: task_name.to_owned(),
                    vip: vip.map(|vip| vip.addr.clone()).unwrap_or_default(),
                    ports,
                    ip: ip.to_owned(),
                    aliases: attachment.aliases.clone(),
                    task_aliases: of_task.cloned().collect(),
                    endpoint: ContainerId::parse(&own.endpoint_id).unwrap_or_default(),
                    disabled: !worker.bound,
                    removed: false,
                };
                now.insert((*id, network.id), record);
            }
        }
        self.told.retain(|key, record| {
            let gone = (all || awake.binary_search(&key.0).is_ok()) && !now.contains_key(key);
            if gone {
                self.records.push(EndpointRecord { removed: true, ..record.clone() });
            }
            !gone
        });
        for (key, record) in now {
            if self.told.get(&key) != Some(&record) {
                self.records.push(record.clone());
                self.told.insert(key, record);
            }
        }
    }
}

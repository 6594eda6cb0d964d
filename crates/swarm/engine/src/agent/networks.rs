//! Overlay networks on this machine, and what is gossiped about the tasks on them.
//!
//! A network of the swarm is on a machine while something there uses it. The ingress network is on
//! all.

use super::{Agent, EndpointRecord};
use crate::engine::Engine;
use api::{ApiError, ContainerId, NetworkId, PublishMode, TaskId, Timestamp};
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

    fn is_ingress(&self, id: NetworkId) -> bool {
        self.networks.get(&id).is_some_and(|network| network.spec.ingress)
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
            if self.is_ingress(*id) || engine.is_network_used(id.as_str()) {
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
            let is_ingress = self.is_ingress(network);
            if is_ingress && attached.contains(&network) || wanted.any(|on| on.network == network) {
                continue;
            }
            // A new ingress network may have the same name, so the old one then goes at once.
            if is_ingress && !attached.iter().any(|other| self.is_ingress(*other)) {
                engine.drop_ingress_soon(id, now);
            } else {
                engine.drop_network(&id, now);
            }
        }
    }

    /// Compares where the tasks that are awake take connections with what was told, and tells the
    /// difference: first the endpoints that have gone, and then the others.
    pub(super) fn tell_endpoints(&mut self, engine: &Engine) {
        let mut changed = Vec::new();
        for id in self.workers.awake() {
            let records = self.endpoints_of(id, engine);
            let told = self.told.get(&id).map_or(&[][..], Vec::as_slice);
            if records == told {
                continue;
            }
            for old in told {
                if records.iter().all(|record| record.network != old.network) {
                    self.records.push(EndpointRecord { removed: true, ..old.clone() });
                }
            }
            changed.extend(records.iter().filter(|record| !told.contains(record)).cloned());
            if records.is_empty() {
                self.told.remove(&id);
            } else {
                self.told.insert(id, records);
            }
        }
        self.records.append(&mut changed);
    }

    /// The records of a task whose container runs, in the order of their networks' ids.
    fn endpoints_of(&self, id: TaskId, engine: &Engine) -> Vec<EndpointRecord> {
        let mut records = Vec::new();
        let Some(worker) = self.workers.get(&id) else { return records };
        let Some(container) = worker.container.or(worker.task.spec.attachment) else {
            return records;
        };
        if engine.state_of(container).is_none_or(|(state, _)| state.pid == 0) {
            return records;
        }
        for attachment in &worker.task.networks {
            let Some(network) = self.networks.get(&attachment.network) else {
                continue;
            };
            let told =
                self.told.get(&id).into_iter().flatten().any(|old| old.network == network.id);
            if !network.is_overlay() || !worker.bound && !told {
                continue;
            }
            let addr = attachment.addresses.first().map(String::as_str).unwrap_or_default();
            let ip = addr.split('/').next().unwrap_or_default();
            // not on it yet, or no longer
            let Some((task_name, own)) = engine.member(container, network.id.as_str()) else {
                continue;
            };
            let of_task = own.aliases.iter().filter(|own| !attachment.aliases.contains(own));
            let vip = worker.task.virtual_ips.iter().find(|vip| vip.network == network.id);
            let ports = if network.spec.ingress {
                let mesh = |p: &&api::PortConfig| p.publish_mode == PublishMode::Ingress;
                worker.task.ports.iter().filter(mesh).cloned().collect()
            } else {
                Vec::new()
            };
            records.push(EndpointRecord {
                network: network.id,
                service: worker.task.service_id,
                service_name: worker.task.service_annotations.name.clone(),
                task: id,
                task_name: task_name.to_owned(),
                vip: vip.map(|vip| vip.addr.clone()).unwrap_or_default(),
                ports,
                ip: ip.to_owned(),
                aliases: attachment.aliases.clone(),
                task_aliases: of_task.cloned().collect(),
                endpoint: ContainerId::parse(&own.endpoint_id).unwrap_or_default(),
                disabled: !worker.bound,
                removed: false,
            });
        }
        records.sort_by_key(|record| record.network);
        records
    }
}

//! Finds the [`Detail`] of a failure: whom the request was meant for, and what lay between.

use super::{WebRequest, party_of_record};
use crate::address_owner::{Holder, address_on};
use crate::request_trace::{Cause, Detail, Leg, Network, Station};
use crate::{Lab, Origin};
use api::{ContainerId, Protocol, PublishMode};
use node::Node;

impl Lab {
    /// The hop to another machine that a container's request would make, if its node knew the way.
    pub(crate) fn stranded(
        &self,
        node: &Node,
        caller: ContainerId,
        request: &WebRequest,
    ) -> Option<Detail> {
        let announcing = self.endpoint_called(node, caller, &request.address);
        let is_running = announcing.is_some();
        let (party, network) = match self.holder_of(node, &request.address) {
            Some(Holder::Container(party, network)) => (party, network),
            Some(Holder::Service(_) | Holder::Machine(_)) | None => announcing?,
        };
        let (here, there) = (node.machine(), party.machine);
        if here == there {
            return None;
        }
        let obstacle = self.obstacle(Origin::Machine(here), there);
        if !is_running && obstacle.is_none() {
            return None;
        }
        let is_shut_in = match &obstacle {
            Some(cause) => *cause == Cause::Unplugged(here),
            None => self.drops_gossip(there, here) && !self.drops_gossip(here, there),
        };
        let source = address_on(node, caller, &network)?;
        let leg = request.leg(Station::Container(party), Network::Docker(network), request.port);
        let edge = if is_shut_in { here } else { there };
        Some(Detail::Stranded { leg: Box::new(Leg { source, ..leg }), edge, obstacle })
    }

    pub(super) fn detail_of_closed_port(
        &self,
        node: &Node,
        request: &WebRequest,
        cause: &Cause,
    ) -> Option<Detail> {
        if let Cause::NotAnnounced(service) = cause {
            let mut records = self.fellows(node).flat_map(|other| &other.mesh().records);
            let ((owner, ..), record) =
                records.find(|(_, record)| record.service_name == *service && !record.disabled)?;
            return Some(Detail::Unheard(party_of_record(*owner, record)));
        }
        let endpoints = self.services_of(node).flat_map(|view| &view.service.endpoint);
        let is_in_mesh = endpoints.flat_map(|endpoint| &endpoint.ports).any(|own| {
            (own.published_port, own.protocol) == (request.port, Protocol::Udp)
                && own.publish_mode == PublishMode::Ingress
        });
        let is_udp = is_in_mesh && node.daemon_up()
            || self.publishes(node.machine(), &request.address, request.port, Protocol::Udp);
        (is_udp && *cause == Cause::PortClosed).then_some(Detail::UdpOnly)
    }
}

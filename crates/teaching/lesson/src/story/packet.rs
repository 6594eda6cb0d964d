//! The addresses that a request carries on each leg, and the envelope around it between machines.

use super::{Fate, Step};
use crate::story::narration::Narrator;
use lab::request_trace::{Cause, Detail, Leg, Network, RequestTrace, Station};
use lab::{Lab, Machine};
use locale::say;
use serde::{Deserialize, Serialize};

/// A request on the way of one step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Packet {
    /// The addresses with which it travels.
    pub arriving: Header,
    /// The addresses with which it goes on. A balancer or a port may have rewritten them.
    pub leaving: Header,
    /// What carries it from one machine to another, on an overlay.
    pub envelope: Option<Envelope>,
}

/// The source and the destination of a packet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Header {
    /// The sender's address.
    pub source: String,
    /// The destination's address.
    pub destination: String,
    /// The destination's port.
    pub port: u16,
}

/// The UDP packet of VXLAN.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Envelope {
    /// The addresses of the two machines, and the swarm's data port.
    pub header: Header,
    /// A firewall has closed that port.
    pub is_stopped: bool,
}

fn header(Leg { source, destination, port, .. }: &Leg) -> Header {
    Header { source: source.clone(), destination: destination.clone(), port: *port }
}

impl Narrator<'_> {
    /// The packets of the legs that are told, in the order of their steps.
    pub(super) fn packets(&self, lab: &Lab, trace: &RequestTrace) -> Vec<Packet> {
        if !self.may_tell(trace) {
            return Vec::new();
        }
        let (mut packets, mut from) = (Vec::new(), &trace.caller);
        for (place, leg) in trace.legs.iter().enumerate() {
            packets.push(Packet {
                arriving: header(leg),
                leaving: header(trace.legs.get(place + 1).unwrap_or(leg)),
                envelope: self.envelope(lab, trace, from, leg),
            });
            from = &leg.to;
        }
        for call in &trace.calls {
            packets.extend(self.packets(lab, call));
        }
        packets
    }

    /// A node that does not know where a task is has nobody to address an envelope to.
    fn envelope(
        &self,
        lab: &Lab,
        trace: &RequestTrace,
        from: &Station,
        leg: &Leg,
    ) -> Option<Envelope> {
        // The data port is a clue where the student must find what a firewall has closed.
        if self.hides_causes {
            return None;
        }
        let (home, goal) = (from.machine()?, leg.to.machine()?);
        let is_stranded = matches!(trace.detail, Some(Detail::Stranded { .. }));
        if home == goal || is_stranded || !matches!(leg.network, Network::Docker(_)) {
            return None;
        }
        let (source, destination) = (self.advertised(home)?, self.advertised(goal)?);
        let cause = trace.failure.as_ref().map(|failure| &failure.cause);
        Some(Envelope {
            header: Header { source, destination, port: lab.data_port_of(goal) },
            is_stopped: matches!(cause, Some(Cause::OverlayDropped(_))),
        })
    }

    /// The address under which the swarm knows a machine.
    fn advertised(&self, machine: Machine) -> Option<String> {
        let own = self.view.machines.iter().find(|own| own.machine == machine)?;
        let node = self.view.swarm.as_ref().and_then(|swarm| swarm.node(own.node_id?));
        let mut addresses = own.addresses.iter().map(|(_, address)| address);
        let known =
            addresses.find(|address| node.is_some_and(|node| node.status.addr == **address));
        Some(known.unwrap_or(&own.ip).clone())
    }

    /// Tells of the first envelope that arrives. The later ones are like it.
    pub(super) fn explain_envelope(&self, steps: &mut [Step], packets: &[Packet]) {
        for (step, packet) in steps.iter_mut().filter(|step| step.from.is_some()).zip(packets) {
            if let (Fate::Arrives, Some(envelope)) = (step.fate, &packet.envelope) {
                step.caption += " ";
                step.caption +=
                    &say!(self.language => "story.envelope", port = envelope.header.port);
                return;
            }
        }
    }
}

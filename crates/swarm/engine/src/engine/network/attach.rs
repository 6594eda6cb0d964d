//! Places of plain containers on networks of the swarm (moby `daemon/container_operations.go`,
//! `findAndAttachNetwork`).
//!
//! The engine names the network that a container needs. The machine's swarm agent asks a manager
//! for a place there and answers with [`Engine::attached`]; the request that waited goes on then.

use super::endpoints::wanted_networks;
use crate::engine::container::is_plain;
use crate::engine::{Engine, no_such};
use api::{ApiError, ContainerId, EndpointSettings, Request, Timestamp};
use sim::Streams;

/// A place on a network of the swarm, as given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Attachment {
    /// The network's id.
    pub(crate) network: String,
    /// Without a mask.
    pub(crate) address: String,
}

/// A place asked for, and not yet given.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Attaching {
    id: ContainerId,
    target: String,
    addresses: Vec<String>,
    then: Then,
}

/// The request that waits for the place.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::engine) enum Then {
    /// The container's start.
    Start { run: u32, calls: Vec<u64> },
    /// `network connect`.
    Connect { call: u64, endpoint: Box<EndpointSettings> },
}

/// The id or name by which a network of the swarm is asked for.
pub(in crate::engine) fn target<'a>(name: &'a str, wish: &'a EndpointSettings) -> &'a str {
    if wish.network_id.is_empty() { name } else { &wish.network_id }
}

impl Engine {
    /// This machine's daemon is in a swarm from now on: what it does not know of networks, the
    /// swarm may.
    pub(crate) const fn joins_swarm(&mut self) {
        self.in_swarm = true;
    }

    pub(super) fn attachment(&self, id: ContainerId, target: &str) -> Option<&Attachment> {
        self.container(id)?.attachments.get(target)
    }

    /// Whether a container has a place that it was given under that id or name.
    pub(crate) fn has_attachment(&self, id: ContainerId, target: &str) -> bool {
        self.attachment(id, target).is_some()
    }

    /// Only the swarm can say where this container is on that network.
    fn is_the_swarms(&self, id: ContainerId, name: &str, wish: &EndpointSettings) -> bool {
        let plain = self.container(id).is_some_and(is_plain);
        let known = self.find_network(target(name, wish));
        self.in_swarm && plain && known.is_none_or(|n| n.resource.scope == "swarm")
    }

    /// The first network of a starting container on which it has yet to get a place.
    pub(in crate::engine) fn unattached(
        &self,
        id: ContainerId,
    ) -> Option<(String, EndpointSettings)> {
        wanted_networks(&self.container(id)?.config)
            .into_iter()
            .find(|(name, wish)| {
                self.is_the_swarms(id, name, wish) && !self.has_attachment(id, target(name, wish))
            })
            .map(|(name, wish)| (target(&name, &wish).to_owned(), wish))
    }

    pub(in crate::engine) fn ask_attachment(
        &mut self,
        id: ContainerId,
        target: String,
        wish: &EndpointSettings,
        then: Then,
    ) {
        let addresses = Some(wish.fixed_ip.clone()).filter(|ip| !ip.is_empty());
        let addresses = addresses.into_iter().collect();
        self.attaching.push(Attaching { id, target, addresses, then });
        self.changed();
    }

    /// A `network connect` that the swarm has to allow first.
    pub(in crate::engine) fn attaches_first(&mut self, call: u64, request: &Request) -> bool {
        let Request::NetworkConnect { network, container, endpoint } = request else {
            return false;
        };
        let Ok(id) = self.find(container) else {
            return false;
        };
        let runs = self.container(id).is_some_and(crate::engine::Container::is_running);
        if !runs || self.is_on(id, network) || !self.is_the_swarms(id, network, endpoint) {
            return false;
        }
        let then = Then::Connect { call, endpoint: Box::new(endpoint.clone()) };
        self.ask_attachment(id, network.clone(), endpoint, then);
        true
    }

    /// Whether a container is on a network that this machine knows.
    pub(super) fn is_on(&self, id: ContainerId, network: &str) -> bool {
        let name = self.find_network(network).map(|n| &n.resource.name);
        let endpoints = self.container(id).map(|container| &container.endpoints);
        endpoints.zip(name).is_some_and(|(endpoints, name)| endpoints.contains_key(name))
    }

    /// A container's name and endpoint on a network, while it has an address there.
    pub(crate) fn member(
        &self,
        id: ContainerId,
        network: &str,
    ) -> Option<(&str, &EndpointSettings)> {
        let container = self.containers.get(&id)?;
        let endpoint = container.endpoints.values().find(|e| e.network_id == network)?;
        (!endpoint.ip_address.is_empty()).then_some((container.name.as_str(), &**endpoint))
    }

    /// Places wanted now: (container, network, addresses wished for). Starts that were cut short
    /// want none.
    pub(crate) fn attachments_wanted(&mut self) -> Vec<(ContainerId, String, Vec<String>)> {
        if self.attaching.is_empty() {
            return Vec::new();
        }
        let (kept, void): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.attaching).into_iter().partition(|asked| match asked.then {
                Then::Start { run, .. } => self.is_run(asked.id, run),
                Then::Connect { .. } => self.containers.contains_key(&asked.id),
            });
        self.attaching = kept;
        for asked in void {
            match asked.then {
                Then::Start { calls, .. } => self.void_start(asked.id, &calls),
                Then::Connect { call, .. } => {
                    self.done(call, Err(no_such(&asked.id.to_string())));
                }
            }
        }
        let wanted = self.attaching.iter();
        wanted.map(|a| (a.id, a.target.clone(), a.addresses.clone())).collect()
    }

    /// The answer for a container's place on a network: all that waited for it goes on.
    pub(crate) fn attached(
        &mut self,
        id: ContainerId,
        target: &str,
        result: &Result<Attachment, ApiError>,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let (asked, kept): (Vec<_>, Vec<_>) = std::mem::take(&mut self.attaching)
            .into_iter()
            .partition(|asked| asked.id == id && asked.target == target);
        self.attaching = kept;
        if let (Ok(attachment), Some(container), false) =
            (result, self.containers.get_mut(&id), asked.is_empty())
        {
            container.attachments.insert(target.to_owned(), attachment.clone());
        }
        self.changed();
        for Attaching { then, .. } in asked {
            match (then, result) {
                (Then::Start { run, calls }, Ok(_)) => self.connect_now(id, run, calls, now, rng),
                (Then::Start { run, calls }, Err(error)) if self.is_run(id, run) => {
                    self.connect_failed(id, error.clone(), &calls, now);
                }
                (Then::Start { calls, .. }, Err(_)) => self.void_start(id, &calls),
                (Then::Connect { call, endpoint }, Ok(_)) => {
                    let container = id.to_string();
                    let result = self.network_connect(target, &container, *endpoint, now, rng);
                    self.done(call, result);
                }
                (Then::Connect { call, .. }, Err(error)) => self.done(call, Err(error.clone())),
            }
        }
    }

    /// Nobody is there who could ask a swarm (moby `errNoSwarm` of `AttachNetwork`).
    pub fn refuse_attachments(&mut self, now: Timestamp, rng: &mut Streams) {
        for (id, target, _) in self.attachments_wanted() {
            let error = ApiError::new(500, "invalid cluster node while attaching to network");
            self.attached(id, &target, &Err(error), now, rng);
        }
    }

    /// The swarm is left: its networks go, with the places of plain containers on them
    /// (moby `clearAttachableNetworks`).
    pub(in crate::engine) fn leave_swarm_networks(&mut self, now: Timestamp) {
        self.in_swarm = false;
        let of_swarm: Vec<(String, String)> = self.swarm_networks();
        let mut left = Vec::new();
        for container in self.containers.values_mut() {
            container.attachments.clear();
            let id = container.id;
            container.endpoints.retain(|_, endpoint| {
                let gone = of_swarm.iter().any(|(network, _)| *network == endpoint.network_id);
                if gone && !endpoint.ip_address.is_empty() {
                    left.push((id, endpoint.network_id.clone()));
                }
                !gone
            });
        }
        for (container, network) in left {
            self.network_event(now, &network, "disconnect", Some(container));
        }
        for (network, _) in of_swarm {
            self.networks.remove(&network);
        }
    }
}

//! The rules of the proxies that run in containers, and their choices for the trace of a request.

use crate::address_owner::Holder;
use crate::request::party_of;
use crate::request_trace::{Backend, Relay};
use crate::{Lab, Machine, RequestId};
use api::ContainerId;
use engine::apps::routing::{Destination, Routing};
use node::Node;
use serde::{Deserialize, Serialize};

/// One rule of a running proxy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProxyRule {
    /// The proxy's container.
    pub proxy: ContainerId,
    /// The rule's short form, such as `example.com/api` or `:80`.
    pub rule: String,
    /// The whole names of the services, plain containers and machines that it leads to.
    pub targets: Vec<String>,
}

impl Lab {
    /// What each running proxy routes, by the configuration that it has read.
    #[must_use]
    pub fn proxy_rules(&self) -> Vec<ProxyRule> {
        let mut rules = Vec::new();
        for node in self.nodes().filter(|node| node.is_powered()) {
            for proxy in node.engine().container_ids() {
                for Routing { rule, servers, .. } in node.engine().routings(proxy) {
                    let rule =
                        ProxyRule { proxy, rule, targets: self.targets(node, proxy, &servers) };
                    if !rules.contains(&rule) {
                        rules.push(rule);
                    }
                }
            }
        }
        rules
    }

    fn targets(&self, node: &Node, proxy: ContainerId, servers: &[Destination]) -> Vec<String> {
        let mut names = Vec::new();
        for holder in servers.iter().filter_map(|server| self.behind(node, proxy, server)) {
            let name = match holder {
                Holder::Machine(machine) => self.host_name(machine),
                Holder::Service(name) => name,
                Holder::Container(party, _) => party.service.unwrap_or(party.name),
            };
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    fn behind(&self, node: &Node, proxy: ContainerId, server: &Destination) -> Option<Holder> {
        // A host that comes from a variable of the request is empty while there is none.
        if server.host.is_empty() {
            return None;
        }
        let holder = server.address.as_ref().and_then(|address| self.holder_of(node, address));
        holder.or_else(|| self.holder_of_name(node, proxy, &server.host))
    }

    fn host_name(&self, machine: Machine) -> String {
        self.config_of(machine).map(|config| config.name.clone()).unwrap_or_default()
    }

    fn label(&self, node: &Node, proxy: ContainerId, server: &Destination) -> String {
        if let Some(name) = &server.name {
            return name.clone();
        }
        match self.behind(node, proxy, server) {
            Some(Holder::Machine(machine)) => self.host_name(machine),
            Some(Holder::Service(name)) => name,
            // The tasks of a global service differ only by their machines.
            Some(Holder::Container(party, _)) if party.service.as_ref() == Some(&party.name) => {
                format!("{} ({})", party.name, self.host_name(party.machine))
            }
            Some(Holder::Container(party, _)) => party.name,
            None => server.host.clone(),
        }
    }

    /// The rule that takes a traced request, with the servers that have an address.
    fn routing_of(&self, node: &Node, proxy: ContainerId, id: RequestId) -> Option<Routing> {
        let request = self.requests.get(&id)?;
        let mut routing =
            node.engine().routing(proxy, self.traces.last_port(id)?, &request.http)?;
        routing.servers.retain(|server| server.address.is_some());
        Some(routing)
    }

    /// Notes a container's call for the request `id`, if a proxy's rule has chosen that server.
    pub(crate) fn trace_choice(
        &mut self,
        node: &Node,
        proxy: ContainerId,
        id: RequestId,
        (host, port): (&str, u16),
    ) {
        let Some(routing) = self.routing_of(node, proxy, id) else { return };
        let chosen = routing.servers.iter().position(|server| {
            server.address.as_deref() == Some(host) && server.port == port && !server.is_down
        });
        if chosen.is_some() {
            self.traces.relay(id, self.relay(node, proxy, routing, chosen));
        }
    }

    /// Notes that a proxy has answered with an error because none of its servers is up.
    pub(crate) fn trace_lack_of_choice(&mut self, node: &Node, proxy: ContainerId, id: RequestId) {
        let Some(routing) = self.routing_of(node, proxy, id) else { return };
        let has_chosen = self.traces.get_mut(id).is_some_and(|trace| trace.relay.is_some());
        if !has_chosen && routing.servers.iter().all(|server| server.is_down) {
            self.traces.relay(id, self.relay(node, proxy, routing, None));
        }
    }

    fn relay(
        &self,
        node: &Node,
        proxy: ContainerId,
        routing: Routing,
        chosen: Option<usize>,
    ) -> Relay {
        let mut backends = Vec::new();
        for (place, server) in routing.servers.iter().enumerate() {
            backends.push(Backend {
                label: self.label(node, proxy, server),
                is_chosen: chosen == Some(place),
                is_down: server.is_down,
            });
        }
        Relay { proxy: party_of(node, proxy), rule: routing.rule, backends, failed_tries: 0 }
    }
}

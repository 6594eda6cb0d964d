//! What a program of a container asks of the network: names, pings, connections.

use crate::event::Event;
use crate::lab::Lab;
use crate::request::{ReplyTo, Target, WebRequest, party_of};
use crate::request_trace::{self, Cause, Detail, Network, Seen, Station};
use crate::{CallId, HttpOutcome, Machine, Origin, RequestId};
use api::{ContainerId, NetworkId, ServiceId};
use engine::Asker;
use node::Node;
use node::mesh::{Owner, bare};
use os::{HttpRequest, NetAnswer, NetRequest};

/// The engine's resolver, as containers on a user network see it.
const EMBEDDED: &str = "127.0.0.11";
/// The machine's own resolver.
const OUTER: &str = "192.168.0.1";
const PUBLIC_RESOLVERS: [&str; 8] = [
    "1.0.0.1",
    "1.1.1.1",
    "8.8.4.4",
    "8.8.8.8",
    "9.9.9.9",
    "208.67.222.222",
    "dns.google",
    "one.one.one.one",
];
/// A name server answers after so long.
const DNS_US: u64 = 500;
/// A server outside makes the request that a program has asked for after so long.
const CALL_BACK_US: u64 = 3_000_000;

/// Where an address leads, seen from a container.
enum Destination {
    /// A service's virtual address on a network.
    Vip(NetworkId, ServiceId),
    /// A task or container of some machine, with its name on the network.
    Container(Machine, ContainerId, Option<String>),
    /// A machine's own address.
    Machine(Machine),
    /// It belongs to a neighbouring network, where nobody answers for it.
    Vacant,
    /// A firewall hides its task from gossip. A real node would find it vacant, but lessons expect
    /// silence of every firewall.
    Hidden,
    /// Packets to it are lost.
    Nowhere,
}

impl Lab {
    /// A program of a container on `node`, which acts, asks the network.
    pub(crate) fn container_asks(&mut self, node: &mut Node, asker: Asker, request: NetRequest) {
        let Asker { ticket, container, .. } = asker;
        let machine = node.machine();
        let (host, port, parent, http) = match request {
            NetRequest::Dns { name } => {
                let answer = self.dns(node, container, &name);
                self.answer_net(machine, ticket, answer, DNS_US);
                return;
            }
            NetRequest::DnsAt { server, name } => {
                let answer = match server == EMBEDDED && node.on_user_network(container) {
                    true => self.dns(node, container, &name),
                    false => self.ask_name_server(&server, &name),
                };
                self.answer_net(machine, ticket, answer, DNS_US);
                return;
            }
            NetRequest::Reverse { addr } => {
                let server = EMBEDDED.to_owned();
                let answer = match node.reverse(container, &addr) {
                    Some(name) => NetAnswer::Name { name, server },
                    None => NetAnswer::UnknownName { server },
                };
                self.answer_net(machine, ticket, answer, DNS_US);
                return;
            }
            NetRequest::Ping { host } => {
                let (answer, after_us) = self.ping(node, container, &host);
                self.answer_net(machine, ticket, answer, after_us);
                return;
            }
            NetRequest::FromOutside { host, port, request } => {
                if self.look_up(&host).is_none() {
                    let answer = NetAnswer::UnknownName { server: OUTER.to_owned() };
                    return self.answer_net(machine, ticket, answer, DNS_US);
                }
                // The request sets out when this machine has ended its act.
                let request = Box::new((host, port, request));
                self.after(CALL_BACK_US, Event::CallBack { machine, ticket, request });
                return;
            }
            NetRequest::Http { host, port, request } if request.is_datagram() => {
                let answer = self.datagram(node, container, &host, port);
                return self.answer_net(machine, ticket, answer, DNS_US);
            }
            NetRequest::Connect { host, port, trace } => (host, port, trace, None),
            NetRequest::Http { host, port, request } => (host, port, request.trace, Some(request)),
        };
        let id = RequestId(self.number());
        let ends = (Origin::Machine(machine), ReplyTo::Program { machine, ticket });
        let mut request = WebRequest::new(ends, (&host, port), http, self.now);
        let served = parent.and_then(|parent| self.requests.get(&RequestId(parent)));
        if let Some(customer) = served.and_then(|served| served.http.customer) {
            request.http.customer.get_or_insert(customer);
            request.http.connection = None;
        }
        // A health check or any other request of the background has no reader, and so no trace.
        let trace = || request.trace(id, Station::Container(party_of(node, container)));
        let occasion = asker.follower.and_then(|call| self.traces.occasion_of(CallId(call)));
        if let Some(parent) = parent {
            self.traces.join(RequestId(parent), trace());
            self.trace_choice(node, container, RequestId(parent), (&host, port));
        } else if let Some(occasion) = occasion {
            self.traces.begin(trace());
            self.watch_request(id, occasion);
        }
        self.find_address(node, asker, id, request);
    }

    /// Sends a request on the connection that it has, or else to the first address of its host.
    fn find_address(&mut self, node: &mut Node, asker: Asker, id: RequestId, mut web: WebRequest) {
        let lost = web.http.connection.take_if(|kept| !self.lasts(kept, Some(node)));
        if let Some(lost) = lost.filter(|lost| lost.is_session) {
            self.traces.fail(id, request_trace::FailureSite::AtStation, Cause::ConnectionLost);
            web.address = lost.address;
            web.target = Target::Back(HttpOutcome::Empty);
            return self.send_request(id, web);
        }
        let found = match &web.http.connection {
            Some(kept) => Ok(vec![kept.address.clone()]),
            None => self.addresses(node, asker.container, &web.host),
        };
        match found {
            Ok(mut addresses) => {
                if web.http.customer.is_some() && addresses.len() > 1 {
                    // Every customer meets the node's own draws in the same state.
                    sim::Streams::new(self.now.0).stream("customer").shuffle(&mut addresses);
                }
                web.address = addresses.first().cloned().unwrap_or_default();
                if let Some(trace) = self.traces.get_mut(id) {
                    trace.is_reused = web.http.connection.is_some();
                    if !trace.is_reused && web.address != web.host {
                        trace.resolved = addresses;
                    }
                }
                self.connect(node, asker.container, id, web);
            }
            Err(answer) => {
                self.trace_unknown_name(node, asker.container, id, &web.host);
                self.answer_net(node.machine(), asker.ticket, *answer, DNS_US);
            }
        }
    }

    /// Ends a request's trace at the look-up of its host.
    fn trace_unknown_name(&mut self, node: &Node, caller: ContainerId, id: RequestId, host: &str) {
        if !self.traces.has(id) {
            return;
        }
        let cause = self.why_unknown(node, caller, host).unwrap_or(Cause::UnknownName);
        if matches!(cause, Cause::NotAnnounced(_)) {
            let unheard = self.endpoint_called(node, caller, host);
            self.traces.add_detail(id, unheard.map(|(party, _)| Detail::Unheard(party)));
        }
        self.traces.fail(id, request_trace::FailureSite::LookUp, cause);
        self.traces.end(id, Seen::UnknownName, self.now);
    }

    /// Adds to a trace the call that a server never made, since its own look-up had failed.
    pub(crate) fn trace_unmade_call(
        &mut self,
        node: &Node,
        server: ContainerId,
        parent: RequestId,
        host: &str,
        port: u16,
    ) {
        let id = RequestId(self.number());
        let ends = (Origin::Machine(node.machine()), ReplyTo::Lab);
        let call =
            WebRequest::new(ends, (host, port), Some(HttpRequest::get(host, port, "/")), self.now);
        self.traces.join(parent, call.trace(id, Station::Container(party_of(node, server))));
        self.trace_unknown_name(node, server, id, host);
    }

    fn connect(
        &mut self,
        node: &mut Node,
        caller: ContainerId,
        id: RequestId,
        mut web: WebRequest,
    ) {
        let (machine, port) = (node.machine(), web.port);
        let own = node.engine().addresses_of(caller);
        let address_on = |network: &str| {
            let found = own.iter().find(|(name, _)| name == network);
            found.map(|(_, address)| bare(address).to_owned())
        };
        // A packet that leaves Docker's networks gets its machine's address.
        let masqueraded = node.config().ip.clone();
        web.http.from.clone_from(&masqueraded);
        web.http.to.clone_from(&web.address);
        if let Some(ingress) = node.engine().ingress_towards(caller, &web.address) {
            self.trace_unknown_address(node, caller, id, &web);
            self.traces.add_detail(id, Some(Detail::OverIngress(ingress.to_owned())));
            return self.send_request(id, web);
        }
        match self.destination(node, caller, &web.address) {
            Destination::Vip(network, service) => {
                let name = node.mesh().network_name(network);
                web.http.from = name.and_then(address_on).unwrap_or(masqueraded);
                self.requests.insert(id, web);
                return self.at_balancer(node, id, (network, service));
            }
            Destination::Container(owner, container, _) => {
                let network = network_with(node, &web.address);
                web.http.from = network.as_deref().and_then(address_on).unwrap_or(masqueraded);
                let to = Station::Container(party_of(self.at(owner).unwrap_or(node), container));
                let network = network.map_or(Network::Host, Network::Docker);
                self.traces.add_leg(id, web.leg(to, network, port));
                let container = Some(container);
                web.target = Target::Container { machine: owner, task: None, container, port };
            }
            Destination::Machine(target) => self.aim_at_port(id, &mut web, target),
            Destination::Nowhere if self.outside_us(machine, &web.address).is_some() => {
                self.answer_outside(id, machine, &mut web);
            }
            Destination::Nowhere => self.trace_unknown_address(node, caller, id, &web),
            Destination::Hidden => {
                self.trace_unknown_address(node, caller, id, &web);
                // A health check has no reader, and would fill its log with the note.
                if let (ReplyTo::Program { ticket, .. }, true) = (web.reply_to, self.traces.has(id))
                {
                    let note = api::note!("note.net.hidden-task");
                    node.kernel_mut().note_to_asker(ticket, note, self.now);
                }
            }
            Destination::Vacant => {
                self.trace_unknown_address(node, caller, id, &web);
                web.target = Target::Back(HttpOutcome::Unreachable);
            }
        }
        self.send_request(id, web);
    }

    fn trace_unknown_address(
        &mut self,
        node: &Node,
        caller: ContainerId,
        id: RequestId,
        web: &WebRequest,
    ) {
        if !self.traces.has(id) {
            return;
        }
        let cause = self.why_unknown(node, caller, &web.address);
        let cause = cause.unwrap_or_else(|| self.why_no_route(Some(node.machine()), &web.address));
        self.traces.fail(id, request_trace::FailureSite::AtStation, cause);
        self.traces.add_detail(id, self.stranded(node, caller, web));
    }

    fn answer_net(&mut self, machine: Machine, ticket: u64, answer: NetAnswer, after_us: u64) {
        let answer = Box::new(answer);
        self.after(after_us, Event::Net { machine, ticket, answer });
    }

    fn dns(&self, node: &mut Node, container: ContainerId, name: &str) -> NetAnswer {
        let server = if node.on_user_network(container) { EMBEDDED } else { OUTER }.to_owned();
        let wanted = name.trim_end_matches('.').to_ascii_lowercase();
        let mut addrs = node.resolve(container, &wanted);
        if addrs.is_empty() && node::is_ipv4(&wanted) {
            addrs.push(wanted);
        } else if addrs.is_empty() {
            addrs.extend(self.machine_address(&wanted).or_else(|| self.public_address(&wanted)));
        }
        if addrs.is_empty() {
            NetAnswer::UnknownName { server }
        } else {
            NetAnswer::Addresses { addrs, server }
        }
    }

    fn machine_address(&self, name: &str) -> Option<String> {
        Some(self.config_of(self.machine(name)?)?.ip.clone())
    }

    fn public_address(&self, name: &str) -> Option<String> {
        self.look_up(name).or_else(|| Self::outside(name).map(str::to_owned))
    }

    /// The answer of a name server other than Docker's, which knows no service or container.
    #[must_use]
    pub fn ask_name_server(&self, server: &str, name: &str) -> NetAnswer {
        let wanted = name.trim_end_matches('.').to_ascii_lowercase();
        let found = match server {
            OUTER => self.machine_address(&wanted).or_else(|| self.public_address(&wanted)),
            _ if PUBLIC_RESOLVERS.contains(&server) => self.public_address(&wanted),
            _ => return NetAnswer::NoAnswer { addr: server.to_owned() },
        };
        let server = server.to_owned();
        match found {
            Some(address) => NetAnswer::Addresses { addrs: vec![address], server },
            None => NetAnswer::UnknownName { server },
        }
    }

    fn addresses(
        &self,
        node: &mut Node,
        container: ContainerId,
        host: &str,
    ) -> Result<Vec<String>, Box<NetAnswer>> {
        if host == "localhost" {
            return Ok(vec!["127.0.0.1".into()]);
        }
        if let Some(address) = node.in_hosts_file(container, host) {
            return Ok(vec![address]);
        }
        let answer = self.dns(node, container, host);
        if let NetAnswer::Addresses { addrs, .. } = answer {
            return Ok(addrs);
        }
        Err(Box::new(answer))
    }

    fn destination(&self, node: &Node, container: ContainerId, address: &str) -> Destination {
        let machine = node.machine();
        match node.owner_of(container, address) {
            Owner::Service(network, service) => Destination::Vip(network, service),
            Owner::Task { machine: owner, task, name } => {
                let other = if owner == machine { Some(node) } else { self.at(owner) };
                match other.and_then(|other| other.container_of(task, address)) {
                    Some(found) => Destination::Container(owner, found, Some(name)),
                    None => Destination::Nowhere,
                }
            }
            Owner::Container(found) => Destination::Container(machine, found, None),
            Owner::Host => Destination::Machine(machine),
            Owner::Unknown => match self.route(Some(machine), address) {
                Some(found) => Destination::Machine(found),
                None if node.engine().is_on_link(Some(container), address) => {
                    self.unknown_neighbour(node, container, address)
                }
                None if self.is_vacant_on_cable(machine, address) => Destination::Vacant,
                None => Destination::Nowhere,
            },
        }
    }

    /// An address of a container's own networks, of which its node knows no holder.
    fn unknown_neighbour(&self, node: &Node, container: ContainerId, address: &str) -> Destination {
        let Some((task, _)) = self.endpoint_called(node, container, address) else {
            return Destination::Vacant;
        };
        let (here, there) = (node.machine(), task.machine);
        let is_hidden = self.drops_gossip(here, there) || self.drops_gossip(there, here);
        if is_hidden { Destination::Hidden } else { Destination::Vacant }
    }

    fn datagram(&self, node: &mut Node, sender: ContainerId, host: &str, port: u16) -> NetAnswer {
        let addr = match self.addresses(node, sender, host) {
            Ok(addresses) => addresses.into_iter().next().unwrap_or_default(),
            Err(answer) => return *answer,
        };
        if node.engine().ingress_towards(sender, &addr).is_some() {
            return NetAnswer::NoAnswer { addr };
        }
        match self.destination(node, sender, &addr) {
            Destination::Vip(..) | Destination::Container(..) => {
                crate::datagram::at_container(addr)
            }
            Destination::Machine(to) => {
                self.datagram_at(node.machine(), self.at(to).unwrap_or(node), addr, port)
            }
            Destination::Vacant | Destination::Hidden | Destination::Nowhere => {
                NetAnswer::NoAnswer { addr }
            }
        }
    }

    /// The answer to a ping, and its delay.
    fn ping(&mut self, node: &mut Node, container: ContainerId, host: &str) -> (NetAnswer, u64) {
        let addr = match self.addresses(node, container, host) {
            Ok(addresses) => addresses.into_iter().next().unwrap_or_default(),
            Err(answer) => return (*answer, DNS_US),
        };
        let machine = node.machine();
        let (target, name) = match self.destination(node, container, &addr) {
            // the node's own sandbox answers for a virtual address, whatever the tasks do
            Destination::Vip(..) => (machine, None),
            Destination::Container(owner, ..)
                if self.overlay_firewall(machine, owner).is_some() =>
            {
                return (NetAnswer::NoAnswer { addr }, DNS_US);
            }
            Destination::Container(owner, _, name) => {
                (owner, name.filter(|_| node.engine().ingress_towards(container, &addr).is_none()))
            }
            Destination::Machine(found)
                if self.obstacle(Origin::Machine(machine), found).is_none() =>
            {
                (found, None)
            }
            Destination::Machine(_) | Destination::Vacant => {
                return (NetAnswer::Unreachable { addr }, DNS_US);
            }
            Destination::Hidden | Destination::Nowhere => {
                return match self.outside_us(machine, &addr) {
                    Some(took_us) => (NetAnswer::Reached { addr, name: None, took_us }, took_us),
                    None => (NetAnswer::NoAnswer { addr }, DNS_US),
                };
            }
        };
        let (here, there) = (sim::Host(machine.0), sim::Host(target.0));
        if !self.net.reachable(here, there) || !self.is_on(target) {
            return (NetAnswer::NoAnswer { addr }, DNS_US);
        }
        let noise = self.rng.stream("ping").range(40, 120);
        let took_us = self.net.latency(here, there).0 * 2 + noise;
        (NetAnswer::Reached { addr, name, took_us }, took_us)
    }
}

/// The name of the network on which a node knows a container with that address.
fn network_with(node: &Node, address: &str) -> Option<String> {
    let mut records = node.mesh().records.values().filter(|record| bare(&record.ip) == address);
    let overlay = records.find_map(|record| node.mesh().network_name(record.network));
    let local = || node.engine().container_at(address).map(|(_, network)| network);
    overlay.map(str::to_owned).or_else(local)
}

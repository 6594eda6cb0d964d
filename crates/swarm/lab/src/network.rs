//! What a program of a container asks of the network: names, pings, connections.

use crate::event::Event;
use crate::lab::Lab;
use crate::request::{ReplyTo, Target, WebRequest};
use crate::{Hop, HttpOutcome, Machine, Origin, RequestId};
use api::{ContainerId, NetworkId, ServiceId};
use node::Node;
use node::mesh::{Owner, bare};
use os::{HttpRequest, NetAnswer, NetRequest};

/// The engine's resolver, as containers on a user network see it.
const EMBEDDED: &str = "127.0.0.11";
/// The machine's own resolver.
const OUTER: &str = "192.168.0.1";
/// A name server answers after so long.
const DNS_US: u64 = 500;
/// A server outside makes the request that a program has asked for after so long.
const CALL_BACK_US: u64 = 3_000_000;

/// Where an address leads, seen from a container.
enum Place {
    /// A service's virtual address on a network.
    Vip(NetworkId, ServiceId),
    /// A task or container of some machine, with its name on the network.
    Container(Machine, ContainerId, Option<String>),
    /// A machine's own address.
    Machine(Machine),
    /// Nothing known has it, or the overlay does not lead there.
    Nowhere,
}

impl Lab {
    /// A program of a container on `node`, which acts, asks the network.
    pub(crate) fn container_asks(
        &mut self,
        node: &mut Node,
        ticket: u64,
        container: ContainerId,
        request: NetRequest,
    ) {
        let machine = node.machine();
        let (host, port, http) = match request {
            NetRequest::Dns { name } => {
                let answer = self.dns(node, container, &name);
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
            NetRequest::Connect { host, port } => (host, port, None),
            NetRequest::Http { host, port, request } => (host, port, Some(request)),
        };
        match self.address(node, container, &host) {
            Ok(address) => self.connect(node, ticket, container, (&host, address, port), http),
            Err(answer) => self.answer_net(machine, ticket, *answer, DNS_US),
        }
    }

    fn connect(
        &mut self,
        node: &mut Node,
        ticket: u64,
        container: ContainerId,
        (host, address, port): (&str, String, u16),
        http: Option<HttpRequest>,
    ) {
        let (id, machine) = (RequestId(self.number()), node.machine());
        let own = node.engine().addresses_of(container);
        let connect_only = http.is_none();
        let mut http = http.unwrap_or_default();
        http.from = own.first().map(|(_, ip)| bare(ip).to_owned()).unwrap_or_default();
        let mut web = WebRequest {
            from: Origin::Machine(machine),
            reply_to: ReplyTo::Program { machine, ticket },
            host: host.to_owned(),
            address: address.clone(),
            port,
            http,
            connect_only,
            path: vec![Hop::From(Origin::Machine(machine))],
            since: self.now,
            target: Target::Back(HttpOutcome::NoAnswer),
            response: None,
        };
        match self.place(node, container, &address) {
            Place::Vip(network, service) => {
                self.requests.insert(id, web);
                self.take_turn(node, id, (network, service), |_| Some(port));
                return;
            }
            Place::Container(owner, container, _) => {
                web.http.to.clone_from(&address);
                let container = Some(container);
                web.target = Target::Container { machine: owner, task: None, container, port };
            }
            Place::Machine(target) => {
                web.http.from.clone_from(&node.config().ip);
                web.target = Target::Port(target, port);
            }
            Place::Nowhere => {
                if self.outside_us(machine, &address).is_some() {
                    self.answer_outside(machine, &mut web);
                }
            }
        }
        self.send_request(id, web);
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
            let found = self.machine(&wanted).and_then(|machine| self.config_of(machine));
            let found = found.map(|config| config.ip.as_str());
            let outside =
                || self.look_up(&wanted).or_else(|| Self::outside(&wanted).map(str::to_owned));
            addrs.extend(found.map(str::to_owned).or_else(outside));
        }
        if addrs.is_empty() {
            NetAnswer::UnknownName { server }
        } else {
            NetAnswer::Addresses { addrs, server }
        }
    }

    fn address(
        &self,
        node: &mut Node,
        container: ContainerId,
        host: &str,
    ) -> Result<String, Box<NetAnswer>> {
        if host == "localhost" {
            return Ok("127.0.0.1".into());
        }
        if let Some(address) = node.in_hosts_file(container, host) {
            return Ok(address);
        }
        let answer = self.dns(node, container, host);
        if let NetAnswer::Addresses { addrs, .. } = answer {
            return Ok(addrs.into_iter().next().unwrap_or_default());
        }
        Err(Box::new(answer))
    }

    fn place(&self, node: &Node, container: ContainerId, address: &str) -> Place {
        let machine = node.machine();
        match node.owner_of(container, address) {
            Owner::Service(network, service) => Place::Vip(network, service),
            Owner::Task { machine: owner, task, name } => {
                let other = if owner == machine { Some(node) } else { self.at(owner) };
                let other = other.filter(|_| !self.drops_overlay(machine, owner));
                match other.and_then(|other| other.container_of(task, address)) {
                    Some(found) => Place::Container(owner, found, Some(name)),
                    None => Place::Nowhere,
                }
            }
            Owner::Container(found) => Place::Container(machine, found, None),
            Owner::Host => Place::Machine(machine),
            Owner::Unknown => {
                self.route(Some(machine), address).map_or(Place::Nowhere, Place::Machine)
            }
        }
    }

    /// The answer to a ping, and its delay.
    fn ping(&mut self, node: &mut Node, container: ContainerId, host: &str) -> (NetAnswer, u64) {
        let addr = match self.address(node, container, host) {
            Ok(addr) => addr,
            Err(answer) => return (*answer, DNS_US),
        };
        let machine = node.machine();
        let (target, name) = match self.place(node, container, &addr) {
            // the node's own sandbox answers for a virtual address, whatever the tasks do
            Place::Vip(..) => (machine, None),
            Place::Container(owner, _, name) => (owner, name),
            Place::Machine(found) => (found, None),
            Place::Nowhere => {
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

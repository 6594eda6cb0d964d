//! A web request: to a machine's port, through its ingress sandbox, to a task, and back.
//!
//! The stations are kept for the picture. One request is one connection: one turn of a ring.

use crate::event::Event;
use crate::lab::Lab;
use crate::{Hop, HttpOutcome, HttpReply, Machine, Origin, RequestId};
use api::{ContainerId, NetworkId, Protocol, ServiceId, TaskId, Timestamp};
use engine::EndpointRecord;
use node::Node;
use node::mesh::bare;
use os::{HttpRequest, HttpResponse, NetAnswer};
use serde::{Deserialize, Serialize};
use sim::Host;

/// A program on a machine gives a connection up after so long (six repeated SYNs).
const GIVE_UP_US: u64 = 127_000_000;
/// The person at the map does not wait as long.
const PATIENCE_US: u64 = 10_000_000;
/// dockerd gives a registry so long.
const DAEMON_PATIENCE_US: u64 = 15_000_000;
/// One way between the person's computer and a machine.
const OUTSIDE_US: u64 = 500;

/// The receiver of the answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ReplyTo {
    /// [`Lab::take_replies`].
    Lab,
    /// A program of a container.
    Program { machine: Machine, ticket: u64 },
    /// A daemon that asks a registry.
    Daemon { machine: Machine, ticket: u64 },
}

/// The next station of the request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Target {
    /// A machine's port.
    Port(Machine, u16),
    /// A task or container, on its own port.
    Container { machine: Machine, task: Option<TaskId>, container: Option<ContainerId>, port: u16 },
    /// The answer is on its way back.
    Back(HttpOutcome),
}

/// A request under way.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct WebRequest {
    pub(crate) from: Origin,
    pub(crate) reply_to: ReplyTo,
    pub(crate) host: String,
    pub(crate) address: String,
    pub(crate) port: u16,
    pub(crate) http: HttpRequest,
    /// Only whether something listens is asked.
    pub(crate) connect_only: bool,
    pub(crate) path: Vec<Hop>,
    pub(crate) since: Timestamp,
    pub(crate) target: Target,
    pub(crate) response: Option<HttpResponse>,
}

impl WebRequest {
    /// When its client gives up.
    const fn deadline(&self) -> Timestamp {
        let patience = match (self.from, self.reply_to) {
            (Origin::Outside, _) => PATIENCE_US,
            (_, ReplyTo::Daemon { .. }) => DAEMON_PATIENCE_US,
            (Origin::Machine(_), _) => GIVE_UP_US,
        };
        Timestamp(self.since.0 + patience)
    }
}

impl Lab {
    pub(crate) fn begin_request(
        &mut self,
        id: RequestId,
        (from, reply_to): (Origin, ReplyTo),
        named: &str,
        port: u16,
        http: HttpRequest,
    ) {
        let own = match from {
            Origin::Machine(m) => Some(m),
            Origin::Outside => None,
        };
        let translated = self.translated(own, named);
        let host = translated.as_str();
        let local = matches!(host, "localhost" | "0.0.0.0" | "0")
            || node::is_ipv4(host) && host.starts_with("127.");
        let is_own =
            |m: &Machine| local || self.at(*m).is_some_and(|m| m.engine().is_bridge_address(host));
        let found = own.filter(is_own).or_else(|| self.route(own, host).filter(|_| !local));
        let address = match found.and_then(|m| self.config_of(m)) {
            Some(_) if local => "127.0.0.1".to_owned(),
            Some(config) if config.name == host => config.ip.clone(),
            Some(_) => host.to_owned(),
            None if node::is_ipv4(host) => host.to_owned(),
            None => Self::outside(host).unwrap_or_default().to_owned(),
        };
        let mut request = WebRequest {
            from,
            reply_to,
            host: named.to_owned(),
            address,
            port,
            http: HttpRequest {
                from: own.and_then(|m| self.config_of(m)).map_or_else(
                    || crate::firewall::OUTSIDE.to_owned(),
                    |config| config.ip.clone(),
                ),
                ..http
            },
            connect_only: false,
            path: vec![Hop::From(from)],
            since: self.now,
            target: Target::Back(HttpOutcome::UnknownHost),
            response: None,
        };
        let container = own.and_then(|m| Some((m, self.at(m)?.engine().on_bridge(host)?)));
        if let Some((machine, container)) = container {
            let way = self.at(machine).and_then(|m| m.engine().bridge_address(container));
            host.clone_into(&mut request.http.to);
            request.http.from = way.map(|(_, gateway)| gateway).unwrap_or_default();
            let container = Some(container);
            request.target = Target::Container { machine, task: None, container, port };
        } else if let Some(machine) = found {
            request.target = Target::Port(machine, port);
        } else if let Some(own) = own.filter(|own| self.outside_us(*own, host).is_some()) {
            self.answer_outside(own, &mut request);
        } else if !request.address.is_empty() {
            request.target = Target::Back(HttpOutcome::NoAnswer);
        }
        self.send_request(id, request);
    }

    /// Puts a request on its way to its target.
    pub(crate) fn send_request(&mut self, id: RequestId, request: WebRequest) {
        let give_up = request.deadline();
        let target = request.target.clone();
        let from = request.from;
        self.requests.insert(id, request);
        match target {
            Target::Port(machine, _) => {
                self.travel(id, from, machine, give_up);
            }
            Target::Container { machine, .. } => self.travel(id, from, machine, give_up),
            Target::Back(HttpOutcome::NoAnswer) => {
                self.schedule(give_up, Event::Request { request: id });
            }
            Target::Back(_) => {
                self.after(2_000, Event::Request { request: id });
            }
        }
    }

    fn travel(&mut self, id: RequestId, from: Origin, to: Machine, give_up: Timestamp) {
        let dropped = self.requests.get(&id).is_some_and(|request| {
            let Target::Port(_, port) = request.target else { return false };
            self.drops_request(from, to, &request.address, port)
        });
        let reaches = !dropped
            && self.is_on(to)
            && match from {
                Origin::Outside => !self.net.is_cut(Host(to.0)),
                Origin::Machine(m) => self.net.reachable(Host(m.0), Host(to.0)),
            };
        if !reaches {
            if let Some(request) = self.requests.get_mut(&id) {
                if let Target::Port(machine, port) = request.target {
                    request.path.push(Hop::Port { machine, port });
                }
                request.target = Target::Back(HttpOutcome::NoAnswer);
            }
            self.schedule(give_up, Event::Request { request: id });
            return;
        }
        let latency = match from {
            Origin::Outside => OUTSIDE_US + self.net.slowness(Host(to.0)).0,
            Origin::Machine(m) => self.net.latency(Host(m.0), Host(to.0)).0,
        };
        let from = match from {
            Origin::Outside => to,
            Origin::Machine(m) => m,
        };
        self.after(latency, Event::Http { from, to, request: id });
    }

    /// A request did not get through.
    pub(crate) fn request_lost(&mut self, id: RequestId) {
        let Some(request) = self.requests.get_mut(&id) else { return };
        request.target = Target::Back(HttpOutcome::NoAnswer);
        let at = request.deadline();
        self.schedule(at, Event::Request { request: id });
    }

    /// A request reaches a machine.
    pub(crate) fn request_arrives(&mut self, id: RequestId, machine: Machine) {
        let Some(request) = self.requests.get(&id) else { return };
        match request.target.clone() {
            Target::Port(_, port) => self.at_port(id, machine, port),
            Target::Container { task, container, port, .. } => {
                self.at_container(id, machine, task, container, port);
            }
            Target::Back(_) => {}
        }
    }

    fn at_port(&mut self, id: RequestId, machine: Machine, port: u16) {
        let address = self.requests.get(&id).map(|r| r.address.clone()).unwrap_or_default();
        self.push_hop(id, Hop::Port { machine, port });
        let Some(node) = self.at(machine) else { return };
        if let Some((network, service)) = node.mesh().ports().get(&(port, Protocol::Tcp)).copied() {
            let published = |record: &EndpointRecord| {
                let here =
                    |p: &&api::PortConfig| p.published_port == port && p.protocol == Protocol::Tcp;
                record.ports.iter().find(here).map(|p| p.target_port)
            };
            self.act(machine, |node, cx| {
                cx.lab.take_turn(node, id, (network, service), published);
            });
            return;
        }
        if let Some((container, inner)) = node.engine().port_owner(&address, port, Protocol::Tcp) {
            self.push_hop(id, Hop::Container { machine, container });
            self.over_bridge(id, machine, container);
            self.at_container(id, machine, None, Some(container), inner);
        } else if let Some(container) = node.engine().at_host_port(port) {
            self.push_hop(id, Hop::Container { machine, container });
            self.at_container(id, machine, None, Some(container), port);
        } else {
            // dockerd and sshd speak no HTTP
            let own = self.own_ports(machine);
            let listens = own.iter().any(|(own, udp, _)| *own == port && !udp);
            let outcome = if listens { HttpOutcome::Empty } else { HttpOutcome::Refused };
            self.back(id, outcome, 300);
        }
    }

    /// Ports that a machine's own programs listen on, whether it is udp, and the program: what a
    /// firewall has to let through for a swarm.
    #[must_use]
    pub fn own_ports(&self, machine: Machine) -> Vec<(u16, bool, &'static str)> {
        let mut ports = vec![(22, false, "sshd")];
        let node = self.at(machine).and_then(Node::swarm);
        if let Some(node) = node.filter(|node| node.state == api::LocalNodeState::Active) {
            if node.manager.is_some() {
                ports.push((node.listen_port, false, "dockerd"));
            }
            ports.extend([(7946, false, "dockerd"), (7946, true, "dockerd")]);
        }
        ports
    }

    /// Whether a program on the machine reaches a container of it at that address.
    #[must_use]
    pub fn reaches_container(&self, machine: Machine, address: &str) -> bool {
        self.at(machine).is_some_and(|m| m.engine().on_bridge(address).is_some())
    }

    /// A container's own port is reached over its bridge; what the machine sends to itself comes
    /// from the bridge's address (the userland proxy's).
    fn over_bridge(&mut self, id: RequestId, machine: Machine, container: ContainerId) {
        let way = self.at(machine).and_then(|m| m.engine().bridge_address(container));
        let (Some((address, gateway)), Some(request)) = (way, self.requests.get_mut(&id)) else {
            return;
        };
        request.http.to = address;
        if request.address.starts_with("127.") {
            request.http.from = gateway;
        }
    }

    /// The node's balancer passes a request to the next task of a service, on the machine that has
    /// it.
    pub(crate) fn take_turn(
        &mut self,
        node: &mut Node,
        id: RequestId,
        (network, service): (NetworkId, ServiceId),
        port: impl Fn(&EndpointRecord) -> Option<u16>,
    ) {
        let machine = node.machine();
        let source = node.balancer_address(network).map(str::to_owned);
        let found = node.turn(network, service);
        let found =
            found.and_then(|(task, owner, record)| Some((task, owner, port(&record)?, record)));
        let Some((task, owner, inner, record)) = found else {
            self.back(id, HttpOutcome::Refused, 300);
            return;
        };
        let ip = bare(&record.ip).to_owned();
        let vip = bare(&record.vip).to_owned();
        self.push_hop(id, Hop::Ingress { machine, service, vip });
        self.push_hop(id, Hop::Task { machine: owner, task, ip: ip.clone() });
        let Some(request) = self.requests.get_mut(&id) else { return };
        if let Some(source) = source {
            request.http.from = source;
        }
        request.http.to = ip;
        request.target =
            Target::Container { machine: owner, task: Some(task), container: None, port: inner };
        if !self.is_on(owner)
            || !self.net.reachable(Host(machine.0), Host(owner.0))
            || self.drops_overlay(machine, owner)
        {
            self.request_lost(id);
            return;
        }
        let latency = self.net.latency(Host(machine.0), Host(owner.0)).0;
        self.after(latency, Event::Http { from: machine, to: owner, request: id });
    }

    fn at_container(
        &mut self,
        id: RequestId,
        machine: Machine,
        task: Option<TaskId>,
        container: Option<ContainerId>,
        port: u16,
    ) {
        let now = self.now;
        let Some(request) = self.requests.get(&id) else { return };
        let (http, connect_only) = (request.http.clone(), request.connect_only);
        let Some(node) = self.at(machine) else { return };
        let Some(container) = container.or_else(|| node.running(task?)) else {
            self.back(id, HttpOutcome::Refused, 300);
            return;
        };
        if connect_only {
            let listens = node.engine().listens(container, port);
            let outcome = if listens { HttpOutcome::Empty } else { HttpOutcome::Refused };
            self.back(id, outcome, 300);
            return;
        }
        self.act(machine, |node, _| node.serve_http(id.0, container, port, http, now));
        self.drain(machine);
        // an answer that comes later overtakes the end of the client's patience
        if self.requests.get(&id).is_some_and(|it| !matches!(it.target, Target::Back(_))) {
            self.request_lost(id);
        }
    }

    /// A container on `node`, which acts, answers a request.
    pub(crate) fn served(
        &mut self,
        node: &Node,
        id: RequestId,
        container: ContainerId,
        outcome: os::HttpOutcome,
    ) {
        match outcome {
            os::HttpOutcome::Answer { response, after_us } => {
                let (machine, task) = (node.machine(), task_of(node, container));
                let done = HttpOutcome::Ok {
                    status: response.status,
                    body: response.body.clone(),
                    container,
                    machine,
                    task,
                };
                if let Some(request) = self.requests.get_mut(&id) {
                    request.response = Some(response);
                }
                self.back(id, done, after_us + 600);
            }
            os::HttpOutcome::Refused => self.back(id, HttpOutcome::Refused, 300),
            os::HttpOutcome::EmptyReply => self.back(id, HttpOutcome::Empty, 600),
            os::HttpOutcome::NoAnswer => self.request_lost(id),
        }
    }

    fn push_hop(&mut self, id: RequestId, hop: Hop) {
        if let Some(request) = self.requests.get_mut(&id) {
            request.path.push(hop);
        }
    }

    pub(crate) fn back(&mut self, id: RequestId, outcome: HttpOutcome, after_us: u64) {
        if let Some(request) = self.requests.get_mut(&id) {
            request.target = Target::Back(outcome);
            self.after(after_us, Event::Request { request: id });
        }
    }

    /// The end of a request is there (an answer whose program died meanwhile is none).
    pub(crate) fn request_event(&mut self, id: RequestId) {
        let Some(request) = self.requests.remove(&id) else { return };
        let Target::Back(mut outcome) = request.target.clone() else { return };
        if let HttpOutcome::Ok { container, machine, .. } = &outcome {
            let running = api::ContainerStatusWord::Running;
            let lives = self.at(*machine).is_some_and(|m| {
                let found = m.engine().summary(*container);
                m.is_powered() && found.is_some_and(|c| c.state.status == running)
            });
            if !lives {
                outcome = HttpOutcome::Empty;
            }
        }
        let took_us = self.now.since_us(request.since);
        match request.reply_to {
            ReplyTo::Lab => {
                let reply = HttpReply {
                    outcome,
                    path: request.path,
                    took_us,
                    host: request.host,
                    address: request.address,
                    port: request.port,
                    url_path: request.http.path,
                    response: request.response,
                };
                self.replies.push((id, reply));
            }
            ReplyTo::Daemon { machine, ticket } => {
                let reply = self.catalog.with_image(net_answer(&request, outcome, took_us));
                self.after(0, Event::Registry { machine, ticket, reply: Box::new(reply) });
            }
            ReplyTo::Program { machine, ticket } => {
                let answer = net_answer(&request, outcome, took_us);
                let now = self.now;
                self.act(machine, |node, _| node.hear_network(ticket, answer, now));
                self.drain(machine);
            }
        }
    }
}

fn task_of(node: &Node, container: ContainerId) -> Option<TaskId> {
    let found = node.engine().summary(container)?;
    TaskId::parse(found.labels.get("com.docker.swarm.task.id")?)
}

fn net_answer(request: &WebRequest, outcome: HttpOutcome, took_us: u64) -> NetAnswer {
    let addr = request.address.clone();
    match outcome {
        HttpOutcome::Ok { status, body, .. } => {
            let response = request.response.clone().unwrap_or_else(|| HttpResponse {
                status,
                body,
                ..HttpResponse::default()
            });
            NetAnswer::Http { addr, response, took_us }
        }
        HttpOutcome::Empty | HttpOutcome::Outside if request.connect_only => {
            NetAnswer::Reached { addr, name: None, took_us }
        }
        HttpOutcome::Outside => NetAnswer::Http {
            addr,
            response: request.response.clone().unwrap_or_default(),
            took_us,
        },
        HttpOutcome::Empty => NetAnswer::EmptyReply { addr },
        HttpOutcome::Refused => NetAnswer::Refused { addr },
        HttpOutcome::NoAnswer => NetAnswer::NoAnswer { addr },
        HttpOutcome::Unreachable => NetAnswer::Unreachable { addr },
        HttpOutcome::UnknownHost => NetAnswer::UnknownName { server: "192.168.0.1".into() },
    }
}

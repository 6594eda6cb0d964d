//! A request within a machine: at its port, at its balancer, and at a container.

use super::causes::{party_of, party_of_record};
use super::{REFUSAL_US, SecondTry, Target, docker_api};
use crate::lab::Lab;
use crate::request_trace::{Balancer, Cause, Detail, FailureSite, Network, Station};
use crate::{Hop, HostServer, HttpOutcome, Machine, Origin, RequestId, View};
use api::{ContainerId, ContainerStatusWord, NetworkId, Protocol, ServiceId, TaskId};
use engine::EndpointRecord;
use node::Node;
use node::mesh::bare;

/// The tasks of a ring that a trace names.
const MAX_TURNS: usize = 8;

impl Lab {
    /// A request reaches a machine.
    pub(crate) fn request_arrives(&mut self, id: RequestId, machine: Machine) {
        let Some(request) = self.requests.get(&id) else { return };
        match request.target.clone() {
            Target::Port(_, port) => self.at_port(id, machine, port),
            Target::Container { task, container, port, .. } => {
                match container.or_else(|| self.at(machine)?.running(task?)) {
                    Some(container) => self.at_container(id, machine, container, port),
                    None => self.refuse(id, self.why_task_is_deaf(machine, task)),
                }
            }
            Target::Back(_) => {}
        }
    }

    fn at_port(&mut self, id: RequestId, machine: Machine, port: u16) {
        let Some((node, request)) = self.at(machine).zip(self.requests.get(&id)) else { return };
        let engine = node.engine();
        if let Some(ring) = node.mesh().ports().get(&(port, Protocol::Tcp)).copied() {
            self.act(machine, |node, cx| cx.lab.at_balancer(node, id, ring));
        } else if let Some((container, inner)) =
            engine.port_owner(&request.address, port, Protocol::Tcp)
        {
            self.past_port(id, machine, container, inner);
        } else if let Some(container) = engine.at_host_port(port) {
            self.past_port(id, machine, container, port);
        } else if let Some(server) = self.host_server(node, &request.address, port, Protocol::Tcp) {
            self.at_host_server(id, machine, server);
        } else if let Some(ingress) = node.mesh().unjoined_network_of(port).map(str::to_owned) {
            self.traces.add_detail(id, Some(Detail::OutsideIngress(ingress)));
            self.refuse(id, Cause::PortClosed);
        } else {
            let cause = self.why_port_is_closed(node, port);
            let detail = self.detail_of_closed_port(node, request, &cause);
            self.traces.add_detail(id, detail);
            self.refuse(id, cause);
        }
    }

    fn at_host_server(&mut self, id: RequestId, machine: Machine, server: HostServer) {
        let Some((node, request)) = self.at(machine).zip(self.requests.get(&id)) else { return };
        let speaks_http = !request.connect_only && request.http.tls.is_none();
        let (HostServer::DockerApi { has_tls }, true) = (server, speaks_http) else {
            return self.back(id, HttpOutcome::Empty, REFUSAL_US);
        };
        let response = docker_api::response(node, &request.http, has_tls);
        if let Some(request) = self.requests.get_mut(&id) {
            request.response = Some(response);
        }
        self.back(id, HttpOutcome::Outside, REFUSAL_US);
    }

    /// Whether a program on the machine reaches a container of it at that address.
    #[must_use]
    pub fn reaches_container(&self, machine: Machine, address: &str) -> bool {
        self.at(machine).is_some_and(|m| m.engine().on_bridge(address).is_some())
    }

    /// A port leads to one container, over its bridge if it has one. What the machine sends to
    /// itself comes from the bridge's address, which the userland proxy has.
    fn past_port(&mut self, id: RequestId, machine: Machine, container: ContainerId, port: u16) {
        let Some(node) = self.at(machine) else { return };
        let bridge = node.engine().bridge_address(container);
        let network = bridge.as_ref().map_or(Network::Host, |(own, _)| bridge_of(node, own));
        let to = Station::Container(party_of(node, container));
        let Some(request) = self.requests.get_mut(&id) else { return };
        request.http.to.clone_from(&request.address);
        if let Some((address, gateway)) = bridge {
            request.http.to = address;
            if request.address.starts_with("127.") {
                request.http.from = gateway;
            }
        }
        request.target =
            Target::Container { machine, task: None, container: Some(container), port };
        request.path.push(Hop::Container { machine, container });
        self.traces.add_leg(id, request.leg(to, network, port));
        self.at_container(id, machine, container, port);
    }

    /// The balancer of `node`, which acts, passes a request to a task. A new connection takes the
    /// next turn of the ring, and a kept one stays with its task.
    pub(crate) fn at_balancer(
        &mut self,
        node: &mut Node,
        id: RequestId,
        (network, service): (NetworkId, ServiceId),
    ) {
        let Some(request) = self.requests.get_mut(&id) else { return };
        let kept = request.http.connection.as_ref().and_then(|connection| {
            let (owner, record) = node.mesh().record(connection.balanced_to?, network)?;
            Some((record.task, owner, record.clone()))
        });
        if let Some(lost) = request.http.connection.take_if(|_| kept.is_none()) {
            if lost.is_session {
                self.traces.fail(id, FailureSite::AtStation, Cause::ConnectionLost);
                return self.back(id, HttpOutcome::Empty, REFUSAL_US);
            }
            if let Some(trace) = self.traces.get_mut(id) {
                trace.is_reused = false;
            }
        }
        if kept.is_some() && matches!(request.http.method.as_str(), "GET" | "HEAD") {
            let (balancer, ring) = (node.machine(), (network, service));
            let mut second = SecondTry { balancer, ring, request: request.clone() };
            second.request.http.connection = None;
            request.second_try = Some(Box::new(second));
        }
        let chosen = kept.or_else(|| take_turn(node, (network, service), &mut request.http));
        request.balanced_to = chosen.as_ref().map(|(task, ..)| *task);
        let balancer = balancer_of(node, (network, service), request.balanced_to);
        let no_tasks = Cause::NoTasks(balancer.service.clone());
        let overlay = Network::Docker(network_name(node, &self.view, network));
        let is_published = matches!(request.target, Target::Port(..));
        let way_in = if is_published { Network::Host } else { overlay.clone() };
        self.traces.add_leg(id, request.leg(Station::Balancer(balancer), way_in, request.port));

        let Some((task, owner, record)) = chosen else { return self.refuse(id, no_tasks) };
        let port =
            if is_published { target_port(&record, request.port) } else { Some(request.port) };
        let Some(port) = port else { return self.refuse(id, no_tasks) };
        let (machine, ip) = (node.machine(), bare(&record.ip).to_owned());
        request.path.push(Hop::Ingress { machine, service, vip: bare(&record.vip).to_owned() });
        request.path.push(Hop::Task { machine: owner, task, ip: ip.clone() });
        if let Some(source) = node.balancer_address(network) {
            source.clone_into(&mut request.http.from);
        }
        request.http.to = ip;
        request.target =
            Target::Container { machine: owner, task: Some(task), container: None, port };
        let to = Station::Container(party_of_record(owner, &record));
        self.traces.add_leg(id, request.leg(to, overlay, port));
        self.travel_inside(id, Origin::Machine(machine), owner);
    }

    pub(super) fn try_again(
        &mut self,
        id: RequestId,
        SecondTry { balancer, ring, request }: SecondTry,
    ) {
        if let Some(trace) = self.traces.get_mut(id) {
            trace.legs.retain(|leg| matches!(leg.to, Station::Port(_)));
            trace.calls.clear();
            trace.failure = None;
            trace.relay = None;
            trace.is_reused = false;
        }
        self.requests.insert(id, request);
        self.act(balancer, |node, cx| cx.lab.at_balancer(node, id, ring));
    }

    fn at_container(&mut self, id: RequestId, machine: Machine, container: ContainerId, port: u16) {
        let now = self.now;
        let leg = self.traces.get_mut(id).and_then(|trace| trace.legs.last_mut());
        if let Some(Station::Container(party)) = leg.map(|leg| &mut leg.to) {
            party.container = Some(container);
        }
        let Some((node, request)) = self.at(machine).zip(self.requests.get(&id)) else { return };
        if request.connect_only {
            let is_shut_out =
                node.engine().is_loopback_only(container, port) && !request.http.is_to_loopback();
            if node.engine().listens(container, port) && !is_shut_out {
                return self.back(id, HttpOutcome::Empty, REFUSAL_US);
            }
            return self.refuse(id, why_refused(node, container, port));
        }
        let http = os::HttpRequest { trace: Some(id.0), ..request.http.clone() };
        if status_of(node, container) == Some(ContainerStatusWord::Paused) {
            self.traces.fail(id, FailureSite::AtStation, Cause::Paused);
        } else if let Some(server) = node.engine().silent_server_of(container).map(str::to_owned) {
            self.traces.fail(id, FailureSite::AtStation, Cause::SilentShare(server));
        }
        self.act(machine, |node, _| node.serve_http(id.0, container, port, http, now));
        self.drain(machine);
        if let Some(open) = self.requests.get_mut(&id)
            && !matches!(open.target, Target::Back(_))
        {
            open.is_connected = true;
            self.wait_out(id);
        }
    }
}

/// After a restart, gossip may bring a node its rings before a manager has named their networks.
fn network_name(node: &Node, view: &View, network: NetworkId) -> String {
    if let Some(name) = node.mesh().network_name(network) {
        return name.to_owned();
    }
    let mut stored = view.swarm.iter().flat_map(|swarm| &swarm.networks);
    let found = stored.find(|own| own.id == network);
    found.map_or_else(|| network.short().to_owned(), |own| own.spec.annotations.name.clone())
}

/// The task for a new connection. A customer leaves the ring's own position alone.
fn take_turn(
    node: &mut Node,
    (network, service): (NetworkId, ServiceId),
    request: &mut os::HttpRequest,
) -> Option<(TaskId, Machine, EndpointRecord)> {
    if request.customer.is_none() {
        return node.turn(network, service);
    }
    let ring = node.mesh().rings.get(&(network, service))?.tasks();
    let task = *ring.get(request.take_customer_turn(ring.len())?)?;
    let (owner, record) = node.mesh().record(task, network)?;
    Some((task, owner, record.clone()))
}

pub(super) fn status_of(node: &Node, container: ContainerId) -> Option<ContainerStatusWord> {
    Some(node.engine().summary(container)?.state.status)
}

/// Why a container refuses a connection.
pub(super) fn why_refused(node: &Node, container: ContainerId, port: u16) -> Cause {
    use ContainerStatusWord::{Paused, Running};
    let engine = node.engine();
    if !matches!(status_of(node, container), Some(Running | Paused)) {
        Cause::ContainerGone
    } else if engine.is_loopback_only(container, port) {
        Cause::LoopbackOnly
    } else if engine.listens(container, port) {
        Cause::HungUp
    } else {
        Cause::NotListening(engine.listened_ports(container))
    }
}

/// The bridge on which a container has an address.
pub(super) fn bridge_of(node: &Node, address: &str) -> Network {
    let found = node.engine().container_at(address);
    Network::Docker(found.map_or_else(|| "docker_gwbridge".to_owned(), |(_, network)| network))
}

/// The task's own port behind a published one.
fn target_port(record: &EndpointRecord, published: u16) -> Option<u16> {
    let mut ports = record.ports.iter().filter(|port| port.protocol == Protocol::Tcp);
    Some(ports.find(|port| port.published_port == published)?.target_port)
}

fn balancer_of(
    node: &Node,
    (network, service): (NetworkId, ServiceId),
    chosen: Option<TaskId>,
) -> Balancer {
    let mesh = node.mesh();
    let ring = mesh.rings.get(&(network, service)).map_or(&[][..], |ring| ring.tasks());
    let part = ring.chunks(MAX_TURNS).find(|part| chosen.is_some_and(|task| part.contains(&task)));
    let records = part.into_iter().flatten().filter_map(|task| mesh.record(*task, network));
    let any =
        mesh.records.values().find(|any| any.network == network && any.service == Some(service));
    Balancer {
        machine: node.machine(),
        service: any.map(|record| record.service_name.clone()).unwrap_or_default(),
        vip: any.map(|record| bare(&record.vip).to_owned()).unwrap_or_default(),
        address: node.balancer_address(network).unwrap_or_default().to_owned(),
        turns: records.map(|(owner, record)| party_of_record(owner, record)).collect(),
        tasks: u32::try_from(ring.len()).unwrap_or(u32::MAX),
    }
}

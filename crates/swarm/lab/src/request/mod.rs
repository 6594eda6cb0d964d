//! A web request: to a machine's port, through its ingress sandbox, to a task, and back.
//!
//! | module | its part of the way |
//! |---|---|
//! | this one | the request sets out, and crosses the cables |
//! | `arrive` | a machine's port, its balancer, and the container |
//! | `docker_api` | the daemon's own answer on its TCP port |
//! | `reply` | the answer, and the connection that may stay open |
//! | `causes` | what stood in the way, for the request's [trace](crate::request_trace) |
//! | `details` | whom a failed request was meant for |

mod arrive;
mod causes;
mod details;
mod docker_api;
mod reply;

pub(crate) use causes::{answers_to, is_called, party_of, party_of_record};

use crate::event::Event;
use crate::lab::Lab;
use crate::request_trace::{
    Asked, Cause, FailureSite, Leg, Network, RequestTrace, Scheme, Station,
};
use crate::{Hop, HttpOutcome, Machine, Origin, RequestId, Verdict};
use api::{ContainerId, NetworkId, ServiceId, TaskId, Timestamp};
use os::{HttpRequest, HttpResponse};
use sim::Host;

/// A program on a machine gives a connection up after so long (six repeated SYNs).
const GIVE_UP_US: u64 = 127_000_000;
/// The person at the map does not wait as long.
const PATIENCE_US: u64 = 10_000_000;
/// dockerd gives a registry so long.
const DAEMON_PATIENCE_US: u64 = 15_000_000;
/// One way between the person's computer and a machine.
const OUTSIDE_US: u64 = 500;
/// A refusal comes back after so long.
const REFUSAL_US: u64 = 300;

/// The receiver of the answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReplyTo {
    /// [`Lab::take_replies`].
    Lab,
    /// A program of a container.
    Program { machine: Machine, ticket: u64 },
    /// A daemon that asks a registry.
    Daemon { machine: Machine, ticket: u64 },
}

/// The next station of the request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    /// A machine's port.
    Port(Machine, u16),
    /// A task or container, on its own port.
    Container { machine: Machine, task: Option<TaskId>, container: Option<ContainerId>, port: u16 },
    /// The answer is on its way back.
    Back(HttpOutcome),
}

/// A request under way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct WebRequest {
    pub(crate) from: Origin,
    pub(crate) reply_to: ReplyTo,
    pub(crate) host: String,
    pub(crate) address: String,
    pub(crate) port: u16,
    pub(crate) http: HttpRequest,
    /// Only whether something listens is asked.
    pub(crate) connect_only: bool,
    /// A server has accepted the connection.
    pub(crate) is_connected: bool,
    pub(crate) path: Vec<Hop>,
    pub(crate) since: Timestamp,
    pub(crate) target: Target,
    pub(crate) response: Option<HttpResponse>,
    /// The task that a balancer has passed it to.
    pub(crate) balanced_to: Option<TaskId>,
    second_try: Option<Box<SecondTry>>,
}

/// A request as it would have met its balancer on a new connection. A client sends a `GET` again
/// if a kept connection closes without an answer, as Go's `http.Transport` documents.
#[derive(Clone, Debug, PartialEq)]
struct SecondTry {
    balancer: Machine,
    ring: (NetworkId, ServiceId),
    request: WebRequest,
}

impl WebRequest {
    /// A request that has no address yet. Without `http` it only connects.
    pub(crate) fn new(
        (from, reply_to): (Origin, ReplyTo),
        (host, port): (&str, u16),
        http: Option<HttpRequest>,
        since: Timestamp,
    ) -> Self {
        Self {
            from,
            reply_to,
            host: host.to_owned(),
            address: String::new(),
            port,
            connect_only: http.is_none(),
            is_connected: false,
            http: http.unwrap_or_default(),
            path: vec![Hop::From(from)],
            since,
            target: Target::Back(HttpOutcome::NoAnswer),
            response: None,
            balanced_to: None,
            second_try: None,
        }
    }

    /// Whether a container's program only looks if a server is there.
    pub(crate) const fn is_probe(&self) -> bool {
        self.connect_only || self.http.is_probe
    }

    fn scheme(&self) -> Scheme {
        if self.http.tls.is_some() {
            Scheme::Https
        } else if self.http.headers.get("Host").is_empty() {
            Scheme::Tcp
        } else {
            Scheme::Http
        }
    }

    /// The beginning of its trace.
    pub(crate) fn trace(&self, id: RequestId, caller: Station) -> RequestTrace {
        let Self { host, port, http, .. } = self;
        let plain = HttpRequest::get(host, *port, &http.path);
        let is_plain = http.tls.is_none()
            && http.method == plain.method
            && http.headers.get("Host") == plain.headers.get("Host");
        let (host, path) = (host.clone(), plain.path);
        let asked = Asked { scheme: self.scheme(), host, port: *port, path, is_plain };
        RequestTrace::new(id, caller, asked, self.gives_up_at())
    }

    pub(crate) fn gives_up_at(&self) -> Option<Timestamp> {
        self.http.patience_us.map(|us| Timestamp(self.since.0.saturating_add(us)))
    }

    /// A leg with the addresses that the request has now.
    pub(crate) fn leg(&self, to: Station, network: Network, port: u16) -> Leg {
        let destination = if self.http.to.is_empty() { &self.address } else { &self.http.to };
        Leg { to, network, source: self.http.from.clone(), destination: destination.clone(), port }
    }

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
        let mut request = WebRequest::new((from, reply_to), (named, port), Some(http), self.now);
        let sender = own.and_then(|machine| self.config_of(machine));
        sender.map_or(crate::firewall::OUTSIDE, |own| &own.ip).clone_into(&mut request.http.from);
        request.http.connection.take_if(|kept| kept.address != address || !self.lasts(kept, None));
        request.address = address;
        if reply_to == ReplyTo::Lab {
            let mut trace = request.trace(id, own.map_or(Station::Outside, Station::Machine));
            let was_named = request.address != named && !request.address.is_empty();
            trace.resolved.extend(was_named.then(|| request.address.clone()));
            trace.is_reused = request.http.connection.is_some();
            self.traces.begin(trace);
        }
        let node = own.and_then(|machine| self.at(machine));
        if let Some((node, container)) = node.zip(node.and_then(|own| own.engine().on_bridge(host)))
        {
            let way = node.engine().bridge_address(container);
            host.clone_into(&mut request.http.to);
            request.http.from = way.map(|(_, gateway)| gateway).unwrap_or_default();
            let to = Station::Container(party_of(node, container));
            let leg = request.leg(to, arrive::bridge_of(node, host), port);
            let (machine, container) = (node.machine(), Some(container));
            request.target = Target::Container { machine, task: None, container, port };
            self.traces.add_leg(id, leg);
        } else if let Some(machine) = found {
            self.aim_at_port(id, &mut request, machine);
        } else if let Some(own) = own.filter(|own| self.outside_us(*own, host).is_some()) {
            self.answer_outside(id, own, &mut request);
        } else if request.address.is_empty() {
            request.target = Target::Back(HttpOutcome::UnknownHost);
            self.traces.fail(id, FailureSite::LookUp, Cause::UnknownName);
        } else {
            self.traces.fail(id, FailureSite::AtStation, self.why_no_route(own, &request.address));
            if own.is_some_and(|own| self.is_vacant(own, &request.address)) {
                request.target = Target::Back(HttpOutcome::Unreachable);
            }
        }
        self.send_request(id, request);
    }

    pub(crate) fn aim_at_port(&mut self, id: RequestId, request: &mut WebRequest, to: Machine) {
        request.target = Target::Port(to, request.port);
        request.path.push(Hop::Port { machine: to, port: request.port });
        let is_own = request.from == Origin::Machine(to);
        let network = if is_own { Network::Host } else { Network::Cable };
        self.traces.add_leg(id, request.leg(Station::Port(to), network, request.port));
    }

    /// Puts a request on its way to its target.
    pub(crate) fn send_request(&mut self, id: RequestId, request: WebRequest) {
        let (from, target, address) =
            (request.from, request.target.clone(), request.address.clone());
        self.requests.insert(id, request);
        match target {
            Target::Port(machine, _)
                if from != Origin::Outside
                    && let Some(cause) = self.obstacle(from, machine) =>
            {
                self.traces.fail(id, FailureSite::OnTheWay, cause);
                self.find_no_host(id);
            }
            Target::Port(machine, port) => {
                match self.request_firewall(from, machine, &address, port) {
                    Some((firewall, Verdict::Reject)) if self.obstacle(from, machine).is_none() => {
                        self.refuse(id, Cause::FirewallRejected(firewall));
                    }
                    stop => self.travel(id, from, machine, stop.map(|(it, _)| Cause::Dropped(it))),
                }
            }
            Target::Container { machine, .. } => self.travel_inside(id, from, machine),
            Target::Back(HttpOutcome::NoAnswer) => self.wait_out(id),
            Target::Back(HttpOutcome::Unreachable) => self.find_no_host(id),
            Target::Back(_) => {
                self.after(2_000, Event::Request { request: id });
            }
        }
    }

    /// Sends a request over one of Docker's networks. Between two machines that is an overlay.
    fn travel_inside(&mut self, id: RequestId, from: Origin, to: Machine) {
        let firewall = match from {
            Origin::Machine(machine) => self.overlay_firewall(machine, to),
            Origin::Outside => None,
        };
        self.travel(id, from, to, firewall.map(Cause::OverlayDropped));
    }

    fn travel(&mut self, id: RequestId, from: Origin, to: Machine, firewall: Option<Cause>) {
        if let Some(cause) = self.obstacle(from, to).or(firewall) {
            self.traces.fail(id, FailureSite::OnTheWay, cause);
            return self.wait_out(id);
        }
        let (from, latency) = match from {
            Origin::Outside => (to, OUTSIDE_US + self.net.slowness(Host(to.0)).0),
            Origin::Machine(from) => (from, self.net.latency(Host(from.0), Host(to.0)).0),
        };
        self.after(latency, Event::Http { from, to, request: id });
    }

    /// A fault came while a request was on the cable.
    pub(crate) fn lose_on_cable(&mut self, id: RequestId, from: Machine, to: Machine) {
        let cause = self.obstacle(Origin::Machine(from), to).unwrap_or(Cause::MachineOff(from));
        self.traces.fail(id, FailureSite::OnTheWay, cause);
        self.after(0, Event::HttpLost { from, request: id });
    }

    /// Lets a request end in silence when its client's patience does, unless an answer comes first.
    pub(crate) fn wait_out(&mut self, id: RequestId) {
        let Some(request) = self.requests.get_mut(&id) else { return };
        request.target = Target::Back(HttpOutcome::NoAnswer);
        let at = request.deadline();
        self.schedule(at, Event::Request { request: id });
    }

    /// Nobody answers for a neighbour's address. Only a new connection fails at that.
    fn find_no_host(&mut self, id: RequestId) {
        if self.requests.get(&id).is_some_and(|request| request.http.connection.is_some()) {
            return self.wait_out(id);
        }
        self.back(id, HttpOutcome::Unreachable, os::net::NO_ROUTE_US);
    }

    /// The station that a request has reached refuses the connection.
    fn refuse(&mut self, id: RequestId, cause: Cause) {
        self.traces.fail(id, FailureSite::AtStation, cause);
        self.back(id, HttpOutcome::Refused, REFUSAL_US);
    }

    fn back(&mut self, id: RequestId, outcome: HttpOutcome, after_us: u64) {
        if let Some(request) = self.requests.get_mut(&id) {
            request.target = Target::Back(outcome);
            self.after(after_us, Event::Request { request: id });
        }
    }
}

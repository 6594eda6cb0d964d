//! Where a service answers to the outside: through a router of Traefik, or at a published port.

use super::observation::{health_check, reference};
use crate::trials::proxy::{self, PROXY, RouterLabels};
use crate::trials::testbed::Testbed;
use crate::trials::traffic::Address;
use api::{PortConfig, Protocol, PublishMode, SECOND_US};
use lab::os::tls::Hello;
use lab::os::{HttpRequest, HttpResponse};
use lab::request_trace::{Asked, Cause, RequestTrace, Station};
use lab::{HttpOutcome, HttpReply, RequestId};
use terminal::Workbench;
use terminal::sh::quote;

/// How long a probe waits for its answer. The lab gives a request from outside the same time.
const PATIENCE_US: u64 = 11 * SECOND_US;

/// An address of a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Endpoint {
    /// The service that publishes the port, by its name in the swarm.
    pub(crate) publisher: String,
    /// The one machine that listens on the port in host mode; `None` if all machines listen.
    pub(crate) only_at: Option<String>,
    pub(crate) is_routed: bool,
    /// The request meets all conditions of its router, as far as the lab reads them.
    pub(crate) fits_rule: bool,
    /// Why the first probe did not get through to the service, as its trace says.
    pub(crate) obstacle: Option<Cause>,
    /// The failed call that a server made in order to answer that probe.
    pub(crate) failed_call: Option<FailedCall>,
    /// The last server that the probe reached, if it was answered badly.
    pub(super) last_server: Option<LastServer>,
    is_secure: bool,
    /// The request's host name. If it is empty, the request names the machine.
    host: String,
    pub(super) port: u16,
    path: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FailedCall {
    /// The service that made it.
    pub(crate) caller: Option<String>,
    /// The service that it reached, or else the host that it asked for.
    pub(crate) host: String,
    pub(crate) port: u16,
    pub(crate) cause: Cause,
}

/// The service at which a failing chain of requests ends, as the probe has left it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LastServer {
    pub(super) service: String,
    /// The lines that it logged meanwhile.
    pub(super) log: Vec<String>,
    pub(super) refused_at_home: Option<(String, u16)>,
}

impl LastServer {
    /// `before` is the lab in which nothing has been probed.
    fn of(trace: &RequestTrace, before: &Testbed, after: &Testbed) -> Option<Self> {
        let call = trace.culprit()?;
        let has_answered = matches!(call.cause()?, Cause::ServerError(_) | Cause::HungUp);
        let party = if has_answered { call.last_station() } else { &call.caller }.party()?;
        let container = party.container?;
        let [before, after] = [before, after].map(|it| it.workbench.lab().at(party.machine));
        let (earlier, engine) = (before?.engine().log_of(container).len(), after?.engine());
        let lines = engine.log_of(container);
        Some(Self {
            service: party.service.clone()?,
            log: lines.iter().skip(earlier).map(|line| line.text.trim().to_owned()).collect(),
            refused_at_home: engine.refused_at_home(container).cloned(),
        })
    }
}

impl FailedCall {
    fn of(trace: &RequestTrace) -> Option<Self> {
        let call = trace.culprit().filter(|culprit| culprit.id != trace.id)?;
        // A proxy may have resolved the name when it started.
        let reached = call.legs.iter().rev().find_map(|leg| match &leg.to {
            Station::Container(party) => party.service.clone(),
            Station::Balancer(balancer) => Some(balancer.service.clone()),
            Station::Outside | Station::Machine(_) | Station::Port(_) => None,
        });
        Some(Self {
            caller: call.caller.party().and_then(|party| party.service.clone()),
            host: reached.unwrap_or_else(|| call.asked.host.clone()),
            port: call.asked.port,
            cause: call.cause()?.clone(),
        })
    }
}

/// The result of one request to an endpoint. The variants are ordered from best to worst.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ProbeResult {
    Answered,
    /// The proxy wants a password or an address that the lab does not have.
    Guarded(u16),
    /// The port takes connections, and speaks another protocol.
    NoHttp,
    Error(u16),
    /// The proxy has no router for the request.
    NotRouted,
    /// The proxy sends the client to the same host by HTTPS.
    Moved,
    Silent,
    Refused,
}

impl Address for Endpoint {
    fn send(&self, workbench: &mut Workbench, machine: &str) -> RequestId {
        let host = self.host_at(machine);
        let tls = self.is_secure.then(|| Hello::new(host, true));
        let request = HttpRequest { tls, ..HttpRequest::get(host, self.port, &self.path) };
        workbench.probe(machine, self.port, request)
    }

    fn is_good(&self, reply: &HttpReply) -> bool {
        self.judge(reply) == ProbeResult::Answered
    }
}

impl Endpoint {
    fn host_at<'a>(&'a self, machine: &'a str) -> &'a str {
        if self.host.is_empty() { machine } else { &self.host }
    }

    /// What stopped the request to the service itself. Behind a proxy, that is the proxy's call.
    fn obstacle_in(&self, trace: &RequestTrace) -> Option<Cause> {
        let own = if self.is_routed { trace.calls.last()? } else { trace };
        Some(own.failure.as_ref()?.cause.clone())
    }

    /// Its address as the report names it.
    pub(crate) fn shown(&self, testbed: &Testbed) -> String {
        self.url(self.only_at.as_ref().unwrap_or(&testbed.machines[0]))
    }

    fn url(&self, machine: &str) -> String {
        let (scheme, usual) = if self.is_secure { ("https", 443) } else { ("http", 80) };
        let port = if self.port == usual { String::new() } else { format!(":{}", self.port) };
        format!("{scheme}://{}{port}{}", self.host_at(machine), self.path)
    }

    /// The command that makes the same request, and prints its status.
    pub(crate) fn curl(&self, testbed: &Testbed, machine: &str) -> String {
        let address = testbed.workbench.view().machine(machine).map_or("", |view| &view.ip);
        let resolve = match self.host.as_str() {
            "" => String::new(),
            host => format!(" --resolve {}", quote(&format!("{host}:{}:{address}", self.port))),
        };
        format!(
            "curl -sk -m 2 -o /dev/null -w '%{{http_code}} '{resolve} {}",
            quote(&self.url(machine))
        )
    }

    pub(crate) fn judge(&self, reply: &HttpReply) -> ProbeResult {
        match &reply.outcome {
            HttpOutcome::Ok { status, body, .. } => {
                self.judge_answer(*status, body, reply.response.as_ref())
            }
            HttpOutcome::Empty => ProbeResult::NoHttp,
            HttpOutcome::Refused => ProbeResult::Refused,
            HttpOutcome::NoAnswer
            | HttpOutcome::Outside
            | HttpOutcome::UnknownHost
            | HttpOutcome::Unreachable => ProbeResult::Silent,
        }
    }

    fn judge_answer(
        &self,
        status: u16,
        body: &[u8],
        response: Option<&HttpResponse>,
    ) -> ProbeResult {
        if self.is_secure && response.is_some_and(|response| response.certificate.is_none()) {
            return ProbeResult::Refused;
        }
        let is_upgrade = response.is_some_and(|response| self.is_sent_to_https(response));
        match status {
            404 if self.is_routed && body == b"404 page not found\n" => ProbeResult::NotRouted,
            301 | 302 | 307 | 308 if self.is_routed && is_upgrade => ProbeResult::Moved,
            401 | 403 | 501 if self.is_routed => ProbeResult::Guarded(status),
            500.. => ProbeResult::Error(status),
            _ => ProbeResult::Answered,
        }
    }

    fn is_sent_to_https(&self, response: &HttpResponse) -> bool {
        let Some(address) = response.headers.get("Location").strip_prefix("https://") else {
            return false;
        };
        let host = address.split([':', '/']).next().unwrap_or_default();
        let is_same_host = self.host.is_empty() || host == self.host;
        !self.is_secure && is_same_host
    }
}

/// The ports on which one of a service's tasks listens now. A stand-in listens on any port, so
/// those that the service names are tried too.
pub(super) fn listening(testbed: &Testbed, name: &str) -> Vec<u16> {
    let Some(spec) = testbed.spec(name) else { return Vec::new() };
    let labelled = proxy::labelled_ports(&spec.annotations.labels);
    let mut ports = Vec::from_iter(labelled.into_iter().map(|(_, port)| port));
    ports.extend(spec.endpoint.ports.iter().map(|port| port.target_port));
    ports.extend(health_check(spec).port());
    ports.retain(|port| testbed.listens(name, *port));
    for (_, machine, container) in testbed.alive(name) {
        let node = testbed.workbench.lab().at(machine.machine);
        ports.extend(node.into_iter().flat_map(|node| node.engine().listened_ports(container)));
    }
    ports
}

/// The TCP ports that a service publishes, as endpoints.
fn ports(testbed: &Testbed, service: &str) -> Vec<Endpoint> {
    let Some((task, machine)) = testbed.running(service).next() else { return Vec::new() };
    let of_mesh = task.ports.iter().filter(|port| port.publish_mode == PublishMode::Ingress);
    let endpoint = |port: &PortConfig| Endpoint {
        publisher: service.to_owned(),
        only_at: (port.publish_mode == PublishMode::Host).then(|| machine.to_owned()),
        is_routed: false,
        fits_rule: true,
        obstacle: None,
        failed_call: None,
        last_server: None,
        is_secure: false,
        host: String::new(),
        port: port.published_port,
        path: "/".to_owned(),
    };
    of_mesh
        .chain(&task.status.port_status)
        .filter(|port| port.protocol == Protocol::Tcp)
        .map(endpoint)
        .collect()
}

/// The published ports of every Traefik.
fn proxy_entries(testbed: &Testbed) -> Vec<Endpoint> {
    let services = testbed.swarm().into_iter().flat_map(|swarm| &swarm.services);
    let proxies = services
        .map(|view| &view.service.spec)
        .filter(|spec| reference(spec).is_some_and(|image| proxy::version_of(&image).is_some()));
    proxies.flat_map(|spec| ports(testbed, &spec.annotations.name)).collect()
}

/// The addresses at which a service may answer. One that has routers is asked only through those.
fn candidates(testbed: &Testbed, entries: &[Endpoint], service: &str) -> Vec<Endpoint> {
    let routers = testbed.spec(service).map(|spec| RouterLabels::of(spec).routers());
    let mut all = Vec::new();
    for router in routers.unwrap_or_default() {
        for (entry, is_secure) in entries.iter().flat_map(|entry| [(entry, true), (entry, false)]) {
            all.push(Endpoint {
                is_routed: true,
                fits_rule: router.is_plain(),
                is_secure,
                host: router.host.clone(),
                path: router.path.clone(),
                ..entry.clone()
            });
        }
    }
    // No visitor asks port 80 by HTTPS, but the ports of the lab's own proxy are a guess.
    all.retain(|endpoint| {
        endpoint.publisher == PROXY
            || !matches!((endpoint.port, endpoint.is_secure), (80, true) | (443, false))
    });
    all.sort_by_key(|endpoint| endpoint.is_secure != (endpoint.port == 443));
    if all.is_empty() { ports(testbed, service) } else { all }
}

/// One request to one of the addresses at which a service may answer.
struct Probe {
    /// The service's place among those that are probed.
    service: usize,
    endpoint: Endpoint,
    request: RequestId,
    reply: Option<HttpReply>,
}

impl Probe {
    fn send(testbed: &mut Testbed, service: usize, endpoint: Endpoint) -> Self {
        let machine = endpoint.only_at.as_ref().unwrap_or(&testbed.machines[0]);
        let request = endpoint.send(&mut testbed.workbench, machine);
        Self { service, endpoint, request, reply: None }
    }

    fn result(&self) -> ProbeResult {
        self.reply.as_ref().map_or(ProbeResult::Silent, |reply| self.endpoint.judge(reply))
    }

    /// Through a proxy, silence tells more than the 404 of an entry point that the router lacks.
    fn rank(&self) -> ProbeResult {
        let result = self.result();
        if self.endpoint.is_routed && result == ProbeResult::Silent {
            return ProbeResult::Error(504);
        }
        result
    }

    fn outcome(&self, before: &Testbed, testbed: &Testbed) -> (Endpoint, ProbeResult) {
        let ended = self.reply.as_ref().and_then(|reply| reply.trace.as_ref());
        let trace = ended.or_else(|| testbed.workbench.lab().request_trace(self.request));
        let obstacle = trace.and_then(|trace| self.endpoint.obstacle_in(trace));
        let failed_call = trace.and_then(|trace| FailedCall::of(trace));
        let last_server = trace.and_then(|trace| LastServer::of(trace, before, testbed));
        (Endpoint { obstacle, failed_call, last_server, ..self.endpoint.clone() }, self.result())
    }
}

/// Probes all endpoints at once on a copy of the lab, and returns the best one of each service. A
/// service that answers well is then asked for the paths of the requests that have `failed`.
pub(super) fn find(
    before: &Testbed,
    services: &[&str],
    failed: &[Asked],
) -> Vec<Option<(Endpoint, ProbeResult)>> {
    let mut testbed = before.clone();
    let mut probes = send_probes(&mut testbed, services);
    await_replies(&mut probes, &mut testbed.workbench);
    let mut best = Vec::new();
    for service in 0..services.len() {
        let own = || probes.iter().filter(|probe| probe.service == service);
        let answered = own().filter(|probe| probe.result() == ProbeResult::Answered);
        let mut repeated = answered.filter_map(|probe| repeat(before, probe, failed));
        let first = || Some(own().min_by_key(|probe| probe.rank())?.outcome(before, &testbed));
        best.push(repeated.next().or_else(first));
    }
    best
}

/// The first of these requests to a probe's address that gets an error. Each has a copy of the lab
/// to itself, because a path may end its server.
fn repeat(before: &Testbed, good: &Probe, failed: &[Asked]) -> Option<(Endpoint, ProbeResult)> {
    let Endpoint { port, path, host, .. } = &good.endpoint;
    let is_own = |asked: &&Asked| {
        let is_for_host = host.is_empty() || *host == asked.host || !lab::is_domain(&asked.host);
        asked.port == *port && asked.path != *path && asked.path.starts_with(path) && is_for_host
    };
    failed.iter().filter(is_own).find_map(|asked| {
        let mut testbed = before.clone();
        let endpoint = Endpoint { path: asked.path.clone(), ..good.endpoint.clone() };
        let mut probes = [Probe::send(&mut testbed, good.service, endpoint)];
        await_replies(&mut probes, &mut testbed.workbench);
        let is_error = matches!(probes[0].result(), ProbeResult::Error(_) | ProbeResult::Silent);
        is_error.then(|| probes[0].outcome(before, &testbed))
    })
}

fn send_probes(testbed: &mut Testbed, services: &[&str]) -> Vec<Probe> {
    let entries = proxy_entries(testbed);
    let mut probes = Vec::new();
    for (service, name) in services.iter().enumerate() {
        for endpoint in candidates(testbed, &entries, name) {
            probes.push(Probe::send(testbed, service, endpoint));
        }
    }
    probes
}

fn await_replies(probes: &mut [Probe], workbench: &mut Workbench) {
    let deadline = workbench.now().after_us(PATIENCE_US);
    while workbench.now() < deadline && probes.iter().any(|probe| probe.reply.is_none()) {
        workbench.advance(SECOND_US / 10);
        for (request, reply) in workbench.take_replies() {
            if let Some(probe) = probes.iter_mut().find(|probe| probe.request == request) {
                probe.reply = Some(reply);
            }
        }
    }
}

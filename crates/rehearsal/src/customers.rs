//! Steady traffic beside a lab in which somebody works: customers keep calling one address.
//!
//! Each customer is one request of a [`Traffic`] on a copy of the lab, which is then thrown away.
//! So a customer takes the real path, and yet leaves no log line, no row of data and no turn of a
//! balancer behind. A past customer can be played again on the lab as it was at that time.
//!
//! **Invariant:** a workbench is the same with customers and without them.

use crate::strip::{Strip, Version, Visit};
use crate::trials::traffic::{self, PATIENCE_US, SLOW_US, Traffic};
use api::Timestamp;
use lab::os::HttpRequest;
use lab::os::tls::Hello;
use lab::request_trace::{RequestTrace, Seen};
use lab::{HttpReply, RequestId};
use support::Rc;
use terminal::Workbench;
use terminal::browser::Address;

/// A customer comes at every multiple of this time.
pub const INTERVAL_US: u64 = SLOW_US / 2;

/// Customers are remembered for so long.
pub const KEPT_US: u64 = 600 * SLOW_US;

impl traffic::Address for &Address {
    fn send(&self, workbench: &mut Workbench, host: &str) -> RequestId {
        let request = HttpRequest {
            tls: self.is_secure.then(|| Hello::new(host, true)),
            customer: Some(workbench.now().0 / INTERVAL_US),
            patience_us: Some(PATIENCE_US),
            ..HttpRequest::get(host, self.port, &self.path)
        };
        workbench.probe(host, self.port, request)
    }

    /// A 404 is a loss too: it is what Traefik says of a service that is gone.
    fn is_good(&self, reply: &HttpReply) -> bool {
        let seen = reply.trace.as_ref().map(|trace| trace.seen(Timestamp::default()));
        matches!(seen, Some(Seen::Status(..400)))
    }
}

/// One customer's request, played to its end.
pub struct Call {
    /// The copy of the workbench on which the request was played.
    pub workbench: Workbench,
    /// The way that the request took.
    pub trace: Rc<RequestTrace>,
    is_served: bool,
}

impl Call {
    /// Plays the customer of the workbench's instant.
    #[must_use]
    pub fn play(workbench: &Workbench, address: &Address) -> Option<Self> {
        let mut workbench = workbench.scratch_copy();
        let mut traffic = Traffic::new(address, address.host.clone(), INTERVAL_US);
        traffic.send(&mut workbench);
        let id = traffic.awaited()?;
        let deadline = workbench.now().after_us(PATIENCE_US);
        let mut replies = Vec::new();
        while traffic.awaited().is_some() {
            workbench.step(deadline);
            replies = workbench.take_replies();
            traffic.hear(&replies, workbench.now());
        }
        let ended = replies.into_iter().find_map(|(own, reply)| reply.trace.filter(|_| own == id));
        let trace = ended.or_else(|| workbench.lab().request_trace(id).cloned())?;
        Some(Self { workbench, trace, is_served: traffic.lost == 0 })
    }

    /// The service and the image of the container that made the page.
    fn version(&self) -> Option<Version> {
        let party = behind_proxies(&self.trace).last_station().party()?;
        let machine =
            self.workbench.view().machines.iter().find(|own| own.machine == party.machine)?;
        let container = machine.containers.iter().find(|own| Some(own.id) == party.container)?;
        let image = container.image.split('@').next().unwrap_or_default().to_owned();
        Some(Version { service: party.service.clone(), image })
    }
}

/// The last request of a chain that asks for the customer's own page.
fn behind_proxies(trace: &RequestTrace) -> &RequestTrace {
    let is_passed_on = |call: &&RequestTrace| {
        let own = call.seen(Timestamp::default());
        let outer = trace.seen(Timestamp::default());
        own == outer && trace.asked.path.ends_with(&call.asked.path)
    };
    trace.calls.last().filter(is_passed_on).map_or(trace, behind_proxies)
}

/// The customers of one address.
#[derive(Clone, Debug, PartialEq)]
pub struct Customers {
    /// What they have met.
    pub strip: Strip,
    /// The way of the latest one.
    pub latest: Option<Rc<RequestTrace>>,
    /// The services that they have reached.
    pub services: Vec<String>,
    next: Timestamp,
}

impl Customers {
    /// Customers of whom none has called yet.
    #[must_use]
    pub fn new(address: Address) -> Self {
        let strip = Strip { address, visits: Vec::new(), events: Vec::new() };
        Self { strip, latest: None, services: Vec::new(), next: Timestamp::default() }
    }

    /// Like [`Workbench::step`], with the customers that come on the way. One calls when time
    /// leaves its instant, so it makes no difference in what pieces time passes.
    pub fn step(&mut self, workbench: &mut Workbench, until: Timestamp) -> bool {
        loop {
            let due = self.due_from(workbench.now());
            if due >= until {
                return workbench.step(until);
            }
            if workbench.step(due) {
                return true;
            }
            self.serve(workbench);
        }
    }

    /// When the next customer comes, at this instant or later.
    #[must_use]
    pub fn due_from(&self, Timestamp(earliest): Timestamp) -> Timestamp {
        self.next.max(Timestamp(earliest.next_multiple_of(INTERVAL_US)))
    }

    /// Lets the customer who is due call a copy of the lab.
    pub fn serve(&mut self, workbench: &Workbench) {
        let at = workbench.now();
        let call = Call::play(workbench, &self.strip.address);
        self.next = at.after_us(INTERVAL_US);
        let served = call.as_ref().filter(|call| call.is_served);
        let answer = served.map(|call| self.shared(call.version().unwrap_or_default()));
        self.strip.visits.push(Visit { at, answer, is_at_rest: workbench.lab().swarm_quiet() });
        self.strip.forget_before(self.next.before_us(KEPT_US));
        self.latest = call.map(|call| call.trace);
        if let Some(trace) = &self.latest {
            note_services(trace, &mut self.services);
        }
    }

    /// Equal versions are one value, which travels to the page once.
    fn shared(&self, version: Version) -> Rc<Version> {
        let mut known = self.strip.visits.iter().filter_map(|visit| visit.answer.as_ref());
        known.rfind(|known| ***known == version).cloned().unwrap_or_else(|| Rc::new(version))
    }
}

fn note_services(trace: &RequestTrace, services: &mut Vec<String>) {
    let reached = trace.last_station().party().and_then(|party| party.service.as_ref());
    if let Some(service) = reached.filter(|service| !services.contains(service)) {
        services.push(service.clone());
    }
    trace.calls.iter().for_each(|call| note_services(call, services));
}

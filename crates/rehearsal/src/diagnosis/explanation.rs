//! Finds the details of a service's trouble in a lab, and words them for a student.

use super::blame::{self, Checker, Gap};
use super::endpoints::{Endpoint, FailedCall, LastServer, ProbeResult};
use super::kind::{Explanation, Kind, QUOTED_LINES};
use super::observation::{self, Observed, Status, health_check, reference};
use super::{image, limits, peers, trouble};
use crate::report::cause::Cause;
use crate::report::quote;
use crate::trials::proxy;
use crate::trials::testbed::Testbed;
use api::{MountKind, NodeRole};
use lab::request_trace::Cause as Obstacle;
use lab::{Lab, Refusal};
use locale::{Language, say};

const OWN_ADDRESSES: [&str; 3] = ["localhost", "127.0.0.1", "::1"];

/// The error of a task that the managers take from its node. A global service's task gets it in
/// place of waiting for resources.
const EVICTED: &str = "assigned node no longer meets constraints";

/// One of the services that have been watched together.
#[derive(Clone, Copy)]
pub(super) struct Case<'a> {
    pub(super) testbed: &'a Testbed,
    pub(super) all: &'a [&'a Observed],
    pub(super) service: &'a Observed,
}

impl<'a> Case<'a> {
    /// The service at which this one's trouble begins, with the cause. `None` if it works.
    pub(super) fn blame(&self) -> Option<(&'a Observed, Explanation)> {
        let own = self.explain()?;
        let last = self.endpoint().and_then(|endpoint| endpoint.last_server.as_ref());
        let Some(last) = last.filter(|_| self.service.answers_badly()) else {
            return Some((self.service, own));
        };
        let (service, mut found) = match self.server_behind(last) {
            Some(other) if !other.works() => (self.service, waits_for(other)),
            Some(other) => (other, self.failure_behind(other, last)),
            None => (self.service, own),
        };
        if found.evidence.is_empty() && service.full_name == last.service {
            found.evidence = quote::last_lines(&last.log, false, QUOTED_LINES);
        }
        Some((service, found))
    }

    /// The last server of a failing request, if that is neither this service nor its proxy.
    fn server_behind(&self, last: &LastServer) -> Option<&'a Observed> {
        let is_proxy = self.proxy().is_some_and(|proxy| proxy.full_name == last.service);
        let other = self.all.iter().copied().find(|other| other.full_name == last.service);
        other.filter(|other| !is_proxy && other.full_name != self.service.full_name)
    }

    /// Why this service's request fails at another one, which has no address of its own that fails.
    fn failure_behind(&self, other: &Observed, last: &LastServer) -> Explanation {
        let case = Case { service: other, ..*self };
        let call = self.endpoint().and_then(|endpoint| endpoint.failed_call.as_ref());
        let found = call
            .filter(|call| call.caller.as_ref() == Some(&other.full_name))
            .and_then(|call| case.failed_call(call))
            .or_else(|| case.call_to_itself(last.refused_at_home.as_ref()))
            .or_else(|| case.lab_limit(Cause::Errs))
            .unwrap_or_else(|| Explanation::new(Kind::Unknown, say!("diagnose.unknown.behind")));
        let url = self.endpoint().map(|endpoint| endpoint.shown(self.testbed)).unwrap_or_default();
        Explanation { sentence: say!("diagnose.behind", url, sentence = found.sentence), ..found }
    }

    fn explain(&self) -> Option<Explanation> {
        if matches!(self.service.status, Status::Slow | Status::Fails(..))
            && self.testbed.swarm()?.leader.is_none()
        {
            return Some(Explanation::new(Kind::NoLeader, say!("diagnose.no-leader")));
        }
        if self.service.status == Status::Slow {
            return Some(Explanation::new(Kind::Unknown, say!("diagnose.unknown.slow")));
        }
        let cause = trouble::of(self.all, self.service, &|host| self.is_no_service(host))?;
        // The lab's request may not meet the conditions of the router.
        if cause == Cause::NotRouted && !self.endpoint()?.fits_rule {
            return None;
        }
        let found = self
            .missing_path()
            .or_else(|| self.failed_peer(cause))
            .or_else(|| {
                cause.may_follow_from_peer().then(|| self.call_to_itself(self.refused_at_home()))?
            })
            .or_else(|| self.lab_limit(cause));
        Some(found.or_else(|| self.details(cause)).unwrap_or_else(|| self.unknown()))
    }

    fn lab(&self) -> &Lab {
        self.testbed.workbench.lab()
    }

    fn endpoint(&self) -> Option<&Endpoint> {
        self.service.endpoint.as_ref().map(|(endpoint, _)| endpoint)
    }

    /// Where the service last called itself in vain, also while it served the probe.
    fn refused_at_home(&self) -> Option<&(String, u16)> {
        let last = self.endpoint().and_then(|endpoint| endpoint.last_server.as_ref());
        let own = last.filter(|last| last.service == self.service.full_name);
        own.map_or(&self.service.traces.refused_at_home, |last| &last.refused_at_home).as_ref()
    }

    /// Whether a host name means a machine, a plain container or the container itself.
    fn is_no_service(&self, host: &str) -> bool {
        let mut containers = self.lab().view().machines.iter().flat_map(|own| &own.containers);
        OWN_ADDRESSES.contains(&host)
            || self.lab().machine(host).is_some()
            || containers.any(|container| container.name == host)
    }

    fn failed_peer(&self, cause: Cause) -> Option<Explanation> {
        if cause == Cause::NotRouted {
            return self.proxy().filter(|proxy| proxy.traces.api_refusal.is_some()).map(waits_for);
        }
        let failed = peers::failed(self.all, self.service).into_iter();
        failed.filter(|_| cause.may_follow_from_peer()).map(|at| waits_for(self.all[at])).next()
    }

    /// The Traefik by which the service's requests come.
    fn proxy(&self) -> Option<&Observed> {
        let endpoint = self.endpoint().filter(|endpoint| endpoint.is_routed)?;
        self.all.iter().copied().find(|other| other.full_name == endpoint.publisher)
    }

    /// What the simulator lacks, if that could have caused the failure.
    fn lab_limit(&self, cause: Cause) -> Option<Explanation> {
        let (lab, service) = (self.lab(), self.service);
        if let Cause::Rejected | Cause::Unplaced = cause
            && let Some(what) = limits::missing_on_machines(lab, service)
        {
            return Some(not_modelled(&what));
        }
        let image = reference(&service.spec)?;
        let name = image.familiar_name();
        let mut gaps = limits::gaps(lab, service, &name);
        if lab.has_image(&image) && !lab.has_real_image(&image) {
            gaps.insert(0, (Gap::Feature, name));
        }
        let is_unplayed = |host: &&String| match peers::named(self.all, service, host) {
            Some(at) => !limits::has_model(lab, &self.all[at].spec),
            None => lab::is_domain(host) && lab.resolve(host).is_none(),
        };
        let unplayed = service.traces.sought.iter().filter(is_unplayed);
        // A call's trace says what happened, also where the other side is a stand-in.
        let is_traced = self.endpoint().is_some_and(|endpoint| endpoint.failed_call.is_some());
        gaps.extend(unplayed.filter(|_| !is_traced).map(|host| (Gap::Peer, host.clone())));
        let failure = limits::failure(lab, service, cause);
        let (gap, what) = gaps.into_iter().find(|(gap, _)| blame::could_cause(*gap, &failure))?;
        let mut notes = service.traces.notes.iter();
        let note = notes.find(|note| limits::gap_of(note) == gap);
        let evidence = Vec::from_iter(note.map(|note| note.worded(&Language::reader().wording())));
        Some(Explanation { evidence, ..not_modelled(&what) })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are found by injecting faults")]
    fn details(&self, cause: Cause) -> Option<Explanation> {
        let service = self.service;
        let failed_task = observation::newest_failure(self.testbed, &service.full_name);
        let plain = |kind, sentence| Some(Explanation::new(kind, sentence));
        match cause {
            Cause::Unplaced => Some(self.placement()),
            Cause::NoAddress => plain(Kind::NoAddress, say!("diagnose.no-address")),
            Cause::MissingImage => image::explain(self.lab(), failed_task?),
            Cause::Rejected if failed_task?.status.err == EVICTED => Some(self.placement()),
            Cause::Rejected => plain(Kind::Rejected, say!("diagnose.rejected")),
            Cause::OldApi => {
                let refusal = service.traces.api_refusal.clone()?;
                Some(Explanation::new(Kind::OldApi, say!("diagnose.old-api")).shown_by(refusal))
            }
            Cause::OutOfMemory => plain(Kind::OutOfMemory, say!("diagnose.out-of-memory")),
            Cause::WrongCheckPort => {
                let (port, ports) = (health_check(&service.spec).port()?, self.listened());
                let sentence = say!("diagnose.wrong-check-port", port, ports);
                Some(Explanation::new(Kind::WrongCheckPort, sentence).about(port))
            }
            Cause::Unhealthy => Some(self.unhealthy()),
            Cause::Unreached => {
                let may_exist = |host: &str| self.is_no_service(host);
                Some(self.unreached(peers::unreached(self.all, service, &may_exist)?))
            }
            Cause::Crashes => {
                let status = failed_task?.status.container.as_ref()?.exit_code;
                plain(Kind::Crashes, say!("diagnose.crashes", status))
            }
            Cause::Ends => plain(Kind::Ends, say!("diagnose.ends")),
            Cause::WrongPort => self.wrong_port(),
            Cause::WrongPortLabel => {
                let (port, ports) = (self.endpoint()?.failed_call.as_ref()?.port, self.listened());
                let sentence = say!("diagnose.wrong-port-label", port, ports);
                Some(Explanation::new(Kind::WrongPortLabel, sentence).about(format!("port={port}")))
            }
            Cause::LabelsOutside => plain(Kind::MisplacedLabels, say!("diagnose.misplaced-labels")),
            Cause::WrongNetwork => plain(Kind::WrongProxyNetwork, say!("diagnose.proxy-network")),
            Cause::NotRouted => self.not_routed(),
            Cause::Errs => self.failed_call(self.endpoint()?.failed_call.as_ref()?),
            _ => None,
        }
    }

    fn unknown(&self) -> Explanation {
        let sentence = match &self.service.endpoint {
            Some((endpoint, ProbeResult::Error(status))) => {
                say!("diagnose.unknown.status", url = endpoint.shown(self.testbed), status)
            }
            Some((endpoint, _)) if self.service.answers_badly() => {
                say!("diagnose.unknown.silent", url = endpoint.shown(self.testbed))
            }
            _ => say!("diagnose.unknown.fails"),
        };
        Explanation::new(Kind::Unknown, sentence)
    }

    fn listened(&self) -> String {
        Vec::from_iter(self.service.listened.iter().map(u16::to_string)).join(", ")
    }

    /// The cause is the filter that refuses the nodes which come closest to taking the task.
    fn placement(&self) -> Explanation {
        let placement = &self.service.spec.task.placement;
        let nodes = || self.testbed.swarm().into_iter().flat_map(|swarm| &swarm.nodes);
        let is_met = |constraints: Vec<String>| {
            let placement = api::Placement { constraints, ..api::Placement::default() };
            nodes().any(|node| lab::node_matches(&placement, node))
        };
        if let Some(rule) = placement.constraints.iter().find(|rule| !is_met(vec![(*rule).clone()]))
        {
            return Explanation::new(Kind::Constraint, say!("diagnose.constraint", rule))
                .about(rule);
        }
        if !is_met(placement.constraints.clone()) {
            return Explanation::new(Kind::Constraint, say!("diagnose.constraints"));
        }
        let name = &self.service.full_name;
        let waiting = observation::waiting_task(self.testbed, name)
            .or_else(|| observation::newest_failure(self.testbed, name));
        let mut refusals = waiting.map(|task| self.lab().refusals(task)).unwrap_or_default();
        // The scheduler looks at resources before constraints, also on nodes that are ruled out.
        refusals.retain(|(id, _)| {
            nodes().any(|node| node.id == *id && lab::node_matches(placement, node))
        });
        let reasons = refusals.iter().filter_map(|(_, refusal)| match refusal {
            Refusal::Memory => Some((Kind::Reservation, say!("diagnose.reservation.memory"))),
            Refusal::Cpus => Some((Kind::Reservation, say!("diagnose.reservation.cpus"))),
            Refusal::HostPort(port) => Some((Kind::HostPort, say!("diagnose.host-port", port))),
            Refusal::MaxReplicas(limit) => {
                Some((Kind::NoNode, say!("diagnose.max-replicas", limit)))
            }
            Refusal::Resource | Refusal::Plugin | Refusal::Platform | Refusal::Constraint(_) => {
                Some((Kind::NoNode, say!("diagnose.no-node")))
            }
            Refusal::NotReady | Refusal::Drained | Refusal::Paused => None,
        });
        let (kind, sentence) =
            reasons.min().unwrap_or_else(|| (Kind::NoNode, say!("diagnose.nodes-unavailable")));
        Explanation::new(kind, sentence)
    }

    fn missing_path(&self) -> Option<Explanation> {
        let task = observation::newest_failure(self.testbed, &self.service.full_name)?;
        let machine = self.testbed.machine_of(task)?;
        let lacks = |machine: &lab::MachineView, path: &str| {
            self.lab().files(machine.machine).is_some_and(|files| !files.exists(path))
        };
        let mut binds = task.spec.container.mounts.iter().filter(|own| own.kind == MountKind::Bind);
        let bind = binds
            .find(|bind| lacks(machine, &bind.source) && task.status.err.ends_with(&bind.source))?;
        if limits::is_system_path(&bind.source) {
            return Some(not_modelled(&bind.source));
        }
        let mut machines = self.testbed.eligible(&task.spec.placement);
        machines.retain(|name| {
            self.lab().view().machine(name).is_some_and(|machine| lacks(machine, &bind.source))
        });
        let (path, machines) = (&bind.source, machines.join(", "));
        let sentence = say!("diagnose.missing-path", path, machines);
        // The file may name the path from its own folder.
        let name = path.rsplit('/').next().unwrap_or(path);
        Some(Explanation::new(Kind::MissingPath, sentence).about(name))
    }

    fn unhealthy(&self) -> Explanation {
        let failure = limits::failure(self.lab(), self.service, Cause::Unhealthy);
        match health_check(&self.service.spec).program {
            Some(program) if failure.checker == Checker::Missing && failure.is_inevitable => {
                let sentence = say!("diagnose.missing-check-program", program);
                Explanation::new(Kind::MissingCheckProgram, sentence).about(program)
            }
            _ => Explanation::new(Kind::Unhealthy, say!("diagnose.unhealthy")),
        }
    }

    fn unreached(&self, host: &str) -> Explanation {
        match peers::named(self.all, self.service, host) {
            Some(at) => {
                let sentence = say!("diagnose.no-common-network", peer = self.all[at].full_name);
                Explanation::new(Kind::NoCommonNetwork, sentence)
            }
            None => {
                Explanation::new(Kind::UnknownHost, say!("diagnose.unknown-host", host)).about(host)
            }
        }
    }

    fn wrong_port(&self) -> Option<Explanation> {
        let endpoint = self.endpoint()?;
        let mut published = self.service.spec.endpoint.ports.iter();
        let own = published.find(|own| [endpoint.port, 0].contains(&own.published_port))?;
        let (port, ports) = (own.target_port, self.listened());
        if endpoint.obstacle == Some(Obstacle::LoopbackOnly) {
            return Some(loopback_only(port));
        }
        let sentence = match ports.is_empty() {
            true => say!("diagnose.no-port", port),
            false => say!("diagnose.wrong-port", port, ports),
        };
        Some(Explanation::new(Kind::WrongPort, sentence).about(port))
    }

    fn not_routed(&self) -> Option<Explanation> {
        let proxy = self.proxy()?;
        let mut machines = self.testbed.alive(&proxy.full_name).map(|(_, machine, _)| machine);
        if let Some(worker) = machines.find(|machine| machine.role == Some(NodeRole::Worker)) {
            let sentence =
                say!("diagnose.proxy-on-worker", proxy = proxy.full_name, machine = worker.name);
            return Some(Explanation::new(Kind::ProxyOnWorker, sentence));
        }
        if let Some(note) = proxy.traces.notes.iter().find(|note| note.is_refusal()) {
            return Some(
                not_modelled("traefik").shown_by(note.worded(&Language::reader().wording())),
            );
        }
        let url = self.endpoint()?.shown(self.testbed);
        let routers = proxy::RouterLabels::of(&self.service.spec).routers();
        let names = routers.iter().map(|router| router.name.as_str());
        let stack_name = self.service.full_name.replace('_', "-");
        let mut said = names.chain([stack_name.as_str()]);
        let evidence = said.find_map(|name| quote::of_proxy(&proxy.traces.log, name, false));
        let sentence = say!("diagnose.not-routed", url);
        let evidence = Vec::from_iter(evidence);
        Some(Explanation { evidence, ..Explanation::new(Kind::NotRouted, sentence) })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others lie with a machine")]
    fn failed_call(&self, call: &FailedCall) -> Option<Explanation> {
        let FailedCall { caller, host, port, cause } = call;
        let peer = peers::named(self.all, self.service, host).map(|at| self.all[at]);
        if caller.as_ref() != Some(&self.service.full_name) {
            // It is the proxy's call of this service, or one further on.
            return (*cause == Obstacle::LoopbackOnly).then(|| loopback_only(*port));
        }
        Some(match cause {
            Obstacle::LeavesTheLab => not_modelled(host),
            Obstacle::UnknownName if lab::is_domain(host) => not_modelled(host),
            Obstacle::NoTasks(_) | Obstacle::UnknownName if let Some(peer) = peer => {
                waits_for(peer)
            }
            Obstacle::UnknownName | Obstacle::NoCommonNetwork(_) => self.unreached(host),
            Obstacle::NotListening(ports) if !ports.is_empty() => {
                let ports = Vec::from_iter(ports.iter().map(u16::to_string)).join(", ");
                let sentence = say!("diagnose.wrong-upstream-port", host, port, ports);
                Explanation::new(Kind::WrongUpstreamPort, sentence).about(format!(":{port}"))
            }
            Obstacle::Rejected => {
                Explanation::new(Kind::DatabaseRefuses, say!("diagnose.database-refuses", host))
            }
            _ => return None,
        })
    }

    /// A trace leaves out a container's requests to itself, so the engine's record must tell. A
    /// port that the service opens later was only not ready.
    fn call_to_itself(&self, refused: Option<&(String, u16)>) -> Option<Explanation> {
        let (host, _) = refused.filter(|(host, port)| {
            OWN_ADDRESSES.contains(&host.as_str()) && !self.service.listened.contains(port)
        })?;
        Some(Explanation::new(Kind::CallsItself, say!("diagnose.calls-itself", host)).about(host))
    }
}

fn waits_for(peer: &Observed) -> Explanation {
    Explanation::new(Kind::WaitsForPeer, say!("diagnose.waits-for-peer", peer = peer.full_name))
}

fn not_modelled(what: &str) -> Explanation {
    Explanation::new(Kind::NotModelled, say!("diagnose.not-modelled", what))
}

fn loopback_only(port: u16) -> Explanation {
    Explanation::new(Kind::LoopbackOnly, say!("diagnose.loopback-only", port)).about("127.0.0.1")
}

//! Chooses the one cause for which a service does not run, or gives no good answer.

use super::endpoints::ProbeResult;
use super::observation::{Observed, Status, health_check};
use super::peers;
use crate::report::cause::Cause;
use crate::trials::proxy::{self, RouterLabels};
use lab::request_trace::Cause as Obstacle;
use lab::request_trace::Cause::{LoopbackOnly, NoCommonNetwork, NotListening};

/// A request that got no good answer.
#[derive(Clone, Copy, Debug, Default)]
struct Request<'a> {
    /// What stopped it, as its trace says.
    obstacle: Option<&'a Obstacle>,
    is_routed: bool,
    /// It met a server's error or silence, and no refusal.
    errs: bool,
    /// The server has turned to another host, and may open its port once that has answered.
    server_may_wait: bool,
    has_port_label: bool,
    /// The routers stand under `labels`, and not under `deploy`.
    has_labels_outside: bool,
}

/// See [`peers::unreached`] for `may_exist`.
pub(crate) fn of(
    all: &[&Observed],
    service: &Observed,
    may_exist: &dyn Fn(&str) -> bool,
) -> Option<Cause> {
    let cause = symptom(service)?;
    let is_cut_off =
        cause.may_follow_from_peer() && peers::unreached(all, service, may_exist).is_some();
    Some(if is_cut_off { Cause::Unreached } else { cause })
}

fn symptom(service: &Observed) -> Option<Cause> {
    if service.traces.api_refusal.is_some() {
        return Some(Cause::OldApi);
    }
    let listens = !service.listened.is_empty();
    if let Status::Fails(cause, _) = service.status {
        let asked = health_check(&service.spec).port();
        let asks_elsewhere = asked.is_some_and(|port| !service.listened.contains(&port));
        let is_wrong_port = cause == Cause::Unhealthy && listens && asks_elsewhere;
        return Some(if is_wrong_port { Cause::WrongCheckPort } else { cause });
    }
    let (endpoint, probe) = service.endpoint.as_ref().filter(|_| service.answers_badly())?;
    Some(why_none(&Request {
        obstacle: endpoint.obstacle.as_ref(),
        is_routed: endpoint.is_routed,
        errs: matches!(probe, ProbeResult::Error(_) | ProbeResult::Silent),
        server_may_wait: !listens && !service.traces.sought.is_empty(),
        has_port_label: !proxy::labelled_ports(&service.spec.annotations.labels).is_empty(),
        has_labels_outside: RouterLabels::of(&service.spec).are_misplaced(),
    }))
}

fn why_none(request: &Request<'_>) -> Cause {
    if !request.is_routed {
        let is_closed = matches!(request.obstacle, Some(NotListening(_) | LoopbackOnly));
        return if is_closed && !request.server_may_wait { Cause::WrongPort } else { Cause::Errs };
    }
    if matches!(request.obstacle, Some(NoCommonNetwork(_))) {
        return Cause::WrongNetwork;
    }
    let listens_elsewhere =
        matches!(request.obstacle, Some(NotListening(ports)) if !ports.is_empty());
    if listens_elsewhere && request.has_port_label {
        return Cause::WrongPortLabel;
    }
    if request.errs {
        return Cause::Errs;
    }
    if request.has_labels_outside { Cause::LabelsOutside } else { Cause::NotRouted }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Cause::*;

    #[test]
    fn the_trace_tells_why_a_request_failed() {
        let elsewhere = NotListening(vec![80]);
        let direct = Request { obstacle: Some(&elsewhere), errs: true, ..Request::default() };
        let routed = Request { is_routed: true, ..Request::default() };
        for (seen, wanted) in [
            (direct, WrongPort),
            (Request { server_may_wait: true, ..direct }, Errs),
            (Request { is_routed: true, ..direct }, Errs),
            (Request { is_routed: true, has_port_label: true, ..direct }, WrongPortLabel),
            (routed, NotRouted),
            (Request { has_labels_outside: true, ..routed }, LabelsOutside),
        ] {
            assert_eq!(why_none(&seen), wanted, "{seen:?}");
        }
    }
}

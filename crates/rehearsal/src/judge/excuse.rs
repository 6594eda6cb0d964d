//! Collects what the lab made up or lacks for a failing service. `diagnosis::blame` says which of
//! those gaps could have caused the failure.

use crate::diagnosis::blame::{self, Failure, Gap};
use crate::diagnosis::{limits, peers};
use crate::read::inputs::{self, Effect, Input};
use crate::read::ports;
use crate::read::setup::{Declared, Setup};
use crate::report::cause::Cause;
use crate::trials::baseline::{Baseline, Service};
use crate::trials::{control, proxy};
use compose::value::text;

/// Whether a service's own health check has run, and would end as it does here.
pub(crate) fn knows_check(setup: &Setup, baseline: &Baseline, service: &Service) -> bool {
    setup.services[service.at].stand_in.is_none()
        && limits::knows_check(baseline.testbed.workbench.lab(), &service.spec)
}

/// The names of what the lab made up or lacks, and could have caused this failure of a service.
pub(crate) fn suspects(
    setup: &Setup,
    baseline: &Baseline,
    service: &Service,
    cause: Cause,
) -> Vec<String> {
    let own = &setup.services[service.at];
    let seen = limits::failure(baseline.testbed.workbench.lab(), service, cause);
    let failure = Failure {
        may_open_port: may_open_port(own, service),
        is_inevitable: seen.is_inevitable || crashes_regardless(setup, baseline, service, cause),
        ..seen
    };
    let mut names = Vec::new();
    for (gap, name) in gaps(setup, baseline, service) {
        if blame::could_cause(gap, &failure) {
            names.push(name);
        }
    }
    if blame::could_cause(Gap::Peer, &failure) {
        for host in &service.traces.sought {
            let server = peers::named(&baseline.observed(), service, host);
            add_peer(setup, server.map(|at| &setup.services[at]), host, &mut names);
        }
    }
    names.sort();
    names.dedup();
    names
}

/// Whether a service's settings name a port on which it is expected and did not listen. Traefik
/// also opens ports that nobody has named.
fn may_open_port(own: &Declared, service: &Service) -> bool {
    if proxy::version(own).is_some() {
        return true;
    }
    let container = &service.spec.task.container;
    let words = [&container.command[..], &container.args, &container.env].concat();
    let settings = format!("{} {}", words.join(" "), inputs::given_files(own));
    let numbers = settings.split(|sign: char| !sign.is_ascii_digit());
    let named: Vec<u16> = numbers.filter_map(|number| number.parse().ok()).collect();
    let mut expected = ports::targets(own).into_iter().chain(own.check.port());
    expected.any(|port| named.contains(&port) && !service.listened.contains(&port))
}

fn crashes_regardless(setup: &Setup, baseline: &Baseline, service: &Service, cause: Cause) -> bool {
    let own = &setup.services[service.at];
    let has_suspect = !inputs::made_up(setup, own).is_empty()
        || service.traces.notes.iter().any(api::Note::is_without_effect);
    cause == Cause::Crashes && has_suspect && control::crashes_regardless(setup, baseline, service)
}

/// All that the lab made up or lacks for the service itself, each with its name in the report.
fn gaps(setup: &Setup, baseline: &Baseline, service: &Service) -> Vec<(Gap, String)> {
    let own = &setup.services[service.at];
    let mut all = Vec::new();
    for Input { name, effect } in inputs::made_up(setup, own) {
        all.push((Gap::Input(effect), name));
    }
    for (gap, names) in [
        (Gap::ImageName, setup.made_up_at(own, "/image")),
        (Gap::MemoryLimit, setup.made_up_at(own, "/deploy/resources/limits/memory")),
        (Gap::TargetPort, made_up_ports(setup, own)),
    ] {
        all.extend(names.into_iter().map(|name| (gap, name)));
    }
    all.extend(limits::gaps(baseline.testbed.workbench.lab(), service, text(&own.body, "image")));
    all
}

fn made_up_ports(setup: &Setup, service: &Declared) -> Vec<String> {
    let targets = ports::targets(service);
    let mut names = setup.made_up_at(service, "");
    names.retain(|name| {
        let port = setup.variables.get(name).and_then(|value| value.parse().ok());
        port.is_some_and(|port| targets.contains(&port))
    });
    names
}

/// Adds a host that the lab does not play, or what it made up for one that it plays. A credential
/// that client and server both have is the same on both sides, and so stops being a suspect.
fn add_peer(setup: &Setup, server: Option<&Declared>, host: &str, suspects: &mut Vec<String>) {
    let Some(server) = server.filter(|server| server.is_modelled()) else {
        suspects.push(host.to_owned());
        return;
    };
    let of_client = suspects.clone();
    for Input { name, effect } in inputs::made_up(setup, server) {
        if effect == Effect::Credential && of_client.contains(&name) {
            suspects.retain(|suspect| *suspect != name);
        } else {
            suspects.push(name);
        }
    }
}

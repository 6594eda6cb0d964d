//! The other services that a service has turned to, and whether a network leads there.

use crate::read::setup::{Declared, Setup};
use crate::trials::baseline::{Baseline, Service, Status};
use compose::value::{entries, text, words};

/// The service that a host name means, whether or not a network leads there.
pub(super) fn named(setup: &Setup, caller: &Declared, host: &str) -> Option<usize> {
    let host = host.strip_prefix("tasks.").unwrap_or(host);
    let called = (0..setup.services.len()).filter(|at| is_called(&setup.services[*at], host));
    called.max_by_key(|at| shared_network(caller, &setup.services[*at]).is_some())
}

fn is_called(service: &Declared, host: &str) -> bool {
    let mut aliases =
        entries(&service.body, "networks").flat_map(|(_, network)| words(network, "aliases"));
    [&service.key, &service.full_name, text(&service.body, "hostname")].contains(&host)
        || aliases.any(|alias| alias == host)
}

pub(crate) fn shared_network(one: &Declared, other: &Declared) -> Option<String> {
    let others = other.networks();
    let mut own = one.networks().into_iter().map(|(name, _)| name);
    own.find(|name| others.iter().any(|(other, _)| other == name))
}

/// The other services that a service has turned to.
fn of(setup: &Setup, service: &Service) -> Vec<usize> {
    let own = &setup.services[service.at];
    let all = service.traces.sought.iter().filter_map(|host| named(setup, own, host));
    all.filter(|at| *at != service.at).collect()
}

/// The failed services that a service waits for, also by way of others that do not work. Only one
/// that waits for nobody counts, or two services would hide behind each other.
pub(crate) fn failed<'a>(
    setup: &Setup,
    baseline: &'a Baseline,
    service: &Service,
) -> Vec<&'a Service> {
    let mut roots = Vec::new();
    let mut visited = vec![service.at];
    let mut left = of(setup, service);
    while let Some(at) = left.pop() {
        let peer = &baseline.services[at];
        if peer.works() || visited.contains(&at) {
            continue;
        }
        visited.push(at);
        let further = of(setup, peer);
        if further.is_empty() && matches!(peer.status, Status::Fails(..)) {
            roots.push(peer);
        }
        left.extend(further);
    }
    roots
}

/// A host that a service has turned to, and that none of its networks can have on any server.
pub(super) fn unreached<'a>(setup: &Setup, service: &'a Service) -> Option<&'a String> {
    let own = &setup.services[service.at];
    let has_external = own.networks().iter().any(|(_, is_external)| *is_external);
    let is_closed = !has_external && !own.body.contains_key("extra_hosts");
    service.traces.sought.iter().find(|host| match named(setup, own, host) {
        Some(at) => shared_network(own, &setup.services[at]).is_none(),
        None => is_closed && !host.contains(['.', ':']) && own.stack.given.text().contains(*host),
    })
}

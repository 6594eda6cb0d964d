//! The other services that a service has turned to, and whether a network leads there.

use super::observation::{Observed, Status};

/// The place in `all` of the service that a host name means to a caller, whether or not a network
/// leads there. Another stack's short names mean nothing without a network in common.
pub(crate) fn named(all: &[&Observed], caller: &Observed, host: &str) -> Option<usize> {
    let host = host.strip_prefix("tasks.").unwrap_or(host);
    let is_meant = |other: &Observed| {
        is_called(other, host)
            && (other.full_name == host
                || share_network(caller, other)
                || share_stack(caller, other))
    };
    let called = (0..all.len()).filter(|at| is_meant(all[*at]));
    called.max_by_key(|at| (share_network(caller, all[*at]), share_stack(caller, all[*at])))
}

fn share_stack(one: &Observed, other: &Observed) -> bool {
    let [one, other] = [one, other].map(|it| it.spec.annotations.labels.get(terminal::STACK_LABEL));
    one == other
}

/// `stack deploy` makes a service's key in the file one of its aliases.
fn is_called(service: &Observed, host: &str) -> bool {
    let task = &service.spec.task;
    let mut aliases = task.networks.iter().flat_map(|network| &network.aliases);
    service.full_name == host
        || task.container.hostname == host
        || aliases.any(|alias| alias == host)
}

fn share_network(one: &Observed, other: &Observed) -> bool {
    let others = &other.spec.task.networks;
    one.spec.task.networks.iter().any(|own| others.iter().any(|other| other.target == own.target))
}

/// The other services that a service has turned to.
fn of(all: &[&Observed], service: &Observed) -> Vec<usize> {
    let called = service.traces.sought.iter().filter_map(|host| named(all, service, host));
    called.filter(|at| all[*at].full_name != service.full_name).collect()
}

/// The failed services that a service waits for, also by way of others that do not work. Only one
/// that waits for nobody counts, or two services would hide behind each other.
pub(crate) fn failed(all: &[&Observed], service: &Observed) -> Vec<usize> {
    let mut roots = Vec::new();
    let mut visited = vec![&service.full_name];
    let mut left = of(all, service);
    while let Some(at) = left.pop() {
        let peer = all[at];
        if peer.works() || visited.contains(&&peer.full_name) {
            continue;
        }
        visited.push(&peer.full_name);
        let further = of(all, peer);
        if further.is_empty() && matches!(peer.status, Status::Fails(..)) {
            roots.push(at);
        }
        left.extend(further);
    }
    roots
}

/// A host that a service has turned to, and that none of its networks has. `may_exist` is asked
/// about a bare name that no service has.
pub(crate) fn unreached<'a>(
    all: &[&Observed],
    service: &'a Observed,
    may_exist: &dyn Fn(&str) -> bool,
) -> Option<&'a String> {
    let has_extra_hosts = !service.spec.task.container.hosts.is_empty();
    service.traces.sought.iter().find(|host| match named(all, service, host) {
        Some(at) => !share_network(service, all[at]),
        None => !has_extra_hosts && !host.contains(['.', ':']) && !may_exist(host),
    })
}

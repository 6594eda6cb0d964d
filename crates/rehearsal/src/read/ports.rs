//! The ports at which a file expects a program.

use crate::read::file::deploy_labels;
use crate::read::setup::Declared;
use compose::value::{maps, number};

/// The `published` or the `target` side of a service's ports.
pub(crate) fn side(service: &Declared, side: &str) -> Vec<u16> {
    maps(&service.body, "ports").filter_map(|port| number(port, side)?.try_into().ok()).collect()
}

/// The labels that tell Traefik a port, each with that port.
pub(crate) fn labelled(service: &Declared) -> Vec<(String, u16)> {
    let labels = deploy_labels(&service.body).into_iter();
    let own = labels.filter(|(key, _)| key.to_lowercase().ends_with(".loadbalancer.server.port"));
    own.filter_map(|(key, port)| Some((key, port.parse().ok()?))).collect()
}

/// The ports to which requests from outside are led.
pub(crate) fn targets(service: &Declared) -> Vec<u16> {
    labelled(service).into_iter().map(|(_, port)| port).chain(side(service, "target")).collect()
}

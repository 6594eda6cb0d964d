//! The ports at which a file expects a program.

use crate::read::file::deploy_labels;
use crate::read::setup::{Declared, Setup};
use compose::syntax::port_spec;
use compose::value::{maps, number};
use serde_json::Value;
use std::net::IpAddr;
use yaml::go::go_text;

/// The `published` or the `target` side of a service's ports.
pub(crate) fn side(service: &Declared, side: &str) -> Vec<u16> {
    maps(&service.body, "ports").filter_map(|port| number(port, side)?.try_into().ok()).collect()
}

/// The labels that tell Traefik a port, each with that port.
pub(crate) fn labelled(service: &Declared) -> Vec<(String, u16)> {
    crate::trials::proxy::labelled_ports(&deploy_labels(&service.body))
}

/// The ports to which requests from outside are led.
pub(crate) fn targets(service: &Declared) -> Vec<u16> {
    labelled(service).into_iter().map(|(_, port)| port).chain(side(service, "target")).collect()
}

/// An entry under `ports` as it is written. Docker's loader drops its address.
struct Entry {
    text: String,
    published: String,
    has_address: bool,
}

impl Entry {
    fn read(port: &Value) -> Option<Self> {
        if port.is_object() {
            let published = go_text(&port["published"]);
            return Some(Self { text: String::new(), published, has_address: false });
        }
        let text = go_text(port);
        let mapping = port_spec(&text).ok()?.into_iter().next()?;
        let has_address = mapping.ip.parse().is_ok_and(|ip: IpAddr| !ip.is_unspecified());
        Some(Self { text, published: mapping.host, has_address })
    }
}

/// The entries under `ports` that name one address of the host, such as `127.0.0.1:6379:6379`.
pub(crate) fn with_address(setup: &Setup, service: &Declared) -> Vec<String> {
    let mut all: Vec<Entry> = Vec::new();
    for written in service.written("/ports") {
        let ports = service.stack.interpolated(written, &setup.variables, setup.plan.docker);
        let entries =
            Vec::from_iter(ports.as_array().into_iter().flatten().filter_map(Entry::read));
        // A later file replaces the entry that publishes the same port.
        all.retain(|old| entries.iter().all(|new| new.published != old.published));
        all.extend(entries.into_iter().filter(|entry| entry.has_address));
    }
    all.into_iter().map(|entry| entry.text).collect()
}

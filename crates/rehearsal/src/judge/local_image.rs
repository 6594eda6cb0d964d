//! The finding for an image that only one machine has, or can pull. Its stand-in runs on every
//! node, so the file and the scheduler must tell.

use crate::read::ports;
use crate::read::setup::{Declared, Reason, Setup};
use crate::report::Finding;
use crate::report::cause::Cause;
use crate::trials::baseline::{Baseline, Service};
use compose::value::text;
use locale::say;

pub(super) fn finding(setup: &Setup, baseline: &Baseline, service: &Service) -> Option<Finding> {
    let own = &setup.services[service.at];
    let machines = super::other_machines(setup, baseline, service);
    if machines.is_empty() || super::assumptions::meant_image(baseline, own).is_some() {
        return None;
    }
    let (image, machines) = (text(&own.body, "image"), machines.join(", "));
    if let Some(port) = unpublished_registry(setup, own) {
        let message = say!("rehearse.local-registry", image, port, machines);
        return Some(super::finding(own, Cause::LocalRegistry, message));
    }
    if !has_bare_name(setup, own) {
        return None;
    }
    let mut users = setup.services.iter().filter(|other| other.reference == own.reference);
    let is_built = users.any(|user| user.written("/build").next().is_some());
    let ruling = if is_built { Cause::MissingImage.into() } else { Cause::MissingImage.in_doubt() };
    Some(super::finding(own, ruling, say!("rehearse.local-image", image, machines)))
}

/// The port of an image's registry on `localhost`, unless the routing mesh has it on every node.
fn unpublished_registry(setup: &Setup, service: &Declared) -> Option<u16> {
    let host = &service.reference.as_ref()?.host;
    let (name, port) = host.split_once(':').unwrap_or((host, "443"));
    let port = port.parse().ok().filter(|_| name == "localhost" || name.starts_with("127."))?;
    let is_published = |other| ports::side(other, "published").contains(&port);
    (!setup.services.iter().any(is_published)).then_some(port)
}

/// Whether an unknown image has neither owner nor registry, and no variable could give it one.
fn has_bare_name(setup: &Setup, service: &Declared) -> bool {
    let image = text(&service.body, "image");
    if service.stand_in != Some(Reason::UnknownImage) || image.contains(['/', '@']) {
        return false;
    }
    let name = image.split(':').next().unwrap_or_default();
    let variables = setup.made_up_at(service, "/image");
    let mut values = variables.iter().filter_map(|variable| setup.variables.get(variable));
    !values.any(|value| name.contains(value))
}

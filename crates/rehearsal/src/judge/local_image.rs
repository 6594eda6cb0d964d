//! The finding for an image that only the machine which built it has. Its stand-in runs on every
//! node, so the file and the scheduler must tell.

use crate::read::setup::{Declared, Reason, Setup};
use crate::report::Finding;
use crate::report::cause::Cause;
use crate::trials::baseline::{Baseline, Service};
use compose::value::text;
use locale::say;

pub(super) fn finding(setup: &Setup, baseline: &Baseline, service: &Service) -> Option<Finding> {
    let own = &setup.services[service.at];
    let machines = super::other_machines(setup, baseline, service);
    if !has_bare_name(setup, own) || machines.is_empty() {
        return None;
    }
    let mut users = setup.services.iter().filter(|other| other.reference == own.reference);
    let is_built = users.any(|user| user.written("/build").next().is_some());
    let ruling = if is_built { Cause::MissingImage.into() } else { Cause::MissingImage.in_doubt() };
    let image = text(&own.body, "image");
    let message = say!("rehearse.local-image", image, machines = machines.join(", "));
    Some(super::finding(own, ruling, message))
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

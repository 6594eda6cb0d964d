//! Turns what the lab has shown into findings. `at_rest` and `in_trial` collect the observations
//! and word the results, and `rules` decide. A log is only quoted.

pub(crate) mod assumptions;
pub(crate) mod at_rest;
pub(crate) mod excuse;
mod hints;
pub(crate) mod in_trial;
mod local_image;
mod local_path;
pub(crate) mod one_manager;
mod open_port;
mod readers;
mod rules;
pub(crate) mod untested;

use crate::read::data::{SOCKETS, is_among};
use crate::read::file::binds;
use crate::read::setup::{Declared, Setup};
use crate::report::cause::Cause;
use crate::report::{Finding, Location};
use crate::trials::baseline::{Baseline, Service};
use crate::trials::testbed::Testbed;
use locale::say;
use rules::Ruling;

fn new(service: String, place: Location, ruling: Ruling, message: String) -> Finding {
    let Ruling { cause, code, level } = ruling;
    Finding {
        service,
        code,
        cause,
        level,
        message,
        place,
        trial: None,
        request: None,
        accepted: None,
        is_implied: false,
        fix: None,
    }
}

fn finding(service: &Declared, ruling: impl Into<Ruling>, message: String) -> Finding {
    let ruling = ruling.into();
    let request = (ruling.cause == Cause::CutShort).then(|| real_test(service));
    let keys = hints::keys(service, ruling.cause);
    let message = [vec![message], hints::sentences(service, ruling.cause)].concat().join(" ");
    let place = service.stack.place(&service.key, keys);
    Finding { request, ..new(service.name.clone(), place, ruling, message) }
}

/// The request for a service of which no further input would let the lab tell.
fn real_test(service: &Declared) -> String {
    say!("rehearse.request.real-test", service = service.name)
}

/// A finding about no single service.
fn of_stack(setup: &Setup, cause: Cause, message: String) -> Finding {
    let main = setup.stacks.last().map(|stack| stack.given.sources[0].path.clone());
    new(String::new(), Location { file: main.unwrap_or_default(), line: 1 }, cause.into(), message)
}

/// The machines on which a service may run, without the one where the person builds and deploys.
/// That may be any one manager.
fn other_machines<'a>(setup: &Setup, baseline: &'a Baseline, service: &Service) -> Vec<&'a str> {
    if service.places.is_empty() {
        return Vec::new();
    }
    let mut machines = baseline.testbed.eligible(&service.spec.task.placement);
    let own = setup.managers().iter().find(|manager| machines.contains(&manager.as_str()));
    machines.retain(|machine| own.is_none_or(|own| own != machine));
    machines
}

/// Whether a service's program asks its own machine about the swarm.
fn asks_socket(service: &Declared) -> bool {
    service.traits.reads_swarm && binds(&service.body).any(|(source, _)| is_among(source, &SOCKETS))
}

/// A worker on which a service runs although its program asks that machine about the swarm.
fn blind_at<'a>(testbed: &'a Testbed, service: &'a Declared) -> Option<&'a str> {
    let asks = asks_socket(service);
    let mut machines = testbed.alive(&service.full_name).map(|(_, machine, _)| machine);
    Some(&machines.find(|machine| asks && machine.role == Some(api::NodeRole::Worker))?.name)
}

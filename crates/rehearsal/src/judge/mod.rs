//! Turns what the lab has shown into findings. States and rows decide, and a log is only quoted.

pub(crate) mod at_rest;
pub(crate) mod in_trial;
pub(crate) mod told;
pub(crate) mod untested;

use crate::cause::Cause;
use crate::data::{SOCKETS, is_among};
use crate::file::binds;
use crate::report::{Finding, Place};
use crate::setup::{Declared, Setup};
use crate::stage::Stage;

fn new(service: String, place: Place, cause: Cause, message: String) -> Finding {
    let (code, level, _) = cause.row();
    let (trial, accepted, is_implied, cure) = Default::default();
    Finding { service, code, cause, level, message, place, trial, accepted, is_implied, cure }
}

fn finding(service: &Declared, cause: Cause, message: String) -> Finding {
    new(service.name.clone(), service.stack.place(&service.key, cause.row().2), cause, message)
}

/// A finding about no single service.
fn of_stack(setup: &Setup, cause: Cause, message: String) -> Finding {
    let main = setup.stacks.last().map(|it| it.given.sources[0].path.clone());
    new(String::new(), Place { file: main.unwrap_or_default(), line: 1 }, cause, message)
}

/// Whether a service's program asks its own machine about the swarm.
fn asks_socket(service: &Declared) -> bool {
    service.nature.reads_swarm && binds(&service.body).any(|it| is_among(it.0, &SOCKETS))
}

/// A worker on which a service runs although its program asks that machine about the swarm.
fn blind_at<'a>(stage: &'a Stage, service: &'a Declared) -> Option<&'a str> {
    let asks = asks_socket(service);
    let mut machines = stage.alive(&service.whole).map(|it| it.1);
    Some(&machines.find(|it| asks && it.role == Some(api::NodeRole::Worker))?.name)
}

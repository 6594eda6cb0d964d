//! The finding for a bound path that lies beside the stack file. The rehearsal puts it on every
//! machine, while a real swarm has it only where the person deploys.

use crate::read::data::paths_beside;
use crate::read::setup::Setup;
use crate::report::Finding;
use crate::report::cause::{Cause, VOLUMES};
use crate::trials::baseline::{Baseline, Service};
use locale::say;

pub(super) fn finding(setup: &Setup, baseline: &Baseline, service: &Service) -> Option<Finding> {
    let own = &setup.services[service.at];
    let machines = super::other_machines(setup, baseline, service);
    let paths = paths_beside(own);
    if machines.is_empty() || paths.is_empty() {
        return None;
    }
    let (paths, machines) = (paths.join("`, `"), machines.join(", "));
    let message = say!("rehearse.local-path", paths, machines);
    let place = own.stack.place(&own.key, VOLUMES);
    Some(Finding { place, ..super::finding(own, Cause::Rejected.in_doubt(), message) })
}

//! The finding for a swarm that cannot lose a manager. No trial powers such a manager off, because
//! no task could move.

use crate::read::setup::Setup;
use crate::report::cause::Cause;
use crate::report::{Finding, Level};
use crate::trials::fault::holds_quorum;
use locale::say;

pub(crate) fn finding(setup: &Setup) -> Option<Finding> {
    let managers = setup.managers();
    // A single machine has a finding of its own.
    if setup.machines.len() == 1 || !holds_quorum(setup, managers.first()?) {
        return None;
    }
    let count = managers.len();
    if setup.plan.is_shape_assumed {
        let assumed = super::of_stack(setup, Cause::OneManager, say!("rehearse.made-up.manager"));
        return Some(Finding { level: Level::Untested, ..assumed });
    }
    let message = say!("rehearse.one-manager", count, machines = managers.join(", "));
    Some(super::of_stack(setup, Cause::OneManager, message))
}

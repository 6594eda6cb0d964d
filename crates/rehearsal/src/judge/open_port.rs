//! The ports that a swarm opens to everyone, and that were hardly meant to be public.

use super::finding;
use crate::read::data::has_usual_command;
use crate::read::setup::{Declared, Setup};
use crate::read::{inputs, ports};
use crate::report::cause::Cause;
use crate::report::{Finding, Level};
use crate::trials::baseline::Service;
use compose::value::words;
use locale::say;

pub(super) fn of(setup: &Setup, service: &Service) -> Option<Finding> {
    let own = &setup.services[service.at];
    let list = ports::with_address(setup, own).join("`, `");
    if !list.is_empty() {
        return Some(finding(own, Cause::IgnoredAddress, say!("rehearse.exposed-port", list)));
    }
    // A lesson's checks name codes, so a further cause would fail work that has passed.
    if !own.traits.is_database || setup.plan.is_exercise {
        return None;
    }
    let port = ports::side(own, "target").into_iter().find(|it| service.listened.contains(it))?;
    if lacks_password(own) {
        return Some(finding(own, Cause::OpenDatabase, say!("rehearse.open-database", port)));
    }
    let ruling = Cause::OpenDatabase.at_level(Level::Unknown);
    Some(finding(own, ruling, say!("rehearse.published-database", port)))
}

/// A script, or a file that the command names, may set a password too.
fn lacks_password(service: &Declared) -> bool {
    let names_file = words(&service.body, "command").iter().any(|word| word.contains(['/', '.']));
    service.traits.lacks_password
        && has_usual_command(service)
        && !names_file
        && inputs::lacking_lists(service).next().is_none()
}

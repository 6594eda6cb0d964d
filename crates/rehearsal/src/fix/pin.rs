//! The changes that tie a service to one node.
//!
//! **Invariant:** the person names the node, in a variable without which Docker deploys nothing.
//! A rehearsal starts from an empty swarm, so it cannot know which node has the data.

use super::draft::Draft;
use crate::read::data::is_of_machine;
use crate::read::file::binds;
use crate::read::setup::{Declared, Setup};
use crate::report::cause::CONSTRAINTS;
use crate::trials::baseline::{Baseline, Service};
use crate::trials::placement::HOSTNAME;
use compose::value::{maps, text};
use locale::say;
use std::cmp::Reverse;

/// The start of a variable's name. Programs read variables such as `NODE_ENV` and `DB_HOST`.
pub(crate) const NODE_VARIABLE: &str = "NODE_OF_";

pub(super) fn pinned<'a>(
    setup: &Setup,
    baseline: &Baseline,
    service: &Service,
    draft: &Draft<'a>,
) -> Vec<Draft<'a>> {
    let own = &setup.services[service.at];
    // Services that share files must get one node, and one that is tied already decides.
    let sharers = baseline.sharers(service);
    let host = sharers
        .min_by_key(|sharer| Reverse(sharer.spec.task.placement.constraints.len()))
        .unwrap_or(service);
    let declared_host = &setup.services[host.at];
    let paths = bound_paths(own);

    // A variable is named after the host only if the host has it too, or will get it.
    let shares_variable = !host.has_constraints()
        || written_rules(declared_host).contains(&rule(&variable(declared_host)).as_str());
    let name = variable(if shares_variable { declared_host } else { own });

    let mut all = Vec::new();
    let host_has_paths = paths.iter().all(|path| bound_paths(declared_host).contains(path));
    if host.at != service.at && host.has_constraints() && host_has_paths {
        let beside = beside(draft.clone(), own, declared_host);
        all.push(if shares_variable { beside } else { by_variable(beside, &name, &paths) });
    }
    all.push(by_variable(draft.clone(), &name, &paths));
    all
}

/// The paths that a service needs on its machine. The lab has them everywhere, unlike the person.
fn bound_paths(service: &Declared) -> Vec<String> {
    let Declared { body, stack, .. } = service;
    let volumes =
        maps(body, "volumes").filter_map(|mount| stack.project.volumes.get(text(mount, "source")));
    let devices = volumes.filter_map(|volume| volume["driver_opts"]["device"].as_str());
    let paths = binds(body).map(|(source, _)| source).chain(devices);
    let own = paths.filter(|path| path.starts_with('/') && !is_of_machine(path));
    own.map(|path| stack.relative(path)).collect()
}

fn written_rules(service: &Declared) -> Vec<&str> {
    let lists = service.written("/deploy/placement/constraints").filter_map(|list| list.as_array());
    lists.flatten().filter_map(|rule| rule.as_str()).collect()
}

fn beside<'a>(mut draft: Draft<'a>, own: &Declared, host: &Declared) -> Draft<'a> {
    for rule in written_rules(host) {
        if !written_rules(own).contains(&rule) {
            draft = draft.push(CONSTRAINTS, rule.to_owned());
        }
    }
    draft.remind(say!("rehearse.cure.pin.beside", service = host.name))
}

fn variable(service: &Declared) -> String {
    let name = service.name.to_uppercase().replace(|c: char| !c.is_ascii_alphanumeric(), "_");
    format!("{NODE_VARIABLE}{name}")
}

fn rule(variable: &str) -> String {
    format!("{HOSTNAME} == ${{{variable}:?}}")
}

fn by_variable<'a>(draft: Draft<'a>, variable: &str, paths: &[String]) -> Draft<'a> {
    let draft = draft.push(CONSTRAINTS, rule(variable)).remind(say!("rehearse.cure.pin.variable"));
    if paths.is_empty() {
        return draft;
    }
    draft.say(say!("rehearse.cure.pin.paths", variable, list = paths.join("`, `")))
}

//! The changes that tie a service to one node.
//!
//! **Invariant:** a change names a node only if the person has it, and if the service needs no path
//! that this node may lack. Otherwise it has a variable, without which Docker deploys nothing.

use super::draft::Draft;
use crate::read::data::is_of_machine;
use crate::read::file::binds;
use crate::read::setup::{Declared, Setup};
use crate::report::cause::CONSTRAINTS;
use crate::trials::baseline::{Baseline, Service};
use crate::trials::placement::HOSTNAME;
use crate::trials::proxy;
use compose::value::{maps, text};
use locale::say;
use std::cmp::Reverse;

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

    let mut all = Vec::new();
    let host_has_paths = paths.iter().all(|path| bound_paths(declared_host).contains(path));
    if host.at != service.at && host.has_constraints() && host_has_paths {
        all.push(beside(draft.clone(), own, declared_host));
    }
    let mut together = baseline.sharers(service).chain([service]);
    let needs_path = together.any(|sharer| !bound_paths(&setup.services[sharer.at]).is_empty());
    if setup.plan.nodes.is_empty() || needs_path {
        all.push(by_variable(draft.clone(), declared_host, &paths));
    } else if own.traits.reads_swarm {
        // A program that asks about the swarm must not be tied to a worker.
        all.push(by_name(draft.clone(), proxy::machine(setup)));
    } else if let Some(machine) = host.machines().next() {
        all.push(by_name(draft.clone(), machine));
    }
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
    draft.say(say!("rehearse.cure.pin.beside", service = host.name))
}

fn by_name<'a>(draft: Draft<'a>, machine: &str) -> Draft<'a> {
    draft
        .push(CONSTRAINTS, format!("{HOSTNAME} == {machine}"))
        .say(say!("rehearse.cure.pin", machine))
}

fn by_variable<'a>(draft: Draft<'a>, host: &Declared, paths: &[String]) -> Draft<'a> {
    let name = host.name.to_uppercase().replace(|c: char| !c.is_ascii_alphanumeric(), "_");
    // Programs read variables such as `NODE_ENV` and `DB_HOST`, so this one is called otherwise.
    let variable = format!("NODE_OF_{name}");
    let rule = format!("{HOSTNAME} == ${{{variable}:?}}");
    let draft = draft.push(CONSTRAINTS, rule).say(say!("rehearse.cure.pin.variable"));
    if paths.is_empty() {
        return draft;
    }
    draft.say(say!("rehearse.cure.pin.paths", variable, list = paths.join("`, `")))
}

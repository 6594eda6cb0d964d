//! What lasts of a way. Two ways with the same traces have done the same, however they did it.

use super::super::mishaps::is_anonymous;
use lesson::checks::claim::Kind;
use lesson::checks::facts::{Fact, facts};
use shell::Desk;
use std::collections::BTreeSet;

/// The columns that people set. Tasks and their containers are the swarm's own business.
const SET: [(Kind, &[&str]); 11] = [
    (Kind::Service, &["name", ".Spec"]),
    (Kind::Node, &["name", ".Spec"]),
    (Kind::Container, &["name", "node", "image", "state", "networks", "ports"]),
    (Kind::Network, &["name", "node"]),
    (Kind::Volume, &["name", "node"]),
    (Kind::Secret, &["name", "content"]),
    (Kind::Config, &["name", "content"]),
    (Kind::Image, &["name", "node"]),
    (Kind::File, &["name", "node", "content"]),
    (Kind::Machine, &["name", "power", "cable", "closed", "firewall", "docker", "swarm"]),
    (Kind::Swarm, &["managers", "worker-token", "manager-token", "unlock-key", "ca"]),
];

/// An object, by its kind and the values of its columns in [`SET`].
pub(super) type Trace = (Kind, Vec<Option<String>>);

pub(super) fn traces(desk: &Desk) -> BTreeSet<Trace> {
    let of_kind = |(kind, columns): (Kind, &'static [&str])| {
        let all = facts(kind, desk).unwrap_or_default().into_iter();
        all.filter(|fact| is_made_by_hand(fact, desk))
            .map(move |fact| (kind, columns.iter().map(|column| fact.field(column)).collect()))
    };
    SET.into_iter().flat_map(of_kind).collect()
}

/// Whether a person has made an object, and not Docker on its own.
pub(crate) fn is_made_by_hand(fact: &Fact<'_>, desk: &Desk) -> bool {
    let containers = || desk.view().machines.iter().flat_map(|it| &it.containers);
    let is_task = || containers().any(|it| it.task.is_some() && it.name == fact.name);
    let is_dockers = fact.kind == Kind::Container && is_task()
        || fact.kind == Kind::Image && fact.name.ends_with("<none>")
        || fact.kind == Kind::Volume && is_anonymous(fact)
        || fact.kind == Kind::File && fact.name.starts_with("/var/lib/docker/");
    !is_dockers
}

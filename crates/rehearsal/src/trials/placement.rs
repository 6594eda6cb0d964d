//! Brings the files' constraints and the lab's nodes together.

use crate::read::setup::{Declared, Setup};

/// A label or a host name that a constraint asks of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Wish {
    pub(crate) key: String,
    pub(crate) value: String,
    /// The machine that the lab would give it to, by its place.
    pub(crate) machine: usize,
}

pub(crate) const HOSTNAME: &str = "node.hostname";
const LABELS: &str = "node.labels.";

/// What nodes report as their platform. No node ever says `amd64` or `arm64`.
const PLATFORMS: [&str; 7] =
    ["aarch64", "armv7l", "armv6l", "ppc64le", "s390x", "riscv64", "windows"];

impl Wish {
    pub(crate) fn rule(&self) -> String {
        format!("{} == {}", self.key, self.value)
    }
}

pub(crate) fn rules(service: &Declared) -> impl Iterator<Item = &str> {
    let all = service.deploy()["placement"]["constraints"].as_array().into_iter().flatten();
    all.filter_map(|rule| rule.as_str()).map(str::trim)
}

fn equality(rule: &str) -> Option<(String, String)> {
    rule.split_once("==").map(|(key, value)| (key.trim().to_owned(), value.trim().to_owned()))
}

/// Whether a constraint is about a node's identity or engine, which a label plays in the lab.
fn is_played_by_label(setup: &Setup, rule: &str) -> bool {
    let rule = rule.to_lowercase();
    !setup.plan.is_exercise && ["node.id", "engine.labels."].iter().any(|key| rule.starts_with(key))
}

/// Whether the lab takes its own machines to be as large as the files ask, and of their platform.
pub(crate) fn fits_hardware(setup: &Setup) -> bool {
    setup.plan.fits_nodes && !setup.plan.is_exercise && setup.plan.nodes.is_empty()
}

/// Whether a constraint asks for another platform than that of the lab's own machines.
pub(crate) fn is_foreign_platform(rule: &str) -> bool {
    equality(rule).is_some_and(|(key, value)| {
        key.starts_with("node.platform.") && PLATFORMS.contains(&&*value)
    })
}

/// The labels and host names that the constraints ask for and the lab's own nodes lack. Each
/// service gets one machine for all of its wishes, and different wishes get different machines.
pub(crate) fn wishes(setup: &Setup) -> Vec<Wish> {
    let managers = setup.plan.shape.0 as usize;
    let machines = setup.machines.len();
    let mut all: Vec<Wish> = Vec::new();
    for service in setup.services.iter().filter(|_| setup.plan.nodes.is_empty()) {
        let own: Vec<_> = rules(service).filter_map(equality).collect();
        let has = |rule: &str| rules(service).any(|own| own.replace(' ', "") == rule);
        let is_worker = has("node.role==worker") || has("node.role!=manager");
        let first = if is_worker { managers.min(machines - 1) } else { 0 };
        let is_manager = has("node.role==manager") || !is_worker && service.nature.reads_swarm;
        let count = if is_manager { managers } else { machines - first };
        let is_lacking = |(key, value): &&(String, String)| {
            key.starts_with(LABELS)
                || key == HOSTNAME && !setup.machines.contains(value)
                || is_played_by_label(setup, key)
        };
        let wished: Vec<_> = own.iter().filter(is_lacking).collect();
        let given = |(key, value): &(String, String)| {
            all.iter()
                .find(|wish| (&wish.key, &wish.value) == (key, value))
                .map(|wish| wish.machine)
        };
        let fits = |machine: &usize| (first..first + count).contains(machine);
        let machine = wished
            .iter()
            .find_map(|wish| given(wish))
            .filter(fits)
            .unwrap_or(first + all.len() % count.max(1));
        let new: Vec<_> =
            wished.into_iter().filter(|wish| given(wish) != Some(machine)).cloned().collect();
        all.extend(new.into_iter().map(|(key, value)| Wish { key, value, machine }));
    }
    all
}

/// The wishes that the lab grants.
pub(crate) fn granted(setup: &Setup) -> Vec<Wish> {
    if setup.plan.fits_nodes { wishes(setup) } else { Vec::new() }
}

/// The labels that a machine gets, each as `key=value`.
pub(crate) fn labels(setup: &Setup, machine: usize) -> Vec<String> {
    let real = setup.plan.nodes.get(machine).into_iter().flat_map(|node| node.labels.clone());
    let wished =
        granted(setup).into_iter().filter(|wish| wish.machine == machine && wish.key != HOSTNAME);
    let wished = wished.map(|wish| (wish.key.trim_start_matches(LABELS).to_owned(), wish.value));
    real.chain(wished).map(|(key, value)| format!("{key}={value}")).collect()
}

/// A service's constraints as the lab deploys them.
pub(crate) fn translated(setup: &Setup, service: &Declared) -> Vec<String> {
    let granted = granted(setup);
    let has_nodes = !setup.plan.nodes.is_empty();
    let translate = |rule: &str| {
        let asked = equality(rule).filter(|(key, _)| key == HOSTNAME);
        match granted.iter().find(|wish| asked == Some((wish.key.clone(), wish.value.clone()))) {
            Some(wish) => format!("{HOSTNAME} == {}", setup.machines[wish.machine]),
            None if is_played_by_label(setup, rule)
                || has_nodes && rule.starts_with("node.platform.") =>
            {
                format!("{LABELS}{rule}")
            }
            None => rule.to_owned(),
        }
    };
    rules(service)
        .filter(|rule| !fits_hardware(setup) || !is_foreign_platform(rule))
        .map(translate)
        .collect()
}

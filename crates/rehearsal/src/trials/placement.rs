//! Brings the files' constraints and the lab's nodes together.

use crate::read::nodes::Node;
use crate::read::setup::{Declared, Setup};

/// A label or a host name that a constraint asks of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Wish {
    pub(crate) key: String,
    pub(crate) value: String,
    /// The machine that the lab would give it to, by its place.
    pub(crate) machine: usize,
    /// It is a host name that the lab made up for a variable, so it stands for any node.
    is_open: bool,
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
    let mut all: Vec<Wish> = Vec::new();
    for service in &setup.services {
        let fitting = fitting_machines(setup, service);
        let Some(&next) = fitting.get(all.len() % fitting.len().max(1)) else { continue };
        let mut own = lacking(setup, service, next);
        let known = own.iter().find_map(|wish| machine_of(&all, wish));
        let machine = known.filter(|machine| fitting.contains(machine)).unwrap_or(next);
        own.retain(|wish| machine_of(&all, wish) != Some(machine));
        all.extend(own.into_iter().map(|wish| Wish { machine, ..wish }));
    }
    all
}

fn machine_of(earlier: &[Wish], wish: &Wish) -> Option<usize> {
    Some(earlier.iter().find(|other| other.rule() == wish.rule())?.machine)
}

/// What a service asks for and no machine has. Real nodes get nothing but a made-up name.
fn lacking(setup: &Setup, service: &Declared, machine: usize) -> Vec<Wish> {
    let variables = setup.made_up_at(service, "/deploy/placement");
    let mut all = Vec::new();
    for (key, value) in rules(service).filter_map(equality) {
        let is_foreign_name = key == HOSTNAME && !setup.machines.contains(&value);
        let is_open = is_foreign_name
            && variables.iter().any(|name| setup.variables.get(name) == Some(&value));
        let is_lacking =
            is_foreign_name || key.starts_with(LABELS) || is_played_by_label(setup, &key);
        let is_wished = if setup.plan.nodes.is_empty() { is_lacking } else { is_open };
        if is_wished {
            all.push(Wish { key, value, machine, is_open });
        }
    }
    all
}

/// The machines with the role that a service needs. Real ones must also have its labels.
fn fitting_machines(setup: &Setup, service: &Declared) -> Vec<usize> {
    let managers = setup.managers().len();
    let machines = setup.machines.len();
    let range = if has_rule(service, "node.role==worker") || has_rule(service, "node.role!=manager")
    {
        managers.min(machines - 1)..machines
    } else if has_rule(service, "node.role==manager") || service.traits.reads_swarm {
        0..managers
    } else {
        0..machines
    };
    range.filter(|at| setup.plan.nodes.get(*at).is_none_or(|node| takes(node, service))).collect()
}

fn has_rule(service: &Declared, rule: &str) -> bool {
    rules(service).any(|own| own.replace(' ', "") == rule)
}

fn takes(node: &Node, service: &Declared) -> bool {
    let has_labels = rules(service).filter_map(equality).all(|(key, value)| {
        key.strip_prefix(LABELS).is_none_or(|label| node.labels.get(label) == Some(&value))
    });
    node.takes_tasks && has_labels
}

/// The wishes that the lab grants.
pub(crate) fn granted(setup: &Setup) -> Vec<Wish> {
    wishes(setup).into_iter().filter(|wish| setup.plan.fits_nodes || wish.is_open).collect()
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
    let kept = rules(service).filter(|rule| !fits_hardware(setup) || !is_foreign_platform(rule));
    kept.map(|rule| translate(setup, &granted, rule)).collect()
}

fn translate(setup: &Setup, granted: &[Wish], rule: &str) -> String {
    if let Some((key, name)) = equality(rule)
        && key == HOSTNAME
        && let Some(wish) = granted.iter().find(|wish| wish.key == key && wish.value == name)
    {
        return format!("{HOSTNAME} == {}", setup.machines[wish.machine]);
    }
    let is_real_platform = !setup.plan.nodes.is_empty() && rule.starts_with("node.platform.");
    if is_real_platform || is_played_by_label(setup, rule) {
        return format!("{LABELS}{rule}");
    }
    rule.to_owned()
}

//! Brings the files' constraints and the lab's nodes together.

use crate::read::setup::{Declared, Setup};
use compose::value::{maps, text};
use lab::Constraint;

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
const ID: &str = "node.id";
const ROLE: &str = "node.role";
const PLATFORM: &str = "node.platform.";
const LABELS: &str = "node.labels.";

/// What nodes report as their platform. No node ever says `amd64` or `arm64`.
const PLATFORMS: [&str; 7] =
    ["aarch64", "armv7l", "armv6l", "ppc64le", "s390x", "riscv64", "windows"];

impl Wish {
    pub(crate) fn rule(&self) -> String {
        format!("{} == {}", self.key, self.value)
    }

    fn is_like(&self, other: &Self) -> bool {
        self.key == other.key && self.value.eq_ignore_ascii_case(&other.value)
    }

    /// Whether several nodes can fulfil it, unlike a name or an id.
    fn is_label(&self) -> bool {
        self.key != HOSTNAME && self.key != ID
    }
}

pub(crate) fn rules(service: &Declared) -> impl Iterator<Item = &str> {
    let all = service.deploy()["placement"]["constraints"].as_array().into_iter().flatten();
    all.filter_map(|rule| rule.as_str()).map(str::trim)
}

/// A service's constraints as the scheduler reads them. Docker itself tells of a malformed one.
pub(crate) fn constraints(service: &Declared) -> impl Iterator<Item = Constraint> {
    rules(service).filter_map(Constraint::read)
}

/// Whether a key is about a node's identity or engine, which a label plays in the lab.
fn is_played_by_label(setup: &Setup, key: &str) -> bool {
    !setup.plan.is_exercise && (key == ID || key.starts_with("engine.labels."))
}

/// Whether the lab takes its own machines to be as large as the files ask, and of their platform.
pub(crate) fn fits_hardware(setup: &Setup) -> bool {
    setup.plan.fits_nodes && !setup.plan.is_exercise && setup.plan.nodes.is_empty()
}

/// Whether a constraint asks for another platform than that of the lab's own machines.
pub(crate) fn is_foreign_platform(rule: &str) -> bool {
    let Some(rule) = Constraint::read(rule) else { return false };
    rule.equal && rule.key.starts_with(PLATFORM) && PLATFORMS.iter().any(|name| rule.compare(name))
}

/// The labels and host names that the constraints ask for and the lab's own nodes lack. Each
/// service gets as few machines as its replicas need, and different wishes get different machines.
pub(crate) fn wishes(setup: &Setup) -> Vec<Wish> {
    let mut all: Vec<Wish> = Vec::new();
    for service in &setup.services {
        let own = lacking(setup, service);
        let mut fitting = fitting_machines(setup, service);
        let turn = all.len() % fitting.len().max(1);
        fitting.rotate_left(turn);
        fitting.sort_by_key(|machine| suitability(&all, &own, *machine));
        let needed = if own.iter().all(Wish::is_label) { machines_needed(service) } else { 1 };
        for machine in fitting.into_iter().take(needed) {
            for wish in &own {
                if !all.iter().any(|other| other.machine == machine && other.is_like(wish)) {
                    all.push(Wish { machine, ..wish.clone() });
                }
            }
        }
    }
    all
}

/// How well a machine suits some wishes, the best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Suitability {
    HasOne,
    Free,
    /// It has another value under one of their keys.
    Taken,
}

fn suitability(earlier: &[Wish], own: &[Wish], machine: usize) -> Suitability {
    let mut found = Suitability::Free;
    for other in earlier.iter().filter(|other| other.machine == machine) {
        if own.iter().any(|wish| wish.is_like(other)) {
            found = Suitability::HasOne;
        } else if own.iter().any(|wish| wish.key == other.key) && found == Suitability::Free {
            found = Suitability::Taken;
        }
    }
    found
}

/// The fewest machines that have room for all replicas of a service.
fn machines_needed(service: &Declared) -> usize {
    let deploy = service.deploy();
    let has_host_port = maps(&service.body, "ports")
        .any(|port| text(port, "mode") == "host" && port.contains_key("published"));
    let limit = deploy["placement"]["max_replicas_per_node"].as_u64().filter(|limit| *limit > 0);
    let per_machine = if has_host_port { 1 } else { limit.unwrap_or(u64::MAX) };
    let replicas = deploy["replicas"].as_u64().unwrap_or(1).max(1);
    usize::try_from(replicas.div_ceil(per_machine)).unwrap_or(usize::MAX)
}

/// What a service asks for and no machine has, as wishes for the first machine. Real nodes get
/// nothing but a made-up name.
fn lacking(setup: &Setup, service: &Declared) -> Vec<Wish> {
    let variables = setup.made_up_at(service, "/deploy/placement");
    let mut all = Vec::new();
    for rule in constraints(service).filter(|rule| rule.equal) {
        let is_foreign = is_foreign_name(setup, &rule);
        let Constraint { key, value, .. } = rule;
        let is_open =
            is_foreign && variables.iter().any(|name| setup.variables.get(name) == Some(&value));
        let is_lacking = is_foreign || key.starts_with(LABELS) || is_played_by_label(setup, &key);
        let is_wished = if setup.plan.nodes.is_empty() { is_lacking } else { is_open };
        if is_wished {
            all.push(Wish { key, value, machine: 0, is_open });
        }
    }
    all
}

fn is_foreign_name(setup: &Setup, rule: &Constraint) -> bool {
    rule.key == HOSTNAME && !setup.machines.iter().any(|name| rule.compare(name))
}

/// The machines that meet those of a service's constraints which the lab cannot grant. If none
/// does, any will do for its wishes.
fn fitting_machines(setup: &Setup, service: &Declared) -> Vec<usize> {
    let mut all = Vec::from_iter(0..setup.machines.len());
    all.retain(|at| setup.plan.nodes.get(*at).is_none_or(|node| node.takes_tasks));
    narrow(&mut all, |at| constraints(service).all(|rule| may_meet(setup, *at, &rule)));
    if service.traits.reads_swarm {
        narrow(&mut all, |at| *at < setup.managers().len());
    }
    all
}

/// Keeps the machines that fit, unless none does.
fn narrow(machines: &mut Vec<usize>, fits: impl Fn(&usize) -> bool) {
    if machines.iter().any(&fits) {
        machines.retain(fits);
    }
}

fn may_meet(setup: &Setup, machine: usize, rule: &Constraint) -> bool {
    if rule.key == ROLE {
        return rule.compare(if machine < setup.managers().len() { "manager" } else { "worker" });
    }
    if rule.key == HOSTNAME {
        return is_foreign_name(setup, rule) || rule.compare(&setup.machines[machine]);
    }
    let Some(node) = setup.plan.nodes.get(machine) else { return true };
    let label = rule.key.strip_prefix(LABELS).unwrap_or(&rule.key);
    rule.compare(node.labels.get(label).map_or("", String::as_str))
}

/// The wishes that the lab grants.
pub(crate) fn granted(setup: &Setup) -> Vec<Wish> {
    wishes(setup).into_iter().filter(|wish| setup.plan.fits_nodes || wish.is_open).collect()
}

/// The labels that a machine gets, each as `key=value`.
pub(crate) fn labels(setup: &Setup, machine: usize) -> Vec<String> {
    let real = setup.plan.nodes.get(machine).into_iter().flat_map(|node| node.labels.clone());
    // A label that only plays a property would clutter the map of a replay.
    let is_asked = |key: &str| setup.services.iter().flat_map(constraints).any(|it| it.key == key);
    let real = real.filter(|(key, _)| key != ID && !key.starts_with(PLATFORM) || is_asked(key));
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

fn translate(setup: &Setup, granted: &[Wish], written: &str) -> String {
    let Some(rule) = Constraint::read(written) else { return written.to_owned() };
    let Constraint { key, value, .. } = &rule;
    if rule.equal
        && key == HOSTNAME
        && let Some(wish) =
            granted.iter().find(|wish| wish.key == *key && rule.compare(&wish.value))
    {
        return format!("{HOSTNAME} == {}", setup.machines[wish.machine]);
    }
    let is_real_platform = !setup.plan.nodes.is_empty() && key.starts_with(PLATFORM);
    if is_real_platform || is_played_by_label(setup, key) {
        return format!("{LABELS}{key} {} {value}", if rule.equal { "==" } else { "!=" });
    }
    written.to_owned()
}

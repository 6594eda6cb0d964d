//! What protects a lab and what lays it open, and what of that got worse between two instants.

use crate::checks::condition::Kind;
use crate::checks::exposure::holds_secret;
use api::Protocol;
use lab::{Lab, SwarmView};
use std::collections::BTreeSet;

/// Mounts that give a container the daemon's socket.
const SOCKETS: [&str; 5] = ["/var/run/docker.sock", "/run/docker.sock", "/var/run", "/run", "/"];
/// An address on the internet, from a range that is kept for examples.
const STRANGER: &str = "198.51.100.7";

/// Something that is worse to be without.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Protection {
    Healthcheck,
    MemoryLimit,
    CpuLimit,
    Secrets,
    ReadOnly,
    User,
    Encryption,
    Internal,
    Autolock,
    Firewall,
    /// The firewall keeps strangers from the swarm's own ports.
    SwarmPorts,
}

/// Something that is worse to have.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Opening {
    Port {
        published: u16,
        target: u16,
    },
    /// A password stands in this variable.
    Password(String),
    Socket,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    Dropped(Protection),
    Opened(Opening),
}

/// What got worse at the service, container, network or machine of this name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Weakening {
    pub(crate) name: String,
    pub(crate) change: Change,
}

/// How safe one object is.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Safety {
    kind: Kind,
    name: String,
    protections: BTreeSet<Protection>,
    openings: BTreeSet<Opening>,
}

impl Safety {
    fn new(kind: Kind, name: &str, table: &[(Protection, bool)]) -> Self {
        let protections = table.iter().filter_map(|(protection, has)| has.then_some(*protection));
        Self {
            kind,
            name: name.to_owned(),
            protections: protections.collect(),
            openings: BTreeSet::new(),
        }
    }

    /// On how many ports the object publishes this one of its own.
    fn ports_to(&self, port: u16) -> usize {
        let leads_there =
            |own: &&Opening| matches!(own, Opening::Port { target, .. } if *target == port);
        self.openings.iter().filter(leads_there).count()
    }
}

/// The machines, and the containers that no task has asked for.
pub(crate) fn of_machines(lab: &Lab) -> Vec<Safety> {
    let mut all = Vec::new();
    for machine in &lab.view().machines {
        let firewall = lab.ufw(machine.machine).filter(|ufw| ufw.is_active);
        let drops = |port, protocol| {
            firewall
                .is_some_and(|ufw| ufw.verdict(STRANGER, port, protocol) != lab::Verdict::Accept)
        };
        let is_shut = |port| drops(port, Protocol::Tcp) && drops(port, Protocol::Udp);
        let table = [
            (Protection::Firewall, firewall.is_some_and(|ufw| ufw.policy != lab::Verdict::Accept)),
            (Protection::SwarmPorts, lab::SWARM_PORTS.into_iter().all(is_shut)),
        ];
        all.push(Safety::new(Kind::Machine, &machine.name, &table));
        all.extend(machine.containers.iter().filter(|own| own.task.is_none()).map(of_container));
    }
    all
}

fn of_container(container: &lab::ContainerView) -> Safety {
    let mut safety = Safety::new(Kind::Container, &container.name, &[]);
    for port in &container.ports {
        for (_, published) in port.bindings.iter().filter(|(host, _)| !host.starts_with("127.")) {
            safety
                .openings
                .insert(Opening::Port { published: *published, target: port.private_port });
        }
    }
    safety
}

/// The swarm itself, its services and its networks.
pub(crate) fn of_swarm(swarm: &SwarmView) -> Vec<Safety> {
    let mut all = Vec::from_iter(swarm.services.iter().map(|own| of_service(&own.service, swarm)));
    for spec in swarm.networks.iter().map(|network| &network.spec) {
        let table = [
            (Protection::Encryption, spec.driver_options.contains_key("encrypted")),
            (Protection::Internal, spec.internal),
        ];
        all.push(Safety::new(Kind::Network, &spec.annotations.name, &table));
    }
    if let Some(cluster) = &swarm.cluster {
        all.push(Safety::new(Kind::Swarm, "", &[(Protection::Autolock, cluster.spec.autolock)]));
    }
    all
}

fn of_service(service: &api::Service, swarm: &SwarmView) -> Safety {
    let api::TaskSpec { container, limits, .. } = &*service.spec.task;
    let test = container.healthcheck.as_ref().and_then(|check| check.test.first());
    let user = container.user.split(':').next().unwrap_or_default();
    let table = [
        (Protection::Healthcheck, test.is_some_and(|kind| kind != "NONE")),
        (Protection::MemoryLimit, limits.memory_bytes > 0),
        (Protection::CpuLimit, limits.nano_cpus > 0),
        (Protection::Secrets, !container.secrets.is_empty()),
        (Protection::ReadOnly, container.read_only),
        (Protection::User, !["", "root", "0"].contains(&user)),
    ];
    let mut safety = Safety::new(Kind::Service, &service.spec.annotations.name, &table);
    for port in service.endpoint.iter().flat_map(|endpoint| endpoint.ports.iter()) {
        safety
            .openings
            .insert(Opening::Port { published: port.published_port, target: port.target_port });
    }
    for entry in &container.env {
        let Some((variable, value)) = entry.split_once('=') else { continue };
        if rehearsal::passwords::is_in_variable(variable, value) || holds_secret(value, swarm) {
            safety.openings.insert(Opening::Password(variable.to_owned()));
        }
    }
    if container.mounts.iter().any(|mount| SOCKETS.contains(&mount.source.as_str())) {
        safety.openings.insert(Opening::Socket);
    }
    safety
}

/// What is worse now than before. An object that is gone has lost no protection.
pub(crate) fn weakenings(before: &[Safety], now: &[Safety]) -> Vec<Weakening> {
    let mut all = Vec::new();
    for new in now {
        let old = before.iter().find(|old| old.kind == new.kind && old.name == new.name);
        let opened = new.openings.iter().filter(|opening| is_worse(opening, old, new));
        let mut changes = Vec::from_iter(opened.cloned().map(Change::Opened));
        for protection in old.iter().flat_map(|old| old.protections.difference(&new.protections)) {
            if !changes.iter().any(|change| covers(change, *protection)) {
                changes.push(Change::Dropped(*protection));
            }
        }
        all.extend(changes.into_iter().map(|change| Weakening { name: new.name.clone(), change }));
    }
    all
}

fn is_worse(opening: &Opening, old: Option<&Safety>, new: &Safety) -> bool {
    let Some(old) = old else { return !matches!(opening, Opening::Password(_)) };
    if old.openings.contains(opening) {
        return false;
    }
    match opening {
        // A port that has only got another number opens nothing.
        Opening::Port { target, .. } => new.ports_to(*target) > old.ports_to(*target),
        Opening::Password(_) => old.protections.contains(&Protection::Secrets),
        Opening::Socket => true,
    }
}

/// Whether a change says all that the loss of a protection would.
const fn covers(change: &Change, protection: Protection) -> bool {
    matches!(
        (change, protection),
        (Change::Dropped(Protection::Firewall), Protection::SwarmPorts)
            | (Change::Opened(Opening::Password(_)), Protection::Secrets)
    )
}

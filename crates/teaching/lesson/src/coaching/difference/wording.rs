//! Says what an object has in a column, as a teacher would.

use crate::checks::claim::Kind;
use crate::checks::columns::FRACTIONS;
use crate::checks::facts::Fact;
use crate::checks::follows::STACK_LABEL;
use locale::{Text, Tongue, say, text};

/// A longer value is a list or a program, which no sentence should repeat.
const LONGEST: usize = 90;

/// The words before the name of an object that a student can make or change.
pub(super) const fn subject(kind: Kind) -> Option<Text> {
    Some(match kind {
        Kind::Service => text!("coach.contrast.the.service"),
        Kind::Container => text!("coach.contrast.the.container"),
        Kind::Node => text!("coach.contrast.the.node"),
        Kind::Network => text!("coach.contrast.the.network"),
        Kind::Volume => text!("coach.contrast.the.volume"),
        Kind::Secret => text!("coach.contrast.the.secret"),
        Kind::Config => text!("coach.contrast.the.config"),
        Kind::Stack => text!("coach.contrast.the.stack"),
        Kind::Image => text!("coach.contrast.the.image"),
        Kind::Task | Kind::Swarm | Kind::Machine | Kind::File => return None,
    })
}

/// The words between an object and its value in a column.
fn verb(column: &str) -> Option<Text> {
    Some(match column {
        "image" => text!("coach.contrast.has.image"),
        "mode" => text!("coach.contrast.has.mode"),
        "ports" => text!("coach.contrast.has.ports"),
        "network" | "networks" => text!("coach.contrast.has.network"),
        "constraint" => text!("coach.contrast.has.constraint"),
        "fits" => text!("coach.contrast.has.fits"),
        "env" => text!("coach.contrast.has.env"),
        "secret" => text!("coach.contrast.has.secret"),
        "config" => text!("coach.contrast.has.config"),
        "mount" | "volume" => text!("coach.contrast.has.mount"),
        "node" => text!("coach.contrast.has.node"),
        "state" => text!("coach.contrast.has.state"),
        "restart" => text!("coach.contrast.has.restart"),
        "role" => text!("coach.contrast.has.role"),
        "availability" => text!("coach.contrast.has.availability"),
        "driver" => text!("coach.contrast.has.driver"),
        _ => return None,
    })
}

/// The words for an empty column.
fn lack(column: &str) -> Option<Text> {
    Some(match column {
        "ports" => text!("coach.contrast.lacks.ports"),
        "network" | "networks" => text!("coach.contrast.lacks.network"),
        "constraint" => text!("coach.contrast.lacks.constraint"),
        "fits" => text!("coach.contrast.lacks.fits"),
        "env" => text!("coach.contrast.lacks.env"),
        "secret" => text!("coach.contrast.lacks.secret"),
        "config" => text!("coach.contrast.lacks.config"),
        "mount" | "volume" => text!("coach.contrast.lacks.mount"),
        _ => return None,
    })
}

/// A sentence without its full stop. Columns that only follow from others have none.
pub(super) fn state(fact: &Fact<'_>, column: &str, tongue: Tongue) -> Option<String> {
    let kind = subject(fact.kind)?.of(tongue);
    let object = format!("{kind} `{}`", fact.name);
    let value = as_typed(column, &fact.field(column).unwrap_or_default());
    if column == "name" {
        return Some(say!(tongue => "coach.contrast.named", kind, name = value));
    }
    if FRACTIONS.contains(&column) {
        let count: u64 = value.parse().ok()?;
        let is_counted = fact.field("mode")? == "replicated";
        return is_counted.then(|| say!(tongue => "coach.contrast.replicas", object, count));
    }
    if value.len() > LONGEST || value.contains(['{', '\n', '`']) {
        return None;
    }
    if let Some(label) = column.strip_prefix("label.") {
        return Some(match value.is_empty() {
            true => say!(tongue => "coach.contrast.no-label", object, label),
            false => say!(tongue => "coach.contrast.label", object, label, value),
        });
    }
    if column.starts_with('.') {
        return setting(&object, column, &value, tongue);
    }
    if !value.is_empty() {
        return Some(format!("{object} {} `{value}`", verb(column)?.of(tongue)));
    }
    if column == "ports" && has_unlisted_ports(fact) {
        return None;
    }
    Some(format!("{object} {}", lack(column)?.of(tongue)))
}

/// How an object gets another value in a column. Mending comes before removing.
pub(super) fn cure(fact: &Fact<'_>, column: &str, tongue: Tongue) -> Option<String> {
    let is_of_stack = fact
        .swarm_service()
        .is_some_and(|own| own.service.spec.annotations.labels.contains_key(STACK_LABEL));
    let removal = match (fact.kind, column) {
        (Kind::Service, "name" | "mode") if is_of_stack => return None,
        (Kind::Service, _) if is_of_stack => {
            return Some(say!(tongue => "coach.contrast.mend-file"));
        }
        (Kind::Service, "name" | "mode") => "service rm",
        (Kind::Service, _) => return Some(mend("service update", tongue)),
        (Kind::Container, "name") => return Some(mend("rename", tongue)),
        (Kind::Container, "networks") => return Some(mend("network connect", tongue)),
        (Kind::Container, "image" | "ports" | "node" | "mount" | "volume" | "env") => "rm -f",
        (Kind::Network, _) => "network rm",
        (Kind::Stack, _) => "stack rm",
        _ => return None,
    };
    Some(say!(tongue => "coach.contrast.make-anew", command = removal, name = fact.name))
}

fn mend(command: &str, tongue: Tongue) -> String {
    say!(tongue => "coach.contrast.mend", command)
}

/// The column leaves out a service's ports of mode `host`, and those of a stopped container.
fn has_unlisted_ports(fact: &Fact<'_>) -> bool {
    fact.field("state").is_some_and(|state| state != "running")
        || fact.field(".Spec.EndpointSpec.Ports").is_some_and(|ports| ports.contains("Port"))
}

/// A field of `docker inspect` that somebody has set. Bytes and nanoseconds tell a student nothing.
fn setting(object: &str, path: &str, value: &str, tongue: Tongue) -> Option<String> {
    let is_raw = value.parse().is_ok_and(|number: u64| number > 999_999);
    if is_raw || !path.starts_with(".Spec.") && path != ".ManagerStatus.Addr" {
        return None;
    }
    let outer = ["", "Spec", "TaskTemplate", "ContainerSpec", "Resources"];
    let field = Vec::from_iter(path.split('.').filter(|part| !outer.contains(part))).join(".");
    Some(match value.is_empty() {
        true => say!(tongue => "coach.contrast.no-setting", object, field),
        false => say!(tongue => "coach.contrast.setting", object, field, value),
    })
}

/// A column's value, or a check's pattern for it, as a command would have it.
pub(super) fn as_typed(column: &str, value: &str) -> String {
    if FRACTIONS.contains(&column) {
        return value.rsplit('/').next().unwrap_or_default().trim_end_matches('*').to_owned();
    }
    if column != "ports" {
        return value.trim_matches('*').to_owned();
    }
    let mut pairs = Vec::new();
    for (outer, inner) in value.split(", ").filter_map(|port| port.split_once("->")) {
        let published = outer.rsplit([':', '*']).next().unwrap_or_default();
        let target = inner.split(['/', '*']).next().unwrap_or_default();
        pairs.push([published, target].join(":").trim_matches(':').to_owned());
    }
    // A container lists each port for IPv4 and for IPv6.
    pairs.dedup();
    pairs.join(", ")
}

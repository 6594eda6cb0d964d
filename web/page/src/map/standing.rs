//! A machine in words: its part in the swarm, what is out of the ordinary with it.

use crate::picture::{Card, Standing};
use api::{Availability, NodeState};
use locale::{Tongue, say, text};

pub(super) fn standing_word(tongue: Tongue, card: &Card) -> &'static str {
    match card.standing {
        Standing::None => text!(tongue => "page.no-swarm"),
        Standing::Locked => text!(tongue => "page.locked"),
        Standing::Worker => text!(tongue => "page.worker"),
        Standing::Manager | Standing::Leader => text!(tongue => "page.manager"),
    }
}

/// The troubles of a machine, the gravest first.
pub(super) fn trouble(tongue: Tongue, card: &Card) -> Vec<String> {
    let mut out = Vec::new();
    let mut add = |on: bool, text: &str| {
        if on {
            out.push(text.to_owned());
        }
    };
    add(!card.powered, text!(tongue => "page.off"));
    add(card.powered && card.frozen, text!(tongue => "page.frozen"));
    add(!card.plugged, text!(tongue => "page.cut"));
    add(card.powered && !card.daemon, text!(tongue => "page.no-daemon"));
    add(card.slow_ms > 0, &say!(tongue => "page.slow", ms = card.slow_ms));
    add(card.part > 0, &say!(tongue => "page.side", number = card.part));
    add(card.disk_full, text!(tongue => "page.disk-full"));
    add(
        !card.closed.is_empty(),
        &say!(tongue => "page.port-closed", ports = lesson::closed_ports(&card.closed)),
    );
    match card.availability {
        Some(Availability::Drain) => add(true, "drain"),
        Some(Availability::Pause) => add(true, "pause"),
        Some(Availability::Active) | None => {}
    }
    match card.status {
        Some(NodeState::Down) => add(true, "Down"),
        Some(NodeState::Disconnected) => add(true, "Disconnected"),
        Some(NodeState::Unknown) => add(true, "Unknown"),
        Some(NodeState::Ready) | None => {}
    }
    out
}

/// A machine in words, for those who listen.
pub(super) fn spoken(tongue: Tongue, card: &Card) -> String {
    let mut parts =
        vec![card.name.clone(), card.ip.clone(), standing_word(tongue, card).to_owned()];
    if card.standing == Standing::Leader {
        parts.push(text!(tongue => "page.leader").to_owned());
    }
    parts.extend(trouble(tongue, card));
    parts.join(", ")
}

pub(super) fn role_name(card: &Card) -> &'static str {
    match card.standing {
        Standing::None => "none",
        Standing::Locked => "locked",
        Standing::Worker => "worker",
        Standing::Manager => "manager",
        Standing::Leader => "leader",
    }
}

//! States in words, the same on the drawing, in the panel and in the tables.

use super::layout::{Ink, Word};
use crate::picture::{Belief, Card, Look, Picture, ShelfKind, Standing, Unit, Volume};
use api::{Availability, NodeState};
use lab::{RaftRole, VolumeContents};
use locale::{Language, say, text};
use web_common::managers::{Seat, Timer};

pub(super) fn standing_word(language: Language, card: &Card) -> &'static str {
    match card.standing {
        Standing::None => text!(language => "page.no-swarm"),
        Standing::Locked => text!(language => "page.locked"),
        Standing::Removed => text!(language => "page.removed"),
        Standing::Worker => text!(language => "page.worker"),
        Standing::Manager => text!(language => "page.manager"),
        Standing::Leader => text!(language => "page.leading-manager"),
    }
}

/// What is out of the ordinary with a machine, the gravest first.
pub(super) fn notes(language: Language, picture: &Picture, card: &Card) -> Vec<Word> {
    let mut notes = Vec::new();
    let mut add = |holds: bool, ink: Ink, text: &str| notes.extend(holds.then(|| ink.word(text)));
    add(!card.powered, Ink::Fault, text!(language => "page.off"));
    add(card.powered && card.frozen, Ink::Fault, text!(language => "page.frozen"));
    add(!card.plugged, Ink::Fault, text!(language => "page.cut"));
    add(card.powered && !card.daemon, Ink::Fault, text!(language => "page.no-daemon"));
    add(card.is_still_listed, Ink::Mark, text!(language => "page.still-listed"));
    if let Some(state) = differing_belief(picture, card) {
        add(true, Ink::Mark, &say!(language => "page.belief.node", state));
    }
    add(card.availability == Some(Availability::Drain), Ink::Mark, "drain");
    add(card.availability == Some(Availability::Pause), Ink::Mark, "pause");
    add(card.part > 0, Ink::Mark, &say!(language => "page.side", number = card.part));
    add(card.disk_full, Ink::Fault, text!(language => "page.disk-full"));
    let ports = lesson::closed_ports(&card.closed);
    add(!card.closed.is_empty(), Ink::Fault, &say!(language => "page.port-closed", ports));
    add(card.slow_ms > 0, Ink::Fault, &say!(language => "page.slow", ms = card.slow_ms));
    if let Some(swarm) = card.swarm {
        add(picture.has_several_swarms, Ink::Mark, &format!("swarm {}", swarm + 1));
    }
    notes
}

/// The swarm's word for a machine, where the machine's own state does not lead one to expect it.
fn differing_belief(picture: &Picture, card: &Card) -> Option<&'static str> {
    let has_fault = !card.powered || card.frozen || !card.plugged || !card.daemon;
    match card.status? {
        _ if picture.is_ghost(card) => Some("Ready"),
        _ if has_fault || !card.is_belief_shared => None,
        NodeState::Down => Some("Down"),
        NodeState::Disconnected => Some("Disconnected"),
        NodeState::Unknown => Some("Unknown"),
        NodeState::Ready => card.is_unreachable.then_some("Unreachable"),
    }
}

/// A machine's notes in one line.
pub(super) fn condition(language: Language, picture: &Picture, card: &Card) -> String {
    let notes: Vec<String> =
        notes(language, picture, card).into_iter().map(|note| note.text).collect();
    if notes.is_empty() { text!(language => "page.on").to_owned() } else { notes.join(", ") }
}

pub(super) fn state_word(language: Language, unit: &Unit) -> &'static str {
    match unit.look {
        Look::Running => "Running",
        Look::Checking => "health: starting",
        Look::Healthy => "healthy",
        Look::Unhealthy => "unhealthy",
        Look::Paused => "Paused",
        Look::Stopping => text!(language => "page.leaving"),
        Look::Gone => text!(language => "page.gone"),
        Look::Pending
        | Look::Preparing
        | Look::Starting
        | Look::Restarting
        | Look::Failed
        | Look::Done => unit.state,
    }
}

pub(super) fn belief_words(language: Language, belief: Belief) -> &'static str {
    match belief {
        Belief::Runs => text!(language => "page.belief.running"),
        Belief::GivenUp => text!(language => "page.belief.given-up"),
    }
}

/// A unit's state with the managers' belief.
pub(super) fn whole_state(language: Language, unit: &Unit) -> String {
    let state = state_word(language, unit);
    unit.belief
        .map_or_else(|| state.to_owned(), |own| [state, belief_words(language, own)].join(", "))
}

/// It is absent where the lab does not know, or a lesson does not tell.
pub(super) fn contents_words(language: Language, contents: &VolumeContents) -> Option<String> {
    Some(match contents {
        VolumeContents::New => say!(language => "page.volume.new"),
        VolumeContents::Written => say!(language => "page.volume.written"),
        VolumeContents::Shared(server) => say!(language => "page.volume.shared", server),
        VolumeContents::Unknown => return None,
    })
}

/// `volume dados, com dados, usado por db`.
pub(super) fn whole_volume(language: Language, volume: &Volume) -> String {
    let mut words = vec![["volume ", volume.short_name()].concat()];
    words.extend(contents_words(language, &volume.contents));
    let names = volume.users.join(", ");
    words.extend((!names.is_empty()).then(|| say!(language => "page.volume.used-by", names)));
    words.join(", ")
}

pub(super) fn shelf_word(language: Language, kind: ShelfKind) -> &'static str {
    if kind == ShelfKind::Images { text!(language => "page.images") } else { kind.as_str() }
}

/// A manager's role in Raft, its term, and what it is doing.
pub(super) fn seat_words(
    language: Language,
    picture: &Picture,
    card: &Card,
    seat: Option<&Seat>,
) -> Vec<Word> {
    let former_leader = picture.election.as_ref().and_then(|election| election.former_leader);
    let role = match seat.map(|seat| seat.role) {
        Some(RaftRole::Leader) if !seat.is_some_and(Seat::has_majority) => {
            text!(language => "page.seat.believes")
        }
        Some(RaftRole::Leader) => text!(language => "page.raft-leader"),
        Some(RaftRole::Candidate) => text!(language => "page.raft-candidate"),
        Some(RaftRole::Follower) => text!(language => "page.raft-follower"),
        None if former_leader == Some(card.machine()) => text!(language => "page.seat.former"),
        None => text!(language => "page.seat.absent"),
    };
    let mut words = vec![Ink::Plain.word(role)];
    if let Some(seat) = seat {
        words.push(Ink::Plain.word(&format!("{} {}", text!(language => "page.term"), seat.term)));
        words.extend(doing(language, picture, seat).map(|doing| Ink::Plain.word(&doing)));
    }
    words
}

fn doing(language: Language, picture: &Picture, seat: &Seat) -> Option<String> {
    let Seat { reached, members, .. } = seat;
    if !seat.has_majority() {
        return Some(say!(language => "page.seat.minority", reached, members));
    }
    if let Some(Timer { passed_s, whole_s }) = seat.timer {
        return Some(say!(language => "page.seat.timer", passed = passed_s, seconds = whole_s));
    }
    let chosen = picture.card(picture.live_vote(seat)?)?;
    if chosen.machine() != seat.machine {
        return Some(say!(language => "page.seat.voted", name = chosen.name));
    }
    let voters = picture.seats.iter().filter(|own| picture.live_vote(own) == seat.vote);
    Some(say!(language => "page.seat.votes", votes = voters.count(), members))
}

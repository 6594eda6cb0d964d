//! The managers in a ring, and the messages of raft that pass between them, slowly.

use crate::widgets::machine_class;
use api::Timestamp;
use lab::{Flight, Machine, MachineView, RaftRole, RaftSays};
use locale::{Tongue, say, text};
use wire::Flights;
use yew::prelude::*;

/// Sizes of the drawing, in its own pixels.
const WIDTH: f64 = 420.0;
const HEIGHT: f64 = 232.0;
const NODE: f64 = 15.0;

/// Where the manager number `k` of `count` stands; the first one on top.
fn place(k: usize, count: usize) -> (f64, f64) {
    let share =
        f64::from(u32::try_from(k).unwrap_or(0)) / f64::from(u32::try_from(count).unwrap_or(1));
    let (sin, cos) = (share * std::f64::consts::TAU).sin_cos();
    (WIDTH / 2.0 + sin * (WIDTH / 2.0 - 60.0), HEIGHT / 2.0 - 8.0 - cos * (HEIGHT / 2.0 - 34.0))
}

/// The ring, with what flies in words beneath it.
pub(super) fn ring(tongue: Tongue, managers: &[(usize, &MachineView)], flights: &Flights) -> Html {
    let at = |machine: Machine| {
        let k = managers.iter().position(|(_, m)| m.machine == machine)?;
        Some(place(k, managers.len()))
    };
    let name = |machine: Machine| {
        managers.iter().find(|(_, m)| m.machine == machine).map_or("", |(_, m)| m.name.as_str())
    };
    // Two managers never have more to say than fits; a large swarm's leader speaks to all at once.
    let list = flights.list.iter().take(9);
    html! {
        <div class="ring-of" data-flights={flights.list.len().to_string()}>
            <svg class="g" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} aria-hidden="true">
                { for flights.list.iter().filter_map(|f| {
                    flight(f, flights.now, at(f.from)?, at(f.to)?).into()
                }) }
                { for managers.iter().enumerate().map(|(k, (hue, m))| {
                    node(*hue, m, place(k, managers.len()))
                }) }
            </svg>
            <div class="said">
                if flights.list.is_empty() { <p>{ text!(tongue => "page.no-flight") }</p> }
                <ul>{ for list.map(|f| html! {
                    <li><span class="mono">{ [name(f.from), " → ", name(f.to)].concat() }</span>
                        { ": " }{ says(tongue, f) }</li>
                }) }</ul>
            </div>
        </div>
    }
}

fn node(hue: usize, machine: &MachineView, (x, y): (f64, f64)) -> Html {
    let hue = u8::try_from(hue % 6).unwrap_or(0) + 1;
    let raft = machine.raft.as_ref();
    let role = match raft.map(|raft| raft.role) {
        _ if !machine.powered || !machine.daemon => "rn off",
        Some(RaftRole::Leader) => "rn leads",
        Some(RaftRole::Candidate) => "rn asks",
        Some(RaftRole::Follower) | None => "rn",
    };
    let term = raft.map(|raft| raft.term.to_string()).unwrap_or_default();
    html! {
        <g class={machine_class(hue)} transform={format!("translate({x:.0} {y:.0})")}>
            <circle class={role} r={NODE.to_string()} />
            <text class="mn t11 sb mid" y="4">{ term }</text>
            <text class="t11 mid" y={(NODE + 14.0).to_string()}>{ &machine.name }</text>
        </g>
    }
}

/// A message as a dot on its way, as far as it is.
fn flight(f: &Flight, now: Timestamp, from: (f64, f64), to: (f64, f64)) -> Html {
    let whole = f.due.since_us(f.sent).max(1);
    let part = now.since_us(f.sent).min(whole);
    // Both are far below 2^52.
    #[allow(clippy::cast_precision_loss, reason = "microseconds of one message")]
    let share = part as f64 / whole as f64;
    let (x, y) = (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share);
    let line = format!("M{:.0} {:.0}L{:.0} {:.0}", from.0, from.1, to.0, to.1);
    let class = match f.says {
        RaftSays::AskVote | RaftSays::Vote(true) | RaftSays::Campaign => "fly vote",
        RaftSays::Vote(false) | RaftSays::Gap => "fly no",
        RaftSays::Heartbeat | RaftSays::Heard => "fly beat",
        RaftSays::Append(_) | RaftSays::Appended | RaftSays::Snapshot => "fly",
    };
    html! {
        <g class={class}><path d={line} />
            <circle cx={format!("{x:.1}")} cy={format!("{y:.1}")} r="6" /></g>
    }
}

/// A message in words.
fn says(tongue: Tongue, flight: &Flight) -> String {
    let term = flight.term.to_string();
    match flight.says {
        RaftSays::Append(0) => text!(tongue => "page.says-commit").to_owned(),
        RaftSays::Append(n) => say!(tongue => "page.says-append", count = n),
        RaftSays::Appended => text!(tongue => "page.says-appended").to_owned(),
        RaftSays::Gap => text!(tongue => "page.says-gap").to_owned(),
        RaftSays::Heartbeat => text!(tongue => "page.says-heartbeat").to_owned(),
        RaftSays::Heard => text!(tongue => "page.says-heard").to_owned(),
        RaftSays::AskVote => say!(tongue => "page.says-ask", term),
        RaftSays::Vote(true) => say!(tongue => "page.says-vote", term),
        RaftSays::Vote(false) => say!(tongue => "page.says-no-vote", term),
        RaftSays::Snapshot => text!(tongue => "page.says-snapshot").to_owned(),
        RaftSays::Campaign => text!(tongue => "page.says-campaign").to_owned(),
    }
}

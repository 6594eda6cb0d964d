//! Raft in the bar: the quorum, and the caption of an election's latest event.

use crate::map::Action;
use crate::map::pane::Props;
use crate::picture::Picture;
use crate::shared::{Mode, Speed};
use crate::widgets::{coloured, icon, send};
use lab::{Flight, RaftSays, SwarmView, View};
use locale::{Tongue, say, text};
use web_common::managers::{manager_groups, managers_up};
use yew::prelude::*;

pub(super) struct RaftLine {
    has_quorum: bool,
    term: u64,
    pub(super) quorum: String,
    pub(super) caption: String,
}

/// The line, where a lesson asks for it or something is happening to the managers.
pub(super) fn of(props: &Props) -> Option<RaftLine> {
    let (tongue, swarm, election) =
        (props.tongue, props.view.swarm.as_ref()?, &props.picture.election);
    let view = main_view(&props.view, &props.picture);
    let up = managers_up(&view);
    let is_asked = props.picture.raft
        || props.is_review
        || props.speed == Speed::Messages
        || props.mode == Mode::Raft;
    if up >= swarm.members && swarm.leader.is_some() && election.is_none() && !is_asked {
        return None;
    }
    Some(RaftLine {
        has_quorum: up >= swarm.quorum,
        term: swarm.term,
        quorum: quorum(tongue, &view, swarm),
        caption: caption(props, swarm, up),
    })
}

/// The view without the machines of other swarms.
fn main_view(view: &View, picture: &Picture) -> View {
    let mut view = view.clone();
    let swarm_of = |machine| picture.card(machine).and_then(|card| card.swarm);
    view.machines.retain(|own| swarm_of(own.machine) == picture.main_swarm);
    view
}

pub(super) fn view(props: &Props) -> Option<Html> {
    let RaftLine { has_quorum, term, quorum, caption } = of(props)?;
    let (class, sign) = if has_quorum { ("c-ok", "ok") } else { ("c-err", "no") };
    Some(html! {
        <div class="foot" data-raft={if has_quorum { "quorum" } else { "lost" }}
            data-term={term.to_string()}>
            <span class="pair">{ coloured(class, sign, 12) }{ quorum }</span>
            <b data-election={props.picture.election.as_ref().map(|_| "")}>{ caption }</b>
            { review_button(props) }
        </div>
    })
}

pub(in crate::map) fn review_button(props: &Props) -> Html {
    html! {
        if props.is_review {
            <button type="button" class="btn s p"
                onclick={send(&props.dispatch, Action::EndReview)}>
                { text!(props.tongue => "page.way.now") }</button>
        } else if props.picture.election.as_ref().is_some_and(|election| election.is_decided) {
            <button type="button" class="btn s" data-review=""
                onclick={send(&props.dispatch, Action::Review)}>
                { icon("play", 10) }{ text!(props.tongue => "page.review-election") }</button>
        }
    }
}

fn caption(props: &Props, swarm: &SwarmView, up: u32) -> String {
    let tongue = props.tongue;
    if let Some(flight) = props.flights.list.first().filter(|_| props.speed == Speed::Messages) {
        let [from, to] = [flight.from, flight.to]
            .map(|own| props.picture.card(own).map_or("", |card| &card.name));
        return format!("{from} → {to}: {}", says(tongue, flight));
    }
    if let Some(election) = &props.picture.election {
        return election.caption.clone();
    }
    match swarm.leader {
        _ if up < swarm.quorum => text!(tongue => "page.raft-lost").to_owned(),
        None => text!(tongue => "page.raft-electing").to_owned(),
        Some(_) if up == swarm.members => String::new(),
        Some(_) => say!(tongue => "page.raft-ok", count = up - swarm.quorum),
    }
}

/// How many managers are up and how many are needed; in a split network, the managers of each side.
fn quorum(tongue: Tongue, view: &View, swarm: &SwarmView) -> String {
    let [up, all, needed] = [managers_up(view), swarm.members, swarm.quorum].map(|n| n.to_string());
    let groups = manager_groups(view);
    if groups.len() < 2 {
        return say!(tongue => "page.quorum-of", up, all, needed);
    }
    let side = |group: &Vec<lab::Machine>| {
        let members = view.machines.iter().filter(|machine| group.contains(&machine.machine));
        members.map(|machine| machine.name.as_str()).collect::<Vec<_>>().join(", ")
    };
    let sides = groups.iter().map(side).collect::<Vec<_>>().join(" | ");
    say!(tongue => "page.quorum-split", sides, up, all, needed)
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

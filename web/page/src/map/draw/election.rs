//! Raft between the managers' cards: the votes and the leader's star.

use crate::map::layout::{Area, Kind, Layout, Point};
use crate::map::shapes::{path, starred};
use lab::{Machine, RaftRole};
use web_common::managers::Seat;
use yew::prelude::*;

/// The way of a message from one card's upper edge to another's.
struct Arc {
    from: Point,
    control: Point,
    to: Point,
}

impl Arc {
    fn between(layout: &Layout<'_>, from: Machine, to: Machine) -> Option<Self> {
        let [home, goal] = [layout.scene.picture.card(from)?, layout.scene.picture.card(to)?]
            .map(|card| layout.card(card).area);
        // The ports begin at a card's left corner, so its right one is free.
        let [from, to] = [home, goal].map(|card| Point { x: card.right() - 12, y: card.y });
        let control = match home.x == goal.x {
            true => Point { x: from.x + 30, y: from.y.midpoint(to.y) },
            false => Point { x: from.x.midpoint(to.x), y: from.y.min(to.y).saturating_sub(46) },
        };
        Some(Self { from, control, to })
    }

    fn path(&self) -> String {
        let Self { from, control, to } = self;
        format!("M{} {}Q{} {} {} {}", from.x, from.y, control.x, control.y, to.x, to.y)
    }
}

/// What passes between the cards, and the star.
pub(super) fn ballots(layout: &Layout<'_>) -> Html {
    let seats = &layout.scene.picture.seats;
    let mut arrows = Vec::new();
    for seat in seats {
        let asks = |own: &&Seat| {
            own.role == RaftRole::Candidate && own.term > seat.term && own.has_majority()
        };
        if let Some(chosen) =
            layout.scene.picture.live_vote(seat).filter(|own| *own != seat.machine)
        {
            let arc = Arc::between(layout, seat.machine, chosen);
            arrows.extend(arc.map(|arc| arrow("ballot", &arc)));
        } else if let Some(candidate) = seats.iter().find(asks).filter(|_| seat.has_majority()) {
            let arc = Arc::between(layout, candidate.machine, seat.machine);
            arrows.extend(arc.map(|arc| arrow("ballot asked", &arc)));
        }
    }
    html! {
        <g class="raft-layer" aria-hidden="true">
            <g>{ for arrows }</g>
            { star(layout) }
        </g>
    }
}

fn arrow(class: &'static str, arc: &Arc) -> Html {
    // Only a new element starts the dot's animation.
    html! {
        <g {class} key={[class, &arc.path()].concat()}>
            { path("arrow", arc.path()) }
            <path class="dot" pathLength="100" d={arc.path()} />
        </g>
    }
}

/// One element for all cards, so that it glides. While nobody leads, it is hollow and stays behind.
fn star(layout: &Layout<'_>) -> Option<Html> {
    let picture = layout.scene.picture;
    let leaders =
        picture.seats.iter().filter(|seat| seat.role == RaftRole::Leader && seat.has_majority());
    let leader = leaders.max_by_key(|seat| seat.term).map(|seat| seat.machine);
    let card = picture.card(leader.or_else(|| picture.election.as_ref()?.former_leader)?)?;
    let seat = layout.card(card).tiles.iter().find(|tile| matches!(tile.kind, Kind::Seat(_)))?;
    let Area { x, y, .. } = seat.area;
    Some(html! {
        <g class={if leader.is_some() { "office" } else { "office vacant" }}
            data-office={card.name.clone()}
            transform={format!("translate({x} {y}) scale(1.2)")}>{ starred(3, 1) }</g>
    })
}

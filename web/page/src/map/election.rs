//! Raft on the managers' own cards: each one's role and timer, the votes, and the leader's star.

use super::layout::{Area, Layout, width_of};
use super::pane::Props;
use super::route::Point;
use super::shapes::{circle, group, path, rect, text};
use super::svg::starred;
use crate::picture::{Card, Standing};
use lab::{Flight, Machine, RaftRole, RaftSays};
use locale::{Tongue, say, text};
use wire::managers::{Seat, Timer};
use yew::prelude::*;

/// The way of a message from one card's upper edge to another's.
struct Arc {
    from: Point,
    control: Point,
    to: Point,
}

impl Arc {
    fn between(layout: &Layout<'_>, from: Machine, to: Machine) -> Option<Self> {
        let [home, goal] =
            [layout.picture.card(from)?, layout.picture.card(to)?].map(|card| layout.area(card));
        // Each end is at the corner that faces the other card, clear of the ports.
        let corner = |own: Area, other: Area| Point {
            x: if other.x > own.x { own.right() - own.w / 4 } else { own.x + own.w / 4 },
            y: own.y,
        };
        let (from, to) = (corner(home, goal), corner(goal, home));
        let control = match home.x == goal.x {
            true => Point { x: 0, y: from.y.midpoint(to.y) },
            false => Point { x: from.x.midpoint(to.x), y: from.y.min(to.y).saturating_sub(46) },
        };
        Some(Self { from, control, to })
    }

    fn path(&self) -> String {
        let Self { from, control, to } = self;
        format!("M{} {}Q{} {} {} {}", from.x, from.y, control.x, control.y, to.x, to.y)
    }

    fn at(&self, percent: u32) -> Point {
        let (Self { from, control, to }, rest) = (self, 100 - percent);
        let mix = |a: u32, b: u32, c: u32| {
            (rest * rest * a + 2 * rest * percent * b + percent * percent * c) / 10_000
        };
        Point { x: mix(from.x, control.x, to.x), y: mix(from.y, control.y, to.y) }
    }
}

/// A manager's row on its card. The timer fills it.
pub(super) fn seat(tongue: Tongue, layout: &Layout<'_>, card: &Card) -> Option<Html> {
    let (picture, area) = (layout.picture, layout.seat(card)?);
    let Some(seat) = picture.seats.iter().find(|seat| seat.machine == card.machine()) else {
        let has_led =
            picture.election.as_ref().is_some_and(|own| own.former_leader == Some(card.machine()));
        let words = match card.standing {
            _ if has_led => text!(tongue => "page.seat.former"),
            Standing::Manager | Standing::Leader => text!(tongue => "page.seat.absent"),
            Standing::None | Standing::Locked | Standing::Worker => return None,
        };
        let words = text("t11 i2", area.x + 22, area.y + 13, words);
        return Some(group("seat absent", vec![rect("", area, 5), words]));
    };
    let (class, role) = match seat.role {
        RaftRole::Leader => ("seat leader", text!(tongue => "page.raft-leader")),
        RaftRole::Candidate => ("seat candidate", text!(tongue => "page.raft-candidate")),
        RaftRole::Follower => ("seat", text!(tongue => "page.raft-follower")),
    };
    let mut parts = vec![rect("", area, 5)];
    if let Some(Timer { passed_s, whole_s }) = seat.timer {
        parts.push(rect("timer", Area { w: area.w * passed_s / whole_s, ..area }, 5));
    }
    parts.push(text("t11 sb", area.x + 22, area.y + 13, role));
    if !layout.compact {
        let term = format!("{} {}", text!(tongue => "page.term"), seat.term);
        parts.extend((area.w > 125).then(|| text("t10 e", area.right() - 4, area.y + 13, &term)));
        parts.push(text("t10 mid", area.middle(), area.y + 26, &doing(tongue, layout, seat)));
    }
    Some(group(if seat.has_majority() { class } else { "seat minority" }, parts))
}

/// The second line of a manager's row.
fn doing(tongue: Tongue, layout: &Layout<'_>, seat: &Seat) -> String {
    let Seat { reached, members, .. } = seat;
    if !seat.has_majority() {
        return say!(tongue => "page.seat.minority", reached, members);
    }
    if let Some(Timer { passed_s, whole_s }) = seat.timer {
        return say!(tongue => "page.seat.timer", passed = passed_s, seconds = whole_s);
    }
    let chosen = live_vote(layout, seat).and_then(|machine| layout.picture.card(machine));
    let Some(chosen) = chosen else { return String::new() };
    if chosen.machine() != seat.machine {
        return say!(tongue => "page.seat.voted", name = chosen.name);
    }
    let voters = layout.picture.seats.iter().filter(|own| live_vote(layout, own) == seat.vote);
    say!(tongue => "page.seat.votes", votes = voters.count(), members)
}

/// A manager's vote, if it belongs to the election that is shown.
fn live_vote(layout: &Layout<'_>, voter: &Seat) -> Option<Machine> {
    let election = layout.picture.election.as_ref()?;
    let chosen = layout.picture.seats.iter().find(|seat| Some(seat.machine) == voter.vote)?;
    let is_running = match chosen.role {
        RaftRole::Candidate => true,
        RaftRole::Leader => election.is_decided && chosen.has_majority(),
        RaftRole::Follower => false,
    };
    (is_running && chosen.term == voter.term).then_some(chosen.machine)
}

/// What passes between the cards, and the star.
pub(super) fn ballots(props: &Props, layout: &Layout<'_>) -> Html {
    let seats = &layout.picture.seats;
    let mut arrows = Vec::new();
    for seat in seats.iter().filter(|_| props.flights.list.is_empty()) {
        let asks = |own: &&Seat| {
            own.role == RaftRole::Candidate && own.term > seat.term && own.has_majority()
        };
        if let Some(chosen) = live_vote(layout, seat).filter(|own| *own != seat.machine) {
            let arc = Arc::between(layout, seat.machine, chosen);
            arrows.extend(arc.map(|arc| arrow("ballot", &arc, text!(props.tongue => "page.vote"))));
        } else if let Some(candidate) = seats.iter().find(asks).filter(|_| seat.has_majority()) {
            let arc = Arc::between(layout, candidate.machine, seat.machine);
            arrows.extend(
                arc.map(|arc| arrow("ballot asked", &arc, text!(props.tongue => "page.seat.asks"))),
            );
        }
    }
    html! {
        <g class="raft-layer" aria-hidden="true">
            <g>{ for arrows }</g>
            <g>{ for props.flights.list.iter().filter_map(|own| flight(props, layout, own)) }</g>
            { star(layout) }
        </g>
    }
}

fn arrow(class: &'static str, arc: &Arc, words: &str) -> Html {
    // Only a new element starts the dot's animation.
    html! {
        <g {class} key={[class, &arc.path()].concat()}>
            { path("arrow", arc.path()) }
            <path class="dot" pathLength="100" d={arc.path()} />
            { slip(arc.at(50), words) }
        </g>
    }
}

/// A word on a slip of paper.
fn slip(Point { x, y }: Point, words: &str) -> Html {
    let w = width_of(words) + 14;
    let area = Area { x: x.saturating_sub(w / 2), y: y.saturating_sub(8), w, h: 16 };
    group("slip", vec![rect("", area, 3), text("t11 sb mid", area.middle(), area.y + 12, words)])
}

/// A message in slow motion, as far as it has come.
fn flight(props: &Props, layout: &Layout<'_>, flight: &Flight) -> Option<Html> {
    let (tongue, arc) = (props.tongue, Arc::between(layout, flight.from, flight.to)?);
    let percent =
        props.flights.now.since_us(flight.sent) * 100 / flight.due.since_us(flight.sent).max(1);
    let at = arc.at(u32::try_from(percent.min(100)).ok()?);
    let message = match flight.says {
        RaftSays::AskVote => slip(at, text!(tongue => "page.seat.asks")),
        RaftSays::Vote(true) => slip(at, text!(tongue => "page.vote")),
        RaftSays::Vote(false) => slip(at, text!(tongue => "page.seat.denies")),
        RaftSays::Heartbeat | RaftSays::Heard => circle("beat", at.x, at.y, 4),
        RaftSays::Append(_)
        | RaftSays::Appended
        | RaftSays::Gap
        | RaftSays::Snapshot
        | RaftSays::Campaign => circle("", at.x, at.y, 6),
    };
    Some(group("fly", vec![path("", arc.path()), message]))
}

/// One element for all cards, so that it glides. While nobody leads, it is hollow and stays behind.
fn star(layout: &Layout<'_>) -> Option<Html> {
    let picture = layout.picture;
    let leaders = picture.seats.iter().filter(|seat| seat.role == RaftRole::Leader);
    let leader = leaders.max_by_key(|seat| seat.term).map(|seat| seat.machine);
    let card = picture.card(leader.or_else(|| picture.election.as_ref()?.former_leader)?)?;
    let Area { x, y, .. } = layout.seat(card)?;
    Some(html! {
        <g class={if leader.is_some() { "office" } else { "office vacant" }}
            data-office={card.name.clone()}
            style={format!("transform:translate({x}px,{y}px) scale(1.2)")}>{ starred(3, 1) }</g>
    })
}

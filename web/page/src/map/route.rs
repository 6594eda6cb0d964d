//! Where a request's stations are on the map, and the lines between them. Nothing is drawn here.
//!
//! A request comes down to a port, goes in along a card's left side, and leaves by the wire of
//! its network on the right side.
//!
//! **Invariant:** a line crosses no text, and one that stays on a machine stays in its card.

use super::layout::{Area, Layout, NAME, names, to_u32, width_of};
use crate::picture::Card;
use lab::tracing::Party;
use lesson::story::{Fate, Spot, Step};

/// The height at which a line passes between the client and the ports.
const RAIL: u32 = 27;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Point {
    pub(super) x: u32,
    pub(super) y: u32,
}

/// A line of level and upright pieces.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Line {
    pub(super) points: Vec<Point>,
}

/// The line of one step.
#[derive(Clone, Debug, Default)]
pub(super) struct Route {
    pub(super) travelled: Line,
    /// The rest of the way, for a request that was lost.
    pub(super) missed: Line,
}

impl Line {
    pub(super) fn at(x: u32, y: u32) -> Self {
        Self { points: vec![Point { x, y }] }
    }

    pub(super) fn end(&self) -> Point {
        self.points.last().copied().unwrap_or(Point { x: 0, y: 0 })
    }

    pub(super) fn across(mut self, x: u32) -> Self {
        self.points.push(Point { x, ..self.end() });
        self
    }

    pub(super) fn upright(mut self, y: u32) -> Self {
        self.points.push(Point { y, ..self.end() });
        self
    }

    pub(super) fn reversed(mut self) -> Self {
        self.points.reverse();
        self
    }

    pub(super) fn then(mut self, next: &Self) -> Self {
        self.points.extend(&next.points);
        self
    }

    /// The line as the data of an SVG path.
    pub(super) fn path(&self) -> String {
        let mut path = String::new();
        for Point { x, y } in &self.points {
            path += &format!("{}{x} {y}", if path.is_empty() { 'M' } else { 'L' });
        }
        path
    }
}

impl Route {
    fn whole(travelled: Line) -> Self {
        Self { travelled, missed: Line::default() }
    }
}

impl Layout<'_> {
    /// The client's sign: above its machine if that is in the first row, or else in the corner.
    pub(super) fn client(&self) -> Area {
        let words = self.story.map_or(52, |own| width_of(&own.client) + width_of(&own.result) + 24);
        let w = (words + 44).min(self.width - 8);
        let x = self.client_card().map_or(4, |card| card.x.min(self.width - w - 4));
        Area { x, y: 2, w, h: 21 }
    }

    /// The card above which the client stands.
    pub(super) fn client_card(&self) -> Option<Area> {
        let card = self.area(self.picture.card(self.story?.client_at?)?);
        (card.y == self.cards.first()?.y).then_some(card)
    }

    pub(super) fn party(&self, party: &Party) -> Option<Area> {
        let card = self.picture.card(party.machine)?;
        self.places(card, self.area(card)).get(card.position(party)?).copied()
    }

    fn card_of(&self, spot: &Spot) -> Option<&Card> {
        self.picture.card(spot.machine()?)
    }

    /// The place of a spot.
    pub(super) fn spot(&self, spot: &Spot) -> Option<Area> {
        let Some(card) = self.card_of(spot) else {
            let client = self.client();
            let x = if client.right() + 110 < self.width { self.width - 94 } else { 4 };
            return Some(if *spot == Spot::Client { client } else { Area { x, w: 90, ..client } });
        };
        let area = self.area(card);
        match spot {
            Spot::Client | Spot::Internet => None,
            Spot::Port { port, .. } => {
                self.tabs(card).into_iter().find(|(own, _)| own == port).map(|(_, tab)| tab)
            }
            Spot::Balancer { .. } => self.balancer(card),
            Spot::Container { party, .. } => self.party(party),
            Spot::Name { .. } => {
                let above = to_u32(names(self.story, card).iter().position(|own| *own == spot)?);
                let w = self.row(area, 0).right() + 6 - area.x;
                Some(Area { x: area.x, y: area.bottom() - 5 + above * NAME, w, h: NAME - 1 })
            }
        }
    }

    /// A card's wire from a height beside its rows to a lane. From a card of an upper row it
    /// passes between the cards below.
    pub(super) fn wire(&self, card: &Card, lane: usize, y: u32) -> Line {
        let area = self.area(card);
        let mut line = Line::at(self.wire_x(card, lane), y);
        if self.cards.last().is_some_and(|last| last.y > area.y) {
            let apart = to_u32(lane) % 3 * 2;
            line = line.upright(area.bottom() + 8 - apart).across(area.right() + 2 + apart);
        }
        line.upright(self.lanes.get(lane).map_or(y, |lane| lane.bottom() - 4))
    }

    pub(super) fn route(&self, step: &Step) -> Option<Route> {
        let start = step.from.as_ref()?;
        let (from, to) = (self.spot(start)?, self.spot(&step.to)?);
        let (Some(home), Some(goal), false) =
            (self.card_of(start), self.card_of(&step.to), matches!(step.to, Spot::Port { .. }))
        else {
            return self.outer_route(step, 0);
        };
        let card = self.area(home);
        let inward = match (start, &step.to) {
            (Spot::Port { .. }, _) => Line::at(from.middle(), from.bottom())
                .upright(card.y + 10)
                .across(card.x + 4)
                .upright(to.y + 9),
            (_, Spot::Balancer { .. }) => {
                Line::at(from.x, from.bottom() - 7).across(card.x + 8).upright(to.bottom() - 6)
            }
            _ => return Some(self.network_route(step, (home, from), (goal, to))),
        };
        Some(Route::whole(inward.across(to.x)))
    }

    /// The route of a step that passes above the cards. The answer's runs `apart` from it.
    pub(super) fn outer_route(&self, step: &Step, apart: u32) -> Option<Route> {
        let start = step.from.as_ref()?;
        let (from, to) = (self.spot(start)?, self.spot(&step.to)?);
        let beside = |card: &Card| self.area(card).x - self.gap / 2 + apart / 2;
        let is_port = matches!(step.to, Spot::Port { .. });
        let is_below = |card: &&Card| {
            !is_port || self.cards.first().is_some_and(|first| first.y < self.area(card).y)
        };
        let below = self.card_of(&step.to).filter(is_below);
        let x = below.map_or(to.middle() + apart, beside);
        let line = match self.card_of(start) {
            Some(home) => Line::at(from.x, from.bottom() - 7).across(beside(home)).upright(RAIL),
            None if step.to == Spot::Internet => {
                Line::at(from.middle(), from.bottom()).upright(RAIL + 3)
            }
            None if x > from.right() => Line::at(from.right(), from.y + 15 - apart),
            None if x < from.x => Line::at(from.x, from.y + 6 + apart),
            None => Line::at(x, from.bottom()),
        };
        let line = if line.end().x == x { line } else { line.across(x) };
        let line = match (below, is_port) {
            (None, true) => line.upright(to.y),
            (None, false) => line.upright(to.bottom()),
            (Some(_), true) => {
                line.upright(to.y - 7 - apart / 2).across(to.middle() + apart).upright(to.y)
            }
            (Some(_), false) => line.upright(to.y + 9 - apart / 2).across(to.x),
        };
        let is_lost_at_home =
            matches!(step.fate, Fate::Lost(edge) if Some(edge) != step.to.machine());
        if is_lost_at_home {
            let travelled = Line { points: line.points.iter().take(1).copied().collect() };
            return Some(Route { travelled, missed: line });
        }
        Some(Route::whole(line))
    }

    /// The route of a step over an overlay or a bridge.
    fn network_route(
        &self,
        step: &Step,
        (home, from): (&Card, Area),
        (goal, to): (&Card, Area),
    ) -> Route {
        let name = step.network.as_deref().unwrap_or_default();
        let lane = self.picture.lanes.iter().position(|lane| lane.is(name, home.machine()));
        // A container's calls leave below the place where its own request has come in.
        let is_call = step.from.as_ref().and_then(Spot::party).is_some();
        let out = Line::at(from.right(), from.waist() + if is_call { 8 } else { 0 });
        let Some(lane) = lane.filter(|_| home.number != goal.number) else {
            let x = lane.map_or(self.area(home).right() - 3, |lane| self.wire_x(home, lane));
            return Route::whole(out.across(x).upright(to.waist()).across(to.right()));
        };
        let down = self.wire(home, lane, out.end().y);
        let up = self.wire(goal, lane, to.waist());
        let (near, far) = (down.end(), up.end());
        let (down, up) = (out.then(&down), up.reversed().across(to.right()));
        match step.fate {
            Fate::Lost(edge) if edge == home.machine() => {
                Route { travelled: down, missed: Line::at(near.x, near.y).then(&up) }
            }
            Fate::Lost(_) => Route { travelled: down.across(far.x), missed: up },
            Fate::Arrives | Fate::Dies | Fate::Returns | Fate::Ends => Route::whole(down.then(&up)),
        }
    }
}

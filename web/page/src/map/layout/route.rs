//! The lines between a request's stations, and the places of their numbers.
//!
//! A request comes down to a port, goes in along a card's left side, and leaves on the right side
//! for the pipe of its network.
//!
//! **Invariant:** a line crosses no text, and one that stays on a machine stays in its card.

use super::card::{FLOOR, PORCH};
use super::grid::MARGIN;
use super::head::TAB_RISE;
use super::{Area, Kind, Layout, Line, PlacedCard, Point, Tile, to_u32};
use crate::picture::Unit;
use lab::request_trace::Party;
use lesson::story::{Fate, Spot, Step, Story};

/// The height at which a line passes between the client and the ports.
const RAIL: u32 = 23;

/// The line of one step.
#[derive(Clone, Debug, Default)]
pub(crate) struct Route {
    pub(crate) travelled: Line,
    /// The rest of the way, for a request that was lost.
    pub(crate) missed: Line,
}

/// A tile or a socket, on its card.
#[derive(Clone, Copy)]
pub(crate) struct Anchor<'l> {
    card: &'l PlacedCard<'l>,
    pub(crate) area: Area,
}

impl Anchor<'_> {
    /// From its left side into the gutter.
    fn left_door(self) -> Line {
        let is_socket = self.area == self.card.socket();
        let x = if is_socket { self.card.area.x + 4 } else { self.area.x - self.card.clearance() };
        Line::at(self.area.x, self.area.waist()).across(x)
    }

    fn right_door(self) -> Line {
        let right = self.area.right();
        Line::at(right, self.area.waist()).across(right + self.card.clearance())
    }

    /// A call leaves below and beside the line by which a request has come in.
    fn exit(self) -> Line {
        let y = self.area.waist() + if self.area == self.card.socket() { 0 } else { 5 };
        Line::at(self.area.right(), y).across(self.area.right() + self.card.clearance() + 3)
    }
}

impl PlacedCard<'_> {
    /// An open port without a tab is among the counted ones, and a closed one at the card's corner.
    fn place_without_tab(&self, port: u16) -> Area {
        let count = self.tiles.iter().find(|tile| matches!(tile.kind, Kind::MorePorts));
        let corner = Area { x: self.area.x, y: self.area.y - TAB_RISE, w: 8, h: TAB_RISE };
        count.filter(|_| self.card.port(port).is_some()).map_or(corner, |tile| tile.area)
    }

    /// Joins a line to a door, along the wire of a network or at the first height that is free.
    fn join(&self, start: Line, door: Line, network: Option<&str>) -> Line {
        let (from, to) = (start.end(), door.end());
        let is_wire = |tile: &&Tile<'_>| {
            let is_between = from.x.min(to.x) < tile.area.x && tile.area.x < from.x.max(to.x);
            is_between && matches!(tile.kind, Kind::Network(lane) if Some(&*lane.name) == network)
        };
        let wire = self.tiles.iter().find(is_wire).map(|tile| tile.area.bottom());
        let way = |y: u32| Line::at(from.x, from.y).upright(y).across(to.x).upright(to.y);
        let is_free = |way: &Line| !self.tiles.iter().any(|tile| way.crosses(tile.area));
        let free = wire.into_iter().chain([to.y, from.y]).map(way).find(is_free);
        let way = free.unwrap_or_else(|| way(self.area.bottom() - FLOOR / 2));
        start.then(&way).then(&door.reversed())
    }
}

impl Layout<'_> {
    /// The tile of the first unit that passes a test.
    pub(crate) fn find(
        &self,
        is_it: &dyn Fn(&PlacedCard<'_>, &Unit) -> bool,
    ) -> Option<Anchor<'_>> {
        self.cards.iter().find_map(|card| {
            let holds = |tile: &&Tile<'_>| tile.units().iter().any(|unit| is_it(card, unit));
            Some(Anchor { card, area: card.tiles.iter().find(holds)?.area })
        })
    }

    pub(crate) fn party(&self, party: &Party) -> Option<Anchor<'_>> {
        self.find(&|own, unit| own.card.machine() == party.machine && unit.is(party))
    }

    /// A balancer or a look-up without a tile is at the socket.
    fn place(&self, spot: &Spot) -> Option<Anchor<'_>> {
        if let Some(party) = spot.party() {
            return self.party(party);
        }
        let card = self.card(self.scene.picture.card(spot.machine()?)?);
        let is_foreign = self.scene.steps().iter().all(|step| step.to != *spot);
        let is_it = |tile: &&Tile<'_>| match (&tile.kind, spot) {
            (Kind::Port(own), Spot::Port { port, .. }) => own.takes(*port),
            (Kind::ClosedPort(own), Spot::Port { port, .. }) => own == port,
            // Another request of a loop has met other turns at the same balancer.
            (Kind::Balancer, Spot::Balancer { .. }) if is_foreign => true,
            _ => tile.steps.iter().any(|k| self.scene.steps()[*k].to == *spot),
        };
        let area = match (card.tiles.iter().find(is_it), spot) {
            (Some(tile), _) => tile.area,
            (None, Spot::Port { port, .. }) => card.place_without_tab(*port),
            (None, _) => card.socket(),
        };
        Some(Anchor { card, area })
    }

    fn outside(&self, spot: &Spot) -> Option<Area> {
        let is_it = |tile: &&Tile<'_>| {
            matches!(
                (&tile.kind, spot),
                (Kind::Client, Spot::Client) | (Kind::Internet, Spot::Internet)
            )
        };
        Some(self.tiles.iter().find(is_it)?.area)
    }

    pub(crate) fn spot(&self, spot: &Spot) -> Option<Area> {
        self.place(spot).map(|place| place.area).or_else(|| self.outside(spot))
    }

    pub(crate) fn route(&self, story: &Story, step: &Step) -> Option<Route> {
        let line = self.inner_line(step).or_else(|| self.outer_line(step, 0))?;
        let (Fate::Lost(edge), Some(goal)) = (step.fate, self.place(&step.to)) else {
            return Some(Route { travelled: line, missed: Line::default() });
        };
        let edge = self.card(self.scene.picture.card(edge)?);
        let is_in_corridor = |at: Point| at.y > edge.area.bottom();
        let (travelled, missed) = if story.ends_at_split() {
            line.parted(&|at| self.cards[self.grid.card_near(at)].card.part != goal.card.card.part)
        } else if self.inner_line(step).is_some() {
            // It ends on the pipe below the machine that stops it.
            let mut corners = line.points.iter().copied().filter(|at| is_in_corridor(*at));
            let corner =
                if edge.area == goal.card.area { corners.next_back() } else { corners.next() };
            line.parted(&|at| Some(at) == corner)
        } else if edge.area == goal.card.area {
            (line, Line::default())
        } else {
            line.parted(&|_| false)
        };
        Some(Route { travelled, missed })
    }

    /// The line of a step that stays in the cards and their pipes.
    fn inner_line(&self, step: &Step) -> Option<Line> {
        let start = step.from.as_ref()?;
        let (from, to) = (self.place(start)?, self.place(&step.to)?);
        let (card, network) = (from.card, step.network.as_deref());
        match (start, &step.to) {
            (_, Spot::Port { .. }) => None,
            (Spot::Port { .. }, _) => {
                let porch = Line::at(from.area.middle(), from.area.bottom());
                let porch = porch.upright(card.area.y + PORCH).across(card.area.x + 4);
                Some(card.join(porch, to.left_door(), None))
            }
            (_, Spot::Balancer { .. }) => Some(card.join(from.left_door(), to.left_door(), None)),
            _ => Some(self.line_between(from, to, network)),
        }
    }

    /// The line from one tile to another, over a network.
    pub(crate) fn line_between(
        &self,
        from: Anchor<'_>,
        to: Anchor<'_>,
        network: Option<&str>,
    ) -> Line {
        let (home, goal) = (from.card, to.card);
        if home.area == goal.area {
            let door = if to.area.x > from.area.right() { to.left_door() } else { to.right_door() };
            return home.join(from.exit(), door, network);
        }
        let pipe = self.pipes.iter().find(|pipe| {
            Some(&*pipe.lane.name) == network
                && pipe.cards.iter().any(|own| own.number == home.card.number)
        });
        let offset = pipe.map_or(3, |pipe| pipe.offset);
        let mut down = from.exit().upright(home.area.bottom() + offset);
        let up = to.right_door().upright(goal.area.bottom() + offset);
        if home.area.y != goal.area.y {
            down = down.across(self.trunk(offset)).upright(up.end().y);
        }
        down.then(&up.reversed())
    }

    /// The line of a step that passes above the cards. The answer's runs `apart` from it.
    pub(crate) fn outer_line(&self, step: &Step, apart: u32) -> Option<Line> {
        let (start, down) = (step.from.as_ref()?, self.to_rail(&step.to, apart)?.reversed());
        let x = down.points.first()?.x;
        let is_row_free = self.outside(&Spot::Internet).is_none();
        let up = match self.outside(start).filter(|_| is_row_free) {
            Some(client) if x > client.right() => Line::at(client.right(), client.y + 14 - apart),
            Some(client) if x < client.x => Line::at(client.x, client.y + 6 + apart),
            Some(client) => Line::at(x, client.bottom()),
            None => self.to_rail(start, 0)?,
        };
        Some(up.across(x).then(&down))
    }

    /// The way from a spot up to the rail. From a lower row it passes beside the cards.
    fn to_rail(&self, spot: &Spot, apart: u32) -> Option<Line> {
        let Some(place @ Anchor { card, area }) = self.place(spot) else {
            let area = self.outside(spot)?;
            return Some(Line::at(area.middle() + apart, area.bottom()).upright(RAIL));
        };
        let beside = card.area.x - MARGIN / 2 - 1 + apart / 3;
        if !matches!(spot, Spot::Port { .. }) {
            let outside = Line::at(beside, area.waist());
            return Some(card.join(place.left_door(), outside, None).upright(RAIL));
        }
        let mut line = Line::at(area.middle() + apart, area.y);
        if card.area.y > self.grid.cards[0].y {
            line = line.upright(card.area.y - TAB_RISE - 5 - apart / 3).across(beside);
        }
        Some(line.upright(RAIL))
    }

    /// The centre of a step's number or cross. A tile may lack the room for it.
    pub(crate) fn number_at(&self, step: usize, route: &Route) -> Option<Point> {
        let centre = |area: Area| Point { x: area.middle(), y: area.waist() };
        if !route.missed.points.is_empty() {
            return Some(route.travelled.end());
        }
        let Some(tile) = self.all_tiles().find(|tile| tile.steps.contains(&step)) else {
            let area = self.spot(&self.scene.steps()[step].to)?;
            let sharing = self.scene.steps_to(&|spot| self.spot(spot) == Some(area));
            let is_shown = self.scene.shown_step(&sharing).is_none_or(|shown| shown == step);
            return is_shown.then(|| centre(area));
        };
        let place_of = |step| to_u32(tile.steps.iter().take_while(|own| **own != step).count());
        let first = (place_of(self.scene.shown_step(&tile.steps)?) + 1).saturating_sub(tile.signs);
        let place = place_of(step).checked_sub(first).filter(|place| *place < tile.signs)?;
        Some(centre(tile.sign(place)))
    }
}

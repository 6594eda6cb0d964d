//! The networks between the cards, and the walls of a split.
//!
//! **Invariant:** a pipe joins only machines of one swarm on one side of a split.

use super::grid::{CORRIDOR, MARGIN};
use super::{Area, Kind, Layout, Line, Scene, to_u32};
use crate::map::choice::Choice;
use crate::picture::{Card, Lane};

/// So many pipes have room side by side. Further ones share their tracks.
const TRACKS: u32 = 3;

#[derive(Clone, Debug)]
pub(crate) struct Pipe<'a> {
    pub(crate) lane: &'a Lane,
    pub(crate) cards: Vec<&'a Card>,
    /// Its distance from the cards.
    pub(super) offset: u32,
}

impl<'a> Scene<'a> {
    /// The networks that the request crosses or the choice is about, or else each `ingress`.
    pub(super) fn piped_lanes(&self) -> Vec<&'a Lane> {
        let lanes = self.picture.lanes.iter().filter(|_| self.picture.cards.len() > 1);
        let is_chosen =
            |lane| self.choice.is_some_and(|own: &Choice| own.is_on(self.picture, lane));
        let mut piped: Vec<&Lane> =
            lanes.clone().filter(|lane| self.crosses(lane) || is_chosen(lane)).collect();
        // The mesh stays in sight also while customers go past it.
        if piped.is_empty() || self.story.is_none() && !self.customers.is_empty() {
            piped = lanes.filter(|lane| lane.is_ingress || piped.contains(lane)).collect();
        }
        piped
    }

    /// Whether the request goes from one machine to another over a lane, or a customer uses it.
    pub(crate) fn crosses(&self, lane: &Lane) -> bool {
        self.travelled().any(|step| {
            let home = step.from.as_ref().and_then(|from| self.picture.card(from.machine()?));
            let (Some(home), Some(name)) = (home, &step.network) else { return false };
            let leaves = step.to.machine() != Some(home.machine());
            lane.is(name, home) && (leaves || self.story.is_none())
        })
    }

    pub(super) fn pipes(&self, lanes: &[&'a Lane]) -> Vec<Pipe<'a>> {
        let mut pipes: Vec<Pipe<'a>> = Vec::new();
        for lane in lanes {
            for card in self.picture.cards.iter().filter(|card| lane.reaches(card)) {
                let joins =
                    |pipe: &&mut Pipe<'_>| pipe.lane == *lane && pipe.cards[0].part == card.part;
                match pipes.iter_mut().find(joins) {
                    Some(pipe) => pipe.cards.push(card),
                    None => pipes.push(Pipe { lane, cards: vec![card], offset: 0 }),
                }
            }
        }
        let first = 14 - 3 * to_u32(pipes.len()).min(TRACKS);
        for (k, pipe) in (0..).zip(&mut pipes) {
            pipe.offset = first + k % TRACKS * 5;
        }
        pipes
    }
}

impl Layout<'_> {
    /// Where a pipe passes from row to row.
    pub(super) fn trunk(&self, offset: u32) -> u32 {
        self.grid.cards[self.grid.columns - 1].right() + offset
    }

    /// A pipe along the rows of its machines. If nothing parts the lab, it also leads to its name.
    pub(crate) fn pipe_lines(&self, pipe: &Pipe<'_>) -> Vec<Line> {
        let picture = self.scene.picture;
        let mut spans: Vec<Area> = pipe.cards.iter().map(|card| self.card(card).area).collect();
        let mut lines = Vec::new();
        let is_parted = picture.has_several_swarms || pipe.cards[0].part > 0;
        for tile in self.tiles.iter().filter(|tile| tile.area.y == self.grid.tray.y && !is_parted) {
            if matches!(tile.kind, Kind::Network(lane) if lane == pipe.lane) {
                let above = Area { x: tile.area.x + 16, y: tile.area.y - CORRIDOR, w: 8, h: 0 };
                lines.push(Line::at(above.middle(), tile.area.y).upright(above.y + pipe.offset));
                spans.push(above);
            }
        }
        let (top, bottom) = (spans[0].bottom(), spans[spans.len() - 1].bottom());
        let mut end = spans.iter().map(|span| span.right() - 4).max().unwrap_or(0);
        if top != bottom {
            end = self.trunk(pipe.offset);
            lines.push(Line::at(end, top + pipe.offset).upright(bottom + pipe.offset));
        }
        for span in spans {
            lines.push(Line::at(span.x + 4, span.bottom() + pipe.offset).across(end));
        }
        lines
    }

    /// The piece between a pipe and one of its cards.
    pub(crate) fn tie(&self, pipe: &Pipe<'_>, card: &Card) -> Line {
        let socket = self.card(card).socket();
        let x = socket.middle() + if pipe.lane.is_ingress { 0 } else { 6 + 2 * pipe.offset };
        Line::at(x, socket.waist()).upright(socket.waist() + pipe.offset)
    }

    /// The walls between neighbours on different sides of a split. A wall leaves the corridor open
    /// where a pipe has to pass it.
    pub(crate) fn walls(&self) -> Vec<Line> {
        let mut walls = Vec::new();
        for (k, own) in self.cards.iter().enumerate() {
            let parted =
                |by: usize| self.cards.get(k + by).filter(|other| other.card.part != own.card.part);
            let area = own.area;
            let (x, y) = (area.right() + MARGIN / 2, area.bottom() + CORRIDOR);
            if parted(1).is_some_and(|next| next.area.y == area.y) {
                let mut lines = self.pipes.iter().flat_map(|pipe| self.pipe_lines(pipe));
                let gate = Area { x, y: area.bottom(), w: 0, h: CORRIDOR };
                let end = if lines.any(|line| line.crosses(gate)) { area.bottom() } else { y };
                walls.push(Line::at(x, area.y - 16).upright(end));
            }
            if parted(self.grid.columns).is_some() {
                walls.push(Line::at(area.x - MARGIN / 2, y).across(x));
            }
        }
        walls
    }
}

//! Fills a machine's card: its head, and below that its columns with the networks between them.

use super::column::{AISLE, Column, Limit};
use super::fold::Depth;
use super::head::Brevity;
use super::tile::{GAP, ROW};
use super::units::Detail;
use super::volumes::{Form, badges};
use super::{Area, Ink, Kind, Point, Scene, Tile, letters_in, to_u32};
use crate::picture::{Card, Lane};

/// Free strips along a card's upper and lower edges, for a request's line.
pub(super) const PORCH: u32 = 9;
pub(super) const FLOOR: u32 = 9;
/// A narrower card has no room for the tiers of a stack side by side.
const LEAST_STACK: u32 = 330;
/// Between two tiers: the networks' names, and the bends of their wires on both sides.
const NETWORK: u32 = 150;
const BEND: u32 = 26;
const LEAST_WIRED_COLUMN: u32 = 130;

/// The head gives way in these steps, each time that the columns would have to give up more.
const ATTEMPTS: [(Brevity, Detail, Depth); 7] = [
    (Brevity::Whole, Detail::Plain, Depth::OthersByService),
    (Brevity::Short, Detail::Terse, Depth::OthersByService),
    (Brevity::Whole, Detail::Terse, Depth::ByService),
    (Brevity::Short, Detail::Scant, Depth::BySoundness),
    (Brevity::Brief, Detail::Scant, Depth::BySoundness),
    (Brevity::Curt, Detail::Bare, Depth::StationsToo),
    (Brevity::Least, Detail::Bare, Depth::StationsToo),
];

/// Volumes give way together with the head. If none of these attempts fits, they become badges.
const ATTEMPTS_WITH_VOLUMES: [(usize, Form); 6] = [
    (0, Form::Named),
    (1, Form::Named),
    (1, Form::Counted),
    (2, Form::Named),
    (2, Form::Counted),
    (3, Form::Counted),
];

#[derive(Clone, Debug)]
pub(crate) struct PlacedCard<'a> {
    pub(crate) card: &'a Card,
    pub(crate) area: Area,
    pub(crate) tiles: Vec<Tile<'a>>,
    pub(crate) wires: Vec<Wire<'a>>,
}

/// The wire between a unit and a network in a stack.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wire<'a> {
    pub(crate) lane: &'a Lane,
    pub(crate) from: Point,
    pub(crate) to: Point,
}

/// What stands below a card's head.
#[derive(Default)]
struct Body<'a> {
    tiles: Vec<Tile<'a>>,
    wires: Vec<Wire<'a>>,
}

/// The free strip along each side of a card.
const fn gutter(card: Area) -> u32 {
    if card.w < 150 { 8 } else { 12 }
}

impl PlacedCard<'_> {
    /// How far beside a tile a line passes.
    pub(super) const fn clearance(&self) -> u32 {
        gutter(self.area) / 2
    }

    /// The sign of the balancer on the card's lower edge, where the lanes are tied to it.
    pub(crate) const fn socket(&self) -> Area {
        Area { x: self.area.x + 14, y: self.area.bottom() - 6, w: 12, h: 12 }
    }
}

impl<'a> Scene<'a> {
    pub(super) fn place_card(&self, card: &'a Card, area: Area) -> PlacedCard<'a> {
        let (x, w) = (area.x + gutter(area), area.w - 2 * gutter(area));
        let inside = Area { x, y: area.y + PORCH, w, h: area.h - PORCH - FLOOR };
        let columns = self.columns(card, self.is_stack() && area.w >= LEAST_STACK);
        let mut placed = PlacedCard { card, area, tiles: Vec::new(), wires: Vec::new() };
        let with_volumes = ATTEMPTS_WITH_VOLUMES.into_iter().filter(|_| !card.volumes.is_empty());
        let with_badges = (0..ATTEMPTS.len()).map(|attempt| (attempt, Form::Badges));
        let mut form = Form::Badges;
        for (attempt, volumes) in with_volumes.chain(with_badges) {
            let (brevity, detail, depth) = ATTEMPTS[attempt];
            placed.tiles = self.head_tiles(card, inside, brevity);
            let y = placed.tiles.last().map_or(inside.y, |tile| tile.area.bottom()) + GAP;
            let Some(h) = inside.bottom().checked_sub(y) else { continue };
            let room = Area { y, h, ..inside };
            let unwired = Limit { detail, depth, is_wired: false, volumes };
            let body = self
                .wired(card, &columns, room, volumes)
                .or_else(|| self.plain(&columns, room, unwired));
            if let Some(Body { tiles, wires }) = body {
                placed.tiles.extend(tiles);
                (placed.wires, form) = (wires, volumes);
                break;
            }
        }
        if form == Form::Badges {
            placed.tiles.extend(badges(card, area));
        }
        placed.tiles.extend(self.port_tiles(card, area));
        placed
    }

    /// The tiles of each column, with so much room between two columns.
    fn side_by_side(
        &self,
        columns: &[Column<'a>],
        room: Area,
        between: u32,
        limit: Limit,
    ) -> Option<Vec<Vec<Tile<'a>>>> {
        let pitch = (room.w + between) / to_u32(columns.len());
        let mut all = Vec::new();
        for (k, column) in (0..).zip(columns) {
            let own = Area { x: room.x + k * pitch, w: pitch - between, ..room };
            all.push(self.fit(column, own, limit)?);
        }
        Some(all)
    }

    fn plain(&self, columns: &[Column<'a>], room: Area, limit: Limit) -> Option<Body<'a>> {
        let tiles = self.side_by_side(columns, room, AISLE, limit)?.concat();
        Some(Body { tiles, wires: Vec::new() })
    }

    /// A stack with its networks between its tiers, if every service can keep its name beside them.
    fn wired(
        &self,
        card: &'a Card,
        columns: &[Column<'a>],
        room: Area,
        volumes: Form,
    ) -> Option<Body<'a>> {
        let (count, between) = (to_u32(columns.len()), NETWORK + 2 * BEND);
        // A wire would end in the air where its network goes on to another machine.
        let has_all = self.picture.placed().count() == card.units.len();
        if !has_all || count < 2 || count * (LEAST_WIRED_COLUMN + between) > room.w + between {
            return None;
        }
        let limit =
            Limit { detail: Detail::Terse, depth: Depth::ByService, is_wired: true, volumes };
        let tiers = self.side_by_side(columns, room, between, limit)?;
        let mut body = Body { tiles: tiers.concat(), wires: Vec::new() };
        for gap in 1..tiers.len() {
            let x = tiers[gap - 1].first()?.area.right() + BEND;
            let w = tiers[gap].first()?.area.x - BEND - x;
            let mut lanes = Vec::new();
            for lane in self.picture.lanes.iter().filter(|lane| !lane.is_ingress) {
                lanes.extend(Crossing::of(lane, card, &tiers, gap));
            }
            self.wire(lanes, Area { x, w, ..room }, &mut body)?;
        }
        Some(body)
    }

    /// Puts each network as near to its members as the others allow.
    fn wire(&self, mut lanes: Vec<Crossing<'a>>, room: Area, body: &mut Body<'a>) -> Option<()> {
        let mut top = room.y;
        while let Some(next) = (0..lanes.len()).min_by_key(|place| lanes[*place].height()) {
            let lowest = room.y + room.h.checked_sub(to_u32(lanes.len()) * ROW)?;
            let y = lanes[next].height().saturating_sub(ROW).max(top).min(lowest);
            let Crossing { lane, members } = lanes.remove(next);
            let tile = Tile::new(Kind::Network(lane), room.w);
            let name = self.lane_name(&lane.name, letters_in(tile.room() - Ink::Network.lead()));
            let mut tile = tile.with(&[Ink::Network.word(&name)], 1);
            // A wire stays away from a tier in which it has no member.
            let on_left = members.iter().filter(|member| member.x < room.x).count();
            if on_left == 0 || on_left == members.len() {
                tile = tile.snug();
            }
            let x = if on_left == 0 { room.right() - tile.area.w } else { room.x };
            body.tiles.push(tile.at(x, y));
            top = y + ROW;
            for member in members {
                let (own, end) = match member.x < room.x {
                    true => (member.right(), room.x),
                    false => (member.x, room.right()),
                };
                let (from, to) = (Point { x: own, y: member.waist() }, Point { x: end, y: top });
                body.wires.push(Wire { lane, from, to });
            }
        }
        Some(())
    }
}

/// A network in the gap between two tiers, with the tiles of its members in both.
struct Crossing<'a> {
    lane: &'a Lane,
    members: Vec<Area>,
}

impl<'a> Crossing<'a> {
    /// A network stands in each gap that it spans. One of a single tier stands beside that tier.
    fn of(lane: &'a Lane, card: &Card, tiers: &[Vec<Tile<'_>>], gap: usize) -> Option<Self> {
        let is_member = |tile: &Tile<'_>| tile.units().iter().any(|unit| lane.has(card, unit));
        let first = tiers.iter().position(|tier| tier.iter().any(is_member))?;
        let last = tiers.iter().rposition(|tier| tier.iter().any(is_member))?;
        let nearest = (first + 1).min(tiers.len() - 1);
        let beside = tiers[gap - 1..=gap].iter().flatten().filter(|tile| is_member(tile));
        let members = beside.map(|tile| tile.area).collect();
        (gap == nearest || first < gap && gap <= last).then_some(Self { lane, members })
    }

    fn height(&self) -> u32 {
        let sum: u32 = self.members.iter().map(|member| member.waist()).sum();
        sum / to_u32(self.members.len()).max(1)
    }
}

//! Fits units into a room by going down a ladder: each rung gives up a detail or some names.

use super::fold::{Depth, Folding, foldings};
use super::tile::{GAP, ROW, stacked_height};
use super::units::{Detail, Setting};
use super::volumes::Form;
use super::{Area, Scene, Tile, to_u32};
use crate::picture::{Card, Tier};

/// Between two files of tiles, for a request's line.
pub(super) const AISLE: u32 = 14;
/// A column gets a further file only if each is then at least so wide.
const LEAST_FILE: u32 = 124;
const WIDEST_TILE: u32 = 320;

const LADDER: [(Detail, Depth); 11] = [
    (Detail::Roomy, Depth::Unfolded),
    (Detail::Rich, Depth::OthersByService),
    (Detail::Plain, Depth::OthersByService),
    (Detail::Terse, Depth::OthersByService),
    (Detail::Rich, Depth::ByService),
    (Detail::Plain, Depth::ByService),
    (Detail::Terse, Depth::ByService),
    (Detail::Terse, Depth::BySoundness),
    (Detail::Scant, Depth::BySoundness),
    (Detail::Bare, Depth::BySoundness),
    (Detail::Bare, Depth::StationsToo),
];

/// The units of one tier of a stack, or all units of a card.
pub(super) struct Column<'a> {
    card: &'a Card,
    /// The tiers whose calls it shows. `None` stands for the calls that come in by a port.
    callers: Vec<Option<Tier>>,
    foldings: Vec<Folding<'a>>,
    /// The last column has the card's volumes.
    has_volumes: bool,
}

/// How far down the ladder a column may go.
#[derive(Clone, Copy)]
pub(super) struct Limit {
    pub(super) detail: Detail,
    pub(super) depth: Depth,
    /// Wires lead to its tiles, so they stand in one file.
    pub(super) is_wired: bool,
    pub(super) volumes: Form,
}

impl<'a> Scene<'a> {
    /// A card's columns from left to right. There is at least one.
    pub(super) fn columns(&self, card: &'a Card, by_tier: bool) -> Vec<Column<'a>> {
        let all = [Tier::Proxy, Tier::App, Tier::Store];
        let together = if by_tier && !card.units.is_empty() { 1 } else { all.len() };
        let mut columns = Vec::new();
        for tiers in all.chunks(together) {
            let units = card.units.iter().filter(|unit| tiers.contains(&unit.tier));
            let groups: Vec<_> = units.map(|unit| self.group(Some(card), unit)).collect();
            if groups.is_empty() && together == 1 {
                continue;
            }
            let mut callers: Vec<_> = tiers.iter().copied().map(Some).collect();
            callers.extend(columns.is_empty().then_some(None));
            columns.push(Column { card, callers, foldings: foldings(groups), has_volumes: false });
        }
        if let Some(last) = columns.last_mut() {
            last.has_volumes = true;
        }
        columns
    }

    /// The tiles of a column on the highest rung at which they fit.
    pub(super) fn fit(
        &self,
        column: &Column<'a>,
        room: Area,
        limit: Limit,
    ) -> Option<Vec<Tile<'a>>> {
        let Limit { is_wired, .. } = limit;
        let most_files =
            if is_wired { 1 } else { ((room.w + AISLE) / (LEAST_FILE + AISLE)).max(1) };
        let rows = (room.h + GAP) / (ROW + GAP);
        for (detail, depth) in LADDER {
            if detail > limit.detail || detail == Detail::Roomy && !self.is_roomy {
                continue;
            }
            let deepest = depth.min(limit.depth);
            for folding in column.foldings.iter().filter(|folding| folding.depth <= deepest) {
                let fewest = to_u32(folding.groups.len()).div_ceil(rows.max(1)).max(1);
                for files in fewest..=most_files {
                    let width = ((room.w + AISLE) / files - AISLE).min(WIDEST_TILE);
                    let setting = Setting { card: Some(column.card), width, detail, is_wired };
                    if let Some(tiles) = self.pack(column, folding, setting, limit.volumes, room) {
                        return Some(tiles);
                    }
                }
            }
        }
        None
    }

    /// A request's own tiles stand at the foot of the first file, so that they push no unit away.
    /// The volumes stand below them, and no wider, because a request's line passes between files.
    fn pack(
        &self,
        column: &Column<'a>,
        folding: &Folding<'a>,
        setting: Setting<'a>,
        volumes: Form,
        room: Area,
    ) -> Option<Vec<Tile<'a>>> {
        let mut foot = self.way_tiles(setting, &|caller| column.callers.contains(&caller));
        if column.has_volumes {
            foot.extend(self.volume_tiles(column.card, volumes, setting.width));
        }
        let mut floor = room.y + (room.h + GAP).checked_sub(stacked_height(&foot))?;
        let (mut tiles, mut y) = (Vec::new(), floor);
        for tile in foot {
            let tile = tile.at(room.x, y);
            y = tile.area.bottom() + GAP;
            tiles.push(tile);
        }
        let Area { mut x, mut y, .. } = room;
        for group in &folding.groups {
            let tile = self.group_tile(group, setting);
            let height = tile.area.h + GAP;
            if y + height > floor && !setting.is_wired {
                (x, y, floor) = (x + setting.width + AISLE, room.y, room.bottom() + GAP);
            }
            if y + height > floor || x + setting.width > room.right() {
                return None;
            }
            tiles.push(tile.at(x, y));
            y += height;
        }
        Some(tiles)
    }
}

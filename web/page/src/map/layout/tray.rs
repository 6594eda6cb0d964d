//! The row below the cards: the networks, the tasks that wait for a node, and the shelves.

use super::fold::{Depth, Folding, foldings};
use super::tile::{GAP, ROW, SPACE};
use super::units::{Detail, Setting};
use super::{Area, Ink, Kind, Scene, Tile};
use crate::map::standing::shelf_word;
use crate::picture::{Lane, Shelf, ShelfKind, shorten};
use locale::text;

/// No name in the tray has more letters.
const LETTERS: usize = 32;
const WIDEST_TASK: u32 = 200;

/// What the tray gives up, in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Saving {
    Nothing,
    Members,
    /// Shelves of one kind become a count.
    Shelves,
    /// So do the networks that have no pipe.
    Networks,
    /// All shelves and those networks become one count.
    Kinds,
    /// So do the other networks.
    Everything,
}

const LADDER: [(Saving, Depth); 6] = [
    (Saving::Nothing, Depth::ByService),
    (Saving::Members, Depth::ByService),
    (Saving::Shelves, Depth::ByService),
    (Saving::Networks, Depth::ByService),
    (Saving::Kinds, Depth::ByLook),
    (Saving::Everything, Depth::StationsToo),
];

impl<'a> Scene<'a> {
    /// The networks that are `piped` keep their names longest.
    pub(super) fn tray_tiles(&self, room: Area, piped: &[&'a Lane]) -> Vec<Tile<'a>> {
        let waiting = self.picture.waiting.iter().map(|unit| self.group(None, unit));
        let foldings = foldings(waiting.collect());
        for (saving, depth) in LADDER {
            for folding in foldings.iter().filter(|folding| folding.depth <= depth) {
                let mut tiles = self.object_tiles(saving, piped, room.w);
                // A phone's single line must also hold the count and the tasks' heading.
                let width = if saving == Saving::Everything { room.w * 3 / 10 } else { room.w };
                tiles.extend(self.waiting_tiles(folding, width.min(WIDEST_TASK)));
                if let Some(tiles) = in_lines(tiles, room) {
                    return tiles;
                }
            }
        }
        Vec::new()
    }

    fn object_tiles(&self, saving: Saving, piped: &[&'a Lane], width: u32) -> Vec<Tile<'a>> {
        let (lanes, shelves) = (&self.picture.lanes, &self.picture.shelves);
        let is_named = |lane: &&Lane| {
            saving < Saving::Networks || saving < Saving::Everything && piped.contains(lane)
        };
        let named = lanes.iter().filter(is_named);
        let mut tiles: Vec<_> = named.map(|lane| self.lane_tile(lane, saving, width)).collect();
        let unnamed = lanes.len() - tiles.len();
        if saving >= Saving::Kinds {
            let existing = shelves.iter().filter(|shelf| shelf.name.is_some()).count();
            tiles.extend(count(text!(self.language => "page.fold.others"), unnamed + existing));
            return tiles;
        }
        tiles.extend(count(text!(self.language => "page.network"), unnamed));
        for kind in ShelfKind::ALL {
            let own: Vec<&Shelf> = shelves.iter().filter(|shelf| shelf.kind == kind).collect();
            if saving >= Saving::Shelves && own.len() > 1 {
                tiles.extend(count(shelf_word(self.language, kind), own.len()));
            } else {
                tiles.extend(own.iter().map(|shelf| self.shelf_tile(shelf, saving, width)));
            }
        }
        tiles
    }

    fn lane_tile(&self, lane: &'a Lane, saving: Saving, width: u32) -> Tile<'a> {
        let name = self.lane_name(&self.picture.lane_label(lane), LETTERS);
        let words = match saving {
            Saving::Nothing => {
                vec![Ink::Plain.word(text!(self.language => "page.network")), Ink::Name.word(&name)]
            }
            Saving::Members
            | Saving::Shelves
            | Saving::Networks
            | Saving::Kinds
            | Saving::Everything => vec![Ink::Network.word(&name)],
        };
        Tile::new(Kind::Network(lane), width).with(&words, 1).snug()
    }

    fn shelf_tile(&self, shelf: &'a Shelf, saving: Saving, width: u32) -> Tile<'a> {
        let all: Vec<&str> =
            self.picture.shelves.iter().filter_map(|own| own.name.as_deref()).collect();
        let name = match &shelf.name {
            Some(name) => Ink::Name.word(&shorten(name, &all, LETTERS)),
            None => Ink::Plain.word(text!(self.language => "page.none-exists")),
        };
        let mut words = vec![Ink::Plain.word(shelf_word(self.language, shelf.kind)), name];
        if saving == Saving::Nothing && !shelf.members.is_empty() {
            words.push(Ink::Plain.word("→"));
            words.extend(shelf.members.iter().map(|member| Ink::Item.word(member)));
        } else if shelf.kind == ShelfKind::Images {
            words.push(Ink::Item.word(&format!("×{}", shelf.members.len())));
        }
        Tile::new(Kind::Shelf(shelf), width).with(&words, 1).snug()
    }

    fn waiting_tiles(&self, folding: &Folding<'a>, width: u32) -> Vec<Tile<'a>> {
        if folding.groups.is_empty() {
            return Vec::new();
        }
        let words = [Ink::Plain.word(text!(self.language => "page.waiting-node"))];
        let mut tiles = vec![Tile::new(Kind::Words, WIDEST_TASK).with(&words, 1).snug()];
        let setting = Setting { card: None, width, detail: Detail::Bare, is_wired: false };
        tiles.extend(folding.groups.iter().map(|group| self.group_tile(group, setting).snug()));
        tiles
    }
}

fn count(name: &str, count: usize) -> Option<Tile<'static>> {
    let words = [Ink::Plain.word(name), Ink::Name.word(&format!("×{count}"))];
    (count > 0).then(|| Tile::new(Kind::More, WIDEST_TASK).with(&words, 1).snug())
}

fn in_lines(tiles: Vec<Tile<'_>>, room: Area) -> Option<Vec<Tile<'_>>> {
    let (Area { mut x, mut y, .. }, mut placed) = (room, Vec::new());
    for tile in tiles {
        if x + tile.area.w > room.right() {
            (x, y) = (room.x, y + ROW + GAP);
        }
        let tile = tile.at(x, y);
        x = tile.area.right() + SPACE;
        placed.push(tile);
    }
    (y + ROW <= room.bottom()).then_some(placed)
}

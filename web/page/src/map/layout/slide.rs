//! The parts of a slide around its map: the title above, and the captions and the strip below.

use super::grid::MARGIN;
use super::tile::{LINE, ROW};
use super::{Area, Grid, Ink, Kind, Size, Tile, Word};
use lesson::story::Story;

const TITLE: u32 = 26;
/// On this much of the map's own pixels, a projector of 1280×720 has letters of 16 px.
const PROJECTED: Size = Size { width: 876, height: 300 };
/// A saved slide has at least so many times 16 by 9 pixels.
const LEAST_UNIT: u32 = 55;
/// A caption's tile overlaps the next one's padding by so much.
const TIGHTER: u32 = 3;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Slide {
    pub(crate) size: Size,
    /// Where the map begins, and its stage.
    pub(crate) top: u32,
    pub(crate) stage: Size,
    pub(crate) foot: Area,
}

impl Slide {
    /// It comes out higher if its map must scroll.
    pub(crate) fn of(Size { width, height }: Size, machines: usize) -> Self {
        let h = (height * 28 / 100).max(4 * ROW);
        let stage = Size { width, height: height.saturating_sub(TITLE + h) };
        let y = TITLE + Grid::of(stage, machines).size.height.max(stage.height);
        let foot = Area { x: MARGIN, y, w: width.max(240) - 2 * MARGIN, h };
        Self { size: Size { width, height: foot.bottom() }, top: TITLE, stage, foot }
    }

    /// The smallest slide of 16:9 that holds all machines.
    pub(crate) fn to_save(machines: usize) -> Self {
        let mut unit = LEAST_UNIT;
        loop {
            let size = Size { width: 16 * unit, height: 9 * unit };
            let slide = Self::of(size, machines);
            if slide.size == size {
                return slide;
            }
            unit += 5;
        }
    }

    /// The percent by which a projector enlarges it.
    pub(crate) fn zoom(room: Size) -> u32 {
        (room.width * 100 / PROJECTED.width).min(room.height * 100 / PROJECTED.height).max(100)
    }
}

/// Words in an area. What has no room there is left out.
pub(crate) fn paragraph(words: &[Word], area: Area) -> Tile<'static> {
    let lines = area.h.saturating_sub(ROW) / LINE + 1;
    Tile::new(Kind::Words, area.w).with(words, lines).at(area.x, area.y)
}

/// How much the captions say.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Length {
    Whole,
    /// Only the step in focus has its caption, and the others their titles.
    Titles,
}

/// A request's numbered captions. Short of room they become titles, then stand in two columns, and
/// last only those around the step in focus remain.
pub(crate) fn captions(story: &Story, current: Option<usize>, room: Area) -> Vec<Tile<'static>> {
    let count = story.steps.len();
    let focus = current.or_else(|| story.steps.iter().position(|step| step.fate.is_failure()));
    let whole = [(Length::Whole, 1), (Length::Titles, 1), (Length::Titles, 2)];
    let whole = whole.into_iter().map(|(length, columns)| (length, columns, count));
    let parts =
        (1..count).rev().map(|kept| (Length::Titles, if room.w > 600 { 2 } else { 1 }, kept));
    for (length, columns, kept) in whole.chain(parts) {
        let first = focus.unwrap_or(0).saturating_sub(kept / 2).min(count - kept);
        let mut tiles = Vec::new();
        for (k, step) in story.steps.iter().enumerate().skip(first).take(kept) {
            let text = if length == Length::Whole || focus == Some(k) {
                &step.caption
            } else {
                &step.title
            };
            let more = (k + 1 == first + kept && k + 1 < count).then(|| Ink::Plain.word("…"));
            let words = [&[Ink::Plain.word(text)], more.as_slice()].concat();
            let lines = (room.h - ROW) / LINE + 1;
            tiles.push(
                Tile::new(Kind::Words, room.w / columns).visited(vec![k]).with(&words, lines),
            );
        }
        if let Some(tiles) = in_columns(tiles, room) {
            return tiles;
        }
    }
    Vec::new()
}

fn in_columns(tiles: Vec<Tile<'_>>, room: Area) -> Option<Vec<Tile<'_>>> {
    let (Area { mut x, mut y, .. }, mut placed) = (room, Vec::new());
    for tile in tiles {
        if y + tile.area.h > room.bottom() {
            (x, y) = (x + tile.area.w, room.y);
        }
        let tile = tile.at(x, y);
        y = tile.area.bottom() - TIGHTER;
        placed.push(tile);
    }
    placed.iter().all(|tile| tile.area.right() <= room.right()).then_some(placed)
}

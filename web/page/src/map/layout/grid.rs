//! Where the machines stand.
//!
//! **Invariant:** only the stage's size and the number of machines decide that.

use super::tile::{GAP, ROW};
use super::{Area, Point, Size, to_u32};

/// Above the first row, for the client and the ports.
const TOP: u32 = 38;
/// Below each row, for the lanes.
pub(super) const CORRIDOR: u32 = 17;
/// Between two rows, for the lanes, the way to the ports and the ports.
const BETWEEN: u32 = CORRIDOR + 22;
pub(super) const MARGIN: u32 = 8;
/// Beside several rows, for the lanes that join them.
const TRUNK: u32 = 10;
const SCROLL_BAR: u32 = 10;

const MAX_ZOOM: u32 = 150;
const LEAST: Size = Size { width: 88, height: 98 };
/// A larger card is no reason for another number of rows.
const ENOUGH: Size = Size { width: 180, height: 170 };
/// On a wide stage, several rows scroll before their cards get lower than this.
const LOWEST_OF_ROWS: u32 = 132;
const TALLEST: u32 = 360;
/// A card on a map that scrolls.
const SCROLLING: Size = Size { width: 150, height: 184 };
/// A narrower stage is a phone's, or stands beside the small browser. There it counts more to see
/// all machines than to read all about each.
const NARROW: u32 = 870;
const SCROLLING_IF_NARROW: Size = Size { height: 108, ..LEAST };

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Grid {
    /// It is higher than the stage if the map must scroll.
    pub(crate) size: Size,
    pub(crate) cards: Vec<Area>,
    pub(super) columns: usize,
    /// The room below the cards for all that has no machine.
    pub(super) tray: Area,
}

/// The measures from which a grid's places follow.
struct Plan {
    columns: u32,
    card: Size,
    width: u32,
    tray_height: u32,
}

/// The percent by which a stage enlarges the map. It is never below 100.
pub(crate) fn zoom(stage: Size, machines: usize) -> u32 {
    let cautious = zoom_for_rows(stage, machines.div_ceil(6));
    let rows = Grid::of(stage.unzoomed(cautious), machines).rows();
    // A wide stage may need fewer rows, which leaves room for larger letters.
    let larger = zoom_for_rows(stage, rows).max(cautious);
    if Grid::of(stage.unzoomed(larger), machines).rows() == rows { larger } else { cautious }
}

fn zoom_for_rows(stage: Size, rows: usize) -> u32 {
    let needed = to_u32(rows) * 200 + 60;
    (stage.width / 10).min(stage.height * 100 / needed).clamp(100, MAX_ZOOM)
}

impl Grid {
    pub(crate) fn of(stage: Size, machines: usize) -> Self {
        let count = to_u32(machines).max(1);
        let Plan { columns, card, width, tray_height } =
            Plan::of(Size { width: stage.width.max(240), ..stage }, count);
        let place = |k: u32| Area {
            x: MARGIN + k % columns * (card.width + MARGIN),
            y: TOP + k / columns * (card.height + BETWEEN),
            w: card.width,
            h: card.height,
        };
        let y = place(count - 1).bottom() + CORRIDOR;
        Self {
            size: Size { width, height: y + tray_height },
            cards: (0..count).map(place).collect(),
            columns: columns as usize,
            tray: Area { x: MARGIN, y, w: width - 2 * MARGIN, h: tray_height },
        }
    }

    const fn rows(&self) -> usize {
        self.cards.len().div_ceil(self.columns)
    }

    /// The card whose surroundings a point lies in. A corridor belongs to the row above it.
    pub(super) fn card_near(&self, Point { x, y }: Point) -> usize {
        let begins_before = |card: &Area| {
            let is_first_row = card.y == TOP;
            (card.x == MARGIN || card.x - MARGIN / 2 <= x)
                && (is_first_row || card.y + CORRIDOR - BETWEEN <= y)
        };
        self.cards.iter().rposition(begins_before).unwrap_or(0)
    }
}

const fn card_width(count: u32, columns: u32, width: u32) -> u32 {
    let trunk = if columns < count { TRUNK } else { 0 };
    ((width - MARGIN - trunk) / columns).saturating_sub(MARGIN)
}

impl Plan {
    fn of(stage: Size, count: u32) -> Self {
        let tray_lines = if stage.width < 540 || stage.height >= 330 { 2 } else { 1 };
        let tray_height = tray_lines * (ROW + GAP);
        if let Some(plan) = Self::in_sight(stage, count, tray_height, LOWEST_OF_ROWS) {
            return plan;
        }
        if stage.width >= NARROW {
            return Self::scrolling(stage, count, tray_height, SCROLLING);
        }
        Self::in_sight(stage, count, ROW + GAP, LEAST.height)
            .unwrap_or_else(|| Self::scrolling(stage, count, tray_height, SCROLLING_IF_NARROW))
    }

    /// The columns that give the best cards, if all can be in sight. Of equals, fewer rows win.
    fn in_sight(stage: Size, count: u32, tray_height: u32, lowest_of_rows: u32) -> Option<Self> {
        let free = stage.height.saturating_sub(TOP + CORRIDOR + tray_height);
        let (mut best, mut best_worth) = (None, 0);
        for rows in 1..=count {
            let columns = count.div_ceil(rows);
            let width = card_width(count, columns, stage.width);
            let height = (free.saturating_sub((rows - 1) * BETWEEN) / rows).min(TALLEST);
            let lowest = if rows == 1 { LEAST.height } else { lowest_of_rows };
            // Two machines may hold a stack, which needs more width.
            let enough = if count == 2 { 2 * ENOUGH.width } else { ENOUGH.width };
            let worth = width.min(enough) * height.min(ENOUGH.height);
            if width >= LEAST.width && height >= lowest && worth > best_worth {
                let card = Size { width, height };
                best = Some(Self { columns, card, width: stage.width, tray_height });
                best_worth = worth;
            }
        }
        best
    }

    fn scrolling(stage: Size, count: u32, tray_height: u32, least: Size) -> Self {
        let width = stage.width - SCROLL_BAR;
        let most = (width - MARGIN - TRUNK) / (least.width + MARGIN);
        let columns = count.div_ceil(count.div_ceil(most));
        let card = Size { width: card_width(count, columns, width), ..least };
        Self { columns, card, width, tray_height }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seven_machines_in_one_row_have_the_letters_of_six() {
        let stage = Size { width: 1440, height: 505 };
        assert_eq!([zoom(stage, 6), zoom(stage, 7)], [144; 2]);
        for machines in 1..=20 {
            let own = stage.unzoomed(zoom(stage, machines));
            assert!(Grid::of(own, machines).size.height <= own.height, "{machines}");
        }
    }
}

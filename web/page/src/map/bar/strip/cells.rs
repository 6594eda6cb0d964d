//! Fits a strip into its width: long stretches without news are folded. Nothing is drawn here.
//!
//! **Invariant:** every customer is in exactly one cell.

use rehearsal::customers::INTERVAL_US;
use rehearsal::strip::{Strip, Visit};

/// A fold is as wide as so many marks.
pub(super) const FOLD: usize = 4;

/// An answer is news if so many customers before it, or after it, had none like it.
const NEIGHBOURS: usize = 10;

/// How many customers stay in sight on each side of a piece of news. The first that fits is taken.
const MARGINS: [usize; 12] = [200, 120, 80, 56, 40, 28, 20, 14, 10, 7, 5, 3];

/// One customer, or several that are folded.
pub(super) type Cell<'a> = &'a [Visit];

pub(super) const fn width(cell: Cell<'_>) -> usize {
    if cell.len() == 1 { 1 } else { FOLD }
}

fn total_width(cells: &[Cell<'_>]) -> usize {
    cells.iter().map(|cell| width(cell)).sum()
}

/// The cells of a strip, in the room of so many marks.
pub(super) fn cells(strip: &Strip, room: usize) -> Vec<Cell<'_>> {
    if strip.visits.len() <= room {
        return strip.visits.chunks(1).collect();
    }
    let (news, mut cells) = (news(strip), Vec::new());
    for margin in MARGINS {
        cells = folded(&strip.visits, &news, margin);
        if total_width(&cells) <= room {
            return cells;
        }
    }
    // Too much has happened, so the oldest news is folded too.
    let mut hidden = 0;
    while !cells.is_empty() && total_width(&cells) + FOLD > room {
        hidden += cells.remove(0).len();
    }
    cells.insert(0, &strip.visits[..hidden]);
    cells
}

/// The places at which something happened, in order. The end is one of them.
fn news(Strip { visits, events, .. }: &Strip) -> Vec<usize> {
    let mut news = Vec::new();
    for (place, visit) in visits.iter().enumerate() {
        let differs = |other: &Visit| other.answer != visit.answer;
        let is_first = place > 0 && visits.iter().take(place).rev().take(NEIGHBOURS).all(differs);
        let is_last = visits.iter().skip(place + 1).take(NEIGHBOURS).all(differs);
        let has_event = events
            .iter()
            .any(|event| event.at <= visit.at && visit.at.since_us(event.at) < INTERVAL_US);
        if is_first || is_last || has_event {
            news.push(place);
        }
    }
    news
}

fn folded<'a>(visits: &'a [Visit], news: &[usize], margin: usize) -> Vec<Cell<'a>> {
    let (mut cells, mut done) = (Vec::new(), 0);
    for place in news {
        // What came before the first piece of news only shows how things were.
        let lead = if done == 0 && news.len() > 1 { margin.min(FOLD) } else { margin };
        let (first, end) = (place.saturating_sub(lead), visits.len().min(place + margin + 1));
        if first > done + FOLD {
            cells.push(&visits[done..first]);
            done = first;
        }
        cells.extend(visits[done..end].chunks(1));
        done = end;
    }
    cells
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::Timestamp;
    use terminal::browser::Address;

    fn strip(count: u64, is_lost: impl Fn(u64) -> bool) -> Strip {
        let visit = |k| Visit {
            at: Timestamp(k * INTERVAL_US),
            answer: (!is_lost(k)).then(Default::default),
            is_at_rest: true,
        };
        let address = Address::of("http://node1", None).unwrap();
        Strip { address, visits: (0..count).map(visit).collect(), events: Vec::new() }
    }

    #[test]
    fn every_customer_is_in_one_cell_and_the_cells_fit() {
        for (count, every) in [(0, 1), (30, 7), (1200, 1), (1200, 3), (1200, 13), (1200, 500)] {
            for room in [20, 44, 110] {
                let strip = strip(count, |k| k % every == 0);
                let cells = cells(&strip, room);
                assert_eq!(cells.concat(), strip.visits);
                assert!(total_width(&cells) <= room, "{count} {every} {room}");
            }
        }
    }

    #[test]
    fn one_loss_of_minutes_ago_is_still_in_sight() {
        let strip = strip(1200, |k| k == 100);
        assert!(cells(&strip, 44).iter().any(|cell| matches!(cell, [only] if only.is_lost())));
    }
}

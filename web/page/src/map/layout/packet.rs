//! The card of a stepped request: its addresses, its envelope, and a free place near its station.

use super::tile::{GAP, LINE, PADDING, ROW};
use super::{Area, Ink, Kind, Layout, Line, Point, Tile, Word, to_u32};
use lesson::story::{Envelope, Header, Packet, Spot};
use locale::text;

/// The places that are tried lie so far apart.
const STRIDE: usize = 7;
/// A tether across a word is as bad as so many pixels more of distance.
const CROSSING: u32 = 120;

#[derive(Clone, Debug)]
pub(crate) struct PacketCard<'a> {
    pub(crate) area: Area,
    /// It ties the card to its place on the request's way.
    pub(crate) tether: Line,
    pub(crate) envelope: Option<&'a Envelope>,
    /// The envelope's words, and the request's own. Both are placed from the card's corner.
    pub(crate) outer: Option<Tile<'a>>,
    pub(crate) inner: Tile<'a>,
}

fn destination(Header { destination, port, .. }: &Header) -> String {
    format!("{destination}:{port}")
}

/// An address, behind the one that it has replaced.
fn row(name: &str, old: &str, new: &str) -> Vec<Word> {
    match old == new {
        true => vec![Ink::Plain.word(name), Ink::Name.word(new)],
        false => vec![Ink::Plain.word(name), Ink::Struck.word(old), Ink::Name.word(new)],
    }
}

/// The shortest line from one area to another.
fn tether(anchor: Area, card: Area) -> Line {
    let end = card.nearest_to(Point { x: anchor.middle(), y: anchor.waist() });
    Line { points: vec![anchor.nearest_to(end), end] }
}

impl<'a> Layout<'a> {
    pub(crate) fn packet_card(&self) -> Option<PacketCard<'a>> {
        let (story, place, language) = (self.scene.story?, self.scene.step?, self.scene.language);
        let (Packet { arriving, leaving, envelope, .. }, step) =
            (story.packet(place)?, &story.steps[place]);
        let rows = [
            row(text!(language => "page.packet.from"), &arriving.source, &leaving.source),
            row(text!(language => "page.packet.to"), &destination(arriving), &destination(leaving)),
        ];
        // Above the ports there is room for one line.
        let is_flat = matches!(step.to, Spot::Port { .. }) && arriving == leaving;
        let mut inner = if is_flat { self.rows(&[rows.concat()]) } else { self.rows(&rows) };
        let mut area = inner.area;
        let outer = envelope.as_ref().map(|envelope| self.envelope_tile(envelope));
        if let Some(outer) = &outer {
            inner = inner.at(PADDING, outer.area.h);
            area.w = outer.area.w.max(inner.area.right() + PADDING);
            area.h = inner.area.bottom() + PADDING;
        }
        let route = self.route(story, step)?;
        let (goal, at) = (self.spot(&step.to)?, |Point { x, y }| Area { x, y, w: 0, h: 0 });
        let anchor = if !route.missed.points.is_empty() {
            at(route.travelled.end()).grown(8)
        } else if envelope.is_some() {
            // An envelope exists only between the machines, and there the way is lowest.
            at(route.travelled.lowest_middle())
        } else {
            goal
        };
        let area = self.free_place(area, anchor, goal);
        Some(PacketCard {
            area,
            tether: tether(anchor, area),
            envelope: envelope.as_ref(),
            outer,
            inner,
        })
    }

    fn envelope_tile(&self, Envelope { header, is_stopped, .. }: &Envelope) -> Tile<'a> {
        let language = self.scene.language;
        let mut first = vec![
            Ink::Plain.word(text!(language => "page.packet.envelope")),
            Ink::Name.word(&format!("UDP {}", header.port)),
        ];
        first.extend(is_stopped.then(|| Ink::Fault.word(text!(language => "page.packet.stopped"))));
        self.rows(&[
            first,
            vec![Ink::Item.word(&format!("{} → {}", header.source, header.destination))],
        ])
    }

    /// A tile in which each row begins a line.
    fn rows(&self, rows: &[Vec<Word>]) -> Tile<'a> {
        let empty = Tile::new(Kind::Words, self.grid.size.width - 6 * PADDING);
        let (mut tile, mut y) = (empty.clone(), 0);
        for row in rows {
            let line = empty.clone().with(row, 2).at(0, y);
            tile.area.h = line.area.bottom();
            y = tile.area.h - (ROW - LINE);
            tile.labels.extend(line.labels);
        }
        tile.snug()
    }

    /// The place that is nearest to an anchor and covers the least. A station counts most.
    fn free_place(&self, card: Area, anchor: Area, goal: Area) -> Area {
        let mut taken = vec![(anchor.grown(6), 100)];
        for tile in self.all_tiles() {
            if tile.steps.is_empty() && tile.area != goal {
                taken.extend(tile.labels.iter().map(|label| (label.area.grown(GAP), 1)));
            } else {
                taken.push((tile.area.grown(GAP), 20));
            }
        }
        let (size, mut best) = (self.grid.size, (u32::MAX, card));
        let top = anchor.y.saturating_sub(200).max(1);
        for y in (top..size.height.saturating_sub(card.h).min(anchor.y + 200)).step_by(STRIDE) {
            for x in (1..size.width.saturating_sub(card.w)).step_by(STRIDE) {
                let (place, (least, _)) = (Area { x, y, ..card }, best);
                let distance = place.middle().abs_diff(anchor.middle())
                    + place.waist().abs_diff(anchor.waist());
                if distance >= least {
                    continue;
                }
                let covered: u32 =
                    taken.iter().map(|(area, worth)| place.shared_with(*area) * worth).sum();
                let tether = tether(anchor, place);
                let crossed = taken.iter().filter(|(area, _)| tether.crosses(*area)).count();
                let cost = distance + covered + to_u32(crossed) * CROSSING;
                if cost < least {
                    best = (cost, place);
                }
            }
        }
        let (_, place) = best;
        place
    }
}

//! Where things stand on the map: from how much there is and how wide the pane is to places in
//! CSS pixels. Pure; nothing is drawn here.

use crate::picture::{Card, Picture, ServiceRow, Shelf, ShelfKind, TaskBox, squeeze};

/// The most machines that get whole cards in more than one row.
const WHOLE_CARDS: usize = 6;
/// The distances from one mark of a task to the next. The largest one that has room is taken.
const MARKS: [u32; 6] = [22, 15, 12, 10, 8, 6];
/// The height of a task's box, which has its name.
pub(crate) const BOX: u32 = 26;
/// Header of a card.
pub(crate) const HEAD: u32 = 44;
/// One task's row with its gap.
pub(crate) const PITCH: u32 = 30;
const MARGIN: u32 = 16;
/// One line of a node's labels.
pub(crate) const LABEL: u32 = 14;
/// Room below a row of cards: its ports, and the way of a request.
const LANE: u32 = 34;
/// The sheet of a request covers about so much of the pane's foot.
const SHEET: u32 = 84;
/// The width of the words before the tasks that wait for a node.
pub(crate) const WAITING_LABEL: u32 = 112;
/// Room at the foot of a card, for its ports.
const FLOOR: u32 = 14;

/// A rectangle, in pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Area {
    pub(crate) x: u32,
    pub(crate) y: u32,
    pub(crate) w: u32,
    pub(crate) h: u32,
}

impl Area {
    pub(crate) const fn right(self) -> u32 {
        self.x + self.w
    }
    pub(crate) const fn bottom(self) -> u32 {
        self.y + self.h
    }
    pub(crate) const fn middle(self) -> u32 {
        self.x + self.w / 2
    }
}

/// The whole map, placed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Layout {
    pub(crate) width: u32,
    pub(crate) height: u32,
    /// In the order of the cards.
    pub(crate) cards: Vec<Area>,
    /// Task rows that fit into a card.
    pub(crate) rows: usize,
    pub(crate) compact: bool,
    /// One row of cards: wires lead from the ports to the band.
    pub(crate) wires: bool,
    pub(crate) waiting: Option<Area>,
    pub(crate) band: Area,
    /// One per published service, in the picture's order of those.
    pub(crate) chips: Vec<Area>,
    /// In the order of the picture's shelves.
    pub(crate) shelves: Vec<Area>,
    /// From a card's top to its first row.
    first_row: u32,
}

impl Layout {
    /// The row of a task or container in a card.
    pub(crate) fn row(&self, card: Area, row: usize) -> Area {
        let y = card.y + self.first_row + to_u32(row) * PITCH;
        Area { x: card.x + 10, y, w: card.w - 20, h: BOX }
    }

    /// The place of each of a card's tasks, and behind those of each of its containers. What has no
    /// room for a box gets a mark, and then faults come first.
    pub(crate) fn places(&self, card: &Card, area: Area) -> Vec<Area> {
        let count = wanted(card);
        let below =
            |row: usize| Area { h: to_u32(self.rows - row) * PITCH - 4, ..self.row(area, row) };
        if count <= self.rows && !self.compact {
            return (0..count).map(|row| self.row(area, row)).collect();
        }
        let fits = |boxes: &usize| !self.compact && holds(below(*boxes), MARKS[1]) >= count - boxes;
        let boxes = (0..self.rows).rfind(fits).unwrap_or(0);
        let all =
            (0..boxes).map(|row| self.row(area, row)).chain(marks(below(boxes), count - boxes));
        let mut order: Vec<usize> = (0..count).collect();
        order.sort_by_key(|k| !card.tasks.get(*k).is_some_and(TaskBox::is_faulty));
        let mut places: Vec<_> = order.into_iter().zip(all).collect();
        places.sort_by_key(|(k, _)| *k);
        places.into_iter().map(|(_, place)| place).collect()
    }
}

/// How many marks an area holds at a distance.
const fn holds(area: Area, pitch: u32) -> usize {
    (area.w / pitch * ((area.h + 2) / pitch)) as usize
}

/// So many marks in an area, as large as they can be.
pub(crate) fn marks(area: Area, count: usize) -> impl Iterator<Item = Area> {
    let pitch = MARKS.into_iter().find(|pitch| holds(area, *pitch) >= count).unwrap_or(SMALLEST);
    let (across, side) = ((area.w / pitch).max(1), pitch - (pitch / 5).max(1));
    (0..to_u32(count)).map(move |k| Area {
        x: area.x + k % across * pitch,
        y: area.y + k / across * pitch,
        w: side,
        h: side,
    })
}

const SMALLEST: u32 = MARKS[MARKS.len() - 1];

/// The rows of a card that so many marks need at a distance.
fn rows_for(count: u32, width: u32, pitch: u32) -> u32 {
    (count.div_ceil((width / pitch).max(1)) * pitch + 2).div_ceil(PITCH)
}

/// Width of a text in monospaced 11 px letters.
pub(crate) fn width_of(text: &str) -> u32 {
    mono(to_u32(text.chars().count()))
}

/// Width of text of a monospaced 11 px letter.
pub(crate) const fn mono(chars: u32) -> u32 {
    chars * 67 / 10
}

fn to_u32(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

/// Rows of tasks and containers a card wants to show.
pub(crate) fn wanted(card: &Card) -> usize {
    card.tasks.len() + card.containers.len()
}

/// Places a picture into `width` × `height`. It may come out higher: then the pane scrolls. Nothing
/// that is clicked or requested moves a card. A map `beside_page` shares its pane with the browser,
/// and must show a request's whole way.
pub(crate) fn place(picture: &Picture, (width, height): (u32, u32), beside_page: bool) -> Layout {
    let width = width.max(240);
    let count = picture.cards.len();
    let room = width - 2 * MARGIN;
    let compact = (beside_page || count > WHOLE_CARDS) && columns(count, room, 14, false).0 < count;
    let gap = if compact { 8 } else { 14 };
    let (columns, card_width) = columns(count, room, gap, compact);
    let lines = count.div_ceil(columns.max(1)).max(1);
    let wires = lines == 1 && !compact && picture.swarm;

    let mut shelves = shelves(picture, room);
    let waiting_rows = rows_for(to_u32(picture.waiting.len()), room - WAITING_LABEL, SMALLEST);
    let waiting_height = if picture.waiting.is_empty() { 0 } else { waiting_rows * PITCH + 4 };
    let under_band = waiting_height + shelves.last().map_or(0, |shelf| shelf.bottom() + 6);
    let first_row = if compact { 26 } else { HEAD + 10 + picture.label_lines * LABEL };
    let (floor, lane) = if compact { (2, 18) } else { (FLOOR, LANE) };
    let free = height.saturating_sub(60 + under_band.max(SHEET)) / to_u32(lines);
    let fitting = free.saturating_sub(lane + first_row + floor) / PITCH;
    let most = to_u32(picture.cards.iter().map(wanted).max().unwrap_or(0));
    let rows = match compact {
        true => rows_for(most, card_width - 20, MARKS[0]).min(fitting),
        // A beginner's few containers keep their names, even if the pane must scroll.
        false if !picture.swarm => most.clamp(2, 9),
        false => most.clamp(2, 9).min(fitting.max(most.clamp(1, 3))),
    };
    let rows = rows.max(rows_for(most, card_width - 20, SMALLEST));
    let card_height = first_row + rows * PITCH + floor;

    // A single short row looks lost at the left: it is centred, but never moved by a state.
    let used = to_u32(columns.min(count.max(1))) * (card_width + gap) - gap;
    let left = MARGIN + room.saturating_sub(used) / 2;
    let step = card_height + lane;
    let cards: Vec<Area> = (0..count)
        .map(|k| Area {
            x: left + to_u32(k % columns) * (card_width + gap),
            y: 12 + to_u32(k / columns) * step,
            w: card_width,
            h: card_height,
        })
        .collect();
    // Without a swarm there is no ingress, and the band is only the line below the cards.
    let (above, h) = if picture.swarm { (8, 34) } else { (0, 0) };
    let y = cards.last().map_or(12, |card| card.bottom()) + LANE + above;
    let band = Area { x: MARGIN, y, w: room, h };
    let waiting =
        (waiting_height > 0).then(|| Area { y: band.bottom() + 8, h: waiting_height - 8, ..band });
    for shelf in &mut shelves {
        shelf.y += band.bottom() + waiting_height + 6;
    }
    Layout {
        width,
        height: band.bottom() + under_band + 6,
        cards,
        rows: rows as usize,
        compact,
        wires,
        waiting,
        band,
        chips: chips(picture, band),
        shelves,
        first_row,
    }
}

/// The shelves side by side, line by line, from the height 0.
fn shelves(picture: &Picture, room: u32) -> Vec<Area> {
    let (mut x, mut y) = (0, 0);
    let place = |shelf: &Shelf| {
        let members: u32 = shelf.members.iter().map(|(name, _)| member_width(name)).sum();
        let whole = shelf_head(shelf) + members;
        // A network spans the machines, as ingress does, unless many shelves need the room.
        let spans = shelf.kind == ShelfKind::Object("overlay") && picture.shelves.len() <= 2;
        let w = if spans { room } else { whole.min(room) };
        if x + w > room {
            (x, y) = (0, y + PITCH);
        }
        // Members without room beside the name stand below it.
        let more = if whole > room { 18 } else { 0 };
        let area = Area { x: MARGIN + x, y, w, h: 25 + more };
        (x, y) = (x + w + 8, y + more);
        area
    };
    picture.shelves.iter().map(place).collect()
}

/// Width of the words before a shelf's members.
pub(crate) fn shelf_head(shelf: &Shelf) -> u32 {
    match shelf.kind {
        ShelfKind::Ghosts | ShelfKind::NoAddress => 262,
        ShelfKind::Object(_) if shelf.name.is_empty() => 150,
        ShelfKind::Images | ShelfKind::Object(_) => 80 + width_of(&shelf.name),
    }
}

/// Width of one member of a shelf.
pub(crate) fn member_width(name: &str) -> u32 {
    width_of(name) + 26
}

/// How many cards stand side by side, and how wide one is.
fn columns(count: usize, room: u32, gap: u32, compact: bool) -> (usize, u32) {
    if compact {
        let (n, most) = (to_u32(count), ((room + gap) / (101 + gap)).max(1));
        let columns = n.div_ceil(n.div_ceil(most));
        return (columns as usize, (room + gap) / columns - gap);
    }
    let n = to_u32(count.max(1));
    let alone = (room + gap).checked_div(n).unwrap_or(room).saturating_sub(gap);
    if count <= 5 && alone >= 116 {
        return (count.max(1), alone.min(232));
    }
    let most = ((room + gap) / (148 + gap)).max(1);
    // Even rows: 6 cards in a room for 5 are two rows of 3.
    let lines = n.div_ceil(most);
    let columns = n.div_ceil(lines).max(1);
    (columns as usize, ((room + gap) / columns - gap).min(232))
}

/// The chips of published services, side by side in the band, shrunk where they are many.
fn chips(picture: &Picture, band: Area) -> Vec<Area> {
    let published: Vec<_> = picture.services.iter().filter(|s| !s.ports.is_empty()).collect();
    let count = to_u32(published.len());
    if count == 0 {
        return Vec::new();
    }
    let label = if band.w > 560 { 150 } else { 68 };
    let tail = if band.w > 900 { 140 } else { 8 };
    let room = band.w.saturating_sub(label + tail);
    let each = (room / count).saturating_sub(8);
    let mut x = band.x + label;
    let widths: Vec<u32> =
        published.iter().map(|s| (width_of(&chip_text(s, u32::MAX)) + 40).min(each)).collect();
    let total: u32 = widths.iter().map(|w| w + 8).sum();
    x += room.saturating_sub(total) / 2;
    let mut out = Vec::new();
    for w in widths {
        out.push(Area { x, y: band.y + 6, w, h: 22 });
        x += w + 8;
    }
    out
}

/// `VIP 10.0.0.6 · web · 5000 → 5000/tcp`, or as much of it as a chip of this width holds.
pub(crate) fn chip_text(service: &ServiceRow, width: u32) -> String {
    let (mut long, mut short) = (String::new(), String::new());
    for (published, target, protocol) in &service.ports {
        long.push_str(&format!(" · {published} → {target}/{protocol}"));
        short.push_str(&format!(" :{published}"));
    }
    let vip = service.vip.as_ref().map_or(String::new(), |vip| format!("VIP {vip} · "));
    let (name, room) = (service.name.as_str(), width.saturating_sub(32));
    let forms = [[&vip, name, &long], [&vip, name, &short], ["", name, &short]];
    let whole = forms.iter().map(|form| form.concat()).find(|text| width_of(text) <= room);
    whole.unwrap_or_else(|| fit(&short, room))
}

/// A text of monospaced letters, cut to a width.
pub(crate) fn fit(text: &str, width: u32) -> String {
    squeeze(text, (width.saturating_mul(10) / 67) as usize)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn picture(count: usize) -> Picture {
        let card = |k: usize| Card { name: format!("node{k}"), ..Card::default() };
        Picture { cards: (0..count).map(card).collect(), swarm: true, ..Picture::default() }
    }

    #[test]
    fn nothing_overlaps_and_nothing_leaves_the_pane() {
        for count in [1, 2, 3, 5, 6, 9, 15, 16, 50] {
            for width in [360, 390, 700, 1014, 1500] {
                let layout = place(&picture(count), (width, 306), false);
                assert_eq!(layout.cards.len(), count);
                for (k, a) in layout.cards.iter().enumerate() {
                    assert!(a.right() <= width, "{count} cards in {width}: {a:?}");
                    assert!(a.bottom() < layout.band.y, "{count} in {width}");
                    for b in layout.cards.iter().skip(k + 1) {
                        let apart = a.right() <= b.x || b.right() <= a.x;
                        assert!(apart || a.bottom() <= b.y, "{count} in {width}: {a:?} {b:?}");
                    }
                }
                assert!(layout.band.bottom() <= layout.height);
            }
        }
    }

    #[test]
    fn each_of_400_tasks_has_a_place_of_its_own_in_its_card_and_faults_come_first() {
        for (machines, tasks) in [(1, 400), (5, 8), (5, 80), (9, 5), (9, 45), (50, 8)] {
            let mut scene = crate::picture::scene::Scene::swarm(1, 1);
            scene.service("web", 1, 80);
            scene.pass(20);
            let one =
                Picture::of(scene.lab.view(), &Default::default(), &[]).cards[0].tasks[0].clone();
            let mut picture = picture(machines);
            for card in &mut picture.cards {
                card.tasks = vec![one.clone(); tasks];
                card.tasks[tasks - 1].state = api::TaskState::Failed;
            }
            for width in [390, 820, 1014, 1500] {
                let layout = place(&picture, (width, 306), false);
                let (card, places) =
                    (layout.cards[0], layout.places(&picture.cards[0], layout.cards[0]));
                assert_eq!(places.len(), tasks);
                assert_eq!(places.iter().min_by_key(|it| (it.y, it.x)), places.last());
                for (k, a) in places.iter().enumerate() {
                    assert!(
                        a.right() <= card.right() && a.bottom() <= card.bottom(),
                        "{a:?} {card:?}"
                    );
                    let apart = |b: &Area| {
                        a.right() <= b.x
                            || b.right() <= a.x
                            || a.bottom() <= b.y
                            || b.bottom() <= a.y
                    };
                    assert!(places[..k].iter().all(apart), "{tasks} tasks in {width}: {a:?}");
                }
            }
        }
    }

    #[test]
    fn nine_machines_and_the_mesh_fit_on_a_laptop() {
        assert!(place(&picture(9), (1014, 306), false).height <= 306);
    }

    #[test]
    fn five_machines_share_one_row_on_a_laptop() {
        let layout = place(&picture(5), (1014, 306), false);
        assert!(layout.wires);
        assert!(layout.cards.iter().all(|a| a.y == layout.cards[0].y));
    }

    #[test]
    fn a_telephone_gets_two_columns() {
        let layout = place(&picture(5), (390, 600), false);
        assert_eq!(layout.cards[0].y, layout.cards[1].y);
        assert!(layout.cards[2].y > layout.cards[1].y);
    }
}

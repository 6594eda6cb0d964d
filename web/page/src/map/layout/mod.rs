//! Where things stand on the map: from how much there is and how wide the pane is to places in
//! CSS pixels. Pure; nothing is drawn here.

mod card;

pub(crate) use card::names;

use crate::picture::{Card, LaneKind, Picture, Shelf, ShelfKind, squeeze};
use card::{Inside, boxed};
use lesson::story::Story;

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
/// The least width that has room for three whole cards side by side.
pub(crate) const THREE_COLUMNS: u32 = 506;
/// One line of a node's labels.
pub(crate) const LABEL: u32 = 14;
/// Room above the cards for the client, and for the way to their ports.
const CLIENT_ROW: u32 = 46;
/// A network's lane with its gap.
const LANE: u32 = 23;
/// The tab of a name that a request looked up, with its gap.
pub(crate) const NAME: u32 = 20;
/// The sheet of a request covers about so much of the pane's foot.
pub(crate) const SHEET: u32 = 70;
/// The width of the words before the tasks that wait for a node.
pub(crate) const WAITING_LABEL: u32 = 112;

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
    pub(crate) const fn grown(self, by: u32) -> Self {
        let (x, y) = (self.x.saturating_sub(by), self.y.saturating_sub(by));
        Self { x, y, w: self.w + 2 * by, h: self.h + 2 * by }
    }
    pub(crate) const fn waist(self) -> u32 {
        self.y + self.h / 2
    }
}

/// The whole map, placed.
#[derive(Clone, Debug)]
pub(crate) struct Layout<'a> {
    pub(crate) picture: &'a Picture,
    /// The request that is drawn.
    pub(crate) story: Option<&'a Story>,
    /// The way of the latest customer, which moves nothing but needs its ports.
    pub(crate) customer: Option<&'a Story>,
    pub(crate) width: u32,
    pub(crate) height: u32,
    /// In the order of the cards.
    pub(crate) cards: Vec<Area>,
    /// Task rows that fit into a card.
    pub(crate) rows: usize,
    pub(crate) compact: bool,
    /// Between two cards of a row.
    pub(crate) gap: u32,
    /// There is something to call, so the client has its row.
    pub(crate) has_client: bool,
    /// In the order of the picture's lanes.
    pub(crate) lanes: Vec<Area>,
    /// The lower edge of all that a request can pass.
    pub(crate) floor: u32,
    pub(crate) waiting: Option<Area>,
    /// In the order of the picture's shelves.
    pub(crate) shelves: Vec<Area>,
    inside: Inside,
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

pub(crate) fn to_u32(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

/// Rows of tasks and containers a card wants to show.
pub(crate) fn wanted(card: &Card) -> usize {
    card.tasks.len() + card.containers.len()
}

/// Places a picture into `width` × `height`. It may come out higher: then the pane scrolls. A
/// request moves no card, unless its stations need more room than there is. A map `beside_page`
/// shares its pane with the browser.
pub(crate) fn place<'a>(
    picture: &'a Picture,
    story: Option<&'a Story>,
    (width, height): (u32, u32),
    beside_page: bool,
) -> Layout<'a> {
    let width = width.max(240);
    let count = picture.cards.len();
    let room = width - 2 * MARGIN;
    let compact = (beside_page || count > WHOLE_CARDS) && columns(count, room, 14, false).0 < count;
    let gap = if compact { 10 } else { 14 };
    let (columns, card_width) = columns(count, room, gap, compact);
    let lines = to_u32(count.div_ceil(columns.max(1)).max(1));
    let has_client = story.is_some()
        || picture.has_traffic
        || picture.balances
        || picture.lanes.iter().any(|lane| lane.kind != LaneKind::Ingress)
        || picture.cards.iter().any(|card| !card.ports.is_empty());
    let inside = Inside::of(picture, story, has_client, compact);
    // Votes pass above the cards, as requests do.
    let (top, between) =
        if has_client || !picture.seats.is_empty() { (CLIENT_ROW, 32) } else { (12, 16) };

    let mut shelves = shelves(picture, room);
    let waiting_rows = rows_for(to_u32(picture.waiting.len()), room - WAITING_LABEL, SMALLEST);
    let waiting_height = if picture.waiting.is_empty() { 0 } else { waiting_rows * PITCH + 4 };
    let under_floor = waiting_height + shelves.last().map_or(0, |shelf| shelf.bottom() + 6);
    let lanes_height = to_u32(picture.lanes.len()) * LANE + 13;
    let most_names = picture.cards.iter().map(|card| names(story, card).len()).max();
    let names_height = (to_u32(most_names.unwrap_or(0)) * NAME).saturating_sub(5);
    let sheet = if picture.has_traffic && story.is_none() { 0 } else { SHEET };
    let taken = top + lanes_height + under_floor.max(sheet) + (lines - 1) * between;
    let free = height.saturating_sub(taken) / lines;
    let fitting = free.saturating_sub(inside.first_row + 4 + names_height) / PITCH;
    let row_width = card_width - inside.left - inside.right;
    let rows =
        rows(picture, row_width, fitting, compact).max(least_rows(picture, story, row_width));
    let card_height = inside.first_row + rows * PITCH + 4;

    // A single short row looks lost at the left: it is centred, but never moved by a state.
    let used = to_u32(columns.min(count.max(1))) * (card_width + gap) - gap;
    let left = MARGIN + room.saturating_sub(used) / 2;
    let cards: Vec<Area> = (0..count)
        .map(|k| Area {
            x: left + to_u32(k % columns) * (card_width + gap),
            y: top + to_u32(k / columns) * (card_height + between + names_height),
            w: card_width,
            h: card_height,
        })
        .collect();
    let below_cards = cards.last().map_or(top, |card| card.bottom()) + names_height;
    let floor = below_cards + lanes_height;
    let waiting = (waiting_height > 0).then(|| Area {
        x: MARGIN,
        y: floor + 4,
        w: room,
        h: waiting_height - 8,
    });
    for shelf in &mut shelves {
        shelf.y += floor + waiting_height + 2;
    }
    let first_lane = Area { x: MARGIN - 6, y: below_cards + 8, w: room + 12, h: LANE - 2 };
    Layout {
        picture,
        story,
        customer: None,
        width,
        height: floor + under_floor,
        lanes: lanes(picture, &cards, first_lane),
        cards,
        rows: rows as usize,
        compact,
        gap,
        has_client,
        floor,
        waiting,
        shelves,
        inside,
    }
}

/// The rows of tasks in each card, where so many would fit into the pane.
fn rows(picture: &Picture, row_width: u32, fitting: u32, compact: bool) -> u32 {
    let most = to_u32(picture.cards.iter().map(wanted).max().unwrap_or(0));
    match compact {
        true => rows_for(most, row_width, MARKS[0]).min(fitting),
        // A beginner's few containers keep their names, even if the pane must scroll.
        false if !picture.swarm => most.clamp(2, 9),
        false => most.clamp(2, 9).min(fitting.max(most.clamp(1, 3))),
    }
}

/// The rows that give a box to all that is [`boxed`], and everything else the smallest mark.
fn least_rows(picture: &Picture, story: Option<&Story>, row_width: u32) -> u32 {
    let needed = |card: &Card| {
        let boxes = to_u32(boxed(picture, story, card).len());
        let others = to_u32(wanted(card)) - boxes;
        boxes + if others == 0 { 0 } else { rows_for(others, row_width, SMALLEST) }
    };
    picture.cards.iter().map(needed).max().unwrap_or(0).max(1)
}

/// An overlay spans all machines, and a bridge only its own.
fn lanes(picture: &Picture, cards: &[Area], first: Area) -> Vec<Area> {
    let mut areas = Vec::new();
    for (k, lane) in (0..).zip(&picture.lanes) {
        let mut area = Area { y: first.y + k * LANE, ..first };
        if let LaneKind::Bridge(machine) = lane.kind
            && let Some(card) = cards.get(machine.0 as usize)
        {
            (area.x, area.w) = (card.x, card.w + 8);
        }
        areas.push(area);
    }
    areas
}

/// The shelves side by side, line by line, from the height 0.
fn shelves(picture: &Picture, room: u32) -> Vec<Area> {
    let (mut x, mut y) = (0, 0);
    let place = |shelf: &Shelf| {
        let members: u32 = shelf.members.iter().map(|(name, _)| member_width(name)).sum();
        let whole = shelf_head(shelf) + members;
        let w = whole.min(room);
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
        let (n, most) = (to_u32(count), ((room + gap) / (97 + gap)).max(1));
        let columns = n.div_ceil(n.div_ceil(most));
        return (columns as usize, (room + gap) / columns - gap);
    }
    let n = to_u32(count.max(1));
    let alone = (room + gap).checked_div(n).unwrap_or(room).saturating_sub(gap);
    if count <= 5 && alone >= 116 {
        return (count.max(1), alone.min(300));
    }
    let most = ((room + gap) / (148 + gap)).max(1);
    // Even rows: 6 cards in a room for 5 are two rows of 3.
    let lines = n.div_ceil(most);
    let columns = n.div_ceil(lines).max(1);
    (columns as usize, ((room + gap) / columns - gap).min(232))
}

/// A text of monospaced letters, cut to a width.
pub(crate) fn fit(text: &str, width: u32) -> String {
    squeeze(text, (width.saturating_mul(10) / 67) as usize)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn picture(count: usize) -> Picture {
        let card =
            |k: usize| Card { number: to_u32(k), name: format!("node{k}"), ..Card::default() };
        Picture { cards: (0..count).map(card).collect(), swarm: true, ..Picture::default() }
    }

    #[test]
    fn nothing_overlaps_and_nothing_leaves_the_pane() {
        for count in [1, 2, 3, 5, 6, 9, 15, 16, 50] {
            for width in [360, 390, 700, 1014, 1500] {
                let picture = picture(count);
                let layout = place(&picture, None, (width, 306), false);
                assert_eq!(layout.cards.len(), count);
                for (k, a) in layout.cards.iter().enumerate() {
                    assert!(a.right() <= width, "{count} cards in {width}: {a:?}");
                    assert!(a.bottom() < layout.floor, "{count} in {width}");
                    for b in layout.cards.iter().skip(k + 1) {
                        let apart = a.right() <= b.x || b.right() <= a.x;
                        assert!(apart || a.bottom() <= b.y, "{count} in {width}: {a:?} {b:?}");
                    }
                }
                assert!(layout.floor <= layout.height);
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
                let layout = place(&picture, None, (width, 306), false);
                let (card, places) =
                    (layout.cards[0], layout.places(&picture.cards[0], layout.cards[0]));
                assert_eq!(places.len(), tasks);
                // Where all have their boxes, a task keeps its row when it fails.
                let first = places.iter().min_by_key(|place| (place.y, place.x));
                let has_marks = places.iter().any(|place| place.h != BOX);
                assert_eq!(first, if has_marks { places.last() } else { places.first() });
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
        assert!(place(&picture(9), None, (1014, 306), false).height <= 306);
    }

    #[test]
    fn five_machines_share_one_row_on_a_laptop() {
        let picture = picture(5);
        let layout = place(&picture, None, (1014, 306), false);
        assert!(layout.cards.iter().all(|a| a.y == layout.cards[0].y));
    }

    #[test]
    fn a_telephone_gets_two_columns() {
        let picture = picture(5);
        let layout = place(&picture, None, (390, 600), false);
        assert_eq!(layout.cards[0].y, layout.cards[1].y);
        assert!(layout.cards[2].y > layout.cards[1].y);
    }
}

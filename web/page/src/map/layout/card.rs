//! Where things stand within a machine's card: its ports, its balancer, its tasks and its wires.

use super::{Area, BOX, HEAD, LABEL, Layout, MARKS, PITCH, holds, marks, to_u32, wanted};
use crate::picture::{Card, Picture, TaskBox};
use lesson::story::{Spot, Story};

/// Room in a card above its head, for the way from its ports.
const PORCH: u32 = 7;
/// A port's tab with its gap.
const TAB: u32 = 48;
/// A full card keeps a box for so many tasks that change.
const MOST_BOXED: usize = 2;

/// The measures within a card, which are the same for all.
#[derive(Clone, Copy, Debug)]
pub(super) struct Inside {
    /// From its top to its head's text.
    porch: u32,
    /// The height of its balancer; 0 if none is drawn.
    balancer: u32,
    /// The heights of its rows for Raft and for a refusal, with their gaps; 0 if there is none.
    seat: u32,
    refusal: u32,
    /// From its top to its first row.
    pub(super) first_row: u32,
    /// Beside its rows, for the way of a request.
    pub(super) left: u32,
    /// Beside its rows, for the wires to the lanes.
    pub(super) right: u32,
}

impl Inside {
    pub(super) fn of(
        picture: &Picture,
        story: Option<&Story>,
        has_client: bool,
        compact: bool,
    ) -> Self {
        let porch = if has_client { PORCH } else { 0 };
        let (head, balancer) =
            if compact { (24, 20) } else { (HEAD + 4 + picture.label_lines * LABEL, 33) };
        let balancer = match picture.balances {
            // The strip needs the room more than an idle balancer's address does.
            true if picture.has_traffic && story.is_none() => 18,
            true => balancer,
            false => 0,
        };
        let note = if compact { 21 } else { 34 };
        let seat = if picture.seats.is_empty() { 0 } else { note };
        let refusal = if picture.refusals.is_some() { note } else { 0 };
        let first_row = porch + head + seat + refusal + balancer + 4;
        let wires = |card: &Card| picture.lanes.iter().filter(|lane| lane.reaches(card)).count();
        let wires = to_u32(picture.cards.iter().map(wires).max().unwrap_or(0)).clamp(1, 4);
        let (left, right) = if has_client { (17, 11 + 6 * wires) } else { (10, 10) };
        Self { porch, balancer, seat, refusal, first_row, left, right }
    }
}

/// The spots of a request.
fn spots(story: Option<&Story>) -> impl Iterator<Item = &Spot> {
    story.into_iter().flat_map(|story| &story.steps).map(|step| &step.to)
}

/// The places of the tasks and containers of a card that a request is about.
fn visited(story: Option<&Story>, card: &Card) -> Vec<usize> {
    let parties =
        spots(story).filter_map(Spot::party).chain(story.and_then(|own| own.missed.as_ref()));
    let places: Vec<usize> = parties.filter_map(|party| card.position(party)).collect();
    (0..wanted(card)).filter(|place| places.contains(place)).collect()
}

/// The places on a card that have a box however full it is: a request's stations, the first tasks
/// that change, and those that customers reach if they are few.
pub(super) fn boxed(picture: &Picture, story: Option<&Story>, card: &Card) -> Vec<usize> {
    let mut places = visited(story, card);
    let tasks = || card.tasks.iter().enumerate();
    let is_few = card.tasks.iter().filter(|task| !task.is_faded).count() <= MOST_BOXED;
    let changing = tasks().filter(|(_, task)| task.is_changing).take(MOST_BOXED);
    let called = tasks().filter(|(_, task)| picture.has_traffic && is_few && !task.is_faded);
    for (place, _) in changing.chain(called) {
        if !places.contains(&place) {
            places.push(place);
        }
    }
    places
}

/// The names that a request has looked up on a card.
pub(crate) fn names<'a>(story: Option<&'a Story>, card: &Card) -> Vec<&'a Spot> {
    let is_here =
        |spot: &&Spot| matches!(spot, Spot::Name { machine, .. } if *machine == card.machine());
    spots(story).filter(is_here).collect()
}

impl Layout<'_> {
    pub(crate) fn area(&self, card: &Card) -> Area {
        self.cards.get(card.number as usize).copied().unwrap_or_default()
    }

    /// A card without the room above its head.
    pub(crate) const fn below_porch(&self, card: Area) -> Area {
        Area { y: card.y + self.inside.porch, h: card.h - self.inside.porch, ..card }
    }

    /// The row of a task or container in a card.
    pub(crate) fn row(&self, card: Area, row: usize) -> Area {
        let Inside { first_row, left, right, .. } = self.inside;
        let y = card.y + first_row + to_u32(row) * PITCH;
        Area { x: card.x + left, y, w: card.w - left - right, h: BOX }
    }

    /// The place of a node's balancer, above its tasks.
    pub(crate) fn balancer(&self, card: &Card) -> Option<Area> {
        let (first, h) = (self.row(self.area(card), 0), self.inside.balancer);
        (h > 0).then(|| Area { y: first.y - h - 4, h, ..first })
    }

    /// The place of a manager's role in Raft.
    pub(crate) fn seat(&self, card: &Card) -> Option<Area> {
        self.note_row(card, self.inside.seat, self.inside.refusal)
    }

    /// The place of a node's reason for refusing a task.
    pub(crate) fn refusal(&self, card: &Card) -> Option<Area> {
        self.note_row(card, self.inside.refusal, 0)
    }

    /// A row of some height, so far `above` the balancer.
    fn note_row(&self, card: &Card, height: u32, above: u32) -> Option<Area> {
        let (area, h) = (self.area(card), height.checked_sub(3)?);
        let y = self.row(area, 0).y - 4 - self.inside.balancer - above - height;
        Some(Area { x: area.x + 9, y, w: area.w - 15, h })
    }

    /// The ports on a card's upper edge. One that a request has called has a tab in any case.
    pub(crate) fn tabs(&self, card: &Card) -> Vec<(u16, Area)> {
        let area = self.area(card);
        let room = (area.w.saturating_sub(26) / TAB).max(1) as usize;
        let mut ports: Vec<u16> = card.ports.iter().copied().take(room).collect();
        for spot in spots(self.story.or(self.customer)) {
            if let Spot::Port { machine, port } = spot
                && *machine == card.machine()
                && !ports.contains(port)
            {
                ports.truncate(room - 1);
                ports.insert(0, *port);
            }
        }
        let left = area.middle() - to_u32(ports.len()) * TAB / 2 + 2;
        let tab = |k: u32| Area { x: left + k * TAB, y: area.y - 13, w: TAB - 4, h: 19 };
        ports.into_iter().zip((0..).map(tab)).collect()
    }

    /// Where a card's wire to a lane runs down beside its rows.
    pub(crate) fn wire_x(&self, card: &Card, lane: usize) -> u32 {
        let wired = |lanes: usize| {
            to_u32(self.picture.lanes.iter().take(lanes).filter(|own| own.reaches(card)).count())
        };
        let pitch = (self.inside.right - 11) / wired(usize::MAX).max(1);
        self.area(card).right() - self.inside.right + 11 + wired(lane) * pitch.min(6)
    }

    /// The place of each of a card's tasks, and behind those of each of its containers. What has no
    /// room for a box gets a mark, and then what is [`boxed`] and faults come first.
    pub(crate) fn places(&self, card: &Card, area: Area) -> Vec<Area> {
        let count = wanted(card);
        let below = |row: usize| Area {
            h: (to_u32(self.rows - row) * PITCH).saturating_sub(4),
            ..self.row(area, row)
        };
        if count <= self.rows && !self.compact {
            return (0..count).map(|row| self.row(area, row)).collect();
        }
        let boxed = boxed(self.picture, self.story, card);
        let fits = |boxes: &usize| !self.compact && holds(below(*boxes), MARKS[1]) >= count - boxes;
        let boxes = (0..self.rows).rfind(fits).unwrap_or(0).max(boxed.len());
        let all =
            (0..boxes).map(|row| self.row(area, row)).chain(marks(below(boxes), count - boxes));
        let mut order: Vec<usize> = (0..count).collect();
        order.sort_by_key(|k| {
            let task = card.tasks.get(*k);
            (
                !boxed.contains(k),
                task.is_some_and(|task| task.is_faded),
                !task.is_some_and(TaskBox::is_faulty),
            )
        });
        let mut places: Vec<_> = order.into_iter().zip(all).collect();
        places.sort_by_key(|(k, _)| *k);
        places.into_iter().map(|(_, place)| place).collect()
    }
}

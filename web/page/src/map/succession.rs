//! The line from a task to the one that takes its place.

use super::layout::{Area, BOX, Layout};
use super::route::Line;
use super::shapes::{group, path};
use api::TaskId;
use yew::prelude::*;

/// More lines could not be told apart.
const MOST_LINES: u32 = 6;

pub(super) fn successions(layout: &Layout<'_>) -> Html {
    let tasks = layout.picture.cards.iter().flat_map(|card| &card.tasks);
    let pairs =
        tasks.filter_map(|task| Some((place(layout, task.follows?)?, place(layout, task.id)?)));
    let lines = pairs
        .zip(0..MOST_LINES)
        .map(|((old, new), k)| path("heir", line(old, new, k % 3 * 3).path()));
    group("heirs", lines.collect())
}

/// A task's box, and the card around it.
#[derive(Clone, Copy)]
struct TaskBox {
    card: Area,
    task: Area,
}

/// A line to a small mark would pass through its neighbours, so a mark has no place.
fn place(layout: &Layout<'_>, id: TaskId) -> Option<TaskBox> {
    let (Some(own), _) = layout.picture.task(id)? else { return None };
    let (card, position) = (layout.area(own), own.tasks.iter().position(|task| task.id == id)?);
    let task = *layout.places(own, card).get(position).filter(|task| task.h == BOX)?;
    Some(TaskBox { card, task })
}

/// Runs beside the tasks and below the cards, `apart` from other such lines.
fn line(old: TaskBox, new: TaskBox, apart: u32) -> Line {
    let mut line = Line::at(old.task.x, old.task.waist());
    if old.card != new.card {
        let beside = if old.card.y == new.card.y { old.card.x + 4 + apart } else { old.card.x - 3 };
        line = line.across(beside).upright(new.card.bottom() + 3 + apart / 2);
    }
    line.across(new.card.x + 4 + apart / 2).upright(new.task.waist()).across(new.task.x)
}

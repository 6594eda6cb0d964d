//! A request on the map: its client, its numbered trail, the way back, and where it died.

use super::Drawing;
use super::tiles::labels;
use crate::map::layout::{Layout, Point, Route, Tile};
use crate::map::shapes::{cross, group, number, path, rect, sign};
use lab::request_trace::Seen;
use lesson::story::{Fate, Step, Story};
use yew::prelude::*;

const LAPTOP: &str = "m-4-4h9v6h-9zm-2 9h13";

impl Drawing<'_> {
    /// The trail of the request that is shown. The bar says the same in words.
    pub(super) fn flow(&self) -> Html {
        let (layout, current) = (&self.layout, self.layout.scene.step);
        let Some(story) = layout.scene.story else {
            return html! {};
        };
        let routes: Vec<Route> =
            story.steps.iter().map(|step| layout.route(story, step).unwrap_or_default()).collect();
        let mut parts = lines(layout, story, &routes, current);
        let missed = story.missed.as_ref().and_then(|party| layout.party(party));
        parts.extend(missed.map(|place| rect("unreached", place.area.grown(3), 6)));
        for (k, (step, route)) in story.steps.iter().zip(&routes).enumerate() {
            parts.extend(station(layout, k, step, route));
        }
        html! { <g aria-hidden="true" data-flow="">{ for parts }</g> }
    }

    pub(super) fn client(&self, tile: &Tile<'_>) -> Html {
        let class = match self.layout.scene.story.map(|story| story.seen) {
            None | Some(Seen::Waiting) => "client",
            Some(seen) if seen.is_failure() => "client bad",
            Some(_) => "client good",
        };
        let mut parts = vec![rect("", tile.area, 6), labels(tile)];
        parts.extend(tile.steps.is_empty().then(|| sign(tile.sign(0), LAPTOP)));
        group(class, parts)
    }
}

/// Whether the step that the learner has chosen is the recovery.
fn is_returning(story: &Story, current: Option<usize>) -> bool {
    current.and_then(|k| story.steps.get(k)).is_some_and(|step| step.fate == Fate::Returns)
}

fn has_answer(story: &Story) -> bool {
    story.steps.last().is_some_and(|step| step.fate == Fate::Returns)
}

/// Whether an answer has come back over a step.
fn is_answered(story: &Story, k: usize) -> bool {
    story.steps.get(k).is_some_and(|step| step.is_answered)
}

fn lines(
    layout: &Layout<'_>,
    story: &Story,
    routes: &[Route],
    current: Option<usize>,
) -> Vec<Html> {
    let mut lines = Vec::new();
    for (k, Route { travelled, missed }) in routes.iter().enumerate() {
        if travelled.points.is_empty() {
            continue;
        }
        lines.push(match current {
            _ if is_returning(story, current) && is_answered(story, k) => {
                path("flow back", travelled.clone().reversed().path())
            }
            Some(chosen) if chosen != k => path("flow aside", travelled.path()),
            Some(_) | None => path("flow", travelled.path()),
        });
        lines.extend((!missed.points.is_empty()).then(|| path("unreached", missed.path())));
    }
    let first = story.steps.first().filter(|_| has_answer(story) && current.is_none());
    if let Some(back) = first.and_then(|first| layout.outer_line(first, 8)) {
        lines.push(path("flow back", back.reversed().path()));
    }
    lines
}

/// A step's number at its station, or a cross where the request died.
fn station(layout: &Layout<'_>, k: usize, step: &Step, route: &Route) -> Option<Html> {
    let (area, is_failure) = (layout.spot(&step.to)?, step.fate.is_failure());
    let is_here =
        if is_failure { route.missed.points.is_empty() } else { layout.scene.step == Some(k) };
    let mut parts = Vec::from_iter(is_here.then(|| rect("here", area.grown(1), 6)));
    if let Some(Point { x, y }) = layout.number_at(k, route) {
        parts.push(if is_failure { cross(x, y) } else { number(x, y, k) });
    }
    Some(group(if is_failure { "station died" } else { "station" }, parts))
}

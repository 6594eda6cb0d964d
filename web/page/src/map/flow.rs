//! A request on the map: its client, its numbered trail, the way back, and where it died.

use super::layout::{Area, Layout, fit, to_u32, width_of};
use super::pane::Props;
use super::route::{Line, Point, Route};
use super::shapes::{circle, group, path, rect, text};
use lab::tracing::Seen;
use lesson::story::{Fate, Spot, Step, Story};
use locale::text;
use rehearsal::strip::Visit;
use yew::prelude::*;

/// The distance between two numbers at one station.
pub(super) const NUMBER: u32 = 17;

/// The client, and the trail of the request that is shown. The sheet says the same in words.
pub(super) fn flow(props: &Props, layout: &Layout<'_>) -> Html {
    let Some(story) = layout.story else {
        return match layout.customer {
            Some(way) => latest_customer(props, layout, way),
            None => group("client", client(layout, text!(props.tongue => "page.way.client"))),
        };
    };
    let current = props.request.as_ref().and_then(|shown| shown.step);
    let routes: Vec<Route> =
        story.steps.iter().map(|step| layout.route(step).unwrap_or_default()).collect();
    let mut parts = lines(layout, story, &routes, current);
    parts.push(dot(story, &routes, current));
    parts.push(client_with_result(layout, story));
    parts.extend(story.missed.iter().filter_map(|party| layout.party(party)).map(missed));
    parts.extend(tally(layout, story));
    for (k, (step, route)) in story.steps.iter().zip(&routes).enumerate() {
        let before = story.steps.iter().take(k);
        let visits = before.filter(|earlier| layout.spot(&earlier.to) == layout.spot(&step.to));
        let shift = to_u32(visits.count()) * NUMBER;
        parts.extend(station(layout, (k, step), route, shift, current));
    }
    html! { <g aria-hidden="true" data-flow="">{ for parts }</g> }
}

/// A thin trail without numbers, which moves on with each customer.
fn latest_customer(props: &Props, layout: &Layout<'_>, way: &Story) -> Html {
    let mut parts = client(layout, text!(props.tongue => "page.traffic.customers"));
    for Route { travelled, .. } in way.steps.iter().filter_map(|step| layout.route(step)) {
        parts.push(path("trickle", travelled.path()));
    }
    let last = props.traffic.as_ref().and_then(|traffic| traffic.latest.visits.last());
    group(
        if last.is_some_and(Visit::is_lost) { "client customers bad" } else { "client customers" },
        parts,
    )
}

fn client(layout: &Layout<'_>, name: &str) -> Vec<Html> {
    let sign = layout.client();
    let screen = format!("M{} {}h11v7h-11zm-2 10h15", sign.x + 8, sign.y + 5);
    let tie = |card: Area| Line::at(card.x + 12, sign.bottom()).upright(card.y).path();
    vec![
        layout.client_card().map(|card| path("tie", tie(card))).unwrap_or_default(),
        rect("sign", sign, 6),
        path("tg", screen),
        text("t11 sb", sign.x + 26, sign.y + 14, name),
    ]
}

fn client_with_result(layout: &Layout<'_>, story: &Story) -> Html {
    let sign = layout.client();
    let mut parts = client(layout, &story.client);
    parts.push(text("mn t11 sb e seen", sign.right() - 8, sign.y + 14, &story.result));
    let class = match (story.seen == Seen::Waiting, story.seen.is_failure()) {
        (true, _) => "client waits",
        (_, true) => "client bad",
        (_, false) => "client good",
    };
    group(class, parts)
}

/// Whether the step that the learner has chosen is the way back.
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
    if let Some(back) = first.and_then(|first| layout.outer_route(first, 9)) {
        lines.push(path("flow back", back.travelled.reversed().path()));
    }
    lines
}

/// The dot that runs once along the chosen step, or along the whole way and back.
fn dot(story: &Story, routes: &[Route], current: Option<usize>) -> Html {
    let mut line = Line::default();
    for (k, route) in routes.iter().enumerate() {
        if current.is_none_or(|chosen| chosen == k) {
            line = line.then(&route.travelled);
        }
    }
    for (k, route) in routes.iter().enumerate().rev() {
        if is_answered(story, k) && (current.is_none() || is_returning(story, current)) {
            line = line.then(&route.travelled.clone().reversed());
        }
    }
    // Only a new element starts the animation again.
    let key = format!("{} {}", story.id.0, current.map_or(0, |k| k + 1));
    html! { <g>{ for [html! { <path {key} class="dot" pathLength="100" d={line.path()} /> }] }</g> }
}

fn missed(area: Area) -> Html {
    rect("unreached", area.grown(3), 6)
}

/// The number of answers on each task that has given some.
fn tally(layout: &Layout<'_>, story: &Story) -> Vec<Html> {
    let mut counts = Vec::new();
    for count in &story.tally {
        let Some(task) = layout.party(&count.party) else { continue };
        let words = format!("{}×", count.answers);
        let w = width_of(&words) + 8;
        let at = Area { x: task.right() + 3 - w, y: task.y - 8, w, h: 15 };
        counts.push(group(
            "tally",
            vec![rect("", at, 7), text("mn t11 b mid", at.middle(), at.y + 11, &words)],
        ));
    }
    counts
}

/// A step's number at its station, or a cross where the request died.
fn station(
    layout: &Layout<'_>,
    (k, step): (usize, &Step),
    route: &Route,
    shift: u32,
    current: Option<usize>,
) -> Option<Html> {
    let area = layout.spot(&step.to)?;
    let mut parts = sign(&step.to, area);
    let Point { x, y } = match (&step.to, step.fate) {
        (Spot::Port { .. }, Fate::Lost(_)) if route.missed.points.is_empty() => {
            Point { x: area.middle(), y: area.y - 6 }
        }
        (_, Fate::Lost(_)) => route.travelled.end(),
        (Spot::Client, Fate::Dies) => Point { x: area.x + 13, y: area.waist() },
        (Spot::Client, _) => {
            Point { x: area.right() - width_of(&layout.story?.result) - 23, y: area.waist() }
        }
        (Spot::Port { .. }, _) => Point { x: area.x + 8, y: area.y - 4 },
        (Spot::Balancer { .. }, _) => Point { x: area.x + 11 + shift, y: area.bottom() - 10 },
        (Spot::Container { .. }, _) if shift > 0 => Point { x: area.right(), y: area.waist() },
        (Spot::Container { .. } | Spot::Name { .. } | Spot::Internet, _) => {
            Point { x: area.x + 12, y: area.waist() }
        }
    };
    let fails_here = step.fate.is_failure() && route.missed.points.is_empty();
    if fails_here || current == Some(k) && !step.fate.is_failure() {
        parts.push(rect("here", area.grown(2), 7));
    }
    if step.fate.is_failure() {
        parts.push(circle("flownum", x, y, 10));
        parts.push(path("cross", format!("M{x} {y}m-4-4l8 8m0-8l-8 8")));
        return Some(group("station died", parts));
    }
    let number = k + 1;
    parts.push(circle("flownum", x, y, if number < 10 { 8 } else { 10 }));
    parts.push(text("flownumt", x, y + 4, &number.to_string()));
    Some(group("station", parts))
}

/// The sign of a station that exists only while a request is shown.
fn sign(spot: &Spot, area: Area) -> Vec<Html> {
    let words = match spot {
        Spot::Internet => "internet".to_owned(),
        Spot::Name { name, address, is_asked, .. } => {
            let kind = if *is_asked { "DNS" } else { "VIP" };
            let (address, room) = (address.as_deref().unwrap_or("?"), area.w - 24);
            let forms = [format!("{kind} {name} → {address}"), format!("{name} → {address}")];
            let whole = forms.into_iter().find(|form| width_of(form) <= room);
            whole.unwrap_or_else(|| fit(&format!("{kind} {name}"), room))
        }
        Spot::Client | Spot::Port { .. } | Spot::Balancer { .. } | Spot::Container { .. } => {
            return Vec::new();
        }
    };
    vec![rect("sign", area, 9), text("mn t11", area.x + 23, area.waist() + 4, &words)]
}

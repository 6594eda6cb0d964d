//! Requests on the map: the ports of each machine, and the way of the last request, numbered.
//!
//! **Invariant:** the way runs between the cards and below them, so it crosses no text.

use super::layout::{Area, BOX, Layout};
use super::pane::Props;
use super::shapes::{rect, ring, text};
use super::svg::activate;
use super::{Action, Shown};
use crate::picture::Card;
use crate::picture::stations::stations;
use lab::{HttpOutcome, HttpReply};
use locale::say;
use yew::prelude::*;

/// A port's tab with its gap.
const TAB: u32 = 48;

/// The tab of a port on a card's lower edge, if there is room for it.
pub(super) fn port_tab(card: &Card, a: Area, port: u16) -> Option<Area> {
    let tabs = u32::try_from(card.ports.len()).ok()?.min((a.w.saturating_sub(26) / TAB).max(1));
    let (k, _) = (0..tabs).zip(&card.ports).find(|(_, own)| **own == port)?;
    let x = a.middle() - tabs * TAB / 2 + k * TAB + 2;
    Some(Area { x, y: a.bottom() - 10, w: TAB - 4, h: 20 })
}

/// Tabs of open ports: round where the mesh answers, square where one container does.
pub(super) fn ports(props: &Props, card: &Card, a: Area) -> Html {
    let tab = |port: &u16| {
        let at = port_tab(card, a, *port)?;
        let mesh = card.mesh.contains(port);
        let (act, key) = activate(props, Action::Request { host: card.name.clone(), port: *port });
        Some(html! {
            <g role="button" tabindex="0" class="hit" onclick={act} onkeydown={key}
                data-port={port.to_string()} data-host={card.name.clone()}
                aria-label={say!(props.tongue => "page.send-to", port, machine = card.name)}>
                { if mesh { rect("port", at, 10) } else { rect("port own", at, 0) } }
                { text("mn t11 sb mid", at.middle(), at.y + 14, &format!(":{port}")) }
                { ring(at) }
            </g>
        })
    };
    let tabs: Vec<Html> = card.ports.iter().filter_map(tab).collect();
    let more = card.ports.len() - tabs.len();
    html! {
        <>
            { for tabs }
            if more > 0 { { text("t11 i2 halo", a.x + 4, a.bottom() + 4, &format!("+{more}")) } }
        </>
    }
}

/// The place among a card's tasks and containers of the one that answered the last request.
fn answering(props: &Props, card: &Card) -> Option<usize> {
    let reply = props.request.as_ref()?.reply.as_ref()?;
    let HttpOutcome::Ok { container, .. } = &reply.outcome else {
        let task = stations(reply).task?;
        return card.tasks.iter().position(|own| own.id == task);
    };
    let tasks = card.tasks.iter().map(|task| task.container);
    tasks
        .chain(card.containers.iter().map(|own| Some(own.id)))
        .position(|id| id == Some(*container))
}

/// The lines and the numbered stations of a request.
#[derive(Default)]
struct Way {
    lines: Vec<String>,
    stations: Vec<(u32, u32)>,
    /// The place for a port that was called on a machine without any.
    closed: Option<Area>,
    /// The small mark of the task that answered, which the line cannot reach.
    mark: Option<Area>,
}

/// The way of the last request. It fades when the cluster is no longer the one that it met.
pub(super) fn flow(props: &Props, layout: &Layout, shown: &Shown) -> Html {
    let Some(reply) = &shown.reply else { return html! {} };
    let Way { lines, stations, closed, mark } = way(props, layout, reply).unwrap_or_default();
    let ended = !matches!(reply.outcome, HttpOutcome::Ok { .. });
    let station = |(k, (x, y)): (usize, &(u32, u32))| {
        let died = ended && k + 1 == stations.len();
        let sign = if died { "×".into() } else { (k + 1).to_string() };
        html! {
            <>
                <circle class={if died { "flownum died" } else { "flownum" }} cx={x.to_string()}
                    cy={y.to_string()} r="9" />
                { text("flownumt", *x, y + 4, &sign) }
            </>
        }
    };
    html! {
        <g aria-hidden="true"
            data-flow={if shown.is_stale(&props.picture) { "stale" } else { "fresh" }}>
            { for lines.into_iter().map(|d| html! {
                <path class="flow" {d} marker-end="url(#ar)" />
            }) }
            { mark.map(|at| rect("hl", at, 2)) }
            if let Some(at) = closed {
                { rect("port closed", at, 4) }
                { text("mn t11 mid", at.middle(), at.y + 14, &format!(":{}", reply.port)) }
            }
            { for stations.iter().enumerate().map(station) }
        </g>
    }
}

fn way(props: &Props, layout: &Layout, reply: &HttpReply) -> Option<Way> {
    let (went, cards) = (stations(reply), &props.picture.cards);
    let placed = |k: usize| Some((cards.get(k)?, *layout.cards.get(k)?));
    let called = || cards.iter().position(|card| [&card.name, &card.ip].contains(&&reply.host));
    let (card, entry) = placed(went.entry.or_else(called)?)?;
    let (below, beside) = if layout.compact { (9, 4) } else { (20, 7) };
    let (x, y) =
        (port_tab(card, entry, reply.port).unwrap_or(entry).middle(), entry.bottom() + below);
    let tab = Area { x: x - 22, y: entry.bottom() - 10, w: TAB - 4, h: 20 };
    let closed = (card.ports.is_empty() && !layout.compact).then_some(tab);
    let mut way = Way { lines: Vec::new(), stations: vec![(x, y)], closed, mark: None };
    let mut from = format!("M{x} {y}");

    let mut published = props.picture.services.iter().filter(|s| !s.ports.is_empty());
    let chip = published.position(|service| Some(service.id) == went.service);
    if let Some(chip) = chip.and_then(|k| layout.chips.get(k)) {
        // A card of an upper row is left by the gap at its right.
        if layout.cards.last().is_some_and(|last| last.y > entry.y) {
            from += &format!("H{}V{}", entry.right() + beside - 4, layout.band.y - 22);
        }
        // Each line takes the side that it comes from or goes to.
        let left = went
            .end
            .and_then(placed)
            .is_some_and(|(_, end)| end.x < chip.x + 24 && x > chip.x + 24);
        let (into, out) = if left { (34, 13) } else { (13, 34) };
        way.lines.push(format!("{from}H{}V{}", chip.x + into, chip.y));
        way.stations.push((chip.x + 13, chip.y + 11));
        from = format!("M{} {}V{}", chip.x + out, chip.y, layout.band.y - 7);
    }
    if let Some((card, end)) = went.end.and_then(placed) {
        let place = answering(props, card).and_then(|k| layout.places(card, end).get(k).copied());
        let to = place.unwrap_or(end);
        way.mark = place.filter(|place| place.h < BOX);
        let (x, y) = (end.x - beside, to.y + to.h / 2);
        way.lines.push(format!("{from}H{x}V{y}H{}", to.x.min(end.x + 10)));
        way.stations.push((x, y + 18));
    }
    Some(way)
}

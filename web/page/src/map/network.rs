//! The network at rest: each machine's ports and balancer, the lanes, and the wires between them.

use super::Action;
use super::flow::NUMBER;
use super::layout::{Area, BOX, Layout, fit, to_u32, width_of};
use super::pane::Props;
use super::route::Line;
use super::shapes::{circle, group, path, rect, ring, text};
use super::svg::activate;
use crate::picture::{Card, Lane, LaneKind};
use crate::widgets::service_class;
use lesson::story::{Spot, Turn};
use locale::{Tongue, say, text};
use shell::DeskInput;
use yew::prelude::*;

/// The tints of the lanes and their wires, which repeat. A wire also ends in a dot on its lane.
const TINTS: [&str; 4] = ["lane n1", "lane n2", "lane n3", "lane n4"];

/// Tabs of ports: round where the mesh answers, square where one container does.
pub(super) fn ports(props: &Props, layout: &Layout<'_>, card: &Card) -> Html {
    let tab = |(port, at): (u16, Area)| {
        let request =
            DeskInput::Request { host: card.name.clone(), port, path: "/".into(), from: None };
        let (onclick, onkeydown) = activate(props, Action::Send(request));
        let shape = match (card.ports.contains(&port), card.mesh.contains(&port)) {
            (false, _) => rect("port closed", at, 4),
            (true, true) => rect("port", at, 10),
            (true, false) => rect("port own", at, 0),
        };
        html! {
            <g role="button" tabindex="0" class="hit" {onclick} {onkeydown}
                data-port={port.to_string()} data-host={card.name.clone()}
                aria-label={say!(props.tongue => "page.send-to", port, machine = card.name)}>
                { shape }
                { text("mn t11 sb mid", at.middle(), at.y + 14, &format!(":{port}")) }
                { ring(at) }
            </g>
        }
    };
    let (tabs, area) = (layout.tabs(card), layout.area(card));
    let more = card.ports.iter().filter(|port| tabs.iter().all(|(own, _)| own != *port)).count();
    let more = (more > 0).then(|| text("t11 i2 e", area.right(), area.y - 3, &format!("+{more}")));
    tabs.into_iter().map(tab).chain(more).collect()
}

/// A node's balancer: its own address, and its turns while a request passes it. Of several
/// passages it shows the first, or the last that the learner has stepped to.
pub(super) fn balancer(props: &Props, layout: &Layout<'_>, card: &Card) -> Option<Html> {
    let area = layout.balancer(card)?;
    let current = props.request.as_ref().and_then(|shown| shown.step).unwrap_or(0);
    let mut passages = Vec::new();
    for (k, step) in layout.story.iter().flat_map(|story| &story.steps).enumerate() {
        if let Spot::Balancer { machine, address, turns } = &step.to
            && *machine == card.machine()
        {
            passages.push((k, address, turns));
        }
    }
    let word = text!(props.tongue => "page.way.balancer");
    let (is_tall, foot) = (area.h > BOX, area.bottom() - 6);
    let mut parts = vec![rect("", area, 7)];
    let shown = passages.iter().rfind(|(k, ..)| *k <= current).or(passages.first());
    let Some((_, address, turns)) = shown else {
        let own = &card.balancer.first()?.ip;
        parts.push(text("t10 i2", area.x + 5, area.y + 13, word));
        parts.extend(is_tall.then(|| text("mn t11 i2", area.x + 5, foot, own)));
        return Some(group("balancer", parts));
    };
    parts.extend(is_tall.then(|| text("t10", area.x + 5, area.y + 11, word)));
    if is_tall && (width_of(word) + width_of(address)) * 9 / 10 + 8 <= area.w {
        parts.push(text("mn t10 e", area.right() - 4, area.y + 11, address));
    }
    let taken = to_u32(passages.len()) * NUMBER + 5;
    let row = Area { x: area.x + taken, y: foot - 11, w: area.w.saturating_sub(taken), h: 14 };
    parts.extend(ring_of(turns, row));
    Some(group("balancer used", parts))
}

/// The turns in a row. The chosen one is filled, and has its whole name where there is room. If
/// not all turns have room, it comes first.
fn ring_of(turns: &[Turn], row: Area) -> Vec<Html> {
    let others = turns.iter().filter(|turn| !turn.is_chosen).map(|turn| width_of(&turn.label) + 8);
    let left = row.w.saturating_sub(others.sum::<u32>() + 8);
    let words = |turn: &Turn| match turn.is_chosen && width_of(&turn.name) <= left {
        true => turn.name.clone(),
        false => turn.label.clone(),
    };
    let width = |turn: &Turn| width_of(&words(turn)) + 8;
    let all_fit = turns.iter().map(width).sum::<u32>() <= row.w;
    let first = if all_fit { 0 } else { turns.iter().take_while(|turn| !turn.is_chosen).count() };
    let (mut x, mut parts) = (row.x, Vec::new());
    for turn in turns.iter().cycle().skip(first).take(turns.len()) {
        if !all_fit && !turn.is_chosen && x + width(turn) + 12 > row.right() {
            parts.push(text("t10", x, row.y + 11, "…"));
            break;
        }
        let at = Area { x, w: width(turn) - 2, ..row };
        let chip =
            vec![rect("", at, 3), text("mn t11 sb mid", at.middle(), at.y + 11, &words(turn))];
        parts.push(group(if turn.is_chosen { "turn chosen" } else { "turn" }, chip));
        x += width(turn);
    }
    parts
}

/// The lanes, and above all of them their wires.
pub(super) fn lanes(tongue: Tongue, layout: &Layout<'_>) -> Html {
    let (mut bands, mut wires) = (Vec::new(), Vec::new());
    for (k, (lane, area)) in layout.picture.lanes.iter().zip(&layout.lanes).enumerate() {
        let class = TINTS[k % TINTS.len()];
        bands.push(html! {
            <g {class} data-lane={lane.name.clone()}>
                { rect("band", *area, 6) }{ for labels(tongue, layout, lane, *area) }
            </g>
        });
        let cards = layout.picture.cards.iter().filter(|_| layout.has_client);
        wires.push(group(class, cards.flat_map(|card| wire(layout, card, (k, lane))).collect()));
    }
    bands.into_iter().chain(wires).collect()
}

/// A card's wire to a lane, with a dot for each thing that is attached.
fn wire(layout: &Layout<'_>, card: &Card, (k, lane): (usize, &Lane)) -> Vec<Html> {
    let places = layout.places(card, layout.area(card)).into_iter().zip(lane.attached(card));
    let balancer = layout.balancer(card).filter(|_| lane.has_any(&card.balancer));
    let attached = places.filter(|(_, is_attached)| *is_attached).map(|(place, _)| place);
    let attached: Vec<Area> = balancer.into_iter().chain(attached).collect();
    let Some(top) = attached.iter().map(|place| place.waist()).min() else { return Vec::new() };
    let (x, down) = (layout.wire_x(card, k), layout.wire(card, k, top));
    let (mut lines, mut dots) = (down.path(), format!("M{} {}h0", down.end().x, down.end().y));
    // A wire to a small mark would pass through its neighbours.
    for place in attached.iter().filter(|place| place.w > place.h) {
        lines += &Line::at(place.right(), place.waist()).across(x).path();
        dots += &format!("M{x} {}h0", place.waist());
    }
    vec![path(if card.plugged { "wire" } else { "wire cut" }, lines), path("joints", dots)]
}

/// The stretches of a lane that no wire crosses, from the left.
fn stretches(layout: &Layout<'_>, lane: Area) -> Vec<Area> {
    let top = layout.cards.first().map_or(0, |first| first.y);
    let (mut x, mut free) = (lane.x + 8, Vec::new());
    for card in layout.cards.iter().filter(|card| layout.has_client && card.y == top) {
        let wires = layout.row(*card, 0).right() + 8;
        if (x..lane.right()).contains(&wires) {
            free.push(Area { x, w: wires - x, ..lane });
            x = card.right() + 12;
        }
    }
    free.push(Area { x, w: lane.right().saturating_sub(x), ..lane });
    free
}

/// Takes room for a text from the first stretch that has it.
fn take_room(stretches: &mut [Area], width: u32) -> Option<u32> {
    let free = stretches.iter_mut().find(|free| free.w >= width)?;
    let x = free.x;
    (free.x, free.w) = (x + width + 10, free.w.saturating_sub(width + 10));
    Some(x)
}

/// A lane's name, and as much as has room of its subnet and of the names on it.
fn labels(tongue: Tongue, layout: &Layout<'_>, lane: &Lane, area: Area) -> Vec<Html> {
    let (mut free, y) = (stretches(layout, area), area.y + 12);
    let room = free.first().map_or(0, |first| first.w);
    let whole = say!(tongue => "page.way.network", name = lane.name);
    let name = if width_of(&whole) <= room { whole } else { fit(&lane.name, room) };
    let about = match lane.kind {
        LaneKind::Ingress if layout.picture.services.iter().all(|own| own.ports.is_empty()) => {
            text!(tongue => "page.ingress-no-port")
        }
        LaneKind::Ingress => text!(tongue => "page.mesh"),
        LaneKind::Overlay => "",
        LaneKind::Bridge(_) => "bridge",
    };
    let mut parts = Vec::new();
    for (class, words) in
        [("mn t11 sb", name.as_str()), ("mn t11 i2", &lane.subnet), ("t11 i2", about)]
    {
        parts.extend(take_room(&mut free, width_of(words)).map(|x| text(class, x, y, words)));
    }
    let mut left_out = 0;
    for name in &lane.names {
        let about = if name.vip.is_empty() { "dnsrr" } else { "VIP " };
        let forms = [format!("{}: {about}{}", name.service, name.vip), name.service.clone()];
        let placed =
            forms.iter().find_map(|form| Some((take_room(&mut free, width_of(form) + 11)?, form)));
        let Some((x, words)) = placed else {
            left_out += 1;
            continue;
        };
        let name_parts = vec![circle("vipdot", x + 4, y - 4, 4), text("mn t11", x + 11, y, words)];
        parts.push(group(service_class(name.hue), name_parts));
    }
    let more = take_room(&mut free, 16).filter(|_| left_out > 0);
    parts.extend(more.map(|x| text("t11 i2", x, y, &format!("+{left_out}"))));
    parts
}

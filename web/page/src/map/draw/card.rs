//! A machine's card: its outline, its head, its seat in Raft and its ports.

use super::Drawing;
use super::tiles::labels;
use crate::map::Action;
use crate::map::choice::Choice;
use crate::map::layout::{Area, Kind, PlacedCard, Tile};
use crate::map::shapes::{group, hatch, rect, ring, sign, socket};
use crate::map::standing::{condition, standing_word};
use crate::picture::{Card, Port, Standing};
use crate::widgets::service_class;
use api::{Availability, Protocol};
use lab::RaftRole;
use locale::say;
use terminal::WorkbenchInput;
use web_common::managers::{Seat, Timer};
use wire::Picked;
use yew::prelude::*;

/// The signs that the machines have on their terminals' tabs too.
const GLYPHS: [&str; 6] = [
    "m0-5.5l4.7 2.7v5.6l-4.7 2.7-4.7-2.7v-5.6z",
    "m-5 0a5 5 0 1010 0a5 5 0 10-10 0",
    "m-4.5-4.5h9v9h-9z",
    "m0-5l5.5 9.5h-11z",
    "m0-5.5l5.5 5.5-5.5 5.5-5.5-5.5z",
    "m0-5.5l5.5 4-2.1 6.5h-6.8l-2.1-6.5z",
];

impl Drawing<'_> {
    pub(super) fn card(&self, placed: &PlacedCard<'_>) -> Html {
        let (PlacedCard { card, area, .. }, props) = (placed, self.props);
        let (language, picture) = (props.language, self.layout.scene.picture);
        let this = Choice::Machine(card.name.clone());
        let is_marked = props.choice.as_ref() == Some(&this)
            || matches!(&props.pointed, Some(Picked::Machine(name)) if *name == card.name);
        let class = match (card.powered, card.plugged, card.standing.manages()) {
            (false, ..) => "mc off",
            (_, false, _) => "mc cut",
            (.., true) => "mc mgr",
            (.., false) => "mc",
        };
        let is_drained = card.powered && card.availability == Some(Availability::Drain);
        let is_open = placed.tiles.iter().any(|tile| matches!(tile.kind, Kind::Balancer));
        let has_work = picture.lanes.iter().any(|lane| !lane.vips.is_empty() && lane.reaches(card));
        let words = [
            &card.name,
            &card.ip,
            standing_word(language, card),
            &condition(language, picture, card),
        ];
        let (onclick, _) = self.choose(this);
        html! {
            <g role="listitem" aria-label={words.join(", ")} key={card.name.clone()} {onclick}
                data-machine={card.name.clone()} data-role={role_name(card)}
                data-power={if card.powered { "on" } else { "off" }}>
                { rect(class, *area, 8) }
                if is_drained { { hatch(*area) } }
                if is_marked { { rect("hl", *area, 8) } }
                if has_work && !is_open { { socket(language, placed.socket()) } }
                { self.wires(&placed.wires) }
                <g>{ for (0..placed.tiles.len()).map(|place| self.keyed(placed, place)) }</g>
            </g>
        }
    }

    /// A task keeps its element while others come and go, so it grows only once.
    fn keyed(&self, placed: &PlacedCard<'_>, place: usize) -> Html {
        let tile = &placed.tiles[place];
        let key = match (tile.units().first().and_then(|unit| unit.task_id()), &tile.kind) {
            (Some(task), _) => task.to_string(),
            (None, Kind::Port(port)) => port.label(),
            (None, _) => place.to_string(),
        };
        html! { <g {key}>{ self.tile(Some(placed.card), tile) }</g> }
    }

    pub(super) fn head(&self, card: &Card, tile: &Tile<'_>) -> Html {
        let (onclick, onkeydown) = self.choose(Choice::Machine(card.name.clone()));
        let glyph = GLYPHS[usize::from(card.hue).saturating_sub(1) % GLYPHS.len()];
        html! {
            <g role="button" tabindex="0" class="hit head" {onclick} {onkeydown}
                data-speaks={card.name.clone()}>
                { rect("clear", tile.area, 0) }
                if tile.signs > 0 { { sign(tile.sign(0), glyph) } }
                { labels(tile) }
                { ring(tile.area) }
            </g>
        }
    }

    /// A tab is round where the mesh answers, and square where one container does. A click sends a
    /// request, which only TCP can carry.
    pub(super) fn port(
        &self,
        card: &Card,
        tile: &Tile<'_>,
        number: u16,
        port: Option<&Port>,
    ) -> Html {
        let (host, is_tcp) =
            (card.name.clone(), port.is_none_or(|own| own.protocol == Protocol::Tcp));
        let mut label = match port.filter(|_| !is_tcp) {
            Some(port) => port.label(),
            None => say!(self.props.language => "page.send-to", port = number, machine = host),
        };
        if let Some(port) = port.filter(|port| !port.family.is_empty()) {
            label += &format!(" ({})", port.family);
        }
        let (onclick, onkeydown) = self.activate(match is_tcp {
            true => Action::Send(WorkbenchInput::Request {
                host,
                port: number,
                path: "/".into(),
                from: None,
            }),
            false => Action::Choose(Some(Choice::Machine(host))),
        });
        let class =
            port.map_or("hit".into(), |own| ["hit filled ", service_class(own.hue)].concat());
        let shape = match port.map(|port| port.is_mesh) {
            Some(true) => rect("port", tile.area, 9),
            Some(false) => rect("port own", tile.area, 0),
            None => rect("port closed", tile.area, 4),
        };
        html! {
            <g role="button" tabindex="0" {class} {onclick} {onkeydown}
                data-port={number.to_string()} data-host={card.name.clone()}>
                <title>{ label }</title>{ shape }{ labels(tile) }{ ring(tile.area) }
            </g>
        }
    }
}

/// A manager's row on its card. The timer fills it.
pub(super) fn seat(seat: Option<&Seat>, tile: &Tile<'_>) -> Html {
    let class = match seat.map(|seat| (seat.has_majority(), seat.role)) {
        None => "seat absent",
        Some((false, _)) => "seat minority",
        Some((_, RaftRole::Leader)) => "seat leader",
        Some((_, RaftRole::Candidate)) => "seat candidate",
        Some((_, RaftRole::Follower)) => "seat",
    };
    let mut parts = vec![rect("", tile.area, 5)];
    if let Some(Timer { passed_s, whole_s }) = seat.and_then(|seat| seat.timer) {
        parts.push(rect("timer", Area { w: tile.area.w * passed_s / whole_s, ..tile.area }, 5));
    }
    parts.push(labels(tile));
    group(class, parts)
}

const fn role_name(card: &Card) -> &'static str {
    match card.standing {
        Standing::None => "none",
        Standing::Locked => "locked",
        Standing::Removed => "removed",
        Standing::Worker => "worker",
        Standing::Manager => "manager",
        Standing::Leader => "leader",
    }
}

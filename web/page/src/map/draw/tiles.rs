//! Draws a tile by its kind, and its words by their inks.

use super::Drawing;
use super::card::seat;
use super::volumes::volumes;
use crate::map::choice::Choice;
use crate::map::layout::{Area, Ink, Kind, Label, Tile};
use crate::map::shapes::{group, path, rect, ring, sign, starred, text};
use crate::picture::Card;
use crate::picture::versions::Version;
use yew::prelude::*;

const CROSS: &str = "m-3-3l6 6m0-6l-6 6";
const LINK: &str = "m-5 1h3v3h-3zm6-5h3v3h-3zm0 3l-3 2";

impl Drawing<'_> {
    pub(super) fn tile(&self, card: Option<&Card>, tile: &Tile<'_>) -> Html {
        let framed = |class| group(class, vec![rect("", tile.area, 5), labels(tile)]);
        match (&tile.kind, card) {
            (Kind::Units(units), _) => self.units(card, tile, units),
            (Kind::Volumes(own), _) => volumes(self.props.language, tile, own),
            (Kind::Head, Some(card)) => self.head(card, tile),
            (Kind::Port(port), Some(card)) => self.port(card, tile, port.number, Some(port)),
            (Kind::ClosedPort(number), Some(card)) => self.port(card, tile, *number, None),
            (Kind::MorePorts, Some(card)) => {
                self.button("hit chip", tile, Choice::Machine(card.name.clone()))
            }
            (Kind::Seat(own), _) => seat(*own, tile),
            (Kind::Refusal, _) if tile.signs > 0 => {
                group("", vec![framed("refusal"), sign(tile.sign(0), CROSS)])
            }
            (Kind::Refusal, _) => framed("refusal"),
            (Kind::Balancer, _) => framed("balancer used"),
            (Kind::LookUp | Kind::Internet, _) => framed("look-up"),
            (Kind::Network(lane), _) => self.network(lane, tile, card.is_some()),
            (Kind::Shelf(_) | Kind::More, _) => self.button("hit chip", tile, Choice::Inventory),
            (Kind::Client, _) => self.client(tile),
            (Kind::Words, _)
            | (Kind::Head | Kind::Port(_) | Kind::ClosedPort(_) | Kind::MorePorts, None) => {
                labels(tile)
            }
        }
    }

    pub(super) fn button(&self, class: &'static str, tile: &Tile<'_>, choice: Choice) -> Html {
        let (onclick, onkeydown) = self.choose(choice);
        let shelf = if let Kind::Shelf(own) = tile.kind { Some(own.kind.as_str()) } else { None };
        let network =
            if let Kind::Network(own) = tile.kind { Some(own.name.clone()) } else { None };
        html! {
            <g role="button" tabindex="0" {class} {onclick} {onkeydown} data-shelf={shelf}
                data-network={network}>
                { rect("", tile.area, 6) }{ labels(tile) }{ ring(tile.area) }
            </g>
        }
    }
}

pub(in crate::map) fn labels(tile: &Tile<'_>) -> Html {
    tile.labels.iter().map(label).collect()
}

fn label(Label { word, area }: &Label) -> Html {
    let letters = |class| text(class, area.x + word.ink.lead(), area.y + 11, &word.text);
    let (frame, icon) = (rect("", *area, 3), Area { w: 12, ..*area });
    match word.ink {
        Ink::Machine => letters("mn b t12"),
        Ink::Title => letters("mn b t14"),
        Ink::Struck => {
            let line = path("strike", format!("M{} {}h{}", area.x, area.waist(), area.w));
            group("struck", vec![letters("mn i2"), line])
        }
        Ink::Name => letters("mn b"),
        Ink::Plain => letters("i2"),
        Ink::Item | Ink::Address => letters("mn i2"),
        Ink::Fault => letters("fault"),
        Ink::Leader => group("", vec![starred(area.x - 1, area.y), letters("")]),
        Ink::Network => group("", vec![sign(icon, LINK), letters("mn")]),
        Ink::Mark => {
            group("framed", vec![frame, text("mid", area.middle(), area.y + 11, &word.text)])
        }
        Ink::Tally => group("framed tally", vec![frame, letters("mn b")]),
        Ink::Turn => group("framed turn", vec![frame, letters("mn")]),
        Ink::ChosenTurn => group("framed turn chosen", vec![frame, letters("mn b")]),
        Ink::DownTurn => group("framed turn down", vec![frame, letters("mn")]),
        Ink::Version(place) => {
            let version = Version { place, label: word.text.clone() };
            html! {
                <g class={["framed tag ", version.class()].concat()}
                    data-version={word.text.clone()}>
                    { frame }{ path("", version.outline(area.x + 7, area.waist())) }
                    { letters("mn b") }
                </g>
            }
        }
    }
}

//! The few shapes that the map is drawn with.

use super::layout::Area;
use locale::{Language, text};
use yew::prelude::*;

/// The heads of arrows.
pub(super) fn arrow_heads() -> Html {
    html! {
        <defs>
            <marker id="ar" viewBox="0 0 8 8" refX="6.5" refY="4" markerWidth="3" markerHeight="3"
                orient="auto"><path class="flowfill" d="M0 0l8 4-8 4z" /></marker>
            <marker id="vote" viewBox="0 0 8 8" refX="6.5" refY="4" markerWidth="4" markerHeight="4"
                orient="auto"><path class="inkfill" d="M0 0l8 4-8 4z" /></marker>
        </defs>
    }
}

/// A rectangle.
pub(super) fn rect(class: &'static str, a: Area, rx: u32) -> Html {
    html! {
        <rect class={class} x={a.x.to_string()} y={a.y.to_string()} width={a.w.to_string()}
            height={a.h.to_string()} rx={rx.to_string()} />
    }
}

pub(super) fn circle(class: &'static str, x: u32, y: u32, r: u32) -> Html {
    html! { <circle {class} cx={x.to_string()} cy={y.to_string()} r={r.to_string()} /> }
}

pub(super) fn path(class: &'static str, d: String) -> Html {
    html! { <path {class} {d} /> }
}

pub(super) fn group(class: &'static str, parts: Vec<Html>) -> Html {
    html! { <g {class}>{ for parts }</g> }
}

/// A text.
pub(super) fn text(class: &'static str, x: u32, y: u32, words: &str) -> Html {
    html! { <text class={class} x={x.to_string()} y={y.to_string()}>{ words }</text> }
}

/// The ring that shows the focus.
pub(super) fn ring(a: Area) -> Html {
    rect("ring", a.grown(1), 6)
}

/// Slanted lines within an area. Not every program that opens a saved slide can draw a pattern.
pub(super) fn hatch(area: Area) -> Html {
    let (x, y, w, h) = (area.x + 3, area.y + 3, area.w - 6, area.h - 6);
    let line = |sum: u32| {
        let (right, down) = (sum.min(w), sum.min(h));
        format!("M{} {}L{} {}", x + right, y + sum - right, x + sum - down, y + down)
    };
    path("hatchline", (0..w + h).step_by(10).map(line).collect())
}

pub(super) fn shifted(class: &'static str, x: u32, y: u32, parts: Vec<Html>) -> Html {
    html! { <g {class} transform={format!("translate({x} {y})")}>{ for parts }</g> }
}

/// The number of a request's step, which is counted from 0.
pub(super) fn number(x: u32, y: u32, step: usize) -> Html {
    group("", vec![circle("flownum", x, y, 8), text("flownumt", x, y + 4, &(step + 1).to_string())])
}

/// The place where a request has died.
pub(super) fn cross(x: u32, y: u32) -> Html {
    let lines = path("cross", format!("M{x} {y}m-3-3l6 6m0-6l-6 6"));
    group("", vec![circle("flownum", x, y, 8), lines])
}

/// An outline around the centre of an area.
pub(super) fn sign(area: Area, outline: &str) -> Html {
    path("tg", format!("M{} {}{outline}", area.middle(), area.waist()))
}

pub(super) fn starred(x: u32, y: u32) -> Html {
    path("star", format!("M{x} {y}m6.5 1l1.7 3.6 4 .5-2.9 2.7.8 4-3.6-2-3.6 2 .8-4-2.9-2.7 4-.5z"))
}

/// A balancer at rest.
pub(super) fn socket(language: Language, area: Area) -> Html {
    html! {
        <g class="balancer"><title>{ text!(language => "page.way.balancer") }</title>
            { rect("", area, 6) }{ sign(area, "m0-3v3l-3 2m3-2l3 2") }</g>
    }
}

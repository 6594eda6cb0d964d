//! The few shapes that the map is drawn with.

use super::layout::Area;
use crate::widgets::service_class;
use yew::prelude::*;

/// The patterns that fill shapes of the map, and the heads of arrows.
pub(super) fn patterns() -> Html {
    let hatch = |k: u8| {
        let line = ["hx ", service_class(k)].concat();
        html! {
            <pattern id={format!("h{k}")} patternUnits="userSpaceOnUse" width="5" height="5"
                patternTransform="rotate(45)"><line class={line} x1="1" y1="0" x2="1" y2="5"
                    /></pattern>
        }
    };
    html! {
        <defs>
            <pattern id="hd" patternUnits="userSpaceOnUse" width="7" height="7"
                patternTransform="rotate(45)">
                <line class="hatchline" x1="0" y1="0" x2="0" y2="7" /></pattern>
            { for (1..=6).map(hatch) }
            <marker id="ar" viewBox="0 0 8 8" refX="6.5" refY="4" markerWidth="3" markerHeight="3"
                orient="auto-start-reverse"><path class="flowfill" d="M0 0l8 4-8 4z" /></marker>
            <marker id="heir" viewBox="0 0 8 8" refX="6.5" refY="4" markerWidth="5" markerHeight="5"
                orient="auto"><path class="star" d="M0 0l8 4-8 4z" /></marker>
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
    rect("ring", a.grown(3), 8)
}

/// A hatched rectangle.
pub(super) fn hatch(a: Area) -> Html {
    html! {
        <rect x={a.x.to_string()} y={a.y.to_string()} width={a.w.to_string()}
            height={a.h.to_string()} rx="8" fill="url(#hd)" />
    }
}

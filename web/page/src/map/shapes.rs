//! The few shapes that the map is drawn with.

use super::layout::Area;
use crate::widgets::service_class;
use yew::prelude::*;

/// The patterns that fill shapes of the map, and the head of an arrow.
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
            <marker id="ar" viewBox="0 0 8 8" refX="6.5" refY="4" markerWidth="4" markerHeight="4"
                orient="auto-start-reverse"><path class="flowfill" d="M0 0l8 4-8 4z" /></marker>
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

/// A text.
pub(super) fn text(class: &'static str, x: u32, y: u32, words: &str) -> Html {
    html! { <text class={class} x={x.to_string()} y={y.to_string()}>{ words }</text> }
}

/// The ring that shows the focus.
pub(super) fn ring(a: Area) -> Html {
    let a = Area { x: a.x.saturating_sub(3), y: a.y.saturating_sub(3), w: a.w + 6, h: a.h + 6 };
    rect("ring", a, 8)
}

/// A hatched rectangle.
pub(super) fn hatch(a: Area) -> Html {
    html! {
        <rect x={a.x.to_string()} y={a.y.to_string()} width={a.w.to_string()}
            height={a.h.to_string()} rx="8" fill="url(#hd)" />
    }
}

//! The pointer on the map: what it is at is marked in the terminal too, and a line drawn between
//! machines parts the network.

use crate::map::pane::Props;
use crate::map::{Action, Cut, Stroke};
use crate::shared::Intent;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The receiver of the pointer's events; absent while there is no lab.
#[derive(Default)]
pub(super) struct Pointer {
    pub(super) down: Option<Callback<PointerEvent>>,
    pub(super) moves: Option<Callback<PointerEvent>>,
    pub(super) up: Option<Callback<PointerEvent>>,
    pub(super) over: Option<Callback<MouseEvent>>,
}

pub(super) fn handlers(props: &Props) -> Pointer {
    let stroke = |make: fn(i32, i32) -> Stroke| {
        let (dispatch, zoom) = (props.dispatch.clone(), props.zoom);
        Callback::from(move |event: PointerEvent| {
            if let Some((x, y)) = place(&event, zoom) {
                dispatch.emit(Action::Cut(make(x, y)));
            }
        })
    };
    let drawing = props.cut.is_some();
    Pointer {
        down: drawing.then(|| stroke(Stroke::From)),
        moves: drawing.then(|| stroke(Stroke::To)),
        up: drawing.then(|| stroke(|_, _| Stroke::End)),
        over: Some(
            props.dispatch.reform(|event: MouseEvent| Action::Page(Intent::Point(speaks(&event)))),
        ),
    }
}

/// Where the pointer is, in the map's own pixels.
fn place(event: &PointerEvent, zoom: u32) -> Option<(i32, i32)> {
    let map = closest(event, "svg.g")?.get_bounding_client_rect();
    // Screens have fewer pixels than that.
    #[allow(clippy::cast_possible_truncation, reason = "whole pixels of a screen")]
    let inside = |at: i32, edge: f64| ((f64::from(at) - edge) * 100.0 / f64::from(zoom)) as i32;
    Some((inside(event.client_x(), map.left()), inside(event.client_y(), map.top())))
}

fn closest(event: &web_sys::Event, css: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(css).ok()?
}

/// The words that a mark stands for; none where there is no mark.
fn speaks(event: &MouseEvent) -> String {
    let mark = closest(event, "[data-speaks]");
    mark.and_then(|mark| mark.get_attribute("data-speaks")).unwrap_or_default()
}

/// The line that is being drawn.
pub(super) fn cut_line(cut: Cut) -> Html {
    let ((x1, y1), (x2, y2)) = (cut.from, cut.to);
    html! { <path class="cutting" d={format!("M{x1} {y1}L{x2} {y2}")} /> }
}

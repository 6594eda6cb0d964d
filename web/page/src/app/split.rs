//! The borders between the panes: dragged, or moved by the arrow keys; a double click puts them
//! back.

use crate::state::{Action, Panes};
use crate::widgets::send;
use locale::{Tongue, text};
use web_sys::Element;
use yew::prelude::*;

/// How far an arrow key moves a border, CSS pixels.
const KEY: i32 = 24;

/// Both borders.
pub(crate) fn splits(tongue: Tongue, panes: Panes, dispatch: &Callback<Action>) -> Html {
    let lesson = move |at: (i32, i32)| Panes { lesson: whole(at.0), ..panes };
    // Asked for only when a border moves: the browser lays the page out to answer.
    let terminals =
        move |at: (i32, i32)| Panes { terminals: whole(inner_height() - at.1), ..panes };
    html! {
        <section class="splits" aria-label={text!(tongue => "page.sizes")}>
            { split("split v", text!(tongue => "page.resize-lesson"), "vertical", panes.lesson,
                dispatch, lesson,
                Panes { lesson: 0, ..panes }) }
            { split("split h", text!(tongue => "page.resize-terminals"), "horizontal",
                panes.terminals, dispatch,
                terminals, Panes { terminals: 0, ..panes }) }
        </section>
    }
}

fn whole(n: i32) -> u32 {
    u32::try_from(n).unwrap_or(0).max(1)
}

fn inner_height() -> i32 {
    gloo::utils::document().document_element().map_or(0, |root| root.client_height())
}

fn split(
    class: &'static str,
    label: &'static str,
    orientation: &'static str,
    size: u32,
    dispatch: &Callback<Action>,
    panes: impl Fn((i32, i32)) -> Panes + Copy + 'static,
    as_it_was: Panes,
) -> Html {
    let hold = Callback::from(|event: PointerEvent| {
        let border: Element = event.target_unchecked_into();
        // Without it the border is lost when the pointer is faster; nothing worse happens.
        let _ = border.set_pointer_capture(event.pointer_id());
    });
    let moves = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: PointerEvent| {
            if event.buttons() == 1 {
                dispatch.emit(Action::Panes(panes((event.client_x(), event.client_y()))));
            }
        })
    };
    let press = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: KeyboardEvent| {
            let (dx, dy) = match event.key().as_str() {
                "ArrowLeft" => (-KEY, 0),
                "ArrowRight" => (KEY, 0),
                "ArrowUp" => (0, -KEY),
                "ArrowDown" => (0, KEY),
                _ => return,
            };
            event.prevent_default();
            let border = event.target_unchecked_into::<Element>().get_bounding_client_rect();
            #[allow(clippy::cast_possible_truncation, reason = "whole pixels of a screen")]
            let middle = |from: f64, size: f64| (from + size / 2.0) as i32;
            let at = (middle(border.left(), border.width()), middle(border.top(), border.height()));
            dispatch.emit(Action::Panes(panes((at.0 + dx, at.1 + dy))));
        })
    };
    let done = dispatch.reform(|_: PointerEvent| Action::Type);
    let back = send(dispatch, Action::Panes(as_it_was));
    html! {
        <div {class} role="separator" tabindex="0" aria-label={label} title={label}
            aria-orientation={orientation} aria-valuenow={size.to_string()}
            onpointerdown={hold} onpointermove={moves} onpointerup={done}
            onkeydown={press} ondblclick={back}></div>
    }
}

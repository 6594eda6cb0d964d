//! Keeps the due command or question in sight, in the lesson's pane and above a phone's terminal.

use super::incident;
use crate::platform::dom;
use crate::widgets::{icon, prose};
use web_common::steps;
use web_sys::Element;
use wire::{DuePart, LessonShown};
use yew::prelude::*;

const PANE: &str = ".lesson .body";
const DUE: &str = ".now [data-due]";

/// Pixels that stay free around a part which is scrolled to the pane's edge.
const MARGIN: f64 = 12.0;

/// The height of a button at the pane's foot, in pixels.
const FOOT: f64 = 44.0;

/// What keeps the due part below the pane's edge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Behind {
    Preamble,
    /// The words that lead to it are longer than the pane.
    Words,
}

fn top(element: &Element) -> f64 {
    element.get_bounding_client_rect().top()
}

fn bottom(element: &Element) -> f64 {
    element.get_bounding_client_rect().bottom()
}

/// Scrolls the lesson down to the due part, but never past words that are still to be read.
pub(crate) fn follow() {
    let Some((pane, due)) = dom::find(PANE).zip(dom::find(DUE)) else { return };
    let Some(unread) = unread_top(&pane, &due) else { return };
    let distance = (bottom(&due) + MARGIN - bottom(&pane)).min(unread - top(&pane));
    pane.scroll_by_with_x_and_y(0.0, distance.max(0.0));
}

/// Where the words begin that lead to the due part. None while the preamble is being read.
fn unread_top(pane: &Element, due: &Element) -> Option<f64> {
    let mut part = previous(due)?;
    while !part.matches(".cmd, .ask, h2").ok()? {
        part = previous(&part)?;
    }
    if part.tag_name() != "H2" {
        return Some(bottom(&part));
    }
    (pane.scroll_top() > 0 || dom::find(".lz.begun").is_some()).then(|| top(&part) - MARGIN)
}

/// The part before another in a step, whose questions divide its text into several `.prose`.
fn previous(part: &Element) -> Option<Element> {
    let Some(before) = part.previous_element_sibling() else {
        return part.parent_element()?.previous_element_sibling();
    };
    if before.class_name() == "prose" { before.last_element_child() } else { Some(before) }
}

/// Why the due part is out of sight, if it lies below the pane's edge.
pub(super) fn behind() -> Option<Behind> {
    let (pane, due) = dom::find(PANE).zip(dom::find(DUE))?;
    if bottom(&due) <= bottom(&pane) + 1.0 || top(&due) < top(&pane) + FOOT {
        return None;
    }
    let step = dom::find("[data-begin] ~ .now").filter(|step| top(step) > bottom(&pane) - FOOT);
    Some(if step.is_some() { Behind::Preamble } else { Behind::Words })
}

/// Names the due part at the pane's foot, and leads to it. A keyboard gets there by Tab.
pub(super) fn pointer(lesson: &LessonShown) -> Option<Html> {
    let words = match incident::due_part(lesson)? {
        DuePart::Question(place) => prose::sentence(&lesson.step()?.asks.get(place)?.0.question),
        DuePart::Command { .. } => {
            let (_, line) = steps::first_command_in(&lesson.instruction)?;
            html! { <code>{ line }</code> }
        }
    };
    Some(html! {
        <button type="button" class="begin onward" tabindex="-1" data-due=""
            onmousedown={dom::keep_cursor}
            onclick={|_| dom::find(DUE).iter().for_each(dom::reveal_end)}>
            { icon("down", 12) }<span class="cut-text">{ words }</span></button>
    })
}

/// Scrolls a phone's instruction to its due part, or to the snippet that is being copied.
pub(super) fn follow_in_instruction() {
    let Some(text) = dom::find(".instruction") else { return };
    text.set_scroll_top(0);
    let wanted =
        dom::find(".instruction [data-due]").or_else(|| dom::find(".instruction .snippet"));
    let Some(part) = wanted else { return };
    let distance = (bottom(&part) + 4.0 - bottom(&text)).min(top(&part) - top(&text));
    text.scroll_by_with_x_and_y(0.0, distance);
}

//! A terminal's log rests at its end, unless its reader moves it. Where that would hide the first
//! rows of a table, or a row that has met a check, it rests there instead.
//!
//! The style sheet lays the log out from its end: `scrollTop` is 0 there, and negative above. So
//! the browser itself holds the end in sight when rows come and go or the pane changes its size. A
//! script that scrolled after each change could not tell the browser's own corrections from the
//! reader's moves.

use crate::platform::dom;
use crate::widgets::use_size;
use gloo::events::EventListener;
use terminal::TerminalView;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// A reader who is within so many pixels of a place is at that place.
const NEAR: i32 = 24;

/// Where the reader of a log is.
pub(super) struct Sight {
    /// Above the resting place, by scrolling or by the browser's search.
    pub(super) is_away: bool,
    pub(super) is_end_hidden: bool,
    pub(super) to_end: Callback<MouseEvent>,
}

#[derive(Default)]
struct Rest {
    scroll_top: i32,
    /// The reader has scrolled elsewhere, so the log is no longer ours to move.
    is_left: bool,
}

/// Follows the reader of a log with that `content`; a new command brings the resting place back.
#[hook]
pub(super) fn use_sight(
    log: &NodeRef,
    content: &NodeRef,
    machine: &AttrValue,
    view: &TerminalView,
) -> Sight {
    let (is_up, searches) = (use_state_eq(|| false), use_state_eq(|| false));
    let is_short_of_end = use_state_eq(|| false);
    let rest = use_mut_ref(Rest::default);
    let is_away = *is_up || *searches;
    use_effect_with((), {
        let (log, is_up, searches) = (log.clone(), is_up.setter(), searches.setter());
        let (rest, is_short_of_end) = (rest.clone(), is_short_of_end.setter());
        move |()| {
            let scrolls = log.cast::<Element>().map(|log| {
                EventListener::new(&log.clone(), "scroll", move |_| {
                    let top = log.scroll_top();
                    let below_rest = top - rest.borrow().scroll_top;
                    rest.borrow_mut().is_left = below_rest.abs() > NEAR;
                    is_up.set(below_rest < -NEAR);
                    is_short_of_end.set(top < -NEAR);
                })
            });
            let keys = EventListener::new(&gloo::utils::document(), "keydown", move |event| {
                if event.dyn_ref::<KeyboardEvent>().is_some_and(dom::searches) {
                    searches.set(true);
                }
            });
            move || drop((scrolls, keys))
        }
    });
    let to_end = {
        let (log, is_up, searches) = (log.clone(), is_up.setter(), searches.setter());
        Callback::from(move |()| {
            log.cast::<Element>().iter().for_each(|log| log.set_scroll_top(0));
            is_up.set(false);
            searches.set(false);
        })
    };
    let settle = {
        let (log, rest) = (log.clone(), rest.clone());
        move |_: &Element| {
            if let Some(log) = log.cast::<Element>().filter(|_| !rest.borrow().is_left) {
                rest.borrow_mut().scroll_top = dom::rest_at_answer(&log).unwrap_or(0);
            }
        }
    };
    // A log that is laid out from its end loses its upper rows when either size changes.
    use_size(log, settle.clone());
    use_size(content, settle.clone());
    use_place_kept(log, view.revision, is_away);
    use_effect_with((machine.clone(), view.blocks.last().map(|block| block.id)), {
        let (log, to_end) = (log.clone(), to_end.clone());
        move |_| {
            rest.take();
            to_end.emit(());
            // A repeated command may leave both sizes as they were.
            log.cast::<Element>().iter().for_each(settle);
        }
    });
    let to_end = to_end.reform(|_| dom::focus_prompt());
    Sight { is_away, is_end_hidden: is_away || *is_short_of_end, to_end }
}

/// Rows that come below a reader who has gone up do not move the rows that are being read.
#[hook]
fn use_place_kept(log: &NodeRef, revision: u64, is_away: bool) {
    let (log, height) = (log.clone(), use_mut_ref(|| None));
    use_effect_with((revision, is_away), move |_| {
        // Measuring makes the browser lay the page out, which a reader at the end can do without.
        let log = log.cast::<Element>().filter(|_| is_away);
        let now = log.as_ref().map(Element::scroll_height);
        if let (Some(log), Some(now), Some(before)) = (log, now, height.replace(now))
            && log.scroll_top() < -NEAR
        {
            log.set_scroll_top(log.scroll_top() - (now - before));
        }
    });
}

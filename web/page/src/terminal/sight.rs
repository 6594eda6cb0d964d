//! The end of a terminal's log stays in sight, unless its reader goes up.
//!
//! The style sheet lays the log out from its end: `scrollTop` is 0 there, and negative above. So
//! the browser itself holds the end in sight when rows come and go or the pane changes its size. A
//! script that scrolled after each change could not tell the browser's own corrections from the
//! reader's moves.

use crate::platform::dom;
use gloo::events::EventListener;
use shell::TerminalView;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// A reader who is within so many pixels of the end is at the end.
const NEAR: i32 = 24;

/// Follows the reader of a log; a new command brings the end back. Gives whether the reader is away
/// from the end, by scrolling or by the browser's search, and the click that leads back.
#[hook]
pub(super) fn use_end_in_sight(
    log: &NodeRef,
    machine: &AttrValue,
    view: &TerminalView,
) -> (bool, Callback<MouseEvent>) {
    let (is_up, searches) = (use_state_eq(|| false), use_state_eq(|| false));
    let is_away = *is_up || *searches;
    use_effect_with((), {
        let (log, is_up, searches) = (log.clone(), is_up.setter(), searches.setter());
        move |()| {
            let scrolls = log.cast::<Element>().map(|log| {
                EventListener::new(&log.clone(), "scroll", move |_| {
                    is_up.set(log.scroll_top() < -NEAR);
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
    use_place_kept(log, view.revision, is_away);
    use_effect_with((machine.clone(), view.blocks.last().map(|block| block.id)), {
        let to_end = to_end.clone();
        move |_| to_end.emit(())
    });
    (is_away, to_end.reform(|_| dom::focus_prompt()))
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

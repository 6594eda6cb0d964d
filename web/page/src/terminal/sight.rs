//! The end of a terminal's log stays in sight, unless its reader goes up.

use crate::platform::dom;
use crate::widgets::use_size;
use gloo::events::EventListener;
use shell::TerminalView;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// How a log was seen last.
#[derive(Default)]
struct Seen {
    machine: AttrValue,
    blocks: usize,
    /// The reader has gone up, or searches the page.
    up: bool,
    search: bool,
    /// All blocks are drawn.
    whole: bool,
    /// The pixels above what is in sight, and those from its upper edge to the end.
    top: i32,
    under: i32,
}

impl Seen {
    fn note(&mut self, log: &Element) {
        (self.top, self.under) = (log.scroll_top(), log.scroll_height() - log.scroll_top());
    }

    fn follow(&mut self, log: &Element) {
        if !self.up {
            log.set_scroll_top(log.scroll_height());
            self.note(log);
        }
    }

    /// The log was scrolled. The event of our own scrolling may come when more has been printed, so
    /// only a move upward counts as the reader's.
    fn scrolled(&mut self, log: &Element) {
        let rises = log.scroll_top() < self.top;
        self.note(log);
        self.up = self.search || (self.up || rises) && self.under - log.client_height() >= 24;
    }
}

/// Keeps the end in sight, unless the reader scrolled up; a new command comes back to it. Whether
/// all blocks are wanted: by who went up, and by the browser's search.
#[hook]
pub(super) fn use_end_in_sight(log: &NodeRef, machine: &AttrValue, view: &TerminalView) -> bool {
    let seen = use_mut_ref(Seen::default);
    let whole = use_state_eq(|| false);
    let resized = seen.clone();
    use_size(log, move |log| resized.borrow_mut().follow(log));
    {
        let (log, seen, whole) = (log.clone(), seen.clone(), whole.setter());
        use_effect_with((), move |()| {
            let listeners = log.cast::<Element>().map(|log| {
                let element = log.clone();
                let look = move |search: bool| {
                    let mut seen = seen.borrow_mut();
                    seen.search |= search;
                    seen.scrolled(&log);
                    let is_up = seen.up;
                    drop(seen);
                    whole.set(is_up);
                };
                let find = look.clone();
                let page = gloo::utils::document();
                (
                    EventListener::new(&element, "scroll", move |_| look(false)),
                    EventListener::new(&page, "keydown", move |event| {
                        if event.dyn_ref::<KeyboardEvent>().is_some_and(dom::searches) {
                            find(true);
                        }
                    }),
                )
            });
            move || drop(listeners)
        });
    }
    let (log, machine, blocks) = (log.clone(), machine.clone(), view.blocks.len());
    let setter = whole.setter();
    use_effect_with((machine, view.revision, *whole), move |(machine, _, whole)| {
        let Some(log) = log.cast::<Element>() else { return };
        let mut seen = seen.borrow_mut();
        if seen.blocks != blocks || seen.machine != *machine {
            (seen.up, seen.search) = (false, false);
        }
        if seen.up && *whole && !seen.whole {
            // Now more stands above it.
            log.set_scroll_top(log.scroll_height() - seen.under);
        }
        seen.follow(&log);
        (seen.machine, seen.blocks, seen.whole) = (machine.clone(), blocks, *whole);
        let is_up = seen.up;
        drop(seen);
        setter.set(is_up);
    });
    *whole
}

//! The focus is never lost with a control that goes away, is hidden or is disabled.

use super::dom;
use web_sys::Element;

/// The places that take the focus where the prompt cannot, the best first.
const HAVENS: [&str; 5] = [
    dom::OPEN_LOG,
    ".now h2",
    ".lesson .body",
    ".panes [aria-selected=true]",
    ".screen h2, .class h2",
];

/// The element that has the focus, unless the focus is lost.
pub(super) fn holder() -> Option<Element> {
    let active = gloo::utils::document().active_element();
    active.filter(|active| active.matches("body, :disabled") == Ok(false))
}

/// Remembers the element that had the focus last.
#[derive(Default)]
pub(crate) struct Keeper {
    last: Option<Element>,
}

impl Keeper {
    /// Whether something has the focus.
    pub(crate) fn look(&mut self) -> bool {
        let Some(focused) = holder() else { return false };
        self.last = Some(focused);
        true
    }

    /// A person who has left a control that is still there, as by a click on a text, is left alone.
    pub(crate) fn rescue(&mut self) {
        if self.look() {
            return;
        }
        let Some(last) = self.last.take() else { return };
        let is_there = last.get_bounding_client_rect().width() > 0.0;
        let is_usable = is_there && last.matches(":disabled") == Ok(false);
        if is_usable || gloo::utils::document().has_focus() != Ok(true) {
            return;
        }
        dom::focus_prompt();
        for haven in HAVENS {
            if !self.look() {
                dom::focus(dom::find(haven));
            }
        }
    }
}

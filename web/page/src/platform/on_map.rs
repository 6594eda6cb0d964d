//! Scrolling and the focus in the map's pane.

use super::dom::find;
use super::focus::holder;
use lab::Machine;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// A card's ports and the client stand above it, and its networks below.
const ABOVE_CARD: f64 = 38.0;
const BELOW_CARD: f64 = 17.0;

/// The editor is missing here, since it looks after its own focus.
const PARTS: &str = "[data-machine], .mapwrap, .mapbar, .stagebar, .browser, .side, .slide-tools";
const CONTROL: &str = "button:enabled, select, [tabindex]";

/// A control of the map that has had the focus, and the part in which it stood.
#[derive(Clone)]
pub(crate) struct Foothold {
    control: Element,
    part: Element,
}

impl Foothold {
    pub(crate) fn now() -> Option<Self> {
        let control = gloo::utils::document().active_element()?;
        Some(Self { part: control.closest(PARTS).ok()??, control })
    }

    pub(crate) fn is_in_panel(&self) -> bool {
        self.part.has_attribute("data-picked")
    }

    /// Gives a focus that was lost back to the control, or else to the nearest one that is left.
    pub(crate) fn regain(&self) {
        if holder().is_some() {
            return;
        }
        let neighbour = self.part.query_selector(CONTROL).ok().flatten();
        let others = [neighbour, find(".canvas .head"), find(".mapbar [aria-pressed=true]")];
        focus(&self.control);
        for control in others.iter().flatten().take_while(|_| holder().is_none()) {
            focus(control);
        }
    }
}

fn focus(element: &Element) {
    // A shape of SVG has the same method. An element that is gone or hidden takes no focus.
    let _ = element.unchecked_ref::<HtmlElement>().focus();
}

/// Puts the focus on the panel's title, which a screen reader then says.
pub(crate) fn enter_panel() {
    find(".side h3").iter().for_each(focus);
}

/// Scrolls the map just so far that a machine's card is in sight.
pub(crate) fn reveal_card(Machine(number): Machine) {
    // Only a map that scrolls has a `tabindex`, so no other one is measured.
    let card = find(&format!(".canvas[tabindex] [data-machine]:nth-child({}) .mc", number + 1));
    let Some((card, stage)) = card.zip(find(".mapwrap figure")) else { return };
    let (card, room) = (card.get_bounding_client_rect(), stage.get_bounding_client_rect());
    let up = (card.top() - ABOVE_CARD - room.top()).min(0.0);
    stage.scroll_by_with_x_and_y(0.0, up.max(card.bottom() + BELOW_CARD - room.bottom()));
}

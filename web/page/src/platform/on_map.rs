//! Scrolling and the focus in the map's pane.

use lab::Machine;
use web_sys::Element;

/// A card's ports and the client stand above it, and its networks below.
const ABOVE_CARD: f64 = 38.0;
const BELOW_CARD: f64 = 17.0;

fn find(css: &str) -> Option<Element> {
    gloo::utils::document().query_selector(css).ok()?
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

//! The box of every menu. It opens on the side of its button that has more room, stays inside the
//! window, and scrolls if it is still too tall.

use crate::platform::dom;
use gloo::events::EventListener;
use web_sys::Element;
use yew::prelude::*;

/// The pixels between a menu and its button or the window's edge. `menus.css` uses the same gap.
const GAP: f64 = 6.0;

/// With less room than this beside its button, a menu takes the window's whole height.
const MIN_HEIGHT: f64 = 200.0;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    #[prop_or_default]
    pub(crate) class: &'static str,
    /// Names a menu that is mostly text. It then takes the focus, so that a keyboard can scroll it.
    #[prop_or_default]
    pub(crate) label: Option<&'static str>,
    pub(crate) children: Html,
}

/// An open menu. Its parent is a `.hang` that also holds its button.
#[component]
pub(crate) fn Dropdown(Props { class, label, children }: &Props) -> Html {
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        let node = node.clone();
        let resizes = EventListener::new(&gloo::utils::window(), "resize", move |_| place(&node));
        move || drop(resizes)
    });
    // Whatever draws the menu again may also have moved its button.
    use_effect({
        let node = node.clone();
        move || place(&node)
    });
    html! {
        <div ref={node} class={["pop menu ", class].concat()} role={label.map(|_| "region")}
            aria-label={*label} tabindex={label.map(|_| "0")}>{ children.clone() }</div>
    }
}

fn place(node: &NodeRef) {
    let Some(menu) = node.cast::<Element>() else { return };
    let Some(button) = menu.parent_element() else { return };
    let button = button.get_bounding_client_rect();
    let (width, height) = dom::size(&gloo::utils::document_element());
    let (width, height) = (f64::from(width), f64::from(height));
    let max_right = width - menu.get_bounding_client_rect().width() - GAP;
    let right = (width - button.right()).min(max_right).max(GAP);
    let (edge, distance) = vertical_edge(button.top(), button.bottom(), height);
    #[allow(clippy::cast_possible_truncation, reason = "whole pixels")]
    let style = format!("right:{}px;--offset:{}px;{edge}", right as i32, distance as i32);
    // Only an invalid attribute name is refused.
    let _ = menu.set_attribute("style", &style);
}

const FROM_TOP: &str = "";
const FROM_BOTTOM: &str = "top:auto;bottom:var(--offset)";

/// The style that ties a menu to an edge of the window, and its distance from that edge.
fn vertical_edge(button_top: f64, button_bottom: f64, height: f64) -> (&'static str, f64) {
    let (above, below) = (button_top, height - button_bottom);
    if above.max(below) < MIN_HEIGHT {
        return (FROM_TOP, GAP);
    }
    match below >= above {
        true => (FROM_TOP, button_bottom.max(0.0) + GAP),
        false => (FROM_BOTTOM, (height - button_top).max(0.0) + GAP),
    }
}

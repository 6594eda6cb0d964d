//! The least that a page made with Yew can be: one field to type into. `cargo xtask figures`
//! measures Enxame's page against it.

use yew::prelude::*;

#[component]
fn Page() -> Html {
    html! { <input id="prompt" aria-label="prompt" /> }
}

fn main() {
    if let Some(root) = gloo::utils::document().get_element_by_id("app") {
        yew::Renderer::<Page>::with_root(root).render();
    }
}

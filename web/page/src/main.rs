//! SCREEN: the page. The only crate that knows a browser.
//!
//! It makes two programs. The page is Elm-shaped: `action::reduce` is pure, `effect` alone touches
//! the storage and the focus, and components draw the state and send actions. The [`simulator`]
//! owns the desk, in a worker. `wire` has all that the two say to each other.
//!
//! **Invariant:** nothing that a lesson, a program or a container says becomes markup. A
//! served page is copied, element by element, into a frame in which nothing runs.

mod action;
mod app;
mod building;
mod certificate;
mod columns;
mod components;
mod cut;
mod diagnosis;
mod draft;
mod edit;
mod editing;
mod effect;
mod files;
mod layout;
mod lessons;
mod on_call;
mod own_course;
mod paste;
mod picture;
mod platform;
mod pointed;
mod progress;
mod rehearsing;
mod room;
#[cfg(test)]
mod scene;
pub mod simulator;
mod state;
mod stations;
mod wire;

/// Draws the page.
pub fn draw() {
    platform::crash::watch();
    locale::fetch_with(platform::texts::file);
    let root = gloo::utils::document().get_element_by_id("app");
    if let Some(root) = root {
        root.set_text_content(None);
        yew::Renderer::<app::App>::with_root(root).render();
    }
}

//! The page's program: it draws, and it keeps the work. The simulator runs beside it in a worker.
//!
//! It is Elm-shaped: `state::reduce` is pure, `effect` carries out what follows, and components
//! draw the state and send actions. Each feature is a folder with its state, its actions and its
//! components. `docs/dev/page.md` has the order of the modules, and `cargo xtask tidy` holds it.
//!
//! **Invariant:** nothing that a lesson, a program or a container says becomes markup. A
//! served page is copied, element by element, into a frame in which nothing runs.

mod app;
mod bar;
mod browser;
mod certificate;
mod editing;
mod effect;
mod files;
mod home;
mod learning;
mod lessons;
mod map;
mod picture;
mod platform;
mod rehearsing;
mod revision;
mod shared;
mod state;
mod storage;
mod teaching;
mod terminal;
mod timeline;
#[cfg(test)]
mod wasm_tests;
mod widgets;

fn main() {
    platform::crash::watch();
    platform::report::note_build();
    locale::fetch_with(platform::texts::file);
    let root = gloo::utils::document().get_element_by_id("app");
    if let Some(root) = root {
        root.set_text_content(None);
        yew::Renderer::<app::Welcome>::with_root(root).render();
    }
}

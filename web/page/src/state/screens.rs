//! What fills the page, and what fills the map's pane.

use super::{Effect, Order, Part};
use crate::editing::Path;
use crate::state::{Mode, Screen, Speed, State};

/// A screen is shown. The button that led away from the lab leads back to it.
pub(super) fn toggle_screen(state: &mut State, screen: Screen) -> Vec<Effect> {
    show_screen(state, if state.screen == Screen::Lab { screen } else { Screen::Lab })
}

pub(crate) fn show_screen(state: &mut State, screen: Screen) -> Vec<Effect> {
    state.menu = None;
    let is_new = std::mem::replace(&mut state.screen, screen) != screen;
    // The terminals' pane leaves, and tells its width when it is back.
    state.wide &= screen == Screen::Lab;
    let focus = if screen == Screen::Lab { Effect::Focus } else { Effect::Reveal(Part::Screen) };
    is_new.then_some(focus).into_iter().collect()
}

pub(crate) fn open_mode(state: &mut State, mode: Mode) -> Vec<Effect> {
    let was_editing = std::mem::replace(&mut state.mode, mode) == Mode::Files;
    (state.menu, state.long) = (None, 0);
    // Slow motion belongs to raft's messages.
    if state.speed == Speed::Messages && mode != Mode::Raft {
        state.speed = Speed::Auto;
    }
    let own = Path { machine: state.terminal.clone(), path: String::new() };
    let open = (mode == Mode::Files).then(|| state.editing.at.get_or_insert(own).clone());
    let changes = was_editing || open.is_some();
    changes.then_some(Effect::Desk(Order::Open(open))).into_iter().collect()
}

pub(super) fn toggle_projector(state: &mut State) -> Vec<Effect> {
    state.projector = !state.projector;
    state.menu = None;
    show_screen(state, Screen::Lab).into_iter().chain([Effect::Focus]).collect()
}

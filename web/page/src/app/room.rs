//! How the screen's height is shared between the map and the terminals: space follows the task.

use crate::map::layout;
use crate::shared::Mode;
use crate::state::State;
use crate::terminal::EDITOR;

/// The pane that needs the room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Room {
    Even,
    /// The editor, the browser or the panel of a clicked thing.
    Upper,
    /// The map has nothing but empty machines.
    Empty,
    /// The terminal has so many lines to show.
    Output(u32),
    /// A person has moved the border.
    Chosen,
}

impl Room {
    pub(crate) fn of(state: &State) -> Self {
        let is_bench = matches!(state.shared.mode, Mode::Files | Mode::Browser);
        if state.panes.terminals > 0 {
            Self::Chosen
        } else if state.shared.terminal_of(&state.terminal.open).is_some_and(|view| view.edits()) {
            Self::Output(EDITOR)
        } else if state.shared.long > 0 {
            Self::Output(state.shared.long)
        } else if is_bench || state.map.picked.is_some() {
            Self::Upper
        } else if state.shared.mode == Mode::Map && state.map.request.is_none() && is_empty(state) {
            Self::Empty
        } else {
            Self::Even
        }
    }

    /// Its name in `data-room`, which the style sheet reads.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Even => "even",
            Self::Upper => "upper",
            Self::Empty => "empty",
            Self::Output(_) => "output",
            Self::Chosen => "chosen",
        }
    }
}

/// Whether the map is one row of machines on which nothing is to be seen.
fn is_empty(state: &State) -> bool {
    let picture = &state.shared.picture;
    let is_idle = |card| layout::wanted(card) == 0;
    let is_bare = picture.services.is_empty() && picture.shelves.is_empty() && !picture.raft;
    is_bare
        && picture.label_lines == 0
        && picture.cards.len() <= 5
        && picture.cards.iter().all(is_idle)
}

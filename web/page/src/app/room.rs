//! How the screen's height is shared between the map and the terminals: space follows the task.

use crate::state::{Mode, State};
use shell::TerminalView;

/// The lines of output that the terminal holds in its usual height.
const USUAL: usize = 12;
/// The terminal grows by so many lines at a time, so that it does not creep with a running command.
const STEP: usize = 8;
/// The lines that nano and vi get.
const EDITOR: u32 = 40;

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
        let is_bench = matches!(state.mode, Mode::Files | Mode::Browser);
        if state.panes.terminals > 0 {
            Self::Chosen
        } else if state.terminal_of(&state.terminal).is_some_and(|view| view.edits()) {
            Self::Output(EDITOR)
        } else if state.long > 0 {
            Self::Output(state.long)
        } else if is_bench || state.picked.is_some() {
            Self::Upper
        } else if state.mode == Mode::Map && state.request.is_none() && is_empty(state) {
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
    let picture = &state.picture;
    let is_idle = |card| crate::layout::wanted(card) == 0;
    let is_bare = picture.services.is_empty() && picture.shelves.is_empty() && !picture.raft;
    is_bare
        && picture.label_lines == 0
        && picture.cards.len() <= 5
        && picture.cards.iter().all(is_idle)
}

/// The lines that a terminal's last command needs, or 0 if the usual height holds them.
pub(crate) fn long_output(view: &TerminalView) -> u32 {
    let lines = view.blocks.last().map_or(0, |block| block.lines.len());
    let needed = if lines > USUAL { lines.next_multiple_of(STEP) } else { 0 };
    u32::try_from(needed).map_or(EDITOR, |needed| needed.min(EDITOR))
}

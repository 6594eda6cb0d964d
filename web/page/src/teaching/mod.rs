//! Files that are handed in, and the class.

use super::{Effect, Order};
use crate::files::{Aim, Files};
use crate::state::{Counted, Notice, Screen, State};

/// Files without an aim go to what is open: the class, or the terminal's machine.
pub(super) fn hand_on(state: &mut State, files: Files) -> Vec<Effect> {
    vec![match files {
        Files::Handed(aim, handed) => {
            state.menu = None;
            state.notices.retain(|notice| !matches!(notice, Notice::Files(_)));
            let aim = match (aim, state.screen) {
                (Aim::Any(_), Screen::Class) => Aim::Class,
                (Aim::Any(_), Screen::Builder) => Aim::Course,
                (Aim::Any(_), Screen::Rehearsal) => Aim::Rehearsal,
                (aim, _) => aim,
            };
            Effect::Read(aim, handed)
        }
        Files::Put(machine, files) => {
            let machine = Some(machine).filter(|machine| state.terminal_of(machine).is_some());
            Effect::Desk(Order::Put(machine.unwrap_or_else(|| state.terminal.clone()), files))
        }
        Files::Count { mut files, new_class } => {
            // The lessons of the course that is being made here are the teacher's own.
            let is_first = matches!(&state.counted, Counted::Done(it) if it.rows.is_empty());
            if !files.is_empty() && (new_class || is_first || state.counted == Counted::Nothing) {
                files.extend(state.building.files());
            }
            Effect::Desk(Order::Count { files, new_class })
        }
    }]
}

//! The keys that meant something else up to version 1.1: vi's, nano's paste, and Tab behind `sudo`.
//!
//! A work is kept as its keys. An earlier one needs their former meaning, and a new one must know
//! whether an earlier version would play it wrongly.

use crate::desk::Desk;
use crate::editor_program::LINE_FEED;
use crate::input::{DeskInput, Key};
use serde::{Deserialize, Serialize};

/// Which meaning those keys have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Keys {
    Former,
    Present,
}

impl Desk {
    /// Lets Tab, and the editors that open from now on, take keys as they did up to version 1.1.
    /// The [log](Self::log) does not hold this.
    pub const fn use_former_keys(&mut self) {
        self.keys = Keys::Former;
    }

    /// Whether version 1.1 would complete another word at this input, or would have come to another
    /// text in the editor that gets it.
    #[must_use]
    pub fn needs_present_keys(&self, input: &DeskInput) -> bool {
        self.keys == Keys::Present && self.parts_from_former(input) == Some(true)
    }

    fn parts_from_former(&self, input: &DeskInput) -> Option<bool> {
        let (name, keys) = pressed(input)?;
        let machine = self.seat(name)?;
        let terminal = self.terminals.get(&machine)?;
        if let Some(nano) = terminal.nano() {
            return Some(nano.parts_from_former(&keys));
        }
        let is_tab = matches!(keys[..], [Key::Tab | Key::Ctrl('i')]);
        if !is_tab || terminal.raw.is_some() || terminal.full.is_some() {
            return None;
        }
        let former = self.completion(machine, Keys::Former)?;
        Some(former.text() != self.completion(machine, Keys::Present)?.text())
    }
}

/// The terminal of an input, and the keys that an editor gets from it.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other inputs press no key")]
fn pressed(input: &DeskInput) -> Option<(&str, Vec<Key>)> {
    Some(match input {
        DeskInput::Key { machine, key } => (machine, vec![*key]),
        DeskInput::Interrupt { machine } => (machine, vec![Key::Ctrl('c')]),
        DeskInput::Eof { machine } => (machine, vec![Key::Ctrl('d')]),
        DeskInput::Text { machine, text } => {
            let key = |c| if matches!(c, '\r' | '\n') { LINE_FEED } else { Key::Char(c) };
            (machine, text.replace("\r\n", "\n").chars().map(key).collect())
        }
        _ => return None,
    })
}

//! Whether typed text is still pending: nothing has acted on it, so it might as well come later.
//!
//! A link holds a line as one text and not key by key. That is only right while the keys do nothing
//! but stand there. nano acts on the `n` of "Save modified buffer?" at once, and a machine that
//! restarts forgets its line.

use crate::editor_program::Nano;
use crate::input::{Key, WorkbenchInput};
use crate::session::Program;
use crate::terminal::Terminal;
use crate::workbench::Workbench;
use lab::Machine;

/// The last input was a text for this terminal, which should now look like this.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Pending {
    terminal: Machine,
    look: Look,
}

#[derive(Clone, Debug, PartialEq)]
enum Look {
    /// The text stands in the prompt's line, and the terminal has this revision.
    Line(u64),
    /// The text stands in an editor, and the terminal has this revision.
    Editor(u64),
    /// A program in a container has echoed the text: the block, its number of lines, its last one.
    Echo(u64, u64, String),
}

impl Terminal {
    /// The editor that has the terminal.
    pub(crate) fn nano(&self) -> Option<&Nano> {
        let (session, ticket) = self.raw?;
        let child = self.sessions.get(&session)?.children.get(&ticket)?;
        let Program::Nano(nano) = &child.program else { return None };
        Some(nano)
    }

    /// Whether nano or vi has the terminal.
    pub(crate) fn edits(&self) -> bool {
        self.nano().is_some()
    }

    /// How the terminal looks, if it is in a state in which text can be pending.
    fn look(&self) -> Option<Look> {
        if self.off {
            None
        } else if let Some(nano) = self.nano() {
            nano.writes().then_some(Look::Editor(self.view.revision))
        } else if self.raw.is_some() {
            let block = self.view.blocks.last()?;
            let last = block.lines.last()?.text.clone();
            Some(Look::Echo(block.id, block.dropped + block.lines.len() as u64, last))
        } else {
            let is_plain = self.full.is_none() && self.editor.search_prompt().is_none();
            is_plain.then_some(Look::Line(self.view.revision))
        }
    }
}

impl Workbench {
    /// Whether the lab would be the same if the pending text came now, together with this input.
    #[must_use]
    pub fn continues(&self, input: &WorkbenchInput) -> bool {
        let Some(Pending { terminal, look }) = &self.pending else { return false };
        let Some(seat) = self.terminals.get(terminal) else { return false };
        let machine = if let WorkbenchInput::Key { machine, key: Key::Backspace } = input {
            // A letter and its Backspace cancel out only at the prompt. After a Tab they do not,
            // because the Backspace makes the next Tab a first one again.
            (matches!(look, Look::Line(_)) && !seat.tabbed).then_some(machine)
        } else if let WorkbenchInput::Key { machine, key: Key::Enter } = input {
            // The end of a line in a text is a pasted one, which an editor does not indent.
            seat.nano().is_none_or(|nano| nano.indentation().is_empty()).then_some(machine)
        } else if let WorkbenchInput::Text { machine, text } = input {
            // A paste of several lines stops at the first one that is given up.
            (!text.contains(['\r', '\n'])).then_some(machine)
        } else {
            None
        };
        machine.and_then(|name| self.seat(name)) == Some(*terminal)
            && seat.look().as_ref() == Some(look)
            && (!matches!(look, Look::Echo(..)) || self.still_echoes(*terminal, seat))
    }

    /// Whether a letter would still be echoed. A container ends a little before its client does.
    fn still_echoes(&self, terminal: Machine, seat: &Terminal) -> bool {
        let mut trial = self.lab.clone();
        for (call, (at, _)) in self.calls.iter() {
            if at.terminal == terminal && seat.raw == Some((at.session, at.ticket)) {
                trial.send(*call, b"x".to_vec());
            }
        }
        trial.has_news()
    }

    /// Carries an input out through `act`, and notes whether it leaves text pending.
    pub(crate) fn noting_pending(
        &mut self,
        input: WorkbenchInput,
        act: fn(&mut Self, WorkbenchInput),
    ) {
        let typed = if let WorkbenchInput::Text { machine, text } = &input {
            (!text.contains(char::is_control)).then_some((machine, text.as_str()))
        } else if let WorkbenchInput::Key { machine, key: Key::Backspace } = &input {
            self.continues(&input).then_some((machine, ""))
        } else {
            None
        };
        let before = typed.and_then(|(machine, text)| {
            let terminal = self.seat(machine)?;
            let look = match self.terminals.get(&terminal)?.look()? {
                // A key for a container also makes its frozen machine look at the clock.
                Look::Echo(..) if self.view().machines.iter().any(|it| it.frozen) => return None,
                Look::Echo(block, lines, last) => Look::Echo(block, lines, last + text),
                look @ (Look::Line(_) | Look::Editor(_)) => look,
            };
            Some(Pending { terminal, look })
        });
        act(self, input);
        self.pending = before.and_then(|Pending { terminal, look }| match look {
            // A program that does anything but echo will not look like this.
            Look::Echo(..) => Some(Pending { terminal, look }),
            Look::Line(_) | Look::Editor(_) => {
                Some(Pending { terminal, look: self.terminals.get(&terminal)?.look()? })
            }
        });
    }
}

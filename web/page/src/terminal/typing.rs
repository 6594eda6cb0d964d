//! What is typed or pasted into the open terminal.

use super::edit::{Edit, straight};
use super::{State, paste};
use crate::lessons;
use crate::shared::{Effect, Shared, and, input};
use share::Rc;
use shell::{DeskInput, Key, TerminalView};
use wire::Order;
use wire::steps::first_command_in;

impl State {
    pub(super) fn add(&self, shared: &Shared, text: String) -> Vec<Effect> {
        and(self.edit(shared, Edit::Text(text)), Effect::Focus)
    }

    /// A paste as it is meant. What a program or a here-document reads may look like a prompt.
    pub(super) fn pasted(&self, shared: &Shared, text: &str) -> String {
        let text = text.replace("\r\n", "\n");
        let begins = |view: &Rc<TerminalView>| {
            !view.raw && view.line.is_empty() && view.prompt.last().is_none_or(|mark| mark != "> ")
        };
        if shared.terminal_of(&self.open).is_some_and(begins) {
            paste::commands(&text)
        } else {
            straight(&text)
        }
    }

    /// An edit of the prompt's field. Of two hyphens a keyboard may turn only the first into a
    /// dash, which stands for both.
    pub(super) fn typed(&mut self, shared: &Shared, change: Edit) -> Vec<Effect> {
        self.speech.hear_key(&change);
        let is = |wanted: &str| matches!(&change, Edit::Text(text) if text == wanted);
        if std::mem::replace(&mut self.dash, is("--")) && is("-") {
            // The field holds the third hyphen until its line is drawn again.
            return [change, Edit::Key(Key::Backspace, 1)]
                .into_iter()
                .flat_map(|e| self.edit(shared, e))
                .collect();
        }
        let is_letter = |c: char| c.is_ascii_alphabetic();
        let is_word = matches!(&change, Edit::Text(text) if text.starts_with(is_letter));
        let clear = (is_word && self.is_offered(shared)).then_some(Edit::Key(Key::Ctrl('u'), 1));
        clear.into_iter().chain([change]).flat_map(|change| self.edit(shared, change)).collect()
    }

    /// Whether the lesson's first command waits untouched at the prompt. A beginner often types
    /// it all the same, and the typed line then takes its place.
    fn is_offered(&self, shared: &Shared) -> bool {
        let fresh = |view: &&Rc<TerminalView>| {
            view.blocks.is_empty() && view.cursor as usize == view.line.len()
        };
        let Some(view) = shared.terminal_of(&self.open).filter(fresh) else { return false };
        let lesson =
            shared.frame.lesson.as_ref().filter(|lesson| lessons::types_first(&lesson.file));
        let first = lesson.and_then(|lesson| {
            // A preview has no steps.
            first_command_in(lesson.step().map_or(&lesson.instruction, |step| &step.body))
        });
        first.is_some_and(|(_, line)| line == view.line)
    }

    fn edit(&self, shared: &Shared, edit: Edit) -> Vec<Effect> {
        let machine = self.open.clone();
        let searches = shared.terminal_of(&machine).is_some_and(|view| view.searches());
        match edit {
            Edit::Key(key, 1) => input(DeskInput::Key { machine, key }),
            Edit::Key(key, times) => {
                vec![Effect::Desk(Order::Repeat(times, DeskInput::Key { machine, key }))]
            }
            // A text goes into the line; a key is looked for.
            Edit::Text(text) if searches => {
                let key = |c| if c == '\n' { Key::Enter } else { Key::Char(c) };
                let press = |c| DeskInput::Key { machine: machine.clone(), key: key(c) };
                text.chars().map(|c| Effect::Desk(Order::Input(press(c)))).collect()
            }
            Edit::Text(text) => input(DeskInput::Text { machine, text }),
        }
    }
}

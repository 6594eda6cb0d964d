//! What is typed or pasted into the open terminal.

use super::edit::Edit;
use super::{State, paste};
use crate::lessons;
use crate::shared::{Effect, Shared, input};
use support::Rc;
use terminal::{Key, TerminalView, WorkbenchInput};
use web_common::steps::first_command_in;
use wire::ToWorker;

impl State {
    pub(super) fn typed(&mut self, shared: &Shared, mut edits: Vec<Edit>) -> Vec<Effect> {
        if let [Edit::Text(text)] = &mut edits[..] {
            // A phone's clipboard types its text, so any text may be a paste.
            let command = paste::commands(text);
            if self.is_offered(shared) && command.starts_with(|c: char| c.is_ascii_alphabetic()) {
                edits = vec![Edit::Key(Key::Ctrl('u')), Edit::Text(command)];
            } else if self.begins_command(shared) {
                *text = command;
            }
        }
        let mut effects = Vec::new();
        for edit in edits {
            self.speech.hear_key(&edit);
            effects.extend(self.edit(shared, edit));
        }
        effects
    }

    /// What a program or a here-document reads may look like a prompt, and must keep that.
    fn begins_command(&self, shared: &Shared) -> bool {
        shared.terminal_of(&self.open).is_some_and(|view| {
            !view.raw && view.line.is_empty() && view.prompt.last().is_none_or(|mark| mark != "> ")
        })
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
        let view = shared.terminal_of(&machine);
        let searches = view.is_some_and(|view| view.searches());
        let takes_keys = searches || view.is_some_and(|view| view.raw);
        let press = |key| {
            Effect::Workbench(ToWorker::Input(WorkbenchInput::Key {
                machine: self.open.clone(),
                key,
            }))
        };
        match edit {
            Edit::Key(key) => vec![press(key)],
            Edit::Change(edit) if takes_keys => edit.keys().map(press).collect(),
            Edit::Change(edit) => input(WorkbenchInput::Edit { machine, edit }),
            // A text goes into the line; a key is looked for.
            Edit::Text(text) if searches => {
                let key = |c| if c == '\n' { Key::Enter } else { Key::Char(c) };
                text.chars().map(key).map(press).collect()
            }
            Edit::Text(text) => input(WorkbenchInput::Text { machine, text }),
            Edit::Line(text) => input(WorkbenchInput::Insert { machine, text }),
        }
    }
}

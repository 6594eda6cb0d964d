//! Limits on new input. A replay never asks for them, since earlier work may exceed them.

use crate::input::WorkbenchInput;
use crate::terminal::Terminal;
use crate::typing::is_too_long;
use crate::workbench::Workbench;

/// The characters that a line in a terminal may have.
pub const MAX_LINE_CHARACTERS: usize = 200_000;
/// A paste of more commands is most likely a log or a file, so its student is asked first.
pub const MAX_UNASKED_COMMANDS: usize = 100;

impl Workbench {
    /// Whether an input would make a line longer than [`MAX_LINE_CHARACTERS`].
    #[must_use]
    pub fn would_exceed_line_limit(&self, input: &WorkbenchInput) -> bool {
        let (kept, text) = if let WorkbenchInput::Text { machine, text } = input {
            (self.line_length(machine), text)
        } else if let WorkbenchInput::Edit { machine, edit } = input {
            (self.line_length(machine).saturating_sub(edit.deleted as usize), &edit.text)
        } else if let WorkbenchInput::Insert { text, .. } = input {
            (0, text)
        } else {
            return false;
        };
        let mut lengths = text.split(['\n', '\r']).map(|line| line.chars().count());
        let added = lengths.next().unwrap_or(0);
        // A longer line of earlier work can still be shortened.
        added > 0 && kept + added > MAX_LINE_CHARACTERS
            || lengths.any(|length| length > MAX_LINE_CHARACTERS)
    }

    fn line_length(&self, machine: &str) -> usize {
        self.terminal(machine).map_or(0, |view| view.line.chars().count())
    }

    /// Whether a pasted text would run more than [`MAX_UNASKED_COMMANDS`]. A here-document is one
    /// command, and what an editor or another program reads is none.
    #[must_use]
    pub fn would_run_many_commands(&self, machine: &str, pasted: &str) -> bool {
        let terminal = self.seat(machine).and_then(|seat| self.terminals.get(&seat));
        let takes_data = |it: &Terminal| it.edits() || it.raw.is_none() && it.busy() && it.reads();
        if pasted.matches(['\n', '\r']).nth(MAX_UNASKED_COMMANDS).is_none()
            || terminal.is_none_or(takes_data)
        {
            return false;
        }
        let open = self.unfinished(machine).map(|open| format!("{open}\n")).unwrap_or_default();
        let typed = self.terminal(machine).map_or("", |view| &view.line);
        let text = [&open, typed, &pasted.replace("\r\n", "\n").replace('\r', "\n")].concat();
        has_many_commands(&text)
    }
}

/// Splits the text as the prompt does. The part after the last line end does not run.
fn has_many_commands(text: &str) -> bool {
    let (mut commands, mut start) = (0, 0);
    for (end, _) in text.match_indices('\n') {
        let command = &text[start..end];
        if is_too_long(command) {
            // The prompt drops the rest of such a paste.
            return false;
        }
        if sh::parse(command) == Err(sh::ParseError::Incomplete) {
            continue;
        }
        start = end + 1;
        commands += usize::from(!command.trim().is_empty());
        if commands > MAX_UNASKED_COMMANDS {
            return true;
        }
    }
    false
}

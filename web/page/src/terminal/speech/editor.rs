//! What nano and vi say: their messages, the line that the cursor has come to, and the letter that
//! it has moved to.

use crate::shared::joined;
use crate::terminal::editor_screen::numbered;
use locale::{Language, say};
use terminal::{CARET, TerminalView};

struct Cursor<'v> {
    row: usize,
    /// A screen that scrolls keeps the cursor's row, and changes the rows around it.
    neighbours: [Option<&'v String>; 2],
    left: &'v str,
    right: &'v str,
}

impl<'v> Cursor<'v> {
    /// The cursor, unless it stands in the status line.
    fn of(view: &'v TerminalView) -> Option<Self> {
        let screen = view.screen.as_ref()?;
        let is_text = |line: &&String| Some(line.trim()) != view.status_line();
        let row = screen.iter().position(|line| line.contains(CARET) && is_text(&line))?;
        let (left, right) = screen[row].split_once(CARET)?;
        // nano's title and the status line change while she types.
        let above = screen.get(1..row).and_then(<[String]>::last);
        Some(Self { row, neighbours: [above, screen.get(row + 1).filter(is_text)], left, right })
    }

    fn text(&self) -> String {
        [self.left, self.right].concat()
    }

    /// A voice passes over blanks, and in YAML their number matters.
    fn line(&self, language: Language) -> String {
        let row = self.text();
        let (number, text) = numbered(&row);
        let text = if number.is_empty() { text } else { &text[1..] };
        let line = text.trim_start();
        let words = match text.len() - line.len() {
            0 if line.is_empty() => say!(language => "page.heard.empty-line"),
            0 => line.to_owned(),
            blanks => say!(language => "page.heard.indented", blanks, line),
        };
        joined([number.trim().to_owned(), words])
    }

    fn letter(&self, language: Language) -> String {
        match self.right.chars().next() {
            None => say!(language => "page.heard.line-end"),
            Some(' ') => say!(language => "page.heard.blank"),
            Some(letter) => letter.into(),
        }
    }

    fn moved_from(&self, language: Language, old: Option<Self>) -> String {
        let is_same_line = |old: &Self| (old.row, old.neighbours) == (self.row, self.neighbours);
        match old.filter(is_same_line) {
            // Her screen reader has said the letters that she typed.
            Some(old) if old.right == self.right && self.left.starts_with(old.left) => {
                String::new()
            }
            Some(old) if old.text() == self.text() => self.letter(language),
            Some(_) | None => self.line(language),
        }
    }
}

pub(super) fn changes(language: Language, before: &TerminalView, now: &TerminalView) -> String {
    let opens = (!before.edits()).then(|| say!(language => "page.heard.editor"));
    let status = now.status_line().filter(|line| Some(*line) != before.status_line());
    let moved = Cursor::of(now).map(|cursor| cursor.moved_from(language, Cursor::of(before)));
    joined([opens, moved, status.map(|line| line.replace(CARET, ""))].into_iter().flatten())
}

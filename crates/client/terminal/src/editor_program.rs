//! `nano` and `vi` as far as a lesson's file needs them: typing, moving, cutting, undo, saving.
//!
//! Both are set up for YAML, as a `.nanorc` would do it: lines have numbers, Tab is two blanks, and
//! Enter keeps the indentation.

#![expect(clippy::wildcard_enum_match_arm, reason = "a key without a meaning here does nothing")]

mod undo;
mod vi;

use api::{Legacy, Quirk};
use sh::Key;

/// The sign that stands before the cursor's character on an editor's screen.
pub const CARET: char = '▏';
/// The last row of nano's screen.
pub(crate) const SHORTCUTS: &str = "^O Write Out   ^K Cut   ^U Paste   ^X Exit";
/// The end of a pasted line. It is Enter, but brings no indentation of its own.
pub(crate) const LINE_FEED: Key = Key::Ctrl('j');

/// The effect of a key in nano.
pub(crate) enum Asked {
    /// Draw again.
    Draw,
    /// Write this to that file, then draw.
    Save(String, String),
    /// The end.
    Quit,
}

/// A file being edited.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Nano {
    name: String,
    lines: Vec<String>,
    row: u32,
    column: u32,
    top: u32,
    changed: bool,
    cut: Vec<String>,
    /// The last key cut a line. Only lines that are cut in a row are pasted together.
    is_cutting: bool,
    message: String,
    ask: Ask,
    quit_after: bool,
    changes: undo::Changes,
    /// Present in vi, absent in nano.
    vi: Option<vi::Vi>,
    aids: bool,
    /// Each line has its number before it.
    numbers: bool,
    /// The text that vi looked for last.
    sought: String,
    memory: vi::Memory,
    has_former_keys: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Ask {
    Nothing,
    /// Save before leaving?
    Save,
    /// Under which name?
    Name(String),
}

impl Nano {
    pub(crate) fn new(program: &str, name: &str, text: &str, known: bool, legacy: Legacy) -> Self {
        let aids = !legacy.has(Quirk::PlainEditors);
        let vi = (program != "nano").then_some(vi::NORMAL);
        let mut lines: Vec<String> = text.split('\n').map(str::to_owned).collect();
        if lines.len() > 1 && lines.last().is_some_and(String::is_empty) {
            lines.pop();
        }
        let count = lines.len();
        let message =
            if known { format!("[ Read {count} lines ]") } else { "[ New File ]".to_owned() };
        Self {
            name: name.to_owned(),
            lines,
            row: 0,
            column: 0,
            top: 0,
            changed: false,
            cut: Vec::new(),
            is_cutting: false,
            message,
            ask: Ask::Nothing,
            quit_after: false,
            changes: undo::Changes::default(),
            vi,
            aids,
            numbers: aids,
            sought: String::new(),
            memory: vi::Memory::default(),
            has_former_keys: legacy.has(Quirk::FormerKeys),
        }
    }

    /// Takes the result of writing the file.
    pub(crate) fn saved(&mut self, result: Result<(), String>) -> bool {
        match result {
            Ok(()) => {
                self.changed = false;
                self.message = format!("[ Wrote {} lines ]", self.lines.len());
                self.quit_after
            }
            Err(text) => {
                self.message = format!("[ Error writing {}: {text} ]", self.name);
                self.quit_after = false;
                false
            }
        }
    }

    fn text(&self) -> String {
        let mut text = self.lines.join("\n");
        if !text.is_empty() {
            text.push('\n');
        }
        text
    }

    /// Whether a letter is written into the text, and is no answer or command.
    pub(crate) fn writes(&self) -> bool {
        self.ask == Ask::Nothing && matches!(self.vi, None | Some(vi::Vi::Insert))
    }

    /// The blanks with which Enter begins the next line.
    pub(crate) fn indentation(&self) -> String {
        let line = self.lines.get(self.row as usize).filter(|_| self.aids);
        let before = line.into_iter().flat_map(|line| line.chars().take(self.column as usize));
        before.take_while(|c| *c == ' ').collect()
    }

    /// Puts the cursor at the start of a line, counted from 1.
    pub(crate) fn go_to(&mut self, line: u32) {
        (self.row, self.column) = (line.saturating_sub(1), 0);
        self.clamp();
    }

    pub(crate) fn key(&mut self, key: Key) -> Asked {
        let key = if key == LINE_FEED && !self.writes() { Key::Enter } else { key };
        if let Some(vi) = self.vi.take() {
            return self.vi_key(vi, key);
        }
        match std::mem::replace(&mut self.ask, Ask::Nothing) {
            Ask::Nothing => self.edit(key),
            Ask::Save => match key {
                Key::Char('y' | 'Y' | 's' | 'S') => {
                    self.ask = Ask::Name(self.name.clone());
                    Asked::Draw
                }
                Key::Char('n' | 'N') => Asked::Quit,
                Key::Ctrl('c') | Key::Escape => {
                    self.quit_after = false;
                    Asked::Draw
                }
                _ => {
                    self.ask = Ask::Save;
                    Asked::Draw
                }
            },
            Ask::Name(mut name) => match key {
                Key::Ctrl('x') if self.aids => {
                    (self.quit_after, self.ask) = (true, Ask::Save);
                    Asked::Draw
                }
                Key::Enter if !name.is_empty() => {
                    self.name.clone_from(&name);
                    Asked::Save(name, self.text())
                }
                Key::Ctrl('c') | Key::Escape => {
                    self.quit_after = false;
                    Asked::Draw
                }
                other => {
                    match other {
                        Key::Backspace => {
                            name.pop();
                        }
                        Key::Char(c) => name.push(c),
                        _ => {}
                    }
                    self.ask = Ask::Name(name);
                    Asked::Draw
                }
            },
        }
    }

    fn edit(&mut self, key: Key) -> Asked {
        self.message.clear();
        let was_cutting = std::mem::replace(&mut self.is_cutting, key == Key::Ctrl('k'));
        if !self.has_former_keys && self.is_cutting && !was_cutting {
            self.cut.clear();
        }
        match key {
            Key::Ctrl('x') if self.changed => {
                self.quit_after = true;
                self.ask = Ask::Save;
            }
            Key::Ctrl('x') => return Asked::Quit,
            Key::Ctrl('s') if self.aids && !self.name.is_empty() => {
                return Asked::Save(self.name.clone(), self.text());
            }
            Key::Ctrl('o' | 's') => self.ask = Ask::Name(self.name.clone()),
            Key::Ctrl('z') => self.undo(),
            Key::Ctrl('Z') => self.redo(),
            key => self.undoable(key, Self::change),
        }
        Asked::Draw
    }

    /// A key that moves the cursor or changes the text.
    fn change(&mut self, key: Key) {
        match key {
            Key::Up | Key::Ctrl('p') => self.row = self.row.saturating_sub(1),
            Key::Down | Key::Ctrl('n') => self.row += 1,
            Key::PageUp => self.row = self.row.saturating_sub(15),
            Key::PageDown => self.row += 15,
            Key::Home | Key::Ctrl('a') => self.column = 0,
            Key::End | Key::Ctrl('e') => self.column = self.width(),
            Key::Left => self.left(),
            Key::Right if self.column < self.width() => self.column += 1,
            Key::Right if self.row + 1 < self.count() => {
                self.row += 1;
                self.column = 0;
            }
            Key::Ctrl('k') => {
                let row = self.row as usize;
                if row < self.lines.len() {
                    self.cut.push(self.lines.remove(row));
                }
                if self.lines.is_empty() {
                    self.lines.push(String::new());
                }
                self.column = 0;
                self.changed = true;
            }
            Key::Ctrl('u') => {
                let at = (self.row as usize).min(self.lines.len());
                let cut = match self.has_former_keys {
                    true => std::mem::take(&mut self.cut),
                    false => self.cut.clone(),
                };
                self.row += u32::try_from(cut.len()).unwrap_or(0);
                self.lines.splice(at..at, cut);
                self.changed = true;
            }
            Key::Click(row, column) => {
                let title = u32::from(self.vi.is_none());
                self.row = self.top + u32::from(row).saturating_sub(title);
                self.column = u32::from(column).saturating_sub(self.gutter());
            }
            Key::Enter => {
                let indentation = self.indentation();
                self.split();
                indentation.chars().for_each(|blank| self.insert(blank));
            }
            LINE_FEED => self.split(),
            Key::Backspace => self.backspace(),
            Key::Delete | Key::Ctrl('d') => {
                if self.column < self.width() {
                    self.column += 1;
                    self.backspace();
                } else if self.row + 1 < self.count() {
                    self.row += 1;
                    self.column = 0;
                    self.backspace();
                }
            }
            Key::Tab => (0..if self.aids { 2 } else { 8 }).for_each(|_| self.insert(' ')),
            Key::Char(c) => self.insert(c),
            _ => {}
        }
        self.clamp();
    }

    fn count(&self) -> u32 {
        u32::try_from(self.lines.len()).unwrap_or(u32::MAX)
    }

    /// The columns that the numbers of lines take.
    fn gutter(&self) -> u32 {
        if self.numbers { self.count().max(10).ilog10() + 2 } else { 0 }
    }

    fn width(&self) -> u32 {
        let line = self.lines.get(self.row as usize);
        u32::try_from(line.map_or(0, |l| l.chars().count())).unwrap_or(u32::MAX)
    }

    fn clamp(&mut self) {
        self.row = self.row.min(self.count().saturating_sub(1));
        self.column = self.column.min(self.width());
    }

    fn left(&mut self) {
        if self.column > 0 {
            self.column -= 1;
        } else if self.row > 0 {
            self.row -= 1;
            self.column = self.width();
        }
    }

    /// The byte at which the cursor's character starts.
    fn byte(&self) -> usize {
        let line = self.lines.get(self.row as usize).map_or("", String::as_str);
        line.char_indices().nth(self.column as usize).map_or(line.len(), |(at, _)| at)
    }

    fn insert(&mut self, c: char) {
        let at = self.byte();
        if let Some(line) = self.lines.get_mut(self.row as usize) {
            line.insert(at, c);
            self.column += 1;
            self.changed = true;
        }
    }

    fn split(&mut self) {
        let at = self.byte();
        if let Some(line) = self.lines.get_mut(self.row as usize) {
            let tail = line.split_off(at);
            self.lines.insert(self.row as usize + 1, tail);
            self.row += 1;
            self.column = 0;
            self.changed = true;
        }
    }

    fn backspace(&mut self) {
        if self.column > 0 {
            self.column -= 1;
            let at = self.byte();
            if let Some(line) = self.lines.get_mut(self.row as usize) {
                line.remove(at);
                self.changed = true;
            }
        } else if self.row > 0 {
            let line = self.lines.remove(self.row as usize);
            self.row -= 1;
            self.column = self.width();
            if let Some(above) = self.lines.get_mut(self.row as usize) {
                above.push_str(&line);
                self.changed = true;
            }
        }
    }

    /// Brings the cursor into sight.
    fn scroll(&mut self, height: u32) {
        self.top = self.top.min(self.row).max((self.row + 1).saturating_sub(height));
    }

    /// The whole screen; [`CARET`] stands before the cursor's character.
    pub(crate) fn screen(&mut self, columns: u32, rows: u32) -> Vec<String> {
        let height = rows.saturating_sub(4).max(3);
        self.scroll(height);
        let star = if self.changed { "Modified" } else { "" };
        let name = if self.name.is_empty() { "New Buffer" } else { &self.name };
        let mut out = match &self.vi {
            Some(_) => Vec::new(),
            None => vec![format!("  GNU nano 5.4   {name}   {star}")],
        };
        for row in self.top..self.top + height {
            let beyond = if self.vi.is_some() { "~" } else { "" };
            let line = self.lines.get(row as usize).cloned();
            let mut line = line.unwrap_or_else(|| beyond.to_owned());
            if row == self.row && self.ask == Ask::Nothing {
                let at = self.byte().min(line.len());
                line.insert(at, CARET);
            }
            if self.numbers && row < self.count() {
                let digits = self.gutter() as usize - 1;
                line = format!("{:>digits$} {line}", row + 1);
            }
            out.push(line);
        }
        if let Some(vi) = &self.vi {
            out.push(self.vi_status(vi));
            return out;
        }
        let width = columns as usize;
        out.push(match &self.ask {
            Ask::Nothing => format!("{:^width$}", self.message).trim_end().to_owned(),
            Ask::Save => "Save modified buffer?  Y Yes   N No   ^C Cancel".to_owned(),
            Ask::Name(name) => format!("File Name to Write: {name}{CARET}"),
        });
        out.push(SHORTCUTS.to_owned());
        out
    }
}

//! `vi` over the same text: the keys that people remember.
//!
//! **Left out:** visual mode, `.`, text objects, registers, marks, macros, `:s`, and patterns in
//! searches.

mod command;
mod former;
mod motion;
mod normal;

pub(super) use normal::Memory;

use super::{Asked, CARET, LINE_FEED, Nano};
use motion::Motion;
use sh::Key;

/// The mode in which vi waits for a command's first key.
pub(super) const NORMAL: Vi = Vi::Normal(Vec::new());

/// vi's mode, which decides what the next key does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Vi {
    /// Moves and commands, with the keys of one that is not complete yet.
    Normal(Vec<char>),
    /// The lab lacks what these keys begin. It cannot know where that ends, so it waits for Escape.
    Lacking(String),
    Insert,
    /// Behind the colon.
    Command(String),
    /// Behind the slash.
    Search(String),
}

impl Nano {
    /// One key for vi.
    pub(super) fn vi_key(&mut self, vi: Vi, key: Key) -> Asked {
        // A click asks whether there is a title, so the editor must be vi meanwhile.
        self.vi = Some(Vi::Insert);
        let is_former = self.has_former_keys;
        let (next, asked) = match (vi, key) {
            (Vi::Insert, key) if is_former => self.former_insert_key(key),
            (Vi::Normal(typed), key) if is_former => self.former_normal_key(&typed, key),
            (Vi::Insert, key) => self.insert_key(key),
            (Vi::Normal(typed), key) => self.normal_key(typed, key),
            (_, Key::Escape | Key::Ctrl('c')) => (NORMAL, Asked::Draw),
            (waiting @ Vi::Lacking(_), _) => (waiting, Asked::Draw),
            (Vi::Command(text), Key::Enter) => (NORMAL, self.command(&text)),
            (Vi::Command(text), Key::Backspace) if !text.is_empty() => {
                let head = text.chars().take(text.chars().count() - 1).collect();
                (Vi::Command(head), Asked::Draw)
            }
            (Vi::Command(text), Key::Char(c)) => (Vi::Command(format!("{text}{c}")), Asked::Draw),
            (Vi::Search(text), Key::Enter) => {
                if !text.is_empty() {
                    self.sought = text;
                }
                (NORMAL, self.search())
            }
            (Vi::Search(mut text), Key::Backspace) if !text.is_empty() => {
                text.pop();
                (Vi::Search(text), Asked::Draw)
            }
            (Vi::Search(text), Key::Char(c)) => (Vi::Search(format!("{text}{c}")), Asked::Draw),
            (_, key) if is_former || key == Key::Backspace => (NORMAL, Asked::Draw),
            (typing, Key::Click(..)) => (typing, Asked::Draw),
            (_, key) => (Vi::Lacking(name_of(key)), Asked::Draw),
        };
        if !is_former && next != Vi::Insert {
            // Only a cursor that types may stand behind the end of its line.
            self.column = self.column.min(self.width().saturating_sub(1));
        }
        self.vi = Some(next);
        asked
    }

    fn insert_key(&mut self, key: Key) -> (Vi, Asked) {
        match key {
            Key::Escape | Key::Ctrl('c') => {
                self.column = self.column.saturating_sub(1);
                (NORMAL, Asked::Draw)
            }
            Key::Ctrl('s') => (Vi::Insert, self.command("w")),
            LINE_FEED | Key::Ctrl('z' | 'Z') => (Vi::Insert, self.edit(key)),
            Key::Ctrl(_)
            | Key::Alt(_)
            | Key::BackTab
            | Key::CtrlLeft
            | Key::CtrlRight
            | Key::CtrlBackspace
            | Key::CtrlDelete
            | Key::AltBackspace => (Vi::Lacking(name_of(key)), Asked::Draw),
            _ => (Vi::Insert, self.edit(key)),
        }
    }

    fn normal_key(&mut self, mut typed: Vec<char>, key: Key) -> (Vi, Asked) {
        self.message.clear();
        // Behind these letters an arrow must not count as the letter that it stands for.
        let is_literal = matches!(typed.last(), Some('r' | 'f' | 't'));
        if let Some(letter) = letter_of(key, is_literal) {
            typed.push(letter);
            return self.normal(typed);
        }
        self.memory.column = None;
        match (&typed[..], key) {
            (_, Key::Escape | Key::Ctrl('c')) | ([_, ..], Key::Click(..)) => {}
            ([], Key::Ctrl('r')) => self.redo_command(),
            ([], Key::Ctrl('s')) => return (NORMAL, self.command("w")),
            ([], Key::Ctrl('z' | 'Z') | Key::PageUp | Key::PageDown | Key::Click(..)) => {
                self.edit(key);
            }
            _ => {
                let begun: String = typed.iter().collect();
                return (Vi::Lacking(begun + &name_of(key)), Asked::Draw);
            }
        }
        (NORMAL, Asked::Draw)
    }

    /// Goes to the next place behind the cursor that has the sought text, and on from the top.
    fn search(&mut self) -> Asked {
        let places = (0..).zip(&self.lines).flat_map(|(row, line)| {
            let column = |at| line.char_indices().take_while(|(byte, _)| *byte < at).count();
            line.match_indices(&self.sought).map(move |(at, _)| (row, column(at)))
        });
        let cursor = (self.row, self.column as usize);
        match places.clone().find(|place| *place > cursor).or_else(|| places.clone().next()) {
            Some((row, column)) => {
                (self.row, self.column) = (row, u32::try_from(column).unwrap_or(0));
                self.memory.column = None;
                self.message.clear();
            }
            None => self.message = format!("E486: Pattern not found: {}", self.sought),
        }
        Asked::Draw
    }

    /// `:wq` and its relatives.
    fn command(&mut self, text: &str) -> Asked {
        let (verb, name) = text.split_once(' ').unwrap_or((text, ""));
        if let (Ok(line), true) = (text.parse(), self.aids) {
            self.go_to(line);
            if !self.has_former_keys {
                self.go(Motion::FirstLetter, None);
            }
            return Asked::Draw;
        }
        if verb == "set" && self.aids {
            match name {
                "nu" | "number" => self.numbers = true,
                "nonu" | "nonumber" => self.numbers = false,
                _ => self.message = lacking(&format!(":{text}")),
            }
            return Asked::Draw;
        }
        let saves = matches!(verb, "w" | "w!" | "wq" | "wq!" | "x");
        let is_known =
            saves && !name.starts_with(['!', '>']) || matches!(verb, "q" | "q!") || text.is_empty();
        // A slip such as `:Wq` is no command of the real vi either.
        let is_slip = name.is_empty() && verb.starts_with(['W', 'Q']);
        if !self.has_former_keys && !is_known && !is_slip {
            self.message = lacking(&format!(":{text}"));
            return Asked::Draw;
        }
        if !name.is_empty() {
            name.clone_into(&mut self.name);
        }
        match verb {
            _ if saves && self.name.is_empty() => {
                self.message = "E32: No file name".to_owned();
            }
            _ if saves => {
                self.quit_after = !verb.starts_with('w') || verb.contains('q');
                return Asked::Save(self.name.clone(), self.text());
            }
            "q" if self.changed => {
                self.message = "E37: No write since last change (add ! to override)".to_owned();
            }
            "q" | "q!" => return Asked::Quit,
            "" => {}
            other => self.message = format!("E492: Not an editor command: {other}"),
        }
        Asked::Draw
    }

    /// The last line of vi's screen.
    pub(super) fn vi_status(&self, vi: &Vi) -> String {
        match vi {
            Vi::Insert => "-- INSERT --".to_owned(),
            Vi::Command(text) => format!(":{text}{CARET}"),
            Vi::Search(text) => format!("/{text}{CARET}"),
            Vi::Lacking(keys) => lacking(keys) + "; press Esc",
            Vi::Normal(_) => self.message.clone(),
        }
    }
}

/// An editor's screen has no place for a note, so it shows the note's fixed words.
fn lacking(keys: &str) -> String {
    api::not_modelled(keys).plain()
}

/// The letter of a command for which a key stands.
const fn letter_of(key: Key, is_literal: bool) -> Option<char> {
    Some(match key {
        Key::Char(letter) => letter,
        _ if is_literal => return None,
        Key::Left | Key::Backspace => 'h',
        Key::Down => 'j',
        Key::Up => 'k',
        Key::Right => 'l',
        Key::Home => '0',
        Key::End => '$',
        Key::Enter => '+',
        Key::Delete => 'x',
        _ => return None,
    })
}

fn name_of(key: Key) -> String {
    match key {
        Key::Ctrl(letter) => format!("^{}", letter.to_ascii_uppercase()),
        Key::Alt(letter) => format!("<Alt-{letter}>"),
        _ => format!("<{key:?}>"),
    }
}

//! `vi` over the same text: the keys that people remember.
//!
//! **Left out:** counts, registers, and patterns in searches.

use super::{Asked, CARET, Nano};
use serde::{Deserialize, Serialize};
use sh::Key;

/// vi's mode, which decides what the next key does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Vi {
    /// Moves and commands; the first letter of `dd`, `gg`, `ZZ`, if typed.
    Normal(Option<char>),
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
        let (next, asked) = match (vi, key) {
            (Vi::Insert, Key::Escape) => {
                self.edit(Key::Left);
                (Vi::Normal(None), Asked::Draw)
            }
            (Vi::Insert, key) => (Vi::Insert, self.edit(key)),
            (Vi::Command(text), Key::Enter) => (Vi::Normal(None), self.command(&text)),
            (Vi::Command(text), Key::Backspace) if !text.is_empty() => {
                let head = text.chars().take(text.chars().count() - 1).collect();
                (Vi::Command(head), Asked::Draw)
            }
            (Vi::Command(text), Key::Char(c)) => (Vi::Command(format!("{text}{c}")), Asked::Draw),
            (Vi::Search(text), Key::Enter) => {
                if !text.is_empty() {
                    self.sought = text;
                }
                (Vi::Normal(None), self.search())
            }
            (Vi::Search(mut text), Key::Backspace) if !text.is_empty() => {
                text.pop();
                (Vi::Search(text), Asked::Draw)
            }
            (Vi::Search(text), Key::Char(c)) => (Vi::Search(format!("{text}{c}")), Asked::Draw),
            (Vi::Command(_) | Vi::Search(_), _) => (Vi::Normal(None), Asked::Draw),
            (Vi::Normal(first), Key::Char(c)) => self.normal(first, c),
            (Vi::Normal(_), Key::Enter) => (Vi::Normal(None), self.edit(Key::Down)),
            (Vi::Normal(_), Key::Backspace) => (Vi::Normal(None), self.edit(Key::Left)),
            (Vi::Normal(_), key) => (Vi::Normal(None), self.edit(key)),
        };
        self.vi = Some(next);
        asked
    }

    fn normal(&mut self, first: Option<char>, c: char) -> (Vi, Asked) {
        let keys: &[Key] = match (first, c) {
            (Some('d'), 'd') => {
                self.cut.clear();
                &[Key::Ctrl('k')]
            }
            (Some('g'), 'g') => &[Key::PageUp; 99],
            (Some('Z'), 'Z') => return (Vi::Normal(None), self.command("wq")),
            (None, 'd' | 'g' | 'Z') => return (Vi::Normal(Some(c)), Asked::Draw),
            (_, ':') => return (Vi::Command(String::new()), Asked::Draw),
            (_, '/') if self.aids => return (Vi::Search(String::new()), Asked::Draw),
            (_, 'n') if self.aids => return (Vi::Normal(None), self.search()),
            (_, 'u') if self.aids => &[Key::Ctrl('z')],
            (_, 'h') => &[Key::Left],
            (_, 'j') => &[Key::Down],
            (_, 'k') => &[Key::Up],
            (_, 'l' | 'a') => &[Key::Right],
            (_, '0' | 'I') => &[Key::Home],
            (_, '$' | 'A') => &[Key::End],
            (_, 'G') => &[Key::PageDown; 99],
            (_, 'x') => &[Key::Delete],
            (_, 'o') => &[Key::End, Key::Enter],
            (_, 'O') => &[Key::Home, Key::Enter, Key::Up],
            (_, 'p') => {
                let cut = self.cut.clone();
                self.edit(Key::Down);
                self.edit(Key::Ctrl('u'));
                self.cut = cut;
                &[Key::Up]
            }
            _ => &[],
        };
        for key in keys {
            self.edit(*key);
        }
        let inserts = first.is_none() && matches!(c, 'i' | 'I' | 'a' | 'A' | 'o' | 'O');
        (if inserts { Vi::Insert } else { Vi::Normal(None) }, Asked::Draw)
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
            return Asked::Draw;
        }
        if verb == "set" && self.aids {
            match name {
                "nu" | "number" => self.numbers = true,
                "nonu" | "nonumber" => self.numbers = false,
                _ => self.message = format!("E518: Unknown option: {name}"),
            }
            return Asked::Draw;
        }
        if !name.is_empty() {
            name.clone_into(&mut self.name);
        }
        match verb {
            "w" | "w!" | "wq" | "wq!" | "x" if self.name.is_empty() => {
                self.message = "E32: No file name".to_owned();
            }
            "w" | "w!" | "wq" | "wq!" | "x" => {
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
            Vi::Normal(_) => self.message.clone(),
        }
    }
}

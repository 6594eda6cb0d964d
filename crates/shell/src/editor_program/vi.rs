//! `vi` over the same text: the keys that people remember.
//!
//! **Left out:** counts, registers, searches, and `u`: Ctrl+Z undoes, as in nano.

use super::{Asked, Nano};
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
}

impl Nano {
    /// One key for vi.
    pub(super) fn vi_key(&mut self, vi: Vi, key: Key) -> Asked {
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
            (Vi::Command(_), _) => (Vi::Normal(None), Asked::Draw),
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

    /// `:wq` and its relatives.
    fn command(&mut self, text: &str) -> Asked {
        let (verb, name) = text.split_once(' ').unwrap_or((text, ""));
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
            Vi::Command(text) => format!(":{text}▏"),
            Vi::Normal(_) => self.message.clone(),
        }
    }
}

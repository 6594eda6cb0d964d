//! vi's keys up to version 1.1. Earlier work is played with them, so their faults must stay.

use super::{Asked, NORMAL, Nano, Vi, lacking};
use sh::Key;

impl Nano {
    pub(super) fn former_insert_key(&mut self, key: Key) -> (Vi, Asked) {
        match key {
            Key::Escape => (NORMAL, self.edit(Key::Left)),
            key => (Vi::Insert, self.edit(key)),
        }
    }

    pub(super) fn former_normal_key(&mut self, typed: &[char], key: Key) -> (Vi, Asked) {
        match key {
            Key::Char(c) => self.former_letter(typed.first().copied(), c),
            Key::Enter => (NORMAL, self.edit(Key::Down)),
            Key::Backspace => (NORMAL, self.edit(Key::Left)),
            key => (NORMAL, self.edit(key)),
        }
    }

    fn former_letter(&mut self, first: Option<char>, c: char) -> (Vi, Asked) {
        let keys: &[Key] = match (first, c) {
            (Some('d'), 'd') => {
                self.cut.clear();
                &[Key::Ctrl('k')]
            }
            (Some('g'), 'g') => &[Key::PageUp; 99],
            (Some('Z'), 'Z') => return (NORMAL, self.command("wq")),
            (None, 'd' | 'g' | 'Z') => return (Vi::Normal(vec![c]), Asked::Draw),
            (_, ':') => return (Vi::Command(String::new()), Asked::Draw),
            (_, '/') if self.aids => return (Vi::Search(String::new()), Asked::Draw),
            (_, 'n') if self.aids => return (NORMAL, self.search()),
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
            (None, 'i') => &[],
            _ => {
                self.message =
                    lacking(&format!("{}{c}", first.map(String::from).unwrap_or_default()));
                &[]
            }
        };
        for key in keys {
            self.edit(*key);
        }
        let inserts = first.is_none() && matches!(c, 'i' | 'I' | 'a' | 'A' | 'o' | 'O');
        (if inserts { Vi::Insert } else { NORMAL }, Asked::Draw)
    }
}

//! A key press as it is stored.

use serde::{Deserialize, Serialize};
use terminal::Key;

#[derive(Serialize, Deserialize)]
pub(super) enum StoredKey {
    #[serde(rename = "Char")]
    Char(char),
    #[serde(rename = "Enter")]
    Enter,
    #[serde(rename = "Backspace")]
    Backspace,
    #[serde(rename = "Delete")]
    Delete,
    #[serde(rename = "Left")]
    Left,
    #[serde(rename = "Right")]
    Right,
    #[serde(rename = "Up")]
    Up,
    #[serde(rename = "Down")]
    Down,
    #[serde(rename = "Home")]
    Home,
    #[serde(rename = "End")]
    End,
    #[serde(rename = "PageUp")]
    PageUp,
    #[serde(rename = "PageDown")]
    PageDown,
    #[serde(rename = "Tab")]
    Tab,
    #[serde(rename = "BackTab")]
    BackTab,
    #[serde(rename = "Escape")]
    Escape,
    #[serde(rename = "Ctrl")]
    Ctrl(char),
    #[serde(rename = "Alt")]
    Alt(char),
    #[serde(rename = "CtrlLeft")]
    CtrlLeft,
    #[serde(rename = "CtrlRight")]
    CtrlRight,
    #[serde(rename = "CtrlBackspace")]
    CtrlBackspace,
    #[serde(rename = "CtrlDelete")]
    CtrlDelete,
    #[serde(rename = "Click")]
    Click(u16, u16),
    #[serde(rename = "AltBackspace")]
    AltBackspace,
}

impl From<Key> for StoredKey {
    fn from(key: Key) -> Self {
        match key {
            Key::Char(character) => Self::Char(character),
            Key::Enter => Self::Enter,
            Key::Backspace => Self::Backspace,
            Key::Delete => Self::Delete,
            Key::Left => Self::Left,
            Key::Right => Self::Right,
            Key::Up => Self::Up,
            Key::Down => Self::Down,
            Key::Home => Self::Home,
            Key::End => Self::End,
            Key::PageUp => Self::PageUp,
            Key::PageDown => Self::PageDown,
            Key::Tab => Self::Tab,
            Key::BackTab => Self::BackTab,
            Key::Escape => Self::Escape,
            Key::Ctrl(letter) => Self::Ctrl(letter),
            Key::Alt(letter) => Self::Alt(letter),
            Key::CtrlLeft => Self::CtrlLeft,
            Key::CtrlRight => Self::CtrlRight,
            Key::CtrlBackspace => Self::CtrlBackspace,
            Key::CtrlDelete => Self::CtrlDelete,
            Key::Click(row, column) => Self::Click(row, column),
            Key::AltBackspace => Self::AltBackspace,
        }
    }
}

impl From<StoredKey> for Key {
    fn from(stored: StoredKey) -> Self {
        match stored {
            StoredKey::Char(character) => Self::Char(character),
            StoredKey::Enter => Self::Enter,
            StoredKey::Backspace => Self::Backspace,
            StoredKey::Delete => Self::Delete,
            StoredKey::Left => Self::Left,
            StoredKey::Right => Self::Right,
            StoredKey::Up => Self::Up,
            StoredKey::Down => Self::Down,
            StoredKey::Home => Self::Home,
            StoredKey::End => Self::End,
            StoredKey::PageUp => Self::PageUp,
            StoredKey::PageDown => Self::PageDown,
            StoredKey::Tab => Self::Tab,
            StoredKey::BackTab => Self::BackTab,
            StoredKey::Escape => Self::Escape,
            StoredKey::Ctrl(letter) => Self::Ctrl(letter),
            StoredKey::Alt(letter) => Self::Alt(letter),
            StoredKey::CtrlLeft => Self::CtrlLeft,
            StoredKey::CtrlRight => Self::CtrlRight,
            StoredKey::CtrlBackspace => Self::CtrlBackspace,
            StoredKey::CtrlDelete => Self::CtrlDelete,
            StoredKey::Click(row, column) => Self::Click(row, column),
            StoredKey::AltBackspace => Self::AltBackspace,
        }
    }
}

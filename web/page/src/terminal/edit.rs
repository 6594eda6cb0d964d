//! What a key means at the prompt, and the edits that the lab gets.

use crate::widgets::text_editor::straight_quote;
use terminal::{Key, LineEdit};

/// One thing to send to a terminal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Edit {
    Key(Key),
    /// What would take several keys.
    Change(LineEdit),
    /// Text at the cursor.
    Text(String),
    /// Text in place of the whole line.
    Line(String),
}

impl Edit {
    /// The plainest edit that makes a change. A link can join texts and single keys.
    pub(super) fn of(change: LineEdit) -> Option<Self> {
        let only_types = change.move_before == 0 && change.deleted == 0 && change.move_after == 0;
        if only_types && !change.text.is_empty() {
            return Some(Self::Text(change.text));
        }
        if change.keys().nth(1).is_some() {
            return Some(Self::Change(change));
        }
        change.keys().next().map(Self::Key)
    }
}

/// Soft keyboards, text processors and chats turn two hyphens into a dash and quotes into curly
/// ones: no command is written with those.
pub(crate) fn straight(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut dash = false;
    for c in text.chars() {
        // Of two hyphens sometimes only the first becomes a dash.
        let rest = std::mem::replace(&mut dash, matches!(c, '\u{2014}' | '\u{2013}')) && c == '-';
        match c {
            '-' if rest => {}
            '\u{2014}' | '\u{2013}' => out.push_str("--"),
            '\u{2010}' | '\u{2011}' | '\u{2212}' => out.push('-'),
            '\u{a0}' => out.push(' '),
            other => out.push(straight_quote(other).unwrap_or(other)),
        }
    }
    out
}

/// A pressed key as the browser describes it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Press {
    /// `KeyboardEvent.key`.
    pub(crate) key: String,
    /// Ctrl is down.
    pub(crate) ctrl: bool,
    /// Alt is down.
    pub(crate) alt: bool,
    /// Shift is down.
    pub(crate) shift: bool,
    /// The Command or Windows key is down.
    pub(crate) meta: bool,
    /// AltGr is down: the chord makes a character.
    pub(crate) alt_graph: bool,
    /// A dead key or an input method is at work.
    pub(crate) composing: bool,
    /// Something on the page or in the field is selected.
    pub(crate) selected: bool,
    /// The field has text before the cursor or in its selection, and may change it by itself.
    pub(crate) can_edit_left: bool,
    /// The same behind the cursor.
    pub(crate) can_edit_right: bool,
    /// The line holds nothing.
    pub(crate) empty: bool,
    /// The line is the one that undo has just put back, and was not edited.
    pub(crate) restored: bool,
    /// A program takes the keys as they are: `nano`, a shell in a container.
    pub(crate) raw: bool,
    /// That program is nano or vi.
    pub(crate) editor: bool,
}

/// The meaning of a key press in the field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Meaning {
    /// The browser's: text, selecting, copying, its own shortcuts.
    Browser,
    /// A key of the line editor.
    Key(Key),
    /// Ctrl+C with nothing selected.
    Interrupt,
    /// Ctrl+D.
    Eof,
    /// Ctrl+Z on an empty or a restored line, outside an editor.
    Undo,
}

/// Reads a press. Ctrl+W, Ctrl+T and Ctrl+N stay the browser's.
pub(crate) fn meaning(press: &Press) -> Meaning {
    if press.composing || press.alt_graph || press.meta || is_for_field(press) {
        return Meaning::Browser;
    }
    match (press.ctrl, press.alt) {
        (true, false) => with_ctrl(press),
        (false, true) => with_alt(press),
        (true, true) => Meaning::Browser,
        (false, false) => plain(press),
    }
}

/// The field moves and deletes wherever it can. Elsewhere the lab may have text that the field
/// lacks: a password, or a recalled line that has not come yet.
fn is_for_field(press: &Press) -> bool {
    match press.key.as_str() {
        "ArrowLeft" | "Backspace" => press.can_edit_left && !press.alt,
        "ArrowRight" | "Delete" => press.can_edit_right && !press.alt,
        _ => false,
    }
}

fn plain(press: &Press) -> Meaning {
    // Shift and an arrow selects, which is the field's business.
    let moves = |key| if press.shift { Meaning::Browser } else { Meaning::Key(key) };
    match press.key.as_str() {
        "Enter" => Meaning::Key(Key::Enter),
        "Backspace" => Meaning::Key(Key::Backspace),
        "Delete" => Meaning::Key(Key::Delete),
        "ArrowLeft" => moves(Key::Left),
        "ArrowRight" => moves(Key::Right),
        "ArrowUp" => moves(Key::Up),
        "ArrowDown" => moves(Key::Down),
        "Home" => moves(Key::Home),
        "End" => moves(Key::End),
        "PageUp" => moves(Key::PageUp),
        "PageDown" => moves(Key::PageDown),
        // The keyboard must have a way out: Shift+Tab, and Tab where there is nothing to complete.
        "Tab" if !press.shift && (press.raw || !press.empty) => Meaning::Key(Key::Tab),
        "Escape" => Meaning::Key(Key::Escape),
        _ => Meaning::Browser,
    }
}

fn with_ctrl(press: &Press) -> Meaning {
    let mut letters = press.key.chars();
    if let (Some(letter), None) = (letters.next(), letters.next()) {
        // With Caps Lock on it comes as a capital.
        return letter_with_ctrl(press, letter.to_ascii_lowercase());
    }
    match press.key.as_str() {
        "ArrowLeft" if !press.shift => Meaning::Key(Key::CtrlLeft),
        "ArrowRight" if !press.shift => Meaning::Key(Key::CtrlRight),
        "Backspace" => Meaning::Key(Key::CtrlBackspace),
        "Delete" => Meaning::Key(Key::CtrlDelete),
        _ => Meaning::Browser,
    }
}

fn letter_with_ctrl(press: &Press, letter: char) -> Meaning {
    match letter {
        'z' if press.editor => Meaning::Key(Key::Ctrl(if press.shift { 'Z' } else { 'z' })),
        _ if press.shift => Meaning::Browser,
        'c' if press.selected => Meaning::Browser,
        'c' => Meaning::Interrupt,
        'd' => Meaning::Eof,
        'z' if press.empty || press.restored => Meaning::Undo,
        'a' | 'b' | 'e' | 'f' | 'g' | 'k' | 'l' | 'p' | 'q' | 'r' | 'u' | 'y' => {
            Meaning::Key(Key::Ctrl(letter))
        }
        // Among them those that save and end in nano; a paste is a paste everywhere.
        'a'..='z' if press.raw && letter != 'v' => Meaning::Key(Key::Ctrl(letter)),
        _ => Meaning::Browser,
    }
}

fn with_alt(press: &Press) -> Meaning {
    match press.key.as_str() {
        "b" => Meaning::Key(Key::Alt('b')),
        "d" => Meaning::Key(Key::Alt('d')),
        "f" => Meaning::Key(Key::Alt('f')),
        "Backspace" => Meaning::Key(Key::AltBackspace),
        // A Mac moves by words with these, which the field cannot do in a container's shell.
        "ArrowLeft" if press.raw && !press.editor => Meaning::Key(Key::CtrlLeft),
        "ArrowRight" if press.raw && !press.editor => Meaning::Key(Key::CtrlRight),
        _ => Meaning::Browser,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_dash_made_by_the_keyboard_is_two_hyphens_again() {
        assert_eq!(straight("docker\u{2011}compose \u{2212}f"), "docker-compose -f");
        assert_eq!(straight("ls \u{2014}-all \u{201c}a-b\u{201d}"), "ls --all \"a-b\"");
    }

    #[test]
    fn a_chord_with_altgr_is_text() {
        let press = Press { key: "/".into(), ctrl: true, alt: true, ..Press::default() };
        assert_eq!(meaning(&press), Meaning::Browser);
        let press = Press { key: "q".into(), alt_graph: true, ..Press::default() };
        assert_eq!(meaning(&press), Meaning::Browser);
    }

    #[test]
    fn ctrl_c_copies_a_selection_and_else_interrupts() {
        let press = Press { key: "c".into(), ctrl: true, ..Press::default() };
        assert_eq!(meaning(&press), Meaning::Interrupt);
        assert_eq!(meaning(&Press { selected: true, ..press }), Meaning::Browser);
    }

    #[test]
    fn an_editor_gets_the_keys_that_save_and_end() {
        let press = Press { key: "o".into(), ctrl: true, ..Press::default() };
        assert_eq!(meaning(&press), Meaning::Browser);
        let press = Press { raw: true, ..press };
        assert_eq!(meaning(&press), Meaning::Key(Key::Ctrl('o')));
        let press = Press { key: "X".into(), ..press };
        assert_eq!(meaning(&press), Meaning::Key(Key::Ctrl('x')));
        assert_eq!(meaning(&Press { key: "v".into(), ..press }), Meaning::Browser);
    }

    #[test]
    fn ctrl_w_and_shift_tab_stay_the_browsers() {
        let press = Press { key: "w".into(), ctrl: true, ..Press::default() };
        assert_eq!(meaning(&press), Meaning::Browser);
        let press = Press { key: "Tab".into(), shift: true, ..Press::default() };
        assert_eq!(meaning(&press), Meaning::Browser);
    }
}

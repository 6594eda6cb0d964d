//! Turns the difference between two states of the prompt's field into edits for the lab.
//!
//! Keyboards disagree about the events that they send, but all of them leave the right text and
//! cursor in the field. So only the field's state is read.

use super::edit::{Edit, straight};
use terminal::{CARET, LineEdit, TerminalView};

/// A field's text, and its cursor in characters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Contents {
    pub(super) text: String,
    pub(super) cursor: u32,
}

/// Who gets what is typed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Reader {
    /// The line editor, whose line the field shows.
    #[default]
    Line,
    /// A program that draws its own screen. The field keeps the typed text unseen, because some
    /// keyboards cannot delete in an empty field.
    Program,
    /// An editor that waits for one letter.
    Question,
}

/// Text that a keyboard may send next although the student does not mean it.
#[derive(Debug, Default, PartialEq, Eq)]
enum Surplus {
    #[default]
    None,
    /// The hyphen behind a dash, the blank that ends a composed answer, or the commit of a word
    /// that the page has interrupted.
    Committed(String),
    /// SwiftKey types a word letter by letter, and then composes all of it again.
    Composed(String),
}

/// What the lab knows of one field.
#[derive(Debug, Default)]
pub(super) struct Tracker {
    /// The field as it was last read or written.
    known: Contents,
    reader: Reader,
    /// A keyboard or a dead key has an open word, which writing to the field would break.
    pub(super) is_composing: bool,
    /// The lab has got a key that the field has not seen.
    is_outdated: bool,
    surplus: Surplus,
}

impl Tracker {
    /// The edits that lead to the field's present contents. Without `has_caret`, as during a
    /// selection, a mere move of the cursor does not count.
    pub(super) fn read(&mut self, now: Contents, has_caret: bool) -> Vec<Edit> {
        if now.text == self.known.text {
            return Vec::from_iter(has_caret.then(|| self.move_to(now.cursor)).flatten());
        }
        let last = now.text.chars().take(now.cursor as usize).last();
        if self.is_composing && last.is_some_and(is_unfinished) {
            return Vec::new();
        }
        let Change { end, deleted, inserted } = Change::between(&self.known.text, &now);
        let behind = end - deleted + length(&inserted);
        let move_before = distance(self.known.cursor, end);
        let move_after = distance(behind, now.cursor);
        let next = self.surplus_after(&inserted);
        let surplus = std::mem::replace(&mut self.surplus, next);
        let is_surplus = match surplus {
            Surplus::None => false,
            Surplus::Committed(text) => text == inserted && !self.is_composing,
            Surplus::Composed(word) => word == inserted && word.len() > 1 && self.is_composing,
        };
        let text = if deleted > 0 || !is_surplus { straight(&inserted) } else { String::new() };
        self.known = now;
        let change = LineEdit { move_before, deleted, text, move_after };
        if !change.text.contains('\n') && self.reader == Reader::Line {
            return Vec::from_iter(Edit::of(change));
        }
        // A line end runs a command, and a program tells typed text from keys.
        let parts = [
            LineEdit { move_before, deleted, ..LineEdit::default() },
            LineEdit { text: change.text, ..LineEdit::default() },
            LineEdit { move_after, ..LineEdit::default() },
        ];
        parts.into_iter().filter_map(Edit::of).collect()
    }

    /// The unseen text of a program has nothing to do with the program's cursor.
    fn move_to(&mut self, cursor: u32) -> Option<Edit> {
        let from = std::mem::replace(&mut self.known.cursor, cursor);
        Edit::of(LineEdit { move_before: distance(from, cursor), ..LineEdit::default() })
            .filter(|_| self.reader == Reader::Line)
    }

    fn surplus_after(&self, inserted: &str) -> Surplus {
        if inserted.ends_with(['\u{2013}', '\u{2014}']) {
            return Surplus::Committed("-".into());
        }
        if self.is_composing && self.reader == Reader::Question {
            return Surplus::Committed(" ".into());
        }
        let is_letter = length(inserted) == 1 && inserted.starts_with(char::is_alphanumeric);
        if self.is_composing || !is_letter || self.reader == Reader::Line {
            return Surplus::None;
        }
        match &self.surplus {
            Surplus::Composed(word) => Surplus::Composed([word, inserted].concat()),
            Surplus::None | Surplus::Committed(_) => Surplus::Composed(inserted.into()),
        }
    }

    /// The lab gets a key directly, and its answer replaces whatever the field holds.
    pub(super) fn bypass(&mut self) {
        (self.is_outdated, self.surplus) = (true, Surplus::None);
    }

    /// The page has written behind a word that the keyboard was still composing.
    pub(super) fn expect_commit(&mut self, word: String) {
        self.surplus = Surplus::Committed(word);
    }

    /// What the field must hold to show a terminal, unless it is to be left alone.
    pub(super) fn follow(&mut self, view: &TerminalView) -> Option<&Contents> {
        let was_line = std::mem::replace(&mut self.reader, reader_of(view)) == Reader::Line;
        let is_outdated = std::mem::take(&mut self.is_outdated) || was_line == view.raw;
        let wanted = match view.raw {
            true => Contents::default(),
            false => Contents { text: view.line.clone(), cursor: view.cursor },
        };
        let Contents { text, cursor } = &self.known;
        let is_kept = view.raw && *cursor == length(text) && !text.contains('\n');
        if !is_outdated && (self.is_composing || is_kept || wanted == self.known) {
            return None;
        }
        (self.known, self.is_composing) = (wanted, false);
        Some(&self.known)
    }
}

fn reader_of(view: &TerminalView) -> Reader {
    if !view.raw {
        return Reader::Line;
    }
    let asks = view.screen.as_ref().is_some_and(|rows| !rows.iter().any(|it| it.contains(CARET)));
    if asks { Reader::Question } else { Reader::Program }
}

/// Whether a composed character may still become another one: a dead key's accent, or a sign of a
/// script that is converted at the word's end.
fn is_unfinished(last: char) -> bool {
    "´`^~¨'\"".contains(last) || last > '\u{24f}'
}

/// One replacement in a text.
struct Change {
    /// The characters before the end of what was deleted.
    end: u32,
    deleted: u32,
    inserted: String,
}

impl Change {
    /// An insertion ends at the new cursor, which tells where a letter went into "aaa".
    fn between(old: &str, new: &Contents) -> Self {
        let (old_length, new_length) = (length(old), length(&new.text));
        let suffix = common(old.chars().rev(), new.text.chars().rev()).min(new_length - new.cursor);
        let prefix = common(old.chars(), new.text.chars()).min(old_length.min(new_length) - suffix);
        let inserted = new.text.chars().take((new_length - suffix) as usize).skip(prefix as usize);
        let end = old_length - suffix;
        Self { end, deleted: end - prefix, inserted: inserted.collect() }
    }
}

/// A move of the cursor, to the left if negative.
const fn distance(from: u32, to: u32) -> i32 {
    to.wrapping_sub(from).cast_signed()
}

fn common(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> u32 {
    one.zip(other).take_while(|(one, other)| one == other).count() as u32
}

fn length(text: &str) -> u32 {
    text.chars().count() as u32
}

#[cfg(test)]
mod tests {
    use super::*;
    use terminal::Key;
    use terminal::sh::Editor;

    fn at_end(text: &str) -> Contents {
        Contents { text: text.into(), cursor: length(text) }
    }

    fn text(text: &str) -> Vec<Edit> {
        vec![Edit::Text(text.into())]
    }

    fn in_editor(row: &str) -> (Tracker, TerminalView) {
        let view = TerminalView { raw: true, screen: Some(vec![row.into()]), ..Default::default() };
        let mut tracker = Tracker::default();
        tracker.follow(&view);
        (tracker, view)
    }

    fn all_states() -> Vec<Contents> {
        let lines = ["", "a", "aa", "aaa", "docker ps", "docker ps -a", "doker ps", "ção", "çã"];
        let states = |text: &'static str| {
            (0..=length(text)).map(move |cursor| Contents { text: text.into(), cursor })
        };
        lines.into_iter().flat_map(states).collect()
    }

    #[test]
    fn the_line_editor_follows_the_field_from_any_state_to_any_other() {
        for old in all_states() {
            for new in all_states() {
                let (mut tracker, mut editor) = (Tracker::default(), Editor::default());
                let edits = [&old, &new].map(|contents| tracker.read(contents.clone(), true));
                assert!(edits[1].len() <= 1, "{edits:?}");
                for edit in edits.concat() {
                    match edit {
                        Edit::Key(key) => drop(editor.key(key)),
                        Edit::Change(change) => editor.apply(&change),
                        Edit::Text(text) => editor.insert(&text),
                        Edit::Line(line) => editor.set(&line),
                    }
                }
                let reached = Contents { text: editor.line(), cursor: editor.cursor() };
                assert_eq!(reached, new, "from {old:?}");
            }
        }
    }

    #[test]
    fn typing_at_the_cursor_is_only_text() {
        let mut tracker = Tracker::default();
        tracker.read(Contents { text: "aaa".into(), cursor: 1 }, true);
        assert_eq!(tracker.read(Contents { text: "aaaa".into(), cursor: 2 }, true), text("a"));
    }

    #[test]
    fn a_dash_stands_for_two_hyphens_and_typed_hyphens_all_count() {
        for (first, second) in [("\u{2014}", Vec::new()), ("--", text("-"))] {
            let mut tracker = Tracker::default();
            assert_eq!(tracker.read(at_end(first), true), text("--"));
            tracker.follow(&TerminalView { line: "--".into(), cursor: 2, ..Default::default() });
            assert_eq!(tracker.read(at_end("---"), true), second);
        }
    }

    #[test]
    fn composed_letters_count_at_once_and_an_accent_waits_for_its_letter() {
        let (mut tracker, view) = in_editor("▏");
        tracker.is_composing = true;
        assert_eq!(tracker.read(at_end("d"), true), text("d"));
        assert_eq!(tracker.read(at_end("d´"), true), []);
        assert_eq!(tracker.follow(&view), None);
        assert_eq!(tracker.read(at_end("dé"), true), text("é"));
    }

    #[test]
    fn an_editors_field_keeps_its_text_until_a_key_bypasses_it() {
        let (mut tracker, view) = in_editor("▏");
        tracker.read(at_end("new "), true);
        assert_eq!(tracker.follow(&view), None);
        assert_eq!(tracker.read(at_end("new"), true), [Edit::Key(Key::Backspace)]);
        tracker.bypass();
        assert_eq!(tracker.follow(&view), Some(&Contents::default()));
    }

    #[test]
    fn only_the_blank_that_ends_a_composed_answer_is_dropped() {
        for (row, blank) in [("Save?", Vec::new()), ("▏", text(" "))] {
            let (mut tracker, _) = in_editor(row);
            tracker.is_composing = true;
            assert_eq!(tracker.read(at_end("y"), true), text("y"));
            tracker.is_composing = false;
            assert_eq!(tracker.read(at_end("y "), true), blank);
        }
    }
}

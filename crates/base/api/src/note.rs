//! The lab's own remarks, as data that travels beside a program's output.
//!
//! A note names its sentence by a key of the catalogues of the crate `locale`. The lab's state
//! therefore holds no language, and the page or `enxame` looks the sentence up in the reader's.
//!
//! A note never enters a pipe or a file. Where only a string can travel, as in a task's error or a
//! response's body, `Note::plain` gives fixed English words. A function that may fail with a note
//! returns a `Complaint`. A command or an option that was typed needs no key.

use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::fmt::Display;

/// The [`Note`] of a key, with values that are written as for `locale::say!`. The key is always a
/// literal, so that the test of the catalogues can hold it against them.
#[macro_export]
macro_rules! note {
    ($key:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::Note::new(
            $key,
            vec![$((stringify!($name), $crate::note!(@ $name $($value)?).into())),*],
        )
    };
    (@ $name:ident) => { $name };
    (@ $name:ident $value:expr) => { $value };
}

/// A remark of the lab, or a phrase of one. Make it with [`note!`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Note {
    /// What stands before the sentence: the name of a program, or of a task whose log it is in.
    pub(crate) place: String,
    key: Cow<'static, str>,
    values: Vec<(Cow<'static, str>, Words)>,
}

/// A value of a note.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Words {
    /// A name, an option or a number, which is the same in every language.
    Typed(String),
    /// A phrase of the catalogues.
    Phrase(Note),
}

/// Gives the text of a key with these values in one language, as `locale::Language::wording` does.
pub type Wording<'a> = &'a dyn Fn(&str, &[(&str, &dyn Display)]) -> String;

impl<T: Display> From<T> for Words {
    fn from(value: T) -> Self {
        Self::Typed(value.to_string())
    }
}

impl From<Note> for Words {
    fn from(phrase: Note) -> Self {
        Self::Phrase(phrase)
    }
}

impl Words {
    fn worded(&self, wording: Wording<'_>) -> String {
        match self {
            Self::Typed(text) => text.clone(),
            Self::Phrase(note) => note.worded(wording),
        }
    }
}

impl Note {
    /// The note that the real registry refuses an image too.
    #[must_use]
    pub fn gone_image(gone: &str, advice: Self) -> Self {
        note!("note.image.gone", gone, advice)
    }

    /// Whether [`Self::gone_image`] made this note.
    #[must_use]
    pub fn is_gone_image(&self) -> bool {
        self.value("gone").is_some()
    }

    /// The note that the lab lacks the files at an address of GitHub, which the page can fetch.
    #[must_use]
    pub fn not_fetched(unfetched: &str) -> Self {
        note!("note.offer.files", unfetched)
    }

    /// The address, if [`Self::not_fetched`] made this note.
    #[must_use]
    pub fn unfetched(&self) -> Option<&str> {
        match self.value("unfetched")? {
            Words::Typed(address) => Some(address),
            Words::Phrase(_) => None,
        }
    }

    #[doc(hidden)]
    #[must_use]
    pub fn new(key: &'static str, values: Vec<(&'static str, Words)>) -> Self {
        let values = values.into_iter().map(|(name, value)| (name.into(), value)).collect();
        Self { place: String::new(), key: key.into(), values }
    }

    /// The note with `place` before it, such as `sed: `.
    #[must_use]
    pub fn behind(mut self, place: &str) -> Self {
        self.place.insert_str(0, place);
        self
    }

    /// The value of a placeholder.
    /// The key of its text in the catalogues.
    #[must_use]
    pub fn key(&self) -> &str {
        &self.key
    }

    pub(crate) fn value(&self, name: &str) -> Option<&Words> {
        self.values.iter().find(|(own, _)| own == name).map(|(_, value)| value)
    }

    /// The sentence that a person reads.
    #[must_use]
    pub fn worded(&self, wording: Wording<'_>) -> String {
        let texts: Vec<String> = self.values.iter().map(|(_, it)| it.worded(wording)).collect();
        let values = self.values.iter().zip(&texts).map(|((name, _), text)| (&**name, text as _));
        self.place.clone() + &wording(&self.key, &values.collect::<Vec<_>>())
    }
}

/// A text that was printed, with the sentences of its notes below it.
#[must_use]
pub fn with_notes(printed: &str, notes: &[Note], wording: Wording<'_>) -> String {
    let printed = Some(printed.trim_end().to_owned()).filter(|it| !it.is_empty());
    let notes = notes.iter().map(|note| note.worded(wording));
    printed.into_iter().chain(notes).collect::<Vec<_>>().join("\n")
}

/// An error of a program: its own words, a note of the lab, or both.
///
/// It has no `Display`, so that no `format!` can lose the note.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Complaint {
    /// What the program prints, without the end of the last line. It is empty if the note says all.
    pub text: String,
    /// What the lab says about it.
    pub note: Option<Box<Note>>,
}

impl Complaint {
    /// The complaint with `place` before it, such as `sed: `.
    #[must_use]
    pub fn behind(self, place: &str) -> Self {
        match self.note {
            Some(note) if self.text.is_empty() => note.behind(place).into(),
            note => Self { text: [place, &self.text].concat(), note },
        }
    }

    /// The complaint inside other words of the program, which get [`Self::plain`].
    #[must_use]
    pub fn within(self, words: impl FnOnce(&str) -> String) -> Self {
        let Self { text, note } = self.spelt_out();
        Self { text: words(&text), note }
    }

    /// The complaint with a text in any case. That text has the note's place, so the note loses it.
    #[must_use]
    pub fn spelt_out(self) -> Self {
        let text = self.plain();
        Self { text, note: self.note.map(|note| Note { place: String::new(), ..*note }.into()) }
    }

    /// The complaint for a place where only a string can travel.
    #[must_use]
    pub fn plain(&self) -> String {
        match &self.note {
            Some(note) if self.text.is_empty() => note.plain(),
            _ => self.text.clone(),
        }
    }

    /// The bytes for standard error.
    #[must_use]
    pub fn line(&self) -> Vec<u8> {
        let is_silent = self.text.is_empty() && self.note.is_some();
        if is_silent { Vec::new() } else { [&self.text, "\n"].concat().into_bytes() }
    }
}

impl From<String> for Complaint {
    fn from(text: String) -> Self {
        Self { text, note: None }
    }
}

impl From<&String> for Complaint {
    fn from(text: &String) -> Self {
        text.clone().into()
    }
}

impl From<&str> for Complaint {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

impl From<Note> for Complaint {
    fn from(note: Note) -> Self {
        Self { text: String::new(), note: Some(Box::new(note)) }
    }
}

//! Tells the language of a lesson's text without reading the lesson.

use locale::Language;

/// The language that a lesson's header names.
#[must_use]
pub fn language_of(text: &str) -> Language {
    Language::of(&course::field(text, "lang").unwrap_or_default())
}

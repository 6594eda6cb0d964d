//! Tells the language of a lesson's text without reading the lesson.

use locale::Tongue;

/// The language that a lesson's header names.
#[must_use]
pub fn tongue_of(text: &str) -> Tongue {
    Tongue::of(&course::field(text, "lang").unwrap_or_default())
}

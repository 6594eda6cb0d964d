//! A corpus of kept work (`tests/lessons/kept`) names our lessons' texts instead of copying them.
//!
//! Where a release wrote such a text into a JSON string, the corpus has `<edition FILE STAMP>`.
//!
//! - `works/` and `links.txt` hold lessons and free labs. A new corpus has about twenty, with
//!   mistakes and detours: one for each form and feature.
//! - `outcomes.json` says what each came to: passed steps, failed commands and last lines.
//! - `storage.json`, `storage-course.json` and `storage-recording.json` hold a browser's storage in
//!   our course, in a teacher's and in the recorder, with what the page showed.
//! - `scorm.json` holds what a learning platform knew of a student.
//! - `certificate.json` holds a certificate's name, lessons and code, and the file that proves it.

use crate::{lessons, ours, text};
use lesson_text::stamp;
use locale::Language;

const MARK: &str = "<edition ";

/// A text as it stands between the quotes of a JSON string.
fn escaped(text: &str) -> String {
    let quoted = serde_json::Value::from(text).to_string();
    quoted[1..quoted.len() - 1].to_owned()
}

/// JSON in which each of today's lessons is only named.
#[must_use]
pub fn shortened(json: &str) -> String {
    let files = lessons().flat_map(|(file, _)| Language::ALL.iter().map(|it| it.file(file)));
    let texts = files.filter_map(|file| Some((text(&file)?, file)));
    texts.fold(json.to_owned(), |json, (text, file)| {
        json.replace(&escaped(text), &format!("{MARK}{file} {}>", stamp(text)))
    })
}

/// The JSON as its release wrote it.
///
/// # Errors
/// When it names a text that the course does not have.
pub fn restored(json: &str) -> Result<String, String> {
    let mut pieces = json.split(MARK);
    let mut whole = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (named, rest) = piece.split_once('>').unwrap_or((piece, ""));
        let (file, wanted) = named.split_once(' ').unwrap_or((named, ""));
        let mut texts = ours().editions(file).into_iter().chain(text(file));
        let missing = || format!("the edition {named} is missing: run `cargo xtask editions`");
        whole += &escaped(texts.find(|text| stamp(text) == wanted).ok_or_else(missing)?);
        whole += rest;
    }
    Ok(whole)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_named_text_comes_back_to_the_byte_or_not_at_all() {
        let lesson = text("jobs.es.md").unwrap();
        let json = serde_json::json!({ "text": format!("{lesson}<!-- x -->") }).to_string();
        let short = shortened(&json);
        let mark = format!("<edition jobs.es.md {}>", stamp(lesson));
        assert_eq!(short, format!(r#"{{"text":"{mark}<!-- x -->"}}"#));
        assert_eq!(restored(&short), Ok(json));
        let other = restored(&short.replace(&stamp(lesson), "00000000"));
        assert!(other.unwrap_err().contains("cargo xtask editions"));
    }
}

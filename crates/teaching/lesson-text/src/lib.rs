//! What a lesson's file says to a person, apart from what it plays, and the same file in the words
//! of another language.
//!
//! A translation is a file of [`Words`]: `en/aula.txt` beside `aula.md`. It holds a text for each
//! [`Passage`] of the original, under a key that changes when the passage does, and the [`Names`]
//! that the story has in that language. [`translate`] puts both into the original, so checks,
//! setups and solutions stand once.
//!
//! This crate knows no lab, because the chores need it. A link finds its lesson by a hash of what
//! [`translate`] made, so after a change of that function `cargo xtask editions` keeps whole texts.

pub mod choices;
mod cut;
pub mod header;
pub mod lines;
mod names;
mod words;

pub use cut::{Passage, passages};
pub use names::{Names, code_spans};
pub use words::{SHARED_NAMES, Words};

use lines::{At, lines};

/// The name of a file in another language: `aula.en.md` for `aula.md`.
#[must_use]
pub fn tagged(file: &str, tag: &str) -> String {
    let (stem, ending) = file.rsplit_once('.').unwrap_or((file, ""));
    [stem, tag, ending].join(".")
}

/// The path of a file's words in a language, from the file's own folder.
#[must_use]
pub fn words_file(file: &str, tag: &str) -> String {
    format!("{tag}/{}.txt", file.rsplit_once('.').map_or(file, |(stem, _)| stem))
}

/// Eight hexadecimal digits that change when a file does.
#[must_use]
pub fn stamp(text: &str) -> String {
    // How lines end says nothing about the text.
    let hash = support::fnv32(text.bytes().filter(|byte| *byte != b'\r'));
    format!("{hash:08x}")
}

/// Where a published page has the text of a lesson with that `stamp` in the words of the language
/// `tag`, from the lessons' folder.
#[must_use]
pub fn reworded_file(stamp: &str, tag: &str) -> String {
    format!("{tag}/{stamp}.md")
}

/// A file in another language.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Translated {
    /// Its text.
    pub text: String,
    /// For each of its lines, the original's line that it comes from.
    pub origins: Vec<u32>,
}

/// A lesson, a course or a drawing in the language `tag`. A passage that the words lack stays as it
/// is. The names need not be those of the words: a work keeps the names with which it began.
#[must_use]
pub fn translate(original: &str, tag: &str, words: &Words, names: &Names) -> Translated {
    let all = passages(original);
    let mut rest = all.iter().peekable();
    let mut out = Translated::default();
    // The first byte that is not written yet. It is past a line's end within a long passage.
    let mut done = 0;
    for (number, at, line) in lines(original) {
        let start = offset(original, line);
        let end = start + line.len();
        if done > end {
            continue;
        }
        let is_new = done <= start;
        if is_new {
            out.origins.push(number);
            done = start;
        }
        if at == At::Front && line.starts_with("lang:") {
            out.text += &["lang: ", tag].concat();
            done = end;
        }
        while let Some(passage) = rest.next_if(|it| it.range.start <= end) {
            out.text += &names.in_line(at, &original[done..passage.range.start]);
            let text = words.of(passage).unwrap_or(&passage.text);
            out.text += &passage.written(&match at {
                At::Block("text") => names.in_code(text),
                At::Front | At::Text | At::Fence(_) | At::Block(_) => names.in_prose(text),
            });
            done = passage.range.end;
        }
        if done <= end {
            out.text += &names.in_line(at, &original[done..end]);
            out.text.push('\n');
            done = end;
        }
    }
    out
}

/// Where a part of a text begins in it.
fn offset(text: &str, part: &str) -> usize {
    part.as_ptr().addr() - text.as_ptr().addr()
}

#[cfg(test)]
mod tests;

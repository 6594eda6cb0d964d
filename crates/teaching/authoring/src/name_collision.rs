//! Tells a lesson that only shares its name with one of our course from an adaptation of ours.

use crate::draft::id::{is_taken, own_id};
use lesson::Position;
use lesson::format::diagnostic::{Diagnostic, Findings};
use lesson::format::language::language_of;
use lesson::format::saved::as_meant;
use lesson_text::header::key_of;
use lesson_text::lines::{At, lines};
use locale::{Language, say};

/// Gives a file of the built-in course, former editions too.
pub type Course<'c> = &'c dyn Fn(&str) -> Option<String>;

/// Two authors may choose the same title, and one heading too, but hardly anything more.
const MAX_BY_CHANCE: usize = 2;

/// A line of prose with so many bytes is its author's own.
const LONG_LINE: usize = 40;

/// The lines of a header that tell one lesson from the others.
const TELLING_KEYS: [&str; 3] = ["title", "formerly", "requires"];

/// Whether `file` names one of our lessons, and `text` was made from none of its editions.
#[must_use]
pub fn is_namesake(file: &str, text: &str, course: Course<'_>) -> bool {
    let (original, named) = Language::of_file(file);
    if file.contains('/') || !is_taken(&original) {
        return false;
    }
    let translated = named.unwrap_or(language_of(text)).file(&original);
    let ours = if course(&translated).is_some() { translated } else { original };
    !editions(&ours, course).any(|edition| is_made_from(text, &edition))
}

/// The name under which work is kept in a file that is called like one of our lessons.
#[must_use]
pub fn kept_as(file: &str) -> String {
    ["-", file].concat()
}

/// The warning for a text that has the id of one of our lessons.
#[must_use]
pub fn warning(file: &str, text: &str) -> Option<Diagnostic> {
    let id = lesson::Lesson::header(text).id;
    if !is_taken(&format!("{id}.md")) {
        return None;
    }
    let (number, ..) = lines(text).into_iter().find(|(_, _, line)| line.starts_with("id:"))?;
    let help = say!("advice.taken-id.help", free = own_id(&id));
    let mut found = Findings::new(file);
    found.warn(Position::of(number), "W407", say!("advice.taken-id", id), help);
    found.finish().pop()
}

/// All texts that a file of the course has had, beginning with today's.
pub fn editions(file: &str, course: Course<'_>) -> impl Iterator<Item = String> {
    let former = (1..).map_while(move |number| course(&course::editions::name(file, number)));
    course(file).into_iter().chain(former)
}

fn is_made_from(text: &str, source: &str) -> bool {
    if text == source {
        return true;
    }
    let theirs = telling_lines(source);
    telling_lines(text).iter().filter(|line| theirs.contains(line)).count() > MAX_BY_CHANCE
}

/// Commands and checks are left out, because two lessons on one subject share them.
fn telling_lines(text: &str) -> Vec<String> {
    let mut telling = Vec::new();
    for (_, at, line) in lines(&as_meant(text)) {
        let is_telling = match at {
            At::Front => TELLING_KEYS.contains(&&*key_of(line)),
            At::Text if line.starts_with('#') => line.starts_with("## "),
            At::Text => line.len() >= LONG_LINE,
            At::Block("check") => line.starts_with("step "),
            At::Block(_) | At::Fence(_) => false,
        };
        if is_telling {
            telling.push(line.trim().to_owned());
        }
    }
    telling
}

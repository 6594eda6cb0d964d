//! The texts of the course, by their files' names.
//!
//! **Invariant:** only a native release build holds a text (`build.rs`), so editing a lesson
//! compiles nothing.

mod commit;
pub mod corpus;
mod differences;
pub mod editions;
mod errors;
mod folder;
mod listed;
pub mod pages;
pub mod project;
mod sources;
mod topics;

pub use errors::error_page;
pub use folder::{Folder, Sources};
pub use listed::{Listed, TABLE, listed, table};
pub use topics::Topics;

use lesson_text::header::{self, Mode};
use std::io;
use std::sync::LazyLock;

/// The name of a course's file, which orders its lessons.
pub const FILE: &str = "curso.md";

/// The lesson that a first visit opens.
pub const ENTRANCE: &str = "visita-guiada.md";

/// The files beside the page that a reader of any language needs.
///
/// The coach speaks the language of a teacher's lesson, which is mostly one of these two. A term
/// that a translated glossary lacks is looked up in the original.
pub const FOR_EVERY_READER: [&str; 3] = ["texts/pt.txt", "texts/en.txt", "lessons/curso.md"];

/// Our course. A program in a browser has no such folder, and fetches its files.
///
/// # Panics
/// When the folder from which this program was built is gone or has a broken file.
#[must_use]
#[allow(clippy::panic, reason = "without the course, the coach would silently lack its rules")]
pub fn ours() -> &'static Folder {
    static OURS: LazyLock<Folder> =
        LazyLock::new(|| load().unwrap_or_else(|error| panic!("the course: {error}")));
    &OURS
}

#[cfg(inside)]
fn load() -> io::Result<Folder> {
    const INSIDE: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/inside.rs"));
    Folder::new(INSIDE.iter().map(|(name, text)| ((*name).into(), (*text).into())).collect())
}

#[cfg(not(inside))]
fn load() -> io::Result<Folder> {
    Folder::read(env!("CARGO_MANIFEST_DIR").as_ref())
}

/// The name that one of our lessons has today, without its ending. It works in a browser too.
#[must_use]
pub fn successor(stem: &str) -> &str {
    if !locale::FETCHED {
        return ours().successor(stem);
    }
    let had = |it: &&Listed| it.formerly.iter().any(|it| it.0.strip_suffix(".md") == Some(stem));
    listed().iter().find(had).map_or(stem, |it| it.file.trim_end_matches(".md"))
}

/// [`Folder::text`] of our course.
#[must_use]
pub fn text(name: &str) -> Option<&'static str> {
    ours().text(name)
}

/// [`Folder::lessons`] of our course.
pub fn lessons() -> impl Iterator<Item = (&'static str, &'static str)> {
    ours().lessons().into_iter()
}

/// A lesson by its name or by a former name, such as `21-stack-votacao`, `21` or `stack-votacao`.
/// If two lessons once had the same number, the one wins whose `formerly:` has it further left.
#[must_use]
pub fn lesson(called: &str) -> Option<(&'static str, &'static str)> {
    let called = called.trim_end_matches(".md");
    let is = |stem: &str| {
        stem == called
            || stem.split_once('-').is_some_and(|(no, rest)| called == no || called == rest)
    };
    let today = lessons().find(|(name, _)| name.trim_end_matches(".md") == called);
    let places =
        || lessons().filter_map(|it| Some((formerly(it.1).iter().position(|stem| is(stem))?, it)));
    today.or_else(|| places().min_by_key(|(place, _)| *place).map(|(_, lesson)| lesson))
}

/// Whether a lesson's file is an incident on call, which the page draws among all of its kind.
#[must_use]
pub fn is_incident(file: &str) -> bool {
    file.starts_with("plantao-")
}

/// Whether a lesson's file is the page of an error, which stands outside the course.
#[must_use]
pub fn is_error(file: &str) -> bool {
    file.starts_with("erro-")
}

/// A value of a lesson's header.
#[must_use]
pub fn field(text: &str, key: &str) -> Option<String> {
    header::find(text, key).map(|(_, value)| value)
}

/// The names that a lesson's file had before, without their ending.
#[must_use]
pub fn formerly(text: &str) -> Vec<String> {
    header::list(&field(text, "formerly").unwrap_or_default()).map(str::to_owned).collect()
}

/// Whether a lesson is part of the course's sequence.
#[must_use]
pub fn in_sequence(text: &str) -> bool {
    field(text, "sequence").is_none_or(|value| value != "no")
}

/// Whether a lesson's header keeps its solutions from students, and this text still has them.
#[must_use]
pub fn is_teachers_only(text: &str) -> bool {
    let is_public = |(mode, is_student_edition)| mode == Mode::Practice || is_student_edition;
    field(text, "exam").is_some_and(|value| !Mode::read(&value).is_some_and(is_public))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_header_is_read_as_the_lesson_reads_it() {
        let text = "\u{feff}\n--- \nExam : 'homework'  # dever\nformerly:\n  - a\n  - b\n---\n";
        assert!(is_teachers_only(text));
        assert_eq!(formerly(text), ["a", "b"]);
    }

    #[test]
    fn a_former_name_leads_to_the_lesson_and_to_its_former_texts() {
        assert_eq!(lesson("21-jobs").map(|(name, _)| name), Some("jobs.md"));
        assert!(text("edicoes/21-jobs.1.md").is_some_and(|text| text.contains("id: 21-jobs")));
        // Two lessons that list the same former name would share its works.
        for (name, text) in lessons() {
            assert!(
                formerly(text).iter().all(|old| [successor(old), ".md"].concat() == name),
                "{name}"
            );
        }
        assert_eq!((lesson("README"), lesson("comum"), lesson("99")), (None, None, None));
    }

    #[test]
    fn each_number_of_the_numbered_course_leads_to_its_successor() {
        let numbered = ours().released().iter().filter(|it| it.release == "5f62434");
        let names = numbered.filter_map(|it| it.file.strip_suffix(".md"));
        let stems: Vec<_> =
            names.filter(|it| !it.contains('.') && !it.contains("primeiro-s")).collect();
        assert_eq!(stems.len(), 44);
        for stem in stems {
            let (number, rest) = stem.split_once('-').unwrap();
            let successor = lesson(stem).expect("a successor");
            assert_eq!([lesson(number), lesson(rest)], [Some(successor); 2], "{stem}");
        }
    }

    #[test]
    fn the_course_has_sixty_lessons_at_most_and_no_number_in_a_name() {
        let (incidents, others): (Vec<_>, Vec<_>) =
            lessons().filter(|(name, _)| !is_error(name)).partition(|(name, _)| is_incident(name));
        assert!(
            others.len() <= 60 && incidents.len() >= 20,
            "{} {}",
            others.len(),
            incidents.len()
        );
        assert!(lessons().all(|(name, _)| !name.contains(|c: char| c.is_ascii_digit())));
        assert!(
            incidents.iter().all(|(_, text)| !in_sequence(text) && field(text, "seed").is_none())
        );
        let first = others.iter().find(|(_, text)| in_sequence(text));
        assert_eq!(first.map(|(name, _)| *name), Some("conteineres.md"));
    }
}

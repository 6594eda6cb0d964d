//! The `curso.md` of a teacher's folder: where it is, which lessons it omits, and how it gets a new
//! one.

use crate::destination::{self, Replace};
use crate::teach::read;
use crate::words;
use anyhow::Result;
use authoring::translation;
use lesson::format::course::{FILE, Route, is_file_name};
use lesson::format::diagnostic::Findings;
use lesson::format::path::from_link;
use lesson::{Course, Diagnostic, Lesson, Position};
use locale::say;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

fn name_of(file: &Path) -> String {
    file.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

pub(crate) fn is_course(file: &Path) -> bool {
    is_file_name(&name_of(file))
}

pub(crate) fn is_markdown(file: &Path) -> bool {
    file.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("md"))
}

/// The files of a file's folder, by name.
pub(crate) fn neighbours(file: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(file.with_file_name(".")).into_iter().flatten().flatten();
    let mut all: Vec<_> = entries.map(|entry| file.with_file_name(entry.file_name())).collect();
    all.sort();
    all
}

/// The course's file in the folder of another file. Neither needs to exist.
pub(crate) fn beside(file: &Path) -> PathBuf {
    let usual = file.with_file_name(FILE);
    if usual.exists() {
        return usual;
    }
    neighbours(file).into_iter().find(|other| is_course(other)).unwrap_or(usual)
}

fn lists(course: &Course, name: &str) -> bool {
    let mut links = course.lessons().chain(course.routes.iter().flat_map(Route::files));
    links.any(|link| from_link(link) == name)
}

/// A warning for each lesson beside a course that its students would not get.
pub(crate) fn omitted(file: &Path, course: &Course) -> Vec<Diagnostic> {
    let mut found = Findings::new(&file.display().to_string());
    for other in neighbours(file) {
        let name = name_of(&other);
        if !lists(course, &name)
            && let Some(title) = title_to_list(&other)
        {
            let item = Course::listing("", &title, &name);
            let help = say!("enxame.check.omitted.help", item = item.trim());
            found.warn(Position::of(1), "W416", say!("enxame.check.omitted", name), help);
        }
    }
    found.finish()
}

/// The title of the lesson in a file, if it reaches students only by being listed.
fn title_to_list(file: &Path) -> Option<String> {
    if !is_markdown(file) || words::of_whole(file).is_some() {
        return None;
    }
    let text = read(file).ok()?;
    let Lesson { id, title, cluster, .. } = Lesson::header(&text);
    // Our incidents on call and pages of errors come with the page.
    let is_ours = !course::in_sequence(&text) && course::text(&name_of(file)).is_some();
    if cluster.machines.is_empty() || is_ours || translation::source_of(&text).is_some() {
        return None;
    }
    Some(if title.is_empty() { id } else { title })
}

/// Lists a new lesson in the course beside it, if there is one. The lesson is of use even where
/// that fails, so a failure is only told.
pub(crate) fn enlist(lesson: &Path) -> Result<()> {
    let file = beside(lesson);
    let told = match add(&file, lesson) {
        Ok(false) => return Ok(()),
        Ok(true) => say!("enxame.new.listed", file = file.display()),
        Err(error) => say!("enxame.new.not-listed", why = format!("{error:#}")),
    };
    Ok(writeln!(std::io::stderr(), "{told}")?)
}

/// Whether the course's file has got a link to the lesson.
fn add(file: &Path, lesson: &Path) -> Result<bool> {
    if !file.is_file() || is_course(lesson) {
        return Ok(false);
    }
    let text = read(file)?;
    let name = name_of(lesson);
    let (course, _) = Course::read(FILE, &text, &|_| true);
    let Some(title) = title_to_list(lesson).filter(|_| !lists(&course, &name)) else {
        return Ok(false);
    };
    let line_end = if fs::read(file)?.contains(&b'\r') { "\r\n" } else { "\n" };
    let text = Course::listing(&text, &title, &name).replace('\n', line_end);
    destination::write(file, text.as_bytes(), Replace::Input)?;
    Ok(true)
}

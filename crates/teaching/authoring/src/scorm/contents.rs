//! Which of the page's lessons and languages a package carries. Platforms limit an upload.

use crate::printout::html::escaped;
use crate::site::Files;
use course::editions::EDITIONS;
use lesson::Course;
use lesson::format::attached::{is_figure, missing_figures};
use lesson::format::bundle::Bundle;
use lesson::format::course::{FILE, Route};
use lesson::format::language::language_of;
use locale::Language;
use std::collections::BTreeSet;

const LESSONS: &str = "lessons/";

/// The page does not start in a language without these files (`web/boot.js`).
const OF_EACH_LANGUAGE: [&str; 3] = [FILE, "comum.md", course::ENTRANCE];

/// The lessons of ours that a course lists, and the languages in which it can be read.
pub(crate) struct Contents {
    ours: BTreeSet<String>,
    languages: Vec<Language>,
}

impl Contents {
    pub(crate) fn of(own: &Bundle) -> Self {
        let (course, _) = Course::read(FILE, &own.course, &|_| true);
        let mut ours = BTreeSet::new();
        let mut spoken = vec![Language::reader()];
        for file in course.lessons().chain(course.routes.iter().flat_map(Route::files)) {
            if let Some(text) = own.text(file) {
                spoken.push(language_of(text));
                continue;
            }
            ours.insert(super::file_today(file));
            // The platform may hold a work in any translation, and that work only names its text.
            spoken.extend(Language::ALL);
        }
        let languages = Language::ALL.iter().copied().filter(|language| spoken.contains(language));
        Self { ours, languages: languages.collect() }
    }

    /// Whether the package may need a file of the page. Only the lessons' texts tell which figures.
    pub(crate) fn may_need(&self, path: &str) -> bool {
        if course::FOR_EVERY_READER.contains(&path) {
            return true;
        }
        if let Some(catalogue) = path.strip_prefix("texts/") {
            let language = catalogue.split('.').next().and_then(Language::known);
            return language.is_some_and(|language| self.languages.contains(&language));
        }
        let Some(name) = path.strip_prefix(LESSONS) else { return true };
        if let Some(edition) = name.strip_prefix(EDITIONS) {
            let stem = edition.split('.').next().unwrap_or_default();
            return self.ours.contains(&format!("{stem}.md"));
        }
        let (original, language) = Language::of_file(name);
        if OF_EACH_LANGUAGE.contains(&original.as_str()) {
            return self.languages.contains(&language.unwrap_or_default());
        }
        self.ours.contains(&original) || is_figure(name)
    }

    /// Leaves the files that the package needs.
    pub(super) fn select(&self, files: &mut Files) {
        files.retain(|(path, _)| self.may_need(path));
        let mut shown = BTreeSet::new();
        for (path, bytes) in files.iter() {
            if path.starts_with(LESSONS) && !is_figure(path) {
                shown.extend(missing_figures(&String::from_utf8_lossy(bytes)));
            }
        }
        files.retain(|(path, _)| match path.strip_prefix(LESSONS) {
            Some(name) if is_figure(name) => shown.contains(name),
            Some(_) | None => true,
        });
    }

    /// The page's document, which then offers only these lessons and languages.
    pub(super) fn named_in(&self, index: &str) -> Option<String> {
        let (before, rest) = index.split_once("data-languages=\"")?;
        let (_, after) = rest.split_once('"')?;
        let tags = Vec::from_iter(self.languages.iter().map(|language| language.tag())).join(" ");
        let lessons = escaped(&Vec::from_iter(self.ours.iter().map(String::as_str)).join(" "));
        Some(format!("{before}data-languages=\"{tags}\" data-lessons=\"{lessons}\"{after}"))
    }
}

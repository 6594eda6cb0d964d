//! Which of the page's lessons and languages a course's site or package carries.

use super::{Files, Host, LESSONS, text};
use crate::printout::html::escaped;
use course::editions::EDITIONS;
use lesson::format::attached::{is_figure, missing_figures};
use lesson::format::bundle::{Bundle, file_name};
use lesson::format::course::{FILE, Route};
use lesson::format::language::language_of;
use lesson::format::markdown::links;
use lesson::{Course, Lesson};
use locale::Language;
use std::collections::BTreeSet;

/// The page does not start in a language without these files (`web/boot.js`).
const OF_EACH_LANGUAGE: [&str; 3] = [FILE, "comum.md", course::ENTRANCE];

/// The beginning of the names of the files that only `enxame site --serve` uses.
const LIVE_PREVIEW: &str = "live-preview.";

pub(super) struct Contents {
    /// The built-in lessons that the course lists.
    pub(super) listed: BTreeSet<String>,
    /// Those, and the ones that they or the course's own pages link to.
    lessons: BTreeSet<String>,
    languages: Vec<Language>,
    /// The figures of these lessons, and their texts for a change of language.
    attachments: BTreeSet<String>,
}

impl Contents {
    /// What a course needs, as far as the files that were read so far tell.
    pub(super) fn of(own: &Bundle, host: Host, files: &Files) -> Self {
        let (course, _) = Course::read(FILE, &own.course, &|_| true);
        let all = course.lessons().chain(course.routes.iter().flat_map(Route::files));
        let listed = all.filter(|file| own.text(file).is_none()).map(file_today);
        let listed = BTreeSet::from_iter(listed);
        let mut lessons = listed.clone();
        // Platforms limit an upload, so a package has only what it scores.
        if host == Host::Web {
            let built_in = listed.iter().flat_map(|file| text(files, &[LESSONS, file].concat()));
            let pages = own.lessons.iter().map(|(_, text)| text.as_str()).chain(built_in);
            let linked = pages.chain([own.course.as_str()]).flat_map(linked_files);
            lessons.extend(linked.filter(|it| own.text(it).is_none()).map(|it| file_today(&it)));
        }
        // A work in a built-in lesson may be in any translation, and only names its text.
        let has_all = host == Host::Web || !listed.is_empty();
        let written = Vec::from_iter(own.lessons.iter().map(|(_, text)| language_of(text)));
        let is_read = |it: &Language| has_all || *it == Language::reader() || written.contains(it);
        let languages = Language::ALL.iter().copied().filter(is_read).collect();
        Self { listed, lessons, languages, attachments: attachments(files, host) }
    }

    pub(super) fn includes(&self, path: &str) -> bool {
        if course::FOR_EVERY_READER.contains(&path) {
            return true;
        }
        if let Some(catalogue) = path.strip_prefix("texts/") {
            let language = catalogue.split('.').next().and_then(Language::known);
            return language.is_some_and(|language| self.languages.contains(&language));
        }
        let Some(name) = path.strip_prefix(LESSONS) else { return !path.starts_with(LIVE_PREVIEW) };
        if let Some(edition) = name.strip_prefix(EDITIONS) {
            let stem = edition.split('.').next().unwrap_or_default();
            return self.lessons.contains(&format!("{stem}.md"));
        }
        let (original, language) = Language::of_file(name);
        if OF_EACH_LANGUAGE.contains(&original.as_str()) {
            return self.languages.contains(&language.unwrap_or_default());
        }
        self.lessons.contains(&original) || self.attachments.contains(name)
    }

    /// The page's document, which then offers only these lessons and languages.
    pub(super) fn named_in(&self, index: &str, files: &Files) -> Option<String> {
        let (before, rest) = index.split_once("data-languages=\"")?;
        let (_, after) = rest.split_once('"')?;
        let tags = Vec::from_iter(self.languages.iter().map(|language| language.tag())).join(" ");
        let is_there = |file: &&str| text(files, &[LESSONS, file].concat()).is_ok();
        let lessons = Vec::from_iter(self.lessons.iter().map(String::as_str).filter(is_there));
        let lessons = escaped(&lessons.join(" "));
        Some(format!("{before}data-languages=\"{tags}\" data-lessons=\"{lessons}\"{after}"))
    }
}

/// Today's original of one of our lessons, which a course may list by a translation or an old name.
pub(crate) fn file_today(file: &str) -> String {
    let (original, _) = Language::of_file(file);
    [course::successor(original.trim_end_matches(".md")), ".md"].concat()
}

/// The lesson files that a text links to, or recommends in its header.
fn linked_files(text: &str) -> Vec<String> {
    let targets = links(text).into_iter().map(|(_, to)| to).filter(|to| !to.contains(':'));
    let file = |to: String| {
        let name = to.trim_start_matches("?licao=").split(['#', '&']).next().unwrap_or_default();
        [file_name(name).trim_end_matches(".md"), ".md"].concat()
    };
    targets.chain(Lesson::header(text).requires).map(file).collect()
}

fn attachments(files: &Files, host: Host) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for (_, bytes) in files.iter().filter(|(path, _)| path.starts_with(LESSONS) && !is_figure(path))
    {
        let text = String::from_utf8_lossy(bytes);
        names.extend(missing_figures(&text));
        // Without these texts a begun lesson only keeps its words when the reader changes language.
        if host == Host::Web {
            let stamp = lesson_text::stamp(&text);
            let reworded =
                |language: &Language| lesson_text::reworded_file(&stamp, language.short());
            names.extend(Language::ALL.iter().map(reworded));
        }
    }
    names
}

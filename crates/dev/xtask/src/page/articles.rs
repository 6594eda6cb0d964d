//! The address of each lesson in each language.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use course::pages::{self, INDEX, PREVIEW, SITEMAP, WITH_PAGES};
use locale::Language;

use crate::languages;

/// Puts a copy of the page at each lesson's address. The page reads the lesson's name from there.
pub fn copy_for_lessons(out: &Path) -> Result<()> {
    let page = fs::read_to_string(out.join(INDEX))?.replacen("<html", WITH_PAGES, 1);
    let mut names: Vec<String> =
        Language::ALL.iter().map(|language| language.file(INDEX)).collect();
    for lesson in languages::course()?.listed() {
        names.extend(lesson.languages.iter().map(|language| pages::name(&lesson.file, *language)));
    }
    // An earlier build's page of a lesson that is gone would ask for programs that are gone too.
    for entry in fs::read_dir(out)? {
        let path = entry?.path();
        let is_ours = || fs::read_to_string(&path).is_ok_and(|text| text.contains(WITH_PAGES));
        if path.extension().is_some_and(|it| it == "html") && is_ours() {
            fs::remove_file(&path)?;
        }
    }
    for path in names.iter().map(|name| out.join(name)) {
        fs::write(&path, &page).with_context(|| format!("cannot write {}", path.display()))?;
    }
    Ok(())
}

/// Whether a file of the built page is one of those pages, their sitemap or their picture.
pub fn is_lesson_page(name: &str) -> bool {
    let (original, language) = Language::of_file(name);
    let is_lesson = |stem: &str| course::text(&[stem, ".md"].concat()).is_some();
    [SITEMAP, PREVIEW].contains(&name)
        || original == INDEX && language.is_some()
        || original.strip_suffix(".html").is_some_and(is_lesson)
}

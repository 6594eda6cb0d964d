//! The course in each language, as files beside the page, and which of the page's files a reader of
//! one language needs.

use std::fs;
use std::path::Path;

use anyhow::{Result, bail};
use course::editions::EDITIONS;
use course::{Folder, project};
use lesson_text::{Words, reworded_file, stamp, translate, words_file};
use locale::Language;

use crate::common::{root, say};
use crate::texts;

/// `cargo xtask translations`, which Trunk runs after it has copied the lessons and the catalogues.
pub fn command() -> Result<()> {
    let Some(page) = std::env::var_os("TRUNK_STAGING_DIR") else {
        bail!("usage: TRUNK_STAGING_DIR=PAGE cargo xtask translations");
    };
    texts::write(Path::new(&page))?;
    write(&Path::new(&page).join("lessons"))
}

/// The course as it is now: `serve --dev` outlives an edit.
pub fn course() -> Result<Folder> {
    Ok(Folder::read(&root().join("lessons"))?)
}

/// Writes every translated file and every edition into the page's folder of lessons. Each lesson is
/// also written with the names of one language and the words of another, for a learner who changes
/// language in it.
pub fn write(out: &Path) -> Result<()> {
    let course = course()?;
    if let Some(lost) = course.missing().next() {
        say(&format!(
            "links made with earlier texts of {} will open in today's: run `cargo xtask editions`",
            lost.file
        ));
    }
    for name in course.names().filter(|name| Language::of_file(name).1.is_some()) {
        fs::write(out.join(name), course.text(name).unwrap_or_default())?;
    }
    fs::create_dir_all(out.join(EDITIONS))?;
    for (file, original) in course.lessons() {
        for file in Language::ALL.iter().map(|language| language.file(file)) {
            for (number, text) in (1..).zip(course.editions(&file)) {
                fs::write(out.join(course::editions::name(&file, number)), text)?;
            }
        }
        let mut all = vec![(Language::default(), Words::default())];
        for language in Language::ALL {
            let words = Words::load(&root().join("lessons"), file, language.short())?;
            all.extend(words.map(|words| (*language, words)));
        }
        for (begun, Words { names, .. }) in &all {
            let stamp = stamp(course.text(&begun.file(file)).unwrap_or_default());
            for (read, words) in all.iter().filter(|(read, _)| read != begun) {
                fs::create_dir_all(out.join(read.short()))?;
                let text = translate(original, read.tag(), words, names).text;
                fs::write(out.join(reworded_file(&stamp, read.short())), text)?;
            }
        }
    }
    Ok(())
}

/// The entries that a language's catalogue has about the lessons: their table, their commit, and
/// the title and the topics of each.
pub fn entries(course: &Folder, language: Language) -> Vec<(String, String)> {
    let mut entries = vec![(course::TABLE.to_owned(), course::table(&course.listed()))];
    entries.extend(project::commit().map(|commit| (project::COMMIT_KEY.to_owned(), commit)));
    for (file, original) in course.lessons() {
        let text = course.text(&language.file(file)).unwrap_or(original);
        let title = course::field(text, "title").unwrap_or_default();
        // The search leaves the incidents out, since their topics would tell their causes.
        let topics = (!course::is_incident(file)).then(|| course::Topics::of(text).to_text());
        let texts = std::iter::once(title).chain(topics);
        entries.extend(locale::lesson_keys(file).into_iter().zip(texts));
    }
    entries
}

/// The files without which the page does not start in a language (`web/boot.js`).
pub fn of_a_start(language: Language) -> Vec<String> {
    let lessons = [course::FILE, "comum.md", course::ENTRANCE];
    let mut paths = vec![format!("{}/{}.txt", texts::FOLDER, language.short())];
    paths.extend(lessons.map(|name| format!("lessons/{}", language.file(name))));
    paths
}

/// Whether a reader of this language needs a file of the page, by its path. The texts for a change
/// of language in a lesson are nobody's: they are fetched at that moment.
pub fn needs(language: Language, path: &str) -> bool {
    if course::FOR_EVERY_READER.contains(&path) {
        return true;
    }
    if let Some(name) = path.strip_prefix("texts/") {
        return name.split('.').next() == Some(language.short());
    }
    let Some(name) = path.strip_prefix("lessons/") else { return true };
    if let Some(former) = name.strip_prefix(EDITIONS) {
        return former.split('.').nth(1).and_then(Language::known).unwrap_or_default() == language;
    }
    let translations = [words_file(name, language.short()), language.file(name)];
    let is_translated = translations.iter().any(|it| root().join("lessons").join(it).is_file());
    match Language::of_file(name) {
        _ if name.contains('/') => name.split('/').next().and_then(Language::known).is_none(),
        (_, Some(own)) => own == language,
        // What a language has not translated is read in the original.
        (_, None) => language == Language::default() || !is_translated,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reader_needs_the_files_of_one_language() {
        let readers = |path| {
            let all = Language::ALL.iter().filter(|language| needs(**language, path));
            all.map(|language| language.short()).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(["texts/es.later.txt", "lessons/jobs.es.md"].map(readers), ["es"; 2]);
        assert_eq!(["lessons/quorum.svg", "lessons/edicoes/jobs.1.md"].map(readers), ["pt"; 2]);
        assert_eq!(readers("lessons/edicoes/primeiro-servico.en.1.md"), "en");
        assert_eq!(["icon.svg", "lessons/only-here.md"].map(readers), ["pt en es"; 2]);
        assert_eq!(["texts/pt.txt", "texts/en.txt"].map(readers), ["pt en es"; 2]);
        assert_eq!(["texts/pt.later.txt", "texts/es.txt"].map(readers), ["pt", "es"]);
        assert_eq!(readers("lessons/en/0a1b2c3d.md"), "");
    }
}

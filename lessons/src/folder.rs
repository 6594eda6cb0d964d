//! The folder of the course as a value: its files, and the translations that are made of them.

use crate::editions::{self, Released};
use crate::{FILE, differences, field, formerly, sources};
use lesson_text::{Words, translate};
use locale::Language;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::OnceLock;
use std::{fs, io};

/// Files by their paths within the folder, with `/` between folders.
pub type Sources = BTreeMap<String, String>;

/// The texts of a course. A translation is made when it is first asked for.
#[derive(Debug)]
pub struct Folder {
    pub(crate) sources: Sources,
    pub(crate) released: Vec<Released>,
    /// By their names, such as `x.en.md`.
    translations: BTreeMap<String, OnceLock<Option<String>>>,
    /// Each former name of a lesson with today's, both without their ending.
    renamed: BTreeMap<String, String>,
    /// The files of [`Self::lessons`]. Finding them reads every header.
    order: OnceLock<Vec<String>>,
}

impl Folder {
    /// Reads a folder from the disk.
    ///
    /// # Errors
    /// When a file cannot be read, or a line of a file of words or of the releases has no sense.
    pub fn read(folder: &Path) -> io::Result<Self> {
        let sources = Self::files(folder)?;
        let has_words = |name: &str| name.split('/').next().and_then(Language::known).is_some();
        for (name, text) in sources.iter().filter(|it| has_words(it.0) && it.0.ends_with(".txt")) {
            Words::named(name, text)?;
        }
        Self::new(sources)
    }

    /// The files of a folder as they stand on the disk.
    ///
    /// # Errors
    /// When a file cannot be read.
    pub fn files(folder: &Path) -> io::Result<Sources> {
        let named = |path: &Path, error| io::Error::other(format!("{}: {error}", path.display()));
        let mut sources = Sources::new();
        for (name, path) in sources::list(folder).map_err(|error| named(folder, error))? {
            sources.insert(name, fs::read_to_string(&path).map_err(|error| named(&path, error))?);
        }
        Ok(sources)
    }

    /// The folder that has these files.
    ///
    /// # Errors
    /// When a line of the releases has no sense.
    pub fn new(sources: Sources) -> io::Result<Self> {
        let (mut translations, mut renamed) = (BTreeMap::new(), BTreeMap::new());
        for (name, text) in sources.iter().filter(|(name, _)| !name.contains('/')) {
            let has_words =
                |it: &&Language| sources.contains_key(&lesson_text::words_file(name, it.short()));
            let languages = Language::ALL.iter().filter(has_words);
            translations.extend(languages.map(|language| (language.file(name), OnceLock::new())));
            let today = name.trim_end_matches(".md");
            renamed.extend(formerly(text).into_iter().map(|former| (former, today.to_owned())));
        }
        let released = Released::all(sources.get(editions::RELEASES).map_or("", String::as_str))?;
        let sources = differences::applied(sources, &released);
        Ok(Self { sources, released, translations, renamed, order: OnceLock::new() })
    }

    /// The files, with those of earlier releases whole.
    #[must_use]
    pub const fn sources(&self) -> &Sources {
        &self.sources
    }

    /// The names of today's texts and drawings in every language. `x.en.md` is `x.md` in the words
    /// of `en/x.txt`.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let own = self.sources.keys().filter(|name| !name.contains('/'));
        own.chain(self.translations.keys()).map(String::as_str)
    }

    /// The name that a lesson has today, without its ending.
    #[must_use]
    pub fn successor<'n>(&'n self, stem: &'n str) -> &'n str {
        self.renamed.get(stem).map_or(stem, String::as_str)
    }

    /// The name that a file has today: `jobs.en.md` for `21-jobs.en.md`.
    pub(crate) fn name_today(&self, file: &str) -> String {
        let (stem, rest) = file.split_once('.').unwrap_or((file, ""));
        [self.successor(stem), rest].join(".")
    }

    /// The text of a file, also by the name that its lesson had before. `edicoes/x.2.md` is the
    /// second of the [editions](Self::editions) of `x.md`.
    #[must_use]
    pub fn text(&self, name: &str) -> Option<&str> {
        match editions::numbered(name) {
            Some((file, number)) => self.editions(&file).into_iter().nth(number.checked_sub(1)?),
            None => self.today(name).or_else(|| self.today(&self.name_today(name))),
        }
    }

    fn today(&self, name: &str) -> Option<&str> {
        let source = |path: &str| self.sources.get(path).map(String::as_str);
        match self.translations.get(name) {
            Some(text) => text.get_or_init(|| translated(name, &source)).as_deref(),
            None => source(name).filter(|_| !name.contains('/')),
        }
    }

    /// The lessons without their translations: those of the course in its order, then the others.
    #[must_use]
    pub fn lessons(&self) -> Vec<(&str, &str)> {
        let order = self.order.get_or_init(|| self.ordered_files());
        order.iter().map(|name| (name.as_str(), self.sources[name].as_str())).collect()
    }

    fn ordered_files(&self) -> Vec<String> {
        let is_lesson = |(name, text): &(&String, &String)| {
            !name.trim_end_matches(".md").contains(['.', '/']) && field(text, "id").is_some()
        };
        let lessons = self.sources.iter().filter(is_lesson);
        let mut files = Vec::from_iter(lessons.map(|(name, _)| name.clone()));
        // A route links to a lesson too, so its place is that of the last link.
        let order = self.text(FILE).unwrap_or_default();
        files.sort_by_cached_key(|name| order.rfind(&format!("]({name})")).unwrap_or(usize::MAX));
        files
    }
}

/// Makes `x.en.md` of `x.md` and its words, which `source` gives by their paths.
pub(crate) fn translated<'s>(
    name: &str,
    source: &dyn Fn(&str) -> Option<&'s str>,
) -> Option<String> {
    let (original, language) = Language::of_file(name);
    let language = language?;
    let read = |path: &str| source(path).map(str::to_owned);
    let words = Words::among(&read, &original, language.short()).ok()??;
    Some(translate(source(&original)?, language.tag(), &words, &words.names).text)
}

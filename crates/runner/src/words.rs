//! Translations that hold only words: `enxame translate` keeps their files in step with the
//! originals, and `enxame check` names what they lack.

use crate::destination::{self, Replace};
use crate::teach::read;
use anyhow::{Context, Result, anyhow, ensure};
use lesson::format::diagnostic::Findings;
use lesson::{Diagnostic, Position};
use lesson_text::{Names, SHARED_NAMES, Translated, Words, code_spans, passages};
use locale::say;
use std::collections::BTreeSet;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

/// A file of words with its original.
pub(crate) struct Translation {
    file: PathBuf,
    /// The path of the original.
    pub(crate) original: PathBuf,
    tag: String,
    source: String,
    words: Words,
    /// Its own names and those of its folder.
    names: Names,
}

/// Whether a folder's name is that of a language: `en`, `pt-PT`.
fn is_tag(name: &str) -> bool {
    let (language, region) = name.split_once('-').unwrap_or((name, ""));
    (2..=3).contains(&language.len())
        && language.bytes().all(|b| b.is_ascii_lowercase())
        && region.bytes().all(|b| b.is_ascii_alphanumeric())
}

/// The original and the language of a file of words: `aula.md` and `en` for `en/aula.txt`.
pub(crate) fn original_of(file: &Path) -> Option<(PathBuf, &str)> {
    let folder = file.parent().filter(|_| file.extension().is_some_and(|end| end == "txt"))?;
    let tag = folder.file_name()?.to_str().filter(|name| is_tag(name))?;
    let beside = folder.with_file_name(file.file_name()?);
    let mut all = ["md", "svg"].map(|end| beside.with_extension(end)).into_iter();
    Some((all.find(|it| it.is_file())?, tag))
}

/// The files of words that an original has.
pub(crate) fn files_of(original: &Path) -> Vec<PathBuf> {
    let folder = original.parent().unwrap_or(Path::new(""));
    let entries = fs::read_dir(Path::new(".").join(folder)).into_iter().flatten().flatten();
    let name = original.file_name().unwrap_or_default();
    let all = entries.map(|it| folder.join(it.file_name()).join(name).with_extension("txt"));
    let mut all: Vec<_> = all.filter(|it| it.is_file() && original_of(it).is_some()).collect();
    all.sort();
    all
}

/// The words that a name such as `aula.en.md` stands for, if they are there.
pub(crate) fn of_whole(file: &Path) -> Option<PathBuf> {
    let (stem, tag) = file.file_stem()?.to_str()?.rsplit_once('.')?;
    Some(file.with_file_name(tag).join(format!("{stem}.txt"))).filter(|it| it.is_file())
}

/// The text of a file, or else of the translation that its name stands for.
pub(crate) fn read_or_translate(file: &Path) -> Result<String> {
    match of_whole(file).filter(|_| !file.exists()) {
        Some(words) => Ok(Translation::read(&words)?.translated().text),
        None => read(file),
    }
}

/// The words of a file, which are none if it does not exist.
fn words(file: &Path) -> Result<Words> {
    let text = if file.exists() { read(file)? } else { String::new() };
    Words::read(&text)
        .map_err(|line| anyhow!(say!("translation.no-key", file = file.display(), line)))
}

impl Translation {
    pub(crate) fn read(file: &Path) -> Result<Self> {
        let (original, tag) = original_of(file)
            .with_context(|| say!("translation.no-original", file = file.display()))?;
        let (own, shared) = (words(file)?, words(&file.with_file_name(SHARED_NAMES))?);
        let (names, source) = (own.names.over(&shared.names), read(&original)?);
        Ok(Self { file: file.to_owned(), original, tag: tag.to_owned(), source, words: own, names })
    }

    /// The path that the translation would have as a whole file beside its original.
    pub(crate) fn whole_file(&self) -> PathBuf {
        let name = self.original.file_name().unwrap_or_default().to_string_lossy();
        self.original.with_file_name(lesson_text::tagged(&name, &self.tag))
    }

    pub(crate) fn translated(&self) -> Translated {
        lesson_text::translate(&self.source, &self.tag, &self.words, &self.names)
    }

    /// The passages that lack a translation, at their lines in the original, and those whose code
    /// has a name that is already translated.
    pub(crate) fn findings(&self) -> Vec<Diagnostic> {
        let mut found = Findings::new(&self.original.display().to_string());
        let (file, all, mut seen) = (self.file.display(), passages(&self.source), BTreeSet::new());
        let (original, tag) = (terminal::sh::quote(&self.original.to_string_lossy()), &self.tag);
        for passage in all.iter().filter(|passage| seen.insert(passage.key())) {
            let (place, key) = (Position::of(passage.line), passage.key());
            let Some(text) = self.words.of(passage) else {
                let help = say!("translation.stale.help", original, tag);
                found.warn(place, "W406", say!("translation.stale", file), help);
                continue;
            };
            let mut names = self.names.iter().filter(|(old, _)| quotes(&passage.text, old));
            let is_ahead = |(old, new): &(&str, &str)| {
                quotes(text, new) && !quotes(text, old) && !quotes(&passage.text, new)
            };
            if let Some((old, new)) = names.find(is_ahead) {
                let help = say!("translation.renamed.help", old);
                found.warn(place, "W413", say!("translation.renamed", file, key, new), help);
            }
        }
        found.finish()
    }

    /// Moves a finding about the translated text to its line in the original.
    pub(crate) fn placed(&self, translated: &Translated, mut found: Diagnostic) -> Diagnostic {
        let line = translated.origins.get((found.place.line as usize).saturating_sub(1));
        found.place = Position::of(line.copied().unwrap_or(1));
        found.file = self.original.display().to_string();
        found.message = format!("({}) {}", self.tag, found.message);
        found
    }
}

/// Whether a passage has these words between backticks.
fn quotes(text: &str, words: &str) -> bool {
    code_spans(text).into_iter().any(|(_, code)| {
        code.match_indices(words).any(|(at, _)| {
            let is_within = |c: char| c.is_alphanumeric() || c == '{';
            !code[..at].ends_with(is_within) && !code[at + words.len()..].starts_with(is_within)
        })
    })
}

/// `enxame translate`: writes or updates the words of each original. `print` shows the whole
/// translated file instead.
pub(crate) fn run(
    out: &mut impl Write,
    originals: &[PathBuf],
    tag: &str,
    print: bool,
) -> Result<()> {
    ensure!(is_tag(tag), say!("translation.bad-tag", tag));
    for original in originals {
        let source = read(original)?;
        let name = original.file_name().unwrap_or_default().to_string_lossy();
        let file = original.with_file_name(lesson_text::words_file(&name, tag));
        if print {
            // Without this, a missing translation would print the original under the new language.
            read(&file)?;
            write!(out, "{}", Translation::read(&file)?.translated().text)?;
            continue;
        }
        let words = words(&file)?;
        let named = || file.display().to_string();
        fs::create_dir_all(original.with_file_name(tag)).with_context(named)?;
        let updated = words.updated(&source, &say!("translation.former"));
        destination::write(&file, updated.as_bytes(), Replace::Input)?;
        let lacking = passages(&source).into_iter().filter(|it| words.of(it).is_none());
        let count = lacking.map(|it| it.key()).collect::<BTreeSet<_>>().len();
        writeln!(out, "{}", say!("translation.lacking", file = named(), count))?;
    }
    Ok(())
}

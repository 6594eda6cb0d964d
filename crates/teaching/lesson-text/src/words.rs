//! The file of a translation. It has the format of the program's catalogues: `name loja = shop` for
//! a name, and `KEY = text` for the passage with that key.

use crate::{Names, Passage, passages};
use locale::format;
use std::collections::BTreeSet;
use std::path::Path;
use std::{fs, io};

/// The file, in a language's folder, whose names hold for all its translations.
pub const SHARED_NAMES: &str = "names.txt";

const NAME: &str = "name ";
/// The width of a file that [`Words::updated`] writes.
const COLUMNS: usize = 120;

/// The words of one file in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Words {
    /// Its own names.
    pub names: Names,
    /// The keys and texts, in the file's order.
    texts: Vec<(String, String)>,
    /// The translators' comments, each with the key that it stands above; empty for the last ones.
    comments: Vec<(String, String)>,
}

impl Words {
    /// Reads a file.
    ///
    /// # Errors
    /// The number of the first line that has no key.
    pub fn read(file: &str) -> Result<Self, usize> {
        let file = file.trim_start_matches('\u{feff}');
        let mut words = Self { comments: comments(file), ..Self::default() };
        for (key, text) in format::read(file)? {
            match key.strip_prefix(NAME).map(str::trim) {
                _ if text.is_empty() => {}
                Some(old) if !old.is_empty() => _ = words.names.0.insert(old.to_owned(), text),
                Some(_) | None => words.texts.push((key.to_owned(), text)),
            }
        }
        Ok(words)
    }

    /// The words that a file of `folder` has in a language, with that language's shared names. None
    /// if it is not translated.
    ///
    /// # Errors
    /// When a line has no key.
    pub fn load(folder: &Path, file: &str, tag: &str) -> io::Result<Option<Self>> {
        Self::among(&|name| fs::read_to_string(folder.join(name)).ok(), file, tag)
    }

    /// Like [`Self::read`], with an error that names the file.
    ///
    /// # Errors
    /// When a line has no key.
    pub fn named(name: &str, file: &str) -> io::Result<Self> {
        Self::read(file)
            .map_err(|line| io::Error::other(format!("line {line} of {name} has no key")))
    }

    /// Like [`Self::load`], for a folder whose files `files` gives by their paths.
    ///
    /// # Errors
    /// When a line has no key.
    pub fn among(
        files: &dyn Fn(&str) -> Option<String>,
        file: &str,
        tag: &str,
    ) -> io::Result<Option<Self>> {
        let read = |name: String| files(&name).map(|text| Self::named(&name, &text)).transpose();
        let shared = read(format!("{tag}/{SHARED_NAMES}"))?.unwrap_or_default();
        let own = read(crate::words_file(file, tag))?;
        Ok(own.map(|own| Self { names: own.names.over(&shared.names), ..own }))
    }

    /// The translation of a passage as it reads today.
    #[must_use]
    pub fn of(&self, passage: &Passage) -> Option<&str> {
        let key = passage.key();
        self.texts.iter().find(|(own, _)| *own == key).map(|(_, text)| text.as_str())
    }

    /// The keys and texts whose passages are not among these any more.
    pub fn stale(&self, passages: &[Passage]) -> impl Iterator<Item = &(String, String)> {
        let keys: BTreeSet<String> = passages.iter().map(Passage::key).collect();
        self.texts.iter().filter(move |(key, _)| !keys.contains(key))
    }

    /// The file for the original as it is today. A passage without a translation has its own text
    /// in a comment, and stale texts stand last, below the comment `stale`. A translator's comment
    /// stays above its entry, or goes to the end if that entry is gone.
    #[must_use]
    pub fn updated(&self, original: &str, stale: &str) -> String {
        let all = passages(original);
        let heading = format!("# {stale}\n");
        let mut comments: Vec<_> = self.comments.iter().filter(|it| it.1 != heading).collect();
        let mut commented = |key: &str, entry: String| {
            let own = comments.extract_if(.., |it| it.0 == key).map(|it| it.1.as_str());
            own.collect::<String>() + &entry
        };
        let names = self.names.iter().map(|(old, new)| {
            let key = [NAME, old].concat();
            commented(&key, format::line(&key, new))
        });
        let mut parts = vec![names.collect::<String>()];
        let (mut texts, mut written) = (String::new(), BTreeSet::new());
        for passage in all.iter().filter(|passage| written.insert(passage.key())) {
            let key = passage.key();
            let entry = match self.of(passage) {
                Some(text) => wrapped(&key, text),
                None => format!("# {}\n{key} =\n", passage.text.replace('\\', "\\\\")),
            };
            texts += &commented(&key, entry);
        }
        parts.push(texts);
        let old = self.stale(&all).map(|(key, text)| commented(key, wrapped(key, text)));
        let old: String = old.collect();
        parts.extend((!old.is_empty()).then(|| heading.clone() + &old));
        parts.push(comments.iter().map(|it| it.1.as_str()).collect());
        parts.retain(|part| !part.is_empty());
        parts.join("\n")
    }
}

/// The comment lines of a file with the key below each. The original's text, which
/// [`Words::updated`] puts above its own key, is no translator's comment.
fn comments(file: &str) -> Vec<(String, String)> {
    let (mut all, mut below) = (Vec::new(), "");
    for line in file.lines().rev() {
        match line.strip_prefix('#') {
            Some(text) if crate::cut::key(&text.trim().replace("\\\\", "\\")) == below => {}
            Some(_) => all.push((below.to_owned(), format!("{line}\n"))),
            None if line.starts_with(' ') => {}
            None => below = line.split_once(" =").map_or(below, |(key, _)| key),
        }
    }
    all.reverse();
    all
}

/// An entry, broken at single spaces, which are all that reading puts back.
fn wrapped(key: &str, text: &str) -> String {
    let line = format::line(key, text);
    if text.contains("  ") || text.contains('\n') {
        return line;
    }
    let (mut out, mut width) = (String::new(), 0);
    for (place, word) in line.trim_end().split(' ').enumerate() {
        let length = word.chars().count();
        let is_full = place > 2 && width + 1 + length > COLUMNS;
        let gap = if is_full {
            "\n  "
        } else if place > 0 {
            " "
        } else {
            ""
        };
        width = if is_full { 2 } else { width + gap.len() } + length;
        out.extend([gap, word]);
    }
    out + "\n"
}

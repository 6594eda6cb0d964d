//! Reads the pages of the manual, and writes their generated parts.

use locale::Language;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{env, fs};

const BEGIN: &str = "<!-- generated: ENXAME_BLESS=1 cargo test --test integration guides:: -->\n";
const END: &str = "\n<!-- end of generated -->\n";

pub(crate) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

pub(crate) fn read(file: &str) -> String {
    fs::read_to_string(root().join(file)).map_err(|error| format!("{file}: {error}")).unwrap()
}

/// The files in a folder and below it whose names have this ending, as paths from the root.
pub(crate) fn files_below(folder: &str, ending: &str) -> Vec<String> {
    let mut files = Vec::new();
    for entry in fs::read_dir(root().join(folder)).unwrap().map(Result::unwrap) {
        let path = format!("{folder}/{}", entry.file_name().display());
        if entry.file_type().unwrap().is_dir() {
            files.extend(files_below(&path, ending));
        } else if path.ends_with(ending) {
            files.push(path);
        }
    }
    files.sort();
    files
}

/// What a text has between backticks.
pub(crate) fn code_spans(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// A page of the manual in one language.
pub(crate) struct Page {
    pub(crate) file: String,
    pub(crate) text: String,
    pub(crate) language: Language,
}

/// A row of a table.
pub(crate) struct Row<'a> {
    /// The first cell.
    pub(crate) key: &'a str,
    /// All other cells.
    pub(crate) rest: &'a str,
}

impl Page {
    pub(crate) fn read(file: String, language: Language) -> Self {
        Self { text: read(&file), file, language }
    }

    /// A page of the reference in both languages.
    pub(crate) fn reference(english: &str, portuguese: &str) -> [Self; 2] {
        [
            Self::read(format!("docs/en/reference/{english}.md"), Language::English),
            Self::read(format!("docs/pt/referencia/{portuguese}.md"), Language::Portuguese),
        ]
    }

    /// The text before the generated part, and the text after it.
    pub(crate) fn written(&self) -> [&str; 2] {
        let Some((before, rest)) = self.text.split_once(BEGIN) else { return [&self.text, ""] };
        let (_, after) = rest.split_once(END).unwrap();
        [before, after]
    }

    /// The rows of the tables that are not generated.
    pub(crate) fn rows(&self) -> impl Iterator<Item = Row<'_>> {
        let lines = self.written().into_iter().flat_map(str::lines);
        let cells = lines.filter_map(|line| line.strip_prefix("| ")?.split_once(" | "));
        cells.map(|(key, rest)| Row { key, rest })
    }

    /// Compares the generated part, or writes it under `ENXAME_BLESS`.
    pub(crate) fn assert_generated(&self, generated: &str) {
        let [before, after] = self.written();
        let wanted = [before, BEGIN, generated, END, after].concat();
        if wanted == self.text {
            return;
        }
        let may_write = env::var_os("ENXAME_BLESS").is_some();
        assert!(may_write, "{} is out of date: ENXAME_BLESS=1 writes it", self.file);
        fs::write(root().join(&self.file), wanted).unwrap();
    }

    /// Fails unless the page lists exactly the names that the code has.
    pub(crate) fn assert_lists(&self, listed: &BTreeSet<&str>, in_code: &BTreeSet<&str>) {
        let (lacking, spare) = (in_code - listed, listed - in_code);
        assert!(lacking.is_empty(), "{} lacks {lacking:?}", self.file);
        assert!(spare.is_empty(), "{} lists {spare:?}, which the code does not have", self.file);
    }
}

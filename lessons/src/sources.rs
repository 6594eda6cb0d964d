//! Finds the files of which the course is made. The build script uses this module too.

use std::path::{Path, PathBuf};
use std::{fs, io};

/// The endings of texts, drawings, files of words and editions.
const ENDINGS: [&str; 4] = ["md", "svg", "txt", "diff"];

/// The files of the course below a folder. Each has a name with `/` between folders.
pub(crate) fn list(folder: &Path) -> io::Result<Vec<(String, PathBuf)>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let (name, path) = (entry.file_name().to_string_lossy().into_owned(), entry.path());
        // Editors put hidden files beside the one that is open.
        if name.starts_with('.') {
            continue;
        }
        if path.is_dir() {
            let within = list(&path)?.into_iter();
            files.extend(within.map(|(file, path)| (format!("{name}/{file}"), path)));
        } else if path.extension().is_some_and(|own| ENDINGS.iter().any(|ending| own == *ending)) {
            files.push((name, path));
        }
    }
    files.sort();
    Ok(files)
}

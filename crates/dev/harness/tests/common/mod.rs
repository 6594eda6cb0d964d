//! The files of a folder of `tests`, for tests that play each of them.

#![allow(clippy::panic, reason = "a test without its inputs must fail")]

use std::fs;
use std::path::{Path, PathBuf};

/// A path below the folder `tests`.
pub(crate) fn input(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests").join(path)
}

/// The files with this extension in a folder and below it, sorted. It panics if the folder is
/// missing or holds none, because a test of no file would pass.
pub(crate) fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let (mut found, mut folders) = (Vec::new(), vec![folder.to_owned()]);
    while let Some(folder) = folders.pop() {
        let entries = fs::read_dir(&folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
        for entry in entries.unwrap_or_else(|error| panic!("{}: {error}", folder.display())) {
            let path = entry.path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|it| it == extension) {
                found.push(path);
            }
        }
    }
    assert!(!found.is_empty(), "{} holds no .{extension} file", folder.display());
    found.sort();
    found
}

//! Reads files and walks folders that a stranger may have made.

use crate::destination::protect_input;
use locale::say;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

const MEGABYTE: u64 = 1_000_000;

/// The maximum size of a lesson, a work or a course page, in megabytes. It is also the limit for
/// one file inside an archive.
pub(crate) const MAX_TEXT_MB: u64 = 32;
/// The same for a class's archive, which may hold pictures and videos beside the works.
pub(crate) const MAX_ARCHIVE_MB: u64 = 1000;

/// A whole input file, which no output may then replace.
pub(crate) fn read(path: &Path, max_mb: u64) -> io::Result<Vec<u8>> {
    protect_input(path);
    peek(path, max_mb)
}

/// A whole file. One above the limit is refused unread, with [`io::ErrorKind::FileTooLarge`].
pub(crate) fn peek(path: &Path, max_mb: u64) -> io::Result<Vec<u8>> {
    let max_bytes = max_mb * MEGABYTE;
    let too_large =
        || io::Error::new(io::ErrorKind::FileTooLarge, say!("enxame.error.too-large", max_mb));
    let file = File::open(path)?;
    if file.metadata()?.len() > max_bytes {
        return Err(too_large());
    }
    // A pipe or a device does not know its size.
    let mut bytes = Vec::new();
    file.take(max_bytes + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > max_bytes { Err(too_large()) } else { Ok(bytes) }
}

/// The files in a folder and below it, in the order of their paths. Each real folder is entered
/// once, and no link is followed to a folder around this one.
pub(crate) fn files_below(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let root = folder.canonicalize()?;
    let mut visited = BTreeSet::from_iter(root.ancestors().skip(1).map(Path::to_owned));
    let (mut files, mut folders, mut links) = (Vec::new(), vec![folder.to_owned()], Vec::new());
    // Links come last, so that a file is listed under its own path if it has one here.
    while let Some(folder) = folders.pop().or_else(|| links.pop()) {
        if !visited.insert(folder.canonicalize()?) {
            continue;
        }
        for entry in folder.read_dir()? {
            let path = entry?.path();
            match (path.is_dir(), path.is_symlink()) {
                (true, true) => links.push(path),
                (true, false) => folders.push(path),
                (false, _) => files.push(path),
            }
        }
    }
    files.sort();
    Ok(files)
}

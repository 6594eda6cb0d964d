//! Selects the files of a folder, a ZIP or a GitHub repository that are copied into a lab. They
//! become part of the saved work in a browser's storage, so only small files are taken.

pub mod github;
#[cfg(test)]
mod tests;

use crate::archive::{self, Room, is_system_file};
use crate::skipped_file::{Omissions, Reason};
use lab::os::github::Skipped;
use lesson::format::unicode::composed;

/// The most bytes of one file.
pub const MAX_EACH: usize = 100_000;
/// The most bytes of all files that come at once.
pub const MAX_ALL: usize = 500_000;
/// The most files that come at once.
pub const MAX_FILES: usize = 200;
/// The most names in a path.
pub const MAX_DEPTH: usize = 12;
const LONGEST_PATH: usize = 255;

/// Folders within a folder that never come: they are large, and programs make them.
pub const LEFT_OUT: [&str; 5] = [".git", "node_modules", ".venv", "__pycache__", "__MACOSX"];

/// How much an exercise needs a file. The room goes to the first kinds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Need {
    Docker,
    Source,
    Decoration,
}

fn need_of(path: &str) -> Need {
    let name = path.rsplit('/').next().unwrap_or(path).to_ascii_lowercase();
    match name.rsplit('.').next().unwrap_or_default() {
        _ if name.contains("dockerfile") || name.starts_with(".env") => Need::Docker,
        "yml" | "yaml" | "sh" | "conf" | "cfg" | "env" | "toml" | "sql" => Need::Docker,
        "png" | "jpg" | "jpeg" | "gif" | "webp" | "svg" | "pdf" | "map" | "woff" | "woff2"
        | "ttf" | "eot" => Need::Decoration,
        _ => Need::Source,
    }
}

/// Refuses a path that leaves its folder, or the limits.
fn check_path(path: &str) -> Result<(), Reason> {
    if path.contains(|c: char| c.is_control() || c == '\\')
        || path.split('/').any(|name| matches!(name, "" | "." | ".."))
    {
        return Err(Reason::UnsafePath);
    }
    if path.len() > LONGEST_PATH || path.split('/').count() > MAX_DEPTH {
        return Err(Reason::LongPath);
    }
    Ok(())
}

/// Whether a file only stands for one in Git LFS. Its `docs/spec.md` gives the form and the size.
fn is_lfs_pointer(bytes: &[u8]) -> bool {
    bytes.len() < 1024 && bytes.starts_with(b"version https://git-lfs.github.com/spec/v1")
}

/// The beginning of a path up to a folder of [`LEFT_OUT`], if it lies in one.
fn left_out_folder(path: &str) -> Option<String> {
    let last = path.split('/').position(|name| LEFT_OUT.contains(&name))?;
    Some(path.split_inclusive('/').take(last + 1).collect())
}

/// A file that may come.
pub trait Candidate {
    /// Its path, with the folders that come with it.
    fn path(&self) -> &str;
    /// Its bytes, or `None` if it cannot be read.
    fn size(&self) -> Option<usize>;
    /// Why it has no size.
    fn obstacle(&self) -> Reason {
        Reason::Unreadable
    }
}

/// A file that a person has handed in: alone, in a folder or in a ZIP.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handed {
    /// Its path, as a keyboard types it.
    pub path: String,
    /// What it holds, or why that cannot be had.
    pub bytes: Result<Vec<u8>, Reason>,
}

impl Handed {
    /// A file under the path that its system gave it.
    #[must_use]
    pub fn new(path: &str, bytes: Result<Vec<u8>, Reason>) -> Self {
        let is_pointer = bytes.as_deref().is_ok_and(is_lfs_pointer);
        let bytes = if is_pointer { Err(Reason::LfsPointer) } else { bytes };
        Self { path: composed(path), bytes }
    }

    /// The files that a person has put into a ZIP. Those that can never come are not unpacked.
    ///
    /// # Errors
    /// When the bytes are no whole archive: a sentence says so.
    pub fn all_in_zip(zip: &[u8]) -> Result<Vec<Self>, String> {
        let mut room = Room::default();
        room.admit(zip);
        let mut files = Vec::new();
        for entry in archive::entries(zip)? {
            if entry.path.ends_with('/') || is_system_file(&entry.path) {
                continue;
            }
            let bytes = match left_out_folder(&entry.path) {
                Some(_) => Err(Reason::Generated),
                None => entry.read(MAX_EACH, &mut room),
            };
            files.push(Self::new(&entry.path, bytes));
        }
        Ok(files)
    }
}

impl Candidate for Handed {
    fn path(&self) -> &str {
        &self.path
    }

    fn size(&self) -> Option<usize> {
        self.bytes.as_ref().ok().map(Vec::len)
    }

    fn obstacle(&self) -> Reason {
        self.bytes.as_ref().err().copied().unwrap_or(Reason::Unreadable)
    }
}

impl Candidate for archive::Unpacked {
    fn path(&self) -> &str {
        let (path, _) = self;
        path
    }

    fn size(&self) -> Option<usize> {
        let (_, bytes) = self;
        bytes.as_ref().ok().map(Vec::len)
    }
}

/// The files that come, in the order of their paths, and the others, the most needed first.
pub fn choose<File: Candidate>(files: Vec<File>) -> (Vec<File>, Skipped) {
    let (chosen, omissions) = choose_with_reasons(files);
    (chosen, omissions.skipped())
}

/// Like [`choose`], and says why each other file stays out. A system's own files go unmentioned.
pub fn choose_with_reasons<File: Candidate>(mut files: Vec<File>) -> (Vec<File>, Omissions) {
    files.retain(|file| !is_system_file(file.path()));
    files.sort_by_cached_key(|file| {
        (need_of(file.path()), file.path().matches('/').count(), file.size())
    });
    let (mut chosen, mut omissions, mut room) = (Vec::new(), Omissions::default(), MAX_ALL);
    let mut folders = std::collections::BTreeSet::new();
    for file in files {
        if let Some(folder) = left_out_folder(file.path()) {
            folders.insert(folder);
            continue;
        }
        match admit(&file, &chosen, room) {
            Ok(size) => {
                room -= size;
                chosen.push(file);
            }
            Err(reason) => omissions.add(file.path(), reason),
        }
    }
    folders.iter().for_each(|folder| omissions.add(folder, Reason::Generated));
    chosen.sort_by(|one, other| one.path().cmp(other.path()));
    (chosen, omissions)
}

/// The size of a file, if it may join the chosen ones. Its own faults come before a lack of room.
fn admit<File: Candidate>(file: &File, chosen: &[File], room: usize) -> Result<usize, Reason> {
    check_path(file.path())?;
    let size = file.size().ok_or_else(|| file.obstacle())?;
    if size > MAX_EACH {
        return Err(Reason::TooLarge { most: MAX_EACH });
    }
    if chosen.len() == MAX_FILES {
        return Err(Reason::TooMany { most: MAX_FILES });
    }
    if size > room {
        return Err(Reason::NoRoom { most: MAX_ALL });
    }
    if chosen.iter().any(|other| other.path() == file.path()) {
        return Err(Reason::SamePath);
    }
    Ok(size)
}

/// The files of a ZIP. Those above [`MAX_EACH`] are not unpacked.
///
/// # Errors
/// When the bytes are no whole archive: a sentence says so.
pub fn unzip(bytes: &[u8]) -> Result<Vec<archive::Unpacked>, String> {
    archive::unpack_up_to(MAX_EACH, bytes, |path| !path.ends_with('/'))
}

/// Whether a ZIP is that of a repository. `git archive` writes the commit's id as its comment.
#[must_use]
pub fn is_zip_of_repository(bytes: &[u8]) -> bool {
    let Some([40, 0, id @ ..]) = bytes.last_chunk::<42>() else { return false };
    id.iter().all(u8::is_ascii_hexdigit)
}

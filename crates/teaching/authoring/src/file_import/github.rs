//! Fetching a repository or a file from GitHub: which addresses to ask, and what the answers mean.
//!
//! A repository costs one call of the REST API, "Get a tree", of which an address has 60 an hour.
//! Each file costs a request to the host of raw files. That host has a limit of its own, so a clone
//! can be refused halfway, and then keeps what has come.

use super::{Candidate, Handed, MAX_EACH, choose_with_reasons, is_lfs_pointer, need_of};
use crate::archive::Unpacked;
use crate::skipped_file::{Omissions, Reason};
use lab::os::github::{DEFAULT_BRANCH, Download, File, Skipped, Source};
use lesson::format::path::to_link;
use locale::say;
use serde::{Deserialize, Serialize};

/// The most bytes of an answer that are read. GitHub cuts a listing off at 7 MB.
pub const MAX_READ: usize = 8 << 20;
/// The files that are asked for at a time.
const AT_ONCE: usize = 12;

/// What came back from one address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    /// The bytes of an answer of 200.
    Body(Vec<u8>),
    /// An answer above [`MAX_READ`].
    TooLarge,
    /// Any other status.
    Status(u16),
    /// The network gave no answer in time.
    Nothing,
}

/// Why nothing was fetched.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// GitHub cannot be reached.
    Offline,
    /// It does not exist, or is private or empty.
    Missing,
    /// This network's address has asked too often.
    RateLimit,
    /// GitHub did not list all files.
    CutOff,
    /// The one file is above the limit.
    TooLarge,
    /// GitHub failed with this status, or something else answered in its place.
    Unexpected(u16),
}

impl Failure {
    /// The message for a person, with the way out.
    #[must_use]
    pub fn told(self, source: &Source) -> String {
        let address = source.address();
        let why = match self {
            Self::Offline => say!("github.offline", address),
            Self::Missing => say!("github.missing", address),
            Self::RateLimit => say!("github.rate-limit"),
            Self::CutOff => say!("github.cut-off", address),
            Self::Unexpected(status) => say!("github.unexpected", address, status),
            Self::TooLarge => return say!("github.too-large", address, kb = MAX_EACH / 1000),
        };
        say!("github.way-out", why, repository = source.repository)
    }

    /// Why a file is missing whose request has failed so.
    const fn of_one_file(self) -> Reason {
        match self {
            Self::Offline => Reason::NoAnswer,
            Self::Missing => Reason::Refused { status: 404 },
            Self::RateLimit => Reason::RateLimit,
            Self::CutOff | Self::TooLarge => Reason::TooLarge { most: MAX_EACH },
            Self::Unexpected(status) => Reason::Refused { status },
        }
    }
}

/// The answer to "Get a tree".
#[derive(Deserialize)]
struct Listing {
    tree: Vec<Listed>,
    truncated: bool,
}

#[derive(Debug, Deserialize)]
struct Listed {
    path: String,
    mode: Mode,
    size: Option<usize>,
    /// Whether a request for it has gone unanswered.
    #[serde(skip)]
    was_unanswered: bool,
}

#[derive(Debug, PartialEq, Deserialize)]
enum Mode {
    #[serde(rename = "100644")]
    File,
    #[serde(rename = "100755")]
    Executable,
    #[serde(rename = "040000")]
    Folder,
    #[serde(rename = "120000")]
    Link,
    #[serde(rename = "160000")]
    Submodule,
    #[serde(other)]
    Other,
}

impl Candidate for Listed {
    fn path(&self) -> &str {
        &self.path
    }

    fn size(&self) -> Option<usize> {
        self.size.filter(|_| matches!(self.mode, Mode::File | Mode::Executable))
    }

    fn obstacle(&self) -> Reason {
        match self.mode {
            Mode::Link => Reason::Link,
            Mode::Submodule => Reason::Submodule,
            Mode::File | Mode::Executable | Mode::Folder | Mode::Other => Reason::Unreadable,
        }
    }
}

fn body_of(reply: Reply, too_large: Failure) -> Result<Vec<u8>, Failure> {
    match reply {
        Reply::Body(bytes) => Ok(bytes),
        Reply::TooLarge => Err(too_large),
        Reply::Nothing => Err(Failure::Offline),
        Reply::Status(403 | 429) => Err(Failure::RateLimit),
        Reply::Status(404 | 409 | 422) => Err(Failure::Missing),
        Reply::Status(status) => Err(Failure::Unexpected(status)),
    }
}

fn file_of(reply: Reply) -> Result<Vec<u8>, Failure> {
    let bytes = body_of(reply, Failure::TooLarge)?;
    if bytes.len() > MAX_EACH {
        return Err(Failure::TooLarge);
    }
    Ok(bytes)
}

/// A download under way. Its owner asks for [`Self::addresses`] until there are none.
#[derive(Debug)]
pub struct Fetching {
    /// What has come so far.
    pub download: Download,
    /// The files that are asked for now; `None` before the first answer.
    due: Option<Vec<Listed>>,
    /// The files to ask for after those, the most needed first.
    waiting: Vec<Listed>,
    omissions: Omissions,
    /// The failure of each file that was given up.
    failures: Vec<Failure>,
    /// The requests without an answer since the last one that had one.
    unanswered: usize,
}

impl Fetching {
    /// Begins with nothing.
    #[must_use]
    pub fn new(source: Source) -> Self {
        Self {
            download: Download { source, files: Vec::new(), skipped: Skipped::default() },
            due: None,
            waiting: Vec::new(),
            omissions: Omissions::default(),
            failures: Vec::new(),
            unanswered: 0,
        }
    }

    /// The addresses to ask next.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        let source = &self.download.source;
        let Source { repository, branch, .. } = source;
        let raw =
            |file: &Listed| Source { file: Some(to_link(&file.path)), ..source.clone() }.address();
        match &self.due {
            Some(due) => due.iter().map(raw).collect(),
            None if source.file.is_some() => vec![source.address()],
            None => vec![format!(
                "https://api.github.com/repos/{repository}/git/trees/{branch}?recursive=1"
            )],
        }
    }

    /// Takes the reply of the first address that has had none.
    ///
    /// # Errors
    /// When no file can be had. Those that are missing among others go to [`Self::omissions`].
    pub fn hear(&mut self, reply: Reply) -> Result<(), Failure> {
        match (&mut self.due, self.download.source.file.clone()) {
            (None, None) => self.hear_listing(reply)?,
            (None, Some(path)) => self.hear_only_file(path, reply)?,
            (Some(due), _) => {
                let listed = due.remove(0);
                self.hear_listed(listed, reply);
            }
        }
        if self.due.as_ref().is_some_and(|due| !due.is_empty()) {
            return Ok(());
        }
        self.ask_on()
    }

    /// The files that have not come, and why.
    #[must_use]
    pub const fn omissions(&self) -> &Omissions {
        &self.omissions
    }

    /// The message about those files, with the way out if GitHub has kept some back.
    #[must_use]
    pub fn shortfall(&self) -> Option<String> {
        let why = self.omissions.told()?;
        if self.failures.is_empty() {
            return Some(why);
        }
        Some(say!("github.incomplete", why, repository = self.download.source.repository))
    }

    fn hear_only_file(&mut self, path: String, reply: Reply) -> Result<(), Failure> {
        let bytes = file_of(reply)?;
        // A real `curl` gets the pointer too, so it stays, and the person learns what it lacks.
        if is_lfs_pointer(&bytes) {
            self.omissions.add(&path, Reason::LfsPointer);
        }
        self.download.files.push(File { path, is_executable: false, body: bytes.into() });
        Ok(())
    }

    fn hear_listed(&mut self, listed: Listed, reply: Reply) {
        self.unanswered = if reply == Reply::Nothing { self.unanswered + 1 } else { 0 };
        match file_of(reply) {
            Ok(bytes) if is_lfs_pointer(&bytes) => {
                self.omissions.add(&listed.path, Reason::LfsPointer);
            }
            Ok(bytes) => {
                let is_executable = listed.mode == Mode::Executable;
                let file = File { path: listed.path, is_executable, body: bytes.into() };
                let place = self.download.files.partition_point(|other| other.path < file.path);
                self.download.files.insert(place, file);
            }
            // One lost request must not leave a hole in the clone.
            Err(Failure::Offline) if !listed.was_unanswered => {
                self.waiting.push(Listed { was_unanswered: true, ..listed });
            }
            Err(failure) => self.give_up(&listed, failure),
        }
    }

    fn give_up(&mut self, listed: &Listed, failure: Failure) {
        self.omissions.add(&listed.path, failure.of_one_file());
        self.failures.push(failure);
    }

    /// A failure that every further request would meet too.
    fn lasting_failure(&self) -> Option<Failure> {
        if self.failures.contains(&Failure::RateLimit) {
            return Some(Failure::RateLimit);
        }
        (self.unanswered >= AT_ONCE).then_some(Failure::Offline)
    }

    /// Makes the next files due, or ends the download.
    fn ask_on(&mut self) -> Result<(), Failure> {
        if let Some(failure) = self.lasting_failure() {
            for listed in std::mem::take(&mut self.waiting) {
                self.give_up(&listed, failure);
            }
        }
        let count = self.waiting.len().min(AT_ONCE);
        self.due = Some(self.waiting.drain(..count).collect());
        self.download.skipped = self.omissions.skipped();
        match self.failures.last() {
            Some(failure) if count == 0 && self.download.files.is_empty() => Err(*failure),
            Some(_) | None => Ok(()),
        }
    }

    fn hear_listing(&mut self, reply: Reply) -> Result<(), Failure> {
        let bytes = body_of(reply, Failure::CutOff)?;
        let mut listing: Listing =
            serde_json::from_slice(&bytes).map_err(|_| Failure::Unexpected(200))?;
        if listing.truncated {
            return Err(Failure::CutOff);
        }
        listing.tree.retain(|listed| listed.mode != Mode::Folder);
        (self.waiting, self.omissions) = choose_with_reasons(listing.tree);
        self.waiting.sort_by_key(|listed| need_of(&listed.path));
        Ok(())
    }
}

/// The download of a source, if these are the files of its ZIP. GitHub calls the ZIP's one folder
/// `NAME-BRANCH`, with hyphens for slashes and without the `v` of a version.
#[must_use]
pub fn of_zip(source: &Source, zip: &[Unpacked]) -> Option<Download> {
    let mut files = Vec::new();
    for (path, bytes) in zip {
        files.push(Handed::new(path, bytes.clone().map_err(|_| Reason::Unreadable)));
    }
    of_zip_with_reasons(source, &files).map(|(download, _)| download)
}

/// Like [`of_zip`], and says why each other file stays out.
#[must_use]
pub fn of_zip_with_reasons(source: &Source, zip: &[Handed]) -> Option<(Download, Omissions)> {
    let (_, name) = source.repository.split_once('/')?;
    let top = zip.first()?.path().split_inclusive('/').next()?;
    let branch = source.branch.replace('/', "-");
    let branches = match &*branch {
        DEFAULT_BRANCH => ["main", "master"],
        named => [named, named.trim_start_matches('v')],
    };
    if !branches.iter().any(|branch| top.eq_ignore_ascii_case(&format!("{name}-{branch}/"))) {
        return None;
    }
    let mut inside = Vec::new();
    for Handed { path, bytes } in zip {
        let path = path.strip_prefix(top)?;
        if source.file.as_ref().is_none_or(|file| file == path || *file == to_link(path)) {
            inside.push(Handed { path: path.to_owned(), bytes: bytes.clone() });
        }
    }
    let (chosen, omissions) = choose_with_reasons(inside);
    let mut files = Vec::new();
    for Handed { path, bytes } in chosen {
        let bytes = bytes.ok()?;
        files.push(File { path, is_executable: bytes.starts_with(b"#!"), body: bytes.into() });
    }
    let download = Download { source: source.clone(), files, skipped: omissions.skipped() };
    (!download.files.is_empty()).then_some((download, omissions))
}

/// Like [`of_zip_with_reasons`], if the ZIP has files that an earlier download had to leave out.
#[must_use]
pub fn completed_by_zip(earlier: &Download, zip: &[Handed]) -> Option<(Download, Omissions)> {
    if earlier.skipped.named.is_empty() {
        return None;
    }
    let (download, omissions) = of_zip_with_reasons(&earlier.source, zip)?;
    let is_new = |file: &File| earlier.files.iter().all(|known| known.path != file.path);
    download.files.iter().any(is_new).then_some((download, omissions))
}

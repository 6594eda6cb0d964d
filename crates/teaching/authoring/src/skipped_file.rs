//! Why a file of a ZIP, a folder or a repository was not taken.

use lab::os::github::Skipped;
use locale::say;

/// Why a file was not taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// It is above the limit for one file.
    TooLarge {
        /// The limit, in bytes.
        most: usize,
    },
    /// With the others it is above the limit for all files.
    NoRoom {
        /// The limit, in bytes.
        most: usize,
    },
    /// Too many others have come.
    TooMany {
        /// The limit, in files.
        most: usize,
    },
    /// It needs a password.
    Encrypted,
    /// It is neither stored nor deflated.
    UnknownCompression,
    /// Its bytes are not those that were packed.
    Damaged,
    /// It is an archive within too many others.
    Nested,
    /// Its reader has not said why it failed.
    Unreadable,
    /// Its path leaves the folder, or has a sign that no name should have.
    UnsafePath,
    /// Its path has too many letters or folders.
    LongPath,
    /// Another file with its path has come.
    SamePath,
    /// It is a symbolic link.
    Link,
    /// It is another repository.
    Submodule,
    /// It only points to a file in Git LFS.
    LfsPointer,
    /// It is a folder that a program makes, such as `node_modules`.
    Generated,
    /// This network has asked GitHub too often.
    RateLimit,
    /// No answer came from GitHub.
    NoAnswer,
    /// GitHub has refused it for another reason.
    Refused {
        /// The status of its answer.
        status: u16,
    },
}

impl Reason {
    /// A few words that stand in brackets behind one path or several.
    pub(crate) fn told(self) -> String {
        match self {
            Self::TooLarge { most } => say!("files.skipped.too-large", kb = most / 1000),
            Self::NoRoom { most } => say!("files.skipped.no-room", kb = most / 1000),
            Self::TooMany { most } => say!("files.skipped.too-many", most),
            Self::Encrypted => say!("files.skipped.encrypted"),
            Self::UnknownCompression => say!("files.skipped.compression"),
            Self::Damaged => say!("files.skipped.damaged"),
            Self::Nested => say!("files.skipped.nested"),
            Self::Unreadable => say!("files.skipped.unreadable"),
            Self::UnsafePath => say!("files.skipped.unsafe-path"),
            Self::LongPath => say!("files.skipped.long-path"),
            Self::SamePath => say!("files.skipped.same-path"),
            Self::Link => say!("files.skipped.link"),
            Self::Submodule => say!("files.skipped.submodule"),
            Self::LfsPointer => say!("files.skipped.lfs"),
            Self::Generated => say!("files.skipped.generated"),
            Self::RateLimit => say!("files.skipped.rate-limit"),
            Self::NoAnswer => say!("files.skipped.no-answer"),
            Self::Refused { status } => say!("files.skipped.refused", status),
        }
    }

    /// The sentence for a teacher whose ZIP holds the file.
    pub fn advice_for_zip(self) -> String {
        if self == Self::Damaged {
            return say!("class.file.damaged");
        }
        say!("class.file.bad-entry", reason = self.told())
    }
}

/// The files that were not taken, each with its reason.
#[derive(Debug, Default)]
pub struct Omissions {
    files: Vec<(String, Reason)>,
}

impl Omissions {
    pub(crate) fn add(&mut self, path: &str, reason: Reason) {
        self.files.push((path.to_owned(), reason));
    }

    /// Each path with its reason.
    pub fn iter(&self) -> impl Iterator<Item = (&str, Reason)> {
        self.files.iter().map(|(path, reason)| (path.as_str(), *reason))
    }

    /// The paths alone, as a work keeps them.
    pub(crate) fn skipped(&self) -> Skipped {
        let mut skipped = Skipped::default();
        for (path, _) in self.iter() {
            skipped.add(path);
        }
        skipped
    }

    /// A sentence that gives each reason once, behind its first paths. None if all was taken.
    #[must_use]
    pub fn told(&self) -> Option<String> {
        let mut groups: Vec<(Reason, Skipped)> = Vec::new();
        for (path, reason) in self.iter() {
            match groups.iter_mut().find(|(shared, _)| *shared == reason) {
                Some((_, paths)) => paths.add(path),
                None => groups.push((reason, Skipped { named: vec![path.to_owned()], more: 0 })),
            }
        }
        let mut parts = Vec::new();
        for (reason, paths) in groups {
            parts.push(format!("{} ({})", paths.listed()?, reason.told()));
        }
        (!parts.is_empty()).then(|| say!("files.skipped", paths = parts.join("; ")))
    }
}

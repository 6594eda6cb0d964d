//! The operating system's errors for files, with their texts.

use std::fmt;

/// Why a file operation did not happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Errno {
    /// Nothing of that name.
    NoEnt,
    /// A part of the path is no directory.
    NotDir,
    /// The path is a directory.
    IsDir,
    /// The path exists already.
    Exist,
    /// The directory is not empty.
    NotEmpty,
    /// Not allowed.
    Access,
    /// The tree or this part of it cannot be written.
    ReadOnly,
    /// The disk is full.
    NoSpace,
    /// The argument makes no sense here.
    Inval,
    /// The path is in use (a mount point).
    Busy,
    /// The path or a name in it is longer than the system takes.
    NameTooLong,
    /// Only the owner or root may do this.
    NotPermitted,
    /// An NFS server no longer exports it.
    Stale,
    /// An NFS server has not answered in time.
    Io,
}

impl Errno {
    /// The C library's text.
    #[must_use]
    pub const fn text(self) -> &'static str {
        match self {
            Self::NoEnt => "No such file or directory",
            Self::NotDir => "Not a directory",
            Self::IsDir => "Is a directory",
            Self::Exist => "File exists",
            Self::NotEmpty => "Directory not empty",
            Self::Access => "Permission denied",
            Self::ReadOnly => "Read-only file system",
            Self::NoSpace => "No space left on device",
            Self::Inval => "Invalid argument",
            Self::Busy => "Device or resource busy",
            Self::NotPermitted => "Operation not permitted",
            Self::Stale => "Stale file handle",
            Self::Io => "Input/output error",
            Self::NameTooLong => "File name too long",
        }
    }

    /// Go's text for the same (`syscall.Errno.Error`): lower case.
    #[must_use]
    pub fn go_text(self) -> String {
        self.text().to_ascii_lowercase()
    }
}

impl fmt::Display for Errno {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.text())
    }
}

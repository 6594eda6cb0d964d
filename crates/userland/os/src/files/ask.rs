//! What a program asks about files that its host holds, and the answers.

use super::{Content, Entry, Errno, Stat, absolute, matches, parts};

/// A question about files. Paths are absolute except where a `cwd` stands beside them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileAsk {
    /// Answered by [`FileAnswer::Bytes`].
    Read(String),
    /// A file or directory, whole; answered by [`FileAnswer::Entry`].
    Entry(String),
    /// Answered by [`FileAnswer::Done`].
    Write { path: String, bytes: Vec<u8>, append: bool },
    /// Renames a new file over the old one. Answered likewise.
    Replace { path: String, bytes: Vec<u8> },
    /// Puts a file or a directory in the place of what is there. Answered likewise.
    Put { path: String, entry: Entry },
    /// Makes a directory, and writes into it what a tar archive holds. Answered likewise.
    Unpack { path: String, archive: Vec<u8> },
    /// Answered by [`FileAnswer::Stat`].
    Stat(String),
    /// Answered by [`FileAnswer::Paths`], one list a pattern.
    Glob { cwd: String, patterns: Vec<String> },
    /// Makes a file in [`LENT`] for the output of a `<( )`; answered by [`FileAnswer::Lent`].
    Lend(Vec<u8>),
    /// Removes such a file; answered by [`FileAnswer::Done`].
    TakeBack(String),
    /// Keeps other containers from locking a folder while the program runs. Answered by
    /// [`FileAnswer::Done`], or by [`Errno::Busy`].
    Lock(String),
    /// A whole tool, answered by [`FileAnswer::Tool`].
    Tool {
        argv: Vec<String>,
        cwd: String,
        /// Width, if it writes to a terminal.
        columns: Option<u32>,
        caller: Option<Box<Caller>>,
    },
}

/// The folder of the files that stand for pipes.
pub const LENT: &str = "/dev/fd";

impl FileAsk {
    /// The name of the tool that it runs.
    #[must_use]
    pub fn tool(&self) -> Option<&str> {
        let Self::Tool { argv, .. } = self else { return None };
        argv.first().map(String::as_str)
    }

    /// The words of that tool that are no options.
    pub fn operands(&self) -> impl Iterator<Item = &String> {
        let words = if let Self::Tool { argv, .. } = self { &argv[..] } else { &[] };
        words.iter().skip(1).filter(|word| !word.starts_with('-'))
    }

    /// The absolute paths that it names. A tool without operands means its directory.
    #[must_use]
    pub fn paths(&self) -> Vec<String> {
        match self {
            Self::Read(path)
            | Self::Entry(path)
            | Self::Write { path, .. }
            | Self::Replace { path, .. }
            | Self::Unpack { path, .. }
            | Self::Put { path, .. }
            | Self::Lock(path)
            | Self::Stat(path) => vec![path.clone()],
            Self::Lend(_) | Self::TakeBack(_) => Vec::new(),
            Self::Glob { cwd, patterns } => {
                patterns.iter().map(|pattern| absolute(cwd, pattern)).collect()
            }
            Self::Tool { cwd, .. } if self.operands().next().is_none() => vec![cwd.clone()],
            Self::Tool { cwd, .. } => self.operands().map(|word| absolute(cwd, word)).collect(),
        }
    }

    /// Whether the question may be about a folder, about something in it, or about a folder around
    /// it other than `/`.
    #[must_use]
    pub fn may_reach(&self, folder: &str) -> bool {
        let reaches = |path: &str| {
            let named = parts(path);
            let mut pairs = named.iter().zip(parts(folder));
            !named.is_empty() && pairs.all(|(pattern, name)| matches(pattern, name))
        };
        match self {
            Self::Read(path)
            | Self::Entry(path)
            | Self::Write { path, .. }
            | Self::Replace { path, .. }
            | Self::Unpack { path, .. }
            | Self::Put { path, .. }
            | Self::Lock(path)
            | Self::Stat(path) => reaches(path),
            Self::Lend(_) | Self::TakeBack(_) => reaches(LENT),
            Self::Glob { cwd, patterns: words } | Self::Tool { argv: words, cwd, .. } => {
                // `of=PATH`, `--directory=PATH`
                let mut paths = words.iter().filter_map(|word| word.rsplit('=').next());
                reaches(cwd) || paths.any(|path| reaches(&absolute(cwd, path)))
            }
        }
    }
}

/// What a tool knows of the shell that runs it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caller {
    /// Name or number, perhaps with `:group`.
    pub user: String,
    /// What stands before the errors of `test`, if the shell is dash.
    pub dash_prefix: Option<String>,
    /// All of standard input, once the tool has asked for it.
    pub stdin: Option<Content>,
}

/// The answer to a [`FileAsk`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileAnswer {
    Bytes(Content),
    Entry(Entry),
    Done,
    Lent(String),
    Stat(Stat),
    Paths(Vec<Vec<String>>),
    Tool {
        out: Vec<u8>,
        err: Vec<u8>,
        /// What the lab says about it.
        notes: Vec<api::Note>,
        status: i32,
        /// Whether the program changed files.
        changed: bool,
    },
    Failed(Errno),
}

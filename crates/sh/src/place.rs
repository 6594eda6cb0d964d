//! Files: questions that a host answers with its own tree through [`serve`].
//!
//! Whole file tools (`ls`, `cp`, `rm` …) run inside one question: a tree answers at once, so
//! nothing of them ever waits.

use super::tool::{files, test};
use crate::content::Content;
use crate::files::{Entry, Errno, FileTree, Node, Stat, absolute, matches, parts};
use api::Timestamp;
use serde::{Deserialize, Serialize};

/// A question about files. Paths are absolute except where a `cwd` stands beside them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the words say it")]
pub enum FileAsk {
    /// Answered by [`FileAnswer::Bytes`].
    Read(String),
    /// A file or directory, whole; answered by [`FileAnswer::Entry`].
    Entry(String),
    /// Answered by [`FileAnswer::Done`].
    Write { path: String, bytes: Vec<u8>, append: bool },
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
            | Self::Unpack { path, .. }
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
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Caller {
    /// Name or number, perhaps with `:group`.
    pub(crate) user: String,
    /// All of standard input, once the tool has asked for it.
    pub(crate) stdin: Option<Content>,
}

/// The answer to a [`FileAsk`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the words say it")]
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
        status: i32,
        /// Whether the program changed files.
        changed: bool,
    },
    Failed(Errno),
}

/// Answers a question with a tree, on a disk that may be full.
pub fn serve(tree: &mut FileTree, ask: &FileAsk, full: bool, now: Timestamp) -> FileAnswer {
    // a pipe needs no room on the disk
    tree.full = full && !matches!(ask, FileAsk::Lend(_));
    let answer = answer(tree, ask, now);
    tree.full = false;
    answer
}

fn answer(tree: &mut FileTree, ask: &FileAsk, now: Timestamp) -> FileAnswer {
    match ask {
        FileAsk::Read(path) => tree
            .content(path)
            .map_or_else(FileAnswer::Failed, |content| FileAnswer::Bytes(content.clone())),
        FileAsk::Write { path, bytes, append } => {
            let done = if *append {
                tree.append(path, bytes, now)
            } else {
                tree.write(path, bytes.clone(), now)
            };
            done.map_or_else(FileAnswer::Failed, |()| FileAnswer::Done)
        }
        FileAsk::Lend(bytes) => {
            // bash counts down from 63
            let mut paths = (10..64).rev().chain(64_u32..u32::MAX).map(|n| format!("{LENT}/{n}"));
            let path = paths.find(|path| !tree.exists(path)).unwrap_or_default();
            let done =
                tree.mkdir_all(LENT, now).and_then(|()| tree.write(&path, bytes.clone(), now));
            done.map_or_else(FileAnswer::Failed, |()| FileAnswer::Lent(path))
        }
        FileAsk::TakeBack(path) => {
            // the folder stays while another file is in it
            let _gone = tree.remove_file(path, now).and_then(|()| tree.remove_dir(LENT, now));
            FileAnswer::Done
        }
        FileAsk::Unpack { path, archive } => {
            unpack(tree, path, archive, now).map_or_else(FileAnswer::Failed, |()| FileAnswer::Done)
        }
        FileAsk::Entry(path) => tree.get(path).map_or_else(FileAnswer::Failed, FileAnswer::Entry),
        FileAsk::Stat(path) => tree.stat(path).map_or_else(FileAnswer::Failed, FileAnswer::Stat),
        FileAsk::Glob { cwd, patterns } => {
            FileAnswer::Paths(patterns.iter().map(|pattern| tree.glob(cwd, pattern)).collect())
        }
        FileAsk::Tool { argv, cwd, columns, caller } => {
            let name = argv.first().map_or("", String::as_str);
            if matches!(name, "test" | "[" | "[[") {
                return test::run(tree, argv, cwd);
            }
            files::run(tree, argv, cwd, *columns, caller.as_deref(), now)
        }
    }
}

fn unpack(tree: &mut FileTree, dir: &str, archive: &[u8], now: Timestamp) -> Result<(), Errno> {
    tree.mkdir_all(dir, now)?;
    for (path, entry) in crate::tar::unpack(archive).map_err(|_| Errno::Inval)? {
        let to = format!("{dir}{}", absolute("/", &path));
        match &entry.node {
            Node::Dir(_) => tree.mkdir_all(&to, now)?,
            Node::File(content) => {
                tree.mkdir_all(&absolute(&to, ".."), now)?;
                tree.write(&to, content.to_vec(), now)?;
            }
        }
    }
    Ok(())
}

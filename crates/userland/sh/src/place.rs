//! Files: questions that a host answers with its own tree through [`serve`].
//!
//! Whole file tools (`ls`, `cp`, `rm` …) run inside one question: a tree answers at once, so
//! nothing of them ever waits.

use super::tool::{files, test};
use api::Timestamp;
use os::files::{Errno, FileAnswer, FileAsk, FileTree, LENT, Node, absolute};

/// What a tree does not know about the disk that it lies on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Disk {
    /// Nothing more can be written.
    pub full: bool,
    /// The room that the machine's images take. Only `df` reads it.
    pub image_bytes: u64,
}

/// What only the host knows about a question.
#[derive(Clone, Copy)]
pub(crate) struct Surroundings<'a> {
    pub(crate) disk: Disk,
    /// The names or numbers of the asking program's supplementary groups.
    pub(crate) groups: &'a [String],
}

/// Answers a question with a tree, on a disk that may be full.
pub fn serve(tree: &mut FileTree, ask: &FileAsk, disk: Disk, now: Timestamp) -> FileAnswer {
    serve_with_groups(tree, ask, disk, &[], now)
}

/// Like [`serve`], for a program with supplementary groups, given by name or number.
pub fn serve_with_groups(
    tree: &mut FileTree,
    ask: &FileAsk,
    disk: Disk,
    groups: &[String],
    now: Timestamp,
) -> FileAnswer {
    // a pipe needs no room on the disk
    tree.full = disk.full && !matches!(ask, FileAsk::Lend(_));
    let mut answer = answer(tree, ask, Surroundings { disk, groups }, now);
    tree.full = false;
    if let FileAnswer::Tool { notes, .. } = &mut answer {
        notes.extend(crate::system_files::note_of_tool(tree, ask));
    }
    answer
}

fn answer(
    tree: &mut FileTree,
    ask: &FileAsk,
    around: Surroundings<'_>,
    now: Timestamp,
) -> FileAnswer {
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
        // Only an engine knows of other containers.
        FileAsk::Lock(_) => FileAnswer::Done,
        FileAsk::TakeBack(path) => {
            // the folder stays while another file is in it
            let _gone = tree.remove_file(path, now).and_then(|()| tree.remove_dir(LENT, now));
            FileAnswer::Done
        }
        FileAsk::Unpack { path, archive } => {
            unpack(tree, path, archive, now).map_or_else(FileAnswer::Failed, |()| FileAnswer::Done)
        }
        FileAsk::Put { path, entry } => tree
            .put(path, entry.clone(), now)
            .map_or_else(FileAnswer::Failed, |()| FileAnswer::Done),
        FileAsk::Entry(path) => tree.get(path).map_or_else(FileAnswer::Failed, FileAnswer::Entry),
        FileAsk::Stat(path) => tree.stat(path).map_or_else(FileAnswer::Failed, FileAnswer::Stat),
        FileAsk::Glob { cwd, patterns } => {
            FileAnswer::Paths(patterns.iter().map(|pattern| tree.glob(cwd, pattern)).collect())
        }
        FileAsk::Tool { argv, cwd, columns, caller } => {
            let name = argv.first().map_or("", String::as_str);
            if matches!(name, "test" | "[" | "[[") {
                let dash_prefix = caller.as_ref().and_then(|caller| caller.dash_prefix.as_deref());
                return test::run(tree, argv, cwd, dash_prefix);
            }
            files::run(tree, argv, cwd, *columns, caller.as_deref(), around, now)
        }
    }
}

fn unpack(tree: &mut FileTree, dir: &str, archive: &[u8], now: Timestamp) -> Result<(), Errno> {
    tree.mkdir_all(dir, now)?;
    for (path, entry) in os::tar::unpack(archive).map_err(|_| Errno::Inval)? {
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

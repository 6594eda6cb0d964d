//! The shell's file requests, which a host answers from its own tree with [`serve`].
//!
//! Whole file tools (`ls`, `cp`, `rm` …) run inside one question: a tree answers at once, so
//! nothing of them ever waits.

use super::tool::{files, test};
use api::{Note, Timestamp};
use os::files::{Errno, FileAnswer, FileAsk, FileTree, LENT, Node, absolute};
use os::users::{User, group_id};

#[rustfmt::skip] // one name a line would fill half a page
const READING_TOOLS: [&str; 16] = [
    "ls", "ll", "cp", "find", "du", "tree", "tar", "gzip", "zcat", "diff", "cmp", "md5sum",
    "sha256sum", "od", "xxd", "install",
];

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

/// Answers root's question with a tree, on a disk that may be full.
pub fn serve(tree: &mut FileTree, ask: &FileAsk, disk: Disk, now: Timestamp) -> FileAnswer {
    serve_user(tree, ask, disk, (&User::root(), &[]), now).0
}

/// Like [`serve`], for any user. `groups` are those that a container adds, by name or number. The
/// note says where the lab has allowed what the real image might refuse.
pub fn serve_user(
    tree: &mut FileTree,
    ask: &FileAsk,
    disk: Disk,
    (user, groups): (&User, &[String]),
    now: Timestamp,
) -> (FileAnswer, Option<Note>) {
    let mut user = user.clone();
    user.groups.extend(groups.iter().filter_map(|group| group_id(tree, group)));
    let around = Surroundings { disk, groups };
    // a pipe needs no room on the disk, and no permission
    let is_pipe = matches!(ask, FileAsk::Lend(_) | FileAsk::TakeBack(_));
    tree.full = disk.full && !is_pipe;
    let (mut answer, doubt) = match is_pipe {
        true => (answer(tree, ask, around, now), None),
        false => tree.as_user(&user, |tree| answer(tree, ask, around, now)),
    };
    tree.full = false;
    if let FileAnswer::Tool { notes, .. } = &mut answer {
        notes.extend(crate::system_files::note_of_tool(tree, ask));
    }
    (answer, doubt.map(|path| unknown_owner(&path)))
}

/// The note on a change that only the real image's owner of a path could refuse.
#[must_use]
pub fn unknown_owner(path: &str) -> Note {
    api::not_modelled_but(api::note!("note.sh.owner", path), api::note!("note.sh.owner-allowed"))
}

/// The note on an answer that a real system would have kept from the user.
#[must_use]
pub fn note_on_reading(
    tree: &FileTree,
    ask: &FileAsk,
    answer: &FileAnswer,
    user: &User,
) -> Option<Note> {
    let has_read = match answer {
        FileAnswer::Tool { status, .. } => {
            *status == 0 && ask.tool().is_some_and(|tool| READING_TOOLS.contains(&tool))
        }
        FileAnswer::Bytes(_) | FileAnswer::Entry(_) | FileAnswer::Stat(_) => true,
        FileAnswer::Done | FileAnswer::Lent(_) | FileAnswer::Paths(_) | FileAnswer::Failed(_) => {
            false
        }
    };
    if user.is_root() || !has_read {
        return None;
    }
    let path = ask.paths().into_iter().find(|path| tree.is_unreadable(user, path))?;
    let really = api::note!("note.sh.unreadable", user = &user.name, path);
    Some(api::not_modelled_but(api::note!("note.sh.reading"), really))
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
        FileAsk::Replace { path, bytes } => tree
            .replace(path, bytes.clone(), now)
            .map_or_else(FileAnswer::Failed, |()| FileAnswer::Done),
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
        let (mode, is_new) = (entry.mode, !tree.exists(&to));
        match &entry.node {
            Node::Dir(_) => tree.mkdir_all(&to, now)?,
            Node::File(content) => {
                tree.mkdir_all(&absolute(&to, ".."), now)?;
                tree.write(&to, content.to_vec(), now)?;
            }
        }
        if is_new {
            tree.set_mode(&to, mode, now)?;
        }
    }
    Ok(())
}

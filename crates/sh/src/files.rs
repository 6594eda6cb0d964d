//! A tree of files: of a machine or of a container.
//!
//! Directories and contents are shared behind `Rc`: a copy of a tree costs one pointer until one
//! of the two changes, so a container starts from its image's tree for free.
//!
//! Paths are absolute or taken from `/`; `.` and `..` are resolved by text, as a shell's `cd`
//! does it. Errors carry the operating system's words ([`Errno`]).
//!
//! **Left out:** links, owners other than a number, permissions as a barrier (everything runs as
//! root), devices.

mod errno;
mod pattern;

pub use errno::Errno;
pub use pattern::matches;

use crate::content::Content;
use crate::place::Mount;
use api::Timestamp;
use serde::{Deserialize, Serialize};
use share::Rc;
use std::collections::BTreeMap;

/// A file or a directory.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Node {
    /// Contents.
    File(Rc<Content>),
    /// Entries by name.
    Dir(Rc<BTreeMap<String, Entry>>),
}

/// A file or directory with its attributes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The thing itself.
    pub node: Node,
    /// Permission bits (`0o644`).
    pub mode: u32,
    /// Owner and group.
    pub owner: (u32, u32),
    /// When it last changed.
    pub modified: Timestamp,
}

/// The answer of `stat`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stat {
    /// A directory.
    pub dir: bool,
    /// Bytes; 4096 for a directory.
    pub size: u64,
    /// Permission bits.
    pub mode: u32,
    /// Owner and group.
    pub owner: (u32, u32),
    /// When it last changed.
    pub modified: Timestamp,
    /// Names in it, for a directory.
    pub entries: u64,
}

/// A tree of files.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileTree {
    root: Entry,
    read_only: bool,
    /// No block is free, while a program is served: a write that needs one is refused with
    /// [`Errno::NoSpace`]. Removing still works.
    #[serde(skip)]
    pub(crate) full: bool,
    /// What is mounted in it, while a program is served.
    #[serde(skip)]
    pub mounts: Vec<Mount>,
}

impl Default for FileTree {
    fn default() -> Self {
        Self::new()
    }
}

impl Entry {
    /// An empty directory.
    #[must_use]
    pub fn dir(at: Timestamp) -> Self {
        let node = Node::Dir(Rc::default());
        Self { node, mode: 0o755, owner: (0, 0), modified: at }
    }

    /// A file.
    #[must_use]
    pub fn file(bytes: Vec<u8>, at: Timestamp) -> Self {
        Self { node: Node::File(Rc::new(bytes.into())), mode: 0o644, owner: (0, 0), modified: at }
    }

    pub(crate) fn stat(&self) -> Stat {
        let (dir, size, entries) = match &self.node {
            Node::File(bytes) => (false, bytes.len() as u64, 0),
            Node::Dir(entries) => (true, 4096, entries.len() as u64),
        };
        Stat { dir, size, mode: self.mode, owner: self.owner, modified: self.modified, entries }
    }
}

/// The parts of a path from `/`, with `.` and `..` resolved.
#[must_use]
pub fn parts(path: &str) -> Vec<&str> {
    let mut out = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => {
                out.pop();
            }
            name => out.push(name),
        }
    }
    out
}

/// An absolute path without `.`, `..` and doubled slashes; relative ones start at `cwd`.
#[must_use]
pub fn absolute(cwd: &str, path: &str) -> String {
    let whole = if path.starts_with('/') { path.to_owned() } else { format!("{cwd}/{path}") };
    format!("/{}", parts(&whole).join("/"))
}

/// Bytes of a path with its end, and of a name in it (Linux, `PATH_MAX` and `NAME_MAX`). They also
/// bound how deep a tree is.
const LONGEST: (usize, usize) = (4096, 255);

/// The parts of a path that is not too long.
fn sound(path: &str) -> Result<Vec<&str>, Errno> {
    let parts = parts(path);
    let long = path.len() >= LONGEST.0 || parts.iter().any(|part| part.len() > LONGEST.1);
    if long { Err(Errno::NameTooLong) } else { Ok(parts) }
}

/// A file that grows beyond this finds the disk full.
const MOST_BYTES: usize = 32 << 20;

impl FileTree {
    /// Nothing but `/`.
    #[must_use]
    pub fn new() -> Self {
        Self { root: Entry::dir(Timestamp(0)), read_only: false, full: false, mounts: Vec::new() }
    }

    /// Whether writes are refused with [`Errno::ReadOnly`].
    #[must_use]
    pub const fn is_read_only(&self) -> bool {
        self.read_only
    }

    /// Refuses writes from now on, or takes them again.
    pub const fn set_read_only(&mut self, on: bool) {
        self.read_only = on;
    }

    /// Whether writes to that place are refused.
    fn is_locked(&self, path: &str) -> bool {
        let below = |mount: &Mount| {
            let rest = absolute("/", path);
            mount.writable
                && rest.strip_prefix(&mount.place).is_some_and(|rest| rest.starts_with('/'))
        };
        self.read_only && !self.mounts.iter().any(below)
    }

    fn find(&self, path: &str) -> Result<&Entry, Errno> {
        let mut at = &self.root;
        for part in sound(path)? {
            at = match &at.node {
                Node::Dir(entries) => entries.get(part).ok_or(Errno::NoEnt)?,
                Node::File(_) => return Err(Errno::NotDir),
            };
        }
        if path.len() > 1 && path.ends_with('/') && matches!(at.node, Node::File(_)) {
            return Err(Errno::NotDir);
        }
        Ok(at)
    }

    /// The directory that holds the last part of `path`, made its own before it is changed.
    fn parent_mut<'p>(
        &mut self,
        path: &'p str,
        at: Timestamp,
    ) -> Result<(&mut BTreeMap<String, Entry>, &'p str), Errno> {
        if self.is_locked(path) {
            return Err(Errno::ReadOnly);
        }
        let mut names = sound(path)?;
        let last = names.pop().ok_or(Errno::Exist)?;
        let mut entry = &mut self.root;
        for name in names {
            entry = match &mut entry.node {
                Node::Dir(entries) => Rc::make_mut(entries).get_mut(name).ok_or(Errno::NoEnt)?,
                Node::File(_) => return Err(Errno::NotDir),
            };
        }
        entry.modified = at;
        match &mut entry.node {
            Node::Dir(entries) => Ok((Rc::make_mut(entries), last)),
            Node::File(_) => Err(Errno::NotDir),
        }
    }

    /// Contents of a file, in a piece of their own.
    pub fn read(&self, path: &str) -> Result<Vec<u8>, Errno> {
        self.content(path).map(Content::to_vec)
    }

    /// Contents of a file.
    pub fn content(&self, path: &str) -> Result<&Content, Errno> {
        match &self.find(path)?.node {
            Node::File(content) => Ok(content),
            Node::Dir(_) => Err(Errno::IsDir),
        }
    }

    /// New contents of a file, which is made if its directory exists.
    pub fn write(&mut self, path: &str, bytes: Vec<u8>, at: Timestamp) -> Result<(), Errno> {
        if path.ends_with('/') {
            return Err(self.find(path).map_or(Errno::NoEnt, |_| Errno::IsDir));
        }
        if parts(path).is_empty() {
            return Err(Errno::IsDir);
        }
        let full = self.full;
        let (entries, name) = self.parent_mut(path, at)?;
        if full && !bytes.is_empty() {
            return Err(Errno::NoSpace);
        }
        match entries.get_mut(name) {
            Some(entry) => match &mut entry.node {
                Node::File(old) => {
                    *old = Rc::new(bytes.into());
                    entry.modified = at;
                }
                Node::Dir(_) => return Err(Errno::IsDir),
            },
            None => {
                entries.insert(name.to_owned(), Entry::file(bytes, at));
            }
        }
        Ok(())
    }

    /// Adds to the end of a file, which is made if need be.
    pub fn append(&mut self, path: &str, bytes: &[u8], at: Timestamp) -> Result<(), Errno> {
        let full = self.full;
        let known = self.content(path).map(Content::len);
        match known {
            Ok(size) if (full && !bytes.is_empty()) || size + bytes.len() > MOST_BYTES => {
                Err(Errno::NoSpace)
            }
            Ok(_) => {
                let (entries, name) = self.parent_mut(path, at)?;
                // `>> file` alone opens it again and again: nothing is added, nothing is copied
                if let Some(entry) = entries.get_mut(name)
                    && let Node::File(content) = &mut entry.node
                    && !bytes.is_empty()
                {
                    Rc::make_mut(content).extend(bytes);
                    entry.modified = at;
                }
                Ok(())
            }
            Err(Errno::NoEnt) => self.write(path, bytes.to_vec(), at),
            Err(other) => Err(other),
        }
    }

    /// A new directory; its parent exists.
    pub fn mkdir(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        let full = self.full;
        let (entries, name) = self.parent_mut(path, at)?;
        if entries.contains_key(name) {
            return Err(Errno::Exist);
        }
        if full {
            return Err(Errno::NoSpace);
        }
        entries.insert(name.to_owned(), Entry::dir(at));
        Ok(())
    }

    /// A directory with all its parents; not an error if it exists.
    pub fn mkdir_all(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        if self.is_dir(path) {
            return Ok(());
        }
        let (read_only, full) = (self.is_locked(path), self.full);
        let mut entry = &mut self.root;
        for part in sound(path)? {
            let Node::Dir(entries) = &mut entry.node else { return Err(Errno::NotDir) };
            if !entries.contains_key(part) {
                if read_only {
                    return Err(Errno::ReadOnly);
                }
                if full {
                    return Err(Errno::NoSpace);
                }
                entry.modified = at;
            }
            let new = || Entry::dir(at);
            entry = Rc::make_mut(entries).entry(part.to_owned()).or_insert_with(new);
        }
        if matches!(entry.node, Node::Dir(_)) { Ok(()) } else { Err(Errno::NotDir) }
    }

    /// Removes a file.
    pub fn remove_file(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        if matches!(self.find(path)?.node, Node::Dir(_)) {
            return Err(Errno::IsDir);
        }
        let (entries, name) = self.parent_mut(path, at)?;
        entries.remove(name).map(|_| ()).ok_or(Errno::NoEnt)
    }

    /// Removes an empty directory.
    pub fn remove_dir(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        match &self.find(path)?.node {
            Node::Dir(entries) if !entries.is_empty() => return Err(Errno::NotEmpty),
            Node::Dir(_) => {}
            Node::File(_) => return Err(Errno::NotDir),
        }
        let (entries, name) = self.parent_mut(path, at).map_err(root_is_busy)?;
        entries.remove(name).map(|_| ()).ok_or(Errno::NoEnt)
    }

    /// Removes a file or a whole directory.
    pub fn remove_all(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        self.find(path)?;
        let (entries, name) = self.parent_mut(path, at).map_err(root_is_busy)?;
        entries.remove(name).map(|_| ()).ok_or(Errno::NoEnt)
    }

    /// Names of a directory in order.
    pub fn list(&self, path: &str) -> Result<Vec<String>, Errno> {
        match &self.find(path)?.node {
            Node::Dir(entries) => Ok(entries.keys().cloned().collect()),
            Node::File(_) => Err(Errno::NotDir),
        }
    }

    /// Attributes.
    pub fn stat(&self, path: &str) -> Result<Stat, Errno> {
        self.find(path).map(Entry::stat)
    }

    /// Whether something of that name is there.
    #[must_use]
    pub fn exists(&self, path: &str) -> bool {
        self.find(path).is_ok()
    }

    /// Whether it is a directory.
    #[must_use]
    pub fn is_dir(&self, path: &str) -> bool {
        self.find(path).is_ok_and(|entry| matches!(entry.node, Node::Dir(_)))
    }

    /// Sets the permission bits.
    pub fn set_mode(&mut self, path: &str, mode: u32, at: Timestamp) -> Result<(), Errno> {
        let mut entry = self.find(path)?.clone();
        entry.mode = mode;
        self.put(path, entry, at)
    }

    /// Gives it to another user and group.
    pub fn set_owner(&mut self, path: &str, owner: (u32, u32), at: Timestamp) -> Result<(), Errno> {
        let mut entry = self.find(path)?.clone();
        entry.owner = owner;
        self.put(path, entry, at)
    }

    /// Marks it changed now; an empty file is made if need be (`touch`).
    pub fn touch(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        match self.find(path) {
            Ok(entry) => {
                let mut entry = entry.clone();
                entry.modified = at;
                if parts(path).is_empty() { Ok(()) } else { self.put(path, entry, at) }
            }
            Err(Errno::NoEnt) => self.write(path, Vec::new(), at),
            Err(other) => Err(other),
        }
    }

    /// The file or directory there, whole.
    pub fn get(&self, path: &str) -> Result<Entry, Errno> {
        self.find(path).cloned()
    }

    /// Puts a whole file or directory there; the parent exists.
    pub fn put(&mut self, path: &str, entry: Entry, at: Timestamp) -> Result<(), Errno> {
        if parts(path).is_empty() {
            self.root = entry;
            return Ok(());
        }
        let full = self.full;
        let (entries, name) = self.parent_mut(path, at)?;
        if full && !entries.contains_key(name) {
            return Err(Errno::NoSpace);
        }
        entries.insert(name.to_owned(), entry);
        Ok(())
    }

    /// Moves; an existing file at the target goes, a directory must be empty.
    pub fn rename(&mut self, from: &str, to: &str, at: Timestamp) -> Result<(), Errno> {
        let entry = self.get(from)?;
        let (source, target) = (absolute("/", from), absolute("/", to));
        if source == target {
            return Ok(());
        }
        if target.starts_with(&format!("{source}/")) {
            return Err(Errno::Inval);
        }
        if let Ok(old) = self.find(to) {
            match (&old.node, &entry.node) {
                (Node::Dir(entries), Node::Dir(_)) if !entries.is_empty() => {
                    return Err(Errno::NotEmpty);
                }
                (Node::Dir(_), Node::File(_)) => return Err(Errno::IsDir),
                (Node::File(_), Node::Dir(_)) => return Err(Errno::NotDir),
                (Node::Dir(_), Node::Dir(_)) | (Node::File(_), Node::File(_)) => {}
            }
        }
        let full = std::mem::take(&mut self.full); // what moves needs no new block
        let done = self.put(to, entry, at).and_then(|()| self.remove_all(from, at));
        self.full = full;
        done
    }

    /// Every file and directory below `path`, parents first, with its path from `path` on.
    #[must_use]
    pub fn walk(&self, path: &str) -> Vec<(String, Stat)> {
        let mut out = Vec::new();
        let mut open = vec![String::new()];
        while let Some(below) = open.pop() {
            let here = format!("{path}{below}");
            if let Ok(stat) = self.stat(&here) {
                out.push((below.clone(), stat));
            }
            for name in self.list(&here).unwrap_or_default().into_iter().rev() {
                open.push(format!("{below}/{name}"));
            }
        }
        out
    }
}

/// `/` itself has no entry that could be removed.
fn root_is_busy(error: Errno) -> Errno {
    if error == Errno::Exist { Errno::Busy } else { error }
}

#[cfg(test)]
mod tests {
    use super::*;

    const T: Timestamp = Timestamp(5);

    #[test]
    fn files_are_shared_until_one_side_writes() {
        let mut one = FileTree::new();
        one.mkdir_all("/etc/conf.d", T).unwrap();
        one.write("/etc/hosts", b"a".to_vec(), T).unwrap();
        let mut two = one.clone();
        two.append("/etc/hosts", b"b", T).unwrap();
        assert_eq!(one.read("/etc/hosts").unwrap().as_slice(), b"a");
        assert_eq!(two.read("/etc/../etc/./hosts").unwrap().as_slice(), b"ab");
        assert_eq!(one.list("/etc").unwrap(), ["conf.d", "hosts"]);
    }

    #[test]
    fn errors_have_the_systems_words() {
        let mut tree = FileTree::new();
        tree.write("/f", Vec::new(), T).unwrap();
        tree.mkdir("/d", T).unwrap();
        tree.write("/d/x", Vec::new(), T).unwrap();
        assert_eq!(tree.read("/nope"), Err(Errno::NoEnt));
        assert_eq!(tree.read("/d"), Err(Errno::IsDir));
        assert_eq!(tree.read("/f/x"), Err(Errno::NotDir));
        assert_eq!(tree.write("/nope/x", Vec::new(), T), Err(Errno::NoEnt));
        assert_eq!(tree.mkdir("/d", T), Err(Errno::Exist));
        assert_eq!(tree.remove_dir("/d", T), Err(Errno::NotEmpty));
        assert_eq!(tree.remove_file("/d", T), Err(Errno::IsDir));
        assert_eq!(tree.rename("/d", "/d/e", T), Err(Errno::Inval));
        tree.set_read_only(true);
        assert_eq!(tree.touch("/x", T), Err(Errno::ReadOnly));
        assert_eq!(Errno::NoEnt.to_string(), "No such file or directory");
    }

    #[test]
    fn names_end_where_the_system_ends_them() {
        let mut tree = FileTree::new();
        let (name, deep) = ("n".repeat(256), "/d".repeat(2048));
        assert_eq!(tree.mkdir(&format!("/{name}"), T), Err(Errno::NameTooLong));
        assert_eq!(tree.mkdir_all(&deep, T), Err(Errno::NameTooLong));
        assert_eq!(tree.mkdir_all(&deep[2..], T), Ok(()));
        assert!(tree.is_dir(&deep[2..]) && tree.read(&deep) == Err(Errno::NameTooLong));
    }

    #[test]
    fn moving_replaces_a_file() {
        let mut tree = FileTree::new();
        tree.write("/a", b"1".to_vec(), T).unwrap();
        tree.write("/b", b"2".to_vec(), T).unwrap();
        tree.rename("/a", "/b", T).unwrap();
        assert!(!tree.exists("/a"));
        assert_eq!(tree.read("/b").unwrap().as_slice(), b"1");
    }
}

//! A tree of files: of a machine or of a container.
//!
//! Directories and contents are shared behind `Rc`: a copy of a tree costs one pointer until one
//! of the two changes, so a container starts from its image's tree for free.
//!
//! Paths are absolute or taken from `/`; `.` and `..` are resolved by text, as a shell's `cd`
//! does it. Errors carry the operating system's words ([`Errno`]).
//!
//! A tree holds at most [`MAX`]. A change that needs more is refused with [`Errno::NoSpace`].
//!
//! **Left out:** links and devices. `access` says which permissions bind a user.

mod access;
mod ask;
mod content;
mod errno;
mod mount;
mod pattern;
mod room;

pub use ask::{Caller, FileAnswer, FileAsk, LENT};
pub use content::Content;
pub use errno::Errno;
pub use mount::{Medium, Mount};
pub use pattern::matches;
pub use room::{Dir, MAX, Weight};

use api::{Complaint, Timestamp};
use serde::{Deserialize, Serialize};
use support::Rc;

/// A file or a directory.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Node {
    /// Contents.
    File(Rc<Content>),
    /// Entries by name.
    Dir(Rc<Dir>),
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
    /// The lab does not know the real image's owner and mode, so they refuse nothing.
    pub is_assumed: bool,
}

/// The answer of `stat`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
    pub full: bool,
    /// What it cannot use of [`MAX`] for a while, because it shares a disk.
    #[serde(skip)]
    reserved: Weight,
    /// What is mounted in it, while a program is served.
    #[serde(skip)]
    pub mounts: Vec<Mount>,
    /// Who changes it, while a program is served.
    #[serde(skip)]
    actor: access::Actor,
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
        Self { node, mode: 0o755, owner: (0, 0), modified: at, is_assumed: false }
    }

    /// A file.
    #[must_use]
    pub fn file(bytes: Vec<u8>, at: Timestamp) -> Self {
        Self { node: Node::File(Rc::new(bytes.into())), mode: 0o644, ..Self::dir(at) }
    }

    fn below(&self, names: &[&str]) -> Result<&Self, Errno> {
        names.iter().try_fold(self, |at, name| match &at.node {
            Node::Dir(entries) => entries.get(*name).ok_or(Errno::NoEnt),
            Node::File(_) => Err(Errno::NotDir),
        })
    }

    /// Its attributes, as `stat` gives them.
    #[must_use]
    pub fn stat(&self) -> Stat {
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

/// Whether an absolute path is that of a folder, or lies below it.
#[must_use]
pub fn is_within(path: &str, folder: &str) -> bool {
    path.strip_prefix(folder.trim_end_matches('/'))
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Bytes of a path with its end, and of a name in it (Linux, `PATH_MAX` and `NAME_MAX`).
const LONGEST: (usize, usize) = (4096, 255);

/// The parts of a path that is not too long.
fn sound(path: &str) -> Result<Vec<&str>, Errno> {
    let parts = parts(path);
    let long = path.len() >= LONGEST.0 || parts.iter().any(|part| part.len() > LONGEST.1);
    if long { Err(Errno::NameTooLong) } else { Ok(parts) }
}

/// A file that grows beyond this finds the disk full.
const MAX_BYTES: usize = 32 << 20;

/// Mounts can show the same files many times. A walk ends after this many trees of full size.
const MAX_WALKED: u64 = 4;

impl FileTree {
    /// Nothing but `/`.
    #[must_use]
    pub fn new() -> Self {
        let (root, reserved) = (Entry::dir(Timestamp(0)), Weight::default());
        Self {
            root,
            read_only: false,
            full: false,
            reserved,
            mounts: Vec::new(),
            actor: access::Actor::Root,
        }
    }

    /// What it holds.
    #[must_use]
    pub fn weight(&self) -> Weight {
        self.root.weight()
    }

    /// Lets it change, and grow by no more than what another tree has room for as well.
    pub fn on_disk_of<R>(&mut self, disk: Option<&Self>, change: impl FnOnce(&mut Self) -> R) -> R {
        self.reserved = disk.map_or(Weight::default(), |disk| disk.weight().minus(self.weight()));
        let result = change(self);
        self.reserved = Weight::default();
        result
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
        self.read_only && self.is_read_only_at(path)
    }

    /// Whether a place lies in a read-only mount, or in none while the tree is read-only.
    #[must_use]
    pub fn is_read_only_at(&self, path: &str) -> bool {
        self.mount_of(&absolute("/", path)).map_or(self.read_only, |mount| !mount.writable)
    }

    fn find(&self, path: &str) -> Result<&Entry, Errno> {
        let at = self.root.below(&sound(path)?)?;
        if path.len() > 1 && path.ends_with('/') && matches!(at.node, Node::File(_)) {
            return Err(Errno::NotDir);
        }
        Ok(at)
    }

    /// The parts of a path that may be changed, and what is there now. Its directory exists.
    fn place<'p>(&self, path: &'p str) -> Result<(Vec<&'p str>, Option<&Entry>), Errno> {
        if self.is_locked(path) {
            return Err(Errno::ReadOnly);
        }
        let names = sound(path)?;
        let (last, above) = names.split_last().ok_or(Errno::Exist)?;
        let Node::Dir(entries) = &self.root.below(above)?.node else { return Err(Errno::NotDir) };
        let there = entries.get(*last);
        Ok((names, there))
    }

    /// The one place where the limits hold: whether `new` may come if `old` goes.
    fn afford(&self, old: Weight, new: Weight) -> Result<(), Errno> {
        let after = Weight { depth: 0, ..self.weight() }.minus(old).plus(new);
        let has_room = !self.full && after.fits(MAX.minus(self.reserved));
        if has_room || new.fits(old) { Ok(()) } else { Err(Errno::NoSpace) }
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
        self.overwrite(path, Entry::file(bytes, at), at)
    }

    /// Gives a file new contents under a new owner, as renaming a copy over it does (`sed -i`).
    pub fn replace(&mut self, path: &str, bytes: Vec<u8>, at: Timestamp) -> Result<(), Errno> {
        match self.find(path).map(|old| old.mode) {
            Ok(mode) if self.user().is_some() => {
                self.put(path, Entry { mode, ..Entry::file(bytes, at) }, at)
            }
            Ok(_) | Err(_) => self.write(path, bytes, at),
        }
    }

    /// Like [`Self::write`], with the contents of `new`. A file that is made also gets its mode.
    pub fn overwrite(&mut self, path: &str, new: Entry, at: Timestamp) -> Result<(), Errno> {
        if path.ends_with('/') {
            return Err(self.find(path).map_or(Errno::NoEnt, |_| Errno::IsDir));
        }
        if parts(path).is_empty() {
            return Err(Errno::IsDir);
        }
        let (names, old) = self.place(path)?;
        let size = new.weight().bytes;
        let too_much = size > MAX_BYTES as u64 || self.full && size > 0;
        let new = match old {
            Some(Entry { node: Node::Dir(_), .. }) => return Err(Errno::IsDir),
            _ if too_much => return Err(Errno::NoSpace),
            Some(old) => Entry { node: new.node, modified: at, ..old.clone() },
            None => self.authored(new),
        };
        self.permit_write(&names)?;
        // an empty file needs no block
        self.without_blocks(|tree| tree.put_at(&names, new, at))
    }

    /// Does something for which a full disk has room.
    fn without_blocks<R>(&mut self, change: impl FnOnce(&mut Self) -> R) -> R {
        let full = std::mem::take(&mut self.full);
        let result = change(self);
        self.full = full;
        result
    }

    /// Adds to the end of a file, which is made if need be.
    pub fn append(&mut self, path: &str, bytes: &[u8], at: Timestamp) -> Result<(), Errno> {
        let size = match self.content(path) {
            Err(Errno::NoEnt) => return self.write(path, bytes.to_vec(), at),
            known => known?.len(),
        };
        let (names, _) = self.place(path)?;
        self.permit_write(&names)?;
        if size + bytes.len() > MAX_BYTES {
            return Err(Errno::NoSpace);
        }
        self.afford(Weight::default(), Weight { bytes: bytes.len() as u64, ..Weight::default() })?;
        self.root.exchange(&names, at, &mut |mut entry| {
            // `>> file` alone opens it again and again: nothing is added, nothing is copied
            if let Some(Entry { node: Node::File(content), modified, .. }) = &mut entry
                && !bytes.is_empty()
            {
                Rc::make_mut(content).extend(bytes);
                *modified = at;
            }
            entry
        });
        Ok(())
    }

    /// A new directory; its parent exists.
    pub fn mkdir(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        match self.place(path)? {
            (_, Some(_)) => Err(Errno::Exist),
            (names, None) => self.create(&names, Entry::dir(at), at),
        }
    }

    /// A directory with all its parents; not an error if it exists.
    pub fn mkdir_all(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        if self.is_dir(path) {
            return Ok(());
        }
        let names = sound(path)?;
        for way in (1..=names.len()).filter_map(|end| names.get(..end)) {
            match self.root.below(way) {
                Ok(Entry { node: Node::Dir(_), .. }) => {}
                Ok(_) => return Err(Errno::NotDir),
                Err(_) if self.is_locked(path) => return Err(Errno::ReadOnly),
                Err(_) => self.create(way, Entry::dir(at), at)?,
            }
        }
        Ok(())
    }

    /// Removes a file.
    pub fn remove_file(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        if matches!(self.find(path)?.node, Node::Dir(_)) {
            return Err(Errno::IsDir);
        }
        self.remove_all(path, at)
    }

    /// Removes an empty directory.
    pub fn remove_dir(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        match &self.find(path)?.node {
            Node::Dir(entries) if !entries.is_empty() => return Err(Errno::NotEmpty),
            Node::Dir(_) => {}
            Node::File(_) => return Err(Errno::NotDir),
        }
        self.remove_all(path, at)
    }

    /// Removes a file or a whole directory.
    pub fn remove_all(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        self.find(path)?;
        let (names, _) = self.place(path).map_err(root_is_busy)?;
        self.permit_removal(&names)?;
        self.root.exchange(&names, at, &mut |_| None);
        Ok(())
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
        self.permit_attributes(&parts(path))?;
        self.store(path, entry, at)
    }

    /// Gives it to another user and group.
    pub fn set_owner(&mut self, path: &str, owner: (u32, u32), at: Timestamp) -> Result<(), Errno> {
        let mut entry = self.find(path)?.clone();
        (entry.owner, entry.is_assumed) = (owner, false);
        self.permit_owner(&parts(path), owner)?;
        self.store(path, entry, at)
    }

    /// Marks it changed now; an empty file is made if need be (`touch`).
    pub fn touch(&mut self, path: &str, at: Timestamp) -> Result<(), Errno> {
        match self.find(path) {
            Ok(entry) => {
                let mut entry = entry.clone();
                entry.modified = at;
                let names = parts(path);
                self.permit_attributes(&names).or_else(|_| self.permit_write(&names))?;
                if names.is_empty() { Ok(()) } else { self.store(path, entry, at) }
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
        if let Ok((names, old)) = self.place(path) {
            match old.is_some_and(|old| old.stat().dir && entry.stat().dir) {
                true => self.permit_emptying(&names).and_then(|()| self.permit_attributes(&names)),
                false => self.permit_removal(&names),
            }?;
        }
        self.store(path, self.authored(entry), at)
    }

    fn create(&mut self, names: &[&str], entry: Entry, at: Timestamp) -> Result<(), Errno> {
        self.permit_relink(names)?;
        self.put_at(names, self.authored(entry), at)
    }

    /// Like [`Self::put`], whoever asks.
    fn store(&mut self, path: &str, entry: Entry, at: Timestamp) -> Result<(), Errno> {
        if parts(path).is_empty() {
            self.afford(self.weight(), entry.weight())?;
            self.root = entry;
            return Ok(());
        }
        self.put_at(&self.place(path)?.0, entry, at)
    }

    fn put_at(&mut self, names: &[&str], entry: Entry, at: Timestamp) -> Result<(), Errno> {
        let old = self.root.below(names).map_or(Weight::default(), |old| old.weight().at(names));
        self.afford(old, entry.weight().at(names))?;
        self.root.exchange(names, at, &mut |_| Some(entry.clone()));
        Ok(())
    }

    /// Puts an entry there, with the directories above it, whether there is room or not: for what
    /// counts in another tree, and for the few files of the system itself.
    pub fn show(&mut self, path: &str, entry: &Entry, at: Timestamp) -> Result<(), Errno> {
        let names = sound(path)?;
        if names.len() as u64 > MAX.depth {
            return Err(Errno::NoSpace);
        }
        for way in (1..names.len()).filter_map(|end| names.get(..end)) {
            match self.root.below(way) {
                Ok(Entry { node: Node::Dir(_), .. }) => {}
                Ok(_) => return Err(Errno::NotDir),
                Err(_) => self.root.exchange(way, at, &mut |_| Some(Entry::dir(at))),
            }
        }
        if names.is_empty() {
            self.root = entry.clone();
        }
        self.root.exchange(&names, at, &mut |_| Some(entry.clone()));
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
        let (names, _) = self.place(to)?;
        let (old_names, _) = self.place(from).map_err(root_is_busy)?;
        self.permit_relink(&old_names).and_then(|()| self.permit_relink(&names))?;
        if self.mount_of(&source) != self.mount_of(&target) {
            // between two file systems it is copied before it is removed
            self.put_at(&names, entry, at)?;
        } else {
            let (old, new) = (entry.weight().at(&parts(from)), entry.weight().at(&names));
            self.without_blocks(|tree| tree.afford(old, new))?;
            self.root.exchange(&names, at, &mut |_| Some(entry.clone()));
        }
        self.root.exchange(&old_names, at, &mut |_| None);
        Ok(())
    }

    /// Whether [`Self::walk`] comes to the end of what is there. The error is the lab's word.
    pub fn can_walk(&self, path: &str) -> Result<(), Complaint> {
        let room = (0..MAX_WALKED).fold(Weight::default(), |room, _| room.plus(MAX));
        match self.find(path).map(|entry| Weight { depth: 0, ..entry.weight() }) {
            Ok(weight) if !weight.fits(room) => {
                let (files, mib) = (room.files, room.bytes >> 20);
                api::lacking(api::note!("note.sh.mounts", path, files, mib))
            }
            Ok(_) | Err(_) => Ok(()),
        }
    }

    /// Every file and directory below `path`, parents first, with its path from `path` on.
    #[must_use]
    pub fn walk(&self, path: &str) -> Vec<(String, Stat)> {
        let mut out = Vec::new();
        let mut open = Vec::from_iter(self.find(path).map(|entry| (String::new(), entry)));
        while let Some((below, entry)) = open.pop()
            && out.len() as u64 <= MAX_WALKED * MAX.files
        {
            if let Node::Dir(entries) = &entry.node {
                open.extend(entries.iter().rev().map(|(name, it)| (format!("{below}/{name}"), it)));
            }
            out.push((below, entry.stat()));
        }
        out
    }
}

/// `/` itself has no entry that could be removed.
fn root_is_busy(error: Errno) -> Errno {
    if error == Errno::Exist { Errno::Busy } else { error }
}

#[cfg(test)]
mod tests;

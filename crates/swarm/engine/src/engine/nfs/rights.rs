//! Which changes of a client an NFS server takes, and how they join its folder.

use os::files::{Dir, Entry, Errno, FileTree, Node};

/// The numbers of a user and a group.
pub(in crate::engine) type Owner = (u32, u32);
pub(super) const ROOT: Owner = (0, 0);
pub(super) const NOBODY: Owner = (65_534, 65_534);

/// What an export allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rights {
    pub(super) is_writable: bool,
    pub(super) squashes_root: bool,
    pub(super) squashes_all: bool,
    /// Whom the server takes a squashed user for.
    pub(super) anonymous: Owner,
    /// The server's disk is full.
    pub(super) is_full: bool,
}

impl Default for Rights {
    fn default() -> Self {
        Self {
            is_writable: false,
            squashes_root: true,
            squashes_all: false,
            anonymous: NOBODY,
            is_full: false,
        }
    }
}

impl Rights {
    /// Whom the server takes a client's user for.
    pub(super) const fn acts_as(&self, (user, group): Owner) -> Owner {
        if self.squashes_all || self.squashes_root && user == 0 {
            self.anonymous
        } else {
            (user, group)
        }
    }

    /// The folder after a user's change, with the owners that the server gives to new files.
    pub(super) fn admit(&self, user: Owner, old: &Entry, new: &Entry) -> Result<Entry, Errno> {
        if !self.is_writable {
            return Err(Errno::ReadOnly);
        }
        if self.is_full && new.weight().bytes > old.weight().bytes {
            return Err(Errno::NoSpace);
        }
        match self.acts_as(user) {
            (0, _) => Ok(new.clone()),
            writer => changed_by(writer, Some(old), new),
        }
    }
}

fn children(entry: &Entry) -> Option<&Dir> {
    match &entry.node {
        Node::Dir(children) => Some(children),
        Node::File(_) => None,
    }
}

/// A folder with other entries under some names; `None` removes one.
fn with_children(folder: Entry, changes: Vec<(&String, Option<Entry>)>) -> Result<Entry, Errno> {
    let mut tree = FileTree::new();
    tree.show("/", &folder, folder.modified)?;
    for (name, child) in changes {
        match child {
            Some(child) => tree.put(name, child, folder.modified)?,
            None => tree.remove_all(name, folder.modified).unwrap_or(()),
        }
    }
    tree.get("/")
}

fn check_change((user, group): Owner, old: &Entry, new: &Entry) -> Result<(), Errno> {
    let (owner, owners) = old.owner;
    // A file that is copied over another one comes with the owner of its source.
    let is_untouched = old.node == new.node && old.modified == new.modified;
    let only_attributes = is_untouched || old.stat().dir;
    if only_attributes && (old.owner != new.owner || old.mode != new.mode && owner != user) {
        return Err(Errno::NotPermitted);
    }
    let writes = match children(old).zip(children(new)) {
        Some((before, after)) => !before.keys().eq(after.keys()),
        None => old.node != new.node || old.modified != new.modified,
    };
    let right = match (owner == user, owners == group) {
        (true, _) => 0o200,
        (false, true) => 0o020,
        (false, false) => 0o002,
    };
    if writes && old.mode & right == 0 { Err(Errno::Access) } else { Ok(()) }
}

/// Like [`Rights::admit`], for a writer who is not root.
fn changed_by(writer: Owner, old: Option<&Entry>, new: &Entry) -> Result<Entry, Errno> {
    old.map_or(Ok(()), |old| check_change(writer, old, new))?;
    let owned = Entry { owner: old.map_or(writer, |old| old.owner), ..new.clone() };
    let Some(after) = children(new) else { return Ok(owned) };
    let mut changes = Vec::new();
    for (name, child) in after.iter() {
        let before = old.and_then(|old| children(old)?.get(name));
        if before != Some(child) {
            changes.push((name, Some(changed_by(writer, before, child)?)));
        }
    }
    with_children(owned, changes)
}

/// The server's entry with what a client has changed since it got `base`. Where both have changed
/// one file, the client's is the later write.
pub(super) fn merged(base: &Entry, client: &Entry, server: &Entry) -> Result<Entry, Errno> {
    let (Some(before), Some(after), Some(served), false) =
        (children(base), children(client), children(server), server == base)
    else {
        return Ok(client.clone());
    };
    let removed = before.keys().filter(|name| !after.contains_key(*name));
    let mut changes = Vec::from_iter(removed.map(|name| (name, None)));
    for (name, child) in after.iter().filter(|(name, child)| before.get(*name) != Some(child)) {
        let joined = match before.get(name).zip(served.get(name)) {
            Some((base, server)) => merged(base, child, server)?,
            None => child.clone(),
        };
        changes.push((name, Some(joined)));
    }
    with_children(server.clone(), changes)
}

//! Who changes a tree, and whether owners and modes allow it.
//!
//! **Left out:** read permissions, for which [`FileTree::is_unreadable`] lets a caller give a note;
//! `umask`, setuid and setgid; capabilities. An NFS server judges its own folders.

use super::{Entry, Errno, FileTree, Node, parts};
use crate::users::User;

const STICKY: u32 = 0o1000;

/// The author of a tree's changes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Actor {
    #[default]
    Root,
    /// `doubt` is the first path where only assumed attributes stood in the user's way.
    User { user: Box<User>, doubt: Option<String> },
    /// The lab's model of a program that runs under these numbers. It checks its own rights, and
    /// the real program may give its files other owners.
    Model((u32, u32)),
}

/// What a change needs of an entry.
#[derive(Clone, Copy)]
enum Need {
    Enter,
    Write,
    Own,
}

impl FileTree {
    /// Makes changes as a user. Also returns a path where that may have failed in the real image.
    pub fn as_user<R>(
        &mut self,
        user: &User,
        change: impl FnOnce(&mut Self) -> R,
    ) -> (R, Option<String>) {
        let actor = match user.is_root() {
            true => Actor::Root,
            false => Actor::User { user: Box::new(user.clone()), doubt: None },
        };
        match self.acting_as(actor, change) {
            (result, Actor::User { doubt, .. }) => (result, doubt),
            (result, Actor::Root | Actor::Model(_)) => (result, None),
        }
    }

    /// Lets the model of a program make changes. Its new files get assumed attributes.
    pub fn as_model<R>(&mut self, owner: (u32, u32), change: impl FnOnce(&mut Self) -> R) -> R {
        self.acting_as(Actor::Model(owner), change).0
    }

    fn acting_as<R>(&mut self, actor: Actor, change: impl FnOnce(&mut Self) -> R) -> (R, Actor) {
        let outer = std::mem::replace(&mut self.actor, actor);
        let result = change(self);
        (result, std::mem::replace(&mut self.actor, outer))
    }

    /// The user who changes the tree now, unless that is root.
    #[must_use]
    pub fn user(&self) -> Option<&User> {
        if let Actor::User { user, .. } = &self.actor { Some(user) } else { None }
    }

    /// Marks every entry as assumed, but for those at the paths that `is_known` accepts.
    pub fn assume_attributes(&mut self, is_known: &dyn Fn(&str) -> bool) {
        self.root.change_each("", &|path, entry| entry.is_assumed = !is_known(path));
    }

    /// Whether a real system would keep the user from reading what is at a path.
    #[must_use]
    pub fn is_unreadable(&self, user: &User, path: &str) -> bool {
        let names = parts(path);
        let is_closed = |depth: usize| {
            let allows = if depth == names.len() { User::may_read } else { User::may_enter };
            self.root
                .below(&names[..depth])
                .is_ok_and(|it| !it.is_assumed && !allows(user, &it.stat()))
        };
        !user.is_root() && (0..=names.len()).any(is_closed)
    }

    /// A new entry as its author leaves it.
    pub(super) fn authored(&self, entry: Entry) -> Entry {
        match &self.actor {
            Actor::Root => entry,
            Actor::User { user, .. } => entry.owned_by(user.ids()),
            Actor::Model(owner) => Entry { owner: *owner, is_assumed: true, ..entry },
        }
    }

    fn require(&mut self, names: &[&str], need: Need) -> Result<(), Errno> {
        let (Some(user), Ok(entry)) = (self.user(), self.root.below(names)) else { return Ok(()) };
        let (is_allowed, error) = match need {
            Need::Enter => (user.may_enter(&entry.stat()), Errno::Access),
            Need::Write => (user.may_write(&entry.stat()), Errno::Access),
            Need::Own => (user.uid == entry.owner.0, Errno::NotPermitted),
        };
        let path = format!("/{}", names.join("/"));
        if is_allowed || self.mount_of(&path).is_some_and(|mount| mount.share.is_some()) {
            return Ok(());
        }
        if let (true, Actor::User { doubt, .. }) = (entry.is_assumed, &mut self.actor) {
            doubt.get_or_insert(path);
            return Ok(());
        }
        Err(error)
    }

    fn permit(&mut self, names: &[&str], need: Need) -> Result<(), Errno> {
        if self.user().is_none() {
            return Ok(());
        }
        (0..names.len()).try_for_each(|depth| self.require(&names[..depth], Need::Enter))?;
        self.require(names, need)
    }

    /// Whether the user may change the contents at a place, or create them.
    pub(super) fn permit_write(&mut self, names: &[&str]) -> Result<(), Errno> {
        match self.root.below(names) {
            Ok(_) => self.permit(names, Need::Write),
            Err(_) => self.permit_relink(names),
        }
    }

    /// Whether the user may change an entry's attributes.
    pub(super) fn permit_attributes(&mut self, names: &[&str]) -> Result<(), Errno> {
        self.permit(names, Need::Own)
    }

    /// Whether the user may add a name to its folder, or take it away.
    pub(super) fn permit_relink(&mut self, names: &[&str]) -> Result<(), Errno> {
        let (Some(user), Some((_, folder))) = (self.user(), names.split_last()) else {
            return Ok(());
        };
        let guards = |it: &Entry| it.mode & STICKY != 0 && it.owner.0 != user.uid;
        let is_guarded = self.root.below(folder).is_ok_and(guards);
        self.permit(folder, Need::Write)?;
        if is_guarded { self.require(names, Need::Own) } else { Ok(()) }
    }

    /// Whether the user may remove an entry with all that is in it.
    pub(super) fn permit_removal(&mut self, names: &[&str]) -> Result<(), Errno> {
        self.permit_relink(names).and_then(|()| self.permit_emptying(names))
    }

    /// Whether the user may remove all that is in a folder.
    pub(super) fn permit_emptying(&mut self, names: &[&str]) -> Result<(), Errno> {
        let Some(Node::Dir(entries)) =
            self.user().and_then(|_| Some(self.root.below(names).ok()?.node.clone()))
        else {
            return Ok(());
        };
        entries.keys().try_for_each(|name| self.permit_removal(&[names, &[name.as_str()]].concat()))
    }

    /// Only root gives a file away. Its owner may choose among the own groups.
    pub(super) fn permit_owner(
        &mut self,
        names: &[&str],
        (uid, gid): (u32, u32),
    ) -> Result<(), Errno> {
        self.permit_attributes(names)?;
        let (Some(user), Ok(entry)) = (self.user(), self.root.below(names)) else { return Ok(()) };
        let keeps_user = uid == entry.owner.0 || entry.is_assumed && uid == user.uid;
        let is_allowed = keeps_user && (gid == entry.owner.1 || user.is_in(gid));
        if is_allowed { Ok(()) } else { Err(Errno::NotPermitted) }
    }
}

impl Entry {
    /// The entry and all that is in it, with another owner.
    #[must_use]
    pub fn owned_by(mut self, owner: (u32, u32)) -> Self {
        if !self.is_wholly_owned_by(owner) {
            self.change_each("", &|_, entry| (entry.owner, entry.is_assumed) = (owner, false));
        }
        self
    }

    /// A copy that needs no change goes on sharing its memory.
    fn is_wholly_owned_by(&self, owner: (u32, u32)) -> bool {
        let is_own = self.owner == owner && !self.is_assumed;
        match &self.node {
            Node::File(_) => is_own,
            Node::Dir(entries) => is_own && entries.values().all(|it| it.is_wholly_owned_by(owner)),
        }
    }
}

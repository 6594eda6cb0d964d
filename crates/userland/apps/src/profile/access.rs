//! Whether a program's user may write at a place of its container.

use crate::program::Cx;
use os::users::User;
use os::{Errno, absolute};

impl Cx<'_> {
    pub(crate) fn user(&self) -> User {
        User::of_container(self.files, &self.place.user)
    }

    /// The numbers of the program's user and group.
    pub(crate) fn ids(&self) -> (u32, u32) {
        self.user().ids()
    }

    /// Changes files with the rights of the program's user, as a shell's tool does.
    pub(crate) fn change_as_user(
        &mut self,
        change: impl FnOnce(&mut os::FileTree) -> Result<(), Errno>,
    ) -> Result<(), Errno> {
        let (outcome, doubt) = self.files.as_user(&self.user(), change);
        if let Some(path) = doubt {
            self.complain(sh::unknown_owner(&path));
        }
        outcome
    }

    /// Whether the program could write to a file or into a folder, or else make it.
    pub(crate) fn may_write(&self, path: &str) -> Result<(), Errno> {
        // `/var/run` is a link to `/run`, and the lab's files have no links.
        match path.strip_prefix("/var/run/").or_else(|| path.strip_prefix("/run/")) {
            Some(rest) => self
                .may_write_at(format!("/run/{rest}"))
                .or_else(|_| self.may_write_at(format!("/var/run/{rest}"))),
            None => self.may_write_at(absolute(&self.place.cwd, path)),
        }
    }

    fn may_write_at(&self, mut path: String) -> Result<(), Errno> {
        if self.files.is_read_only_at(&path) {
            return Err(Errno::ReadOnly);
        }
        while !self.files.exists(&path) {
            path = absolute(&path, "..");
        }
        if self.user().may_write(&self.files.stat(&path)?) { Ok(()) } else { Err(Errno::Access) }
    }
}

/// A program's words about a refusal of [`Cx::may_write`], with that error filled in.
pub(crate) fn worded(text: &str, why: Errno) -> String {
    let (name, number) = if why == Errno::ReadOnly { ("EROFS", "30") } else { ("EACCES", "13") };
    let text = text.replace("{why}", &why.go_text()).replace("{Why}", why.text());
    text.replace("{ERRNO}", name).replace("{errno}", number)
}

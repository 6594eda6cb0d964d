//! Folders that machines share over NFS, as Linux 6.1 with nfs-utils 2.6.2 does it.
//!
//! A mounted folder is a copy among the client's own files. After a machine has acted, the lab
//! carries the changes between that copy and the server, if the network lets it.
//!
//! | module | what it does |
//! |---|---|
//! | `exports` | the server: `/etc/exports`, and who gets which folder |
//! | `options` | what a mount asks for |
//! | `rights` | which changes a server takes |
//! | `access` | programs that use a mounted folder |
//! | `volumes` | volumes with `type=nfs` |
//!
//! **Left out:** caches and the time of a transfer; locks between machines; rights to read; a mount
//! inside an exported folder, or above one.

mod access;
mod exports;
mod options;
mod rights;
mod volumes;

pub(super) use access::Program;
pub use exports::{Client, Export, Exports, Server};
pub use options::{Options, Version};
pub use rights::Rights;
pub(super) use volumes::Unmounted;

use super::Engine;
use api::{SECOND_US, Timestamp};
use os::files::{Entry, FileTree};

/// The microseconds between two tries at mounting from a server that has not answered.
pub const RETRY_US: u64 = 500_000;
/// systemd waits so long for a mount of `/etc/fstab`.
const BOOT_US: u64 = 90 * SECOND_US;

/// A machine's part in NFS.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Nfs {
    /// `nfs-common` is installed.
    pub has_client: bool,
    /// Present once `nfs-kernel-server` is installed.
    pub server: Option<Server>,
    /// What is mounted, or waits to be.
    pub mounts: Vec<Mount>,
}

/// Who asks for a mount.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mounter {
    /// `mount`, which tries again for two minutes.
    Command,
    /// systemd, for a line of `/etc/fstab`.
    Boot,
    /// dockerd, which asks the kernel once, and unmounts behind the last container.
    Docker,
}

/// What is to be mounted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wish {
    /// The server's name or address.
    pub host: String,
    /// The folder on the server.
    pub path: String,
    /// The folder on this machine.
    pub place: String,
    /// The options behind `-o`.
    pub options: Options,
    /// Who asks.
    pub by: Mounter,
}

/// Why a server does not give a folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// Its machine is off or cut off, or there is none.
    NoRoute,
    /// Its machine runs no server.
    Refused,
    /// A firewall drops the packets.
    TimedOut,
    /// Nothing there is exported to this client.
    Denied,
    /// The folder does not exist, or version 4 hides it.
    Missing,
    /// The folder holds a mount or an export, or lies in a mount, which the lab does not model.
    Nested,
}

/// A folder as its server has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Share {
    /// Its files.
    pub folder: Entry,
    /// What this client may do with them.
    pub rights: Rights,
}

/// One mount.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mount {
    /// What was asked for.
    pub wish: Wish,
    /// What the server gave last. It is absent until the mount has succeeded.
    pub share: Option<Share>,
    /// Why the server gives nothing now.
    pub trouble: Option<Trouble>,
    /// The machine's own folder, which the mount covers.
    covered: Option<Entry>,
    asked: Timestamp,
    /// Nobody waits for the mount after this instant.
    awaited_until: Timestamp,
}

/// How far a mount is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// Ask again after [`RETRY_US`].
    Waits,
    /// The folder is there.
    Mounted,
    /// It was given up.
    Failed(Trouble),
}

impl Trouble {
    /// The system's words, or the lab's for what it does not model.
    #[must_use]
    pub fn text(self) -> String {
        let words = match self {
            Self::NoRoute => "No route to host",
            Self::Refused => "Connection refused",
            Self::TimedOut => "Connection timed out",
            Self::Denied => "Permission denied",
            Self::Missing => "No such file or directory",
            Self::Nested => return api::not_modelled("a share inside a share").plain(),
        };
        words.to_owned()
    }

    /// Whether no server has answered, so that a client goes on asking.
    const fn is_silence(self) -> bool {
        matches!(self, Self::NoRoute | Self::Refused | Self::TimedOut)
    }

    /// How long a real mount took to fail.
    const fn patience_us(self, by: Mounter) -> u64 {
        let seconds = match (self, by) {
            (Self::TimedOut, _) => 180,
            (Self::NoRoute | Self::Refused, Mounter::Command | Mounter::Boot) => 120,
            (Self::NoRoute, Mounter::Docker) => 3,
            (Self::Refused | Self::Denied | Self::Missing | Self::Nested, _) => 0,
        };
        seconds * SECOND_US
    }
}

impl Wish {
    /// `HOST:PATH`
    #[must_use]
    pub fn device(&self) -> String {
        format!("{}:{}", self.host, self.path)
    }
}

impl Nfs {
    /// Whether anything is shared or mounted.
    #[must_use]
    pub const fn is_in_use(&self) -> bool {
        self.server.is_some() || !self.mounts.is_empty()
    }

    /// The mounts that have succeeded.
    pub fn mounted(&self) -> impl Iterator<Item = &Mount> {
        self.mounts.iter().filter(|mount| mount.share.is_some())
    }

    /// The mount in which a path of the machine lies.
    #[must_use]
    pub fn mount_of(&self, path: &str) -> Option<&Mount> {
        self.mounted().find(|mount| os::files::is_within(path, &mount.wish.place))
    }
}

/// The volume in which a path of the machine lies, and the path inside it.
fn in_volume(path: &str) -> Option<(&str, &str)> {
    let (name, below) = path.strip_prefix("/var/lib/docker/volumes/")?.split_once("/_data")?;
    Some((name, below))
}

impl Engine {
    /// The machine's part in NFS.
    #[must_use]
    pub const fn nfs(&self) -> &Nfs {
        &self.nfs
    }

    /// Like [`Self::nfs`], to change it.
    pub const fn nfs_mut(&mut self) -> &mut Nfs {
        &mut self.nfs
    }

    /// A folder of the machine, which may lie in a volume.
    #[must_use]
    pub fn folder(&self, path: &str) -> Option<Entry> {
        let found = match in_volume(path) {
            Some((name, below)) => self.volumes.get(name)?.files.get(below),
            None => self.files.get(path),
        };
        found.ok().filter(|entry| entry.stat().dir)
    }

    /// Replaces a folder that exists.
    fn set_folder(&mut self, path: &str, folder: &Entry) {
        if self.folder(path).is_none_or(|old| old == *folder) {
            return;
        }
        let (tree, path): (&mut FileTree, _) = match in_volume(path) {
            Some((name, below)) if let Some(volume) = self.volumes.get_mut(name) => {
                (&mut volume.files, below)
            }
            _ => (&mut self.files, path),
        };
        let _shown = tree.show(path, folder, folder.modified);
        self.changed();
    }

    /// Asks for a mount, or looks how far it is.
    pub fn mount(&mut self, wish: &Wish, now: Timestamp) -> Progress {
        let mounts = &mut self.nfs.mounts;
        mounts.retain(|mount| mount.share.is_some() || now <= mount.awaited_until);
        let awaited_until = now.after_us(if wish.by == Mounter::Boot { BOOT_US } else { RETRY_US });
        let Some(index) = mounts.iter().position(|mount| mount.wish.place == wish.place) else {
            mounts.push(Mount {
                wish: wish.clone(),
                share: None,
                trouble: None,
                covered: None,
                asked: now,
                awaited_until,
            });
            return Progress::Waits;
        };
        let mount = &mut mounts[index];
        mount.awaited_until = awaited_until;
        match mount.trouble {
            _ if mount.share.is_some() => Progress::Mounted,
            Some(trouble) if now.since_us(mount.asked) >= trouble.patience_us(wish.by) => {
                mounts.remove(index);
                Progress::Failed(trouble)
            }
            Some(_) | None => Progress::Waits,
        }
    }

    /// Ends the mount at a place, and shows the machine's own folder again.
    pub fn unmount(&mut self, place: &str) {
        let gone = self.nfs.mounts.extract_if(.., |mount| mount.wish.place == place).next();
        if let Some(own) = gone.and_then(|mount| mount.covered) {
            self.set_folder(place, &own);
        }
    }

    /// No mount outlives the power.
    pub(super) fn unmount_all(&mut self) {
        for mount in self.nfs.mounts.clone() {
            self.unmount(&mount.wish.place);
        }
    }

    /// Takes the server's answer for a mount, or ends a mount that nobody needs any more.
    pub fn hear_server(&mut self, place: &str, answer: Result<Share, Trouble>, now: Timestamp) {
        let Some(own) = self.folder(place) else { return self.unmount(place) };
        let has_users = self.is_used_by_containers(place);
        let Some(mount) = self.nfs.mounts.iter_mut().find(|mount| mount.wish.place == place) else {
            return;
        };
        let stays = mount.share.is_some() && (mount.wish.by != Mounter::Docker || has_users);
        if !stays && now > mount.awaited_until {
            return self.unmount(place);
        }
        mount.trouble = answer.as_ref().err().copied();
        let share = match (answer, &mount.share) {
            (Ok(share), _) => share,
            // The handles of a folder that is no longer exported are stale, and lead to no file.
            (Err(trouble), Some(last)) if !trouble.is_silence() => {
                Share { folder: Entry::dir(mount.asked), rights: last.rights }
            }
            (Err(_), _) => return,
        };
        mount.covered.get_or_insert(own);
        let folder = mount.share.insert(share).folder.clone();
        self.set_folder(place, &folder);
    }
}

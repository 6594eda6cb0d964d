//! Programs that use a mounted folder: they wait for a silent server, and are refused what the
//! export does not allow.
//!
//! **Left out:** a walk that begins above a mount does not wait; a refused change is dropped whole;
//! the owners and modes of files bind the tools of a shell, and no server.

use super::rights::Owner;
use super::{Mount, Trouble};
use crate::engine::Engine;
use crate::engine::program::files::refusal;
use api::ContainerId;
use os::files::{Entry, is_within};
use os::{Errno, FileAnswer, FileAsk};

/// Who asks about files.
#[derive(Clone, Copy)]
pub(in crate::engine) enum Program {
    OfMachine(Owner),
    InContainer(ContainerId, Owner),
}

impl Mount {
    fn is_silent(&self) -> bool {
        self.trouble.is_some_and(Trouble::is_silence)
    }
}

impl Engine {
    /// The mount in which a path of a container lies.
    pub(in crate::engine) fn nfs_at(&self, id: ContainerId, path: &str) -> Option<&Mount> {
        self.nfs.mounted().next()?;
        self.nfs.mount_of(&self.machine_path(id, path)?)
    }

    /// The mount that a question needs, if its server does not give it now.
    fn troubled(&self, container: Option<ContainerId>, ask: &FileAsk) -> Option<&Mount> {
        let any = self.nfs.mounted().find(|mount| mount.trouble.is_some())?;
        let paths = ask.paths();
        let mount_of = |path: &String| match container {
            Some(id) => self.nfs_at(id, path),
            None => self.nfs.mount_of(path),
        };
        let asks_all =
            container.is_none() && ask.tool() == Some("df") && ask.operands().next().is_none();
        let named = paths.iter().filter_map(mount_of).find(|mount| mount.trouble.is_some());
        named.or((asks_all && any.is_silent()).then_some(any))
    }

    /// The silent server for which a question must go on waiting, after it has waited so long.
    #[must_use]
    pub fn awaited_server(
        &self,
        container: Option<ContainerId>,
        ask: &FileAsk,
        waited_us: u64,
    ) -> Option<&str> {
        let mount = self.troubled(container, ask).filter(|mount| mount.is_silent())?;
        mount.wish.options.soft_us.is_none_or(|most| waited_us < most).then_some(&mount.wish.host)
    }

    /// The silent server of one of a container's mounts. The lab does not know which files a
    /// request needs, so such a container answers none.
    #[must_use]
    pub fn silent_server_of(&self, id: ContainerId) -> Option<&str> {
        let points = self.container(id)?.mounts.iter();
        let mut mounts = points.filter_map(|point| self.nfs_at(id, &point.destination));
        mounts.find(|mount| mount.is_silent()).map(|mount| mount.wish.host.as_str())
    }

    /// Whether a container that runs has a folder of the machine, or a part of it.
    #[must_use]
    pub fn is_used_by_containers(&self, folder: &str) -> bool {
        let running = self.containers.values().filter(|container| container.process.is_some());
        running
            .flat_map(|container| &container.mounts)
            .any(|point| is_within(&point.source, folder))
    }

    /// Answers a question with `serve`, and takes its changes back if a server refuses one.
    pub(in crate::engine) fn within_exports(
        &mut self,
        program: Program,
        ask: &FileAsk,
        serve: &dyn Fn(&mut Self) -> FileAnswer,
    ) -> FileAnswer {
        let (container, user) = match program {
            Program::OfMachine(user) => (None, user),
            Program::InContainer(id, user) => (Some(id), user),
        };
        if let Some(mount) = self.troubled(container, ask) {
            return refusal(ask, if mount.is_silent() { Errno::Io } else { Errno::Stale });
        }
        let with_folder = |mount: &Mount| Some((mount.clone(), self.folder(&mount.wish.place)?));
        let before = Vec::from_iter(self.nfs.mounted().filter_map(with_folder));
        let kept = (self.files.clone(), self.volumes.clone(), self.containers.clone());
        let answer = serve(self);
        let Err(why) = before.iter().try_for_each(|(mount, old)| self.admit(mount, user, old))
        else {
            return answer;
        };
        (self.files, self.volumes, self.containers) = kept;
        refusal(ask, why)
    }

    fn admit(&mut self, mount: &Mount, user: Owner, old: &Entry) -> Result<(), Errno> {
        let new = self.folder(&mount.wish.place).ok_or(Errno::Busy)?;
        if let Some(share) = mount.share.as_ref().filter(|_| new != *old) {
            self.set_folder(&mount.wish.place, &share.rights.admit(user, old, &new)?);
        }
        Ok(())
    }

    /// Marks a mount of a container whose files lie at this path of the machine, if that is shared.
    pub(in crate::engine) fn mark_share(&self, mount: &mut os::Mount, path: &str) {
        if let Some(Mount { wish, share: Some(share), .. }) = self.nfs.mount_of(path) {
            mount.share = Some(wish.device());
            mount.writable &= share.rights.is_writable;
        }
    }

    /// What the lab cannot judge of a server that keeps its data on NFS.
    pub(in crate::engine) fn note_on_shared_data(&self, id: ContainerId) -> Option<api::Note> {
        let folder = self
            .container(id)?
            .image
            .config
            .volumes
            .iter()
            .find(|folder| self.nfs_at(id, folder).is_some())?;
        Some(api::note!("note.nfs.data", folder))
    }
}

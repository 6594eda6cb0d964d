//! The files that a container's programs see: its own, with its mounts laid over them.
//!
//! Mounts are laid shallowest first, and each keeps its own files (moby `daemon/volumes_unix.go`,
//! `sortMounts`).
//!
//! **Left out:** a change that does not fit a tmpfs is dropped whole, where Linux writes a part;
//! `/dev/shm` is never shared (`--ipc`); `noexec`.

use super::mount_options::{MountOptions, Tmpfs};
use crate::engine::container::{MADE_BY_THE_ENGINE, TaskFile};
use crate::engine::{Container, Engine};
use api::{ContainerId, MountKind, MountPoint, Timestamp};
use os::Medium;
use os::files::{Entry, Errno, FileTree, Node, absolute};

const SHM: &str = "/dev/shm";
const SHM_BYTES: i64 = 64 << 20;
/// runc mounts through a descriptor of its own.
const VIA: &str = "(via /proc/self/fd/6)";

/// Where the files of a mount are kept.
#[derive(Clone, Debug)]
pub(in crate::engine) enum Source {
    /// At this path of the machine.
    Machine(String),
    Volume(String),
    /// In the container's memory. The entry is the empty one with which each run begins.
    Memory(Entry),
    /// Among the own files of that container, at the mount's place.
    Own(ContainerId),
}

impl Source {
    /// The path at which the machine's own programs find the files.
    pub(super) fn on_machine(&self) -> Option<String> {
        match self {
            Self::Machine(path) => Some(path.clone()),
            Self::Volume(name) => Some(format!("/var/lib/docker/volumes/{name}/_data")),
            Self::Memory(_) | Self::Own(_) => None,
        }
    }
}

/// One mount of a container.
struct Laid {
    mount: os::Mount,
    source: Source,
}

impl Laid {
    fn new(place: &str, writable: bool, medium: Medium, source: Source) -> Self {
        Self {
            mount: os::Mount { place: absolute("/", place), writable, medium, share: None },
            source,
        }
    }
}

/// The options of a `--tmpfs`, with those that the daemon puts before them.
pub(super) fn tmpfs_options(text: &str) -> MountOptions {
    MountOptions::parse(&format!("noexec,nosuid,nodev,{text}"))
}

/// The time of the folder that holds a place. A mount leaves it as it is.
fn time_above(tree: &FileTree, place: &str) -> Timestamp {
    tree.stat(&absolute(place, "..")).map_or(Timestamp(0), |above| above.modified)
}

fn lay(tree: &mut FileTree, place: &str, entry: &Entry) -> Result<(), Errno> {
    tree.show(place, entry, time_above(tree, place))
}

/// An empty file or folder on which that entry can be mounted.
fn mount_point(entry: &Entry) -> Entry {
    match entry.node {
        Node::File(_) => Entry::file(Vec::new(), entry.modified),
        Node::Dir(_) => Entry::dir(entry.modified),
    }
}

/// Takes `/dev/shm` out of a view without a trace. A layer holds every folder that is not the very
/// one of its image, so an unchanged `/dev` is put back.
fn forget_shm(view: &mut FileTree, container: &Container) {
    let _gone = view.remove_all(SHM, time_above(view, SHM));
    let own = container.files.as_ref().unwrap_or(&container.image.files).get("/dev");
    if let Ok(own) = own
        && view.get("/dev").is_ok_and(|now| now == own)
    {
        let _laid = lay(view, "/dev", &own);
    }
}

/// A mount, and the entry that it hides.
type Covering = (Laid, Option<Entry>);

impl Engine {
    /// A container's mounts, each behind those that it lies in.
    fn mounts_of(&self, container: &Container) -> Vec<Laid> {
        let host = &container.config.host;
        let started = container.state.started_at.unwrap_or(container.created);
        let memory = |place: &str, writable: bool, tmpfs: Tmpfs, medium: fn(u64) -> Medium| {
            let medium = medium(tmpfs.bytes(self.facts.memory_bytes));
            Laid::new(place, writable, medium, Source::Memory(tmpfs.root(started)))
        };
        let mut all = Vec::new();
        for (place, text) in &host.tmpfs {
            let options = tmpfs_options(text);
            let tmpfs = options.tmpfs().unwrap_or_default();
            all.push(memory(place, !options.is_read_only(), tmpfs, Medium::Tmpfs));
        }
        for MountPoint { kind, name, source, destination: place, rw, .. } in &container.mounts {
            all.push(match kind.as_str() {
                "tmpfs" => {
                    let mut asked = host.mounts.iter().filter(|it| it.kind == MountKind::Tmpfs);
                    let asked = asked.find(|it| it.target == *place);
                    let tmpfs = asked.map(|it| Tmpfs::new(it.tmpfs_size_bytes, it.tmpfs_mode));
                    memory(place, *rw, tmpfs.unwrap_or_default(), Medium::Tmpfs)
                }
                "volume" => {
                    let (source, medium, writable) = self.volume_source(name);
                    Laid::new(place, *rw && writable, medium, source)
                }
                // People hide a file of the image so; the machine's devices are no files here.
                _ if source == "/dev/null" => {
                    let empty = Source::Memory(Entry::file(Vec::new(), started));
                    Laid::new(place, *rw, Medium::Disk, empty)
                }
                _ => Laid::new(place, *rw, Medium::Disk, Source::Machine(source.clone())),
            });
        }
        if !all.iter().any(|it| it.mount.holds(SHM)) && container.image.files.is_dir("/dev") {
            let asked = Some(host.shm_bytes).filter(|bytes| *bytes > 0);
            let tmpfs = Tmpfs::new(asked.unwrap_or(SHM_BYTES), 0);
            all.push(memory(SHM, true, tmpfs, Medium::Shm));
        }
        // The engine's own files are mounts too. That shows only inside another mount, or where
        // they are another container's.
        let guest = container.joined.map(|it| it.owner).filter(|id| self.container(*id).is_some());
        let of_network = MADE_BY_THE_ENGINE.map(|path| (path, guest, !host.read_only));
        let of_task = container.secrets.iter().map(|file| (file.path.as_str(), None, false));
        for (path, owner, writable) in of_network.into_iter().chain(of_task) {
            let covered = all.iter().any(|it| it.mount.holds(path));
            if (covered || owner.is_some()) && all.iter().all(|it| it.mount.place != path) {
                let source = Source::Own(owner.unwrap_or(container.id));
                all.push(Laid::new(path, writable, Medium::Disk, source));
            }
        }
        for laid in all.iter_mut().filter(|_| self.nfs.is_in_use()) {
            if let Some(path) = laid.source.on_machine() {
                self.mark_share(&mut laid.mount, &path);
            }
        }
        all.sort_by_key(|it| it.mount.place.matches('/').count());
        all
    }

    /// Where a container's path lies on the machine, if it is in a volume or a bound folder.
    pub(in crate::engine) fn machine_path(&self, id: ContainerId, path: &str) -> Option<String> {
        let laid =
            self.mounts_of(self.container(id)?).into_iter().rfind(|it| it.mount.holds(path))?;
        let top = laid.source.on_machine()?;
        Some(absolute("/", &(top + path.strip_prefix(&laid.mount.place)?)))
    }

    /// The file or folder that is mounted, if it is there.
    fn mounted(&self, container: &Container, Laid { mount, source }: &Laid) -> Option<Entry> {
        match source {
            Source::Machine(path) => self.files.get(path).ok(),
            Source::Volume(name) => self.volumes.get(name)?.files.get("/").ok(),
            Source::Memory(empty) => {
                Some(container.in_memory.get(&mount.place).unwrap_or(empty).clone())
            }
            Source::Own(id) => self.container(*id)?.own_files().get(&mount.place).ok(),
        }
    }

    fn write_back(&mut self, id: ContainerId, laid: &Laid, entry: &Entry) -> Result<(), Errno> {
        let (place, at, entry) = (&laid.mount.place, entry.modified, entry.clone());
        match &laid.source {
            Source::Machine(path) => self.files.put(path, entry, at),
            Source::Volume(name) => {
                self.volumes.get_mut(name).ok_or(Errno::NoEnt)?.files.put("/", entry, at)
            }
            Source::Memory(_) => {
                let container = self.containers.get_mut(&id).ok_or(Errno::NoEnt)?;
                container.in_memory.insert(place.clone(), entry);
                Ok(())
            }
            Source::Own(owner) => {
                let owner = self.containers.get_mut(owner).ok_or(Errno::NoEnt)?;
                let mut files = owner.own_files();
                files.put(place, entry, at)?;
                owner.files = Some(files);
                Ok(())
            }
        }
    }

    /// A container's view, and its mounts.
    fn lay_out(&self, id: ContainerId) -> Option<(FileTree, Vec<Covering>)> {
        let container = self.container(id)?;
        let mut view = container.own_files();
        let mut all = Vec::new();
        for laid in self.mounts_of(container) {
            let Some(entry) = self.mounted(container, &laid) else { continue };
            let hidden = view.get(&laid.mount.place).ok();
            if lay(&mut view, &laid.mount.place, &entry).is_ok() {
                view.mounts.push(laid.mount.clone());
                all.push((laid, hidden));
            }
        }
        Some((view, all))
    }

    /// The files as the container's programs see them.
    pub(in crate::engine) fn view_of(&self, id: ContainerId) -> Option<FileTree> {
        self.lay_out(id).map(|(view, _)| view)
    }

    /// Lets something change the container's files. What changed below a mount goes to where it
    /// comes from. If a mount is read-only or too small, the whole change is dropped and told as an
    /// error. A mount that was removed is empty, and busy.
    pub(in crate::engine) fn change_view<R>(
        &mut self,
        id: ContainerId,
        change: impl FnOnce(&mut FileTree) -> R,
    ) -> Result<R, Errno> {
        let (mut view, mounts) = self.lay_out(id).ok_or(Errno::NoEnt)?;
        let before = view.clone();
        // What is written below a bind mount must fit on the machine too.
        let binds =
            |(it, _): &(Laid, _)| it.mount.writable && matches!(it.source, Source::Machine(_));
        let result = view.on_disk_of(mounts.iter().any(binds).then_some(&self.files), change);
        if view != before {
            self.take_apart(id, before, view, &mounts)?;
        }
        Ok(result)
    }

    /// Gives each mount its part of a changed view, and the container the rest.
    fn take_apart(
        &mut self,
        id: ContainerId,
        mut before: FileTree,
        mut view: FileTree,
        mounts: &[(Laid, Option<Entry>)],
    ) -> Result<(), Errno> {
        let container = self.container(id).ok_or(Errno::NoEnt)?;
        for TaskFile { path, .. } in &container.secrets {
            match view.get(path) {
                Ok(new) if before.get(path).is_ok_and(|old| old != new) => {
                    return Err(Errno::ReadOnly);
                }
                Err(_) if before.exists(path) => return Err(Errno::Busy),
                Ok(_) | Err(_) => {}
            }
        }
        let read_only = view.is_read_only();
        view.set_read_only(false);
        let (mut changes, mut outcome) = (Vec::new(), Ok(()));
        for (laid, hidden) in mounts.iter().rev() {
            let place = &laid.mount.place;
            let old = before.get(place)?;
            let new = view.get(place).unwrap_or_else(|_| {
                outcome = Err(Errno::Busy);
                match old.node {
                    Node::File(_) => old.clone(),
                    Node::Dir(_) => Entry { node: mount_point(&old).node, ..old.clone() },
                }
            });
            if new != old {
                laid.mount.admits(&before, &view)?;
                changes.push((laid, old.clone(), new));
            }
            if hidden.is_none() && matches!(laid.mount.medium, Medium::Shm(_)) {
                forget_shm(&mut view, container);
                continue;
            }
            let below = hidden.clone().unwrap_or_else(|| mount_point(&old));
            lay(&mut before, place, &below)?;
            lay(&mut view, place, &below).map_err(|_| Errno::Busy)?;
        }
        view.set_read_only(read_only);
        view.mounts.clear();
        let former = self.containers.get_mut(&id).ok_or(Errno::NoEnt)?.files.replace(view);
        self.changed();
        // The outer mount comes first, as the source of an inner one may be a part of its own.
        let written =
            changes.iter().rev().try_for_each(|(laid, _, new)| self.write_back(id, laid, new));
        if written.is_err() {
            // Half of a move between two mounts would lose the file.
            for (laid, old, _) in &changes {
                let _undone = self.write_back(id, laid, old);
            }
            self.containers.get_mut(&id).ok_or(Errno::NoEnt)?.files = former;
        }
        written.and(outcome)
    }

    /// Makes the places of a starting container's mounts inside its other mounts, or tells why runc
    /// cannot mount one (`libcontainer/rootfs_linux.go`, `mountToRootfs`).
    pub(in crate::engine) fn make_mount_points(
        &mut self,
        id: ContainerId,
        now: Timestamp,
    ) -> Result<(), String> {
        let Some(container) = self.container(id) else { return Ok(()) };
        let failed = |source: &str, place: &str, why: String| {
            format!(
                "unable to start container process: error during container init: error mounting \
                 {source:?} to rootfs at {place:?}: {why}"
            )
        };
        for (place, text) in &container.config.host.tmpfs {
            let options = tmpfs_options(text);
            if options.tmpfs().is_none() {
                let why = format!("mount tmpfs:{place} {VIA}{options}: invalid argument");
                return Err(failed("tmpfs", place, why));
            }
        }
        for TaskFile { id: object, path, .. } in &container.secrets {
            let source = format!("/var/lib/docker/containers/{id}/mounts/secrets/{object}");
            let place = format!("/var/lib/docker/overlay2/{id}/merged{path}");
            let why = match container.own_files().stat(path) {
                Ok(there) if !there.dir => continue,
                Ok(_) => format!("mount {source}:{path} {VIA}, flags: 0x5000: not a directory"),
                Err(Errno::NotDir) => format!("open o_path procfd: open {place}: not a directory"),
                Err(_) => format!("open {place}: no space left on device"),
            };
            return Err(failed(&source, path, why));
        }
        let mounts = self.mounts_of(container);
        for (index, laid) in mounts.iter().enumerate() {
            let place = &laid.mount.place;
            let Some(container) = self.container(id) else { break };
            let Some(entry) = self.mounted(container, laid) else { continue };
            let is_dir = matches!(entry.node, Node::Dir(_));
            let outer = mounts.iter().take(index).rfind(|outer| outer.mount.holds(place));
            let mut around = container.image.files.clone();
            if let Some(outer) = outer {
                let Some(files) = self.mounted(container, outer) else { continue };
                around = FileTree::new();
                let _laid = lay(&mut around, &outer.mount.place, &files);
            }
            let source = || match &laid.source {
                Source::Machine(path) => path.clone(),
                Source::Volume(name) => format!("/var/lib/docker/volumes/{name}/_data"),
                Source::Memory(_) => "tmpfs".to_owned(),
                Source::Own(owner) => format!("/var/lib/docker/containers/{owner}{place}"),
            };
            let why = match (around.stat(place), outer) {
                (Ok(there), _) if there.dir == is_dir => continue,
                (Ok(_) | Err(Errno::NotDir), _) => {
                    format!("mount {}:{place} {VIA}, flags: 0x5000: not a directory", source())
                }
                (Err(_), None) => continue,
                (Err(_), Some(outer)) if !outer.mount.writable => {
                    let call = if is_dir { "mkdir" } else { "open" };
                    format!(
                        "{call} /var/lib/docker/overlay2/{id}/merged{place}: read-only file system"
                    )
                }
                (Err(_), Some(outer)) => {
                    let point = Entry { modified: now, ..mount_point(&entry) };
                    let made = lay(&mut around, place, &point).and(around.get(&outer.mount.place));
                    match made.and_then(|files| self.write_back(id, outer, &files)) {
                        Ok(()) => continue,
                        Err(why) => why.go_text(),
                    }
                }
            };
            return Err(failed(&source(), place, why));
        }
        // runc also makes the working directory, which a mount may have hidden.
        let cwd = self.container(id).map(|it| absolute("/", &it.config.working_dir));
        if let Some(cwd) = cwd.filter(|cwd| mounts.iter().any(|it| it.mount.holds(cwd))) {
            let _made = self.change_view(id, |view| view.mkdir_all(&cwd, now));
        }
        Ok(())
    }
}

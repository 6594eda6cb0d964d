//! Tells a volume that holds data from one that holds only a program's initialisation.
//!
//! Each volume remembers its initial files: those of the image, and those that a container's main
//! program wrote before it first listened. A program that never listens is a job, and what it
//! writes is data.
//!
//! **Invariant:** no command, program or timing depends on this module.

use super::Volume;
use super::view::Source;
use crate::engine::Engine;
use api::ContainerId;
use apps::{App, Input, Stage};
use os::Medium;
use os::files::{Entry, FileTree, Node};
use serde::{Deserialize, Serialize};
use support::Rc;

/// What a volume holds, as far as the lab knows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum VolumeContents {
    /// Nothing, or only its initial files.
    New,
    /// Something was written after the initialisation.
    Written,
    /// Its files are on the NFS server with this name or address.
    Shared(String),
    /// The lab does not model its program's files, or it is a tmpfs or a folder of the machine.
    Unknown,
}

/// A main program's state before it is resumed.
pub(in crate::engine) struct StartUp {
    container: ContainerId,
    stage: Stage,
    /// The volumes that hold nothing but initial files and this program's own.
    volumes: Vec<String>,
}

/// Whether an entry has something that an earlier one lacks. Owners, modes and times do not count.
fn has_additions(entry: &Entry, earlier: &Entry) -> bool {
    let (Node::Dir(dir), Node::Dir(earlier_dir)) = (&entry.node, &earlier.node) else {
        return entry.node != earlier.node;
    };
    !Rc::ptr_eq(dir, earlier_dir)
        && dir.iter().any(|(name, own)| {
            earlier_dir.get(name).is_none_or(|earlier| has_additions(own, earlier))
        })
}

impl Volume {
    fn has_more_than(&self, earlier: &FileTree) -> bool {
        let roots = self.files.get("/").ok().zip(earlier.get("/").ok());
        roots.is_some_and(|(root, earlier)| has_additions(&root, &earlier))
    }

    fn has_data(&self) -> bool {
        self.has_more_than(&self.initial)
    }
}

impl Engine {
    /// What a volume holds. It is absent if the machine has no such volume.
    #[must_use]
    pub fn volume_contents(&self, name: &str) -> Option<VolumeContents> {
        let volume = self.volumes.get(name)?;
        let (source, medium, _) = self.volume_source(name);
        let mounted = source.on_machine().and_then(|path| self.nfs.mount_of(&path));
        let server = mounted.map(|mount| mount.wish.host.clone());
        if let Some(server) = server.or_else(|| Some(self.nfs_wish(name)?.host)) {
            return Some(VolumeContents::Shared(server));
        }
        Some(match (source, medium) {
            (Source::Volume(_), Medium::Disk) if volume.has_data() => VolumeContents::Written,
            (Source::Volume(_), Medium::Disk) if !volume.may_lack_files => VolumeContents::New,
            _ => VolumeContents::Unknown,
        })
    }

    pub(in crate::engine) fn volumes_without_data(&self, id: ContainerId) -> Vec<String> {
        let is_new = |name: &&str| self.volumes.get(*name).is_some_and(|own| !own.has_data());
        self.volumes_of(id).filter(is_new).map(str::to_owned).collect()
    }

    /// Takes the present files of some volumes for their initial ones.
    pub(in crate::engine) fn mark_initialised(&mut self, names: &[String]) {
        for name in names {
            if let Some(volume) = self.volumes.get_mut(name) {
                volume.initial = volume.files.clone();
            }
        }
    }

    /// It is absent where nothing that the program does next can be an initialisation.
    pub(in crate::engine) fn start_up_of(&self, id: ContainerId, input: &Input) -> Option<StartUp> {
        self.volumes_of(id).next()?;
        let process = self.container(id)?.process.as_ref()?;
        let stage = Some(process.app.stage()).filter(|stage| *stage != Stage::Serving)?;
        // What somebody types or pipes in is data, even if a server is started afterwards.
        if matches!(input, Input::Stdin(_)) {
            return Some(StartUp { container: id, stage, volumes: Vec::new() });
        }
        let mut volumes = self.volumes_without_data(id);
        for (name, left) in &process.start_up_files {
            let is_as_left = self.volumes.get(name).is_some_and(|own| !own.has_more_than(left));
            volumes.extend((is_as_left && !volumes.contains(name)).then(|| name.clone()));
        }
        Some(StartUp { container: id, stage, volumes })
    }

    /// Judges what a main program has written since [`Self::start_up_of`].
    pub(in crate::engine) fn follow_start_up(&mut self, before: StartUp) {
        let StartUp { container: id, stage, volumes } = before;
        let app = self.container(id).and_then(|own| Some(&own.process.as_ref()?.app));
        let (now, omits_files) = (app.map(App::stage), app.is_some_and(App::omits_files));
        if omits_files {
            self.doubt_volumes(id);
        }
        let mut undecided = Vec::new();
        match (stage, now) {
            (Stage::Starting, Some(Stage::Starting)) => {
                for name in volumes {
                    undecided.extend(self.volumes.get(&name).map(|own| (name, own.files.clone())));
                }
            }
            (Stage::Starting, Some(_)) | (Stage::Blank, None | Some(Stage::Blank)) => {
                self.mark_initialised(&volumes);
            }
            _ => {}
        }
        if let Some(process) = self.containers.get_mut(&id).and_then(|own| own.process.as_mut()) {
            process.start_up_files = undecided;
        }
    }

    fn doubt_volumes(&mut self, id: ContainerId) {
        let mounts = self.mount_points_of(id).iter().filter(|mount| mount.rw);
        for name in Vec::from_iter(mounts.map(|mount| mount.name.clone())) {
            if let Some(volume) = self.volumes.get_mut(&name) {
                volume.may_lack_files = true;
            }
        }
    }
}

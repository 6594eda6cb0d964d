//! What a lesson's check may look at without the daemon's noticing: data, and files of images.

use super::Engine;
use crate::registry::ImageData;
use api::{ContainerId, Digest};

impl Engine {
    /// Whether the machine has a stand-in under that name.
    #[must_use]
    pub fn has_stand_in(&self, image: &str) -> bool {
        self.find_image(image).is_ok_and(|image| apps::unknown::is_stand_in(&image.files))
    }

    /// What the data server in a container holds under a name.
    #[must_use]
    pub fn data(&self, id: ContainerId, wanted: apps::Wanted<'_>) -> Option<String> {
        let process = self.containers.get(&id)?.process.as_ref()?;
        process.app.data(&self.view_of(id)?, wanted)
    }

    /// The names of the volumes that a container mounts.
    pub fn volumes_of(&self, id: ContainerId) -> impl Iterator<Item = &str> {
        let mounts = self.containers.get(&id).into_iter().flat_map(|it| &it.mounts);
        mounts.map(|mount| mount.name.as_str()).filter(|name| !name.is_empty())
    }

    /// The paths of the files with content that a container has written over its image.
    #[must_use]
    pub fn written_files(&self, id: ContainerId) -> Vec<String> {
        let changes = self.containers.get(&id).map(|own| own.changes()).unwrap_or_default();
        changes.into_iter().filter(|(_, _, bytes)| *bytes > 0).map(|(path, ..)| path).collect()
    }

    /// What a container has mounted.
    #[must_use]
    pub fn mount_points_of(&self, id: ContainerId) -> &[api::MountPoint] {
        self.containers.get(&id).map_or(&[], |container| &container.mounts)
    }

    /// The paths of this machine that running containers have mounted.
    pub fn bound_paths(&self) -> impl Iterator<Item = &str> {
        let running = self.containers.values().filter(|container| container.is_running());
        let mounts = running.flat_map(|container| &container.mounts);
        mounts.filter(|mount| mount.kind == "bind").map(|mount| mount.source.as_str())
    }

    /// The settings with which a container was made.
    #[must_use]
    pub fn config_of(&self, id: ContainerId) -> Option<&api::ContainerConfig> {
        self.containers.get(&id).map(|container| &*container.config)
    }

    /// An image of this machine.
    #[must_use]
    pub fn image(&self, id: Digest) -> Option<&ImageData> {
        self.images.get(&id).map(|image| &*image.data)
    }
}

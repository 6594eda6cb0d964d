//! The things that do not run: images, secrets and configs, each with its users.

use super::Picture;
use api::{ContainerSpec, FileReference};
use lab::{SwarmView, View};
use lesson::Show;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Shelf {
    pub(crate) kind: ShelfKind,
    /// It is absent where a lesson asks for a kind of which none exists.
    pub(crate) name: Option<String>,
    /// The services and containers that use it, or the tags of a machine's images.
    pub(crate) members: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ShelfKind {
    /// Only the lack of an overlay has a shelf, since each overlay has a lane.
    Overlay,
    Images,
    Secret,
    Config,
}

impl ShelfKind {
    pub(crate) const ALL: [Self; 4] = [Self::Overlay, Self::Images, Self::Secret, Self::Config];

    /// Docker's word for it.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Overlay => "overlay",
            Self::Images => "images",
            Self::Secret => "secret",
            Self::Config => "config",
        }
    }
}

impl Picture {
    fn shelve(&mut self, kind: ShelfKind, name: &str, members: Vec<String>) {
        self.shelves.push(Shelf { kind, name: Some(name.to_owned()), members });
    }

    /// Adds a swarm's secrets and configs.
    pub(super) fn take_files(&mut self, store: &SwarmView) {
        for name in store.secrets.iter().map(|secret| &secret.spec.annotations.name) {
            self.shelve(ShelfKind::Secret, name, users(store, name, |spec| &spec.secrets));
        }
        for name in store.configs.iter().map(|config| &config.spec.annotations.name) {
            self.shelve(ShelfKind::Config, name, users(store, name, |spec| &spec.configs));
        }
    }

    pub(super) fn take_images(&mut self, view: &View, images: &[Vec<String>]) {
        for (machine, tags) in view.machines.iter().zip(images) {
            if !tags.is_empty() {
                self.shelve(ShelfKind::Images, &machine.name, tags.clone());
            }
        }
    }

    /// Says of each kind that a lesson asks for, and that the lab lacks, that none exists.
    pub(super) fn take_lacking(&mut self, asked: &[Show]) {
        let has_lane = self.lanes.iter().any(|lane| !lane.is_ingress);
        for (part, kind) in [
            (Show::Networks, ShelfKind::Overlay),
            (Show::Secrets, ShelfKind::Secret),
            (Show::Configs, ShelfKind::Config),
        ] {
            let exists = kind == ShelfKind::Overlay && has_lane
                || self.shelves.iter().any(|shelf| shelf.kind == kind);
            if asked.contains(&part) && !exists {
                self.shelves.push(Shelf { kind, name: None, members: Vec::new() });
            }
        }
    }
}

fn users(
    store: &SwarmView,
    name: &str,
    files: fn(&ContainerSpec) -> &[FileReference],
) -> Vec<String> {
    let mut users = Vec::new();
    for spec in store.services.iter().map(|view| &view.service.spec) {
        if files(&spec.task.container).iter().any(|file| file.name == name) {
            users.push(spec.annotations.name.clone());
        }
    }
    users
}

//! An image as data: configuration, layers, files.

pub(crate) use apps::made_up;

use api::{ContainerId, Digest, Labels, Protocol, Timestamp};
use os::files::FileTree;
use serde::Deserialize;
use support::Rc;

/// An image's configuration, for containers made of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct ImageConfig {
    pub env: Vec<String>,
    pub cmd: Vec<String>,
    pub entrypoint: Vec<String>,
    pub ports: Vec<(u16, Protocol)>,
    pub labels: Labels,
    pub working_dir: String,
    pub user: String,
    pub stop_signal: String,
    pub volumes: Vec<String>,
    pub healthcheck: Option<api::HealthConfig>,
    #[serde(default)]
    pub shell: Vec<String>,
    #[serde(default)]
    pub on_build: Vec<String>,
}

/// One layer.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Layer {
    /// Digest of the compressed blob; its first 12 digits name the layer in a pull.
    pub blob: Digest,
    /// Digest of its content (`RootFS.Layers`).
    pub diff: Digest,
    /// Digest of it and all layers below (the engine's own key for it).
    pub chain: Digest,
    /// Bytes on disk.
    pub size: u64,
    /// The instruction that made the layer (`docker history`).
    pub created_by: String,
}

/// An image as a registry keeps it and an engine stores it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct ImageData {
    /// Digest of its configuration.
    pub id: Digest,
    /// Digest of its manifest, by which services pin it.
    pub manifest: Digest,
    /// Seconds before the lab's start when it was built.
    pub created_before_s: u64,
    /// Base layer first.
    pub layers: Vec<Layer>,
    /// The configuration that containers get from the image.
    pub config: ImageConfig,
    /// Its files, programs among them ([`apps::program`]).
    #[serde(default)]
    pub files: FileTree,
    /// Present if the lab's table made it, or its base, and its row may not cover a container.
    #[serde(default)]
    pub origin: Option<apps::profile::Origin>,
    /// Present if the image was made in the lab.
    pub committed: Option<Box<Committed>>,
}

/// How an image was made in the lab: by `docker build`, `commit` or `import`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Committed {
    /// When.
    pub at: Timestamp,
    /// The container that it was made of.
    pub container: Option<ContainerId>,
    /// It comes from a Dockerfile. An archive does not keep this.
    pub is_built: bool,
    /// `--author` or `MAINTAINER`.
    pub author: String,
    /// The command of its last step, by which the builder's cache knows it.
    pub command: Vec<String>,
    /// The image that this step began with, as it was named.
    pub base: String,
    /// All that was done since an image of a registry, oldest first.
    pub steps: Vec<Rc<Step>>,
}

/// A row of the history that was added in the lab.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Step {
    /// When.
    pub at: Timestamp,
    /// Its command.
    pub created_by: String,
    /// `--message`.
    pub comment: String,
    /// The files before it, if it has changed any and so has a layer.
    pub below: Option<FileTree>,
}

impl ImageData {
    /// The steps that were done in the lab, oldest first.
    #[must_use]
    pub fn steps(&self) -> &[Rc<Step>] {
        self.committed.as_ref().map_or(&[], |how| &how.steps)
    }

    /// Bytes of all layers.
    #[must_use]
    pub fn size(&self) -> u64 {
        self.layers.iter().map(|layer| layer.size).sum()
    }
}

//! The machine's disk: whether it is full, and what makes room on it.
//!
//! A fault fills the disk. It stays full until somebody removes something of Docker's that holds
//! at least one byte.
//!
//! **Left out:** a disk that fills by itself, as with logs that grow; room that comes back in part;
//! room from files that are removed with `rm`.

use super::Engine;
use api::Digest;
use os::FileAsk;
use std::collections::BTreeMap;

impl Engine {
    /// Whether programs that write get `No space left on device`, and pulls and creates fail;
    /// how it was before.
    pub fn set_disk_full(&mut self, full: bool) -> bool {
        std::mem::replace(&mut self.disk_full, full)
    }

    /// The disk is full.
    #[must_use]
    pub const fn is_disk_full(&self) -> bool {
        self.disk_full
    }

    /// Notes that a client has removed so many bytes from the disk.
    pub(super) const fn free_space(&mut self, bytes: u64) {
        if bytes > 0 {
            self.disk_full = false;
        }
    }

    /// The bytes of all images. A layer that several of them share counts once.
    pub(super) fn layers_size(&self) -> u64 {
        let layers = self.images.values().flat_map(|image| &image.data.layers);
        let mut sizes = BTreeMap::<Digest, u64>::new();
        for layer in layers {
            // The everyday images of one layer have the same digest for it, and their own sizes.
            let size = sizes.entry(layer.chain).or_default();
            *size = self.on_disk(layer).max(*size);
        }
        sizes.values().sum()
    }

    /// The disk as a question about files finds it.
    pub(super) fn disk_for(&self, ask: &FileAsk) -> sh::Disk {
        // Programs ask about files all the time, so the layers are only added up for `df`.
        let image_bytes = if ask.tool() == Some("df") { self.layers_size() } else { 0 };
        sh::Disk { full: self.disk_full, image_bytes }
    }
}

//! What containerd's store of images does otherwise than the engine's own: ids, sizes, names and
//! their removal (moby `daemon/containerd`).
//!
//! An image's id is the digest under which a registry has it, and [`ImageData::manifest`] is that
//! of its manifest for this platform. A name that was pulled with a digest is a name like any
//! other, and keeps its tag: [`Image::digests`] holds `nginx:1.25` with the digest.
//!
//! **Left out:** other platforms, and the contents of attestations. A registry gets one manifest
//! under the digest of the index.

use super::push::packed_size;
use super::removal::Gone;
use super::{Image, in_full};
use crate::engine::Engine;
use crate::registry::{ImageData, Layer, Reference, made_up};
use api::{ApiError, Digest, ImageContent, ImageDeletion, ImageSummary, Release, Timestamp};
use std::collections::BTreeSet;
use support::Rc;

/// An image of a public registry as a release keeps it. Those images are indexes.
pub(super) fn as_stored(release: Release, image: Rc<ImageData>) -> Rc<ImageData> {
    if !release.has_containerd_store() {
        return image;
    }
    let manifest = made_up(&format!("{} amd64", image.id));
    Rc::new(ImageData { id: image.manifest, manifest, ..ImageData::clone(&image) })
}

/// The digest under which a registry has an image that a release has fetched.
pub(in crate::engine) fn digest_of(release: Release, image: &ImageData) -> Digest {
    if release.has_containerd_store() { image.id } else { image.manifest }
}

/// The digest of an image's configuration.
pub(in crate::engine) fn config_digest(release: Release, image: &ImageData) -> Digest {
    match release.has_containerd_store() {
        true => made_up(&format!("{} config", image.manifest)),
        false => image.id,
    }
}

impl Image {
    pub(super) fn references(&self) -> Vec<Reference> {
        self.names().iter().flat_map(|name| Reference::parse(name)).collect()
    }

    /// Adds to the older store's summary what containerd tells.
    pub(super) fn with_content(&self, summary: ImageSummary) -> ImageSummary {
        let ImageData { id, manifest, layers, .. } = &*self.data;
        let size = layers.iter().map(packed_size).sum();
        let names: BTreeSet<_> = self.references().iter().map(Reference::familiar_name).collect();
        let mut repo_digests: Vec<_> = names.into_iter().map(|name| (name, *id)).collect();
        repo_digests.sort_by_key(|(name, _)| in_full(name));
        ImageSummary {
            content: Some(ImageContent { manifest: *manifest, size }),
            size: summary.size + size,
            repo_tags: self.names(),
            repo_digests,
            ..summary
        }
    }
}

/// The names that go together with `named` (`getSameReferences`): a tag takes along the same tag
/// with a digest, and a repository's last tag its bare digest. A bare digest takes all its tags.
fn same_names(named: &Reference, all: &[Reference]) -> Vec<String> {
    let own = all.iter().filter(|it| it.host == named.host && it.path == named.path);
    let is_last = own.clone().all(|it| it.tag.is_none() || it.tag == named.tag);
    let same = own.filter(|it| is_last || named.tag.is_none() || it.tag == named.tag);
    same.map(Reference::familiar).collect()
}

impl Engine {
    /// The bytes that a layer takes. containerd keeps it both packed and unpacked.
    pub(in crate::engine) fn on_disk(&self, layer: &Layer) -> u64 {
        layer.size + if self.release().has_containerd_store() { packed_size(layer) } else { 0 }
    }

    /// Takes from an image the names that `docker rmi` means. Gives the image if it is to go too.
    pub(super) fn remove_references(
        &mut self,
        text: &str,
        force: bool,
        gone: &mut Gone,
        now: Timestamp,
    ) -> Result<Option<Digest>, ApiError> {
        let (image, by_name) = self.lookup(text)?;
        let (id, all) = (image.data.id, image.references());
        let same = by_name.as_ref().or(all.first()).map(|it| same_names(it, &all));
        let same = same.unwrap_or_default();
        let has_others = same.len() < all.len();
        let (names, goes) = match (by_name, self.user_of(id)) {
            (Some(_), _) if has_others => (same, false),
            (Some(name), Some((user, _))) if all.contains(&name) => match force {
                true => (vec![name.familiar()], false),
                false => return Err(self.in_use(text, &name, user, id)),
            },
            _ => {
                self.check_deletion(id, force, has_others && self.user_of(id).is_none())?;
                (image.names(), true)
            }
        };
        for name in names {
            self.untag(id, &name, gone);
            self.image_event(now, "untag", &format!("sha256:{id}"), &name);
        }
        Ok(goes.then_some(id))
    }

    /// Prunes an image's names but those that containers were made with, and with the last name
    /// the image. An image that a container has by its id or digest keeps one name.
    pub(super) fn prune_references(&mut self, id: Digest, gone: &mut Gone, now: Timestamp) {
        let Some(image) = self.images.get(&id) else { return };
        let (all, manifest, own) = (image.names(), image.data.manifest, format!("sha256:{id}"));
        let asked = self.containers.values().flat_map(|it| Reference::parse(&it.config.image));
        let asked = asked.map(Reference::with_default_tag);
        let asked: BTreeSet<_> =
            asked.flat_map(|it| [it.familiar(), it.familiar_tagged()]).collect();
        let mut names: Vec<&String> = all.iter().filter(|name| !asked.contains(*name)).collect();
        let (is_used, takes_all) = (self.user_of(id).is_some(), names.len() == all.len());
        if is_used && takes_all {
            names.pop();
        } else if all.is_empty() {
            names.push(&own);
        }
        for name in names {
            self.untag(id, name, gone);
            self.image_event(now, "untag", &own, name);
        }
        if takes_all && !is_used {
            self.delete_image(id, gone, now);
            if manifest != id {
                gone.lines.push(ImageDeletion::Deleted(format!("sha256:{manifest}")));
            }
        }
    }

    /// Gives a built image its name. BuildKit writes to containerd past the daemon, so an image
    /// that loses its last name here is not kept as a dangling one, even if a container uses it.
    pub(in crate::engine) fn replace_image(
        &mut self,
        id: Digest,
        name: &Reference,
        now: Timestamp,
    ) {
        let former = self.images.with_tag(&name.familiar_tagged()).map(|image| image.data.id);
        self.name_image(id, name, now);
        if let Some(former) = former.filter(|former| !self.is_named(*former)) {
            self.images.remove(&former);
        }
    }
}

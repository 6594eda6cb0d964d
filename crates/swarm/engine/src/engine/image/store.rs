//! The images of an engine by id, with the indexes that keep a build from looking at all of them.

use super::Image;
use crate::registry::ImageData;
use api::{Digest, Timestamp};
use litemap::LiteMap;
use std::collections::BTreeSet;
use std::ops::Deref;
use support::Rc;

#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::engine) struct Images {
    all: LiteMap<Digest, Image>,
    /// A [`key`] for each tag, and one for the step that made the image.
    keys: BTreeSet<(u64, Digest)>,
    by_tagging: BTreeSet<(Option<Timestamp>, Digest)>,
}

/// A short form of a tag, or of a step with its base. Two things may have the same one.
fn key(name: &str, command: &[String]) -> u64 {
    sim::digest(&(name, command))
}

fn keys_of(image: &Image) -> impl Iterator<Item = (u64, Digest)> {
    let step = image.data.committed.iter().map(|how| key(&how.base, &how.command));
    image.tags.iter().map(|tag| key(tag, &[])).chain(step).map(|key| (key, image.data.id))
}

impl Deref for Images {
    type Target = LiteMap<Digest, Image>;

    fn deref(&self) -> &Self::Target {
        &self.all
    }
}

impl Images {
    fn insert(&mut self, image: Image) {
        self.keys.extend(keys_of(&image));
        self.by_tagging.insert((image.tagged, image.data.id));
        self.all.insert(image.data.id, image);
    }

    /// Adds an image without a name, unless it is here already.
    pub(in crate::engine) fn add(&mut self, data: Rc<ImageData>, parent: Option<Digest>) {
        if !self.all.contains_key(&data.id) {
            let (tags, digests) = (BTreeSet::new(), BTreeSet::new());
            self.insert(Image { data, tags, digests, tagged: None, parent });
        }
    }

    pub(in crate::engine) fn remove(&mut self, id: &Digest) -> Option<Image> {
        let image = self.all.remove(id)?;
        for key in keys_of(&image) {
            self.keys.remove(&key);
        }
        self.by_tagging.remove(&(image.tagged, *id));
        Some(image)
    }

    /// Gives an image a tag; another image that had the tag loses it.
    pub(in crate::engine) fn tag(&mut self, id: Digest, tag: &str) {
        if let Some(former) = self.with_tag(tag).map(|image| image.data.id) {
            self.untag(former, tag);
        }
        if let Some(image) = self.all.get_mut(&id) {
            image.tags.insert(tag.to_owned());
            self.keys.insert((key(tag, &[]), id));
        }
    }

    /// Takes a tag, or a repository with its digest, from an image.
    pub(super) fn untag(&mut self, id: Digest, name: &str) {
        let Some(image) = self.all.get_mut(&id) else { return };
        image.digests.retain(|(own, digest)| format!("{own}@sha256:{digest}") != name);
        if image.tags.remove(name) {
            self.keys.remove(&(key(name, &[]), id));
        }
    }

    /// Notes when somebody gave an image a name.
    pub(super) fn set_tagged(&mut self, id: Digest, now: Timestamp) {
        let Some(image) = self.all.get_mut(&id) else { return };
        self.by_tagging.remove(&(image.tagged.replace(now), id));
        self.by_tagging.insert((image.tagged, id));
    }

    /// Notes the digest of an image's manifest in a repository.
    pub(super) fn add_digest(&mut self, id: Digest, repository: String, manifest: Digest) {
        if let Some(image) = self.all.get_mut(&id) {
            image.digests.insert((repository, manifest));
        }
    }

    fn with_key(&self, key: u64) -> impl Iterator<Item = &Image> {
        let found = self.keys.range((key, Digest::default())..);
        found.take_while(move |(own, _)| *own == key).filter_map(|(_, id)| self.all.get(id))
    }

    pub(super) fn with_tag(&self, tag: &str) -> Option<&Image> {
        self.with_key(key(tag, &[])).find(|image| image.tags.contains(tag))
    }

    /// The newest image that a step of a build made of that base.
    pub(in crate::engine) fn made_by(
        &self,
        base: &str,
        command: &[String],
    ) -> Option<&Rc<ImageData>> {
        let parent = api::image_id(base);
        let made = self.with_key(key(base, command)).filter(|image| image.parent == parent);
        let made = made.filter_map(|image| Some((image.data.committed.as_ref()?, &image.data)));
        let same = made.filter(|(how, _)| how.base == base && how.command == command);
        same.max_by_key(|(how, _)| how.at).map(|(_, data)| data)
    }

    /// The image that got a name last.
    pub(in crate::engine) fn last_tagged(&self) -> Option<&Image> {
        self.all.get(&self.by_tagging.last()?.1)
    }

    /// The image whose id begins so, if there is only one.
    pub(super) fn with_prefix(&self, hex: &str) -> Option<&Image> {
        let lowest = Digest::parse(&format!("{hex:0<64}")).filter(|_| !hex.is_empty())?;
        let (Ok(first) | Err(first)) = self.all.find_index(&lowest);
        let at =
            |index| self.all.get_indexed(index).filter(|(id, _)| id.to_string().starts_with(hex));
        at(first).filter(|_| at(first + 1).is_none()).map(|(_, image)| image)
    }
}

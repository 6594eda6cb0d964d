//! `docker rmi` and `docker image prune` (moby `daemon/images/image_delete.go`, `image_prune.go`).

use super::{Image, in_full};
use crate::engine::Engine;
use api::{
    ApiError, ContainerId, Digest, ErrorKind, Filters, ImageDeletion, Reference, Response,
    Timestamp,
};

/// What has gone so far.
#[derive(Default)]
pub(super) struct Gone {
    pub(super) lines: Vec<ImageDeletion>,
    bytes: u64,
}

impl Image {
    /// Its tags and digests, as people write them.
    pub(super) fn names(&self) -> Vec<String> {
        let digests = self.digests.iter().map(|(name, digest)| format!("{name}@sha256:{digest}"));
        let mut all: Vec<String> = self.tags.iter().cloned().chain(digests).collect();
        all.sort_by_key(|name| in_full(name));
        all
    }

    /// It has one tag at most, and digests of that repository alone.
    fn has_one_name(&self) -> bool {
        let names = self.names();
        let first = names.first().map(|name| repository(name));
        self.tags.len() <= 1 && names.iter().all(|name| Some(repository(name)) == first)
    }
}

fn repository(name: &str) -> &str {
    name.split_once('@').or_else(|| name.rsplit_once(':')).map_or(name, |(name, _)| name)
}

impl Engine {
    /// A name goes; with the last one the image, and then those parents that only it has kept.
    pub(in crate::engine) fn image_remove(
        &mut self,
        text: &str,
        force: bool,
        parents: bool,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        let mut gone = Gone::default();
        self.remove_image(text, force, parents, &mut gone, now)?;
        Ok(Response::ImageDeleted(gone.lines))
    }

    fn remove_image(
        &mut self,
        text: &str,
        force: bool,
        parents: bool,
        gone: &mut Gone,
        now: Timestamp,
    ) -> Result<(), ApiError> {
        let doomed = match self.release().has_containerd_store() {
            true => self.remove_references(text, force, gone, now)?,
            false => self.remove_names(text, force, gone, now)?,
        };
        let mut next = doomed.and_then(|id| self.delete_image(id, gone, now)).filter(|_| parents);
        while let Some(id) =
            next.filter(|id| !self.is_named(*id) && self.conflict(*id, false).is_none())
        {
            next = self.delete_image(id, gone, now);
        }
        Ok(())
    }

    /// Takes from an image the names that `docker rmi` means. Gives the image if it is to go too.
    fn remove_names(
        &mut self,
        text: &str,
        force: bool,
        gone: &mut Gone,
        now: Timestamp,
    ) -> Result<Option<Digest>, ApiError> {
        let (image, by_name) = self.lookup(text)?;
        let (id, single, names) = (image.data.id, image.has_one_name(), image.names());
        if let Some(reference) = by_name {
            if let (true, Some((user, _))) = (single && !force, self.user_of(id)) {
                return Err(self.in_use(text, &reference, user, id));
            }
            let own = reference.familiar_name();
            let name = match reference.digest {
                Some(digest) => format!("{own}@sha256:{digest}"),
                None => reference.familiar_tagged(),
            };
            self.untag(id, &name, gone);
            self.untag_event(id, now);
            // digests go with the last tag of their repository
            let others =
                || names.iter().filter(|other| **other != name && repository(other) == own);
            if reference.digest.is_none() && others().all(|other| other.contains('@')) {
                others().for_each(|digest| self.untag(id, digest, gone));
            }
            if self.is_named(id) || self.conflict(id, force).is_some() {
                return Ok(None);
            }
        } else {
            self.check_deletion(id, force, !single)?;
            for name in &names {
                self.untag(id, name, gone);
                self.untag_event(id, now);
            }
        }
        Ok(Some(id))
    }

    pub(super) fn in_use(
        &self,
        typed: &str,
        name: &Reference,
        user: ContainerId,
        id: Digest,
    ) -> ApiError {
        let (typed, name) = (typed.to_owned(), name.familiar());
        self.error(
            409,
            ErrorKind::ImageInUse { typed, name, container: user.short(), image: id.short() },
        )
    }

    /// Refuses to delete an image that something keeps. `several` says that other names do.
    pub(super) fn check_deletion(
        &self,
        id: Digest,
        force: bool,
        several: bool,
    ) -> Result<(), ApiError> {
        let several = (several && !force)
            .then(|| ("must be forced", "image is referenced in multiple repositories".to_owned()));
        let found = self.conflict(id, true).or(several).or_else(|| self.conflict(id, force));
        if let Some((how, why)) = found {
            let why = format!("conflict: unable to delete {} ({how}) - {why}", id.short());
            return Err(ApiError::new(409, why));
        }
        Ok(())
    }

    pub(super) fn is_named(&self, id: Digest) -> bool {
        self.images.get(&id).is_some_and(Image::is_named)
    }

    /// What keeps an image beside its names: whether force helps, and the reason.
    fn conflict(&self, id: Digest, force: bool) -> Option<(&'static str, String)> {
        let keeps_parents = !self.release().has_containerd_store();
        if keeps_parents && self.images.values().any(|image| image.parent == Some(id)) {
            return Some(("cannot be forced", "image has dependent child images".to_owned()));
        }
        let (user, running) = self.user_of(id).filter(|(_, running)| *running || !force)?;
        let (how, word) =
            if running { ("cannot be forced", "running") } else { ("must be forced", "stopped") };
        Some((how, format!("image is being used by {word} container {}", user.short())))
    }

    /// A container made of that image, a running one first.
    pub(super) fn user_of(&self, id: Digest) -> Option<(ContainerId, bool)> {
        let users = self.containers.values().filter(|c| c.image.id == id);
        users.map(|c| (!c.is_running(), c.id)).min().map(|(stopped, id)| (id, !stopped))
    }

    pub(super) fn untag(&mut self, id: Digest, name: &str, gone: &mut Gone) {
        if self.images.contains_key(&id) {
            self.images.untag(id, name);
            gone.lines.push(ImageDeletion::Untagged(name.to_owned()));
        }
    }

    /// An image's name went; the event names the image only.
    fn untag_event(&mut self, id: Digest, now: Timestamp) {
        let text = format!("sha256:{id}");
        self.image_event(now, "untag", &text, &text);
    }

    /// The image and those of its layers that no other image has, top first. Gives its parent.
    pub(super) fn delete_image(
        &mut self,
        id: Digest,
        gone: &mut Gone,
        now: Timestamp,
    ) -> Option<Digest> {
        let image = self.images.remove(&id)?;
        let text = format!("sha256:{id}");
        self.image_event(now, "delete", &text, &text);
        gone.lines.push(ImageDeletion::Deleted(text));
        let mut freed = 0;
        for layer in image.data.layers.iter().rev().take_while(|layer| !self.has_layer(layer.chain))
        {
            freed += self.on_disk(layer);
            if !self.release().has_containerd_store() {
                gone.lines.push(ImageDeletion::Deleted(format!("sha256:{}", layer.chain)));
            }
        }
        gone.bytes += freed;
        self.free_space(freed);
        image.parent
    }

    /// Dangling images, or with `dangling=false` all that no container uses.
    pub(in crate::engine) fn image_prune(
        &mut self,
        filters: &Filters,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        crate::engine::filters::check_keys(
            self.release(),
            filters,
            &["dangling", "label", "label!", "until"],
        )?;
        let all = filters
            .get("dangling")
            .is_some_and(|v| v.iter().any(|v| matches!(v.as_str(), "false" | "0")));
        let parents = self.parents();
        let mut doomed: Vec<(u64, Digest)> = self
            .images
            .values()
            .filter(|image| match parents.contains(&image.data.id) {
                _ if self.release().has_containerd_store() => all || !image.is_named(),
                true => all && image.is_named(),
                false => all || image.tags.is_empty(),
            })
            .filter(|image| crate::engine::filters::has_labels(filters, &image.data.config.labels))
            .filter(|image| self.is_old_enough(image, filters))
            .map(|image| (image.data.created_before_s, image.data.id))
            .collect();
        doomed.sort();
        self.in_map_order(&mut doomed, |(_, id)| {
            let tags = self.images.get(id).into_iter().flat_map(|image| &image.tags);
            tags.map(|tag| self.rank(tag)).min().unwrap_or(usize::MAX)
        });
        let mut gone = Gone::default();
        for (_, id) in doomed {
            if self.release().has_containerd_store() {
                self.prune_references(id, &mut gone, now);
                continue;
            }
            let mut names = self.images.get(&id).map(Image::names).unwrap_or_default();
            if names.is_empty() {
                names.push(id.to_string());
            }
            for name in names {
                // what is in use stays, and a digest may have gone with its tag
                let _refused = self.remove_image(&name, false, true, &mut gone, now);
            }
        }
        self.prune_event(now, "image", gone.bytes);
        let deleted = gone.lines.into_iter().map(|line| match line {
            ImageDeletion::Untagged(name) => format!("untagged: {name}"),
            ImageDeletion::Deleted(id) => format!("deleted: {id}"),
        });
        Ok(Response::Pruned { deleted: deleted.collect(), reclaimed: gone.bytes })
    }
}

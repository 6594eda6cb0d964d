//! The API of images: names, list, inspect, history, tag (moby `daemon/images`).

pub(super) mod archive;
mod changes;
mod commit;
pub(super) mod containerd;
pub(super) mod layers;
pub(super) mod pull;
mod push;
mod removal;
pub(super) mod store;
pub(super) mod talk;

use super::Engine;
use crate::registry::{ImageData, Reference};
use api::{
    ApiError, Digest, Filters, ImageHistoryItem, ImageInspect, ImageSummary, Noun, Response,
    Timestamp,
};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use support::Rc;

/// The image of a build's containers while it has none of its own: no files, no configuration.
pub(super) const SCRATCH: &str = "sha256:";

/// An image on this machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Image {
    pub(crate) data: Rc<ImageData>,
    /// `name:tag`, as people write it.
    pub(crate) tags: BTreeSet<String>,
    /// (`name`, manifest digest).
    pub(crate) digests: BTreeSet<(String, Digest)>,
    /// When it last got a name by `tag` or `commit`.
    pub(crate) tagged: Option<Timestamp>,
    /// The image that it was made of on this machine.
    pub(crate) parent: Option<Digest>,
}

impl Image {
    /// It has a tag or a digest.
    pub(super) fn is_named(&self) -> bool {
        !self.tags.is_empty() || !self.digests.is_empty()
    }
}

/// moby's word for an unknown image.
pub(super) fn no_such_image(reference: &str) -> ApiError {
    ApiError::not_found(Noun::Image, reference)
}

/// A name with its registry, by which the daemon sorts names.
pub(super) fn in_full(name: &str) -> String {
    Reference::parse(name).map(|name| name.to_string()).unwrap_or_default()
}

impl Engine {
    /// By id, by name, or by prefix of an id (moby `GetImage`).
    pub(super) fn find_image(&self, text: &str) -> Result<Rc<ImageData>, ApiError> {
        if text == SCRATCH {
            return Ok(Rc::default());
        }
        self.lookup(text).map(|(image, _)| Rc::clone(&image.data))
    }

    /// The image and, if it was found by name, that name.
    pub(super) fn lookup(&self, text: &str) -> Result<(&Image, Option<Reference>), ApiError> {
        if let Some(id) = api::image_id(text) {
            let image = self.images.get(&id).map(|image| (image, None));
            return image.ok_or_else(|| no_such_image(&format!("sha256:{id}")));
        }
        let parsed = Reference::parse_as(self.release(), text);
        if let Ok(reference) = &parsed {
            let reference = reference.clone().with_default_tag();
            let name = reference.familiar_name();
            let tagged = reference.familiar_tagged();
            let found = match reference.digest {
                Some(digest) if self.release().has_containerd_store() => {
                    let is_own = |other: &Reference| other.familiar_name() == name;
                    self.images.get(&digest).filter(|image| image.references().iter().any(is_own))
                }
                Some(digest) => {
                    self.images.values().find(|i| i.digests.contains(&(name.clone(), digest)))
                }
                None => self.images.with_tag(&tagged),
            };
            if let Some(image) = found {
                return Ok((image, Some(reference)));
            }
        }
        let hex = text.strip_prefix("sha256:").unwrap_or(text);
        match (self.images.with_prefix(hex), parsed) {
            (Some(image), _) => Ok((image, None)),
            (None, Ok(reference)) => Err(no_such_image(&reference.with_default_tag().familiar())),
            (None, Err(error)) => Err(error),
        }
    }

    fn summary_of(&self, image: &Image) -> ImageSummary {
        let users = self.containers.values().filter(|c| c.image.id == image.data.id).count();
        let (created, created_before_s) = built(&image.data);
        let mut repo_tags: Vec<_> = image.tags.iter().cloned().collect();
        let mut repo_digests: Vec<_> = image.digests.iter().cloned().collect();
        repo_tags.sort_by_key(|tag| in_full(tag));
        repo_digests.sort_by_key(|(name, _)| in_full(name));
        let summary = ImageSummary {
            id: image.data.id,
            content: None,
            repo_tags,
            repo_digests,
            created,
            created_before_s,
            size: image.data.size(),
            shared_size: 0,
            labels: image.data.config.labels.clone(),
            containers: u32::try_from(users).unwrap_or(u32::MAX),
        };
        if self.release().has_containerd_store() { image.with_content(summary) } else { summary }
    }

    /// Images that others were made of.
    pub(super) fn parents(&self) -> BTreeSet<Digest> {
        let mut all = BTreeSet::new();
        all.extend(self.images.values().filter_map(|image| image.parent));
        all
    }

    /// The images that `docker images` shows: those on the way to another only if they have a name.
    fn listed(&self, all: bool) -> impl Iterator<Item = &Image> {
        let parents = self.parents();
        self.images.values().filter(move |i| all || i.is_named() || !parents.contains(&i.data.id))
    }

    /// Whether an image passes the filter `until`. containerd goes by when it got its name here.
    fn is_old_enough(&self, image: &Image, filters: &Filters) -> bool {
        let (created, before_s) = match (built(&image.data), image.tagged) {
            ((at, _), tagged) if self.release().has_containerd_store() => (tagged.unwrap_or(at), 0),
            (built, _) => built,
        };
        super::filters::is_before(filters, created, before_s)
    }

    /// Newest first.
    pub(super) fn image_list(
        &self,
        steps: bool,
        filters: &Filters,
    ) -> Result<Vec<ImageSummary>, ApiError> {
        let keys = self.release().pick(
            &["before", "dangling", "label", "reference", "since"][..],
            &["before", "dangling", "label", "reference", "since", "until"],
        );
        super::filters::check_keys(self.release(), filters, keys)?;
        super::filters::check_truth(self.release(), filters, "dangling", &["true", "false"])?;
        let mut bounds = Vec::new();
        for key in ["before", "since"] {
            for name in filters.get(key).into_iter().flatten() {
                bounds.push((key == "before", age(self.find_image(name)?.as_ref())));
            }
        }
        let mut all: Vec<ImageSummary> = Vec::new();
        let dangling = filters.get("dangling").is_some_and(|values| values.contains("true"));
        for image in self.listed(steps && !dangling) {
            let age = age(&image.data);
            let in_time = self.is_old_enough(image, filters)
                && bounds.iter().all(|(before, b)| if *before { age > *b } else { age < *b });
            let mut row = self.summary_of(image);
            let dangling = row.repo_tags.is_empty();
            let wants = filters.get("dangling");
            let fits = wants
                .is_none_or(|v| v.iter().any(|v| matches!(v.as_str(), "true" | "1") == dangling));
            if !in_time || !fits || !super::filters::has_labels(filters, &image.data.config.labels)
            {
                continue;
            }
            if let Some(patterns) = filters.get("reference") {
                row.repo_tags.retain(|tag| patterns.iter().any(|p| matches_reference(p, tag)));
                row.repo_digests.retain(|(name, digest)| {
                    if row.content.is_some() {
                        // containerd derives the digests from the names that are left.
                        return row.repo_tags.iter().any(|tag| matches_reference(name, tag));
                    }
                    let pinned = format!("{name}@sha256:{digest}");
                    patterns
                        .iter()
                        .any(|p| *p == pinned || matches_reference(p, &format!("{name}:")))
                });
                if row.repo_tags.is_empty() && row.repo_digests.is_empty() {
                    continue;
                }
            }
            all.push(row);
        }
        all.sort_by_key(|row| (row.created_before_s, Reverse(row.created), row.id));
        Ok(all)
    }

    pub(super) fn image_inspect(&self, text: &str) -> Result<Response, ApiError> {
        let as_it_is = |error: &ApiError| self.release().pick(error.is_not_found(), true);
        let (image, _) = self.lookup(text).map_err(|error| match as_it_is(&error) {
            true => error,
            false => error.within(&format!("no such image: {text}")),
        })?;
        let data = &image.data;
        let how = data.committed.as_deref();
        let [config, container_config] = archive::configs(data).map(|json| json.to_string());
        Ok(Response::Image(Box::new(ImageInspect {
            summary: self.summary_of(image),
            config,
            container_config,
            layers: data.layers.iter().map(|layer| layer.diff).collect(),
            parent: image.parent,
            docker_version: archive::docker_version(self.release(), data).to_owned(),
            author: how.map(|how| how.author.clone()).unwrap_or_default(),
            comment: data.steps().last().map(|step| step.comment.clone()).unwrap_or_default(),
            container: how.and_then(|how| how.container),
            tagged: image.tagged,
        })))
    }

    /// Newest first. A row has an id as long as the images on the way are here.
    pub(super) fn image_history(&self, text: &str) -> Result<Response, ApiError> {
        let (image, _) = self.lookup(text)?;
        let mut ids = std::iter::successors(Some(image), |image| self.images.get(&image.parent?));
        let rows = history(&image.data).into_iter().rev();
        let rows =
            rows.map(|(row, _)| ImageHistoryItem { id: ids.next().map(|i| i.data.id), ..row });
        Ok(Response::History(rows.collect()))
    }

    pub(super) fn image_tag(
        &mut self,
        source: &str,
        target: &str,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        let id = self.find_image(source)?.id;
        let target = Reference::parse(target).map_err(|text| ApiError::new(400, text))?;
        if target.familiar_name() == "sha256" {
            // moby `daemon/images/store.go`, `reference/store.go`
            let why = "refusing to create an ambiguous tag using digest algorithm as name";
            return Err(ApiError::new(400, why));
        }
        self.name_image(id, &target, now);
        Ok(Response::Done)
    }

    /// Gives an image a name because somebody said so; tells which.
    pub(super) fn name_image(&mut self, id: Digest, name: &Reference, now: Timestamp) -> String {
        let name = name.clone().with_default_tag().familiar_tagged();
        self.images.tag(id, &name);
        self.images.set_tagged(id, now);
        self.image_event(now, "tag", &format!("sha256:{id}"), &name);
        name
    }

    /// An image without a name, unless it is here already.
    pub(super) fn add_image(&mut self, data: ImageData, parent: Option<Digest>) {
        self.images.add(Rc::new(data), parent);
        self.changed();
    }

    /// Bytes of an image's layers that another image has too.
    pub(super) fn shared_size(&self, id: Digest) -> u64 {
        let Some(image) = self.images.get(&id) else {
            return 0;
        };
        let others: Vec<&Image> = self.listed(false).filter(|other| other.data.id != id).collect();
        let shared = image.data.layers.iter().filter(|layer| {
            others.iter().any(|other| other.data.layers.iter().any(|l| l.chain == layer.chain))
        });
        shared.map(|layer| self.on_disk(layer)).sum()
    }

    pub(super) fn image_event(&mut self, now: Timestamp, action: &str, actor: &str, name: &str) {
        // an image that is gone has no labels to tell of
        let found = if action == "delete" { None } else { self.find_image(actor).ok() };
        let mut attributes = found.map(|image| image.config.labels.clone()).unwrap_or_default();
        attributes.insert("name".to_owned(), name.to_owned());
        self.changed();
        self.event(now, "image", action, actor, attributes);
    }

    /// Whether an image, a container or the build cache has that layer, with the same ones below.
    pub(super) fn has_layer(&self, chain: Digest) -> bool {
        let images = self.images.values().map(|image| &image.data);
        let mut used = images.chain(self.containers.values().map(|container| &container.image));
        used.any(|image| image.layers.iter().any(|layer| layer.chain == chain))
            || self.build_cache.has_layer(chain)
    }

    /// An image is on this machine from now on, under that name.
    pub(crate) fn store_image(&mut self, data: Rc<ImageData>, reference: &Reference) {
        let (id, manifest) = (data.id, data.manifest);
        if !self.images.contains_key(&id) {
            self.visit(reference.familiar_name());
        }
        self.images.add(data, None);
        if !self.release().has_containerd_store() {
            self.images.add_digest(id, reference.familiar_name(), manifest);
        } else if reference.digest.is_some() {
            self.images.add_digest(id, reference.familiar_tagged(), id);
        }
        if reference.digest.is_none() {
            self.images.tag(id, &reference.clone().with_default_tag().familiar_tagged());
        }
        self.changed();
    }

    /// Puts an image there at once, as a machine that came with it (lesson set-ups).
    pub fn preload(&mut self, data: Rc<ImageData>, reference: &Reference) {
        self.store_image(containerd::as_stored(self.release(), data), reference);
    }

    /// Whether an image of that name is here.
    #[must_use]
    pub fn has_image(&self, text: &str) -> bool {
        self.lookup(text).is_ok()
    }

    /// The images as `docker images` lists them, with only those tags that name them alone.
    #[must_use]
    pub fn image_summaries(&self) -> Vec<ImageSummary> {
        let mut all = self.image_list(false, &Filters::new()).unwrap_or_default();
        all.iter_mut().for_each(|image| image.repo_tags.retain(|name| !name.contains('@')));
        all
    }
}

/// (instant, seconds before it) when an image was built.
pub(super) fn built(data: &ImageData) -> (Timestamp, u64) {
    match &data.committed {
        Some(committed) if committed.at != Timestamp(0) => (committed.at, 0),
        Some(_) | None => (Timestamp(0), data.created_before_s),
    }
}

/// Larger for older images.
fn age(data: &ImageData) -> (u64, Reverse<Timestamp>) {
    let (created, before_s) = built(data);
    (before_s, Reverse(created))
}

/// The rows of an image's history, oldest first and without ids, and whether each has a layer.
pub(super) fn history(data: &ImageData) -> Vec<(ImageHistoryItem, bool)> {
    let own = data.steps().iter().filter(|step| step.below.is_some()).count();
    let (mut layers, mut rows) = (data.layers.iter(), Vec::new());
    for layer in layers.by_ref().take(data.layers.len().saturating_sub(own)) {
        let row = ImageHistoryItem {
            created_before_s: data.created_before_s,
            created_by: layer.created_by.clone(),
            size: layer.size,
            ..ImageHistoryItem::default()
        };
        rows.push((row, true));
    }
    for step in data.steps() {
        let layer = step.below.as_ref().and_then(|_| layers.next());
        let row = ImageHistoryItem {
            created: step.at,
            created_before_s: if step.at == Timestamp(0) { data.created_before_s } else { 0 },
            created_by: step.created_by.clone(),
            size: layer.map_or(0, |layer| layer.size),
            comment: step.comment.clone(),
            ..ImageHistoryItem::default()
        };
        rows.push((row, layer.is_some()));
    }
    rows
}

/// `reference=` patterns match the whole name, with or without its tag (Go's `path.Match`).
fn matches_reference(pattern: &str, tag: &str) -> bool {
    let parts = |text: &str| text.split('/').map(str::to_owned).collect::<Vec<_>>();
    let matches = |name: &str| {
        let (pattern, name) = (parts(pattern), parts(name));
        pattern.len() == name.len()
            && pattern.iter().zip(&name).all(|(p, n)| os::files::matches(p, n))
    };
    let repository = match tag.contains('@') {
        true => Reference::parse(tag).ok().map(|pinned| pinned.familiar_name()),
        false => tag.rsplit_once(':').map(|(name, _)| name.to_owned()),
    };
    matches(tag) || repository.is_some_and(|name| matches(&name))
}

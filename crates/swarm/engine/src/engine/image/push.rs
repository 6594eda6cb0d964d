//! Sending an image to a registry: the layers that it lacks, the configuration, the manifest
//! (moby `distribution/push_v2.go`, `xfer/upload.go`).
//!
//! **Left out:** five layers at a time (here one follows the other), bars of progress.

use super::containerd::config_digest;
use super::talk::{Next, Said, Talk, failure};
use super::{Image, talk};
use crate::engine::Engine;
use crate::registry::{ImageData, Layer, Reference};
use api::{ApiError, Digest, Response, Timestamp};
use apps::distribution::{MANIFEST, digest, indented};
use os::{HttpResponse, NetAnswer};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// A layer is sent so often before the push is given up (`maxUploadAttempts`).
const ATTEMPTS: u32 = 5;
/// The pause before an attempt grows by so many seconds with each failure.
const PAUSE_S: u32 = 5;
/// A layer is packed and sent at so many bytes a microsecond, after a first delay.
const SPEED: u64 = 40;
const FIRST_DELAY_US: u64 = 100_000;

/// What a push waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::engine) enum Step {
    /// Whether the repository has the next blob.
    Has,
    /// A place to send it to, unless the registry takes it from another repository.
    Begin,
    /// The time that it takes.
    Travel,
    Upload,
    /// So many seconds until the next attempt.
    Pause(u32),
    Manifest,
}

/// The bytes of a layer in a registry: gzip halves a system, and tar adds to a small file.
pub(super) fn packed_size(layer: &Layer) -> u64 {
    if layer.size == 0 { 93 } else { layer.size / 13 * 7 + 120 }
}

/// The image's configuration as its blob holds it.
fn configuration(release: api::Release, image: &ImageData) -> Vec<u8> {
    let mut all = super::archive::describe(release, image, &super::history(image));
    // the builders of public images write no container and no empty field
    if let (None, Some(fields)) = (&image.committed, all.as_object_mut()) {
        fields.shift_remove("container_config");
        if let Some(Value::Object(config)) = fields.get_mut("config") {
            config.retain(|_, value| !value.is_null() && *value != false && *value != "");
        }
    }
    all.to_string().into_bytes()
}

fn manifest(release: api::Release, image: &ImageData) -> Vec<u8> {
    let blob = |kind: &str, size: u64, digest: Digest| {
        let kind = format!("application/vnd.docker.{kind}");
        json!({ "mediaType": kind, "size": size, "digest": format!("sha256:{digest}") })
    };
    let layer = |layer| blob("image.rootfs.diff.tar.gzip", packed_size(layer), layer.blob);
    let size = configuration(release, image).len() as u64;
    indented(&json!({
        "schemaVersion": 2,
        "mediaType": MANIFEST,
        "config": blob("container.image.v1+json", size, config_digest(release, image)),
        "layers": image.layers.iter().map(layer).collect::<Value>(),
    }))
}

impl Talk {
    /// The layer whose turn it is; `None` for the configuration and the manifest.
    fn layer(&self) -> Option<&Layer> {
        let blob = self.blobs.last()?;
        self.image.as_ref()?.layers.iter().find(|layer| layer.blob == *blob)
    }

    /// The digest by which the lines of a push name a layer.
    fn name_of(&self, layer: &Layer) -> Digest {
        if self.is_by_containerd() { layer.blob } else { layer.diff }
    }

    /// Asks for the next blob; behind the last one the manifest goes.
    fn offer(&mut self) -> Next {
        if let Some(blob) = self.blobs.last() {
            return self.ask(talk::Step::Push(Step::Has), "HEAD", &format!("blobs/sha256:{blob}"));
        }
        let Reference { path, tag, .. } = &self.reference;
        let path = format!("/v2/{path}/manifests/{}", tag.as_deref().unwrap_or_default());
        let body =
            self.image.as_deref().map(|image| manifest(self.release, image)).unwrap_or_default();
        self.send(talk::Step::Push(Step::Manifest), "PUT", path, body)
    }
}

impl Engine {
    /// The tags that a push is to send.
    pub(super) fn find_tags(&mut self, talk: &mut Talk) -> Result<(), ApiError> {
        let reference = &talk.reference;
        self.line(talk.call, format!("The push refers to repository [{}]", reference.name_only()));
        let name = reference.familiar_name();
        let named = self.images.values().flat_map(|image| &image.tags);
        let own = named.filter_map(|tag| tag.rsplit_once(':')).filter(|(own, _)| *own == name);
        let tags: BTreeSet<&str> = own.map(|(_, tag)| tag).collect();
        if talk.is_by_containerd() && reference.tag.is_some() {
            // containerd looks for the image before it meets the registry.
            talk.blobs = self.image_to_push(talk)?.layers.iter().map(|it| it.blob).collect();
        } else if tags.is_empty() {
            return Err(failure(format!("An image does not exist locally with the tag: {name}")));
        }
        talk.tags = match &reference.tag {
            Some(tag) => vec![tag.clone()],
            None => tags.into_iter().rev().map(str::to_owned).collect(),
        };
        Ok(())
    }

    fn image_to_push(&self, talk: &Talk) -> Result<support::Rc<ImageData>, ApiError> {
        let name = talk.reference.familiar();
        self.find_image(&name).map_err(|_| failure(format!("tag does not exist: {name}")))
    }

    pub(super) fn push_next_tag(&mut self, talk: &mut Talk) -> Said {
        let Some(tag) = talk.tags.pop() else { return Ok(Next::Done(Response::Done)) };
        talk.reference.tag = Some(tag);
        let image = self.image_to_push(talk)?;
        let layers = image.layers.iter().map(|layer| layer.blob);
        talk.blobs = [config_digest(talk.release, &image)].into_iter().chain(layers).collect();
        let status = if talk.is_by_containerd() { "Waiting" } else { "Preparing" };
        for layer in image.layers.iter().rev() {
            self.status(talk.call, talk.name_of(layer), status);
        }
        talk.image = Some(image);
        Ok(talk.offer())
    }

    /// Another repository of the same registry that had the next layer when it came or went: the
    /// one whose name begins most like this one's, then the latest.
    fn source(&self, talk: &Talk) -> Option<String> {
        let (blob, Reference { host, path, .. }) = (talk.layer()?.blob, &talk.reference);
        let has = |image: &&Image| image.data.layers.iter().any(|layer| layer.blob == blob);
        let holders =
            self.images.values().filter(has).flat_map(|image| self.summary_of(image).repo_digests);
        let holders: BTreeSet<String> = holders.map(|(name, _)| name).collect();
        let sources = self.visited.iter().filter(|name| holders.contains(name.as_str()));
        let sources = sources.filter_map(|name| Reference::parse(name).ok());
        let sources = sources.filter(|source| source.host == *host && source.path != *path);
        let alike = |other: &String| {
            other.split('/').zip(path.split('/')).take_while(|(one, two)| one == two).count()
        };
        sources.map(|source| source.path).max_by_key(alike)
    }

    fn tell_layer(&mut self, talk: &Talk, status: &str) {
        if let Some(layer) = talk.layer() {
            self.status(talk.call, talk.name_of(layer), status);
        }
    }

    fn blob_is_there(&mut self, talk: &mut Talk, status: &str) -> Next {
        self.tell_layer(talk, status);
        talk.blobs.pop();
        talk.failures = 0;
        talk.offer()
    }

    pub(super) fn push_hears(
        &mut self,
        talk: &mut Talk,
        step: Step,
        answer: NetAnswer,
        now: Timestamp,
    ) -> Said {
        let verb = if step == Step::Begin { "Post" } else { "Put" };
        let (code, error) = match (step, talk.response(verb, answer)) {
            (Step::Has, Ok(HttpResponse { status: 200, .. })) => {
                return Ok(self.blob_is_there(talk, "Layer already exists"));
            }
            (Step::Has, _) => {
                let from = self.source(talk).zip(talk.blobs.last());
                let from = from.map(|(from, blob)| format!("?from={from}&mount=sha256:{blob}"));
                let below = format!("blobs/uploads/{}", from.unwrap_or_default());
                return Ok(talk.ask(talk::Step::Push(Step::Begin), "POST", &below));
            }
            (Step::Begin, Ok(HttpResponse { status: 201, .. })) => {
                let from = self.source(talk).unwrap_or_default();
                return Ok(self.blob_is_there(talk, &format!("Mounted from {from}")));
            }
            (Step::Begin, Ok(HttpResponse { status: 202, headers, .. })) => {
                headers.get("Location").clone_into(&mut talk.url);
                talk.step = talk::Step::Push(Step::Travel);
                let us = talk.layer().map_or(0, |layer| FIRST_DELAY_US + layer.size / SPEED);
                return Ok(Next::Wait(us));
            }
            (Step::Upload, Ok(HttpResponse { status: 201, .. })) => {
                return Ok(self.blob_is_there(talk, "Pushed"));
            }
            (Step::Manifest, Ok(HttpResponse { status: 201, headers, .. })) => {
                let manifest = digest(headers.get("Docker-Content-Digest")).unwrap_or_default();
                self.tag_is_there(talk, manifest, now);
                return self.push_next_tag(talk);
            }
            (_, Ok(response)) => talk.refusal(&response),
            (_, Err(error)) => (String::new(), error),
        };
        talk.failures += 1;
        let hopeless = talk.is_by_containerd()
            || matches!(code.as_str(), "UNAUTHORIZED" | "DENIED" | "UNSUPPORTED");
        if hopeless || talk.failures == ATTEMPTS || talk.layer().is_none() {
            return Err(error);
        }
        talk.step = talk::Step::Push(Step::Pause(talk.failures * PAUSE_S));
        Ok(self.push_waited(talk))
    }

    /// A second of a pause is over, or the time that a blob takes.
    pub(super) fn push_waited(&mut self, talk: &mut Talk) -> Next {
        if let talk::Step::Push(Step::Pause(left)) = talk.step {
            let Some(later) = left.checked_sub(1) else { return talk.offer() };
            let unit = if left == 1 { "second" } else { "seconds" };
            self.tell_layer(talk, &format!("Retrying in {left} {unit}"));
            talk.step = talk::Step::Push(Step::Pause(later));
            return Next::Wait(1_000_000);
        }
        let place = talk.url.find("/v2/").and_then(|at| talk.url.get(at..)).unwrap_or_default();
        let blob = talk.blobs.last().copied().unwrap_or_default();
        let body = match talk.layer() {
            Some(layer) => format!("{}\n", layer.created_by).into_bytes(),
            None => talk
                .image
                .as_deref()
                .map(|image| configuration(talk.release, image))
                .unwrap_or_default(),
        };
        let path = format!("{place}&digest=sha256%3A{blob}");
        talk.send(talk::Step::Push(Step::Upload), "PUT", path, body)
    }

    fn tag_is_there(&mut self, talk: &Talk, digest: Digest, now: Timestamp) {
        let (Some(image), Some(tag)) = (&talk.image, &talk.reference.tag) else { return };
        let (name, size) = (talk.reference.familiar_name(), manifest(talk.release, image).len());
        self.line(talk.call, format!("{tag}: digest: sha256:{digest} size: {size}"));
        if !talk.is_by_containerd() {
            self.images.add_digest(image.id, name.clone(), digest);
        }
        self.visit(name);
        self.tag_done(talk, "push", now);
    }
}

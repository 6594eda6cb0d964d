//! BuildKit's last step: the last stage becomes an image of the store, and gets its names.

use super::kit::{Kit, Task};
use super::{Build, Next, STEP_US, Stage, keys};
use crate::engine::Engine;
use crate::engine::image::containerd::config_digest;
use crate::registry::{Committed, ImageData, Reference, Step, made_up};
use api::{BuildItem, Complaint, Digest, Response, StepEnd, Timestamp};
use support::Rc;

impl Engine {
    /// Stores the last stage as an image. The same layers and rows make the same image again.
    pub(super) fn export(&mut self, build: &mut Build, kit: &mut Kit, now: Timestamp) -> Next {
        self.show_bases(build, kit, true);
        self.report(build, BuildItem::Begin("exporting to image".to_owned()));
        let Stage { image, mut config, author, .. } = build.stage.take().unwrap_or_default();
        let image = image.unwrap_or_default();
        config.labels.extend(build.options.labels.clone());
        // A row without a layer has no time of its own, and takes that of the next layer. An image
        // without a layer of its own is as old as its base.
        let made = |step: &Step| step.at != Timestamp(0);
        let at = image.steps().iter().rfind(|step| made(step)).map_or(Timestamp(0), |step| step.at);
        let (mut steps, mut next) = (image.steps().to_vec(), at);
        for step in steps.iter_mut().rev() {
            match made(step) {
                true => next = step.at,
                false => *step = Rc::new(Step { at: next, ..Step::clone(step) }),
            }
        }
        let rows: Vec<&str> = steps.iter().map(|step| step.created_by.as_str()).collect();
        let id = keys::image(image.layers.last().map(|top| top.chain), &config, &rows);
        if !image.layers.is_empty() {
            self.part(build, "exporting layers".to_owned(), (0, 0), true);
        }
        let committed =
            Some(Box::new(Committed { at, author, steps, is_built: true, ..Committed::default() }));
        let manifest = made_up(&format!("{id} manifest"));
        let mut image = ImageData { id, manifest, config, committed, ..ImageData::clone(&image) };
        if self.release().has_containerd_store() {
            image.id = self.export_manifests(build, &image, kit.options.attests, now);
        }
        kit.todo.push(Task::Name(image.id));
        self.add_image(image, None);
        Next::Later(STEP_US.1)
    }

    /// Gives the image's id in containerd's store. An attestation tells when the image was built,
    /// so with one every build has an id of its own.
    fn export_manifests(
        &mut self,
        build: &Build,
        image: &ImageData,
        attests: bool,
        now: Timestamp,
    ) -> Digest {
        let attestation = keys::attestation(image.manifest, &self.facts.hostname, now);
        let index = keys::index(attestation);
        let all = [
            ("manifest", image.manifest),
            ("config", config_digest(self.release(), image)),
            ("attestation manifest", attestation),
            ("manifest list", index),
        ];
        for (what, digest) in all.into_iter().take(if attests { 4 } else { 2 }) {
            self.part(build, format!("exporting {what} sha256:{digest}"), (0, 0), true);
        }
        if attests { index } else { image.manifest }
    }

    fn report_name(&mut self, build: &Build, name: &str) {
        self.part(build, format!("naming to {name}"), (0, 0), true);
        if self.release().has_containerd_store() {
            self.part(build, format!("unpacking to {name}"), (0, 0), true);
        }
    }

    pub(super) fn name_built(
        &mut self,
        build: &Build,
        id: Digest,
        now: Timestamp,
    ) -> Result<Next, Complaint> {
        let text = format!("sha256:{id}");
        self.find_image(&text).map_err(|why| why.message)?;
        let by_containerd = self.release().has_containerd_store();
        if !by_containerd {
            self.part(build, format!("writing image {text}"), (0, 0), true);
        } else if build.options.tags.is_empty() {
            self.report_name(build, &format!("moby-dangling@{text}"));
        }
        for tag in &build.options.tags {
            let name = Reference::parse(tag)?;
            let name = if by_containerd { name.with_default_tag() } else { name };
            self.report_name(build, &name.to_string());
            if name.digest.is_some() {
                return Err("refusing to create a tag with a digest reference".into());
            }
            if by_containerd {
                self.replace_image(id, &name, now);
            } else {
                self.name_image(id, &name, now);
            }
        }
        self.image_event(now, "create", &text, &text);
        self.report(build, BuildItem::End(StepEnd::Done));
        Ok(Next::End(Response::Created { id: text, warnings: Vec::new() }))
    }
}

//! `docker load`: images from an archive that `docker save` wrote (moby
//! `image/tarexport/load.go`).

use super::json::{text, texts};
use super::{Archive, about_path, damaged, json, oci, unpack};
use crate::engine::Engine;
use crate::engine::build::kit;
use crate::engine::image::layers;
use crate::engine::image::layers::WHITEOUT;
use crate::registry::{ImageData, Layer, Reference, Step, made_up};
use api::{Complaint, Digest, Item, PullItem, Timestamp};
use os::files::{FileTree, Node};
use serde_json::Value;
use support::Rc;

/// Where the daemon unpacks an archive, as its errors name it.
const PLACE: &str = "/var/lib/docker/tmp/docker-import";

impl Archive {
    fn file(&mut self, path: &str) -> Result<Vec<u8>, Complaint> {
        let found = self.files.read(path);
        let bytes = found.map_err(|why| format!("open {PLACE}/{path}: {}", why.go_text()))?;
        self.count(bytes.len() as u64)?;
        Ok(bytes)
    }

    fn json(&mut self, path: &str) -> Result<Value, Complaint> {
        let bytes = self.file(path)?;
        serde_json::from_str(&String::from_utf8_lossy(&bytes))
            .map_err(|why| format!("{path}: {why}").into())
    }

    /// Lays a layer over an image's files. Gives the bytes of its contents and of its file.
    fn lay(&mut self, path: &str, files: &mut FileTree) -> Result<(u64, u64), Complaint> {
        let bytes = self.file(path)?;
        let members =
            os::tar::unpack(&bytes).map_err(|why| damaged(self.release, why.go_text()))?;
        let size = layers::size(&members);
        self.count(size + (members.len() * layers::HEADER) as u64)?;
        for member in members {
            let (path, entry) = (format!("/{}", member.0), &member.1);
            let (dir, name) = path.rsplit_once('/').unwrap_or_default();
            let done = match (name.strip_prefix(WHITEOUT), &entry.node) {
                (Some(name), _) => files.remove_all(&format!("{dir}/{name}"), self.now).or(Ok(())),
                (None, Node::Dir(_)) if files.is_dir(&path) => files
                    .set_mode(&path, entry.mode, self.now)
                    .and_then(|()| files.set_owner(&path, entry.owner, self.now)),
                (None, Node::Dir(_) | Node::File(_)) => {
                    // a file may take a directory's place
                    let _absent = files.remove_all(&path, self.now);
                    os::tar::extract(files, "/", &member, self.now)
                }
            };
            done.map_err(|why| damaged(self.release, why.go_text()))?;
        }
        Ok((size, bytes.len() as u64))
    }

    /// The image that an entry of the manifest describes, and the bytes that each layer shows.
    fn image(&mut self, entry: &Value) -> Result<(ImageData, Vec<u64>), Complaint> {
        let name = text(&entry["Config"]);
        let file = self.json(&name)?;
        let (paths, diffs) = (texts(&entry["Layers"]), texts(&file["rootfs"]["diff_ids"]));
        let rows = file["history"].as_array().map_or(&[][..], Vec::as_slice);
        let with_layer = rows.iter().filter(|row| row["empty_layer"] != true).count();
        if paths.len() != diffs.len() || with_layer != diffs.len() {
            let (expected, found) = (paths.len(), with_layer.min(diffs.len()));
            return Err(format!(
                "invalid manifest, layers length mismatch: expected {expected}, got {found}"
            )
            .into());
        }
        let id = Digest::parse(name.trim_start_matches(oci::BLOBS).trim_end_matches(".json"));
        let id = id.unwrap_or_else(|| made_up(&file.to_string()));
        let (manifest, config) = (made_up(&format!("{id} manifest")), json::read_config(&file));
        let mut image = ImageData { id, manifest, config, ..ImageData::default() };
        let (mut how, mut shown) = (json::read_making(&file), Vec::new());
        let mut stored = paths.iter().zip(&diffs);
        for row in rows {
            self.count(0)?;
            let (created_by, mut below) = (text(&row["created_by"]), None);
            if row["empty_layer"] != true
                && let Some((path, diff)) = stored.next()
            {
                below = Some(image.files.clone());
                let (size, packed) = self.lay(path, &mut image.files)?;
                let about = self.json(&about_path(path)).unwrap_or_default();
                let diff = api::image_id(diff).unwrap_or_else(|| made_up(diff));
                let known = |key: &str| Digest::parse(&text(&about[key])).unwrap_or(diff);
                let size = about["Size"].as_u64().filter(|size| *size < 1 << 40).unwrap_or(size);
                shown.push(packed.max(size));
                let (blob, chain, created_by) = (known("blob"), known("chain"), created_by.clone());
                image.layers.push(Layer { blob, diff, chain, size, created_by });
            }
            match json::instant(&row["created"]) {
                Err(before_s) if how.steps.is_empty() && row["comment"] != kit::COMMENT => {
                    image.created_before_s = before_s
                }
                at => {
                    how.at = at.unwrap_or(how.at).min(self.now);
                    let comment = text(&row["comment"]);
                    how.steps.push(Rc::new(Step { at: how.at, created_by, comment, below }));
                }
            }
        }
        image.committed = (!how.steps.is_empty()).then(|| Box::new(how));
        Ok((image, shown))
    }
}

impl Engine {
    pub(super) fn load(
        &mut self,
        call: u64,
        bytes: &[u8],
        quiet: bool,
        now: Timestamp,
    ) -> Result<(), Complaint> {
        let release = self.release();
        let mut archive = Archive { release, files: unpack(release, bytes, now)?, work: 0, now };
        if !archive.files.exists("manifest.json") {
            // the daemon takes it for the format before 1.10, in which each folder is a layer
            let names = archive.files.list("/").unwrap_or_default();
            let folder = names.iter().find(|name| archive.files.is_dir(name));
            archive
                .file(&folder.map_or("repositories".to_owned(), |name| format!("{name}/json")))?;
        }
        if self.disk_full {
            return Err(damaged(release, "no space left on device".to_owned()));
        }
        let mut last = Vec::new();
        for entry in archive.json("manifest.json")?.as_array().into_iter().flatten() {
            let (image, shown) = archive.image(entry)?;
            for (layer, total) in image.layers.iter().zip(shown) {
                if !quiet && !release.has_containerd_store() && !self.has_layer(layer.chain) {
                    let (id, status) = (layer.diff.short(), "Loading layer".to_owned());
                    let item = PullItem::Layer { id, status, current: total, total };
                    self.item(call, Item::Pull(item));
                }
            }
            let id = image.id;
            self.add_image(image, None);
            let mut lines = Vec::new();
            for tag in texts(&entry["RepoTags"]) {
                archive.count(0)?;
                let name = Reference::parse(&tag)?.with_default_tag().familiar_tagged();
                if let Some(old) = self.find_image(&name).ok().filter(|old| old.id != id)
                    && !release.has_containerd_store()
                {
                    lines.push(format!(
                        "The image {name} already exists, renaming the old one with ID sha256:{} \
                         to empty string",
                        old.id
                    ));
                }
                self.images.tag(id, &name);
                lines.push(format!("Loaded image: {name}"));
            }
            let id = format!("sha256:{id}");
            if lines.is_empty() {
                last.push(format!("Loaded image ID: {id}"));
            }
            lines.into_iter().for_each(|line| self.item(call, Item::Pull(PullItem::Line(line))));
            self.image_event(now, "load", &id, &id);
        }
        last.into_iter().for_each(|line| self.item(call, Item::Pull(PullItem::Line(line))));
        Ok(())
    }
}

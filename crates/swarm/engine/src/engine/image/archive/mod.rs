//! Images and containers as tar archives: `save`, `load`, `export`, `import` (moby
//! `image/tarexport`, `daemon/export.go`, `daemon/images/image_import.go`).
//!
//! A saved image has Docker's files: `manifest.json`, its configuration, and a `layer.tar` for each
//! layer. An image of a registry has one tree for all its layers, which its top layer holds. The
//! file `json` beside a layer has the size and the digests by which the lab knows it. 29 keeps
//! these files as blobs of the OCI layout, and adds that layout's index and manifests.
//!
//! **Left out:** archives of more than 16 MiB, of Docker before 1.10, without `manifest.json`, and
//! packed with bzip2 or xz. Programs from a real Docker's archive do not run. A blob's name is not
//! the hash of its bytes.

mod json;
mod load;
mod oci;

pub(in crate::engine) use json::{configs, describe, docker_version};

use super::layers;
use super::layers::{Making, Members};
use crate::engine::Engine;
use crate::registry::{Committed, ImageConfig, ImageData, Reference, made_up};
use api::{ApiError, Complaint, ErrorKind, ImageWork, Release, Response, Timestamp};
use json::object;
use os::files::{Entry, FileTree};
use os::tar::{self, Damage};
use serde_json::{Map, Value};
use support::Rc;

/// Bytes that are read or written for one archive. Images may name one layer again and again.
const MAX_WORK: u64 = 64 << 20;

/// An image, and its names in an archive.
type Saved = (Rc<ImageData>, Vec<String>);

/// The files of an archive of images.
struct Archive {
    release: Release,
    files: FileTree,
    /// Counts up to [`MAX_WORK`].
    work: u64,
    now: Timestamp,
}

fn damaged(release: Release, why: impl Into<Complaint>) -> Complaint {
    why.into().within(|why| ErrorKind::DamagedArchive(why.to_owned()).worded(release))
}

/// The files of an archive.
pub(in crate::engine) fn unpack(
    release: Release,
    bytes: &[u8],
    now: Timestamp,
) -> Result<FileTree, Complaint> {
    let mut files = FileTree::new();
    for member in tar::unpack(bytes).map_err(|why| damaged(release, why.go_text()))? {
        tar::extract(&mut files, "/", &member, now)
            .map_err(|why| damaged(release, why.go_text()))?;
    }
    Ok(files)
}

/// An archive that can be read again.
fn pack(members: &Members) -> Result<Vec<u8>, Complaint> {
    let headers = 3 * layers::HEADER * members.len();
    match layers::size(members) + headers as u64 > tar::MAX_BYTES as u64 {
        true => Err(Damage::Large.go_text()),
        false => Ok(tar::pack(members)),
    }
}

/// The tree that an image has up to each of its layers.
fn trees(image: &ImageData) -> Vec<FileTree> {
    let mut all: Vec<_> = image.steps().iter().filter_map(|step| step.below.clone()).collect();
    all.push(image.files.clone());
    let mut trees = vec![FileTree::new(); image.layers.len().saturating_sub(all.len())];
    let surplus = all.len().saturating_sub(image.layers.len());
    trees.extend(all.into_iter().skip(surplus));
    trees
}

/// Where an archive has the layer of that name.
fn layer_path(release: Release, name: &str) -> String {
    release.pick(format!("{name}/layer.tar"), format!("{}{name}", oci::BLOBS))
}

/// Where an archive has the file about the layer at `path`.
fn about_path(path: &str) -> String {
    match path.strip_prefix(oci::BLOBS) {
        Some(name) => format!("{}{}", oci::BLOBS, made_up(name)),
        None => path.replace("layer.tar", "json"),
    }
}

impl Archive {
    fn count(&mut self, bytes: u64) -> Result<(), Complaint> {
        self.work += bytes + 4096;
        match self.work > MAX_WORK {
            true => api::lacking(api::note!("note.image.archive")),
            false => Ok(()),
        }
    }

    fn put(&mut self, path: &str, bytes: Vec<u8>) -> Result<(), Complaint> {
        self.count(bytes.len() as u64)?;
        let member = (path.to_owned(), Entry::file(bytes, self.now));
        Ok(tar::extract(&mut self.files, "/", &member, self.now).map_err(|why| why.go_text())?)
    }

    /// Writes an image's layers. Gives their names.
    fn put_layers(
        &mut self,
        release: Release,
        image: &ImageData,
    ) -> Result<Vec<String>, Complaint> {
        let (mut folders, mut below) = (Vec::<String>::new(), FileTree::new());
        for (layer, tree) in image.layers.iter().zip(trees(image)) {
            let bytes = pack(&layers::between(&below, &tree)?)?;
            let parent = folders.last().cloned().unwrap_or_default();
            let id =
                made_up(&format!("{parent} {} {}", layer.chain, String::from_utf8_lossy(&bytes)));
            let about = object(vec![
                ("id", id.to_string().into()),
                ("parent", parent.into()),
                ("Size", layer.size.into()),
                ("blob", layer.blob.to_string().into()),
                ("chain", layer.chain.to_string().into()),
                ("os", "linux".into()),
            ]);
            let about = about.to_string().into_bytes();
            if release == Release::V20_10 {
                self.put(&format!("{id}/VERSION"), b"1.0".to_vec())?;
            }
            let path = layer_path(release, &id.to_string());
            self.put(&about_path(&path), about)?;
            self.put(&path, bytes)?;
            folders.push(id.to_string());
            below = tree;
        }
        Ok(folders)
    }
}

/// The archive of a whole tree.
fn pack_tree(files: &FileTree) -> Result<Response, Complaint> {
    pack(&layers::between(&FileTree::new(), files)?).map(Response::Bytes)
}

impl Engine {
    /// `None`: answered later.
    pub(in crate::engine) fn image_work(
        &mut self,
        call: u64,
        work: ImageWork,
        now: Timestamp,
    ) -> Option<Result<Response, ApiError>> {
        let refused = |why| ApiError::new(500, why);
        Some(match work {
            ImageWork::Build(options) => Err(refused(self.build(call, *options, now).err()?)),
            ImageWork::PruneCache(wish) => self.prune_cache(&wish, now).map_err(refused),
            ImageWork::Save { images } => self.save(&images, now).map_err(refused),
            ImageWork::Load { archive, quiet } => Ok(match self.load(call, &archive, quiet, now) {
                Ok(()) => Response::Done,
                Err(why) => Response::Exit { code: 1, error: self.tell_note(call, why) },
            }),
            ImageWork::Export { container } => self.find(&container).and_then(|id| {
                let archive = pack_tree(&self.files_to_keep(id)).map_err(refused)?;
                self.container_event(now, id, "export", &[]);
                Ok(archive)
            }),
            ImageWork::Import { source, archive, reference, message, changes } => {
                let mut making = Making {
                    config: ImageConfig::default(),
                    files: FileTree::new(),
                    comment: if message.is_empty() {
                        "Imported from -".to_owned()
                    } else {
                        message
                    },
                    how: Committed::default(),
                };
                super::changes::apply(self.release(), &changes, &mut making.config).and_then(|()| {
                    if api::is_url(&source) {
                        return Err(refused(api::no_download(&source)));
                    }
                    making.files = unpack(self.release(), &archive, now).map_err(refused)?;
                    self.import(making, &reference, now).map_err(refused)
                })
            }
        })
    }

    fn import(
        &mut self,
        making: Making,
        name: &str,
        now: Timestamp,
    ) -> Result<Response, Complaint> {
        let name = (!name.is_empty()).then(|| Reference::parse(name)).transpose()?;
        if name.as_ref().is_some_and(|name| name.digest.is_some()) {
            return Err("cannot import digest reference".into());
        }
        let digest = self.derive(&ImageData::default(), making, now)?;
        if let Some(name) = name {
            self.name_image(digest, &name, now);
        }
        let id = format!("sha256:{digest}");
        self.image_event(now, "import", &id, &id);
        Ok(Response::Created { id, warnings: Vec::new() })
    }

    /// The images that words mean, each with the names that go into the archive. A repository
    /// without a tag means all its tags.
    fn to_save(&self, words: &[String]) -> Result<Vec<Saved>, Complaint> {
        let mut all: Vec<Saved> = Vec::new();
        for word in words {
            let mut found = Vec::new();
            let name = Reference::parse(word).ok().filter(|name| name.digest.is_none());
            for image in self.images.values() {
                let meant = |tag: &&String| match &name {
                    Some(name) if name.is_name_only() => {
                        tag.rsplit_once(':').is_some_and(|(own, _)| own == name.familiar_name())
                    }
                    Some(name) => **tag == name.familiar_tagged(),
                    None => false,
                };
                let tags = image.tags.iter().filter(meant);
                found.extend(tags.map(|tag| (Rc::clone(&image.data), Some(tag.clone()))));
            }
            if found.is_empty() {
                let image = self.find_image(word).map_err(|why| match &name {
                    _ if self.release().has_containerd_store() => why.message,
                    Some(name) if name.is_name_only() => format!("No such image: {word}"),
                    Some(_) => "reference does not exist".to_owned(),
                    None => why.message,
                })?;
                found.push((image, None));
            }
            for (image, tag) in found {
                match all.iter_mut().find(|(known, _)| known.id == image.id) {
                    Some((_, tags)) => tags.extend(tag.filter(|tag| !tags.contains(tag))),
                    None => all.push((image, tag.into_iter().collect())),
                }
            }
        }
        Ok(all)
    }

    fn save(&mut self, words: &[String], now: Timestamp) -> Result<Response, Complaint> {
        let mut archive = Archive { release: self.release(), files: FileTree::new(), work: 0, now };
        let (mut manifest, mut repositories) = (Vec::new(), Map::new());
        let (release, mut index) = (self.release(), Vec::new());
        for (image, tags) in self.to_save(words)? {
            let folders = archive.put_layers(release, &image)?;
            let name = release
                .pick(format!("{}.json", image.id), layer_path(release, &image.id.to_string()));
            let described = json::describe(release, &image, &super::history(&image));
            archive.put(&name, described.to_string().into_bytes())?;
            for (repository, tag) in tags.iter().filter_map(|tag| tag.rsplit_once(':')) {
                let known = repositories.entry(repository).or_insert(Value::Null);
                known[tag] = folders.last().cloned().into();
            }
            let layers: Vec<String> = folders.iter().map(|id| layer_path(release, id)).collect();
            if release >= Release::V29 {
                index.extend(archive.put_manifest(&name, &layers, &tags)?);
            }
            let mut entry = object(vec![("Config", name.into())]);
            entry["RepoTags"] = if tags.is_empty() { Value::Null } else { tags.into() };
            entry["Layers"] = layers.into();
            manifest.push(entry);
            let id = format!("sha256:{}", image.id);
            self.image_event(now, "save", &id, &id);
        }
        archive.put("manifest.json", format!("{}\n", Value::Array(manifest)).into())?;
        if release >= Release::V29 {
            archive.put_index(index)?;
        }
        if !repositories.is_empty() && !release.has_containerd_store() {
            archive.put("repositories", format!("{}\n", Value::from(repositories)).into())?;
        }
        pack_tree(&archive.files)
    }
}

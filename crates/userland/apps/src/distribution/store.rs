//! A registry's files: blobs by their digests, and links to them in the folder of each repository
//! (distribution `registry/storage/paths.go`).

use api::{Digest, Timestamp};
use os::{Errno, FileTree};
use serde_json::Value;
use std::collections::BTreeSet;

/// The storage below one root directory.
pub struct Store<'a> {
    /// The tree that holds them.
    pub files: &'a mut FileTree,
    /// `rootdirectory` of the configuration.
    pub root: &'a str,
    /// The time of what is written.
    pub now: Timestamp,
}

/// The digest in `sha256:HEX`.
pub fn digest(text: &str) -> Option<Digest> {
    Digest::parse(text.strip_prefix("sha256:")?)
}

/// The blobs that a manifest names: the configuration, then the layers.
pub fn blobs_of(manifest: &[u8]) -> Option<Vec<Digest>> {
    let manifest: Value = serde_json::from_slice(manifest).ok()?;
    let all = [manifest.get("config")?].into_iter().chain(manifest.get("layers")?.as_array()?);
    all.map(|blob| digest(blob.get("digest")?.as_str()?)).collect()
}

/// The folder of a repository, or of all of them if `name` is empty.
pub fn repository(root: &str, name: &str) -> String {
    format!("{root}/docker/registry/v2/repositories/{name}")
}

/// The folder of a blob, from the root.
fn blob_folder(blob: Digest) -> String {
    format!("/docker/registry/v2/blobs/sha256/{:02x}/{blob}", blob.0[0])
}

impl Store<'_> {
    /// The folder of a tag, or of all tags if `tag` is empty.
    pub(super) fn tag(&self, name: &str, tag: &str) -> String {
        format!("{}/_manifests/tags/{tag}", repository(self.root, name))
    }

    /// The folder that makes a manifest one of this repository.
    pub(super) fn revision(&self, name: &str, manifest: Digest) -> String {
        format!("{}/_manifests/revisions/sha256/{manifest}", repository(self.root, name))
    }

    /// The folder that makes a blob one of this repository.
    pub fn layer(&self, name: &str, blob: Digest) -> String {
        format!("{}/_layers/sha256/{blob}", repository(self.root, name))
    }

    /// Writes a file, and the folders above it.
    pub(super) fn write(&mut self, folder: &str, file: &str, bytes: &[u8]) -> Result<(), Errno> {
        self.files.mkdir_all(folder, self.now)?;
        self.files.write(&format!("{folder}/{file}"), bytes.to_vec(), self.now)
    }

    pub(super) fn link(&mut self, folder: &str, to: Digest) -> Result<(), Errno> {
        self.write(folder, "link", format!("sha256:{to}").as_bytes())
    }

    /// Keeps a blob, and a link to it in that folder.
    pub fn put(&mut self, folder: &str, blob: Digest, bytes: &[u8]) -> Result<(), Errno> {
        self.write(&format!("{}{}", self.root, blob_folder(blob)), "data", bytes)?;
        self.link(folder, blob)
    }

    /// The blob to which the link in a folder leads.
    pub(super) fn follow(&self, folder: &str) -> Option<(Digest, Vec<u8>)> {
        let link = self.files.read(&format!("{folder}/link")).ok()?;
        let blob = digest(str::from_utf8(&link).ok()?)?;
        Some((blob, self.files.read(&format!("{}{}/data", self.root, blob_folder(blob))).ok()?))
    }

    /// The manifest that a tag names now.
    pub(super) fn tagged(&self, name: &str, tag: &str) -> Option<Digest> {
        Some(self.follow(&format!("{}/current", self.tag(name, tag)))?.0)
    }

    /// The tags that name a manifest now.
    pub(super) fn tags_of(&self, name: &str, manifest: Digest) -> Vec<String> {
        let mut tags = self.files.list(&self.tag(name, "")).unwrap_or_default();
        tags.retain(|tag| self.tagged(name, tag) == Some(manifest));
        tags
    }

    /// Whether a name is one of [`Self::repositories`].
    pub(super) fn has_repository(&self, name: &str) -> bool {
        let plain = |part: &str| !matches!(part, "" | "." | "..") && !part.starts_with('_');
        name.split('/').all(plain)
            && self.files.exists(&format!("{}/_manifests", repository(self.root, name)))
    }

    /// The names of all repositories, in order.
    pub fn repositories(&self) -> BTreeSet<String> {
        let (mut found, mut open) = (BTreeSet::new(), vec![String::new()]);
        while let Some(folder) = open.pop() {
            for entry in self.files.list(&repository(self.root, &folder)).unwrap_or_default() {
                if entry == "_manifests" {
                    found.insert(folder.trim_end_matches('/').to_owned());
                } else if !entry.starts_with('_') {
                    open.push(format!("{folder}{entry}/"));
                }
            }
        }
        found
    }

    /// The folders in a folder whose names are digests.
    fn digests_in(&self, folder: &str) -> Vec<Digest> {
        let names = self.files.list(folder).unwrap_or_default();
        names.iter().filter_map(|name| Digest::parse(name)).collect()
    }

    /// `registry garbage-collect`: blobs that no manifest names go. What it prints.
    pub(super) fn collect_garbage(&mut self, untagged: bool, dry: bool) -> String {
        let (mut text, mut marked) = (String::new(), BTreeSet::new());
        let mut doomed = Vec::new();
        for name in self.repositories() {
            text += &format!("{name}\n");
            let revisions = format!("{}/_manifests/revisions/sha256", repository(self.root, &name));
            for manifest in self.digests_in(&revisions) {
                let revision = self.revision(&name, manifest);
                let Some((_, bytes)) = self.follow(&revision) else { continue };
                if untagged && self.tags_of(&name, manifest).is_empty() {
                    text += &format!("manifest eligible for deletion: sha256:{manifest}\n");
                    doomed.push(revision);
                    continue;
                }
                text += &format!("{name}: marking manifest sha256:{manifest} \n");
                marked.insert(manifest);
                for blob in blobs_of(&bytes).unwrap_or_default() {
                    text += &format!("{name}: marking blob sha256:{blob}\n");
                    marked.insert(blob);
                }
            }
        }
        let all = format!("{}/docker/registry/v2/blobs/sha256", self.root);
        let mut blobs = Vec::new();
        for first in self.files.list(&all).unwrap_or_default() {
            blobs.extend(self.digests_in(&format!("{all}/{first}")));
        }
        blobs.retain(|blob| !marked.contains(blob));
        text += &format!(
            "\n{} blobs marked, {} blobs and {} manifests eligible for deletion\n",
            marked.len(),
            blobs.len(),
            doomed.len()
        );
        for blob in blobs {
            text += &format!("blob eligible for deletion: sha256:{blob}\n");
            doomed.push(format!("{}{}", self.root, blob_folder(blob)));
        }
        for folder in doomed.iter().filter(|_| !dry) {
            if let Err(why) = self.files.remove_all(folder, self.now) {
                return text + &format!("failed to garbage collect: {}\n", why.go_text());
            }
        }
        text
    }
}

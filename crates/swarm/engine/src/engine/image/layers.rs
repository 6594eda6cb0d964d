//! Images that are made here: what one tree of files changes in another, and the image that such
//! a step leads to (moby `image/image.go`, `NewChildImage`).
//!
//! An image keeps its whole tree, and shares with its parent whatever the step left alone.

use crate::engine::Engine;
use crate::registry::{Committed, ImageConfig, ImageData, Layer, Step, made_up};
use api::{Complaint, ContainerId, Digest, Timestamp};
use os::files::{Entry, FileTree, Node};
use support::Rc;

/// Paths, each with its file or an empty directory. Parents come first.
pub(in crate::engine) type Members = Vec<(String, Entry)>;

/// A member with this in front of its name says that the name is gone.
pub(super) const WHITEOUT: &str = ".wh.";
/// What a member weighs beside its path: a header of tar.
pub(in crate::engine) const HEADER: usize = 512;
/// What a layer's members weigh without their contents. Copies of copies share their memory, so a
/// small tree can have countless paths.
const MAX_WEIGHT: usize = 16 << 20;
/// Layers of an image (moby `layer/layer_store.go`).
pub(in crate::engine) const MAX_LAYERS: usize = 125;
/// The engine writes them for each container.
const OF_THE_ENGINE: [&str; 3] = ["/etc/hostname", "/etc/hosts", "/etc/resolv.conf"];

/// What `new` has otherwise than `old`, below `path`. Nothing if only directories' times differ.
pub(in crate::engine) fn changes(
    path: &str,
    old: Option<&Entry>,
    new: &Entry,
) -> Result<Members, Complaint> {
    let (mut all, mut open) = (Members::new(), vec![(path.to_owned(), old, new)]);
    let (mut weight, mut differs) = (0, false);
    let gone = Entry::file(Vec::new(), new.modified);
    while let Some((path, old, new)) = open.pop() {
        let mut member = new.clone();
        if let Node::Dir(entries) = &new.node {
            let before = old.and_then(|old| match &old.node {
                Node::Dir(entries) => Some(entries),
                Node::File(_) => None,
            });
            let alike = old.is_some_and(|old| (old.mode, old.owner) == (new.mode, new.owner));
            if alike && before.is_some_and(|before| Rc::ptr_eq(before, entries)) {
                continue;
            }
            differs |= !alike || before.is_none();
            member.node = Node::Dir(Rc::default());
            let slash = if path.is_empty() { "" } else { "/" };
            for (name, entry) in entries.iter().rev() {
                weight += HEADER + path.len();
                open.push((
                    format!("{path}{slash}{name}"),
                    before.and_then(|b| b.get(name)),
                    entry,
                ));
            }
            for name in before.into_iter().flat_map(|before| before.keys()) {
                if !entries.contains_key(name) {
                    open.push((format!("{path}{slash}{WHITEOUT}{name}"), None, &gone));
                }
            }
        } else if old == Some(new) {
            continue;
        } else {
            differs = true;
        }
        if weight > MAX_WEIGHT {
            return api::lacking(api::note!("note.image.layer"));
        }
        if !path.is_empty() {
            all.push((path, member));
        }
    }
    Ok(if differs { all } else { Members::new() })
}

/// The layer that leads from one tree to another.
pub(in crate::engine) fn between(old: &FileTree, new: &FileTree) -> Result<Members, Complaint> {
    let new = new.get("/").map_err(|why| why.go_text())?;
    changes("", old.get("/").ok().as_ref(), &new)
}

/// Bytes of the members' contents.
pub(in crate::engine) fn size(members: &[(String, Entry)]) -> u64 {
    let size = |(_, entry): &(String, Entry)| match &entry.node {
        Node::File(content) => content.len() as u64,
        Node::Dir(_) => 0,
    };
    members.iter().map(size).sum()
}

/// What a step is made of.
pub(in crate::engine) struct Making {
    pub(in crate::engine) config: ImageConfig,
    pub(in crate::engine) files: FileTree,
    pub(in crate::engine) comment: String,
    /// Without `at` and `steps`.
    pub(in crate::engine) how: Committed,
}

impl Engine {
    /// A container's files as an image holds them: without those that the engine put there.
    pub(in crate::engine) fn files_to_keep(&self, id: ContainerId) -> FileTree {
        let Some(container) = self.containers.get(&id) else {
            return FileTree::new();
        };
        let mut files = container.own_files();
        files.set_read_only(false);
        let secrets = container.secrets.iter().map(|secret| secret.path.as_str());
        for path in secrets.chain(OF_THE_ENGINE) {
            // whoever removed `/etc` keeps it so
            let _restored = match container.image.files.get(path) {
                Ok(entry) => files.put(path, entry, container.created),
                Err(_) => files.remove_all(path, container.created),
            };
        }
        files
    }

    /// Stores the image that one step makes of `parent`.
    pub(in crate::engine) fn derive(
        &mut self,
        parent: &ImageData,
        Making { config, mut files, comment, how }: Making,
        now: Timestamp,
    ) -> Result<Digest, Complaint> {
        if self.disk_full {
            return Err("write /var/lib/docker/overlay2: no space left on device".into());
        }
        let members = between(&parent.files, &files)?;
        let created_by = how.command.join(" ");
        // people's kept work names committed images by these ids
        let name = match how.container {
            Some(container) => format!("commit {container} {}", now.0),
            None => format!("{} {} {}", self.ticket(), self.facts.hostname, now.0),
        };
        let digest = |part: &str| made_up(&format!("{name} {part}"));
        let (mut layers, mut steps) = (parent.layers.clone(), parent.steps().to_vec());
        let below = (!members.is_empty()).then(|| parent.files.clone());
        if members.is_empty() {
            files.clone_from(&parent.files);
        } else if layers.len() >= MAX_LAYERS {
            return Err("max depth exceeded".into());
        } else {
            let diff = digest("diff");
            let chain = if layers.is_empty() { diff } else { digest("chain") };
            let size = size(&members) + apps::packages::added_bytes(&parent.files, &files);
            let created_by = created_by.clone();
            layers.push(Layer { blob: digest("blob"), diff, chain, size, created_by });
        }
        let id = made_up(&name);
        let manifest = if self.release().has_containerd_store() { id } else { digest("manifest") };
        steps.push(Rc::new(Step { at: now, created_by, comment, below }));
        let committed = Some(Box::new(Committed { at: now, steps, ..how }));
        let image = ImageData { id, manifest, layers, config, files, committed, ..parent.clone() };
        self.add_image(image, self.images.contains_key(&parent.id).then_some(parent.id));
        Ok(id)
    }
}

//! What `rsync` changes at its destination, worked out on a copy of it.

use api::Timestamp;
use os::files::{Dir, Entry, Errno, FileTree, Node, matches};
use os::getopt::Args;

/// A transfer under way.
pub(super) struct Mirror<'a> {
    pub(super) args: &'a Args,
    pub(super) now: Timestamp,
    /// The destination, at its own path.
    pub(super) tree: FileTree,
    /// The lines of `-v` about what was deleted.
    pub(super) deleted: String,
    /// The lines of `-v` about what was sent.
    pub(super) sent: String,
    pub(super) sent_bytes: u64,
    pub(super) total_bytes: u64,
}

/// Whether a pattern of `--exclude` or `--include` fits a path of the transfer.
fn fits(pattern: &str, name: &str, is_folder: bool) -> bool {
    if pattern.ends_with('/') && !is_folder {
        return false;
    }
    let wanted: Vec<&str> = pattern.trim_matches('/').rsplit('/').collect();
    let given: Vec<&str> = name.rsplit('/').collect();
    let is_anchored = pattern.starts_with('/');
    if given.len() < wanted.len() || is_anchored && given.len() > wanted.len() {
        return false;
    }
    wanted.iter().zip(given).all(|(pattern, part)| matches(pattern, part))
}

fn below(folder: &str, name: &str) -> String {
    if folder.is_empty() { name.to_owned() } else { format!("{folder}/{name}") }
}

impl Mirror<'_> {
    /// Whether an option is given by itself or as a part of `-a`.
    fn keeps(&self, option: &str) -> bool {
        self.args.has("-a") || self.args.has(option)
    }

    /// The first pattern that fits decides.
    fn is_excluded(&self, name: &str, entry: &Entry) -> bool {
        let mut rules = self
            .args
            .given
            .iter()
            .filter(|option| option.is("--exclude") || option.is("--include"));
        let rule = rules.find(|rule| fits(rule.text(), name, entry.stat().dir));
        !name.is_empty() && rule.is_some_and(|rule| rule.is("--exclude"))
    }

    /// Brings an entry to the path `to`. `name` is its path in the transfer, which is empty for a
    /// source that ends in a slash.
    pub(super) fn send(&mut self, entry: &Entry, name: &str, to: &str) -> Result<(), Errno> {
        if self.is_excluded(name, entry) {
            return Ok(());
        }
        match &entry.node {
            Node::File(_) => self.send_file(entry, name, to),
            Node::Dir(inside) => self.send_folder(entry, inside, name, to),
        }
    }

    fn send_file(&mut self, file: &Entry, name: &str, to: &str) -> Result<(), Errno> {
        self.total_bytes += file.stat().size;
        let old = self.tree.get(to).ok();
        let mut is_same = false;
        if let Some(old) = &old {
            if self.args.has("--ignore-existing")
                || self.args.has("-u") && old.modified > file.modified
            {
                return Ok(());
            }
            if old.stat().entries > 0 {
                return Err(Errno::NotEmpty);
            }
            is_same =
                old.node == file.node && (old.modified == file.modified || self.args.has("-c"));
        }
        if !is_same {
            self.sent += &format!("{name}\n");
            self.sent_bytes += file.stat().size;
        }
        self.tree.put(to, self.with_attributes(file.node.clone(), file, old.as_ref()), self.now)
    }

    fn send_folder(
        &mut self,
        folder: &Entry,
        inside: &Dir,
        name: &str,
        to: &str,
    ) -> Result<(), Errno> {
        let old = self.tree.get(to).ok().filter(|old| old.stat().dir);
        if old.as_ref().is_none_or(|old| self.keeps("-t") && old.modified != folder.modified) {
            self.sent += &format!("{}/\n", if name.is_empty() { "." } else { name });
        }
        if old.is_none() {
            self.tree.put(to, Entry::dir(self.now), self.now)?;
        }
        if self.args.has("--delete") {
            self.delete_others(inside, name, to)?;
        }
        let mut children = Vec::from_iter(inside.iter());
        children.sort_by_key(|(_, child)| child.stat().dir);
        for (own, child) in children {
            self.send(child, &below(name, own), &below(to, own))?;
        }
        let filled = self.with_attributes(self.tree.get(to)?.node, folder, old.as_ref());
        self.tree.put(to, filled, self.now)
    }

    /// Removes from a folder what is neither `kept` nor excluded.
    fn delete_others(&mut self, kept: &Dir, name: &str, folder: &str) -> Result<(), Errno> {
        for own in self.tree.list(folder)?.iter().rev().filter(|own| !kept.contains_key(*own)) {
            let (name, path) = (below(name, own), below(folder, own));
            if self.is_excluded(&name, &self.tree.get(&path)?) {
                continue;
            }
            if self.tree.remove_file(&path, self.now).is_ok() {
                self.deleted += &format!("deleting {name}\n");
                continue;
            }
            self.delete_others(&Dir::default(), &name, &path)?;
            if self.tree.remove_dir(&path, self.now).is_ok() {
                self.deleted += &format!("deleting {name}/\n");
            }
        }
        Ok(())
    }

    fn with_attributes(&self, node: Node, source: &Entry, old: Option<&Entry>) -> Entry {
        let usual_mode = old.map_or(source.mode & 0o755, |old| old.mode);
        let usual_owner = old.map_or((0, 0), |old| old.owner);
        Entry {
            node,
            is_assumed: false,
            mode: if self.keeps("-p") { source.mode } else { usual_mode },
            owner: if self.keeps("-o") { source.owner } else { usual_owner },
            modified: if self.keeps("-t") { source.modified } else { self.now },
        }
    }
}

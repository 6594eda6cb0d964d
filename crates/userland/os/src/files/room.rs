//! How much a tree of files may hold, and directories that know how much they hold.
//!
//! A copy shares its memory with the original, so thirty doublings of a folder cost nothing and
//! make a thousand million paths. Sizes here are those that a walk meets: what is shared counts
//! each time. Each directory keeps its sum, so a change costs as much as its path is deep.

use super::{Entry, Node};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::collections::BTreeMap;
use std::ops::Deref;
use support::Rc;

/// What a machine holds at most, and likewise a container with all that is mounted in it.
pub const MAX: Weight = Weight { files: 50_000, bytes: 64 << 20, paths: 8 << 20, depth: 100 };

/// What is below a directory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Weight {
    /// Files and directories.
    pub files: u64,
    /// Bytes of the files' contents.
    pub bytes: u64,
    /// Bytes of all paths, which a listing prints.
    pub paths: u64,
    /// Names of the longest path.
    pub depth: u64,
}

impl Weight {
    /// The weight of an entry as the directory sees it from which these names lead to the entry.
    pub(super) fn at(self, names: &[&str]) -> Self {
        let (files, length) = (self.files + 1, names.iter().map(|name| name.len() + 1));
        let paths = self.paths + files * length.sum::<usize>() as u64;
        Self { files, bytes: self.bytes, paths, depth: self.depth + names.len() as u64 }
    }

    /// Both side by side.
    pub(super) fn plus(self, other: Self) -> Self {
        Self {
            files: self.files + other.files,
            bytes: self.bytes + other.bytes,
            paths: self.paths + other.paths,
            depth: self.depth.max(other.depth),
        }
    }

    /// What is left without `other`. The depth stays, as it is no sum.
    pub(super) const fn minus(self, other: Self) -> Self {
        Self {
            files: self.files.saturating_sub(other.files),
            bytes: self.bytes.saturating_sub(other.bytes),
            paths: self.paths.saturating_sub(other.paths),
            depth: self.depth,
        }
    }

    /// Whether no measure is larger than that of `room`.
    pub(super) const fn fits(self, room: Self) -> bool {
        self.files <= room.files
            && self.bytes <= room.bytes
            && self.paths <= room.paths
            && self.depth <= room.depth
    }
}

impl Entry {
    /// What it holds.
    #[must_use]
    pub fn weight(&self) -> Weight {
        match &self.node {
            Node::File(content) => Weight { bytes: content.len() as u64, ..Weight::default() },
            Node::Dir(dir) => dir.weight,
        }
    }

    /// Exchanges the entry to which the names lead. The directory that holds it exists.
    pub(super) fn exchange(
        &mut self,
        names: &[&str],
        at: api::Timestamp,
        change: &mut dyn FnMut(Option<Self>) -> Option<Self>,
    ) {
        let (Node::Dir(dir), Some((name, below))) = (&mut self.node, names.split_first()) else {
            return;
        };
        let Dir { entries, weight } = Rc::make_mut(dir);
        let weigh = |entry: Option<&Self>| entry.map_or(Weight::default(), |it| it.placed(name));
        let old = weigh(entries.get(*name));
        if below.is_empty() {
            self.modified = at;
            let new = change(entries.remove(*name));
            entries.extend(new.map(|entry| ((*name).to_owned(), entry)));
        } else if let Some(entry) = entries.get_mut(*name) {
            entry.exchange(below, at, change);
        }
        let new = weigh(entries.get(*name));
        *weight = weight.minus(old).plus(new);
        if new.depth < old.depth {
            let mut depths = entries.values().map(|entry| entry.weight().depth + 1);
            if !depths.clone().any(|depth| depth == weight.depth) {
                weight.depth = depths.by_ref().max().unwrap_or(0);
            }
        }
    }

    /// Changes the attributes of the entry and of all that is in it. `path` is its own.
    pub(super) fn change_each(&mut self, path: &str, change: &dyn Fn(&str, &mut Self)) {
        change(path, self);
        let Node::Dir(dir) = &mut self.node else { return };
        for (name, entry) in &mut Rc::make_mut(dir).entries {
            entry.change_each(&format!("{path}/{name}"), change);
        }
    }

    fn placed(&self, name: &str) -> Weight {
        self.weight().at(&[name])
    }
}

/// The entries of a directory by name. Its weight is not serialized.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dir {
    weight: Weight,
    entries: BTreeMap<String, Entry>,
}

impl Deref for Dir {
    type Target = BTreeMap<String, Entry>;

    fn deref(&self) -> &Self::Target {
        &self.entries
    }
}

impl Serialize for Dir {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.entries.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Dir {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let entries = BTreeMap::<String, Entry>::deserialize(deserializer)?;
        let weights = entries.iter().map(|(name, entry)| entry.placed(name));
        Ok(Self { weight: weights.fold(Weight::default(), Weight::plus), entries })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::{Errno, FileTree};
    use api::Timestamp;

    const T: Timestamp = Timestamp(5);

    fn walked(tree: &FileTree) -> Weight {
        let one = |(path, stat): (String, crate::Stat)| Weight {
            files: 1,
            bytes: if stat.dir { 0 } else { stat.size },
            paths: path.len() as u64,
            depth: path.matches('/').count() as u64,
        };
        tree.walk("/").into_iter().skip(1).map(one).fold(Weight::default(), Weight::plus)
    }

    #[test]
    fn the_sums_are_those_of_a_walk() {
        let (mut tree, mut hash) = (FileTree::new(), support::Fnv::new());
        let draw = |count: u32| {
            hash.write(&count.to_le_bytes());
            hash.finish().to_le_bytes()[4]
        };
        let noise: Vec<u8> = (0..9_000).map(draw).collect();
        let path = |bits: u8| {
            let name = |k: u8| ["/a", "/bb"][usize::from(bits >> (2 + k) & 1)];
            (0..=bits % 4).map(name).collect::<String>()
        };
        for [act, one, two] in noise.as_chunks::<3>().0 {
            let (one, two) = (path(*one), path(*two));
            let _may_fail = match act % 6 {
                0 => tree.mkdir_all(&one, T),
                1 => tree.write(&one, two.into_bytes(), T),
                2 => tree.append(&one, two.as_bytes(), T),
                3 => tree.rename(&one, &two, T),
                4 => tree.get(&one).and_then(|entry| tree.put(&two, entry, T)),
                _ => tree.remove_all(&one, T),
            };
            assert_eq!(tree.weight(), walked(&tree));
        }
        let loaded: FileTree = serde_json::from_value(serde_json::json!(tree)).unwrap();
        assert_eq!(loaded.weight(), tree.weight());
    }

    #[test]
    fn a_tree_on_the_disk_of_another_has_the_room_of_both() {
        let (mut disk, mut view) = (FileTree::new(), FileTree::new());
        disk.write("/a", vec![0; 32 << 20], T).unwrap();
        disk.write("/b", vec![0; (32 << 20) - 1], T).unwrap();
        let write = |view: &mut FileTree| [b"1", b"2"].map(|byte| view.append("/c", byte, T));
        assert_eq!(view.on_disk_of(Some(&disk), write), [Ok(()), Err(Errno::NoSpace)]);
        assert_eq!(view.on_disk_of(None, write), [Ok(()), Ok(())]);
    }
}

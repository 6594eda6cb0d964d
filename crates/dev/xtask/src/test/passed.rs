//! Remembers the files on which each part of `test --all` passed, for `--resume`.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};

use crate::common::{root, target_dir};
use crate::tidy::listed;

/// A hash of the checkout's files that Git does not ignore, committed or not.
pub(super) fn tree() -> Result<String> {
    hash(&root(), &listed(&root())?)
}

/// Like [`tree`], together with a page that was built.
pub(super) fn tree_with(page: &Path) -> Result<String> {
    let mut names = Vec::new();
    for entry in walkdir::WalkDir::new(page).sort_by_file_name() {
        let entry = entry?;
        if entry.file_type().is_file() {
            names.push(entry.path().strip_prefix(page)?.display().to_string());
        }
    }
    Ok(tree()? + &hash(page, &names)?)
}

fn hash(folder: &Path, names: &[String]) -> Result<String> {
    let mut hash = Sha256::new();
    for name in names {
        hash.update(name);
        hash.update(Sha256::digest(fs::read(folder.join(name))?));
    }
    Ok(STANDARD.encode(hash.finalize()))
}

/// The record of one part, or of the published page's build.
pub(super) struct Record(PathBuf);

impl Record {
    pub(super) fn of(name: &str) -> Self {
        Self(target_dir().join("passed").join(name))
    }

    pub(super) fn has(&self, hash: &str) -> bool {
        fs::read_to_string(&self.0).is_ok_and(|recorded| recorded == hash)
    }

    pub(super) fn write(&self, hash: &str) -> Result<()> {
        self.0.parent().map_or(Ok(()), fs::create_dir_all)?;
        Ok(fs::write(&self.0, hash)?)
    }

    pub(super) fn clear(&self) -> Result<()> {
        self.write("")
    }
}

#[cfg(test)]
mod tests {
    use std::{env, process};

    use super::*;

    #[test]
    fn a_pass_counts_only_for_the_same_files() {
        let folder = env::temp_dir().join(format!("enxame-passed-{}", process::id()));
        let hash_of = |name: &str, text: &str| {
            fs::create_dir_all(&folder).unwrap();
            fs::write(folder.join(name), text).unwrap();
            hash(&folder, &[name.to_owned()]).unwrap()
        };
        let record = Record(folder.join("passed/part"));
        assert!(!record.has(&hash_of("a", "one")));
        record.write(&hash_of("a", "one")).unwrap();
        assert!(!record.has(&hash_of("a", "two")) && !record.has(&hash_of("b", "one")));
        assert!(record.has(&hash_of("a", "one")));
        record.clear().unwrap();
        assert!(!record.has(&hash_of("a", "one")));
        fs::remove_dir_all(&folder).unwrap();
    }
}

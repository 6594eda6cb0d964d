//! The publishable libraries of a checkout, and rustdoc's descriptions of them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::Result;
use serde::Deserialize;

use super::tool::RUSTDOC_FLAGS;
use crate::common::{cargo, output, run};

/// A library that other programs may depend on.
pub(super) struct Library {
    pub(super) package: String,
    /// The name by which code uses it.
    pub(super) name: String,
    pub(super) features: Vec<String>,
}

#[derive(Deserialize)]
struct Metadata {
    packages: Vec<Package>,
}

#[derive(Deserialize)]
struct Package {
    name: String,
    /// The registries that may have it. `publish = false` gives an empty list.
    publish: Option<Vec<String>>,
    targets: Vec<Target>,
    features: BTreeMap<String, Vec<String>>,
}

#[derive(Deserialize)]
struct Target {
    name: String,
    kind: Vec<String>,
}

impl Target {
    fn is_library(&self) -> bool {
        self.kind.iter().any(|kind| kind == "lib" || kind == "rlib")
    }
}

/// Asks cargo for the publishable libraries.
pub(super) fn list(checkout: &Path) -> Result<Vec<Library>> {
    let mut ask = cargo();
    ask.current_dir(checkout).args(["metadata", "--format-version=1", "--no-deps"]);
    let metadata: Metadata = serde_json::from_str(&output(&mut ask)?)?;
    Ok(metadata.packages.into_iter().filter_map(publishable).collect())
}

fn publishable(package: Package) -> Option<Library> {
    if package.publish.as_ref().is_some_and(Vec::is_empty) {
        return None;
    }
    let target = package.targets.into_iter().find(Target::is_library)?;
    let features = package.features.into_keys().collect();
    Some(Library { package: package.name, name: target.name, features })
}

/// Has rustdoc write `NAME.json` for each library, and gives the folder of those files.
///
/// One call of cargo describes them all, so that it checks each dependency once.
pub(super) fn describe(libraries: &[Library], checkout: &Path, build: &Path) -> Result<PathBuf> {
    let mut doc = cargo();
    doc.current_dir(checkout).args(["doc", "--locked", "--lib", "--no-deps", "--all-features"]);
    for library in libraries {
        doc.args(["--package", &library.package]);
    }
    // A stable rustdoc writes JSON only with this variable.
    doc.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", RUSTDOC_FLAGS);
    run(doc.arg("--target-dir").arg(build))?;
    Ok(build.join("doc"))
}

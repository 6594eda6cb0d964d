//! The tests optimise every library below the simulation.
//!
//! At level "s" a crate reuses the generic code that its dependencies have instantiated. A single
//! unoptimised library can so give the whole simulation a slow `str::chars`.

use std::collections::BTreeSet;
use std::fs;

use anyhow::{Context, Result};

use super::Finding;
use crate::common::{cargo, output, root};

/// The topmost crate that is optimised.
const TOP: &str = "enxame-lesson";

/// All rules.
pub(super) fn check() -> Result<Vec<Finding>> {
    let mut tree = cargo();
    // With the whole workspace, libraries have the features that they have in the tests.
    tree.args([
        "tree",
        "--workspace",
        "--edges=normal,no-proc-macro",
        "--prefix=none",
        "--no-dedupe",
    ]);
    let (tree, manifest) = (output(&mut tree)?, fs::read_to_string(root().join("Cargo.toml"))?);
    let tree = tree.split("\n\n").find(|one| one.split(' ').next() == Some(TOP)).context(TOP)?;
    let finding = |name| {
        let text = format!("{TOP} depends on {name}, so optimise it in [profile.test.package]");
        Finding::error("Cargo.toml", text)
    };
    Ok(unoptimised(tree, &manifest).into_iter().map(finding).collect())
}

/// `tree` has one package a line. The test profile inherits the settings of `dev`.
fn unoptimised<'t>(tree: &'t str, manifest: &str) -> BTreeSet<&'t str> {
    let is_inherited = |table: &&str| {
        table.starts_with("profile.dev.package]") || table.starts_with("profile.test.package]")
    };
    let rows = manifest.split("\n[").filter(is_inherited).flat_map(str::lines);
    let optimised = rows.filter_map(|row| Some(row.split_once(" = { opt-level = \"s\"")?.0));
    let names: BTreeSet<&str> = tree.lines().filter_map(|line| line.split(' ').next()).collect();
    let optimised = Vec::from_iter(optimised);
    names.into_iter().filter(|name| !optimised.contains(name)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_profiles_of_tests_count() {
        let manifest = "\n[profile.dev.package]\na = { opt-level = \"s\" }\n\
            [profile.test.package]\nb = { opt-level = \"s\", codegen-units = 1 }\n\
            [profile.web.package]\nc = { opt-level = \"s\" }\n";
        assert_eq!(unoptimised("a v1\nb v1\nc v1\nd v1 (*)\n", manifest), ["c", "d"].into());
    }
}

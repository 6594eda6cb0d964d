//! The runner images of workflows: ours, the one that `enxame init` writes, and those in the docs.
//!
//! GitHub moves a `-latest` label to a new system, where a package may have another name.

use std::fs;

use anyhow::Result;

use super::Finding;
use crate::common::root;

const MOVING: [&str; 3] = ["ubuntu-latest", "macos-latest", "windows-latest"];

/// Refuses each image whose label moves.
pub(super) fn check(files: &[String]) -> Result<Vec<Finding>> {
    let mut findings = Vec::new();
    for file in files.iter().filter(|file| may_hold_workflow(file)) {
        findings.extend(moving_images(file, &fs::read_to_string(root().join(file))?));
    }
    Ok(findings)
}

/// The files of lessons and tests are inputs of the lab, which GitHub does not run.
fn may_hold_workflow(file: &str) -> bool {
    let is_input = file.starts_with("lessons/") || file.starts_with("tests/");
    !is_input && [".yml", ".yaml", ".md"].iter().any(|ending| file.ends_with(ending))
}

fn moving_images(file: &str, text: &str) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (number, line) in (1..).zip(text.to_lowercase().lines()) {
        for label in MOVING.iter().filter(|label| line.contains(**label)) {
            let advice = format!("{label} moves: name an image of docs/dev/releasing.md");
            findings.push(Finding::error(format!("{file}:{number}"), advice));
        }
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moving_image_is_refused_also_in_a_matrix() {
        let text = "runs-on: ubuntu-latest\nmatrix:\n  system: [windows-2025, macOS-latest]";
        let places = moving_images("a.yml", text).into_iter().map(|finding| finding.place);
        assert_eq!(Vec::from_iter(places), ["a.yml:1", "a.yml:3"]);
    }

    #[test]
    fn a_pinned_image_and_the_latest_of_other_things_pass() {
        let text = "runs-on: ubuntu-24.04\ncheck-latest: true\nrun: curl releases/latest/download";
        assert!(moving_images("a.yml", text).is_empty());
    }

    #[test]
    fn templates_and_docs_are_read_and_lessons_are_not() {
        assert!(may_hold_workflow(".github/workflows/test.yml"));
        assert!(may_hold_workflow("crates/runner/src/publish/start/site.yml"));
        assert!(may_hold_workflow("docs/en/rehearsal.md"));
        assert!(!may_hold_workflow("lessons/deploy-de-outra-maquina.md"));
    }
}

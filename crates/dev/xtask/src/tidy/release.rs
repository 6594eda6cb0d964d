//! The files of a release: the notes list those that the workflow makes, and no text names others.

use std::collections::BTreeSet;
use std::fs;

use anyhow::Result;

use super::Finding;
use crate::common::root;

const WORKFLOW: &str = ".github/workflows/release.yml";
const NOTES: &str = "docs/release-notes.md";

/// All rules.
pub(super) fn check() -> Result<Vec<Finding>> {
    let root = root();
    let workflow = fs::read_to_string(root.join(WORKFLOW))?;
    let made = made(&workflow);
    let notes = fs::read_to_string(root.join(NOTES))?;
    let listed = notes.lines().filter_map(|row| row.strip_prefix("| `")?.split('`').next());
    let mut findings = Vec::new();
    for name in made.symmetric_difference(&listed.collect()) {
        findings.push(Finding::error(NOTES, format!("its table and {WORKFLOW} differ in {name}")));
    }
    for file in super::files::listed(&root)?.iter().filter(|file| !file.starts_with("tests/")) {
        let bytes = fs::read(root.join(file))?;
        for name in archives(&String::from_utf8_lossy(&bytes)).filter(|it| !made.contains(it)) {
            findings.push(Finding::error(file, format!("{WORKFLOW} makes no {name}")));
        }
    }
    Ok(findings)
}

/// The name of a file at the beginning of a text, without a sentence's full stop.
fn first_name(text: &str) -> &str {
    let ends = |letter: char| !letter.is_ascii_alphanumeric() && !"-_.".contains(letter);
    text.split(ends).next().unwrap_or_default().trim_end_matches('.')
}

/// The files that a workflow writes into its folder `release`.
fn made(workflow: &str) -> BTreeSet<&str> {
    workflow.split(" release/").skip(1).map(first_name).filter(|name| !name.is_empty()).collect()
}

/// The archives of ours that a text names.
fn archives(text: &str) -> impl Iterator<Item = &str> {
    let names = text.match_indices("enxame-").map(|(at, _)| first_name(&text[at..]));
    names.filter(|name| name.ends_with(".tar.gz") || name.ends_with(".zip"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_workflow_makes_what_it_writes_into_the_folder() {
        let lines = "7z a release/a.zip target/release/a.exe\nmv SUMS release/SUMS\nls release/*";
        assert_eq!(made(lines), BTreeSet::from(["SUMS", "a.zip"]));
    }

    #[test]
    fn an_archive_is_found_in_an_address_and_in_a_sentence() {
        let text = "`download/enxame-linux.tar.gz | tar`, enxame-runner or enxame-windows.zip.";
        assert!(archives(text).eq(["enxame-linux.tar.gz", "enxame-windows.zip"]));
    }
}

//! Holds a built page against the marks of `index.html`: what no mark names, Trunk's page lacks.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};

use super::marks::marks;
use super::{CHUNK, DEFERRED, ONE_FILE, STYLE, is_lesson_page, named};
use crate::common::root;
use crate::offline;

/// Trunk's page works without these: it needs a network, is not meant for GitHub Pages, and hands
/// out a course only as a link.
const ONLY_OURS: [&str; 4] = ["sw.js", ".nojekyll", ONE_FILE, offline::SITE];

/// Fails if the page in `out` has other files than its marks name.
pub fn hold_marks(out: &Path) -> Result<()> {
    let names = fs::read_dir(out)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into()));
    let names = names.collect::<Result<Vec<String>>>()?;
    let differing = differing(&fs::read_to_string(root().join("index.html"))?, &names);
    ensure!(differing.is_empty(), "either the page or the marks of index.html lack {differing:?}");
    Ok(())
}

/// The files that are only among `built`, or only among the marks.
fn differing(html: &str, built: &[String]) -> Vec<String> {
    let file = |path: &str| path.rsplit('/').next().unwrap_or(path).to_owned();
    let mut marked = BTreeSet::from(["index.html".to_owned()]);
    for mark in marks(html) {
        match mark.get("rel") {
            // The worker's program is in chunks here, and whole in Trunk's page.
            "rust" if mark.is_worker() => {
                marked.extend([[mark.get("data-bin"), ".js"].concat()]);
            }
            "rust" => {
                marked.extend([".js", ".wasm"].map(|end| [mark.get("data-bin"), end].concat()))
            }
            // The style sheets are joined here, and apart in Trunk's page.
            "css" => marked.extend([STYLE.to_owned()]),
            "" => marked.extend([file(mark.get("src"))]),
            _ => marked.extend([file(mark.get("href"))]),
        }
    }
    let plain = |name: &String| match named(name) {
        Some(fingerprint) => name.replace(&format!("-{fingerprint}"), ""),
        None => name.clone(),
    };
    // Trunk's page has no pages for its lessons, and names them by `?licao=`.
    let shared = |name: &String| {
        let is_chunk = name.starts_with(CHUNK) || name.starts_with(DEFERRED);
        !ONLY_OURS.contains(&name.as_str()) && !is_chunk && !is_lesson_page(name)
    };
    let built: BTreeSet<String> = built.iter().map(plain).filter(shared).collect();
    built.symmetric_difference(&marked).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_without_a_mark_and_a_mark_without_a_file_are_named() {
        let html = "<link data-trunk rel=\"css\" href=\"web/a.css\">\
            <link data-trunk rel=\"css\" href=\"web/b.css\">\
            <link data-trunk rel=\"copy-file\" href=\"web/icon.svg\">";
        let built = ["index.html", "style-0123456789abcdef.css", "sw.js", "jobs.html", "lessons"]
            .map(String::from);
        assert_eq!(differing(html, &built), ["icon.svg", "lessons"]);
    }
}

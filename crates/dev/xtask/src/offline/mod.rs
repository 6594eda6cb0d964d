//! The page's service worker (`web/sw.js`), which is told here what the page consists of.
//!
//! The tools, the lessons and the editions each come as a pack: a JSON object of texts in
//! `lessons/packs`. Each file also keeps its own address. It comes from there when at most a
//! quarter of its group is lacking, when it is no text, and when the pack is gone.
//!
//! A teacher's site rewrites the document and `site.json`. So these two need no fingerprint, and
//! only have to name the build's files.

mod groups;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use serde_json::json;

use crate::common::root;
use crate::page::{ONE_FILE, fingerprint, is_lesson_page, named};
use groups::{DOCUMENT, Group};

/// The file that lists all others.
pub const SITE: &str = "site.json";

/// The folder of the packs. A teacher's site or package has none.
const PACKS: &str = "lessons/packs";

/// The bytes of files, by their paths in the page.
type Files = BTreeMap<String, Vec<u8>>;

/// Writes a worker that removes itself into `out`.
pub fn forget(out: &Path) -> Result<()> {
    let mut files = Files::new();
    read(out, "", &mut files)?;
    finish(out, &Vec::from_iter(files.keys()), server::NO_SERVICE_WORKER, &[])
}

/// Writes a worker, and beside it the list from which the page makes a copy of itself for a
/// teacher's course. The list holds the worker's text, because a browser that has kept the page
/// would get a newer build's from the host.
fn finish(out: &Path, names: &[&String], worker: &str, groups: &[Group]) -> Result<()> {
    let list = json!({ "files": names, "worker": worker, "groups": groups });
    fs::write(out.join(SITE), list.to_string())?;
    let script = format!("const GROUPS = {};\n{worker}", list["groups"]);
    fs::write(out.join("sw.js"), script).context("cannot write the service worker")
}

/// Writes the worker of the page in `out`, with packs that only the host compresses.
pub fn write(out: &Path) -> Result<()> {
    write_compressed(out, |plain| Ok(plain.to_vec()))
}

/// Like [`write()`], with packs in a form that the page's `web/transfer.js` can unpack.
pub fn write_compressed(out: &Path, compress: fn(&[u8]) -> Result<Vec<u8>>) -> Result<()> {
    write_shortened(out, compress, str::to_owned)
}

/// Like [`write_compressed`], with the worker's script shortened too.
pub fn write_shortened(
    out: &Path,
    compress: fn(&[u8]) -> Result<Vec<u8>>,
    shorten: fn(&str) -> String,
) -> Result<()> {
    if out.join(PACKS).exists() {
        fs::remove_dir_all(out.join(PACKS))?;
    }
    fs::create_dir_all(out.join(PACKS))?;
    let mut files = Files::new();
    read(out, "", &mut files)?;
    let mut groups = groups::of(&files);
    for group in groups.iter_mut().filter(|group| group.gets_a_pack()) {
        let pack = compress(&texts_of(group, &files)?)?;
        let name = format!("{PACKS}/{}.bin", fingerprint(&pack));
        fs::write(out.join(&name), &pack)?;
        (group.pack, group.bytes) = (Some(name), pack.len());
    }
    let worker = worker(&fs::read_to_string(out.join("index.html"))?, &files, &groups)?;
    let packs = groups.iter().filter_map(|group| group.pack.as_ref());
    finish(out, &Vec::from_iter(files.keys().chain(packs)), &shorten(&worker), &groups)
}

/// A group's texts as one JSON object. A browser fetches its other files one by one.
fn texts_of(group: &Group, files: &Files) -> Result<Vec<u8>> {
    let own = files.iter().filter(|(name, _)| group.files.contains_key(*name));
    let texts = own.filter_map(|(name, bytes)| Some((name, str::from_utf8(bytes).ok()?)));
    Ok(serde_json::to_vec(&BTreeMap::from_iter(texts))?)
}

/// The text of `web/sw.js` below its constants, except `GROUPS`.
fn worker(document: &str, files: &Files, groups: &[Group]) -> Result<String> {
    let script = fs::read_to_string(root().join("web/sw.js"))?;
    let groups = serde_json::to_string(groups)?;
    let build = fingerprint([document, &groups, &script].concat().as_bytes());
    let is_linked = |name: &&String| named(name).is_some() && document.contains(*name);
    let linked = Vec::from_iter(files.keys().filter(is_linked));
    let marks = json!({ DOCUMENT: linked, SITE: [build] });
    let shared = json!(Vec::from_iter(linked.iter().filter(|name| name.starts_with("transfer-"))));
    Ok(format!(
        "const BUILD = \"{build}\";\nconst MARKS = {marks};\nimportScripts(...{shared});\n{script}"
    ))
}

/// Reads all files below a folder; but not the worker, the page, the lessons' pages, what is made
/// of these files and what is meant for the host.
fn read(folder: &Path, prefix: &str, files: &mut Files) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        if entry.file_type()?.is_dir() {
            read(&entry.path(), &format!("{name}/"), files)?;
        } else if !["sw.js", "index.html", SITE, ONE_FILE].contains(&name.as_str())
            && !name.starts_with('.')
            && !is_lesson_page(&name)
        {
            files.insert(name, fs::read(entry.path())?);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::PathBuf;

    /// What a reader of Spanish keeps, a group a line.
    const KEPT: [&[&str]; 7] = [
        &["web-00000000000000aa.wasm", DOCUMENT, "simulator.0-00000000000000aa.wasm"],
        &["lessons/visita-guiada.es.md", "texts/es.txt"],
        &[
            "simulator.2-00000000000000aa.wasm",
            "simulator.10-00000000000000aa.wasm",
            "deferred-00000000000000aa.wasm",
        ],
        &["editor.js", "icon.svg"],
        &["lessons/jobs.es.md", "lessons/é 100%.md", "texts/es.later.txt", "texts/pt.txt"],
        &[SITE],
        &["lessons/edicoes/jobs.es.1.md"],
    ];

    const NOT_KEPT: [&str; 10] = [
        ".nojekyll",
        "index.html",
        "index.en.html",
        "visita-guiada.html",
        "visita-guiada.es.html",
        "sitemap.xml",
        "preview.png",
        "sw.js",
        "lessons/jobs.md",
        "lessons/es/0a1b2c3d.md",
    ];

    /// A page in which each file holds its own name.
    fn page(test: &str) -> PathBuf {
        let out = std::env::temp_dir().join(format!("enxame-{test}-{}", std::process::id()));
        for name in KEPT.concat().into_iter().chain(NOT_KEPT).filter(|name| *name != DOCUMENT) {
            fs::create_dir_all(out.join(name).parent().unwrap()).unwrap();
            fs::write(out.join(name), name).unwrap();
        }
        out
    }

    #[test]
    fn a_start_is_kept_first_and_the_editions_last() {
        let (out, mut files) = (page("groups"), Files::new());
        read(&out, "", &mut files).unwrap();
        fs::remove_dir_all(&out).unwrap();
        let mut groups = groups::of(&files);
        groups.retain(|group| matches!(group.language, None | Some("es")));
        let names = groups.iter().map(|group| Vec::from_iter(group.files.keys().cloned()));
        assert_eq!(Vec::from_iter(names), KEPT);
        let tools = texts_of(&groups[3], &files).unwrap();
        assert_eq!(tools, br#"{"editor.js":"editor.js","icon.svg":"icon.svg"}"#);
    }

    #[test]
    fn each_other_page_is_another_build() {
        let out = page("builds");
        let build = || {
            write(&out).unwrap();
            fs::read_to_string(out.join("sw.js")).unwrap().lines().nth(1).unwrap().to_owned()
        };
        assert_eq!(build(), build(), "the same page is the same build");
        for name in ["index.html", "icon.svg", "lessons/é 100%.md"] {
            let before = build();
            fs::write(out.join(name), "another").unwrap();
            assert_ne!(build(), before, "{name} changed, and the build did not");
        }
        fs::remove_dir_all(&out).unwrap();
    }
}

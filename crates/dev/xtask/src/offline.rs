//! The page's service worker (`web/sw.js`), which is told here what the page consists of.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use locale::Tongue;
use serde_json::{Value, json};

use crate::common::root;
use crate::languages::needs;
use crate::page::{ONE_FILE, fingerprint, is_lesson_page};

/// The file that lists all others.
pub const SITE: &str = "site.json";

/// A published page looked at under the same address has a worker that would go on showing it.
const FORGET: &str = "\
addEventListener('install', () => skipWaiting());
addEventListener('activate', (event) => event.waitUntil((async () => {
  await registration.unregister();
  for (const tab of await clients.matchAll({ type: 'window' })) tab.navigate(tab.url);
})()));
";

/// Writes a worker that removes itself into `out`.
pub fn forget(out: &Path) -> Result<()> {
    let mut files = Vec::new();
    list(out, "", &mut files)?;
    finish(out, &files, FORGET)
}

/// Writes a worker, and beside it the list from which the page makes a copy of itself for a
/// teacher's course. The list holds the worker's text, because a browser that has kept the page
/// would get a newer build's from the host.
fn finish(out: &Path, files: &[(String, String)], worker: &str) -> Result<()> {
    let names: Vec<&String> = files.iter().map(|(name, _)| name).collect();
    fs::write(out.join(SITE), json!({ "files": names, "worker": worker }).to_string())?;
    fs::write(out.join("sw.js"), worker).context("cannot write the service worker")
}

/// Writes the worker of the page in `out`.
pub fn write(out: &Path) -> Result<()> {
    let mut files = Vec::new();
    list(out, "", &mut files)?;
    files.sort();
    let page = fs::read(out.join("index.html"))?;
    let is_common = |name: &str| Tongue::ALL.iter().all(|tongue| needs(*tongue, name));
    let listed = |is_wanted: &dyn Fn(&str) -> bool| {
        let wanted = files.iter().filter(|(name, _)| is_wanted(name));
        wanted.map(|(name, _)| format!("./{}", address(name))).collect::<Vec<_>>()
    };
    // The page's address is its folder: some hosts send `/index.html` there.
    let names =
        Value::from([vec!["./".into()], listed(&is_common), vec![format!("./{SITE}")]].concat());
    let own = |tongue: &Tongue| {
        (tongue.short(), listed(&|name| needs(*tongue, name) && !is_common(name)))
    };
    let languages = Value::from_iter(Tongue::ALL.iter().map(own));
    let build = fingerprint(format!("{files:?}{}", fingerprint(&page)).as_bytes());
    let worker = fs::read_to_string(root().join("web/sw.js"))?;
    let head = format!(
        "const BUILD = \"{build}\";\nconst FILES = {names};\nconst LANGUAGES = {languages};\n"
    );
    finish(out, &files, &(head + &worker))
}

/// All files below a folder, each with a fingerprint of what it holds; but not the worker, the
/// page, the lessons' pages, what is made of these files and what is meant for the host.
fn list(folder: &Path, prefix: &str, files: &mut Vec<(String, String)>) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        if entry.file_type()?.is_dir() {
            list(&entry.path(), &format!("{name}/"), files)?;
        } else if !["sw.js", "index.html", SITE, ONE_FILE].contains(&name.as_str())
            && !name.starts_with('.')
            && !is_lesson_page(&name)
        {
            files.push((name, fingerprint(&fs::read(entry.path())?)));
        }
    }
    Ok(())
}

/// A file's name in an address; spaces and accents a browser writes by itself.
fn address(name: &str) -> String {
    name.replace('%', "%25").replace('?', "%3F").replace('#', "%23")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_worker_knows_all_files_and_each_other_page_is_another_build() {
        let out = std::env::temp_dir().join(format!("enxame-offline-{}", std::process::id()));
        fs::create_dir_all(out.join("lessons")).unwrap();
        let there = [
            ".nojekyll",
            "index.html",
            "index.en.html",
            "visita-guiada.html",
            "visita-guiada.es.html",
            "sitemap.xml",
            "preview.png",
            "sw.js",
            "icon.svg",
            "web-00000000000000aa.wasm",
            "lessons/é 100%.md",
            "lessons/jobs.es.md",
        ];
        for name in there {
            fs::write(out.join(name), "").unwrap();
        }
        let head = || {
            write(&out).unwrap();
            let worker = fs::read_to_string(out.join("sw.js")).unwrap();
            worker.lines().take(3).map(str::to_owned).collect::<Vec<_>>()
        };
        let first = head();
        let files = r#""./","./icon.svg","./lessons/é 100%25.md","./web-00000000000000aa.wasm""#;
        assert_eq!(first[1], format!("const FILES = [{files},\"./site.json\"];"));
        assert!(first[2].contains(r#""es":["./lessons/jobs.es.md"]"#), "{first:?}");
        assert_eq!(head(), first, "the same page is the same build");
        for name in ["index.html", "icon.svg", "lessons/é 100%.md"] {
            let before = head();
            fs::write(out.join(name), "another").unwrap();
            assert_ne!(head()[0], before[0], "{name} changed, and the build did not");
        }
        fs::remove_dir_all(&out).unwrap();
    }
}

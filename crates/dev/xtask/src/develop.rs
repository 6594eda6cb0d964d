//! `serve --dev`: the page built for debugging, built again and loaded again at every change.
//!
//! **Invariant:** a build that fails leaves the page that was there.

use std::fs;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, SystemTime};

use anyhow::{Context, Result};
use walkdir::WalkDir;

use crate::common::{root, say};
use crate::page::Local;

/// The files and folders that the page is made of.
const WATCHED: [&str; 5] = ["index.html", "Trunk.toml", "web", "crates", "lessons"];

/// Asks for the number of the build once a second.
const RELOAD: &str = "\
let seen;
setInterval(async () => {
  const answer = await fetch('./build.txt', { cache: 'no-store' }).catch(() => null);
  const build = answer?.ok ? await answer.text() : seen;
  seen ??= build;
  if (build !== seen) location.reload();
}, 1000);
";

/// Builds into `folder` for the first time; a failure is told and waits for a change.
pub(crate) fn build(folder: &Path, number: u64) {
    if let Err(error) = try_build(folder, number) {
        say(&format!("not built: {error:#}; waiting for a change"));
    }
}

fn try_build(folder: &Path, number: u64) -> Result<()> {
    Local::Debug.build(folder)?;
    let index = folder.join("index.html");
    let text = fs::read_to_string(&index).context("the page has no index.html")?;
    let script = "<script type=\"module\" src=\"./reload.js\"></script></head>";
    fs::write(&index, text.replacen("</head>", script, 1))?;
    fs::write(folder.join("reload.js"), RELOAD)?;
    fs::write(folder.join("build.txt"), number.to_string())?;
    Ok(())
}

/// Builds again after every change, for as long as the process lives.
pub(crate) fn watch(folder: &Path) {
    let mut number = 1;
    let mut last = newest();
    loop {
        sleep(Duration::from_millis(500));
        let now = newest();
        if now != last {
            last = now;
            number += 1;
            say("changed: building");
            build(folder, number);
        }
    }
}

/// The time of the latest change and how many files there are: a removal counts as well.
fn newest() -> (Option<SystemTime>, usize) {
    let entries = WATCHED.iter().flat_map(|name| WalkDir::new(root().join(name))).flatten();
    let times = Vec::from_iter(entries.filter_map(|entry| entry.metadata().ok()?.modified().ok()));
    (times.iter().max().copied(), times.len())
}

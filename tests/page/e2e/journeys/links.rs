//! The built folder as a crawler finds it, which needs no browser.

use anyhow::{Context, Result, ensure};
use course::pages::{INDEX, PREVIEW, SITEMAP};
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::{env, fs};

/// What stands before an address in a page or in the sitemap. A lesson's own quotes are escaped.
const BEFORE: [&str; 5] =
    [" href=\"", " src=\"", "og:url\" content=\"", "og:image\" content=\"", "<loc>"];

/// The files of the folder that a text names.
fn named(text: &str) -> BTreeSet<String> {
    let site = course::project::site().unwrap_or_default();
    let file = |rest: &str| {
        let address = rest.split(['"', '<', '?', '#']).next()?;
        let path = address.strip_prefix(&site).unwrap_or(address).trim_start_matches("./");
        (!path.contains(':')).then(|| if path.is_empty() { INDEX } else { path }.to_owned())
    };
    BEFORE.iter().flat_map(|before| text.split(before).skip(1)).filter_map(file).collect()
}

#[test]
fn every_page_is_reached_from_the_index_and_no_link_is_broken() -> Result<()> {
    let folder = PathBuf::from(env::var("ENXAME_PAGE").context("no page")?);
    let read = |name: &str| fs::read_to_string(folder.join(name)).with_context(|| name.to_owned());
    let (mut reached, mut left) = (BTreeSet::from([INDEX.to_owned()]), vec![INDEX.to_owned()]);
    while let Some(page) = left.pop() {
        for file in named(&read(&page)?) {
            // A link that leaves the folder breaks under another path.
            let is_there = !file.starts_with(['/', '.']) && folder.join(&file).is_file();
            ensure!(is_there, "{page} leads to {file}");
            if file.ends_with(".html") && reached.insert(file.clone()) {
                left.push(file);
            }
        }
    }
    let lessons: usize = course::listed().iter().map(|it| it.languages.len()).sum();
    ensure!(reached.iter().filter(|it| !it.starts_with("index.")).count() == lessons);
    ensure!(named(&read(SITEMAP)?) == reached, "the sitemap lists other pages");
    for copy in ["sw.js", "site.json", "enxame.html"] {
        let text = read(copy)?;
        ensure!(!["jobs.html", ".en.html", PREVIEW].iter().any(|it| text.contains(it)), "{copy}");
    }
    Ok(())
}

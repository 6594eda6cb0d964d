//! What a browser kept with an earlier release (`tests/lessons/kept/RELEASE/storage*.json`) opens
//! whole.

use crate::open;
use anyhow::{Context, Error, Result, bail, ensure};
use e2e::Journey;
use e2e::kept::{RECORDED, SHOWN, entries, waits};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, thread};
use test_support::sweep;

/// So often the page is looked at while it plays the work again, ten times a second.
const LOOKS: u32 = 600;

/// Outside of `--all`, the number of browsers that are opened, and of labs in each.
const SAMPLED_FILES: usize = 2;
const SAMPLED_LABS: usize = 2;

/// Puts into the browser what another one held.
const GIVE: &str = "
    const done = (r) => new Promise((yes, no) => {
        r.onsuccess = () => yes(r.result);
        r.onerror = no;
    });
    const kept = arguments[0];
    localStorage.clear();
    for (const [key, value] of kept.local) localStorage.setItem(key, value);
    const asked = indexedDB.open('enxame', 1);
    asked.onupgradeneeded = () => asked.result.createObjectStore('pieces');
    const base = await done(asked);
    const all = base.transaction('pieces', 'readwrite').objectStore('pieces');
    for (const [key, value] of kept.pieces) await done(all.put(value, key));
    base.close();
    return kept.pieces.length;";

fn corpora() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons/kept")
}

/// The files of this name in all corpora.
pub(crate) fn files_named(name: &str) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for release in fs::read_dir(corpora())? {
        files.push(release?.path().join(name));
    }
    files.retain(|file| file.exists());
    ensure!(!files.is_empty(), "no corpus has a {name}");
    Ok(files)
}

/// A browser that holds the storage of a corpus' file, and the rest of that file.
pub(crate) fn browser_of(file: &Path) -> Result<(Journey, Value)> {
    let mut all: Value = serde_json::from_str(&fs::read_to_string(file)?)?;
    let mut kept = all["kept"].take();
    let journey = Journey::start()?;
    for (key, value) in entries(&mut kept) {
        *value = course::corpus::restored(value).map_err(Error::msg)?;
        // A teacher's course is kept under the page's address, and this page has another port.
        if let Some(address) = all["address"].as_str() {
            *key = key.replace(address, journey.address());
        }
    }
    // Nothing of the page runs there, and the storage is the same.
    journey.goto("manifest.webmanifest")?;
    journey.script(&waits(GIVE), &json!([kept]))?;
    // For a file alone the browser asks for an icon that is not there.
    journey.console_errors()?;
    Ok((journey, all))
}

/// Like [`open`], and as the student who began it if the lab is an exam.
fn open_own_work(journey: &Journey, address: &str) -> Result<()> {
    journey.goto(address)?;
    journey.see("[data-ready], [data-who]")?;
    journey.activate("[data-who=return]")?;
    journey.see("[data-simulator=here] [data-terminal-input], [data-gate]")?;
    if journey.has("[data-gate]")? {
        journey.enter_exam("Ana Lima", "ana@example.org")?;
    }
    journey.see("[data-simulator=here] [data-terminal-input]")?;
    journey.settle();
    Ok(())
}

#[test]
fn what_an_earlier_release_kept_opens_whole() -> Result<()> {
    let mut files = Vec::new();
    for name in ["storage.json", "storage-course.json", "storage-recording.json"] {
        for file in files_named(name)? {
            files.push((file.strip_prefix(corpora())?.display().to_string(), file));
        }
    }
    let files = sweep::named(SAMPLED_FILES, files, |(name, _)| name);
    let failed = |(name, file): &(String, PathBuf)| {
        opens_whole(file).err().map(|error| format!("{name}: {error:#}"))
    };
    let failures = Vec::from_iter(files.iter().filter_map(failed));
    ensure!(failures.is_empty(), "{}", failures.join("\n"));
    Ok(())
}

fn opens_whole(file: &Path) -> Result<()> {
    let (journey, mut all) = browser_of(file)?;
    let Value::Object(shown) = all["shown"].take() else { bail!("it shows nothing") };
    for (lesson, then) in sweep::sample(SAMPLED_LABS, shown) {
        let address = if lesson.is_empty() { String::new() } else { format!("?licao={lesson}") };
        // Once as it was kept, once as this release keeps it.
        for _ in 0..2 {
            open_own_work(&journey, &address)?;
            wait_until_shown(&journey, &then).with_context(|| address.clone())?;
        }
    }
    if let Some(route) = all["route"].as_str() {
        journey.click("[data-lesson-menu]")?;
        journey.wait_for_text("[data-route] :checked", route)?;
    }
    if !all["recorded"].is_null() {
        the_recording_goes_on(&journey, &all["recorded"])?;
    }
    let errors = journey.console_errors()?;
    ensure!(errors.is_empty(), "the console says: {errors:?}");
    Ok(())
}

fn wait_until_shown(journey: &Journey, then: &Value) -> Result<()> {
    let mut now = Value::Null;
    for _ in 0..LOOKS {
        now = journey.script(SHOWN, &json!([then["end"]]))?;
        if told(&now) == told(then) {
            return Ok(());
        }
        thread::sleep(Duration::from_millis(100));
    }
    bail!("it shows:\n{now:#}\nwas:\n{then:#}")
}

/// The recorder shows what it showed then, and the step that was under way can be ended.
fn the_recording_goes_on(journey: &Journey, then: &Value) -> Result<()> {
    journey.teachers_tool("record")?;
    journey.see(".take :checked:enabled")?;
    let now = journey.script(RECORDED, &json!([]))?;
    ensure!(now == *then, "the recorder shows:\n{now:#}\nwas:\n{then:#}");
    journey.press("[data-record=end]:enabled")?;
    journey.wait_for_text(".take :checked + span", "O worker1 é gerente")
}

#[test]
fn a_link_opens_in_its_edition_and_a_work_without_its_edition_says_so() -> Result<()> {
    const MISSING: &str = "uma edição da lição que esta página não tem";
    let journey = Journey::start()?;
    for (release, name) in [("5f62434", "24-unico-gerente "), ("0769c386", "visita-guiada.es ")] {
        let links = fs::read_to_string(corpora().join(release).join("links.txt"))?;
        open(&journey, links.lines().find_map(|it| it.strip_prefix(name)).context("no link")?)?;
        journey.see("[data-lesson-finished]")?;
        ensure!(!journey.text("body")?.contains(MISSING), "{name}lacks its edition");
    }
    let head = json!({ "seed": 1, "edition": 1 });
    let act = json!({ "t": 0, "d": { "i": { "Line": { "machine": "node1", "line": "pwd" } } } });
    let work = json!({ "enxame": 3, "lesson": "jobs.md", "head": head, "acts": [act] });
    journey.drop_on("body", &[("a.json", &work.to_string())])?;
    journey.wait_for_text("[data-notice]", MISSING)?;
    journey.wait_for_text("[data-pane=lesson] h1", "Jobs")?;
    open(&journey, "")?;
    journey.wait_for_text("[data-notice]", MISSING)
}

/// The same without ids, generated names, ages and times.
fn told(shown: &Value) -> Vec<String> {
    let lines = ["failed", "end"].into_iter().flat_map(|part| shown[part].as_array());
    let lines = lines.flatten().map(|line| plain(line.as_str().unwrap_or_default()));
    std::iter::once(shown["step"].to_string()).chain(lines).collect()
}

fn plain(line: &str) -> String {
    let is_drawn = |word: &&str| word.contains(|c: char| c.is_ascii_digit() || c == '_');
    let units = ["About", "a", "an", "Less", "than", "second", "seconds", "minute", "minutes"];
    let words = line.split_whitespace().filter(|word| !units.contains(word) && !is_drawn(word));
    words.collect::<Vec<_>>().join(" ")
}

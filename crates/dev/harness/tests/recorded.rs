//! Every recording is played, and must differ in exactly the steps that `differences.md` explains.
//!
//! `tests/docker/recorded/mesh` holds recordings of the routing mesh and of names. A slow machine
//! made them, and some of their commands only read its kernel, so rules exclude many of their
//! differences. `recordings.txt` lists those steps.

mod common;

use harness::replay;
use harness::replay::aside::Sieve;
use harness::replay::compare::{Yardstick, score};
use harness::replay::recording::Recording;
use libtest_mimic::{Arguments, Failed, Trial};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

fn folder() -> PathBuf {
    common::input("docker/recorded")
}

/// Each recording's name, with the steps that a rule excludes.
fn listed() -> Result<BTreeMap<String, BTreeSet<usize>>, Failed> {
    let mut all = BTreeMap::new();
    for row in test_support::sweep::rows("docker/recorded/recordings.txt") {
        let mut words = row.split_whitespace();
        let name = words.next().ok_or("recordings.txt has an empty row")?;
        all.insert(name.to_owned(), words.map(str::parse).collect::<Result<_, _>>()?);
    }
    Ok(all)
}

/// The steps of a recording that the tables of `differences.md` list.
fn explained_steps(recording: &str) -> Result<BTreeSet<usize>, Failed> {
    let page = std::fs::read_to_string(folder().join("differences.md"))?;
    let first_cell = format!("| {recording} |");
    let mut steps = BTreeSet::new();
    for row in page.lines().filter_map(|line| line.strip_prefix(&first_cell)) {
        for step in row.split('|').next().unwrap_or_default().split(',') {
            steps.insert(step.trim().parse()?);
        }
    }
    Ok(steps)
}

fn play(path: &Path) -> Result<(), Failed> {
    let yard = Yardstick::new()?;
    let recording = Recording::read(path)?;
    let shown = replay::play(&recording, &yard)?;
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    let mut excluded = BTreeSet::new();
    if path.starts_with(folder().join("mesh")) {
        excluded.extend(Sieve::new()?.sift(&recording, &shown).aside.into_keys());
    }
    let misses = BTreeSet::from_iter(score(&yard, &recording, &shown).misses);
    let listed = listed()?.remove(&*name).ok_or("recordings.txt lacks it")?;
    compare("recordings.txt", &listed, &excluded)?;
    compare("differences.md", &explained_steps(&name)?, &(&misses - &excluded))
}

fn compare(file: &str, listed: &BTreeSet<usize>, found: &BTreeSet<usize>) -> Result<(), Failed> {
    if listed == found {
        return Ok(());
    }
    let (new, stale) = (found - listed, listed - found);
    Err(format!("{file} lacks the steps {new:?}, and needlessly has {stale:?}").into())
}

/// A recording that is lost, or the whole folder `mesh`, must not just shorten the test.
fn every_listed_recording_exists() -> Result<(), Failed> {
    let files = common::files(&folder(), "jsonl");
    let mut lost = Vec::from_iter(listed()?.into_keys());
    lost.retain(|name| !files.iter().any(|file| file.ends_with(format!("{name}.jsonl"))));
    if lost.is_empty() { Ok(()) } else { Err(format!("no recording for {lost:?}").into()) }
}

fn main() {
    let mut trials: Vec<Trial> = test_support::sweep::each(common::files(&folder(), "jsonl"))
        .into_iter()
        .map(|path| {
            let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            Trial::test(name, move || play(&path))
        })
        .collect();
    trials.push(Trial::test("every_listed_recording_exists", every_listed_recording_exists));
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}

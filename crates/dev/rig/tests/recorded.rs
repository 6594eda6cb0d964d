//! Every recording is played; none may agree less than its floor.
//!
//! `tests/docker/recorded/mesh` holds recordings of the routing mesh and of names. A slow machine
//! made them, and some of their commands only read its kernel: what they agree in is less. So that
//! nothing hides in that noise, `differences.md` must list each difference that no rule sets aside.
//!
//! `tests/docker/recorded/floors.txt`: file name and hundredths of a percent; `ENXAME_BLESS=1`
//! raises floors to what is reached (it never lowers one).

mod common;

use libtest_mimic::{Arguments, Failed, Trial};
use rig::replay;
use rig::replay::aside::Sieve;
use rig::replay::compare::{Yardstick, score};
use rig::replay::recording::Recording;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

fn folder() -> PathBuf {
    common::input("docker/recorded")
}

fn floors() -> std::io::Result<BTreeMap<String, u64>> {
    let text = std::fs::read_to_string(folder().join("floors.txt"))?;
    Ok(text
        .lines()
        .filter(|line| !line.starts_with('#'))
        .filter_map(|line| {
            let (name, floor) = line.split_once(' ')?;
            Some((name.to_owned(), floor.trim().parse().ok()?))
        })
        .collect())
}

fn raise(name: &str, reached: u64) -> std::io::Result<()> {
    let mut all = floors()?;
    let floor = all.entry(name.to_owned()).or_insert(0);
    *floor = (*floor).max(reached);
    let head = "# Least agreement of each recording, in hundredths of a percent.\n";
    let body: String = all.iter().map(|(name, floor)| format!("{name} {floor}\n")).collect();
    std::fs::write(folder().join("floors.txt"), format!("{head}{body}"))
}

/// The steps of a recording that the tables of `differences.md` list.
fn explained_steps(recording: &str) -> Result<Vec<usize>, Failed> {
    let page = std::fs::read_to_string(folder().join("differences.md"))?;
    let first_cell = format!("| {recording} |");
    let mut steps = Vec::new();
    for row in page.lines().filter_map(|line| line.strip_prefix(&first_cell)) {
        for step in row.split('|').next().unwrap_or_default().split(',') {
            steps.push(step.trim().parse()?);
        }
    }
    Ok(steps)
}

fn play(path: &Path) -> Result<(), Failed> {
    let yard = Yardstick::new()?;
    let recording = Recording::read(path)?;
    let shown = replay::play(&recording, &yard)?;
    let result = score(&yard, &recording, &shown);
    let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "0 to 10000")]
    let reached = (result.percent() * 100.0).floor() as u64;
    if std::env::var_os("ENXAME_BLESS").is_some() {
        raise(&name, reached)?;
    }
    let floor = *floors()?.get(&name).ok_or("floors.txt has no floor for it")?;
    if reached < floor {
        return Err(format!("{name}: {reached} agree, the floor is {floor}").into());
    }
    if path.starts_with(folder().join("mesh")) {
        let explained = explained_steps(name.trim_end_matches(".jsonl"))?;
        let mut misses = Sieve::new()?.sift(&recording, &shown).rest.misses;
        misses.retain(|step| !explained.contains(step));
        if !misses.is_empty() {
            return Err(format!("{name}: differences.md lacks the steps {misses:?}").into());
        }
    }
    Ok(())
}

/// A recording that is lost, or the whole folder `mesh`, must not just shorten the test.
fn every_floor_has_its_recording() -> Result<(), Failed> {
    let files = common::files(&folder(), "jsonl");
    let mut lost = floors()?;
    lost.retain(|name, _| !files.iter().any(|file| file.ends_with(name)));
    if lost.is_empty() { Ok(()) } else { Err(format!("no recording for {lost:?}").into()) }
}

fn main() {
    let mut trials: Vec<Trial> = sweep::each(common::files(&folder(), "jsonl"))
        .into_iter()
        .map(|path| {
            let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            Trial::test(name, move || play(&path))
        })
        .collect();
    trials.push(Trial::test("every_floor_has_its_recording", every_floor_has_its_recording));
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}

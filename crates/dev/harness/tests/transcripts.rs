//! Transcripts (`tests/docker/transcripts/**.txt`) play as they are written, and each says whether
//! a real program gave its answers. `tests/README.md` describes their form. `ENXAME_BLESS=1` writes
//! the lab's answers into the files.
//!
//! Each is played under its newest release. The older releases are a sweep.

mod common;

use api::Release;
use harness::transcript::{play_as, releases};
use libtest_mimic::{Arguments, Failed, Trial};
use std::path::Path;

/// A transcript's header holds exactly one of these lines.
const ORIGINS: [&str; 3] = [
    "# Compared with the real thing: wholly.",
    "# Compared with the real thing: in part.",
    "# Compared with the real thing: no.",
];

fn check(path: &Path, release: Release) -> Result<(), Failed> {
    let text = std::fs::read_to_string(path)?;
    let oldest = releases::version(&text, releases::of(&text)?[0]);
    let header = oldest.lines().take_while(|line| line.starts_with('#'));
    if header.filter(|line| ORIGINS.contains(line)).count() != 1 {
        return Err(format!("the header needs one of these lines:\n{}", ORIGINS.join("\n")).into());
    }
    let played = play_as(release, &text).map_err(|error| format!("{error:#}"))?;
    difference(&releases::version(&text, release), &played).map_or(Ok(()), |line| Err(line.into()))
}

/// Writes the lab's answers into a file, if they differ under one of its releases.
fn bless(path: &Path) -> Result<(), Failed> {
    let text = std::fs::read_to_string(path)?;
    if releases::of(&text)?.into_iter().any(|release| check(path, release).is_err()) {
        std::fs::write(path, releases::play_all(&text)?)?;
    }
    Ok(())
}

/// The first line that differs, after its command. A blank line between blocks is only layout.
fn difference(want: &str, got: &str) -> Option<String> {
    let lines = |text: &str| -> Vec<String> {
        text.lines().filter(|line| !line.trim().is_empty()).map(str::to_owned).collect()
    };
    let (want, got) = (lines(want), lines(got));
    let at = want.iter().zip(&got).take_while(|(a, b)| a == b).count();
    let show = |list: &[String]| list.get(at).cloned().unwrap_or_default();
    let command = want[..at].iter().rfind(|line| line.contains("$ ")).map_or("", String::as_str);
    (want != got).then(|| format!("{command}\nexpected: {}\n  actual: {}", show(&want), show(&got)))
}

fn trial(name: String, path: &Path, release: Release) -> Trial {
    let path = path.to_owned();
    Trial::test(name, move || check(&path, release))
}

fn main() -> anyhow::Result<()> {
    let folder = common::input("docker/transcripts");
    let mut trials = Vec::new();
    let mut older = Vec::new();
    for path in common::files(&folder, "txt") {
        let name = path.strip_prefix(&folder)?.display().to_string().replace('\\', "/");
        if std::env::var_os("ENXAME_BLESS").is_some() {
            trials.push(Trial::test(name, move || bless(&path)));
            continue;
        }
        let mut releases = releases::of(&std::fs::read_to_string(&path)?)?;
        trials.extend(releases.pop().map(|newest| trial(name.clone(), &path, newest)));
        for release in releases {
            older.push(trial(format!("{name} under {}", release.name()), &path, release));
        }
    }
    // The run for changed files comes after one that has played these.
    if std::env::var_os(test_support::sweep::CHANGED).is_some() {
        trials.clear();
    }
    // Blessing plays every release of a file in one trial.
    if std::env::var_os("ENXAME_BLESS").is_none() {
        trials.extend(test_support::sweep::named(24, older, Trial::name));
    }
    libtest_mimic::run(&Arguments::from_args(), trials).exit()
}

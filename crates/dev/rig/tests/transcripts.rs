//! Transcripts (`tests/docker/transcripts/**.txt`) play as they are written, and each says whether
//! a real program gave its answers. `tests/README.md` describes their form. `ENXAME_BLESS=1` writes
//! the lab's answers into the files.
//!
//! A transcript that names no release and has no version for 29 (`NAME.29.txt`) must also play
//! under 29.

mod common;

use api::Release;
use libtest_mimic::{Arguments, Failed, Trial};
use rig::transcript::{play, play_as};
use std::path::Path;

/// A transcript's header holds exactly one of these lines.
const ORIGINS: [&str; 3] = [
    "# Compared with the real thing: wholly.",
    "# Compared with the real thing: in part.",
    "# Compared with the real thing: no.",
];

fn check(path: &Path) -> Result<(), Failed> {
    let text = std::fs::read_to_string(path)?;
    let header = text.lines().take_while(|line| line.starts_with('#'));
    if header.filter(|line| ORIGINS.contains(line)).count() != 1 {
        return Err(format!("the header needs one of these lines:\n{}", ORIGINS.join("\n")).into());
    }
    let played = play(&text).map_err(|error| format!("{error:#}"))?;
    match difference(&text, &played) {
        Some(_) if std::env::var_os("ENXAME_BLESS").is_some() => Ok(std::fs::write(path, played)?),
        Some(difference) => Err(difference.into()),
        None => Ok(()),
    }
}

fn check_under_29(path: &Path) -> Result<(), Failed> {
    let text = std::fs::read_to_string(path)?;
    let played = play_as(Release::V29, &text).map_err(|error| format!("{error:#}"))?;
    difference(&text, &played).map_or(Ok(()), |difference| {
        Err(format!("{difference}\nIf Docker 29 answers so, the file needs a version for 29.")
            .into())
    })
}

/// The first line that differs. A blank line between blocks is only layout.
fn difference(want: &str, got: &str) -> Option<String> {
    let lines = |text: &str| -> Vec<String> {
        text.lines().filter(|line| !line.trim().is_empty()).map(str::to_owned).collect()
    };
    let (want, got) = (lines(want), lines(got));
    let at = want.iter().zip(&got).take_while(|(a, b)| a == b).count();
    let show = |list: &[String]| list.get(at).cloned().unwrap_or_default();
    (want != got)
        .then(|| format!("line {at} (blank ones aside):\n- {}\n+ {}", show(&want), show(&got)))
}

fn is_for_both_releases(path: &Path) -> bool {
    let names_one = |line: &str| line.starts_with("@lab") && line.contains(" docker=");
    !path.with_extension("29.txt").exists()
        && std::fs::read_to_string(path).is_ok_and(|text| !text.lines().any(names_one))
}

fn main() {
    let folder = common::input("docker/transcripts");
    let mut trials = Vec::new();
    for path in common::files(&folder, "txt") {
        let name = path.strip_prefix(&folder).unwrap_or(&path).display().to_string();
        if is_for_both_releases(&path) {
            let path = path.clone();
            trials.push(Trial::test(format!("{name} under 29"), move || check_under_29(&path)));
        }
        trials.push(Trial::test(name, move || check(&path)));
    }
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}

//! Transcripts (`tests/docker/transcripts/**.txt`) play as they are written, and each says whether
//! a real program gave its answers. `tests/README.md` describes their form. `ENXAME_BLESS=1` writes
//! the lab's answers into the files.

mod common;

use libtest_mimic::{Arguments, Failed, Trial};
use rig::transcript::play;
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
    // A blank line between blocks is only layout.
    let lines = |t: &str| -> Vec<String> {
        t.lines().filter(|l| !l.trim().is_empty()).map(str::to_owned).collect()
    };
    let (want, got) = (lines(&text), lines(&played));
    if want == got {
        return Ok(());
    }
    if std::env::var_os("ENXAME_BLESS").is_some() {
        return Ok(std::fs::write(path, played)?);
    }
    let at = want.iter().zip(&got).take_while(|(a, b)| a == b).count();
    let show = |list: &[String]| list.get(at).cloned().unwrap_or_default();
    Err(format!("line {at} (blank ones aside):\n- {}\n+ {}", show(&want), show(&got)).into())
}

fn main() {
    let folder = common::input("docker/transcripts");
    let trials = common::files(&folder, "txt")
        .into_iter()
        .map(|path| {
            let name = path.strip_prefix(&folder).unwrap_or(&path).display().to_string();
            Trial::test(name, move || check(&path))
        })
        .collect();
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}

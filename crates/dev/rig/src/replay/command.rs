//! `enxame replay`: plays recordings and prints how far the lab agrees with them.

use super::compare::{Yardstick, score};
use super::recording::Recording;
use super::{Course, play_on};
use anyhow::Result;
use std::io::Write;
use std::path::PathBuf;

/// Prints the agreement of each file with its first `show` differences, or each step as JSON.
pub(crate) fn run(
    out: &mut impl Write,
    json: bool,
    show: usize,
    course: Course,
    files: &[PathBuf],
) -> Result<bool> {
    let yard = Yardstick::new()?;
    let (mut agree, mut distinct) = (0.0, 0);
    for file in files {
        let recording = Recording::read(file)?;
        let shown = play_on(course, &recording, &yard)?;
        if json {
            for step in &shown {
                writeln!(out, "{}", serde_json::to_string(step)?)?;
            }
            continue;
        }
        let result = score(&yard, &recording, &shown);
        let name = file.file_name().map(|n| n.to_string_lossy().into_owned()).unwrap_or_default();
        writeln!(
            out,
            "{name:32} {:6.2} %  of {} distinct commands ({} steps)",
            result.percent(),
            result.distinct,
            result.steps
        )?;
        for k in result.misses.iter().take(show) {
            let commands = recording.commands();
            let Some((_, step)) = commands.get(*k) else { continue };
            let got = shown.get(*k).cloned().unwrap_or_default();
            writeln!(
                out,
                "--- step {k}: t={} {}$ {}  exit {} / {}",
                step.t, step.node, step.cmd, step.exit, got.exit
            )?;
            writeln!(out, "{}\n--- got\n{}", step.screen, got.screen)?;
        }
        agree += result.agree;
        distinct += result.distinct;
    }
    if !json {
        let all = f64::from(u32::try_from(distinct.max(1))?);
        let percent = 100.0 * agree / all;
        writeln!(out, "{:32} {percent:6.2} %  of {distinct} distinct commands", "total")?;
    }
    Ok(true)
}

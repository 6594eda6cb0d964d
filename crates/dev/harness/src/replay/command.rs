//! `enxame replay`: plays recordings and prints how far the lab agrees with them.

use super::aside::{Rule, Sieve};
use super::compare::{Score, Yardstick, score};
use super::recording::Recording;
use super::{Course, play_on};
use anyhow::Result;
use std::io::Write;
use std::path::PathBuf;

/// Prints the agreement of each file with its first `show` differences, or each step as JSON.
/// The differences that a rule sets aside come last, and name their rule.
pub(crate) fn run(
    out: &mut impl Write,
    json: bool,
    show: usize,
    course: Course,
    files: &[PathBuf],
) -> Result<bool> {
    let yard = Yardstick::new()?;
    let sieve = Sieve::new()?;
    let (mut total, mut rest) = (Score::default(), Score::default());
    let mut aside = Vec::new();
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
        let sifted = sieve.sift(&recording, &shown);
        for k in sifted.rest.misses.iter().chain(sifted.aside.keys()).take(show) {
            let commands = recording.commands();
            let Some((_, step)) = commands.get(*k) else { continue };
            let got = shown.get(*k).cloned().unwrap_or_default();
            writeln!(
                out,
                "--- step {k}: t={} {}$ {}  exit {} / {}",
                step.t, step.node, step.cmd, step.exit, got.exit
            )?;
            if let Some(rule) = sifted.aside.get(k) {
                writeln!(out, "--- set aside: {}", rule.name())?;
            }
            writeln!(out, "{}\n--- got\n{}", step.screen, got.screen)?;
        }
        total.include(&result);
        rest.include(&sifted.rest);
        aside.extend(sifted.aside.into_values());
    }
    if !json {
        report_aside(out, &aside, &rest)?;
        let (percent, distinct) = (total.percent(), total.distinct);
        writeln!(out, "{:32} {percent:6.2} %  of {distinct} distinct commands", "total")?;
    }
    Ok(true)
}

/// Prints how many steps each rule has set aside, and the agreement of the others.
fn report_aside(out: &mut impl Write, aside: &[Rule], rest: &Score) -> Result<()> {
    if aside.is_empty() {
        return Ok(());
    }
    for rule in Rule::ALL {
        let steps = aside.iter().filter(|applied| **applied == rule).count();
        writeln!(out, "set aside: {:21} {steps:6} steps", rule.name())?;
    }
    writeln!(
        out,
        "{:32} {:6.2} %  of {} distinct commands ({} steps differ)",
        "without those steps",
        rest.percent(),
        rest.distinct,
        rest.misses.len()
    )?;
    Ok(())
}

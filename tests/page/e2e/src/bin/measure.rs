//! `cargo xtask measure`: prints each finding of [`e2e::measure`] in the menus and the
//! lessons, and the totals.

use anyhow::{Result, bail, ensure};
use e2e::{Journey, measure};
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{Write, stdout};

fn main() -> Result<()> {
    let words = Vec::from_iter(std::env::args().skip(1));
    if words == ["--menus"] {
        let count = measure_menus()?;
        ensure!(count == 0, "{count} findings");
        return Ok(());
    }
    let [every, skip, pictures, seed, wanted @ ..] = &words[..] else {
        bail!("usage: measure --menus | EVERY SKIP PICTURES SEED [LESSON…]");
    };
    let mut lessons = Journey::lessons()?;
    lessons.sort();
    if !wanted.is_empty() {
        lessons.retain(|name| wanted.iter().any(|part| name.contains(part)));
    }
    let (skip, every): (usize, usize) = (skip.parse()?, every.parse()?);
    ensure!(every > 0 && skip < lessons.len(), "no lesson is chosen");
    // Processes that share the lessons draw the same lots, and so share the pictures too.
    let mut lots = draw_lots(&lessons, pictures.parse()?, seed.parse()?);

    // Of the processes that share the lessons, the first one opens the menus.
    let in_menus = if skip == 0 && wanted.is_empty() { measure_menus()? } else { 0 };
    let journey = Journey::start()?;
    let (mut played, mut steps, mut totals) = (0, 0, BTreeMap::new());
    for name in lessons.iter().skip(skip).step_by(every) {
        let report = measure::lesson(&journey, name, &lots.remove(name).unwrap_or_default());
        for finding in &report.findings {
            writeln!(stdout(), "{finding}")?;
            *totals.entry(finding.kind).or_insert(0) += 1;
        }
        writeln!(stdout(), "{name}: {} steps, {} findings", report.steps, report.findings.len())?;
        played += 1;
        steps += report.steps;
    }
    writeln!(stdout(), "\n{played} lessons, {steps} steps")?;
    for (kind, count) in &totals {
        writeln!(stdout(), "{count:>7} {kind:?}")?;
    }
    let count = in_menus + totals.values().sum::<usize>();
    ensure!(count == 0, "{count} findings");
    Ok(())
}

/// Prints the menus' findings, and counts them.
fn measure_menus() -> Result<usize> {
    let findings = measure::menus()?;
    for finding in &findings {
        writeln!(stdout(), "{finding}")?;
    }
    writeln!(stdout(), "menus and dialogs: {} findings", findings.len())?;
    Ok(findings.len())
}

/// The lots of [`measure::lesson`] for each lesson. None gets a second one before all have one.
fn draw_lots(lessons: &[String], count: usize, seed: u64) -> BTreeMap<&String, Vec<u64>> {
    let mut shuffled = Vec::from_iter(lessons);
    shuffled.sort_by_key(|name| lot(name, seed));
    let mut lots = BTreeMap::<_, Vec<u64>>::new();
    for name in shuffled.into_iter().cycle().take(count) {
        let own = lots.entry(name).or_default();
        own.push(own.last().map_or(lot(name, seed), |last| last.wrapping_add(1)));
    }
    lots
}

fn lot(name: &str, seed: u64) -> u64 {
    let mut hasher = DefaultHasher::new();
    (name, seed).hash(&mut hasher);
    hasher.finish()
}

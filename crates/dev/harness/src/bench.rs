//! `enxame bench`: runs the benchmarks natively and prints their figures.

#![allow(clippy::disallowed_types, reason = "a benchmark measures the simulation from outside")]

mod features;
mod inputs;

use anyhow::{Context, Result, bail};
use scenarios::bench::{Figure, Piece};
use std::io::Write;
use std::process::Command;
use std::time::Instant;

/// Measures what `names` ask for (`BENCH` or `BENCH/WORKLOAD`); a JSON object a line. Each piece
/// has a process of its own, so that none finds the memory of another.
///
/// # Errors
/// A name of no benchmark; a lab that does not converge; a process that fails.
pub(crate) fn run(out: &mut impl Write, names: &[String]) -> Result<()> {
    let mut all: Vec<Piece> = Vec::new();
    for name in names {
        let pieces = [scenarios::bench::pieces(name), features::pieces(name)].concat();
        if pieces.is_empty() {
            let known = scenarios::bench::BENCHES.join(", ");
            bail!("no benchmark is called `{name}`; there are: {known}, {}", features::NAME);
        }
        all.extend(pieces);
    }
    if let [piece] = all.as_slice() {
        let figures = measure(piece)?;
        if figures.is_empty() {
            bail!("{}/{}: the lab did not finish its work", piece.bench, piece.workload);
        }
        for figure in figures {
            serde_json::to_writer(&mut *out, &figure)?;
            writeln!(out)?;
        }
        return Ok(());
    }
    let this = std::env::current_exe().context("where is this program?")?;
    for piece in all {
        let name = format!("{}/{}", piece.bench, piece.workload);
        out.flush()?;
        let status = Command::new(&this).args(["bench", &name]).status()?;
        if !status.success() {
            bail!("{name}: {status}");
        }
    }
    Ok(())
}

fn measure(piece: &Piece) -> Result<Vec<Figure>> {
    if piece.bench == features::NAME {
        return features::run(&piece.workload);
    }
    let start = Instant::now();
    let clock = || u64::try_from(start.elapsed().as_nanos()).unwrap_or(u64::MAX);
    Ok(scenarios::bench::run(piece, &clock, &peak))
}

/// The most memory this process ever had, as Linux tells it (`proc(5)`, `VmHWM`).
fn peak() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    let kib = line.and_then(|line| line.trim().strip_suffix("kB"));
    kib.and_then(|kib| kib.trim().parse::<u64>().ok()).unwrap_or(0) * 1024
}

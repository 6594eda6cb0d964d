//! Generated command lines, and those that once found something (`lines.txt`).

#![allow(clippy::panic, reason = "a failed line is a failed test")]

mod programs;

use fuzz::lines;
use fuzz::words::Writer;
use std::collections::BTreeSet;

/// The batches of the sweep.
const SEEDS: std::ops::Range<u64> = 1..81;
/// Batches that found a `watch` which outlived Ctrl+C, and a retry that stopped the clock.
const FAILED: [u64; 2] = [3_140, 3_884];
/// Far above what any command takes in a release build, also on a busy machine.
const SLOW_MS: u128 = 500;

#[test]
fn random_lines_end_with_a_status() {
    let [older, newer] = [api::Release::V20_10, api::Release::NEWEST].map(lines::workbench_of);
    let mut sum = lines::Report::default();
    let of_older =
        test_support::sweep::sample(1, SEEDS).into_iter().chain(FAILED).map(|seed| (&older, seed));
    let of_newer = test_support::sweep::sample(5, SEEDS).into_iter().map(|seed| (&newer, seed));
    for (start, seed) in of_older.chain(of_newer) {
        sum.add(lines::batch(start, seed, lines::BATCH, &Default::default()));
    }
    println!("{sum}");
    assert!(sum.failures.is_empty() && sum.slowest.as_millis() < SLOW_MS, "{sum}");
}

#[test]
fn lines_that_found_something_are_well_now() {
    let text = include_str!("lines.txt");
    let starts = api::Release::ALL.map(lines::workbench_of);
    for line in text.lines().filter(|line| !line.starts_with("# ")) {
        // `␤` stands for a line end within
        let line = line.replace('␤', "\n");
        for mut workbench in starts.clone() {
            assert!(lines::type_line(&mut workbench, &line).status.is_some(), "no end: {line}");
        }
    }
}

/// What a command never looks at cannot be called modelled. Its declaration must decide whether a
/// learner could see the difference: `unseen`, or `noted`.
#[test]
fn the_table_of_what_is_modelled_is_true() {
    let starts = api::Release::ALL.map(|release| (release, lines::workbench_of(release)));
    let mut writer = Writer::new(7);
    let _from_before = docker::flag_usage::take();
    for (release, start) in starts {
        for line in writer.each_flag(release, 4) {
            lines::type_line(&mut start.clone(), &line);
        }
    }
    let asked = docker::flag_usage::take();
    // the parser itself answers `--help`
    let rows = docker::commands().into_iter().filter(|row| !matches!(&*row.flag, "" | "--help"));
    let never: BTreeSet<String> = rows
        .filter(|row| row.state == "modelled" && !asked.contains(&(row.command, row.flag.clone())))
        .map(|row| format!("{} {}", row.command, row.flag))
        .collect();
    assert!(never.is_empty(), "never looked at, and neither `unseen` nor `noted`: {never:#?}");
}

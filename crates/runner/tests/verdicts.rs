//! Steps of the course pass for those who did them, and for nobody else.
//!
//! The inputs are in `tests/lessons/verdicts`. The attempts are model-labelled.

#![allow(clippy::unwrap_used, reason = "a missing input is a failed test")]

mod common;

use rayon::prelude::*;
use serde_json::Value;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn input(name: &str) -> PathBuf {
    root().join("tests/lessons/verdicts").join(name)
}

fn enxame(args: &[&str]) -> Command {
    let mut command = common::program();
    command.env("ENXAME_LANG", "pt").args(args).current_dir(root());
    command
}

fn assert_verdicts(name: &str, passes: bool) {
    let (file, text) = (input(name), fs::read_to_string(input(name)).unwrap());
    let misjudged = sweep::each((1..).zip(text.lines())).into_par_iter().filter_map(|line| {
        let mut out = Vec::new();
        let lessons = root().join("lessons");
        runner::attempts::run_lines(&mut out, true, &lessons, &file, [line].into_iter()).unwrap();
        let played: Value = serde_json::from_slice(&out).unwrap();
        (played["passed"] != passes || !played["error"].is_null()).then(|| format!("{played}\n"))
    });
    let misjudged: String = misjudged.collect();
    assert!(!text.is_empty() && misjudged.is_empty(), "{misjudged}");
}

#[test]
fn no_wrong_attempt_passes() {
    assert_verdicts("wrong.jsonl", false);
}

#[test]
fn every_unusual_right_attempt_passes() {
    assert_verdicts("right.jsonl", true);
}

#[test]
fn a_static_page_wins_no_night() {
    let nights = course::lessons().map(|it| it.0).filter(|it| it.starts_with("plantao-fila"));
    for night in sweep::each(nights) {
        let mut play = enxame(&["play", "--lang", "en", &format!("lessons/{night}")]);
        let ended = play.stdin(File::open(input("night-with-no-data.txt")).unwrap()).output();
        let said = String::from_utf8(ended.unwrap().stdout).unwrap();
        assert!(said.contains("0 of 1 steps"), "{night}: {said}");
    }
}

#[test]
fn a_refusal_is_in_the_language_that_was_asked_for() {
    let file = input("too-many-replicas.yml");
    let ended = enxame(&["rehearse", "--lang", "en", file.to_str().unwrap()]).output().unwrap();
    let said = String::from_utf8([ended.stdout, ended.stderr].concat()).unwrap();
    assert!(!ended.status.success() && said.contains("tasks"), "{said}");
}

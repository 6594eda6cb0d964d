//! Steps of the course pass for those who did them, and for nobody else.
//!
//! The inputs are in `tests/lessons/verdicts`. The attempts are model-labelled.

#![allow(clippy::unwrap_used, reason = "a missing input is a failed test")]

use crate::common;
use rayon::prelude::*;
use runner::attempts::Played;
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// How many further attempts of each kind `cargo test` plays.
const SAMPLE: usize = 4;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn input(name: &str) -> PathBuf {
    root().join("tests/lessons/verdicts").join(name)
}

fn enxame(args: &[&str]) -> Command {
    let mut command = common::program();
    command.args(args).current_dir(root());
    command
}

/// The attempts in the files whose names begin so, each with its file and its line's number.
fn attempts(beginning: &str) -> Vec<(PathBuf, usize, String)> {
    let mut all = Vec::new();
    for entry in fs::read_dir(input("")).unwrap() {
        let file = entry.unwrap().path();
        if file.file_name().unwrap().to_string_lossy().starts_with(beginning) {
            let text = fs::read_to_string(&file).unwrap();
            all.extend(
                (1..).zip(text.lines()).map(|(at, line)| (file.clone(), at, line.to_owned())),
            );
        }
    }
    all.sort();
    assert!(!all.is_empty(), "no file begins with {beginning}");
    all
}

/// Every run plays the attempts of `KIND.jsonl`. Those of `KIND-*.jsonl` are a sweep.
fn assert_verdicts(kind: &str, passes: bool) {
    let mut chosen = test_support::sweep::each(attempts(&format!("{kind}.")));
    chosen.extend(test_support::sweep::sample(SAMPLE, attempts(&format!("{kind}-"))));
    let misjudged = chosen.into_par_iter().filter_map(|(file, number, line)| {
        let played = Played::line(&root().join("lessons"), &line, &mut |_| {}).unwrap();
        let is_misjudged = played.has_passed != passes;
        is_misjudged.then(|| format!("{}:{number}: {:?}\n", file.display(), played.messages))
    });
    let misjudged: String = misjudged.collect();
    assert!(misjudged.is_empty(), "{misjudged}");
}

#[test]
fn no_wrong_attempt_passes() {
    assert_verdicts("wrong", false);
}

#[test]
fn every_unusual_right_attempt_passes() {
    assert_verdicts("right", true);
}

#[test]
fn a_incident_passes_a_repair_that_opens_its_database_and_remarks_on_it() {
    let line = fs::read_to_string(input("remarked.jsonl")).unwrap();
    let played = Played::line(&root().join("lessons"), &line, &mut |_| {}).unwrap();
    let last = played.messages.last().unwrap();
    assert!(played.has_passed && last.contains("publica a porta 3306"), "{last}");
}

#[test]
fn a_static_page_wins_no_incident() {
    let incidents = course::lessons().map(|it| it.0).filter(|it| it.starts_with("plantao-fila"));
    let lines = fs::read_to_string(input("night-with-no-data.txt")).unwrap();
    let place = |line: &str| if line.starts_with('@') { "⚡" } else { "node1" };
    let inputs = Vec::from_iter(lines.lines().chain(["@settle"]).map(|line| [place(line), line]));
    for incident in test_support::sweep::each(incidents) {
        let attempt =
            json!({"lesson": incident.trim_end_matches(".md"), "step": "plantao", "do": inputs});
        let played =
            Played::line(&root().join("lessons"), &attempt.to_string(), &mut |_| {}).unwrap();
        assert!(!played.has_passed, "{incident}: {:?}", played.messages);
    }
}

#[test]
fn a_refusal_is_in_the_language_that_was_asked_for() {
    let file = input("too-many-replicas.yml");
    let ended = enxame(&["rehearse", "--lang", "en", file.to_str().unwrap()]).output().unwrap();
    let said = String::from_utf8([ended.stdout, ended.stderr].concat()).unwrap();
    assert!(!ended.status.success() && said.contains("tasks"), "{said}");
}

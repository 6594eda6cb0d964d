//! The cases of `tests/docker/scheduler-cases.json`, and those that SwarmKit's own code answered.

#![allow(clippy::unwrap_used, reason = "a missing input is a failed test")]

use std::fs;
use std::path::Path;

fn assert_passes(file: &str, count: usize) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/docker").join(file);
    let cases = scenarios::cases::parse(&fs::read_to_string(path).unwrap()).unwrap();
    let failed =
        Vec::from_iter(cases.iter().map(scenarios::cases::play).filter(|outcome| !outcome.ok));
    assert!(failed.is_empty(), "{failed:#?}");
    assert_eq!(cases.len(), count);
}

#[test]
fn every_case_comes_true() {
    assert_passes("scheduler-cases.json", 229);
}

#[test]
fn api_cases_get_swarmkits_answers() {
    assert_passes("generated/cases-api.json", 260);
}

#[test]
fn constraints_cases_get_swarmkits_answers() {
    assert_passes("generated/cases-constraints.json", 200);
}

#[test]
fn orchestrator_cases_get_swarmkits_answers() {
    assert_passes("generated/cases-orchestrator.json", 945);
}

#[test]
fn schedule_cases_get_swarmkits_answers() {
    assert_passes("generated/cases-schedule.json", 615);
}

#[test]
fn reduced_cases_get_swarmkits_answers() {
    assert_passes("generated/cases-reduced.json", 6);
}

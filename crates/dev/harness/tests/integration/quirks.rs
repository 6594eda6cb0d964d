//! Each quirk of earlier releases is kept because archived work needs it.
//!
//! Release e2517009 saved the works in `tests/lessons/quirks`.

#![allow(clippy::unwrap_used, reason = "a test says what went wrong by failing")]

use lesson::Work;
use lesson::playthrough::replay::{lesson_of, replay};
use lesson::work::seen;
use std::path::Path;

fn text_of(path: &str) -> String {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/lessons").join(path);
    course::corpus::restored(&std::fs::read_to_string(file).unwrap()).unwrap()
}

fn archived(path: &str) -> Work {
    Work::from_text(&text_of(path)).unwrap()
}

/// A hash of the terminals after a replay of this file.
fn replayed(text: &str) -> u64 {
    let work = Work::from_text(text).unwrap();
    let lesson = lesson_of(&work, &|name| course::text(name).map(str::to_owned)).unwrap();
    seen(&replay(&work, &lesson, &mut |_, _| {}).unwrap().workbench)
}

/// Upgrades a work, and gives its terminals, which must differ without each of these quirks.
fn replayed_with_needed(work: &Work, quirks: &[&str]) -> u64 {
    let upgraded = work.to_text();
    let terminals = replayed(&upgraded);
    for quirk in quirks {
        let without = upgraded.replace(&format!("\"{quirk}\":true"), &format!("\"{quirk}\":false"));
        assert_ne!(replayed(&without), terminals, "the work does not need {quirk}");
    }
    terminals
}

#[test]
fn the_first_releases_work_needs_its_names() {
    replayed_with_needed(&archived("kept/8a46bef/works/23-plantao-update.json"), &["first_names"]);
}

#[test]
fn continued_work_needs_its_random_numbers_editors_and_keys() {
    let work = archived("quirks/continued-from-5f62434.json");
    let quirks = ["same_random", "plain_editors", "former_keys"];
    assert_eq!(replayed_with_needed(&work, &quirks), work.seen);
}

#[test]
fn work_in_docker_20_needs_its_abrupt_daemon_stop() {
    let work = archived("quirks/daemon-stop.json");
    assert_eq!(replayed_with_needed(&work, &["abrupt_daemon_stop"]), work.seen);
}

/// Certificates that were printed from this file have a code that follows from this hash.
#[test]
fn an_upgraded_work_keeps_the_fingerprint_of_its_file() {
    let file = &text_of("quirks/daemon-stop.json");
    let written_by_its_release = lesson::work::edition(file.trim_end());
    assert_eq!(Work::from_text(file).unwrap().fingerprint(), written_by_its_release);
}

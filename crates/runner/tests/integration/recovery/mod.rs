//! Whatever mess a student makes, the lab's offers and the shown solutions end the lesson. And a
//! student who makes none is left alone. With `--nocapture`, the sweeps print their figures.

#![allow(clippy::unwrap_used, reason = "a missing input is a failed test")]
#![allow(clippy::print_stdout, reason = "the sweeps print their figures")]

mod detours;
mod kept;
mod mends;
mod messes;
mod right_ways;
mod rules;
mod screen;
mod sequels;
mod student;
mod trusting;

use crate::common;
use lesson::Lesson;
use std::fs;
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn input(path: &str) -> String {
    fs::read_to_string(root().join("tests/lessons").join(path)).unwrap()
}

/// The files of the course's lessons, and of one that a teacher has recorded.
fn files() -> Vec<&'static str> {
    course::lessons().map(|(file, _)| file).chain(["teacher/recorded.md"]).collect()
}

fn read(file: &str) -> Lesson {
    Lesson::parse(file, &course::text(file).map_or_else(|| input(file), str::to_owned)).unwrap()
}

/// What `enxame play` prints when these lines are typed in a lesson. The name is that of its files.
fn in_terminal(name: &str, text: &str, lines: &str) -> String {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let [lesson, typed] = ["md", "txt"].map(|end| folder.join(format!("{name}.{end}")));
    fs::write(&lesson, text).unwrap();
    fs::write(&typed, lines).unwrap();
    let mut play = common::program();
    let ended = play.arg("play").arg(lesson).stdin(fs::File::open(typed).unwrap()).output();
    String::from_utf8(ended.unwrap().stdout).unwrap()
}

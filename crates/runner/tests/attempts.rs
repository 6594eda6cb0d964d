//! What learners do wrong, as `tests/lessons/attempts` holds it, is answered with its cause.
//!
//! One test plays a file's attempts at one step, because reaching the step costs more than they do.

#![allow(clippy::unwrap_used, reason = "a test says what went wrong by failing")]

use libtest_mimic::{Arguments, Trial};
use runner::attempts;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn main() {
    let folder = fs::read_dir(root().join("tests/lessons/attempts")).unwrap();
    let mut files: Vec<_> = folder.map(|entry| entry.unwrap().path()).collect();
    files.sort();
    assert!(!files.is_empty());
    files.push(root().join("tests/lessons/without-rules/attempts.jsonl"));
    let trials = test_support::sweep::each(files.iter().flat_map(|file| trials(file)));
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}

fn trials(file: &Path) -> Vec<Trial> {
    let mut steps = BTreeMap::<_, Vec<(usize, String)>>::new();
    for (number, line) in (1..).zip(fs::read_to_string(file).unwrap().lines()) {
        let attempt: Value = serde_json::from_str(line).unwrap();
        let step = ["lesson", "step"].map(|key| attempt[key].as_str().unwrap().to_owned());
        steps.entry(step).or_default().push((number, line.to_owned()));
    }
    let trial = |([lesson, step], lines): ([String; 2], Vec<(usize, String)>)| {
        let today = course::successor(lesson.split('.').next().unwrap());
        let name = format!("{today}/{step} of {lesson} in {}", file.file_name().unwrap().display());
        let file = file.to_owned();
        Trial::test(name, move || {
            let lines = lines.iter().map(|(number, line)| (*number, line.as_str()));
            let mut out = Vec::new();
            let (search, lessons) = (attempts::Search::ForForbiddenWords, root().join("lessons"));
            let good = attempts::run_lines(&mut out, false, search, &lessons, &file, lines)?;
            if good { Ok(()) } else { Err(String::from_utf8_lossy(&out).into()) }
        })
    };
    steps.into_iter().map(trial).collect()
}

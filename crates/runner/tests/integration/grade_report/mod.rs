//! How far a grade plays a work, and what it tells the teacher about each step.
#![allow(clippy::unwrap_used, reason = "a test that cannot go on should stop")]

mod difficult_steps;
mod idle_time;
mod loops;

use crate::common;
use api::SECOND_US;
use grading::{Class, OwnFile, Report, Row};
use lesson::work::{Bindings, Head, TimedInput, UserInput, Work};
use std::path::{Path, PathBuf};
use terminal::WorkbenchInput;

const HOUR: u64 = 3_600;
const WEEK: u64 = 7 * 24 * HOUR;

/// A machine outside a swarm has few events, so its hours are cheap.
const LESSON: &str = "\
---
id: volumes
title: Volumes
lang: pt-BR
cluster: 1 machine
docker: 29.7
---

## Um

```check
step um
volume um exists as \"O volume `um` existe\"
```

```solution
root@node1 $ docker volume create um
```

## Dois

```check
step dois
volume dois exists as \"O volume `dois` existe\"
```

```solution
root@node1 $ docker volume create dois
```
";
const FIRST: &str = "docker volume create um";
const SECOND: &str = "docker volume create dois";

fn act(second: u64, input: UserInput) -> TimedInput {
    TimedInput {
        at: second * SECOND_US,
        input,
        bindings: Some(Bindings::default()),
        continues: false,
    }
}

fn line(second: u64, line: &str) -> TimedInput {
    act(
        second,
        UserInput::Workbench(WorkbenchInput::Line { machine: "node1".into(), line: line.into() }),
    )
}

fn interrupt(second: u64) -> TimedInput {
    act(second, UserInput::Workbench(WorkbenchInput::Interrupt { machine: "node1".into() }))
}

fn work(text: &str, inputs: &[TimedInput], seconds: u64) -> Work {
    let head = Head { seed: 3, text: Some(text.into()), ..Head::default() };
    Work::new("aula.md", head, inputs.to_vec(), seconds * SECOND_US, 0)
}

/// Counts works in the teacher's text, as the page does.
fn report(text: &str, works: &[Work]) -> Report {
    let mut class = Class::default();
    class.set_own_files(vec![OwnFile::new("aula.md", text)]);
    for (number, work) in works.iter().enumerate() {
        class.add(&format!("{number}.json"), Ok(work.to_text().as_bytes()));
    }
    class.report(&|_| None)
}

/// Counts a work in its own text.
fn row(work: Work) -> Row {
    report(&work.head.text.clone().unwrap(), &[work]).rows.remove(0)
}

#[track_caller]
fn assert_unremarked(row: &Row, passed: usize) {
    assert_eq!((row.passed(), &row.remarks), (passed, &Vec::new()));
}

fn teachers(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/lessons/teacher").join(file)
}

fn kept_work(file: &str) -> Work {
    Work::from_text(&std::fs::read_to_string(teachers(file)).unwrap()).unwrap()
}

//! What strangers write (`tests/hostile`), typed at a lab and read as lessons: no panic, an end.

use crate::common;
use lesson::{Lesson, ready_workbench};
use serde_json::Value;
use std::fs;
use terminal::{Workbench, WorkbenchInput};

fn put(workbench: &mut Workbench, text: &str) {
    workbench.input(WorkbenchInput::Text { machine: "node1".into(), text: text.to_owned() });
    workbench.advance(2_000_000);
}

#[test]
fn strings_are_typed_as_names_labels_and_lines() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../fuzz/src/lessons/strings.jsonl");
    let strings = fs::read_to_string(file).unwrap();
    let config = lab::LabConfig::with_names(1, ["node1"]);
    let mut workbench = Workbench::new(lab::LabConfig { release: api::Release::NEWEST, ..config });
    put(&mut workbench, "docker swarm init --advertise-addr 192.168.0.13\n");
    let start = workbench.clone();
    let mut typed = 0;
    for (number, line) in strings.lines().enumerate() {
        // Lone surrogates are text in a browser only.
        let Ok(value) = serde_json::from_str::<Value>(line) else { continue };
        let text = value["text"].as_str().unwrap();
        let times = value["times"].as_u64().unwrap_or(1);
        let times = usize::try_from(times).unwrap().min(4_000 / text.len().max(1) + 1);
        let whole = text.repeat(times);
        let quoted = format!("'{}'", whole.replace('\'', r"'\''"));
        if number % 40 == 0 {
            workbench = start.clone();
        }
        put(&mut workbench, &format!("echo {quoted}\n"));
        put(
            &mut workbench,
            &format!("docker service create -d --label {quoted} --name {quoted} nginx\n"),
        );
        put(&mut workbench, &whole);
        workbench.input(WorkbenchInput::Interrupt { machine: "node1".into() });
        typed += 1;
    }
    assert!(typed > 200, "only {typed} strings");
}

#[test]
fn lessons_open_or_are_refused() {
    for path in common::files(&common::input("hostile/lessons"), "md") {
        let text = String::from_utf8_lossy(&fs::read(&path).unwrap()).into_owned();
        let name = path.file_name().unwrap().to_string_lossy().into_owned();
        match Lesson::parse(&name, &text) {
            Ok(lesson) => drop(ready_workbench(&lesson, 1)),
            Err(findings) => assert!(findings.iter().all(|f| f.place.line > 0), "{findings:?}"),
        }
    }
}

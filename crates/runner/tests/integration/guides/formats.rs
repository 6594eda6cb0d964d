//! The page of formats has the fields that `--json` prints, and the beginnings of links.

use super::common::program;
use super::page::{Page, code_spans, read};
use lesson::format::bundle;
use lesson::work;
use serde_json::{Map, Value};
use std::fs;
use std::path::{Path, PathBuf};

/// Each command with arguments that make it print an object soon. `bench` has no such arguments.
const RUNS: [(&str, &[&str]); 7] = [
    ("check", &["broken.md"]),
    ("grade", &["work.json", "--lessons", "first.md"]),
    ("attempts", &["attempts.jsonl"]),
    ("rehearse", &["stack.yml", "--cluster", "1 manager", "--no-cures"]),
    ("coverage", &[]),
    ("replay", &["recording.jsonl"]),
    ("cases", &["cases.json"]),
];

/// Makes a folder with the files that the runs read.
fn inputs() -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("guides-formats");
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    let recording = read("tests/docker/recorded/h_help.jsonl");
    let mut cases: Value =
        serde_json::from_str(&read("tests/docker/scheduler-cases.json")).unwrap();
    cases["cases"].as_array_mut().unwrap().truncate(1);
    for (name, text) in [
        ("broken.md", "---\nid: broken\n---\n"),
        ("attempts.jsonl", r#"{"lesson": "first", "step": "three-replicas", "do": []}"#),
        ("stack.yml", "services:\n  web:\n    image: nginx:1.25\n"),
        ("recording.jsonl", &recording.split_inclusive('\n').take(2).collect::<String>()),
        ("cases.json", &cases.to_string()),
    ] {
        fs::write(folder.join(name), text).unwrap();
    }
    for line in [["new", "first", "--lang", "en"], ["play", "first.md", "--save", "work.json"]] {
        program().current_dir(&folder).args(line).output().unwrap();
    }
    folder
}

fn first_object(folder: &Path, command: &str, arguments: &[&str]) -> Map<String, Value> {
    let output =
        program().current_dir(folder).args([command, "--json"]).args(arguments).output().unwrap();
    assert!(output.stdout.starts_with(b"{"), "{command}: {output:?}");
    serde_json::Deserializer::from_slice(&output.stdout).into_iter().next().unwrap().unwrap()
}

#[test]
fn the_fields_of_each_command_are_those_that_it_prints() {
    let folder = inputs();
    let pages = Page::reference("formats", "formatos");
    for (command, arguments) in RUNS {
        let object = first_object(&folder, command, arguments);
        for page in &pages {
            let rows = page.rows().filter(|row| code_spans(row.key).eq([command]));
            let listed = rows.flat_map(|row| code_spans(row.rest)).collect();
            page.assert_lists(&listed, &object.keys().map(String::as_str).collect());
        }
    }
}

#[test]
fn links_begin_as_the_page_says() {
    for page in Page::reference("formats", "formatos") {
        for beginning in [work::LINK, work::LESSON_LINK, bundle::LINK] {
            let mut named = page.rows().flat_map(|row| code_spans(row.rest));
            assert!(named.any(|code| code == beginning), "{} lacks {beginning}", page.file);
        }
    }
}

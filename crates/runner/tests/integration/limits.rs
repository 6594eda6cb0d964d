//! Input far past a limit is refused with that limit's name, and harms nothing.
#![allow(clippy::unwrap_used, reason = "a test that cannot go on should stop")]

use crate::common;
use lesson::{Lesson, Playthrough, Script};
use std::fs::{self, File};
use std::path::Path;

const HEADER: &str = "---\nid: x\ncluster: 1 machine\n";

fn screen_after(line: &str) -> String {
    let mut lab = Playthrough::new(&Lesson::free(0, 1), 1);
    lab.play(&mut Script::command("node1", line));
    lab.workbench().screen("node1")
}

fn findings(text: &str) -> String {
    format!("{:?}", authoring::lint::review("x.md", text, &|_| true).1)
}

#[test]
fn programs_that_run_programs_have_a_maximum_depth() {
    for program in ["env", "xargs", "eval"] {
        let nested = |depth| {
            screen_after(&format!("echo | {}echo fundo", format!("{program} ").repeat(depth)))
        };
        assert_eq!(nested(30).trim(), "fundo");
        assert!(nested(300).contains(&format!("maximum {program} nesting level exceeded")));
    }
}

#[test]
fn the_rest_of_a_refused_here_document_is_not_run() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("long-document");
    fs::create_dir_all(&folder).unwrap();
    let text = format!("# {}\n", "a".repeat(9000)).repeat(9);
    let lines = format!("echo meu > notas\ncat > a <<'EOF'\n{text}rm notas\nEOF\nwc -c notas\n");
    fs::write(folder.join("lines"), lines).unwrap();
    fs::write(folder.join("a.md"), test_support::one_step_lesson("a", "A")).unwrap();
    let input = File::open(folder.join("lines")).unwrap();
    let ended = common::program().args(["play", "a.md"]).current_dir(folder).stdin(input).output();
    assert!(String::from_utf8(ended.unwrap().stdout).unwrap().contains("4 notas"));
}

#[test]
fn drawn_values_and_alternatives_have_limits() {
    let doubled = (0..11).map(|at| format!("  d{}: [{{d{at}}}{{d{at}}}]\n", at + 1));
    let draws = format!("draw:\n  d0: [aaaaaaaa]\n{}---\n", String::from_iter(doubled));
    assert!(findings(&[HEADER, &draws, &"{d11}\n".repeat(600)].concat()).contains("8 MiB"));
    let line = "node exists or ".repeat(1001);
    let text = format!("{HEADER}---\n## A\n```check\nstep a\n{line}node exists\n```\n");
    assert!(findings(&text).contains("limite de 1000"));
}

#[test]
fn a_rehearsal_gives_up_a_program_that_never_rests() {
    let stack = "services: {a: {image: alpine, command: sh -c 'while true; do echo x; done', \
                 deploy: {replicas: 3}}}";
    let meter = support::effort::Meter::start();
    let refusal =
        lesson::rehearse::whole(rehearsal::Plan::new(stack.into(), (1, 1))).err().unwrap();
    assert!(refusal.contains("limite de esforço") && meter.read() < 200_000, "{refusal}");
}

//! The attempts of `tests/lessons/ways-back`, and what `enxame` prints of a way back.

use crate::student::Student;
use crate::{input, root};
use rayon::prelude::*;
use runner::attempts::{Played, run_lines};
use serde_json::{Value, json};

fn played(line: &str) -> Student {
    let played = Played::line(&root().join("lessons"), line, &mut |_| {}).unwrap();
    let mut student = Student::new(played.history, 1);
    student.is_worried = true;
    student
}

#[test]
fn a_dead_end_passes_or_gets_a_way_back_that_works() {
    input("ways-back/dead-ends.jsonl").par_lines().for_each(|line| {
        let attempt: Value = serde_json::from_str(line).unwrap();
        let mut student = played(line);
        let passed = &student.player().lesson().steps[..student.player().current()];
        let is_forgiven = passed.iter().any(|step| attempt["stuck"] == step.check.id);
        assert!(student.finish(), "{line}\n{:#?}", student.diary);
        assert!(is_forgiven || student.offers.len() == 1, "{line}\n{:#?}", student.diary);
    });
}

#[test]
fn an_offer_leads_out_where_a_rule_was_deleted() {
    input("ways-back/replaced-rules.jsonl").par_lines().for_each(|line| {
        let mut student = played(line);
        assert!(student.finish() && student.offers.len() == 1, "{line}\n{:#?}", student.diary);
    });
}

fn as_json(acts: &Value) -> Value {
    let line = json!({"lesson": "conflito-de-porta", "step": "troque", "do": acts}).to_string();
    let (lessons, mut out) = (root().join("lessons"), Vec::new());
    run_lines(&mut out, true, &lessons, &lessons, [(1, line.as_str())].into_iter()).unwrap();
    serde_json::from_slice(&out).unwrap()
}

#[test]
fn the_commands_of_a_repair_can_be_added_to_their_attempt() {
    let damage = json!(["node2", "desligar node1"]);
    let stuck = as_json(&json!([damage]));
    assert_eq!(stuck["passed_steps"][1], "outra-porta");
    assert_eq!(stuck["passed_steps"][2], Value::Null);
    let way_back = &stuck["way_back"];
    assert_eq!([&way_back["kind"], &way_back["blocked_step"]], ["repair", "troque"]);
    assert_eq!(way_back["commands"], json!([["node2", "ligar node1"]]));
    assert_eq!(as_json(&json!([damage, way_back["commands"][0]]))["way_back"], Value::Null);
}

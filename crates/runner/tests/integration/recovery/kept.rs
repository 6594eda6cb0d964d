//! The attempts of `tests/lessons/ways-back`, and what `enxame` prints of a recovery.

use super::student::Student;
use super::{in_terminal, input, root};
use rayon::prelude::*;
use runner::attempts::{Played, Search, run_lines};
use serde_json::{Value, json};

fn played(line: &str) -> Student {
    let played = Played::line(&root().join("lessons"), line, &mut |_| {}).unwrap();
    let mut student = Student::new(played.history, 1);
    student.is_worried = true;
    student
}

#[test]
fn a_dead_end_passes_or_gets_a_recovery_that_works() {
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
    let attempts = input("ways-back/replaced-rules.jsonl");
    test_support::sweep::sample(1, attempts.lines()).into_par_iter().for_each(|line| {
        let mut student = played(line);
        assert!(student.finish() && student.offers.len() == 1, "{line}\n{:#?}", student.diary);
    });
}

fn as_json(inputs: &Value) -> Value {
    let line = json!({"lesson": "conflito-de-porta", "step": "troque", "do": inputs}).to_string();
    let (lessons, mut out) = (root().join("lessons"), Vec::new());
    run_lines(&mut out, true, Search::Always, &lessons, &lessons, [(1, line.as_str())].into_iter())
        .unwrap();
    serde_json::from_slice(&out).unwrap()
}

#[test]
fn the_commands_of_a_repair_can_be_added_to_their_attempt() {
    let damage = json!(["node2", "desligar node1"]);
    let stuck = as_json(&json!([damage]));
    assert_eq!(stuck["passed_steps"][1], "outra-porta");
    assert_eq!(stuck["passed_steps"][2], Value::Null);
    let recovery = &stuck["way_back"];
    assert_eq!([&recovery["kind"], &recovery["blocked_step"]], ["repair", "troque"]);
    assert_eq!(recovery["commands"], json!([["node2", "ligar node1"]]));
    assert_eq!(as_json(&json!([damage, recovery["commands"][0]]))["way_back"], Value::Null);
}

fn check_offer(line: &str) {
    let attempt: Value = serde_json::from_str(line).unwrap();
    let wanted = |key: &str| attempt["want"][key].as_str();
    let mut student = played(line);
    let open = student.player().step().unwrap();
    assert!(attempt["valid"] != true || attempt["step"] != open.check.id, "{line}");
    let offers = usize::from(attempt["needs_no_offer"] != true);
    assert!(student.finish() && student.offers.len() == offers, "{line}\n{:#?}", student.diary);
    let Some(offer) = student.offers.first() else { return };
    let (culprit, commands) = (offer.culprit.clone(), format!("{:?}", offer.repair()));
    let holds = wanted("blames").is_none_or(|part| culprit.unwrap_or_default().contains(part))
        && wanted("shows").is_none_or(|part| offer.text.contains(part))
        && wanted("never_offers").is_none_or(|part| !commands.contains(part))
        && (attempt["want"]["keeps_steps"] != true || offer.lost.is_empty());
    assert!(holds, "{line}\n{offer:#?}");
}

#[test]
fn a_students_detours_get_the_offers_that_a_teacher_would_make() {
    let attempts = input("ways-back/student-offers.jsonl");
    test_support::sweep::sample(2, attempts.lines()).into_par_iter().for_each(check_offer);
}

#[test]
fn a_printed_solution_has_the_token_that_its_own_lines_will_make() {
    let lesson = "---\nid: x\ntitle: X\ncluster: 2 machines\nseed: 1\n---\n\n## A\n\n\
        ```check\nstep a\nnode node2 exists\n```\n\n\
        ```solution\nroot@node1 $ docker swarm init --advertise-addr eth0\n\
        root@node1 $ docker swarm join-token --rotate worker\n\
        root@node2 $ docker swarm join --token {worker_token} node1:2377\n```\n";
    let shown = in_terminal("token", lesson, "solucao\n");
    let commands = shown.lines().filter(|line| line.contains("$ docker"));
    let typed = String::from_iter(commands.map(|line| format!("@wait 7s\n{line}\n")));
    let said = in_terminal("token", lesson, &format!("solucao\n{typed}"));
    assert!(said.contains("This node joined a swarm as a worker."), "{said}");
}

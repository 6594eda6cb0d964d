//! A message stands exactly while it is true, and a check's fixed text never replaces a cause.

use super::{Learner, MANAGER, has, lacks, step};

const QUESTION: &str = "```ask\nid q\nHow many?\n```\n\n";

fn with_question(lines: &str, rules: &str) -> Learner {
    let text = step("a", lines, rules).replace("```check", &format!("{QUESTION}```check"));
    Learner::new(MANAGER, &text)
}

#[test]
fn looking_around_does_not_erase_a_cause() {
    let lines = "volume wanted exists -> Fixed.";
    for (slip, cause) in [
        ("docker volume create other", "Mine."),
        ("docker volume create --lable a=b wanted", "--label"),
        ("curl node1:81", "node1:81"),
    ] {
        let mut learner =
            Learner::new(MANAGER, &step("a", lines, "when volume other exists -> Mine."));
        has(learner.types(slip), cause);
        learner.types("docker volume ls");
        lacks(learner.waits(70), "Fixed.");
        has(learner.sees(), cause);
    }
}

#[test]
fn a_change_ends_the_cause_of_a_refusal() {
    let mut learner = Learner::new(MANAGER, &step("a", "volume wanted exists -> Fixed.", ""));
    learner.types("docker volume create --lable a=b wanted");
    has(learner.gets_stuck_after("docker volume create other"), "Fixed.");
}

#[test]
fn a_rule_about_a_swarm_goes_with_that_swarm() {
    let rule = "when node count == 1 -> Alone.";
    let mut learner = Learner::new(MANAGER, &step("a", "volume wanted exists", rule));
    has(learner.types("docker volume create other"), "Alone.");
    learner.types("docker swarm leave --force");
    lacks(learner.sees(), "Alone.");
}

#[test]
fn nobody_is_told_to_run_what_has_just_run() {
    let lines = "shown \"absent\" as \"See it\" -> Run `docker volume ls` on node1.";
    let mut learner = Learner::new(MANAGER, &step("a", lines, ""));
    let mut other = learner.clone();
    learner.types("docker volume ls");
    has(learner.waits(70), "See it");
    lacks(learner.sees(), "Run `docker");
    other.types("docker network ls");
    has(other.waits(70), "Run `docker volume ls`");
}

#[test]
fn an_answer_gets_its_comment_after_the_checks_before_it() {
    let lines = "volume wanted exists -> First.\nanswer q == 1 -> Count.";
    let mut learner = with_question(lines, "when answer q == 2 -> Not two.");
    assert_eq!(learner.answers("2"), "First.");
    has(learner.types("docker volume create wanted"), "Not two.");
}

#[test]
fn a_right_answer_leaves_the_message_of_a_failing_check() {
    let lines = "answer q == 1\nvolume wanted exists -> Repair it.";
    let mut learner = with_question(lines, "");
    learner.answers("1");
    has(learner.gets_stuck_after("docker volume create other"), "Repair it.");
    learner.answers("1");
    has(learner.sees(), "Repair it.");
}

#[test]
fn a_flag_of_a_sibling_command_is_no_misspelling() {
    let mut learner = Learner::new(MANAGER, &step("a", "volume wanted exists", ""));
    has(learner.types("docker service update --mode global web"), "service create");
    has(learner.types("docker service update --publish 80:80 web"), "--publish-add");
}

#[test]
fn a_text_that_forces_a_command_is_not_contradicted() {
    let text = "## A\n\n```console\nroot@node1 $ docker swarm leave --force\n```\n\n\
        ```check\nstep a\nmachine node1 swarm == inactive\n```\n";
    let mut learner = Learner::new("cluster: 3 managers as node", text);
    let said = learner.types("docker swarm leave");
    lacks(said.clone(), "demote");
    has(said, "`--force`");
}

#[test]
fn one_step_can_hide_its_causes() {
    let steps = step("a", "volume va exists", "") + &step("b", "clues no\nvolume vb exists", "");
    let mut learner = Learner::new(MANAGER, &steps);
    assert!(!learner.lab.player().hides_causes());
    learner.types("docker volume create va");
    assert!(learner.lab.player().hides_causes());
}

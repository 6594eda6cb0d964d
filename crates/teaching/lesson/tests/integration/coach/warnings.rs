//! A warning stands while its damage lasts, and names the damage.

use super::{Learner, MANAGER, PAIR, has, lacks, step};

const CREATE: &str = "docker service create -d --name web nginx";

/// A learner who has created `web`, and whose open step also asks for two volumes.
fn with_web(header: &str, lines: &str, rules: &str) -> Learner {
    let lines = format!("{lines}\nvolume va exists -> No a.\nvolume vb exists -> No b.");
    let steps = step("a", "let s = service web", "") + &step("b", &lines, rules);
    let mut learner = Learner::new(header, &steps);
    learner.types(CREATE);
    learner
}

/// The warning comes back after a slip's message, and outlasts a right attempt and its reminder.
#[track_caller]
fn outlasts_attempts(learner: &mut Learner, warning: &str) {
    learner.types("docker nodes ls");
    has(learner.sees(), "docker node");
    learner.types("docker volume create va");
    has(learner.sees(), warning);
    learner.waits(61);
    has(learner.sees(), warning);
}

#[test]
fn a_lost_object_is_told_until_it_is_back() {
    let mut learner = with_web(MANAGER, "service {s} replicas == 2/2", "");
    learner.types("docker service rm web");
    outlasts_attempts(&mut learner, "this step needs");
    learner.types(CREATE);
    assert_eq!(learner.sees(), "");
}

#[test]
fn a_lost_majority_is_told_until_it_is_back() {
    let mut learner = with_web("cluster: 2 managers as node", "service other exists", "");
    learner.types("desligar node2");
    outlasts_attempts(&mut learner, "majority");
    learner.types("ligar node2");
    learner.waits(30);
    lacks(learner.sees(), "majority");
}

#[test]
fn a_broken_keep_is_told_until_it_holds() {
    for rules in ["", "when ran \"docker service rm *\" -> Mine."] {
        let mut learner = with_web(MANAGER, "keep service web exists -> Keep it.", rules);
        learner.types("docker service rm web");
        outlasts_attempts(&mut learner, "Keep it.");
        learner.types(CREATE);
        assert_eq!(learner.sees(), "");
    }
}

#[test]
fn a_step_that_can_no_longer_pass_says_so_although_a_line_was_met() {
    let lines = "service web ports ~ \"*:80->*\"\nvolume vc exists\nnever service web id changed";
    let mut learner = with_web(MANAGER, lines, "");
    assert_eq!(learner.clone().types("docker service update -d --publish-add 80:80 web"), "");
    learner.types("docker service rm web");
    has(learner.types("docker service create -d --name web -p 80:80 nginx"), "created it again");
    outlasts_attempts(&mut learner, "created it again");
}

/// The fact of each line, once node2 has had a task of `web` and then got this command.
fn facts_after(header: &str, command: &str) -> [String; 3] {
    let lines = "service web replicas == 2/2\n\
        task[service == web, current == running] count == 2\nservice web image == redis";
    let mut learner = with_web(header, lines, "");
    learner.types("docker service scale web=2");
    learner.types_on("node2", command);
    learner.waits(30);
    [0, 1, 2].map(|line| {
        let (_, reason) = learner.lab.player().line(line, learner.lab.workbench());
        reason.unwrap_or_default().fact
    })
}

#[test]
fn a_line_about_replicas_or_tasks_names_the_absent_machine() {
    for (command, fact) in [
        ("desligar node2", "node2, which ran `web`, is off"),
        ("cortar node2", "node2, which ran `web`, is cut off"),
        ("docker swarm leave", "node2 left the swarm"),
    ] {
        let [replicas, tasks, image] = facts_after(PAIR, command);
        has(replicas, fact);
        has(tasks, fact);
        lacks(image, "node2");
    }
    lacks(facts_after(&format!("{PAIR}\nclues: no"), "desligar node2").concat(), "node2");
}

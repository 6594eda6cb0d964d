//! Without any rule, the coach names how the student's work differs from the step.

use super::{Learner, MANAGER, PAIR, has, lacks};

const CREATE: &str = "docker service create -d";
const RIGHT: &str = "--name web --replicas 2 -p 81:80 nginx:1.25";
const ASKED: &str = "Run two of `nginx:1.25` as `web`, with port 81 leading to 80.";
const WEB: &str = "within 60s service[name == web, image == nginx:1.25, ports ~ \"*:81->80/*\"] \
    replicas == 2/2 as \"It runs\"";

fn learner(header: &str, text: &str, lines: &str, solution: &str) -> Learner {
    let blocks =
        format!("```check\nstep a\n{lines}\n```\n```solution\nroot@node1 $ {solution}\n```");
    Learner::new(header, &format!("## A\n\n{text}\n\n{blocks}\n"))
}

fn of_web(header: &str, text: &str) -> Learner {
    learner(header, text, WEB, &format!("{CREATE} {RIGHT}"))
}

/// What is said within three seconds of a line.
fn told(learner: &Learner, line: &str) -> String {
    let mut learner = learner.clone();
    learner.types(line) + &learner.waits(3)
}

fn told_when_stuck(learner: &Learner, line: &str) -> String {
    let mut learner = learner.clone();
    learner.types(line) + &learner.waits(16)
}

#[test]
fn each_wrong_value_is_named_and_the_right_ones_are_not() {
    let learner = of_web(MANAGER, ASKED);
    for (right, wrong, said) in [
        ("web", "shop", "got the name `shop`, and the step needs `web`"),
        ("--replicas 2", "", "`--replicas 1`, and the step needs `--replicas 2`"),
        ("81:80", "82:80", "`--publish 82:80`, and the step needs `--publish 81:80`"),
        ("-p 81:80", "", "lacks `81:80`"),
        (":1.25", ":1.24", "has `nginx:1.24`"),
    ] {
        has(told(&learner, &format!("{CREATE} {}", RIGHT.replace(right, wrong))), said);
    }
    assert_eq!(told(&learner, &format!("{CREATE} -e A=b {RIGHT}")), "");
    lacks(told(&learner, &format!("{CREATE} --name helper redis")), "`helper`");
}

#[test]
fn a_difference_is_named_and_its_repair_is_left_to_the_recovery() {
    let create = "docker network create -d overlay";
    let line = "network back exists as \"It is there\"";
    let learner = learner(MANAGER, "Create `back`.", line, &format!("{create} back"));
    let message = told(&learner, &format!("{create} bakc"));
    has(message.clone(), "got the name `bakc`");
    lacks(message, "network rm");
}

#[test]
fn a_drill_is_no_evidence_until_it_has_failed() {
    let drill = "ran \"echo go\" as \"It works\"\nnext service web env == \"A=b\"";
    let create = format!("{CREATE} --name web -e A=b nginx");
    let mut learner = learner(MANAGER, "Run `web` with `A=b`.", drill, &create);
    lacks(learner.types(&create.replace("A=b", "A=c")) + &learner.waits(61), "A=c");
    has(learner.types("echo go") + &learner.waits(61), "A=c");
}

#[test]
fn no_more_is_given_away_than_the_text_says_and_nothing_in_a_incident_or_an_exam() {
    let wrong = format!("{CREATE} {}", RIGHT.replace(":1.25", ":1.24"));
    let unaided = told(&of_web(MANAGER, "Run the site."), &wrong);
    has(unaided.clone(), "has `nginx:1.24`");
    lacks(unaided, "1.25");
    for secret in ["clues: no", "exam: yes"] {
        let mut learner = of_web(&format!("{MANAGER}\n{secret}"), ASKED);
        lacks(learner.types(&wrong) + &learner.waits(61), "has `nginx");
    }
}

#[test]
fn another_command_is_no_evidence_and_only_the_open_line_speaks() {
    let learner = learner(PAIR, "", "shown node node2 -> List them.", "docker node ls");
    assert_eq!(told(&learner, "docker node promote node2"), "");
    assert_eq!(told_when_stuck(&learner, "docker node promote node2"), "List them.");
}

#[test]
fn no_word_is_blamed_that_made_no_difference() {
    for (solution, typed, false_words) in [
        ("curl 127.0.0.1:81", "curl localhost:81", "You typed"),
        ("docker rm site", "rm site", "`rm` is missing"),
        ("docker swarm ca --rotate", "docker ca --rotate", "docker cp"),
        ("docker service inspect --pretty web", "docker inspect --pretty web", "config"),
    ] {
        let text = format!("Run `{solution}`.");
        let said = told(&learner(MANAGER, &text, "volume data exists", solution), typed);
        assert!(!said.is_empty(), "{typed}");
        lacks(said, false_words);
    }
}

#[test]
fn a_slip_is_named_inside_a_long_loop_and_behind_one() {
    let solution = "cp /etc/hosts copy";
    let learner = learner(MANAGER, &format!("Run `{solution}`."), "volume data exists", solution);
    for line in [
        "for n in $(seq 30); do cp etc/hosts copy; done",
        "for n in $(seq 30); do true; done; cp etc/hosts copy",
    ] {
        has(told(&learner, line), "You typed `etc/hosts`");
    }
}

#[test]
fn slips_that_any_lesson_may_meet_need_no_rule_of_its_own() {
    let stack = "echo 'services: {web: {image: nginx, volumes: [\"pages:/www\"]}}' > s.yml";
    let learner = of_web(MANAGER, ASKED);
    for (typed, cause) in [
        ("docker swarm join token worker", "`docker swarm join-token`"),
        ("docker service create -d --constraint zone==south nginx", "`node.labels.zone`"),
        ("docker run alpine cat /recipe", "inside the container"),
        ("printf 'FROM nginx\\nCOPY /root/a /a' > Dockerfile; docker build .", "`COPY` did not"),
        (&format!("{stack}; docker stack deploy -c s.yml shop"), "top-level `volumes:`"),
    ] {
        has(told(&learner, typed), cause);
    }
}

#[test]
fn a_value_that_was_rolled_back_is_not_said_to_be_left_out() {
    let mut learner = learner(MANAGER, "", "service web env == \"A=b\"\nvolume data exists", "ls");
    learner.types(&format!("{CREATE} {RIGHT}; docker service update -d --env-add A=b web"));
    has(told(&learner, "docker service rollback -d web"), "was rolled back");
}

#[test]
fn a_recorded_line_speaks_in_a_sentence() {
    let line = "task[service == web, current == running] count >= 4 as \"Four run\"";
    let said = told_when_stuck(&learner(MANAGER, "", line, "ls"), "touch a");
    assert_eq!(said, "This item of the list is still open: \"Four run\".");
}

#[test]
fn no_rule_speaks_of_the_form_of_a_right_line_or_of_the_input_of_a_refused_one() {
    let lines =
        "volume va exists\nvolume vb exists\n```\n```feedback\nwhen ran \"docker *\" -> Mine.";
    let mut learner = learner(PAIR, "", lines, "docker pull nginx");
    for right in ["docker image pull nginx", "docker volume create va"] {
        lacks(told(&learner, right), "Mine.");
    }
    lacks(learner.types_on("node2", "docker service rm web"), "Mine.");
    has(told(&learner, "docker volume create vc"), "Mine.");
}

//! Each detector speaks in its own case, and is silent in a case beside it.

use super::{Learner, MANAGER, PAIR, has, lacks, step};

const OPEN: &str = "service web exists -> Not yet.";
const QUESTION: &str = "```ask\nid q\nWhich?\n```\n";

fn with_rules(rules: &str) -> Learner {
    Learner::new(MANAGER, &step("a", OPEN, rules))
}

/// The second step needs the service that the first has bound.
fn needing_web() -> Learner {
    let second =
        step("b", "service {s} replicas == 2/2 -> Not yet.", "when ran \"* create *\" -> Mine.");
    let mut learner = Learner::new(MANAGER, &(step("a", "let s = service web", "") + &second));
    learner.types("docker service create -d --name web nginx");
    learner
}

#[test]
fn lost_object() {
    let mut learner = needing_web();
    learner.types("docker service create -d --name other nginx");
    lacks(learner.types("docker service rm other"), "this step needs");
    has(learner.types("docker service rm web"), "this step needs");
}

#[test]
fn misread_command() {
    let mut learner = with_rules("when ran \"docker *\" -> Mine.");
    has(learner.types("docker run -d 80:80 nginx"), "Without `-p`");
    assert_eq!(learner.types("docker run -d -p 80:80 nginx"), "Mine.");
}

#[test]
fn gone_image() {
    let mut learner = with_rules("when ran \"docker *\" -> Mine.");
    has(learner.types("docker pull minio/minio"), "quay.io/minio/minio");
    assert_eq!(learner.types("docker pull ana/loja"), "Mine.");
}

#[test]
fn interrupted_wait() {
    let mut learner = Learner::new(PAIR, &step("a", OPEN, ""));
    learner.types("desligar node2");
    lacks(learner.interrupts("sleep 9"), "does not answer");
    has(learner.interrupts("curl node2"), "node2 does not answer");
}

#[test]
fn wait_that_ends_without_a_route() {
    let mut learner = Learner::new(PAIR, &step("a", OPEN, ""));
    lacks(learner.types("curl node2"), "node2 does not answer");
    learner.types("desligar node2");
    has(learner.types("curl node2:8080"), "node2 does not answer");
}

#[test]
fn other_daemon() {
    let mut learner = Learner::new(PAIR, &step("a", OPEN, ""));
    has(learner.types_on("node2", "docker service ls"), "node2 is a worker");
    has(learner.types("DOCKER_HOST=ssh://node2 docker service ls"), "not from node1's");
}

#[test]
fn missing_name() {
    let mut learner = with_rules("when ran \"docker *\" -> Mine.");
    has(learner.types("docker service ps"), "at the end, after the options");
    assert_eq!(learner.types("docker node rm node1"), "Mine.");
}

#[test]
fn foreseen_refusal() {
    let mut learner = with_rules("when ran \"docker node *\" -> Mine.");
    lacks(learner.types("docker node ls --quite"), "Mine.");
    assert_eq!(learner.types("docker node rm node1"), "Mine.");
}

#[test]
fn slip_of_the_hand() {
    has(with_rules("").types("docker nodes ls"), "The command is `docker node");
    let wanted = format!("ran \"docker nodes ls\" failing\n{OPEN}");
    assert_eq!(Learner::new(MANAGER, &step("a", &wanted, "")).types("docker nodes ls"), "");
}

#[test]
fn typo() {
    let body = step("a", OPEN, "").replace("$ ls", "$ cp /etc/hosts copy") + QUESTION;
    let mut learner = Learner::new(MANAGER, &body);
    has(learner.types("cp /etc/hots copy"), "You typed `/etc/hots`");
    has(learner.types("node1"), "If `node1` is your answer");
    lacks(learner.gets_stuck_after("cp /etc/hosts cpy"), "You typed");
}

#[test]
fn own_change() {
    let solution = "$ docker service create -d --name web -p 81:80 nginx";
    let body = step("a", "service web ports ~ \"*:81->80/*\"", "").replace("$ ls", solution);
    let mut learner = Learner::new(MANAGER, &body);
    lacks(learner.types("curl node1:81"), "--publish");
    learner.types("docker service create -d --name web -p 82:80 nginx");
    has(learner.types("curl node1:81"), "`--publish 82:80`");
}

#[test]
fn told_to_join() {
    let mut learner = Learner::new(PAIR, &step("a", OPEN, ""));
    learner.types_on("node2", "printf 'services:\\n  web:\\n    image: nginx\\n' > a.yml");
    has(learner.types_on("node2", "docker stack deploy -c a.yml shop"), "is a worker");
    learner.types_on("node2", "docker swarm leave");
    has(learner.types_on("node2", "docker stack deploy -c a.yml shop"), "not part of a swarm");
}

#[test]
fn common_refusal() {
    let mut learner = with_rules("when service web count == 0 -> Mine.");
    has(learner.types("docker node rm n9"), "There is no node called n9");
    assert_eq!(learner.types("docker run -d nginx"), "Mine.");
}

#[test]
fn brought_back() {
    let mut learner = needing_web();
    learner.types("docker service rm web");
    assert_eq!(learner.types("docker service create -d --name web nginx"), "");
    assert_eq!(learner.sees(), "");
    assert_eq!(learner.types("docker service create -d --name other nginx"), "Mine.");
}

#[test]
fn rule_of_the_step() {
    let mut learner = with_rules("when volume vb exists -> Mine.");
    assert_eq!(learner.gets_stuck_after("docker volume create va"), "Not yet.");
    assert_eq!(learner.types("docker volume create vb"), "Mine.");
}

#[test]
fn on_the_way() {
    let mut learner = Learner::new(MANAGER, &step("a", &format!("{OPEN}\nvolume vb exists"), ""));
    assert_eq!(learner.clone().gets_stuck_after("touch a"), "Not yet.");
    assert_eq!(learner.types("docker volume create vb"), "");
    assert_eq!(learner.waits(61), "Not yet.");
}

#[test]
fn common_rule() {
    let mut learner = Learner::new("cluster: 2 managers as node", &step("a", OPEN, ""));
    has(learner.types("desligar node2"), "majority");
    let mut incident = Learner::new("cluster: 2 managers as node\nclues: no", &step("a", OPEN, ""));
    lacks(incident.types("desligar node2"), "majority");
}

#[test]
fn wrong_machine() {
    let mut learner = Learner::new(PAIR, &step("a", "ran \"touch a\" on node2 -> Not yet.", ""));
    has(learner.types("touch a"), "you ran it on node1");
    assert_eq!(learner.gets_stuck_after("touch b"), "Not yet.");
}

#[test]
fn grep_is_not_blamed_for_a_failed_request() {
    let mut learner = Learner::new(MANAGER, &step("a", OPEN, ""));
    has(learner.types("echo a | grep A"), "`grep`");
    lacks(learner.types("wget -t 1 -O- node1 | grep B"), "`grep`");
}

#[test]
fn guess() {
    for (wanted, said) in [("~ \"*\"", ""), ("== one", "Not yet.")] {
        let lines = format!("answer q {wanted}\n{OPEN}");
        let mut learner = Learner::new(MANAGER, &(step("a", &lines, "") + QUESTION));
        learner.answers("one");
        assert_eq!(learner.answers("one"), said);
    }
}

#[test]
fn wrong_answer() {
    let answer = "answer q == one -> Count again.";
    let first_reply = |lines: String, value| {
        Learner::new(MANAGER, &(step("a", &lines, "") + QUESTION)).answers(value)
    };
    assert_eq!(first_reply(format!("{answer}\n{OPEN}"), "two"), "Count again.");
    for value in ["one", "two"] {
        assert_eq!(first_reply(format!("{OPEN}\nthen {answer}"), value), "Not yet.");
    }
}

#[test]
fn unexplained_refusal() {
    let mut learner = with_rules("");
    has(learner.types("mkdir /root"), "File exists`. Not yet.");
    assert_eq!(learner.types("false"), "Not yet.");
}

#[test]
fn patience() {
    let mut learner = Learner::new(MANAGER, &step("a", &format!("within 5s {OPEN}"), ""));
    assert_eq!(learner.clone().types("false"), "Not yet.");
    assert_eq!(learner.types("docker volume create va"), "");
    assert_eq!(learner.waits(6), "Not yet.");
}

#[test]
fn open_line() {
    let mut learner = with_rules("");
    assert_eq!(learner.gets_stuck_after("touch a"), "Not yet.");
    assert_eq!(learner.gets_stuck_after("touch b"), "");
    assert_eq!(learner.sees(), "Not yet.");
    let mut holding = Learner::new(MANAGER, &step("a", "stable 9s node node1 exists -> No.", ""));
    assert_eq!(holding.types("touch a"), "");
}

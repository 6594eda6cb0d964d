//! An object that was made again counts as the bound one, unless the step is about its identity.

use super::{Learner, MANAGER, PAIR, step};

const SERVICE: &str = "docker service create -d --replicas 0 --name app nginx";

/// Whether a line of the second step holds after `app` of the first was removed and made again.
fn holds_again(kind: &str, create: &str, line: &str) -> bool {
    let first = step("a", &format!("let v = {kind} app"), "");
    let second = step("b", &format!("{line}\nran \"echo end\""), "");
    let mut learner = Learner::new(MANAGER, &(first + &second));
    for line in [create, &format!("docker {kind} rm app"), create, "echo end"] {
        learner.types(line);
        assert!(learner.lab.player().current() > 0, "{line}");
    }
    learner.lab.player().finished()
}

#[test]
fn only_what_has_no_data_is_found_by_its_name() {
    for (kind, create, is_found) in [
        ("service", SERVICE, true),
        ("network", "docker network create -d overlay app", true),
        ("secret", "echo a | docker secret create app -", true),
        ("config", "echo a | docker config create app -", true),
        ("volume", "docker volume create app", false),
    ] {
        assert_eq!(holds_again(kind, create, &format!("{kind} {{v}} exists")), is_found, "{kind}");
    }
}

#[test]
fn a_step_about_identity_tells_the_old_from_the_new() {
    for (line, holds) in [
        ("keep service {v} replicas == 0/0", true),
        ("service {v} count == 1", true),
        ("service {v} count == 0", true),
        ("service app id != {v.id}", true),
        ("service app id == {v.id}", false),
        ("service[id == {v}] exists", false),
        ("never service {v} id changed", false),
        ("let own = service app at start\nservice {own} exists", false),
    ] {
        assert_eq!(holds_again("service", SERVICE, line), holds, "{line}");
    }
}

#[test]
fn a_node_that_joins_again_is_found_unless_the_step_wants_the_old_one() {
    for status in ["ready", "down"] {
        let second = step("b", &format!("node {{v}} status == {status}\nran \"echo end\""), "");
        let mut learner = Learner::new(PAIR, &(step("a", "let v = node node2", "") + &second));
        learner.types_on("node2", "docker swarm leave");
        learner.types_on("node2", "docker swarm join --token {worker_token} node1:2377");
        learner.waits(20);
        learner.types("echo end");
        assert!(learner.lab.player().finished(), "{status}");
    }
}

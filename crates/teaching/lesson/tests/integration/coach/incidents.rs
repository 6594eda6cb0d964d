//! An incident passes a repair that made the lab less safe, and remarks on it.

use super::{Learner, MANAGER, has, step};
use lesson::{Lesson, Playthrough, Script};

const SETUP: &str = "```setup\n\
    root@node1 $ echo s3cr3t | docker secret create pw -\n\
    root@node1 $ docker network create -d overlay --opt encrypted --internal back\n\
    root@node1 $ docker service create -d --name app --replicas 0 -p 81:80 --secret pw \
    --health-cmd true --limit-memory 64M --limit-cpu 1 --read-only --user 1000 nginx\n\
    root@node1 $ docker swarm update --autolock\n\
    root@node1 $ ufw allow 22; ufw --force enable\n```\n\n";

fn begin(header: &str) -> Learner {
    let first = step("a", "ran \"echo end\"\ndone Well.", "");
    let second = step("b", "ran \"echo more\" or visited any:8080\ndone Well.", "");
    Learner::new(&format!("{MANAGER}\n{header}"), &[SETUP, &first, &second].concat())
}

/// What is said and shown when the first step passes after a line.
fn last_words(start: &Learner, line: &str) -> String {
    let mut learner = start.clone();
    let typed = learner.lab.play(&mut Script::command("node1", line));
    assert!(typed.commands.iter().all(|command| !command.failed()), "{:?}", typed.lines);
    learner.waits(1);
    let said = learner.types("echo end");
    assert_eq!(learner.lab.player().view(learner.lab.workbench()).steps[0].done, said);
    assert_eq!(learner.types("echo more"), "Well.", "a remark is made once");
    said
}

fn update(options: &str) -> String {
    format!("docker service update -d {options} app")
}

#[test]
fn what_got_worse_is_named() {
    let incident = begin("clues: no");
    for (options, remark) in [
        ("--publish-add 3306:3306", "database `app` now publishes port 3306"),
        ("--publish-add 82:80", "port 82"),
        ("--no-healthcheck", "health check"),
        ("--limit-memory 0", "memory limit"),
        ("--limit-cpu 0", "CPU limit"),
        ("--secret-rm pw", "no longer uses secrets"),
        ("--env-add DB_PASSWORD=other", "`DB_PASSWORD`"),
        ("--read-only=false", "read-only"),
        ("--user root", "as root"),
        ("--mount-add type=bind,src=/var/run/docker.sock,dst=/s", "socket"),
    ] {
        has(last_words(&incident, &update(options)), remark);
    }
    for (line, remark) in [
        ("docker network rm back; docker network create -d overlay --internal back", "encrypted"),
        ("docker network rm back; docker network create -d overlay -o encrypted back", "internal"),
        ("docker swarm update --autolock=false", "Autolock"),
        ("ufw disable", "used to block"),
        ("ufw allow 4789/udp", "port of the swarm"),
        ("docker run -d --name own -p 83:80 nginx", "`own` now publishes port 83"),
    ] {
        has(last_words(&incident, line), remark);
    }
}

#[test]
fn a_change_that_weakens_nothing_gets_no_remark() {
    let incident = begin("clues: no");
    for line in [
        &update("--publish-add 8080:80"),
        &update("--publish-rm 80 --publish-add 82:80"),
        &update("--limit-memory 512M --health-cmd ls --user 1001"),
        &update("--env-add DB_PASSWORD_FILE=/run/secrets/pw"),
        "docker service rm app",
        "docker run -d -p 127.0.0.1:83:80 nginx",
        "ufw allow from 192.168.0.0/24 to any port 4789 proto udp",
    ] {
        assert_eq!(last_words(&incident, line), "Well.", "{line}");
    }
}

#[test]
fn neither_a_lesson_nor_an_exam_remarks() {
    for header in ["clues: yes", "clues: no\nexam: yes"] {
        assert_eq!(last_words(&begin(header), &update("--publish-add 3306:3306")), "Well.");
    }
}

#[test]
fn no_solution_of_our_incidents_gets_a_remark() {
    let incidents =
        course::lessons().filter(|(_, text)| course::field(text, "clues").as_deref() == Some("no"));
    for (file, text) in test_support::sweep::named(1, incidents, |(file, _)| file) {
        let incident = Lesson::parse(file, text).unwrap();
        for seed in incident.setups() {
            solves_without_remark(&Playthrough::new(&incident, seed), file);
        }
    }
}

fn solves_without_remark(start: &Playthrough, file: &str) {
    let step = start.player().step().unwrap();
    for solution in &step.solutions {
        let mut lab = start.clone().without_advice();
        lab.play(&mut Script::new(solution));
        let until = lab.now().after_us(300 * api::SECOND_US);
        while !lab.player().finished() && lab.step(until).is_some() {}
        assert!(lab.player().finished(), "{file}");
        let done = lab.player().fill(&step.check.done, lab.workbench());
        assert_eq!(lab.player().view(lab.workbench()).steps[0].done, done, "{file}");
    }
}

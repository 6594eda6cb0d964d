//! A mistake gets the same explanation in a lab of 20.10 and in one of 29, whose words differ.

#![allow(clippy::unwrap_used, reason = "what is not there is a failed test")]

use api::Release;
use lesson::explanations::common::of_line;
use lesson::playthrough::replay::lesson_of;
use lesson::script;
use lesson::work::Head;
use lesson::{Lesson, Work, ready_workbench};
use locale::Language;
use terminal::{Workbench, WorkbenchInput};

const SETUP: [&str; 3] = [
    "docker service create -q --name web -p 8080:80 nginx",
    "docker run -d --name um -p 8085:80 nginx",
    "printf 'version: \"3.8\"\\nservices:\\n  a: [\\n' > a.yml",
];

const MISTAKES: &[&str] = &[
    "docker node --zzzz",
    "docker --config",
    "docker service create -p published=80 nginx",
    "docker service create -p target=80,zz nginx",
    "docker service create -p target=80,zz=1 nginx",
    "docker service inspect zz",
    "docker service rm zz 2>&1 | cat; false",
    "docker logs zz",
    "ssh node1 docker service rm zz",
    "docker -H unix:///zz ps",
    "docker zzzz",
    "docker node zzzz",
    "docker servce ls",
    "docker ps --zzzz",
    "docker exec --zzzz",
    "docker ps -Z",
    "docker run",
    "docker build",
    "docker service ps",
    "docker service update",
    "docker service ls web",
    "docker service scale web",
    "docker service scale zz=2",
    "docker service rm zz",
    "docker service update --force zz",
    "docker service create --replicas x nginx",
    "docker service create -p 80:x nginx",
    "docker service create --network zz nginx",
    "docker node promote zz",
    "docker node update --availability drain self",
    "docker secret rm zz",
    "docker config rm zz",
    "docker network rm zz",
    "docker volume rm zz",
    "docker inspect zz",
    "docker rm um",
    "docker run -d -p 8085:80 nginx",
    "docker run -d -p 8080:80 nginx",
    "docker run NGINX",
    "docker stack deploy -c a.yml loja",
];

fn explained(workbench: &mut Workbench, line: &str) -> Option<String> {
    explained_on(workbench, "node1", line)
}

fn explained_on(workbench: &mut Workbench, machine: &str, line: &str) -> Option<String> {
    workbench.input(WorkbenchInput::Line { machine: machine.into(), line: line.into() });
    while workbench.busy(machine) {
        script::step(workbench);
    }
    let (line, last) = (workbench.take_lines().pop().unwrap(), workbench.take_finished().pop());
    of_line(workbench, &line, last.as_ref(), Language::Portuguese)
}

#[test]
fn only_a_machine_outside_the_swarm_is_told_to_join_one() {
    let write = "printf 'version: \"3.8\"\\nservices:\\n  web:\\n    image: nginx\\n' > a.yml";
    let lines = ["docker network create -d overlay loja", "docker stack deploy -c a.yml loja"];
    for release in Release::ALL {
        let mut workbench = ready_workbench(&Head::free(1, (1, 2), release).free_lab(), 1);
        explained_on(&mut workbench, "node2", write);
        for line in lines {
            let said = explained_on(&mut workbench, "node2", line).unwrap();
            assert!(said.contains("é um trabalhador"), "{release:?}: {said}");
        }
        explained_on(&mut workbench, "node2", "docker swarm leave");
        for line in lines {
            let said = explained_on(&mut workbench, "node2", line).unwrap();
            assert!(said.contains("docker swarm join"), "{release:?}: {said}");
        }
    }
}

#[test]
fn mistakes_are_explained_alike() {
    let [mut old, mut newer @ ..] = Release::ALL.map(|release| {
        let mut workbench = ready_workbench(&Head::free(1, (1, 1), release).free_lab(), 1);
        SETUP.into_iter().for_each(|line| assert_eq!(explained(&mut workbench, line), None));
        workbench
    });
    // Only the beginning counts, because 29 names another line of a broken YAML file.
    let beginning = |text: Option<String>| Some(text?.chars().take(40).collect::<String>());
    for line in MISTAKES {
        let wanted = beginning(explained(&mut old, line));
        assert!(wanted.is_some(), "{line}");
        for new in &mut newer {
            assert_eq!(beginning(explained(new, line)), wanted, "{line}");
        }
    }
}

#[test]
fn the_authors_guides_name_every_kind_of_error() {
    for guide in ["pt/referencia/conferencias.md", "en/reference/checks.md"] {
        let path = format!("{}/../../../docs/{guide}", env!("CARGO_MANIFEST_DIR"));
        let text = std::fs::read_to_string(path).unwrap();
        for name in lesson::checks::errors::names() {
            assert!(text.contains(&format!("`{name}`")), "{guide} lacks {name}");
        }
    }
}

#[test]
fn a_header_and_a_free_work_name_their_docker() {
    let read =
        |line: &str| Lesson::read("x.md", &format!("---\nid: x\ncluster: 1 machine\n{line}---\n"));
    assert_eq!(read("").0.release, Release::V20_10);
    assert_eq!(ready_workbench(&read("docker: 29\n").0, 1).view().release, Release::V29);
    assert_eq!(read("docker: 29.7\n").0.release, Release::V29_7);
    assert!(read("docker: 28\n").1.iter().any(|finding| finding.code == "E004"));

    let release =
        |text: &str| lesson_of(&Work::from_text(text).unwrap(), &|_| None).unwrap().release;
    let work = Work::new("", Head::free(1, (0, 1), Release::V29), Vec::new(), 0, 0);
    assert_eq!(release(&work.to_text()), Release::V29);
    let older = r#"{"enxame":2,"lesson":"","head":{"seed":1,"free":[0,1]},"acts":[]}"#;
    assert_eq!(release(older), Release::V20_10);
}

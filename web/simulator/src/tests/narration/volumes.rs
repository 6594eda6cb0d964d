//! The caption says when data stays behind, and a lesson's map does not find it for the student.

use super::{IDLE_STEP, Page, cluster, lab};
use crate::tests::begun;
use lab::VolumeContents;
use wire::ToWorker;

const CREATE: &str = "docker service create -d --constraint node.role==worker --name";
const POSTGRES: &str = "-e POSTGRES_PASSWORD=x postgres:17";
const MOUNT: &str = "--mount src=dados,dst=/var/lib/postgresql/data";
const WRITE: &str =
    "docker exec $(docker ps -qf name=db) psql -U postgres -c 'create table t(a int)'";
const DATA_LEFT: &str = "O db subiu no node2 com um volume novo. Os dados ficaram no node3.";

impl Page {
    /// Starts `db` on node3, and lets node2 take later tasks.
    fn start_on_node3(&mut self, service: &str) {
        self.run_for("docker node update --availability pause node2", 1);
        self.run_for(&format!("{CREATE} db {service}"), 30);
        self.run_for("docker node update --availability active node2", 1);
    }

    fn speaks_of_volumes(&self) -> bool {
        self.frame.narration.iter().any(|own| own.text.contains("volume"))
    }

    fn volumes(&self) -> Vec<(u32, &str, VolumeContents)> {
        let all = self.frame.survey.volumes.iter();
        all.map(|own| (own.machine.0 + 1, own.name.as_str(), own.contents.clone())).collect()
    }
}

#[test]
fn the_caption_says_where_the_data_stayed_until_the_task_is_back() {
    let mut page = cluster(1, 2);
    page.start_on_node3(&format!("{MOUNT} {POSTGRES}"));
    page.run_on("node3", WRITE);
    // This service is back later than the database.
    let slow = "--health-cmd true --health-interval 15s nginx";
    page.run_for("docker node update --availability pause node2", 1);
    page.run_for(&format!("{CREATE} web {slow}"), 40);
    page.run_for("docker node update --availability active node2; desligar node3", 60);
    assert!(page.sentence_with("web voltou").since > page.sentence_with("volume").since);
    assert_eq!(page.caption(), DATA_LEFT);
    assert!(!page.sentence_with("volume").is_past);

    page.run_for(
        "ligar node3; docker service update -d --constraint-add node.hostname==node3 db",
        90,
    );
    assert!(!page.caption().contains("volume"), "{}", page.caption());
    assert!(page.sentence_with("volume").is_past);
}

#[test]
fn the_end_of_an_update_does_not_replace_the_warning() {
    for mount in [MOUNT, ""] {
        let mut page = cluster(1, 2);
        page.start_on_node3(&format!("{mount} {POSTGRES}"));
        page.run_on("node3", WRITE);
        page.run_for("docker service update -d --constraint-add node.hostname==node2 db", 40);
        assert_eq!(page.caption(), DATA_LEFT);
    }
}

#[test]
fn no_data_is_claimed_where_none_was_written_or_the_lab_does_not_know() {
    for (service, caption) in [
        (format!("{MOUNT} {POSTGRES}"), "O db voltou."),
        ("--mount src=dados,dst=/data redis".to_owned(), "O db voltou."),
        ("rabbitmq:3".to_owned(), "O db voltou."),
        (
            "--mount src=dados,dst=/var/lib/grafana grafana/grafana".to_owned(),
            "O db subiu no node2 com um volume novo. O volume antigo ficou no node3.",
        ),
    ] {
        let mut page = cluster(1, 2);
        page.start_on_node3(&service);
        page.run_for("docker node update --availability drain node3", 40);
        assert_eq!(page.caption(), caption, "{service}");
    }
}

#[test]
fn replicas_that_begin_together_leave_nothing_behind() {
    let mut page = cluster(1, 2);
    let writer = "--mount src=dados,dst=/d alpine sh -c 'touch /d/a; sleep 1d'";
    page.run_for(&format!("{CREATE} db --replicas 2 {writer}"), 30);
    assert_eq!(page.volumes().len(), 2);
    assert!(!page.speaks_of_volumes());
}

#[test]
fn a_lesson_without_clues_tells_nothing_of_the_contents() {
    let mut page = lab("cluster: 1 manager, 2 workers\nclues: no", IDLE_STEP, 1);
    page.start_on_node3(&format!("{MOUNT} {POSTGRES}"));
    page.run_on("node3", WRITE);
    page.run_for("desligar node3", 60);
    assert_eq!(page.volumes(), [2, 3].map(|node| (node, "dados", VolumeContents::Unknown)));
    assert!(!page.speaks_of_volumes());
}

#[test]
fn a_lesson_draws_unnamed_volumes_once_one_holds_data() {
    let mut page = cluster(1, 2);
    page.start_on_node3(POSTGRES);
    assert_eq!(page.volumes(), []);
    page.run_on("node3", WRITE);
    page.wait(1);
    assert!(matches!(page.volumes()[..], [(3, _, VolumeContents::Written)]));
}

#[test]
fn the_volume_that_the_student_must_find_is_drawn_once_it_is_found() {
    let mut page = Page::of(&begun("os-dados-ficaram-para-tras.md", 18));
    let known = (2, "dados", VolumeContents::New);
    assert_eq!(page.volumes(), std::slice::from_ref(&known));
    page.give(ToWorker::Hint);
    page.run_on("node1", "docker volume ls; echo vitrine_paginas");
    page.run_for(
        "docker service create -d --name v --constraint node.hostname==node1 \
         --mount src=vitrine_paginas,dst=/d nginx",
        40,
    );
    let own = (1, "vitrine_paginas", VolumeContents::New);
    assert_eq!(page.volumes(), [own.clone(), known.clone()]);
    assert!(!page.speaks_of_volumes());
    page.run_for("ssh node3 docker volume ls", 3);
    assert_eq!(page.volumes(), [own, known, (3, "vitrine_paginas", VolumeContents::Written)]);
}

#[test]
fn a_hint_shows_the_volume_that_its_step_names() {
    let step = format!(
        "```setup\nroot@node1 $ docker volume create perdido; docker volume create outro\n```\n\n\
         Ache o volume `perdido`.\n\n{IDLE_STEP}\n```hint\n1. Veja o mapa.\n```\n"
    );
    for (show, shown) in [("", 0), ("\nshow: [volumes]", 1)] {
        let mut page = lab(&format!("cluster: 1 manager{show}"), &step, 1);
        assert_eq!(page.volumes(), []);
        page.give(ToWorker::Hint);
        assert_eq!(page.volumes(), [(1, "perdido", VolumeContents::New)][..shown]);
    }
}

#[test]
fn the_map_does_not_tell_which_volume_a_container_of_the_setup_uses() {
    let mut page = Page::of(&begun("volumes-e-redes.md", 1));
    let users =
        |page: &Page| page.frame.survey.volumes.iter().flat_map(|own| &own.containers).count();
    page.run_for("docker volume ls", 2);
    assert!(page.volumes().contains(&(1, "teste2", VolumeContents::Unknown)) && users(&page) == 0);
    page.run_for("docker inspect encomendas | grep -A 8 Mounts", 2);
    assert!(page.volumes().contains(&(1, "teste2", VolumeContents::Written)) && users(&page) == 1);
}

#[test]
fn a_review_and_an_incident_begin_without_the_volume_that_they_ask_for() {
    for (file, ending) in
        [("revisao-do-swarm.md", "receitas"), ("plantao-blog-dia-de-manutencao.md", "_dados")]
    {
        let page = Page::of(&begun(file, 1));
        let mut names = page.frame.view.machines.iter().flat_map(|machine| &machine.volumes);
        assert!(names.any(|name| name.ends_with(ending)), "{file}");
        assert!(page.volumes().iter().all(|(_, name, _)| !name.ends_with(ending)), "{file}");
    }
}

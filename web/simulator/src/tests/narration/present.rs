//! The caption is one sentence, and nothing is shown as present after it has stopped being so.

use super::{CREATE, IDLE_STEP, Page, cluster, lab};
use wire::Narration;

impl Page {
    pub(super) fn run_for(&mut self, line: &str, seconds: u64) {
        let first = self.frame.view.machines[0].name.clone();
        self.enter(&first, line);
        self.wait(seconds);
    }

    pub(super) fn sentence_with(&self, words: &str) -> &Narration {
        let all = &self.frame.narration;
        all.iter().rfind(|own| own.text.contains(words)).unwrap_or_else(|| panic!("{all:#?}"))
    }
}

#[test]
fn a_failure_is_the_caption_until_the_service_is_back() {
    let mut page = cluster(1, 3);
    page.run_for(&format!("{CREATE} nginx"), 20);
    assert!(!page.caption().contains("empate"), "{}", page.caption());
    page.run_for("for n in 1 2 3 4; do ssh node$n 'docker kill $(docker ps -q)'; done", 3);
    assert!(page.caption().starts_with("A tarefa web.1 falhou"), "{}", page.caption());
    assert!(!page.caption().contains(". "), "{}", page.caption());
    page.wait(20);
    assert_eq!(page.caption(), "O web voltou.");
}

#[test]
fn a_change_is_past_once_it_is_reversed() {
    let mut page = cluster(1, 1);
    page.run_for("docker node update --availability drain node2", 5);
    assert!(!page.sentence_with("drenado").is_past);
    page.run_for("docker node update --availability active node2", 5);
    assert!(page.sentence_with("drenado").is_past);
    // No task runs, so none stays where it is.
    assert_eq!(page.caption(), "O swarm pode de novo dar tarefas a node2.");
}

#[test]
fn nodes_are_said_to_be_unknown_only_until_they_report() {
    let mut page = lab("cluster: 1 machine", IDLE_STEP, 1);
    page.run_for("docker swarm init --advertise-addr eth0", 10);
    page.run_for("cp -r /var/lib/docker/swarm backup; docker swarm leave -f", 10);
    let restore = "systemctl stop docker.socket docker; cp -r backup/* /var/lib/docker/swarm/; \
        systemctl start docker; docker swarm init --force-new-cluster --advertise-addr eth0";
    page.run_for(restore, 40);
    assert!(!page.run_on("node1", "docker node ls").screen.contains("Unknown"));
    assert!(page.sentence_with("Unknown").is_past);
}

#[test]
fn a_pending_task_gets_the_reason_of_the_nodes_that_could_take_it() {
    let mut page = cluster(1, 2);
    page.run_for("desligar node2; docker node update --availability drain node3", 40);
    page.run_for(&format!("{CREATE} --constraint node.role==worker nginx"), 5);
    assert!(page.caption().ends_with("Pending: o node3 está em drain."), "{}", page.caption());
    page.run_for("docker node rm -f node3", 5);
    assert!(page.sentence_with("Pending").text.ends_with("o node2 não está Ready."));
    page.run_for("docker service update -d --constraint-add node.hostname==node1 web", 5);
    assert!(page.caption().ends_with("node.role==worker ao mesmo tempo."), "{}", page.caption());
}

#[test]
fn the_votes_go_when_the_managers_are_others() {
    let mut page = cluster(3, 0);
    page.enter("manager2", "desligar manager1");
    page.wait(40);
    assert!(page.frame.election.as_ref().unwrap().caption.contains("2 de 3 votos"));
    page.run_on("manager2", "docker node demote manager1");
    page.wait(10);
    assert_eq!(page.frame.election, None);
}

#[test]
fn a_finished_step_keeps_its_caption_although_the_next_has_a_question() {
    let steps = format!(
        "```check\nstep z\nservice web replicas == 1/1\n```\n\n```solution\n@wait 1s\n```\n\n\
         ## B\n\n```ask\nid onde\nOnde?\n```\n\n{}",
        IDLE_STEP.replace("volume nunca exists", "answer onde == a")
    );
    let mut page = lab("cluster: 1 manager", &steps, 1);
    page.run_for(&format!("{CREATE} nginx"), 20);
    assert!(page.caption().contains("web.1"), "{}", page.caption());
    page.give(wire::ToWorker::TurnPage);
    assert_eq!(page.caption(), "");
}

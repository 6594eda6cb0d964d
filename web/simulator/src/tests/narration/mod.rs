//! The map's sentences: what they say of each kind of change, and when they keep quiet.

mod histories;
mod present;
mod scene_claims;
mod scenes;
mod volumes;

pub(super) use histories::check_present;

use super::Page;
use lesson::Work;
use lesson::work::Head;
use wire::{Narration, Prominence, ToWorker};

const CREATE: &str = "docker service create -d --name web";
const IDLE_STEP: &str = "```check\nstep a\nvolume nunca exists\n```\n";

fn lab(header: &str, step: &str, seed: u64) -> Page {
    let text = format!(
        "---\nid: x\ntitle: X\n{header}\n---\n\n## A\n\n{step}\n```solution\n@wait 1s\n```\n"
    );
    let head = Head { text: Some(text), seed, ..Head::default() };
    Page::of(&Work::new("x.md", head.in_this_build(), Vec::new(), 0, 0))
}

pub(super) fn cluster(managers: u32, workers: u32) -> Page {
    lab(&format!("cluster: {managers} managers, {workers} workers"), IDLE_STEP, 1)
}

impl Page {
    fn caption(&self) -> &str {
        Narration::caption(&self.frame.narration).map_or("", |caption| &caption.text)
    }

    /// Types a line, and gives the last wording of each sentence that became news in that time.
    fn told_on(&mut self, machine: &str, line: &str, seconds: u64) -> Vec<String> {
        let start = self.worker.lab.workbench().now();
        self.enter(machine, line);
        let mut told: Vec<(api::Timestamp, Vec<String>)> = Vec::new();
        for _ in 0..seconds {
            self.wait(1);
            let news = self.frame.narration.iter().filter(|own| own.since >= start);
            for together in Vec::from_iter(news).chunk_by(|one, other| one.since == other.since) {
                let texts = Vec::from_iter(together.iter().map(|own| own.text.clone()));
                match told.iter_mut().find(|(since, _)| *since == together[0].since) {
                    Some((_, earlier)) => {
                        drop(earlier.splice(..texts.len().min(earlier.len()), texts))
                    }
                    None => told.push((together[0].since, texts)),
                }
            }
        }
        told.into_iter().flat_map(|(_, texts)| texts).collect()
    }

    #[track_caller]
    fn tells(&mut self, line: &str, seconds: u64, expected: &[&str]) {
        let first = self.frame.view.machines[0].name.clone();
        let told = self.told_on(&first, line, seconds);
        let agree = told.iter().zip(expected).all(|(text, words)| text.contains(words));
        assert!(
            agree && told.len() == expected.len(),
            "{told:#?}\n{}",
            self.worker.lab.workbench().screen(&first)
        );
    }
}

#[test]
fn a_drain_is_told_with_the_new_node_and_the_outage() {
    let mut page = cluster(1, 2);
    assert_eq!(*page.frame.narration, []);
    page.tells("docker node update --availability pause node1", 40, &["node1 (pause)"]);
    page.tells("docker node update --availability pause node3", 40, &["node3 (pause)"]);
    // This program ignores SIGTERM, so its replacement waits for ten seconds.
    page.tells(
        &format!("{CREATE} alpine sleep 1d"),
        40,
        &["web.1 vai para o node2, o único nó que"],
    );
    page.tells("docker node update --availability active node3", 40, &["ficam onde estão"]);
    let drained = "node2 foi drenado, então uma nova tarefa web.1 vai para o node3";
    let line = "docker node update --availability drain node2";
    page.tells(line, 40, &[drained, "Nenhuma tarefa de web", "O web voltou."]);
}

#[test]
fn a_new_change_replaces_the_sentences_before_it() {
    let mut page = cluster(1, 3);
    let placed = "4 tarefas novas vão para node1, node2, node3 e node4";
    page.tells(&format!("{CREATE} --mode global nginx"), 10, &[placed]);
    page.tells("docker node update --availability pause node2", 2, &["node2 (pause)"]);
    assert!(page.caption().starts_with("O swarm não dá mais"), "{}", page.caption());
    assert_eq!(page.frame.narration[0].prominence, Prominence::Listed);
}

#[test]
fn an_impossible_constraint_is_named_and_marks_the_nodes_only_while_a_task_waits() {
    let mut page = cluster(1, 2);
    let waits = "web.1 fica em Pending: nenhum nó atende a node.labels.disco==ssd";
    page.tells(&format!("{CREATE} --constraint node.labels.disco==ssd nginx"), 9, &[waits]);
    assert_eq!(page.frame.refusals.as_ref().unwrap().reasons.len(), 3);
    page.enter("node1", "docker node update --label-add disco=ssd node3");
    page.wait(20);
    let texts = Vec::from_iter(page.frame.narration.iter().map(|own| own.text.as_str()));
    assert!(texts.iter().all(|text| !text.contains("Pending")), "{texts:?}");
    assert!(texts.last().unwrap().contains("web.1 vai para o node3"), "{texts:?}");
    assert_eq!(page.frame.refusals, None);
    let line = "docker service update -d --constraint-rm node.labels.disco==ssd web";
    page.tells(line, 20, &["foi retirada, e as tarefas que já rodam ficam onde estão"]);
}

#[test]
fn an_update_names_its_new_image_or_constraint() {
    let mut page = cluster(1, 1);
    page.tells(&format!("{CREATE} --constraint node.role==manager nginx"), 40, &["web.1"]);
    for (flags, words) in [
        ("--image httpd", "agora pede a imagem httpd:latest, então"),
        ("--constraint-add node.role!=manager", "ganhou a restrição node.role!=manager, então"),
    ] {
        let told = page.told_on("node1", &format!("docker service update -d {flags} web"), 60);
        assert!(told[0].contains(words), "{told:?}");
    }
}

#[test]
fn a_restore_is_told_and_a_new_swarm_is_not_taken_for_one() {
    let mut page = lab("cluster: 1 machine", IDLE_STEP, 1);
    page.tells("docker swarm init --advertise-addr eth0", 40, &["criou o swarm"]);
    page.tells("cp -r /var/lib/docker/swarm backup; docker swarm leave -f", 40, &["saiu do swarm"]);
    let restore = "systemctl stop docker.socket docker; cp -r backup/* /var/lib/docker/swarm/; \
        systemctl start docker; docker swarm init --force-new-cluster --advertise-addr eth0";
    let told = page.told_on("node1", restore, 40).concat();
    assert!(told.contains("leu do disco") && !told.contains("criou"), "{told}");
}

#[test]
fn the_quorum_and_the_leader_are_told_once() {
    let mut page = cluster(1, 2);
    page.tells("docker node promote node2", 40, &["node2 agora é gerente", "a maioria é 2"]);
    page.tells("docker node promote node3", 40, &["node3 agora é gerente", "cair: 1"]);
    let told = page.told_on("node2", "desligar node1", 90).concat();
    assert_eq!(told.matches("agora é o líder").count(), 1, "{told}");
    let told = page.told_on("node2", "desligar node3", 60);
    assert!(matches!(&told[..], [only] if only.starts_with("Com 1 de 3 gerentes")), "{told:?}");
    let told = page.told_on("node2", "ligar node3", 60).concat();
    assert_eq!(told.matches("voltaram a ter maioria").count(), 1, "{told}");
}

#[test]
fn nothing_is_told_of_what_a_leader_decides_without_a_majority() {
    let mut page = cluster(3, 0);
    page.tells("desligar manager2; desligar manager3", 1, &["não há maioria"]);
    page.tells(&format!("{CREATE} nginx"), 60, &[]);
}

#[test]
fn a_thousand_replicas_make_one_sentence() {
    let mut page = cluster(1, 4);
    let placed = "1000 tarefas novas vão para node1, node2, node3 e mais 2";
    page.tells(&format!("{CREATE} --replicas 1000 nginx"), 5, &[placed]);
    page.tells("docker service scale -d web=1", 5, &["999 tarefas são removidas"]);
}

#[test]
fn a_crash_loop_falls_silent() {
    let mut page = cluster(1, 1);
    let told = page.told_on("node1", &format!("{CREATE} alpine sh -c 'sleep 2; exit 3'"), 120);
    let last = told.iter().rfind(|text| text.contains("várias vezes seguidas"));
    assert!(told.len() <= 8 && last.is_some_and(|text| text.contains("exit (3)")), "{told:#?}");
    page.tells("docker service ps web", 300, &[]);
}

#[test]
fn an_exam_and_an_open_question_get_no_cause_and_no_caption() {
    let ask = "```ask\nid onde\nOnde?\n```\n\n```check\nstep a\nanswer onde == a\n```\n";
    let guess = "```ask\nid onde\nOnde?\n- aqui: Aqui\n  when volume a exists\n\
        - ali: Ali\n  when volume b exists\n```\n\n";
    let guess = format!("{guess}{IDLE_STEP}");
    for (header, step, hides) in [
        ("", IDLE_STEP, false),
        ("\nclues: no", IDLE_STEP, true),
        ("", ask, true),
        ("", &guess, true),
    ] {
        let mut page = lab(&format!("cluster: 1 manager, 1 worker{header}"), step, 1);
        let line = format!("{CREATE} --constraint node.role==worker nginx:nenhuma");
        let told = page.told_on("node1", &line, 8).concat();
        assert!(told.contains("falh") || told.contains("pararam"), "{told}");
        assert_eq!(told.contains("No such image") || told.contains("único"), !hides, "{told}");
        let is_hidden = |own: &Narration| own.prominence == Prominence::Spoken;
        assert!(page.frame.narration.iter().all(|own| is_hidden(own) == hides), "{header}{step}");
    }
}

#[test]
fn an_answer_does_not_bring_back_the_caption_of_an_earlier_step() {
    let steps = "```check\nstep a\nservice web replicas == 1/1\n```\n\n\
        ```solution\n@wait 1s\n```\n\n## B\n\n\
        ```ask\nid onde\nOnde?\n- aqui: Aqui\n  when volume a exists\n\
        - ali: Ali\n  when volume b exists\n```\n\n```check\nstep b\nvolume nunca exists\n```\n";
    let mut page = lab("cluster: 1 manager", steps, 1);
    page.told_on("node1", &format!("{CREATE} nginx"), 40);
    assert!(page.caption().contains("web.1"), "{}", page.caption());
    page.give(ToWorker::TurnPage);
    page.give(ToWorker::Answer { id: "onde".to_owned(), value: "aqui".to_owned() });
    assert_eq!(page.caption(), "");
    page.told_on("node1", "docker service scale -d web=2", 5);
    assert!(page.caption().contains("web.2"), "{}", page.caption());
}

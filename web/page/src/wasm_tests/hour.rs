//! Four steps of the hour's lesson, each from both sides: a mistake leaves it open and is
//! explained, and its solution passes it.

use super::ordered::Lab;
use super::start_afresh;
use lesson::StepView;
use lesson::format::markdown::plain_blocks;
use lesson::work::{Head, Work};
use wasm_bindgen_test::wasm_bindgen_test;
use wire::{LessonShown, ToWorker, Todo};

const FILE: &str = "servicos-em-uma-hora.md";
const SITE: &str = "-p 5000:5000 sposigor/app-flask-teste:1";

impl Lab {
    /// The lesson at the beginning of a step.
    async fn at(step: &str) -> Self {
        start_afresh().await;
        let text = Some(web_common::lessons::fetch(FILE).await.unwrap());
        let head = Head { text, ..Head::default() }.in_this_build();
        let mut lab = Self::start(Work::new(FILE, head, Vec::new(), 0, 0)).await;
        while lab.step().id != step {
            lab.solve().await;
            lab.order(ToWorker::TurnPage).await;
        }
        lab
    }

    fn lesson(&self) -> &LessonShown {
        self.frame.lesson.as_ref().unwrap()
    }

    fn step(&self) -> &StepView {
        self.lesson().step().unwrap()
    }

    /// A guess takes any answer, and an open question its solution's words.
    async fn answer(&mut self, words: &str) {
        let (ask, _) = &self.step().asks[0];
        let value = if ask.guess { String::new() } else { words.to_owned() };
        self.order(ToWorker::Answer { id: ask.id.clone(), value }).await;
    }

    /// Passes the open step by its solution, and gives all that its commands printed.
    async fn solve(&mut self) -> String {
        let mut printed = String::new();
        for todo in self.lesson().solution.clone() {
            if let Todo::Command { machine, line } = &todo {
                printed += &self.run(machine, line).await.screen;
            } else if let Todo::Words(words) = &todo {
                self.run("node2", words).await;
            } else if let Todo::Answer(words) = &todo {
                self.answer(words).await;
            } else if let Todo::Wait(seconds) = todo {
                self.pass(seconds).await;
            }
        }
        self.until(&self.step().id.clone(), |lab| lab.step().passed).await;
        printed
    }

    async fn is_coached(&mut self, machine: &str, line: &str, words: &str) {
        self.output(machine, line).await;
        self.until(words, |lab| plain_blocks(&lab.lesson().message).contains(words)).await;
    }

    /// The step stays open for longer than an election takes, and then begins again.
    async fn stays_open(&mut self) {
        self.pass(30).await;
        assert!(!self.step().passed, "a mistake has passed {}", self.step().id);
        self.order(ToWorker::StepStart).await;
    }
}

#[wasm_bindgen_test]
async fn the_workers_error_passes_its_step_and_a_managers_service_does_not() {
    let mut lab = Lab::at("o-trabalhador-recusa").await;
    lab.output("node2", "docker rm -f $(docker ps -q)").await;
    lab.is_coached("node1", &format!("docker service create {SITE}"), "é o gerente").await;
    lab.stays_open().await;
    assert!(lab.solve().await.contains("This node is not a swarm manager."));
    assert_eq!(lab.view().services, []);
}

#[wasm_bindgen_test]
async fn a_converged_service_passes_its_step_and_a_local_container_does_not() {
    let mut lab = Lab::at("convergencia").await;
    lab.is_coached("node1", &format!("docker run -d {SITE}"), "contêiner local").await;
    lab.stays_open().await;
    assert!(lab.solve().await.contains("converged"));
    assert_eq!(lab.placement().len(), 1);
}

#[wasm_bindgen_test]
async fn a_new_leader_passes_its_step_and_the_loss_of_a_follower_does_not() {
    let mut lab = Lab::at("reeleicao").await;
    assert_eq!(lab.leader(), Some("node1"));
    lab.answer("").await;
    lab.is_coached("node5", "docker swarm leave --force", "não era o líder").await;
    lab.output("node1", "docker node ls").await;
    lab.stays_open().await;
    assert!(lab.solve().await.contains("Unreachable"));
    assert!(lab.leader().is_some_and(|leader| leader != "node1"));
}

#[wasm_bindgen_test]
async fn a_drained_node_passes_its_step_and_a_paused_one_does_not() {
    let mut lab = Lab::at("drain").await;
    let busy = lab.placement()[0].to_owned();
    let pause = format!("docker node update --availability pause {busy}");
    lab.is_coached("node1", &pause, "fica com a tarefa").await;
    lab.output("node1", "docker service ps $(docker service ls -q)").await;
    lab.stays_open().await;
    lab.solve().await;
    assert!(matches!(lab.placement()[..], [other] if other != busy), "{:?}", lab.placement());
}

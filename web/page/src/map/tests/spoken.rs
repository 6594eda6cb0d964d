//! What a screen reader hears of the map, and what it is spared.

use super::Cluster;
use crate::map::State;
use crate::shared::Shared;
use lesson::story::Story;
use share::Rc;
use shell::DeskInput;

struct Listener {
    cluster: Cluster,
    state: State,
    shared: Shared,
    hides_causes: bool,
    playing: Option<u32>,
}

impl Listener {
    fn of(managers: u32, machines: u32) -> Self {
        let (state, shared, hides_causes, playing) = Default::default();
        Self { cluster: Cluster::of(managers, machines), state, shared, hides_causes, playing }
    }

    fn take_frame(&mut self) {
        let (lab, shared) = (self.cluster.desk.lab(), &mut self.shared);
        let before = std::mem::replace(&mut shared.frame, self.cluster.frame());
        let traces = lab.watched_requests().rev().take(12);
        let stories = traces.map(|trace| Story::of(lab, trace, self.hides_causes, shared.language));
        shared.frame.requests = Rc::new(stories.map(Rc::new).collect());
        (shared.frame.playing, shared.picture) = (self.playing, Rc::new(self.cluster.picture()));
        self.state.take_frame(shared, &before);
        self.state.speak(shared, &before, false);
    }

    /// Types a line on the last machine that manages. Each sentence that follows has its words.
    #[track_caller]
    fn hears(&mut self, line: &str, seconds: u32, words: &[&str]) {
        self.take_frame();
        let manager = self.shared.picture.cards.iter().rfind(|card| card.standing.manages());
        let machine = manager.unwrap().name.clone();
        self.cluster.desk.input(DeskInput::Line { machine, line: line.into() });
        let mut heard = Vec::new();
        for _ in 0..2 * seconds {
            self.cluster.desk.advance(api::SECOND_US / 2);
            self.take_frame();
            heard.extend(self.shared.spoken.drain(..).map(|(_, sentence)| sentence));
        }
        let agree = heard.iter().zip(words).all(|(sentence, words)| sentence.contains(words));
        assert!(agree && heard.len() == words.len(), "{heard:#?}");
    }
}

#[test]
fn the_leader_and_the_majority_are_said_once() {
    let mut listener = Listener::of(3, 3);
    listener.hears("desligar manager1", 60, &["agora é o líder"]);
    listener.hears("desligar manager2", 60, &["1 de 3 gerentes no ar, precisa de 2; sem maioria"]);
    listener.hears("ligar manager2", 60, &["voltaram a ter maioria", "agora é o líder"]);
}

#[test]
fn changes_that_go_well_are_silent() {
    let mut listener = Listener::of(1, 3);
    for line in [
        "docker service create --name web --replicas 3 -p 80:80 nginx; curl node2",
        "docker service update --force web",
        "docker node update --availability drain node3",
        "docker node promote node2 node3; docker service scale web=1",
        "docker service rm web",
    ] {
        listener.hears(line, 40, &[]);
    }
}

#[test]
fn a_failure_and_its_successor_are_said_but_not_replayed_or_undone() {
    const KILL: &str = "docker kill $(docker ps -q)";
    let mut listener = Listener::of(1, 1);
    listener.cluster.run("docker service create --name web nginx");
    listener.hears(KILL, 20, &["web.1 (node1) falhou", "substituta está rodando: web.1 (node1)"]);
    listener.playing = Some(50);
    listener.hears(KILL, 20, &[]);
    listener.playing = None;
    let earlier = listener.cluster.clone();
    listener.hears("docker service rm web", 20, &[]);
    listener.cluster = earlier;
    listener.hears("true", 30, &[]);
}

#[test]
fn a_hundred_tasks_make_two_sentences() {
    let mut listener = Listener::of(1, 2);
    listener.cluster.run("docker service create -q --name web --replicas 100 nginx");
    listener.hears("desligar node2", 60, &["perdeu 50 tarefas", "50 tarefas substitutas"]);
}

#[test]
fn a_crash_loop_falls_silent_until_it_is_mended() {
    let mut listener = Listener::of(1, 2);
    let line = "docker service create -d --name web nginx:nenhuma";
    listener.hears(line, 300, &["2 tarefas falharam", "falhou", "web continuam falhando"]);
    listener.hears("docker service update -d --image nginx web", 150, &["substituta"]);
}

#[test]
fn a_loop_says_its_cause_once_and_an_exam_none() {
    let mut listener = Listener::of(1, 1);
    let line = "for n in $(seq 20); do curl node1:81; sleep 1; done";
    listener.hears(line, 30, &["Nada escuta na porta 81"]);
    listener.hears("curl node1:81", 2, &["Nada escuta na porta 81"]);
    let mut examinee = Listener { hides_causes: true, ..Listener::of(1, 1) };
    examinee.hears(line, 30, &["O que o cliente vê: conexão recusada"]);
}

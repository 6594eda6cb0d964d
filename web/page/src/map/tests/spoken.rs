//! What a screen reader hears of the map, and what it is spared.

use super::Cluster;
use crate::map::State;
use crate::shared::Shared;
use lesson::story::Story;
use support::Rc;
use terminal::WorkbenchInput;
use wire::{Narration, Prominence};

struct Listener {
    cluster: Cluster,
    state: State,
    shared: Shared,
    hides_causes: bool,
    playing: Option<u32>,
    narration: Vec<Narration>,
}

impl Listener {
    fn of(managers: u32, machines: u32) -> Self {
        let (state, shared, hides_causes, playing, narration) = Default::default();
        let cluster = Cluster::of(managers, machines);
        Self { cluster, state, shared, hides_causes, playing, narration }
    }

    fn narrate(&mut self, text: &str) {
        let (since, text) = (self.cluster.workbench.now(), text.to_owned());
        let prominence = Prominence::Caption;
        self.narration.push(Narration { since, text, subject: None, prominence, is_past: false });
    }

    fn take_frame(&mut self) {
        let (lab, shared) = (self.cluster.workbench.lab(), &mut self.shared);
        let before = std::mem::replace(&mut shared.frame, self.cluster.frame());
        let traces = lab.watched_requests().rev().take(12);
        let stories = traces.map(|trace| Story::of(lab, trace, self.hides_causes, shared.language));
        shared.frame.requests = Rc::new(stories.map(Rc::new).collect());
        shared.frame.narration = Rc::new(self.narration.clone());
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
        self.cluster.workbench.input(WorkbenchInput::Line { machine, line: line.into() });
        let mut heard = Vec::new();
        for _ in 0..2 * seconds {
            self.cluster.workbench.advance(api::SECOND_US / 2);
            self.take_frame();
            heard.extend(self.shared.spoken.drain(..).map(|(_, sentence)| sentence));
        }
        let agree = heard.iter().zip(words).all(|(sentence, words)| sentence.contains(words));
        assert!(agree && heard.len() == words.len(), "{heard:#?}");
    }
}

#[test]
fn a_narration_is_heard_once_but_not_replayed_or_undone() {
    let mut listener = Listener::of(1, 1);
    listener.hears("true", 2, &[]);
    listener.narrate("primeira");
    listener.hears("true", 20, &["primeira"]);
    listener.playing = Some(50);
    listener.narrate("repetida");
    listener.hears("true", 20, &[]);
    listener.playing = None;
    let earlier = listener.cluster.clone();
    listener.hears("true", 20, &[]);
    listener.cluster = earlier;
    listener.hears("true", 30, &[]);
}

#[test]
fn a_loop_says_its_cause_once_and_an_exam_none() {
    let mut listener = Listener::of(1, 1);
    let line = "for n in $(seq 20); do curl node1:81; sleep 1; done";
    listener.hears(line, 30, &["Nada escuta na porta 81"]);
    listener.hears("curl node1:81", 2, &["Nada escuta na porta 81"]);
    let mut examinee = Listener { hides_causes: true, ..Listener::of(1, 1) };
    examinee.hears(line, 30, &["O que o cliente viu: conexão recusada"]);
}

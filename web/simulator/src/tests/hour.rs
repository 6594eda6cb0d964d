//! The visitors of the one-hour lesson see the outages that its text describes, and no others.

use super::{Page, begun};
use lesson::StepView;
use std::collections::BTreeMap;
use wire::{ToWorker, Todo};

const FILE: &str = "servicos-em-uma-hora.md";

/// The time that a student takes between two commands.
const PAUSE_SECONDS: u64 = 5;

impl Page {
    fn step_on_screen(&self) -> &StepView {
        self.frame.lesson.as_ref().unwrap().step().unwrap()
    }

    /// Plays the open step's solution. Tells for each visitor who came meanwhile whether the
    /// request was lost.
    fn losses_during_solution(&mut self) -> Vec<bool> {
        let start = self.worker.lab.workbench().now();
        for todo in self.frame.lesson.as_ref().unwrap().solution.clone() {
            if let Todo::Command { machine, line } = &todo {
                self.run_on(machine, line);
            } else if let Todo::Words(words) = &todo {
                self.run_on("node2", words);
            } else if let Todo::Answer(words) = todo {
                let (ask, _) = &self.step_on_screen().asks[0];
                let value = if ask.guess { String::new() } else { words };
                self.give(ToWorker::Answer { id: ask.id.clone(), value });
            } else if let Todo::Wait(seconds) = todo {
                self.wait(seconds);
            }
            self.wait(PAUSE_SECONDS);
        }
        self.wait(20);
        let Some(traffic) = &self.frame.traffic else { return Vec::new() };
        let strips = traffic.former.iter().chain([&traffic.latest]);
        let visits = strips.flat_map(|strip| &strip.visits).filter(|visit| visit.at >= start);
        let by_time: BTreeMap<_, _> = visits.map(|visit| (visit.at, visit.is_lost())).collect();
        by_time.into_values().collect()
    }
}

#[test]
fn visitors_miss_the_site_only_while_no_replica_runs() {
    let mut page = Page::of(&begun(FILE, 60));
    let (mut unvisited, mut outages) = (Vec::new(), Vec::new());
    for _ in 0..page.frame.lesson.as_ref().unwrap().view.steps.len() {
        let id = page.step_on_screen().id.clone();
        let losses = page.losses_during_solution();
        assert!(page.step_on_screen().passed, "{id}");
        assert_ne!(losses.last(), Some(&true), "{id} leaves the site down");
        if losses.is_empty() {
            unvisited.push(id);
        } else if losses.windows(2).any(|pair| pair == [true; 2]) {
            outages.push(id);
        }
        page.give(ToWorker::TurnPage);
    }
    assert_eq!(unvisited, ["conteiner-local", "o-trabalhador-recusa", "convergencia", "tarefas"]);
    assert_eq!(outages, ["autorrecuperacao", "drain", "restricoes", "modo-global", "conserto"]);
}

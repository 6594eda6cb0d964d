//! Lets a teacher ask for the goal of a step, and not for her own way to it.

use super::demands::{self, Known, Texts};
use super::{Offer, Recording, entries_of, recovery};
use crate::draft::stage::Stage;
use lesson::{Cluster, Lesson};
use serde::{Deserialize, Serialize};

/// A value that a ticked line demands, and that the student's text never names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Unnamed {
    /// The line's place among the offers of its step.
    pub offer: usize,
    /// The value, as a person writes it.
    pub value: String,
}

impl Recording {
    /// What a step demands without the texts so far saying so.
    #[must_use]
    pub fn unnamed(&self, step: usize) -> Vec<Unnamed> {
        let Some(known) = self.known(step) else { return Vec::new() };
        let mut all = Vec::new();
        for (offer, line) in self.outline.steps[step].offers.iter().enumerate() {
            if line.is_ticked {
                let values = demands::unnamed(line, &known);
                all.extend(values.into_iter().map(|value| Unnamed { offer, value }));
            }
        }
        all
    }

    /// Leaves the unnamed values of a line to the student, in all lines that demand them. Those
    /// lines lose their ticks and keep their places.
    pub fn free(&mut self, step: usize, offer: usize) {
        let own = self.unnamed(step).into_iter().filter(|unnamed| unnamed.offer == offer);
        let values = Vec::from_iter(own.map(|unnamed| unnamed.value));
        for step in 0..self.outline.steps.len() {
            self.free_in(step, &values);
        }
    }

    fn free_in(&mut self, step: usize, values: &[String]) {
        let Some(known) = self.known(step) else { return };
        let mut offers = self.outline.steps[step].offers.clone();
        let mut freed = Vec::new();
        for offer in offers.iter_mut().filter(|offer| offer.is_ticked) {
            let mut own = demands::unnamed(offer, &known);
            own.retain(|value| values.contains(value));
            if !own.is_empty() {
                freed.extend(demands::freed(offer, &own, &known));
                offer.is_ticked = false;
            }
        }
        merge(&mut offers, freed);
        self.outline.steps[step].offers = offers;
    }

    /// Makes the lesson one of "find and mend". A step that mends nothing keeps its ticks.
    pub fn hide_causes(&mut self, is_hidden: bool) {
        self.hides_causes = is_hidden;
        if !is_hidden {
            return;
        }
        let (lesson, _) = Lesson::read("", &self.beginning().text());
        let mut stage = Stage::new(&Lesson { steps: Vec::new(), ..lesson }, self.seed);
        for (step, take) in self.outline.steps.iter_mut().zip(&self.takes) {
            let solution = entries_of(&take.solution);
            let recovered = recovery::offers(&stage, &take.lets, &solution);
            for offer in &mut step.offers {
                offer.is_ticked &= recovered.is_empty();
            }
            merge(&mut step.offers, recovered);
            stage.go_on(&take.lets);
            for entry in &solution {
                stage.play(entry);
            }
        }
    }

    fn known(&self, step: usize) -> Option<Known<'_>> {
        let offers = &self.outline.steps.get(step)?.offers;
        let mut read = format!("{}\n{}", self.outline.title, self.outline.intro);
        for own in &self.outline.steps[..=step] {
            read.push_str(&format!("\n{}\n{}", own.heading, own.text));
        }
        // Nobody chooses the only machine.
        if let Some(cluster) = Cluster::parse(&self.cluster)
            && let [only] = cluster.machines.as_slice()
        {
            read.push_str(&format!("\n{only}"));
        }
        let mut given = self.setup.clone();
        for (machine, path, text) in &self.files {
            given.push_str(&format!("\n{machine}:{path}\n{text}"));
        }
        let solution = &self.takes.get(step)?.solution;
        let earlier = String::from_iter(self.takes[..step].iter().map(|take| &*take.solution));
        Some(Known::new(Texts { read: &read, given: &given, earlier: &earlier, solution }, offers))
    }
}

/// Adds offers to those of a step. Each takes the place of one with the same line.
fn merge(offers: &mut Vec<Offer>, more: Vec<Offer>) {
    for offer in more {
        match offers.iter_mut().find(|known| known.claim == offer.claim) {
            Some(known) => *known = offer,
            None => offers.push(offer),
        }
    }
}

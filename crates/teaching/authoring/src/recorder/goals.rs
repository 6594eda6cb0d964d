//! Lets a teacher ask for the goal of a step, and not for her own way to it.

use super::source::Source;
use super::steps::{bindings, is_beyond_recording, name_draws};
use super::{Offer, Recording, Take, drawn, recovery};
use crate::draft::sandbox::Stage;
use crate::draft::write;
use crate::recorder::settling::Rest;
use crate::recorder::unnamed_values::{self, Known, Texts};
use lesson::script::transcript::Action;
use lesson::{Cluster, Playthrough};
use serde::{Deserialize, Serialize};

/// A value that a ticked line demands, and that the student's text never names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unnamed {
    /// The line's place among the offers of its step.
    pub offer: usize,
    /// The value, as a person writes it.
    pub value: String,
    /// The line says nothing without the value, so freeing it takes its tick.
    pub is_whole_line: bool,
}

impl Recording {
    /// What a step demands without the texts so far saying so.
    #[must_use]
    pub fn unnamed(&self, step: usize) -> Vec<Unnamed> {
        self.unnamed_with(step, &self.solutions())
    }

    /// The text of each step's first solution.
    pub(super) fn solutions(&self) -> Vec<String> {
        let source = self.source.as_deref().map(Source::read);
        self.takes.iter().map(|take| write::transcript(&take.entries(source.as_ref()))).collect()
    }

    pub(super) fn unnamed_with(&self, step: usize, solutions: &[String]) -> Vec<Unnamed> {
        let Some(known) = self.known(step, solutions) else { return Vec::new() };
        let mut all = Vec::new();
        for (offer, line) in self.outline.steps[step].offers.iter().enumerate() {
            if line.is_ticked {
                let values = unnamed_values::unnamed(line, &known);
                let is_whole_line =
                    !values.is_empty() && unnamed_values::freed(line, &values, &known).is_empty();
                all.extend(values.into_iter().map(|value| Unnamed { offer, value, is_whole_line }));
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
        let Some(known) = self.known(step, &self.solutions()) else { return };
        let mut offers = self.outline.steps[step].offers.clone();
        let mut freed = Vec::new();
        for offer in offers.iter_mut().filter(|offer| offer.is_ticked) {
            let mut own = unnamed_values::unnamed(offer, &known);
            own.retain(|value| values.contains(value));
            if !own.is_empty() {
                freed.extend(unnamed_values::freed(offer, &own, &known));
                offer.is_ticked = false;
            }
        }
        merge(&mut offers, freed, &self.takes[step]);
        self.outline.steps[step].offers = offers;
    }

    /// Makes the lesson one of "find and mend", or gives it its former ticks back. A step that
    /// mends nothing keeps its ticks.
    pub fn hide_causes(&mut self, is_hidden: bool) {
        if is_hidden && !self.is_mystery {
            self.ask_for_recoveries();
        }
        self.is_mystery = is_hidden;
        if is_hidden {
            return;
        }
        for (step, take) in self.outline.steps.iter_mut().zip(&mut self.takes) {
            let Some(ticked) = take.plain_ticks.take() else { continue };
            for offer in
                step.offers.iter_mut().filter(|offer| !is_beyond_recording(&offer.condition))
            {
                offer.is_ticked = ticked.contains(&offer.condition);
            }
        }
    }

    fn ask_for_recoveries(&mut self) {
        let mut recovered = Vec::new();
        // The steps behind one that does not pass keep their ticks, and the validation names that
        // one.
        let _ =
            self.solve(self.takes.len(), &mut |step, lab| recovered.push((step, recovery_in(lab))));
        let source = self.source.as_deref().map(Source::read);
        for (step, offers) in recovered {
            let take = &mut self.takes[step];
            if let Some(source) = &source {
                take.drawn = drawn::meant(&source.lesson, &source.section(take.origin));
            }
            ask_only_for(offers, &mut self.outline.steps[step].offers, take);
        }
    }

    fn known(&self, step: usize, solutions: &[String]) -> Option<Known<'_>> {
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
        let solution = solutions.get(step)?;
        let earlier = solutions[..step].concat();
        Some(Known::new(Texts { read: &read, given: &given, earlier: &earlier, solution }, offers))
    }
}

/// What recovers through the first solution of the open step.
fn recovery_in(lab: &Playthrough) -> Vec<Offer> {
    let step = lab.player().step();
    let mut solution =
        step.and_then(|step| step.solutions.first()).cloned().unwrap_or_default().entries;
    solution.retain(|entry| !matches!(entry.action, Action::Answer { .. }));
    let start = Stage { playthrough: lab.clone() };
    let mut end = start.clone();
    for entry in &solution {
        end.play(entry);
    }
    // A written solution need not wait for its own consequences.
    solution.extend(Rest::of(end.workbench()).pause(u64::MAX));
    recovery::offers(&start, &bindings(step), &solution)
}

/// Ticks a step's recovery instead of its other lines, if it has one.
pub(super) fn ask_only_for(mut recovered: Vec<Offer>, offers: &mut Vec<Offer>, take: &mut Take) {
    if recovered.is_empty() {
        return;
    }
    let ticked = offers.iter().filter(|offer| offer.is_ticked);
    take.plain_ticks = Some(ticked.map(|offer| offer.condition.clone()).collect());
    for offer in offers.iter_mut() {
        offer.is_ticked &= is_beyond_recording(&offer.condition);
    }
    name_draws(&mut recovered, &take.drawn);
    merge(offers, recovered, take);
}

/// Adds offers to those of a step. Each takes the place of one with the same line, but leaves it a
/// sentence that a person wrote.
fn merge(offers: &mut Vec<Offer>, more: Vec<Offer>, take: &Take) {
    for offer in more {
        match offers.iter_mut().find(|known| known.condition == offer.condition) {
            Some(known) if take.is_written(known) => known.is_ticked = offer.is_ticked,
            Some(known) => *known = offer,
            None => offers.push(offer),
        }
    }
}

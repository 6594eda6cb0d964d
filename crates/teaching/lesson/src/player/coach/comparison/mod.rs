//! Compares the specs that the student has changed with those that the solutions change.
//!
//! | module | job |
//! |---|---|
//! | `mismatch` | finds where her objects differ from a solution's |
//! | `evidence` | keeps a mismatch only if a failing check is about it |
//! | `phrase` | says it, and gives away no more than the step's text |
//!
//! The solutions are played once for each step, on a copy, and only after she has left them.

mod evidence;
mod mismatch;
mod phrase;

pub(super) use evidence::Evidence;
pub(super) use phrase::StepText;

use super::diagnosis::Diagnosis;
use super::reason::is_secret;
use crate::checks::environment::Environment;
use crate::player::judge::Judge;
use crate::script::transcript::{Action, Transcript, Verb};
use crate::script::{Next, Script, step};
use api::Service;
use std::cell::OnceCell;
use support::Rc;
use terminal::{Finished, Workbench, WorkbenchInput};

/// The lab and the judge as a step began.
#[derive(Debug)]
pub(super) struct Origin {
    workbench: Workbench,
    judge: Judge,
    /// For each solution, the lab before it and after each of its entries.
    solved: OnceCell<Vec<Vec<Workbench>>>,
}

impl Origin {
    pub(super) fn now(judge: &Judge, world: &dyn Environment) -> Option<Self> {
        let workbench = world.workbench().filter(|_| !is_secret(judge) && !judge.finished())?;
        Some(Self { workbench: workbench.clone(), judge: judge.clone(), solved: OnceCell::new() })
    }

    pub(super) fn is_of(&self, judge: &Judge) -> bool {
        (self.judge.current, self.judge.began) == (judge.current, judge.began)
            && Rc::ptr_eq(&self.judge.lesson, &judge.lesson)
    }

    /// A service as it was when the step began.
    pub(super) fn service(&self, service: &Service) -> Option<&Service> {
        let mut all = self.workbench.view().swarm.as_ref()?.services.iter();
        all.find(|view| view.service.id == service.id).map(|view| &*view.service)
    }

    /// Whether every change of hers in this step is a solution's own line.
    pub(super) fn is_followed(&self, judge: &Judge, workbench: &Workbench) -> bool {
        let scene = judge.scene(workbench, 0);
        let solutions = judge.step().into_iter().flat_map(|step| &step.solutions);
        let entries = Vec::from_iter(solutions.flat_map(|way| &way.entries));
        let is_given = |command: &Finished| {
            entries.iter().any(|entry| {
                matches!(&entry.action, Action::Command { machine, text }
                    if scene.fill(machine) == command.terminal && scene.fill(text) == command.line)
            })
        };
        let mut inputs = workbench.log().inputs.iter().skip(self.workbench.log().inputs.len());
        let is_by_mouse = |it: &WorkbenchInput| {
            matches!(it, WorkbenchInput::SaveFile { .. } | WorkbenchInput::Fault(_))
        };
        let commands = scene.done.iter().map(|done| &done.finished);
        let mut changes = commands.filter(|own| {
            own.started >= judge.began
                && (own.changes_state || own.changed_files || terminal::is_fault(&own.words))
        });
        changes.all(is_given) && !inputs.any(|logged| is_by_mouse(&logged.input))
    }

    /// The mismatch that explains an open line best, beside the solution that is nearest to her.
    pub(super) fn compare(
        &self,
        judge: &Judge,
        workbench: &Workbench,
    ) -> Option<(Diagnosis, Evidence)> {
        let step = judge.step().filter(|_| !self.is_followed(judge, workbench))?;
        let play_all = || step.solutions.iter().map(|way| self.play(way)).collect();
        let solved = self.solved.get_or_init(play_all).iter();
        let all = Vec::from_iter(solved.map(|states| mismatch::Labs::new(workbench, states)));
        let found = Vec::from_iter(all.iter().map(mismatch::Labs::mismatches));
        let nearest = found.iter().min_by_key(|found| found.mismatches.len())?;
        let text = StepText::of(step, &judge.scene(workbench, 0));
        if !nearest.mismatches.is_empty() {
            return best_explanation(nearest, &text, judge, workbench);
        }
        // A student who is stuck halfway through another solution may have meant the shown one.
        let (diagnosis, evidence) = best_explanation(&found[0], &text, judge, workbench)?;
        (evidence == Evidence::Sure).then_some((diagnosis, Evidence::Likely))
    }

    /// Plays a solution up to its last change. No check is judged, since trials cost most.
    fn play(&self, solution: &Transcript) -> Vec<Workbench> {
        let (mut workbench, mut judge, mut way) =
            (self.workbench.clone(), self.judge.clone(), solution.clone());
        let is_idle = |action: &Action| {
            matches!(action, Action::Answer { .. } | Action::Verb(Verb::Wait { .. } | Verb::Settle))
        };
        while way.entries.pop_if(|entry| is_idle(&entry.action)).is_some() {}
        // The command that has passed the step before may still be running.
        for machine in
            self.workbench.view().machines.iter().filter(|own| self.workbench.busy(&own.name))
        {
            workbench.input(WorkbenchInput::Interrupt { machine: machine.name.clone() });
        }
        let (mut script, mut states) = (Script::new(&way), vec![workbench.clone()]);
        loop {
            let begun = script.position();
            let next =
                script.next_filled(&workbench, &|text| judge.scene(&workbench, 0).fill(text));
            if begun > 0 && (script.position() > begun || next == Next::Done) {
                states.push(workbench.clone());
            }
            match next {
                Next::Input(input) => workbench.input(input),
                Next::Answer { id, value } => judge.take_answer(&id, &value),
                Next::Event => step(&mut workbench),
                Next::Done => return states,
            }
            if !workbench.take_finished().is_empty() || workbench.lab().quiet() {
                judge.bind(&workbench);
            }
        }
    }
}

fn best_explanation(
    found: &mismatch::Found<'_>,
    text: &StepText,
    judge: &Judge,
    workbench: &Workbench,
) -> Option<(Diagnosis, Evidence)> {
    let mut likely = None;
    for mismatch in &found.mismatches {
        let weighed = evidence::of(mismatch, found.is_complete, judge, workbench);
        let Some((line, evidence)) = weighed else { continue };
        let Some(diagnosis) = text.diagnosis(mismatch, line, evidence) else { continue };
        if evidence == Evidence::Sure {
            return Some((diagnosis, evidence));
        }
        likely.get_or_insert((diagnosis, evidence));
    }
    likely
}

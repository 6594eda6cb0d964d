//! Rehearsals in a free lab, so that each trial is a work that a page can open.

use crate::script::setup::{REHEARSAL_SEED, rehearsal_workbench};
use crate::work::{Head, TimedInput, UserInput, Work};
use rehearsal::{Plan, Rehearsal};

/// Begins the rehearsal of a plan.
///
/// # Errors
/// Docker's words for a file that it refuses.
pub fn begin(plan: Plan) -> Result<Rehearsal, String> {
    let swarm = rehearsal_workbench(&plan);
    Rehearsal::new(plan, swarm)
}

/// Rehearses a plan until its findings are complete.
///
/// # Errors
/// Docker's words for a file that it refuses or does not deploy.
pub fn whole(plan: Plan) -> Result<Rehearsal, String> {
    begin(plan)?.finished()
}

/// Whether a work can describe a plan's machines. It knows only a free lab's names and sizes.
#[must_use]
pub fn can_replay(plan: &Plan) -> bool {
    let (managers, machines) = plan.shape;
    let mut pairs = plan.nodes.iter().zip(lab::machine_names(managers, machines));
    pairs.all(|(node, name)| node.name == name && node.hardware == lab::Hardware::default())
}

/// A trial's title, and its lab at the instant of the fault.
#[must_use]
pub fn work(rehearsal: &Rehearsal, trial: usize) -> Option<(String, Work)> {
    let (title, replay) = rehearsal.replay(trial).filter(|_| can_replay(rehearsal.plan()))?;
    let plan = rehearsal.plan();
    let head = Head::free(REHEARSAL_SEED, plan.shape, plan.docker);
    let mut workbench = rehearsal_workbench(plan);
    let mut inputs = Vec::new();
    for (at, input) in &replay.inputs {
        workbench.advance(at.since_us(workbench.now()));
        inputs.push(TimedInput::new(&workbench, UserInput::Workbench(input.clone())));
        workbench.input(input.clone());
    }
    Some((title, Work::new("", head.in_this_build(), inputs, replay.now.0, 0)))
}

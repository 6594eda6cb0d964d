//! When the judge must look at the lab again. Most events change nothing that a check can see.

use super::Judge;
use crate::checks::environment::Environment;
use api::{Timestamp, Version};

/// So long after an input the judge looks again, beside the ends of the open `within` lines.
const LATER_LOOKS_MS: [u64; 3] = [2_000, 15_000, 60_000];

/// The state of a world's view at a look.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Seen {
    revision: u64,
    /// Only a workbench has one.
    outline: Option<Outline>,
}

/// What changes with a view, unless only the clocks and the messages of Raft have moved.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Outline {
    machine_changes: u64,
    store: Option<Version>,
    leader: Option<lab::Machine>,
    has_quorum: bool,
}

impl Outline {
    fn of(world: &dyn Environment) -> Option<Self> {
        let swarm = world.view().swarm.as_deref();
        Some(Self {
            machine_changes: world.workbench()?.lab().machine_changes(),
            store: swarm.map(|swarm| swarm.store_index),
            leader: swarm.and_then(|swarm| swarm.leader),
            has_quorum: swarm.is_some_and(lab::SwarmView::has_quorum),
        })
    }
}

impl Seen {
    pub(super) fn of(world: &dyn Environment) -> Self {
        Self { revision: world.view().revision, outline: Outline::of(world) }
    }

    /// Whether another look can wait. After a change of Raft alone, it waits for the next second.
    pub(super) fn suffices(self, world: &dyn Environment, is_new_second: bool) -> bool {
        self.revision == world.view().revision
            || !is_new_second && self.outline.is_some() && self.outline == Outline::of(world)
    }
}

impl Judge {
    pub(crate) fn has_read_inputs(&self, world: &dyn Environment) -> bool {
        self.read == Some(world.inputs())
    }

    /// Whether the view or the time may have changed a line since the last look.
    pub(crate) fn must_look(&self, world: &dyn Environment, is_new_second: bool) -> bool {
        !self.seen.is_some_and(|seen| seen.suffices(world, is_new_second))
            || self.time_matters(world, is_new_second)
            || self.later_looks.iter().any(|at| *at <= world.now())
    }

    /// Plans the looks that follow a command, an answer or a fault.
    pub(crate) fn plan_looks(&mut self, now: Timestamp) {
        let withins = self.open_lines().filter_map(|(_, line)| line.mode.within_ms);
        let delays = LATER_LOOKS_MS.into_iter().chain(withins);
        self.later_looks = delays.map(|ms| now.after_us(ms * 1000)).collect();
    }

    /// Time alone can change a line: one is held for `stable`, `within` runs out, or a rest ends.
    /// What a held line sees beside the view is looked at once a second, and when its time is up.
    fn time_matters(&self, world: &dyn Environment, is_new_second: bool) -> bool {
        let Some(step) = self.step() else { return false };
        self.lines.iter().any(|line| line.rests.is_some_and(|rest| rest.owes_a_look(world)))
            || step.check.lines.iter().zip(&self.lines).any(|(line, progress)| {
                progress.stable_at(line).is_some_and(|end| is_new_second || end <= world.now())
            })
    }

    /// The first instant after `now` at which time alone may give the judge something to do.
    pub(crate) fn next_look(&self, now @ Timestamp(us): Timestamp) -> Timestamp {
        let next_second = Timestamp(us.saturating_add(1).next_multiple_of(api::SECOND_US));
        let lines = self.step().into_iter().flat_map(|step| &step.check.lines).zip(&self.lines);
        let ends = lines.filter_map(|(line, progress)| {
            progress.stable_at(line).or_else(|| progress.rests?.owed_look())
        });
        let ends = ends.chain(self.later_looks.iter().copied());
        ends.filter(|at| *at > now).fold(next_second, Timestamp::min)
    }
}

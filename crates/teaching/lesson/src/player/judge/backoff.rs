//! Pauses between the judgements of a line that asks a copy of the lab. A swarm that starts tasks
//! changes many times a second, and each such judgement may live through seconds.

use super::{Judge, State};
use crate::checks::condition::{Condition, Line};
use crate::checks::environment::Environment;
use api::Timestamp;

/// The length of a pause. The learner's next command or fault ends it sooner.
const REST_US: u64 = 3_000_000;
/// After this time without an input, little is left that could meet a line, and pauses are long.
const IDLE_US: u64 = 300_000_000;
const IDLE_REST_US: u64 = 30_000_000;

/// A time in which a line that does not hold is not judged.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Rest {
    until: Timestamp,
    /// How many commands the step had when the pause began.
    commands: usize,
    /// How many faults it had then that were no commands.
    faults: i64,
    /// Whether the lab has changed during the pause.
    has_missed: bool,
    /// Whether the pause also ends when the lab comes to rest. A plain request is cheap enough for
    /// that, and a learner who sees the tasks turn green expects the step to pass.
    ends_with_calm: bool,
}

impl Rest {
    /// Whether the pause is over, and the line has not seen the lab's last change.
    pub(super) fn owes_a_look(self, world: &dyn Environment) -> bool {
        self.has_missed && self.is_over(world)
    }

    fn is_over(self, world: &dyn Environment) -> bool {
        self.until <= world.now() || self.ends_with_calm && is_calm(world)
    }

    /// The end of the pause, if the line has not seen the lab's last change.
    pub(super) fn owed_look(self) -> Option<Timestamp> {
        self.has_missed.then_some(self.until)
    }
}

impl Judge {
    /// Ends the pauses in which the lab has changed, and says whether there were any. The long
    /// pauses of an idle lab become short again.
    pub(crate) fn end_rests(&mut self, now: Timestamp) -> bool {
        let mut has_ended = false;
        for rest in self.lines.iter_mut().filter_map(|line| line.rests.as_mut()) {
            rest.until = if rest.has_missed { now } else { rest.until.min(now.after_us(REST_US)) };
            has_ended |= rest.has_missed;
        }
        has_ended
    }

    /// Whether a line is in a pause. One that is not gets judged, and begins the next one.
    pub(super) fn is_resting(
        &mut self,
        index: usize,
        line: &Line,
        world: &dyn Environment,
    ) -> bool {
        let is_slow = line.conditions.iter().any(Condition::is_slow);
        // A trial keeps its result instead, and real machines are only asked now and then.
        if !is_slow && (line.is_trial() || world.workbench().is_none()) {
            return false;
        }
        let inputs = (self.done.len(), self.faults);
        let is_idle = self.is_idle(line, world);
        let Some(progress) = self.lines.get_mut(index) else { return false };
        if !is_slow && progress.started.is_none() {
            return false;
        }
        let ends_with_calm = !is_slow && !is_idle && !is_calm(world);
        if let Some(rest) = &mut progress.rests
            && progress.state != State::Met
            && (rest.commands, rest.faults) == inputs
            && !rest.is_over(world)
        {
            rest.has_missed = true;
            rest.ends_with_calm |= ends_with_calm;
            return true;
        }
        let until = world.now().after_us(if is_idle { IDLE_REST_US } else { REST_US });
        let (commands, faults) = inputs;
        progress.rests = Some(Rest { until, commands, faults, has_missed: false, ends_with_calm });
        false
    }

    /// Whether the learner has left the lab alone for long, and for longer than the line waits.
    fn is_idle(&self, line: &Line, world: &dyn Environment) -> bool {
        let Some(workbench) = world.workbench().filter(|workbench| !workbench.any_busy()) else {
            return false;
        };
        let last =
            workbench.log().inputs.last().map_or(self.began, |input| input.at.max(self.began));
        let last = self.done.last().map_or(last, |done| done.finished.ended.max(last));
        workbench.now().since_us(last) > IDLE_US.max(line.mode.within_ms.unwrap_or(0) * 1000)
    }
}

fn is_calm(world: &dyn Environment) -> bool {
    world.workbench().is_some_and(|workbench| workbench.lab().quiet())
}

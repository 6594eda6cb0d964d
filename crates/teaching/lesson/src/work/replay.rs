//! Replays a work, one input at a time. The caller holds the workbench, applies each input and lets
//! time pass: natively all at once, and in the page a slice per frame.
//!
//! With the release in which the work was done, everything comes at its instant. In a lab that is
//! slower or calls things otherwise, an input waits until the lab has come as far as it was, and
//! says what it meant ([`super::Bindings`]). A command that ended then and goes on now, such as
//! `tail -f`, gets Ctrl+C, or all that follows would be lost behind it.
//!
//! **Invariant:** what comes out are acts of the present form; playing those again changes nothing.

use super::bindings::{Former, is_met, recovery_to_prompt, retold};
use super::{Bindings, TimedInput, UserInput, Work};
use crate::Player;
use api::{Quirk, Timestamp};
use std::collections::VecDeque;
use terminal::Workbench;

/// Simulated microseconds that an input waits for a lab that does not come as far.
const PATIENCE_US: u64 = 60_000_000;

/// The next thing to do.
#[derive(Clone, Debug, PartialEq)]
pub enum Turn {
    /// Let the next event happen, or time pass up to this instant.
    Pass(Timestamp),
    /// Do this now, and keep it in place of what the work held.
    Do(TimedInput),
    /// The work has been played.
    Done,
}

/// The inputs that are left to play.
#[derive(Clone, Debug)]
pub struct Again {
    inputs: VecDeque<TimedInput>,
    /// Number of inputs at the beginning.
    all: usize,
    /// So many of the last inputs are the page's own, such as the sizes of terminals.
    trailing: usize,
    end: u64,
    passed: u32,
    /// Microseconds by which this replay is behind the work.
    later: u64,
    /// An input waits until then at most.
    until: Option<u64>,
    retold: bool,
    /// The number of inputs that were left when Ctrl+C was added last: one input gets it once.
    interrupted: Option<usize>,
    former: Former,
}

impl Again {
    /// A work from its start.
    #[must_use]
    pub fn new(work: &Work) -> Self {
        let end = work.now.max(work.inputs.last().map_or(0, |act| act.at));
        let has_first_names = work.head.legacy.has(Quirk::FirstNames);
        let former = if has_first_names { Former::of(&work.inputs) } else { Former::default() };
        let (inputs, passed) = (work.inputs.clone().into(), work.passed.unwrap_or(0));
        let all = work.inputs.len();
        Self {
            inputs,
            all,
            trailing: work.inputs.iter().rev().take_while(|act| !act.input.is_work()).count(),
            end,
            passed,
            later: 0,
            until: None,
            retold: false,
            interrupted: None,
            former,
        }
    }

    /// How far it is, in percent of its inputs or of its simulated time: whichever is less.
    #[must_use]
    pub fn percent(&self, now: Timestamp) -> u32 {
        let inputs = self.all.saturating_sub(self.inputs.len()) * 100 / self.all.max(1);
        let time = now.0.saturating_mul(100) / self.end().max(1);
        let inputs = if self.inputs.is_empty() { 99 } else { u32::try_from(inputs).unwrap_or(99) };
        u32::try_from(time).unwrap_or(99).min(inputs).min(99)
    }

    /// The inputs that are left, at the instants at which they would come.
    #[must_use]
    pub fn rest(&self) -> Vec<TimedInput> {
        let later = |act: &TimedInput| TimedInput { at: act.at + self.later, ..act.clone() };
        self.inputs.iter().map(later).collect()
    }

    /// The instant at which the work ends.
    #[must_use]
    pub const fn end(&self) -> u64 {
        self.end + self.later
    }

    /// The instant of the next input, or else of the end.
    pub(crate) fn due(&self) -> u64 {
        self.inputs.front().map_or(self.end, |act| act.at) + self.later
    }

    /// Whether an input of the learner is still to come.
    pub(crate) fn has_work_left(&self) -> bool {
        self.inputs.len() > self.trailing
    }

    /// Whether an input came out otherwise than the work held it.
    #[must_use]
    pub const fn is_retold(&self) -> bool {
        self.retold
    }

    /// The next thing to do, with the lab and the lesson as they are.
    pub fn next(&mut self, workbench: &Workbench, player: Option<&Player>) -> Turn {
        let now = workbench.now().0;
        let due = self.due();
        if now < due {
            return Turn::Pass(Timestamp(due));
        }
        if workbench.next_event().is_some_and(|next| next.0 <= now) {
            // An input comes after all events of its instant.
            return Turn::Pass(Timestamp(now));
        }
        let is_met = match self.inputs.front() {
            Some(act) => {
                is_met(workbench, act) && player.is_none_or(|player| is_asked(act, player))
            }
            None => player.is_none_or(|player| player.current() >= self.passed as usize),
        };
        let until = *self.until.get_or_insert(now + PATIENCE_US);
        if !is_met && now < until {
            return Turn::Pass(Timestamp(until));
        }
        self.until = None;
        let left = Some(self.inputs.len());
        let Some(act) = self.inputs.pop_front() else { return Turn::Done };
        self.later = now - act.at;
        if self.interrupted != left
            && let Some([interrupt, line]) = recovery_to_prompt(workbench, &act)
        {
            (self.interrupted, self.retold) = (left, true);
            let line = TimedInput { at: act.at, ..TimedInput::new(workbench, line) };
            self.inputs.push_front(act);
            self.inputs.push_front(line);
            return Turn::Do(TimedInput::new(workbench, interrupt));
        }
        let (before, input) = retold(workbench, &act, &mut self.former);
        let told = if let Some(before) = before {
            // The line is as it should be: its own act has nothing left to say.
            self.inputs.push_front(TimedInput {
                at: act.at,
                input,
                bindings: Some(Bindings::default()),
                ..act
            });
            TimedInput::new(workbench, before)
        } else {
            TimedInput::new(workbench, input)
        };
        self.retold |= told != act;
        Turn::Do(told)
    }
}

/// Whether the question that an input answers has been reached.
fn is_asked(act: &TimedInput, player: &Player) -> bool {
    let UserInput::Answer { id, .. } = &act.input else { return true };
    let mut steps = player.lesson().steps.iter();
    let step = steps.position(|step| step.asks.iter().any(|ask| ask.id == *id));
    step.is_none_or(|step| step <= player.current())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::work::Head;
    use terminal::WorkbenchInput;

    #[test]
    fn a_work_is_as_far_as_its_inputs_and_its_time() {
        let act = |at| TimedInput {
            at,
            input: UserInput::Workbench(WorkbenchInput::Tidy),
            bindings: None,
            continues: false,
        };
        let work = |inputs, now| Again::new(&Work::new("", Head::default(), inputs, now, 0));
        let late = work((950..1000).map(act).collect(), 1000);
        assert_eq!(late.percent(Timestamp(950)), 0);
        assert_eq!(work(Vec::new(), 1000).percent(Timestamp(400)), 40);
    }
}

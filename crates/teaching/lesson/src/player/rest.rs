//! Pauses between the judgements of a slow line. A swarm that starts tasks changes many times a
//! second, and each judgement of such a line lives through seconds in a copy of the lab.

use super::{Player, State};
use crate::checks::claim::{Claim, Line};
use api::Timestamp;
use serde::{Deserialize, Serialize};

/// The length of a pause. The learner's next command ends it sooner.
const REST_US: u64 = 3_000_000;

/// A time in which a slow line that does not hold is not judged.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Rest {
    until: Timestamp,
    /// How many commands the step had when the pause began.
    commands: usize,
    /// Whether the lab has changed during the pause.
    has_missed: bool,
}

impl Rest {
    /// Whether the pause is over, and the line has not seen the lab's last change.
    pub(super) fn owes_a_look(self, now: Timestamp) -> bool {
        self.owed_look().is_some_and(|at| at <= now)
    }

    /// The end of the pause, if the line has not seen the lab's last change.
    pub(super) fn owed_look(self) -> Option<Timestamp> {
        self.has_missed.then_some(self.until)
    }
}

impl Player {
    /// Ends the pauses in which the lab has changed, and says whether there were any.
    pub(crate) fn end_rests(&mut self, now: Timestamp) -> bool {
        let mut has_ended = false;
        let rests = self.lines.iter_mut().filter_map(|line| line.rests.as_mut());
        for rest in rests.filter(|rest| rest.has_missed) {
            rest.until = now;
            has_ended = true;
        }
        has_ended
    }

    /// Whether a line is in a pause. A slow line that is not gets judged, and begins the next one.
    pub(super) fn is_resting(&mut self, index: usize, line: &Line, now: Timestamp) -> bool {
        let (commands, is_slow) = (self.done.len(), line.claims.iter().any(Claim::is_slow));
        let Some(progress) = self.lines.get_mut(index).filter(|_| is_slow) else { return false };
        let is_unmet = progress.state != State::Met;
        let lasts = |rest: &&mut Rest| is_unmet && rest.commands == commands && now < rest.until;
        if let Some(rest) = progress.rests.as_mut().filter(lasts) {
            rest.has_missed = true;
            return true;
        }
        let until = Timestamp(now.0 + REST_US);
        progress.rests = Some(Rest { until, commands, has_missed: false });
        false
    }
}

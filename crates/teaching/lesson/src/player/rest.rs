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
        self.has_missed && self.until <= now
    }
}

impl Player {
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

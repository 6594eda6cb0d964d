//! How much a grade plays of the time behind a student's last input. A lab that was left open may
//! have days of it, but a step may also pass there by waiting alone.

use api::{SECOND_US, Timestamp};
use lesson::Player;
use lesson::playthrough::replay::Played;
use lesson::work::Work;

/// So long a replay goes on when neither a step nor a command is awaited.
const SHORT_WAIT_US: u64 = 5 * 60 * SECOND_US;
/// So long it waits for a command to end, or for a step of which the file cannot tell.
const LONG_WAIT_US: u64 = 60 * 60 * SECOND_US;

/// What a replay still waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Wait {
    /// The student saw a further step pass, and it may do so at any instant.
    ForStep,
    /// The lab is at work, which may pass the open step.
    ForCalm,
    /// Nothing is expected, so the replay can end at this instant.
    Until(Timestamp),
}

/// Follows a replay behind its last input.
#[derive(Debug)]
pub(crate) struct IdleTime {
    /// How many steps the student saw end. This only decides how long to wait, and earns nothing.
    claimed: Option<usize>,
    /// Whether the replay has the checks that the student had.
    is_own_text: bool,
    /// The tail's beginning, or the last instant at which the replay waited for calm.
    calm_since: Option<Timestamp>,
}

impl IdleTime {
    pub(crate) fn new(work: &Work, is_own_text: bool) -> Self {
        Self { claimed: work.passed.map(|steps| steps as usize), is_own_text, calm_since: None }
    }

    /// Whether the rest of the work is known to pass no further step.
    pub(crate) fn is_settled(&self, player: &Player) -> bool {
        player.finished() || self.is_own_text && self.claimed == Some(player.current())
    }

    pub(crate) fn wait(&mut self, played: &Played) -> Wait {
        let Played { workbench, player, .. } = played;
        if !player.finished() && self.claimed.is_some_and(|steps| steps > player.current()) {
            return Wait::ForStep;
        }
        let is_settled = self.is_settled(player);
        if !is_settled && !workbench.quiet() {
            self.calm_since = Some(workbench.now());
            return Wait::ForCalm;
        }
        let calm_since = *self.calm_since.get_or_insert(workbench.now());
        let last_step = played.passed_at.last().copied().unwrap_or_default();
        let last_line = played.lines.last().map(|line| line.ended).unwrap_or_default();
        let since = calm_since.max(last_step).max(last_line);
        let wait_us =
            if is_settled && !workbench.any_busy() { SHORT_WAIT_US } else { LONG_WAIT_US };
        Wait::Until(since.after_us(wait_us).after_us(patience_us(player)))
    }
}

/// The time that the open step's `within` and `stable` lines take, if each follows the other.
fn patience_us(player: &Player) -> u64 {
    let lines = player.step().into_iter().flat_map(|step| &step.check.lines);
    let times_ms = lines.flat_map(|line| [line.mode.within_ms, line.mode.stable_ms]).flatten();
    times_ms.fold(0, u64::saturating_add).saturating_mul(1000)
}

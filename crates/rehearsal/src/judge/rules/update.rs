//! What a good update costs, and why a bad release left no good task.

use super::Ruling;
use crate::report::Level;
use crate::report::cause::Cause;
use api::{FailureAction, SECOND_US, UpdateState};

/// A shorter pause in the update of a single task counts as a trade-off.
const SHORT_PAUSE_US: u64 = 10 * SECOND_US;

/// An update to a good version, under requests.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Update {
    pub(crate) replicas: usize,
    pub(crate) starts_first: bool,
    /// The file names the order, so the person has chosen it.
    pub(crate) order_is_written: bool,
    /// The time for which requests were lost.
    pub(crate) lost_us: u64,
    /// At some instant no task served.
    pub(crate) was_away: bool,
    /// It has a port of its machine, or data that take one writer.
    pub(crate) is_exclusive: bool,
    pub(crate) has_volume: bool,
    pub(crate) has_check: bool,
    pub(crate) is_modelled: bool,
}

pub(crate) fn lost_requests(update: &Update) -> Option<Cause> {
    if update.lost_us == 0 {
        return None;
    }
    let is_lone_swap = update.replicas == 1 && !update.starts_first;
    // Several tasks need never be away together.
    let is_needless = update.replicas > 1 && update.was_away;
    if update.is_exclusive && !is_needless {
        return Some(Cause::Pause);
    }
    if !is_lone_swap {
        return Some(Cause::Gap);
    }
    if update.has_volume {
        return Some(Cause::Pause);
    }
    let is_a_price = update.order_is_written || update.lost_us < SHORT_PAUSE_US;
    Some(if is_a_price { Cause::UsualPause } else { Cause::Gap })
}

/// The lab's programs start faster than real ones, so only a health check proves a smooth update.
pub(crate) fn unproven(update: &Update) -> Option<Cause> {
    if update.lost_us > 0 || update.has_check {
        return None;
    }
    Some(if update.is_modelled { Cause::Remark } else { Cause::UnknownStart })
}

/// A bad release that has replaced every good task.
#[derive(Clone, Copy, Debug)]
pub(crate) struct BadRelease {
    pub(crate) state: UpdateState,
    pub(crate) failure_action: FailureAction,
    pub(crate) replicas: usize,
    pub(crate) parallelism: u64,
    /// The service has an address, and asks for `start-first`.
    pub(crate) overlaps_for_visitors: bool,
    /// Its tasks serve nothing, and still count as running.
    pub(crate) is_unnoticed: bool,
    pub(crate) is_cut_short: bool,
}

pub(crate) fn bad_release(release: &BadRelease) -> Option<Ruling> {
    if is_undecided(release) {
        return None;
    }
    let wants_no_pause = release.replicas > 1 || release.overlaps_for_visitors;
    if release.failure_action == FailureAction::Pause && !wants_no_pause {
        return Some(Cause::OnlyTask.into());
    }
    if release.is_unnoticed {
        // A lone task is no worse off for asking for a rollback.
        let level = if wants_no_pause { Level::Interruption } else { Level::TradeOff };
        return Some(Cause::Unwatched.at_level(level));
    }
    let is_stepwise =
        release.replicas == 1 || (1..release.replicas as u64).contains(&release.parallelism);
    if release.state == UpdateState::Paused && is_stepwise {
        return Some(Cause::LateHalt.into());
    }
    Some(Cause::Unguarded.into())
}

/// Whether Docker may still bring the good version back.
fn is_undecided(release: &BadRelease) -> bool {
    if release.state == UpdateState::Updating {
        return release.failure_action != FailureAction::Continue;
    }
    release.is_cut_short
}

#[cfg(test)]
mod tests {
    use super::*;
    use Cause::*;

    #[test]
    fn a_pause_is_a_price_only_where_it_is_short_needed_or_chosen() {
        let short = Update { replicas: 1, lost_us: SECOND_US, was_away: true, ..Update::default() };
        let long = Update { lost_us: SHORT_PAUSE_US, ..short };
        let smooth = Update { lost_us: 0, ..short };
        for (seen, wanted) in [
            (short, Some(UsualPause)),
            (long, Some(Gap)),
            (Update { order_is_written: true, ..long }, Some(UsualPause)),
            (Update { order_is_written: true, replicas: 2, ..long }, Some(Gap)),
            (Update { starts_first: true, ..short }, Some(Gap)),
            (Update { has_volume: true, ..long }, Some(Pause)),
            (Update { is_exclusive: true, replicas: 2, ..long }, Some(Gap)),
            (Update { is_exclusive: true, replicas: 2, was_away: false, ..long }, Some(Pause)),
            (smooth, Some(UnknownStart)),
            (Update { is_modelled: true, ..smooth }, Some(Remark)),
            (Update { has_check: true, ..smooth }, None),
        ] {
            assert_eq!(lost_requests(&seen).xor(unproven(&seen)), wanted, "{seen:?}");
        }
    }

    #[test]
    fn a_bad_release_is_judged_by_what_could_have_stopped_it() {
        let paused = BadRelease {
            state: UpdateState::Paused,
            failure_action: FailureAction::Pause,
            replicas: 2,
            parallelism: 1,
            overlaps_for_visitors: false,
            is_unnoticed: false,
            is_cut_short: false,
        };
        let hung =
            BadRelease { is_unnoticed: true, failure_action: FailureAction::Rollback, ..paused };
        for (seen, wanted) in [
            (paused, Some(LateHalt.into())),
            (BadRelease { parallelism: 0, ..paused }, Some(Unguarded.into())),
            (BadRelease { parallelism: 2, ..paused }, Some(Unguarded.into())),
            (BadRelease { state: UpdateState::Completed, ..paused }, Some(Unguarded.into())),
            (BadRelease { state: UpdateState::Updating, ..paused }, None),
            (BadRelease { is_cut_short: true, ..paused }, None),
            (BadRelease { replicas: 1, ..paused }, Some(OnlyTask.into())),
            (hung, Some(Unwatched.into())),
            (BadRelease { replicas: 1, ..hung }, Some(Unwatched.at_level(Level::TradeOff))),
        ] {
            assert_eq!(bad_release(&seen), wanted, "{seen:?}");
        }
    }
}

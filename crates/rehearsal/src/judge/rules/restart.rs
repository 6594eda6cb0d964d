//! What a restart policy costs when a task ends.

use super::Ruling;
use crate::report::Level;
use crate::report::cause::Cause;
use api::RestartCondition;

/// A replica that the swarm no longer tries to run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Abandoned {
    pub(crate) condition: RestartCondition,
    pub(crate) limits_attempts: bool,
    pub(crate) has_window: bool,
    /// The trial killed it several times in a row.
    pub(crate) crashed_in_a_row: bool,
    pub(crate) exited_with_zero: bool,
    /// The lab knows how the real program exits. A stand-in always exits with 0.
    pub(crate) exit_is_known: bool,
    /// The real program may be meant to end.
    pub(crate) may_be_job: bool,
}

pub(crate) fn abandoned(replica: &Abandoned) -> Option<Ruling> {
    let ruling = Ruling::from(why_abandoned(replica)?);
    if replica.may_be_job && ruling.level == Level::Serious {
        return Some(ruling.cause.at_level(Level::Unknown));
    }
    Some(ruling)
}

fn why_abandoned(replica: &Abandoned) -> Option<Cause> {
    if replica.condition == RestartCondition::None {
        return Some(Cause::NoRestart);
    }
    if replica.condition == RestartCondition::OnFailure && replica.exited_with_zero {
        let is_likely = replica.exit_is_known || replica.may_be_job;
        return Some(if is_likely { Cause::CleanExit } else { Cause::UnknownExit });
    }
    if replica.crashed_in_a_row && replica.has_window {
        return Some(Cause::Burst);
    }
    replica.limits_attempts.then_some(Cause::Attempts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use Cause::*;

    #[test]
    fn the_policy_and_the_exit_tell_why_no_task_came() {
        let crashed = Abandoned {
            condition: RestartCondition::OnFailure,
            limits_attempts: true,
            has_window: false,
            crashed_in_a_row: true,
            exited_with_zero: false,
            exit_is_known: true,
            may_be_job: false,
        };
        let stopped = Abandoned { exited_with_zero: true, ..crashed };
        for (seen, wanted) in [
            (crashed, Some(Attempts.into())),
            (Abandoned { limits_attempts: false, ..crashed }, None),
            (Abandoned { has_window: true, ..crashed }, Some(Burst.into())),
            (Abandoned { condition: RestartCondition::None, ..crashed }, Some(NoRestart.into())),
            (stopped, Some(CleanExit.into())),
            (Abandoned { exit_is_known: false, ..stopped }, Some(UnknownExit.into())),
            (Abandoned { may_be_job: true, ..stopped }, Some(CleanExit.at_level(Level::Unknown))),
        ] {
            assert_eq!(abandoned(&seen), wanted, "{seen:?}");
        }
    }
}

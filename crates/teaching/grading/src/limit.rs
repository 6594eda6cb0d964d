//! When a grade gives up on a work. Only simulated work counts, so all computers decide alike.
//!
//! The effort counts the lab's events, also in the copies that checks ask, the steps of busy
//! shells, and the commands. A lab that is left alone, and whose steady pace would take it far
//! beyond the limit, is given up after half a simulated hour or a fifth of the limit. Loops
//! before the student's last input are first paid from an [`Allowance`].

use api::{SECOND_US, Timestamp};

/// The [`support::effort`] that one replay may cost; the rest of the class does not wait for it.
const MAX_EFFORT: u64 = 10_000_000;
/// The pace of a lab is measured in stretches of this length.
const STRETCH_US: u64 = 15 * 60 * SECOND_US;
/// A stretch ends sooner if it costs this much, as that of a loop without a pause does.
const STRETCH_EFFORT: u64 = MAX_EFFORT / 10;
/// What all loops of a work may cost beside the limit. A loop without a pause costs about
/// 250,000 a second with `echo`, and 110,000 with `curl`, of which this covers five minutes.
const LOOP_EFFORT: u64 = 35_000_000;
/// A simulated second without a loop costs less than this.
const CALM_EFFORT: u64 = 1_000;

/// Pays for the loops of one replay. A loop is known by its pace, because it may also run in the
/// background or in a container, and there are many ways to end it.
#[derive(Debug, Default)]
pub(crate) struct Allowance {
    paid: u64,
    second: u64,
    /// The effort at the last payment.
    effort: u64,
    /// What the present second may still cost before the allowance pays.
    calm_left: u64,
}

impl Allowance {
    /// Pays its share of what the replay has cost since the last payment.
    pub(crate) fn pay(&mut self, Timestamp(now_us): Timestamp, effort: u64) {
        if self.second != now_us / SECOND_US {
            self.second = now_us / SECOND_US;
            self.calm_left = CALM_EFFORT;
        }
        let cost = effort - self.effort;
        let calm = cost.min(self.calm_left);
        self.effort = effort;
        self.calm_left -= calm;
        self.paid = LOOP_EFFORT.min(self.paid + cost - calm);
    }

    pub(crate) const fn paid(&self) -> u64 {
        self.paid
    }
}

/// Follows one replay.
#[derive(Debug, Default)]
pub(crate) struct Limit {
    /// What it grants beyond [`MAX_EFFORT`].
    extra: u64,
    /// The beginning of a stretch without acts, and the effort up to there.
    since: Timestamp,
    effort_before: u64,
    /// Whether a whole stretch lies between it and the last input, whose effects are then over.
    is_steady: bool,
    next_act: Timestamp,
}

impl Limit {
    /// The limit for a replay's whole effort, with what the allowance has paid.
    pub(crate) fn with_loops() -> Self {
        Self { extra: LOOP_EFFORT, ..Self::default() }
    }

    /// Whether the replay is over the limit, or will be far over it at the `horizon`, up to which
    /// it has to go on without an input.
    pub(crate) fn is_exceeded(
        &mut self,
        now: Timestamp,
        effort: u64,
        next_act: Timestamp,
        horizon: Timestamp,
    ) -> bool {
        if effort > MAX_EFFORT + self.extra {
            return true;
        }
        let is_left_alone = next_act == self.next_act;
        let length_us = now.since_us(self.since);
        let spent = effort - self.effort_before;
        if is_left_alone && length_us < STRETCH_US && spent < STRETCH_EFFORT {
            return false;
        }
        let is_steady = is_left_alone && self.is_steady;
        *self =
            Self { since: now, effort_before: effort, is_steady: is_left_alone, next_act, ..*self };
        let stretches_to_come = horizon.since_us(now) / length_us.max(SECOND_US);
        is_steady && spent.saturating_mul(stretches_to_come) > 2 * MAX_EFFORT + self.extra
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The minute in which a work is given up, given each stretch's end and its effort a minute.
    fn given_up(stretches: &[(u64, u64)]) -> Option<u64> {
        let instant = |minute: u64| Timestamp(minute * 60 * SECOND_US);
        let mut limit = Limit::default();
        let mut effort = 0;
        let mut minute = 0;
        loop {
            let (end, pace) = stretches.iter().find(|(end, _)| minute < *end)?;
            if limit.is_exceeded(instant(minute), effort, instant(*end), instant(*end)) {
                return Some(minute);
            }
            effort += pace;
            minute += 1;
        }
    }

    /// What the allowance pays of so many seconds, each of which has ten events of this cost.
    fn paid(seconds: u64, cost: u64) -> u64 {
        let mut allowance = Allowance::default();
        for event in 0..seconds * 10 {
            allowance.pay(Timestamp(SECOND_US + event * SECOND_US / 10), (event + 1) * cost);
        }
        allowance.paid()
    }

    #[test]
    fn the_allowance_pays_only_for_loops_and_only_once() {
        assert_eq!(paid(3_600, 50), 0);
        assert_eq!(paid(60, 25_000), 60 * (250_000 - CALM_EFFORT));
        assert_eq!(paid(3_600, 25_000), LOOP_EFFORT);
    }

    #[test]
    fn an_endless_work_is_given_up_early_and_a_long_one_is_not() {
        assert_eq!(given_up(&[(1_000_000, 1_000)]), Some(30));
        assert_eq!(given_up(&[(60, 1_000_000)]), Some(2));
        assert_eq!(given_up(&[(20, 1_000_000)]), Some(11));
        assert_eq!(given_up(&[(9_000, 1_000)]), None);
        // A storm that an input has ended says nothing about the days behind it.
        assert_eq!(given_up(&[(45, 100_000), (5_000, 1_000)]), None);
    }
}

//! Stops the lab's clock when nobody is there. Every reopening, jump and grade plays the lab's time
//! again, so a tab that was left open would slow them all.

use crate::shared::Shared;
use api::{SECOND_US, Timestamp};

/// The clock stands after so much real time without input.
const MAX_REAL_MS: u32 = 10 * 60 * 1000;
/// It also stands after so much of the lab's time, which a high speed reaches sooner.
const MAX_LAB_US: u64 = 60 * 60 * SECOND_US;
/// The lab's time counts only this long after an input, which may have been a jump forwards.
const SETTLING_MS: u32 = 1000;

/// How long nobody has been there.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Absence {
    real_ms: u32,
    lab_since: Timestamp,
    stands: bool,
}

impl Absence {
    /// Whether the clock stands until the next input.
    pub(crate) const fn stands(self) -> bool {
        self.stands
    }

    /// Counts the real milliseconds for which the clock is about to run.
    pub(crate) fn pass(&mut self, shared: &Shared, ms: u32) {
        if must_run(shared) {
            *self = Self::default();
        }
        if self.real_ms < SETTLING_MS {
            self.lab_since = shared.frame.now;
        }
        self.real_ms = self.real_ms.saturating_add(ms);
        self.stands |=
            self.real_ms >= MAX_REAL_MS || shared.frame.now.since_us(self.lab_since) >= MAX_LAB_US;
    }
}

/// Whether time is needed without any input: by a class, a replay, a step or a wait.
fn must_run(Shared { frame, projector, .. }: &Shared) -> bool {
    let step_waits = frame.lesson.as_ref().is_some_and(|own| own.showing || !own.due.is_empty());
    *projector
        || frame.preview
        || frame.playing.is_some()
        || step_waits
        || frame.now < frame.awaited
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE_US: u64 = 60 * SECOND_US;

    /// The real seconds after which the clock stands at a speed, unless it runs for three hours.
    fn stands_after(mut shared: Shared, speed: u64) -> Option<u32> {
        let mut absence = Absence::default();
        (1..3 * 3600).find(|_| {
            absence.pass(&shared, 1000);
            shared.frame.now = shared.frame.now.after_us(speed * SECOND_US);
            absence.stands()
        })
    }

    #[test]
    fn the_clock_stands_after_ten_real_minutes_or_an_hour_of_the_lab() {
        let mut old_lab = Shared::default();
        old_lab.frame.now = Timestamp(600 * MINUTE_US);
        for (speed, seconds) in [(1, 600), (5, 600), (10, 361), (100, 37)] {
            assert_eq!(stands_after(Shared::default(), speed), Some(seconds), "{speed}");
            assert_eq!(stands_after(old_lab.clone(), speed), Some(seconds), "{speed}");
        }
    }

    #[test]
    fn a_wait_that_was_asked_for_ends_first() {
        let mut shared = Shared::default();
        shared.frame.awaited = Timestamp(120 * MINUTE_US);
        assert_eq!(stands_after(shared, 10), Some(720 + 360));
    }

    #[test]
    fn a_projector_and_a_replay_keep_running() {
        let projected = Shared { projector: true, ..Shared::default() };
        let mut replayed = Shared::default();
        replayed.frame.playing = Some(1);
        assert_eq!([projected, replayed].map(|shared| stands_after(shared, 100)), [None, None]);
    }
}

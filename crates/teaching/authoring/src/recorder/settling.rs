//! Measures how long a lab takes to settle after an input.

use crate::draft::sandbox::{settle, wait};
use api::SECOND_US;
use lesson::script::step;
use lesson::script::transcript::Entry;
use terminal::Workbench;

/// A lab counts as at rest when it has been calm for so long. It also looks calm in the instant
/// before the scheduler takes up a pending task.
const CALM_US: u64 = 2 * SECOND_US;
/// A lab that is not at rest by then is taken to go on for ever, as with tasks that keep failing.
pub(super) const LONG_WAIT_US: u64 = 60 * SECOND_US;

/// A lab that has come to rest.
pub(super) struct Rest {
    pub(super) workbench: Workbench,
    needed_us: u64,
    /// A `@settle` would have waited just as long.
    is_settling: bool,
}

impl Rest {
    pub(super) fn of(start: &Workbench) -> Self {
        let mut workbench = start.clone();
        let mut calm_since = None;
        let mut first_quiet = None;
        loop {
            let passed = workbench.now().since_us(start.now());
            let is_quiet = workbench.lab().quiet();
            first_quiet = first_quiet.or(is_quiet.then_some(passed));
            // A swarm without a quorum is quiet even while a manager is coming back.
            let is_calm = is_quiet && workbench.view().swarm.iter().all(|swarm| swarm.has_quorum());
            calm_since = is_calm.then(|| calm_since.unwrap_or(passed));
            if let Some(needed_us) = calm_since.filter(|since| passed >= since + CALM_US) {
                return Self { workbench, needed_us, is_settling: first_quiet == calm_since };
            }
            if passed >= LONG_WAIT_US {
                return Self { workbench, needed_us: LONG_WAIT_US, is_settling: false };
            }
            step(&mut workbench);
        }
    }

    /// The wait that stands for so much idle time: until the rest, if that comes sooner.
    pub(super) fn pause(&self, idle_us: u64) -> Option<Entry> {
        if self.needed_us == 0 || idle_us < SECOND_US {
            return None;
        }
        if self.is_settling && self.needed_us <= idle_us {
            return Some(settle());
        }
        Some(wait(idle_us.min(self.needed_us)))
    }
}

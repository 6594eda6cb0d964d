//! Lets simulated time pass, in the present or in the past that is shown, within a picture's time.

use super::OpenLab;
use crate::host;
use api::Timestamp;

/// Real milliseconds that one picture may spend on simulating; time then falls behind.
const BUDGET_MS: f64 = 10.0;
/// The next event is looked for among so many.
const LOOK_AHEAD: u32 = 5000;

impl OpenLab {
    /// A picture's time goes by at a fixed speed.
    pub(crate) fn pass_steadily(&mut self, us: u64) {
        self.watcher_mut().pace.lingers = false;
        self.tick(us);
    }

    /// Real milliseconds go by at the speed "auto".
    pub(crate) fn pass_automatically(&mut self, ms: u32) {
        let (watcher, playthrough) = self.history.witness_mut();
        if let Some(us) = watcher.auto(playthrough.workbench(), ms) {
            self.tick(us);
        }
    }

    pub(crate) const fn hurry_to(&mut self, to: Timestamp) {
        self.fleeting().skip = Some(to);
    }

    fn tick(&mut self, us: u64) {
        let now = self.workbench().now();
        let skip = &mut self.fleeting().skip;
        skip.take_if(|to| *to <= now);
        let us = skip.map_or(us, |to| to.since_us(now));
        self.advance(us);
        self.show_on();
        self.course_on();
        self.look_ahead();
    }

    pub(super) fn advance(&mut self, us: u64) {
        let until = self.workbench().now().after_us(us);
        let start = host::milliseconds();
        let mut events = 0_u32;
        while let Some(happened) = self.history.step(until) {
            events += 1;
            let is_late = events.is_multiple_of(4) && host::milliseconds() - start > BUDGET_MS;
            let (watcher, playthrough) = self.history.witness_mut();
            if !happened.is_repeated && watcher.pace.stops(playthrough.workbench()) || is_late {
                break;
            }
        }
        if !self.is_in_past() {
            self.catch_up();
            self.keep_clock();
        }
    }

    /// Lets all happen that is due at the present instant. A replay does that at its end, and must
    /// come to the same lab.
    pub(super) fn finish_instant(&mut self) {
        self.history.wait(0);
    }

    /// Goes to the next event that changes something one can see.
    pub(crate) fn next_event(&mut self) {
        let revision = self.workbench().view().revision;
        for _ in 0..LOOK_AHEAD {
            let Some(next) = self.workbench().next_event() else { return };
            let happened = self.history.step(next).unwrap_or_default();
            if self.workbench().view().revision != revision || !happened.lines.is_empty() {
                return;
            }
        }
    }
}

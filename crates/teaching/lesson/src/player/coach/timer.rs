//! When the coach looks again at a step in which an accepted command has led nowhere.

use api::Timestamp;

/// A sure cause is told so soon that the student has just read her command's answer.
pub(super) const AT_ONCE_MS: u64 = 2_000;
/// A student who does nothing more for so long counts as stuck.
pub(super) const STUCK_MS: u64 = 15_000;
/// One who did a right thing, and then nothing for so long, is told what else the step needs.
pub(super) const FORGOTTEN_MS: u64 = 60_000;

/// How much may be told at a look. Each stage includes the ones before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    /// What she has made contradicts a check.
    Sure,
    /// She is stuck, so a likely cause helps.
    Stuck,
    /// No effect is under way any more, so the open line speaks.
    Due,
}

/// The looks that are still to come, the next one last.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::player) struct Timer(Vec<(Timestamp, Stage)>);

impl Timer {
    /// Plans the looks after an attempt whose effect may take so long.
    pub(in crate::player) fn set(&mut self, now: Timestamp, patience_ms: u64) {
        self.0 = vec![(now.after_us(patience_ms * 1000), Stage::Due)];
        for (ms, stage) in [(STUCK_MS, Stage::Stuck), (AT_ONCE_MS, Stage::Sure)] {
            if ms < patience_ms {
                self.0.push((now.after_us(ms * 1000), stage));
            }
        }
    }

    /// Plans a reminder, unless a look is planned already.
    pub(super) fn remind(&mut self, now: Timestamp) {
        if self.0.is_empty() {
            self.0.push((now.after_us(FORGOTTEN_MS * 1000), Stage::Due));
        }
    }

    /// The student asks for help, so she need not wait to count as stuck.
    pub(super) fn hurry(&mut self) {
        if !self.0.is_empty() {
            self.0.push((Timestamp(0), Stage::Stuck));
        }
    }

    pub(super) fn clear(&mut self) {
        self.0.clear();
    }

    pub(in crate::player) const fn next(&self) -> Option<Timestamp> {
        match self.0.as_slice() {
            [.., (at, _)] => Some(*at),
            [] => None,
        }
    }

    /// Takes the looks whose time has come, and gives the furthest stage among them.
    pub(super) fn take(&mut self, now: Timestamp) -> Option<Stage> {
        let mut reached = None;
        while let Some((_, stage)) = self.0.pop_if(|(at, _)| *at <= now) {
            reached = reached.max(Some(stage));
        }
        reached
    }
}

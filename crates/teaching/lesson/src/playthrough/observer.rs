//! Lets a program keep its own state in step with a history.

use super::{Happened, Playthrough};
use crate::work::TimedInput;
use api::Timestamp;
use terminal::Workbench;

/// Sees all that happens in a [`History`](super::History), also while undo plays a stretch again.
pub trait Observer {
    /// The part of the witness that goes back and forth with the lab.
    type Memory: Clone;

    /// The memory that a checkpoint is to hold.
    fn memory(&self) -> Self::Memory;

    /// The lab has jumped to a checkpoint with this memory.
    fn recall(&mut self, memory: Self::Memory, playthrough: &Playthrough);

    /// The player has just looked at the lab.
    fn see(&mut self, playthrough: &Playthrough, happened: &Happened);

    /// A new input is about to be carried out. Store it here, so that a crash cannot lose it.
    fn before_act(&mut self, _act: &TimedInput, _playthrough: &Playthrough) {}

    /// The next instant, from `now` on, at which the witness wants to [`visit`](Self::visit).
    fn next_visit(&self, _now: Timestamp) -> Option<Timestamp> {
        None
    }

    /// Time is about to leave that instant. The next visit must lie later.
    fn visit(&mut self, _workbench: &Workbench) {}
}

/// A history that nobody watches.
impl Observer for () {
    type Memory = ();

    fn memory(&self) {}

    fn recall(&mut self, (): (), _: &Playthrough) {}

    fn see(&mut self, _: &Playthrough, _: &Happened) {}
}

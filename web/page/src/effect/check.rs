//! The simulator reads a lesson from outside before it opens. One with errors then neither takes
//! the place of the open lab nor touches kept work.

use super::{Effects, preview};
use crate::shared::Keeping;
use crate::storage::Slot;
use lesson::format::exam;
use lesson::format::skim::Skimmed;
use wire::Order;

/// How far the check of a lesson is.
pub(super) enum Check {
    /// The simulator was asked about this text.
    Asked(String),
    /// The lesson can be played, and is being opened.
    Passed,
}

impl Effects {
    /// Has a lesson checked, unless it has just passed. `then` is done when it has.
    pub(super) fn waits_for_check(&mut self, slot: &Slot, text: &str, then: Keeping) -> bool {
        if matches!(self.check, Some(Check::Passed)) {
            return false;
        }
        let text = exam::playable(text);
        let brought = self.brought.as_ref().filter(|(for_slot, _)| for_slot == slot);
        let passed = brought.map(|(_, work)| work.passed.unwrap_or(0) as usize);
        self.link.hold(preview::of(slot.file(), &Skimmed::of(&text), passed));
        self.link.give(Order::Check(slot.file().to_owned(), text.clone()));
        (self.opening, self.check) = (Some(then), Some(Check::Asked(text)));
        true
    }

    /// Takes the simulator's answer, unless another lab was wanted meanwhile.
    pub(super) fn take_check(&mut self, text: &str, is_playable: bool) {
        let asked = self.check.take_if(|it| matches!(it, Check::Asked(own) if own == text));
        let Some(order) = asked.and_then(|_| self.opening.take()) else { return };
        if is_playable {
            self.check = Some(Check::Passed);
            self.carry_out(order);
            self.check = None;
        } else {
            self.brought = None;
            self.link.forget_held();
            self.open_something();
        }
    }
}

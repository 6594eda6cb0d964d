//! The simulator reads a lesson from outside before it opens. One with errors then neither takes
//! the place of the open lab nor touches kept work, and an exam or a homework comes back as its
//! student edition.

use super::{Effects, preview};
use crate::shared::LabCommand;
use crate::storage::Slot;
use lesson::format::skim::Skimmed;
use wire::ToWorker;

/// How far the check of a lesson is.
pub(super) enum Check {
    /// The simulator was asked about this text.
    Asked(String),
    /// The lesson can be played, and is being opened.
    Passed,
}

impl Effects {
    /// Has a lesson checked, unless it has just passed. `then` is done when it has.
    pub(super) fn waits_for_check(&mut self, slot: &Slot, text: &str, then: LabCommand) -> bool {
        if matches!(self.check, Some(Check::Passed)) {
            return false;
        }
        let (text, mut skimmed) = (text.to_owned(), Skimmed::of(text));
        if skimmed.header.is_teachers_only() {
            skimmed.steps.clear();
        }
        let brought = self.brought.as_ref().filter(|(for_slot, _)| for_slot == slot);
        let passed = brought.map(|(_, work)| work.passed.unwrap_or(0) as usize);
        self.link.hold(preview::of(slot.file(), &skimmed, passed));
        self.link.give(ToWorker::Check(slot.file().to_owned(), text.clone()));
        (self.opening, self.check) = (Some(then), Some(Check::Asked(text)));
        true
    }

    /// Takes the simulator's answer, unless another lab was wanted meanwhile.
    pub(super) fn take_check(&mut self, text: &str, edition: Option<String>) {
        let asked = self.check.take_if(|it| matches!(it, Check::Asked(own) if own == text));
        let Some(mut order) = asked.and_then(|_| self.opening.take()) else { return };
        let Some(edition) = edition else {
            self.brought = None;
            self.link.forget_held();
            return self.open_something();
        };
        match (&mut order, &mut self.brought) {
            (LabCommand::ReadLesson { text: own, .. }, _) if own == text => *own = edition,
            (_, Some((_, work))) => work.head.text = Some(edition),
            (_, None) => {}
        }
        self.check = Some(Check::Passed);
        self.carry_out(order);
        self.check = None;
    }
}

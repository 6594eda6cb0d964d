//! Free labs: each new one has a place of its own, so the former ones stay and can be listed.

use super::Effects;
use super::labs::seed;
use crate::shared::{Model, Notice};
use crate::state::Action;
use crate::storage::{Journal, Slot};
use api::Release;
use lesson::Work;

impl Effects {
    /// Begins a free lab of its own shape.
    pub(super) fn free(&mut self, model: Model, docker: Release) {
        // What the simulator has not answered yet is about to become work.
        let unanswered = self.link.is_asked();
        let open = self.open_lab();
        if open.is_free() && (open.is_used() || unanswered) {
            let slot = open.slot().clone();
            self.out.push(Action::Notice(Notice::Former { slot }));
        } else if open.is_free() && open.journal.is_writer() {
            std::mem::take(open).journal.forget();
        }
        let head = model.head(seed(), docker);
        let slot = Slot::Free(format!("{:x}", head.seed));
        self.brought = Some((slot.clone(), Work::new("", head, Vec::new(), 0, 0)));
        self.open(&slot);
    }

    /// Opens the free lab of an address that names a Docker. Each Docker has its own place, but a
    /// lab that an address without one began goes on if it has that Docker.
    pub(super) fn free_with(&mut self, shape: &str, docker: Release) {
        let (own, plain) =
            (Slot::Linked(format!("{shape} ({docker})")), Slot::Linked(shape.to_owned()));
        let is_it = |slot: &&Slot| Journal::of(slot).head().is_some_and(|h| h.docker == docker);
        let kept = [&own, &plain].into_iter().find(is_it);
        if kept.is_none() {
            let head = Model::of_slot(&plain).head(seed(), docker);
            self.brought = Some((own.clone(), Work::new("", head, Vec::new(), 0, 0)));
        }
        self.open(kept.unwrap_or(&own));
    }
}

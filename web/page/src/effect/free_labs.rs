//! Free labs: each new one has a place of its own, so the former ones stay and can be listed.

use super::Effects;
use super::labs::{Open, seed};
use crate::home::FreeLab;
use crate::shared::{Model, Notice};
use crate::state::Action;
use crate::storage::{self, About, Journal, Slot};
use api::Release;
use lesson::Work;
use share::Rc;

impl Open {
    fn is_free(&self) -> bool {
        self.exists() && self.work.head.text.is_none()
    }

    /// Whether something was done in the lab.
    pub(super) fn is_used(&self) -> bool {
        self.work.acts.iter().any(|act| act.deed.is_work())
    }

    /// Keeps whether the lab was used, and what the list of free labs says of it.
    pub(super) fn describe(&mut self) {
        if self.exists() {
            self.journal.describe(self.is_used(), &self.command);
        }
    }
}

impl Effects {
    /// Begins a free lab of its own shape.
    pub(super) fn free(&mut self, model: Model, docker: Release) {
        // What the simulator has not answered yet is about to become work.
        let unanswered = self.link.is_asked();
        let open = self.open_lab();
        if open.is_free() && (open.is_used() || unanswered) {
            let slot = open.slot.clone();
            self.out.push(Action::Notice(Notice::Former { slot }));
        } else if open.is_free() && open.journal.is_writer() {
            std::mem::take(&mut open.journal).forget();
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

    /// Tells the page of the other free labs in which something was done, the latest first.
    pub(super) fn list_free_labs(&mut self) {
        let (slots, open) = (storage::slots().into_iter(), self.open_lab().slot.clone());
        let others = slots.filter(|slot| slot.file().is_empty() && *slot != open);
        let listed = |slot: Slot| {
            let journal = Journal::of(&slot);
            let About { used, command, changed_ms } = journal.about();
            let head = journal.head()?;
            let (model, docker) = (Model::of_head(&head)?, head.docker);
            used.then_some(FreeLab { slot, model, docker, command, changed_ms })
        };
        let mut labs: Vec<FreeLab> = others.filter_map(listed).collect();
        labs.sort_by_key(|lab| std::cmp::Reverse(lab.changed_ms));
        self.out.push(Action::FreeLabs(Rc::new(labs)));
    }

    /// Removes a free lab of the list for good.
    pub(super) fn delete(&mut self, slot: &Slot) {
        Journal::of(slot).forget();
        self.list_free_labs();
    }
}

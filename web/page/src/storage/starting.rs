//! A mark in the storage for as long as a kept lab is starting. A page that freezes or breaks down
//! meanwhile leaves it there, and the next visit does not walk into the same command.

use super::part::Part;
use super::{Journal, Slot, device};
use gloo::events::EventListener;
use gloo::utils::{document, window};

/// The start of a lab. It has ended when this is dropped.
pub(crate) struct Starting {
    slot: Slot,
    _leaves: EventListener,
    _hides: EventListener,
}

impl Starting {
    /// Sets the mark. Firefox stores it only when the present task has ended, so the lab should be
    /// played in a later one.
    pub(crate) fn of(slot: &Slot) -> Self {
        mark(slot);
        let own = slot.clone();
        // A page that still hears of a reload was not frozen. `web/boot.js` draws the strip.
        let leaves = EventListener::new(&window(), "pagehide", move |_| {
            unmark_unless_crashed(&own);
        });
        let own = slot.clone();
        // A phone closes a hidden page without `pagehide`, and that is no fault of the lab.
        let hides = EventListener::new(&document(), "visibilitychange", move |_| {
            if document().hidden() { unmark_unless_crashed(&own) } else { mark(&own) }
        });
        Self { slot: slot.clone(), _leaves: leaves, _hides: hides }
    }
}

fn unmark_unless_crashed(slot: &Slot) {
    if document().query_selector(".crash").is_ok_and(|strip| strip.is_none()) {
        unmark(slot);
    }
}

impl Drop for Starting {
    fn drop(&mut self) {
        unmark(&self.slot);
    }
}

/// Without room for the mark the lab starts all the same. A newer Enxame's lab never starts here,
/// and that one would take the mark for a crash.
pub(crate) fn mark(slot: &Slot) {
    let journal = Journal::of(slot);
    if !journal.is_newer() {
        device::set(&journal.key(Part::Replaying), "1");
    }
}

fn unmark(slot: &Slot) {
    device::remove(&Journal::of(slot).key(Part::Replaying));
}

/// Whether the last start of a lab never came to its end.
pub(crate) fn never_ended(slot: &Slot) -> bool {
    Journal::of(slot).get(Part::Replaying).is_some()
}

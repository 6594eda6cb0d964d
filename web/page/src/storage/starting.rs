//! A mark in the storage for as long as a kept lab is starting. A page that freezes or breaks down
//! meanwhile leaves it there, and the next visit does not walk into the same command.

use super::{Slot, key, storage};
use gloo::events::EventListener;
use gloo::utils::{document, window};

const PART: &str = "replaying";

/// The start of a lab. It has ended when this is dropped.
pub(crate) struct Starting {
    slot: Slot,
    _leaves: EventListener,
}

impl Starting {
    /// Sets the mark. Firefox stores it only when the present task has ended, so the lab should be
    /// played in a later one.
    pub(crate) fn of(slot: &Slot) -> Self {
        if let Some(storage) = storage() {
            // Without room for the mark the lab starts all the same.
            let _ = storage.set_item(&key(slot, PART), "1");
        }
        let own = slot.clone();
        // A page that still hears of a reload was not frozen. `web/boot.js` draws the strip.
        let leaves = EventListener::new(&window(), "pagehide", move |_| {
            if document().query_selector(".crash").is_ok_and(|strip| strip.is_none()) {
                unmark(&own);
            }
        });
        Self { slot: slot.clone(), _leaves: leaves }
    }
}

impl Drop for Starting {
    fn drop(&mut self) {
        unmark(&self.slot);
    }
}

fn unmark(slot: &Slot) {
    if let Some(storage) = storage() {
        // Removing needs no room.
        let _ = storage.remove_item(&key(slot, PART));
    }
}

/// Whether the last start of a lab never came to its end.
pub(crate) fn never_ended(slot: &Slot) -> bool {
    storage().is_some_and(|storage| matches!(storage.get_item(&key(slot, PART)), Ok(Some(_))))
}

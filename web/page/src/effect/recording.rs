//! Keeps the lesson that is being recorded, and finds the way back to its lab.

use super::Effects;
use crate::shared::{Intent, Keeping, Model, Screen};
use crate::state::Action;
use crate::storage::{self, Slot};
use crate::teaching::{self, recording::Record};
use api::Release;
use wire::recording::Asked;

/// The setting that holds the recording, as the simulator writes it.
const RECORDING: &str = "recording";
/// The setting that holds the slot of its lab.
const LAB: &str = "recording-lab";

pub(super) const fn record(record: Record) -> Action {
    Action::Teach(teaching::Action::Record(record))
}

impl Effects {
    /// A new recording needs a free lab, since the coach of an open lesson would speak into it.
    pub(super) fn open_recording(&mut self) {
        let kept = storage::setting(RECORDING).unwrap_or_default();
        let lab = storage::setting(LAB).filter(|_| !kept.is_empty());
        let open = self.slot();
        self.out.push(match lab.map(|key| Slot::from_key(&key)) {
            Some(lab) if lab != open => Action::labs(Keeping::Open(lab)),
            None if !open.file().is_empty() => {
                Action::labs(Keeping::Model(Model::Swarm(3, 2), Release::NEWEST))
            }
            Some(_) | None => Action::Page(Intent::Screen(Screen::Lab)),
        });
        self.out.push(record(Record::Ask(Asked::Open(kept))));
    }

    pub(super) fn keep_recording(&mut self, text: &str) {
        self.out.push(record(Record::Kept(storage::set_setting(RECORDING, text))));
    }

    pub(super) fn keep_recorded_lab(&self) {
        storage::set_setting(LAB, &self.slot().key());
    }
}
